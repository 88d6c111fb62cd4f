#!/usr/bin/python3
"""An event whose receipt said "pending" because its subject waited for a repair gets exactly one answer among the
outcomes, wherever it waited and whoever judges it."""
import contextlib

from portals import HttpPortal, cloud_event, day, registration, training
from system import System, dump, wait_until

GARBAGE = b"\xff\xfe no state of ours"


def restart(system, program):
    """The program has the state in memory."""
    service = f"{program}.0"
    old = system.pid(service)
    system.forget_deaths(service)
    assert system.kill(service)
    wait_until(f"{service} answers", lambda: system.pid(service) not in (-1, old) and system.row(service)["state"] == "running")


@contextlib.contextmanager
def damaged(system, program, *aggregates):
    """Spoils the stored aggregates.  At the end, an operator mends them and retries what waited."""
    system.wait_quiet()
    keys = [system.redis("--scan", "--pattern", f"{{{program}:*}}:a:{each}").strip() for each in aggregates]
    heads = {key: system.redis("--raw", "HGET", key, "head", raw=True)[:-1] for key in keys}
    assert all(heads.values()), heads
    for key in keys:
        system.redis("-x", "HSET", key, "head", stdin=GARBAGE)
    restart(system, program)
    yield
    wait_until("the dead letters", lambda: len(system.doors.ctl("dead", "list", may_fail=True)) == len(keys))
    system.doors.run("dead", "retry", "--all")  # too early, so it must answer no event
    for key, head in heads.items():
        system.redis("-x", "HSET", key, "head", stdin=head)
    restart(system, program)
    assert system.doors.run("dead", "retry", "--all") == 0
    system.wait_quiet()


def send(portal, result, *events):
    for event in events:
        answer = wait_until("the door takes it", lambda: (a := portal.post(event)).status not in (429, 503) and a)
        assert answer.json.get("result") == result, (event, answer)


def membership(key, person):
    return cloud_event(key, "membership.verified", f"person/{person}", association="MassAIMH", untilOn="2098-12-31")


def answers(portal):
    """For each event, what the outcomes say became of it."""
    said = {}
    for outcome in portal.outcomes():
        _, is_answer, kind = outcome["type"].removesuffix(".v1").partition("org.endorse.event.")
        if is_answer:
            said.setdefault(outcome["data"]["event"], []).append(kind)
    return said


def main():
    with System() as system:
        system.add_portal("mender", "MassAIMH")
        portal = HttpPortal(system, "mender")
        send(portal, "applied", registration("at-once", "A-1"), membership("ann", "ann"), membership("bo", "bo"),
             membership("twin", "twin"))
        send(portal, "held", training("held-before", "A-2"))
        send(portal, "pending",
             cloud_event("import", "standing.imported", "person/ann", association="MassAIMH", category="FA", ageLine="IMH",
                         endorsedOn="2020-06-15", renewedUntilOn=day(-20), importId="list"),
             cloud_event("release", "standing.import.released", "person/ann", association="MassAIMH", importId="list"),
             cloud_event("join", "person.joined", "person/bo", otherPersonId="twin", reason="Signed up twice"))
        system.wait_quiet()
        expected = answers(portal)
        later_membership = {"association": "MassAIMH", "untilOn": "2099-12-31"}
        waiting = [
            (training("first", "A-1"), ["applied"]),
            (training("behind", "A-1", entry="T-2"), ["applied"]),
            (training("again", "A-1", entry="T-2"), ["unchanged"]),
            (cloud_event("wrong", "application.entry.withdrawn", "application/A-1", entryId="unknown"), ["refused"]),
            (training("held-after", "A-2", entry="T-2"), ["held", "applied"]),
            (registration("registration", "A-2", "P-2"), ["applied"]),
            (cloud_event("person-first", "membership.verified", "person/ann", **later_membership), ["applied"]),
            (cloud_event("person-behind", "reviewer.enrolled", "person/ann", association="MassAIMH", category="MHS",
                         ageLine="IMH"), ["applied"]),
            (cloud_event("for-renewal", "renewal.no-sanction.attested", "person/ann", association="MassAIMH",
                         attestedOn=day(1)), ["applied"]),
            (cloud_event("passed-on", "membership.verified", "person/twin", **later_membership), ["applied"]),
            (cloud_event("continuing", "reviewer.enrolled", "person/bo", association="MassAIMH", category="MHS",
                         ageLine="IMH"), ["applied"])]
        with damaged(system, "intake", "application:A-1", "application:A-2", "person:ann", "person:twin", "person:bo"):
            send(portal, "pending", *(event for event, _ in waiting))
        with damaged(system, "renewal", "standing:MassAIMH~ann"):
            send(portal, "pending", *(cloud_event(f"in-renewal-{number}", "renewal.fee.paid", "person/ann", association="MassAIMH",
                                                  paymentId=f"check-{number}", kind="FEE_RENEWAL", amountMinor=1000,
                                                  currency="USD", paidOn=day(1)) for number in (1, 2)))

        expected |= {event["id"]: said for event, said in waiting}
        expected |= {"held-before": ["held", "applied"], "in-renewal-1": ["applied"], "in-renewal-2": ["applied"]}
        said = answers(portal)
        assert said == expected, dump({key: (said.get(key), expected.get(key)) for key in said | expected
                                       if said.get(key) != expected.get(key)})
        assert "at-once" not in said, "its receipt was its answer"
        types = {each["data"]["event"]: each["data"]["type"] for each in portal.outcomes() if each["type"].endswith("event.applied.v1")}
        for event, kinds in waiting:
            assert types.get(event["id"], event["type"]) == event["type"], event
            assert portal.get(f"/v1/events/{event['id']}?subject={event['subject']}").json["result"] == kinds[-1], event


if __name__ == "__main__":
    main()
