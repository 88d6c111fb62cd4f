#!/usr/bin/python3
"""Who checks which papers, and who cannot: the policy, the redactor's pages, and the reader's first page, by plain HTTP on all programs."""
import os
import re
import urllib.error
import urllib.parse

from exam_installation import ASSOCIATION, PLAIN, TELLING, Examiner, ExamInstallation
from system import ROOT, wait_until

import reader

from admin.canary import watch

IDENTITY = "Portuguese|Fall River|Heron|Quill"


def fetch(desk, path, **fields):
    """With fields it posts, with the hidden ones of the last page."""
    hidden = dict(re.findall(r'name="(csrf|form|gathering|text_version|sheet_version)" value="([^"]*)"', desk.page))
    data = urllib.parse.urlencode({**hidden, **fields}, doseq=True).encode() if fields else None
    try:
        answer = desk.opener.open(desk.base + path, data, timeout=120)
    except urllib.error.HTTPError as error:
        answer = error
    with answer:
        return answer.status, answer.read().decode()


def waiting(exams):
    return [row["handle"] for row in exams.doors.ctl("exam", "redact", "list")]


def set_policy(exams, check):
    with open(os.path.join(ROOT, "deploy", "policy", "network.conf"), encoding="utf-8") as file:
        text = file.read().replace("redaction_check = staffed", f"redaction_check = {check}")
    with open(os.path.join(exams.state, "rules", "network.conf"), "w", encoding="utf-8") as file:
        file.write(text)
    exams.doors.ctl("policy", "reload")


def opened(desk):
    code, = wait_until("an offer", lambda: re.findall(r'>(\w{13})</span><span class="words">Waiting', desk.get(desk.base)))
    assert "Fraiberg" not in desk.get(f"{desk.base}/seat/{code}/print") and "listen first" not in desk.page
    desk.press(code, "accept")
    return code


def check_never(exams):
    set_policy(exams, "never")
    exams.sit(exams.cases[0], TELLING)
    desk = reader.sign_in(exams.fresh_link(exams.readers[0]))
    code = opened(desk)
    assert "listen first" in desk.page and not re.search(IDENTITY, desk.page) and not waiting(exams)
    return desk, code


def check_marks(desk, code, redactor):
    """They are bounded, and outlast a pause, in which the page does not have them."""
    path = f"/seat/{code}"
    assert fetch(desk, path, do="autosave", **{"passage:2": "Kept <b>", "mark:2": "1,3-9"})[0] == 204
    for wrong in ({"passage:0": "x"}, {"passage:151": "x"}, {"mark:1": "words"}, {"passage:1": "x" * 1001},
                  {f"passage:{number}": "x" * 1000 for number in range(1, 22)}):
        assert fetch(desk, path, do="autosave", **wrong)[0] == 422, list(wrong)
    desk.press(code, "question", prompt="vignette-1")
    assert "listen first" not in fetch(desk, path + "/print")[1]
    assert fetch(desk, path, do="autosave", remarks="Meanwhile")[0] == 204
    wait_until("the report", lambda: "Reported by a reader" in redactor.get(redactor.base))
    redactor.check_papers()
    wait_until("the text is back", lambda: "Kept &lt;b&gt;" in desk.get(desk.base + path))
    assert "You have stepped back" in desk.press(code, "recuse"), "yes, at the first page"


def check_guards(exams, redactor, desk, path):
    assert re.search(IDENTITY, redactor.get(redactor.base + path)), "the control"
    stranger = reader.Desk()
    stranger.base = exams.desk
    stranger.get(exams.desk)
    for who, status in ((stranger, 403), (desk, 404)):
        for fields in ({}, {"do": "release"}):
            assert fetch(who, path, **fields) == (status, fetch(who, "/check/none", **fields)[1])
    cookie = next(each for handler in desk.opener.handlers for each in getattr(handler, "cookiejar", ()) if each.name == "endorse-desk")
    own, cookie.value = cookie.value, cookie.value.replace(".", "~99999~" + "0" * 24 + ".")
    assert fetch(desk, path)[0] == fetch(desk, "/")[0] == 403, "a reader made up a pass"
    cookie.value = own
    for fields, status, words in (({"csrf": "x"}, 403, "sign in again"), ({"gathering": 99}, 422, "were updated"),
                                  ({"words": "light("}, 422, "We cannot find"), ({"words": "I\n" * 101}, 422, "too long"),
                                  ({"words": "the\n" * 99}, 422, "at most 400")):
        answer = fetch(redactor, path, do="release", **fields)
        assert answer[0] == status and words in answer[1], (fields, answer)
    assert fetch(stranger, "/link", email="no address")[0] == 422
    assert fetch(stranger, "/link", email="no-one@home.example") == fetch(stranger, "/link", email=exams.readers[1].address)
    wait_until("a limit", lambda: fetch(stranger, "/link", email="no-one@home.example")[0] == 429, pause=0)


