#!/usr/bin/python3
"""Whoever lost an endorsement follows their newest letter, and is led the shortest way back."""
import datetime
import re

from applicant import Applicant
from apply_golden_test import waive_all_and_approve
from applications_house import MASS, RULES, VIRGINIA, applications_house
from own_pages import switch_on_own_pages
from owners import Owners
from renewal_office import HEADINGS, as_csv, sees
from story import answer_form, application

BASE = f"/staff/{MASS}"
HELD = {"Lane": ["IFS"], "Wren": ["IMHS"], "Lee": ["IFS"], "Tove": ["IFS", "IMHM-P"], "Sid": ["IFS"], "Rae": ["IFS"], "Kit": ["IFS"]}
WHOLE = ("Education", "Work", "Training", "Reflective supervision", "Competencies", "Documents")


class Story:
    def __init__(self, house):
        self.house, self.robin = house, switch_on_own_pages(house.workspace, MASS)
        rows = [[f"{name} Example", f"{name.lower()}@home.example", held, "2019-05-20", house.office.day(20 if name == "Lane" else 300)]
                for name, all_held in HELD.items() for held in all_held]
        self.robin.get(BASE + "/import").submit("Start", file=("list.csv", as_csv(HEADINGS, *rows))).submit("Import") \
            .follow("Release").submit("Release")

    def record(self, name, form, **fields):
        person = self.robin.get(BASE + "/people").follow(f"{name} Example")
        sees(self.robin.post(f"{person.path}/{form}", on=self.house.office.day(), reason="Invented", **fields))
        self.house.pass_time()

    def sanction_and_lift(self, name):
        self.record(name, "sanction")
        self.record(name, "lift")

    def wait(self, span):
        self.house.pass_time(span)
        self.robin.sign_in()

    def change_rules(self, *lines):
        with open(f"{self.house.rules}/{MASS}.conf", "a", encoding="utf-8") as file:
            file.write(f'edition "{self.house.office.day(2)}" {{\n' + "".join(f"  {line} # assumed\n" for line in lines) + "}\n")
        self.house.system.doors.ctl("policy", "reload")
        self.wait("3d")

    def follow_letter(self, name, words):
        they = Applicant(self.house, f"{name.lower()}@home.example")
        link = re.search(r"/my/\S+/start\S*|/renew/\S+", self.house.letter(they.email, words))[0]
        return they, they.sign_in().get(link)

    def submit(self, they, page, has_statement):
        """Does what the task list asks, and no more."""
        they.url, they.staff_url = page.path, page.path.replace("/my/", "/staff/")
        self.house.system.wait_quiet()
        for shown in sees(they.get(they.url), "Reinstatement"), they.get(they.url + "/check"):
            assert not [each.text for each in shown.all("a", "h2") if each.text.startswith(WHOLE)], shown.text
        form = they.get(they.url).follow("Read and sign")
        assert ("No licensing board" in form.text) == has_statement, form.text
        if has_statement:
            sees(form.submit("Sign", **boxes(form) | {"statement": []}), "Check the box to sign the statement", status=422)
        signed = sees(form.submit("Sign", **boxes(form)), "signature is saved")
        assert "sanction" not in signed.text and "Next: Competencies" not in signed.text, signed.text
        for number, rater in enumerate(application(1, "portal").raters):
            address = f"rater{number}.{they.url[-8:].lower()}@work.example"
            sees(they.name_rater(f"Rater {'ABC'[number]}. Sample", address, "RATER_SUPERVISOR"))
            answer_form(self.house.link_of(address), rater)
        for requirement in re.findall(r'value="(membership|[a-z]+-fee)"', self.robin.get(they.staff_url + "/do/waive").html):
            sees(self.robin.post(they.staff_url + "/do/waive", requirement=requirement, reason="Invented"))
        self.house.system.wait_quiet()
        sees(they.get(they.url + "/check"), "Submit my application").submit("Submit my application")

    def is_endorsed(self, they, count=1, letter="Welcome back"):
        self.house.pass_time()
        self.house.letter(they.email, letter)
        assert len(self.house.letters(they.email, letter)) == count
        assert they.get(they.home).text.count("Active") == count


def boxes(page):
    return {box.attributes["name"]: box.attributes["value"] for box in page.all("input") if box.attributes["type"] == "checkbox"}


def a_late_renewal_comes_first(story):
    lane, page = story.follow_letter("Lane", "you can still renew it")
    start = sees(lane.get(lane.home + "/start"), "You can still renew late")
    assert "reinstatement" not in start.text
    for shown in page, start.follow("Renew now"), start.submit("Start my", category="FS-IMH", region="MA"):
        sees(shown, "Renew your endorsement")
    sees(lane.get(lane.home), "You have no application")


