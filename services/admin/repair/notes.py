"""The folder damage/: what the checks remember, and what they tell `status` and the pages."""
import contextlib
import fcntl
import functools
import json
import os
import shutil
import time
from pathlib import Path
from typing import Any, Callable, Iterable, Iterator

from ..disk import sync_folder, write_part
from ..installation import Installation
from .damage import CHANGED, Damage, digest, read

FOLDERS = ("audit", "documents", "redis")
NEWER = "redis/"  # stands in place of a path for data that only a newer server reads, which is no damage
NAMED = 2  # files in a condition's detail
LOSSES, LOSSES_KEPT = "damage/losses.json", 20


class Site(Installation):
    """An installation whose files go by the names that they have in a usual state folder."""

    @functools.cached_property
    def audit_folder(self) -> Path:
        return super().audit()

    def audit(self) -> Path:
        return self.audit_folder

    def refuse_if_absent(self) -> None:
        """The secrets may be what is lost."""
        if not any((self.state / name).exists() for name in ("door.public", "installation.json")):
            super().refuse_if_absent()

    def path(self, name: str) -> Path:
        top, _, rest = name.partition("/")
        return self.audit() / rest if top == "audit" else self.own / rest if top == "own" else self.state / name

    def read(self, name: str) -> bytes | None:
        """Where programs write, no link is followed."""
        return read(self.path(name), follows=not name.startswith(FOLDERS))

    def stands_by(self) -> bool:
        return self.is_member() and not (self.run / "active").exists()

    def command(self, words: str) -> str:
        return f"endorsectl {words}" if self.is_service else f"endorsectl --state '{self.state}' {words}"

    @functools.cached_property
    def aside(self) -> Path:
        return self.state / "replaced" / time.strftime(f"repair-%Y%m%dT%H%M%SZ-{os.getpid()}", time.gmtime())

    def place_aside(self, name: str) -> Path:
        self.aside.parent.mkdir(mode=0o700, exist_ok=True)
        self.aside.mkdir(mode=0o700, exist_ok=True)
        (self.aside / name).parent.mkdir(parents=True, exist_ok=True)
        return self.aside / name

    def set_aside(self, name: str) -> None:
        if content := self.read(name):
            self.place_aside(name).write_bytes(content)

    def make_folder(self, name: str) -> None:
        """As deploy/state.sh does, since the programs may be running.  The folder of mail shows whether they have users."""
        path, (top, _, rest) = self.path(name), name.partition("/")
        if rest:
            self.make_folder(os.path.dirname(name))
        if path.is_dir():
            return
        path.resolve().mkdir(mode=0o755 if top == "own" else 0o700)
        if os.geteuid() == 0 and top in FOLDERS and self.path("mail").exists() and self.path("mail").owner() == "endorse-courier":
            shutil.chown(path, "root" if top == "documents" else f"endorse-{top}", "endorse")
            path.chmod(0o700 if top != "documents" else 0o770 if rest else 0o750)
        elif os.geteuid() == 0:
            os.chown(path, self.state.stat().st_uid, self.state.stat().st_gid)

    def write(self, name: str, content: bytes, mode: int) -> None:
        path = self.path(name)
        self.make_folder(os.path.dirname(name))
        part = write_part(path, content, mode)
        if os.geteuid() == 0:
            os.chown(part, -1, path.parent.stat().st_gid, follow_symlinks=False)
        part.rename(path)
        sync_folder(path.parent)

    def replace(self, name: str, content: bytes, mode: int) -> None:
        self.set_aside(name)
        self.write(name, content, mode)


@contextlib.contextmanager
def turn(here: Site, name: str) -> Iterator[None]:
    """Waits for the lock of that folder.  Programs may look up names in it."""
    here.make_folder(name)
    here.path(name).chmod(0o711)
    descriptor = os.open(here.path(name), os.O_RDONLY)
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX)
        yield
    finally:
        os.close(descriptor)


