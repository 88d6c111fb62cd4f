#!/usr/bin/python3
"""Webhooks out of the whole installation: signed as Standard Webhooks says, in order, none twice, as polling shows them;
an endpoint that is dead, failing or gone delays only itself, loses nothing, and holds no sandbox's clock."""
import base64
import contextlib
import hashlib
import hmac
import json
import os
import shutil
import subprocess
import tempfile
import time

from portals import HttpPortal, cloud_event, day, registration
from system import ROOT, System, json_lines, wait_until

OUTCOMES = 12
STOPPED = "org.endorse.webhook.stopped.v1"


class Receiver:
    """tests/kit/webhook_server.py as a process of its own."""

    def __init__(self):
        self.folder = tempfile.mkdtemp(prefix="endorse-hooks-")
        script = os.path.join(ROOT, "tests", "kit", "webhook_server.py")
        self.process = subprocess.Popen(["/usr/bin/python3", script, self.folder], stdout=subprocess.PIPE, text=True)
        self.url = f"http://127.0.0.1:{int(self.process.stdout.readline())}"

    def answer_with(self, status):
        """What /switch says from now on."""
        path = os.path.join(self.folder, "status")
        with open(path + ".new", "w", encoding="ascii") as file:
            file.write(str(status))
        os.rename(path + ".new", path)

    def received(self, path):
        return [row for row in json_lines(os.path.join(self.folder, "received.jsonl")) if row["path"] == path]

    def stop(self):
        self.process.kill()
        self.process.wait(timeout=20)
        shutil.rmtree(self.folder, ignore_errors=True)


def check_signature(row, secret):
    """https://www.standardwebhooks.com: HMAC-SHA-256 over id.timestamp.body, under the secret behind whsec_."""
    headers = row["headers"]
    signed = f"{headers['webhook-id']}.{headers['webhook-timestamp']}.{row['body']}".encode()
    key = base64.b64decode(secret.removeprefix("whsec_"))
    right = "v1," + base64.b64encode(hmac.new(key, signed, hashlib.sha256).digest()).decode()
    assert right in headers["webhook-signature"].split(), "the signature is not the secret's"
    assert abs(int(headers["webhook-timestamp"]) - time.time()) < 300, headers
    wrong = hmac.new(key + b"x", signed, hashlib.sha256).digest()
    assert base64.b64encode(wrong).decode() not in headers["webhook-signature"], "negative control"


def publish(system, portal):
    """Twelve events, each of which is told: an application, and submissions that lack everything."""
    http = HttpPortal(system, portal)
    events = [registration(f"{portal}-0", portal)] + [
        cloud_event(f"{portal}-{number}", "application.submitted", f"application/{portal}", submittedOn=day(0))
        for number in range(1, OUTCOMES)]
    for event in events:
        assert http.post(event).status == 202, event


def publish_one(system, portal, key):
    event = cloud_event(key, "application.submitted", f"application/{portal}", submittedOn=day(0))
    assert HttpPortal(system, portal).post(event).status == 202, event


def dead_webhooks(system):
    return system.conditions().get("webhook-dead", {}).get("detail", "")


def row_of(system, portal):
    return next(row for row in system.doors.ctl("portals", "list") if row["id"] == portal)


def run(system, *words):
    """What a person sees: exit code and text."""
    done = subprocess.run([system.doors.endorsectl, "--state", system.state, *words], capture_output=True, text=True,
                          check=False)
    return done.returncode, done.stdout + done.stderr


def wait_for(receiver, path, count, seconds=60):
    return wait_until(f"{count} webhooks at {path}",
                      lambda: len(rows := receiver.received(path)) >= count and rows, seconds=seconds)


def check_as_polled(system, portal, rows):
    """Each pushed outcome is what GET /v1/outcomes lists, byte for byte."""
    pushed = "[" + ",".join(row["body"] for row in rows) + "]"
    page = HttpPortal(system, portal).get("/v1/outcomes?limit=500").body.decode()
    assert f'"outcomes":{pushed}' in page, (pushed[:600], page[:600])


def check_order(receiver, system, keys):
    rows = wait_for(receiver, "/ok", OUTCOMES)
    outcomes = HttpPortal(system, "well").outcomes()
    bodies = [json.loads(row["body"]) for row in rows]
    assert [body["sequence"] for body in bodies] == [outcome["sequence"] for outcome in outcomes], "in order, none twice"
    assert len({row["headers"]["webhook-id"] for row in rows}) == len(rows)
    check_as_polled(system, "well", rows)
    for row in rows:
        check_signature(row, keys["well"]["webhook_secret"])
    assert wait_until("all is told", lambda: row_of(system, "well")["undelivered_from"] is None)


