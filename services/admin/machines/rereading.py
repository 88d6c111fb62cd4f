"""A machine that stands by reads its documents again each week, and mends them from the others."""
import contextlib
import hashlib
import json
import time

from ..disk import put
from ..repair.damage import is_whole_document
from . import good_copy
from .channel import Declined, Peer
from .documents import FOLDERS, Documents
from .files import REREAD_AFTER
from .log import log
from .members import Machine

SHARE = 0.1  # seconds of each turn


class Rereading:
    def __init__(self, here: Machine, documents: Documents) -> None:
        self.documents, self.file = documents, here.folder / "reread.json"
        self.done: dict[str, float] = {}  # when, for each folder
        with contextlib.suppress(FileNotFoundError, ValueError):
            self.done = json.loads(self.file.read_bytes())
        self.left: dict[str, list[str]] = {}  # of a folder that is begun

    def go_on(self, peers: list[Peer], now: float) -> None:
        """The active machine is the first of `peers`."""
        until = time.monotonic() + SHARE
        for digit in FOLDERS:
            if 0 <= now - self.done.get(digit, 0) < REREAD_AFTER:
                continue
            left = self.left.setdefault(digit, list(self.documents.names(digit)))
            while left:
                self.check(left[-1], peers)
                left.pop()
                if time.monotonic() > until:
                    return
            del self.left[digit]
            self.done[digit] = now
            put(self.file, json.dumps(self.done))

    def check(self, name: str, peers: list[Peer]) -> None:
        try:
            ours = self.documents.read(name)
        except FileNotFoundError:
            return
        except OSError:  # a bad sector
            ours = b""
        with contextlib.suppress(Declined):
            if is_whole_document(ours) and peers[0].ask("document-digest", name=name) == hashlib.sha256(ours).hexdigest():
                return
        others = []
        for peer in peers:
            with contextlib.suppress(Declined):
                others.append(peer.fetch("document", name=name))
        if (best := good_copy.of_document(ours, others)) != ours:
            self.documents.write(name, best)
            log(f"the document {name} was damaged here, and is mended from another machine", "warn")
        elif not is_whole_document(ours):
            log(f"the document {name} is damaged here, and no machine that answers has it whole", "warn")
