#!/usr/bin/python3
"""Outside a sandbox, steps wait for an association's materials, and go on by themselves once it has chosen.

A real installation's clock cannot be moved, so the test waits for the minute after which a choice counts."""
import contextlib
import datetime
import os
import subprocess

import materials
from applicant import Applicant
from applications_house import MASS, VIRGINIA, House
from exam_installation import FORM, PLAIN
from own_pages import switch_on_own_pages
from portals import HttpPortal
from relay import Relay
from renewal_office import sees
from story import answer_form, application
from system import ROOT, System, wait_until
from workspace import Workspace

WAITS = "has not published all of its forms yet"


class RealHouse(House):
    def __init__(self, system, relay):
        self.system, self.relay, self.workspace = system, relay, Workspace(system)
        system.add_portal("portal", MASS, VIRGINIA)
        self.door = HttpPortal(system, "portal")

    def tell(self, *events):
        self.system.doors.publish("portal", list(events))
        self.system.wait_quiet()

    def read(self, case):
        return self.door.get(f"/v1/applications/{case.id}").json

    def status(self):
        doors = self.system.doors
        return " ".join(subprocess.run([doors.endorsectl, "--state", doors.state, "status"], capture_output=True, text=True).stdout.split())


def an_applicant_is_shown_no_sample(house, robin):
    today = sees(robin.get(f"/staff/{MASS}/today"), "your materials are not chosen yet", "For an exam, a chief reader does this")
    assert "people get an invented sample" not in today.text, today
    sees(robin.get(f"/staff/{MASS}/materials"), "Not chosen")
    ada = Applicant(house, "ada@home.example").sign_in()
    sees(ada.start("Ada Example", "FS-IMH"), WAITS)
    sees(ada.name_rater("Rae Sample", "rae@work.example"), "once the association has published its questions")
    for part in "sign", "competencies", "raters", "check", "entry?of=training":
        page = ada.get(f"{ada.url}/{part}")
        assert page.status == 200 and "invented sample" not in page.text, page
    for path in f"/ethics/{MASS}", f"/agreement/{MASS}", f"/questions/{MASS}/FS-IMH":
        sees(ada.get(path), "Not published yet", status=404)
    sees(robin.get(ada.staff_url), "Not asked yet", "wait until you publish")
    house.letter(ada.email, "application is open")
    assert house.letters(ada.email, "has not published yet") and not house.letters(ada.email, "/questions/")
    assert not house.letters(ada.email, "Please sign") and not house.letters("rae@work.example")
    return ada


def her_pages_say_what_waits(ada):
    for role in "RATER_SUPERVISOR", "RATER_RSC_PROVIDER":
        ada.name_rater(f"Pat {role[6:].title().replace('_', '')}", f"{role.lower()}@work.example", role)
    for part, true, untrue in (
            ("", "Competencies Waits for the association", "With your raters"),
            ("/competencies", "has not published its competencies", "has no list"),
            ("/sign", "has not published this yet", "nothing to sign"),
            ("/raters", "Not asked yet", "With your raters"),
            ("/rater?item=1", "This replaces your request", "link that we sent"),
            ("/check", "Waits for the association: its list of competencies", "With your raters")):
        page = ada.get(ada.url + part)
        assert true in " ".join(page.text.split()) and untrue not in page.text, page
        assert not any(link.attributes.get("href", "").startswith("/questions/") for link in page.all("a")), page


def a_portal_is_told_why(house):
    case = application(20, "portal", association=VIRGINIA, region="US-VA")
    house.tell(*case.opening())
    read = house.read(case)
    assert read["waiting"]["materials"] == ["competencies", "rating"] and "publishes its own" in read["text"], read
    assert house.door.get(f"/v1/associations/{VIRGINIA}/requirements").json["ethics"]["waits"]
    assert f"{VIRGINIA}: work waits if it needs the Code of Ethics" in house.status(), house.status()
    assert not house.letters(case.raters[0].email)
    return case


def the_canary_names_what_is_missing(house):
    system = house.system
    done = subprocess.run([os.path.join(ROOT, "deploy", "canary", "run"), "--state", system.state, "--port", str(system.port),
                           "--maildir", house.relay.folder, "--mail-domain", "canary.example"],
                          capture_output=True, text=True, env=system.environment)
    assert done.returncode == 2 and "rating form" in done.stderr, done


