#!/usr/bin/python3
"""The list of what we hold about a person: the copy and the Erase page follow it, and neither tells who works on exams."""
import collections
import difflib
import json
import re
import types

from association import Association
from cash_book import book
from exam_installation import ASSOCIATION as EXAMS_AT, Examiner, ExamInstallation
from renewal_office import ASSOCIATION, email_of, open_office, sees
from system import wait_until
from workspace import Member, Workspace


def copy_of(office, person):
    return json.loads(sees(office.get(f"/people/{person}/download/file?format=json")).body)


def the_copy_and_the_pages_follow_one_list(office, person):
    copy, offer = copy_of(office, person), office.get(f"/people/{person}/download")
    omitted = [kind for kind in copy["kinds"] if not kind["isInCopy"]]
    assert len(set(copy["leftOut"])) == len(omitted), "each kind that is left out is named"
    for word in "ratings", "Reviews", "Exam answers", "reader's", "exam papers":
        assert any(word in kind["kind"] for kind in omitted), word
    readable = office.get(f"/people/{person}/download/file")
    sees(readable, *copy["leftOut"])
    for kind in copy["kinds"]:
        sees(offer, kind["kind"], "In the copy" if kind["isInCopy"] else "Not in the copy", kind["seenBy"], kind["erasedBy"])
        sees(readable, kind["kind"], kind["seenBy"], kind["erasedBy"])
    goes, stays = office.get(f"/people/{person}/erase").html.split("What goes")[1].split("What stays")
    assert goes.count("<li>") + stays.split("</details>")[0].count("<li>") == len(copy["kinds"]) - 1, "all but the applications, of which she has none"
    assert "1 endorsement" in goes and "{{" not in goes and "still open" not in goes, goes
    for word in "staff or reviewer account", "exam reader", "as your contact":
        assert word in stays and word not in goes, word


def an_account_and_the_contact_are_in_the_copy(office, person, name):
    def erase_page(who):
        return office.get(f"/people/{who}/erase")

    def name_contact(contact, email):
        sees(office.get("/more/association").submit("Save", contact_name=contact, email=email, phone="555-0142"))
        office.system.wait_quiet()

    assert not {"staffAccounts", "asContact"} & set(copy_of(office, person))
    office.workspace.add("auditor", ASSOCIATION, name=name, email="namesake@office.example")
    assert "staffAccounts" not in copy_of(office, person), "a namesake's account may be someone else's"
    for role in "reviewer", "advisor":
        office.workspace.add(role, ASSOCIATION, name=name, email=email_of(name))
    assert copy_of(office, person)["staffAccounts"] == [{"name": name, "email": email_of(name), "roles": ["reviewer", "advisor"]}]
    left = office.id_of("Lea Leaver")
    office.workspace.add("auditor", ASSOCIATION, name="Hal Heir", email=email_of("Lea Leaver"))
    assert "Hal Heir" not in json.dumps(copy_of(office, left)), "he only has her mailbox"

    assert "Change the contact" not in erase_page(person).text
    name_contact(name, "office@office.example")
    assert copy_of(office, person)["asContact"] == {"name": name, "phone": "555-0142", "email": "office@office.example"}
    readable = sees(office.get(f"/people/{person}/download/file"), "Staff account", "give you as the contact", "555-0142")
    assert not [row for row in readable.html.split("<dt>")[1:] if row[0].islower()], "every member has its label"
    sees(erase_page(person).follow("Change the contact"), "Name, logo, and contact")
    assert "asContact" not in copy_of(office, left) and "Change the contact" not in erase_page(left).text
    name_contact("Nia Next", email_of(name))
    assert copy_of(office, person)["asContact"] == {"email": email_of(name)}
    name_contact("Nia Next", "office@office.example")
    assert "asContact" not in copy_of(office, person) and "Change the contact" not in erase_page(person).text


