"""One invented person, with an application, as a portal tells of her and a coordinator's forms change her."""
import datetime
import json
import re
import urllib.parse

from portals import fetch

# These tell what happened on the way, and are no status.
HISTORY = {"id", "credential", "number", "url", "request", "decision", "decidedOn"}
PAST_ROWS = [{"withdrawn": True}, {"why": "rating-replaced"}, {"state": "RATING_CANCELLED"}, {"state": "RATING_COMPLETED", "countable": False}]
TABS = {"people": [""], "sittings": [""], "applications": ["", "/enter", "/exceptions", "/raters", "/reviewers", "/do/confirm?person={}-r"]}


class Twin:
    def __init__(self, house, name, association):
        self.house, self.name, self.association = house, name, association
        self.astray = None  # her state between the slip and its correction
        self.sent, self.ids = [], {"people": name, "applications": name}

    def fill(self, value):
        """A text names her ID as {}, and a timedelta is a day from today."""
        if isinstance(value, datetime.timedelta):
            return (self.house.today + value).isoformat()
        return value.replace("{}", self.name) if isinstance(value, str) else value

    def tell(self, kind, data):
        message, subject = self.house.tables.events[kind]
        data = {key: self.fill(value) for key, value in data.items()}
        if kind == "application.registered" and self.read("applications"):
            self.ids["applications"] += "-again"
        about = data.pop("about", self.ids["people" if subject == "person" else "applications"])
        if (subject == "person" or kind == "application.registered") and (message, "association") in self.house.tables.rules:
            data.setdefault("association", self.association)
        self.sent.append(self.house.office.event(kind, f"{subject}/{about}", **data))
        self.house.unsent.append(self.sent[-1])

    def read(self, what):
        answer = self.house.office.door.get(f"/v1/{what}/{self.ids[what]}")
        return answer.json if answer.status == 200 else None

    def page(self, path, at=None):
        """`path` is an area of the workspace, and perhaps one of its tabs, as in "applications/raters"."""
        at, (area, slash, tab) = at or self.association, path.partition("/")
        if area == "sittings":
            return self.house.registrar.get(f"/staff/network/examinees/{self.name}")
        return self.house.coordinators[at].get(f"/staff/{at}/{area}/{self.name}{slash}{self.fill(tab)}")

    def find(self, way, at):
        """The page and the button of a form, which is named as in corrections.yaml.  Her own pages must offer it."""
        area, _, name = way.rpartition("/")
        for page in (self.page((area or "applications") + tab, at) for tab in TABS[area or "applications"]):
            for button in page.all("button"):
                if button.form and button.form.attributes.get("action", "").endswith(f"/do/{name}"):
                    return page, button.text
            for link in page.all("a"):
                address = urllib.parse.urljoin(page.path, link.attributes["href"])
                if re.search(rf"/{self.name}(/do)?/{name}(\?|$)", address) if area else link.text == name:
                    form = page.member.get(address)
                    return form, [each.text for each in form.all("button") if re.search("primary|danger", each.attributes.get("class", ""))][-1]
        raise AssertionError(f"no page of hers leads to {way}")

    def submit(self, way, fields):
        fields = {key: self.fill(value) for key, value in fields.items()}
        page, button = self.find(way, fields.pop("at", None))
        done = page.submit(button, **{"reason": "A slip"} | fields)
        known = {box.attributes.get("name") for box in page.all("input")}
        questions = {box.attributes["name"]: box.values() or box.attributes["value"] for box in done.all("input")
                     if done.status == 422 and box.attributes.get("type") == "checkbox" and box.attributes["name"] not in known}
        if questions:
            done = done.submit(button, **questions)
        assert done.status == 200, done

    def is_past(self, row):
        """A reviewer or a rater who was taken off, or what a transfer that was sent back left at the other association."""
        return isinstance(row, dict) and (any(row | past == row for past in PAST_ROWS) or row.get("association", self.association) != self.association)

    def without_history(self, value):
        if isinstance(value, dict):
            return {key: self.without_history(each) for key, each in value.items() if key not in HISTORY}
        return [self.without_history(each) for each in value if not self.is_past(each)] if isinstance(value, list) else value

    def shown(self, path, pattern):
        if path == "copy":
            text = json.dumps(self.house.system.doors.ctl("people", "export", self.name, "--association", self.association))
        else:
            text = self.page(path).text
        return re.findall(pattern, text)[:1]

    def state(self, shows):
        """Her status, her balance, and her rows of each registry, as lines.  `shows` finds a fact that these lack."""
        state = self.without_history({"person": self.read("people"), "application": self.read("applications")})
        for code in self.house.coordinators:
            rows = fetch(f"{self.house.system.http}/v1/registry/{code}?name={self.name}").json["entries"]
            state[code] = [self.without_history(row) for row in rows if self.name in row["name"].lower()]
        state["shown"] = shows and self.shown(*shows.split(" ", 1))
        text = re.sub(r"Open since \w+ \d+, \d+", "Open", json.dumps(state, indent=1))
        text = text.replace("the reviewers to decide", "a decision")  # After staff's correction, the coordinator decides.
        text = re.sub(r'("(?:rater|advisor)Id": )"(?!\w+-r").+"', r'\1"another"', text)  # The workspace makes its own IDs.
        return re.sub(f"{self.name}(-again)?", "twin", text, flags=re.IGNORECASE).splitlines()
