#!/usr/bin/python3
"""The registry, the certificate, and the credential say that an endorsement is emerging for as long as it is, and neither a
transfer nor a join gets around its second review."""
import datetime
import re
import subprocess

from association import Association
from credentials_test import claims_of
from lapse_or_end_test import HERE, approve, endorse, grant_emerging, register_without_training, submit, tell
from portals import fetch
from system import System, wait_until
from workspace import Workspace

THERE = "AzAIMH"


def entry_of(office, person, category="ERS"):
    office.system.wait_quiet()
    return next((row for row in office.registry() if row["name"] == f"{person.title()} Invented" and row["category"] == category), None)


def holders_copy(office, person, category="ERS"):
    return office.door.get(f"/v1/people/{person}/credential?association={HERE}&category={category}&ageLine=IMH").body.decode()


def public_copy(office, entry):
    return fetch(office.system.http + entry["credential"]).body.decode()


def page_of(office, entry, part=""):
    return fetch(f"{office.system.http}/registry/{HERE}/entry/{entry['credential'].rsplit('/', 1)[1]}{part}").body


def certificate_of(office, entry):
    return " ".join(subprocess.check_output(["pdftotext", "-", "-"], input=page_of(office, entry, "/certificate.pdf")).decode().split())


def letters_to(office, person, words):
    office.system.wait_quiet()
    return [" ".join(letter.text.split()) for letter in office.letters() if letter.to == f"{person}@home.example" and words in letter.subject]


def shows(office, person, is_emerging):
    """Returns the holder's credential."""
    wait_until("the registry", lambda: entry_of(office, person).get("emerging", False) == is_emerging)
    entry, own = entry_of(office, person), claims_of(holders_copy(office, person))
    for claims in own, claims_of(public_copy(office, entry)):
        narrative = claims["credentialSubject"]["achievement"]["criteria"]["narrative"]
        assert ("emerging" in claims["name"]) == ("emerging" in narrative) == is_emerging, claims
        assert ("meets its requirements" in narrative) != is_emerging and "renew" not in narrative, narrative
    for path in f"/registry/{HERE}?name={person}+invented", f"/registry/{HERE}/entry/{entry['credential'].rsplit('/', 1)[1]}":
        page = fetch(office.system.http + path).body.decode()
        assert (">Emerging<" in page) == is_emerging, page
    assert ("complete the remaining requirements" in page) == is_emerging, page
    words = certificate_of(office, entry)
    assert ("with emerging status" in words) == ("has met the requirements" not in words) == is_emerging, words
    return own


def may_transfer_by_application(office, person):
    application = f"to-{person}"
    if office.door.get(f"/v1/applications/{application}").status == 404:
        tell(office, "application.registered", f"application/{application}", association=THERE, personId=person, category="ERS",
             ageLine="IMH", registeredOn=office.day(), transferFrom=HERE)
    office.system.wait_quiet()
    return "transfer" not in office.door.get(f"/v1/applications/{application}").json["missing"]


def a_transfer_is_refused(office):
    office.tell(event := office.event("standing.transferred", "person/ana", fromAssociation=HERE, toAssociation=THERE, on=office.day()))
    assert "transfer-emerging" in office.answer(event), office.answer(event)
    assert entry_of(office, "ana", "MHS") and not may_transfer_by_application(office, "ana")


def the_second_review_and_its_undo(office, application):
    subject, emerging = f"application/{application}", shows(office, "ana", True)
    tell(office, "application.exception.granted", subject, exceptionId="rest", requirement="training", reason="Invented", decidedBy="coordinator")
    approve(office, application, assigns=False)
    full = shows(office, "ana", False)
    assert full["validFrom"] > emerging["validFrom"] and full["awardedDate"] == emerging["awardedDate"], full
    letter, = wait_until("the letter", lambda: letters_to(office, "ana", "Congratulations"))
    assert "now full and no longer emerging" in letter and "name is now on" not in letter, letter
    assert may_transfer_by_application(office, "ana")
    tell(office, "application.decision.withdrawn", subject, reviewerId="reviewer0", reason="Invented")
    again = shows(office, "ana", True)
    assert again["validFrom"] > full["validFrom"] and again["credentialStatus"] != full["credentialStatus"], again
    assert not may_transfer_by_application(office, "ana")


