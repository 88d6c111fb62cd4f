#!/usr/bin/python3
"""With only its token, a portal manages its webhook, and in a sandbox reads its emails and moves the clock.
It never reaches another portal's."""
import base64
import datetime
import email.utils
import json
import pathlib
import subprocess

from portals import HttpPortal, cloud_event, day, fetch, registration
from system import System, wait_until
from webhooks_test import Receiver, check_signature, row_of, wait_for

OTHER = "o" * 48  # the longest ID
CHOSEN = "whsec_" + base64.b64encode(b"an invented secret for one test").decode()
VERIFY = """
const [key, content, signature] = process.argv.slice(1), x = Buffer.from(key.slice(5), "base64").toString("base64url");
console.log(require("node:crypto").verify(null, Buffer.from(content), {key: {kty: "OKP", crv: "Ed25519", x}, format: "jwk"},
                                          Buffer.from(signature.slice(4), "base64")));
"""


def ok(answer):
    assert answer.status == 200, answer
    return answer.json


def refused(answer, status, reason, field=None):
    assert (answer.status, answer.json["reason"], answer.json.get("field")) == (status, reason, field), answer


def tell(portal, *events):
    for event in events:
        assert (answer := portal.post(event)).status == 202, answer


def person(key):
    return [cloud_event(f"{key}-name", "person.name.changed", f"person/{key}", displayName="Zoë Invented"),
            cloud_event(f"{key}-address", "person.address.changed", f"person/{key}", email=f"{key}+x@people.example")]


def paged(portal, path, name, limit):
    page = ok(portal.get(f"{path}?limit={limit}"))
    rows = page[name]
    while page["next"]:
        page = ok(portal.get(f"{path}?limit={limit}&after={page['next']}"))
        rows += page[name]
    return rows


def tested(portal, receiver):
    """Sends a test event; returns the request that arrived and its signatures."""
    delivery = ok(portal.send("/v1/webhook/test", {}))
    row, = [row for row in receiver.received("/switch") if row["headers"]["webhook-id"] == delivery["id"]]
    return row, row["headers"]["webhook-signature"].split()


def check_mistakes(system, portal):
    for path, body, *expected in [
            ("webhook", {}, 400, "missing", "url"),
            ("webhook", [], 400, "invalid", "body"),
            ("webhook", {"url": "not an address"}, 400, "invalid", "url"),
            ("webhook", {"ed25519": "yes"}, 400, "invalid", "ed25519"),
            ("webhook", {"readsRatings": True}, 400, "unknown-field", "readsRatings"),
            (f"webhook?portal={OTHER}", {"url": None}, 400, "unknown-parameter", "portal"),
            ("webhook/secret", {"secret": "whsec_c2hvcnQ="}, 400, "invalid", "secret"),
            ("webhook/test", {}, 422, "no-webhook"),
            ("webhook/push", {"from": 0}, 400, "invalid", "from"),
            ("sandbox/clock", {}, 400, "missing", "by"),
            ("sandbox/clock", {"by": "-1d"}, 400, "invalid", "by"),
            ("sandbox/clock", {"by": "36500d"}, 422, "clock-refused", "by")]:
        refused(portal.send(f"/v1/{path}", body), *expected)
    for _ in range(2):
        refused(portal.send("/v1/webhook/test", {}, **{"Idempotency-Key": "early"}), 422, "no-webhook")
    refused(portal.get("/v1/sandbox/mail?case=reader/R-1"), 400, "invalid", "case")
    for path in ("webhook", "webhook/secret", "webhook/deliveries", "sandbox/mail", "sandbox/clock"):
        assert fetch(f"{system.http}/v1/{path}").status == 401, path


def check_test_event(portal, receiver):
    assert ok(portal.get("/v1/webhook"))["state"] == "none"
    assert ok(portal.send("/v1/webhook", {"url": receiver.url + "/switch"}))["state"] == "active"
    for status in (410, 200):
        receiver.answer_with(status)
        delivery = ok(portal.send("/v1/webhook/test", {}))
        assert (delivery["status"], delivery["delivered"], delivery["sequence"]) == (status, status == 200, None), delivery
    assert json.loads(receiver.received("/switch")[-1]["body"])["type"] == "org.endorse.webhook.test.v1"
    assert ok(portal.get("/v1/webhook"))["state"] == "active" and not portal.outcomes(), "a test decides nothing"


def check_secrets(system, portal, receiver, first):
    assert ok(portal.get("/v1/webhook/secret")) == {"secret": first, "previousUntil": None}
    key = {"Idempotency-Key": "once"}
    for body, headers in (({"secret": CHOSEN}, key), ({}, {}), ({"keepPrevious": False}, {})):
        previous = ok(portal.get("/v1/webhook/secret"))["secret"]
        new = ok(portal.send("/v1/webhook/secret", body, **headers))
        assert previous != new["secret"] == body.get("secret", new["secret"])
        if headers:
            assert ok(portal.send("/v1/webhook/secret", body, **headers)) == new
            assert row_of(system, "own")["webhook_secret_chosen"]
        secrets = [new["secret"], previous] if body.get("keepPrevious", True) else [new["secret"]]
        row, signatures = tested(portal, receiver)
        assert len(signatures) == len(secrets), "nothing but HMAC unless the portal asks"
        for secret in secrets:
            check_signature(row, secret)
    refused(portal.send("/v1/webhook/secret", {}, **key), 409, "conflict", "Idempotency-Key")
    stored = b"".join(path.read_bytes() for path in pathlib.Path(system.state).rglob("*.aof"))
    assert receiver.url.encode() in stored and CHOSEN[6:].encode() not in stored


