#!/usr/bin/python3
"""What release 0.6 stored (tests/released) opens whole with these programs, and only the letters that waited leave.  Its
published materials, questions, and cash books are as they were, and its open work goes on as it did under that release."""
import released
from released_checks import MISSING
from released_season import LAPSED_LIST, NO_LAST_DAY, check_opening, check_work_goes_on, with_late_fee, with_whole_story
from system import wait_until

from facts_b073f319 import afterwards, facts

COMMIT = "b073f319"
EXPECTED = released.expected(COMMIT)
SANCTIONED = [EXPECTED["cast"][key]["email"] for key in ("slip", "slip-kept")]  # A letter waits for each.
# Each of them gets a link to sign in.  Letters to those who have typed words are not counted.
VISITORS = {page["who"] for page in EXPECTED["names"]["pages"].values() if "who" in page} - EXPECTED["typed"].keys()

# Results that were wrong in that release.  The rows are as in released_format_4_test.py.
NO_COLUMN = "That release had no column for what went to people who withdrew."
CORRECTED = [
    *LAPSED_LIST,
    *NO_LAST_DAY,
    *with_late_fee("notice-kept"),
    ("facts/scholarships/0/cells/(added)", 0, NO_COLUMN),
    ("afterwards/9 */scholarships/0/cells/(added)", 0, NO_COLUMN),
    ("afterwards/2 */part-waived/letters/0", MISSING, "That release told of a returned check in a letter of its own, beside the one that reopens the renewal."),
    ("afterwards/3 */files/*/letters/(added)", "application-rater", "That release told an applicant of a silent rater only when the link had ended."),
]


def check_rubric_stays_out_of_letters(house, exam):
    chief = house.staff(exam["who"])
    assert "kept out of results letters" in chief.get(exam["path"]).text
    assert 'name="keepsRubricOut" value="yes" checked' in chief.get(exam["path"] + "/edit").text


def facts_with_the_pause(house, cast, names):
    """The recorded words of the incidents do not suffice: the page names every queue, and also learns of crashes elsewhere."""
    page = names["pages"]["incidents"]
    assert "paused the queue Ratings" in house.staff(page["who"]).get(page["path"]).text
    found = with_whole_story(EXPECTED, facts(house, cast, names))
    check_rubric_stays_out_of_letters(house, names["pages"]["exam version"])
    return found


def check_readers_get_short_names(system):
    """The demo's readers had five tokens each, one of them for an employer.  No one has to do anything for the sixth."""
    readers = [key for key in system.redis("KEYS", "{intake:*}:a:reader:*").split() if ":check-" not in key]
    assert len(readers) == 4, readers
    wait_until("a sixth token", lambda: all(system.redis("HEXISTS", key, "token:005") == "1" for key in readers))


if __name__ == "__main__":
    check_opening(COMMIT, facts_with_the_pause, CORRECTED, [*SANCTIONED, *VISITORS])
    check_work_goes_on(COMMIT, afterwards, CORRECTED, check_readers_get_short_names)
