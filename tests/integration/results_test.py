#!/usr/bin/python3
"""A portal learns what became of an event, can try one without a trace, and gets errors that name the fix."""
import gzip
import json
import re
import urllib.parse

from portals import HttpPortal, ZmqPortal, cloud_event, day, fetch, registration, training
from system import System, wait_until

ONE, BATCH = "application/cloudevents+json", "application/cloudevents-batch+json"
RATE = 100
EVERYTHING = ("local all = {} for _, key in ipairs(redis.call('KEYS', '{*')) do if not key:find(':o$') then "
              "all[#all + 1] = key .. ' ' .. redis.sha1hex(redis.call('DUMP', key)) end end return all")


class Portal(HttpPortal):
    def __init__(self, system, name):
        system.add_portal(name, "MassAIMH")
        super().__init__(system, name)
        self.system, self.zmq = system, ZmqPortal(system, name)

    def send(self, events, query="", pack=bytes, **headers):
        headers = self.headers(BATCH if isinstance(events, list) else ONE) | {
            name.replace("_", "-"): value for name, value in headers.items()}
        return fetch(f"{self.http}/v1/events{query}", pack(json.dumps(events).encode()), headers)

    def look(self, event):
        return self.get(f"/v1/events/{urllib.parse.quote(event['id'])}?subject={event['subject']}")

    def end(self, event):
        return wait_until(f"the end of {event['id']}",
                          lambda: (now := self.look(event).json)["result"] not in ("held", "pending") and now)

    def kind(self, receipt):
        return self.zmq.door.ResultKind.Name(receipt.result.kind).removeprefix("RESULT_KIND_").lower()

    def pages(self, path, name):
        page = self.get(path).json
        rows = page[name]
        while page["next"]:
            page = self.get(f"{path}&after={page['next']}").json
            rows += page[name]
        return rows


def expect(answer, code, *words, **members):
    assert answer.status == code and all(answer.json.get(name) == value for name, value in members.items()), answer
    assert all(word in answer.json["detail"] for word in words), answer.body
    return answer.json


def named(key, person, name="Avery Example"):
    return cloud_event(key, "person.name.changed", f"person/{person}", displayName=name)


def four(application):
    return [(training("early", application), "TrainingAdded", "held"),
            (registration("reg", application), "ApplicationRegistered", "applied"),
            (registration("again", application), "ApplicationRegistered", "unchanged"),
            (registration("other", application, person="P-2"), "ApplicationRegistered", "refused")]


def check_receipts(portal):
    for code, status in (202, "accepted"), (200, "duplicate"):
        for event, _, result in four("single"):
            said = expect(portal.send(event), code, status=status, result=result)
            assert bool(said.get("reason") and said.get("text")) == (result in ("unchanged", "refused")), said
        said = expect(portal.send([event for event, _, _ in four("batch")]), 200)["results"]
        assert [(one["status"], one["result"]) for one in said] == [(status, row[2]) for row in four("batch")], said
        for event, message, result in four("zmq"):
            receipt = portal.zmq.publish(event, message)
            assert (portal.zmq.status(receipt), portal.kind(receipt)) == (status.upper(), result), receipt
            assert bool(receipt.reason) == (result == "refused"), receipt


def check_lookup(portal):
    event = registration("a?b#c", "looked")
    receipt = portal.send(event).json["receipt"]
    expect(portal.look(event), 200, receipt=receipt, result="applied")
    asked = portal.zmq.ask(event={"id": event["id"], "subject": event["subject"]}).receipt
    assert (asked.receipt, portal.kind(asked)) == (receipt, "applied"), asked
    stranger = Portal(portal.system, "stranger")
    expect(stranger.look(event), 404, reason="not-found")
    assert stranger.zmq.ask(event={"id": event["id"], "subject": event["subject"]}).receipt.reason == "not-found"
    expect(portal.get("/v1/events/x"), 400, "missing", field="subject")
    portal.send(training("a/../b", "looked"))
    expect(portal.get("/v1/events/-?subject=application/looked&id=a%2F..%2Fb"), 200, result="applied")


