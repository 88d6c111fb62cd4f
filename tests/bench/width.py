#!/usr/bin/python3
"""deploy/bench width: times every route and command, in one association of a usual size and of ten times that.

The usual size is 500 endorsed people and 1,000 applications, after four years. Routes and commands come from the
product's own tables. One that is neither timed nor excused fails the benchmark. A quick read counts with the best of
three times, and an act runs once. Growth is of the CPU time of all programs. Below 20 ms at the large size it is
noise, and is ignored. The whole takes about 20 minutes, of which seeding takes ten."""
# The test kit has no annotations.
# mypy: allow-untyped-calls
import argparse
import contextlib
import json
import pathlib
import shutil
import subprocess
import sys
import tempfile
import time
from typing import Any

import width_commands
import width_jobs
import width_links
import width_routes
from today import is_whole
from width_meter import Meter, Time
from width_seed import HOME, PATIENCE, SETTINGS, say, seed

from arguments import positive
from system import System, wait_until
from workspace import Workspace

GROWTH, FLOOR_MS, SHOWN = 10, 20, 5
KEPT_SECONDS = 20 * 3600  # A kept state's clock runs on, and must not pass the first morning of the story.

Times = dict[str, Time]


def unplanned() -> list[str]:
    """Where the product's tables and ours differ."""
    known = width_routes.known() | width_commands.known()
    planned = width_routes.planned() | {row.name for row in width_commands.rows()}
    return [f"{name} is neither timed nor excused. It needs a row in access.txt or width_commands.txt." for name in sorted(known - planned)] + \
        [f"The product has no {name}." for name in sorted(planned - known)]


def seeded(folder: pathlib.Path, people: int) -> pathlib.Path:
    state, unfinished = folder / str(people), folder / f"{people}.part"
    if not state.exists() or time.time() - (state / "test.conf").stat().st_mtime > KEPT_SECONDS:
        for old in state, unfinished:
            shutil.rmtree(old, ignore_errors=True)
        seed(unfinished, people, width_routes.RULES)
        unfinished.rename(state)
    return state


def settle(system: Any) -> None:
    """After a start, the audit reads its whole copy, and the programs load their lists. `deploy/bench start` times that."""
    member = Workspace(system).add("coordinator", HOME)
    wait_until("all of Today", lambda: is_whole(member.get(f"/staff/{HOME}/today")), PATIENCE)
    wait_until("the audit", lambda: (system.doors.ctl("audit", "status", may_fail=True) or {}).get("state") == "following", PATIENCE, 1)
    system.wait_quiet(PATIENCE)


def measure(source: pathlib.Path, people: int, is_large: bool, only: list[str]) -> Meter:
    say(f"Starting a copy with {people} people")
    with tempfile.TemporaryDirectory(prefix="endorse-width-") as state:
        subprocess.run(["cp", "-a", f"{source}/.", state], check=True)  # shutil would lose the owners.
        with System(settings=SETTINGS, state=state) as system:
            meter = Meter(system, only)
            has_story = any(map(meter.wants_some, (*width_routes.DOORS, "endorsectl ")))
            house = width_routes.House(meter) if has_story else None
            settle(system)
            wait_until("the end of the programs' work after a start", meter.is_idle, PATIENCE)
            width_jobs.time_jobs(meter, people, is_large)
            width_links.time_links(meter)
            if house:
                with contextlib.closing(house):
                    house.play_story()
                width_commands.time_commands(meter, people)
            return meter


def worst(figures: dict[str, float]) -> dict[str, float]:
    return {name: round(figures[name], 1) for name in sorted(figures, key=lambda name: -figures[name])[:SHOWN]}


def growths(usual: Times, large: Times) -> dict[str, float]:
    return {name: each.cpu_ms / usual[name].cpu_ms for name, each in large.items() if name in usual and each.cpu_ms >= FLOOR_MS}


