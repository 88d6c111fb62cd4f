#!/usr/bin/python3
"""A portal's contact hears once that its webhook fails, is given up, and works again, and never gets an untrue letter."""
import json
import pathlib

from relay import Relay, letter_of
from system import System, wait_until
from webhooks_test import Receiver, publish, publish_one, row_of, run
from workspace import Workspace

PORTAL = "shop"
FIRST, SECOND = "quillfeather@portal.example", "quillfeather-team@portal.example"
FAILING, STOPPED, RECOVERED = "Your webhook has failed for an hour", "We gave up on your webhook", "Your webhook has recovered"


class Story:
    def __init__(self, system, relay, receiver):
        self.system, self.relay, self.receiver, self.ctl = system, relay, receiver, system.doors.ctl

    def letters(self, address):
        self.system.wait_quiet()
        return [letter_of(mail["data"]) for mail in self.relay.accepted(address)]

    def expect(self, address, *subjects):
        wait_until(f"{len(subjects)} letters to {address}", lambda: len(self.relay.accepted(address)) >= len(subjects))
        assert [letter.subject for letter in self.letters(address)] == list(subjects), [letter.text for letter in self.letters(address)]

    def endpoint(self):
        return self.ctl("portals", "show", PORTAL)["endpoint"]

    def fail(self, key, status=503):
        self.receiver.answer_with(status)
        publish_one(self.system, PORTAL, key)
        wait_until("a failure", lambda: self.endpoint()["failingSinceMs"])

    def push(self):
        self.ctl("portals", "push", PORTAL, "--from", str(row_of(self.system, PORTAL)["undelivered_from"]))

    def mend(self):
        self.receiver.answer_with(200)
        self.push()
        wait_until("everything arrives", lambda: row_of(self.system, PORTAL)["undelivered_from"] is None)

    def add_portal(self):
        words = ["portals", "add", PORTAL, "--associations", "MassAIMH", "--webhook", self.receiver.url + "/switch", "--contact"]
        code, said = run(self.system, *words, "not an address")
        assert code and "one email address" in said and PORTAL not in run(self.system, "portals", "list")[1], said
        self.ctl(*words, FIRST + "\u200b")
        assert FIRST + "\n" in run(self.system, "portals", "show", PORTAL)[1]
        publish(self.system, PORTAL)
        self.system.wait_quiet()

    def short_outage(self):
        self.fail("short")
        self.ctl("clock", "advance", "50m")
        self.mend()
        self.expect(FIRST)

    def long_outage(self):
        self.fail("long")
        number = row_of(self.system, PORTAL)["undelivered_from"]
        self.ctl("clock", "advance", "90m")
        self.expect(FIRST, FAILING)
        assert self.system.kill(next(name for name in self.system.services() if "courier" in name))
        wait_until("the courier is back", lambda: run(self.system, "portals", "show", PORTAL)[0] == 0)
        self.push()
        self.ctl("clock", "advance", "3h")
        self.expect(FIRST, FAILING)
        self.receiver.answer_with(410)
        self.ctl("clock", "advance", "3h")
        self.expect(FIRST, FAILING, STOPPED)
        for letter in self.letters(FIRST):
            assert f"portal {PORTAL}" in letter.text and f"from number {number}." in letter.text, letter.text
            assert "/docs" in letter.text and "org.endorse" not in letter.text, letter.text

    def corrected_contact(self, operator):
        page = operator.get(f"/staff/ops/portals/{PORTAL}").follow("Change the contact")
        page = page.submit("Set the portal's contact", email="team", reason="They asked")
        assert "Please enter an email address" in page.text and row_of(self.system, PORTAL)["contact"] == FIRST, page
        assert SECOND in page.submit("Set the portal's contact", email=SECOND, reason="They asked").text
        self.expect(SECOND, STOPPED)
        self.mend()
        self.expect(SECOND, STOPPED, RECOVERED)
        self.expect(FIRST, FAILING, STOPPED)

    def outage_that_ends_before_its_letter_leaves(self):
        self.relay.refuse_all("451 4.3.0 Try again later")
        self.fail("unheard")
        self.ctl("clock", "advance", "90m")
        wait_until("the letter waits", lambda: "portal-webhook-failing" in json.dumps(self.ctl("mails", "list")))
        self.mend()
        self.system.wait_quiet()
        self.relay.mend()
        self.ctl("clock", "advance", "1d")
        wait_until("no letter waits", lambda: "portal-webhook" not in json.dumps(self.ctl("mails", "list")))
        self.expect(SECOND, STOPPED, RECOVERED)

    def removed_contact(self):
        self.ctl("portals", "set", PORTAL, "--contact", "none")
        self.fail("alone", 410)
        self.expect(SECOND, STOPPED, RECOVERED)

    def check_no_address_is_stored(self):
        files = {path: path.read_bytes() for path in pathlib.Path(self.system.state).rglob("*") if path.is_file()}
        assert any(b"portal-webhook-failing" in data for data in files.values()), "the store's files are among them"
        assert not [path for path, data in files.items() if b"quillfeather" in data]


def main():
    relay, receiver = Relay(), Receiver()
    try:
        with System(settings=relay.settings()) as system:
            story = Story(system, relay, receiver)
            story.add_portal()
            story.short_outage()
            story.long_outage()
            story.corrected_contact(Workspace(system).add("operations"))
            story.outage_that_ends_before_its_letter_leaves()
            story.removed_contact()
            story.check_no_address_is_stored()
    finally:
        receiver.stop()
        relay.close()


if __name__ == "__main__":
    main()
