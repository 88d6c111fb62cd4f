#!/usr/bin/python3
"""What release 0.5 stored (tests/released) opens whole with these programs, and only the letters that waited leave.  An
association's own files still load and serve its open work, which then goes on as it did under that release."""
import pathlib

import records
import released
from released_checks import MISSING, letter_files
from released_season import check_afterwards, check_backup, check_facts, check_typed_and_issued, new_recipients

from facts_2b462e5a import House, letters_had
from facts_43bc138e import afterwards, facts

COMMIT = "43bc138e"
EXPECTED = released.expected(COMMIT)
CAST, NAMES = EXPECTED["cast"], EXPECTED["names"]

FULL_PAGE = "Entries read back with all that the portal sent, so the last of a full page of long ones is on the next page."
# The rows are as in released_format_4_test.py.
CORRECTED = [
    ("facts/own rules/*/categories/6/exam/forms/0", MISSING, "That release offered the sample exam beside Prairie's own, which replaces it."),
    ("facts/season/imported-lapsed/copies/*/renewals/0/endorsements/0/sinceOn", MISSING,
     "That release told the person that they had lapsed on the day of the import, which had no date."),
    ("facts/portals/prairie/applications/Prairie-0705/entries/entries/27", MISSING, FULL_PAGE),
    ("facts/portals/prairie/applications/Prairie-0705/entries/next", "education-26-" + 51 * "x", FULL_PAGE),
    *((f"afterwards/{step} */letters/(added)", "renewal-reminder", "That release sent no reminder before a late deadline.") for step in (3, 4, 7)),
]


def check_own_files(system):
    """The facts show that they are in use.  They must serve as they are, since an operator's files may be read-only."""
    own = released.KEPT / f"own-{COMMIT}"
    files = [path.relative_to(own) for path in own.rglob("*.*")]
    changed = [file for file in files if pathlib.Path(system.state, "own", file).read_bytes() != (own / file).read_bytes()]
    assert len(files) == 6 and not changed, (files, changed)


def waiting_letters():
    """One address for each letter that waited, as that release then sent them."""
    said = EXPECTED["afterwards"]["0 the same day"]
    return ([NAMES["files"]["letter-pending"]["email"]] * len(said["files"]["letter-pending"]["letters"]) +
            [CAST["receipt-pending"]["email"]] * len(said["receipt-pending"]["letters"]))


def check_opening():
    system = released.opened(COMMIT)
    house, letters = House(pathlib.Path(system.state), system.port), letter_files(system)
    with system:
        house.settle()
        assert letters_had(house, CAST) == EXPECTED["letters"]
        check_facts(EXPECTED, facts(house, CAST, NAMES), CORRECTED)  # This comes first, because a letter leaves after nine minutes.
        records.wait_for_checkpoints(system)
        house.advance(20)
        check_typed_and_issued(system, house, EXPECTED)
        check_backup(system, COMMIT)
        check_own_files(system)
        recipients = new_recipients(house, EXPECTED, letters)
        assert recipients == sorted([*waiting_letters(), NAMES["paper"]["reader"]]), recipients  # The reader asked for a link.


def check_work_goes_on():
    """The first step needs the letters that wait, so it starts from the stored state again."""
    with released.opened(COMMIT) as system:
        house = House(pathlib.Path(system.state), system.port)
        house.settle()
        check_afterwards(system, EXPECTED, afterwards(house, CAST, NAMES), CORRECTED)


if __name__ == "__main__":
    check_opening()
    check_work_goes_on()