def check_canary_redactor(exams, handle):
    run, name = exams.doors.run, "canary-redactor"
    assert run("operators", "add", name, "--role", "coordinator", "--first") != 0
    assert run("operators", "add", name, "--role", "redactor", "--first") == 0
    for command in (("redact", "show", handle), ("redact", "check", handle)):
        assert run("exam", *command, "--as", name) != 0, command
    unblind = ("exam", "unblind", "request", handle, "--reason", "A question", "--as")
    assert run(*unblind, name) != 0 and run(*unblind, "ann") == 0


def check_doubts(exams, redactor, desk):
    """With a profile, what it does not name is a doubt."""
    set_policy(exams, "doubts")
    exams.give_profile(exams.cases[1])
    exams.sit(exams.cases[1], TELLING)
    handle, = wait_until("a doubt", lambda: waiting(exams))
    check_guards(exams, redactor, desk, f"/check/{handle}")
    check_canary_redactor(exams, handle)
    redactor.check_papers()
    opened(desk)
    assert "listen first" in desk.page and not re.search(IDENTITY, desk.page)
    assert fetch(redactor, f"/check/{handle}")[0] == 404, "a checked paper is still shown"
    redis = watch.Redis(exams.state)
    kept = b"".join(key + redis.value(key) for key in redis.keys() if key.startswith(b"{desk:")) + exams.log("desk.0").encode()
    assert b"check-" in kept and not re.search(rf"{IDENTITY}|{handle}|check-\w+~|readers\d".encode(), kept)


def check_plain_papers_wait(exams):
    exams.sit(exams.cases[2], PLAIN)
    wait_until("a writer without a profile is a doubt", lambda: waiting(exams))
    set_policy(exams, "always")
    exams.give_profile(exams.cases[3])
    exams.sit(exams.cases[3], PLAIN)
    wait_until("always", lambda: len(waiting(exams)) == 2)
    assert len(exams.papers()) == 2
    exams.doors.ctl("policy", "new", "Sampleland", "--policy", os.path.join(exams.state, "rules"))
    with open(os.path.join(exams.state, "rules", "Sampleland.conf"), encoding="utf-8") as file:
        assert "\n  redaction_check = always" in file.read()


def check_longest_paper(exams, redactor):
    """More proposals than there is room for; the redactor's own words take the rest."""
    known, before = set(waiting(exams)), exams.papers()
    exams.sit(exams.cases[4], [("We met Quill, " + "and so on " * 23 + "\n\n") * 110, ("We met Héron, " + "and so on " * 23 + "\n\n") * 110])
    handle, = wait_until("a long paper", lambda: set(waiting(exams)) - known)
    assert redactor.get(f"{redactor.base}/check/{handle}").count('type="checkbox"') == 200
    choice = {"words": "HÉRON", "remove": list(range(200))}
    status, page = fetch(redactor, f"/check/{handle}", do="preview", **choice)
    assert status == 200 and page.count("[REMOVED]") == 220
    assert fetch(redactor, f"/check/{handle}", do="release", **choice)[0] == 200
    exams.sealed(before)


def check_borrowed_form(exams, redactor):
    """The canary's form does not make a real applicant's paper the canary's."""
    known = set(waiting(exams))
    exams.sit(exams.cases[5], TELLING, form="canary-1", language="qaa")
    handle, = wait_until("a paper on the canary's form", lambda: set(waiting(exams)) - known)
    assert exams.doors.run("exam", "redact", "show", handle, "--as", "canary-redactor") != 0
    assert handle in redactor.get(redactor.base)


