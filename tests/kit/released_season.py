"""The checks of the released states that were stored in a renewal season, from 0.4 on.  `expected` is a state's expected file."""
import fnmatch
import hashlib
import os
import pathlib

import records
import released
from portals import HttpPortal, fetch
from released_checks import MISSING, assert_only_corrected, check_credential, check_typed, differences, letter_files, shows, visitor

from facts_2b462e5a import House, letters_had

GAIN_ROWS_AT_THE_END = "facts/season/*/lines", "facts/portals/*/outcomes"
GAIN_ROWS_ANYWHERE = "facts/*/requirements", "facts/season/*/staffActs"
LAST_STEP_BEFORE_THE_YEAR = "2 undoing and paying"
# Rows of CORRECTED that several of these states share.
LAPSED_LIST = [("facts/lists/MI-AIMH/lists/lapsed/(added)", {"who": who, "cells": ["2019-05-06", "2027-12-31", "2028-01-01", "2028-01-31"]},
                "That release left those who could still renew late off the list of the lapsed.") for who in ("Lapo Lapwing", "Paz Pipit")]
NO_LAST_DAY = [(f"facts/lists/SCIMHA/lists/{name}/*/cells/2", MISSING,
                "That release gave a last day for those who wait only for the office, although it moved on each day.")
               for name in ("endorsed", "missing", "owing")]


def with_late_fee(key):
    """The rows for someone who waits for the office past their last late day, and has still not paid."""
    entry = {"item": "late-fee", "on": "2028-02-12", "renewalDue": "2027-12-31", "chargedMinor": 2500, "paidMinor": 0, "balanceMinor": 5000}
    rights = {"*/short": 5000, "*/needed": 5000, "*/account/balanceMinor": 5000, "*/account/owedMinor": 5000, "*/account/entries/(added)": entry}
    return [(f"afterwards/[4-7] */{key}/{path}", right, "That release asked for the fee without its late fee, and then did not count the payment.")
            for path, right in rights.items()]


def with_whole_story(expected, found):
    """`show` gives the newest 400 journal lines of a record.  Once audit has copied the upgrade's checkpoint, that takes a few of those places."""
    was, now = expected["facts"]["season"]["career"], found["season"]["career"]
    for kept, shown in (was["show"], now["show"]), (was["standings"]["SCIMHA"], now["standings"]["SCIMHA"]):
        assert sum(line not in shown["lines"] for line in kept["lines"]) < 10 and len(shown["lines"]) > len(kept["lines"]) - 10
        shown["lines"] = kept["lines"]
    return found


def check_facts(expected, facts, corrected):
    # Making a copy is itself an act of staff.  Which of the two copies of a joined record has that act depends on which is made first.
    for key in "joined", "joined-away":
        copy = expected["facts"]["season"][key]["copies"]["SCIMHA"]
        copy["staffActs"] = [act for act in copy["staffActs"] if act != {"doneOn": "2028-01-12"}]
    found = differences(expected["facts"], facts, "facts", GAIN_ROWS_AT_THE_END, GAIN_ROWS_ANYWHERE)
    assert_only_corrected(found, [row for row in corrected if row[0].startswith("facts/")])


def check_afterwards(system, expected, steps, corrected):
    """`steps` plays each step when it is asked for it.  Only `deploy/test --long` goes on through the year."""
    system.skip_syncing()
    has_year = os.environ.get("ENDORSE_VARIANTS") == "all"
    wanted = {name: said for name, said in expected["afterwards"].items() if has_year or name <= LAST_STEP_BEFORE_THE_YEAR}
    found = differences(wanted, dict(next(steps) for _ in wanted), "afterwards")
    assert_only_corrected(found, [row for row in corrected if not row[0].startswith("facts/")
                                  and (has_year or fnmatch.filter(wanted, row[0].split("/")[1]))])


def check_applicant(system, house, kept):
    applicant, browser = visitor(system), house.applicant("Example", kept["email"])
    applicant.cookies = browser.cookies
    for path, words in kept["shows"].items():
        shows(applicant.get(path), words)
    assert {path: browser.get(path).checked("competencies") for path in kept["competencies"]} == kept["competencies"]
    assert hashlib.sha256(applicant.get(kept["document"]).body).hexdigest() == kept["sha256"]


def check_typed_and_issued(system, house, expected):
    issued = expected["issued"]
    for email, typed in expected["typed"].items():
        check_typed(system, email, typed)
    for portal, token in issued["tokens"].items():
        assert HttpPortal(system, portal, token).get("/v1/outcomes?after=0").status == 200, portal
    shows(visitor(system).get(issued["renewal link"]["path"]), issued["renewal link"]["shows"])
    check_credential(system, issued)
    assert fetch(system.http + issued["credential"]["path"]).status == 200
    marks = issued["marks"]
    assert house.staff(marks["who"]).get(marks["path"]).checked("met") == marks["met"]
    check_applicant(system, house, issued["applicant"])


def check_backup(system, commit):
    if commit not in released.BACKUPS:
        print(f"note: there is no backup of {commit} to check")
        return
    told = system.doors.ctl("backup", "check", str(released.BACKUPS[commit]), "--key", f"{system.state}/own/backup.key")
    assert told["good"] and told["lines"], told


def new_recipients(house, expected, before):
    """One address for each letter since `before`, without those whom `check_typed_and_issued` signs in."""
    signed_in = {*expected["typed"], expected["issued"]["applicant"]["email"]}
    return sorted(to for file, (to, _) in house.letters().items() if file not in before and to not in signed_in)


def check_own_files(system):
    """The facts show that they are in use.  They must serve as they are, since an operator's files may be read-only."""
    own = released.KEPT / "own-43bc138e"
    files = [path.relative_to(own) for path in own.rglob("*.*")]
    changed = [file for file in files if pathlib.Path(system.state, "own", file).read_bytes() != (own / file).read_bytes()]
    assert len(files) == 6 and not changed, (files, changed)


def check_opening(commit, facts, corrected, recipients):
    """For the states from 0.5 on, in which letters wait.  `recipients` has one address for each of those letters, and for each
    link that `facts` asks for."""
    expected, system = released.expected(commit), released.opened(commit)
    house, letters = House(pathlib.Path(system.state), system.port), letter_files(system)
    with system:
        house.settle()
        assert letters_had(house, expected["cast"]) == expected["letters"]
        check_facts(expected, facts(house, expected["cast"], expected["names"]), corrected)  # This comes before a waiting letter leaves.
        records.wait_for_checkpoints(system)
        house.advance(40)  # No letter waits longer than 30 minutes.
        check_typed_and_issued(system, house, expected)
        check_backup(system, commit)
        check_own_files(system)
        found = new_recipients(house, expected, letters)
        assert found == sorted(recipients), found


def check_work_goes_on(commit, afterwards, corrected, check_untouched=lambda system: None):
    """The first step needs the letters that wait, so it starts from the stored state again.  `check_untouched` sees that state
    before anyone has asked or done anything."""
    expected = released.expected(commit)
    with released.opened(commit) as system:
        check_untouched(system)
        house = House(pathlib.Path(system.state), system.port)
        house.settle()
        check_afterwards(system, expected, afterwards(house, expected["cast"], expected["names"]), corrected)
