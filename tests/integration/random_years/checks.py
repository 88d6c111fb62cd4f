"""What must hold whatever happened.  No check knows the rules: each compares what the product says in one place with what
it says in another.  A failure begins with the name of its check."""
import base64
import collections
import gzip
import json
import re
import urllib.parse

from portals import fetch
from system import PATIENCE

from . import office, owed, waits, words, workbook
from .acts import welcome_newcomers
from .plan import ASSOCIATIONS, home_of, owner_of, people_in

SAYS_LISTED = {"application-endorsed", "renewal-accepted", "renewal-opened", "renewal-reminder", "renewal-overdue",
               "standing-reinstated", "standing-restored"}
SAYS_UNLISTED = {"standing-lapsed", "standing-ended", "standing-inactive", "standing-emeritus", "renewal-late", "renewal-late-waiting",
                 "sanction-lifted", "sanction-in-force", "sanction-recorded", "sanction-withdrawn", "reinstatement-withdrawn"}
# These take back an earlier letter, and leave open whether the person is listed on other grounds.
TAKES_BACK = {"application-corrected", "exam-corrected"}


def hold(name, faults_of, world, *arguments):
    try:
        faults = list(faults_of(world, *arguments))
    except AssertionError as error:
        faults = [str(error)]
    assert not faults, "\n".join(f"{name}: {fault}" for fault in faults)


# ---- a record before and after ----

def flat(value, path=""):
    if not isinstance(value, (dict, list)):
        return {path: value}
    members = value.items() if isinstance(value, dict) else enumerate(value)
    return {key: leaf for name, member in members for key, leaf in flat(member, f"{path}/{name}").items()}


def record(world, person):
    """All that their portal can read of them.  Of an application from their own pages, which it cannot read, the entries."""
    world.settle()
    paths = {"person": f"people/{person}", "hours": f"people/{person}/hours", "application": f"applications/A-{person}"}
    read = {name: world.portals[home_of(person)].get(f"/v1/{path}").json for name, path in paths.items()}
    if own := world.ids.get(f"A-{person}"):
        read["entries"] = sorted(set(re.findall(r"/do/edit-\w+\?item=([\w-]+)", world.page(home_of(person), f"/applications/{own}"))))
    return flat(read)


def same(what, before, after):
    changes = [f"{key}: {before.get(key)} -> {after.get(key)}" for key in sorted(before | after) if before.get(key) != after.get(key)]
    assert not changes, f"{what} changed " + "; ".join(changes[:12])


def without_requirement(values, name):
    """The other requirements stand under their names, because their places shift."""
    kept = {}
    for key, value in values.items():
        if row := re.match(r"/application/(requirements|missing)/\d+", key):
            named = values.get(row[0] + "/requirement", value)
            if named != name:
                kept[key.replace(row[0], f"/application/{row[1]}/{named}")] = value
        elif key != "/application/complete":
            kept[key] = value
    return kept


def restored(world, what, before, after, answer):
    """After a mistake, the rules leave a person at least 30 days, and a reopened application asks its raters anew."""
    if before.get("/application/state") == "expired" and "The earlier deadline has passed" in answer:
        return  # More time can be taken back only while that deadline is ahead.  The way back is then a withdrawal.
    if what.endswith("/resume") and after.get("/application/exam/status") == "canceled":
        return  # An absence from both parts ends the sitting.  The way back is to schedule it again.
    fair = world.days_ago(-30)
    lengthened = {key for key, value in after.items() if value == fair and (before.get(key) or "") < fair}
    # For someone who becomes active in the season, as by a transfer back, the renewal opens the next morning, and `waits` sees
    # that it does.  An Undo whose letter tells of the renewal opens it at once.
    state, opens_on = "/person/renewals/0/state", before.get("/person/renewals/0/categories/0/opensOn") or "never"
    if {before.get(state), after.get(state)} == {"current", "open"} and opens_on <= world.on:
        before = before | {state: after[state]}

    def kept(values):
        return {key: value for key, value in values.items() if key not in lengthened and not re.search("/waiting/since|/text$|/application/(raters|notCounted)/", key)}
    if what.endswith("/reopen"):
        # Closing an application drops a submission that was refused as incomplete, and the unanswered notices.
        before = {key: value for key, value in before.items() if not key.startswith("/application/submission/")}
        notices = {row[0] for key in before if (row := re.match(r"/application/notices/\d+/", key))}
        if not all(before.get(notice + "answered") for notice in notices):
            before, after = ({key: value for key, value in values.items() if "/notices/" not in key} for values in (before, after))
        if "one-at-a-time" in after.values():  # It now comes after their other open applications.
            before, after = (without_requirement(values, "one-at-a-time") for values in (before, after))
    same(f"undo: an act with its Undo ({answer})", kept(before), kept(after))


