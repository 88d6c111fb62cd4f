#!/usr/bin/python3
"""Pages and commands that promise an email say when it will be late."""
import contextlib
import os
import pathlib
import shutil
import signal
import subprocess
import tempfile
import types

from applicant import Applicant
from own_pages import switch_on_own_pages
from portals import HttpPortal, cloud_event, fetch, registration
from relay import Relay
from renewal_office import ASSOCIATION, HEADINGS, Office, as_csv, email_of, sees
from system import ROOT, System, wait_until
from workspace import Member

KNOWN, UNKNOWN = email_of("Ada Sample"), "nobody@home.example"
LIMIT, TROUBLE = "reached our limit for sending emails", "a problem on our side"


def visitor(office, offset=0):
    return Member(types.SimpleNamespace(port=office.system.port + offset))


def said(office, *words):
    command = [office.system.doors.endorsectl, "--state", office.system.state, *words]
    return subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True).stdout


def renew(office, email, language="en"):
    return visitor(office).send("/renew", {"association": ASSOCIATION, "email": email}).member.get(f"/renew?done=link&lang={language}")


def apply(office, email):
    return visitor(office).send(f"/my/{ASSOCIATION}/sign-in", {"email": email})


def staff_answers(office):
    return [visitor(office, 3).send("/staff", {"email": UNKNOWN}), visitor(office, 1).get("/").submit("Send me a new link", email=UNKNOWN)]


def answers(office):
    first = wait_until("the registry", lambda: fetch(f"{office.system.http}/v1/registry/{ASSOCIATION}").json.get("entries"))[0]
    entry = f"/registry/{ASSOCIATION}/entry/{first['credential'][-32:]}"
    return [renew(office, UNKNOWN), apply(office, UNKNOWN), visitor(office).send(entry + "/follow", {"email": UNKNOWN}),
            visitor(office).send(entry + "/listing", {}), *staff_answers(office)]


def expired_rating_link(office):
    office.system.add_portal("office", ASSOCIATION)
    registered = registration("e2", "A-1", association=ASSOCIATION)
    registered["data"]["registeredOn"] = f"{office.year}-10-09"
    for event in (cloud_event("e0", "person.name.changed", "person/P-1", displayName="Noor Example"),
                  cloud_event("e1", "person.address.changed", "person/rater", email=email_of("Rae Sample")), registered,
                  cloud_event("e3", "application.rater.named", "application/A-1", raterId="rater", role="RATER_TEACHER")):
        assert (told := HttpPortal(office.system, "office").post(event).json)["result"] in ("applied", "pending"), told
        office.system.wait_quiet()
    link = wait_until("the request", lambda: office.letters("Rae Sample", ""))[0].find("rate")
    office.advance("62d")
    return link


def applicant_with_rater(office):
    def letters(_address, words):
        return [letter.text for letter in office.letters("Ivy Sample", "") if words in letter.text]
    ivy = Applicant(types.SimpleNamespace(system=office.system, letters=letters), email_of("Ivy Sample"), ASSOCIATION).sign_in()
    ivy.start("Ivy Sample", "FS-IMH")
    sees(ivy.name_rater("Remy Sample", email_of("Remy Sample")), "Request created")
    return ivy


def promises(ivy):
    return [ivy.get(ivy.url + "/raters"), sees(ivy.post(ivy.url), "We will email you")]


def check_trouble(office, ivy):
    assert not any("delayed" in page.text for page in promises(ivy))
    neighbor = office.workspace.add("coordinator", "MassAIMH")  # None of the refused emails will be theirs.
    undelivered = sees(neighbor.get("/staff/MassAIMH/undelivered"), "No email is stuck").path
    assert not any("delayed" in sees(page).text or "limited" in page.text for page in answers(office))
    courier = office.system.running_pid("courier.0")
    os.kill(courier, signal.SIGSTOP)
    try:
        sees(renew(office, UNKNOWN), TROUBLE)
    finally:
        os.kill(courier, signal.SIGCONT)
    office.relay.refuse_all("550 5.7.1 Not from you")
    apply(office, "refused@home.example")
    wait_until("the refusal", lambda: "mail-refused" in office.system.conditions())
    sees(renew(office, UNKNOWN), TROUBLE)
    for page in promises(ivy):
        sees(page, TROUBLE)
    wait_until("the outage on the page", lambda: "No email is going out" in neighbor.get(undelivered).text)
    assert "No email is stuck" not in neighbor.get(undelivered).text
    office.relay.mend()


def check_limit(office, rating, ivy):
    office.system.stop()
    office.system.settings += 'mails_per_day = "10"\n'
    office.system.start()
    for page in staff_answers(office):
        sees(page, "limited number of links")
    for number in range(5):
        apply(office, f"early{number}@home.example")
    office.advance("1m")
    for page in *answers(office), visitor(office).send(rating + "/link", {}):
        assert LIMIT in page.text and "spam" not in page.text, page
    assert renew(office, KNOWN).text == renew(office, UNKNOWN).text
    sees(renew(office, UNKNOWN, "es"), "nuestro límite de envío")
    for number in range(8):
        ivy.name_rater(f"Rater Sample{'abcdefgh'[number]}", f"rater{number}@work.example")
    office.advance("1m")
    for page in promises(ivy):
        sees(page, LIMIT)


def check_commands(office):
    office.advance("25h")
    office.advance("25h")
    path = pathlib.Path(office.relay.folder, "list.csv")
    path.write_bytes(as_csv(HEADINGS, *(office.row(f"Many Sample{number:02}") for number in range(28))))
    imported = office.system.doors.ctl("import", "endorsed", str(path), "--association", ASSOCIATION)
    assert "takes about 3 days" in (words := said(office, "import", "release", imported["import"])), words

    def paced():
        office.advance("6h")
        return [mail for mail in office.system.doors.ctl("mails", "list")["mails"] if mail["state"] == "paced"]
    standing = wait_until("the first reminders", paced)[-1]["asker"].split("/")[-1]
    assert "leave in about 3 days" in (words := said(office, "mails", "list")), words
    assert "A letter is delayed" in (words := said(office, "show", standing)), words
    office.advance("25h")
    office.robin.sign_in()
    assert any("Days added to the deadline" in office.person(f"Many Sample{number:02}").text for number in range(28))


@contextlib.contextmanager
def office_with_listings():
    with tempfile.TemporaryDirectory() as folder, contextlib.closing(Relay()) as relay:
        os.chmod(folder, 0o755)
        rules = pathlib.Path(shutil.copytree(f"{ROOT}/deploy/policy", f"{folder}/policy"), f"{ASSOCIATION}.conf")
        rules.write_text(rules.read_text().replace("shows_inactive", "namesakes_by = place\nshows_inactive", 1))
        with System(settings=relay.settings() + f'policy_dir = "{folder}/policy"\n') as system:
            yield Office(system, relay)


with office_with_listings() as opened:
    switch_on_own_pages(opened.robin, ASSOCIATION)
    opened.endorse(opened.row("Ada Sample"))
    expired = expired_rating_link(opened)
    applicant = applicant_with_rater(opened)
    check_trouble(opened, applicant)
    check_limit(opened, expired, applicant)
    check_commands(opened)
