#!/usr/bin/python3
"""A chief reader invites readers and looks after them, and readers set their own details.  Intake SPEC 12.4 and 12.5."""
import pathlib
import types

from exam_installation import ASSOCIATION, ExamInstallation, Examiner
from story import wait_until
from workspace import Member, Workspace

BASE = f"/staff/{ASSOCIATION}"


def visitor(exams):
    return Member(types.SimpleNamespace(port=exams.port + 1))


def at_desk(exams, reader):
    member = visitor(exams)
    member.sign_in(exams.fresh_link(reader))
    return member


def save(exams, member, **fields):
    page = member.get("/details").submit("Save my details", **fields)
    assert "Your details are saved" in page.text, page
    exams.wait_quiet()


def seats(member):
    return member.get("/").html.count('href="/seat/')


def shows(member, path, words):
    wait_until(f"{words!r} at {path}", lambda: words in member.get(path).text)
    return member.get(path)


def invite(chief, name, email, base=BASE):
    return chief.get(base + "/readers/invite").submit("Send the invitation", name=name, email=email, qualified="MHM_P")


def page_of(chief, reader):
    return shows(chief, BASE + "/readers", reader.name).follow(reader.name)


def check_invitation(exams, chief, ann):
    assert "on your list has this address" in invite(chief, "Twice Over", exams.readers[0].address.upper()).text
    assert invite(chief, ann.name, "ann@bounce.example").status == 200
    page = shows(chief, BASE + "/today", "email came back").follow("See who").follow(ann.name)
    page.follow("Correct").submit("Save", email=ann.address)
    shows(chief, page.path, "Invitation created.")
    desk = at_desk(exams, ann)
    for wrong in ({"people": "Dr. Quill"}, {"capacity": "many"}, {"from1": "2031-02-02", "until1": "2031-02-01"}):
        refused = desk.get("/details").submit("Save my details", workplaces="Kept Clinic", **wrong)
        assert refused.status == 422 and "Kept Clinic" in refused.text, refused
    return desk


def check_names_tell_nothing(exams, chief, ann, anns):
    """Ann knows the writer from the start, and Bo says so later.  The chief reader reads too."""
    writer, bo, own = exams.cases[0].name, Examiner(12), Examiner(13)
    own.address = chief.email
    for reader in (bo, own):
        invite(chief, reader.name, reader.address)
    bos, owns = at_desk(exams, bo), at_desk(exams, own)
    save(exams, owns)
    save(exams, anns, people=f"Zenobia Quillwort\r\n{writer.split()[-1].upper()}, Dr. {writer.split()[0]} Q.")
    assert "Zenobia Quillwort" in anns.get("/details").text and "Quillwort" not in page_of(chief, ann).html
    exams.sit(exams.cases[0])
    handle = exams.sealed()
    wait_until("no second reader", lambda: exams.word(handle) == "unassignable")
    save(exams, anns, people="Zenobia Quillwort")
    assert (seats(anns), seats(bos), seats(owns)) == (0, 0, 0)
    save(exams, bos)
    wait_until("an offer", lambda: seats(bos))
    save(exams, bos, people=writer)
    page = page_of(chief, bo)
    assert seats(bos) == 1 and "1 of 10 in 30 days" in page.text, page
    assert "cannot be changed" in page.follow("Correct").submit("Save", name=writer).text
    page.submit("Pause")
    wait_until("the offer is taken back", lambda: not seats(bos))
    for file in pathlib.Path(exams.state).rglob("*.aof"):
        assert b"Quillwort" not in file.read_bytes() and ann.address.encode() not in file.read_bytes(), file


def check_portal(exams, chief):
    reader = exams.readers[0]
    stale = page_of(chief, reader).follow("Change details")
    save(exams, at_desk(exams, reader), capacity="3", from1="2131-02-01", until1="2131-02-03")
    assert "were changed after you opened" in stale.submit("Save").text
    page_of(chief, reader).submit("Pause")
    exams.enrol(reader, languages=["es"])
    page = page_of(chief, reader)
    assert all(words in page.text for words in ("Paused.", "of 3 in", "February 3, 2131", "Spanish")), page
    page.submit("Resume").submit("Let the portal")
    exams.enrol(reader)
    assert "Reading." in shows(chief, page.path, "of 9 in").text


def check_others(workspace, chief, ann):
    path = page_of(chief, ann).path
    other, network = workspace.add("chief-reader", "VAIMH"), workspace.add("chief-reader", "network")
    assert "no readers yet" in other.get("/staff/VAIMH/readers").text
    assert other.post(path.replace(ASSOCIATION, "VAIMH"), do="end").status == 404
    assert "already works" in invite(other, ann.name, ann.address, "/staff/VAIMH").text
    page = network.get("/staff/network/readers").submit("Search", find=ann.address).follow(ann.name)
    assert "of 4 in" in page.follow("Change details").submit("Save", capacity="4").text
    coordinator = workspace.add("coordinator", ASSOCIATION)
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
    shows(chief, page_of(chief, twin).path, "Entered twice.")
    page.follow("End their reading").submit("End").follow("Erase").submit("Erase for good")
    shows(chief, page_of(chief, twin).path, "Reading.")
    exams.wait_quiet()
    assert chief.get(page.path).status == 404 and anns.get("/details").status == 403


def check_asked_again(exams, chief):
    """Both readers let their offers expire, and there is no one else."""
    wait_until("two offers", lambda: chief.get(BASE + "/readers").text.count("without a result: 1") == 2)

    def offers():
        return sum(row["seats"] for row in exams.doors.ctl("exam", "workload"))

    before = offers()
    exams.advance("4d")
    chief.sign_in()
    assert "Late" not in shows(chief, BASE + "/papers", "which ends").text
    exams.advance("3d")
    wait_until("two new offers", lambda: offers() == before + 2)


def check_limit(exams):
    member = visitor(exams)
    form = member.get("/").fields("Send me") | {"email": "no-one@home.example"}
    wait_until("a limit", lambda: member.send("/link", form, headers={"X-Forwarded-For": "192.0.2.1"}).status == 429, pause=0)
    assert member.send("/link", form, headers={"X-Forwarded-For": "192.0.2.2"}).status == 200


def main():
    with ExamInstallation(readers=1, settings='trusted_proxies = "127.0.0.1"\n') as exams:
        workspace, ann = Workspace(exams), Examiner(11)
        chief = workspace.add("chief-reader", ASSOCIATION, email="chief@office.example")
        anns = check_invitation(exams, chief, ann)
        check_names_tell_nothing(exams, chief, ann, anns)
        check_portal(exams, chief)
        check_others(workspace, chief, ann)
        check_double_and_erasure(exams, chief, ann, anns)
        check_limit(exams)
        check_asked_again(exams, chief)
    print("readers_by_name_test: ok")


if __name__ == "__main__":
    main()
