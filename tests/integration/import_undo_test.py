#!/usr/bin/python3
"""Every import can be undone, and a bulk act finishes by itself.  Random lists of each kind are imported on top of each
other, in the workspace or the terminal, and each Undo must leave every page as it was before.  ENDORSE_SEED gives other
lists."""
import datetime
import difflib
import io
import os
import random
import re
import signal

import openpyxl
from openpyxl.utils.datetime import MAC_EPOCH, WINDOWS_EPOCH

from import_trial_golden_test import unlike
from import_undo_golden_test import NAMES, bring, snapshot, undo
from renewal_office import ASSOCIATION, HEADINGS, answer, as_csv, email_of, open_office, sees
from system import wait_until


def random_list(office, dice, kind, names):
    def day(year):
        return dice.choice(["{y}-{m:02}-{d}", "{m}/{d}/{y}"]).format(y=year, m=dice.randint(1, 9), d=dice.randint(13, 28))

    def written(name):
        return dice.choice([name, ", ".join(reversed(name.split()))])

    headings, cells = {
        "endorsed": (HEADINGS[2:] + ["Member through", "Phone", "Address"], lambda: [
            dice.choice(["IFA", "IFS", "IFA & IFS"]), day(dice.randint(2015, 2020)), office.due,
            dice.choice(["", day(office.year + dice.randint(1, 5))]), dice.choice(["", f"555-01{dice.randint(10, 99)}"]),
            dice.choice(["", f"{dice.randint(1, 99)} Sample Street"])]),
        "memberships": (["Member through"], lambda: [day(office.year + dice.randint(6, 9))]),
        "payments": (["Amount", "Paid on"], lambda: [f"${dice.randint(1, 24)}.{dice.randint(10, 99)}", f"{office.year}-10-0{dice.randint(1, 9)}"]),
        "hours": (["Kind", "Hours", "Date"], lambda: ["Training", dice.choice(["1:30", "2", "4.5"]), day(office.year)]),
    }[kind]
    return [HEADINGS[:2] + headings] + [[written(name), email_of(name), *cells()] for name in dice.sample(names, dice.randint(2, len(names)))]


def as_excel_keeps_it(dice, rows):
    """Dates, amounts, and durations become numbers with a format, and a cell like the one above it may be merged with it."""
    def typed(cell):
        if re.fullmatch(r"\d{4}-\d\d-\d\d|\d+/\d+/\d{4}", cell):
            day = datetime.datetime.strptime(cell, "%m/%d/%Y" if "/" in cell else "%Y-%m-%d")
            return day, dice.choice(["mm-dd-yy", "d-mmm-yy", "dd/mm/yyyy", "[$-409]mmmm d, yyyy;@"])
        if cell.startswith("$"):
            return float(cell[1:]), dice.choice(["General", "0", '"$"#,##0.00', '_("$"* #,##0.00_);_("$"* \\(#,##0.00\\);_(@_)'])
        if re.fullmatch(r"\d:\d\d", cell):
            return datetime.timedelta(hours=int(cell[0]), minutes=int(cell[2:])), dice.choice(["h:mm", "[h]:mm:ss"])
        return (float(cell), dice.choice(["General", "0", '0.0" hrs"'])) if re.fullmatch(r"[\d.]+", cell) else (cell or None, "General")

    book, file = openpyxl.Workbook(), io.BytesIO()
    book.epoch = dice.choice([WINDOWS_EPOCH, MAC_EPOCH])
    for column, cells in enumerate(zip(*rows), 1):
        top = 1
        for row, cell in enumerate([*cells, None], 1):
            if row > 1 and cell and cell == cells[row - 2] and cells[0] not in ("Amount", "Hours") and dice.random() < 0.7:
                continue
            if row - top > 1:
                book.active.merge_cells(start_row=top, end_row=row - 1, start_column=column, end_column=column)
            if cell is not None:
                top, written = row, book.active.cell(row, column)
                written.value, written.number_format = typed(cell)
    book.save(file)
    return file.getvalue()


