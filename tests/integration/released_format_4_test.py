#!/usr/bin/python3
"""What release 0.4 stored in the middle of a renewal season (tests/released) opens whole with these programs, and without
a letter.  What was typed is found, what was issued works, what could be undone can be undone, and the next year goes as
it did under that release."""
import pathlib

import released
from released_checks import check_no_letter, letter_files
from released_season import LAPSED_LIST, check_afterwards, check_backup, check_facts, check_typed_and_issued, new_recipients

from facts_2b462e5a import House, afterwards, facts, letters_had

COMMIT = "2b462e5a"
EXPECTED = released.expected(COMMIT)
CAST = EXPECTED["cast"]

TWICE = "For a renewal that was neither the running nor the last one, that release counted the $25 that had paid for 2026 again."

# Results that were wrong in that release.  A row has the path that a failure prints (* stands for any text), the right
# value, and the reason.  A row that matches no difference fails.  For example:
#   ("afterwards/*/silent/SCIMHA/due", "2028-01-31", "The due date follows the grace period."),
CORRECTED = [
    *LAPSED_LIST,
    ("facts/*/edition", "2027-01-01", "MassAIMH's edition of March 1, 2027 begins on January 1 instead, and so has that name."),
    *((f"{part}/*/two-designations/*renewals/0/categories/1/requirements/*/{member}", right, TWICE)
      for part in ("facts", "afterwards") for member, right in (("have", 1000), ("short", 3500))),
    ("afterwards/7 */two-designations/SCIMHA/short/(added)", {"requirement": "renewal-fee", "ageLine": "IMH", "short": 4000}, TWICE),
    ("afterwards/7 */two-designations/portal/renewals/0/categories/0/missing/(added)", "renewal-fee", TWICE),
    ("afterwards/7 */two-designations/portal/renewals/0/categories/0/requirements/(added)",
     {"requirement": "renewal-fee", "met": False, "needed": 5000, "have": 1000, "short": 4000, "unit": "minor-units"}, TWICE),
    *((f"afterwards/{step} */letters/(added)", "renewal-reminder", "That release sent no reminder before a late deadline.") for step in (3, 4, 7)),
]


def main():
    system = released.opened(COMMIT)
    house, letters = House(pathlib.Path(system.state), system.port), letter_files(system)
    with system:
        house.settle()
        check_no_letter(system, letters)
        assert letters_had(house, CAST) == EXPECTED["letters"]
        check_facts(EXPECTED, facts(house, CAST), CORRECTED)
        check_typed_and_issued(system, house, EXPECTED)
        check_backup(system, COMMIT)
        assert not new_recipients(house, EXPECTED, letters)  # Slow work of an upgrade has had more time by now.
        check_afterwards(system, EXPECTED, afterwards(house, CAST, EXPECTED["names"]), CORRECTED)


if __name__ == "__main__":
    main()
