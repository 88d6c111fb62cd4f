#!/usr/bin/python3
"""The lives of a few endorsements under rules that switch nearly everything on, as their portal, their coordinator, the
people themselves, and the operator see them."""
import itertools
import types

from portals import HttpPortal, cloud_event
from renewal_office import HEADINGS, as_csv, email_of, figures_of, sees
from golden_office import golden_office, untold
from workspace import Member

YEARLY, AUDITING = "CT-AIMH", "First3Years"
RULES = {YEARLY: """grace_until = 01-31; grace_listed = false; renewal_late_fee = 10; renewal_each_category = false
                    reviewer_credit_hours = 3; leave_months_max = 12; leave_return_hours = true; reinstate_ratings = 0
                    reinstate_fee = 20; reinstate_training_hours = 5; reinstate_provider = true
                    category "every" {; renewal_fee = 30; }; category "MHS" {; renewal_rsc_months_min = 6; }""",
         AUDITING: "audit_percent = 100; audit_lapses = true"}
WHY, KEYS, LIVES = "As agreed.", itertools.count(), types.SimpleNamespace()


class Life:
    def __init__(self, office, name, *categories, at=YEARLY, since="2030-05-20", due="2036-12-31"):
        self.office, self.name, self.id, self.at = office, name, name.split()[0].lower(), at
        setattr(LIVES, self.id, self)
        with untold():
            self.send("person.name.changed", displayName=name)
            self.send("person.address.changed", email=email_of(name))
            for category in categories:
                self.send("standing.imported", category=category, ageLine="IMH", endorsedOn=since, renewedUntilOn=due, importId="old")
            self.send("standing.import.released", importId="old")

    def send(self, kind, /, **data):
        here = {} if kind.startswith(("person.", "renewal.activity", "standing.transferred")) else {"association": self.at}
        self.office.portal.post(cloud_event(f"e{next(KEYS)}", kind, f"person/{self.id}", **here, **data))

    def hours(self, entry, first, last, training=0, rsc=0, **more):
        kind = {"topic": "TRAINING_DEI", "trainingHundredths": training * 100} if training else {"rscHundredths": rsc * 100}
        self.send("renewal.activity.added", activityId=entry, fromOn=first, untilOn=last, **kind | more)

    def pay(self, entry, amount, on, kind="RENEWAL", currency="USD"):
        self.send("renewal.fee.paid", paymentId=entry, kind=f"FEE_{kind}", amountMinor=amount * 100, currency=currency, paidOn=on)

    def sign(self, on, category="FA", **more):
        self.send("renewal.ethics.attested", version="2026-12", signedOn=on)
        self.send("renewal.no-sanction.attested", attestedOn=on)
        self.send("renewal.submitted", category=category, ageLine="IMH", submittedOn=on, **more)

    def page(self, rest=""):
        return self.office.staff[self.at].get(f"/staff/{self.at}/people/{self.id}{rest}")

    def form(self, address, /, *mistakes, **fields):
        form = self.page("/" + address)
        for mistake in *mistakes, {}:
            form.submit([one.text for one in form.all("button") if one.attributes.get("class") == "primary"][-1],
                        **{"reason": WHY} | fields | mistake)

    def own(self, rest=""):
        link = [link for letter in self.office.letters(self.name, "") if (link := letter.find("renew"))][-1]
        return Member(types.SimpleNamespace(port=self.office.system.port)).get(link + rest)

    def read(self):
        self.office.portal.get(f"/v1/people/{self.id}")

    def look(self):
        self.read()
        self.page()
        return self.own()


def opens(office, *paths, at=YEARLY):
    for path in paths:
        office.staff[at].get(f"/staff/{at}/{path}")


def go_to(office, *day):
    office.go_to(*day)
    with untold():
        for member in office.staff.values():
            member.sign_in()