def check_later_ends(portal):
    bad = training("bad", "later", entry="T-2", completedOn=day(-400))
    expect(portal.send(bad), 202, result="held")
    expect(portal.look(bad), 200, result="held")
    good, form = training("good", "later"), cloud_event("late", "application.submitted", "application/later", submittedOn=day(1))
    portal.send([good, form, registration("reg", "later"), named("name", "J-1"), named("name", "J-2")])
    assert [portal.end(event)["result"] for event in (bad, good, form)] == ["refused", "applied", "refused"]
    renewal = cloud_event("renew", "renewal.submitted", "person/J-2", association="MassAIMH", category="FA", ageLine="IMH",
                          submittedOn=day(1))
    join = cloud_event("join", "person.joined", "person/J-1", otherPersonId="J-2", reason="one person")
    for event, end in (join, "applied"), (named("passed-on", "J-2", "Blair Example"), "applied"), (renewal, "refused"):
        expect(portal.send(event), 202, result="pending")
        assert portal.end(event)["result"] == end, event
    lives = [int(portal.system.redis("TTL", key)) for key in portal.system.redis("KEYS", "*:x:v:*").split()]
    assert lives and min(lives) > 29 * 86400, lives


def check_dry_run(portal):
    stored = [registration("reg", "dry", person="D-1"), named("name", "D-1")]
    portal.send(stored)
    essay = cloud_event("essay", "exam.essay.submitted", "application/dry", examId="E-1", form="specialist-1",
                        language="en", answers=["An invented answer."])
    tries = [(named("new", "D-2"), "applied"), (named("same", "D-1"), "unchanged"), (training("t", "dry"), "applied"),
             (training("t", "nowhere"), "held"), (registration("reg", "dry-2", person="D-1"), "applied"), (essay, "refused"),
             (cloud_event("form", "application.submitted", "application/dry", submittedOn=day(1)), "refused")]
    portal.system.wait_quiet()
    before = set(portal.system.redis("EVAL", EVERYTHING, "0").splitlines())
    for event, result in tries:
        said = expect(portal.send(event, "?dryRun=true", Idempotency_Key="dry"), 200, status="judged", result=result, receipt=None)
    assert said["details"]["requirements"], said
    said = expect(portal.send([event for event, _ in tries], "?dryRun=true"), 200)["results"]
    assert [one["result"] for one in said] == [result for _, result in tries], said
    expect(portal.send(stored[1], "?dryRun=true"), 200, status="duplicate", dryRun=True)
    expect(portal.send(named("name", "D-1", "Other Example"), "?dryRun=true"), 422)
    expect(portal.send(essay, "?dry_run=true"), 400, "dryRun", field="dry_run")
    expect(portal.send(essay, "?dryRun"), 400, field="dryRun")
    publish = portal.zmq.packed(tries[0][0], "PersonNameChanged")
    publish.dry_run = True
    receipt = portal.zmq.ask(publish=publish).receipt
    assert (portal.zmq.status(receipt), portal.kind(receipt), receipt.receipt) == ("JUDGED", "applied", ""), receipt
    written = before ^ set(portal.system.redis("EVAL", EVERYTHING, "0").splitlines())
    assert not written, written
    for event, result in tries:
        expect(portal.send(event, "?dryRun=false"), 202, result=result)
    wait_until("its outcome, which a gap in the lane would hold up", lambda: portal.get("/v1/outcomes?cause=form").json["outcomes"])


def check_lists(portal):
    portal.send([event for event, _, _ in four("listed")])
    portal.system.wait_quiet()
    every = portal.outcomes()
    assert portal.pages("/v1/outcomes?limit=3", "outcomes") == every
    assert portal.pages("/v1/events?limit=7", "events") == portal.held()
    for name, value in ("subject", "application/listed"), ("type", "org.endorse.event."), ("cause", "other"):
        found = portal.pages(f"/v1/outcomes?limit=2&{name}={value}", "outcomes")
        assert found and found == [one for one in every if one.get(name, "").startswith(value)], name
    expect(portal.get("/v1/outcomes?type=refused"), 400, "org.endorse.event.refused.v1")
    expect(portal.get("/v1/outcomes?since=1"), 400, "after, limit", field="since", reason="unknown-parameter")
    expect(portal.get("/v1/events?limit=1&limit=2"), 400, reason="repeated-parameter")
    expect(portal.get("/v1/events?since=yesterday"), 400, "milliseconds")
    expect(portal.get("/v1/events?after=7"), 400, "`next`")
    expect(portal.get("/v1/events?subject=%zz"), 400, "%25")


