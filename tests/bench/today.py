#!/usr/bin/python3
"""deploy/bench today: how long Today takes with so many open applications.

The benchmark has one association with nearly empty drafts. A growth of 1 means that the time grows as fast as their
number."""
import argparse
import json
import re
import statistics
import time

from staff import ASSOCIATIONS, installation, name_of

from arguments import positive
from batches import BATCH, over_http
from story import application
from system import wait_until
from workspace import Workspace

HOME = ASSOCIATIONS[0]


def is_whole(page):
    return page.status == 200 and not re.search("is not complete|still loading", page.text)


def until_today(member, start):
    """Reloads Today until it has everything, and returns the seconds since `start`."""
    wait_until("all of Today", lambda: is_whole(member.get(f"/staff/{HOME}/today")), 600)
    return round(time.monotonic() - start, 3)


def bare_opening(file):
    """Only the applicant and the registration.  An imported application sends no letters, which would take long."""
    registered = next(event for event in file.opening() if "application.registered" in event["type"])
    registered["data"]["imported"] = True
    return file.person_events(file.person, file.name, f"applicant{file.number}@home.example") + [registered]


def add_drafts(system, numbers, opening):
    events = []
    for number in numbers:
        file = application(number, "bench", association=HOME, region=f"US-{HOME[-2:]}")
        file.name = name_of(-1 - number)
        events += opening(file)
        if len(events) >= 10 * BATCH or number == numbers[-1]:
            over_http(system, events)
            events = []
    system.wait_quiet(600)


def main():
    parser = argparse.ArgumentParser(prog="deploy/bench today", description=__doc__)
    parser.add_argument("sizes", metavar="SIZE", nargs="*", type=positive, default=[3000, 60000])
    steps, done = [], 0
    sizes = sorted(set(parser.parse_args().sizes))
    with installation('portal_rate = "1000000"\n') as system:
        system.add_portal("bench", HOME)
        member = Workspace(system).add("coordinator", HOME)
        for size in sizes:
            add_drafts(system, range(done, size), bare_opening)
            done = size
            system.stop()
            system.start()
            first = until_today(member, time.monotonic())
            again = statistics.median(until_today(member, time.monotonic()) for _ in range(9))
            steps.append({"applications": size, "first_s": first, "again_ms": round(1000 * again)})
    growth = {f"{name}_growth": round(steps[-1][field] / steps[0][field] / (sizes[-1] / sizes[0]), 2)
              for name, field in (("first", "first_s"), ("again", "again_ms"))}
    print(json.dumps({"bench": "today", "steps": steps, **growth}))


if __name__ == "__main__":
    main()