def the_copy_has_every_line_of_the_cash_book(office):
    """An account lists only its newest payments.  Ana's older ones fill more than one answer.  Bea's ID begins like hers."""
    portal = Association(office.system, ASSOCIATION, "first")
    people = {"ana": "Ana Often", "ana2": "Bea Often"}

    def tell(person, *events):
        events = [portal.event(kind, f"person/{person}", **data) for kind, data in events]
        portal.tell(*events)
        assert not [answer for event in events if "refused" in str(answer := portal.answer(event))], answer

    def fee(what, number, **data):
        return f"renewal.fee.{what}", {"association": ASSOCIATION, "paymentId": f"p{number:02}", **data}

    def paid(number, cents):
        return fee("paid", number, kind="FEE_RENEWAL", amountMinor=cents, currency="USD", paidOn=today)

    def in_copy(person):
        """The amounts of the earlier lines, and the sum of what the others hold."""
        renewals = copy_of(office, person)["renewals"]
        earlier = [sign * one[name] for renewal in renewals for one in renewal.get("earlierPayments", [])
                   for name, sign in (("amountMinor", 1), ("refundedMinor", -1), ("returnedMinor", -1)) if name in one]
        listed = [one for renewal in renewals for one in renewal.get("payments", [])]
        return earlier, [one["amountMinor"] for one in listed], sum(one.get("refundedMinor", 0) for one in listed)

    def is_as_in_book(person, name):
        earlier, listed, refunded = in_copy(person)
        lines = [line.cents for line in book(office) if line.name == name]
        assert collections.Counter(cents for cents in earlier + listed if cents > 0) == collections.Counter(cents for cents in lines if cents > 0)
        assert sum(earlier + listed) - refunded == sum(lines) and len(earlier) > 100, (earlier, listed, lines)

    today, ethics = portal.day(), portal.door.get(f"/v1/associations/{ASSOCIATION}/requirements").json["ethics"]["version"]
    at = {"association": ASSOCIATION}
    for person, name in people.items():
        tell(person, ("person.name.changed", {"displayName": name}), ("person.address.changed", {"email": email_of(name)}),
             ("membership.verified", at | {"untilOn": "2099-12-31"}),
             ("standing.imported", at | {"category": "FA", "ageLine": "IMH", "endorsedOn": "2020-06-15", "renewedUntilOn": office.due, "importId": "i1"}),
             ("standing.import.released", at | {"importId": "i1"}))
        tell(person, paid(0, 999), fee("withdrawn", 0, reason="It bounced.", returnedOn=today), *(paid(number, 50 + number) for number in range(1, 29)),
             *(fee("refunded", number, amountMinor=cents, refundedOn=today, reason="Asked.") for number in range(1, 29) for cents in (1, 2, 3)))
        tell(person, paid(29, 2500 - sum(50 + number - 6 for number in range(1, 29))),
             *(("renewal.activity.added", {"activityId": topic, "topic": topic, "trainingHundredths": 1500, "fromOn": portal.day(-30), "untilOn": portal.day(-25)})
               for topic in ("TRAINING_IMH", "TRAINING_DEI")),
             ("renewal.ethics.attested", at | {"version": ethics, "signedOn": today}), ("renewal.no-sanction.attested", at | {"attestedOn": today}),
             ("renewal.submitted", at | {"category": "FA", "ageLine": "IMH", "submittedOn": today}))
    assert in_copy("ana")[0] == [], "all still fit the account"
    office.go_to(office.year + 1, 10, 10)
    today = portal.day()
    for person in people:
        tell(person, *(paid(number, number) for number in range(30, 60)))
    is_as_in_book("ana", "Ana Often")
    readable = sees(office.get("/people/ana/download/file"), "Earlier payments", "returned by the bank: $9.99", "refunded: $0.03")
    assert not [row for row in readable.html.split("<dt>")[1:] if row[0].islower()] and "Minor" not in readable.text

    tell("again", ("person.name.changed", {"displayName": "Ana Again"}), ("membership.verified", at | {"untilOn": "2099-12-31"}))
    sees(office.robin.post(office.base + "/people/again/join", other="ana", stays="again", reason="One person."), "We will join")
    office.advance("31m")
    office.system.wait_quiet()
    is_as_in_book("again", copy_of(office, "again")["person"]["name"])


def at_an_association():
    with open_office() as office:
        office.endorse(office.row("Kim Keeper"), office.row("Lea Leaver"))
        kim = office.id_of("Kim Keeper")
        the_copy_and_the_pages_follow_one_list(office, kim)
        an_account_and_the_contact_are_in_the_copy(office, kim, "Kim Keeper")
        the_copy_has_every_line_of_the_cash_book(office)


