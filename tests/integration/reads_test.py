#!/usr/bin/python3
"""A portal reads back its applications, its people, and the rules, and nothing of another portal's.
Every outcome names its cause."""
import datetime
import itertools
import json

from desk_house import partition
from portals import HttpPortal, cloud_event, day, fetch, registration, training
from story import application, endorse, go_to_renewal_season
from system import System, dump, wait_until


def send(system, portal, *events):
    answer = portal.post(list(events), "application/cloudevents-batch+json")
    assert answer.status == 200, answer
    system.wait_quiet()


def read(portal, path):
    answer = portal.get("/v1/" + path)
    assert answer.status == 200, (path, answer)
    return answer.json


def by(member, rows):
    return {row[member]: row for row in rows}


def ids(portal, name, query=""):
    return sorted(row["id"] for row in portal.listed(name, query))


def check_draft(system, portal):
    """Held, then registered; what is short and by how much; the tag changes only with the answer."""
    send(system, portal, training("early", "D-1"))
    held = read(portal, "applications/D-1")
    assert held["waiting"]["for"] == "registration" and [e["event"] for e in held["heldEvents"]] == ["early"], held
    send(system, portal, registration("d1", "D-1"),
         cloud_event("d2", "application.submitted", "application/D-1", submittedOn=day(5)))
    first = portal.get("/v1/applications/D-1")
    draft = first.json
    hours = by("requirement", draft["requirements"])["training"]
    assert (hours["have"], hours["short"], hours["by"]) == (150, hours["needed"] - 150, ["T-1"]), hours
    assert draft["waiting"]["for"] == "submission" and not draft["complete"] and "training" in draft["missing"], draft
    assert draft["submission"]["event"] == "d2" and "ratings" in draft["submission"]["missing"], draft["submission"]

    def again():
        return fetch(system.http + "/v1/applications/D-1",
                     headers={**portal.headers(), "If-None-Match": first.headers["ETag"]})
    assert again().status == 304 and "private" in first.headers["Cache-Control"]
    send(system, portal, training("d3", "D-1", "T-2", hours["short"]))
    assert "training" not in again().json["missing"] and set(by("entryId", again().json["entries"])) == {"T-1", "T-2"}


def check_requirements(portal):
    """They are those that the draft is judged by."""
    assert [row["id"] for row in read(portal, "associations")["associations"]] == ["MassAIMH"]
    draft = read(portal, "applications/D-1")
    rules = read(portal, "associations/MassAIMH/requirements?on=" + draft["edition"])
    categories = by("category", rules["categories"])
    assert [(r["requirement"], r["needed"], r.get("roles")) for r in categories["FA"]["requirements"]] == \
        [(r["requirement"], r["needed"], r.get("roles")) for r in draft["requirements"]], dump(categories["FA"])
    assert [form["form"] for form in categories["MHM_P"]["exam"]["forms"]] == ["mentor-policy-1"], dump(categories["MHM_P"])
    assert "FEE_REGISTRATION" in by("kind", categories["FA"]["fees"]) and rules["renewal"]["renewalDue"] >= rules["on"]
    for link in (rules["ethics"]["url"], categories["FA"]["names"][0]["questions"]):
        assert portal.get(link).status == 200, link
    other = portal.get("/v1/associations/VAIMH/requirements")
    assert other.status == 404 and "MassAIMH" in other.json["detail"], other


def check_endorsed(portal, case):
    done = read(portal, f"applications/{case.id}")
    assert done["state"] == "endorsed" and done["complete"] and "waiting" not in done, dump(done)
    assert [rater["countable"] for rater in done["raters"]] == [True, True, False, True], done["raters"]
    person = read(portal, f"people/{case.person}")
    (standing,), (renewal,) = person["standings"], person["renewals"][0]["categories"]
    assert standing["status"] == "STANDING_ACTIVE" and renewal["renewalDue"] == standing["renewalDue"], dump(person)
    assert "submission" in renewal["missing"], dump(renewal)
    assert person["hasName"] and case.name not in json.dumps(person) and "@" not in json.dumps(person)
    assert ids(portal, "people", "status=STANDING_ACTIVE&renewalDueBy=" + standing["renewalDue"]) == [case.person]
    assert ids(portal, "people", "renewalDueBy=" + day(2)) == []
    assert {"P-1", case.person, case.raters[0].id} <= set(ids(portal, "people"))


