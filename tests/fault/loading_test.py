#!/usr/bin/python3
"""While Redis or a program is still loading, commands and pages say so, with the progress."""
import concurrent.futures
import pathlib
import re
import shutil
import subprocess
import tempfile

from portals import cloud_event
from system import System, wait_until
from workspace import Workspace

ASSOCIATION, PEOPLE = "MassAIMH", 3000
PROGRESS = r"Endorse is still loading its {}: \d+% so far\."


def find_someone(system):
    done = subprocess.run([system.doors.endorsectl, "--state", system.state, "people", "find", "Nobody", "--association", ASSOCIATION],
                          capture_output=True, text=True, check=False)
    assert done.returncode == 0, done
    return done.stderr


def check_many_people(system):
    system.add_portal("MA", ASSOCIATION)
    system.doors.publish("MA", [cloud_event("name", "person.name.changed", f"person/P-{number}", displayName="Avery Invented")
                                for number in range(PEOPLE)])
    assert re.fullmatch(f"({PROGRESS.format('people')}\n)+", find_someone(system))
    assert find_someone(system) == ""


def check_slow_store(system, member):
    """Loading takes longer than a page or a command would wait for a program that is silent."""
    with next(pathlib.Path(system.state).glob("redis/appendonlydir/*.incr.aof")).open("ab") as log:
        pid = re.search(r"process_id:(\d+)", system.redis("INFO", "server"))[1]
        subprocess.run(["kill", "-STOP", pid], check=True)
        log.write(b"*2\r\n$3\r\nDEL\r\n$1\r\nx\r\n" * 120000)
    pathlib.Path(system.state, "is-slow").touch()
    system.kill("redis")
    wait_until("the status", lambda: re.fullmatch(PROGRESS.format("data"), system.doors.ctl("status", may_fail=True).get("loading", "")))
    with concurrent.futures.ThreadPoolExecutor() as pool:
        command = pool.submit(find_someone, system)
        page = member.get(f"/staff/{ASSOCIATION}/people")
        assert page.status == 503 and re.search(PROGRESS.format("data"), page.text) and "not answer" not in page.text, page
        assert re.match(PROGRESS.format("data"), command.result())


def check_slow_start(system):
    """No program runs yet that could answer."""
    system.stop()
    with concurrent.futures.ThreadPoolExecutor() as pool:
        started = pool.submit(system.start)
        wait_until("Redis", pathlib.Path(system.state, "run/redis.sock").exists)
        assert re.match(PROGRESS.format("data"), find_someone(system))
        started.result()


def main():
    with tempfile.TemporaryDirectory() as folder:
        pathlib.Path(folder).chmod(0o755)
        system = System(path_first=folder)
        slow = pathlib.Path(folder, "redis-server")
        slow.write_text(f'#!/bin/sh\n[ ! -e {system.state}/is-slow ] || set -- "$@" --key-load-delay 100\n'
                        f'exec {shutil.which("redis-server")} "$@"\n')
        slow.chmod(0o755)
        with system:
            check_many_people(system)
            check_slow_store(system, Workspace(system).add("coordinator", ASSOCIATION))
            check_slow_start(system)


if __name__ == "__main__":
    main()
