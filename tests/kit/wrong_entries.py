"""Scenes in which staff or a portal entered something wrong about an applicant, and take it back.

MassAIMH needs the applicants' own pages, and drafts that last DRAFT_DAYS."""
import datetime

from applicant import Applicant
from applications_house import MASS, VIRGINIA
from renewal_office import sees
from story import answer_form, application

DRAFT_DAYS, BEFORE_THE_EXAM = 3650, "2026-12-31"  # Mental Health Specialists who registered later take the exam.
WHY = {"reason": "A slip."}


def applies(house, name, category="FS-IMH"):
    one = Applicant(house, name.split()[0].lower() + "@home.example").sign_in()
    one.start(name, category)
    return one


def agrees(page, button):
    """Checks the box of each question."""
    boxes = {box.attributes["name"]: box.attributes["value"] for box in page.all("input")
             if box.attributes.get("name", "").startswith("sure-")}
    return page.submit(button, **boxes)


def a_slip_emails_no_applicant(house, robin):
    """Each act stands for 20 minutes.  The applicants have reported a check, which still waits afterward."""
    def record(link, **fields):
        return lambda page: sees(page.follow(link).submit(link, **WHY | fields))

    def member(days):
        return lambda page: sees(robin.get(page.path + "/membership").submit("Save", until=house.office.day(days)))

    def death(page):
        sees(page.follow("Record a death").submit("Record the death", on=house.office.day(), **WHY))

    sanction = record("Record a sanction")
    slips = {"Sunny Sample": (None, sanction, record("Undo the sanction")),
             "Lian Sample": (sanction, record("Record the end of the sanction"), record("Undo the end of the sanction")),
             "Dell Sample": (None, death, record("Undo the record of their death")),
             "Memo Sample": (None, member(200), member(-1))}
    people = {name: applies(house, name) for name in slips}
    for one in people.values():
        one.get(one.url + "/fees").submit("I have paid", note="Check 7")
    house.system.wait_quiet()
    records = {name: next(link.attributes["href"] for link in robin.get(one.staff_url).all("a")
                          if "/people/" in link.attributes.get("href", "")) for name, one in people.items()}
    for step, span in enumerate(("1h", "20m", "1h")):
        for name, acts in slips.items():
            if acts[step]:
                acts[step](robin.get(records[name]))
        house.system.wait_quiet()
        house.pass_time(span)
        house.system.wait_quiet()
        if step == 0:
            known = {name: len(house.letters(one.email)) for name, one in people.items()}
    assert not (sent := {name: new for name, one in people.items() if (new := house.letters(one.email)[known[name]:])}), sent
    sees(robin.get(people["Sunny Sample"].staff_url), "says that they have paid")