def check_ed25519(portal, other, receiver):
    own_key = ok(portal.send("/v1/webhook", {"ed25519": True}))["publicKey"]
    row, (_, signature) = tested(portal, receiver)
    check_signature(row, ok(portal.get("/v1/webhook/secret"))["secret"])
    assert signature.startswith("v1a,") and own_key.startswith("whpk_")
    content = f"{row['headers']['webhook-id']}.{row['headers']['webhook-timestamp']}.{row['body']}"
    for key, expected in ((own_key, "true"), (ok(other.get("/v1/webhook"))["publicKey"], "false")):
        assert subprocess.check_output(["node", "-e", VERIFY, key, content, signature], text=True).strip() == expected


def check_deliveries(portal, receiver):
    """A webhook that was given up is tested, pushed again, and moved; the last hundred requests are listed."""
    receiver.answer_with(410)
    tell(portal, *person("P-1"), registration("first", "A-1"))
    wait_until("it is given up", lambda: ok(portal.get("/v1/webhook"))["state"] == "stopped")
    newest = ok(portal.get("/v1/webhook/deliveries"))["deliveries"][0]
    assert (newest["sequence"], newest["answer"], newest["id"]) == (1, "410", portal.outcomes()[0]["id"]), newest
    receiver.answer_with(200)
    tested(portal, receiver)
    refused(portal.send("/v1/webhook/push", {"from": 2 ** 63 - 1}), 422, "outcome-unknown", "from")
    ok(portal.send("/v1/webhook", {"url": receiver.url + "/ok"}))
    tell(portal, *[cloud_event(f"try-{n}", "application.submitted", "application/A-1", submittedOn=day(0)) for n in range(50)])
    wait_for(receiver, "/ok", 52)
    ok(portal.send("/v1/webhook/push", {"from": 2}))
    wait_for(receiver, "/ok", 103)
    wait_until("the list agrees with the receiver", lambda: [
        row["id"] for row in paged(portal, "/v1/webhook/deliveries", "deliveries", 30)] == [
        row["headers"]["webhook-id"] for row in receiver.received("/ok")[::-1][:100]])
    assert ok(portal.send("/v1/webhook", {"url": None}))["state"] == "none"


def check_mail(system, portal, other):
    tell(other, *person("P-2"), registration("second", "A-2", "P-2"), registration("not-mine", "A-1"))
    tell(portal, *person("R-1"), cloud_event("rater", "application.rater.named", "application/A-1", raterId="R-1", role="RATER_SUPERVISOR"))
    request, = wait_until("the rater's email", lambda: ok(portal.get("/v1/sandbox/mail?to=R-1+x@people.example"))["mails"])
    link, = [link for link in request["links"] if "/rate/" in link]
    assert "Zoë Invented" in request["text"] and fetch(link).status == 200, request
    system.wait_quiet()
    mails = ok(portal.get("/v1/sandbox/mail"))["mails"]
    assert len(mails) > 1 and {mail["case"] for mail in mails} == {"application/A-1"}, mails
    assert paged(portal, "/v1/sandbox/mail", "mails", 1) == mails
    assert ok(other.get("/v1/sandbox/mail?case=application/A-1")) == {"mails": [], "next": None}


def check_clock(portal, other):
    """Reminders go out on their own days, and a standing's emails are its portal's alone."""
    batch = {"association": "MassAIMH", "importId": "list"}
    tell(portal, *person("E-1"),
         cloud_event("import", "standing.imported", "person/E-1", category="FA", ageLine="IMH", endorsedOn=day(800), renewedUntilOn=day(-20), **batch),
         cloud_event("release", "standing.import.released", "person/E-1", **batch))
    before = datetime.datetime.fromisoformat(ok(portal.get("/v1/sandbox/clock"))["now"])
    assert portal.send("/v1/sandbox/clock", {"by": "30d"}).status in (200, 202)
    wait_until("the clock arrives", lambda: not ok(other.get("/v1/sandbox/clock"))["movingTo"])
    after = portal.send("/v1/sandbox/clock", {"to": before.isoformat()}).json["now"]
    assert (datetime.datetime.fromisoformat(after) - before).days == 30, after
    days = [(email.utils.parsedate_to_datetime(mail["date"]) - before).days
            for mail in ok(portal.get("/v1/sandbox/mail?to=R-1%2Bx@people.example"))["mails"]]
    assert any(0 < number < 28 for number in days), days
    assert ok(portal.get("/v1/sandbox/mail?case=person/E-1"))["mails"]
    assert {mail["case"] for mail in ok(other.get("/v1/sandbox/mail"))["mails"]} == {"application/A-2"}


def main():
    receiver = Receiver()
    try:
        with System(settings='sandbox = "yes"\n') as system:
            keys = system.doors.ctl("portals", "add", "own", "--associations", "MassAIMH")
            system.add_portal(OTHER, "MassAIMH")
            portal, other = HttpPortal(system, "own"), HttpPortal(system, OTHER)
            untouched = row_of(system, OTHER)
            check_mistakes(system, portal)
            check_test_event(portal, receiver)
            check_secrets(system, portal, receiver, keys["webhook_secret"])
            check_ed25519(portal, other, receiver)
            check_deliveries(portal, receiver)
            assert row_of(system, OTHER) == untouched and not ok(other.get("/v1/webhook/deliveries"))["deliveries"]
            check_test_event(other, receiver)
            check_mail(system, portal, other)
            check_clock(portal, other)
    finally:
        receiver.stop()


if __name__ == "__main__":
    main()
