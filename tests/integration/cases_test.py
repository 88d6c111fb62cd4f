#!/usr/bin/python3
"""Small inputs that once came out wrong, by kind, on the running programs: settings that are no UTF-8, facts told again,
payments that count twice or not at all, a second registration, and files that are sent faster than they are judged."""
import datetime
import os
import random
import re
import shutil
import subprocess
import tempfile
import urllib.parse

from association import Association
from portals import fetch
from system import ROOT, System, dump, wait_until

import rater

HOME = "SCIMHA"
OTHERS = ("MassAIMH", "MI-AIMH", "CoAIMH", "Alliance")
SHUFFLES = 24


def ctl(system, *words):
    """What a person sees, and the exit code."""
    done = subprocess.run([system.doors.endorsectl, "--state", system.state, *words], capture_output=True, text=True,
                          check=False)
    return done.returncode, done.stdout + done.stderr


def endorsed_elsewhere(portal, person, association, elsewhere, category="FA"):
    """Everything that a person needs who moves here with an endorsement: the shortest complete file."""
    application = f"application/{person}-moves"
    subject = f"person/{person}"
    region = {"SCIMHA": "US-SC", "MassAIMH": "US-MA"}[association]
    return [portal.event("person.name.changed", subject, displayName=f"Invented {person}"),
            portal.event("person.address.changed", subject, email=f"{person}@home.example"),
            portal.event("person.residence.changed", subject, region=region, country="US"),
            portal.event("membership.verified", subject, association=association, untilOn="2060-12-31"),
            portal.event("person.endorsement.verified", subject, association=elsewhere, category=category, ageLine="IMH",
                         fromOn="2024-01-01"),
            portal.event("application.registered", application, association=association, personId=person,
                         category=category, ageLine="IMH", registeredOn=portal.day(-20), transferFrom=elsewhere),
            portal.event("application.ethics.signed", application, version="2024", signedOn=portal.day(-10)),
            portal.event("application.agreement.signed", application, version="2024", signedOn=portal.day(-10)),
            portal.event("application.submitted", application, submittedOn=portal.day())]


# ---- text of a settings file that is no UTF-8 ----

def check_settings_text(system, rules):
    """Refused where it is read, with its line; the old one stays in force, and no visitor ends a program."""
    path = os.path.join(rules, "CoAIMH.conf")
    with open(path, encoding="utf-8") as file:
        good = file.read()
    name = re.search(r'name = "([^"]+)"', good)[1]
    accented = good.replace(name, "Colorado, Montaña y Niñez")
    line = good[:good.index(name)].count("\n") + 1
    pids = system.pids()
    for encoding in ("windows-1252", "mac-roman"):
        with open(path, "wb") as file:
            file.write(accented.encode(encoding))
        for words in (("policy", "check", "--policy", rules), ("policy", "reload")):
            code, said = ctl(system, *words)
            assert code != 0 and f"CoAIMH.conf:{line}" in said and "UTF-8" in said, (encoding, words, code, said)
        for page in ("/v1/registry/CoAIMH/issuer", "/v1/registry/CoAIMH", "/registry/CoAIMH"):
            answer = fetch(system.http + page)
            assert answer.status == 200, (page, answer)
        assert fetch(system.http + "/v1/registry/CoAIMH/issuer").json["name"] == name
    with open(path, "w", encoding="utf-8") as file:
        file.write(accented)
    code, said = ctl(system, "policy", "reload")
    assert code == 0, said
    wait_until("the new name, which pages read once a second",
               lambda: "Colorado, Montaña y Niñez" in fetch(system.http + "/registry/CoAIMH").body.decode(), 3)
    assert system.pids() == pids, "a program was ended"


# ---- an event that says nothing new ----

def check_told_again(portal):
    """The nightly synchronisation tells everything again: no letter, the link and what was saved stay."""
    person, address = "person/rater-1", "rater-1@office.example"
    known = [("person.name.changed", {"displayName": "Invented Rater"}),
             ("person.address.changed", {"email": address}),
             ("person.residence.changed", {"region": "US-MA", "country": "US"}),
             ("membership.verified", {"association": "MassAIMH", "untilOn": "2060-12-31"}),
             ("person.endorsement.verified", {"association": "MassAIMH", "category": "MHS", "ageLine": "IMH",
                                              "fromOn": "2020-01-01"})]
    portal.tell(*[portal.event(kind, person, **data) for kind, data in known],
                portal.event("person.name.changed", "person/rated-1", displayName="Invented Applicant"),
                portal.event("application.registered", "application/rated-1", association="MassAIMH", personId="rated-1",
                             category="FA", ageLine="IMH", registeredOn=portal.day()),
                portal.event("application.rater.named", "application/rated-1", raterId="rater-1", role="RATER_SUPERVISOR"))
    letters = [letter for letter in portal.letters() if letter.to == address]
    assert len(letters) == 1, letters
    link = re.search(r"http\S+/rate/\S+", letters[0].text)[0]
    rater.send(link, rater.ending(rater.read(rater.fetch(link)), "/begin"), {})
    words = "We have worked together for six years."
    saved = urllib.parse.urlencode({"item:pauses-before-acting": 3, "do": "save",
                                    "remarks": words.replace(" ", "\v", 1).replace(" ", "\f", 1).replace(" ", "\x02", 1)}).encode()
    assert fetch(link + "?utm_source=mail", saved).status == 200  # pasted from slides, at an address that a mail program tagged
    again = [portal.event(kind, person, **data) for kind, data in known]
    portal.tell(*again)
    assert [letter for letter in portal.letters() if letter.to == address] == letters, "another letter"
    page = fetch(link)
    assert page.status == 200 and words in page.body.decode(), page
    for event in again:
        assert portal.answer(event).startswith("unchanged"), (event["type"], portal.answer(event))


