#!/usr/bin/python3
"""The tests of the released states pass when the machine's date is years ahead, and so later than their business clocks.
usage: released_dates_test.py [DAYS-AHEAD]"""
import os
import pathlib
import subprocess
import sys
import tempfile

from system import ROOT, skip

LIBRARY = f"/usr/lib/{os.uname().machine}-linux-gnu/faketime/libfaketime.so.1"
# Under libfaketime 0.9.10, Python's own sleep fails with EINVAL.
SLEEP = "import select, time; time.sleep = lambda seconds: select.select([], [], [], seconds) and None"


def main(days="2000"):
    if not os.path.exists(LIBRARY):
        skip("libfaketime is missing")
    folder = pathlib.Path(ROOT, "tests", "integration")
    with tempfile.TemporaryDirectory(prefix="endorse-dates-") as site:
        os.chmod(site, 0o755)
        pathlib.Path(site, "sitecustomize.py").write_text(SLEEP)
        # With libc in front, Redis does not allocate through jemalloc, which would deadlock with libfaketime.
        later = dict(os.environ, LD_PRELOAD=f"{LIBRARY}:libc.so.6", FAKETIME=f"+{int(days)}d", FAKETIME_DONT_FAKE_MONOTONIC="1",
                     PYTHONPATH=f"{site}:{ROOT}/tests/kit", ENDORSE_VARIANTS="")
        failed = [test.name for test in (*sorted(folder.glob("released_*_test.py")), folder / "upgrade_test.py")
                  if subprocess.run([sys.executable, test], env=later, check=False).returncode]
    assert not failed, failed


if __name__ == "__main__":
    main(*sys.argv[1:])
