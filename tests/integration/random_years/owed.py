"""The checks on what renewers owe.

    owed      All places agree on what is missing, how much, and what is next, and on who has lapsed.
    paid      What was paid as the page asked is not asked for again.
    back      No one who came off the registry is on it again before their renewal is complete."""
import collections
import re

from portals import fetch
from renewal_office import sees
from system import PATIENCE

from . import office, places
from .plan import ASSOCIATIONS, home_of, owner_of
from .words import signer_of

# These facts mean something only of a renewal that is owed, or of a return that was asked for.
OF_WHAT_IS_OWED = re.compile("lacks .*|.* short|next .*|finish by|last day|deadline waits|renews off the registry")
ABOUT_RENEWING = re.compile("renewal-(?!link)|standing-|payment-|reinstatement-|leave-|sanction-|Your receipt for [$]")
CONCERNS_EVERYONE = re.compile(r"/more/fees/|\+ rule|\+ late-period")
KEEPS_THE_MONEY = re.compile(r"gateway POST /renew/|RENEWAL_NOTICE_GIVEN|\+ (office|compare|pays)|/membership$|/link$|/note$")
# By these, staff give time or take something back, or another record's endorsement comes in.
MAY_BRING_BACK = re.compile("/extend$|/bring-back$|/undo|/put-back$|/due-on$|/join$|EXTENDED|_WITHDRAWN|_JOINED")


def by_person(rows):
    found = collections.defaultdict(list)
    for row in rows:
        found[row["Person ID"]].append(row)
    return found


def concerned(world, act):
    """A join concerns two people, and so does whatever follows it."""
    named = {act.person} | {person for person in world.people if person in (*act.places, *act.fields.values())}
    return named | {person for pair in world.joined if pair & named for person in pair}


def note(world, act):
    """Before each act, forgets what it may change with good reason."""
    if act.what in ("+ compare", "+ month-ends", "+ clock"):
        return
    people = set(world.people) if CONCERNS_EVERYONE.search(act.what) else concerned(world, act)
    if re.search("/join$|_JOINED", act.what):
        world.joined.append(people)
    for person in people:
        world.letters_before[person] = len(world.mail)
        if not KEEPS_THE_MONEY.search(act.what):
            world.paid.pop(person, None)
    world.acted_while_lapsed |= {(association, person) for association, person, _ in world.lapsed if person in people}


# ---- owed ----

def own_page(world, association, person):
    """Through the link in their newest letter from that association.  None if that has ended, or if they have none."""
    for letter in reversed(world.mail):
        if (link := re.search(r"/renew/[^\s/?]+", letter.text)) and owner_of(letter) == person and signer_of(letter.text) == association:
            page = fetch(world.system.http + link[0], timeout=PATIENCE).body.decode()
            return page if 'class="eyebrow"' in page.partition('<div class="renew">')[2] else None
    return None


def newest_letter(world, association, person):
    """Its reading, unless an act has concerned the person since, or a day has passed that it gave them."""
    for letter in reversed(world.mail[world.letters_before.get(person, 0):]):
        if ABOUT_RENEWING.match(letter.template) and owner_of(letter) == person and signer_of(letter.text) == association:
            facts = places.of_letter(letter)
            return facts if facts.get("finish by", letter.on) >= world.on else {}
    return {}


def read_lists(world, association):
    """Yields each place, the fact that is true of just those who are on it, and its readings by person."""
    for name in "endorsed", "owing", "lapsed":
        page = world.page(association, f"/renewals?list={name}&page=all")
        sheet, = world.sheets(association, f"/lists/{name}?format=xlsx").values()
        lists = {f"the list {name}": {person: places.of_list_row(row) for person, row in places.rows_on(page).items()}}
        for place, rows in (f"{name}.csv", world.rows(association, f"/lists/{name}?format=csv")), (f"{name}.xlsx", sheet):
            lists[place] = {person: places.of_download(own) for person, own in by_person(rows).items()}
        count = int(re.search(r'aria-current="page">[^<]*<span class="number">(\d+)', page.partition('aria-label="Lists"')[2])[1])
        assert count == len(lists[f"the list {name}"]), f"the tab {name} of {association} counts {count}: {sorted(lists[f'the list {name}'])}"
        yield from ((place, {"owing": "owes a renewal", "lapsed": "lapsed"}.get(name), readings) for place, readings in lists.items())


def read_today(world, association):
    base = f"/staff/{association}"
    for words, link, facts in places.lines_of_today(world.page(association, "/today")):
        people = [link.rpartition("/")[2]] if "/people/" in link else places.rows_on(world.page(association, link.removeprefix(base) + "&page=all"))
        count = re.search(r"(\d+) people", words)
        assert len(people) == (int(count[1]) if count else 1), f"Today of {association} says {words!r}, and leads to {sorted(people)}"
        yield f"Today ({words})", None, dict.fromkeys(people, facts)