def the_day_is_corrected(house, robin):
    """First of a portal's application that has a rating, then of an applicant's own, which the fee of an earlier day suits."""
    office, case = house.office, house.draft("Dora Dated")
    answer_form(house.link_of(case.raters[0].email), case.raters[0])
    registration = {"association": MASS, "personId": case.person, "category": case.category, "ageLine": case.age_line,
                    "registeredOn": office.day(-9)}
    subject = f"application/{case.id}"
    office.tell(office.event("application.registered", subject, **registration))
    assert "ask the coordinator to correct it" in office.told(subject, "event.refused")[-1]["text"]
    form, was = robin.get(case.url + "/enter").follow("Correct the category, day"), house.read(case)["registeredOn"]
    sees(form.submit("Save", category="FS-IMH", untilOn=office.day(-9), **WHY), "A rater has already answered", status=422)
    asked = sees(form.submit("Save", untilOn=office.day(-9), **WHY), "What this day changes", status=422)
    assert "with these changes" in asked.text, "the last day to submit moves"
    assert house.read(case)["registeredOn"] == was
    day = office.today() - datetime.timedelta(9)
    sees(agrees(asked, "Save"), f"It now counts from {day:%B} {day.day}, {day.year}. Before, it was")
    office.tell(again := office.event("application.registered", subject, **registration))
    assert house.read(case)["registeredOn"] == office.day(-9) and not office.answer(again).startswith("refused")
    assert office.told(subject, "application.corrected")[-1]["type"] == "org.endorse.application.registered.v1"

    lasting = house.draft("Vera Dated", VIRGINIA)
    form = house.workspace.add("coordinator", VIRGINIA, name="Val Dated").get(lasting.url + "/do/category")
    asked = sees(form.submit("Save", untilOn=office.day(-9), **WHY), "This day changes nothing else", status=422)
    assert "with these changes" not in asked.text
    sees(agrees(asked, "Save"), "It now counts from")

    sees(robin.get(f"/staff/{MASS}/more/fees/change").submit("Save", **WHY, **{"from": office.day(1), "fee-1-0": "60"}))
    house.pass_time("2d")
    robin.sign_in()
    one = applies(house, "Owen Dated", "MHS-IMH")
    last = [f"{day:%B} {day.day}, {day.year}" for start in (office.today(), datetime.date.fromisoformat(BEFORE_THE_EXAM))
            for day in [start + datetime.timedelta(DRAFT_DAYS)]]
    asked = robin.get(one.staff_url + "/do/category").submit("Save", untilOn=BEFORE_THE_EXAM, **WHY)
    asked = asked if "What this day changes" in asked.text else agrees(asked, "Save")  # It asks about a day long ago.
    sees(asked, "Fees owed $360 $325", "Exam Required None", "Last day to submit " + " ".join(last),
         "Edition of the requirements", status=422)
    sees(agrees(asked, "Save"), "Before, it was")
    sees(one.get(one.url + "/fees"), "$325")


def the_wrong_person_is_withdrawn(house, robin):
    office, wrong, right = house.office, house.draft("Wanda Wrong"), house.draft("Rita Right")
    sees(robin.get(wrong.url + "/do/payment").submit("Save", kind="FEE_REGISTRATION", amountMinor="7", number="4410"))
    registration = {"association": MASS, "personId": right.person, "category": "FA", "ageLine": "IMH", "registeredOn": office.day()}
    office.tell(office.event("application.registered", f"application/{wrong.id}", **registration))
    assert "wrong person, withdraw it" in office.told(f"application/{wrong.id}", "event.refused")[-1]["text"]
    known = len(house.letters(wrong.email, "Wanda"))
    form = sees(sees(robin.get(wrong.url + "/enter"), "Is this the wrong person?").follow("Withdraw this application"), "Nothing moves")
    sees(form.submit("Withdraw it", **WHY), "was withdrawn")
    sees(robin.get(wrong.url + "/exceptions").follow("Correct: Payment: $7").submit("Take it out", **WHY))
    office.tell(office.event("application.registered", "application/right-1", **registration))
    opened = office.door.get("/v1/applications/right-1").json
    assert opened["state"] == "registered" and not (opened["entries"] or opened["fees"] or opened["raters"]), opened
    form = robin.get(f"/staff/{MASS}/applications/right-1/do/payment")
    sees(form.submit("Save", kind="FEE_REGISTRATION", amountMinor="7", number="4410"))
    house.pass_time()
    house.system.wait_quiet()
    withdrawal, receipt = house.letters(wrong.email, "Wanda")[known:]
    assert "If you did not ask for this" in withdrawal and "that receipt no longer applies" in receipt, (withdrawal, receipt)
    assert "Rita" not in withdrawal + receipt


def the_coordinator_corrects_a_role_after_the_answer(house, robin):
    one, hint = applies(house, "Rhea Roled"), "the coordinator can correct it"
    page = one.get(one.url + "/rater").submit("Ask this rater", name="Roy Roled", email="roy@work.example", role="RATER_TEACHER", waived="yes")
    assert hint not in page.text
    answer_form(house.link_of("roy@work.example"), application(1, "portal").raters[0])
    house.system.wait_quiet()
    sees(one.get(one.url + "/raters"), hint)


def run(house, robin):
    for scene in (a_slip_emails_no_applicant, the_wrong_person_is_withdrawn, the_coordinator_corrects_a_role_after_the_answer,
                  the_day_is_corrected):
        robin.sign_in()
        scene(house, robin)
