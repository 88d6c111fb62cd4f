#!/usr/bin/python3
"""Batches of events over HTTP: one result for each, in order; a bad one harms no other; 500 usual events fit; the same
batch again changes nothing; a batch that meets a closed intake says which events to send again."""
import concurrent.futures
import json
import os
import subprocess

from portals import HttpPortal, cloud_event, registration, training
from system import System, wait_until

BATCH = "application/cloudevents-batch+json"


def send(portal, events, status=200):
    body = events if isinstance(events, bytes) else json.dumps(events).encode()
    answer = portal.post(body, kind=BATCH)
    unlike = [result for result in answer.json.get("results", []) if result["status"] not in ("accepted", "duplicate")]
    assert answer.status == status, (answer, unlike[:3])
    return answer.json["results"]


def words(results):
    return [result["status"] for result in results]


def check_each_its_own(portal):
    good = [registration("b-1", "batch"), training("b-2", "batch")]
    foreign = registration("b-3", "elsewhere", association="VAIMH")
    nameless = dict(training("b-4", "batch"), id="")
    broken = json.dumps(training("b-5", "batch")).replace('"id": ', '"id": "x", "id": ')  # a member twice
    unreadable = json.dumps(training("b-6", "batch", entry="T-\u00ff"), ensure_ascii=False).encode("latin-1")
    parts = [json.dumps(good[0]).encode(), json.dumps(foreign).encode(), json.dumps(nameless).encode(), broken.encode(),
             unreadable, b"17", json.dumps(good[1]).encode(), json.dumps(dict(good[1], data=dict(good[1]["data"], hoursHundredths=1))).encode()]
    results = send(portal, b"[" + b",".join(parts) + b"]", status=207)
    assert words(results) == ["accepted", "denied", "invalid", "invalid", "invalid", "invalid", "accepted", "conflict"], results
    assert [result.get("id") for result in results] == ["b-1", "b-3", None, None, None, None, "b-2", "b-2"], results
    assert results[1]["reason"] == "association-not-allowed" and results[2]["field"] == "id", results
    assert all(result["detail"] for result in results if result["status"] not in ("accepted", "duplicate")), results
    again = send(portal, good)
    assert words(again) == ["duplicate", "duplicate"], again
    assert [result["receipt"] for result in again] == [results[0]["receipt"], results[6]["receipt"]], "one receipt for one event"
    assert portal.post(good[0]).json == again[0], "a single event's answer is the same"
    assert send(portal, []) == []
    answer = portal.post(b"[" + parts[0] + b',{"id": "a stray " quote"}]', kind=BATCH)
    assert answer.status == 400 and "event 2" in answer.json["detail"], answer


def check_a_full_one(portal):
    events = [registration("full-0", "full")] + [
        training(f"full-{number}", "full", entry=f"T-{number}-of-a-portal-with-long-names-{number:016x}")
        for number in range(1, 500)]
    size = len(json.dumps(events))
    assert size > 150_000, size
    results = send(portal, events)
    assert [result["id"] for result in results] == [event["id"] for event in events]
    assert set(words(results)) == {"accepted"}, results[:3]
    answer = portal.post(json.dumps(events + [registration("full-500", "full")]).encode(), kind=BATCH)
    assert answer.status == 400 and "500" in answer.json["detail"], answer
    print(f"500 events in {size // 1024} KiB")


def check_order(system, portal):
    """Events of one subject take effect in the order of the list."""
    names = [cloud_event(f"name-{number}", "person.name.changed", "person/ordered", displayName=f"Name {number}") for number in range(40)]
    receipts = [result["receipt"] for result in send(portal, names)]
    versions = [int(receipt.split("-")[1]) for receipt in receipts]
    assert versions == sorted(versions) and len(set(versions)) == 40, versions


def send_until_stored(portal, events):
    body = json.dumps(events).encode()
    return wait_until("the whole batch", lambda: (answer := portal.post(body, kind=BATCH)).status == 200 and answer.json["results"])


def check_twice_at_once(portal):
    """A portal that has given up waiting sends its batch again, while the first is still being worked on."""
    for run in range(4):
        names = [cloud_event(f"twice-{run}-{number}-{person}", "person.name.changed", f"person/twice-{run}-{person}",
                             displayName=f"Name {number}") for number in range(12) for person in range(20)]
        with concurrent.futures.ThreadPoolExecutor() as pool:
            first, second = pool.map(send_until_stored, [portal] * 2, [names] * 2)
        assert [result["receipt"] for result in first] == [result["receipt"] for result in second]
        for person in range(20):
            versions = [int(result["receipt"].split("-")[1]) for result in first[person::20]]
            assert versions == sorted(versions), versions


