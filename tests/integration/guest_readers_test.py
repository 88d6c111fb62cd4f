#!/usr/bin/python3
"""A reader whom Virginia's portal enrolls gets a paper of Massachusetts only while someone who may decide that agrees."""
import pathlib

from exam_installation import ASSOCIATION, ExamInstallation, Examiner
from owners import Owners
from renewal_office import sees
from system import wait_until
from workspace import Workspace

OTHER, READERS = "VAIMH", f"/staff/{ASSOCIATION}/readers"


def main():
    with ExamInstallation(mentors=1, readers=1, settings="audit_cycle_seconds = 1\n") as exams:
        workspace, case = Workspace(exams), exams.cases[0]
        chief, third = workspace.add("chief-reader", ASSOCIATION), workspace.add("chief-reader", "CT-AIMH")
        guests = [Examiner(number) for number in range(11, 15)]

        def enroll():
            exams.doors.publish("west", [line for guest in guests for line in guest.events(case)])
            exams.wait_quiet()

        def amend(guest, *options):
            return exams.doors.run("exam", "reader", guest.key, *options, "--as", "ann")

        def is_waiting():
            wait_until("the paper to wait", lambda: exams.word(handle) == "unassignable")
            exams.wait_quiet()
            return exams.word(handle) == "unassignable"

        def asked(guest):
            exams.advance("2m")
            return exams.asked(1, among=[guest]) and not [later for later in guests[guests.index(guest) + 1:] if exams.links(later)]

        exams.add_portal("west", OTHER)
        enroll()
        exams.sit(case)
        handle = exams.sealed()
        assert is_waiting() and exams.asked(1) and not [guest for guest in guests if exams.links(guest)]
        assert "exam reader PERSON --agree" in exams.said("exam", "show", handle)
        sees(chief.get(f"/staff/{ASSOCIATION}/today"), "needs a reader")
        sees(chief.get(f"/staff/{ASSOCIATION}/papers/{handle}"), "Agree to a reader")

        # The chief reader finds a guest only by the whole address, and decides nothing but the agreement.
        assert guests[0].name not in chief.get(READERS).text + chief.post(READERS, find="Plainname").text
        page = chief.post(READERS, find=guests[0].address)
        sees(page, guests[0].name, "They get none of its papers")
        reader = page.path.split("?")[0].rsplit("/", 1)[1]
        assert chief.get(f"{READERS}/{reader}/details").status == 404
        owners = Owners(exams)
        third.association, third.role = "CT-AIMH", "chief-reader"
        for order in {"kind": "READER_ORDER_END"}, *({"kind": "READER_ORDER_AGREEMENT", "agreement": {"association": code, "agrees": True}}
                                                     for code in (ASSOCIATION, "network")):
            assert owners.send(third, "READER_ORDERED", f"intake/reader/{reader}", order, True).word == "denied", order
        owners.close()
        page = page.submit("Agree")
        assert asked(guests[0]) and guests[0].name in chief.get(READERS).text
        enroll()
        assert exams.word(handle) != "unassignable", "an enrollment that is sent again keeps the agreement"
        page.submit("Take this back")
        assert is_waiting()

        assert amend(guests[1], "--agree", "Nowhere") != 0 and amend(guests[1], "--agree", "CT-AIMH") == 0 and is_waiting()
        assert amend(guests[1], "--agree", ASSOCIATION) == 0 and asked(guests[1])
        assert amend(guests[1], "--disagree", ASSOCIATION) == 0 and is_waiting()
        wait_until("both on the list that a restore follows", lambda: [
            path for path in pathlib.Path(exams.state).rglob("erasures") if path.read_text().count(f"papers:{ASSOCIATION} ended") == 2])

        # A reader of all associations, as each was before 0.9, stays one when the enrollment is sent again.
        office = workspace.add("chief-reader", "network")
        page = office.get("/staff/network/readers").follow(guests[2].name).submit("Agree for all associations")
        assert asked(guests[2])
        enroll()
        assert exams.word(handle) != "unassignable"
        page.submit("Keep to their portal's associations")
        assert is_waiting()

        # The papers follow the portal's associations, except where someone has said no.
        assert amend(guests[2], "--active", "no") == 0
        exams.doors.ctl("portals", "set", "west", "--associations", f"{OTHER},{ASSOCIATION}")
        exams.addresses()
        exams.wait_quiet()
        assert asked(guests[3])


if __name__ == "__main__":
    main()