def check_random_lists(office):
    dice, done = random.Random(int(os.environ.get("ENDORSE_SEED", "1"))), []
    kinds = ["memberships", "payments", "hours", "endorsed"] * 2
    dice.shuffle(kinds)
    office.endorse(*(office.row(name, "IMHS") for name in NAMES[:3]))
    for kind in ["endorsed", *kinds]:
        before = snapshot(office)
        assert not done or before != done[-1][1], "the list before this one changed nothing"
        rows = random_list(office, dice, kind, NAMES[:6] if kind == "endorsed" else NAMES[:3])
        done.append((bring(office, dice.random() < 0.5, kind, rows), before))
    for number, before in reversed(done):
        if dice.random() < 0.5:
            office.system.doors.ctl("import", "undo", number, "--reason", "The wrong file.")
        else:
            sees(undo(office, number), "The import is undone")
        after = snapshot(office)
        assert after == before, "\n".join(difflib.unified_diff(before, after, n=2))
    wait_until("the registry", lambda: office.system.doors.registry_names(ASSOCIATION) == set(NAMES[:3]))
    assert "/undo" not in re.sub(r"import/[^/]+/undo", "", office.get("/import").html, count=1), "only the first is left"


def check_random_workbooks(office):
    """A workbook enters what the same list enters as text."""
    dice, before = random.Random(int(os.environ.get("ENDORSE_SEED", "1"))), snapshot(office)
    for kind in ["memberships", "payments", "hours", "endorsed"]:
        rows, results = random_list(office, dice, kind, NAMES[:3]), []
        for file in [("list.csv", as_csv(*rows)), *(("list.xlsx", as_excel_keeps_it(dice, rows)) for _ in range(2))]:
            trial = office.get("/import").submit("Start the trial run", kind=kind, file=file)
            done = sees(trial, " 0 with a question 0 left out").submit("Import")
            results.append(snapshot(office))
            assert before != results[-1] == results[0], (rows, "\n".join(difflib.unified_diff(results[0], results[-1], n=2)))
            sees(undo(office, re.search(r"import/([^/]+)/undo", done.html)[1]), "The import is undone")


def check_ordinary_lists(office):
    """A title, a total, and harmless notes ask nothing.  Four odd payments ask four questions, on a short page."""
    names, day = [unlike(n) for n in range(150)], f"{office.year}-10-05"
    rows = [[", ".join(reversed(name.split())), *office.row(name)[1:], ["", "prefers mornings", "new job"][n % 3]] for n, name in enumerate(names)]
    trial = office.trial(["Robin's master list"], [*HEADINGS, "Notes"], *rows, ["Total", "", "150"])
    sees(trial, "150 ready", "0 with a question", "is a title", "is a total", '"prefers mornings", "new job"')
    asked = trial.submit("Change", step="", change="read whole-list/under Robin's master list").submit("Try again")
    assert len(sees(asked, "About the whole file", "150 waiting").all("select")) == 1
    sees(trial.submit("Change the columns").submit("Try it", other_headings="3"), "Choose the column", status=422)
    trial.submit("Import").follow("Release").submit("Release the import")

    rows = [[name, email_of(name), "25", day, "Elmton"] for name in names]
    rows[29][:3] = "Example Family Center", "office@center.example", "50"
    rows[56][1], rows[75], rows[110][2], rows[120][2] = "other@work.example", rows[74], "400", "10"
    trial = office.trial(["Renewal payments"], ["Name", "Email", "Amount", "Paid on", "Town"], *rows, ["Total", "", "4135"], kind="payments")
    sees(trial, "146 ready", "4 questions", f"Row 123: {names[120]} paid $10. It leaves $15 owed.")
    shown = re.sub(r"<[^>]*>", " ", re.sub(r"(?s)</summary>.*?</details>", "", trial.html.partition("<h1>")[2].partition("</main>")[0]))
    assert len(shown.split()) <= 300, shown
    sees(answer(trial, "Try again", {32: f"{names[29]}, {names[75].split()[0]}"}), "is not the whole name", email_of(names[75]))
    (skip,) = [one.attributes for one in trial.all("input") if one.attributes.get("type") == "checkbox"]
    sees(trial.submit("Try again", **{skip["name"]: skip["value"]}), "3 questions", "1 left out")
    for said in "148 rows imported", "Nothing new was imported":
        sees(answer(trial, "Import what", {32: f"{names[29]} $30, {email_of(names[75])}"}), said)
        trial = trial.submit("Try again")
    for name, paid in (names[29], "$30"), (names[75], "$20"):
        sees(office.person(name), paid)