# ---- letters ----

def untrue_letters(world, letters):
    """Several may come while the clock moves, and only the last is of today."""
    last = {owner_of(letter): letter for letter in letters if letter.template in SAYS_LISTED | SAYS_UNLISTED | TAKES_BACK}
    last = {person: letter for person, letter in last.items() if letter.template not in TAKES_BACK}
    entries = [entry for association in ASSOCIATIONS for entry in world.registry(association)] if last else []
    for person, letter in last.items():
        about = letter.text.partition("You are still endorsed")[0]
        names = {person} | people_in(about)  # After a join, the name and the address may be of different records.
        listed = [entry for entry in entries if names & people_in(entry["name"]) and entry["label"] in about]
        # A reminder also goes to those who can renew late, and then does not warn of a lapse.
        says_active = letter.template in SAYS_LISTED and (letter.template != "renewal-reminder" or "your endorsement lapses" in letter.text)
        says_listed = says_active and "in none of our public lists" not in letter.text
        if bool(listed) != says_listed and record(world, person).get("/person/state") == "known":
            yield f"the registry has {listed or 'no entry'} for {letter}"
        elif says_active and not says_listed and record(world, person).get("/person/state") == "known":
            endorsed = [row for association in ASSOCIATIONS for row in world.rows(association, "/lists/endorsed?format=csv")]
            if not any(names & people_in(row["Name"]) and row["Endorsement"] in about for row in endorsed):
                yield f"the workspace has no endorsement for {letter}"


def dead_links(world, letters):
    """A newer letter may end the links of an older one, and so does an erasure.  Only links to this installation are opened."""
    for letter in {letter.to: letter for letter in letters}.values():
        for link in re.findall(r"https?://\S+[^\s.,)]", letter.text):
            url = urllib.parse.urlsplit(link)
            if url.hostname not in ("127.0.0.1", "localhost") or url.port not in range(world.system.port, world.system.port + 4):
                yield f"{link} leads away, in {letter}"
            elif letter.on == world.on and "/enter" not in link and (answer := fetch(link, timeout=PATIENCE)).status != 200:
                if not owner_of(letter) or record(world, owner_of(letter)).get("/person/state") != "erased":
                    yield f"{link} answers {answer.status}, in {letter}"


def new_letters(world):
    world.settle()
    letters, world.mail_checked = world.mail[world.mail_checked:], len(world.mail)
    hold("letters", untrue_letters, world, letters)
    hold("links", dead_links, world, letters)
    hold("words", words.misdirected_letters, world, letters)


# ---- all places agree ----

def unlisted(world, association):
    """They stay endorsed, and keep their credentials, but are in no public list."""
    return world.rows(association, "/lists/unlisted?format=csv")


