#!/usr/bin/python3
"""deploy/bench queues: how long the lists of the Queues page take, with so many messages in each.

Each application has two emails, and two outcomes for a webhook that fails.  The emails first wait in a paused queue.
No applicant has an address, so the emails then wait for a retry, and are given up in the end.  A figure is the median
of nine views of the whole page."""
import argparse
import contextlib
import http.client
import json
import statistics
import sys
import time

from staff import ASSOCIATIONS, installation

from arguments import positive
from bad_morning import pass_hours
from batches import PORTAL, over_http
from portals import registration
from system import wait_until
from workspace import Workspace


def figure(system, queue, column):
    row = next(row for row in system.doors.ctl("status", may_fail=True)["queues"] if row["queue"] == queue)
    return row[column.replace("-", "_")] or 0


def view(member, queue, column):
    """Returns the seconds, and the number of rows."""
    start = time.monotonic()
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", member.workspace.port)) as connection:
        connection.request("GET", f"/staff/ops/queues/{queue}/list/{column}", headers={"Cookie": member.cookie()})
        body = connection.getresponse().read()
    return time.monotonic() - start, body.count(b"/find?find=")


def timed(system, member, queue, column, size):
    """Pauses the queue once it has that many, so that they stay."""
    wait_until(f"{size} in {queue}, {column}", lambda: figure(system, queue, column) >= size, 600, pause=1)
    system.doors.ctl("queues", "pause", queue, "--reason", "A benchmark")
    seconds, rows = zip(*(view(member, queue, column) for _ in range(9)))
    assert set(rows) == {min(size // 2, 200)}, rows
    system.doors.ctl("queues", "resume", queue)
    print(f"{queue}, {column}: {seconds[-1]:.3f} s", file=sys.stderr)
    return round(1000 * statistics.median(seconds))


def main():
    parser = argparse.ArgumentParser(prog="deploy/bench queues", description=__doc__)
    parser.add_argument("size", nargs="?", type=positive, default=50000, help="messages in each list (default: 50000)")
    files, times = (parser.parse_args().size + 1) // 2, {}
    size = 2 * files
    with installation('portal_rate = "1000000"\n') as system:
        system.add_portal(PORTAL, ASSOCIATIONS[0])
        system.doors.ctl("portals", "set", PORTAL, "--webhook", system.http + "/no-such-page")
        member = Workspace(system).add("operations")
        system.wait_quiet()
        system.doors.ctl("queues", "pause", "email", "--reason", "A benchmark")
        over_http(system, [registration("registered", f"A-{number}", f"P-{number}", ASSOCIATIONS[0]) for number in range(files)])
        times["email_ready_ms"] = timed(system, member, "email", "ready", size)
        times["email_retry_ms"] = timed(system, member, "email", "retry", size)
        for _ in range(2):  # An address gets three tries to arrive.
            pass_hours(system, 1)
            system.wait_quiet(600)
        times["email_given_up_ms"] = timed(system, member, "email", "given-up", size)
        times["webhooks_retry_ms"] = timed(system, member, "webhooks", "retry", size)
    print(json.dumps({"bench": "queues", "messages": size, **times, "slowest_ms": max(times.values())}))


if __name__ == "__main__":
    main()