def a_coordinator_cannot_tell_who_works_on_exams(exams, robin, one, redactor):
    plain = Examiner(3)
    exams.publish(*exams.cases[0].person_events(plain.key, plain.name, plain.address))
    for person in one, redactor, plain:
        exams.publish(exams.cases[0].event("person.profile.changed", {"employers": ["Field Visitors"]}, f"person/{person.key}"),
                      exams.cases[0].event("membership.verified", {"association": EXAMS_AT, "untilOn": "2199-12-31"}, f"person/{person.key}"))
    exams.wait_quiet()

    def alike(text, person):
        """Only their own name, ID, and address differ, and which of the others are offered as their second records."""
        text = re.sub(r'(?s)<h2>Other records that may be theirs.*?</ul>|<input type="hidden"[^>]*>', "", text)
        return text.replace(person.address, "ADDRESS").replace(person.key, "ID").replace(person.name, "NAME")

    def pages(person):
        return [alike(sees(robin.get(f"/staff/{EXAMS_AT}/people/{person.key}/{page}")).html, person)
                for page in ("download/file?format=json", "download/file", "download", "erase")]

    def exported(person):
        return exams.doors.ctl("people", "export", person.key, "--association", EXAMS_AT)

    exported(redactor), exported(plain)  # A copy lists earlier downloads, and the reader's was made once.
    usuals = pages(plain)
    for person in one, redactor:
        for theirs, usual in zip(pages(person), usuals):
            assert theirs == usual, "\n".join(difflib.unified_diff(theirs.splitlines(), usual.splitlines(), n=1))
    # Controls: the terminal does tell the three apart, and the comparison does see a staff account.
    assert ["capacity" in exported(person).get("examWork", {}) for person in (one, redactor)] == [True, False]
    assert exported(redactor)["examWork"]["operators"] and "examWork" not in exported(plain)
    Workspace(exams).add("auditor", EXAMS_AT, name=plain.name, email=plain.address)
    assert [theirs == hers for theirs, hers in zip(pages(plain), pages(one))] == [False, False, True, False]


def a_reader_gets_a_copy_that_names_no_paper(exams, robin, one):
    def at_desk(person):
        member = Member(types.SimpleNamespace(port=exams.port + 1))
        member.sign_in(exams.fresh_link(person))
        return member

    def copies(member):
        page = member.get("/details")
        files = page.submit("Download to read"), page.submit("Download as data")
        assert all(file.status == 200 and "attachment" in file.headers["Content-Disposition"] for file in files), files
        return [file.html for file in files]

    def record():
        return robin.get(f"/staff/{EXAMS_AT}/record").text.split("Who did what, and why")[1]

    chief, invited = Workspace(exams).add("chief-reader", EXAMS_AT, name="Cam Chief"), Examiner(4)
    sees(chief.get(f"/staff/{EXAMS_AT}/readers/invite").submit("Send the invitation", name=invited.name, email=invited.address, qualified="MHM_P"))
    desk = at_desk(invited)
    sees(desk.get("/details").submit("Save my details", people="Zenobia Quillwort", workplaces="Kept Clinic"), "are saved")
    exams.wait_quiet()
    logged, before = record(), copies(desk)
    for copy in before:
        assert all(word in copy for word in (invited.name, invited.address, "Zenobia Quillwort", "Kept Clinic", "no copy says which")), copy
        assert one.name not in copy and "Endorsement Coordinator" not in copy, copy
    assert "no end date" in before[0] and "2199" not in before[0], before[0]
    assert record() == logged, (record(), logged)
    assert not [row for row in before[0].split("<dt>")[1:] if row[0].islower()], before[0]
    random_names = [row["reader"] for row in exams.doors.ctl("exam", "workload")]
    assert len(random_names) == 2 and not [name for name in random_names if name in "".join(before)]

    exams.sit(exams.cases[0])
    wait_until("an offer", lambda: 'href="/seat/' in desk.get("/").html)  # the control: her list does change
    assert copies(desk) == before
    hers = json.loads(copies(at_desk(one))[1])["examWork"]
    in_terminal = exams.doors.ctl("people", "export", one.key, "--association", EXAMS_AT)["examWork"]
    assert hers | {"operators": []} == in_terminal and hers["name"] == one.name, (hers, in_terminal)
    assert "Quillwort" not in str(hers)
    sees(desk.get("/details").submit("Save my details", workplaces="Next Clinic"), "are saved")
    exams.wait_quiet()
    assert all("Next Clinic" in copy for copy in copies(desk)), "the control: a copy follows her details"


def at_the_exams():
    with ExamInstallation(readers=1) as exams:
        robin, one, redactor = Workspace(exams).add("coordinator", EXAMS_AT), exams.readers[0], exams.redactor(Examiner(2))
        a_reader_gets_a_copy_that_names_no_paper(exams, robin, one)
        a_coordinator_cannot_tell_who_works_on_exams(exams, robin, one, redactor)


if __name__ == "__main__":
    at_an_association()
    at_the_exams()
    print("what_we_hold_test: ok")
