#!/usr/bin/python3
"""A developer with the address, a token, and /docs: the walk runs as it is printed, every example works, every answer
is as documented, a generated client works, and the example outbox survives a crash of the service."""
import contextlib
import datetime
import html
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
import unittest.mock
from pathlib import Path

from documented_portal import DocumentedPortal
from system import BUILD, PATIENCE, ROOT, System, need_node_package, wait_until
from uploads import pdf

EXAMPLE = Path(ROOT, "deploy", "examples", "portal")
sys.path.insert(0, str(EXAMPLE))
import outbox  # noqa: E402
from portal import sign_up  # noqa: E402

EXAMPLE_YEAR = 2026
# These examples are valid, but their story has no deadline, failed exam, or audit for them to act on.
REFUSED = {"application-rater-reminded-1": "rater-reminded", "application-extended-1": "nothing-ends", "exam-retake-requested-1": "nothing-failed",
           "exam-appeal-requested-1": "nothing-failed", "renewal-audit-answered-1": "no-audit"}
AFTER_ANY_EVENT = {f"org.endorse.{name}.v1" for name in ("event.applied", "event.refused", "application.file.completed")}


@contextlib.contextmanager
def running(*command, **options):
    with subprocess.Popen([sys.executable, *command], text=True, **options) as process:
        try:
            yield process
        finally:
            process.kill()


def run(portal, *command, cwd=None, **environment):
    done = subprocess.run(command, cwd=cwd, capture_output=True, text=True, check=False, timeout=PATIENCE,
                          env=dict(os.environ, TOKEN=portal.token, **environment))
    assert done.returncode == 0, done.stdout[-3000:] + done.stderr
    return done.stdout


def check_walk(portal, hook):
    blocks = re.findall(r'<code class="language-sh">(.*?)</code>', portal.page("/docs") + portal.page("/docs/exam"), re.DOTALL)
    script = html.unescape("".join(blocks))
    assert script.startswith(f"URL={portal.url}\n"), script[:100]
    said = run(portal, "bash", "-euc", script, HOOK=hook)
    applying, renewing = said.split('"movingTo"')
    assert set(re.findall(r'"result":"(\w+)"', renewing)) <= {"applied", "pending"}, renewing
    results = re.findall(r'"result":"(\w+)"', applying)
    assert [result for result in results if result != "applied"] == ["refused"] and "about:blank" not in said, said
    for sign in ('"reason":"incomplete"', '"short": 2970', '"name": "Avery Example', "STANDING_ACTIVE",
                 "org.endorse.application.endorsed.v1", '"delivered":true', '"passed": false', "exam.appeal.started",
                 '"documentId":"transcript"', "/spec/ob/v3p0/context", '"OpenBadgeCredential"', "no one has changed it"):
        assert sign in said, (sign, said)


def check_webhook(portal, hook, received):
    for name in ("getSecret", "setSecret", "testWebhook", "pushAgain", "getWebhook", "listDeliveries"):
        portal.call(name)
    portal.call("setWebhook", {"url": hook, "ed25519": True})
    wait_until("the endorsement at the endpoint", lambda: "application.endorsed" in received.read_text())
    portal.call("setWebhook", {"url": None})
    for push in map(json.loads, received.read_text().split("\n")[:-1]):
        body = json.loads(push["body"])
        portal.check(body, portal.schemas["Outcome" if "sequence" in body else "WebhookTest"])