def staff_know_what_an_approval_grants(office):
    def says(page, words, *not_these):
        assert words in page.text and not any(other in page.text for other in not_these), page

    def review(words):
        if not reviewers:
            reviewers.extend(workspace.add("reviewer", HERE, name=f"Reviewer{number} Invented") for number in range(count))
            coordinator.get(url + "/reviewers").submit("Assign", reviewer=[one.person for one in reviewers])
        says(coordinator.get(url), words, "not all requirements are met")
        for one in reviewers:
            says(page := one.get(url.replace("/applications/", "/reviews/")), words)
            held = page.submit("Send my review", decision="approve")
        for page in held, coordinator.get(url):
            says(page, f"Approve. {words}", "may be asked for it instead")
        office.advance_to(office.today() + datetime.timedelta(days=1))

    endorse(office, "fay", f"{office.today().year + 1}-12-31")
    application, workspace, reviewers = register_without_training(office, "fay"), Workspace(office.system), []
    count, url = submit(office, application), f"/staff/{HERE}/applications/{application}"
    coordinator = workspace.add("coordinator", HERE)
    review("An approval leads to emerging status")
    says(coordinator.sign_in() and coordinator.get(url + "/correction"), "comes off the registry", "then has emerging status")
    tell(office, "application.exception.granted", f"application/{application}", exceptionId="rest", requirement="training", reason="Invented",
         decidedBy="coordinator")
    submit(office, application)
    for one in reviewers:
        one.sign_in()
    review("The applicant has emerging status now. An approval leads to the full endorsement")
    says(coordinator.sign_in() and coordinator.get(url + "/correction"), "then has emerging status", "comes off the registry", "does not keep")


def a_leave_keeps_the_day_of_the_award(office):
    before = claims_of(holders_copy(office, "dee", "MHS"))
    assert "Endorsed since June 15, 2015." in (words := certificate_of(office, entry_of(office, "dee", "MHS"))), words
    tell(office, "standing.leave.started", "person/dee", association=HERE, fromOn=office.day(), untilOn=office.day(60))
    office.advance_to(office.today() + datetime.timedelta(days=3))
    tell(office, "renewal.ethics.attested", "person/dee", association=HERE, version="2026-12", signedOn=office.day())
    tell(office, "standing.reinstatement.requested", "person/dee", association=HERE, requestedOn=office.day())
    entry = wait_until("her return", lambda: entry_of(office, "dee", "MHS"))
    assert entry["since"] == office.day(), entry
    for claims in claims_of(holders_copy(office, "dee", "MHS")), claims_of(public_copy(office, entry)):
        assert claims["awardedDate"].startswith("2015-06-15") and claims["validFrom"] > before["validFrom"], claims
    back = f"{office.today():%B %-d, %Y}"
    for words in certificate_of(office, entry), fetch(f"{office.system.http}/registry/{HERE}?name=dee+invented").body.decode():
        assert f"First endorsed on June 15, 2015. Active since {back}." in words and "Endorsed since" not in words, words
    page = page_of(office, entry).decode()
    assert re.search(rf"First endorsed on</dt>\s*<dd>June 15, 2015<.*break since</dt>\s*<dd>{back}<", page, re.S), page
    assert "issueYear=2015&amp;issueMonth=6&" in page, page
    tell(office, "standing.leave.started", "person/dee", association=HERE, fromOn=office.day(), untilOn=office.day(60))
    wait_until("her second leave", lambda: not entry_of(office, "dee", "MHS"))
    page = page_of(office, entry).decode()
    assert re.search(r"Was endorsed on</dt>\s*<dd>June 15, 2015<", page) and ">Emerging<" not in page, page


def joins(office, applications):
    """Ben's other record holds nothing of that category, and Cy's holds it in full."""
    endorse(office, "bea", f"{office.today().year + 1}-12-31")
    endorse(office, "cyd", f"{office.today().year + 1}-12-31", "ERS")
    for person, other in ("ben", "bea"), ("cy", "cyd"):
        tell(office, "person.joined", f"person/{other}", otherPersonId=person, reason="Invented")
    office.advance_to(office.today() + datetime.timedelta(days=1))
    shows(office, "bea", True)
    entry = entry_of(office, "bea")
    shows(office, "cyd", False)
    for person in "cy", "ben":
        tell(office, "application.withdrawn", f"application/{applications[person]}")
    wait_until("the end of emerging status", lambda: not entry_of(office, "bea"))
    page = page_of(office, entry).decode()
    assert ">Emerging<" in page and "had emerging status" in page and "while they complete" not in page, page
    shows(office, "cyd", False)


