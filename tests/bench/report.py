#!/usr/bin/python3
"""Runs the benchmarks, and writes their rows and plots into tests/bench/README.md.  All of them take 70 to 90 minutes."""
import argparse
import json
import math
import os
import re
import statistics
import string
import subprocess
import sys
from pathlib import Path
from typing import Any, NamedTuple

HERE = Path(__file__).resolve().parent
HEAD = "| Command | Result | Goal | Runs |\n|---|---|---|---|\n"
SETTING = re.compile(r"(?m)^Measured (at .*)\.$")
Line = dict[str, Any]


class Goal(NamedTuple):
    """The median of `field` should lie between `least` and `most`.  In `words`, {} is the bound."""
    field: str
    words: str
    least: float = 0
    most: float = math.inf


class Bench(NamedTuple):
    """In `result`, {field} is the median of the runs, and {field~} adds their range."""
    command: str
    runs: int
    result: str


BENCHES = {bench.command.split()[0]: bench for bench in (
    Bench("build", 1, "{cpu_s} s of CPU, in {wall_s} s"),
    Bench("importing", 1, "{list_rows} rows: trial run {trial_s} s, import {list_s} s. Undo: check {undo_check_s} s, then {undo_s} s"),
    Bench("start", 1, "ready after {ready_s} s, and Today after {today_s} s. With {versions} versions of materials: "
          "{versions_today_s} s, {versions_share} times as long"),
    Bench("today", 1, "{steps[0][again_ms]} ms with {steps[0][applications]} applications, and {steps[1][again_ms]} ms with "
          "{steps[1][applications]}: {again_growth} of their growth. The first after a start: {steps[0][first_s]} and "
          "{steps[1][first_s]} s, {first_growth}"),
    Bench("queues", 1, "lists of {messages} messages. Email: ready {email_ready_ms} ms, for a retry {email_retry_ms} ms, given up "
          "{email_given_up_ms} ms. Webhooks: {webhooks_retry_ms} ms"),
    Bench("everything", 1, "{people} people and {applications} drafts: {cpu_s} s of CPU, in {wall_s} s"),
    Bench("width", 1, "{timed} routes and commands and {links} links timed, {not_timed} commands not. With {people} people: slowest page "
          "{page_ms} ms, with all rows {whole_list_ms} ms, download {download_ms} ms; worst growth {growth} times. CPU seconds at both sizes: everything "
          "{jobs[everything][usual_cpu_s]} and {jobs[everything][large_cpu_s]}; applications as CSV {jobs[applications_csv][usual_cpu_s]} "
          "and {jobs[applications_csv][large_cpu_s]}; trial run of people {jobs[trial_endorsed][usual_cpu_s]} and "
          "{jobs[trial_endorsed][large_cpu_s]}, of payments {jobs[trial_payments][usual_cpu_s]} and {jobs[trial_payments][large_cpu_s]}, "
          "of single letters {jobs[letters][usual_cpu_s]} and {jobs[letters][large_cpu_s]}, while others wait {jobs[letters_wait][large_ms]} ms"),
    Bench("path", 3, "{chains_per_s} chains a second, {ratio~} of the limit. At half load: p99 {p99_ms} ms, {p99_ratio~} times "
          "the limit's. {cpu_s_per_10k} s of CPU per 10,000, "
          "{redis_cpu_s_per_10k} s of it in Redis; {flushes_per_1k} flushes per 1,000. With `WAIT 1`: {wait_ratio~} of one machine, "
          "{wait_flushes_per_1k} flushes. A receipt at 600 a second: median {light_receipt_p50_ms} ms, p99 {light_receipt_p99_ms} ms; "
          "with `WAIT 1`, {wait_light_receipt_p50_ms} and {wait_light_receipt_p99_ms} ms"),
    Bench("load", 1, "p99 {steps[2][p99_ms]} ms at half load, {steps[4][p99_ms]} ms at nine tenths"),
    Bench("commits", 3, "{chains_per_s} chains a second, {ratio~} of the limit. Plain transactions: {plain_gain~} times as many"),
    Bench("doors", 3, "HTTP: {http_per_s} events a second, whole files {whole_http_share~} of that. "
          "ZeroMQ: {zeromq_per_s}, and {whole_zeromq_share~}"),
    Bench("outcomes", 3, "a receipt takes {one_worker[receipt_ms]} ms, and its outcome {one_worker[outcome_ms]} ms more: {one_worker[share]~} "
          "times as long. With two workers: {two_workers[share]~}"),
    Bench("idle", 1, "{commands_per_s} Redis commands a second; {log_mib_per_day} MiB of its log a day"),
    Bench("store 1000 2000 5000 10000 --journals 50", 1, "{bytes_per_application} bytes each among {applications}; "
          "Redis loads in {load_s} s; an event takes {event_ms} ms"),
    Bench("staff --seconds 30", 1, "pages p99 {page_p99_ms} ms; search {search_p99_ms} ms; {rss_mib} MiB. The list of 20,000: "
          "import {list_s} s, Undo {undo_s} s; other pages meanwhile p99 {list_page_p99_ms} and {undo_page_p99_ms} ms"),
    Bench("applying", 1, "{pages} pages, median {page_p50_ms} ms, p99 {page_p99_ms} ms. Ten uploads add {uploads_add_mib} MiB"),
    Bench("sittings --seconds 30", 1, "imports {import_s[0]} and {import_s[1]} s; {pages} pages, median {page_p50_ms} ms, p99 {page_p99_ms} ms"),
    Bench("registry --searches 3000", 1, "p99: page {page[p99_ms]} ms, all associations {all[p99_ms]} ms, JSON {json[p99_ms]} ms; "
          "`/livez` {livez[p99_ms]} ms"),
    Bench("deadline", 1, "{entries_per_s} lapses a second; reads meanwhile p99 {read_p99_ms} ms"),
    Bench("assign", 1, "{sizes[2][exams]} exams in {sizes[2][cpu_ms]} ms; one more in {sizes[2][arrival_us_p50]} µs"),
    Bench("policy", 1, "{evaluations_per_s} full files judged a second"),
    Bench("desk", 1, '"not yours" takes {first_p50_us} µs and "not there" {absent_p50_us} µs; Mann-Whitney p = {mann_whitney_p}'),
    Bench("redaction", 1, "{essays} essays: {caught} of {details} details caught, {covered_whole} of them whole; {false_alarms} false alarms; "
                          "{caught_unchecked} caught with no one to check. {ordinary_essays} essays with ordinary names: {ordinary_caught} of "
                          "{ordinary_details} details caught, {removed_unasked} other words removed unasked"),
)}
GOALS = {
    "start": (Goal("versions_share", "at most {} times as long", most=1.25),),
    "today": (Goal("again_growth", "at most {} of their growth", most=1), Goal("first_growth", "the first at most {}", most=1)),
    "queues": (Goal("slowest_ms", "at most {} ms", most=200),),
    "everything": (Goal("cpu_s", "at most {} s of CPU", most=8),),
    "width": (Goal("page_ms", "pages at most {} ms", most=200), Goal("whole_list_ms", "with all rows at most {} ms", most=200),
              Goal("download_ms", "downloads at most {} ms", most=10_000),
              Goal("growth", "growth at most {} times", most=12),
              Goal("jobs[letters_wait][large_ms]", "others wait at most {} ms", most=200)),
    "path": (Goal("ratio", "at least {} of the limit", least=0.7), Goal("p99_ratio", "p99 at most {} times the limit's", most=3),
             Goal("wait_ratio", "with `WAIT 1`, at least {} of one machine", least=0.5)),
    "doors": (Goal("whole_http_share", "whole files at least {} over HTTP", least=0.7),
              Goal("whole_zeromq_share", "at least {} over ZeroMQ", least=0.7)),
    "outcomes": (Goal("one_worker[share]", "at most {} times as long", most=3), Goal("two_workers[share]", "with two, at most {}", most=3)),
    "store": (Goal("bytes_per_application", "at most {} bytes", most=12 * 1024),),
    "assign": (Goal("sizes[2][cpu_ms]", "at most {} ms", most=500),),
}


