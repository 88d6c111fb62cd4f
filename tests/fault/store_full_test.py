#!/usr/bin/python3
"""The store fills up by real events: more are answered "busy", status names it within 15 s and ends with 1, and what was
accepted is worked off.  Old lines leave, and events are taken again.  Nothing that was accepted is lost."""
import concurrent.futures
import contextlib
import itertools
import json
import os
import re
import sqlite3
import time
import urllib.error
import urllib.request

from system import System, dump, wait_until

PORTAL, PEOPLE, MIB = "filler", 40, 20
SETTINGS = f'sandbox = "yes"\naudit_cycle_seconds = "1"\njournal_days = "1"\nredis_memory_mib = "{MIB}"\n'


def send(system, token, number, portal=PORTAL):
    """The answer's code to an event of some 4 KB."""
    names = [f"{number} at {place} " + "x" * 90 for place in range(16)]
    event = {"specversion": "1.0", "id": f"fill-{number}", "source": f"urn:portal:{portal}",
             "subject": f"person/full-{number % PEOPLE}", "type": "org.endorse.person.profile.changed.v1", "data": {"employers": names, "supervisors": names}}
    request = urllib.request.Request(system.http + "/v1/events", json.dumps(event).encode(), {
        "Authorization": f"Bearer {token}", "Content-Type": "application/cloudevents+json"})
    try:
        with urllib.request.urlopen(request, timeout=120) as answer:
            return answer.status
    except urllib.error.HTTPError as error:
        return error.code


def fill(system, token):
    """Sends until nothing is taken any more; gives how many were."""
    taken, number = 0, 0
    with concurrent.futures.ThreadPoolExecutor(8) as pool:
        while True:
            codes = list(pool.map(lambda one: send(system, token, one), range(number, number + 200)))
            assert set(codes) <= {202, 429, 503}, codes
            taken, number = taken + codes.count(202), number + 200
            if 503 in codes and 202 not in codes:  # Quick refusals also run into the rate limit.
                return taken
            assert number < 40000, "the store never was full"


def check_forecast(system, used):
    """With half as much in use 240 hours ago, the last fifth of the store lasts about five days."""
    with contextlib.closing(sqlite3.connect(os.path.join(system.state, "audit", "index.sqlite-memory"), timeout=60)) as index, index:
        index.execute("INSERT INTO memory VALUES (?, ?)", (int(time.time()) // 3600 - 240, used // 2))
    wait_until("a forecast", lambda: re.search(r"full in [2-9] days", system.conditions()["store-filling"]["detail"]), 30)


def check_filling(system, token):
    """Nearly full is only a warning.  Once a second portal needs room, the one that fills the store is held back."""
    assert {send(system, token, 2 * 10**6 + number) for number in range(30)} == {202}
    used = int(re.search(r"used_memory:(\d+)", system.redis("INFO", "memory"))[1])
    system.redis("CONFIG", "SET", "maxmemory", str(used * 10 // 8))
    wait_until("store-filling", lambda: "store-filling" in system.conditions(), 30)
    assert system.conditions()["store-filling"]["kind"] == "watch" and system.doors.run("status") == 0, dump(system.conditions())
    check_forecast(system, used)
    system.add_portal("other", "MassAIMH")
    other = system.token("other")
    assert send(system, other, 1, portal="other") == 202
    wait_until("the one that fills it is held back", lambda: send(system, token, 3 * 10**6) == 503, 30)
    assert send(system, other, 2, portal="other") == 202, "the others go on"
    assert PORTAL in system.conditions()["portal-share"]["detail"] and system.doors.run("status") == 1


def main():
    with System(settings=SETTINGS) as system:
        system.add_portal(PORTAL, "MassAIMH")
        token = system.token(PORTAL)
        taken = fill(system, token)
        more = itertools.count(4 * 10**6)

        def condition_when_full():
            """Redis gives back the buffers of its clients, over a MiB, so the portal goes on until it is refused again."""
            assert any(send(system, token, number) == 503 for number in itertools.islice(more, 4000))
            return system.conditions().get("store-full", {})

        wait_until("status names it", condition_when_full, 15)
        detail = wait_until("how full", lambda: condition_when_full().get("detail"), 40)
        assert f"of {MIB} MiB" in detail, dump(detail)
        assert system.doors.run("status") == 1
        system.wait_quiet()
        lines = system.journal_lines("intake")
        assert lines >= taken, f"{taken} events were accepted, the journals have {lines} lines"
        # Time passes.  To move a sandbox's clock takes a few bytes, which a full store has not.
        system.redis("CONFIG", "SET", "maxmemory", f"{MIB + 4}mb")
        system.doors.ctl("clock", "advance", "3d")
        system.redis("CONFIG", "SET", "maxmemory", f"{MIB}mb")
        wait_until("events are taken again", lambda: send(system, token, 10**6) in (200, 202), 60)
        wait_until("all is well", lambda: "store-full" not in system.conditions(), 150)  # a minute after the last refusal
        assert len(system.story("full-1")["lines"]) > 1, "the story is whole"
        assert not system.doors.ctl("audit", "status", may_fail=True)["alarms"]
        check_filling(system, token)
    print(f"ok: full after {taken} events, and freed")


if __name__ == "__main__":
    main()