# ---- the day on a letter ----

def check_letter_days(portal):
    """A clock that goes through many deadlines at once leaves each letter its own day."""
    portal.tell(portal.event("person.name.changed", "person/silent", displayName="Silent Invented"),
                portal.event("person.address.changed", "person/silent", email="silent@office.example"),
                portal.event("application.registered", "application/silent-1", association="MassAIMH", personId="rated-2",
                             category="FA", ageLine="IMH", registeredOn=portal.day()),
                portal.event("application.rater.named", "application/silent-1", raterId="silent", role="RATER_SUPERVISOR"))
    asked = portal.today()
    portal.advance_to(asked + datetime.timedelta(50))
    days = [(letter.on - asked).days for letter in portal.letters() if letter.to == "silent@office.example"]
    assert days == [0, 7, 21, 45], days  # rating_reminder_days of deploy/policy/network.conf


# ---- payments ----

def fee(portal, application, **data):
    return portal.event("application.fee.paid", application, **{"paymentId": "bank-1", "kind": "FEE_REGISTRATION",
                                                              "currency": "USD", "paidOn": portal.day(), **data})


def paid(system, application, requirement):
    stories = system.story(application)["stories"]
    story = next(row for row in stories if "intake/application" in row["aggregate"])
    return next(row["have"] for row in story["requirements"] if row["requirement"] == requirement)


def check_incomplete_payment(portal):
    """A payment without an amount is refused at the door, and the answer names the field."""
    application = "application/fees-1"
    portal.tell(portal.event("application.registered", application, association="MassAIMH", personId="fees-1",
                             category="FA", ageLine="IMH", registeredOn=portal.day()))
    for amount in ({}, {"amountMinor": None}, {"amountMinor": 0}, {"amountMinor": -2500}):
        answer = portal.door.post(fee(portal, application, **amount))
        assert answer.status == 400 and answer.json["field"] == "data.amountMinor", answer


def check_wrong_payment(system, portal):
    """A wrong amount is taken back and told anew under the payment's own id."""
    application = "application/fees-2"
    portal.tell(portal.event("application.registered", application, association="MassAIMH", personId="fees-2",
                             category="FA", ageLine="IMH", registeredOn=portal.day()),
                fee(portal, application, amountMinor=250))
    assert paid(system, "fees-2", "registration-fee") == 250
    portal.tell(portal.event("application.fee.withdrawn", application, paymentId="bank-1", reason="a nought was missing"))
    assert paid(system, "fees-2", "registration-fee") == 0
    right = fee(portal, application, amountMinor=2500)
    portal.tell(right)
    assert portal.answer(right) == "" and paid(system, "fees-2", "registration-fee") == 2500, portal.answer(right)


# ---- registered again ----

def check_registered_again(portal):
    """Every registration has an effect or an answer."""
    def register(number, **data):
        return portal.event("application.registered", f"application/again-{number}", **{
            "association": "MassAIMH", "personId": "again", "category": "FA", "ageLine": "IMH",
            "registeredOn": portal.day(-40), **data})
    withdrawn, same, other = register(1, registeredOn=portal.day()), register(2), register(2, registeredOn=portal.day(-10))
    portal.tell(register(1), portal.event("application.withdrawn", "application/again-1", reason="moved-away"), register(2))
    portal.tell(withdrawn, same, other)
    assert portal.answer(withdrawn).startswith("refused"), portal.answer(withdrawn)
    assert portal.answer(same).startswith("unchanged"), portal.answer(same)
    assert portal.answer(other) == "refused: registered-differently", portal.answer(other)


# ---- order and speed ----