def readings(world, association, only):
    """By person and place.  Whoever is left off the list of the lapsed, or of those who owe, is thereby said not to be."""
    held = by_person(world.sheets(association, "/everything")["Endorsements"])
    found = {person: {"the workbook": places.of_workbook(rows)} for person, rows in held.items() if only in (None, person)}
    for place, fact, listed in *read_lists(world, association), *read_today(world, association):
        assert listed.keys() <= held.keys(), f"{place} of {association} has {sorted(listed.keys() - held.keys())}, and the workbook does not"
        for person, said in found.items():
            said[place] = listed.get(person, {})
            said[f"being on {place}"] = {fact: person in listed} if fact else {}
    in_portal = {row["id"] for row in world.listed(association, "people") if row["state"] == "known"} - world.namesakes[association]
    for person, said in found.items():
        said["the coordinator's page"] = places.of_person_page(world.page(association, f"/people/{person}"), world.on)
        said["the newest letter"] = newest_letter(world, association, person)
        if page := own_page(world, association, person):
            said["their own page"] = places.of_own_page(page)
        if said["being on owing.csv"]["owes a renewal"]:
            said["their copy"] = places.of_copy(world.page(association, f"/people/{person}/download/file"))
        read = world.person(association, person) if person in in_portal else {}
        for renewal in (each for each in read.get("renewals", []) if each["association"] == association):
            said["the portal"] = places.of_portal(read, renewal, world.on)
    return found


def is_past_last_day(world, association, person):
    return office.renewal_of(world, association, person, ()).is_past


def hard_states(world, association, person, answer):
    where = "off" if answer.get("renews off the registry") else "on"
    if answer.get("deadline waits"):
        yield f"waits {where} the registry" + " past the last late day" * is_past_last_day(world, association, person)
    if answer["owes a renewal"] and "The office could not confirm their" in world.page(association, f"/people/{person}"):
        yield f"owes {where} the registry after a no"
    if answer["owes a renewal"] and answer["check returned"]:
        yield "owes after a returned check"
    if answer["lapsed"] and not answer["owes a renewal"]:
        yield "has lapsed, and cannot renew"
    if answer["credit"]:
        yield "has a credit"


def differences(world, association, only=None):
    for person, said in readings(world, association, only).items():
        is_owed = said["being on owing.csv"]["owes a renewal"] or "Reinstatement was requested" in world.page(association, f"/people/{person}")
        values = collections.defaultdict(lambda: collections.defaultdict(list))
        for place, facts in said.items():
            for fact in (fact for fact in facts if is_owed or not OF_WHAT_IS_OWED.fullmatch(fact)):
                values[fact][facts[fact]].append(place)
            world.used[f"an amount in {place}"] += is_owed and "fee short" in facts
            world.used["a line of Today"] += place.startswith("Today") and bool(facts)
        yield from (f'{person} at {association}, "{fact}": {dict(told)}' for fact, told in values.items() if len(told) > 1)
        if "their own page" in said:
            answer = {fact: next(iter(told)) for fact, told in values.items()}
            world.used.update(f"someone who {state}" for state in hard_states(world, association, person, answer))


# ---- paid ----

def own_reading(world, person):
    world.settle()
    return places.of_own_page(page) if (page := own_page(world, home_of(person), person)) else {}


def dues_of(world, person):
    return {row["Renewed through"] for row in world.rows(home_of(person), "/lists/owing?format=csv") if row["Person ID"] == person}


def asked_again(world):
    """Until the renewal that they paid for gives way to the next."""
    for person, (amount, dues) in world.paid.items():
        if (asked := own_reading(world, person).get("to pay")) and dues_of(world, person) in (dues, set()):
            yield f"{person} paid {amount} cents as their page asked, and is asked for {asked} again"


def step_pays(world, act):
    """The coordinator enters a check of today for what the person's own page asks.  All of it must count."""
    home, person, before = home_of(act.person), act.person, own_reading(world, act.person)
    if not (amount := before.get("to pay")):
        return
    is_past = is_past_last_day(world, home, person)
    world.paid[person] = amount, dues_of(world, person)
    form = world.staff("coordinator", home).get(f"/staff/{home}/people/{person}/payment")
    sees(form.submit("Save", amount=f"{amount / 100:.2f}", on=world.on), "The payment is saved")
    world.touched.add(person)
    assert not (faults := list(asked_again(world))), f"paid: {faults[0]}"
    credit = own_reading(world, person)["credit"]
    assert credit <= before["credit"], f"paid: {person} paid {amount} cents as their page asked, and has a credit of {credit}"
    if before.get("lacks form"):  # If that comes late, it brings a late fee.
        del world.paid[person]
    world.used["a payment as the page asked"] += 1
    world.used["a payment as the page asked, during a wait past the last late day"] += bool(before.get("deadline waits") and is_past)


# ---- back ----

def back_too_soon(world, excused=()):
    """`world.lapsed` has the due date that each lapsed endorsement missed.  A complete renewal, or a return, brings a later one."""
    before, world.lapsed = world.lapsed, {}
    for association in ASSOCIATIONS:
        for row in world.rows(association, "/lists/lapsed?format=csv"):
            if "" < row["Renewed through"] < world.on:
                world.lapsed[association, row["Person ID"], row["Endorsement"]] = row["Renewed through"]
    world.acted_while_lapsed &= {(association, person) for association, person, _ in world.lapsed}
    for (association, person, label), due in before.items():
        if (association, person, label) not in world.lapsed and person not in excused:
            rows = [row for row in world.rows(association, "/lists/endorsed?format=csv") if (row["Person ID"], row["Endorsement"]) == (person, label)]
            yield from (f"{person} had lapsed, and is endorsed again without having renewed: {row}" for row in rows if row["Renewed through"] <= due)
            world.used["a lapse that a renewal ended"] += bool(rows)