def check_gzip(portal):
    def send(events, pack, coding="gzip"):
        return portal.send(events, pack=pack, Content_Encoding=coding)

    event = registration("reg", "packed")
    expect(send(event, gzip.compress), 202)
    expect(send(event, lambda body: gzip.compress(body[:9]) + gzip.compress(body[9:])), 200)
    for events, most in (event, 128 << 10), ([event], 1 << 20):
        for size, code in (most, 200), (most + 1, 413), (most * 20, 413):
            expect(send(events, lambda body, size=size: gzip.compress(body.ljust(size))), code)
    for pack in bytes, lambda body: gzip.compress(body)[:-3], lambda body: gzip.compress(body) + b"more":
        expect(send(event, pack), 400, reason="bad-gzip")
    expect(send(event, bytes, "br"), 415, "gzip", reason="unknown-encoding")
    expect(send(event, gzip.compress, "identity"), 400, "compressed")


def check_request_keys(portal):
    first, second = registration("reg", "keyed"), registration("reg", "keyed-2")
    expect(portal.send(training("t", "keyed", hours=-1), Idempotency_Key="k"), 400)
    receipt = expect(portal.send(first, Idempotency_Key="k"), 202)["receipt"]
    expect(portal.send(first, Idempotency_Key="k"), 200, receipt=receipt)
    for events in second, [first, second]:
        expect(portal.send(events, Idempotency_Key="k"), 422, reason="idempotency-conflict")
    expect(portal.look(second), 404)
    expect(portal.send(second, Idempotency_Key="k" * 256), 400, field="Idempotency-Key")
    expect(Portal(portal.system, "neighbor").send(second, Idempotency_Key="k"), 202)


def check_limits(portal):
    hasty = Portal(portal.system, "hasty")
    answer = wait_until("the limit", lambda: (said := hasty.send([{}] * 500)).status == 429 and said)
    assert answer.headers["RateLimit-Policy"] == f'"events";q={2 * RATE};w=2', answer.headers
    assert int(re.fullmatch(r'"events";r=0;t=(\d)', answer.headers["RateLimit"])[1]) <= int(answer.headers["Retry-After"])
    answer = portal.send(registration("reg", "unhurried"))
    assert answer.status == 202 and re.fullmatch(r'"events";r=[1-9]\d*;t=\d', answer.headers["RateLimit"]), answer.headers


def check_errors(portal):
    good = registration("reg", "wrong")
    for data, words in [({"person": "P"}, ["personId", "registeredOn"]), ({"category": "fa"}, ["FA, FS"]),
                        ({"category": None}, ["missing", "FA, FS"]), ({"personId": "a b"}, ["A-Z a-z 0-9"])]:
        expect(portal.send(good | {"data": good["data"] | data}), 400, *words)
    expect(portal.send(training("t", "wrong", completedOn=None)), 400, "completedOn is missing")
    expect(portal.send(good | {"subject": "application/a b"}), 400, "A-Z a-z 0-9")
    expect(portal.send(registration("reg", "wrong", association="Mass")), 403, "MassAIMH")
    typo = good | {"type": "application.register"}
    said = expect(portal.send(typo), 400, "are " + good["type"])
    assert portal.zmq.publish(typo, "ApplicationRegistered").text == said["detail"]
    expect(portal.post(b""), 400, "empty")
    expect(fetch(portal.http + "/v1/events"), 401, reason="token-missing")
    expect(HttpPortal(portal.system, "", portal.token[:-1]).post(good), 401, reason="token-malformed")
    known, unknown = (HttpPortal(portal.system, "", f"{name}.{'x' * 43}").post(good) for name in ("mine", "nobody"))
    assert expect(known, 401, "expired", reason="token-expired") == unknown.json


def check_large_frames(portal):
    for size in 100_000, 4_000_000:
        publish = portal.zmq.packed(registration("reg", f"before-{size}"), "ApplicationRegistered")
        before = portal.zmq.send(publish=publish)
        publish.id, publish.data = "large", bytes(size)
        large = portal.zmq.send(publish=publish)
        receipts = {reply.request: reply.receipt for reply in (portal.zmq.receive(), portal.zmq.receive())}
        assert portal.zmq.status(receipts[before]) == "ACCEPTED", receipts
        assert (receipts[large].id, receipts[large].reason) == ("large", "frame-too-large"), receipts


def main():
    with System(settings=f'portal_rate = "{RATE}"\n') as system:
        portal = Portal(system, "mine")
        for check in (check_dry_run, check_receipts, check_lookup, check_later_ends, check_lists, check_gzip,
                      check_request_keys, check_limits, check_errors, check_large_frames):
            check(portal)


if __name__ == "__main__":
    main()
