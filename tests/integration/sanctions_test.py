#!/usr/bin/python3
"""Applications know the standing: sanctions, returns against a rater, and providers who need a confirmation."""
import itertools
import re

import endorsed_professionals
from applications_house import MASS, applications_house
from story import application
from portals import HttpPortal, cloud_event, fetch
from system import wait_until

TODAY = f"/staff/{MASS}/today"
COLORADO = "CoAIMH"


def sees(page, *phrases, status=200):
    assert page.status == status and all(phrase in page.text for phrase in phrases), (phrases, page.status, page.text)
    return page


def about(house, case, what, **data):
    return house.office.event(what, f"person/{case.person}", association=MASS, **data)


def sanction(house, case, days=0):
    return about(house, case, "standing.sanction.reported", reportedOn=house.office.day(days))


def lift(house, case):
    return about(house, case, "standing.sanction.lifted", liftedOn=house.office.day())


def told(house, case, kind):
    return house.office.told(f"application/{case.id}", "application." + kind)


def is_listed(house, case):
    return case.name in house.system.doors.registry_names(MASS)


def approve(robin, case, **fields):
    check = robin.get(case.url + "/decision").submit("Continue", decision="approve", reason="All is well.", **fields)
    return sees(check.submit("Record it"), "recorded: Approve")


def a_sanction_comes_before_the_first_fee(house, robin):
    case = application(500, "portal")
    case.name, case.email, case.url = "Sasha Sample", "applicant500@home.example", f"/staff/{MASS}/applications/{case.id}"
    opening = case.opening()
    first = next(place for place, event in enumerate(opening) if "application.registered" in event["type"])
    house.office.tell(*opening[:first], sanction(house, case))
    house.office.tell(opening[first])
    house.pass_time()
    assert "do not pay any fee" in house.letter(case.email, "on hold")
    assert not house.letters(case.email, "$")
    assert [data["waitsFor"] for data in told(house, case, "sanction.changed")] == ["lift"]
    sees(robin.get(TODAY), "A sanction holds up the application of Sasha Sample")
    assert HttpPortal(house.system, case.portal).get(f"/v1/applications/{case.id}").json["waiting"]["for"] == "sanction"
    for page in ("", "/enter", "/do/payment"):
        sees(robin.get(case.url + page), "A sanction is in force.", "ask for no fee")
    sees(robin.get(case.url + "/do/submit").submit("Submit it"), "once the licensing board has lifted it", status=422)
    house.office.tell(lift(house, case))
    house.pass_time()
    assert "for the registration fee" in house.letter(case.email, "is open")
    assert "Sasha Sample" not in robin.get(TODAY).text
    return case


def a_mistaken_lift_is_taken_back(house, robin, case):
    """The person is only an applicant, so no page speaks of an endorsement."""
    url, why = f"/staff/{MASS}/people/{case.person}", {"reason": "The wrong person."}
    sees(robin.get(url).follow("Undo the end of the sanction").submit("Undo", **why), "It is undone", "In force")
    house.system.wait_quiet()
    assert [data["waitsFor"] for data in told(house, case, "sanction.changed")] == ["lift", "nothing", "lift"]
    sees(robin.get(url).follow("Undo the sanction").submit("Undo", **why), "It is undone")
    house.pass_time()
    house.letter(case.email, "We corrected your record")
    for day, lifted in (house.office.day(-9), house.office.day(-5)), (house.office.day(-3), None):
        form = robin.get(url).follow("Record a sanction")
        assert "endorsement is inactive" not in sees(form.submit("Record", on=day, **why), "It holds up any").text
        if lifted:
            sees(robin.get(url + "/lift"), "will go on").submit("Record", on=lifted, **why)
            sees(robin.get(url + "/sanction").submit("Record", on=day, **why), "Nothing has changed", "Undo the end",
                 status=422)
    form = sees(robin.get(url + "/lift").submit("Record", on=house.office.day(-5), **why), "still in force", status=422)
    assert "In force" not in sees(form.submit("Record", on=house.office.day()), "is recorded").text
    for act, fields in ("membership", {"until": house.office.day(900)}), ("contact", {"name": "Sasha Specimen", **why}):
        sees(robin.get(f"{url}/{act}").submit("Save" if act == "membership" else "Correct", **fields), "saved")
        sees(robin.get(f"{url}/{act}").submit("Save" if act == "membership" else "Correct", **fields), "Nothing has changed")


