#!/usr/bin/python3
"""A relay that refuses us for ten days of the sandbox's clock and is mended: nobody is told "bounced", every letter leaves,
and people get the lost days back.  Then letters that failed for good are listed and sent again."""
import datetime
import subprocess

from portals import cloud_event
from relay import Relay
from system import System, dump, wait_until

PORTAL, DAYS = "outage", 10
REFUSAL = "550 5.7.1 Relaying denied. Authentication required."


def say(system, name, kind, subject, **data):
    event = cloud_event(name, kind, subject)
    event["data"] = data
    system.doors.publish(PORTAL, [event])


def person(system, who, email):
    say(system, f"{who}-name", "person.name.changed", f"person/{who}", displayName=f"{who.title()} Example")
    say(system, f"{who}-{email}", "person.address.changed", f"person/{who}", email=email)


def apply(system, name, applicant, rater):
    person(system, f"{name}-a", applicant)
    person(system, f"{name}-r", rater)
    say(system, f"{name}-registered", "application.registered", f"application/{name}", association="MassAIMH",
        personId=f"{name}-a", category="MHS", ageLine="IMH", registeredOn=system.doors.today().isoformat())
    say(system, f"{name}-rater", "application.rater.named", f"application/{name}", raterId=f"{name}-r",
        role="RATER_SUPERVISOR")


def mails(system, *options):
    return system.doors.ctl("mails", "list", *options)["mails"]


def request(system, name):
    stories = system.story(name)["stories"]
    return next(s for s in stories if s["aggregate"].startswith("reference/ratings/"))["state"]["requests"][0]


def last_day(system, name):
    return datetime.date.fromisoformat(request(system, name)["linkUntil"][:10])


def told(system, name):
    return [o["type"].removeprefix("org.endorse.") for o in system.outcomes(PORTAL)
            if o["subject"] == f"application/{name}"]


def nothing_is_given_up_for_a_refusal_of_us(system, relay):
    relay.refuse_all(REFUSAL)
    apply(system, "late", "ok.late.applicant@mail.example", "ok.late.rater@mail.example")
    waiting = wait_until("letters that wait", lambda: [m for m in mails(system) if m["state"] == "refused-us"]
                         if len(mails(system)) >= 3 else None)
    assert {m["code"] for m in waiting} == {"550 5.7.1"}, dump(waiting)
    assert "mail.example" not in dump(mails(system)) and "Example" not in dump(mails(system))
    first = last_day(system, "late")
    assert system.doors.run("clock", "advance", f"{DAYS}d") == 0
    assert not relay.accepted("ok.late.rater@mail.example")
    assert not mails(system, "--failed"), dump(mails(system))
    assert request(system, "late")["state"] == "requested"
    assert not [t for t in told(system, "late") if "mail" in t or "bounced" in t], told(system, "late")
    return first


def all_leave_when_it_is_mended(system, relay, first):
    relay.mend()
    count = system.doors.ctl("mails", "retry", "--all")
    assert count["sentAgain"] >= 3 and count["sentAgain"] == count["left"], dump(count)
    assert not mails(system), dump(mails(system))
    assert relay.accepted("ok.late.applicant@mail.example")
    system.wait_quiet()
    given = (last_day(system, "late") - first).days
    assert given == DAYS, f"{given} days were given back"
    text = relay.accepted("ok.late.rater@mail.example")[0]["data"].replace("=\r\n", "")
    day = last_day(system, "late") - datetime.timedelta(days=1)
    assert f"{day:%B} {day.day}, {day.year}" in text, text
    assert request(system, "late")["mailed"]
    print(f"a relay refused us for {DAYS} days: all letters left, {given} days were given back")


