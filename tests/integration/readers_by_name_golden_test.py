#!/usr/bin/python3
"""A chief reader invites readers and looks after them, and readers set their own details."""
import pathlib
import types

from exam_installation import ASSOCIATION, Examiner
from story import wait_until
from golden_exams import GoldenExams
from workspace import Member

BASE = f"/staff/{ASSOCIATION}"


def save(exams, member, **fields):
    page = member.get("/details").submit("Save my details", **fields)
    assert "Your details are saved" in page.text, page
    exams.wait_quiet()


def seats(member):
    return member.unseen.get("/").html.count('href="/seat/')


def invite(chief, name, email, base=BASE):
    return chief.get(base + "/readers/invite").submit("Send the invitation", name=name, email=email, qualified="MHM_P")


def page_of(chief, reader):
    return chief.awaits(BASE + "/readers", reader.name).follow(reader.name)


def check_invitation(exams, chief, ann):
    assert "on your list has this address" in invite(chief, "Twice Over", exams.readers[0].address.upper()).text
    assert invite(chief, ann.name, "ann@bounce.example").status == 200
    page = chief.awaits(BASE + "/today", "email came back").follow("See who").follow(ann.name)
    older = page.follow("Correct")
    page.follow("Correct").submit("Save", email=ann.address)
    assert f"was changed to “{ann.address}”" in older.submit("Save", email="ann@older.example").text
    chief.awaits(page.path, "Invitation created.")
    desk = exams.at_desk(ann)
    for wrong in ({"people": "Dr. Quill"}, {"capacity": "many"}, {"from1": "2041-02-02", "until1": "2041-02-01"}):
        refused = desk.get("/details").submit("Save my details", workplaces="Kept Clinic", **wrong)
        assert refused.status == 422 and "Kept Clinic" in refused.text, refused
    return desk


def check_names_tell_nothing(exams, chief, ann, anns):
    """Ann knows the writer from the start, and Bo says so later.  The chief reader reads too."""
    writer, bo, own = exams.cases[0].name, Examiner(12), Examiner(13)
    own.address = chief.email
    for reader in (bo, own):
        invite(chief, reader.name, reader.address)
    bos, owns = exams.at_desk(bo), exams.at_desk(own)
    save(exams, owns)
    save(exams, anns, people=f"Zenobia Quillwort\r\n{writer.split()[-1].upper()}, Dr. {writer.split()[0]} Q.")
    assert "Zenobia Quillwort" in anns.get("/details").text and "Quillwort" not in page_of(chief, ann).html
    exams.sit(exams.cases[0])
    handle = exams.sealed()
    wait_until("no second reader", lambda: exams.word(handle) == "unassignable")
    older = anns.get("/details")
    save(exams, anns, people="Zenobia Quillwort")
    older.submit("Save my details", workplaces="Kept Clinic")
    assert anns.get("/details").fields("Save my details")["people"] == ["Zenobia Quillwort"]
    assert (seats(anns), seats(bos), seats(owns)) == (0, 0, 0)
    save(exams, bos)
    wait_until("an offer", lambda: seats(bos))
    save(exams, bos, people=writer)
    page = page_of(chief, bo)
    assert "practice" not in (page.text + bos.unseen.get("/").text).lower(), "calibration is off"
    assert seats(bos) == 1 and "1 of 10 in 30 days" in page.text, page
    assert "cannot be changed" in page.follow("Correct").submit("Save", name=writer).text
    page.submit("Pause")
    wait_until("the offer is taken back", lambda: not seats(bos))
    for file in pathlib.Path(exams.state).rglob("*.aof"):
        assert b"Quillwort" not in file.read_bytes() and ann.address.encode() not in file.read_bytes(), file


def check_portal(exams, chief):
    reader = exams.readers[0]
    stale = page_of(chief, reader).follow("Change details")
    desk = exams.at_desk(reader)
    save(exams, desk, capacity="3", from1="2131-02-01", until1="2131-02-03", **{"sure-from1": "2131-02-01", "sure-until1": "2131-02-03"})
    assert "were changed after you opened" in stale.submit("Save").text
    page_of(chief, reader).submit("Pause")
    desk.get("/details")
    exams.enrol(reader, languages=["es"])
    page = page_of(chief, reader)
    assert all(words in page.text for words in ("Paused.", "of 3 in", "February 3, 2131", "Spanish")), page
    page.submit("Resume").submit("Let the portal")
    exams.enrol(reader)
    assert "Reading." in chief.awaits(page.path, "of 9 in").text


def check_too_few(other):
    """The network has one reader, who cannot score a paper alone."""
    assert "no readers yet" in other.get("/staff/VAIMH/readers").text
    assert "Invite at least three" in other.unseen.get("/staff/VAIMH/today").text