def check_new_address(exams):
    """Whoever can change a redactor's address must not become one."""
    person = exams.redactor(Examiner(91))
    desk, path = reader.sign_in(exams.links(person)[0]), f"/check/{waiting(exams)[0]}"
    assert fetch(desk, path)[0] == 200
    exams.publish(*exams.cases[1].person_events(person.key, person.name, "someone-else@home.example"))
    exams.wait_quiet()
    status, page = fetch(desk, path)
    assert status == 403 and "ask your exam coordinator to confirm" in page
    assert exams.addresses() == {person.key: "someone-else@home.example"} and access(exams, person) == "unconfirmed"
    wait_until("the wait in the status", lambda: "desk-address-waits" in exams.conditions())
    confirm = ("exam", "reader", person.key, "--confirm-address", "--as")
    assert exams.doors.run(*confirm, person.key) != 0 and exams.doors.run(*confirm, "rob") != 0
    person.address = "someone-else@home.example"
    for step in ("a new address", "a join"):
        assert exams.doors.run(*confirm, "ann") == 0 and not exams.addresses(), step
        assert fetch(desk, path)[0] == 403, "a sign-in from before the confirmation came back to life"
        desk = reader.sign_in(exams.fresh_link(person))
        assert fetch(desk, path)[0] == 200, step
        if step == "a new address":
            person.address = "joined@home.example"
            exams.publish(*exams.cases[1].person_events("joined", person.name, person.address),
                          exams.cases[1].event("person.joined", {"otherPersonId": person.key, "reason": "Twice"}, "person/joined"))
            wait_until("the join", lambda: exams.addresses() == {"joined": person.address})
    assert "nothing to confirm" in exams.said(*confirm, "ann")
    return person, desk


def access(exams, person):
    return next(row.get("access") for row in exams.doors.ctl("operators", "list") if row["id"] == person.key)


def check_last_redactor(exams, person, desk):
    used, path = exams.links(person)[0], f"/check/{waiting(exams)[0]}"
    assert fetch(desk, path)[0] == 200 and "Papers to check" in fetch(desk, "/")[1]
    exams.doors.ctl("operators", "revoke", "rob", "--reason", "Left", "--as", "ann")
    assert access(exams, person) == "ok" and "desk-no-redactor" not in exams.conditions()
    exams.publish(exams.cases[1].event("membership.verified", {"association": ASSOCIATION, "untilOn": "2099-12-31"}, "person/joined"))
    exams.wait_quiet()
    said = exams.said("people", "erase", "joined", "--association", ASSOCIATION, "--yes", "--reason", "Asked")
    assert f"is the redactor {person.key}" in said, said
    exams.advance("31m")
    # Intake refuses the session at once, and ends it at its next look. From then on, "/" is the page to sign in.
    assert access(exams, person) == "erased" and fetch(desk, path)[0] == 403
    assert "Papers to check" not in fetch(desk, "/")[1]
    wait_until("the lack in the status", lambda: "desk-no-redactor" in exams.conditions())
    wait_until("the session's end", lambda: fetch(desk, "/")[0] == 200)
    assert fetch(desk, path)[0] == 403 and "Papers to check" not in fetch(desk, "/")[1]
    reader.ask_again(used)
    exams.wait_quiet()
    assert not exams.redis("KEYS", "*watch:desk-mails-failed"), "a letter to someone erased"


def main():
    exams = ExamInstallation(mentors=6, readers=2, profiles=False)
    with exams:
        person = exams.redactor(Examiner(90))
        redactor = reader.sign_in(exams.links(person)[0])
        desk, code = check_never(exams)
        check_marks(desk, code, redactor)
        check_doubts(exams, redactor, desk)
        check_plain_papers_wait(exams)
        check_longest_paper(exams, redactor)
        moved = check_new_address(exams)
        check_borrowed_form(exams, redactor)
        assert [letter.subject for letter in exams.mails(person)] == ["You can now check exam papers", "Please check an exam paper"]
        exams.doors.ctl("operators", "revoke", person.key, "--reason", "Left", "--as", "ann")
        assert fetch(redactor, f"/check/{waiting(exams)[0]}")[0] == 403
        check_last_redactor(exams, *moved)
    print("desk_check_test: ok")


if __name__ == "__main__":
    main()
