"""An invented association in which the coordinator decides, with work left for each role of the workspace."""
# The other modules of the demo have no annotations.
# mypy: allow-untyped-calls
import csv
import datetime
import json
import pathlib
import re
from typing import Any

import cast
import portfolios
import sitting
from form_filler import Visitor

ASSOCIATION, PORTAL = "Example", "demo-example"
REVIEWERS = {"kai": "Kai Template", "lee": "Lee Mockup"}
STAFF = [("coordinator", "robin", "Robin Example"), *(("reviewer", key, name) for key, name in REVIEWERS.items()),
         ("advisor", "max", "Max Draftwell"), ("operations", "sam", "Sam Placeholder"), ("auditor", "ash", "Ash Prototype"),
         ("registrar", "remy", "Remy Rollcall"), ("chief-reader", "chris", "Chris Markwell"),
         ("committee", "cam", "Cam Quorum"), ("committee", "cory", "Cory Ballot")]
EXAM_ROLES = ("registrar", "chief-reader", "committee")
SPREADSHEET = "people-to-import.csv"

POLICY = """# Invented by the demo.  Its renewal was due two weeks after the demo ran.
association "Example" {{
  name = "Example State AIMH"         # assumed
  time_zone = "America/New_York"      # assumed
  locale = "en-US"                    # assumed
  disclaimer = "This association and its people are invented." # assumed
  shows_inactive = false              # assumed
  regions = "US-ZZ"                   # assumed
  judged_by = submission              # assumed
  exam_judged_by = decision           # assumed
}}

edition "2000-01-01" {{
  decided_by = coordinator            # assumed
  reviewers = 2                       # assumed
  due = {due:%m-%d}                         # assumed
  window_opens = {opens:%m}-01                # assumed
}}
"""

# Name, story of cast.py, days since the registration, and each assigned reviewer's advice (None: not yet given).
FILES: list[tuple[str, str, int, dict[str, str | None]]] = [
    ("Noor Example", "deferral", 130, {"kai": "APPROVE", "lee": "MORE_INFORMATION"}),
    ("Quinn Placeholder", "plain", 120, {"kai": "APPROVE", "lee": "APPROVE"}),
    ("Jules Specimen", "plain", 125, {}),
    ("Sage Instance", "plain", 140, {"kai": None, "lee": "APPROVE"}),
    ("Lane Pattern", "silent", 210, {}),
    ("Oakley Sample", "bounce", 150, {}),
    ("Wren Fixture", "unfinished", 110, {}),
]

# What a reviewer tells the coordinator, by their advice.
COMMENTS = {"kai APPROVE": "The work entry and the supervisor's rating tell the same story: a careful observer whom families trust.",
            "lee APPROVE": "Training is broad and recent, and supervision was steady for more than a year. I see no gap.",
            "lee MORE_INFORMATION": "The portfolio is sound, but one rater has doubts after only two observations. A fourth would settle it."}
AREAS = ["theory", "law", "systems", "direct-service", "working-with-others", "communicating", "thinking", "reflection"]
HOW_TO_PAY = "Pay online, or mail a check to Example State AIMH, 1 Sample Street, Sampletown. Please write your name on it."
ETHICS = """This code was invented for the demo. We hold ourselves to it in all our work with young children and their families.

# With families

- I listen before I advise.
- I keep what a family tells me private, and I explain the limits of that at the start.

# With colleagues

- I bring my doubts to reflective supervision.
- I say when a task is beyond my training, and I help find someone who can do it."""

Event = dict[str, Any]


def renewal_due(today: datetime.date) -> datetime.date:
    due = today + datetime.timedelta(days=13)
    return due.replace(day=28) if (due.month, due.day) == (2, 29) else due


def policy(due: datetime.date) -> str:
    return POLICY.format(due=due, opens=due - datetime.timedelta(days=60))


def found(doors: Any) -> bool:
    """Adds the association, its portal, and its staff.  False: the policies are kept outside the state folder."""
    state = pathlib.Path(doors.state).resolve()
    folder = pathlib.Path(json.loads((state / "installation.json").read_text())["policy_dir"].split(":")[0])
    if not folder.resolve().is_relative_to(state):
        return False
    path = folder / f"{ASSOCIATION}.conf"
    path.write_text(policy(renewal_due(doors.today())))
    path.chmod(0o644)
    doors.ctl("policy", "reload")
    doors.add_portal(PORTAL, ASSOCIATION)
    for role, key, name in reversed(STAFF):
        place = [] if role == "operations" else ["--association", "network" if role in EXAM_ROLES else ASSOCIATION]
        person = ["--person", f"example-{key}"] if role == "reviewer" else []
        doors.ctl("staff", "add", f"{key}@staff.example", "--name", name, "--role", role, "--no-email", *place, *person)
    return True


def applications() -> list[Any]:
    result = []
    for number, (name, story, days, _) in enumerate(FILES, 901):
        application = cast.Application(number, (ASSOCIATION, PORTAL, "US-ZZ"), story)
        application.name, application.registered_ago = name, days
        for place, rater in enumerate(application.raters):
            rater.name = invented_name(3 * number + place + 2, "Rater")
        result.append(portfolios.fill_out(application))
    return result


