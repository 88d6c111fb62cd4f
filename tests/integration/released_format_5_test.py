#!/usr/bin/python3
"""What release 0.5 stored (tests/released) opens whole with these programs, and only the letters that waited leave.  An
association's own files still load and serve its open work, which then goes on as it did under that release."""
import released
from released_checks import MISSING
from released_season import LAPSED_LIST, check_opening, check_work_goes_on

from facts_43bc138e import afterwards, facts

COMMIT = "43bc138e"
EXPECTED = released.expected(COMMIT)
CAST, NAMES = EXPECTED["cast"], EXPECTED["names"]

FULL_PAGE = "Entries read back with all that the portal sent, so the last of a full page of long ones is on the next page."
# The rows are as in released_format_4_test.py.
CORRECTED = [
    *LAPSED_LIST,
    ("facts/own rules/*/categories/6/exam/forms/0", MISSING, "That release offered the sample exam beside Prairie's own, which replaces it."),
    ("facts/season/imported-lapsed/copies/*/renewals/0/endorsements/0/sinceOn", MISSING,
     "That release told the person that they had lapsed on the day of the import, which had no date."),
    ("facts/portals/prairie/applications/Prairie-0705/entries/entries/27", MISSING, FULL_PAGE),
    ("facts/portals/prairie/applications/Prairie-0705/entries/next", "education-26-" + 51 * "x", FULL_PAGE),
    ("afterwards/0 the same day/receipt-pending/letters/1", MISSING, "That release followed a receipt with a letter that listed the same missing items."),
    ("afterwards/2 */part-waived/letters/0", MISSING, "That release told of a returned check in a letter of its own, beside the one that reopens the renewal."),
    ("afterwards/3 */files/largest/letters/(added)", "application-rater", "That release told an applicant of a silent rater only when the link had ended."),
    *((f"afterwards/{step} */letters/(added)", "renewal-reminder", "That release sent no reminder before a late deadline.") for step in (3, 4, 7)),
]


def waiting_letters():
    """One address for each letter that waited, as that release then sent them.  The receipt is now one letter."""
    said = EXPECTED["afterwards"]["0 the same day"]
    return [NAMES["files"]["letter-pending"]["email"]] * len(said["files"]["letter-pending"]["letters"]) + [CAST["receipt-pending"]["email"]]


if __name__ == "__main__":
    check_opening(COMMIT, facts, CORRECTED, [*waiting_letters(), NAMES["paper"]["reader"]])  # The reader asks for a link.
    check_work_goes_on(COMMIT, afterwards, CORRECTED)
