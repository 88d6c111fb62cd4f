#!/usr/bin/python3
"""Runs one benchmark on this checkout and on another in turns, and prints the median of each figure for both."""
import argparse
import json
import os
import statistics
import subprocess
import sys
from pathlib import Path
from typing import Any, Iterator

ROOT = Path(__file__).resolve().parents[2]


def figures(value: Any, name: str = "") -> Iterator[tuple[str, float]]:
    if isinstance(value, (dict, list)):
        for key, part in value.items() if isinstance(value, dict) else enumerate(value):
            yield from figures(part, f"{name}.{key}".lstrip("."))
    elif isinstance(value, (int, float)):
        yield name, value


def run(checkout: Path, words: list[str]) -> dict[str, float]:
    print(f"{checkout}: {' '.join(words)}", file=sys.stderr)
    own = {} if checkout == ROOT else {"ENDORSE_CHECKOUT": str(checkout), "ENDORSE_BUILD": str(checkout / "build")}
    lines = subprocess.run([ROOT / "deploy/bench", *words], env=os.environ | own, stdout=subprocess.PIPE, text=True, check=False).stdout.splitlines()
    if not lines or not lines[-1].startswith('{"bench"'):
        sys.exit(f"It gave no figures in {checkout}. Its messages are above.")
    print(lines[-1], file=sys.stderr)
    return dict(figures(json.loads(lines[-1])))


def main() -> None:
    parser = argparse.ArgumentParser(prog="deploy/bench --against", description=__doc__)
    parser.add_argument("--runs", type=int, choices=range(1, 10), default=3, metavar="N", help="of each checkout (default 3)")
    parser.add_argument("checkout", type=Path, help="a folder with another commit, as `git worktree add` makes it")
    parser.add_argument("words", metavar="NAME ...", nargs=argparse.REMAINDER, help="the benchmark and its arguments")
    options = parser.parse_args()
    if not options.words or not (options.checkout / "deploy/run").exists():
        parser.error("give a checkout of Endorse, and then a benchmark")
    turns = [[run(checkout, options.words) for checkout in (options.checkout.resolve(), ROOT)] for _ in range(options.runs)]
    print(f"{'':40}{'there':>12}{'here':>12}{'share':>8}")
    for name in filter(lambda name: all(name in each for turn in turns for each in turn), turns[0][1]):
        there, here = (statistics.median(turn[side][name] for turn in turns) for side in (0, 1))
        print(f"{name:40}{there:12g}{here:12g}" + (f"{here / there:8.2f}" if there else ""))


if __name__ == "__main__":
    main()
