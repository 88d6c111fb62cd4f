"""Times every route for `deploy/bench width`, by playing the story of access.txt in the seeded association.

That table has a row for each route, which says how to send it. Only the first who may is asked here."""
# The test kit has no annotations.
# mypy: allow-untyped-calls, allow-subclassing-any
import datetime
import sys
import types
from typing import Any

from staff import ROOT
from width_meter import Meter
from width_seed import YEAR, go_to, say

from workspace import Page

sys.path.insert(0, str(ROOT / "tests" / "integration"))
import access_test  # noqa: E402

access_test.YEAR = YEAR
RULES: dict[str, list[str]] = access_test.RULES
DOORS = ("gateway ", "staff ", "desk ")


def known() -> set[str]:
    routes: set[str] = access_test.routes()
    return routes


def planned() -> set[str]:
    return {row.what for row in access_test.read_table() if row.what.startswith(DOORS)}


class House(access_test.House):
    def __init__(self, meter: Meter) -> None:
        self.meter, self.name, self.has_begun = meter, "", False
        meter.system.add_portal = self.add_portal
        super().__init__(meter.system)
        self.watch.close()  # It would be told of every write.
        assert self.system.redis("CONFIG", "SET", "notify-keyspace-events", "", "appendfsync", "always") == "OK"
        meter.find_programs()

    def add_portal(self, portal: str, *associations: str) -> None:
        self.system.doors.add_portal(portal, ",".join(associations))  # One of them is seeded.

    def step_clock(self, span: str) -> None:
        if self.has_begun:
            super().step_clock(span)
        else:  # The story's first step counts from the real date.
            go_to(self.system, datetime.datetime(YEAR, 11, 2, 15, tzinfo=datetime.UTC))
        self.has_begun = True

    def request(self, who: str, visitor: Any, method: str, path: str, fields: dict[str, Any]) -> Any:
        def timed(method: str, path: str, body: Any, headers: dict[str, str], follow: bool) -> Any:
            return Page(visitor, path, *self.meter.request(self.name, visitor, method, path, body, headers))
        return super().request(who, types.SimpleNamespace(request=timed, get=visitor.get) if self.name else visitor, method, path, fields)

    def play(self, row: Any) -> None:
        what = row.what.removeprefix("+ ")
        self.name = row.what if row.what.startswith(DOORS) and self.meter.wants(row.what) else ""
        if not row.who:
            access_test.play(self, row, None)
        elif self.name or (row.how or what.startswith(DOORS)) and " GET " not in row.what:
            self.owners.wait_quiet()
            trial = access_test.Trial(self, row._replace(what=what))
            trial.flags -= {"name", "address", "secret"}  # Among so many people, the story's may be on a later page.
            for attempt in [each for each in trial.attempts() if each.who == row.who[0]][:1]:
                assert not (faults := list(trial.faults_of(attempt))), faults[0]

    def play_story(self) -> None:
        rows = access_test.read_table()
        for number, row in enumerate(rows):
            if number % 200 == 0:
                say(f"Routes: row {number + 1} of {len(rows)}")
            try:
                self.play(row)
            except (AssertionError, SystemExit) as error:
                self.meter.failures[row.what] = f"access.txt:{row.line}: {error}"
        self.name = ""