def a_sanction_overtakes_an_approval(house, robin):
    """Renewal has not seen the sanction yet when the hold ends, so the application cannot know of it."""
    case = house.submitted("Remy Instance")
    approve(robin, case)
    house.pass_time("29m")
    house.system.doors.ctl("queues", "pause", "renewals", "--reason", "A test")  # If renewal hung, the hold would not end.
    house.system.doors.publish("portal", [sanction(house, case)])
    offset = int(house.system.redis("GET", "wf:clock", raw=True))
    house.system.redis("SET", "wf:clock", str(offset + 120_000))
    wait_until("the approval", lambda: house.read(case)["state"] == "endorsed")
    house.system.doors.ctl("queues", "resume", "renewals")
    house.system.wait_quiet()
    house.pass_time()
    house.letter(case.email, "on hold")
    assert house.read(case)["state"] != "endorsed" and not is_listed(house, case)
    assert not told(house, case, "endorsed") and not house.letters(case.email, "Congratulations")
    assert "for the licensing board to lift" in house.read(case)["text"], house.read(case)
    house.office.tell(lift(house, case))
    assert not house.letters(case.email, "no longer on hold")
    sees(sees(robin.get(case.url), "Its approval goes out at").submit("Undo"), "Undone.", "was stopped or taken back")
    house.pass_time()
    house.letter(case.email, "no longer on hold")
    sees(robin.get(TODAY), "Remy Instance waits for your decision")
    assert not is_listed(house, case) and not house.letters(case.email, "Congratulations")
    approve(robin, case)
    house.pass_time()
    entry = re.search(r"\S+/entry/\S+", house.letter(case.email, "Congratulations"))[0]
    wait_until("the name on the registry", lambda: is_listed(house, case))
    assert b"Remy Instance" in fetch(entry).body
    assert len(wait_until("the outcome", lambda: told(house, case, "endorsed"))) == 1
    return case


def register_return(house, case, raters_recommend, name="return-1"):
    office, subject = house.office, f"application/{name}"
    case.id, case.url = name, f"/staff/{MASS}/applications/{name}"
    office.tell(
        office.event("application.registered", subject, association=MASS, personId=case.person, category=case.category,
                     ageLine=case.age_line, returning=True, registeredOn=office.day()),
        office.event("application.fee.paid", subject, paymentId="p", kind="FEE_PROCESSING", amountMinor=50000,
                     currency="USD", paidOn=office.day()),
        *(office.event(f"application.{what}.signed", subject, version="2024", signedOn=office.day())
          for what in ("ethics", "agreement")),
        *(office.event("application.rating.received", subject, raterId=rater.id, role=rater.role, keptBy="office",
                       receivedOn=office.day(), recommended=recommends)
          for rater, recommends in zip(case.raters, raters_recommend)))


def a_return_needs_the_lift_the_statement_and_a_decision(house, robin, case):
    house.pass_time("2d")
    robin.sign_in()
    house.office.tell(sanction(house, case))
    register_return(house, case, (True, True, False))
    house.office.tell(lift(house, case))
    assert [data["waitsFor"] for data in told(house, case, "sanction.changed")] == ["lift", "statement"]
    sees(robin.get(case.url + "/do/submit").submit("Submit it"), "needs the statement on sanctions", status=422)
    sees(robin.get(case.url).follow("Enter the statement").submit("Save the statement"), "Entered a statement")
    house.system.wait_quiet()
    sees(robin.get(case.url + "/do/submit"), "waits for your decision").submit("Submit it")
    sees(robin.get(TODAY), "Remy Instance waits for your decision", "1 rater does not recommend")
    sees(approve(robin, case, read="yes").submit("Undo"), "Undone.")
    house.pass_time()
    wait_until("the name off the registry", lambda: not is_listed(house, case))
    assert not house.letters(case.email, "Welcome back")
    approve(robin, case, read="yes")
    house.pass_time()
    house.letter(case.email, "Welcome back")
    wait_until("the name on the registry", lambda: is_listed(house, case))
    robin.get(case.url + "/correction").submit("Take it back", reason="I misread the rating.")
    house.pass_time()
    wait_until("the name off the registry", lambda: not is_listed(house, case), 15)
    sees(robin.get(case.url), "Record a decision")
    house.system.wait_quiet()
    sees(robin.get(TODAY), "Remy Instance waits for your decision")
    assert [data["waitsFor"] for data in told(house, case, "sanction.changed")] == ["lift", "statement", "nothing"]
    assert house.system.doors.ctl("decision", "explain", "application/return-1")["agrees"]
    assert "your endorsement is no longer active" in house.letter(case.email, "disregard")


