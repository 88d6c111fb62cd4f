"""How each role does an act of the plan.  The rules may refuse any of them: most come at a random moment."""
import collections
import dataclasses
import json
import re
import urllib.parse

from owners import MESSAGES
from portals import cloud_event
from system import PATIENCE, wait_until
from uploads import pdf
from workspace import as_multipart

from .plan import ASSOCIATIONS, home_of, other_than, word_of
from .world import NETWORK

Result = collections.namedtuple("Result", "is_done text reason", defaults=[""])
Receipt = collections.namedtuple("Receipt", "association on event")
READERS = [f"reader{number}" for number in range(1, 4)]


def association_of(act):
    if act.what == "TRANSFERRED":
        return NETWORK
    return other_than(home_of(act.person)) if act.who.startswith("other-") else home_of(act.person)


def resolved(world, act):
    """With the IDs and links that the product has chosen."""
    def value(found):
        name, home = found[1], home_of(act.person)
        if name in ("rate", "renew"):
            return world.link(f"/{name}/", word_of(act.person))
        if name == "exam":
            return world.portals[home].get(f"/v1/applications/A-{act.person}").json.get("exam", {}).get("examId", "none")
        if name == "import":
            return world.ids.get(f"I-{act.person}", "none")
        return world.staff(name, home).account

    text = re.sub(r"\$(\w+)", value, json.dumps([act.places, act.fields]))
    places, fields = json.loads(re.sub(r"A-[MV]\d+", lambda name: world.ids.get(name[0], name[0]), text))
    return dataclasses.replace(act, places=places, fields=fields)


# ---- portals ----

def event_of(world, name, subject, data):
    message = MESSAGES[name]
    return cloud_event(f"e{len(world.receipts)}", "", f"{message.kind}/{subject}") | {"type": message.type, "data": data}


def post(world, association, event):
    answer = wait_until("a receipt", lambda: (got := world.portals[association].post(event, timeout=PATIENCE)).status not in (429, 503) and got)
    assert answer.status < 500, answer
    receipt = Receipt(association, world.on, event)
    if receipt in world.receipts[-1:]:
        assert answer.json.get("status") == "duplicate", f"doubled: an acknowledged event is taken as new: {answer}"
    elif answer.status < 300:
        world.receipts.append(receipt)
    return answer


def publish(world, association, event):
    state = post(world, association, event).json
    if state.get("result") == "pending":
        path = f"/v1/events/{event['id']}?subject={event['subject']}"
        state = wait_until("the event's result", lambda: (now := world.portals[association].get(path).json).get("result", "pending") != "pending"
                           and now, pause=0.003)
    return Result(state.get("result") == "applied", state.get("text") or state.get("detail", ""), state.get("reason"))


def tell(world, home, name, subject, /, **data):
    world.used[name] += publish(world, home, event_of(world, name, subject, data)).is_done


def introduce(world, home, person, name, email):
    tell(world, home, "PERSON_NAME_CHANGED", person, displayName=name)
    tell(world, home, "PERSON_ADDRESS_CHANGED", person, email=email.lower())


# ---- browsers ----

def drawn(page, button, choice=0):
    """What that button would send, or else the last one, with a pick for each open choice."""
    buttons = [each.text for each in page.all("button") if button in each.text and each.text != "Sign out"]
    fields = page.fields(button or buttons[-1]) if buttons else {}
    choices, kinds = collections.defaultdict(list), ["radio"] + ["checkbox"] * page.path.startswith("/renew/")
    for control in page.all("input"):
        if control.attributes.get("type") in kinds and fields.get(control.attributes["name"]) == []:
            choices[control.attributes["name"]].append(control.attributes["value"])
    return fields | {name: values[choice] for name, values in choices.items()}


def applicant(world, person):
    home, visitor = f"/my/{home_of(person)}", world.members.setdefault(person, world.browser())
    if "Sign out" not in visitor.get(home).text:
        visitor.send(home + "/sign-in", {"email": f"pat@{word_of(person).lower()}.example"})
        visitor.send(home + "/enter", drawn(visitor.get(f"{home}/enter?key={world.link('/enter?key=', word_of(person))}"), ""))
    return visitor


def words_of(page):
    return " ".join([str(page.status), *re.sub("<.*?>", " ", re.split("<main.*?>", page.html)[-1]).split()[:60]])


def token(page):
    return page.fields("Sign out") if "Sign out" in page.text else {}


