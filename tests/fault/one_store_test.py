#!/usr/bin/python3
"""One installation, one store: whatever happens to deploy/run, no second Redis opens a data folder in use, and nothing
accepted is lost.  Covers a closed terminal, a second start, a killed start, lost secrets, and damaged or large data."""
import glob
import json
import os
import pathlib
import pty
import shutil
import signal
import subprocess
import tempfile

from portals import HttpPortal, registration
from system import PATIENCE, ROOT, System, free_ports, wait_until

PORTAL = "lasting"
MISCONFIGURED, TRY_AGAIN = 78, 75
RUN = os.path.join(ROOT, "deploy", "run")


def run(system, *options):
    return subprocess.run([RUN, "--state", system.state, *options], stdin=subprocess.DEVNULL, capture_output=True,
                          text=True, timeout=PATIENCE, env=system.environment, check=False)


def check_closed_terminal(system):
    """The terminal sends HUP, and every later write to it fails.  The installation still drains."""
    starter, terminal = pty.fork()
    if not starter:
        os.execve(RUN, [RUN, "--state", system.state, "--port", str(system.port)], system.environment)
    with open(terminal, encoding="utf-8") as screen:
        assert any("Ctrl-C" in line for line in screen)
    code = os.waitstatus_to_exitcode(os.waitpid(starter, 0)[1])
    assert set(system.pids().values()) == {-1} and code == 129, (code, system.pids())


def check_second_start(system):
    done = run(system, "--port", str(free_ports()))
    assert done.returncode == TRY_AGAIN and f"redis ({system.pid('redis')})" in done.stderr and "--stop" in done.stderr, done


def check_killed_is_logged(system):
    system.kill("desk.0")
    [line] = wait_until("the log line", lambda: [line for line in system.log("desk.0").splitlines() if "KILLED" in line])
    killed, first = json.loads(line), json.loads(system.log("desk.0").splitlines()[0])
    assert killed["program"] == first["program"] and killed["time"] > first["time"], killed


def check_left_behind(system):
    """A starter that is killed leaves its programs: the next start names them, one command ends them, nothing is lost."""
    portal = HttpPortal(system, PORTAL)
    system.process.kill()
    system.process.communicate(timeout=PATIENCE)
    assert portal.post(registration("left-1", "L-1")).status == 202, "the door still gives receipts"
    redis = system.pid("redis")
    check_second_start(system)
    assert system.pid("redis") == redis and portal.post(registration("left-2", "L-2")).status == 202
    done = run(system, "--stop")
    assert done.returncode == 0 and "Nothing is running" in done.stderr, done
    system.start()
    held = {event["subject"] for event in HttpPortal(system, PORTAL).held()}
    assert {"application/L-1", "application/L-2"} <= held, held
    # It ends an installation whose starter lives, too.
    assert run(system, "--stop").returncode == 0
    assert system.process.wait(timeout=PATIENCE) == 0
    assert "Nothing is running" in run(system, "--stop").stderr


def check_interrupted_in_the_background(system):
    """A script starts it with "&", which ignores INT for it; Ctrl-C of the script must end it all the same.
    The signal comes while the starter reads a file with its errors silenced, which must not silence its last words."""
    script = f'"{RUN}" --state "{system.state}" --port {system.port} & echo $!; wait'
    with subprocess.Popen(["bash", "-c", script], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                          stdin=subprocess.DEVNULL, env=system.environment) as shell:
        starter = int(shell.stdout.readline())
        assert any("Ctrl-C" in line for line in shell.stdout)
        watched = pathlib.Path(system.state, "run", "service", "desk.0", "pid")
        watched.unlink()
        os.mkfifo(watched)
        with watched.open("w"):  # A pipe opens once its reader is there.
            os.kill(starter, signal.SIGINT)
        said = shell.stdout.read()
        assert "Stopped." in said, said


def check_stopped_while_preparing(system):
    """The folder still names the last starter, whose number another process may have by now."""
    with subprocess.Popen(["cat"], stdin=subprocess.PIPE) as bystander:
        pathlib.Path(system.state, "run", "starter").write_text(f"{bystander.pid}\n")
        starter = subprocess.Popen([RUN, "--state", system.state, "--port", str(system.port)], stderr=subprocess.PIPE,
                                   text=True, env=system.environment)
        held = pathlib.Path(f"/proc/{starter.pid}/fdinfo/8")
        wait_until("the lock", lambda: held.exists() and "lock:" in held.read_text())
        assert run(system, "--stop").returncode == 0
        said = starter.communicate(timeout=PATIENCE)[1]
        assert "Stopped." in said and bystander.poll() is None, said


def check_lost_secrets(system):
    """A missing file, or a missing key in it, is never replaced by a new one."""
    secrets = pathlib.Path(system.state, "secrets", "reference.secrets")
    away = secrets.rename(secrets.with_suffix(".away"))
    done = run(system, "--port", str(system.port))
    assert done.returncode == MISCONFIGURED and "reference.secrets is missing" in done.stderr, done
    assert not secrets.exists()
    secrets.write_text("".join(line for line in away.read_text().splitlines(True) if "answers-key" not in line))
    done = run(system, "--port", str(system.port))
    assert done.returncode == MISCONFIGURED and "answers-key" in done.stderr, done
    assert "answers-key" not in secrets.read_text()
    away.rename(secrets)


def data_file(system, pattern):
    [path] = glob.glob(os.path.join(system.state, "redis", "appendonlydir", pattern))
    return pathlib.Path(path)


def check_damaged(system):
    """Damage in any of the three files is named, with what to do."""
    for pattern in ("*.incr.aof", "*.base.rdb", "*.manifest"):
        path = data_file(system, pattern)
        whole = path.read_bytes()
        path.write_bytes(whole[:20] + b"damaged\n" * 3 + whole[44:])
        done = run(system, "--port", str(system.port))
        assert done.returncode == MISCONFIGURED and "is damaged" in done.stderr, (pattern, done)
        path.write_bytes(whole)


def check_large(system, folder):
    """Loading takes longer than the 30 s that a silent Redis is given.  It shows progress, and is no trouble."""
    with data_file(system, "*.incr.aof").open("ab") as file:
        file.write(b"*2\r\n$3\r\nDEL\r\n$1\r\nx\r\n" * 31000)
    slow = pathlib.Path(folder, "redis-server")
    slow.write_text(f'#!/bin/sh\nexec {shutil.which("redis-server")} "$@" --key-load-delay 1000\n')
    slow.chmod(0o755)
    os.chmod(folder, 0o755)
    system.process = subprocess.Popen([RUN, "--state", system.state, "--port", str(system.port)], stderr=subprocess.PIPE,
                                      text=True, env=dict(system.environment, PATH=f"{folder}:{os.environ['PATH']}"))
    assert any(line.startswith("Loading the data: ") for line in system.process.stderr)
    status = system.doors.ctl("status")
    assert status["well"] and status["starting"], status
    assert any("Ctrl-C" in line for line in system.process.stderr)


def main():
    with System() as system, tempfile.TemporaryDirectory() as folder:
        try:
            system.add_portal(PORTAL, "MassAIMH")
            check_second_start(system)
            check_killed_is_logged(system)
            check_left_behind(system)
            check_closed_terminal(system)
            check_interrupted_in_the_background(system)
            for _ in range(8):  # The signal comes at another step of the start each time.
                check_stopped_while_preparing(system)
            check_lost_secrets(system)
            check_damaged(system)
            check_large(system, folder)
            assert len(HttpPortal(system, PORTAL).held()) == 2
        finally:
            run(system, "--stop")


if __name__ == "__main__":
    main()
