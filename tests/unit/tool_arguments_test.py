#!/usr/bin/python3
"""The tools that look for faults answer --help and refuse a mistake before they build or play anything."""
import os
import pathlib
import subprocess
import tempfile

TESTS = pathlib.Path(__file__).resolve().parents[1]
CASES = {"fuzz/run": ["2s text", "0 text", "5 txet", "text 5"],
         "fault/plant": ["--seed 1 --count 0", "--seed 1 --report --at-least 150"],
         "bench/report.py": ["--runs 0 redaction", "redacton"],
         "bench/against.py": ["..", "/dev/null path", "--runs 0 .. path"],
         "bench/doors.py": ["0", "3"],
         "bench/registry.py": ["--searches 0"],
         "integration/thirty_seeds_test.py": ["--jobs 0"],
         "integration/random_years_test.py": ["--replay /dev/null", "--replay missing.jsonl", "--replay README.md"]}

for tool, mistakes in CASES.items():
    for words in "--help", *mistakes:
        command = ["/usr/bin/python3"] * tool.endswith(".py") + [TESTS / tool, *words.split()]
        done = subprocess.run(command, cwd=TESTS, env=os.environ | {"BUILD_DIR": "/dev/null/none"}, capture_output=True, text=True, check=False)
        code, said = (0, done.stdout) if words == "--help" else (2, done.stderr)
        assert done.returncode == code and "usage:" in said.lower(), done

for words in "--only sim --only integraton", "--only unit,table", "--only sim --only long", "--only unti --all", "--al", "--only":
    done = subprocess.run([TESTS.parent / "deploy/test", "--offline", *words.split()], env=os.environ | {"ENDORSE_BUILD": "/dev/null/none"},
                          capture_output=True, text=True, check=False)
    assert done.returncode == 78 and "see deploy/test --help" in done.stderr, done

GOOD = '{"on": "2026-11-02", "what": "TRAINING_ADDED", "flags": ["!twice"]}'
for old, new in (GOOD, "{}"), ("}", ""), ("TRAI", "TRA"), ("twice", "twise"), ("11-02", "11-31"), ("11-02", "11-01"):
    with tempfile.NamedTemporaryFile("w") as file:
        print(GOOD, "", GOOD.replace(old, new), sep="\n", file=file, flush=True)
        done = subprocess.run([TESTS / "integration/random_years_test.py", "--replay", file.name], capture_output=True, text=True, check=False)
    assert done.returncode == 2 and "line 3: " in done.stderr, done
