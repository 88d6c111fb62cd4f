"""Plays acts, checks what comes of them, and saves them if that is wrong."""
import dataclasses
import datetime
import functools
import json
import pathlib
import re

from owners import MESSAGES
from system import BUILD

from . import acts, checks, exams, mishaps, office, owed, tables
from .plan import Act
from .world import open_world

# Waiting for quiet costs more than an act, and these only add to an application.
EVIDENCE = re.compile("/do/(edit|work|training|degree|ethics|agreement|payment|transcript)|/documents|(EDUCATION|WORK|TRAINING|RSC)_ADDED")
STEPS = {"+ " + name[5:].replace("_", "-"): step for module in (acts, exams, mishaps, office, owed, checks)
         for name, step in vars(module).items() if name.startswith("step_")}


def save(played, name):
    path = pathlib.Path(BUILD, "Testing", f"random-years-{name}.jsonl")
    path.parent.mkdir(exist_ok=True)
    path.write_text("".join(json.dumps(dataclasses.asdict(act)) + "\n" for act in played))
    return path


def read_act(line):
    try:
        act = Act(**json.loads(line))
    except (ValueError, TypeError):
        raise ValueError('an act is a JSON object with "on" and "what", and no unknown member') from None
    datetime.date.fromisoformat(act.on)
    if act.what not in {*STEPS, *tables.EVENTS, *MESSAGES} and " POST " not in act.what:
        raise ValueError(f"there is no act {act.what}")
    for flag in act.flags:
        if not re.fullmatch(r"!undo|!mistake|!twice|!kill:.+|\[.*\]", flag):
            raise ValueError(f"there is no flag {flag}")
    return act


def load(path):
    loaded = []
    for number, line in enumerate(pathlib.Path(path).read_text().splitlines(), 1):
        try:
            loaded += [read_act(line)] if line.strip() else []
            if len(loaded) > 1 and loaded[-1].on < loaded[-2].on:
                raise ValueError("the clock cannot go back to that date")
        except (ValueError, TypeError) as error:
            raise ValueError(f"line {number}: {error}") from None
    return loaded


def send(world, act):
    if act.what in tables.EVENTS:
        event = acts.event_of(world, act.what, act.places[0], act.fields)
        once = functools.partial(acts.publish, world, acts.association_of(act), event)
        for program in (flag[6:] for flag in act.flags if flag.startswith("!kill:")):
            acts.post(world, acts.association_of(act), event)
            mishaps.kill(world, program)
    elif act.what == "RENEWAL_NOTICE_GIVEN":
        once = acts.notice_sender(world, act)
    elif act.what in MESSAGES:
        return acts.message_sender(world, act)()
    else:
        once = acts.form_sender(world, act)
    result = once()
    if "!twice" in act.flags:
        before = checks.record(world, act.person)
        once()
        checks.same("doubled: sending it again", before, checks.record(world, act.person))
    return result


class Player:
    def __init__(self, world):
        self.world, self.before_mistake, self.was_repeat = world, None, False

    def do(self, act):
        world = self.world
        if act.on != world.on:
            world.go_to(act.on)
            checks.new_letters(world)
            checks.lapses_and_returns(world)
        if "!undo" in act.flags and not self.before_mistake:
            return acts.Result(False, "There is nothing to undo.")
        act = acts.resolved(world, act)
        owed.note(world, act)
        if act.what in STEPS:
            STEPS[act.what](world, act)
            result = acts.Result(True, "")
        else:
            result = self.do_and_compare(act)
        world.used[tables.use_of(act)] += result.is_done
        if result.is_done and not EVIDENCE.search(act.what):
            checks.new_letters(world)
        checks.lapses_and_returns(world, act)
        return result

    def do_and_compare(self, act):
        world = self.world
        is_stranger = act.who == "other-portal" and act.person not in world.moved
        before = checks.record(world, act.person) if is_stranger or "!mistake" in act.flags else None
        result = send(world, act)
        if result.is_done and act.what.endswith("/join"):  # In the workspace, it waits for an Undo.
            world.move_clock(by="31m")
        if result.is_done and ("toAssociation" in act.fields or act.fields.get("association", acts.association_of(act)) != acts.association_of(act)):
            world.moved.add(act.person)
        world.touched.add(act.person)
        office.forget(world, act)
        if result.is_done:  # No act takes back an entry whose ID is UNIQUE.
            world.entries += [(act.places[0], kind, act.fields[kind]) for kind in ("entryId", "activityId") if act.fields.get(kind, "")[:1] == "U"]
        if world.moved and result.is_done and re.search("transfer|join", act.what, re.IGNORECASE):
            world.settle()
            world.moved = world.kin(world.moved)
        if is_stranger:
            checks.same("strangers: the other association's portal", before, checks.record(world, act.person))
        if "!undo" in act.flags and not self.was_repeat:
            checks.restored(world, act.what, self.before_mistake, checks.record(world, act.person), result.text)
        self.before_mistake = result.is_done and before
        # A second retirement is accepted and changes nothing, so the Undo takes back the first.
        self.was_repeat = act.what.endswith("/retirement") and before and before == checks.record(world, act.person)
        return result


def play(planned, name, is_verbose=False, **system_options):
    """Returns how often each kind of act took effect."""
    with open_world(**system_options) as world:
        acts.open_offices(world)
        player, done = Player(world), 0
        for count, act in enumerate(planned, 1):
            letters = len(world.mail)
            try:
                result = player.do(act)
            except (Exception, SystemExit) as error:
                raise AssertionError(f"{error}\nThat was at {act}.\nTo play it again: random_years_test.py --verbose --replay "
                                     f"{save(planned[:count], name)}") from error
            done += bool(result.is_done)
            if is_verbose:
                print(act.on, act.person, act.what, *act.places, *act.flags, "=> done" if result.is_done else f"=> not done: {result.text}",
                      *(f"\n    {letter.template} to {letter.to}" for letter in world.mail[letters:]))
        print(f"{name}: {len(planned)} acts ({done} took effect), {len(world.people)} people, {len(world.mail)} letters", flush=True)
        return +world.used