def a_portal_brings_its_people(office):
    office.system.add_portal("office", *RULES)
    office.portal = HttpPortal(office.system, "office")
    office.staff = {at: office.workspace.add("coordinator", at, f"Robin {at[:2]}") for at in RULES}
    Life(office, "Mo Mentor", "MHM_C")
    Life(office, "Ada Abacus", "MHS", "FA")
    for name in "Ben Bellwether", "Cleo Cormorant", "Dov Dovetail", "Eli Evergreen":
        Life(office, name, "FA")
    Life(office, "Fay Foxglove", "FS")
    Life(office, "Gus Gingham", "FA", since="2036-02-03")
    Life(office, "Hy Huckleberry", "FS", at=AUDITING, since="2034-07-01")
    Life(office, "Ida Indigo", "FA", at=AUDITING)
    office.advance("1d")
    list(office.golden.new_outcomes("office"))
    office.golden.portals.append("office")
    LIVES.gus.look()
    for life in vars(LIVES).values():
        life.send("membership.verified", **{"boughtOn": "2036-10-01"} if life.id in ("fay", "hy") else {"untilOn": "2037-12-31"})
    LIVES.gus.look()


def hours_count_or_say_why_not(office):
    ada, mo = LIVES.ada, LIVES.mo
    ada.hours("before", "2035-12-31", "2035-12-31", 2)
    ada.hours("divided", "2035-12-30", "2036-01-02", 8, title="Winter school", presenter="Example Institute", format="TRAINING_CONFERENCE")
    ada.hours("reviews", "2036-01-01", "2036-03-01", 5, topic="TRAINING_IMH", reviewing=True)
    ada.hours("peers", "2036-02-01", "2036-03-01", rsc=4, peer=True)
    ada.hours("unfit", "2036-02-01", "2036-03-01", rsc=3, providerId="ben")
    ada.hours("spring", "2036-02-01", "2036-07-15", rsc=12, providerId="mo", frequency="monthly", description="In a group")
    ada.hours("overlap", "2036-07-15", "2036-07-20", rsc=1, providerId="mo")
    ada.hours("self", "2036-07-15", "2036-07-20", rsc=1, providerId="ada")
    ada.hours("ahead", "2036-10-01", "2036-10-13", 1)
    ada.hours("many", "2036-10-01", "2036-10-01", 25)
    ada.sign("2036-10-05", "MHS", givesRsc=True)
    ada.hours("after", "2036-10-06", "2036-10-06", 4, topic="TRAINING_GIVING_RSC")
    ada.pay("abroad", 30, "2036-10-05", currency="AUD")
    ada.pay("part", 20, "2036-10-05")
    mo.send("person.language.chosen", language="es")
    mo.hours("peers", "2036-02-01", "2036-09-01", rsc=10, peer=True)
    mo.sign("2036-10-01", "MHM_C")
    office.advance("16m")
    mo.look()
    ada.look()
    ada.own("?lang=es")
    ada.own("?lang=en")
    office.golden.step("Exceptions complete it")
    ada.send("standing.exception.granted", exceptionId="x1", entryId="divided", reason=WHY, decidedBy="board")
    ada.send("standing.exception.granted", exceptionId="x2", requirement="rsc-months", reason=WHY, decidedBy="board")
    ada.pay("rest", 15, "2036-10-06")
    ada.own()
    ada.send("renewal.fee.refunded", paymentId="rest", amountMinor=500, refundedOn="2036-10-11", reason=WHY)
    ada.look()
    office.portal.get("/v1/people/ada/hours?limit=3")
    office.golden.ctl("decision", "explain", f"{YEARLY}~ada")
    ada.page("/undo-hours?entry=spring")
    ada.form("undo-renewal?entry=" + ada.page().named("a", "Remove the renewal form").attributes["href"].partition("=")[2])
    ada.form("renewal", {"endorsement": []}, {"on": "2036-09-30"}, supervises="yes")