def check_corrected(receiver, system, keys):
    """The address was wrong: what waits goes to the right one, all of it, at once and in order."""
    first = wait_for(receiver, "/switch", 1)[0]
    assert row_of(system, "failing")["undelivered_from"] == 1
    assert "next attempt at" in run(system, "portals", "show", "failing")[1]
    before = row_of(system, "failing")
    code, said = run(system, "portals", "set", "failing", "--webhook", receiver.url + "/right")
    assert code == 0 and f"Outcomes 1 to {OUTCOMES} were not delivered and follow now" in said, said
    rows = wait_for(receiver, "/right", OUTCOMES)
    assert rows[0]["headers"]["webhook-id"] == first["headers"]["webhook-id"], "the same one until it is taken"
    assert rows[0]["body"] == first["body"]
    check_as_polled(system, "failing", rows)
    for row in rows:
        check_signature(row, keys["failing"]["webhook_secret"])
    changed = {name for name, value in row_of(system, "failing").items() if before[name] != value}
    assert changed <= {"webhook", "delivered", "undelivered_from"}, changed


def check_gone(receiver, system):
    """410: given up after one request; operators and the portal are told, and set again it gets what it missed."""
    wait_until("it is given up", lambda: row_of(system, "gone")["webhook_off"])
    assert len(receiver.received("/gone")) == 1, "asked again after 410"
    publish_one(system, "gone", "gone-late")
    wait_until("the late one", lambda: row_of(system, "gone")["outcomes"] == OUTCOMES + 2)
    row = row_of(system, "gone")
    assert (row["delivered"], row["undelivered_from"], row["webhook_answer"]) == (0, 1, "410"), row
    code, said = wait_until("operators are told", lambda: "gone lacks" in (told := run(system, "status"))[1] and told)
    assert code == 1 and "TROUBLE  Endorse gave up" in said and "keeps failing" not in said, said
    wait_until("scripts are told", lambda: "gone from outcome 1 on" in dead_webhooks(system))
    code, said = run(system, "portals", "show", "gone")
    assert code == 0 and f"NOT delivered outcomes 1 to {OUTCOMES + 2}" in said and '"410"' in said, said
    outcomes = HttpPortal(system, "gone").outcomes()
    stopped = [outcome for outcome in outcomes if outcome["type"] == STOPPED]
    assert len(stopped) == 1 and stopped[0]["subject"] == "portal/gone", stopped
    assert (stopped[0]["data"]["undeliveredFrom"], stopped[0]["data"]["answer"]) == (1, "410"), stopped
    kept = [row_of(system, "gone")[name] for name in ("associations", "keys", "tokens", "reads_ratings")]
    system.doors.ctl("portals", "add", "gone", "--webhook", receiver.url + "/back")
    assert kept == [row_of(system, "gone")[name] for name in ("associations", "keys", "tokens", "reads_ratings")]
    rows = wait_for(receiver, "/back", OUTCOMES + 2)
    assert [json.loads(row["body"])["sequence"] for row in rows] == list(range(1, OUTCOMES + 3)), "in order, no gap"
    check_as_polled(system, "gone", rows)
    wait_until("all is told", lambda: row_of(system, "gone")["undelivered_from"] is None)
    wait_until("no trouble any more", lambda: "gone lacks" not in run(system, "status")[1] and "gone from outcome" not in dead_webhooks(system))


def check_pushed_again(receiver, system):
    before = receiver.received("/ok")
    assert run(system, "portals", "push", "well", "--from", "5")[0] == 0
    rows = wait_for(receiver, "/ok", len(before) + OUTCOMES - 4)
    assert [row["body"] for row in rows[len(before):]] == [row["body"] for row in before[4:]], "the same bytes again"
    code, said = run(system, "portals", "push", "well", "--from", "99")
    assert code == 1 and "no outcome with that number" in said, said


def check_new_secret(receiver, system, keys):
    """Both are good for a week, then only the new one."""
    old, new = keys["well"]["webhook_secret"], \
        system.doors.ctl("portals", "set", "well", "--new-webhook-secret")["webhook_secret"]
    assert old != new
    for number, secrets in enumerate(([old, new], [new])):
        count = len(receiver.received("/ok"))
        publish_one(system, "well", f"secret-{number}")
        row = wait_for(receiver, "/ok", count + 1)[-1]
        for secret in secrets:
            check_signature(row, secret)
        assert len(row["headers"]["webhook-signature"].split()) == len(secrets), row["headers"]
        if number == 0:
            check_clock(system)


