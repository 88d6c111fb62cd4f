#!/usr/bin/python3
"""Each way back of proto/docs/corrections.yaml, taken on the day of the slip, leaves someone where her twin is, who was right at once.

All twins live in one installation, and take each step together.  Arguments choose some of the facts."""
import datetime
import difflib
import itertools
import pathlib
import sys

from applications_house import applications_house
from corrections.slips import SLIPS
from corrections.twin import Twin
from system import ROOT
from workspace import Workspace

sys.path.insert(0, f"{ROOT}/proto/docs")
from api import Api  # noqa: E402
from tables import Tables  # noqa: E402

ASSOCIATIONS = "VAIMH", "CT-AIMH"
NAMES = ("".join(letters) * 2 for letters in itertools.product("bdfklmnprst", "aeiou", "bdfklmnprst"))


class House:
    def __init__(self, installation):
        self.system, self.office, self.link_of = installation.system, installation.office, installation.link_of
        self.tables, self.unsent, self.faults = Tables(pathlib.Path(ROOT)), [], []
        self.today = datetime.date(self.office.today().year + 1, 11, 2)
        self.office.advance_to(self.today - datetime.timedelta(days=2))
        self.coordinators, self.registrar = {}, None

    def play(self, stories):
        """The first stage is two days early, so that the renewals of imported people are open."""
        for _ in itertools.zip_longest(*stories):
            self.office.tell(*self.unsent)
            self.unsent = []
            if not self.coordinators:
                self.move_to(self.today)

    def move_to(self, day):
        self.office.advance_to(day)
        self.system.wait_quiet()
        self.coordinators = {code: Workspace(self.system).add("coordinator", code) for code in ASSOCIATIONS}
        self.registrar = Workspace(self.system).add("registrar", "network")


def take(twin, *steps):
    for step in filter(None, steps):
        if callable(step):
            take(twin, *step(twin) or ())
        else:
            (twin.tell if step[0] in twin.house.tables.events else twin.submit)(*step)


def way_back(fact, row, slip, who):
    """The stages from the slip to the right fact."""
    if who == "staff":
        return [[(row["staff"], slip.staff or {})], [slip.right if slip.staff is None else None]]
    if row["portal"] in ("again", "replaces"):
        return [[(fact, slip.portal or slip.right[1] | ({"replaces": True} if row["portal"] == "replaces" else {}))]]
    return [[(row["portal"], slip.portal)], [slip.right if slip.sends_right else None]]


def story(twin, fact, row, slip, who):
    try:
        for stage in slip.stages:
            take(twin, *stage)
            yield
        take(twin, (who == "staff" and slip.by_staff) or (slip.wrong if who else slip.right))
        yield
        twin.astray = twin.state(slip.shows) if who else None
        for stage in [*(way_back(fact, row, slip, who) if who else []), slip.then]:
            take(twin, *stage)
            yield
    except AssertionError as fault:
        twin.house.faults.append(f"{fact}, {who}: {fault}")


def compare(house, fact, twins, refused):
    right = twins.pop(None).state(SLIPS[fact].shows)
    for who, twin in twins.items():
        differences = list(difflib.unified_diff(right, twin.state(SLIPS[fact].shows), lineterm="", n=1))[2:]
        differences += [f"{event['type']} was refused: {refused[event['id']]}" for event in twin.sent if event["id"] in refused]
        if twin.astray == right:
            differences.append("the slip changed nothing that is compared")
        if differences:
            house.faults.append("\n  ".join([f"{fact}, {who}:", *differences[:24]]))


def main(wanted):
    with applications_house(ASSOCIATIONS, editions={"VAIMH": ["draft_expiry_days = 730"]}) as installation:
        house = House(installation)
        rows = {fact: row for fact, row in Api(house.tables).load("corrections")["facts"].items() if row.keys() & {"portal", "staff"}}
        house.faults += [f"{fact} needs both a way back and a slip" for fact in rows.keys() ^ SLIPS.keys()]
        twins = {fact: {who: Twin(house, next(NAMES), slip.association) for who in (None, *sorted(rows[fact].keys() & {"portal", "staff"}))}
                 for fact, slip in SLIPS.items() if fact in (wanted or rows)}
        house.play(story(twin, fact, rows[fact], SLIPS[fact], who) for fact in twins for who, twin in twins[fact].items())
        house.move_to(house.today + datetime.timedelta(days=1))  # What staff decide waits 30 minutes, and a letter until the morning.
        refused = {outcome["data"]["event"]: outcome["data"]["reason"] for outcome in house.office.door.outcomes()
                   if outcome["type"] == "org.endorse.event.refused.v1"}
        for fact in twins:
            compare(house, fact, twins[fact], refused)
    assert not house.faults, "\n".join(house.faults)


if __name__ == "__main__":
    main(sys.argv[1:])
