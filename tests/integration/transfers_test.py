#!/usr/bin/python3
"""What crosses between two associations with a transfer, and what its Undo takes back.  One portal serves both."""
from applications_house import MASS, VIRGINIA, applications_house

WHY = {"reason": "The wrong person."}


def sees(page, *phrases, status=200):
    assert page.status == status and all(phrase in page.text for phrase in phrases), (phrases, page.status, page.text)
    return page


def endorse(house, person, name):
    office, subject = house.office, f"person/{person}"
    office.tell(office.event("person.name.changed", subject, displayName=name),
                office.event("person.address.changed", subject, email=f"{person}@home.example"),
                office.event("standing.imported", subject, association=MASS, category="FA", ageLine="IMH", importId="old",
                             endorsedOn="2020-06-15", renewedUntilOn=office.day(300)),
                office.event("standing.import.released", subject, association=MASS, importId="old"))
    return f"/staff/{MASS}/people/{person}", f"/staff/{VIRGINIA}/people/{person}"


def act(house, member, url, button, **fields):
    page = sees(member.get(url).submit(button, **WHY | fields))
    house.system.wait_quiet()
    return page


def an_undo_closes_the_record(house, robin, vera):
    here, there = endorse(house, "tess", "Tess Example")
    act(house, robin, here + "/transfer", "Transfer", toAssociation=VIRGINIA)
    assert len(house.office.told("person/tess", "staff.acted")) == 1, "the portal hears once of one act"
    stale = sees(vera.get(there), "tess@home.example").follow("Correct name or email")
    sees(act(house, vera, there + "/undo-transfer", "Undo"), "It is undone")
    assert vera.get(there).status == 404 and "Tess" not in vera.get(f"/staff/{VIRGINIA}/people").text
    assert stale.submit("Correct name", name="Someone Else", **WHY).status != 200
    sees(robin.get(here), "Tess Example", "tess@home.example", "Active")
    act(house, robin, here + "/transfer", "Transfer", toAssociation=VIRGINIA)
    sees(vera.get(there), "tess@home.example", "Active")


def an_association_keeps_whom_it_had(house, robin, vera):
    here, there = endorse(house, "hal", "Hal Example")
    act(house, robin, here + "/transfer", "Transfer", toAssociation=VIRGINIA)
    house.pass_time("32d")
    robin.sign_in(), vera.sign_in()
    act(house, vera, there + "/transfer", "Transfer", toAssociation=MASS)
    act(house, robin, here + "/undo-transfer", "Undo")
    sees(robin.get(here), "hal@home.example")


def a_payment_keeps_only_the_account_open(house, robin, vera):
    here, there = endorse(house, "pia", "Pia Example")
    act(house, robin, here + "/transfer", "Transfer", toAssociation=VIRGINIA)
    asked = vera.get(there + "/payment").submit("Save", amount="25", number="1041")
    sees(asked.submit("Save", meant=next(one.attributes["value"] for one in asked.all("input") if one.attributes.get("name") == "meant")))
    act(house, vera, there + "/undo-transfer", "Undo")
    assert "pia@home.example" not in sees(vera.get(there), "Pia Example", "$25").text
    for form, fields in ("contact", {"name": "Someone Else"}), ("membership", {"until": house.office.day(400)}):
        assert vera.post(f"{there}/{form}", **WHY | fields).status != 200
    sees(vera.get(there).follow("Undo the payment").submit("Remove the payment", **WHY), "Pia Example")
    house.system.wait_quiet()
    assert "pia@home.example" not in sees(vera.get(there), "Pia Example").text
    assert "people-mixed" not in str(house.system.doors.ctl("status"))


def a_sanction_reaches_the_new_association(house, robin, vera):
    here, there = endorse(house, "sal", "Sal Example")
    today, line = f"/staff/{VIRGINIA}/today", "Massachusetts Association for Infant Mental Health has recorded a sanction for Sal Example"
    act(house, robin, here + "/transfer", "Transfer", toAssociation=VIRGINIA)
    act(house, robin, here + "/sanction", "Record", reason="A marzipan matter.")
    assert "marzipan" not in sees(vera.get(today), line).text + sees(vera.get(there), "Active").text
    assert "recorded a sanction for" not in robin.get(f"/staff/{MASS}/today").text
    for ending, button in ("undo-sanction", "Undo"), ("lift", "Record"):
        act(house, robin, f"{here}/{ending}", button)
        assert line not in vera.get(today).text
        act(house, robin, here + "/sanction", "Record")
        sees(vera.get(today), line)
    act(house, vera, there + "/sanction", "Record")
    assert line not in vera.get(today).text


def a_slip_sends_no_letter_from_any_application(house, robin):
    """One application is at the association of the sanction, and the other would bring the endorsement to another."""
    office = house.office
    for person in "slip", "meant":
        here, _ = endorse(house, person, f"Ada {person}")
        office.tell(office.event("application.registered", f"application/{person}-here", association=MASS, personId=person,
                                 category="FS", ageLine="IMH", registeredOn=office.day()),
                    office.event("application.registered", f"application/{person}-there", association=VIRGINIA, personId=person,
                                 category="FA", ageLine="IMH", registeredOn=office.day(), transferFrom=MASS))
    house.pass_time()
    before = {person: house.letters(f"{person}@home.example") for person in ("slip", "meant")}
    for person in before:
        sees(robin.get(f"/staff/{MASS}/people/{person}/sanction"), "licensing board")
        act(house, robin, f"/staff/{MASS}/people/{person}/sanction", "Record")
        sees(robin.get(f"/staff/{MASS}/applications/{person}-here"), "A sanction is in force.")
    house.pass_time("25m")
    assert before == {person: house.letters(f"{person}@home.example") for person in before}
    act(house, robin, f"/staff/{MASS}/people/slip/undo-sanction", "Undo")
    house.pass_time("1h")
    for words in "is on hold", "no active endorsement", "A change to your endorsement":
        house.letter("meant@home.example", words)
    assert house.letters("slip@home.example") == before["slip"]


def main():
    with applications_house() as house:
        robin, vera = (house.workspace.add("coordinator", association) for association in (MASS, VIRGINIA))
        a_slip_sends_no_letter_from_any_application(house, robin)
        an_undo_closes_the_record(house, robin, vera)
        a_payment_keeps_only_the_account_open(house, robin, vera)
        a_sanction_reaches_the_new_association(house, robin, vera)
        an_association_keeps_whom_it_had(house, robin, vera)
        assert not house.system.doors.ctl("dead", "list")


main()