def shown(value: float) -> str:
    return f"{value:,.0f}" if value >= 100 else f"{value:.{2 if value < 1 else 3}g}"


def values_of(field: str, runs: list[Line]) -> list[float]:
    return [string.Formatter().get_field(field, (), run)[0] for run in runs]


def result_of(result: str, runs: list[Line]) -> str:
    def figure(match: re.Match[str]) -> str:
        values = values_of(match[1], runs)
        spread = f" ({shown(min(values))} to {shown(max(values))})" if match[2] and len(runs) > 1 else ""
        return shown(statistics.median(values)) + spread
    return re.sub(r"\{([^}~]+)(~?)\}", figure, result)


def goals_of(goals: tuple[Goal, ...], runs: list[Line]) -> str:
    def judged(goal: Goal) -> str:
        words = goal.words.format(shown(goal.least or goal.most))
        is_met = goal.least <= statistics.median(values_of(goal.field, runs)) <= goal.most
        return words if is_met else f"**{words} (missed)**"
    return "; ".join(map(judged, goals)) or "none"


def with_row(page: str, row: str) -> str:
    """Replaces the rows of the same benchmark, and keeps the others."""
    def place(line: str) -> int:
        return list(BENCHES).index(re.findall(r"\w+", line)[0])
    before, rest = page.split(HEAD)
    table, after = rest.split("\n\n", 1)
    rows = [old for old in table.splitlines() if place(old) != place(row)] + [row]
    return before + HEAD + "\n".join(sorted(rows, key=place)) + "\n\n" + after