def check_damaged(system, portal):
    """A damaged record takes no name, so what follows for it must wait too.  Everyone else goes on."""
    assert words(send(portal, [cloud_event("first", "person.name.changed", "person/damaged", displayName="Dee Example")])) == ["accepted"]
    system.wait_quiet()
    key = system.redis("--scan", "--pattern", "{intake:*}:a:person:damaged")
    assert system.redis("HSET", key, "head", "garbage") == "0"
    system.kill("intake.0")  # It has the record in memory.
    wait_until("intake is back", lambda: portal.post(registration("b-1", "batch")).status == 200)
    events = [cloud_event("second", "person.name.changed", "person/damaged", displayName="Dee Sample"),
              cloud_event("third", "person.language.chosen", "person/damaged", language="es"),
              *(training(f"other-{number}", "batch", entry=f"O-{number}") for number in range(60))]
    results = send(portal, events, status=207)
    assert words(results) == ["busy", "busy"] + ["accepted"] * 60, results
    assert results[0]["reason"] == "damaged" and "operator" in results[0]["detail"], results[0]
    assert wait_until("the operator is told", lambda: system.doors.ctl("dead", "list", may_fail=True))
    # The same holds for a file that goes through the other door.
    lines = [event | {"id": f"line-{number}"} for number, event in enumerate([events[0], *[events[1]] * 20, events[2]])]
    with concurrent.futures.ThreadPoolExecutor() as pool:
        publishing = pool.submit(system.doors.publish, "batches", lines)
        wait_until("the last line", lambda: portal.get("/v1/events/line-21?subject=application/batch").status == 200)
        system.doors.ctl("dead", "repair", "--all")
    assert [receipt["id"] for receipt in publishing.result()] == [line["id"] for line in (lines[-1], *lines[:-1])], publishing.result()
    system.wait_quiet()
    assert words(send(portal, events)) == ["accepted"] * 2 + ["duplicate"] * 60


def check_what_a_file_is_told(system):
    def publish(file, text=""):
        return subprocess.run([system.doors.endorsectl, "--state", system.state, "publish", "--portal", "batches", file],
                              input=text, capture_output=True, text=True, check=False)
    done = publish("-", json.dumps(registration("again", "batch", "someone-else")))
    assert done.returncode == 0 and "again: stored, but refused by the rules: " in done.stderr, done
    assert "verdict" not in done.stderr, done
    form = dict(training("unheld", "batch"), type="org.endorse.renewal.submitted.v1", subject="person/unheld",
                data={"association": "MassAIMH", "category": "FS", "ageLine": "IMH", "submittedOn": "2026-10-01"})
    done = publish("-", json.dumps(form))
    assert done.returncode == 0 and "no verdict in the receipt: 1." in done.stderr and "outcomes --portal batches" in done.stderr, done
    done = publish(system.state)
    assert done.returncode == 78 and "Cannot read" in done.stderr, done


def check_closed(system, portal):
    service = os.path.join(system.state, "run", "service", "intake.0")
    subprocess.run(["s6-svc", "-wD", "-d", service], check=True)
    events = [training(f"closed-{number}", "full", entry=f"C-{number}") for number in range(200)]
    answer = portal.post(json.dumps(events).encode(), kind=BATCH)
    assert answer.status == 503 and int(answer.headers["Retry-After"]) >= 1, answer
    subprocess.run(["s6-svc", "-wU", "-u", service], check=True)
    wait_until("the same batch is taken", lambda: portal.post(json.dumps(events).encode(), kind=BATCH).status == 200)


def main():
    with System(settings='portal_rate = "100000"\n') as system:
        system.add_portal("batches", "MassAIMH")
        portal = HttpPortal(system, "batches")
        check_each_its_own(portal)
        check_a_full_one(portal)
        check_order(system, portal)
        check_twice_at_once(portal)
        check_damaged(system, portal)
        check_what_a_file_is_told(system)
        check_closed(system, portal)
    print("batches: one result for each event, in order")


if __name__ == "__main__":
    main()
