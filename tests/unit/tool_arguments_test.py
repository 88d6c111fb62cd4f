#!/usr/bin/python3
"""The tools that look for faults answer --help and refuse a mistake before they build or play anything."""
import os
import pathlib
import subprocess

TESTS = pathlib.Path(__file__).resolve().parents[1]
CASES = {"fuzz/run": ["2s text", "0 text", "5 txet", "text 5"],
         "fault/plant": ["--seed 1 --count 0"],
         "bench/report.py": ["--runs 0 redaction", "redacton"],
         "integration/random_years_test.py": ["--replay /dev/null", "--replay missing.jsonl", "--replay README.md"]}

for tool, mistakes in CASES.items():
    for words in "--help", *mistakes:
        command = ["/usr/bin/python3"] * tool.endswith(".py") + [TESTS / tool, *words.split()]
        done = subprocess.run(command, cwd=TESTS, env=os.environ | {"BUILD_DIR": "/dev/null/none"}, capture_output=True, text=True, check=False)
        code, said = (0, done.stdout) if words == "--help" else (2, done.stderr)
        assert done.returncode == code and "usage:" in said.lower(), done
