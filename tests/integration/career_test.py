#!/usr/bin/python3
"""Records that are full of hours: the limit, the pages, a join, and a copy that has thirty years of entries."""
import datetime
import json
import subprocess
import types
import uuid

from applicant import Applicant
from everything import sheets_of
from own_pages import switch_on_own_pages
from portals import HttpPortal, cloud_event
from renewal_office import ASSOCIATION, email_of, open_office, sees, stranger
from system import BUILD, wait_until

LIMIT, CAREER, SUPERVISOR = 512, 30 * 72, "supervisor-" + "s" * 36


class Record:
    def __init__(self, office, name):
        self.office, self.name, self.id, self.sent = office, name, name.split()[0].lower(), []
        self.tell(self.event("person.name.changed", displayName=name), self.event("person.address.changed", email=email_of(name)),
                  self.event("standing.imported", association=ASSOCIATION, category="FA", ageLine="IMH", endorsedOn="1995-05-20",
                             renewedUntilOn=office.due, importId="old"),
                  self.event("standing.import.released", association=ASSOCIATION, importId="old"))

    def event(self, what, /, **data):
        return cloud_event(uuid.uuid4().hex, what, f"person/{self.id}", **data)

    def tell(self, *events):
        self.office.system.doors.publish("portal", events)
        self.office.system.wait_quiet()

    def entry(self, days_ago, is_supervision=False):
        """With the longest ID, which does not compress, and a long title."""
        day = (datetime.date(self.office.year, 10, 9) - datetime.timedelta(days=days_ago)).isoformat()
        entry = uuid.uuid4().hex + uuid.uuid4().hex
        return {"activityId": entry, "fromOn": day, "untilOn": day, "title": f"{entry} " + "Listening to “babies”, " * 3 + "once more",
                "description": "We discussed a family at length. " * 12 + "Twice.",
                **({"rscHundredths": 100, "providerId": SUPERVISOR} if is_supervision else {"trainingHundredths": 100, "topic": "TRAINING_IMH"})}

    def enter(self, entries):
        self.sent += entries
        self.tell(*(self.event("renewal.activity.added", **one) for one in entries))

    def answer(self, what, **data):
        event = self.event(what, **data)
        self.office.portal.post(event)
        self.office.system.wait_quiet()
        return self.office.portal.get(f"/v1/events/{event['id']}?subject={event['subject']}").json

    def hours(self):
        """The IDs that the portal reads.  The standing has as many."""
        page = {"next": ""}
        ids = []
        while page["next"] is not None:
            page = self.office.portal.get(f"/v1/people/{self.id}/hours" + (page["next"] and f"?after={page['next']}")).json
            ids += [one["activityId"] for one in page["hours"]]
        assert len(ids) == self.office.system.doors.ctl("show", f"{ASSOCIATION}~{self.id}")["stories"][0]["state"]["hours"]
        return ids

    def copy(self):
        return self.office.system.doors.ctl("people", "export", self.id, "--association", ASSOCIATION)


def titles(entries):
    return sorted(one["title"] for one in entries)


def full_record(office, name, first_day):
    """None of its hours is of this cycle, so renewal has a doubt about each."""
    record = Record(office, name)
    record.enter([record.entry(first_day + 2 * number, is_supervision=number % 4 > 0) for number in reversed(range(LIMIT))])
    assert len(record.hours()) == LIMIT
    return record


def a_full_record_says_what_to_do(office, full):
    new = full.entry(3) | {"trainingHundredths": 1500}
    said = full.answer("renewal.activity.added", **new)
    assert said["reason"] == "activities-full" and "at most 512" in said["text"] and "enter their hours as one" in said["text"], said
    assert full.answer("renewal.activity.withdrawn", activityId=full.sent.pop()["activityId"], reason="To make room.")["result"] == "applied"
    full.enter([new])
    assert new["activityId"] in full.hours()


def a_full_record_is_shown(office, full):
    sees(office.get(f"/people/{full.id}"), full.sent[0]["title"], full.sent[-1]["title"], "15 hours", "earlier period")
    visitor = stranger(office)
    sees(visitor.send("/renew", {"association": ASSOCIATION, "email": email_of(full.name)}))
    sees(visitor.get(office.link(full.name)), full.sent[-1]["title"], "15 of 15")
    assert office.portal.get(f"/v1/people/{full.id}").status == 200


