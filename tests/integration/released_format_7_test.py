#!/usr/bin/python3
"""What release 0.7 stored (tests/released) opens whole with these programs, and only the letters that waited leave.  Its
funds, sent renewals, and given-up webhook are as they were, and its open work goes on as it did under that release."""
import released
from released_checks import MISSING
from released_season import LAPSED_LIST, NO_LAST_DAY, check_opening, check_work_goes_on, with_late_fee, with_whole_story

from facts_d45700cb import afterwards, facts

COMMIT = "d45700cb"
EXPECTED = released.expected(COMMIT)
WAITING = [EXPECTED["cast"]["earlier-check-kept"]["email"]]
# Each of them gets a link to sign in.  Letters to those who have typed words are not counted.
VISITORS = {page["who"] for page in EXPECTED["names"]["pages"].values() if "who" in page} - EXPECTED["typed"].keys()

# Results that were wrong in that release.  The rows are as in released_format_4_test.py.
CORRECTED = [
    *LAPSED_LIST,
    *NO_LAST_DAY,
    *with_late_fee("notice-kept"),
    *with_late_fee("one-button-kept"),
    ("afterwards/*/one-button/portal/renewals/0/account/entries/*/paymentId", MISSING, "The ID is drawn at random, and was recorded by mistake."),
]


def facts_with_whole_story(house, cast, names):
    return with_whole_story(EXPECTED, facts(house, cast, names))


if __name__ == "__main__":
    check_opening(COMMIT, facts_with_whole_story, CORRECTED, [*WAITING, *VISITORS])
    check_work_goes_on(COMMIT, afterwards, CORRECTED)
