#!/usr/bin/python3
"""Every program with an SMTP relay: mail leaves by it, a bounce reaches the rating, a kill in mid-mail is repaired,
and our own trouble is blamed on no one else."""
import json
import os
import subprocess
import urllib.error
import urllib.request

from relay import Relay
from remedy import remedy
from system import System, wait_until
from webhooks_test import Receiver

PORTAL = "mail-portal"


class Case:
    """One application with its raters, as a portal's events."""

    def __init__(self, system, name):
        self.system, self.name, self.count = system, name, 0

    def event(self, kind, subject, data):
        self.count += 1
        return {"specversion": "1.0", "id": f"{self.name}-{self.count}", "source": f"urn:portal:{PORTAL}",
                "type": f"org.endorse.{kind}.v1", "subject": subject, "data": data}

    def person(self, key, email):
        return [self.event("person.name.changed", f"person/{key}", {"displayName": f"{key.title()} Example"}),
                self.event("person.address.changed", f"person/{key}", {"email": email})]

    def open(self, email, raters):
        events = self.person(f"{self.name}-applicant", email)
        for key, address in raters.items():
            events += self.person(key, address)
        events.append(self.event("application.registered", f"application/{self.name}", {
            "association": "MassAIMH", "personId": f"{self.name}-applicant", "category": "MHS", "ageLine": "IMH",
            "registeredOn": "2026-11-20"}))
        for key in raters:
            events += [self.event("application.rater.named", f"application/{self.name}",
                                  {"raterId": key, "role": "RATER_SUPERVISOR"}),
                       self.event("application.waiver.chosen", f"application/{self.name}",
                                  {"raterId": key, "waived": True})]
        self.system.doors.publish(PORTAL, events)


def mail_leaves_by_the_relay(system, relay):
    Case(system, "relay").open("ok.applicant@mail.example", {"relay-good": "ok.rater@mail.example",
                                                             "relay-gone": "gone.rater@mail.example"})
    wait_until("the rater's mail", lambda: relay.accepted("ok.rater@mail.example"))
    wait_until("the applicant's mail", lambda: relay.accepted("ok.applicant@mail.example"))
    mail = relay.accepted("ok.rater@mail.example")[0]
    effect = mail["from"].split("@")[0]
    assert mail["from"].endswith("@bounces.test") and f"Message-ID: <{effect}@endorse.test>" in mail["data"], mail
    assert "Example" not in mail["data"].split("\r\n\r\n")[0].replace(" <no-reply@endorse.test>", ""), mail
    wait_until("the bounce in the rating", lambda: "bounced" in json.dumps(system.story("relay")).lower())
    try:
        urllib.request.urlopen(system.http + "/sandbox/mail", timeout=10)
        raise AssertionError("with a relay there is no sandbox mailbox")
    except urllib.error.HTTPError as error:
        assert error.code == 404, error
    assert not os.listdir(os.path.join(system.state, "mail", "new"))
    story = json.dumps(system.story(effect))
    assert '"sent"' in story and "mail.example" not in story, story
    print("mail leaves by the relay, and a bounce is reported")


def a_kill_in_mid_mail_is_repaired(system, relay):
    address = "slowonce.applicant@mail.example"
    Case(system, "killed").open(address, {})
    wait_until("the mail at the relay", lambda: address in relay.lines("recipients.jsonl"))
    assert system.kill("courier.0")
    wait_until("another courier", lambda: system.row("courier.0")["state"] == "running"
               and system.pid("courier.0") > 0)
    system.doors.ctl("clock", "advance", "10m")
    wait_until("the second attempt", lambda: relay.accepted(address))
    # Her two letters, and each that was under way when the courier was killed, once more.  One that was under
    # way counts even if it had not reached the relay yet.
    wait_until("its count", lambda: 2 >= system.row("courier.0")["metrics"]["mails_repeated_total"] >=
               relay.lines("recipients.jsonl").count(address) - 2 > 0)
    print("a kill in mid-mail is repaired, and counted")


def our_own_trouble_blames_no_one(system, relay, receiver):
    """The courier is killed during a letter and a webhook.  Then it cannot read the records of either."""
    address = "slowonce.stalled@mail.example"
    system.doors.ctl("portals", "set", PORTAL, "--webhook", receiver.url + "/hang")
    Case(system, "stalled").open(address, {})
    wait_until("both attempts", lambda: address in relay.lines("recipients.jsonl") and receiver.received("/hang"))
    key = system.redis("KEYS", "{intake:*}:s:person:stalled-applicant")
    system.redis("RENAME", key, "intact")
    system.redis("SET", key, "garbage")
    cards, = [each for each in system.redis("--scan", "--pattern", "{intake:*}:x:h:portals").split()
              if system.redis("HEXISTS", each, PORTAL) == "1"]
    system.redis("HSET", cards, PORTAL, "garbage")
    starts = system.log("courier.0").count('"READY"')
    assert system.kill("courier.0")
    wait_until("another courier", lambda: system.log("courier.0").count('"READY"') > starts)
    system.doors.ctl("clock", "advance", "3h")

    with remedy("mails-stalled", system), remedy("webhook-stalled", system):
        assert not {"webhook-failing", "webhook-dead", "mails-failed", "mail-unreachable"} & set(system.conditions())
        metrics = wait_until("the counts", lambda: (found := system.row("courier.0")["metrics"])["attempts_stalled_total"] and found)
        assert (metrics["mails_failed_total"], metrics["webhooks_failed_total"]) == (0, 0), metrics
        mails = [mail for mail in system.doors.ctl("mails", "list")["mails"] if mail["code"] == "records not readable"]
        assert mails and all(mail["attempt"] > 9 and mail["state"] == "waiting" for mail in mails), mails
        shown = subprocess.run([system.doors.endorsectl, "--state", system.state, "portals", "show", PORTAL],
                               capture_output=True, text=True, check=True).stdout
        assert "on our side since" in shown and "records not readable" in shown, shown
        system.redis("RENAME", "intact", key)
        system.doors.ctl("portals", "set", PORTAL, "--webhook", receiver.url + "/ok")
        system.doors.ctl("clock", "advance", "20m")
        wait_until("both deliveries", lambda: relay.accepted(address) and receiver.received("/ok"))
        system.doors.ctl("clock", "advance", "1h")  # The condition about letters is recounted each hour.
    print("our own trouble blames neither the relay nor the portal, and reaches operations")


def nothing_personal_is_kept(system):
    for folder in ("log", "redis"):
        done = subprocess.run(["grep", "-r", "-l", "-a", "-F", "mail.example", os.path.join(system.state, folder)],
                              capture_output=True, text=True, check=False)
        assert done.returncode == 1, f"an address is in {done.stdout}"
    print("no address in logs or in what Redis wrote")


def main():
    relay, receiver = Relay(), Receiver()
    try:
        with System(settings=relay.settings()) as system:
            system.add_portal(PORTAL, "MassAIMH")
            mail_leaves_by_the_relay(system, relay)
            a_kill_in_mid_mail_is_repaired(system, relay)
            our_own_trouble_blames_no_one(system, relay, receiver)
            nothing_personal_is_kept(system)
    finally:
        relay.close()
        receiver.stop()


main()
