"""The check `office`: no one lapses while only the office's first answer is missing, or after the office said yes."""
import collections
import datetime
import re

from cash_book import save
from renewal_office import sees

from .plan import home_of
from .tables import OFFICE_TOPICS


def questions(world, association):
    """The topics on which each person waits for the coordinator."""
    found = collections.defaultdict(set)
    for topic, person in re.findall(r'name="answer-(paid|member)-([^"]+)"', world.page(association, "/renewals/notices?page=all")):
        found[person].add(topic)
    for topic, name in ("signature", "to-decide"), ("provider", "to-check"):
        for person in re.findall(r'/people/([MV]\d+)"', world.page(association, f"/renewals?list={name}")):
            found[person].add(topic)
    return found


def covers_supervision(portal, person, category):
    waiting = {entry["id"] for entry in category["notCounted"] if entry["why"] == "provider-claimed"}
    hours = sum(entry.get("rscHundredths", 0) for entry in portal.get(f"/v1/people/{person}/hours").json["hours"] if entry["activityId"] in waiting)
    return any(row["requirement"] == "rsc" and row["short"] <= hours for row in category["requirements"])


Renewal = collections.namedtuple("Renewal", "is_lapsed is_past would_have_lapsed missing asked")


def renewal_of(world, association, person, topics):
    """`missing` and `asked` hold requirements with their due dates: all that are not met, and those that a yes would meet."""
    portal = world.portals[association]
    own = next((each for each in world.person(association, person).get("renewals", []) if each["association"] == association), {})
    categories, missing, asked = own.get("categories", []), set(), set()
    for category in categories:
        missing |= {(category["renewalDue"], code) for code in category["missing"]}
        asked |= {(category["renewalDue"], OFFICE_TOPICS[topic]) for topic in topics
                  if topic != "provider" or covers_supervision(portal, person, category)}
    is_late, is_past = (any(max(category.get(day) or "" for day in days) < world.on for category in categories)
                        for days in (("renewalDue", "extendedUntil"), ("renewalDue", "extendedUntil", "lateUntil")))
    return Renewal(own.get("state") == "lapsed", is_past, is_late if association in world.late_periods else is_past, missing, asked & missing)


def has_heard_no(world, association, person):
    """The deadline waits only for the first answer to a notice."""
    return "could not confirm their" in world.page(association, f"/people/{person}")


def lapses(world, association):
    """What waited for the office stays excused until another act concerns the person, also once it has left the office's lists."""
    waiting = questions(world, association)
    for person in sorted({*waiting, *(person for home, person in world.excused if home == association)}):
        renewal, excused = renewal_of(world, association, person, waiting[person]), world.excused[association, person]
        excused |= renewal.asked
        if not renewal.missing or not renewal.missing <= excused or has_heard_no(world, association, person):
            continue
        if renewal.is_lapsed and (association, person) not in world.acted_while_lapsed:  # A wait prevents a lapse, but ends none.
            yield f"{person} has lapsed, and lacks only what the office has yet to answer or has confirmed: {sorted(renewal.missing)}"
        for topic in waiting[person] if renewal.would_have_lapsed and not renewal.is_lapsed else ():
            world.used[f"a deadline that waits: {topic}"] += 1


def forget(world, act):
    """After any other act, a lapse may be right.  A join concerns two people."""
    for home, person in list(world.excused):
        if person == act.person or person in (*act.places, *act.fields.values()):
            del world.excused[home, person]


def answer(world, home, person, topic, is_yes):
    """With all that the form proposes.  A check is dated on the day of its notice."""
    coordinator, base = world.staff("coordinator", home), f"/staff/{home}"
    if topic == "provider":
        form = coordinator.get(f"{base}/people/{person}").follow("Check Supervisor")
        sees(form.submit("Confirm the", category="MHS-IMH", reason="Asked") if is_yes else form.follow("cannot confirm").submit("I cannot"))
    elif topic == "signature":
        verb = "Accept" if is_yes else "Refuse"
        sees(coordinator.get(f"{base}/people/{person}/{verb.lower()}-signature").submit(verb, reason="Read"))
    else:
        form = coordinator.get(f"{base}/renewals/notices?person={person}")
        fields = {f"answer-{topic}-{person}": "yes" if is_yes else "no"}
        if topic == "paid" and is_yes:
            sent = re.search(r"Payment, waiting since (\w+ \d+, \d+)", form.text)[1]
            fields[f"date-paid-{person}"] = f"{datetime.datetime.strptime(sent, '%B %d, %Y'):%F}"
        save(form, "Save the answers", **fields)
    world.touched.add(person)
    world.settle()


def step_office(world, act):
    """The coordinator says yes or no to those of the named topics that wait.  For someone who lacks nothing else, a yes meets
    its requirement, and costs no other."""
    home, person, is_yes = home_of(act.person), act.person, act.places[0] == "yes"
    world.settle()
    assert not (faults := list(lapses(world, home))), f"office: {faults[0]}"
    for topic in act.places[1:]:
        topics = questions(world, home)[person]
        if topic not in topics:
            continue
        before = renewal_of(world, home, person, topics)
        answer(world, home, person, topic, is_yes)
        if not is_yes:
            forget(world, act)
        elif before.missing and before.missing == before.asked and not before.is_lapsed and not has_heard_no(world, home, person):
            after, dues = renewal_of(world, home, person, ()), {due for due, _ in before.missing}
            left = {(due, code) for due, code in after.missing if due in dues}
            assert not after.is_lapsed, f"office: {person} has lapsed after a yes about {topic}, and lacks {sorted(left)}"
            assert left == {(due, code) for due, code in before.missing if code != OFFICE_TOPICS[topic]}, \
                f"office: after a yes about {topic}, {person} lacks {sorted(left)}"
            world.excused[home, person] |= before.asked
            world.used[f"a yes after the deadline: {topic}"] += before.would_have_lapsed