def check_crashes(office):
    """With renewal down, the import cannot finish before its other programs are killed."""
    system, count = office.system, 501
    names = [f"Avery {''.join('bdfgklmnpr'[int(digit)] + 'a' for digit in f'{n:03}').capitalize()}sample" for n in range(count)]
    trial = office.trial(HEADINGS, *map(office.row, names))
    renewal = system.running_pid("renewal.0")
    os.kill(renewal, signal.SIGSTOP)
    try:
        running = sees(trial.submit("Import"), "in progress", f"0 of {count} done")
        assert running.headers["Refresh"] and f'max="{count}"' in running.html
        sees(office.get("/today"), f"Imported endorsed people: 0 of {count} done")
        assert system.kill("intake.0") and system.kill("staff.0")
    finally:
        os.kill(renewal, signal.SIGCONT)
    wait_until("all rows", lambda: len([name for name in system.doors.registry_names(ASSOCIATION) if "sample" in name]) == count)
    sees(office.finished(running), f"{count} of {count} went through", "Release", "Undo")
    sees(trial.submit("Import"), "Nothing new was imported")
    assert "Imported endorsed people:" not in office.get("/today").text
    assert not system.redis("keys", "*:s:texts:application/bulk-*").strip(), "a finished bulk act keeps no secret"


def check_slips_email_no_one(office):
    """Whichever list completed a renewal, its Undo within 30 minutes cancels the confirmation and sends no correction.
    After that time, both leave."""
    day = f"{office.year}-10-01"
    lists = {"hours": [["Name", "Kind", "Hours", "Date"], ["Diversity training", "15", day]],
             "payments": [["Name", "Amount", "Paid on", "Purpose"], ["25", day, "Renewal"]],
             "memberships": [["Name", "Member through"], [f"{office.year + 2}-06-30"]]}
    last_of = {"Hollis Slipwell": "hours", "Payton Slipton": "payments", "Merritt Slipper": "memberships",
               "Marlow Slipway": "memberships", "Lennox Lateley": "memberships"}
    undone_late = "Lennox Lateley"

    def bring_for(name, kind):
        headings, cells = lists[kind]
        return bring(office, False, kind, [headings, [name, *cells]])

    office.endorse(*map(office.row, last_of))
    bring(office, False, "memberships", [["Name", "Member through"], ["Marlow Slipway", f"{office.year}-10-31"]])
    for name, last in last_of.items():
        for kind in lists:
            if kind != last:
                bring_for(name, kind)
        office.robin.get(office.person(name).path + "/renewal").submit("Save", ethics="yes", statement="yes")
    office.advance("2h")
    before = {name: len(office.relay.accepted(email_of(name))) for name in last_of}
    for name, last in last_of.items():
        number = bring_for(name, last)
        office.system.wait_quiet()
        sees(office.person(name), f"renewed through December 31, {office.year + 1}")
        if name == undone_late:
            late_import = number
        else:
            undo(office, number)
    office.system.wait_quiet()
    office.advance("2h")
    after = {name: len(office.relay.accepted(email_of(name))) for name in last_of}
    assert after == before | {undone_late: before[undone_late] + 1}, (before, after)
    undo(office, late_import)
    office.system.wait_quiet()
    office.advance("2h")
    assert len(office.letters(undone_late, "A correction")) == 1


if __name__ == "__main__":
    with open_office() as opened:
        check_random_lists(opened)
        check_random_workbooks(opened)
        check_crashes(opened)
        check_ordinary_lists(opened)
        check_slips_email_no_one(opened)
