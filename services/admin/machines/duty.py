"""The agent's slow work.  Where the primary is, it runs the programs and offers its files; elsewhere it copies them.
One thread does both, so nothing is copied into a folder that a program writes to."""
import contextlib
import dataclasses
import json
import time
from typing import Any

from ..disk import put
from ..installation import Refused
from ..repair import documents as shelves
from . import audit_files, configure, rules, supervisor
from .channel import Peer
from .documents import FOLDERS, DocumentMirror, Documents, Listed
from .files import CHECKED, LOGS, File, Files, Listing, digest_of, is_copied, matches, secrets_of
from .log import log
from .members import Machine, Members
from .mirror import Mirror
from .reports import FilesState, Report, Reports
from .rereading import Rereading

LISTINGS_REMEMBERED = 600  # about seconds


class Copier:
    """Brings the files of one other machine here."""

    def __init__(self, files: Files, peer: Peer) -> None:
        self.files, self.peer = files, peer
        self.mirror, self.documents = Mirror(files, self.fetch), DocumentMirror(Documents(files.here), peer)
        self.listing: Listing = {}
        self.is_checked = False

    def fetch(self, name: str, start: int, end: int) -> bytes:
        return self.peer.fetch("file", name=name, start=start, end=end)

    def copy(self, listed: Listed) -> FilesState:
        offer = self.peer.ask("files", known=digest_of(self.listing))
        wanted = {name: File(*row) for name, row in offer["listing"].items()} if offer["listing"] else self.listing
        self.mirror.run(wanted, CHECKED if offer["mistake"] else ())
        self.listing, self.is_checked = wanted, not offer["mistake"]
        self.documents.run(offer["documents"], listed, time.monotonic())
        return FilesState(self.peer.address, offer["beat"], self.checkpoint(), secrets_of(self.mirror.have))

    def checkpoint(self) -> str:
        if not (last := max((name for name in self.listing if matches(name, LOGS)), default="")):
            return ""
        size = self.listing[last].size
        return audit_files.last_checkpoint(self.files.read(last, max(0, size - audit_files.CHECKPOINT_MOST), size))


