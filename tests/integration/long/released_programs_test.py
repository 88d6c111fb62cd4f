#!/usr/bin/python3
"""The first release, built anew, refuses a state folder in which the present programs have run."""
import os
import subprocess
import tempfile

from system import ROOT, System, free_ports, skip

RELEASED, MISCONFIGURED = "1f67f0d", 78


def run_released(folder, state):
    """Builds with the release's own deploy/run, which then starts on the state."""
    source = os.path.join(folder, "source")
    subprocess.run(["git", "-C", ROOT, "worktree", "add", "--quiet", "--detach", source, RELEASED], check=True)
    try:
        return subprocess.run([os.path.join(source, "deploy", "run"), "--state", state, "--port", str(free_ports())],
                              stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=3000, check=False,
                              env=dict(os.environ, ENDORSE_BUILD=os.path.join(folder, "build")))
    finally:
        subprocess.run(["git", "-C", ROOT, "worktree", "remove", "--force", source], check=True)


def main():
    if subprocess.run(["git", "-C", ROOT, "cat-file", "-e", RELEASED], capture_output=True, check=False).returncode:
        skip(f"the project's history, with {RELEASED}, is not here")
    with tempfile.TemporaryDirectory(prefix="endorse-long-") as folder:
        os.chmod(folder, 0o711)
        state = os.path.join(folder, "state")
        os.mkdir(state)
        with System(state=state) as system:
            system.add_portal("kept", "MassAIMH")
        done = run_released(folder, state)
        assert done.returncode == MISCONFIGURED and "no such option 'data_format'" in done.stderr, done.stderr[-2000:]
        with System(state=state) as system:
            assert system.doors.has_portal("kept"), "and nothing was changed by the attempt"


if __name__ == "__main__":
    main()