def a_second_return_hides_no_rating(house, robin, case):
    office = house.office
    office.tell(office.event("application.withdrawn", "application/return-1"))
    register_return(house, case, (True, True, True), "return-2")
    office.tell(about(house, case, "renewal.no-sanction.attested", attestedOn=office.day()))
    office.tell(office.event("application.submitted", "application/return-2", submittedOn=office.day()))
    assert house.read(case)["state"] == "submitted", house.read(case)
    wait_until("the name off the registry", lambda: not is_listed(house, case))
    assert "return-1" not in str(house.read(case))
    sees(robin.get(TODAY), "Remy Instance waits for your decision", "other application has a rating against them")
    for page in ("", "/decision"):
        sees(robin.get(case.url + page).follow("in their other application, return-1"), "Does not recommend")
    sees(robin.get(case.url + "/decision").submit("Continue", decision="approve", reason="All is well."), status=422)
    approve(robin, case, read="yes")
    house.pass_time()
    wait_until("the name on the registry", lambda: is_listed(house, case))


def undoing_a_sanction_makes_a_return_needless(house, robin, case):
    office, url = house.office, f"/staff/{MASS}/people/{case.person}"
    assert not house.letters(case.email, "do not need to be"), "a grant that was taken back counted as held"
    house.pass_time("2d")
    robin.sign_in()
    office.tell(sanction(house, case))
    register_return(house, case, (True, True, False), "return-3")
    demands = [len(house.letters(case.email, words)) for words in ("can go on", "is open")]
    sees(robin.get(url).follow("Undo the sanction").submit("Undo", reason="The wrong person."), "It is undone")
    house.system.wait_quiet()
    house.pass_time()
    assert "Please do not send or pay anything" in house.letter(case.email, "do not need to be")
    house.system.wait_quiet()
    assert demands == [len(house.letters(case.email, words)) for words in ("can go on", "is open")]
    assert "is not needed" in house.read(case)["text"], house.read(case)
    sees(robin.get(TODAY), "Remy Instance does not need to be reinstated")
    form = sees(robin.get(case.url), "nothing to approve").follow("Withdraw the application")
    form.submit("Withdraw it", reason="Not needed.")
    house.system.wait_quiet()
    assert "Remy Instance" not in robin.get(TODAY).text
    wait_until("the name on the registry", lambda: is_listed(house, case))


def the_coordinator_confirms_a_provider(house):
    house.system.add_portal("west", COLORADO)
    case = application(601, "west", association=COLORADO, region="US-CO")
    case.category, url = "FS", f"/staff/{COLORADO}/applications/{case.id}"
    house.system.doors.publish("west", [event for event in case.opening() if "endorsement.verified" not in event["type"]])
    house.system.wait_quiet()
    casey, today = house.workspace.add("coordinator", COLORADO, name="Casey Example"), f"/staff/{COLORADO}/today"
    sees(casey.get(today), "needs your confirmation", case.raters[1].name)
    form = sees(casey.get(url), "Only the application says").follow("Confirm the provider")
    sees(form, case.raters[1].name, "Mentor")
    sees(form.submit("Confirm the endorsement", reason="On Michigan's registry."), "Recorded an endorsement")
    house.system.wait_quiet()
    confirmed = casey.get(url)
    assert "Not counted" not in confirmed.text and "needs your confirmation" not in casey.get(today).text
    confirmed.follow("Their endorsement").follow("Undo").submit("Undo")
    house.system.wait_quiet()
    sees(casey.get(url), "Only the application says")
    sees(casey.get(today), "needs your confirmation")