def forms_refuse_mistakes(office):
    ben = LIVES.ben
    ben.form("hours", {"topic": "", "amount": "", "on": ""}, {"on": "2036-10-20", "until": "soon"}, {"until": "2036-03-01"},
             {"topic": "Reflective supervision", "supervisor": "Mo Mentors"}, topic="diversity", amount="15", on="2036-03-02")
    ben.form("elsewhere", {"until": "2019-01-01"}, category="MHM_C-IMH", on="2020-01-01", until="2036-03-01")
    LIVES.ada.read()
    ben.form("contact", {"email": ""}, {"name": ""})
    ben.form("address", {"phone": "5" * 99}, phone="555-0142")
    LIVES.ada.form("edit-hours?entry=spring", amount="13")
    payment = LIVES.ada.page("/payment")
    for amount in "35", "20.90":
        payment.submit("Save", amount=amount)
    hours = ben.own("/hours")
    for fields in {"topic": ""}, {"from": "2036-10-12", "until": "soon"}, {"from": "2036-01-01", "until": "2035-12-31"}:
        hours.submit("Save", **fields)
    ben.own().submit("Send", ethics="1999", statement="yes")
    hours.member.get("/renew").submit("Email me", association="", email="no address")


def people_leave_and_come_back(office):
    cleo, dov, eli = LIVES.cleo, LIVES.dov, LIVES.eli
    cleo.form("leave", {"until": "2037-10-12"}, {"until": "2036-10-11"}, until="2037-01-31")
    cleo.send("standing.reinstatement.requested", requestedOn="2036-10-11")
    cleo.look()
    dov.form("retirement", on="2036-10-01")
    dov.look()
    dov.form("undo-retirement")
    dov.send("standing.category.archived", category="FA", ageLine="IMH")
    dov.look()
    dov.send("standing.category.added", category="FA", ageLine="IMH")
    dov.send("standing.extended", untilOn="2037-01-20", reason=WHY, decidedBy="board")
    dov.send("standing.transferred", fromAssociation=YEARLY, toAssociation=AUDITING, on="2036-10-11")
    dov.look()
    office.golden.step("A sanction, its lift, and the return")
    eli.send("standing.sanction.reported", reportedOn="2036-09-01")
    eli.form("sanction", on="2036-09-10")
    eli.form("lift", {"on": "2036-08-31"}, on="2036-10-01")
    eli.form("sanction", on="2036-09-10")
    eli.form("undo-lift")
    eli.read()
    eli.send("standing.sanction.lifted", liftedOn="2036-10-02")
    eli.look().submit("Send", ethics="2026-12", statement="yes", truth="yes")
    eli.hours("year", "2035-10-02", "2035-10-21", 10)
    office.advance("16m")
    eli.form("payment", {"on": "2036-08-31"})
    eli.read()
    opens(office, "renewals?list=inactive", "inactive-registry", "lists/owing?format=csv", "renewals?list=completed&from=1",
          "renewals?list=imported&import=old")


def every_renewal_is_audited(office):
    hy, ida = LIVES.hy, LIVES.ida
    hy.hours("few", "2035-03-01", "2035-03-02", 10)
    hy.look().submit("Send", ethics="2026-12", statement="yes", truth="yes")
    ida.sign("2036-10-11")
    hy.look()
    ida.send("standing.extended", untilOn="2037-01-15", reason=WHY, decidedBy="board")
    hy.form("audit", {"result": []}, result="failed")
    hy.read()
    hy.form("undo-result")
    hy.send("renewal.audit.answered", satisfied=True, answeredOn="2036-10-11")
    opens(office, "today", "renewals?list=audited", at=AUDITING)


def a_check_bounces_after_a_transfer(office):
    jo = Life(office, "Jo Juniper", "FA")
    jo.send("membership.verified", untilOn="2037-12-31")
    jo.hours("all", "2036-03-01", "2036-03-02", 15)
    jo.pay("check", 30, "2036-10-11")
    jo.sign("2036-10-11")
    jo.form("transfer", toAssociation=AUDITING)
    jo.form("undo-payment?entry=check")
    jo.page("/payment")
    jo.at = AUDITING
    jo.form("undo-transfer")
    jo.at = YEARLY
    jo.form("start-audit")
    jo.form("leave", until="2037-06-30")
    jo.form("death", on="2036-10-11")
    jo.form("link")
    office.golden.ctl("show", jo.id, any_order=True)


