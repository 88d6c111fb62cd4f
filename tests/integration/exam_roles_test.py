#!/usr/bin/python3
"""Who may work on exams: no account is on both sides of the blind, the office's roles reach nothing else, and a testing
vendor sends a sitting's events and no more.  An applicant appeals its result on her own page."""
import datetime
import time
import types
import uuid

from applicant import Applicant
from apply_golden_test import waive_all_and_approve
from exam_installation import ASSOCIATION, FORM, PLAIN, PORTAL, ExamInstallation
from own_pages import switch_on_own_pages
from owners import Owners
from portals import HttpPortal, cloud_event, registration
from renewal_office import sees
from system import wait_until
from workspace import Workspace

import mailbox_reader
import reader


def invite(inviter, place, email, role):
    return inviter.post(f"/staff/{place}/staff/invite", name="Kai Template", email=email, role=role, reason="For the exam")


def check_sides(exams):
    workspace = Workspace(exams)
    robin, sam = workspace.add("coordinator", ASSOCIATION), workspace.add("operations")
    registrar, chief = workspace.add("registrar", ASSOCIATION), workspace.add("chief-reader", ASSOCIATION)
    for inviter, place, member, role in ((robin, ASSOCIATION, registrar, "chief-reader"), (robin, ASSOCIATION, chief, "auditor"),
                                         (sam, "ops", chief, "registrar"), (sam, "ops", robin, "committee"),
                                         (chief, ASSOCIATION, registrar, "committee")):
        assert "must not learn who wrote" in invite(inviter, place, member.email, role).text, role
    assert invite(chief, ASSOCIATION, "kai@example.org", "registrar").status == 422
    assert "We are emailing" in invite(chief, ASSOCIATION, "kai@example.org", "committee").text
    assert "your own roles" in invite(robin, ASSOCIATION, robin.email, "auditor").text
    assert invite(robin, ASSOCIATION, robin.email, "registrar").follow("Sittings").status == 200
    assert "Exams of all associations" in invite(sam, "ops", "lee@example.org", "registrar").text
    assert "lee@example.org" in robin.get(f"/staff/{ASSOCIATION}/staff").text

    assert "is or was an exam reader" in invite(robin, ASSOCIATION, exams.readers[0].address.upper(), "registrar").text
    exams.enrol(exams.readers[0], active=False)
    assert "is or was an exam reader" in invite(sam, "ops", exams.readers[0].address, "registrar").text

    owners, file = Owners(exams), f"intake/application/{exams.cases[0].id}"
    for member, word in ((registrar, "denied"), (chief, "denied"), (robin, "ok")):
        member.association, member.role = ASSOCIATION, "coordinator"
        assert owners.send(member, "FILE_ASKED", file, {}, False).word == word
    for act in {"kind": "ACCOUNT_ACT_CHOOSE", "name": "Other Name"}, {"kind": "ACCOUNT_ACT_TIE", "person": exams.cases[0].person}:
        assert [owners.send(member, "ACCOUNT_ACT", f"intake/account/{member.account}", act, True).word
                for member in (chief, registrar)] == ["invalid", "ok"], act
    owners.close()

    robin.post(f"/staff/{ASSOCIATION}/staff/{registrar.account}/registrar", role="none", reason="Left")
    assert "They would get no papers" in chief.get(f"/staff/{ASSOCIATION}/readers/invite").submit(
        "Send the invitation", name="Kai Template", email=registrar.email, qualified="MHM_P").text
    assert "earlier role" in invite(robin, ASSOCIATION, registrar.email, "chief-reader").text
    assert workspace.add("chief-reader", "network", email=registrar.email).get("/staff/network/today").status == 200
    assert workspace.add("auditor").get("/staff/network/today").status == 404


def check_mistaken_reader(exams):
    """An invitation stays unanswered.  Each step of the clock lands at night, when no daily email is due."""
    workspace = Workspace(exams)
    chief = workspace.add("chief-reader", "network", email="cleo@office.example")
    chief.get("/staff/network/readers/invite").submit(
        "Send the invitation", name="Mo Mistake", email="mo@example.org", qualified="MHM_P")
    exams.wait_quiet()

    def subjects():
        return [letter.subject for letter in mailbox_reader.letters(exams.state) if "Your list at" in letter.text and chief.email in letter.to]

    hour = int(time.time() + exams.doors.ctl("clock", "show")["offset_ms"] / 1000) // 3600 % 24
    exams.advance(f"{9 * 24 + 2 - hour}h")
    wait_until("the missed email", lambda: subjects() == ["Something new waits for you"])
    exams.advance("6d")
    assert len(subjects()) == 1
    exams.advance("4d")
    wait_until("the reminder", lambda: "Exam work still waits for you" in subjects())

    sam = workspace.add("operations", email="sol@office.example")
    assert "end their reading" in invite(sam, "ops", "mo@example.org", "registrar").text
    chief.get("/staff/network/readers").follow("Mo Mistake").follow("End their reading").submit("End")
    assert "We are emailing" in invite(sam, "ops", "mo@example.org", "registrar").text