def prepare(portal, example, year):
    """What happens in the examples' story between two of them."""
    subject, name = example["subject"], example["id"].removesuffix("-1")
    if name == "application-submitted":
        for code in set(portal.call("getApplication", id="A-1")["missing"]):
            portal.send(subject, "application.exception.granted", exceptionId=code, requirement=code, reason="Test", decidedBy="c")
    elif name == "application-amended":
        portal.send(subject, "application.decision.recorded", reviewerId="reviewer-1", decision="DECISION_MORE_INFORMATION",
                    decidedOn=f"{year}-10-09")
    elif name == "exam-scheduled":
        portal.send(subject, "application.reviewer.assigned", reviewerId="reviewer-1")
        portal.send(subject, "application.decision.recorded", reviewerId="reviewer-1", decision="DECISION_APPROVE",
                    decidedOn=f"{year}-11-02")
        wait_until("the approval", lambda: portal.call("getApplication", id="A-1")["state"] == "exam-eligible")
    elif name in ("standing-import-withdrawn", "standing-retired"):
        portal.send(subject, "standing.imported", association=example["data"]["association"], category="FA", ageLine="IMH",
                    endorsedOn="2020-06-15", renewedUntilOn=f"{year}-12-31", importId="import-1")
    elif name == "standing-leave-started":
        wait_until("the transfer", lambda: portal.call("listPeople", association="VAIMH")["people"])


def result_of(portal, event):
    def judged():
        state = portal.call("getEvent", id=event["id"], subject=event["subject"])
        return state["result"] != "pending" and state
    return wait_until(f"the result of {event['id']}", judged)


def check_examples(system, portal):
    """The examples are dated for a November 2, so the clock moves to the next one, and their years with it."""
    year = int(portal.call("moveClock")["now"][:4]) + 1
    portal.call("moveClock", {"to": f"{year}-11-02T17:00:00Z"})
    wait_until("November", lambda: not portal.call("getClock")["movingTo"])
    printed = html.unescape(",".join(re.findall(r"<pre[^>]*><code>(.*?)</code>", portal.page("/docs/events"), re.DOTALL)))
    assert json.loads(f"[{printed}]") == [example for schema in portal.types.values() for example in schema.get("examples", [])]
    examples = json.loads(re.sub(r"\d{4}(?=-\d\d-\d\d)", lambda match: str(int(match[0]) + year - EXAMPLE_YEAR), f"[{printed}]"))
    refused = {}
    for example in examples:
        prepare(portal, example, year)
        portal.call("publish", example, dryRun="true")
        portal.call("publish", example, expect=[202])
        state = result_of(portal, example)
        if state["result"] != "applied":
            refused[example["id"]] = state["reason"]
        kind, key = example["subject"].split("/")
        portal.call("get" + kind.title(), id=key)
    assert refused == REFUSED, refused
    system.wait_quiet()
    brings = {example["id"]: AFTER_ANY_EVENT.union(portal.types[example["type"]]["x-outcomes"]) for example in examples}
    surprises = {(outcome["cause"], outcome["type"]) for outcome in portal.outcomes()
                 if outcome.get("cause") in brings and outcome["type"] not in brings[outcome["cause"]]}
    assert not surprises, sorted(surprises)
    assert {answer["status"] for answer in portal.call("publish", examples)["results"]} == {"duplicate"}
    return examples


def check_order(portal, examples):
    """Each example comes first to a new draft or person.  The guide names every one that is refused then."""
    table = portal.page("/docs/guide").split('id="order"')[1].split("</table>")[0]
    named = re.findall(r"<code>(.*?)</code>", "".join(re.findall(r"<tr>\s*<td.*?</td>", table)))
    [registration], sent = [example["data"] for example in examples if example["id"] == "application-registered-1"], []
    for number, example in enumerate(examples):
        subject = f"{example['subject']}-first-{number}"
        if subject.startswith("person/"):
            portal.send(subject, "person.name.changed", displayName="Pat Invented")
        elif "application.registered" not in example["type"]:
            portal.send(subject, "application.registered", **registration | {"personId": f"P-first-{number}"})
        unjoined = {"otherPersonId": "P-unjoined"} if "otherPersonId" in example["data"] else {}
        sent.append(example | {"subject": subject, "id": f"first-{number}", "data": example["data"] | unjoined})
    portal.call("publish", sent)
    unnamed = {}
    for event in sent:
        state, name = result_of(portal, event), event["type"].removeprefix("org.endorse.").removesuffix(".v1")
        # An incomplete submission is refused too, but waits for its facts.
        if state["result"] == "refused" and state["reason"] != "incomplete" and not {name, "." + name.split(".")[-1]} & set(named):
            unnamed[name] = state["reason"]
    assert not unnamed, unnamed


