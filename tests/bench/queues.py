#!/usr/bin/python3
"""deploy/bench queues: how long the lists of the Queues page take, with so many messages in each.

Each application has an outcome for a webhook that fails, and two emails, which first wait in a paused queue.  No applicant
has an address, so one email is then given up, and the other waits for a retry.  A figure is the median of nine views of
the whole page."""
import argparse
import contextlib
import http.client
import json
import statistics
import time

from staff import ASSOCIATIONS, installation

from arguments import positive
from batches import PORTAL, over_http
from portals import registration
from system import wait_until
from workspace import Workspace


def wait_for(system, size, *figures):
    def are_reached():
        queues = {row["queue"]: row for row in system.doors.ctl("status", may_fail=True)["queues"]}
        return all((queues[queue][column] or 0) >= size for queue, column in figures)
    wait_until(f"{size} in each of {figures}", are_reached, 900, pause=2)


def timed(member, queue, column, size):
    def view():
        start = time.monotonic()
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", member.workspace.port)) as connection:
            connection.request("GET", f"/staff/ops/queues/{queue}/list/{column}", headers={"Cookie": member.cookie()})
            body = connection.getresponse().read()
        assert body.count(b"/find?find=") == min(size, 200), body
        return time.monotonic() - start
    return round(1000 * statistics.median(view() for _ in range(9)))


def main():
    parser = argparse.ArgumentParser(prog="deploy/bench queues", description=__doc__)
    parser.add_argument("size", nargs="?", type=positive, default=50000, help="messages in each list (default: 50000)")
    size, times = parser.parse_args().size, {}
    with installation('portal_rate = "1000000"\n') as system:
        system.add_portal(PORTAL, ASSOCIATIONS[0])
        system.doors.ctl("portals", "set", PORTAL, "--webhook", system.http + "/no-such-page")
        member = Workspace(system).add("operations")
        system.wait_quiet()
        system.doors.ctl("queues", "pause", "email", "--reason", "A benchmark")
        over_http(system, [registration("registered", f"A-{number}", f"P-{number}", ASSOCIATIONS[0]) for number in range(size)])
        wait_for(system, size, ("email", "ready"), ("webhooks", "ready"))
        times["email_ready_ms"] = timed(member, "email", "ready", size)
        system.doors.ctl("queues", "resume", "--all")
        wait_for(system, size, ("email", "retry"), ("email", "given_up"), ("webhooks", "retry"))
        system.doors.ctl("queues", "pause", "email", "--reason", "So that the figures stay as they are")
        times["email_retry_ms"] = timed(member, "email", "retry", size)
        times["email_given_up_ms"] = timed(member, "email", "given-up", size)
        times["webhooks_retry_ms"] = timed(member, "webhooks", "retry", size)
    print(json.dumps({"bench": "queues", "messages": size, **times, "slowest_ms": max(times.values())}))


if __name__ == "__main__":
    main()