def the_others_leave_by_themselves(system, relay):
    relay.refuse_all(REFUSAL)
    apply(system, "alone", "ok.alone.applicant@mail.example", "ok.alone.rater@mail.example")
    apply(system, "ended", "ok.ended.applicant@mail.example", "ok.ended.rater@mail.example")
    wait_until("letters that wait", lambda: len([m for m in mails(system) if m["state"] == "refused-us"]) == 6)
    say(system, "ended-withdrawn", "application.withdrawn", "application/ended")
    wait_until("the rater's letter to be withdrawn", lambda: not [
        m for m in mails(system) if m["asker"] == "reference/ratings/ended"])
    assert system.kill("courier.0")
    wait_until("another courier", lambda: system.pid("courier.0") > 0 and system.row("courier.0")["state"] == "running")
    relay.mend()
    assert system.doors.run("clock", "advance", "10m") == 0
    wait_until("all letters", lambda: not mails(system))
    assert relay.accepted("ok.alone.rater@mail.example") and relay.accepted("ok.alone.applicant@mail.example")
    assert relay.accepted("ok.ended.applicant@mail.example") and not relay.accepted("ok.ended.rater@mail.example")
    print("a mended relay gets what waited without a word")


def what_failed_is_sent_again(system, relay):
    apply(system, "dead", "gone.applicant@mail.example", "gone.rater@mail.example")
    failed = wait_until("what failed", lambda: mails(system, "--failed") if len(mails(system, "--failed")) >= 3 else None)
    assert {m["code"] for m in failed} == {"550 5.1.1"}, dump(failed)
    assert mails(system, "--association", "VAIMH") == []
    wait_until("a word in the status", lambda: "mails-misaddressed" in dump(system.doors.ctl("status", may_fail=True)))
    person(system, "dead-a", "ok.mended.applicant@mail.example")
    system.wait_quiet()
    count = system.doors.ctl("mails", "retry", "--failed", may_fail=True)
    assert count["sentAgain"] == 3 and count["left"] == 2, dump(count)
    assert count["refused"] == [{"code": "550 5.1.1", "count": 1}], dump(count)
    assert len(relay.accepted("ok.mended.applicant@mail.example")) == 2
    person(system, "dead-r", "ok.mended.rater@mail.example")
    wait_until("the rater's letter", lambda: relay.accepted("ok.mended.rater@mail.example"))
    wait_until("a list of nothing", lambda: not mails(system))
    print("what failed was listed, sent again and counted")


def a_later_try_is_not_waited_for(system):
    say(system, "nowhere-registered", "application.registered", "application/nowhere", association="MassAIMH",
        personId="nowhere-a", category="MHS", ageLine="IMH", registeredOn=system.doors.today().isoformat())
    waiting = wait_until("a letter without an address", lambda: [m["id"] for m in mails(system) if m["state"] == "waiting"])
    before = system.metric("endorse_questions_total")
    said = subprocess.check_output([system.doors.endorsectl, "--state", system.state, "mails", "retry", waiting[0]], text=True)
    asked = system.metric("endorse_questions_total") - before
    assert asked < 2000, f"{asked} questions, though a look at the list takes one for each partition"
    assert said == "1 retried, 0 sent, 1 waiting for another try\n", said
    person(system, "nowhere-a", "ok.found@mail.example")
    system.wait_quiet()
    system.doors.ctl("mails", "retry", "--all")


def the_exam_desk_is_counted_by_week(system):
    """Which of its letters failed would tell who reads: two are "a few", and no list or filter has them."""
    def fail(name, partition):
        system.redis("ZADD", f"{{courier:{partition}}}:x:z:watch:desk-mails-failed", str(1798000000000), name)
    fail("desk-1", 7)
    fail("desk-2", 9)
    assert system.doors.ctl("mails", "list")["examDesk"] == [{"week": "2026-12-21", "count": "a few"}]
    fail("desk-3", 7)
    listed = system.doors.ctl("mails", "list", "--association", "MassAIMH")
    assert listed == {"mails": [], "examDesk": [{"week": "2026-12-21", "count": 3}]}, dump(listed)
    assert system.doors.run("mails", "retry", "desk-1") == 1
    print("letters of the exam desk are counted by week")


def main():
    relay = Relay()
    try:
        with System(settings=relay.settings()) as system:
            system.add_portal(PORTAL, "MassAIMH")
            first = nothing_is_given_up_for_a_refusal_of_us(system, relay)
            all_leave_when_it_is_mended(system, relay, first)
            the_others_leave_by_themselves(system, relay)
            what_failed_is_sent_again(system, relay)
            a_later_try_is_not_waited_for(system)
            the_exam_desk_is_counted_by_week(system)
    finally:
        relay.close()


main()