def long_turn(here: Site) -> contextlib.AbstractContextManager[None]:
    """Of a whole check or repair.  A start never waits for it."""
    return turn(here, "damage/documents")


def recall(here: Site, name: str) -> dict[str, Any]:
    """A note that is damaged itself is begun again.  So is one from before this machine joined or left a group."""
    checksum, _, text = (here.read(f"damage/{name}") or b"").partition(b"\n")
    was_member, note = json.loads(text) if checksum == digest(text).encode() else (None, {})
    return dict(note) if was_member == here.path("machines/address").exists() else {}


@contextlib.contextmanager
def changing(here: Site, name: str) -> Iterator[dict[str, Any]]:
    with turn(here, "damage"):
        note = recall(here, name)
        yield note
        text = json.dumps([here.path("machines/address").exists(), note], sort_keys=True).encode()
        keep(here, f"damage/{name}", digest(text).encode() + b"\n" + text)


def keep(here: Site, name: str, content: bytes, mode: int = 0o600) -> None:
    if here.read(name) != content:
        here.write(name, content, mode)


def losses(here: Site) -> list[object]:
    try:
        listed = json.loads(here.read(LOSSES) or b"[]")
    except ValueError:
        return []
    return listed if isinstance(listed, list) else []


def tell_history(here: Site, kind: str, who: str = "", since_ms: int = 0, earlier: list[object] | None = None) -> None:
    """Of a loss that ends now (wf_history.h).  The act stands even if a full disk refuses this."""
    now = int(time.time() * 1000)
    with contextlib.suppress(OSError), turn(here, "damage"):
        listed = [*(earlier or losses(here)), {"kind": kind, "who": who, "from": min(since_ms or now, now), "until": now}]
        keep(here, LOSSES, json.dumps(listed[-LOSSES_KEPT:]).encode(), 0o644)


def is_audit_file(path: str) -> bool:
    return path.startswith("audit/") and path.endswith(".log")


def conditions_of(found: dict[str, Any]) -> list[dict[str, object]]:
    """The path "" stands for the check itself."""
    groups: dict[str, list[str]] = {
        "folder-lost": [path for path in found if path in FOLDERS],
        "files-damaged": [path for path in found if path not in ("", NEWER, *FOLDERS) and not is_audit_file(path)],
        "files-newer": [path for path in found if path == NEWER],
        "audit-damaged": [path for path in found if is_audit_file(path)],
        "files-unchecked": [path for path in found if not path]}
    return [{"id": condition, "since": min(found[path]["since"] for path in paths),
             "detail": (f"{len(paths)} files, such as: " if len(paths) > NAMED else "")
             + "; ".join(f"{path} is " * (path not in ("", NEWER)) + found[path]["why"] for path in sorted(paths)[:NAMED])}
            for condition, paths in groups.items() if paths]


def tell(here: Site, was_checked: Callable[[str], object], damages: Iterable[Damage]) -> None:
    """What was not checked this time stays as it was found."""
    now = {each.path: each.why for each in damages if not each.is_given_up}
    with changing(here, "found") as found:
        for path in [path for path in found if was_checked(path) and path not in now]:
            del found[path]
        for path, why in now.items():
            found.setdefault(path, {"since": int(time.time() * 1000)})["why"] = why
        shut = {os.path.basename(path) for path in found if path.startswith("documents/") and found[path]["why"] == CHANGED}
        marked = {path.name for path in here.state.glob("damage/documents/*")}
        for name in marked - shut:
            here.path(f"damage/documents/{name}").unlink()
        for name in shut - marked:
            here.write(f"damage/documents/{name}", b"", 0o600)
        # Last, so that the lists of documents already agree with what `status` names.
        for_audit = {os.path.basename(path): found[path]["since"] for path in sorted(found) if is_audit_file(path)}
        report = {"conditions": conditions_of(found), "audit": for_audit, "generation": recall(here, "folders").get("generation", 0)}
        keep(here, "damage/conditions.json", json.dumps(report).encode(), 0o644)