def job_figure(size: str, took: Time) -> dict[str, float]:
    """Another user's wait has no CPU time of its own."""
    return {f"{size}_cpu_s": round(took.cpu_ms / 1000, 3)} if took.cpu_ms else {f"{size}_ms": round(took.ms)}


def summary(usual: Times, large: Times) -> dict[str, Any]:
    line: dict[str, Any] = {}
    for kind in "page", "whole_list", "download", "command":
        line[f"{kind}s_ms"] = worst({name: each.ms for name, each in large.items() if each.kind == kind})
        line[f"{kind}_ms"] = max(line[f"{kind}s_ms"].values(), default=0)
    line["growths"] = worst(growths(usual, large))
    line |= {"growth": max(line["growths"].values(), default=0), "growth_ignored_under_ms": FLOOR_MS, "jobs": {}}
    for name in (name for name, each in large.items() if each.kind == "job"):
        line["jobs"][name.removeprefix("job ")] = job_figure("usual", usual[name]) | job_figure("large", large[name])
    return line


def write_table(file: pathlib.Path, usual: Times, large: Times) -> None:
    rows = ["name\tkind\tusual ms\tlarge ms\tusual CPU ms\tlarge CPU ms"]
    for name in sorted(usual.keys() & large.keys(), key=lambda name: -large[name].cpu_ms):
        figures = usual[name].ms, large[name].ms, usual[name].cpu_ms, large[name].cpu_ms
        rows.append("\t".join([name, large[name].kind, *(f"{figure:.1f}" for figure in figures)]))
    file.write_text("\n".join(rows) + "\n")


def read_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="deploy/bench width", description=__doc__)
    parser.add_argument("people", nargs="?", type=positive, default=500, help="at the usual size, in steps of 250 (default 500)")
    parser.add_argument("--keep", metavar="DIR", type=pathlib.Path, help="keep the seeded states there, and use them for 20 hours")
    parser.add_argument("--only", metavar="START", action="append", default=[],
                        help='time only the names that start so, such as "job", "job trial", "link", "staff GET /A/people", or "endorsectl"')
    parser.add_argument("--table", metavar="FILE", type=pathlib.Path, help="write every name's times there, separated by tabs")
    parser.add_argument("--rows", action="store_true", help="only check that every route and command is timed or excused")
    options = parser.parse_args()
    if options.people % 250:
        parser.error("the number of people must be a multiple of 250")
    return options


def main() -> None:
    options = read_options()
    if (faults := unplanned()) or options.rows:
        sys.exit("\n".join(faults) or None)
    with tempfile.TemporaryDirectory(prefix="endorse-width-") as scratch, contextlib.redirect_stdout(sys.stderr):
        pathlib.Path(scratch).chmod(0o711)  # The programs run as other users.
        usual, large = (measure(seeded((options.keep or pathlib.Path(scratch)).resolve(), people), people, people > options.people, options.only)
                        for people in (options.people, GROWTH * options.people))
    excused = {row.name: row.excuse for row in width_commands.rows() if row.excuse and large.wants(row.name)}
    wanted = set(filter(large.wants, width_routes.known() | width_commands.known())) - excused.keys()
    failures = dict.fromkeys(wanted - (usual.times.keys() & large.times.keys()), "It was not run.") | usual.failures | large.failures
    large.times = {name: each for name, each in large.times.items() if name not in failures}
    if options.table:
        write_table(options.table, usual.times, large.times)
    for name, why in (excused | failures).items():
        print(f"{'Failed' if name in failures else 'Not timed'}: {name}: {why[:600]}", file=sys.stderr)
    if not large.times:
        sys.exit("Nothing was timed. See --help for the names that --only takes.")
    print(json.dumps({"bench": "width", "people": GROWTH * options.people, "timed": len(wanted - failures.keys()),
                      "links": sum(name.startswith("link ") for name in large.times), "not_timed": len(excused), "failed": len(failures),
                      **summary(usual.times, large.times)}))
    sys.exit(bool(failures))


if __name__ == "__main__":
    main()