def form_sender(world, act):
    home, path, headers = association_of(act), act.what.split()[2].format(*act.places), {}
    if act.what.startswith("staff"):
        visitor, path = world.staff(act.who.removeprefix("other-"), home), f"/staff/{home}{path[2:]}"
        fields = token(visitor.get("/staff/account"))
    elif act.who == "applicant":
        visitor = applicant(world, act.person)
        fields = token(visitor.get(f"/my/{home}"))
    else:
        visitor, fields = world.browser(), {}
    if act.who == "portal":
        headers, path = world.portals[home].headers(), path + f"?association={home}" * ("association" in act.fields)
    for button in (flag[1:-1] for flag in act.flags if flag[0] == "["):
        fields |= drawn(visitor.send(path + "/begin", {}) if path.startswith("/rate/") else visitor.get(path), button)
    fields |= act.fields
    if "pdf" in fields:
        fields["file"] = fields["pdf"] + ".pdf", pdf(fields.pop("pdf"))
    elif "csv" in fields:
        fields["file"] = "list.csv", fields.pop("csv").replace(";", "\n").encode()
    body, headers["Content-Type"] = as_multipart(fields) if isinstance(fields.get("file"), tuple) else (
        urllib.parse.urlencode(fields, doseq=True), "application/x-www-form-urlencoded")

    def send():
        page = wait_until(f"an answer of {path}", lambda: (got := visitor.request("POST", path, body, headers, follow=False)).status != 503 and got)
        assert page.status < 500, page
        if "/progress/" in page.headers.get("Location", ""):
            wait_until("the end of a bulk act", lambda: "Finished" in visitor.get(page.headers["Location"]).text)
        if act.what.endswith("/import"):
            shown = visitor.get(page.headers["Location"]) if page.status == 303 else page
            found = re.search(r'/import/([^/"]+)/undo', shown.html)
            if found:
                world.ids[f"I-{act.person}"] = found[1]
            return Result(bool(found), words_of(shown))
        is_done = page.status == 303 or (page.status == 200 and (act.who == "portal" or "1 of 1 went" in page.text))
        return Result(is_done, words_of(page))
    return send


def message_sender(world, act):
    def send():
        reply = world.owners.send(world.staff(act.who, association_of(act)), act.what, f"intake/application/{act.places[0]}", act.fields, True)
        return Result(reply.word in ("ok", "applied"), reply.word)
    return send


def notice_sender(world, act):
    def send():
        reply = world.owners.give_notice(association_of(act), act.places[0], **act.fields)
        return Result(reply.word == "ok", reply.text)
    return send


# ---- steps ----

def open_offices(world):
    for home in ASSOCIATIONS:
        for role in "coordinator", "reviewer", "advisor", "registrar", "chief-reader", "committee":
            world.staff(role, home)
        world.staff("coordinator", home).post(f"/staff/{home}/more/own-pages", pages="on")
        word = word_of(home[0] + "0")
        for helper in "rater1", "rater2", "rater3", "reviewer1":
            introduce(world, home, f"{home}-{helper}", f"{helper.title()} {word}", f"{helper}@{word}.example")
        tell(world, home, "REVIEWER_ENROLLED", f"{home}-reviewer1", association=home, category="MHM_C", ageLine="IMH")
        for reader in READERS:
            introduce(world, home, f"{home}-{reader}", f"{reader.title()} Mockup", f"desk@{reader}-{home}.example")
            tell(world, home, "PERSON_PROFILE_CHANGED", f"{home}-{reader}", employers=[f"Visitors {home}{reader}"])
            tell(world, home, "EXAM_READER_ENROLLED", f"{home}-{reader}", qualifications=[{"category": "MHM_P", "untilOn": "2199-12-31"}],
                 languages=["en"], capacity=20, windowDays=30, active=True)


def step_person(world, act):
    home, word = home_of(act.person), word_of(act.person)
    world.people.append(act.person)
    introduce(world, home, act.person, f"Pat {word}", f"pat@{word}.example")
    tell(world, home, "PERSON_PROFILE_CHANGED", act.person, employers=[f"{word} Center"])
    tell(world, home, "MEMBERSHIP_VERIFIED", act.person, association=home, untilOn=f"{int(act.on[:4]) + 1}-12-31")


def step_clock(world, act):
    world.move_clock(by=act.places[0])


def step_start(world, act):
    visitor, home = applicant(world, act.person), home_of(act.person)
    page = visitor.send(f"/my/{home}/start", token(visitor.get(f"/my/{home}")) | {
        "name": f"Pat {word_of(act.person)}", "category": "FA-IMH", "region": home[:2].upper()})
    if "/applications/" in page.path:
        world.ids[act.places[0]] = page.path.split("/")[-1]


def step_complete(world, act):
    """The coordinator waives what is missing, except the requirements that follow the application's ID."""
    home = home_of(act.person)
    offered = re.findall(r'(?:<option|name="requirement") value="([a-z-]+)"', world.page(home, f"/applications/{act.places[0]}/do/waive"))
    for code in sorted(set(world.portals[home].get(f"/v1/applications/{act.places[0]}").json.get("missing", offered)) - set(act.places)):
        world.owners.send(world.staff("coordinator", home), "APPLICATION_EXCEPTION_GRANTED", f"intake/application/{act.places[0]}",
                          {"exceptionId": code, "requirement": code, "reason": "Waived", "decidedBy": "board"}, True)


def welcome_newcomers(world, association):
    """A portal has someone who moved to its association only once it names them, as with a membership."""
    arrived = {row["Person ID"] for row in world.rows(association, "/lists/endorsed?format=csv")} & world.moved
    for person in sorted(arrived - {row["id"] for row in world.listed(association, "people")}):
        if home_of(person) != association:
            event = event_of(world, "MEMBERSHIP_VERIFIED", person, {"association": association, "untilOn": f"{world.on[:4]}-12-31"})
            result = publish(world, association, event)
            world.letters_before[person] = len(world.mail)
            world.used["a portal's newcomer"] += result.is_done
            if result.reason == "different-person":
                world.namesakes[association].add(person)
