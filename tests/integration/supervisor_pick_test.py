#!/usr/bin/python3
"""Picking a supervisor from the registry."""
import re
import types

from applicant import Applicant
from own_pages import switch_on_own_pages
from owners import Owners
from renewal_office import ASSOCIATION, email_of, open_office, sees, stranger
from system import wait_until

MIA, BEN, CAM, DEE, EVA = "Mia Sample", "Ben Invented", "Cam Example", "Dee Fixture", "Eva Specimen"
ELLEN, UNLISTED, SANCTIONED, UNKNOWN = "Ellen Mockup", "Una Hidden", "Sam Barred", "Nora Quinn"
CONFIRM, NO_RECORD = f"Confirm {ELLEN} as their supervisor", "There is no record that the provider was endorsed"
FIND, NO_ONE = "Find them on the registry", "We found no one"
ASKS, FAILED = "We have some questions", "This did not go through"


def choices(page):
    """The field's name, and its values.  The last is "Someone else"."""
    boxes = [box.attributes for box in page.all("input") if box.attributes.get("name", "").startswith("supervisor_listed")]
    return boxes[0]["name"], [box["value"] for box in boxes]


def pick(page, button, which=0):
    name, values = choices(page)
    return page.submit(button, **{name: values[which]})


def enter(office, who, supervisor, month=3, button="Save these", **fields):
    form = stranger(office).get(office.link(who)).follow("Add reflective supervision")
    return form.submit(button, **{"supervisor": supervisor, "amount": "6", "from": f"{office.year}-{month:02}-03"} | fields)


def with_coordinator(office, who):
    office.system.wait_quiet()
    return stranger(office).get(office.link(who)).text.partition("Reflective supervision: ")[2].count("With the coordinator")


def waiting(office, who):
    return with_coordinator(office, who) > 0


def records_of(office, name):
    return office.get("/people").text.count(name)


def a_pick_counts_once_it_is_confirmed(office):
    before = records_of(office, ELLEN)
    asked = sees(enter(office, MIA, f"Dr. {ELLEN}, LCSW", button=FIND), "Is this your supervisor?", "Endorsed since May 20, 2019")
    assert FAILED not in sees(asked.submit("Save these"), ASKS, status=422).text
    assert FAILED not in sees(enter(office, MIA, ELLEN, button=FIND, amount=""), "Is this your supervisor?").text
    sees(enter(office, MIA, ELLEN, amount="many"), "Is this your supervisor?", FAILED, status=422)
    assert len(choices(asked)[1]) == 3, "she and her namesake, or someone else"
    spanish = pick(enter(office, MIA, ELLEN, button=FIND), "Español", 1)
    assert spanish.submit("English").fields("Save these")["supervisor_listed"] == choices(asked)[1][1:2]
    assert "@home.example" not in asked.html and office.ids["Ellen B. Mockup"] not in asked.html
    sees(asked.submit("Save these", supervisor_listed="0" * 32), "Is this your supervisor?", status=422)
    for _ in range(2):
        sees(pick(asked, "Save these"), "Total: 6 hours", ELLEN)
    assert waiting(office, MIA) and records_of(office, ELLEN) == before
    sees(office.get("/today"), MIA, "a provider who is not confirmed yet")

    def change():
        office.system.wait_quiet()
        return stranger(office).get(office.link(MIA)).follow("Change").submit("Save these")

    sees(pick(change(), "Save these", 1), "Total: 6 hours", "Ellen B. Mockup")
    assert "Ellen B." not in sees(pick(change(), "Save these", 1), "Total: 6 hours", ELLEN).text

    sheet = f"Date\tTitle\tHours\tSupervisor\n{office.year}-04-03\tRSC\t6\t{ELLEN}"
    asked = sees(stranger(office).get(office.link(BEN) + "/paste").submit("Continue", text=sheet), "Is this your supervisor?", status=422)
    sees(pick(asked, "Check again").submit("Add these hours"), "Total: 6 hours", ELLEN)

    page = sees(office.person(MIA), f"They picked {ELLEN} from the registry")
    assert (done := page.submit(CONFIRM)).path.startswith(page.path), done
    assert not waiting(office, MIA) and waiting(office, BEN), "an answer holds for one person"
    sees(change(), "Your hours are saved")
    sees(pick(enter(office, MIA, ELLEN, 5), "Save these"), "Total: 12 hours")
    assert not waiting(office, MIA) and CONFIRM not in office.person(MIA).text
    sees(stranger(office).get(office.link(MIA)), "12 of 12")
    assert records_of(office, ELLEN) == before

    office.person(MIA).follow(f"Undo the confirmation of {ELLEN}").submit("Undo")
    assert waiting(office, MIA)
    sees(office.person(MIA).follow(f"Check {ELLEN}"), "was picked from the registry").follow("Answer that you cannot").submit("I cannot confirm it")
    assert not waiting(office, MIA)
    sees(stranger(office).get(office.link(MIA)), "0 of 12")
    office.person(MIA).follow(f"Undo the answer about {ELLEN}").submit("Undo")
    assert waiting(office, MIA)


