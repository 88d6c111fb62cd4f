#!/usr/bin/python3
"""Jo is a rater, an applicant, a renewer, and a newcomer with a new name and a lost mailbox.  She moves up a category,
supervises, reviews, and is erased.  She has one record throughout, and types each fact once."""
import re
import types

from applicant import Applicant
from own_pages import switch_on_own_pages
from renewal_office import ASSOCIATION, email_of, open_office, sees, stranger
from story import answer_form, application
from system import wait_until

OLD, NEW, MENTOR, MENTEE = "Jo Maidenname", "Jo Marriedname", "Vic Mentor", "Max Mentee"
WORK, HOME = "jo@center.example", "jo@home.example"


class Career:
    def __init__(self, office):
        self.office, self.robin, self.year = office, office.robin, office.year
        self.reviewers = [office.workspace.add("reviewer", ASSOCIATION, name=name) for name in ("Ash Template", "Elm Specimen")]
        self.house = types.SimpleNamespace(system=office.system, letters=lambda address, words: [
            letter.text for letter in office.relay.letters() if letter.to == address and words in letter.subject + letter.text])

    def signed_in(self, email):
        return Applicant(self.house, email, ASSOCIATION).sign_in()

    def records(self):
        """The rows of People that are hers, under either name."""
        self.office.system.wait_quiet()
        return re.findall(r'/people/[\w-]+">Jo M\w+', self.office.get("/people").html)

    def next_november(self):
        self.year += 1
        self.office.go_to(self.year, 11, 10)
        self.robin.sign_in()

    def submit(self, who):
        while missing := re.search(r'name="requirement"[^>]*value="([\w-]+)"|<option value="([\w-]+)"', self.robin.get(who.staff_url + "/do/waive").html):
            sees(self.robin.post(who.staff_url + "/do/waive", requirement=missing[1] or missing[2], reason="Invented"))
        sees(who.post(who.url + "/check"), "is submitted")

    def approve(self, who, *others):
        self.submit(who)
        reviewers = [*others, *self.reviewers][:2]
        sees(self.robin.get(who.staff_url + "/reviewers").submit("Assign", reviewer=[one.person for one in reviewers]))
        for one in reviewers:
            one.sign_in()
            sees(one.get(who.staff_url.replace("/applications/", "/reviews/")).submit("Send my review", decision="approve", why="Complete."))
        self.office.advance("31m")

    def renew(self, name):
        """On paper, with whatever is missing waived."""
        path = self.office.person(name).path
        sees(self.robin.get(path + "/renewal").submit("Save", ethics="yes", statement="yes"))
        while "Up to date" not in (page := self.robin.get(path)).text:
            sees(page.follow("Waive:").submit("Waive", reason="Invented"))
            self.office.system.wait_quiet()
        assert "Lapsed" not in sees(page, f"The next renewal is due by December 31, {self.year + 1}").text, page

    def renew_all(self, name):
        for each in name, MENTOR, MENTEE:
            self.renew(each)


def she_rates_and_then_applies(career):
    pat = career.signed_in("pat@home.example")
    pat.start("Pat Example", "FA-IMH", "SC")
    pat.name_rater(OLD, WORK)
    letter = wait_until("her link", lambda: career.house.letters(WORK, "/rate/"))[0]
    answer_form(re.search(r"\S+/rate/\S+", letter)[0], application(1, "portal").raters[0])
    jo = career.signed_in(WORK)
    form = sees(jo.get(jo.home + "/start"), f"Are you {OLD}?")
    jo.start("", "FS-IMH", "SC", who=next(box.attributes["value"] for box in form.all("input") if box.attributes.get("name") == "who"))
    for of, fields in ("education", {"level": "EDUCATION_MASTER", "title": "Master of Invented Studies"}), ("work", {}), ("training", {}):
        sees(jo.add(of, **fields), "Your entry is saved")
    career.approve(jo)
    wait_until("her endorsement", lambda: "Active" in jo.get(jo.home).text)
    career.renew_all(OLD)
    return pat


def she_renews(career):
    for _ in range(4):
        career.next_november()
        jo = career.signed_in(WORK)
        renewal = jo.page.follow("Renewal and hours").path
        sees(jo.get(renewal + "/hours").submit("Save these", title=f"Sleep in {career.year}", amount="15", topic="Training",
                                               **{"from": f"{career.year}-03-04"}), "Your hours are saved")
        sees(jo.get(renewal + "/hours?of=rsc").submit("Save these", supervisor=MENTOR, supervisor_email=email_of(MENTOR), amount="26",
                                                      until=f"{career.year}-11-01", **{"from": f"{career.year}-01-05"}), "Your hours are saved")
        career.renew_all(OLD)


