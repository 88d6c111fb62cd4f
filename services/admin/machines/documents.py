"""The sealed files of documents.  There are too many to list each second, but none ever changes, so machines compare
the names in each of 16 folders."""
import hashlib
import os
import re
import time
from pathlib import Path
from typing import Callable, NamedTuple

from ..disk import sync_folder, write_part
from ..installation import Refused
from .channel import Declined, Peer
from .members import Machine

FOLDERS = "0123456789abcdef"
NAME = re.compile("[0-9a-f]{32}-[0-9a-f]{32}")  # its first digit is its folder
SETTLED_NS = 2 * 10**9  # a change soon after another may leave a folder's time as it was
LOST_AFTER = 20  # seconds; an erasure deletes the files before the store drops them
ASK_AGAIN = 3  # seconds, while a folder differs and neither side changes

Listed = Callable[[set[str]], set[str]]  # of these names, the ones that the store still has; raises Refused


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

    def digest(self, name: str) -> str:
        return hashlib.sha256(self.read(name)).hexdigest()

    def write(self, name: str, content: bytes) -> None:
        path = self.path(name)
        part = write_part(path, content, 0o640)
        os.chown(part, -1, path.parent.stat().st_gid, follow_symlinks=False)
        part.rename(path)


class DocumentMirror:
    """Of one other machine.  A file that it lacks goes only when the store has dropped it too.  Nothing is set aside,
    because an erasure must leave nothing."""

    def __init__(self, documents: Documents, peer: Peer) -> None:
        self.documents, self.peer = documents, peer
        self.compared: dict[str, tuple[str, str, float]] = {}  # their digest, ours, and when
        self.lacking: dict[str, dict[str, float]] = {}  # in each folder: what the store has and they lack, and since when
        self.declined: set[str] = set()
        self.doubts: dict[str, tuple[float, str]] = {}  # in each folder: since when the store cannot tell, and why

    def run(self, digests: dict[str, str], listed: Listed, now: float) -> None:
        for digit in FOLDERS:
            ours, last = self.documents.folder(digit).digest, self.compared.get(digit, ("", "", 0.0))
            if digests[digit] == ours:
                self.lacking.pop(digit, None)
                self.doubts.pop(digit, None)
            elif last[:2] != (digests[digit], ours) or now - last[2] >= ASK_AGAIN:
                self.copy(digit, listed, now)
                self.compared[digit] = digests[digit], self.documents.folder(digit).digest, now

    def copy(self, digit: str, listed: Listed, now: float) -> None:
        wanted, have, folder = set(self.peer.ask("documents", digit=digit)), set(self.documents.names(digit)), self.documents.root / digit
        folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        try:
            staying = listed(have - wanted) if have - wanted else set()
        except Refused as error:
            self.doubts.setdefault(digit, (now, str(error)))
        else:
            self.doubts.pop(digit, None)
            self.lacking[digit] = {name: self.lacking.get(digit, {}).get(name, now) for name in staying}
            for path in [*map(self.documents.path, have - wanted - staying), *folder.glob(".*.part")]:
                path.unlink()
        for name in sorted(wanted - have):
            try:
                self.documents.write(name, self.peer.fetch("document", name=name))
            except Declined:
                if name not in self.declined:  # one that stays unreadable must not hold up the others
                    self.declined.add(name)
                    raise
        sync_folder(folder)

    def spared(self, now: float) -> list[str]:
        return sorted(f"documents/{digit}/{name}" for digit, names in self.lacking.items() for name in names if now - names[name] >= LOST_AFTER)

    def problem(self, now: float) -> str:
        return next((f"it keeps documents that may be deleted: {why}" for since, why in self.doubts.values() if now - since >= LOST_AFTER), "")
