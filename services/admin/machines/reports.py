"""What each machine tells the others about itself, once a second."""
from dataclasses import dataclass, field
from typing import Any

from .members import Members


@dataclass(frozen=True)
class StoreState:
    follows: str = ""  # empty: it is a primary
    beat: int = 0  # a counter that the primary's agent raises each second
    beat_ms: int = 0  # by the clock of the machine that made the beat
    files_beat: int = 0  # its successor needs files at least this new; 0: there may be no successor yet
    history: str = ""  # the replication ID, which a restart makes anew
    offset: int = 0  # comparable only between stores that have been in step since their start
    is_confirmed: bool = False  # a primary whose WAIT succeeds
    is_receiving: bool = False
    was_in_step: bool = False  # since its start
    is_syncing: bool = False  # it gets a whole new copy
    owes_copy: list[str] = field(default_factory=list)  # to these followers, which cannot tell until it begins
    is_loading: bool = False  # its beats are unknown
    is_electable: bool = False
    uptime: int = 0


@dataclass(frozen=True)
class SentinelState:
    primary: str
    candidates: list[str] = field(default_factory=list)
    others: list[str] = field(default_factory=list)
    others_heard: int = 0
    has_doubts: bool = False  # it suspects the primary, or is replacing it
    is_resting: bool = False  # TILT: for 30 s after a hang or a jump of the clock, it does not vote


@dataclass(frozen=True)
class FilesState:
    """The last listing that is wholly on this machine's disk."""
    source: str = ""
    beat: int = 0
    checkpoint: str = ""  # with which the audit copy ends
    secrets: str = ""  # a digest


@dataclass(frozen=True)
class Report:
    address: str
    members: Members
    store: StoreState | None = None  # None: it does not answer
    sentinel: SentinelState | None = None
    files: FilesState = FilesState()
    hears: list[str] = field(default_factory=list)
    is_active: bool = False  # it has started its programs
    is_serving: bool = False  # ... and their doors are open
    is_proxy_up: bool = True
    data_format: int = 0
    copies_documents: bool = True  # during an upgrade, release 0.7 confirms no upload unless all say so
    release: str = ""
    failing: list[str] = field(default_factory=list)  # programs that cannot start
    spared: list[str] = field(default_factory=list)  # good here, and damaged or missing on `files.source`
    backups: dict[str, str] = field(default_factory=dict)  # the detail of each condition of its backups
    problem: str = ""  # with its files or programs

    @staticmethod
    def read(told: dict[str, Any]) -> "Report":
        """Leaves out what a later release adds, since machines are upgraded one by one."""
        def make(kind: Any, values: dict[str, Any] | None) -> Any:
            return values and kind(**{name: value for name, value in values.items() if name in kind.__annotations__})
        parts = {"members": Members, "store": StoreState, "sentinel": SentinelState, "files": FilesState}
        report: Report = make(Report, told | {name: make(kind, told[name]) for name, kind in parts.items()})
        return report

    def is_primary(self) -> bool:
        """By its own Redis and its own Sentinel.  A machine that was away may be wrong for some seconds."""
        return bool(self.store and not self.store.follows and self.sentinel and self.sentinel.primary == self.address)

    def leads(self) -> bool:
        """A primary that may commit."""
        return bool(self.is_primary() and self.store and not self.store.is_loading
                    and (self.store.is_confirmed or not self.members.must_confirm))


Reports = dict[str, Report]  # of those that answer, by address
