"""A scene for a house of applications_house.py: raters and providers under other addresses."""
import re

from applicant import Applicant
from applications_house import MASS
from own_pages import switch_on_own_pages
from portals import cloud_event
from renewal_office import sees
from story import answer_form, application
from system import wait_until

TODAY = f"/staff/{MASS}/today"
ROLES = ("RATER_RSC_PROVIDER", "RATER_SUPERVISOR", "RATER_TEACHER")
MET, WAITS = "You have all that the rules ask for here", "The coordinator is checking whether someone"


class Scene:
    def __init__(self, house, robin):
        self.house, self.robin = house, robin

    def applicant(self, name):
        one = Applicant(self.house, f"{name.lower()}@home.example").sign_in()
        one.start(f"{name} Trywell", "FS-IMH")
        return one

    def rated_by(self, applicant, *raters):
        for (name, address), role in zip(raters, ROLES * 2):
            sees(applicant.name_rater(name, address, role), name)
            answer_form(self.house.link_of(address), application(1, "portal").raters[0])

    def page(self, member, path):
        self.house.system.wait_quiet()
        return member.get(path)

    def raters(self, applicant):
        return self.page(applicant, applicant.url + "/raters")

    def hours(self, applicant):
        return self.page(applicant, applicant.url + "/entries?of=rsc")

    def is_asked(self, name):
        return bool(re.search(f"of {name} Trywell needs your confirmation", self.page(self.robin, TODAY).text))

    def question(self, applicant, name):
        return self.page(self.robin, applicant.staff_url).follow("Confirm or answer").follow(f"Vet {name},")

    def link(self, applicant, name, to="Ellen Quillon"):
        form = self.question(applicant, name)
        sees(form.follow(f"This is {to}").submit("Yes, it is the same person"), "Linked a record")
        return form.path

    def tell(self, what, person="ellen", **data):
        self.house.office.tell(cloud_event(f"{person}-{what}", what, f"person/{person}", **data))


def a_name_only_suggests_and_a_link_follows_the_registry(scene):
    scene.tell("person.name.changed", displayName="Ellen Quillon")
    scene.tell("person.address.changed", email="ellen@home.example")
    scene.tell("standing.imported", association=MASS, category="MHS", ageLine="IMH", importId="ellen", endorsedOn="2020-06-15",
               renewedUntilOn=scene.house.office.day(300))
    ida = scene.applicant("Ida")
    ida.add("rsc", providerName="Ellen Quillon", providerCategory="")
    assert MET not in sees(scene.hours(ida), WAITS).text and scene.is_asked("Ida"), "a name alone never counts"
    scene.link(ida, "Ellen Quillon")
    sees(scene.hours(ida), MET)
    scene.rated_by(ida, ("Dr. Ellen Quillon", "ellen@work.example"))
    sees(scene.raters(ida), WAITS)
    assert scene.is_asked("Ida"), "the question does not wait for the other ratings"
    sees(ida.name_rater("Ellen Quillon, LICSW", "ellen@third.example"), "can rate only once", status=422)
    scene.rated_by(ida, ("Ellen M. Quillon", "ellen@other.example"), ("Bo Boss", "bo@work.example"), ("Tia Tutor", "tia@work.example"))
    first = scene.link(ida, "Dr. Ellen Quillon")
    sees(scene.question(ida, "Ellen M. Quillon"), "ellen@other.example", "Dr. Ellen Quillon has a similar name")
    scene.link(ida, "Ellen M. Quillon")
    assert "ellen@home" not in sees(scene.raters(ida), MET).html and not scene.is_asked("Ida")
    assert scene.robin.get(ida.staff_url + "/raters").text.count("Set aside") == 1, "she rates once"
    assert not scene.house.letters("ellen@home.example", "/rate/")
    scene.robin.get(first).follow("Undo the link").submit("Undo")
    assert scene.is_asked("Ida") and "Set aside" not in scene.robin.get(ida.staff_url + "/raters").text
    scene.link(ida, "Dr. Ellen Quillon")

    jo = scene.applicant("Jo")
    sees(jo.add("rsc", providerName="Ellen Quillon, LICSW", providerEmail="ellen@home.example"), "is saved")
    assert MET in scene.hours(jo).text and not scene.is_asked("Jo"), "her name and her address need no question"
    stranger = Applicant(scene.house, "ellen@work.example").sign_in()
    assert "ellen@home" not in stranger.page.html and "Specialist" not in stranger.get(stranger.home).text.split("Start")[0]
    scene.tell("standing.sanction.reported", association=MASS, reportedOn=scene.house.office.day(0))
    assert MET not in sees(scene.raters(ida), "could not confirm").text, "she was not endorsed on the day that she rated"


