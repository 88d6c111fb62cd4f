#!/usr/bin/python3
"""deploy/bench --report takes medians, marks a goal that is missed, and replaces only the rows of what it ran."""
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "bench"))
import report  # noqa: E402

runs = [{"ratio": ratio, "steps": [{"rate": rate}]} for ratio, rate in ((0.9, 1000), (0.414, 90000), (0.5, 1234.4))]
assert report.result_of("{ratio~} at {steps[0][rate]}", runs) == "0.5 (0.41 to 0.9) at 1,234"

goals = (report.Goal("ratio", "from {}", least=0.5), report.Goal("ratio", "from {}", least=0.6),
         report.Goal("steps[0][rate]", "to {}", most=2000), report.Goal("steps[0][rate]", "to {}", most=1000))
assert report.goals_of(goals, runs) == "from 0.5; **from 0.6 (missed)**; to 2,000; **to 1,000 (missed)**"
assert report.goals_of((), runs) == "none"
assert set(report.GOALS) <= set(report.BENCHES)

page, row = (report.HERE / "README.md").read_text(), "| `staff 7` | new | now |"
written = report.with_row(page, row).splitlines()
written.remove(row)
assert written == [line for line in page.splitlines() if not line.startswith("| `staff")]

table = "Measured at abc, on 2 cores of X.\n"
assert report.runs_of(table, 3, "at abc, on 2 cores of X") == "3"
assert report.runs_of(table, 1, "at def, on 2 cores of X") == "1, at def, on 2 cores of X"
