#!/usr/bin/python3
"""deploy/bench build: what the first deploy/run --build-only costs, in an empty build folder and without a compiler's cache."""
import argparse
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "kit"))
from system import RUN  # noqa: E402

if __name__ == "__main__":
    argparse.ArgumentParser(prog="deploy/bench build", description=__doc__).parse_args()
    with tempfile.TemporaryDirectory() as folder:
        start = time.monotonic()
        subprocess.run([RUN, "--build-only"], env=dict(os.environ, ENDORSE_BUILD=folder, CCACHE_DISABLE="1"), check=True)
        seconds, used = time.monotonic() - start, os.times()
    print(json.dumps({"bench": "build", "cpu_s": round(used.children_user + used.children_system), "wall_s": round(seconds)}))