def disagreements(world, association):
    entries, rows = world.registry(association), world.rows(association, "/lists/endorsed?format=csv")
    public = sorted((entry["name"], entry["label"]) for entry in entries)
    hidden = {row["Person ID"] for row in unlisted(world, association)}
    if public != (inside := sorted((row["Name"], row["Endorsement"]) for row in rows if row["Person ID"] not in hidden)):
        yield f"the registry has {public}, the workspace {inside}"
    read = sorted(person["id"] for person in world.listed(association, "people") for standing in person["standings"]
                  if standing["status"] == "STANDING_ACTIVE" and standing["association"] == association)
    if read != (inside := sorted(row["Person ID"] for row in rows if row["Person ID"] not in world.namesakes[association])):
        yield f"the portal reads {read}, the workspace has {inside}"
    due = {(row["Name"], row["Endorsement"]): (row["Renewed through"], row["Last day to renew"]) for row in rows}
    for entry in entries:
        days = due.get((entry["name"], entry["label"]), ("", ""))
        if "renewalDue" in entry and not days[0] <= entry["renewalDue"] <= max(days):  # Extra time may end within the grace period.
            yield f"the registry has {entry}, the workspace {days}"
    shown_waits = {row["File"]: row["Waits for"] for row in world.rows(association, "/applications?format=csv&stage=any")}
    for case in world.listed(association, "applications"):
        awaited, shown = case.get("waiting", {}).get("for"), shown_waits.get(case["id"], "")
        if awaited and (not shown or ("sanction" in shown and awaited != "sanction")):
            yield f"the portal reads {case}, the workspace {shown!r}"
    totals = re.search(r"All endorsements</th>(.*?)</tr>", world.page(association, f"/figures?year={world.on[:4]}"), re.DOTALL)
    figures = [int(count) for count in re.findall(r'data-label="[^"]+">(?:<a[^>]*>)?(\d+)', totals[1])] if totals else [0] * 7
    if not sum(figures[:4]) - sum(figures[4:6]) == figures[6] == len(rows):
        yield f"the figures of {association} are {figures}, and the workspace lists {len(rows)}"


def claims_of(world, url):
    answer = fetch(world.system.http + urllib.parse.urlsplit(url).path, timeout=PATIENCE)
    assert answer.status == 200, f"{url}: {answer}"
    return json.loads(base64.urlsafe_b64decode(answer.body.split(b".")[1] + b"=="))


def holders_copies(world, association):
    """As the coordinator downloads them, each with its entry of the registry."""
    entries = {(entry["name"], entry["label"]): entry for entry in world.registry(association)}
    for row in world.rows(association, "/lists/endorsed?format=csv"):
        if entry := entries.get((row["Name"], row["Endorsement"])):
            token = world.download(association, f"/people/{row['Person ID']}/credential?held={entry['category']}-{entry['ageLine']}", "coordinator")
            yield entry, json.loads(base64.urlsafe_b64decode(token.split(b".")[1] + b"=="))


def wrong_credentials(world):
    """Each holder has a good credential, which replaces last month's in a wallet.  That of an entry that is gone is revoked."""
    entries = {entry["credential"]: entry for association in ASSOCIATIONS for entry in world.registry(association)}
    for entry, claims in (pair for association in ASSOCIATIONS for pair in holders_copies(world, association)):
        url = urllib.parse.urlsplit(claims["id"]).path
        held, world.credentials[url] = world.credentials.get(url, claims), claims
        if claims["validUntil"] != held["validUntil"] and claims["validFrom"] <= held["validFrom"]:
            yield f"a wallet keeps {held} instead of {claims}"
        if claims["validUntil"][:10] <= world.on or entry["name"] not in str(claims) or entry["label"] not in str(claims):
            yield f"the credential of {entry} is valid until {claims['validUntil']}, for {claims['credentialSubject']}"
    hidden = people_in(str([unlisted(world, association) for association in ASSOCIATIONS]))
    for url, claims in list(world.credentials.items()):
        if people_in(str(claims)) & hidden:
            continue
        status = claims["credentialStatus"]
        packed = claims_of(world, status["statusListCredential"])["credentialSubject"]["encodedList"]
        byte, bit = divmod(int(status["statusListIndex"]), 8)
        is_revoked = bool(gzip.decompress(base64.urlsafe_b64decode(packed[1:] + "=="))[byte] & 128 >> bit)
        if is_revoked == (url in entries):
            yield f"the credential of {people_in(str(claims))} is {'revoked' if is_revoked else 'not revoked'}"
        elif is_revoked:
            del world.credentials[url]


