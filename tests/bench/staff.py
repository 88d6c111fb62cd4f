#!/usr/bin/python3
"""deploy/bench staff: how long the workspace's pages take.

The benchmark has 10,000 endorsed people and 1,000 open applications in 40 associations. Ten staff members each open
about two pages a second."""
import argparse
import collections
import concurrent.futures
import contextlib
import http.client
import json
import math
import pathlib
import random
import re
import sys
import tempfile
import time
import urllib.parse

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests" / "kit"))
from arguments import positive  # noqa: E402
from renewal_office import HEADINGS, as_csv  # noqa: E402
from story import application, play  # noqa: E402
from system import System  # noqa: E402
from workspace import Workspace, kind_of  # noqa: E402

import cast  # noqa: E402
import office  # noqa: E402

ASSOCIATIONS = [f"Bench-{first}{second}" for first in "ABCDE" for second in "ABCDEFGH"]
PORTAL, COORDINATORS, IN_REVIEW, PAUSE = "bench", 8, 10, 0.5
DUE = office.renewal_due(cast.TODAY)
SYLLABLES = ["ba", "den", "fi", "gor", "hal", "ki", "lo", "mer", "nu", "pra", "ros", "sta", "tu", "vin", "wex", "zo"]


def name_of(number):
    """No two alike: an odd factor shuffles the numbers."""
    last = "".join(SYLLABLES[int(digit, 16)] for digit in f"{number * 648055 % 16 ** 5:05x}")
    return f"{cast.FIRST[number % len(cast.FIRST)]} {last.title()}"


def association_of(number):
    """The first has a quarter of everything."""
    return ASSOCIATIONS[1 + number % (len(ASSOCIATIONS) - 1) if number % 4 else 0]


def write_policies(folder, due):
    folder.chmod(0o755)
    (folder / "network.conf").write_text((ROOT / "deploy" / "policy" / "network.conf").read_text())
    for association in ASSOCIATIONS:
        text = office.policy(due).replace("Example", association).replace("US-ZZ", f"US-{association[-2:]}")
        (folder / f"{association}.conf").write_text(text)


@contextlib.contextmanager
def installation(settings=""):
    with tempfile.TemporaryDirectory() as folder:
        write_policies(pathlib.Path(folder), DUE)
        with System(settings=f'sandbox = "yes"\npolicy_dir = "{folder}"\n{settings}') as system:
            yield system


def add_people(system, count, due):
    """Returns the rows per second of the longest list."""
    rows, seconds = collections.defaultdict(list), {}
    for number in range(count):
        rows[association_of(number)].append([name_of(number), f"person{number}@home.example", "IFS", "2020-05-14", due])
    for association, people in rows.items():
        path = pathlib.Path(system.state, "people.csv")
        office.write_list(path, people)
        start = time.monotonic()
        imported = system.doors.ctl("import", "endorsed", str(path), "--association", association)
        seconds[association] = time.monotonic() - start
        system.doors.ctl("import", "release", imported["import"])
    return round(len(rows[ASSOCIATIONS[0]]) / seconds[ASSOCIATIONS[0]])


def add_applications(system, count):
    """Returns those that are in review, with their ratings."""
    files = []
    for number in range(count):
        association = association_of(number)
        files.append(application(number, f"{PORTAL}-{association}", association=association, region=f"US-{association[-2:]}"))
        files[-1].name = name_of(-1 - number)
    for association in ASSOCIATIONS:
        system.add_portal(f"{PORTAL}-{association}", association)
    rated = files[:4 * IN_REVIEW:4]
    play.publish_opening(system.doors, rated)
    play.answer_mails(system.doors, rated, set())
    system.wait_quiet()
    system.doors.publish(rated[0].portal, [event for file in rated for event in file.submission() + file.review()[:-2]])
    play.publish_opening(system.doors, [file for file in files if file not in rated])
    return rated


def pages_of(member, *more):
    return [page.path for page in member.tour("/staff", *more) if "html" in page.headers["Content-Type"]]


def search_at(path):
    def search(fetch, chance):
        name = name_of(chance.randrange(1000))
        fetch("search", path, urllib.parse.urlencode({"find": chance.choice([name, *name.split(), name[:-1] + "q"])}))
    return search


def work(member, paths, then, is_over):
    """Returns (kind, milliseconds) of each request.  `then` makes further requests after each page."""
    connection = http.client.HTTPConnection("127.0.0.1", member.workspace.port)
    headers = {"Cookie": member.cookie(), "Content-Type": "application/x-www-form-urlencoded"}
    chance, times = random.Random(member.account or member.email), []

    def fetch(kind, path, body=None):
        start = time.monotonic()
        connection.request("POST" if body else "GET", path, body, headers)
        answer = connection.getresponse()
        page = answer.read()
        times.append((kind, 1000 * (time.monotonic() - start)))
        assert answer.status in (200, 303), (path, answer.status)
        return page.decode()

    while not is_over():
        time.sleep(chance.expovariate(1 / PAUSE))
        path = chance.choice(paths)
        fetch("livez", "/livez")
        fetch(re.sub(r"Bench-\w+", "A", kind_of(path)), path)
        if then:
            then(fetch, chance)
    return times


