"""Runs on each machine of a group: looks at its Redis and Sentinel, hears the others, and applies rules.py."""
import contextlib
import dataclasses
import functools
import json
import os
import signal
import threading
import time
import traceback
from typing import Any, Callable

from ..backup import marks
from ..disk import put
from ..installation import Refused, release
from . import conditions, invitation, rules
from .channel import PATIENCE, Caller, Listener, Peer, closed_ports, is_open
from .configure import inner_ports
from .duty import Duty
from .log import log
from .members import WHOLE, Machine, Members, Port
from .moves import Mover
from .reports import FilesState, Report, Reports
from .store import Sentinel, Store

TURN = 1.0  # seconds
SPARED_MOST = 40  # names in a report, of which keys come first
LEARNING = 60  # seconds after a start in which an earlier condition may not have been found again
TOLD_AFTER = 3  # failures in a row; a switch causes fewer


class Agent:
    def __init__(self, here: Machine) -> None:
        self.here, self.store, self.sentinel, self.duty = here, Store(here, here.address()), Sentinel(here, here.address()), Duty(here)
        self.members, self.members_lock = here.members(), threading.RLock()
        self.me = Report(here.address(), self.members, data_format=here.data_format(), release=release())
        self.mover = Mover(here, self.store, self.sentinel, self.duty, self.reports)
        self.peers: dict[str, Peer] = {}
        self.heard: dict[str, tuple[float, Report | None]] = {}
        self.has_looked = threading.Event()
        self.unneeded_at = time.monotonic()  # when the primary last did without this machine
        self.since: dict[str, int] = {}  # of each condition
        self.started, self.earlier = time.monotonic(), dict[str, int]()
        with contextlib.suppress(FileNotFoundError, ValueError):
            self.earlier = json.loads((here.folder / "since.json").read_bytes())
        self.problems: dict[object, str] = {}

    def run(self) -> None:
        threading.excepthook = crash
        signal.signal(signal.SIGTERM, lambda *_: os._exit(0))  # all it does may be cut short
        self.look(is_confirmed=False)
        listener = Listener(self.here, self.expects, self.answer)
        self.repeat(self.steer, TURN)
        self.repeat(self.do_duty, 0)
        self.repeat(lambda: self.duty.keep_proxy(self.members), TURN)
        self.repeat(self.mover.keep_order, TURN)
        self.repeat(self.duty.watch_programs, 3)
        self.repeat(self.store.forget_erased, 10)
        for place in range(WHOLE):
            self.repeat(functools.partial(self.hear, place), TURN / 2)
        listener.serve_forever()

    def repeat(self, job: Callable[[], None], every: float) -> None:
        """In a thread of its own, so that a silent machine or a slow disk holds up nothing else."""
        def loop() -> None:
            failures = 0
            while True:
                began = time.monotonic()
                try:
                    job()
                    failures, self.problems[job] = 0, ""
                except (Refused, OSError) as error:
                    failures += 1
                    if failures >= TOLD_AFTER and self.problems[job] != str(error):
                        self.problems[job] = str(error)
                        log(str(error), "warn")
                time.sleep(max(0.0, began + (TURN if failures else every) - time.monotonic()))
        self.problems[job] = ""
        threading.Thread(target=loop, daemon=True).start()

    # ---- the others ----

    def hear(self, place: int) -> None:
        for address in set(self.members.addresses[place:place + 1]) - {self.me.address}:
            if address not in self.peers:
                self.peers[address] = Peer.of(self.here, address)
            asked, report = time.monotonic(), self.peers[address].report()
            self.heard[address] = asked, report
            if report:
                self.take_members(report.members)

    def reports(self) -> Reports:
        """None from before a hang of this machine."""
        oldest = time.monotonic() - PATIENCE
        return {address: report for address, (asked, report) in list(self.heard.items())
                if report and asked > oldest and address in self.members.addresses} | {self.me.address: self.me}

    def take_members(self, members: Members) -> None:
        with self.members_lock:
            if members.edition > self.members.edition:
                self.here.keep_members(members)
                self.members = members

    # ---- each second ----

    def steer(self) -> None:
        self.look(self.confirm())
        me, reports = self.me, self.reports()
        if me.store and me.address in me.members.addresses:
            if (is_electable := bool(me.store.follows) and rules.is_electable(me, reports)) != me.store.is_electable or not me.store.follows:
                self.store.set_electable(is_electable)
            if rules.may_be_copied(me, reports):
                self.store.let_replicas_in()
        self.help_primary(rules.primary_in_need(me, reports))
        self.tell(conditions.find(me.members, reports) | conditions.of_backups(reports), conditions.roster(me.members, reports))
        if me.leads() and not me.members.must_confirm and sum(store.is_receiving for store in rules.stores_of(reports).values()) == WHOLE - 1:
            log("three machines are in: from now on, nothing counts until a second one has it")
            self.take_members(me.members.changed(must_confirm=True))

    def confirm(self) -> bool:
        """Beats only while the last beat is confirmed, so a primary that is left alone does not seem newer."""
        me = self.me
        if me.store and me.store.is_confirmed:
            held = rules.files_held(me, self.reports()) if self.duty.is_confirming() else FilesState()
            with contextlib.suppress(Refused):  # it has just become a replica
                self.store.beat(held.beat)
                is_confirmed = self.store.is_confirmed()
                if is_confirmed and held.checkpoint:
                    put(self.here.run / "audit-held", held.checkpoint, 0o644)
                listed_at = self.duty.listed_at.get(held.beat)
                if is_confirmed and held.source and listed_at:
                    put(self.here.run / "documents-held", str(listed_at), 0o644)
                return is_confirmed
        return self.store.is_confirmed()

    def look(self, is_confirmed: bool) -> None:
        store = sentinel = None
        with contextlib.suppress(Refused):
            store = self.store.state(is_confirmed)
        with contextlib.suppress(Refused):
            sentinel = self.sentinel.state()
        self.me = dataclasses.replace(
            self.me, members=self.members, store=store, sentinel=sentinel, files=self.duty.held, hears=list(self.reports()),
            is_active=self.duty.is_active, is_proxy_up=is_open(self.me.address, self.members.port + Port.PROXY),
            is_serving=self.duty.is_active and all(is_open("127.0.0.1", port) for port in inner_ports(self.members).values()),
            failing=self.duty.failing(), spared=self.duty.spared[:SPARED_MOST], backups=marks.troubles(self.here.state),
            problem=next(filter(None, [self.duty.mistake, self.mover.problem, *self.problems.values()]), ""))
        self.has_looked.set()

    def help_primary(self, primary: str) -> None:
        if not primary:
            self.unneeded_at = time.monotonic()
        elif time.monotonic() - self.unneeded_at >= rules.FOLLOW_AFTER:
            log(f"no one has confirmed for {primary} in {rules.FOLLOW_AFTER} seconds", "warn")
            self.follow(primary)

    def follow(self, address: str) -> None:
        if self.me.leads() or address not in self.members.addresses:
            raise Refused("The machines have changed their roles meanwhile. Run the command again.")
        self.store.follow(address, self.members.port + Port.STORE)
        log(f"this machine follows {address}")

    def tell(self, found: dict[str, list[str]], roster: list[dict[str, str]]) -> None:
        """For `endorsectl status`, /ops, and /metrics (common/runtime/health)."""
        for name in found.keys() ^ self.since.keys():
            log(f"{name}: {'; '.join(found.get(name, ['over']))}", "warn" if name in found else "info")
        self.since = {name: (self.earlier | self.since).get(name, int(time.time() * 1000)) for name in found}
        self.earlier = {name: at for name, at in self.earlier.items() if name not in found and time.monotonic() - self.started < LEARNING}
        rows = [{"id": name, "since": self.since[name], "detail": "; ".join(details)} for name, details in found.items()]
        put(self.here.run / "machines.json", json.dumps({"pid": os.getpid(), "conditions": rows, "machines": roster}), 0o644)
        put(self.here.folder / "since.json", json.dumps(self.earlier | self.since))

    def do_duty(self) -> None:
        self.has_looked.wait()
        self.has_looked.clear()
        self.duty.turn(self.me, self.reports())

    # ---- questions ----

    def expects(self, address: str) -> bool:
        return address in self.members.addresses + self.members.former or bool(invitation.find(self.here, address))

    def answer(self, caller: Caller, question: str, arguments: dict[str, Any]) -> object:
        answers: dict[str, Callable[..., object]] = {"join": functools.partial(self.admit, caller.address)}
        if caller.has_certificate:  # so a machine that was replaced learns it
            answers["report"] = lambda: dataclasses.asdict(self.me)
        if caller.has_certificate and caller.address in self.members.addresses:
            answers |= {"files": self.duty.offered, "file": self.duty.files.give, "follow": self.follow, "drop-replica": self.store.drop_replica,
                        "forget-order": self.sentinel.forget_order, "closed-ports": self.closed_ports, "switch": self.mover.switch,
                        "documents": self.duty.documents.names, "document": self.duty.documents.read,
                        "document-digest": self.duty.documents.digest, "names": self.duty.names}
        if question not in answers:
            raise Refused(f"{self.me.address} does not answer this question for {caller.address}.")
        return answers[question](**arguments)

    def closed_ports(self) -> list[str]:
        return closed_ports([address for address in self.reports() if address != self.me.address], self.members.port)

    def admit(self, address: str, secret: str, data_format: int) -> dict[str, object]:
        with self.members_lock:
            me = dataclasses.replace(self.me, members=self.members, problem=self.duty.mistake)
            members, welcome = invitation.redeem(self.here, me, self.reports(), address, secret, data_format)
            self.take_members(members)
        log(f"{address} has joined")
        return welcome


def crash(failure: threading.ExceptHookArgs) -> None:
    """An agent that lacks one of its threads would look well.  The supervisor starts a whole one."""
    traceback.print_exception(failure.exc_value)
    os._exit(1)
