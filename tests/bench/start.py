#!/usr/bin/python3
"""deploy/bench start: how long it takes from a start until Today answers.

The benchmark has 15,000 endorsed people in 40 associations, and 3,000 full drafts at one. It takes the median of three
starts, from deploy/run until that association's Today is whole."""
import argparse
import json
import statistics
import time

from staff import ASSOCIATIONS, DUE, add_people, installation
from today import HOME, add_drafts, until_today

import materials
from arguments import positive
from workspace import Workspace


def restart(system, member):
    system.stop()
    start = time.monotonic()
    system.start()
    return round(time.monotonic() - start, 2), until_today(member, start)


def add_versions(system, count):
    """Each association in turn publishes one version of every kind."""
    workspace, staff, kinds = Workspace(system), {}, list(materials.FILES.items())
    for number in range(count):
        kind, files = kinds[number % len(kinds)]
        association = ASSOCIATIONS[number // len(kinds) % len(ASSOCIATIONS)]
        role = "chief-reader" if kind == "exam" else "coordinator"
        if (role, association) not in staff:
            staff[role, association] = workspace.add(role, association)
        materials.publish(staff[role, association], association, kind, **files)
    materials.take_effect(system)
    system.wait_quiet(600)


def main():
    parser = argparse.ArgumentParser(prog="deploy/bench start", description=__doc__)
    parser.add_argument("people", nargs="?", type=positive, default=15000, help="endorsed; a fifth as many apply (default 15000)")
    parser.add_argument("--versions", type=positive, default=500, metavar="N", help="of materials, for the second figure (default 500)")
    options = parser.parse_args()
    people = options.people
    with installation('portal_rate = "1000000"\n') as system:
        system.add_portal("bench", HOME)
        member = Workspace(system).add("coordinator", HOME)
        add_people(system, people, DUE)
        add_drafts(system, range(max(people // 5, 1)), lambda file: file.opening())
        ready, today = zip(*(restart(system, member) for _ in range(3)))
        line = {"bench": "start", "people": people, "applications": people // 5, "ready_s": statistics.median(ready),
                "today_s": statistics.median(today), "each_today_s": today}
        # With --against, the other checkout may be a release that has no materials.
        if member.get(f"/staff/{HOME}/materials").status == 200:
            add_versions(system, options.versions)
            today = [restart(system, member)[1] for _ in range(3)]
            line |= {"versions": options.versions, "versions_today_s": statistics.median(today), "each_versions_today_s": today,
                     "versions_share": round(statistics.median(today) / line["today_s"], 2)}
    print(json.dumps(line))


if __name__ == "__main__":
    main()