def check_clock(system):
    """One endpoint never answers: a week goes by all the same."""
    began = time.monotonic()
    code, said = run(system, "clock", "advance", "8d")
    assert code == 0, said
    print(f"8 days with a receiver that never answers: {time.monotonic() - began:.1f} s")


def check_revoked(receiver, system):
    """What waits for it, and what is decided afterwards, goes nowhere."""
    system.doors.ctl("portals", "add", "leaving", "--associations", "MassAIMH", "--webhook", receiver.url + "/status/503")
    publish(system, "leaving")
    wait_for(receiver, "/status/503", 1)
    assert run(system, "clock", "advance", "1h")[0] == 0
    wait_until("operators are told in the first hour", lambda: "leaving from outcome 1 on" in dead_webhooks(system))
    said = run(system, "status")[1]
    assert "failed at its last try" in said and "leaving" in said and "keeps failing" not in said, said
    system.doors.ctl("portals", "revoke", "leaving", "--reason", "the contract ended")
    count = len(receiver.received("/status/503"))
    assert run(system, "clock", "advance", "2d")[0] == 0
    assert len(receiver.received("/status/503")) == count, "a revoked portal was called"
    assert "leaving from" not in run(system, "status")[1], "it is nobody's matter any more"


def check_one_unreadable(system):
    """A portal's record that cannot be read is its own trouble: intake starts, and the others publish."""
    count = len(system.doors.ctl("portals", "list"))
    key = system.redis("KEYS", "{intake:*}:a:portal:leaving")
    system.redis("HSET", key, "head", "no record")
    pid = system.pid("intake.0")
    assert system.kill("intake.0")
    wait_until("intake is another one", lambda: system.pid("intake.0") not in (pid, -1))
    late = cloud_event("after-all", "application.submitted", "application/well", submittedOn=day(0))
    wait_until("its door", lambda: HttpPortal(system, "well").post(late).status in (200, 202))
    assert len(system.doors.ctl("portals", "list")) == count, "it hides another"


def check_refused():
    """Where it is no sandbox, its own machine is none to call: said at once, with the setting's name."""
    with System(settings='sandbox = "no"\n') as system:
        code, said = run(system, "portals", "add", "near", "--associations", "MassAIMH", "--webhook", system.http + "/hook")
        assert code == 1 and "webhook_allow_private" in said, said
        assert system.doors.ctl("portals", "list") == []
        system.add_portal("live", "MassAIMH")
        live = HttpPortal(system, "live")
        for answer in (live.get("/v1/sandbox/mail"), live.get("/v1/sandbox/clock"), live.send("/v1/sandbox/clock", {"by": "1d"})):
            assert (answer.status, answer.json["reason"]) == (403, "not-a-sandbox"), answer


def check_short_outage():
    """`push --all` does not wait for the third failure, at which the portal is listed as failing."""
    with contextlib.ExitStack() as stack, System(settings='sandbox = "yes"\n') as system:
        stack.callback((receiver := Receiver()).stop)
        receiver.answer_with(503)
        system.doors.ctl("portals", "add", "brief", "--associations", "MassAIMH", "--webhook", receiver.url + "/switch")
        publish(system, "brief")
        assert run(system, "clock", "advance", "1m")[0] == 0
        wait_until("two failures", lambda: system.doors.ctl("portals", "show", "brief")["endpoint"].get("failures") == 2)
        receiver.answer_with(200)
        assert system.doors.ctl("portals", "push", "--all") == {"sentAgain": OUTCOMES, "arrived": OUTCOMES}


def main():
    receiver = Receiver()
    receiver.answer_with(500)
    paths = {"hanging": "/hang", "gone": "/gone", "failing": "/switch", "well": "/ok"}
    try:
        with System(settings='sandbox = "yes"\n') as system:  # which calls its own machine without a setting
            keys = {portal: system.doors.ctl("portals", "add", portal, "--associations", "MassAIMH",
                                             "--webhook", receiver.url + path) for portal, path in paths.items()}
            for portal in paths:  # the dead ones first
                publish(system, portal)
            check_order(receiver, system, keys)
            check_gone(receiver, system)
            check_corrected(receiver, system, keys)
            check_pushed_again(receiver, system)
            check_new_secret(receiver, system, keys)
            check_revoked(receiver, system)
            assert len(receiver.received("/hang")) >= 1, "the dead one was asked"
            assert row_of(system, "hanging")["undelivered_from"] == 1, "and nothing of it is forgotten"
            check_one_unreadable(system)
        check_refused()
        check_short_outage()
    finally:
        receiver.stop()


if __name__ == "__main__":
    main()