def renew(office, person):
    subject = f"person/{person}"
    renewals = office.door.get(f"/v1/people/{person}").json["renewals"][0]["categories"]
    lacking = {row["requirement"] for one in renewals for row in one["requirements"] if not row["met"] and row["unit"] != "yes"}
    office.tell(*(office.event("standing.exception.granted", subject, association=HERE, exceptionId=requirement, requirement=requirement,
                               reason="Invented", decidedBy="coordinator") for requirement in sorted(lacking)))
    for one in renewals:
        tell(office, "renewal.submitted", subject, association=HERE, category=one["category"], ageLine="IMH", submittedOn=office.day())
    tell(office, "renewal.ethics.attested", subject, association=HERE, version="2026-12", signedOn=office.day())
    tell(office, "renewal.no-sanction.attested", subject, association=HERE, attestedOn=office.day())
    office.advance_to(office.today() + datetime.timedelta(days=1))


def the_holder_is_warned(office):
    endorse(office, "eve", f"{office.today().year + 1}-12-31")
    application = grant_emerging(office, "eve")
    last_day = datetime.date.fromisoformat(office.door.get(f"/v1/applications/{application}").json["emergingUntil"])
    coordinator = Workspace(office.system).add("coordinator", HERE)
    assert coordinator.get(f"/staff/{HERE}/people/eve").html.count(">Emerging<") == 1
    office.advance_to(datetime.date(last_day.year - 1, 10, 2))  # The first renewal needed nothing, and had no letter.
    renew(office, "eve")
    letter, = wait_until("the confirmation", lambda: letters_to(office, "eve", "is renewed"))
    assert "(ERS) has emerging status, which can end before your next renewal is due" in letter, letter
    fetch(f"{office.system.http}/renew", f"association={HERE}&email=eve%40home.example".encode())
    link = wait_until("her link", lambda: re.findall(r"/renew/\S+", " ".join(letters_to(office, "eve", ""))))[-1]
    for language, words in ("es", "puede terminar antes"), ("en", "which can end before"):  # Her letters follow the last.
        page = fetch(f"{office.system.http}{link}?lang={language}").body.decode()
        assert page.count(words) == 1, page
    for days_left, count in (61, 0), (59, 1), (1, 1):
        office.advance_to(last_day - datetime.timedelta(days=days_left))
        wait_until("one reminder", lambda: len(letters_to(office, "eve", "emerging status lasts through")) == count)
    letter, = letters_to(office, "eve", "emerging status lasts through")
    assert f"will end unless you submit your application again by {last_day:%B %-d, %Y}" in letter, letter
    return application, last_day


def more_time_and_a_slow_review_leave_no_gap(office, application, last_day):
    since, subject = entry_of(office, "eve")["since"], f"application/{application}"
    office.advance_to(last_day + datetime.timedelta(days=2))
    letter, = wait_until("the end", lambda: letters_to(office, "eve", "has ended"))
    assert "you can apply again" in letter and "can still lead" not in letter and not entry_of(office, "eve"), letter
    page = Workspace(office.system).add("coordinator", HERE).get(f"/staff/{HERE}/people/eve")
    assert "Emerging status ended" in page.text and "Archived" not in page.text, page
    tell(office, "application.extended", subject, untilOn=office.day(3), reason="Invented", decidedBy="coordinator")
    shows(office, "eve", True)
    tell(office, "application.exception.granted", subject, exceptionId="rest", requirement="training", reason="Invented", decidedBy="coordinator")
    tell(office, "application.submitted", subject, submittedOn=office.day())
    office.advance_to(office.today() + datetime.timedelta(days=5))
    letter, = letters_to(office, "eve", "more time")
    assert "You have emerging status through that day." in letter, letter
    assert "does not end during the review" in letters_to(office, "eve", "We received your application")[-1]
    assert entry_of(office, "eve")["since"] == since and len(letters_to(office, "eve", "has ended")) == 1


def main():
    with System() as system:
        office = Association(system, HERE, "portal", others=[THERE])
        applications = {}
        for person in "ana", "ben", "cy", "dee":
            endorse(office, person, f"{office.today().year + 1}-12-31")
        for person in "ana", "ben", "cy":
            applications[person] = grant_emerging(office, person)
        a_transfer_is_refused(office)
        the_second_review_and_its_undo(office, applications["ana"])
        a_leave_keeps_the_day_of_the_award(office)
        joins(office, applications)
        staff_know_what_an_approval_grants(office)
        more_time_and_a_slow_review_leave_no_gap(office, *the_holder_is_warned(office))


if __name__ == "__main__":
    main()