def check_other_portals(system, portal, case):
    """One of the same association, and one of another that has an application of the same person."""
    rival, far = HttpPortal(system, "rival"), HttpPortal(system, "far")
    send(system, portal, training("h1", "H-1"))
    send(system, rival, training("r1", "D-1", "T-9"),
         cloud_event("r2", "person.name.changed", f"person/{case.person}", displayName="Other Example"))
    for name, key in (("applications", "D-1"), ("applications", "H-1"), ("people", case.person), ("people", "no%20id")):
        theirs, none = rival.get(f"/v1/{name}/{key}"), rival.get(f"/v1/{name}/none")
        assert (theirs.status, theirs.body) == (404, none.body), (theirs, none)
        assert read(rival, name) == {name: [], "next": None}
        assert fetch(f"{system.http}/v1/{name}/{key}").status == 401
    send(system, far, cloud_event("f0", "person.name.changed", f"person/{case.person}", displayName=case.name),
         registration("f1", "F-1", case.person, "VAIMH"))
    shared = read(far, f"people/{case.person}")
    assert shared["standings"] == shared["memberships"] == shared["renewals"] == [], shared
    assert ids(far, "people") == [case.person] and ids(far, "people", "status=STANDING_ACTIVE") == []
    assert ids(portal, "applications", f"personId={case.person}") == [case.id]


def check_lists(system, portal, case):
    """More in one partition than intake reads at a time."""
    many = list(itertools.islice((key for n in itertools.count() if partition(key := f"L-{n}") == 127), 53))
    events = [registration(key, key, key) for key in many]
    for event in events:
        event["data"]["imported"] = True  # no letters
    send(system, portal, *events)
    everything = sorted(many + ["D-1", case.id])
    for limit in (1, 7, 54, 500):
        assert ids(portal, "applications", f"limit={limit}") == everything, limit
    assert len(read(portal, "applications?limit=7")["applications"]) <= 7
    assert ids(portal, "applications", "state=endorsed&association=MassAIMH") == [case.id]
    assert ids(portal, "applications", "waitingFor=submission&category=FA&limit=20") == sorted(many + ["D-1"])
    assert ids(portal, "applications", "ageLine=ECMH") == []
    for path, field, hint in (("applications?state=done", "state", "under-review"),
                              ("applications?category=", "category", "MHM_C"),
                              ("applications?association=VAIMH", "association", "MassAIMH"),
                              ("applications?waitingFor=%C3%A9", "waitingFor", "exam-result"),
                              ("applications?personId=a%20b", "personId", "ID"),
                              ("applications?status=endorsed", "status", "state"),
                              ("applications?after=a%2Fb", "after", "next"),
                              ("people?limit=0", "limit", "500"),
                              ("people?renewalDueBy=2026-02-30", "renewalDueBy", "real day"),
                              ("associations/MassAIMH/requirements?on=soon", "on", "real day")):
        answer = portal.get("/v1/" + path)
        assert answer.status == 400 and answer.json["field"] == field and hint in answer.json["detail"], (path, answer)
    for extreme in ("0000-01-01", "1900-01-01", "1970-01-01", "2199-12-31", "9999-12-31"):
        assert portal.get("/v1/associations/MassAIMH/requirements?on=" + extreme).status in (200, 400), extreme


# ---- outcomes ----

def told(portal, kind, subject):
    return [o for o in portal.outcomes() if o["type"] == f"org.endorse.{kind}.v1" and o["subject"] == subject]


def causes(portal, kind, subject):
    return [outcome["data"]["causedBy"]["kind"] for outcome in told(portal, kind, subject)]


def ends(portal, key):
    """What the portal was told about its event."""
    return [o["type"].split(".")[3] for o in portal.outcomes() if o["data"].get("event") == key]


def check_causes(system, portal, case):
    """Through other programs and subjects; another portal's event is not named."""
    subject, person = f"application/{case.id}", f"person/{case.person}"
    assert causes(portal, "application.rater.declined", subject) == ["rater"]
    assert causes(portal, "application.file.completed", subject) == ["rater"]
    (decided,), (standing,) = told(portal, "application.endorsed", subject), told(portal, "standing.changed", person)
    assert standing["cause"] == decided["cause"], dump(standing)
    assert standing["data"]["causedBy"] == {"kind": "event", "event": decided["cause"], "subject": subject}, dump(standing)
    send(system, HttpPortal(system, "rival"),
         cloud_event("r3", "standing.extended", person, association="MassAIMH", reason="Illness", decidedBy="c-1",
                     untilOn=after(standing["data"]["renewalDue"], 5)))
    foreign = told(portal, "standing.changed", person)[-1]
    assert "cause" not in foreign and foreign["data"]["causedBy"] == {"kind": "other-portal"}, dump(foreign)


