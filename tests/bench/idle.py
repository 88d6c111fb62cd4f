#!/usr/bin/python3
"""deploy/bench idle: what an installation costs while no one uses it.

The benchmark watches one machine with a webhook and one open application for 300 seconds. Three machines do far more."""
import argparse
import contextlib
import json
import os
import re
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

KIT = Path(__file__).resolve().parents[1] / "kit"
sys.path.insert(0, str(KIT))
from arguments import positive  # noqa: E402
from portals import HttpPortal  # noqa: E402
from story import application  # noqa: E402
from system import System, wait_until  # noqa: E402

PORTAL, DAY, MIB = "bench", 86400, 1 << 20
SETTLE = 15  # seconds for the last trims, and for the heartbeats that report the work


@contextlib.contextmanager
def installation() -> Iterator[System]:
    """It has one open application, and the portal's webhook has heard of it."""
    with tempfile.TemporaryDirectory() as folder, contextlib.ExitStack() as stack:
        receiver = stack.enter_context(subprocess.Popen([sys.executable, KIT / "webhook_server.py", folder], stdout=subprocess.PIPE))
        stack.callback(receiver.terminate)
        assert receiver.stdout
        webhook = f"http://127.0.0.1:{int(receiver.stdout.readline())}/ok"
        system = stack.enter_context(System(settings="webhook_allow_private = true\n"))
        system.doors.ctl("portals", "add", PORTAL, "--associations", "MassAIMH", "--webhook", webhook)
        events = json.dumps(application(1, PORTAL).opening()).encode()
        answer = HttpPortal(system, PORTAL).post(events, "application/cloudevents-batch+json")
        assert answer.status == 200, answer
        wait_until("a webhook", Path(folder, "received.jsonl").exists)
        system.wait_quiet()
        yield system


def cpu_seconds(pid: int) -> float:
    fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def totals(system: System) -> dict[str, float]:
    info = dict(re.findall(r"^(\w+):(\d+)\s", system.redis("INFO"), re.MULTILINE))
    return {"seconds": time.monotonic(), "commands": int(info["total_commands_processed"]), "log": int(info["aof_current_size"]),
            "text": sum(file.stat().st_size for file in Path(system.state, "log").rglob("*") if file.is_file()),
            "cpu": sum(map(cpu_seconds, system.pids().values()))}


def main() -> None:
    parser = argparse.ArgumentParser(prog="deploy/bench idle", description=__doc__)
    parser.add_argument("--seconds", type=positive, default=300, metavar="N", help="how long to measure (default: 300)")
    seconds = parser.parse_args().seconds
    if seconds < 1:
        parser.error("--seconds must be 1 or more")
    with installation() as system:
        time.sleep(SETTLE)
        before = totals(system)
        time.sleep(seconds)
        after = totals(system)
    rate = {name: (after[name] - before[name]) / (after["seconds"] - before["seconds"]) for name in after}
    print(json.dumps({"bench": "idle", "seconds": seconds, "commands_per_s": round(rate["commands"], 1),
                      "log_mib_per_day": round(rate["log"] * DAY / MIB, 1),
                      "text_log_mib_per_day": round(rate["text"] * DAY / MIB, 1), "cpu_percent": round(100 * rate["cpu"], 2)}))


if __name__ == "__main__":
    main()
