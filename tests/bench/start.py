#!/usr/bin/python3
"""deploy/bench start: how long it takes from a start until Today answers.  tests/bench/README.md describes the method."""
import argparse
import json
import statistics
import time

from staff import DUE, add_people, installation
from today import HOME, add_drafts, until_today

from arguments import positive
from workspace import Workspace


def restart(system, member):
    system.stop()
    start = time.monotonic()
    system.start()
    return round(time.monotonic() - start, 2), until_today(member, start)


def main():
    parser = argparse.ArgumentParser(prog="deploy/bench start", description=__doc__)
    parser.add_argument("people", nargs="?", type=positive, default=15000, help="endorsed; a fifth as many apply (default 15000)")
    people = parser.parse_args().people
    with installation('portal_rate = "1000000"\n') as system:
        system.add_portal("bench", HOME)
        member = Workspace(system).add("coordinator", HOME)
        add_people(system, people, DUE)
        add_drafts(system, range(max(people // 5, 1)), lambda file: file.opening())
        ready, today = zip(*(restart(system, member) for _ in range(3)))
    print(json.dumps({"bench": "start", "people": people, "applications": people // 5, "ready_s": statistics.median(ready),
                      "today_s": statistics.median(today), "each_today_s": today}))


if __name__ == "__main__":
    main()