# ---- nothing is lost or doubled ----

def lost_or_doubled(world, association):
    portal = world.portals[association]
    listed = collections.Counter(event["id"] for event in world.listed(association, "events"))
    recent = [event for sender, on, event in world.receipts if sender == association and on > world.days_ago(30)]
    yield from (f"{event} is listed {listed[event['id']]} times" for event in recent if listed[event["id"]] != 1)
    for subject, kind, entry in world.entries:
        if home_of(subject.removeprefix("A-")) == association:
            case = portal.get(f"/v1/{'people' if kind == 'activityId' else 'applications'}/{subject}")
            read = portal.get(f"/v1/people/{subject}/hours") if kind == "activityId" else case
            count = [row.get(kind) for row in read.json.get("hours", read.json.get("entries", []))].count(entry)
            if count != 1 and case.json.get("state") not in ("erased", "joined") and "removedOn" not in case.json:
                yield f"{subject} has the entry {entry} {count} times"


def stuck_or_resent(world):
    if "courier" not in world.killed:  # SMTP cannot tell whether a letter arrived just before a crash.
        yield from (f"the letter {name} came {count} times" for name, count in collections.Counter(
            letter.id for letter in world.mail).items() if count > 1)
    yield from (f"status says: {row}" for name, row in world.system.conditions().items() if re.search("dead|damage", name))


# ---- who comes off the registry, and back ----

def lapses_and_returns(world, act=None):
    """After the clock has moved, or after an act that concerns someone who has lapsed."""
    people = owed.concerned(world, act) if act else ()
    if act and not any(person in people for _, person, _ in world.lapsed):
        return
    world.settle()
    before = world.lapsed
    hold("back", owed.back_too_soon, world, people if act and owed.MAY_BRING_BACK.search(act.what) else ())
    for association in {association for association, _, _ in world.lapsed.keys() - before.keys()}:
        hold("office", office.lapses, world, association)


def step_compare(world, act):
    """What all places say of one person, in a state that may not last until the month's end."""
    world.move_clock(by="31m")
    new_letters(world)
    world.answers = {}
    hold("owed", owed.differences, world, home_of(act.person), act.person)
    world.answers = None


# ---- a month's end ----

def step_month_ends(world, _):
    world.move_clock(by="31m")  # Some letters wait for more facts, or for an Undo.
    for association in ASSOCIATIONS if world.moved else ():
        welcome_newcomers(world, association)
    new_letters(world)
    world.answers = {}
    for association in ASSOCIATIONS:
        erased = {person["id"] for person in world.listed(association, "people") if person["state"] == "erased"}
        world.touched |= erased - world.erased[association]
        world.erased[association] |= erased
    for association in ASSOCIATIONS:
        world.staff("coordinator", association).get("/staff/account")  # The browser still holds the last form's message.
        hold("agreement", disagreements, world, association)
        hold("workbook", workbook.differences, world, association)
        hold("waits", waits.untold, world, association)
        hold("office", office.lapses, world, association)
        hold("owed", owed.differences, world, association)
        hold("once", lost_or_doubled, world, association)
        hold("words", words.on_pages, world, association)
    hold("paid", owed.asked_again, world)
    hold("words", words.stored, world)
    hold("credentials", wrong_credentials, world)
    hold("once", stuck_or_resent, world)
    world.answers = None
    for notes in world.touched, world.desk_pages, world.entries:
        notes.clear()
