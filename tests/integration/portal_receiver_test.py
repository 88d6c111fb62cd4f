#!/usr/bin/python3
"""The example receiver stores each outcome once and in order: when it is pushed twice, when the receiver is killed, when
the secret changes, and when a restore makes sequence numbers repeat.  The guide's way to skip an outcome works."""
import base64
import contextlib
import hmac
import json
import os
import sqlite3
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from portals import HttpPortal, fetch, registration
from system import PATIENCE, ROOT, System, dump, wait_until

PROGRAM = Path(ROOT, "deploy", "examples", "portal", "receiver.py")


class Receiver:
    def __init__(self, database, secret):
        self.database, self.secret, self.port = database, secret, 0

    @contextlib.contextmanager
    def running(self):
        """It ends with a crash, and starts again on the same port."""
        with subprocess.Popen([sys.executable, PROGRAM, self.database, str(self.port)], text=True, stdout=subprocess.PIPE,
                              env=os.environ | {"ENDORSE_WEBHOOK_SECRET": self.secret}) as process:
            try:
                self.port = int(process.stdout.readline().split()[-1])
                self.url = f"http://127.0.0.1:{self.port}/hook"
                yield
            finally:
                process.kill()

    def stored(self):
        if not self.database.exists():
            return []
        with contextlib.closing(sqlite3.connect(self.database)) as database:
            return [json.loads(body) for body, in database.execute("SELECT body FROM inbox ORDER BY position")]


def register(portal, name):
    assert portal.post(registration(name, name, f"P-{name}")).status == 202
    wait_until(f"the outcome of {name}", lambda: [each for each in portal.outcomes() if each.get("cause") == name])


def wait_delivered(system, portal):
    system.wait_quiet()
    wait_until("all is delivered", lambda: (hook := portal.get("/v1/webhook").json)["delivered"] == hook["last"])


def deliveries(portal):
    return portal.get("/v1/webhook/deliveries?limit=100").json["deliveries"]


def wait_failing(portal):
    wait_until("a failed push", lambda: not deliveries(portal)[0]["delivered"])


def push_from(portal, sequence):
    answer = portal.send("/v1/webhook/push", {"from": sequence})
    assert answer.status == 200, answer


def check_signatures(receiver):
    body, now = json.dumps({"id": "made-up", "sequence": 1}).encode(), int(time.time())

    def headers(secret=receiver.secret, timestamp=now, signed=body):
        digest = hmac.digest(base64.b64decode(secret.removeprefix("whsec_")), f"made-up.{timestamp}.".encode() + signed, "sha256")
        return {"webhook-id": "made-up", "webhook-timestamp": str(timestamp), "webhook-signature": "v1," + base64.b64encode(digest).decode()}

    for wrong in ({}, headers(secret="whsec_" + "A" * 32), headers(signed=b"{}"), headers(timestamp=now - 400),
                  headers(timestamp=now + 400), headers(timestamp="nan"), headers() | {"webhook-id": "other"},
                  headers() | {"webhook-signature": "v1,é"}):
        assert fetch(receiver.url, body, wrong).status == 401, wrong
    assert fetch(receiver.url, b"{}", headers(signed=b"{}")).status == 204, "these requests differ from a good one in one way only"
    assert receiver.stored() == []


def check_restart(system, portal, receiver):
    with receiver.running():
        check_signatures(receiver)
        assert portal.send("/v1/webhook", {"url": receiver.url, "ed25519": True}).status == 200
        assert portal.send("/v1/webhook/test", {}).json["delivered"]
        register(portal, "before")
        wait_delivered(system, portal)
    register(portal, "while-down")
    wait_failing(portal)
    with receiver.running():
        wait_delivered(system, portal)
        assert receiver.stored() == portal.outcomes()
        assert portal.send("/v1/webhook/secret", {"keepPrevious": True}).status == 200
        attempts = len(deliveries(portal))
        push_from(portal, 1)
        wait_until("the repeats", lambda: len(deliveries(portal)) >= attempts + len(portal.outcomes()))
        wait_delivered(system, portal)
        assert receiver.stored() == portal.outcomes()


def backup(system, *words):
    subprocess.run([system.doors.endorsectl, "--state", system.state, "backup", *words], timeout=PATIENCE, check=True)


def check_restore(system, portal, receiver, file):
    with receiver.running():
        backup(system, "save", file)
        kept = len(portal.outcomes())
        for name in ("lost-1", "lost-2", "lost-3"):
            register(portal, name)
        wait_delivered(system, portal)
        before = portal.outcomes()
        system.stop()
        backup(system, "restore", file)
        system.start()
        register(portal, "after")
        wait_delivered(system, portal)
    new = portal.outcomes()[kept:]
    assert new[0]["type"] == "org.endorse.service.restored.v1", new
    assert {each["sequence"] for each in new} <= {each["sequence"] for each in before}, "the numbers must repeat"
    assert receiver.stored() == before + new, dump(receiver.stored())


def check_skip(system, portal, receiver):
    """The outcome that fails has another behind it, and then is the last of the log."""
    for names in ("skipped", "behind"), ("skipped-last",):
        stored = receiver.stored()
        for name in names:
            register(portal, name)
        system.wait_quiet()
        wait_failing(portal)
        delivered = portal.get("/v1/webhook").json["delivered"]
        skipped, *behind = portal.get(f"/v1/outcomes?after={delivered}").json["outcomes"]
        assert skipped["cause"] == names[0] and bool(behind) == (len(names) > 1), (skipped, behind)
        push_from(portal, delivered + 2)
        wait_until("the skip", lambda: portal.get("/v1/webhook").json["delivered"] == skipped["sequence"])
        with receiver.running():
            register(portal, f"after-{names[0]}")
            wait_delivered(system, portal)
        assert receiver.stored() == stored + portal.outcomes()[skipped["sequence"]:]


def main():
    assert len(PROGRAM.read_text().splitlines()) < 100, "it must stay short enough to read before one copies it"
    with System() as system, tempfile.TemporaryDirectory() as folder:
        system.add_portal("hooked", "MassAIMH")
        portal = HttpPortal(system, "hooked")
        assert portal.get("/docs/receiver.py").body == PROGRAM.read_bytes()
        receiver = Receiver(Path(folder, "portal.db"), portal.get("/v1/webhook/secret").json["secret"])
        check_restart(system, portal, receiver)
        check_restore(system, portal, receiver, Path(folder, "backup.age"))
        check_skip(system, portal, receiver)


if __name__ == "__main__":
    main()
