"""Times every command of endorsectl for `deploy/bench width`, as width_commands.txt says."""
# The test kit has no annotations.
# mypy: allow-untyped-calls
import json
import pathlib
import re
import shlex
import subprocess
import tempfile
from typing import Any, NamedTuple

from staff import ROOT, name_of
from width_jobs import endorsed_row
from width_meter import Meter
from width_seed import PORTAL, YEAR, say

from renewal_office import HEADINGS, as_csv
from story import application

import cast
import examinees


class Row(NamedTuple):
    name: str
    is_read: bool
    arguments: str

    @property
    def excuse(self) -> str:
        return self.arguments[2:] if self.arguments.startswith("! ") else ""


def rows() -> list[Row]:
    text = pathlib.Path(__file__).with_suffix(".txt").read_text()
    return [Row(f"endorsectl {name}", bool(read), how) for name, read, how in re.findall(r"(?m)^(\w.*?)( read)? \| ?(.*)$", text)]


def known() -> set[str]:
    table = (ROOT / "services" / "endorsectl" / "ctl_commands.def").read_text()
    names = re.findall(r'(?m)^CTL_COMMAND\("(.*?)"', table)
    assert len(names) == table.count("\nCTL_COMMAND("), "a row of ctl_commands.def has a new shape"
    return {f"endorsectl {name}" for name in names}


def write_files(system: Any, folder: pathlib.Path, people: int) -> None:
    """Each list has a row for a tenth of the endorsed people."""
    numbers, day = range(people // 10, people // 5), f"{YEAR}-10-29"
    lists = {"endorsed": [HEADINGS, *(endorsed_row(name_of(10**5 + number), f"listed{number}@home.example") for number in numbers)],
             "memberships": [["ID", "Name", "Member through"], *([f"p-{number}", name_of(number), f"{YEAR + 2}-12-31"] for number in numbers)],
             "payments": [["ID", "Name", "Amount", "Paid on"], *([f"p-{number}", name_of(number), "10", day] for number in numbers)],
             "hours": [["ID", "Name", "Kind", "Hours", "Date"], *([f"p-{number}", name_of(number), "Training", "2", day] for number in numbers)],
             "scores": [["essay_id", "essay_set", "rater1_domain1", "rater2_domain1"], *([str(number), "1", "3", "4"] for number in numbers)]}
    for name, lines in lists.items():
        (folder / f"{name}.csv").write_bytes(as_csv(*lines))
    cast.TODAY = system.doors.today()
    examinee = application(2 * people, PORTAL, "mentor")  # The first of those whose exams are scheduled.
    events = [event | {"id": f"exam-{number}", "data": event["data"] | {"examId": "exam-1"}}
              for number, event in enumerate(examinees.exam_events(examinee))]
    (folder / "exam.jsonl").write_text("".join(json.dumps(event) + "\n" for event in events))


class Commands:
    def __init__(self, meter: Meter, folder: str) -> None:
        self.meter, self.system = meter, meter.system
        self.values: dict[str, str] = {"files": folder, "root": str(ROOT), "state": self.system.state}
        self.printed: dict[str, Any] = {}

    def value(self, name: str) -> str:
        if name == "import":
            return str(self.printed["endorsectl import endorsed"]["import"])
        if name == "paper":
            return str(self.printed["endorsectl exam redact list"][0]["handle"])
        return self.values[name]

    def run(self, row: Row) -> None:
        arguments = [re.sub(r"\$(\w+)", lambda name: self.value(str(name[1])), word) for word in shlex.split(row.arguments)]
        words = [self.system.doors.endorsectl, "--state", self.system.state, "--json", *row.name.split()[1:], *arguments]
        self.system.wait_quiet(600)
        done = self.meter.measure(row.name, "command", lambda: subprocess.run(
            words, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False), row.is_read)
        assert done.returncode == 0, f"it ended with {done.returncode}: {done.stderr}{done.stdout}"
        self.printed[row.name] = json.loads(done.stdout or "null")


def time_commands(meter: Meter, people: int) -> None:
    """Stops after the last that is wanted. Those before it make what it needs."""
    runnable = [row for row in rows() if not row.excuse]
    last = max((place for place, row in enumerate(runnable, 1) if meter.wants(row.name)), default=0)
    with tempfile.TemporaryDirectory() as folder:
        write_files(meter.system, pathlib.Path(folder), people)
        commands = Commands(meter, folder)
        for place, row in enumerate(runnable[:last]):
            if place % 20 == 0:
                say(f"Commands: {place + 1} of {last}")
            try:
                commands.run(row)
            except (AssertionError, LookupError, ValueError) as error:
                meter.failures[row.name] = repr(error)
