#!/usr/bin/python3
"""What release 0.6 stored (tests/released) opens whole with these programs, and only the letters that waited leave.  Its
published materials, questions, and cash books are as they were, and its open work goes on as it did under that release."""
import released
from released_season import check_opening, check_work_goes_on

from facts_b073f319 import afterwards, facts

COMMIT = "b073f319"
EXPECTED = released.expected(COMMIT)
SANCTIONED = [EXPECTED["cast"][key]["email"] for key in ("slip", "slip-kept")]  # A letter waits for each.
# Each of them gets a link to sign in.  Letters to those who have typed words are not counted.
VISITORS = {page["who"] for page in EXPECTED["names"]["pages"].values() if "who" in page} - EXPECTED["typed"].keys()

# Results that were wrong in that release.  The rows are as in released_format_4_test.py.
CORRECTED = [
]


def with_whole_story(found):
    """`show` gives the newest 400 journal lines.  Once audit has copied the upgrade's checkpoint, that takes a few of those places."""
    was, now = (each["season"]["career"]["standings"]["SCIMHA"]["lines"] for each in (EXPECTED["facts"], found))
    assert len(now) > len(was) - 10
    now[:0] = was[:len(was) - len(now)]
    return found


def facts_with_the_pause(house, cast, names):
    """The recorded words of the incidents do not suffice: the page names every queue, and also learns of crashes elsewhere."""
    page = names["pages"]["incidents"]
    assert "paused the queue Ratings" in house.staff(page["who"]).get(page["path"]).text
    return with_whole_story(facts(house, cast, names))


if __name__ == "__main__":
    check_opening(COMMIT, facts_with_the_pause, CORRECTED, [*SANCTIONED, *VISITORS])
    check_work_goes_on(COMMIT, afterwards, CORRECTED)
