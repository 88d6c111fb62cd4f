#!/usr/bin/python3
"""deploy/bench doors: events a second through each door of the shipped programs.

The benchmark sends 20,000 events from one portal, until the last receipt: over HTTP in batches of 500 with portal_rate
lifted, and over ZeroMQ with 256 unanswered. "Whole files" also have names, addresses, and raters, and so cause more
commits and letters."""
import argparse
import json
import os
import re
import sys
import time

ROOT = os.path.abspath(os.path.join(os.path.dirname(__file__), "..", ".."))
sys.path.insert(0, os.path.join(ROOT, "tests", "kit"))
from arguments import positive  # noqa: E402
from batches import PORTAL, over_http  # noqa: E402
from portals import ZmqPortal  # noqa: E402
from story import application  # noqa: E402
from system import System  # noqa: E402

CREDIT = 256


def events_of(first, count, whole):
    """The opening events of sample applications, one application after the other."""
    events = []
    while len(events) < count:
        events += [event for event in application(first + len(events), PORTAL).opening()
                   if whole or not re.search(r"person|membership|rater|waiver", event["type"])]
    return events[:count]


def over_zeromq(system, events):
    """As many at a time as the credit allows."""
    portal = ZmqPortal(system, PORTAL)
    frames = [portal.door.DoorRequest(request=number, publish=portal.packed(event)).SerializeToString()
              for number, event in enumerate(events)]
    portal.ask(hello={"client": "bench"})
    portal.socket.rcvtimeo = 60000
    replies, start = [], time.monotonic()
    for number, frame in enumerate(frames):
        if number >= CREDIT:
            replies.append(portal.socket.recv())
        portal.socket.send(frame)
    replies += [portal.socket.recv() for _ in frames[:CREDIT]]
    seconds = time.monotonic() - start
    portal.close()
    for reply in map(portal.door.DoorReply.FromString, replies):
        assert portal.status(reply.receipt) == "ACCEPTED" and reply.receipt.result.kind == portal.door.RESULT_KIND_APPLIED, reply
    return seconds


def measure(settings, runs):
    with System(settings=settings) as system:
        system.add_portal(PORTAL, "MassAIMH")
        for number, (name, door, count, whole) in enumerate(runs):
            system.wait_quiet(600)
            yield name, round(count / door(system, events_of(number * 10_000_000, count, whole)))


def main():
    parser = argparse.ArgumentParser(prog="deploy/bench doors", description=__doc__)
    parser.add_argument("events", type=positive, nargs="?", default=20000)
    count = parser.parse_args().events
    if count < 4:
        parser.error("give at least 4 events, since whole files get a quarter of them")
    line = {"bench": "doors", "events": count, "cores": len(os.sched_getaffinity(0))}
    line.update(measure('portal_rate = "1000000"\n', [
        ("http_per_s", over_http, count, False), ("zeromq_per_s", over_zeromq, count, False),
        ("whole_http_per_s", over_http, count // 4, True), ("whole_zeromq_per_s", over_zeromq, count // 4, True)]))
    line.update(measure("", [("import_per_s", over_http, count // 2, False)]))
    for door in ("http", "zeromq"):
        line[f"whole_{door}_share"] = round(line[f"whole_{door}_per_s"] / line[f"{door}_per_s"], 2)
    print(json.dumps(line))


if __name__ == "__main__":
    main()
