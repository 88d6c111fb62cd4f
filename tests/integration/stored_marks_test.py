#!/usr/bin/python3
"""What an earlier release stored under an address with an invisible mark goes on working, by the address as people see it."""
import contextlib
import os
import re
import urllib.parse

from portals import HttpPortal, cloud_event
from relay import Relay
from renewal_office import ASSOCIATION, HEADINGS, Office, email_of, sees, stranger
from system import BUILD, System, wait_until

MARK = "\u200e"
EARLIER = {"LD_PRELOAD": os.path.join(BUILD, "tests/libblind_to_marks.so")}
STAFF, FOLLOWER, NAME = "sam@office.example", "fay@work.example", "Mara Marked"


def link_to(office, address, door, act):
    """The path of the link that `act` brings to the address."""
    def links():
        return [link for letter in office.relay.letters() if letter.to == address for link in re.findall(rf"\S*/{door}/\S+", letter.text)]
    before = len(links())
    act()
    return urllib.parse.urlsplit(wait_until(f"a link to {address!r}", lambda: links()[before:])[-1]).path


def change_address(portal, key):
    return portal.post(cloud_event(key, "person.address.changed", "person/P-1", email=MARK + "pat@home.example"))


def store(office, portal):
    office.endorse(office.row(NAME, email=MARK + email_of(NAME)))
    assert MARK in office.person(NAME).html, "the control failed: the mark is not stored"
    visitor = stranger(office)
    renewal = link_to(office, MARK + email_of(NAME), "renew", lambda: office.robin.get(office.person(NAME).path + "/link").submit("Send the link"))
    entry = wait_until("the entry", lambda: NAME in (page := visitor.get(f"/registry/{ASSOCIATION}")).text and page).follow(NAME)
    watch = link_to(office, MARK + FOLLOWER, "watcher", lambda: visitor.get(entry.path + "/follow").submit("Email me", email=MARK + FOLLOWER))
    sees(visitor.get(watch).submit(visitor.get(watch).all("button")[0].text))
    assert change_address(portal, "first").status == 202
    return renewal, office.workspace.add("reviewer", ASSOCIATION, "Sam Sample", email=MARK + STAFF).account


def check_account(office, account):
    link = link_to(office, STAFF, "enter", lambda: type(office.robin)(office.workspace).get("/staff").submit("link", email=STAFF))
    assert type(office.robin)(office.workspace).request("POST", link, follow=False).status == 303
    assert office.system.doors.ctl("staff", "link", STAFF)["account"] == account
    sees(office.get("/staff/invite").submit("Send", name="Sam Sample", email=STAFF, role="advisor", reason="She advises"))
    assert {row["account"] for row in office.system.doors.ctl("staff", "list") if "Sam" in row["name"]} == {account}


def check_person(office, renewal):
    person = office.search(email_of(NAME)).found(NAME)
    sees(office.trial(HEADINGS, office.row(NAME, email=MARK + email_of(NAME))), "0 ready", "on record")
    sees(office.robin.get(person.path + "/contact").submit("Correct name", name="Mara B. Marked", reason="Her request"), "are saved")
    sees(stranger(office).get(renewal), "Mara B. Marked")
    sees(office.robin.get(person.path + "/sanction").submit("Record a sanction", reason="A letter"), "is recorded")
    office.advance("3d")
    assert [letter for letter in office.relay.letters() if letter.to == FOLLOWER], "the follower was not told"


def main():
    with contextlib.closing(Relay(has=("utf8",))) as relay, System(settings=relay.settings(), environment=EARLIER) as system:
        office = Office(system, relay)
        system.add_portal("portal", "MassAIMH")
        portal = HttpPortal(system, "portal")
        renewal, account = store(office, portal)
        system.wait_quiet()
        system.stop()
        del system.environment["LD_PRELOAD"]
        system.start()
        check_account(office, account)
        check_person(office, renewal)
        assert change_address(portal, "first").json["status"] == "duplicate"


if __name__ == "__main__":
    main()
