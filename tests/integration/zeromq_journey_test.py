"""A portal on the stock ZeroMQ and protobuf libraries needs no HTTP and no polling."""
import json

from portals import HttpPortal, ZmqPortal, cloud_event, registration
from story import application, go_to_renewal_season
from system import System

import cast

ASSOCIATION, WAIT_MS = "MassAIMH", 60000


class Portal(ZmqPortal):
    """It keeps one request for outcomes open, which lasts longer than the test waits for any reply."""

    def __init__(self, system, name):
        super().__init__(system, name)
        self.zmq = self.load()[-1]
        self.ask(hello={"client": "journey"})
        self.reconnects = self.socket.get_monitor_socket(self.zmq.EVENT_HANDSHAKE_SUCCEEDED)
        self.outcomes, self.refusals = [], []
        self.follow()

    def follow(self):
        self.following = self.send(outcomes={"after": len(self.outcomes), "wait_ms": WAIT_MS})

    def next_reply(self):
        """Returns None for a reply to the open request."""
        reply = self.receive()
        assert reply, f"the door is silent after {self.outcomes[-1:]}"
        if reply.request != self.following:
            return reply
        if reply.HasField("receipt"):
            self.refusals.append(self.status(reply.receipt))
            return None
        assert reply.outcomes.outcomes, "the request did not wait"
        self.outcomes += reply.outcomes.outcomes
        assert [one.sequence for one in self.outcomes] == list(range(1, len(self.outcomes) + 1))
        self.follow()
        return None

    def call(self, **body):
        number = self.send(**body)
        while not (reply := self.next_reply()) or reply.request != number:
            pass
        return reply

    def report(self, *events):
        for event in events:
            receipt = self.call(publish=self.packed(event)).receipt
            assert self.status(receipt) == "ACCEPTED" and receipt.result.kind != self.door.RESULT_KIND_REFUSED, (event, receipt)

    def hears(self, kind):
        while not any(one.type == f"org.endorse.{kind}.v1" for one in self.outcomes):
            self.next_reply()

    def read(self, subject):
        reply = self.call(read={"subject": subject})
        return json.loads(reply.record.json) if reply.HasField("record") else reply.receipt.reason

    def follow_again(self):
        assert self.reconnects.poll(30000), "the socket did not reconnect"
        self.reconnects.recv_multipart()
        self.follow()


def apply(portal, file):
    ratings = [file.event("application.rating.received", {**file.named(rater), "receivedOn": cast.day(1), "recommended": True,
                                                          "keptBy": "office"}) for rater in file.raters]
    portal.report(*(event for event in file.opening() if "rater.named" not in event["type"] and "waiver" not in event["type"]), *ratings)
    portal.report(*file.submission())
    portal.hears("application.submission.accepted")


def renew(portal, file, today):
    def event(kind, /, **data):
        return file.event(kind, data, f"person/{file.person}")
    portal.report(
        event("membership.verified", association=ASSOCIATION, untilOn=f"{int(today[:4]) + 1}-12-31"),
        *(event("renewal.activity.added", activityId=topic, topic=topic, trainingHundredths=1500, fromOn=today, untilOn=today)
          for topic in ("TRAINING_IMH", "TRAINING_DEI")),
        event("renewal.fee.paid", association=ASSOCIATION, paymentId="renewal", kind="FEE_RENEWAL", amountMinor="10000", currency="USD",
              paidOn=today),
        event("renewal.ethics.attested", association=ASSOCIATION, version="2024", signedOn=today),
        event("renewal.no-sanction.attested", association=ASSOCIATION, attestedOn=today),
        event("renewal.submitted", association=ASSOCIATION, category=file.category, ageLine=file.age_line, submittedOn=today))
    portal.hears("renewal.judged")


def from_registration_to_renewal(system, name, number):
    portal, file = Portal(system, name), application(number, name)
    apply(portal, file)
    system.wait_quiet()
    portal.call(ping={})
    system.stop()
    system.start()
    while not portal.refusals:
        portal.next_reply()
    assert portal.refusals == ["BUSY"]
    portal.follow_again()
    portal.report(*file.review()[:-1])
    portal.hears("application.endorsed")
    assert portal.read(f"application/{file.id}")["state"] == "endorsed"
    return portal, file


def reads_are_those_of_http(system, portal, name, file):
    system.wait_quiet()
    http = HttpPortal(system, name)
    assert portal.read(f"application/{file.id}") == http.get(f"/v1/applications/{file.id}").json
    person = portal.read(f"person/{file.person}")
    assert person == http.get(f"/v1/people/{file.person}").json and len(person["renewals"]) == 1
    assert portal.read("application/none") == portal.read("person/none") == "not-found"