def a_surplus_has_its_ways_out(office):
    with untold():
        uma = Life(office, "Uma Umber", "FA")
        uma.send("membership.verified", untilOn="2037-12-31")
        uma.hours("all", "2036-03-01", "2036-03-02", 15)
        uma.pay("double", 60, "2036-10-11")
        uma.sign("2036-10-11")
    page = sees(uma.page(), "You hold $30 of theirs", "Balance $30 credit")
    assert page.named("a", "refund it").attributes["href"].endswith("/refund?entry=double")
    page = sees(page.follow("keep it as a gift").submit("Keep"), "Kept as a gift $30 $0")
    assert "You hold" not in page.text, page
    page = sees(page.follow("Undo the gift, entered").submit("Undo", reason=WHY), "You hold $30 of theirs")
    assert "Undo the gift" not in page.text, page
    page = sees(page.follow("Use it as a credit").submit("Use"), "Balance $30 credit", "Undo the credit, entered")
    assert "You hold" not in page.text, page


def a_renewal_goes_back_with_a_mistaken_transfer(office):
    def renewed():
        office.system.wait_quiet()
        return [figures_of(office.staff[at], f"/staff/{at}/figures").get("Renewed", 0) for at in (AUDITING, YEARLY)]

    with untold():
        there, here = renewed()
        kai = Life(office, "Kai Kestrel", "FA", at=AUDITING)
        kai.send("standing.transferred", fromAssociation=AUDITING, toAssociation=YEARLY, on="2036-10-11")
        office.system.wait_quiet()
        kai.at = YEARLY
        kai.send("membership.verified", untilOn="2037-12-31")
        kai.hours("all", "2036-03-01", "2036-03-02", 15)
        kai.pay("check", 30, "2036-10-11")
        kai.sign("2036-10-11")
        assert renewed() == [there, here + 1]
        kai.send("standing.transferred", fromAssociation=YEARLY, toAssociation=AUDITING, on="2036-10-11", isMistake=True)
        assert renewed() == [there + 1, here]
        kai.send("standing.transferred", fromAssociation=AUDITING, toAssociation=YEARLY, on="2036-10-11")
        assert renewed() == [there + 1, here]


def the_last_days_pass(office):
    ben, fay = LIVES.ben, LIVES.fay
    LIVES.mo.send("standing.extended", untilOn="2037-01-10", reason=WHY, decidedBy="board")
    LIVES.mo.page("/payment")
    for day in (2036, 12, 31), (2037, 1, 1), (2037, 1, 31), (2037, 2, 1):
        go_to(office, *day)
        opens(office, "today", "renewals", "figures?year=2036")
        opens(office, "today", at=AUDITING)
        fay.look()
        fay.page("/payment")
    LIVES.mo.page("/payment")
    LIVES.cleo.look()
    LIVES.ida.look()
    fay.send("membership.expired", expiredOn="2036-12-01")
    for start in "2037-01-31", "2037-02-01":
        file = "list.csv", as_csv(["Name", "Start date", "Member through"], [fay.name, start, "2037-12-31"])
        office.staff[YEARLY].get(f"/staff/{YEARLY}/import").submit("Start", kind="memberships", file=file)
    ben.sign("2037-01-31")
    ben.pay("too-late", 40, "2037-02-01")
    ben.pay("fee", 30, "2037-01-31")
    ben.look()
    opens(office, "renewals?list=to-confirm")
    ben.pay("late", 10, "2037-01-31", "LATE")
    ben.look()
    ben.page("/undo-payment?entry=late")
    opens(office, "figures", "renewals?list=renewed&year=2036", *(
        f"figures/{name}?year=2036&format=csv" for name in ("start", "endorsed", "reinstated", "left", "renewed", "paid", "paid-return")))
    for query in "status=STANDING_LAPSED", f"association={YEARLY}&category=MHS&ageLine=IMH", "renewalDueBy=2036-12-31", "limit=2":
        office.portal.get(f"/v1/people?{query}")