def check_documents(portal):
    for noun, listing, shelf in (("Document", "listDocuments", {"id": "A-1"}),
                                 ("Proof", "listProof", {"id": "P-1", "association": "MassAIMH"})):
        portal.call("upload" + noun, pdf(), documentId="d-1", kind="DOCUMENT_OTHER", **shelf)
        for verb in ("remove", "restore"):
            portal.call(verb + noun, documentId="d-1", **shelf)
        assert len(portal.call(listing, **shelf)["documents"]) == 1
        assert portal.call("download" + noun, documentId="d-1", **shelf) == pdf().decode()


def check_reads(portal):
    """Calls every route that has not been called yet."""
    portal.send("application/early", "application.submitted", submittedOn="2026-01-05")
    assert portal.call("getApplication", id="early")["state"] == "held"
    portal.call("getApplication", id="unknown", expect=[404])
    for row in portal.call("listApplications")["applications"]:
        for name in ("getApplication", "listEntries", "getCompetencies", "getAdvice"):
            portal.call(name, id=row["id"])
    for association in portal.call("listAssociations")["associations"]:
        portal.call("getRequirements", association=association["id"])
        assert portal.call("findCategory", association=association["id"], ageLine="IMH", workMonths=24)["categories"]
    portal.call("scoreEssays", id="early", expect=[422])
    portal.call("listHours", id="P-1")
    portal.call("getRatings", id="A-1", reviewer="reviewer-1")
    entry = portal.call("getRegistry", association="MassAIMH", name="Avery Example P-")["entries"][-1]
    portal.call("getCredential", association="MassAIMH", handle=entry["credential"].split("/")[-1])
    held = {"association": "MassAIMH", "category": "FA", "ageLine": "IMH"}
    portal.send("person/holder", "person.name.changed", displayName="Hollis Example")
    portal.send("person/holder", "standing.imported", **held, endorsedOn="2020-06-15", importId="import-2",
                renewedUntilOn=portal.call("getClock")["now"][:4] + "-12-31")
    wait_until("the import", lambda: portal.call("getPerson", id="holder")["standings"])
    portal.call("getHoldersCredential", id="holder", **held)
    portal.call("getIssuer", association="MassAIMH")
    portal.call("getKey", thumbprint=portal.call("listKeys")["keys"][0]["kid"].split("/")[-1])
    for name in ("getRevocationList", "getStatusList"):
        portal.call(name, association="MassAIMH", list=0)
    for name in sorted(set(portal.operations) - portal.called):
        portal.call(name)
    for path in set(re.findall(r'href="(/docs/[^"#]+)', portal.page("/docs/guide"))):
        assert portal.page(path)


def check_generated_client(portal, folder):
    (folder / "node_modules").symlink_to(Path(BUILD, "node", "node_modules"))
    (folder / "openapi.json").write_text(portal.page("/v1/openapi.json"))
    shutil.copy(Path(__file__).parent / "clients" / "generated.mts", folder)
    run(portal, "node_modules/.bin/openapi-typescript", "openapi.json", "-o", "endorse.d.ts", cwd=folder)
    run(portal, "node_modules/.bin/tsc", "--strict", "--skipLibCheck", "--module", "nodenext", "generated.mts", cwd=folder)
    assert json.loads(run(portal, "node", "generated.mjs", cwd=folder, URL=portal.url)) == [202, 400, "registered"]


