#!/usr/bin/python3
"""deploy/bench store: measures an installation with so many ended applications.

One application runs by real events until it has ended and its journal lines have left Redis. What remains is then
copied under other IDs. Its journal takes 150 KB of disk, so --journals N gives one only to the first N applications."""
import argparse
import contextlib
import datetime
import json
import os
import re
import statistics
import sys
import time
import urllib.request

ROOT = os.path.abspath(os.path.join(os.path.dirname(__file__), "..", ".."))
sys.path.insert(0, os.path.join(ROOT, "tests", "kit"))
import system as kit  # noqa: E402
from arguments import positive  # noqa: E402
from ended_applications import PORTAL, SETTINGS, code_of, fill, live_one, used, used_at_rest  # noqa: E402
from portals import fetch  # noqa: E402

PROMISED_BYTES = 12 * 1024


def milliseconds(times, work):
    took = []
    for number in range(times):
        began = time.monotonic()
        work(number)
        took.append(1000 * (time.monotonic() - began))
    return round(statistics.median(took), 1)


def get(url):
    with urllib.request.urlopen(url, timeout=60) as answer:
        return json.load(answer)


def publish(system, token, number):
    event = {"specversion": "1.0", "id": f"one-{time.time()}-{number}", "source": "urn:portal:bench", "subject": f"person/new-{number}",
             "type": "org.endorse.person.name.changed.v1", "data": {"displayName": f"New Person {number}"}}
    request = urllib.request.Request(system.http + "/v1/events", json.dumps(event).encode(), {
        "Authorization": f"Bearer {token}", "Content-Type": "application/cloudevents+json"})
    urllib.request.urlopen(request, timeout=60).close()


def restart(system):
    """How long Redis loads, and how long the last program then takes to be ready; by their logs."""
    system.stop()
    system.start()
    log = system.log("redis")
    loaded = float(re.findall(r"DB loaded from append only file: ([0-9.]+) seconds", log)[-1])
    taken = re.findall(r"(\d+ \w+ \d+ [0-9:.]+) \* Ready to accept connections|(\d+ \w+ \d+ [0-9:.]+) \* The server is now ready", log)[-1]
    begin = datetime.datetime.strptime(max(taken), "%d %b %Y %H:%M:%S.%f")
    ready = max(re.findall(r'"time":"([^"Z]+)Z","level":"info","id":"READY"', system.log(name))[-1]
                for name in system.services() if name != "redis")
    return round(loaded, 2), round((datetime.datetime.fromisoformat(ready) - begin).total_seconds(), 2)


def measure(system, size, journals, before):
    filled = used_at_rest(system) - before
    load, ready = restart(system)
    began, token = time.monotonic(), system.token(PORTAL)
    registry = f"{system.http}/v1/registry/MassAIMH"
    kit.wait_until("the registry is read", lambda: fetch(system.http + "/readyz").status == 200, 600)
    registry_s = time.monotonic() - began
    kit.wait_until("the audit has read its copy", lambda: (system.doors.ctl("audit", "status", may_fail=True) or {}).get(
        "state") == "following", 3600)
    audit_s = time.monotonic() - began
    code = code_of(journals - 1).decode()
    assert get(registry)["total"] == size + 1 and get(f"{registry}?name={code}")["entries"]
    return {
        "bench": "store", "applications": size, "journals": journals, "bytes_per_application": round(filled / size),
        "redis_mib": round(used(system) / 2**20, 1), "load_s": load, "ready_s": ready,
        "registry_s": round(registry_s, 1), "audit_s": round(audit_s, 1),
        "show_ms": milliseconds(21, lambda _: system.story(f"MassAIMH-{code}")),
        "search_ms": milliseconds(51, lambda _: get(f"{registry}?name={code}")),
        "event_ms": milliseconds(21, lambda number: publish(system, token, number)),
        "copy_mib": sum(file.stat().st_size for file in os.scandir(os.path.join(system.state, "audit"))) >> 20}


def main():
    parser = argparse.ArgumentParser(prog="deploy/bench store", description="Measures an installation as it fills up.")
    parser.add_argument("sizes", metavar="SIZE", type=positive, nargs="*", default=[1000], help="ended applications (default 1000)")
    parser.add_argument("--journals", metavar="N", type=int, default=sys.maxsize,
                        help="only the first N get a journal, which saves most of the time and disk space")
    options = parser.parse_args()
    if min(options.sizes) < 1000 or options.journals < 1:
        parser.error("SIZE must be at least 1000, and N at least 1")
    with kit.System(settings=SETTINGS + 'redis_memory_mib = "2048"\n') as system:
        with contextlib.redirect_stdout(sys.stderr):
            model = live_one(system, is_full=True)
        before, done = used_at_rest(system), 0
        for size in sorted(options.sizes):
            journals = min(size, options.journals)
            fill(system, model, done, size, journals)
            row, done = measure(system, size, journals, before), size
            print(json.dumps(row), flush=True)
    if row["bytes_per_application"] > PROMISED_BYTES:
        sys.exit(f"An ended application takes more than the promised {PROMISED_BYTES} bytes.")


if __name__ == "__main__":
    main()