def records_are_copied_joined_and_erased(office):
    ada, ben = LIVES.ada, LIVES.ben
    ada.send("person.residence.changed", region="US-CT", country="US")
    ada.send("person.profile.changed", formerNames=["Ada Earlier"], employers=["Example Center"], places=["Exampleton"], phones=["555-0100"])
    ada.send("reviewer.enrolled", category="MHS", ageLine="IMH")
    for name in "ada", f"{YEARLY}~eli", f"{AUDITING}~hy":
        office.golden.ctl("show", name, any_order=True)
    office.portal.post(cloud_event("applies", "application.registered", "application/ben-2", association=YEARLY, personId="ben",
                                   category="FS", ageLine="IMH", registeredOn="2037-02-01"))
    office.golden.step("Two records become one, which is then erased")
    office.golden.portals.clear()  # What a join tells them depends on which program is first.
    ada.page("/join").submit("Search", find="Ben").follow("Compare")
    for other in "ada", "ben":
        ada.send("person.joined", otherPersonId=other, reason=WHY)
    ben.read()
    ada.page("/download").follow("Download to read")
    office.golden.ctl("people", "export", "eli", "--association", YEARLY)
    ada.form("erase", {"checked": []}, checked="yes")
    LIVES.eli.form("erase", checked="yes")
    opens(office, "today")
    LIVES.eli.page().submit("Undo the erasure")
    for words in ["find", "Ben"], ["erase", "fay"], ["keep", "fay"], ["erasures"]:
        office.ctl("people", *words, "--association", YEARLY)
    LIVES.dov.send("person.erasure.requested", requestedOn="2037-02-01", association=YEARLY)
    office.advance("31m")
    for life in ada, LIVES.dov:
        life.look()
    opens(office, "people", "figures/renewed?year=2036")


def acts_that_do_not_apply_say_why(office):
    robin, base = office.staff[YEARLY], f"/staff/{YEARLY}"
    kim, lou = Life(office, "Kim Kestrel", "FA", due="2037-12-31"), Life(office, "Lou Larkspur")
    lou.send("membership.verified", untilOn="2037-12-31")
    opens(office, *(f"renewals/{act}?person=kim&person=lou" for act in ("remind", "extend")), "renewals?list=held")
    robin.post(f"{base}/people/kim/undo-erasure")
    kim.page("/address").submit("Save", phone="none", reason=WHY)
    for kind, rows in (("payments", [["Name", "Amount", "Date"], [lou.name, "30", "2037-02-01"]]),
                       ("endorsed", [[*HEADINGS, "Status"], [*office.row("Em Eritus"), "Emeritus"]])):
        robin.get(f"{base}/import").submit("Start", kind=kind, file=("list.csv", as_csv(*rows)))
    kim.send("standing.sanction.reported", reportedOn="2037-01-05")
    kim.send("standing.sanction.lifted", liftedOn="2037-01-10")
    kim.send("standing.sanction.reported", reportedOn="2037-01-20")
    kim.form("lift", on="2037-01-10")
    opens(office, "renewals/bring-back?person=kim")
    lou.page("/payment")
    lou.form("death", on="2037-02-01")
    lou.page("/payment")


def today_names_three_and_counts_more(office):
    for count, name in enumerate(["Nan Nettle", "Oz Oleander", "Pax Primrose", "Quin Quillwort"], 1):
        with untold():
            life = Life(office, name, "FA", due="2037-12-31")
            life.at = AUDITING
            life.send("standing.imported", category="FS", ageLine="IMH", endorsedOn="2030-05-20", renewedUntilOn="2039-12-31", importId="old")
            life.form("death", on="2037-02-01")
        if count >= 3:
            opens(office, "today")
    opens(office, "renewals?list=died")
    for more in "", "&person=lou":  # Up to five who are left out are in view.
        page = office.staff[YEARLY].get(f"/staff/{YEARLY}/renewals/remind?person=nan&person=oz&person=pax&person=quin&person=kim{more}")
        assert any("open" in one.attributes for one in page.all("details")) == (not more), page


if __name__ == "__main__":
    with golden_office("standings", RULES) as opened:
        opened.golden.has_drawn_ids = False
        opened.play(a_portal_brings_its_people, hours_count_or_say_why_not, forms_refuse_mistakes, people_leave_and_come_back,
                    every_renewal_is_audited, a_check_bounces_after_a_transfer, a_surplus_has_its_ways_out,
                    a_renewal_goes_back_with_a_mistaken_transfer, the_last_days_pass, records_are_copied_joined_and_erased,
                    acts_that_do_not_apply_say_why, today_names_three_and_counts_more)