def plot(file: str, across: tuple[str, str], upward: str, curves: dict[str, str], points: list[Line]) -> None:
    """`across` is a field and its label, and `curves` has the label of each field to draw."""
    data = "\n".join(" ".join(str(point[field]) for field in (across[0], *curves)) for point in points)
    lines = ", ".join(f"$data using 1:{column} with linespoints lw 2 pt {2 * column + 1} ps 0.7 title '{label}'"
                      for column, label in enumerate(curves.values(), 2))
    subprocess.run(["gnuplot"], cwd=HERE, check=True, text=True, input=(
        f"$data << END\n{data}\nEND\nset terminal svg size 640,340 font 'sans-serif,13' background 'white'\nset output '{file}'\n"
        f"set xlabel '{across[1]}'; set ylabel '{upward}'; set key left Left reverse; set grid; set border 3; set tics nomirror\n"
        f"plot [0:] [0:] {lines}\n"))


def draw(name: str, lines: list[Line]) -> None:
    if name == "load":
        plot("latency.svg", ("chains_per_s", "Chains a second"), "Milliseconds",
             {"p99_ms": "Whole chain, p99", "p50_ms": "Whole chain, median", "receipt_p50_ms": "Receipt, median"}, lines[-1]["steps"])
    elif name == "store":
        plot("memory.svg", ("applications", "Ended applications"), "Memory of Redis, MiB", {"redis_mib": ""}, lines)


def setting() -> str:
    commit = subprocess.run(["git", "rev-parse", "--short", "HEAD"], cwd=HERE, capture_output=True, text=True, check=False).stdout
    model = re.search(r"model name\s*: (.*)", Path("/proc/cpuinfo").read_text())
    return f"at {commit.strip() or 'an unknown commit'}, on {len(os.sched_getaffinity(0))} cores of {model[1] if model else os.uname().machine}"


def runs_of(page: str, count: int, measured: str) -> str:
    """Only a row that was measured apart from the table names its own commit and processor."""
    return str(count) if measured in SETTING.findall(page) else f"{count}, {measured}"


def report(name: str, count: int) -> bool:
    """Returns whether every run passed.  A run that printed nothing leaves the row as it was."""
    bench, runs, is_good = BENCHES[name], [], True
    for number in range(count):
        print(f"{name}: run {number + 1} of {count}", file=sys.stderr)
        done = subprocess.run([str(HERE.parents[1] / "deploy/bench"), *bench.command.split()], stdout=subprocess.PIPE, text=True, check=False)
        print(done.stdout, end="", flush=True)
        lines = [json.loads(line) for line in done.stdout.splitlines() if line.startswith('{"bench"')]
        if not lines:
            return False
        runs.append(lines[-1])
        is_good &= done.returncode == 0
    draw(name, lines)
    verdict = "" if is_good else ". **It failed**"
    page = HERE / "README.md"
    text = page.read_text()
    cells = (f"`{bench.command}`", result_of(bench.result, runs) + verdict, goals_of(GOALS.get(name, ()), runs), runs_of(text, count, setting()))
    page.write_text(with_row(text, f"| {' | '.join(cells)} |"))
    return is_good


def main() -> None:
    parser = argparse.ArgumentParser(prog="deploy/bench --report", description=__doc__)
    parser.add_argument("names", nargs="*", metavar="NAME", help=f"only these of: {', '.join(BENCHES)}")
    parser.add_argument("--runs", type=int, metavar="N", help="of each (default: 3 where shares are measured, else 1)")
    options = parser.parse_args()
    if options.runs is not None and options.runs < 1:
        parser.error("--runs must be at least 1")
    if unknown := set(options.names) - set(BENCHES):
        parser.error(f"there is no row for {', '.join(sorted(unknown))}; see --help")
    if not options.names:
        page = HERE / "README.md"
        page.write_text(SETTING.sub(f"Measured {setting()}.", page.read_text()))
    if failed := [name for name in options.names or BENCHES if not report(name, options.runs or BENCHES[name].runs)]:
        sys.exit(f"These failed: {', '.join(failed)}. Their messages are above.")


if __name__ == "__main__":
    main()
