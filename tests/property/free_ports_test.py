#!/usr/bin/python3
"""Tests that run side by side never get the same port, even if they draw the same numbers and nothing listens yet."""
import pathlib
import random
import subprocess
import sys

KIT = pathlib.Path(__file__).resolve().parents[1] / "kit"
sys.path.insert(0, str(KIT))
from system import free_ports  # noqa: E402

DRAW = "import random, system; random.seed(1); print(*(system.free_ports() for _ in range(50)))"

random.seed(1)
mine = [free_ports() for _ in range(50)]
theirs = [int(port) for port in subprocess.check_output([sys.executable, "-B", "-c", DRAW], cwd=KIT).split()]
ports = [first + offset for first in mine + theirs for offset in range(4)]
assert len(set(ports)) == 400, f"{400 - len(set(ports))} ports were given twice"