def only_others_on_the_public_registry_are_offered(office):
    sees(enter(office, CAM, CAM), "your own", status=422)
    sees(enter(office, CAM, "Cam Q. Example", 1, FIND), NO_ONE)
    stale = enter(office, CAM, UNLISTED, 2, FIND)
    assert len(choices(stale)[1]) == 2
    stranger(office).get(office.link(UNLISTED) + "/listing").submit("Do not list my name")
    office.person(SANCTIONED).follow("Record a sanction").submit("Record a sanction", reason="Invented")
    for name in UNLISTED, SANCTIONED:
        wait_until("the registry", lambda: "No matches" in stranger(office).get("/registry?name=" + name.replace(" ", "+")).text)
    sees(pick(stale, "Save these"), "Your hours are saved")
    for month, name in enumerate((UNLISTED, SANCTIONED, UNKNOWN), 3):
        sees(sees(enter(office, CAM, name, month, FIND), NO_ONE).submit("Save these"), "Your hours are saved")
    sees(pick(enter(office, CAM, ELLEN, 6, FIND), "Save these", -1), "Your hours are saved")
    office.system.wait_quiet()
    assert "They picked" not in sees(office.person(CAM), f"Check {ELLEN}", f"Check {UNLISTED}").text


def a_name_alone_is_asked_about(office):
    before = records_of(office, CAM)
    asked = sees(enter(office, EVA, CAM, 1), ASKS, "Is this your supervisor?", status=422)
    sees(pick(asked, "Save these"), "Your hours are saved").submit("Remove")
    office.system.wait_quiet()
    assert records_of(office, CAM) == before


def a_pick_replaces_a_typed_name(office):
    for who, email in (DEE, ""), (EVA, "ellen@work.example"):
        sent = enter(office, who, ELLEN, supervisor_email=email)
        saved = sees(sent if email else pick(sent, "Save these", -1), "Your hours are saved")
        sees(pick(saved.follow("Change").submit(FIND, supervisor_email=email), "Save these"), "Total: 6 hours")
        office.system.wait_quiet()
        sees(office.person(who), f"They picked {ELLEN} from the registry")
    before = with_coordinator(office, DEE)
    sees(pick(enter(office, DEE, BEN, 4, FIND, supervisor_email=email_of(BEN)), "Save these"), "Total: 12 hours")
    assert with_coordinator(office, DEE) == before, "his own address needs no confirmation"


def an_address_reveals_no_one(office):
    """Ben comes after the coordinator has linked Mia's supervisor, so he must not reach the linked record either."""
    for who in MIA, BEN:
        for month, name in enumerate((UNKNOWN, SANCTIONED, UNLISTED), 6):
            before = with_coordinator(office, who)
            sees(enter(office, who, name, month, supervisor_email=email_of(name)), "Your hours are saved")
            assert with_coordinator(office, who) == before + 1, (who, name)
        office.person(who).follow(f"Check {UNLISTED}").follow(f"This is {UNLISTED}").submit("Yes")
        assert with_coordinator(office, who) == before
        sees(enter(office, who, UNLISTED, 9, supervisor_email=email_of(UNLISTED)), "Your hours are saved")
        sees(enter(office, who, CAM, 10, supervisor_email=email_of(CAM)), "Your hours are saved")
        assert with_coordinator(office, who) == before, "an answer holds, and a listed person counts at once"


