#!/usr/bin/python3
"""deploy/bench --report takes medians, and replaces only the rows of what it ran."""
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "bench"))
import report  # noqa: E402

runs = [{"ratio": ratio, "steps": [{"rate": rate}]} for ratio, rate in ((0.9, 1000), (0.414, 90000), (0.5, 1234.4))]
assert report.result_of("{ratio~} at {steps[0][rate]}", runs) == "0.5 (0.41 to 0.9) at 1,234"

page, row = (report.HERE / "README.md").read_text(), "| `staff 7` | new | now |"
written = report.with_row(page, row).splitlines()
written.remove(row)
assert written == [line for line in page.splitlines() if not line.startswith("| `staff")]

table = "Measured at abc, on 2 cores of X.\n"
assert report.runs_of(table, 3, "at abc, on 2 cores of X") == "3"
assert report.runs_of(table, 1, "at def, on 2 cores of X") == "1, at def, on 2 cores of X"