def check_outbox(system, portal, path):
    environment = dict(os.environ, ENDORSE_URL=portal.url, ENDORSE_TOKEN=portal.token)
    database = outbox.connect(path)

    def command(*words, **changes):
        return subprocess.run([sys.executable, EXAMPLE / words[0], path, *words[1:]], env=environment | changes,
                              capture_output=True, text=True, check=False, timeout=PATIENCE)

    keys = [sign_up(database, "MassAIMH", f"Blake Sample {n}", f"blake{n}@home.example", datetime.date(2026, 1, 5))
            for n in range(40)]
    # Our lock keeps the relay from noting its first receipts, so the crash always comes with events on both sides.
    database.execute("BEGIN IMMEDIATE")
    with running(EXAMPLE / "outbox.py", path, "relay", env=environment, stderr=subprocess.PIPE) as relay:
        wait_until("the first events", lambda: portal.call("listEvents")["events"])
        for service in system.services():
            if service.startswith(("redis", "intake", "gateway")):
                assert system.kill(service)
        database.rollback()
        assert relay.wait(PATIENCE) == 0, relay.stderr.read()

    # The portal loses some receipts, and has others for events that Endorse lacks.
    keys.append(command("portal.py", "MassAIMH", "Casey Sample", "casey@home.example", "2026-01-05").stdout.strip())
    with database:
        database.execute("UPDATE outbox SET status = 'accepted', receipt = 'lost' WHERE status IS NULL")
        database.execute("UPDATE outbox SET status = NULL, receipt = NULL WHERE position <= 6")
        database.execute("UPDATE outbox SET result = 'pending' WHERE position = 9")
    assert command("outbox.py", "reconcile").returncode == 0
    assert database.execute("SELECT count(*) FROM outbox WHERE result = 'applied' AND receipt != 'lost'").fetchone() == (123,)
    system.wait_quiet()
    assert sorted(outcome["data"]["personId"] for outcome in portal.outcomes(type="org.endorse.application.accepted")) == sorted(keys)
    assert not portal.outcomes(type="org.endorse.event."), "an event was judged twice"

    # After a restore, an older event can be sent again behind a newer one.
    reordered = outbox.connect(":memory:")
    for language, ago in ("es", 120), ("en", 60):
        with unittest.mock.patch("time.time", return_value=time.time() - ago):
            outbox.record(reordered, f"person/{keys[0]}", "person.language.chosen", {"language": language})
    bodies = [body for (body,) in reordered.execute("SELECT body FROM outbox ORDER BY position DESC")]
    receipts = [outbox.Endorse(portal.url, portal.token).call("/v1/events", f"[{body}]") for body in bodies]
    assert "unchanged" in str(receipts[1]), receipts

    sign_up(database, "MassAIMH", "Devon Sample", "no address", datetime.date(2199, 1, 1))
    assert command("outbox.py", "relay", ENDORSE_TOKEN="wrong").returncode == 2
    failed = command("outbox.py", "relay")
    assert (failed.returncode, len(failed.stdout.splitlines())) == (1, 2), failed


def main():
    need_node_package("openapi-typescript")
    with System() as system, tempfile.TemporaryDirectory() as name, \
            running(Path(ROOT, "tests", "kit", "webhook_server.py"), name, stdout=subprocess.PIPE) as receiver:
        folder, hook = Path(name), f"http://127.0.0.1:{int(receiver.stdout.readline())}/ok"
        system.add_portal("walk", "MassAIMH")
        system.add_portal("examples", "MassAIMH", "VAIMH", "CT-AIMH")
        system.add_portal("outbox", "MassAIMH")
        system.doors.ctl("portals", "set", "examples", "--ratings", "yes")
        walk, examples, relayed = (DocumentedPortal(system.http, system.token(each)) for each in ("walk", "examples", "outbox"))
        check_walk(walk, hook)
        check_webhook(walk, hook, folder / "received.jsonl")
        check_generated_client(walk, folder)
        printed = check_examples(system, examples)
        walk.outcomes()
        examples.called |= walk.called
        check_documents(examples)
        check_reads(examples)
        check_order(examples, printed)
        check_outbox(system, relayed, folder / "portal.db")


if __name__ == "__main__":
    main()