def a_full_record_is_renewed(office):
    """Each of her endorsements is judged on every entry, and all that goes into one line of the journal."""
    rae, today, here = Record(office, "Rae Renewer"), f"{office.year}-10-10", {"association": ASSOCIATION}
    held = [{"category": category, "ageLine": line} for category in ("FA", "FS", "FRS") for line in ("IMH", "ECMH")]
    rae.tell(*(rae.event("standing.imported", **here, **one, endorsedOn="1995-05-20", renewedUntilOn=office.due, importId="more") for one in held[1:]),
             rae.event("standing.import.released", **here, importId="more"),
             cloud_event("vetted", "person.endorsement.verified", f"person/{SUPERVISOR}", **here, category="MHM_C", ageLine="IMH", fromOn="1990-01-01"))
    rae.enter([rae.entry(number) | {"topic": "TRAINING_DEI"} | {"rscHundredths": 100, "providerId": SUPERVISOR} for number in reversed(range(LIMIT))])
    rae.tell(rae.event("membership.verified", **here, untilOn=f"{office.year + 1}-12-31"),
             *(rae.event("renewal.submitted", **here, **one, submittedOn=today) for one in held))
    office.advance("20m")
    wait_until("the letter about what is missing", lambda: [one for one in office.letters(rae.name, "") if "$" in one.text])
    rae.tell(rae.event("renewal.ethics.attested", **here, version="2024", signedOn=today),
             rae.event("renewal.no-sanction.attested", **here, attestedOn=today),
             rae.event("renewal.fee.paid", **here, paymentId="p1", kind="FEE_RENEWAL", amountMinor=50000, currency="USD", paidOn=today))
    assert {one["renewalDue"] for one in office.portal.get(f"/v1/people/{rae.id}").json["standings"]} == {f"{office.year + 1}-12-31"}
    wait_until("the letter about her renewal", lambda: office.letters(rae.name, "renewed"))
    assert len(rae.hours()) == LIMIT
    sees(office.get(f"/people/{rae.id}"), "the last renewal's period")
    wait_until("a whole audit copy", lambda: office.system.doors.run("audit", "verify") == 0, pause=1)


def two_full_records_are_joined(office, stays, ends):
    page = sees(office.get(f"/people/{stays.id}/join?other={ends.id}"), "After the join", "the oldest stop counting")
    assert page.text.count("Left out:") == LIMIT
    office.join(page, stays=stays.id, reason="One person.")
    both = sorted(stays.sent + ends.sent, key=lambda one: one["untilOn"])
    assert set(stays.hours()) == {one["activityId"] for one in both[-LIMIT:]}
    assert titles(stays.copy()["person"]["hours"]) == titles(both)


def duplicates_are_no_burden(office):
    stays, ends = full_record(office, "Dee Double", 300), Record(office, "Deb Double")
    ends.enter(stays.sent)
    office.join(sees(office.get(f"/people/{stays.id}/join?other={ends.id}"), "After the join"), stays=stays.id, reason="One person.")
    assert titles(stays.copy()["person"]["hours"]) == titles(stays.sent)


def a_career_is_in_every_copy(office, vera):
    def is_whole(held):
        assert [one["title"] for one in held["person"]["hours"]] == [one["title"] for one in vera.sent]

    def is_readable(text):
        assert all(one["activityId"] in text for one in vera.sent)

    is_whole(vera.copy())
    is_readable(subprocess.check_output([f"{BUILD}/bin/endorsectl", "--state", office.system.state, "people", "export", vera.id,
                                         "--association", ASSOCIATION], text=True))
    in_workbook = [row["Title"] for row in sheets_of(office.get("/everything").body)["Hours"] if row["Person ID"] == vera.id]
    assert sorted(in_workbook) == sorted(one["title"] for one in vera.sent)
    offer = office.get(f"/people/{vera.id}").follow("Download what we hold")
    is_whole(json.loads(sees(offer.follow("JSON")).body))
    is_readable(sees(offer.follow("Download to read")).text)
    switch_on_own_pages(office.workspace, ASSOCIATION)
    house = types.SimpleNamespace(system=office.system,
                                  letters=lambda to, words: [one.text for one in office.relay.letters() if one.to == to and words in one.text])
    herself = Applicant(house, email_of(vera.name), ASSOCIATION).sign_in()
    own = herself.get(herself.home + "/data")
    is_whole(json.loads(sees(own.submit("Download as data")).body))
    is_readable(sees(own.submit("Download to read")).text)


def the_archive_is_closed(office, vera):
    said = vera.answer("renewal.activity.added", **vera.sent[0])
    assert said["reason"] == "activity-too-old" and "Check the dates" in said["text"], said
    assert vera.answer("renewal.activity.added", **vera.sent[-1])["result"] == "unchanged"


def an_erasure_drops_the_archive(office, vera):
    def archive():
        return office.system.redis("KEYS", f"*:archived-hours:{vera.id}").strip()

    assert archive()
    office.system.doors.ctl("people", "erase", vera.id, "--association", ASSOCIATION, "--reason", "Asked by letter", "--yes")
    office.advance("31m")
    wait_until("the erasure", lambda: not archive())


def main():
    with open_office() as office:
        office.system.add_portal("portal", ASSOCIATION)
        office.portal = HttpPortal(office.system, "portal")
        office.system.doors.publish("portal", [cloud_event("named", "person.name.changed", f"person/{SUPERVISOR}", displayName="Sam " + "Long-" * 18 + "Name")])
        full = full_record(office, "Fay Full", 300)
        a_full_record_says_what_to_do(office, full)
        a_full_record_is_shown(office, full)
        a_full_record_is_renewed(office)
        two_full_records_are_joined(office, full, full_record(office, "Flo Full", 301))
        duplicates_are_no_burden(office)
        vera = Record(office, "Vera Veteran")
        vera.enter([vera.entry(5 * number, is_supervision=number % 4 > 0) for number in reversed(range(CAREER))])
        assert 4 * 72 <= len(vera.hours()) <= LIMIT
        a_career_is_in_every_copy(office, vera)
        the_archive_is_closed(office, vera)
        an_erasure_drops_the_archive(office, vera)
        assert not [one for one in office.portal.outcomes() if one["data"].get("reason") not in (None, "unchanged", "activities-full", "activity-too-old")
                    and one["type"].startswith("org.endorse.event.")]


if __name__ == "__main__":
    main()
