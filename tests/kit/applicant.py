"""Someone with a mailbox and a browser, on an association's pages for applicants.

    ada = Applicant(house, "ada@home.example").sign_in()
    ada.start("Ada Example", "FS-IMH")
    ada.add("training", title="Listening to babies", hoursHundredths="30")
"""
import types

from system import wait_until
from workspace import Member

ENTRIES = {
    "education": {"level": "EDUCATION_BACHELOR", "title": "Bachelor of Invented Studies", "school": "Nowhere College",
                  "completedOn": "2015-05-15"},
    "work": {"title": "Home visitor", "employer": "Quince Hollow Visitors", "kind": "WORK_KIND_UNSPECIFIED", "paid": "yes",
             "fromOn": "2016-01-04", "hoursPerWeek": "40", "families": "25"},
    "training": {"title": "Listening to babies", "completedOn": "2025-03-03", "hoursHundredths": "3", "topic": "TRAINING_IMH"},
    "rsc": {"providerName": "Sage Sample", "providerCategory": "MHS-IMH", "fromOn": "2024-06-03", "untilOn": "2025-12-01",
            "hoursHundredths": "30"}}


def keep_typed(page):
    """Answers "Someone else" if the form offers supervisors from the registry."""
    offered = [box.attributes["value"] for box in page.all("input") if box.attributes.get("name") == "supervisor_listed"]
    return page.submit("Save", supervisor_listed=offered[-1]) if offered else page


class Applicant(Member):
    """`house` has a `system`, and `letters(address, words)`."""

    def __init__(self, house, email, association="MassAIMH"):
        super().__init__(types.SimpleNamespace(port=house.system.port), email)
        self.house, self.home, self.url = house, f"/my/{association}", None

    def links(self, email=None):
        return {word for letter in self.house.letters(email or self.email, "/enter?key=") for word in letter.split() if "/enter?" in word}

    def link(self):
        before = self.links()
        form = wait_until("the pages", lambda: (page := self.get(self.home + "/sign-in")).status == 200 and page)
        sent = self.send(form.path, {"email": self.email})
        assert sent.status == 200, sent
        return wait_until("the link", lambda: self.links() - before).pop()

    def enter(self, link):
        page = self.get(link)
        return self.send(self.home + "/enter", page.fields(page.all("button")[-1].text))

    def sign_in(self, link=None):
        self.page = self.enter(link or self.link())
        return self

    def post(self, path, /, **fields):
        """Sends a form that no page drew, with a fresh token."""
        page = self.get(self.home)
        return self.send(path, page.fields(next(button for button in page.all("button") if button.form).text) | fields)

    def start(self, name, category, region="MA", **fields):
        page = self.post(self.home + "/start", name=name, category=category, region=region, **fields)
        assert "/applications/" in page.path, page
        self.url, self.id = page.path, page.path.split("/")[-1]
        self.staff_url = page.path.replace("/my/", "/staff/")
        return page

    def add(self, of, /, **fields):
        """A training counts as another one, unless `other_hours` is empty."""
        fields = {"other_hours": "yes"} | fields if of == "training" else fields
        return keep_typed(self.post(self.url + "/entry", of=of, **ENTRIES[of] | fields))

    def name_rater(self, name, email, role="RATER_COLLEAGUE", **fields):
        return self.post(self.url + "/rater", **{"name": name, "email": email, "role": role, "waived": "yes"} | fields)
