#!/usr/bin/python3
"""deploy/bench outcomes: how soon a waiting portal hears an event's outcome.

The benchmark sends 200 registrations over ZeroMQ, one at a time, while the portal waits for their outcomes."""
import argparse
import json
import os
import statistics
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "kit"))
from arguments import positive  # noqa: E402
from batches import PORTAL  # noqa: E402
from portals import ZmqPortal  # noqa: E402
from story import application  # noqa: E402
from system import System  # noqa: E402


def measure(portal: ZmqPortal, number: int, after: int) -> tuple[float, float, int]:
    """The seconds until a registration's receipt, those from there until its outcome, and the last outcome's number."""
    event = next(one for one in application(number, PORTAL).opening() if "registered" in one["type"])
    publish = portal.packed(event)
    portal.send(outcomes={"after": after, "wait_ms": 10000})
    portal.ask(ping={})
    start = time.monotonic()
    portal.send(publish=publish)
    assert portal.status(portal.receive().receipt) == "ACCEPTED"
    received = time.monotonic()
    outcomes = portal.receive().outcomes.outcomes
    heard = time.monotonic()
    assert outcomes[0].subject == event["subject"], outcomes
    while outcomes:  # The next registration begins when this one has nothing more to say.
        after = outcomes[-1].sequence
        outcomes = portal.ask(outcomes={"after": after, "wait_ms": 30}).outcomes.outcomes
    return received - start, heard - received, after


def main() -> None:
    parser = argparse.ArgumentParser(prog="deploy/bench outcomes", description=__doc__)
    parser.add_argument("events", type=positive, nargs="?", default=200)
    count = parser.parse_args().events
    line: dict[str, object] = {"bench": "outcomes", "events": count}
    for name, workers in ("one_worker", 1), ("two_workers", 2):
        with System("--workers", f"intake={workers}") as system:
            system.add_portal(PORTAL, "MassAIMH")
            portal, after, times = ZmqPortal(system, PORTAL), 0, []
            for number in range(count):
                *pair, after = measure(portal, number, after)
                times.append(pair)
            portal.close()
        receipt, outcome = (statistics.median(column) for column in zip(*times))
        line[name] = {"receipt_ms": round(1000 * receipt, 2), "outcome_ms": round(1000 * outcome, 2), "share": round(outcome / receipt, 2)}
    print(json.dumps(line))


if __name__ == "__main__":
    main()
