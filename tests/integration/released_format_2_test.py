#!/usr/bin/python3
"""What release 0.2 stored (tests/released) opens whole with these programs: its facts stand, the letters that waited
for the relay leave once, a held decision counts, the open work goes on, and its acts can be undone."""
import pathlib

import released
from portals import HttpPortal, cloud_event
from released_checks import MISSING, assert_only_corrected, check_typed, differences, letter_files, shows, signed_in, visitor
from released_state_test import here, sign_in
from story import letters_to, play
from system import dump, wait_until

import mailbox_reader
import rater
from facts import facts

COMMIT, ROBIN, PORTAL = "844d1669", "robin@staff.example", "demo-massaimh"
EXPECTED = released.expected(COMMIT)
ISSUED = EXPECTED["issued"]

NO_FORM = "A first renewal needs only a membership, also under that release's rules, but it listed the form as missing."
# The rows are as in released_format_4_test.py.
CORRECTED = [
    ("facts/people/demo-massaimh/*/edition", "2027-01-01", "MassAIMH's next renewal falls due under its new edition, which that release did not ship."),
    ("facts/applications/demo-massaimh/*/edition", "2027-01-01", "That edition is in force at the state's date, and asks the same of these files."),
    *((f"facts/people/demo-massaimh/{person}/renewals/0/categories/0/{path}", now, NO_FORM) for person in ("p-0100", "p-0112")
      for path, now in (("missing/0", MISSING), ("requirements/0/met", True), ("requirements/0/needed", 0), ("requirements/0/short", 0))),
]


def check_facts(system):
    found = facts(pathlib.Path(system.state), system.port)
    # That release left the ratings of an erased person readable.
    del EXPECTED["facts"]["ratings"][ISSUED["erased"]["application"]]
    # It listed ratings as they came, and they are now in the order in which they were asked for.
    for ratings in EXPECTED["facts"]["ratings"].values():
        ratings.sort(key=lambda rating: rating["request"])
    # It listed only the terminal's imports, and not those of a portal or the workspace.
    assert_only_corrected(differences(EXPECTED["facts"], found, "facts", appended=["facts/outcomes/*"], extended=["facts/import list"]),
                          CORRECTED)


def check_what_waited(system, letters_before):
    """The same people get a letter as from that release, and the held decision counts."""
    assert "Quinn Placeholder" not in system.doors.registry_names("Example")
    system.doors.ctl("clock", "advance", "3h")
    system.wait_quiet()
    box = pathlib.Path(system.state, "mail", "new")
    sent = sorted(mailbox_reader.letter_of((box / name).read_bytes()).to for name in letter_files(system) - letters_before)
    assert sent == EXPECTED["letters"], dump([sent, EXPECTED["letters"]])
    assert "Quinn Placeholder" in system.doors.registry_names("Example")


def check_raters(system):
    """That release asked for their letters, and today's programs wrote them."""
    waiting = ISSUED["waiting letters"]
    for key, address in waiting["raters"].items():
        [letter] = letters_to(system, address)
        rater.answer(here(letter.link, system.port), play.cast.Rater(key, "", address, "", False))
    system.wait_quiet()
    completed = {o["data"]["raterId"] for o in HttpPortal(system, PORTAL).outcomes()
                 if o["subject"] == "application/" + waiting["application"] and o["data"].get("state") == "RATING_COMPLETED"}
    assert completed == set(waiting["raters"]), completed


def check_exam(system):
    """The paper that two readers had not opened is read."""
    for _, _, address in play.examinees.READERS:
        if letters_to(system, address):
            desk = sign_in(system, address)
            for code in desk.codes(waiting=True):
                desk.score(code, {f"trait{i}": 4 for i in (1, 2, 3, 4)})
    wait_until("the result", lambda: "result" in HttpPortal(system, PORTAL).get("/v1/applications/MassAIMH-0115").json["exam"])


def check_undo(system):
    for portal, person, association, change in (("demo-vaimh", "p-0400", "VAIMH", "CHANGE_LEAVE"), (PORTAL, "p-0102", "MassAIMH", "CHANGE_SANCTION")):
        door = HttpPortal(system, portal)

        def statuses():
            system.wait_quiet()
            return {row["status"] for row in door.get("/v1/people/" + person).json["standings"]}

        assert "STANDING_ACTIVE" not in statuses(), person
        door.post(cloud_event("undo-" + person, "standing.change.withdrawn", "person/" + person, association=association, change=change,
                              reason="Entered by mistake"))
        assert statuses() == {"STANDING_ACTIVE"}, person


def check_extension(system):
    """The second extension can be undone, which brings back the first."""
    first, second = ISSUED["extensions"]

    def renewals():
        system.wait_quiet()
        return dump(HttpPortal(system, "demo-example").get("/v1/people/more-time").json["renewals"])

    assert second in renewals(), renewals()
    signed_in(system, ROBIN).get("/staff/Example/people/more-time").follow("Undo the extra time").submit("Undo", reason="Entered by mistake")
    assert first in renewals() and second not in renewals(), renewals()


def main():
    system = released.opened(COMMIT)
    assert 'data_format = "2 0.2.0"' in pathlib.Path(system.state, "endorse.conf").read_text()
    letters_before = letter_files(system)
    with system:
        system.wait_quiet()
        check_facts(system)
        check_what_waited(system, letters_before)
        check_typed(system, ROBIN, EXPECTED["typed"])
        shows(visitor(system).get(ISSUED["renewal link"]["path"]), ISSUED["renewal link"]["shows"])
        for check in check_raters, check_exam, check_undo, check_extension:
            check(system)


if __name__ == "__main__":
    main()
