"""What is not in Redis, as each machine lists and reads it."""
import errno
import fnmatch
import hashlib
import json
import os
import time
from pathlib import Path
from typing import BinaryIO, Iterator, NamedTuple, cast

from ..backup import archive
from ..installation import Refused
from .members import Machine

# A mistake in these stops the programs, so they are passed on only after a check.
CHECKED = ("own/*", "endorse.conf", "door.public", "secrets/*.secrets", "secrets/pending-keys")
LOGS = ("audit/*.log",)
KEYS = ("secrets/*", "door.public", "audit/key.public")
MARKS = "audit/erasures"
LOST = "documents/lost.json"
COPIED = (*CHECKED, *LOGS, *KEYS, MARKS, LOST, "restored-ms", "imports/*")
LOCAL = (f"own/{archive.KEY}", "secrets/*.new", "*/.*", "*//*")  # the last two also keep a name inside its folder
REREAD_AFTER = 5 * 86400  # seconds; it leaves two days of the week for the reading


class File(NamedTuple):
    size: int
    digest: str
    mode: int


Listing = dict[str, File]


def matches(name: str, patterns: tuple[str, ...]) -> bool:
    return any(fnmatch.fnmatchcase(name, pattern) for pattern in patterns)


def is_copied(name: str) -> bool:
    return matches(name, COPIED) and not matches(name, LOCAL)


def digest_of(listing: Listing, patterns: tuple[str, ...] = ("*",)) -> str:
    return hashlib.sha256(json.dumps([(name, listing[name]) for name in sorted(listing) if matches(name, patterns)]).encode()).hexdigest()


def secrets_of(listing: Listing) -> str:
    return digest_of(listing, ("secrets/*.secrets",))


class Files:
    def __init__(self, here: Machine) -> None:
        self.here, self.taken = here, here.folder / "taken.json"
        self.read_at: dict[str, float] = {}
        self.known: dict[str, tuple[tuple[int, int, int], File]] = {}

    def path(self, name: str) -> Path:
        if not is_copied(name):
            raise Refused(f"{name} is not among the files that are copied.")
        return self.here.own / name.removeprefix("own/") if name.startswith("own/") else self.here.state / name

    def open(self, name: str, mode: str = "rb") -> BinaryIO:
        """A program may write to the audit folder, so a link there is not followed."""
        more = os.O_NOFOLLOW if name.startswith("audit/") else 0
        return cast(BinaryIO, open(self.path(name), mode, opener=lambda path, flags: os.open(path, flags | more, 0o600)))

    def read(self, name: str, start: int = 0, end: int | None = None) -> bytes:
        with self.open(name) as file:
            file.seek(start)
            return file.read(-1 if end is None else end - start)

    def give(self, name: str, start: int, end: int | None) -> bytes:
        """Decay leaves a file's time as it was, and the caller would refuse it forever under its old digest."""
        content, listed = self.read(name, start, end), self.known.get(name)
        if listed and (start, end) == (0, listed[1].size) and hashlib.sha256(content).hexdigest() != listed[1].digest:
            self.read_at.pop(name, None)
        return content

    def reread_one(self, now: float) -> None:
        """Has the next listing read the file that was read longest ago, if it is due."""
        at, name = min(((at, name) for name, at in list(self.read_at.items())), default=(now, ""))
        if now - at > REREAD_AFTER:
            self.read_at.pop(name, None)

    def names(self) -> Iterator[str]:
        yield from os.listdir(self.here.state)
        if self.path(LOST).exists():
            yield LOST
        for top in {pattern.partition("/")[0] for pattern in COPIED if "/" in pattern and pattern != LOST}:
            root = self.here.own if top == "own" else self.here.state / top
            for folder, _, names in os.walk(root, followlinks=top == "own"):
                yield from (f"{top}{folder.removeprefix(str(root))}/{name}" for name in names)

    def describe(self, name: str) -> File:
        """Reads a file only when it has changed or is due.  Of one that grows, the digest covers `size` bytes."""
        status = self.path(name).stat()
        mark = (status.st_ino, status.st_size, status.st_ctime_ns)
        if name not in self.read_at or self.known[name][0] != mark:
            content = self.read(name, 0, status.st_size)
            self.known[name] = mark, File(len(content), hashlib.sha256(content).hexdigest(), status.st_mode & 0o777)
            self.read_at[name] = time.monotonic()
        return self.known[name][1]

    def listing(self) -> Listing:
        """Names come first: an audit file is complete once the next one exists."""
        listing = {}
        for name in sorted(filter(is_copied, self.names())):
            try:
                listing[name] = self.describe(name)
            except OSError as error:
                if error.errno not in (errno.ENOENT, errno.EIO):  # one bad sector must not hold up all other files
                    raise
        return listing