def entries_read_back_whole(system, name, file):
    entries = {entry["entryId"]: entry for entry in HttpPortal(system, name).get(f"/v1/applications/{file.id}/entries").json["entries"]}
    for event in file.evidence():
        sent = {"workKind" if key == "kind" else key: sorted(value) if key == "competencies" else value
                for key, value in event["data"].items() if value}
        if "transcript" not in event["type"]:
            assert sent.items() <= entries[sent["entryId"]].items(), (sent, entries[sent["entryId"]])


def a_dry_run_says_that_it_judged_nothing(portal):
    publish = portal.packed(cloud_event("dry", "renewal.submitted", "person/no-one", association=ASSOCIATION, category="FS", ageLine="IMH",
                                        submittedOn=cast.day(0)))
    publish.dry_run = True
    result = portal.call(publish=publish).receipt.result
    assert result.kind == portal.door.RESULT_KIND_PENDING and "did not judge" in result.text, result


def a_wait_ends_and_has_a_limit(system, name, last):
    portal = ZmqPortal(system, name)
    page = portal.ask(outcomes={"after": last, "wait_ms": 50}).outcomes
    assert not page.outcomes and page.last == last
    assert portal.ask(outcomes={"after": last + 5, "wait_ms": WAIT_MS}).outcomes.last == last, "a portal that is ahead is told at once"
    numbers = [portal.send(outcomes={"after": last, "wait_ms": WAIT_MS}) for _ in range(64)]
    refusal = portal.receive()
    assert (refusal.request, refusal.receipt.reason) == (numbers[-1], "credit"), "the portal's other socket has one open too"


def a_revoked_portal_hears_no_more(system, portal, name):
    system.doors.ctl("portals", "revoke", name, "--reason", "The contract ended")
    while "DENIED" not in portal.refusals:
        portal.next_reply()


def a_new_key_works_at_once(system):
    for name in (f"new-{number}" for number in range(6)):
        system.add_portal(name, ASSOCIATION)
        assert ZmqPortal(system, name).ask(hello={}).HasField("welcome"), name


def connect_named(system, name):
    """The door ignores a socket whose routing ID is not free yet, so this tries until one is answered."""
    for _ in range(40):
        portal = ZmqPortal(system, name, routing_id=b"portal")
        portal.knock()
        if portal.receive(500):
            return portal
        portal.close()
    raise AssertionError("no socket of that routing ID is answered")


def outcomes_reach_only_the_connection_that_asked(system, names):
    for name in names:
        system.add_portal(name, ASSOCIATION)
    for name, other in names, reversed(names):
        last = len(HttpPortal(system, name).outcomes())
        left, stayed = connect_named(system, name), ZmqPortal(system, name)
        for portal in left, stayed:
            portal.send(outcomes={"after": last, "wait_ms": WAIT_MS})
            portal.ask(ping={})
        left.close()
        successor = connect_named(system, other)
        assert HttpPortal(system, name).post(registration("asked", f"of-{name}", f"person-of-{name}")).status == 202
        assert f"of-{name}" in str(stayed.receive()), "the control: the request that is still open gets the outcome"
        system.wait_quiet()
        assert successor.ask(hello={}).welcome.portal == other, "its first reply is its own"
        successor.close()


def main():
    with System("--workers", "intake=2") as system:
        a_new_key_works_at_once(system)
        go_to_renewal_season(system)
        cast.TODAY = system.doors.today()
        # One of these belongs to the door's worker, and one to the other.
        names = "zeromq-a", "zeromq-b"
        for name in names:
            system.add_portal(name, ASSOCIATION)
        first, second = (from_registration_to_renewal(system, name, 2 * number + 2) for number, name in enumerate(names))
        first[0].follow_again()
        system.doors.ctl("clock", "advance", "365d")
        for name, (portal, file), (_, other) in zip(names, (first, second), (second, first)):
            entries_read_back_whole(system, name, file)
            renew(portal, file, system.doors.today().isoformat())
            reads_are_those_of_http(system, portal, name, file)
            assert portal.read(f"application/{other.id}") == portal.read(f"person/{other.person}") == "not-found"
            a_dry_run_says_that_it_judged_nothing(portal)
            while len(portal.outcomes) < portal.call(outcomes={}).outcomes.last:
                pass
            a_wait_ends_and_has_a_limit(system, name, len(portal.outcomes))
            a_revoked_portal_hears_no_more(system, portal, name)
        outcomes_reach_only_the_connection_that_asked(system, ("named-a", "named-b"))


if __name__ == "__main__":
    main()
