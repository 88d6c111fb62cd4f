#!/usr/bin/python3
"""What release 0.8 stored (tests/released) opens whole with these programs, and only the letters that waited leave.  What
waited for an Undo can still be undone, its credentials are as they were, and its open work goes on as it did under that release."""
import released
from released_season import check_opening, check_work_goes_on, with_whole_story

from facts_2599b84ca import afterwards, facts

COMMIT = "2599b84ca"
EXPECTED = released.expected(COMMIT)
WAITING = [*(EXPECTED["cast"][f"join-{end}-too"]["email"] for end in ("waits", "undone")),
           *(EXPECTED["names"]["files"][f"{act}-{end}"]["email"] for act in ("approval", "sanction") for end in ("waits", "undone"))]
# Each of them gets a link to sign in.  Letters to those who have typed words are not counted.
VISITORS = {page["who"] for page in EXPECTED["names"]["pages"].values() if "who" in page} - EXPECTED["typed"].keys()

# Results that were wrong in that release.  The rows are as in released_format_4_test.py.
CORRECTED = []


def facts_with_whole_story(house, cast, names):
    return with_whole_story(EXPECTED, facts(house, cast, names))


if __name__ == "__main__":
    check_opening(COMMIT, facts_with_whole_story, CORRECTED, [*WAITING, *VISITORS])
    check_work_goes_on(COMMIT, afterwards, CORRECTED)
