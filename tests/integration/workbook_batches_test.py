#!/usr/bin/python3
"""The workbook asks about many people at once.  Each person's rows stay whole and their own, across questions and slices."""
import uuid

from everything import sheets_of
from portals import cloud_event
from renewal_office import ASSOCIATION, email_of, open_office, sees
from repaired_lists_test import damage

PEOPLE, PAYMENTS = 130, 3


def about(person, what, /, **data):
    return cloud_event(uuid.uuid4().hex, what, f"person/{person}", **data)


def id_of(number):
    """Long, so that a question about many people is large."""
    return f"p-{number:045}"


def name_of(number):
    return f"Batch Member{chr(97 + number // 26)}{chr(97 + number % 26)}"


def events_of(office, number):
    person = id_of(number)
    yield about(person, "person.name.changed", displayName=name_of(number))
    yield about(person, "person.address.changed", email=email_of(name_of(number)))
    yield about(person, "membership.verified", association=ASSOCIATION, untilOn=f"{office.year + 1 + number % 2}-12-31")
    yield about(person, "standing.imported", association=ASSOCIATION, category="FA", ageLine="IMH", endorsedOn="2015-05-20",
                renewedUntilOn=office.due, importId="old")
    yield about(person, "standing.import.released", association=ASSOCIATION, importId="old")
    for payment in range(PAYMENTS):
        yield about(person, "renewal.fee.paid", association=ASSOCIATION, paymentId=f"pay-{number}-{payment}", kind="FEE_RENEWAL",
                    amountMinor=100 + number, currency="USD", paidOn=f"{office.year}-10-0{payment + 1}")


def workbook(office):
    office.system.wait_quiet()
    return sheets_of(office.get("/everything").body)


def check_every_account_is_whole(office):
    sheets = workbook(office)
    paid = [(row["Person ID"], row["Name"], round(100 * row["Paid"])) for row in sheets["Accounts"] if row["Paid"]]
    assert sorted(paid) == sorted((id_of(number), name_of(number), 100 + number) for number in range(PEOPLE) for _ in range(PAYMENTS))
    assert {row["Person ID"]: row["Member through"].year for row in sheets["Memberships"]} == {
        id_of(number): office.year + 1 + number % 2 for number in range(PEOPLE)}


def check_a_phone_is_its_owners(office):
    sees(office.robin.post(f"{office.base}/people/{id_of(7)}/address", phone="555-0107"))
    assert {row["Person ID"]: row["Phone"] for row in workbook(office)["People"] if row["Phone"]} == {id_of(7): "555-0107"}


def check_notes_follow_a_join(office):
    sees(office.robin.post(f"{office.base}/people/{id_of(9)}/note", note="Written on the record that ends."))
    office.join(office.get(f"/people/{id_of(8)}/join?other={id_of(9)}"), stays=id_of(8), reason="One person")
    assert [(row["Person ID"], row["Note"]) for row in workbook(office)["Notes"]] == [(id_of(8), "Written on the record that ends.")]


def check_a_damaged_standing_is_not_called_unendorsed(office):
    damage(office.system, f"standing:{ASSOCIATION}~{id_of(3)}", program="renewal")
    sees(office.get("/everything"), "damaged", status=503)


def main():
    with open_office() as office:
        office.system.add_portal("portal", ASSOCIATION)
        office.system.doors.publish("portal", [event for number in range(PEOPLE) for event in events_of(office, number)])
        check_every_account_is_whole(office)
        check_a_phone_is_its_owners(office)
        check_notes_follow_a_join(office)
        check_a_damaged_standing_is_not_called_unendorsed(office)


if __name__ == "__main__":
    main()