def check_complete_files(portal):
    """A whole file at once, in order and shuffled: each is endorsed.  Only the first and the last word of an order are
    kept where they have a meaning: none here, for a held event waits for its registration."""
    chance = random.Random(20261218)
    events, people = [], []
    for number in range(SHUFFLES):
        person = f"quick-{number}"
        told = endorsed_elsewhere(portal, person, "MassAIMH", "Alliance", "FS")
        if number % 2:
            chance.shuffle(told)
        people.append(person)
        events += told
    portal.tell(*events)
    outcomes = portal.door.outcomes()
    last = {person: [o["type"].split(".", 2)[2] for o in outcomes if o["subject"] == f"application/{person}-moves"][-1:]
            for person in people}
    wrong = {person: type for person, type in last.items() if type != ["application.endorsed.v1"]}
    assert not wrong, dump(wrong)
    names = {f"Invented {person}" for person in people}
    wait_until("all are on the registry", lambda: names <= portal.system.doors.registry_names("MassAIMH"))


def payment(portal, person, number):
    return portal.event("renewal.fee.paid", f"person/{person}", association=HOME, paymentId=f"{person}-{number}",
                        kind="FEE_RENEWAL", amountMinor=2500, currency="USD", paidOn=portal.day())


def form(portal, person, category="FA"):
    subject, today = f"person/{person}", portal.day()
    return [portal.event("renewal.submitted", subject, association=HOME, category=category, ageLine="IMH", submittedOn=today),
            portal.event("renewal.ethics.attested", subject, association=HOME, version="2024", signedOn=today),
            portal.event("renewal.no-sanction.attested", subject, association=HOME, attestedOn=today)]


def hours(portal, person, year, provider=None):
    """A year's training, and its reflective supervision where somebody gave it."""
    rows = [{"topic": "TRAINING_IMH", "trainingHundredths": 1400}, {"topic": "TRAINING_DEI", "trainingHundredths": 100}]
    rows += [{"rscHundredths": 1200, "providerId": provider}] if provider else []
    return [portal.event("renewal.activity.added", f"person/{person}", activityId=f"{year}-{number}",
                         fromOn=f"{year}-02-01", untilOn=f"{year}-09-30", **row) for number, row in enumerate(rows)]


def due(portal, person):
    return portal.told(f"person/{person}", "standing.changed")[-1]["renewalDue"]


def check_renewals(portal):
    """What a renewal needs comes at once, the supervisor's own endorsement last: it is renewed.  A payment pays one year,
    however often it is told."""
    chance = random.Random(7)
    year = portal.today().year
    quick = [f"renewing-{number}" for number in range(8)]
    everybody = [*quick, "payer"]
    supervisor = "person/supervising"
    verified = portal.event("person.endorsement.verified", supervisor, association=HOME, category="MHM_C", ageLine="IMH",
                            fromOn="2020-01-01")
    moves = [event for person in everybody
             for event in endorsed_elsewhere(portal, person, HOME, "MI-AIMH", "FA" if person == "payer" else "FS")]
    portal.tell(*moves)
    assert {due(portal, person) for person in everybody} == {f"{year}-12-31"}
    for on in (year, year + 1):
        portal.advance_to(datetime.date(on, 11, 10))
        events = []
        for person in quick:
            told = [*form(portal, person, "FS"), payment(portal, person, on), *hours(portal, person, on, "supervising")]
            chance.shuffle(told)
            events += told
        portal.tell(*events, *form(portal, "payer"), *hours(portal, "payer", on), payment(portal, "payer", year),
                    payment(portal, "payer", year), *([verified] if on == year else []))
        assert {due(portal, person) for person in quick} == {f"{on + 1}-12-31"}, [due(portal, person) for person in quick]
    assert due(portal, "payer") == f"{year + 1}-12-31", "last year's payment paid another year"
    portal.tell(payment(portal, "payer", year + 1))
    assert due(portal, "payer") == f"{year + 2}-12-31"


def main():
    folder = tempfile.mkdtemp(prefix="endorse-test-policy-")
    rules = os.path.join(folder, "policy")
    shutil.copytree(os.path.join(ROOT, "deploy", "policy"), rules)
    os.chmod(folder, 0o755)
    with System(settings=f'policy_dir = "{rules}"\nsandbox = "yes"\n') as system:
        portal = Association(system, HOME, "cases", others=OTHERS)
        now = portal.today()
        portal.advance_to(datetime.date(now.year + (now > datetime.date(now.year, 11, 5)), 11, 5))  # renewals are open
        check_settings_text(system, rules)
        check_told_again(portal)
        check_incomplete_payment(portal)
        check_wrong_payment(system, portal)
        check_registered_again(portal)
        check_complete_files(portal)
        check_renewals(portal)
        check_letter_days(portal)
        assert system.doors.ctl("status")["well"]
    shutil.rmtree(folder, ignore_errors=True)


if __name__ == "__main__":
    main()
