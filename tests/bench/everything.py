#!/usr/bin/python3
"""deploy/bench everything: what "Download everything" costs for each record.

The association has imported its endorsed people, and has twice as many nearly empty drafts by others. The figure is the
median of three downloads. `deploy/bench width` has the same download with years of entries, hours, and payments."""
# The test kit has no annotations.
# mypy: allow-untyped-calls
import argparse
import json
import pathlib
import statistics

from staff import DUE, installation, name_of
from today import HOME, add_drafts, bare_opening, until_today
from width_meter import Meter, Time

from arguments import positive
from renewal_office import sees
from system import wait_until
from workspace import Workspace

import office


def main() -> None:
    parser = argparse.ArgumentParser(prog="deploy/bench everything", description=__doc__)
    parser.add_argument("people", nargs="?", type=positive, default=5000, help="endorsed people (default 5000)")
    people = parser.parse_args().people
    with installation('portal_rate = "1000000"\n') as system:
        path = pathlib.Path(system.state, "people.csv")
        office.write_list(path, [[name_of(number), f"person{number}@home.example", "IFS", "2020-05-14", str(DUE)] for number in range(people)])
        system.doors.ctl("import", "release", system.doors.ctl("import", "endorsed", str(path), "--association", HOME)["import"])
        system.add_portal("bench", HOME)
        add_drafts(system, range(2 * people), bare_opening)
        member, meter = Workspace(system).add("coordinator", HOME), Meter(system, [])
        until_today(member, 0)
        wait_until("the end of the programs' work", meter.is_idle, 600)
        times: list[Time] = []
        for _ in range(3):
            with meter.timing("job", times):
                assert sees(member.get(f"/staff/{HOME}/everything")).body.startswith(b"PK")
    print(json.dumps({"bench": "everything", "people": people, "applications": 2 * people,
                      "cpu_s": round(statistics.median(each.cpu_ms for each in times) / 1000, 2),
                      "wall_s": round(statistics.median(each.ms for each in times) / 1000, 2)}))


if __name__ == "__main__":
    main()
