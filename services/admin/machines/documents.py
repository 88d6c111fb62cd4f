"""The sealed files of documents.  There are too many to list each second, but none ever changes, so machines compare
the names in each of 16 folders.  SPEC 4."""
import hashlib
import os
import re
import time
from pathlib import Path
from typing import NamedTuple

from ..disk import sync_folder, write_part
from ..installation import Refused
from .channel import Peer
from .members import Machine

FOLDERS = "0123456789abcdef"
NAME = re.compile("[0-9a-f]{32}-[0-9a-f]{32}")  # its first digit is its folder
SETTLED_NS = 2 * 10**9  # a change soon after another may leave a folder's time as it was


class Folder(NamedTuple):
    names: list[str]
    digest: str


class Documents:
    def __init__(self, here: Machine) -> None:
        self.root = here.state / "documents"
        self.known: dict[str, tuple[int, Folder]] = {}

    def path(self, name: str) -> Path:
        if not NAME.fullmatch(name):
            raise Refused(f"{name} is not the file of a document.")
        return self.root / name[0] / name

    def folder(self, digit: str) -> Folder:
        """Reads a folder only when it has changed."""
        if digit not in set(FOLDERS):
            raise Refused(f"{digit} is not a folder of documents.")
        path = self.root / digit
        changed = path.stat().st_ctime_ns if path.exists() else 0
        if (known := self.known.get(digit)) and known[0] == changed:
            return known[1]
        is_settled = time.time_ns() - changed > SETTLED_NS
        names = sorted(name for name in (os.listdir(path) if changed else ()) if name[0] == digit and NAME.fullmatch(name))
        folder = Folder(names, hashlib.sha256(" ".join(names).encode()).hexdigest())
        self.known[digit] = changed if is_settled else -1, folder
        return folder

    def digests(self) -> dict[str, str]:
        return {digit: self.folder(digit).digest for digit in FOLDERS}

    def names(self, digit: str) -> list[str]:
        return self.folder(digit).names

    def read(self, name: str) -> bytes:
        """Programs write to these folders, so a link is not followed."""
        with open(os.open(self.path(name), os.O_RDONLY | os.O_NOFOLLOW), "rb") as file:
            return file.read()

    def copy(self, peer: Peer, digests: dict[str, str]) -> None:
        """Nothing is set aside: what the active machine lacks was erased, or never acknowledged."""
        for digit in FOLDERS:
            if digests.get(digit) in (None, self.folder(digit).digest):  # an earlier release offers none
                continue
            wanted, have, folder = set(peer.ask("documents", digit=digit)), set(self.names(digit)), self.root / digit
            folder.mkdir(mode=0o700, parents=True, exist_ok=True)
            for path in [*map(self.path, have - wanted), *folder.glob(".*.part")]:
                path.unlink()
            for name in sorted(wanted - have):
                part = write_part(self.path(name), peer.fetch("document", name=name), 0o640)
                os.chown(part, -1, folder.stat().st_gid, follow_symlinks=False)
                part.rename(self.path(name))
            sync_folder(folder)
