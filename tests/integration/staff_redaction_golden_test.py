#!/usr/bin/python3
"""Who checks papers by default, the registrar's Redaction pages, and who is told of a paper that waits."""
import pathlib
import re

from exam_installation import ASSOCIATION, PLAIN, TELLING
from remedy import remedy
from system import wait_until
from golden_exams import GoldenExams

import reader

BASE = f"/staff/{ASSOCIATION}"


def waiting(exams):
    return {row["handle"] for row in exams.doors.ctl("exam", "redact", "list")}


def await_conditions(exams, *wanted):
    ours = {"only-doubts-checked", "desk-no-redactor"}
    exams.addresses()
    wait_until(f"the conditions {wanted}", lambda: exams.conditions() & ours == set(wanted))


def check_without_anyone(exams, coordinator):
    """A plain paper goes on, also with the association's own terms.  A doubtful one waits, and the coordinator is told."""
    exams.doors.ctl("operators", "revoke", "rob", "--reason", "Has left", "--as", "ann")
    policy = pathlib.Path(exams.state, "rules", f"{ASSOCIATION}.conf")
    policy.write_text(policy.read_text().replace("  shows_inactive", '  redaction_terms = "(Zelda) Quorrin"\n  shows_inactive'))
    exams.doors.ctl("policy", "reload")
    exams.sit(exams.cases[0], (PLAIN[0], "I think of Quorrin here, by the old lighthouse."))
    handle = exams.sealed()
    exams.sit(exams.cases[1], TELLING)
    wait_until("a doubt", lambda: waiting(exams))
    await_conditions(exams, "only-doubts-checked", "desk-no-redactor")
    page = coordinator.get(f"{BASE}/today").follow("needs someone to check it")
    assert page.follow("invite someone as a registrar").status == 200 and exams.cases[1].name not in page.text
    return handle


def check_report(exams, registrar):
    desk = reader.sign_in(exams.fresh_link(exams.readers[0]))
    code, = wait_until("a seat", desk.codes)
    desk.get(f"{desk.base}/seat/{code}")
    assert "lighthouse" in desk.press(code, "accept")
    desk.press(code, "question", prompt="vignette-2")
    page = registrar.awaits(f"{BASE}/redaction", "Reported by a reader").follow(exams.cases[0].name)
    assert "A reader reported" in page.text and code not in page.html
    assert "from now on" in page.submit("See what", words="old lighthouse").submit("Send to the readers").text
    wait_until("the new text", lambda: "by the [REMOVED]" in desk.get(f"{desk.base}/seat/{code}"))
    desk.press(code, "recuse", reason="other")


def check_without_a_chief(exams, seen, coordinator, registrar):
    """The first paper lacks a reader.  A chief reader of another office, or one who wrote it, is no help."""
    line = "Exam scoring needs a chief reader"
    seen.member("chief-reader", "VAIMH", name="Vera Far", email="vera@office.example")
    seen.member("chief-reader", ASSOCIATION, name="Wren Author", email="wren@office.example", person=exams.cases[0].person)
    for member in (registrar, coordinator):
        page = member.awaits(f"{BASE}/today", line).follow(line)
        assert "invite a chief reader" in page.text and not any(handle[:6] in page.html for handle in exams.papers())
    assert page.follow("invite a chief reader").status == 200
    seen.member("chief-reader", "network", name="Nat Wide", email="nat@office.example")
    assert line not in coordinator.get(f"{BASE}/today").text


def check_pages(exams, seen, registrar):
    handle, = waiting(exams)
    listed = registrar.get(f"{BASE}/today").follow("Check 1 exam paper")
    page = listed.follow(exams.cases[1].name)
    assert exams.cases[1].id in listed.text and exams.cases[1].id in page.text
    boxes = page.fields("See what")["remove"]
    stale = page.submit("See what", gathering="99", remove=[], do="release")
    assert stale.status == 422 and stale.fields("See what")["remove"] == boxes, stale
    assert page.submit("See what", words="nowhere").status == 422
    for words, fits in (("\n".join(["Fraiberg"] * 100), True), ("\n".join(["Fraiberg"] * 101), False),
                        ("no" + "where".rjust(7998), True), ("no" + "where".rjust(7999), False)):
        assert ("This list is too long" not in registrar.unseen.get(page.path).submit("See what", words=words).text) == fits, len(words)
    preview = page.submit("See what")
    assert "Fraiberg" in preview.text and not re.search("Portuguese|Fall River|Heron|Quill", preview.text), preview
    assert handle not in listed.html + page.html + page.path + preview.html

    writer = seen.member("registrar", ASSOCIATION, name="Other Name", person=exams.cases[1].person)
    for member, base in ((writer, BASE), (seen.member("registrar", "VAIMH"), "/staff/VAIMH"),
                         (seen.member("registrar", "network", name=exams.cases[1].name), "/staff/network")):
        path = page.path.replace(BASE, base)
        assert "No paper is waiting for you" in member.get(f"{base}/redaction").text
        assert member.get(path).status == member.post(path, do="release", gathering=1).status == 404
    assert "You cannot check it" in writer.get(f"{BASE}/today").follow("needs someone to check it").text
    assert "on its way" in preview.submit("Send to the readers").text
    wait_until("exam has it", lambda: handle in exams.papers())
    assert "checked already" in registrar.get(page.path).text


def check_waits(exams, seen, coordinator, held):
    """With a registrar a plain paper waits too, and no timer releases it."""
    exams.sit(exams.cases[2], PLAIN)
    handle, = wait_until("a plain paper waits", lambda: waiting(exams))
    assert "needs someone" not in coordinator.get(f"{BASE}/today").text
    exams.doors.ctl("exam", "hold", held, "--reason", "A concern", "--as", "ann")
    exams.advance("15d")
    wait_until("both conditions", lambda: {"paper-unchecked", "paper-on-hold"} <= exams.conditions())
    coordinator.sign_in()
    page = coordinator.get(f"{BASE}/today").follow("on hold")
    assert "has waited for a check" in page.text and exams.cases[0].name not in page.text and waiting(exams) == {handle}
    with remedy("paper-on-hold", exams), remedy("paper-unchecked", exams):
        exams.doors.ctl("exam", "resume", held, "--reason", "Settled", "--as", "ann")
        page = seen.member("registrar", "network").get("/staff/network/today").follow("Start checking")
        page.follow(exams.cases[2].name).submit("See what").submit("Send to the readers")
        exams.advance("1h")  # secret counts are taken by the hour
    assert "nothing to follow up" in coordinator.get(f"{BASE}/redaction/delays").text
    record = coordinator.get(f"{BASE}/record")
    assert record.status == 200 and record.text.count("Reggie Template Registrar") == 1, "only the sign-in is recorded"


def main():
    with GoldenExams("staff_redaction", mentors=3, readers=2, check="staffed") as exams:
        seen = exams.seen
        coordinator = seen.member("coordinator", ASSOCIATION)
        first = seen.play(check_without_anyone, exams, coordinator)
        with remedy("only-doubts-checked", exams), remedy("desk-no-redactor", exams):
            registrar = seen.member("registrar", ASSOCIATION, name="Reggie Template")
            await_conditions(exams)
        seen.play(check_report, exams, registrar)
        seen.play(check_without_a_chief, exams, seen, coordinator, registrar)
        seen.play(check_pages, exams, seen, registrar)
        seen.play(check_waits, exams, seen, coordinator, first)


if __name__ == "__main__":
    main()
