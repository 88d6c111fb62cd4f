#!/usr/bin/env python3
"""Made the files named *-844d1669* beside it.  It reads that commit's pages and test kit, so it runs there alone.
usage, in a built checkout of 844d1669: make_844d1669.py EMPTY-FOLDER PORT"""
import os
import runpy
import socket
import sys
import time
from typing import Any

sys.dont_write_bytecode = True
sys.path += ["deploy/demo", "tests/kit"]
import cast, mailbox_reader, office  # noqa: E401, E402
from facts import facts  # noqa: E402
from make import (FOLDER, PORT, ROBIN, STATE, doors, good, issued, pack, person, redis, rewrite_log, running, tell, typed,  # noqa: E402
                  visitor, wait, work_of_staff, write_expected)
from unpack import unpack  # noqa: E402

COMMIT, PORTAL = "844d1669", "demo-massaimh"
# The whole demo would make the state twice as large.
CAST = {"MassAIMH-0100", "MassAIMH-0102", "MassAIMH-0110", "MassAIMH-0112", "MassAIMH-0115", "VAIMH-0400"}


def part_of_the_demo() -> None:
    applications = [each for each in cast.applications() if each.id in CAST]
    play = runpy.run_path("deploy/demo/play")
    for portal, association in sorted({(each.portal, each.association) for each in applications}):
        doors.add_portal(portal, association)
    play["publish_opening"](doors, applications)
    play["answer_mails"](doors, applications, set())
    wait(doors.is_quiet)
    play["publish_endings"](doors, applications)
    play["leave_one_exam"](doors, applications, *play["score_exams"](doors, applications))
    play["open_office"](doors)


def work_of_portals() -> None:
    """From this format on, a standing stores what an Undo would put back."""
    tell(PORTAL, "standing.sanction.reported", "person/p-0102", association="MassAIMH", reportedOn=cast.day(0))
    tell("demo-vaimh", "standing.leave.started", "person/p-0400", association="VAIMH", fromOn=cast.day(0), untilOn=cast.day(-300))
    portal, subject = office.PORTAL, "person/more-time"
    person(portal, "more-time", "Mora Thyme", "mora@home.example")
    tell(portal, "standing.imported", subject, association="Example", category="FA", ageLine="IMH", endorsedOn="2020-06-15",
         renewedUntilOn=str(office.renewal_due(cast.TODAY)), importId="kept")
    tell(portal, "standing.import.released", subject, association="Example", importId="kept")
    for days in 80, 100:
        wait(doors.is_quiet)
        tell(portal, "standing.extended", subject, association="Example", untilOn=cast.day(-days), reason="A long illness", decidedBy="robin")
    issued["extensions"] = [cast.day(-80), cast.day(-100)]


def waiting_letters() -> None:
    """Each failed attempt makes the next wait longer, so the letters still wait when the facts are read."""
    file = cast.Application(160, cast.PLACES[0], "plain")
    doors.publish(file.portal, file.opening())
    issued["waiting letters"] = {"application": file.id, "raters": {each.id: each.email for each in file.raters}}
    for _ in range(6):
        wait(doors.is_quiet)
        doors.ctl("clock", "advance", "1h")


def held_decision() -> None:
    robin = visitor(3)
    robin.request("POST", doors.ctl("staff", "link", ROBIN)["link"])
    file = "/staff/Example/applications/Example-0902"
    check = robin.get(file + "/decision").submit("Continue", decision="approve", reason="Both reviewers agree.", read="yes")
    good(check.submit("Record it"))
    typed[file] = ["Quinn Placeholder", "Both reviewers agree."]


def store() -> int:
    """The relay's port is taken, and nothing listens on it."""
    with socket.socket() as relay:
        relay.bind(("127.0.0.1", PORT + 9))
        os.environ.update(ENDORSE_SMTP_URL=f"smtp://127.0.0.1:{PORT + 9}/endorse.test", ENDORSE_MAIL_FROM="no-reply@endorse.test")
        with running(STATE):
            for work in waiting_letters, held_decision:
                work()
                wait(doors.is_quiet)
            redis("CONFIG", "SET", "rdbcompression", "no")  # xz does better
            rewrite_log()
            offset = int(doors.ctl("clock", "show")["offset_ms"])
        del os.environ["ENDORSE_SMTP_URL"], os.environ["ENDORSE_MAIL_FROM"]
    pack(COMMIT)
    return int(time.time() * 1000) + offset


def record(stored_ms: int) -> None:
    """`letters` has the recipient of each letter that leaves in the next three hours."""
    expected: dict[str, Any] = {"stored_ms": stored_ms, "public_url": doors.http, "issued": issued, "typed": typed}
    again = unpack(COMMIT, FOLDER / "again/state", stored_ms)
    before = len(mailbox_reader.letters(again))
    with running(again):
        doors.state = str(again)
        expected["facts"] = facts(again, PORT)
        doors.ctl("clock", "advance", "3h")
        wait(doors.is_quiet)
    expected["letters"] = sorted(letter.to for letter in mailbox_reader.letters(again)[before:])
    write_expected(COMMIT, expected)


if __name__ == "__main__":
    os.environ["USER"] = "pat"
    (STATE / "own/policy").mkdir(parents=True)
    with running(STATE):
        for step in part_of_the_demo, work_of_staff, work_of_portals:
            step()
            wait(doors.is_quiet)
    record(store())
