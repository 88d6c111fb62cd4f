#!/usr/bin/python3
"""One installation, one store: whatever becomes of who started it, no second Redis opens a data folder in use, and
nothing accepted is lost (a closed terminal, a killed start, lost secrets, a damaged file)."""
import glob
import os
import signal
import subprocess

from portals import HttpPortal, registration
from system import ROOT, System, free_ports, wait_until

PORTAL = "lasting"
MISCONFIGURED, TRY_AGAIN = 78, 75
RUN = os.path.join(ROOT, "deploy", "run")


def run(system, *options):
    return subprocess.run([RUN, "--state", system.state, *options], stdin=subprocess.DEVNULL, capture_output=True,
                          text=True, timeout=120, env=system.environment, check=False)


def check_closed_terminal(system):
    """HUP drains, as TERM does."""
    system.process.send_signal(signal.SIGHUP)
    said, _ = system.process.communicate(timeout=60)
    assert "Stopped." in said and system.process.returncode == 129, said
    system.start()


def check_left_behind(system):
    """A starter that is killed leaves its programs: the next start names them, one command ends them, nothing is lost."""
    portal = HttpPortal(system, PORTAL)
    system.process.kill()
    system.process.communicate(timeout=60)
    assert portal.post(registration("left-1", "L-1")).status == 202, "the door still gives receipts"
    redis = system.pid("redis")
    done = run(system, "--port", str(free_ports()))
    assert done.returncode == TRY_AGAIN and f"redis ({redis})" in done.stderr and "--stop" in done.stderr, done
    assert system.pid("redis") == redis and portal.post(registration("left-2", "L-2")).status == 202
    done = run(system, "--stop")
    assert done.returncode == 0 and "Nothing runs" in done.stderr, done
    system.start()
    held = {event["subject"] for event in HttpPortal(system, PORTAL).held()}
    assert {"application/L-1", "application/L-2"} <= held, held
    # It ends an installation whose starter lives, too.
    assert run(system, "--stop").returncode == 0
    assert system.process.wait(timeout=60) == 0
    assert "Nothing runs" in run(system, "--stop").stderr


def check_interrupted_in_the_background(system):
    """A script starts it with "&", which ignores INT for it; Ctrl-C of the script must end it all the same."""
    script = f'"{RUN}" --state "{system.state}" --port {system.port} & echo $!; wait'
    with subprocess.Popen(["bash", "-c", script], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                          stdin=subprocess.DEVNULL, env=system.environment) as shell:
        starter = int(shell.stdout.readline())
        assert any(line.startswith("Ctrl-C drains") for line in shell.stdout)
        os.kill(starter, signal.SIGINT)
        assert "Stopped." in shell.stdout.read()


def check_lost_secrets(system):
    """Data without the keys that open it is no new installation."""
    secrets = os.path.join(system.state, "secrets", "intake.secrets")
    os.rename(secrets, secrets + ".away")
    done = run(system, "--port", str(system.port))
    assert done.returncode == MISCONFIGURED and "intake.secrets is missing" in done.stderr, done
    assert not os.path.exists(secrets), "no new secrets"
    os.rename(secrets + ".away", secrets)


def check_damaged(system):
    """Named at once, with what to do."""
    [part] = glob.glob(os.path.join(system.state, "redis", "appendonlydir", "*.incr.aof"))
    with open(part, "r+b") as file:
        whole = file.read()
        file.seek(len(whole) // 2)
        file.write(b"damaged" * 20)
    done = run(system, "--port", str(system.port))
    assert done.returncode == MISCONFIGURED and "is damaged" in done.stderr, done
    with open(part, "wb") as file:
        file.write(whole)


with System() as installation:
    installation.add_portal(PORTAL, "MassAIMH")
    check_closed_terminal(installation)
    check_left_behind(installation)
    check_interrupted_in_the_background(installation)
    check_lost_secrets(installation)
    check_damaged(installation)
    installation.start()
    wait_until("all is there", lambda: len(HttpPortal(installation, PORTAL).held()) >= 2)
