"""What goes wrong around the acts.  Late, reordered, and missing facts are in the plan already."""
import contextlib
import datetime
import itertools
import json
import pathlib

from owners import MESSAGES
from portals import fetch
from system import PATIENCE, wait_until

from . import acts, tables
from .plan import home_of, moved, word_of
from .world import add_edition


def kill(world, program):
    """Returns when it serves again."""
    def is_back():
        with contextlib.suppress(OSError):
            return world.system.pid(service) not in (-1, before) and all(
                fetch(f"http://127.0.0.1:{world.system.port + offset}{path}").status == 200
                for offset, path in ((0, "/readyz"), (1, "/readyz"), (3, "/staff")))
        return False

    service = program if program == "redis" else program + ".0"
    before = world.system.running_pid(service)
    world.system.kill(service)
    world.killed.add(program)
    wait_until(f"the return of {program}", is_back)
    if program == "redis":
        world.system.wait_quiet()  # Each program connects anew by itself.
    # A question on an old connection could be lost.
    world.owners.close()
    world.owners.sockets.clear()
    world.used[f"a killed {program}"] += 1


def step_relay_fails(world, _):
    world.relay.refuse_all("451 4.3.0 try again later")


def step_relay_works(world, _):
    world.relay.mend()
    world.move_clock(by="3h")


def step_rule(world, act):
    association, line = act.places
    add_edition(world.rules, association, world.days_ago(-1), [line])
    world.ctl("policy", "reload")


def step_late_period(world, act):
    """From now on, the person's association lets people renew late while they are off the registry, for a late fee.  That
    ends on January 20, so the plan's first day in January is within it, and the second is not."""
    home = home_of(act.person)
    if home not in world.late_periods:
        world.late_periods.add(home)
        add_edition(world.rules, home, world.on, ["grace_until = 01-20", "grace_listed = false", "renewal_late_fee = 25",
                                                  'category "FA" { renewal_fee = 40 }'])
        world.ctl("policy", "reload")


@contextlib.contextmanager
def without_policy(world, association):
    file = pathlib.Path(world.rules, f"{association}.conf")
    text = file.read_bytes()
    file.unlink()
    assert world.system.doors.run("policy", "reload") != 0, "the reload does not miss the file"
    yield
    file.write_bytes(text)
    world.ctl("policy", "reload")


def step_policy_is_away(world, act):
    """The portal goes on meanwhile, and later sends again only what was not accepted.  All of it must take effect."""
    def event(name, subject, **data):
        example = json.dumps(tables.examples().get(MESSAGES[name].type, {}), default=str).replace("MassAIMH", home)
        made = acts.event_of(world, name, subject, json.loads(moved(example, datetime.date.fromisoformat(act.on))) | data)
        return made | {"id": f"away-{person}-{next(numbers)}"}

    program, person, numbers = act.places[0], act.person, itertools.count()
    home, case, portal = home_of(person), f"A-{person}", world.portals[home_of(person)]
    mover, address = f"{home}-rater-{person}", f"moved-{person}@{word_of(home[0] + '0')}.example".lower()
    acts.introduce(world, home, mover, f"Mover {word_of(home[0] + '0')}", address.replace("moved", "first"))
    for first in event("APPLICATION_REGISTERED", case, personId=person, category="FA"), event("RATER_NAMED", case, raterId=mover):
        assert (result := acts.publish(world, home, first)).is_done, result
    old_link = world.link("/rate/", address.replace("moved", "first"))
    events = [event("PERSON_ADDRESS_CHANGED", mover, email=address),
              event("RATER_NAMED", case, raterId=f"{home}-rater2", role="RATER_COLLEAGUE"),
              event("STANDING_IMPORTED", person, importId=f"I-{person}", category="FS", renewedUntilOn=f"{int(act.on[:4]) + 1}-12-31"),
              event("IMPORT_RELEASED", person, importId=f"I-{person}")]
    with without_policy(world, home):
        accepted = [each for each in events if portal.post(each, timeout=PATIENCE).status < 300]
        if program != "nothing":
            kill(world, program)
    for each in events:
        if each not in accepted:
            acts.post(world, home, each)
    world.settle()
    for each in events:
        state = portal.get(f"/v1/events/{each['id']}?subject={each['subject']}").json
        assert state["result"] == "applied", f"once: {each} is {state}"
    asked = {letter.to for letter in world.mail if word_of(person) in letter.text and "/rate/" in letter.text}
    assert address in asked and any(to.startswith("rater2@") for to in asked), f"once: only {asked} were asked"
    assert word_of(person) not in fetch(f"{world.system.http}/rate/{old_link}").body.decode(), "once: the old link opens the form"
    assert portal.get(f"/v1/people/{person}").json["standings"], "once: the import is lost"
    world.used["work accepted without a policy"] += len(accepted)