def check_vendor(exams):
    case = exams.cases[0]
    for portal, association in (("vendor", ASSOCIATION), ("elsewhere", "VAIMH")):
        exams.add_portal(portal, association)

    def send(portal, kind, **data):
        answer = HttpPortal(exams, portal).post(cloud_event(uuid.uuid4().hex, kind, f"application/{case.id}", **data)).json
        return answer.get("result") or answer["reason"]

    sitting = {"examId": "V-1", "sittingOn": datetime.date.today().isoformat()}
    assert send("vendor", "exam.scheduled", **sitting) == "refused"
    for portal in ("vendor", "elsewhere"):
        exams.doors.ctl("portals", "set", portal, "--vendor", "yes")
    assert send("elsewhere", "exam.scheduled", **sitting) == "examinee-unknown"
    assert [send("vendor", "exam.scheduled", **sitting) for _ in range(2)] == ["applied", "unchanged"]
    assert send("vendor", "exam.part.resulted", examId="V-1", part=1, correct=55, items=60) == "applied"
    assert send("vendor", "exam.essay.submitted", examId="V-1", form=FORM, language="en", answers=PLAIN) == "applied"
    assert send("vendor", "application.withdrawn", reason="mistake") == "exam-events-only"
    vendor, owner, score = HttpPortal(exams, "vendor"), HttpPortal(exams, PORTAL), f"/v1/sandbox/applications/{case.id}/score"
    assert vendor.post(registration("new", "A-1")).status == 403
    for path in (f"/v1/applications/{case.id}", f"/v1/people/{case.person}"):
        wait_until("the gateway's new card", lambda: (vendor.get(path).status, owner.get(path).status) == (404, 200))
    assert [portal.send(score, {"passed": True}).status for portal in (vendor, owner, owner)] == [422, 200, 422]
    wait_until("the result", lambda: exams.told("application.endorsed"))
    exams.wait_quiet()
    assert not exams.papers() and not exams.doors.ctl("exam", "redact", "list")
    assert {row["type"].split(".")[2] for row in exams.outcomes("vendor")} == {"event"}


def check_own_appeals(exams):
    """The vendor brings the essays of someone without a portal.  Her appeal buttons share a form with her message."""
    def letters(address, words=""):
        return [letter.text for letter in mailbox_reader.letters(exams.state) if letter.to == address and words in letter.text]

    with open(f"{exams.state}/rules/{ASSOCIATION}.conf", "a", encoding="utf-8") as rules:
        rules.write('edition "2026-02-02" {\n  decided_by = coordinator # assumed\n}\n')
    exams.doors.ctl("policy", "reload")
    robin, readers = switch_on_own_pages(Workspace(exams), ASSOCIATION), [exams.newcomer(), exams.newcomer()]
    house = types.SimpleNamespace(system=exams, letters=letters, pass_time=lambda: exams.advance("31m"))
    mia = Applicant(house, "mia@home.example").sign_in()
    mia.start("Mia Example", "MHM_P-IMH")
    waive_all_and_approve(house, robin, mia)
    today = time.strftime("%F", time.gmtime(time.time() + exams.doors.ctl("clock", "show")["offset_ms"] / 1000))
    for kind, data in (("exam.scheduled", {"sittingOn": today}), ("exam.part.resulted", {"part": 1, "correct": 55, "items": 60}),
                       ("exam.essay.submitted", {"form": FORM, "language": "en", "answers": PLAIN})):
        answer = HttpPortal(exams, "vendor").post(cloud_event(uuid.uuid4().hex, kind, f"application/{mia.id}", examId="V-2", **data))
        assert answer.json.get("result") == "applied", answer
    waiting, = wait_until("the paper", lambda: exams.doors.ctl("exam", "redact", "list"))
    exams.doors.ctl("exam", "redact", "check", waiting["handle"], "--as", "rob")
    for examiner in exams.asked(2, readers):
        desk = reader.sign_in(exams.fresh_link(examiner))
        desk.score(wait_until("a seat", desk.codes)[0], {f"trait{number}": 1 for number in range(1, 5)})

    def offered(button):
        exams.advance("2d")
        mia.sign_in(), robin.sign_in()
        return wait_until(button, lambda: button in (page := mia.get(mia.url + "/exam")).text and page)

    page = sees(offered("Have the sums checked").submit("Have the sums checked"), "We have your appeal", "asked for a check of the sums")
    assert "Waiting for the coordinator" not in page.text, "an empty box sends no message"
    page = sees(offered("Have new readers").submit("Have new readers", note="x" * 5000), "Have new readers", "x" * 5000, status=422)
    for _ in range(2):
        sent = sees(page.submit("Have new readers", note="I was ill."), "We have your appeal", "asked for new readers", "Waiting for the coordinator")
    assert "I was ill." in sent.text and not sent.fields("Send")["sitting"][0]
    sees(robin.get(mia.staff_url), "I was ill.", "appealed")


with ExamInstallation(readers=1) as installation:
    check_sides(installation)
    check_vendor(installation)
    check_mistaken_reader(installation)
    check_own_appeals(installation)
