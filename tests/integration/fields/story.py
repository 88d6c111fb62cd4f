"""Plays access.txt with the scenes of scenes.txt, and opens the page of each row before the story sends it."""
import collections
import functools
import itertools
import pathlib
import urllib.parse

import access_test
from access_test import HOME, PORTS, YEAR, Trial
from owners import MESSAGES

from .forms import form_with

SPARES = itertools.count(100)
UPLOADS = "csv", "pdf", "json"
IN_ADDRESS = "area", "entry", "examinee", "held", "into", "item", "number", "of", "other", "paid", "person"  # what a form is about


def rows():
    """Each with the name of its file.  A scene comes before the first row that is about the same as its heading."""
    scenes, scene = collections.defaultdict(list), None
    for row in access_test.read_table(pathlib.Path(__file__).with_name("scenes.txt")):
        if row.what.startswith("before "):
            scene = scenes[row.what.removeprefix("before ")]
        else:
            scene.append(row)
    for row in access_test.read_table():
        yield from (("scenes.txt", each) for each in scenes.pop(row.what, []))
        yield "access.txt", row
    assert not scenes, f"access.txt has no row for {list(scenes)}"


def visit(sweep, row, is_scene):
    house, trial = sweep.house, Trial(sweep.house, row)
    door, method, pattern = row.what.split()
    path = access_test.path_of(door, pattern, trial.places)
    visitor = {"staff": house.staff, "desk": house.readers, "gateway": house.applicants}[door].get(row.who[0]) or house.browser(door)
    valid = {name: value for name, value in trial.fields.items() if name not in UPLOADS}
    only = [flag.removeprefix("only:") for flag in trial.flags if flag.startswith("only:")]
    if method == "POST" and is_scene:
        token = house.token(door, visitor, True) if row.who[0] not in ("anyone", "link") else {}
        upload = {"file": ("list.csv", trial.fields["csv"].replace(";", "\n").encode())} if "csv" in trial.fields else {}
        page = visitor.send(path, token | trial.drawn(visitor, path) | valid | upload)
    else:
        query = {name: value for name, value in valid.items() if name in IN_ADDRESS or method == "GET" and not is_scene}
        page = visitor.get(trial.button and trial.button[1] or path + "?" * bool(query) + urllib.parse.urlencode(query))
    if (method == "GET" or is_scene) and str(page.status) not in {"200"} | trial.flags:
        yield f"{row.what} was not reached: {page}"
    yield from sweep.page_faults(page, door == "gateway", valid if method == "POST" or is_scene else None, only)


def make_spare(house, prefix):
    """The ID of a new draft application, or of a newly endorsed person."""
    number = next(SPARES)
    person, about = f"PER-{number}", {"association": HOME, "category": "FA", "ageLine": "IMH"}
    house.tell("person.name.changed", f"person/{person}", displayName=f"Spare {number}")
    if prefix == "APP":
        house.tell("application.registered", f"application/APP-{number}", personId=person, registeredOn=f"{YEAR}-10-01", **about)
    else:
        house.tell("standing.imported", f"person/{person}", endorsedOn="2020-06-15", renewedUntilOn=f"{YEAR}-12-31", importId=person, **about)
        house.tell("standing.import.released", f"person/{person}", association=HOME, importId=person)
    house.owners.wait_quiet()
    return f"{prefix}-{number}"


def waive_all(house):
    """For the applicant's own application, which no portal can complete."""
    path = f"/staff/{HOME}/applications/{house.value('own')}/do/waive"
    for option in form_with(house.staff["coordinator"].get(path), "requirement").control("requirement").element.options[1:]:
        house.staff["coordinator"].post(path, requirement=option.attributes["value"], reason="A scene")


def row_faults(sweep, row, is_scene):
    house, what = sweep.house, row.what.removeprefix("+ ")
    is_step = what != row.what
    if what.split()[0] in PORTS and not is_step and row.who[0] not in ("portal", "token"):
        yield from visit(sweep, row, is_scene)
    is_act = " POST " in what or what in MESSAGES and MESSAGES[what].kind and row.how
    if not is_step and (is_scene or not is_act):
        return
    if what == "confirm":
        yield from sweep.dead_ends(functools.partial(make_spare, house))
    elif what == "waive":
        waive_all(house)
    else:
        # The switch has stored this person's language already.
        step = row._replace(what=what, how=row.how + " !unchanged" * (what == "PERSON_LANGUAGE_CHOSEN"))
        yield from (f"{what}: {fault}" for fault in access_test.move_on(house, step))
    house.owners.wait_quiet()


def faults(sweep):
    for file, row in rows():
        try:
            yield from (f"{fault}  [{file}:{row.line}]" for fault in row_faults(sweep, row, file == "scenes.txt"))
        except Exception as error:  # A value that was saved by mistake can spoil the story in any way.
            yield f"{row.what}: {error!r:.600}  [{file}:{row.line}]"