def check_late_ends(system, portal):
    """Events that were held, or that another record judges."""
    assert ends(portal, "early") == ["held", "applied"] and ends(portal, "d3") == []
    send(system, portal, cloud_event("j1", "person.joined", "person/J-1", otherPersonId="J-2", reason="Entered twice"))
    send(system, portal, *(cloud_event(key, "person.name.changed", "person/J-2", displayName="Joined Example")
                           for key in ("j2", "j3")),
         cloud_event("e1", "person.name.changed", "person/E-1", displayName="Erased Example"),
         cloud_event("e2", "person.erasure.requested", "person/E-1", requestedOn=day(1)))
    assert [ends(portal, key) for key in ("j1", "j2", "j3")] == [["applied"], ["applied"], ["unchanged"]]
    assert wait_until("the erasure", lambda: told(portal, "person.erased", "person/E-1"))[0]["cause"] == "e2"
    assert read(portal, "people/E-1")["state"] == "erased"


def after(date, days):
    return (datetime.date.fromisoformat(date) + datetime.timedelta(days=days)).isoformat()


def today(portal):
    return read(portal, "associations/MassAIMH/requirements")["on"]


def advance(system, portal, date):
    days = (datetime.date.fromisoformat(date) - datetime.date.fromisoformat(today(portal))).days
    if days > 0:
        system.doors.ctl("clock", "advance", f"{days}d")


def check_time(system, portal, case):
    """A rater is not reached and then stays silent; a renewal opens, gets a fee twice, and lapses."""
    person = f"person/{case.person}"

    def renewal():
        return read(portal, f"people/{case.person}")["renewals"][0]
    send(system, portal, cloud_event("t1", "application.rater.named", "application/D-1", raterId="R-1", role="RATER_TEACHER"))
    assert wait_until("no address", lambda: causes(portal, "application.rater.unreachable", "application/D-1")) == ["delivery"]
    send(system, portal, cloud_event("t2", "person.address.changed", "person/R-1", email="r1@office.example"))
    due = renewal()["categories"][0]["renewalDue"]
    advance(system, portal, after(due, 2))  # within the extension
    opened, = wait_until("the opening", lambda: told(portal, "renewal.opened", person))
    assert opened["data"]["renewalDue"] == due and "submission" in opened["data"]["missing"], dump(opened)
    for key in ("t3", "t4"):
        send(system, portal, cloud_event(key, "renewal.fee.paid", person, association="MassAIMH", paymentId="pay-r",
                                         kind="FEE_RENEWAL", amountMinor=50000, currency="USD", paidOn=due, reference="check 4711"))
    assert [ends(portal, key) for key in ("t3", "t4")] == [["applied"], ["unchanged"]]
    account, fee = renewal()["account"], by("requirement", renewal()["categories"][0]["requirements"])["renewal-fee"]
    assert fee["met"] and account["creditMinor"] == 50000 - fee["have"] == -account["balanceMinor"], dump(renewal())
    assert by("item", account["entries"])["payment"]["paymentId"] == "pay-r" and "4711" not in dump(renewal()), dump(account)
    advance(system, portal, after(due, 200))
    assert wait_until("silence", lambda: causes(portal, "application.rater.silent", "application/D-1")) == ["deadline"]
    assert wait_until("the lapse", lambda: renewal().get("reinstatement"))["missing"], dump(renewal())
    account = renewal()["account"]
    send(system, portal, cloud_event("t5", "renewal.fee.paid", person, association="MassAIMH", paymentId="pay-late",
                                     kind="FEE_RENEWAL", amountMinor=4000, currency="USD", paidOn=after(due, 199)))
    assert ends(portal, "t5") == ["refused"] and renewal()["account"] == account, dump(renewal())
    assert [one["data"]["reason"] for one in told(portal, "event.refused", person) if one["data"]["event"] == "t5"] == ["lapsed"]


def main():
    with System(settings='sandbox = "yes"\n') as system:
        for name, association in (("own", "MassAIMH"), ("rival", "MassAIMH"), ("far", "VAIMH")):
            system.add_portal(name, association)
        portal, case = HttpPortal(system, "own"), application(1, "own", "decline")
        check_draft(system, portal)
        check_requirements(portal)
        go_to_renewal_season(system)  # where a member's first renewal passes at once
        endorse(system, case)
        check_endorsed(portal, case)
        check_other_portals(system, portal, case)
        check_causes(system, portal, case)
        check_late_ends(system, portal)
        check_time(system, portal, case)
        check_lists(system, portal, case)
        assert all(outcome["data"]["causedBy"]["kind"] != "service" for outcome in portal.outcomes())


if __name__ == "__main__":
    main()