def what_is_confirmed_counts_in_every_role_and_no_is_an_answer(scene):
    eli = scene.applicant("Eli")
    raters = ("Dolores Farwick", "dolores@work.example"), ("Pia Chief", "pia@work.example"), ("Tom Mentor", "tom@work.example")
    eli.add("rsc", providerName=raters[0][0], providerEmail=raters[0][1])
    dolores = scene.question(eli, raters[0][0])
    dolores.submit("Confirm the endorsement", untilOn="2025-12-31", reason="On her registry.")
    sees(scene.hours(eli), MET)
    scene.rated_by(eli, *raters)
    sees(scene.raters(eli), WAITS)  # Her rating is from after the confirmed dates.
    for name, _ in raters:
        assert scene.is_asked("Eli")
        before = len(scene.house.letters(eli.email, "endorsed professionals (you have 0 of 1)"))
        scene.question(eli, name).follow("Answer that you cannot").submit("I cannot confirm it")
    assert not scene.is_asked("Eli") and WAITS not in sees(scene.raters(eli), "Please name one more rater who is endorsed").text
    scene.house.system.wait_quiet()
    scene.house.pass_time("31m")  # The answers are gathered into one letter.
    wait_until("the letter", lambda: len(scene.house.letters(eli.email, "endorsed professionals (you have 0 of 1)")) > before)
    scene.robin.get(dolores.path).submit("Confirm the endorsement", reason="She still holds it.")
    sees(scene.raters(eli), MET)


def a_vetting_counts_in_every_role_and_application(scene):
    vic, wen, val = scene.applicant("Vic"), scene.applicant("Wen"), ("Val Elder", "val@work.example")
    scene.rated_by(vic, val, ("Pax Chief", "pax@work.example"), ("Ty Mentor", "ty@work.example"))
    sees(scene.raters(vic), WAITS)
    page = scene.question(vic, val[0])
    page.follow("Vet them").submit("Save")  # The form starts with the day of the rating.
    assert MET in scene.raters(vic).text and not scene.is_asked("Vic")
    sees(scene.robin.get(vic.staff_url + "/raters"), "Vetted: approved")
    wen.add("rsc", providerName=val[0], providerEmail=val[1], providerCategory="")
    sees(scene.hours(wen), "neither endorsed nor vetted by the coordinator at the time")
    scene.robin.get(page.path).follow("Vet them").submit("Save", fromOn="2020-01-01", untilOn=scene.house.office.day(-1))
    assert "neither endorsed" not in scene.hours(wen).text and not scene.is_asked("Wen")
    for _ in "ratings", "hours":
        sees(scene.robin.get(page.path), "Vetted, though not endorsed").follow("Undo").submit("Undo")
    assert WAITS in scene.raters(vic).text and scene.is_asked("Vic") and scene.is_asked("Wen")


def no_one_is_their_own_provider(scene):
    scene.tell("person.name.changed", "uma", displayName="Uma Trywell")
    scene.tell("person.address.changed", "uma", email="uma@home.example")
    scene.tell("standing.imported", "uma", association=MASS, category="MHS", ageLine="ECMH", importId="uma", endorsedOn="2020-06-15",
               renewedUntilOn=scene.house.office.day(300))
    uma = scene.applicant("Uma")
    sees(uma.add("rsc", providerEmail=uma.email), "your own address", status=422)
    uma.add("rsc", providerName="Uma B. Trywell", providerEmail="uma@work.example")
    scene.rated_by(uma, ("Uma B. Trywell", "uma@work.example"))
    sees(scene.question(uma, "Uma B. Trywell"), "Uma Trywell has a similar name")
    scene.link(uma, "Uma B. Trywell", to="Uma Trywell")
    sees(scene.hours(uma), "The provider is the applicant")
    sees(scene.robin.get(uma.staff_url + "/raters"), "Set aside")


def run(house, robin):
    scene = Scene(house, switch_on_own_pages(robin, MASS))
    a_name_only_suggests_and_a_link_follows_the_registry(scene)
    what_is_confirmed_counts_in_every_role_and_no_is_an_answer(scene)
    a_vetting_counts_in_every_role_and_application(scene)
    no_one_is_their_own_provider(scene)