class Duty:
    def __init__(self, here: Machine) -> None:
        self.here, self.files, self.documents = here, Files(here), Documents(here)
        self.listed_at: dict[int, int] = {}  # when the first offer of each beat was begun, in monotonic microseconds
        self.held = FilesState()
        with contextlib.suppress(FileNotFoundError):
            self.held = FilesState(**json.loads((here.folder / "files.json").read_bytes()))
        self.copier: Copier | None = None
        self.rereading = Rereading(here, self.documents)
        self.peers: dict[str, Peer] = {}
        self.spared: list[str] = []
        self.offer: dict[str, Any] | None = None
        self.checked = self.mistake = ""  # the digest of the settings that were last checked, and what is wrong with them
        self.prepared: Members | None = None  # for which the programs are set up
        self.is_active = False
        self.is_leaving = False  # in a planned switch
        self.stopped_at: int | None = None  # offers of later beats have all that the programs wrote
        self.lives: dict[str, rules.Life] = {}
        self.proxied: object = None

    def turn(self, me: Report, reports: Reports) -> None:
        if me.address not in me.members.addresses:
            self.stand_by()
            supervisor.stop(self.here, ["proxy", "sentinel", "redis"])
            raise Refused("another machine has replaced this one")
        self.files.reread_one(time.monotonic())
        if me.is_primary():
            self.lead(me, reports)
        elif (me.store and me.store.follows) or (me.sentinel and me.sentinel.primary != me.address):
            self.stand_by()
            self.follow(me, reports)

    def is_confirming(self) -> bool:
        """Whether the programs that run wait for a second machine."""
        prepared = self.prepared
        return bool(self.is_active and prepared and prepared.must_confirm)

    # ---- where the primary is ----

    def lead(self, me: Report, reports: Reports) -> None:
        assert me.store
        self.copier, self.spared = None, []
        if self.is_leaving:
            self.stop_programs()
            if self.stopped_at is None:
                self.stopped_at = me.store.beat
        elif me.leads() and (not self.prepared or self.prepared.must_confirm != me.members.must_confirm):
            self.stand_by()  # so a restart of the agent puts changed settings in force
            supervisor.step(self.here, "activate", configure.environment(me.members))
            self.prepared = me.members
        began = time.monotonic_ns() // 1000
        listing, documents = self.files.listing(), self.documents.digests()
        # Nothing is sealed with a new key before a successor has that key.
        are_keys_held = {files.secrets for files in rules.files_of_successors(me, reports)} == {secrets_of(listing)}
        if self.prepared and not self.is_active and not self.is_leaving and (are_keys_held or not me.members.must_confirm):
            put(self.here.run / "active", "", 0o644)
            supervisor.start(self.here, supervisor.PROGRAMS)
            self.is_active = True
            log("this machine is active")
        self.check(listing)
        # A beat that no one has confirmed may never reach the other stores.
        beat = me.store.beat - (not me.store.is_confirmed)
        self.listed_at = {each: at for each, at in ({beat: began} | self.listed_at).items() if each > beat - LISTINGS_REMEMBERED}
        self.offer = {"beat": beat, "listing": listing, "documents": documents, "mistake": self.mistake}

    def watch_programs(self) -> None:
        seen = supervisor.processes(self.here) if self.is_active else {}
        self.lives = {name: rules.life_after(self.lives.get(name, rules.Life()), *seen[name]) for name in seen}

    def failing(self) -> list[str]:
        return [name for name, life in self.lives.items() if life.setbacks >= rules.FAILING_AFTER]

    def check(self, listing: Listing) -> None:
        if (digest := digest_of(listing, CHECKED)) == self.checked:
            return
        try:
            supervisor.step(self.here, "check-shared")
            self.mistake = ""
        except Refused as error:
            self.mistake = f"its settings have a mistake and are not passed on: {error}"
        if digest != digest_of(self.files.listing(), CHECKED):
            self.checked = ""
            raise Refused("its settings changed while they were checked")
        self.checked = digest

    def offered(self, known: str) -> dict[str, Any]:
        """The listing is left out if the caller knows it."""
        if not (offer := self.offer):
            raise Refused("the active machine offers no files until its programs have started")
        return offer | {"listing": None} if digest_of(offer["listing"]) == known else offer

    # ---- elsewhere ----

    def stand_by(self) -> None:
        self.offer, self.prepared, self.listed_at = None, None, {}
        self.stop_programs()

    def stop_programs(self) -> None:
        self.is_active = False
        if (self.here.run / "active").exists():
            supervisor.stop(self.here, supervisor.PROGRAMS)
            (self.here.run / "active").unlink()
            log("the programs have stopped")

    def follow(self, me: Report, reports: Reports) -> None:
        source = me.sentinel.primary if me.sentinel else ""
        if self.mistake:
            self.checked = self.mistake = ""
        if source not in reports or not reports[source].leads():
            return
        if not all(folder.is_dir() for folder in (self.here.audit(), *(self.documents.root / digit for digit in FOLDERS))):
            supervisor.step(self.here, "folders")
        others = list(dict.fromkeys([source, *sorted(set(reports) - {me.address})]))
        self.peers = {address: self.peers.get(address) or Peer.of(self.here, address) for address in others}
        if not self.copier or self.copier.peer.address != source:
            self.copier, self.spared = Copier(self.files, self.peers[source]), []

        def listed(names: set[str]) -> set[str]:
            if not rules.is_in_step(me, reports):
                raise Refused("the store here is behind")
            return names & shelves.listed(self.here, {name.partition("-")[0] for name in names})
        held, mirror = self.copier.copy(listed), self.copier.mirror
        self.spared = mirror.spared + self.copier.documents.spared(time.monotonic())
        if mirror.kept:
            log(f"these differed from the files of {source}, and are now in {mirror.aside}: {', '.join(mirror.kept)}", "warn")
        put(self.here.folder / "files.json", json.dumps(dataclasses.asdict(held)))
        self.held = held
        if self.copier.is_checked:  # a switch need not check them again
            self.checked = digest_of(mirror.wanted, CHECKED)
        self.rereading.go_on(list(self.peers.values()), time.time())
        if rules.is_in_step(me, reports) and (problem := self.copier.documents.problem(time.monotonic())):
            raise Refused(problem)

    # ---- everywhere ----

    def names(self) -> list[str]:
        return [*filter(is_copied, self.files.names()), *(f"documents/{digit}/{name}" for digit in FOLDERS for name in self.documents.names(digit))]

    def keep_proxy(self, members: Members) -> None:
        """The active machine takes changed settings when the agent starts, as its programs do; the others as they come."""
        causes = (members.addresses, self.is_active or self.here.usual_config.read_bytes())
        if causes == self.proxied or self.here.address() not in members.addresses:
            return
        if put(self.here.folder / "proxy.cfg", configure.proxy(self.here, members, supervisor.step(self.here, "doors").split()), 0o644):
            supervisor.stop(self.here, ["proxy"])
        supervisor.start(self.here, ["proxy"])
        self.proxied = causes