def check_others(seen, chief, other, ann):
    path = page_of(chief, ann).path
    network = seen.member("chief-reader", "network")
    page = other.get("/staff/VAIMH/readers")
    assert "readers score your papers" in page.text and "no readers yet" not in page.text, page
    assert "Invite at least three" not in other.unseen.get("/staff/VAIMH/today").text
    assert other.post(path.replace(ASSOCIATION, "VAIMH"), do="end").status == 404
    assert "already works" in invite(other, ann.name, ann.address, "/staff/VAIMH").text
    page = network.get("/staff/network/readers").submit("Search", find=ann.address).found(ann.name)
    assert "of 4 in" in page.follow("Change details").submit("Save", capacity="4").text
    for typed in f"Prof. {ann.name}, IMH-E®", ann.name.replace(" ", " Louise "), f"{ann.name} <ann@work.example>":
        assert ann.address in network.unseen.get("/staff/network/readers").submit("Search", find=typed).text, typed
    coordinator = seen.member("coordinator", ASSOCIATION).unseen
    assert "No one matches" in coordinator.get(BASE + "/people").submit("Search", find=ann.address).text
    assert ann.name not in coordinator.get(BASE + "/record").text


def check_double_and_erasure(exams, chief, ann, anns):
    page, twin = page_of(chief, ann), Examiner(14)
    twin.address = ann.address
    canary = Examiner(15)
    canary.key = "canary-15"
    exams.enrol(canary, active=False)
    exams.enrol(twin)
    assert canary.name not in chief.get(BASE + "/readers").text
    chief.awaits(page_of(chief, twin).path, "Entered twice.")
    chief.get(BASE + "/today")
    page.follow("End their reading").submit("End").follow("Erase").submit("Erase for good")
    chief.awaits(page_of(chief, twin).path, "Reading.")
    exams.wait_quiet()
    assert chief.get(page.path).status == 404 and anns.get("/details").status == 403


def check_asked_again(exams, chief):
    """Both readers let their offers expire, and there is no one else."""
    wait_until("two offers", lambda: chief.unseen.get(BASE + "/readers").text.count("without a result: 1") == 2)

    def offers():
        return sum(row["seats"] for row in exams.doors.ctl("exam", "workload"))

    invite(chief.unseen, "Sid Silent", "sid@readers.example")
    before = offers()
    exams.advance("4d")
    chief.sign_in()
    assert "Late" not in chief.awaits(BASE + "/papers", "which ends").text
    exams.advance("3d")
    wait_until("two new offers", lambda: offers() == before + 2)
    exams.advance("1d")
    chief.sign_in()
    today = chief.awaits(BASE + "/today", "no answer after a week")
    assert today.text.count("let an offer end without opening it") >= 2, today
    assert "We go on offering it" in chief.unseen.get(f"{BASE}/papers/{next(iter(exams.papers()))}").text
    chief.get(BASE + "/readers?status=silent").follow("Sid Silent")


def check_forms(exams, chief):
    form = chief.get(BASE + "/readers/invite")
    form.submit("Send the invitation", name="", email="nowhere")
    terms = {"name": "Dee Sample", "email": "dee@readers.example", "qualified": ["MHS", "MHM_C"], "through-MHM_C": "2035-03-05"}
    form.submit("Send the invitation", **terms, **{"through-MHS": "soon"}, capacity="1001", other="?")
    page = form.submit("Send the invitation", **terms, language=["en", "es"], other="pt").follow("Dee Sample")
    chief.post(page.path, do="write")
    desk = exams.at_desk(types.SimpleNamespace(key="dee", address=terms["email"], used=set()))
    for lines, fits in ((["x" * 2000], True), (["x" * 2001], False), (["Clinic"] * 12, True), (["Clinic"] * 13, False)):
        refused = desk.unseen.get("/details").submit("Save my details", workplaces="\n".join(lines), capacity="many")
        assert ("It holds 12 short lines" not in refused.text) == fits, refused
    save(exams, desk, from1="2035-03-05", until1="2035-03-05", workplaces="Kept Clinic\r\nOther Clinic")
    for last_day in ("2035-03-05", "2035-03-04"):
        page.follow("Change details").submit("Save", qualified="MHM_C", **{"through-MHM_C": last_day})
    for path in ("today", "readers?status=unqualified", "readers?status=paused", "readers/nobody"):
        chief.get(f"{BASE}/{path}")
    chief.get(page_of(chief, exams.readers[0]).path + "/address")


def check_limit(exams):
    member = Member(types.SimpleNamespace(port=exams.port + 1))
    form = member.get("/").fields("Send me") | {"email": "no-one@home.example"}
    stale = member.send("/link", {"email": form["email"]})
    assert stale.status == 403 and "out of date" in stale.text and form["email"] in stale.html, stale
    wait_until("a limit", lambda: member.send("/link", form, headers={"X-Forwarded-For": "192.0.2.1"}).status == 429, pause=0)
    assert member.send("/link", form, headers={"X-Forwarded-For": "192.0.2.2"}).status == 200


def main():
    with GoldenExams("readers_by_name", readers=1, settings='trusted_proxies = "127.0.0.1"\n') as exams:
        seen, ann = exams.seen, Examiner(11)
        chief = seen.member("chief-reader", ASSOCIATION, email="chief@office.example")
        other = seen.member("chief-reader", "VAIMH")
        seen.play(check_too_few, other)
        anns = seen.play(check_invitation, exams, chief, ann)
        seen.play(check_names_tell_nothing, exams, chief, ann, anns)
        seen.play(check_portal, exams, chief)
        seen.play(check_others, seen, chief, other, ann)
        seen.play(check_double_and_erasure, exams, chief, ann, anns)
        seen.play(check_forms, exams, chief)
        check_limit(exams)
        seen.play(check_asked_again, exams, chief)


if __name__ == "__main__":
    main()
