"""Clinical Mentors on an association's own pages, and the staff and readers whom they need, all by plain HTTP."""
import re
import types

from applicant import Applicant
from exam_installation import Examiner
from applications_house import MASS
from renewal_office import email_of, sees, stranger
from story import application
from system import wait_until
from workspace import Member

BASE, FORM_MENU = f"/staff/{MASS}", f"form-{MASS}-MHM_C"
RATERS = {"RATER_RSC_PROVIDER": "Sage Standin", "RATER_SUPERVISOR": "Pat Placeholder", "RATER_SUPERVISEE": "Tam Testname"}


def choices(page, prefix=""):
    """The values of the radio buttons and checkboxes whose names begin so, by name."""
    found = {}
    for box in (each.attributes for each in page.all("input")):
        if box.get("type") in ("radio", "checkbox") and box.get("name", "").startswith(prefix):
            found.setdefault(box["name"], []).append(box.get("value", "on"))
    return found


def link_in(letter, path):
    return next(word for word in letter.split() if path in word)


class Reader(Member):
    def __init__(self, house, number):
        person = Examiner(number)
        super().__init__(types.SimpleNamespace(port=house.system.port + 1), person.address, person.name)
        self.house, self.seats = house, set()
        events = person.events(application(number, "portal"), qualifications=[{"category": "MHM_C", "untilOn": "2199-12-31"}])
        # With two instances of intake, the door learns of a new portal a moment later.
        wait_until("the door's receipts", lambda: house.system.doors.publish("portal", events))

    def link(self):
        return link_in(self.house.letter(self.email, "/enter/"), "/enter/")

    def sign_in_again(self):
        used = self.link()
        self.get("/").submit("Send me a new link", email=self.email)
        wait_until("a new link", lambda: self.link() != used)
        self.sign_in()

    def open_next_paper(self):
        if not self.cookies:
            self.sign_in()
        seat, = wait_until("an offer", lambda: set(re.findall(r"/seat/\w{13}", self.get("/").html)) - self.seats)
        self.seats.add(seat)
        return sees(self.get(seat).submit("Accept").submit("No, I do not"))


def lock_scores(paper, points):
    """Gives the points for each criterion that has none yet."""
    saved = paper.fields("Review and lock")
    review = paper.submit("Review and lock", **{name: saved[name] or points for name in choices(paper, "score:")})
    return sees(review.submit("Lock my scores").submit("Answer", known="no"))


def send_rating(form):
    """Gives a 3 for each item that has no answer yet."""
    saved = form.fields("Send my rating")
    answers = {name: saved[name] or 3 for name in choices(form, "item:")}
    return sees(form.submit("Send my rating", recommendation="recommend", **answers), "We have your rating")


class Staff:
    def __init__(self, house):
        self.house = house
        self.coordinator = house.workspace.add("coordinator", MASS, "Robin Example")
        self.chief = house.workspace.add("chief-reader", MASS, "Chris Markwell")
        self.registrar = house.workspace.add("registrar", MASS, "Regina Rollcall")
        self.reviewer = house.workspace.add("reviewer", MASS, "Rita Specimen")
        self.readers = [Reader(house, number) for number in (1, 2)]
        self.day = house.office.day()  # It is about noon, so a story can let ten hours pass.
        self.sitting = f"{BASE}/sittings/{self.day}"

    def waive_evidence(self, mentor):
        """Degrees, hours, fees, and the raters' own endorsements are waived, but nothing that rests on a material."""
        self.house.system.wait_quiet()
        url = mentor.staff_url + "/do/waive"
        while missing := re.search(r'(?:name="requirement"[^>]*|<option )value="([\w-]+)"', self.coordinator.get(url).html):
            assert not re.search("ethics|agreement|rating", missing[1]), missing[1]
            sees(self.coordinator.post(url, requirement=missing[1], reason="Shown on paper"))

    def assign(self, mentor):
        """Returns the reviewer's page."""
        sees(self.coordinator.get(mentor.staff_url + "/reviewers").submit("Assign", reviewer=[self.reviewer.person]))
        return sees(self.reviewer.get(f"{BASE}/reviews/{mentor.id}"))

    def approve(self, mentor):
        page = self.coordinator.get(mentor.staff_url + "/decision")
        sees(page.submit("Continue", decision="approve", reason="Complete").submit("Record it"))
        self.house.pass_time()


class Mentor(Applicant):
    def __init__(self, house, name):
        super().__init__(house, email_of(name))
        self.name = name
        self.sign_in().start(name, "MHM_C-IMH")

    def ask_raters(self):
        for role, name in RATERS.items():
            sees(self.name_rater(name, email_of(name), role))

    def rating_links(self):
        return [link_in(self.house.letter(email_of(name), self.name), "/rate/") for name in RATERS.values()]

    def open_rating(self, link):
        return sees(stranger(self.house).get(link).submit("Begin"))

    def part_one(self):
        """The vendor's file, as (name, bytes)."""
        return "scores.csv", f"Name,Email,Score\n{self.name},{self.email},55/60\n".encode()
