#!/usr/bin/python3
"""When an address changes, its links end and it is told.  reader_sign_in_test has the desk's links."""
import pathlib
import tempfile
import shutil
import uuid

from portals import HttpPortal, cloud_event, day, fetch, registration
from story import go_to_renewal_season
from system import ROOT, System, wait_until

import mailbox_reader

ASSOCIATION = "MassAIMH"


class Office:
    def __init__(self, system):
        system.add_portal("office", ASSOCIATION)
        self.system, self.portal = system, HttpPortal(system, "office")

    def send(self, event):
        assert self.portal.post(event).json["result"] in ("applied", "pending"), event
        self.system.wait_quiet()

    def tell(self, subject, kind, **data):
        self.send(cloud_event(uuid.uuid4().hex, kind, subject, **data))

    def address(self, person, email):
        self.tell(f"person/{person}", "person.address.changed", email=email)

    def endorse(self, person, email, released=True):
        self.tell(f"person/{person}", "person.name.changed", displayName=f"Pat {person.title()}")
        self.address(person, email)
        self.tell(f"person/{person}", "standing.imported", association=ASSOCIATION, category="FA", ageLine="IMH",
                  endorsedOn="2020-06-15", renewedUntilOn=day(-400), importId="list")
        if released:
            self.tell(f"person/{person}", "standing.import.released", association=ASSOCIATION, importId="list")

    def letters(self, address, words=""):
        return [letter for letter in mailbox_reader.letters(self.system.state) if letter.to == address and words in letter.subject]

    def link(self, address, path):
        return wait_until(f"a {path} link", lambda: [letter.find(path) for letter in self.letters(address) if letter.find(path)])[-1]

    def post(self, path, body=""):
        return fetch(path if path.startswith("http") else self.system.http + path, body.encode(),
                     {"Content-Type": "application/x-www-form-urlencoded"})

    def notices(self, address):
        """How many were written, whether or not they could be delivered."""
        return len(self.letters(address, "address was changed"))


def every_link_ends(office):
    old, new = "old@home.example", "new@home.example"
    office.endorse("linked", old)
    office.send(registration("r1", "A-1"))
    office.tell("application/A-1", "application.rater.named", raterId="linked", role="RATER_TEACHER")
    entry = wait_until("the registry", lambda: fetch(f"{office.system.http}/v1/registry/{ASSOCIATION}").json["entries"])[0]
    listing = f"/registry/{ASSOCIATION}/entry/{entry['credential'][-32:]}/listing"
    assert office.post(listing).status == 200
    office.post("/renew", f"association={ASSOCIATION}&email={old}")
    links = [office.link(old, path) for path in ("rate", "renew", "listing")]
    assert [fetch(link).status for link in links] == [200] * 3
    office.address("linked", new)
    assert all(fetch(link).status in (404, 410) for link in links), [fetch(link).status for link in links]
    assert office.post(links[2], "do=save&place=Exampleton").status == 410
    notice, = office.letters(old, "address was changed")
    assert new not in notice.text and "Linked" not in notice.text and not office.notices(new), notice.text
    assert office.post(listing).status == 200
    assert office.post(office.link(new, "listing"), "do=save&place=Exampleton").status == 200
    assert fetch(links[2]).status == 410


def each_former_address_is_told(office):
    for number in range(3):
        assert office.portal.post(cloud_event(f"quick-{number}", "person.address.changed", "person/quick",
                                              email=f"quick{number}@home.example")).status == 202
    wait_until("two notices", lambda: [office.notices(f"quick{number}@home.example") for number in range(3)] == [1, 1, 0])
    office.address("quick", "Quick2@home.example")
    assert not office.notices("quick2@home.example"), "a change of letter case was told"


def not_before_the_release(office):
    office.endorse("waiting", "first@home.example", released=False)
    office.address("waiting", "second@home.example")
    office.tell("person/waiting", "standing.import.released", association=ASSOCIATION, importId="list")
    office.address("waiting", "third@home.example")
    assert (office.notices("first@home.example"), office.notices("second@home.example")) == (0, 1)


def not_after_a_bounce(office):
    def attempts():
        return office.system.log("courier.0").count("EFFECT-FAILED")

    office.address("applicant", "a@bounce.example")
    office.send(registration("r2", "A-2", "applicant"))
    office.endorse("endorsed", "e@bounce.example")
    office.post("/renew", f"association={ASSOCIATION}&email=e@bounce.example")
    for person in ("applicant", "endorsed"):
        wait_until("the bounce", lambda person=person: "bounced" in str(office.system.story(person)))
        before = attempts()
        office.address(person, f"{person}@home.example")
        assert attempts() == before > 0, "a dead address was written to"
        office.address(person, f"{person}@office.example")
        assert office.notices(f"{person}@home.example") == 1


def a_notice_that_bounces_is_no_ones_trouble(office):
    office.address("typo", "t@bounce.example")
    failed = office.system.doors.ctl("mails", "list")
    office.address("typo", "t@home.example")
    assert office.system.doors.ctl("mails", "list") == failed
    office.address("typo", "t@office.example")
    assert office.notices("t@home.example") == 1


def each_open_renewal_gets_its_link(system):
    """She had no address at first, and then a wrong one.  Someone whose renewal is not open gets no such letter."""
    go_to_renewal_season(system)
    office = Office(system)
    office.system.add_portal("both", f"{ASSOCIATION},VAIMH")
    office.portal, year = HttpPortal(office.system, "both"), office.system.doors.today().year
    for person, association, due in ("due", ASSOCIATION, year), ("due", "VAIMH", year), ("later", "VAIMH", year + 1):
        office.tell(f"person/{person}", "person.name.changed", displayName=f"Pat {person.title()} {association}")
        office.tell(f"person/{person}", "standing.imported", association=association, category="FA", ageLine="IMH",
                    endorsedOn="2020-06-15", renewedUntilOn=f"{due}-12-31", importId="second")
        office.tell(f"person/{person}", "standing.import.released", association=association, importId="second")
    office.address("later", "later@home.example")
    for address in "wrong@home.example", "right@home.example":
        office.address("due", address)
        wait_until("both letters", lambda address=address: len(office.letters(address, "Renew your endorsement")) == 2)
        links = {letter.find("renew") for letter in office.letters(address, "Renew your endorsement")}
        assert [fetch(link).status for link in links] == [200, 200]
    assert not office.letters("later@home.example")


def main():
    with tempfile.TemporaryDirectory(prefix="endorse-address-") as name:
        folder = pathlib.Path(name)
        folder.chmod(0o755)
        rules = pathlib.Path(shutil.copytree(f"{ROOT}/deploy/policy", folder / "policy"), f"{ASSOCIATION}.conf")
        rules.write_text(rules.read_text().replace("shows_inactive", "namesakes_by = place\nshows_inactive", 1))
        with System(settings=f'sandbox = true\npolicy_dir = "{folder}/policy"\n') as system:
            office = Office(system)
            for trial in (every_link_ends, each_former_address_is_told, not_before_the_release, not_after_a_bounce,
                          a_notice_that_bounces_is_no_ones_trouble):
                trial(office)
    with System() as system:  # only a sandbox can move its clock
        each_open_renewal_gets_its_link(system)
    print("address_change_test: ok")


if __name__ == "__main__":
    main()
