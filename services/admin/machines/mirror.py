"""Makes this machine's files those of the active one, except where those are damaged."""
import contextlib
import hashlib
import json
import os
from pathlib import Path
from typing import Callable

from ..disk import put, sync_folder, write_part
from ..installation import Refused
from . import audit_files, good_copy
from .files import KEYS, LOGS, LOST, MARKS, File, Files, Listing, matches

GUARDED = (*KEYS, MARKS, "imports/*")
NEVER_DELETED = ("secrets/*.secrets", "door.public", "audit/key.public", "endorse.conf", MARKS, LOST)
TOGETHER = ("secrets/*.secrets", "secrets/pending-keys", "door.public")
FIRST_LOG = "audit/0001-000001.log"
BEGINNING = 1024  # bytes that hold an audit file's first block

Fetch = Callable[[str, int, int], bytes]  # name, from, to


def generation(log: str) -> str:
    return log.partition("-")[0]


class Mirror:
    """Of one other machine.  Whenever a run is cut short, the audit copy is a beginning of the old one or of the new one."""

    def __init__(self, files: Files, fetch: Fetch) -> None:
        self.files, self.fetch = files, fetch
        self.have: Listing = {}
        self.wanted: Listing = {}
        self.before: Listing = {}  # what is not in that machine's previous listing may be the only copy, and is set aside
        self.agreed: set[str] = set()  # were the same there once, so a switch does not explain what they lack now
        self.judged: dict[str, tuple[object, bool]] = {}  # audit files that differ: in which versions, and whether ours is better
        self.taken: dict[str, str] = {}  # the digests with which guarded files came, by which damage here is told from damage there
        with contextlib.suppress(FileNotFoundError, ValueError):
            self.taken = json.loads(files.taken.read_bytes())
        self.aside = files.here.aside()
        self.kept: list[str] = []  # set aside in the last run
        self.spared: list[str] = []  # good here, and damaged or missing there

    def run(self, wanted: Listing, staying: tuple[str, ...] = ()) -> None:
        self.have, self.wanted, self.aside, self.kept, self.spared = self.files.listing(), wanted, self.files.here.aside(), [], []
        changed = [name for name in sorted(self.have | wanted) if self.have.get(name) != wanted.get(name)]
        self.replace([name for name in changed if not matches(name, LOGS)], staying)
        for name in sorted(self.have | wanted):
            if self.have.get(name) != wanted.get(name) and matches(name, LOGS):
                self.continue_log(name)
        self.agreed |= {name for name in wanted if self.have.get(name) == wanted[name]}
        self.before = wanted

    def is_wanted(self, name: str, content: bytes) -> bool:
        return hashlib.sha256(content).hexdigest() == self.wanted[name].digest

    def download(self, name: str) -> bytes:
        content = self.fetch(name, 0, self.wanted[name].size)
        if not self.is_wanted(name, content):
            raise Refused(f"{name} changed while it was copied.")
        return content

    def prepare(self, name: str, content: bytes) -> Path:
        path = self.files.path(name)
        path.parent.mkdir(mode=0o755 if name.startswith("own/") else 0o700, parents=True, exist_ok=True)
        part = write_part(path, content, self.wanted[name].mode)
        if name == LOST:
            os.chown(part, -1, path.parent.stat().st_gid, follow_symlinks=False)
        return part

    def settle(self, name: str, part: Path | None) -> None:
        """None deletes the file."""
        path = self.files.path(name)
        if part:
            part.rename(path)
            self.have[name] = self.files.describe(name)
        else:
            path.unlink()
            del self.have[name]
        sync_folder(path.parent)

    def keep(self, name: str) -> None:
        target = self.aside / name
        target.parent.mkdir(parents=True, exist_ok=True)
        write_part(target, self.files.read(name), 0o600).rename(target)
        sync_folder(target.parent)
        self.kept.append(name)

    # ---- all but audit files ----

    def choose(self, name: str) -> good_copy.Choice:
        theirs = self.download(name)
        if name not in self.have or not matches(name, GUARDED):
            return good_copy.Choice(theirs)
        ours = self.files.read(name)
        is_proved = self.taken.get(name) == hashlib.sha256(ours).hexdigest()
        return good_copy.of_marks(ours, theirs, is_proved) if name == MARKS else good_copy.of_key(name, ours, theirs, is_proved)

    def replace(self, names: list[str], staying: tuple[str, ...]) -> None:
        """All is fetched before anything changes, because keys and rules belong together."""
        chosen = {name: self.choose(name) for name in names if name in self.wanted}
        spared = [name for name in names if (chosen[name].spares if name in chosen else matches(name, NEVER_DELETED))]
        self.spared += [name for name in spared if matches(name, KEYS) or (name == MARKS and name in self.agreed)]
        if any(matches(name, TOGETHER) for name in spared):
            staying += (*TOGETHER, *(name for name in names if name not in chosen and matches(name, KEYS)))
        names = [name for name in names if not matches(name, staying)
                 and (name not in spared or (name in chosen and chosen[name].content != self.files.read(name)))]
        parts = {name: self.prepare(name, chosen[name].content) for name in names if name in chosen}
        for name in sorted(names, key=lambda name: name not in parts):
            # Nothing tells an edit of rules from damage to them.  An import holds people's data, which must not outlive it.
            is_precious = self.have.get(name) != self.before.get(name) or matches(name, ("own/*", "endorse.conf"))
            if name in self.have and is_precious and name not in spared and not name.startswith("imports/"):
                self.keep(name)
            self.settle(name, parts.get(name))
        self.taken |= {name: file.digest for name, file in self.have.items()
                       if matches(name, GUARDED) and (name in parts or file == self.wanted.get(name))}
        put(self.files.taken, json.dumps(self.taken))

    # ---- audit files.  No byte of them is ever deleted ----

    def continue_log(self, name: str) -> None:
        if name not in self.have:
            self.settle(name, self.prepare(name, self.download(name)))
            return
        later = sorted(each for each in self.wanted if each > name and matches(each, LOGS))
        following = [each for each in later[:1] if generation(each) == generation(name)]
        if name not in self.wanted:
            is_better = True
            is_sure = not any(each <= name and matches(each, LOGS) for each in self.wanted)
        else:
            if self.judged.get(name, (None,))[0] != self.versions(name, following):
                is_better = self.merge(name, following)
                self.judged[name] = self.versions(name, following), is_better
            is_better, is_sure = self.judged[name][1], self.have[name].size <= self.wanted[name].size
        # Right after a switch, the new active machine may lack the end of the copy without any damage.
        if is_better and (is_sure or following or name in self.agreed):
            self.spared.append(name)

    def versions(self, name: str, following: list[str]) -> tuple[File, File, list[int]]:
        return self.have[name], self.wanted[name], [min(BEGINNING, self.wanted[each].size) for each in following]

    def merge(self, name: str, following: list[str]) -> bool:
        """Returns whether ours has what theirs lacks."""
        ours, size = self.files.read(name), self.wanted[name].size
        if size >= len(ours) and self.is_wanted(name, longer := ours + self.fetch(name, len(ours), size)):
            choice = good_copy.Choice(longer)
        else:
            choice = good_copy.of_log(ours, self.download(name), *(self.fetch(each, 0, BEGINNING) for each in following))
        if choice.forks and name == FIRST_LOG and good_copy.stretch_at(ours, 0, None) not in (None, good_copy.stretch_at(choice.content, 0, None)):
            raise Refused("the active machine has begun another audit copy, so this one is kept. Run `endorsectl repair` there")
        later = sorted(each for each in self.have if each > name and matches(each, LOGS))
        has_grown = len(choice.content) > len(ours)
        if choice.forks or (has_grown and later and good_copy.goes_on(ours, self.files.read(later[0], 0, BEGINNING))):
            for each in reversed(later):
                self.give_way(each, None)
        if choice.content.startswith(ours):
            self.append(name, choice.content[len(ours):])
        else:
            self.give_way(name, self.prepare(name, choice.content))
        return choice.spares

    def give_way(self, name: str, part: Path | None) -> None:
        self.keep(name)
        audit_files.drop_index(self.files.here.audit())
        self.settle(name, part)

    def append(self, name: str, more: bytes) -> None:
        with self.files.open(name, "ab") as file:
            os.fchmod(file.fileno(), self.wanted[name].mode)
            file.write(more)
            file.flush()
            os.fsync(file.fileno())
        self.have[name] = self.files.describe(name)
