#!/usr/bin/python3
"""Before what cannot be taken back: a join waits for its Undo, and the page of an erasure tells of a staff account."""
from applications_house import MASS, applications_house
from association import Association
from renewal_office import ASSOCIATION, email_of, open_office, sees
from system import wait_until

WHY = "One person."


def pair(office, stays, ends):
    office.endorse(office.row(stays), office.row(ends, "IFS"))
    return office.id_of(stays), office.id_of(ends)


def compare(office, stays, ends):
    return office.get(f"/people/{stays}/join?other={ends}")


def order(office, stays, ends):
    return sees(compare(office, stays, ends).submit("Join", stays=stays, reason=WHY), "We will join")


def are_two(office, *ids):
    return all(office.get(f"/people/{one}").path.endswith(one) for one in ids)


def a_join_can_be_undone_from_either_record(office):
    stays, ends = pair(office, "Jo Example", "Kim Sample")
    sees(office.get(f"/people/{ends}/unlist").submit("Do not list"))
    check = sees(compare(office, stays, ends), "may be two people", "Name Jo Example Kim Sample", "Registry May be listed Not listed")
    assert "Not listed" in check.text.partition("After the join")[2] and "Phone" not in check.text, check
    for shown in stays, ends:
        order(office, stays, ends)
        sees(office.get("/today"), "We will join Kim Sample into Jo Example at")
        sees(compare(office, ends, stays), "about to be joined")
        office.advance("25m")
        assert sees(office.get(f"/people/{shown}").submit("Undo the join"), "Nothing was joined").path.partition("?")[0].endswith(shown)
        office.advance("10m")
        assert are_two(office, stays, ends) and "join" not in office.get("/today").text
    assert not office.letters("Kim Sample", "We joined")

    stale = order(office, stays, ends)
    sees(office.get(f"/people/{ends}").follow("Enter a payment").submit("Save"))
    office.advance("31m")
    page = sees(office.get(f"/people/{ends}"), "Earlier record Kim Sample", "Remove the payment", "Not listed on the registry")
    assert page.path.endswith(stays) and "join Kim" not in page.text + office.get("/today").text
    wait_until("the letter", lambda: office.letters("Kim Sample", "We joined"))
    sees(stale.submit("Undo the join"), "the 30 minutes are over", status=422)


def a_change_during_the_wait_stops_the_join(office):
    portal = Association(office.system, ASSOCIATION, "first")
    office.endorse(office.row("Theo Third"))
    third = office.id_of("Theo Third")

    def erase(person, name):
        portal.tell(portal.event("person.address.changed", f"person/{person}", email=email_of(name)),
                    portal.event("person.erasure.requested", f"person/{person}", requestedOn=f"{office.year}-10-09"))

    changes = {
        "Ada": lambda stays, ends: sees(office.get(f"/people/{ends}/sanction").submit("Record", reason=WHY)),
        "Bo": lambda stays, ends: sees(office.get(f"/people/{stays}/end").submit("End", cause="ENDING_MOVE", reason=WHY)),
        "Cy": lambda stays, ends: sees(office.get(f"/people/{ends}/end").submit("End", cause="ENDING_MOVE", reason=WHY)),
        "Di": lambda stays, ends: erase(stays, "Di Distays"),
        "Ed": lambda stays, ends: erase(ends, "Edna Edends"),
        "Flo": lambda stays, ends: office.system.doors.ctl("people", "join", third, stays, "--association", ASSOCIATION, "--yes", "--reason", WHY),
        "Gil": lambda stays, ends: office.system.doors.ctl("people", "join", stays, ends, "--association", ASSOCIATION, "--yes", "--reason", WHY)}
    ids = {first: pair(office, f"{first} {first}stays", f"{first}na {first}ends") for first in changes}
    for first, change in changes.items():
        order(office, *ids[first])
        change(*ids[first])
    office.advance("32m")
    today = sees(office.get("/today"), *(f"could not join {first}na {first}ends into" for first in ("Ada", "Bo", "Cy", "Di", "Flo")),
                 "Diends into a record that is now gone", "could not join a record that is now gone into Ed Edstays")
    assert "Gil" not in today.text and are_two(office, *ids["Ada"], *ids["Bo"], *ids["Cy"], ids["Flo"][1]), today
    sees(office.get(f"/people/{ids['Ed'][0]}").submit("Dismiss"))
    office.join(office.get(f"/people/{ids['Bo'][0]}").follow("Compare them again"), stays=ids["Bo"][0], active="yes", reason=WHY)
    today = office.get("/today").text
    assert "into Ed" not in today and "into Bo" not in today and not are_two(office, *ids["Bo"]), today


def an_erasure_leads_to_the_account(office):
    office.endorse(office.row("Sasha Reviewing"), office.row("Toni Elsewhere"), office.row("Uma Namesake"))
    sasha = office.workspace.add("reviewer", ASSOCIATION, name="S. Married", email=email_of("Sasha Reviewing"))
    office.workspace.add("reviewer", "VAIMH", name="Toni Elsewhere", email=email_of("Toni Elsewhere"))
    office.workspace.add("advisor", ASSOCIATION, name="Uma Namesake")

    def check(name):
        return sees(office.person(name).follow("Erase"))

    assert "also have a staff account" not in check("Toni Elsewhere").text
    sees(check("Uma Namesake"), "also have a staff account", "Advisor", "may be someone else")
    page = sees(check("Sasha Reviewing"), "S. Married", "Reviewer")
    assert page.text.index("also have a staff account") < page.text.index("You can undo this") and "someone else." not in page.text
    sees(page.follow("End the role").submit("Save", role="none", reason=WHY))
    sees(check("Sasha Reviewing").follow("Erase the account").submit("Erase the account", reason=WHY))
    sees(check("Sasha Reviewing"), "We will erase this account").submit("Erase in 30 minutes", reason=WHY, checked="yes")
    office.advance("31m")
    assert sasha.name not in office.get("/staff").text


def a_file_calls_an_erased_account_so(house):
    robin, leaver = (house.workspace.add("coordinator", MASS, name=name) for name in ("Robin Stays", "Lee Leaver"))
    case = house.draft("Vale Specimen")
    sees(leaver.get(case.url).submit("Save the note", note="Called her."), "Lee Leaver")
    sees(robin.get(f"/staff/{MASS}/staff/{leaver.account}/coordinator").submit("Save", role="none", reason=WHY))
    sees(robin.get(f"/staff/{MASS}/former-staff/{leaver.account}").submit("Erase the account", reason=WHY))
    house.pass_time()
    text = sees(robin.get(case.url), "Called her.").text
    assert "An erased account" in text and leaver.account not in text and "Leaver" not in text, text


if __name__ == "__main__":
    with open_office() as opened:
        a_join_can_be_undone_from_either_record(opened)
        a_change_during_the_wait_stops_the_join(opened)
        an_erasure_leads_to_the_account(opened)
    with applications_house(others=()) as applications:
        a_file_calls_an_erased_account_so(applications)