def what_comes_from_elsewhere_never_waits(house):
    """Returns an application whose essays answer the sample exam."""
    case = application(30, "portal", "mentor")
    today = datetime.date.today().isoformat()
    ratings = [case.event("application.rating.received", case.named(rater) | {
        "receivedOn": today, "recommended": True, "keptBy": "office"}) for rater in case.raters]
    house.tell(*case.opening(), *ratings, case.event("person.profile.changed", {"places": ["Nowhereville"]}, f"person/{case.person}"))
    house.tell(*case.submission())
    house.tell(*case.review())
    house.tell(case.event("exam.scheduled", {"examId": "EX-1", "sittingOn": today}),
               case.event("exam.part.resulted", {"examId": "EX-1", "part": 1, "correct": 55, "items": 60}),
               case.event("exam.essay.submitted", {"examId": "EX-1", "form": FORM, "language": "en", "answers": list(PLAIN)}))
    read = house.read(case)
    assert read["waiting"]["for"] == "exam-result" and "exam" in read["waiting"]["materials"], read
    assert not papers(house)
    return case


def papers(house):
    return house.system.doors.ctl("exam", "list") + house.system.doors.ctl("exam", "redact", "list")


def all_goes_on_after_the_choice(house, robin, ada, case, mentor):
    materials.publish(robin, MASS, "ethics", title="Our Promise", outline="1. We knock.")
    for kind in "agreement", "competencies", "rating":
        materials.adopt(robin, MASS, kind)
    house.system.doors.ctl("materials", "adopt", MASS, "--kind", "exam")
    house.system.doors.ctl("materials", "adopt", VIRGINIA)
    assert "samples" not in house.status() and "not chosen yet" not in robin.get(f"/staff/{MASS}/today").text
    wait_until("the letters", lambda: house.letters("rae@work.example", "/rate/") and house.letters(case.raters[0].email, "/rate/"), 180)
    house.letter(ada.email, "We knock.")
    house.letter(ada.email, "no longer waits for the association")
    wait_until("Today", lambda: "your materials" not in robin.get(f"/staff/{MASS}/today").text, 90)
    assert WAITS not in sees(ada.get(ada.url + "/sign"), "We knock.", "What I enter in this application").text
    assert "materials" not in house.read(case)["waiting"]
    assert house.door.get(f"/v1/applications/{case.id}/competencies").json["items"]
    wait_until("the paper", lambda: papers(house) and "materials" not in house.read(mentor)["waiting"], 90)


def the_first_applicant_is_endorsed(house, case):
    for rater in case.raters:
        answer_form(house.link_of(rater.email), rater)
    house.system.wait_quiet()
    house.tell(*case.submission())
    house.tell(*case.review())
    wait_until("the registry", lambda: case.name in house.system.doors.registry_names(MASS))


def work_at_an_upgrade_counts_as_a_choice(house):
    """Makes the store look like an earlier release's, which has not noted who had work."""
    system = house.system
    system.add_portal("other", "CoAIMH")
    system.add_portal("idle", "MI-AIMH")
    system.doors.publish("other", application(40, "other", association="CoAIMH", region="US-CO").opening())
    system.wait_quiet()
    system.redis("HDEL", "{intake:0}:x:h:materials:change", "had-work")
    system.stop()
    system.start()
    rows = system.doors.ctl("status", may_fail=True)["materials"]["samples"]
    assert {row["association"]: row["waits"] for row in rows} == {"CoAIMH": False, "MI-AIMH": True}, rows


def main():
    with contextlib.closing(Relay()) as relay:
        system = System(settings=relay.settings() + 'sandbox = "no"\n')
        system.settings += "".join(f'{name}_url = "http://127.0.0.1:{system.port + offset}"\n'
                                   for name, offset in (("public", 0), ("desk", 1), ("staff", 3)))
        with system:
            house = RealHouse(system, relay)
            robin = switch_on_own_pages(house.workspace, MASS)
            ada, case = an_applicant_is_shown_no_sample(house, robin), a_portal_is_told_why(house)
            her_pages_say_what_waits(ada)
            first = application(50, "portal")
            house.tell(*first.opening())
            the_canary_names_what_is_missing(house)
            sees(robin.get(f"/staff/{MASS}/today"), "waits for your materials")
            all_goes_on_after_the_choice(house, robin, ada, case, what_comes_from_elsewhere_never_waits(house))
            the_first_applicant_is_endorsed(house, first)
            work_at_an_upgrade_counts_as_a_choice(house)
    print("outside a sandbox, no one gets a sample before it is chosen")


if __name__ == "__main__":
    main()