def a_transfer_escapes_no_sanction(house, robin):
    """Not even if its form is dated before the sanction.  The other association is not told why."""
    house.system.add_portal("both", MASS, "VAIMH")
    portal = HttpPortal(house.system, "both")

    def tell(kind, subject, **data):
        answer = portal.post(cloud_event(f"{kind}-{subject}", kind, subject, **data))
        assert answer.status == 202, answer
        house.system.wait_quiet()

    for person in ("clear", "sanctioned"):
        tell("person.name.changed", f"person/{person}", displayName=f"Mover {person}")
        tell("person.address.changed", f"person/{person}", email=f"{person}@home.example")
        tell("standing.imported", f"person/{person}", association="VAIMH", category="FA", ageLine="IMH", importId="old",
             endorsedOn="2020-06-15", renewedUntilOn=house.office.day(300))
        tell("application.registered", f"application/move-{person}", association=MASS, personId=person, category="FA",
             ageLine="IMH", registeredOn=house.office.day(-20), transferFrom="VAIMH")
    tell("standing.sanction.reported", "person/sanctioned", association="VAIMH", reportedOn=house.office.day(-5))
    for person in ("clear", "sanctioned"):
        tell("membership.verified", f"person/{person}", association=MASS, untilOn=house.office.day(300))
        tell("application.ethics.signed", f"application/move-{person}", version="2024", signedOn=house.office.day(-15))
        tell("application.agreement.signed", f"application/move-{person}", version="2024", signedOn=house.office.day(-15))
        tell("application.submitted", f"application/move-{person}", submittedOn=house.office.day(-10))
    clear, held = (portal.get(f"/v1/applications/move-{person}").json for person in ("clear", "sanctioned"))
    assert clear["state"] == "endorsed", clear
    assert held["state"] == "registered" and held["missing"] == ["transfer"], held
    assert "sanction" not in house.letter("sanctioned@home.example", "no active endorsement").replace("sanctioned", "")
    tell("application.withdrawn", "application/move-sanctioned")
    tell("application.registered", "application/move-again", association=MASS, personId="sanctioned", category="FA",
         ageLine="IMH", registeredOn=house.office.day(), transferFrom="VAIMH")
    house.letter("sanctioned@home.example", "a full, active endorsement in this category with your other association")
    assert "until that association ends it" in house.letter("clear@home.example", "Congratulations")
    url = f"/staff/{MASS}/applications/move-clear"
    sees(robin.get(url).follow("Correct the decision"), "comes off the registry", "do not hold this endorsement with us")
    tell("application.decision.withdrawn", "application/move-clear", reason="The wrong person.")
    wait_until("the name off the registry", lambda: "Mover clear" not in house.system.doors.registry_names(MASS), 15)
    sees(robin.get(TODAY), "Mover clear waits for your decision")
    assert house.system.doors.ctl("decision", "explain", "application/move-clear")["agrees"]
    tell("standing.imported", "person/mover", association=MASS, category="FA", ageLine="IMH", importId="old",
         endorsedOn="2020-06-15", renewedUntilOn=house.office.day(300))
    tell("standing.sanction.reported", "person/mover", association="VAIMH", reportedOn=house.office.day(-5))
    answer = portal.post(cloud_event("move", "standing.transferred", "person/mover", fromAssociation=MASS,
                                     toAssociation="VAIMH", on=house.office.day())).json
    assert "transfer-not-possible" in str(answer) and "sanction" not in str(answer), answer


