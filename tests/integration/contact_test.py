#!/usr/bin/python3
"""The association's contact is someone who is there."""
from renewal_office import ASSOCIATION, open_office, sees, stranger

SUCCESSOR = {"contact_name": "Robin Example", "email": "desk@office.example", "reply_to": ""}
FIRST = "change the contact first"


def set_contact(office, **fields):
    sees(office.get("/more/association").submit("Save", **SUCCESSOR | fields))


def is_on_today(office, member):
    return f"Emails still tell people to contact {member.name}" in office.get("/today").text


def change_role(office, member, role):
    sees(office.get("/staff").follow("end the role of " + member.name).submit("Save the change", role=role, reason="Handed over"))


def erase(office, member, **fields):
    return office.get(f"/former-staff/{member.account}").submit("Erase the account", reason="They asked", **fields)


def staff(office, command, member, *options):
    return office.system.doors.run("staff", command, member.email, "--reason", "They asked", *options)


def former_coordinator(office, name, **contact):
    member = office.workspace.add("coordinator", ASSOCIATION, name)
    set_contact(office, **{field: value.format(name=name, email=member.email) for field, value in contact.items()})
    assert not is_on_today(office, member)
    change_role(office, member, "none")
    return member


def today_tells_whatever_role_remains(office):
    dana = office.workspace.add("coordinator", ASSOCIATION, "Dana Sample")
    set_contact(office, contact_name="Dr. Dana Sample, LCSW")
    assert not is_on_today(office, dana)
    change_role(office, dana, "reviewer")
    assert is_on_today(office, dana)
    office.workspace.add("coordinator", "MassAIMH", dana.name, email=dana.email)
    change_role(office, dana, "none")
    assert is_on_today(office, dana), "she coordinates only elsewhere"
    office.workspace.add("coordinator", ASSOCIATION, dana.name, email=dana.email)
    assert not is_on_today(office, dana)


def someone_else_may_be_the_contact(office):
    eli = office.workspace.add("reviewer", ASSOCIATION, "Eli Invented")
    set_contact(office, contact_name=eli.name)
    change_role(office, eli, "advisor")
    assert not is_on_today(office, eli), "he never coordinated, and is still there"
    change_role(office, eli, "none")
    assert is_on_today(office, eli)


def an_erasure_asks_for_a_new_contact(office):
    fay = former_coordinator(office, "Fay Fixture", contact_name="{name}")
    asked = sees(erase(office, fay, shared="yes"), FIRST, "still give their name", status=422)
    office.advance("31m")
    assert is_on_today(office, fay)
    sees(asked.follow("change the contact").submit("Save", **SUCCESSOR))
    assert not is_on_today(office, fay)
    sees(erase(office, fay), "We will erase")
    office.advance("31m")
    assert fay.name not in office.get("/staff").text + stranger(office).get(f"/registry/{ASSOCIATION}").text


def an_address_stays_only_if_it_is_the_offices(office):
    for name, field in ("Gil Mockup", "email"), ("Hal Specimen", "reply_to"):
        member = former_coordinator(office, name, **{field: "{email}"})
        assert is_on_today(office, member), field
        sees(erase(office, member), FIRST, "the office's mailbox", status=422)
        sees(erase(office, member, shared="yes"), "We will erase")


def the_terminal_asks_too(office):
    ida = former_coordinator(office, "Ida Madeup", contact_name="{name}", email="{email}")
    assert staff(office, "erase", ida, "--shared-mailbox") == 1
    set_contact(office, email=ida.email)
    assert staff(office, "erase", ida) == 1
    assert "We will erase this account" not in office.get("/staff").text.partition(ida.name)[2][:40]
    assert staff(office, "erase", ida, "--shared-mailbox") == staff(office, "erase", ida, "--undo") == 0


def a_new_address_is_no_new_person(office):
    old = former_coordinator(office, "Joy Template", contact_name="{name}")
    office.workspace.add("coordinator", ASSOCIATION, old.name)
    assert not is_on_today(office, old)
    sees(erase(office, old), "We will erase")


if __name__ == "__main__":
    with open_office() as opened:
        for scene in (today_tells_whatever_role_remains, someone_else_may_be_the_contact, an_erasure_asks_for_a_new_contact,
                      an_address_stays_only_if_it_is_the_offices, the_terminal_asks_too, a_new_address_is_no_new_person):
            scene(opened)