def each_ending_leads_to_a_reinstatement(story):
    story.sanction_and_lift("Wren")
    for name, words in ("Wren", "sanction was lifted"), ("Lee", "has lapsed"):
        they, page = story.follow_letter(name, words)
        story.submit(they, page.submit("Apply for reinstatement"), has_statement=name == "Wren")
        story.is_endorsed(they)
    lane, old = story.follow_letter("Lane", "you can still renew it")
    story.submit(lane, old.follow("Start your application").submit("Start my", category="FS-IMH", region="MA"), has_statement=False)
    story.is_endorsed(lane)


def two_endorsements_take_one_statement(story):
    story.sanction_and_lift("Tove")
    tove, page = story.follow_letter("Tove", "sanction was lifted")
    files = [page.submit("Apply for reinstatement: " + title) for title in ("Infant Family", "Infant Mental Health Mentor")]
    assert files[0].path != files[1].path, "she went back to the same page for the second"
    for count, file in enumerate(files, 1):
        story.submit(tove, file, has_statement=count == 1)
        story.is_endorsed(tove, count)


def a_sanction_in_force_opens_nothing_unasked(story):
    story.record("Kit", "sanction")
    kit = Applicant(story.house, "kit@home.example").sign_in()
    start = sees(kit.get(kit.home + "/start"), "Please contact us to talk about the way back")
    sees(start.submit("Start my", category="FS-IMH", region="MA"), "check the box for a whole new application", status=422)
    kit.url = sees(start.submit("Start my", category="FS-IMH", region="MA", way="new"), *WHOLE).path
    story.house.system.wait_quiet()
    assert "No licensing board" not in kit.get(kit.url + "/sign").text
    story.record("Kit", "lift")
    person = story.robin.get(BASE + "/people").follow("Kit Example").path.split("/")[-1]
    owners = Owners(story.house.system)
    for association, sender in (MASS, "STRANGER"), (VIRGINIA, person):
        answer = owners.send_as_applicant(association, sender, "NO_SANCTION_ATTESTED", f"intake/person/{person}",
                                          {"association": MASS, "attestedOn": story.house.office.day()})
        assert answer.word == "refused", answer
    owners.close()
    form = sees(kit.get(kit.url).follow("Read and sign"), "No licensing board")
    form.submit("Sign", **boxes(form))
    kit.staff_url = kit.url.replace("/my/", "/staff/")
    waive_all_and_approve(story.house, story.robin, kit)
    story.is_endorsed(kit, letter="Congratulations")


def a_submitted_application_takes_the_statement(story):
    story.change_rules("reinstate_review = true")
    story.sanction_and_lift("Sid")
    sid, page = story.follow_letter("Sid", "sanction was lifted")
    story.submit(sid, page.submit("Apply for reinstatement"), has_statement=True)
    story.wait("2d")
    story.sanction_and_lift("Sid")
    page = sid.sign_in().get(sid.url).follow("Read and sign").submit("Sign", statement="yes")
    assert "sanction" not in sees(page, "signature is saved").text
    story.robin.get(sid.staff_url + "/decision").submit("Continue", decision="approve", reason="Complete").submit("Record it")
    story.is_endorsed(sid)


def a_request_is_enough_where_the_rules_say_so(story):
    story.change_rules("reinstate_review = false", "reinstate_ratings = 0", "reinstate_processing_fee = false", "membership = encouraged")
    story.sanction_and_lift("Rae")
    rae, page = story.follow_letter("Rae", "sanction was lifted")
    sees(rae.get(rae.home + "/start").submit("Start my", category="FS-IMH", region="MA"), "Send my request")
    sees(page, "No licensing board").submit("Send my request", **boxes(page))
    story.house.pass_time()
    story.house.letter(rae.email, "Welcome back")


def main():
    rules = ["simultaneous_categories = true", "leave_months_max = 12", "grace_listed = false", f"grace_until = {datetime.date.today() + datetime.timedelta(days=120):%m}-15"]
    with applications_house(editions=RULES | {MASS: RULES[MASS] + rules}) as house:
        story = Story(house)
        story.record("Lee", "leave", until=house.office.day(40))
        story.wait("40d")
        story.wait("35d")
        a_late_renewal_comes_first(story)
        story.wait("70d")
        each_ending_leads_to_a_reinstatement(story)
        two_endorsements_take_one_statement(story)
        a_sanction_in_force_opens_nothing_unasked(story)
        a_submitted_application_takes_the_statement(story)
        a_request_is_enough_where_the_rules_say_so(story)


main()