def a_correction_minds_what_came_since(house, robin, raters):
    portal, day = HttpPortal(house.system, "both"), house.office.day
    numbers = itertools.count()

    def tell(what, subject, **data):
        answer = portal.post(cloud_event(f"since-{next(numbers)}", what, subject, **data))
        house.system.wait_quiet()
        return str(answer.json)

    def reinstate(name):
        person, file = f"person/{name}", f"application/{name}"
        tell("person.name.changed", person, displayName=f"Returner {name}")
        tell("person.address.changed", person, email=f"{name}@home.example")
        tell("membership.verified", person, association=MASS, untilOn=day(300))
        tell("standing.imported", person, association=MASS, category="FA", ageLine="IMH", importId="old",
             endorsedOn="2019-04-02", renewedUntilOn=day(300))
        tell("standing.sanction.reported", person, association=MASS, reportedOn=day(-9))
        tell("standing.sanction.lifted", person, association=MASS, liftedOn=day(-5))
        tell("renewal.no-sanction.attested", person, association=MASS, attestedOn=day())
        tell("application.registered", file, association=MASS, personId=name, category="FA", ageLine="IMH",
             returning=True, registeredOn=day())
        tell("application.fee.paid", file, paymentId="p", kind="FEE_PROCESSING", amountMinor=50000, currency="USD",
             paidOn=day())
        for what in ("ethics", "agreement"):
            tell(f"application.{what}.signed", file, version="2024", signedOn=day())
        for rater in raters:
            tell("application.rating.received", file, raterId=rater.id, role=rater.role, keptBy="office",
                 receivedOn=day(), recommended=True)
        tell("application.submitted", file, submittedOn=day())
        assert portal.get(f"/v1/applications/{name}").json["state"] == "endorsed"
        return robin.get(f"/staff/{MASS}/applications/{name}/correction")

    def is_refused(name, form, code, words):
        assert code in tell("application.decision.withdrawn", f"application/{name}", reason="A mistake.")
        assert "no longer active" not in sees(robin.get(f"/staff/{MASS}/applications/{name}/correction"), words).text
        sees(form.submit("Take it back", reason="A mistake."), words, status=422)
        assert not house.letters(f"{name}@home.example", "disregard")

    form = reinstate("cleared")
    assert re.search(r"applications? for reinstatement (was|were) approved", robin.get(TODAY).text)
    tell("standing.change.withdrawn", "person/cleared", association=MASS, change="CHANGE_SANCTION", reason="A mistake.")
    assert [(one["status"], one["since"]) for one in portal.get("/v1/people/cleared").json["standings"]] == [
        ("STANDING_ACTIVE", "2019-04-02")]
    is_refused("cleared", form, "return-superseded", "no longer rests on this reinstatement")
    wait_until("the name on the registry", lambda: "Returner cleared" in house.system.doors.registry_names(MASS), 15)

    form = reinstate("moved")
    tell("standing.transferred", "person/moved", fromAssociation=MASS, toAssociation="VAIMH", on=day())
    is_refused("moved", form, "endorsement-moved", "transferred back first")
    tell("standing.transferred", "person/moved", fromAssociation="VAIMH", toAssociation=MASS, on=day())
    tell("application.decision.withdrawn", "application/moved", reason="A mistake.")
    assert "no longer active" in house.letter("moved@home.example", "disregard")
    wait_until("the name off both registries", lambda: not any(
        "Returner moved" in house.system.doors.registry_names(at) for at in (MASS, "VAIMH")), 15)

    # The other association renames the endorsement, or has it already.  Its Undo sends back what came.
    sam = house.workspace.add("coordinator", "VAIMH")
    for name in "renamed", "united":
        form = reinstate(name)
        if name == "united":
            tell("standing.imported", "person/united", association="VAIMH", category="FA", ageLine="IMH", importId="own",
                 endorsedOn="2015-03-03", renewedUntilOn=day(300))
        tell("standing.transferred", f"person/{name}", fromAssociation=MASS, toAssociation="VAIMH", on=day())
        is_refused(name, form, "endorsement-moved", "transferred back first")
        sees(sam.get(f"/staff/VAIMH/people/{name}/category?held=FA-IMH").submit("Save", newCategory="FS-IMH", reason="A mistake."))
        is_refused(name, form, "endorsement-moved", "transferred back first")
        back = {"fromAssociation": "VAIMH", "toAssociation": MASS, "on": day(), "isMistake": True}
        portal.post(cloud_event("early", "standing.transferred", f"person/{name}", **back))
        house.system.wait_quiet()
        assert portal.get(f"/v1/events/early?subject=person/{name}").json["reason"] == "transfer-changed"
        sees(sam.get(f"/staff/VAIMH/people/{name}/undo-correction?held=FS-IMH").submit("Undo", reason="A mistake."))
        tell("standing.transferred", f"person/{name}", **back)
        held = [(one["category"], one["status"]) for one in portal.get(f"/v1/people/{name}").json["standings"] if one["association"] == MASS]
        assert held == [("FA", "STANDING_ACTIVE")], held
        assert house.letter(f"{name}@home.example", "undoes the recent move")

    # The same changes come during the hold.  One endorsement stays as it was, and one is back before the hold ends.
    for name in "freed", "gone", "back", "still":
        sees(reinstate(name).submit("Take it back", reason="A mistake."), "Undo")
    tell("standing.change.withdrawn", "person/freed", association=MASS, change="CHANGE_SANCTION", reason="A mistake.")
    for name, source, target in ("gone", MASS, "VAIMH"), ("back", MASS, "VAIMH"), ("back", "VAIMH", MASS):
        tell("standing.transferred", f"person/{name}", fromAssociation=source, toAssociation=target, on=day())
    house.pass_time("31m")
    for name in "back", "still":
        assert "no longer active" in house.letter(f"{name}@home.example", "disregard")
    house.system.wait_quiet()
    for name, at, words in ("freed", MASS, "no longer rests on"), ("gone", "VAIMH", "transferred back first"):
        assert not house.letters(f"{name}@home.example", "disregard"), name
        assert f"Returner {name}" in house.system.doors.registry_names(at)
        assert portal.get(f"/v1/applications/{name}").json["state"] == "endorsed"
        sees(robin.get(f"/staff/{MASS}/applications/{name}"), "did not go out")
        sees(robin.get(f"/staff/{MASS}/applications/{name}/correction"), words)
        assert house.system.doors.ctl("decision", "explain", f"application/{name}")["agrees"]
    sees(robin.get(TODAY), "2 decisions did not go out")
    acted = [one["subject"] for one in portal.outcomes() if "staff.acted" in one["type"]]
    assert [acted.count(f"application/{name}") for name in ("freed", "gone", "back", "still")] == [0, 0, 1, 1], acted