def percentile(times, share):
    return round(sorted(times)[math.ceil(share * len(times)) - 1], 1)


def peak_mib(system, service, field="VmHWM"):
    return round(int(re.search(field + r":\s*(\d+)", pathlib.Path(f"/proc/{system.pid(service)}/status").read_text())[1]) / 1024)


def watch(member, page):
    while "in progress" in page.text:
        time.sleep(0.5)
        page = member.get(page.path)
    return page


def import_list(member, count, due):
    """As a coordinator would, who watches the progress bar."""
    rows = [[name_of(10 ** 5 + number), f"listed{number}@home.example", "IFS", "2019-05-14", due] for number in range(count)]
    times = [time.monotonic()]
    page = member.get(f"/staff/{ASSOCIATIONS[-1]}/import").submit("Start the trial run", kind="endorsed", file=("list.csv", as_csv(HEADINGS, *rows)))
    times.append(time.monotonic())
    page = watch(member, page.submit("Import"))
    assert f"{count} of {count} went through" in page.text or f"{count} rows imported" in page.text, page
    return {"list_rows": count, "trial_s": round(times[1] - times[0], 1), "list_s": round(time.monotonic() - times[1], 1)}


def undo_list(member):
    start = time.monotonic()
    page = member.get(f"/staff/{ASSOCIATIONS[-1]}/import").follow("Undo")
    checked = time.monotonic()
    page = watch(member, page.submit("Undo the import", reason="The wrong file."))
    assert re.search("Finished|is undone", page.text) and "stays" not in page.text, page
    return {"undo_check_s": round(checked - start, 1), "undo_s": round(time.monotonic() - checked, 1)}


def measure(jobs, meanwhile):
    """Returns the milliseconds by kind of page, and what `meanwhile` returned."""
    times = collections.defaultdict(list)
    with concurrent.futures.ThreadPoolExecutor(len(jobs) + 1) as pool:
        other = pool.submit(meanwhile)
        for measured in pool.map(lambda job: work(*job, other.done), jobs):
            for kind, milliseconds in measured:
                times[kind].append(milliseconds)
    return times, other.result()


def measure_beside(jobs, name, act):
    times, result = measure(jobs, act)
    pages = [each for kind in times if kind != "livez" for each in times[kind]]
    slowest = sorted(times, key=lambda kind: -max(times[kind]))[:3]
    return {**result, f"{name}_page_p50_ms": percentile(pages, 0.5), f"{name}_page_p99_ms": percentile(pages, 0.99),
            f"{name}_slowest_ms": {kind: round(max(times[kind])) for kind in slowest}}


def measure_import(system, workspace, jobs, count, due):
    member = workspace.add("coordinator", ASSOCIATIONS[-1])
    return {**measure_beside(jobs, "list", lambda: import_list(member, count, due)), "list_rss_mib": peak_mib(system, "staff.0"),
            **measure_beside(jobs, "undo", lambda: undo_list(member))}


def jobs_of(workspace, rated):
    jobs = []
    for association in [ASSOCIATIONS[0], *ASSOCIATIONS[:COORDINATORS - 1]]:
        member = workspace.add("coordinator", association)
        files = [f"/staff/{association}/applications/{file.id}" for file in rated if file.association == association]
        jobs.append((member, pages_of(member, *files), search_at(f"/staff/{association}/people")))
    for member in workspace.add("reviewer", ASSOCIATIONS[0], person=rated[0].reviewers()[0]), workspace.add("operations"):
        jobs.append((member, pages_of(member), None))
    return jobs


def measure_pages(system, jobs, seconds):
    times, _ = measure(jobs, lambda: time.sleep(seconds))
    livez, search = times.pop("livez"), times.pop("search")
    pages = [each for kind in times.values() for each in kind]
    slowest = sorted(times, key=lambda kind: -percentile(times[kind], 0.99))[:5]
    return {"pages": len(pages), "kinds": len(times), "page_p50_ms": percentile(pages, 0.5), "page_p99_ms": percentile(pages, 0.99),
            "search_p99_ms": percentile(search, 0.99), "livez_p99_ms": percentile(livez, 0.99),
            "slowest_p99_ms": {kind: percentile(times[kind], 0.99) for kind in slowest},
            "rss_mib": peak_mib(system, "staff.0"), "intake_rss_mib": peak_mib(system, "intake.0")}


def main():
    parser = argparse.ArgumentParser(prog="deploy/bench staff", description=__doc__)
    parser.add_argument("people", nargs="?", type=positive, default=10000)
    parser.add_argument("--seconds", type=positive, default=120)
    parser.add_argument("--list-rows", type=int, default=20000)
    options = parser.parse_args()
    applications = max(options.people // 10, 1)
    with installation() as system:
        rated = add_applications(system, applications)
        import_rate = add_people(system, options.people, DUE)
        system.wait_quiet(600)
        workspace = Workspace(system)
        jobs = jobs_of(workspace, rated)
        print(json.dumps({"bench": "staff", "people": options.people, "applications": applications,
                          "import_rows_per_s": import_rate, **measure_pages(system, jobs, options.seconds),
                          **measure_import(system, workspace, jobs, options.list_rows, DUE)}))


if __name__ == "__main__":
    main()