def intake_checks_a_pick_itself(office):
    owners, ben = Owners(office.system), office.id_of(BEN)

    def send(supervisor):
        return owners.send_as_applicant(ASSOCIATION, ben, "SUPERVISOR_PICKED", "intake/person/P-picked-" + "0" * 20,
                                        {"association": ASSOCIATION, "endorsedId": supervisor})

    refusals = {send(one) for one in ("", "nobody", office.ids[SANCTIONED])}
    assert len(refusals) == 1 and "not-on-registry" in refusals.pop().text
    assert "provider-is-self" in send(ben).text
    assert send(office.id_of(MIA)).word == "ok"
    owners.close()


def an_applicant_picks_too(office):
    switch_on_own_pages(office.robin, ASSOCIATION)
    house = types.SimpleNamespace(system=office.system, letters=lambda address, words: [
        one.get_body(("plain",)).get_content() for one in office.relay.messages() if address in one["To"]])
    ada = Applicant(house, email_of("Ada Applying"), ASSOCIATION).sign_in()
    ada.start("Ada Applying", "FS-IMH", region="SC")

    def add(name, **fields):
        days = {"fromOn": f"{office.year - 1}-03-02", "untilOn": f"{office.year}-09-01", "hoursHundredths": "30"}
        return ada.post(ada.url + "/entry", of="rsc", providerName=name, **days | fields)

    def hours():
        office.system.wait_quiet()
        return ada.get(ada.url + "/entries?of=rsc")

    saved = pick(sees(add(ELLEN, providerCategory="MHS-IMH", find="yes"), "Is this your supervisor?"), "Save these")
    assert NO_RECORD not in saved.text + sees(hours(), "With the coordinator").text + office.robin.get(ada.staff_url).text
    for name in "Ellen B. Mockup", ELLEN:
        sees(pick(hours().follow("Change").submit("Save these"), "Save these", 1), "is saved", name)
    sees(office.get("/today"), f"The time with {ELLEN} does not count until you confirm")
    office.robin.get(ada.staff_url).submit(CONFIRM)
    assert not re.search("With the coordinator|Does not count", hours().text), hours()
    sees(hours().follow("Change").submit("Save these", hoursHundredths="31"), "is saved")
    office.robin.get(ada.staff_url).follow("Their endorsement").follow("Undo the link").submit("Undo")
    sees(hours(), "With the coordinator")
    sees(office.robin.get(ada.staff_url), CONFIRM).submit(CONFIRM)

    sees(add(ELLEN), "Is this your supervisor?", status=422)
    for name, email in (BEN, ""), (CAM, "cam@work.example"):
        sent = add(name, providerEmail=email)
        sees(sent if email else pick(sees(sent, "Is this your supervisor?", status=422), "Save these", -1), "is saved")
        sees(pick(hours().follow(f"Change: {name}").submit(FIND), "Save these"), "is saved")
        office.system.wait_quiet()
        sees(office.robin.get(ada.staff_url), f"Confirm {name} as their supervisor")
        hours().submit(f"Remove: {name}")

    # With enough hours, only a name could raise a question, and the applicant must not learn of that.
    shown = set()
    for name in UNLISTED, SANCTIONED, UNKNOWN:
        for email in "", email_of(name):
            sees(add(name, providerEmail=email), "is saved")
            shown.add(hours().text.partition("Total:")[0].replace(name, "NAME").replace(email_of(name), "ADDRESS"))
            hours().submit(f"Remove: {name}")
    assert len(shown) <= 2 and len({text for text in shown if "ADDRESS" not in text}) == 1, shown


if __name__ == "__main__":
    with open_office() as season:
        season.endorse(*(season.row(name, "IMHS") for name in (MIA, BEN, CAM, DEE, EVA, ELLEN, UNLISTED, SANCTIONED)),
                       season.row("Ellen B. Mockup", "IMHS"))
        season.advance("1d")
        season.ids = {name: season.id_of(name) for name in ("Ellen B. Mockup", SANCTIONED)}
        wait_until("the registry", lambda: "9 people" in stranger(season).get(f"/registry/{ASSOCIATION}").text)
        for scene in (a_pick_counts_once_it_is_confirmed, only_others_on_the_public_registry_are_offered, an_address_reveals_no_one,
                      intake_checks_a_pick_itself, an_applicant_picks_too, a_name_alone_is_asked_about, a_pick_replaces_a_typed_name):
            scene(season)