def a_delayed_approval_follows_the_standing(house, robin):
    """The application hears nothing of these changes."""
    barred, hidden = cases = [house.submitted(f"{name} Belated") for name in ("Bo", "Hal")]
    house.pass_time()
    house.relay.refuse_all("550 5.7.1 Not from you")
    for case in cases:
        approve(robin, case)
    house.pass_time()
    assert [house.read(case)["state"] for case in cases] == ["endorsed"] * 2
    house.office.tell(sanction(house, barred), about(house, hidden, "standing.listing.chosen", choice="REGISTRY_UNLISTED"))
    house.relay.mend()
    for _ in range(3):
        house.pass_time()
    house.letter(barred.email, "A change to your endorsement")
    assert not house.letters(barred.email, "Congratulations")
    letter = house.letter(hidden.email, "Congratulations")
    assert "in none of our public lists" in letter and "Your name is on the" not in letter, letter


def main():
    with applications_house() as house:
        robin = house.workspace.add("coordinator", MASS, name="Pat Example")
        endorsed = a_sanction_overtakes_an_approval(house, robin)
        a_mistaken_lift_is_taken_back(house, robin, a_sanction_comes_before_the_first_fee(house, robin))
        a_return_needs_the_lift_the_statement_and_a_decision(house, robin, endorsed)
        a_second_return_hides_no_rating(house, robin, endorsed)
        undoing_a_sanction_makes_a_return_needless(house, robin, endorsed)
        the_coordinator_confirms_a_provider(house)
        a_transfer_escapes_no_sanction(house, robin)
        a_correction_minds_what_came_since(house, robin, endorsed.raters)
        endorsed_professionals.run(house, robin)
        a_delayed_approval_follows_the_standing(house, robin)
        assert not house.system.doors.ctl("dead", "list")


main()
