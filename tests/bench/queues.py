#!/usr/bin/python3
"""deploy/bench queues: how long the lists of the Queues page take, with so many messages in each.

Each application has two emails and an outcome, for a webhook that fails.  The first applicants have no address, so their
emails are given up.  The others' emails wait in a paused queue, and then for a mail server that refuses them.  A figure
is the median of nine views of the whole page."""
import argparse
import contextlib
import http.client
import json
import statistics
import time

from staff import ASSOCIATIONS, installation

from arguments import positive
from batches import PORTAL, over_http
from bad_morning import HOURS_BETWEEN_TRIES, pass_hours, person
from portals import registration
from relay import Relay
from system import wait_until
from workspace import Workspace


def register(system, numbers, has_address):
    over_http(system, [event for number in numbers for event in (
        *(person(f"P-{number}") if has_address else ()), registration("registered", f"A-{number}", f"P-{number}", ASSOCIATIONS[0]))])


def figure(system, queue, column):
    row = next(row for row in system.doors.ctl("status", may_fail=True)["queues"] if row["queue"] == queue)
    return row[column.replace("-", "_")] or 0


def timed(system, member, queue, column, size):
    def view():
        start = time.monotonic()
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", member.workspace.port)) as connection:
            connection.request("GET", f"/staff/ops/queues/{queue}/list/{column}", headers={"Cookie": member.cookie()})
            body = connection.getresponse().read()
        assert body.count(b"/find?find=") == min(size // 2, 200), body
        return time.monotonic() - start
    wait_until(f"{size} in {queue}, {column}", lambda: figure(system, queue, column) >= size - 1, 600, pause=2)
    return round(1000 * statistics.median(view() for _ in range(9)))


def main():
    parser = argparse.ArgumentParser(prog="deploy/bench queues", description=__doc__)
    parser.add_argument("size", nargs="?", type=positive, default=50000, help="messages in each list (default: 50000)")
    size, times = parser.parse_args().size, {}
    with contextlib.closing(Relay()) as relay, installation('portal_rate = "1000000"\n' + relay.settings()) as system:
        system.add_portal(PORTAL, ASSOCIATIONS[0])
        system.doors.ctl("portals", "set", PORTAL, "--webhook", system.http + "/no-such-page")
        register(system, range(size // 2, size), False)
        for hours in HOURS_BETWEEN_TRIES[:2]:  # An address gets three tries to arrive.
            system.wait_quiet(600)
            pass_hours(system, hours)
        member = Workspace(system).add("operations")
        times["email_given_up_ms"] = timed(system, member, "email", "given-up", size)
        relay.refuse_all("535 5.7.8 Wrong password")
        system.doors.ctl("queues", "pause", "email", "--reason", "A benchmark")
        register(system, range(size // 2), True)
        times["email_ready_ms"] = timed(system, member, "email", "ready", size)
        system.doors.ctl("queues", "resume", "--all")
        times["email_retry_ms"] = timed(system, member, "email", "retry", size)
        times["webhooks_retry_ms"] = timed(system, member, "webhooks", "retry", size)
    print(json.dumps({"bench": "queues", "messages": size, **times, "slowest_ms": max(times.values())}))


if __name__ == "__main__":
    main()
