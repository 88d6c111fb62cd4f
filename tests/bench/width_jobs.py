"""The long jobs of a coordinator, for `deploy/bench width`. Their lists grow with the association."""
# The test kit has no annotations.
# mypy: allow-untyped-calls
import concurrent.futures
import string
import time
from collections.abc import Callable
from typing import Any

from staff import name_of
from width_meter import Meter, Time
from width_seed import HOME, YEAR, say

from renewal_office import HEADINGS, as_csv, sees
from workspace import Workspace

BASE, SHORT_ROWS = f"/staff/{HOME}", 200
WAIT = "job letters_wait"


def download_everything(member: Any) -> None:
    assert sees(member.get(f"{BASE}/everything")).body.startswith(b"PK")


def applications_as_csv(member: Any, count: int) -> None:
    assert sees(member.get(f"{BASE}/applications?stage=any&format=csv")).body.count(b"\n") > count


def trial_run(member: Any, kind: str, *rows: list[str]) -> None:
    sees(member.get(f"{BASE}/import").submit("Start the trial run", kind=kind, file=("list.csv", as_csv(*rows))), "rial run")


def endorsed_row(name: str, email: str) -> list[str]:
    return [name, email, "IFS", "2019-05-14", f"{YEAR}-12-31"]


def worst_wait(meter: Meter, member: Any, job: Callable[[], None]) -> None:
    """Another coordinator keeps opening a person's page."""
    times: list[Time] = []
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        running = pool.submit(job)
        while not times or not running.done():
            with meter.timing("job", times):
                sees(member.get(f"{BASE}/people/p-0/contact"))
            time.sleep(0.05)
        running.result()
    meter.times[WAIT] = max(times, key=lambda each: each.ms)._replace(cpu_ms=0)


def time_jobs(meter: Meter, people: int, is_large: bool) -> None:
    """The large lists are nine times as long as the usual ones."""
    member, other = (Workspace(meter.system).add("coordinator", HOME) for _ in range(2))
    rows = people * 9 // 10 if is_large else people
    # Every other row is someone on record.
    endorsed = [endorsed_row(name_of(number), f"person{number}@home.example") for number in (row + row % 2 * 10**5 for row in range(rows))]
    payments = [[name_of(number), "25", f"{YEAR}-10-30", str(1000 + number)] for number in range(rows // 5)]
    letters = [endorsed_row(" ".join(string.ascii_uppercase[part] for part in divmod(number, 26)), f"short{number}@home.example")
               for number in range(SHORT_ROWS)]
    jobs: dict[str, Callable[[], None]] = {
        "everything": lambda: download_everything(member),
        "applications_csv": lambda: applications_as_csv(member, 2 * people),
        "trial_endorsed": lambda: trial_run(member, "endorsed", HEADINGS, *endorsed),
        "trial_payments": lambda: trial_run(member, "payments", ["Name", "Amount", "Paid on", "Check number"], *payments),
        "letters": lambda: worst_wait(meter, other, lambda: trial_run(member, "endorsed", HEADINGS, *letters))}
    for name, job in jobs.items():
        if meter.wants(f"job {name}"):
            say(f"Job: {name}")
            meter.measure(f"job {name}", "job", job)
