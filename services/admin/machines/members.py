"""Who belongs to the group, and what each machine keeps about it in the folder `machines`.  SPEC 1."""
import dataclasses
import datetime
import enum
import json
import os
import re
from pathlib import Path

from ..installation import Installation, Refused, call

WHOLE = 3  # machines


class Port(enum.IntEnum):
    """Counted from the port of the pages."""
    STORE = 4
    SENTINEL = 5
    PROXY = 6
    AGENT = 7


@dataclasses.dataclass(frozen=True)
class Members:
    port: int  # of the pages, when the group was founded
    addresses: list[str]
    former: list[str] = dataclasses.field(default_factory=list)  # replaced by others
    must_confirm: bool = False  # from the moment the third machine is in
    edition: int = 1  # only the active machine makes a new one

    def changed(self, **changes: object) -> "Members":
        return dataclasses.replace(self, edition=self.edition + 1, **changes)


def sync_folder(folder: Path) -> None:
    descriptor = os.open(folder, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def write_part(path: Path, content: bytes, mode: int) -> Path:
    """A hidden file beside `path`, on disk and ready to take its place.  No link is followed."""
    part = path.with_name(f".{path.name}.part")
    part.unlink(missing_ok=True)
    with open(os.open(part, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "wb") as file:
        os.fchmod(file.fileno(), mode)
        if os.geteuid() == 0:  # such as the audit's folder, which belongs to its program
            os.fchown(file.fileno(), path.parent.stat().st_uid, -1)
        file.write(content)
        file.flush()
        os.fsync(file.fileno())
    return part


def put(path: Path, text: str, mode: int = 0o600) -> bool:
    """All or nothing.  Returns whether the file changed."""
    if path.is_file() and path.read_text() == text:
        return False
    write_part(path, text.encode(), mode).rename(path)
    sync_folder(path.parent)
    return True


class Machine(Installation):
    """This machine's installation, as one of a group."""

    @property
    def folder(self) -> Path:
        return self.state / "machines"

    def audit(self) -> Path:
        return self.state / "audit"

    def address(self) -> str:
        return (self.folder / "address").read_text().strip()

    def members(self) -> Members:
        if not self.is_member():
            raise Refused("This machine runs alone. To add another, run: endorsectl machines invite ADDRESS")
        return Members(**json.loads((self.folder / "members.json").read_bytes()))

    def keep_members(self, members: Members) -> None:
        put(self.folder / "members.json", json.dumps(dataclasses.asdict(members)), 0o644)

    def data_format(self) -> int:
        """The newest that this release reads."""
        printed = call(self.endorsectl.with_name("endorse-intake"), "--print-config")
        return int(re.findall(r'^# data_format = "(\d+)', printed, re.M)[0])

    def aside(self) -> Path:
        """A new place for what is replaced.  It is made when something is put there."""
        (self.state / "replaced").mkdir(mode=0o700, exist_ok=True)
        return self.state / "replaced" / datetime.datetime.utcnow().strftime("%Y%m%dT%H%M%S.%fZ")