def invented_name(number: int, last: str) -> str:
    return f"{cast.FIRST[number % len(cast.FIRST)]} {last}"


def submissions(files: list[Any]) -> list[Event]:
    events: list[Event] = []
    for key, name in REVIEWERS.items():
        events += files[0].person_events(f"example-{key}", name, f"{key}@staff.example")
        events.append(files[0].event("reviewer.enrolled", {"association": ASSOCIATION, "category": "MHM_C", "ageLine": "IMH"},
                                     f"person/example-{key}"))
    return events + [event for file in files if not file.repaired for event in file.submission()]


def assignments(files: list[Any]) -> list[Event]:
    return [file.event("application.reviewer.assigned", {"reviewerId": f"example-{key}"})
            for file, (*_, advice) in zip(files, FILES) for key in advice]


def sign_in(doors: Any, key: str) -> Any:
    return Visitor(doors.ctl("staff", "link", f"{key}@staff.example")["link"])


def review(doors: Any, files: list[Any]) -> None:
    for key in REVIEWERS:
        reviewer = sign_in(doors, key)
        for file, (*_, advice) in zip(files, FILES):
            fields = {"decision": "approve", "all_met": AREAS} if advice.get(key) == "APPROVE" else {
                "decision": "more", "all_met": [area for area in AREAS if area != "working-with-others"], "about": "references-question",
                "words": "Please name one more rater who has seen you with families."}
            if advice.get(key):
                reviewer.fill(f"/staff/{ASSOCIATION}/reviews/{file.id}", why=COMMENTS[f"{key} {advice[key]}"], read="yes", **fields)


def set_up(robin: Any) -> None:
    robin.fill(f"/staff/{ASSOCIATION}/materials/ethics/edit", title="Example State Code of Ethics", outline=ETHICS)
    robin.fill(f"{robin.url}/publish")
    robin.fill(f"/staff/{ASSOCIATION}/more/own-pages", pages="on")
    robin.fill(f"/staff/{ASSOCIATION}/more/fees/paying", text=HOW_TO_PAY, link="https://pay.example/aimh", reason="For the demo.")


def advise(doors: Any, robin: Any, application: str, comments: dict[str, str]) -> None:
    robin.fill(f"/staff/{ASSOCIATION}/applications/{application}/do/advisor", name="Max Draftwell", email="max@staff.example")
    sign_in(doors, "max").fill(f"/staff/{ASSOCIATION}/advising/{application}", **comments)


def enter_hours(robin: Any) -> None:
    """Three of those who owe a renewal have some of their hours."""
    page = robin.open(f"/staff/{ASSOCIATION}/people")
    for number, person in enumerate(re.findall(r'href="([^"]+/people/[^"/]+)"[^>]*>\w+ Standin', page)[:3]):
        for place, (title, presenter, hours, _) in enumerate(portfolios.TRAININGS[number:number + 2]):
            robin.fill(f"{person}/hours", topic="Training", amount=hours, on=cast.day(30 + 50 * place),
                       title=title, presenter=presenter)


def endorsed_rows(last: str, count: int, until: datetime.date, day: str = "05-14") -> list[list[str]]:
    names = [invented_name(number, last) for number in range(count)]
    return [[name, f"{name.lower().replace(' ', '.')}@home.example", ("IFA", "IFS", "IMHS")[number % 3],
             f"{until.year - 3 - number % 6}-{day}", until.isoformat()] for number, name in enumerate(names)]


def write_list(path: pathlib.Path, rows: list[list[str]]) -> None:
    with path.open("w", encoding="utf-8", newline="") as file:
        csv.writer(file).writerows([["Name", "Email", "Endorsement", "Endorsed since", "Renewed until"], *rows])


def endorse_people(doors: Any) -> None:
    """Twelve people owe a renewal and eight do not.  Ten more are left in a spreadsheet, two with a doubtful row."""
    path, due = pathlib.Path(doors.state, SPREADSHEET), renewal_due(doors.today())
    next_due = due.replace(year=due.year + 1)
    write_list(path, endorsed_rows("Standin", 12, due) + endorsed_rows("Exemplar", 8, next_due))
    imported = doors.ctl("import", "endorsed", str(path), "--association", ASSOCIATION)
    doors.ctl("import", "release", imported["import"])
    rows = endorsed_rows("Newcomer", 10, next_due, "06-18")  # on the others' day, they would seem to have new last names
    rows[3][2] = "IMHM"  # which of the three kinds of mentor?
    rows[7][2] = "Home visitor"
    write_list(path, rows)


def ways_in(doors: Any) -> str:
    """A fresh link for each role."""
    links: dict[str, str] = {}
    for role, key, _ in STAFF:
        if role not in links and (made := doors.ctl("staff", "link", f"{key}@staff.example", may_fail=True)):
            links[role] = f"  {role.capitalize().replace('-', ' '):<22}{made['link']}\n"
    if not links:
        return ""
    return ("Work as staff. Each link works once, for 15 minutes; after that, it offers a new one by email:\n"
            + "".join(links.values()) + f"  A list to import      {pathlib.Path(doors.state, SPREADSHEET)}\n"
            f"  A sitting to import   {pathlib.Path(doors.state, sitting.SPREADSHEET)}\n")
