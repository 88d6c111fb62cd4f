"""Who belongs to the group, and what each machine keeps about it in the folder `machines`."""
import dataclasses
import datetime
import enum
import json
import re
from pathlib import Path
from typing import Any

from ..disk import put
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

    def changed(self, **changes: Any) -> "Members":
        return dataclasses.replace(self, edition=self.edition + 1, **changes)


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