def she_comes_back_with_a_new_name_and_moves_up(career):
    jo = career.signed_in(HOME)
    sees(jo.start(NEW, "MHS-IMH", "SC", earlier_name=OLD), "will look for your earlier record")
    assert len(career.records()) == 2
    comparison = career.office.get("/today").follow("Look for that record").follow(f"Compare with {OLD}")
    newcomer = comparison.path.partition("/join")[0].rpartition("/")[2]
    career.office.join(comparison, stays=newcomer, reason="Her former employer confirmed it")
    wait_until("the letter to her old address", lambda: career.house.letters(WORK, "We joined your two records"))
    career.office.system.wait_quiet()
    sees(jo.get(jo.home), NEW, "Active")
    for of, words in ("education", "Invented Studies"), ("work", "Quince Hollow"), ("training", f"Sleep in {career.year}"), ("rsc", MENTOR):
        sees(jo.get(f"{jo.url}/entries?of={of}"), "entered elsewhere", words).submit("Add all" if of in ("training", "rsc") else "Add:")
        mine = sees(jo.get(f"{jo.url}/entries?of={of}"), words)
        assert "entered elsewhere" not in mine.text, mine
    career.office.system.wait_quiet()
    assert "more hours of reflective supervision" not in jo.get(jo.url).text
    career.approve(jo)
    wait_until("her higher category", lambda: jo.get(jo.home).text.count("Active") == 2)
    letter, = wait_until("her letter", lambda: career.house.letters(HOME, "Congratulations"))
    assert "You also hold Infant Family Specialist," in letter and "its own renewals" not in career.house.letters(WORK, "Congratulations")[0]
    career.renew(NEW)


def she_supervises_and_reviews(career):
    career.next_november()
    renewal = career.signed_in(email_of(MENTEE)).page.follow("Renewal and hours").path
    asked = stranger(career.office).get(renewal + "/hours?of=rsc").submit("Save these", supervisor=NEW, amount="12", **{"from": f"{career.year}-03-04"})
    pick = next(box.attributes["value"] for box in sees(asked, "Is this your supervisor?", status=422).all("input")
                if box.attributes.get("name") == "supervisor_listed")
    sees(asked.submit("Save these", supervisor_listed=pick), "Your hours are saved")
    career.renew_all(NEW)
    career.mentee = career.signed_in(email_of(MENTEE))
    career.mentee.start(MENTEE, "MHS-IMH", "SC")
    sees(career.mentee.get(career.mentee.url + "/entries?of=rsc").submit("Add:"), NEW)
    reviewer = career.office.workspace.add("reviewer", ASSOCIATION, name=NEW, email=HOME, person=career.office.id_of(NEW))
    lou = career.signed_in("lou@home.example")
    lou.start("Lou Example", "FA-IMH", "SC")
    career.approve(lou, reviewer)


def she_is_erased(career, pat):
    while career.year < career.office.year + 10:
        career.next_november()
        career.renew_all(NEW)
    assert len(career.records()) == 1
    jo = career.signed_in(HOME)
    sees(jo.get(jo.home + "/data").submit("Download to read"), NEW, OLD, WORK, "Invented Studies", f"Sleep in {career.office.year + 1}")
    erasure = sees(career.office.person(NEW).follow("Erase"), "staff account")
    sees(erasure.submit("Erase", checked="yes", reason="She asked."), "will be erased")
    career.office.advance("31m")
    wait_until("the erasure", lambda: not career.records())
    assert "My endorsements" not in career.signed_in(HOME).page.text
    mentee = career.mentee.sign_in()
    for page in (career.robin.get(pat.staff_url), career.robin.get(mentee.staff_url), stranger(career.office).get(f"/registry/{ASSOCIATION}"),
                 mentee.get(mentee.home + "/data").submit("Download to read")):
        assert "Jo M" not in sees(page).text, page


def main():
    with open_office() as office:
        switch_on_own_pages(office.robin, ASSOCIATION)
        office.endorse(office.row(MENTOR, "IMHM-C"), office.row(MENTEE, "IFS"))
        career = Career(office)
        pat = she_rates_and_then_applies(career)
        for chapter in she_renews, she_comes_back_with_a_new_name_and_moves_up, she_supervises_and_reviews:
            assert len(career.records()) == 1, chapter
            chapter(career)
        she_is_erased(career, pat)


main()
