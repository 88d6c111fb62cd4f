"""How machines change places: back into a chain, or in a planned switch.  The active machine's agent does both, one at
a time, when conditions.py finds nothing against it."""
import contextlib
import threading
import time
from typing import Callable

from ..installation import Refused
from . import conditions, rules
from .channel import Peer
from .duty import Duty
from .log import log
from .members import Machine
from .reports import Reports
from .store import Sentinel, Store, wait_for

STEADY = 3  # seconds in which nothing spoke against a new order
SETTLE = 10  # seconds until the next try, in which the Sentinels find each other again


def arrange(here: Machine, order: list[str], still: contextlib.AbstractContextManager[None]) -> None:
    """The second confirms throughout.  The third moves within `still`."""
    first, second, third = (Peer.of(here, address, 20) for address in order)
    if closed := [place for place in third.ask("closed-ports") if place.startswith(f"{second.address}:")]:
        raise Refused(f"the chain stays as it is, because {third.address} cannot reach {', '.join(closed)}")
    with still:
        third.ask("follow", address=second.address)
    # A Sentinel that knows the third as a replica would put it back behind the primary.  It learns that from the primary,
    # which lists the connection of a machine that lost power for another minute.
    first.ask("drop-replica", address=third.address)
    for peer in (first, second, third):
        peer.ask("forget-order")


class Mover:
    def __init__(self, here: Machine, store: Store, sentinel: Sentinel, duty: Duty, reports: Callable[[], Reports]) -> None:
        self.here, self.store, self.sentinel, self.duty, self.reports = here, store, sentinel, duty, reports
        self.address, self.lock, self.due = here.address(), threading.Lock(), time.monotonic() + STEADY
        self.problem = ""

    def keep_order(self) -> None:
        with self.lock:
            reports = self.reports()
            if not (order := conditions.order_due(reports[self.address], reports)):
                self.due, self.problem = max(self.due, time.monotonic() + STEADY), ""
            elif time.monotonic() >= self.due:
                try:
                    arrange(self.here, order, self.store.level_with(order[1]))
                    self.problem = ""
                except Refused as error:
                    self.problem = str(error)
                log(self.problem or f"the chain is now {', '.join(order)}", "warn" if self.problem else "info")
                self.due = time.monotonic() + SETTLE

    def refuse_unsafe(self, successor: str) -> None:
        reports = self.reports()
        if reasons := conditions.against_switch(reports[self.address].members, reports):
            raise Refused("; ".join(reasons))
        if rules.chain_of(reports)[:2] != [self.address, successor]:
            raise Refused("the machines have changed places meanwhile")

    def has_last_files(self, successor: str) -> bool:
        report, beat = self.reports().get(successor), self.duty.stopped_at
        return bool(report and beat is not None and report.files.source == self.address and report.files.beat > beat)

    def switch(self, successor: str) -> None:
        """It does not depend on the command that asked for it.  If it fails, or this agent ends, the programs start here again."""
        with self.lock:
            wait_for(f"Sentinel does not offer {successor}", lambda: self.sentinel.would_promote() == [successor], 15)
            self.refuse_unsafe(successor)
            log(f"a planned switch to {successor} begins")
            try:
                was_active, self.duty.stopped_at, self.duty.is_leaving = self.duty.is_active, None, True
                if was_active:
                    wait_for(f"{successor} did not get the last files", lambda: self.has_last_files(successor), 120)
                self.refuse_unsafe(successor)
                if not self.store.is_confirmed():
                    raise Refused(f"{successor} did not confirm the last data")
                self.sentinel.switch()
                wait_for(f"Sentinel did not promote {successor}", lambda: not self.reports()[self.address].is_primary(), 20)
            finally:
                self.duty.is_leaving = False
