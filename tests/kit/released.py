"""Installations with what the released programs stored (tests/released), for today's programs to start.

    with released.opened("8aa86a1") as system: ...      its state folder
    with released.restored("2b462e5a") as system: ...   its backup, restored into an empty folder

Both give a System that has not started yet.  Its business clock is back where it stood, and runs on from the call.

From 0.4 on, an expected file has these members. `facts` is what portals, the registry, endorsectl, and the lists say,
and `letters` is how many letters each person has had. `afterwards` has each person's status, payments, and new letters
after each later step. `typed` has words that staff must find on their pages, and `issued` has tokens, links, and a
credential that must still work. `cast` and `names` are the people and the IDs that the scripts need. `stored_ms` is the
business time at the end, and `public_url` is the address by which credentials name their issuer."""
import os
import pathlib
import subprocess
import sys
import tempfile

from system import PATIENCE, ROOT, System

KEPT = pathlib.Path(ROOT, "tests", "released")
sys.dont_write_bytecode = True
sys.path.append(str(KEPT))  # also for the tests, which import the scripts that read the facts
from unpack import expected, set_clock, unpack  # noqa: E402

STATES = "1f67f0d", "844d1669", "8aa86a1", "2b462e5a", "43bc138e", "b073f319", "d45700cb", "2599b84ca"
BACKUPS = {commit: KEPT / f"backup-{commit}.age" for commit in ("8aa86a1", "2b462e5a", "43bc138e")}
# This backup is too large for the repository, so it is checked only where the data sets are.
SHARED = pathlib.Path(os.environ.get("ENDORSE_SHARED_DATA") or pathlib.Path(ROOT).parent / "shared" / "data").absolute()
if SHARED.exists():
    BACKUPS["b073f319"] = SHARED / "released" / "format-6" / "backup-b073f319.age"


def empty_system(recorded, options, environment=None, **more):
    """A credential names its issuer by the public address of that time.  Nothing listens there."""
    address = {"ENDORSE_PUBLIC_URL": recorded["public_url"]} if "public_url" in recorded else {}
    return System(*options, environment=address | (environment or {}), **more)


def opened(commit, *options, **more):
    """The other arguments are those of System."""
    recorded = expected(commit)
    system = empty_system(recorded, options, **more)
    unpack(commit, pathlib.Path(system.state), recorded["stored_ms"])
    return system


def restored(commit, *options, **more):
    recorded = expected(commit)
    system = empty_system(recorded, options, **more)
    with tempfile.NamedTemporaryFile(prefix="endorse-key-") as key:
        subprocess.run(["tar", "xJOf", KEPT / f"state-{commit}.tar.xz", "state/own/backup.key"], stdout=key, check=True)
        done = subprocess.run([system.doors.endorsectl, "--state", system.state, "backup", "restore", BACKUPS[commit],
                               "--key", key.name], capture_output=True, text=True, check=False, env=system.environment, timeout=PATIENCE)
    assert done.returncode == 0, done
    set_clock(pathlib.Path(system.state), recorded["stored_ms"])
    return system
