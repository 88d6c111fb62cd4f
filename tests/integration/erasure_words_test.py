#!/usr/bin/python3
"""A made-up word goes into every text field that fields.def does not call impersonal.  After the erasure none is left in
a page, a download, a command, a webhook, or a readable byte of the state folder, and no key opens one.  Before it, each
is found in one of those ways, so the search can see.  One association erases first, and takes only its own words.
See proto/SPEC.md, "Personal data"."""
import base64
import contextlib
import hashlib
import hmac
import http.server
import io
import json
import pathlib
import quopri
import re
import shutil
import subprocess
import tempfile
import threading
import types

import openpyxl
from bad_morning import damage
from desk_house import Reader, sheet
from exam_installation import ASSOCIATION, PLAIN, PORTAL, ExamInstallation
from owners import Owners
from portals import HttpPortal, fetch
from story import application
from system import ROOT, wait_until
from uploads import pdf, stored
from vault import unseal
from workspace import Member, Workspace

import cast
import mailbox_reader
import rater

PROTO = pathlib.Path(ROOT, "proto", "endorse", "v1")
ROWS = [[cell.strip() for cell in row.split(",")] for row in re.findall(r"^WF_\w*FIELD\((.*?)\)", (PROTO / "fields.def").read_text(), re.M)]
PERSONAL = {f"{row[0]}.{row[1]}" for row in ROWS if len(row) == 8 and row[-1] != "IMPERSONAL"}
EVENTS = re.findall(r'"org\.endorse\.(\S+)\.v1",\s+\w+, (\w+),\s+WF_FROM_PORTAL, WF_INTAKE, "(\w+)"', (PROTO / "messages.def").read_text())
# The first is of a retired type.  The others need a finished paper, so
# exam_feedback_test.py does.  The last is always a fixed text of the workspace.
NOT_SENT = {"dead_act.reason", "feedback_edited.text", "feedback_edited.sealed_text", "refunds_withdrawn.reason"}
NOT_SENT.add("portal_set.contact")  # It is about no one on record, so webhook_contact_test.py searches for it.
# Besides names, email addresses, and the details of entries.  The one "why" of a file that it has is a note, and not the reason for a decision.
IN_WORKBOOK = ["activity_added.presenter", "activity_added.provider_name", "activity_added.title",
               "fee_paid.reference payment_returned.check_key", "file_act.why",
               "person_contact_changed.phone", "person_contact_changed.postal", "person_noted.note", "person_profile_changed.addresses"]
OTHER = "VAIMH"  # she can have only one open application at each
BASE = f"/staff/{ASSOCIATION}"
SECRETS = """
local found = {}
for _, name in ipairs(redis.call('KEYS', '{intake:*}:s:*')) do
  found[#found + 1] = {name, (redis.call('GET', name):gsub('.', function(c) return string.format('%02x', c:byte()) end))}
end
return cjson.encode(found)
"""
words = {}  # the fields of each
shared = set()  # those that do not say at which association they were written


def word(*fields):
    """Letters alone, so that nothing escapes or redacts it."""
    assert set(fields) <= PERSONAL, f"fields.def does not call {fields} personal"
    made = "Qz" + "".join(chr(ord("a") + int(digit)) for digit in f"{len(words):03}") + "vex"
    words[made.lower()] = " ".join(fields)
    return made


@contextlib.contextmanager
def noting(group):
    """Adds the words that are made meanwhile."""
    before = set(words)
    yield
    group |= set(words) - before


def camel(name):
    return re.sub(r"_(\w)", lambda letter: letter[1].upper(), name)


def visitor(system):
    return Member(types.SimpleNamespace(port=system.port))


def good(page):
    assert page.status == 200, page
    return page


def link_to(system, address, kind):
    return wait_until(f"a link for {address}", lambda: next(
        (letter.find(kind) for letter in mailbox_reader.letters(system.state) if letter.to == address and letter.find(kind)), None))


# ---- putting the words in ----

def every_event_with_a_reason(case, person):
    """Filled from its rows.  Most are refused, and a refused event is kept too."""
    samples = {"ID": "none", "CODE": case.association, "DATE": cast.day(0), "NUMBER": 1, "category": "MHS", "age_line": "IMH",
               "change": "CHANGE_LEAVE", "level": "EDUCATION_CDA", "SLUG": "none", "other_person_id": person,
               "CHOICE": 1, "CURRENCY": "USD"}
    for kind, message, subject in EVENTS:
        rows = [row for row in ROWS if row[0] == message]
        samples["topic"] = "NOTICE_FEES" if message == "notice_given" else "TRAINING_IMH"
        if any(row[-1] == "SEALED" for row in rows):
            data = {camel(field): word(f"{message}.{field}") if rest == ["SEALED"] else samples.get(field) or samples[rule]
                    for _, field, rule, _, _, _, presence, *rest in rows
                    if rest == ["SEALED"] or presence == "REQUIRED" or (presence == "ON_PERSON" and subject == "person")}
            if subject == "person" and "association" not in data:
                shared.update(found_in([json.dumps(data)]))
            yield case.event(kind, data, f"person/{person}" if subject == "person" else None)


def entries_with_details(case):
    for event in case.evidence():
        message = re.fullmatch(r"org\.endorse\.application\.(\w+)\.added\.v1", event["type"])
        if message and event["data"]["entryId"].endswith("-1"):
            event["data"]["replaces"] = True
            event["data"] |= {camel(field): word(f"{name}.{field}") + "@home.example" * (rule == "EMAIL")
                              for name, field, rule, *rest in ROWS if name == f"{message[1]}_added" and rest[-1] == "OWN_SEAL"}
            yield event


def tell_of_her(system, case):
    def event(kind, **data):
        return case.event(kind, data, f"person/{case.person}")

    case.email = word("person_address_changed.email").lower() + "@home.example"
    system.publish(event("person.name.changed", displayName="Ysolde " + word(
                       "person_name_changed.display_name", "letter_preview.name", "letter_preview.about_name")),
                   event("person.address.changed", email=case.email),
                   event("person.profile.changed", **{camel(field): [word(f"{message}.{field}")] for message, field, *rest in ROWS
                                                      if message == "person_profile_changed" and rest[-1] == "OWN_SEAL"}))


def rate(link):
    page = good(visitor_of(link).send(link + "/begin", {}))
    form = max(rater.read(page.html).forms, key=lambda form: len(form["choices"]))
    fields = {name: "recommend" if "recommend" in values else values[-2] for name, values in form["choices"].items()}
    fields |= {form["texts"][0]: word("rating_answer.remark"), "remarks": word("rating_form.remarks")}
    good(visitor_of(link).send(link, form["hidden"] | fields | {"do": "submit"}))


def visitor_of(link):
    return Member(types.SimpleNamespace(port=int(link.split(":")[2].split("/")[0])))


def add_document(robin, url):
    name = word("document_act.name")
    good(robin.post(url + "/documents", file=(name + ".pdf", pdf(name)), kind="DOCUMENT_OTHER"))


def return_a_check(system, robin, association, owner, event, field):
    system.publish(event)
    system.wait_quiet()
    good(robin.get(f"/staff/{association}/payments/returned?of={owner}&entry=bad&paid={cast.day(2)}").submit("Save", writer=word(field)))


def bad_check(kind):
    return {"paymentId": "bad", "kind": kind, "amountMinor": "100", "currency": "USD", "paidOn": cast.day(2)}


def work_on_a_file(system, robin, case):
    """It ends before the erasure, so it is no longer linked to her."""
    opening = [line for line in case.opening() if line["subject"] != f"person/{case.person}"]
    opening.append(case.event("membership.verified", {"association": case.association, "untilOn": "2199-12-31"}, f"person/{case.person}"))
    opening.append(case.event("person.residence.changed", {"region": case.region, "country": "US"}, f"person/{case.person}"))
    held = case.event("application.exception.granted", {"exceptionId": "early", "requirement": "registration-fee", "decidedBy": "c1",
                                                        "reason": word("exception_granted.reason")})
    extra = cast.Rater(case.person + "-r9", "Rater Nine", "rater9@office.example", "RATER_COLLEAGUE", False)
    lost = cast.Rater(case.person + "-r8", "Rater Eight", "rater8@bounce.example", "RATER_COLLEAGUE", False)
    system.publish(held, *opening, *(line for one in (extra, lost) for line in (
        *case.person_events(one.id, one.name, one.email), case.event("application.rater.named", case.named(one)))))
    links = [link_to(system, one.email, "rate") for one in (*case.raters, extra)]
    wait_until("the bounce", lambda: system.doors.ctl("mails", "list")["mails"])
    system.doors.ctl("ratings", "link", case.id, "5", "--reason", word("rating_link_copy.reason"))
    case.link = links[0]
    for link in links[:3]:
        rate(link)
    good(visitor(system).send(links[3] + "/decline", {"reason": word("rating_decline.reason"), "do": "decline"}))
    system.wait_quiet()
    system.publish(case.event("application.exception.granted", {"exceptionId": "x1", "requirement": "processing-fee", "decidedBy": "c1",
                                                                "reason": word("exception_granted.reason")}),
                   *entries_with_details(case), *every_event_with_a_reason(case, case.person), *case.submission())
    system.wait_quiet()
    assert system.told("application.submission.accepted", case), system.told("event.refused", case)[-1]["data"]["text"]
    url = f"/staff/{case.association}/applications/{case.id}"
    good(robin.post(url, note=word("file_act.why")))
    add_document(robin, url)
    check = good(robin.get(url + "/decision").submit("Continue", decision="more", words=word("file_act.words"), about="training-question",
                                                     reason=word("file_act.why"), until=cast.day(-9)))
    good(check.submit("Record it"))
    return_a_check(system, robin, case.association, case.id,
                   case.event("application.fee.paid", bad_check("FEE_PROCESSING")), "file_act.check_writer")
    system.advance("31m")
    system.publish(case.event("application.withdrawn", {}))


def work_on_her_standing(system, robin, case):
    other, subject = "p-other", f"person/{case.person}"
    imported = {"association": ASSOCIATION, "category": "FS", "ageLine": "ECMH", "endorsedOn": "2020-03-01",
                "renewedUntilOn": cast.day(-20), "importId": "i1"}
    crowd = [f"p-crowd{number}" for number in range(25)]
    system.publish(*case.person_events(other, "Otto Other", "otto@home.example"), *(
        case.event("standing.imported", imported, f"person/{person}") for person in crowd), *(
        line for person in (subject, f"person/{other}") for line in (
            case.event("standing.imported", imported, person),
            case.event("standing.import.released", {"association": ASSOCIATION, "importId": "i1"}, person))))
    system.wait_quiet()
    paid = case.event("renewal.fee.paid", {**bad_check("FEE_RENEWAL"), "association": ASSOCIATION,
                                           "reference": word("fee_paid.reference", "payment_returned.check_key")}, subject)
    return_a_check(system, robin, ASSOCIATION, case.person, paid, "payment_returned.check_writer")
    system.publish(case.event("standing.exception.granted", {"exceptionId": "x2", "association": ASSOCIATION, "requirement": "renewal-fee",
                                                             "decidedBy": "c1", "reason": word("exception_granted.reason")}, subject))
    with noting(shared):
        details = {camel(field): word(f"{message}.{field}") for message, field, *rest in ROWS if message == "activity_added" and rest[-1] == "OWN_SEAL"}
    system.publish(case.event("renewal.activity.added", {"activityId": "h1", "topic": "TRAINING_IMH", "trainingHundredths": 100,
                                                         "fromOn": cast.day(3), "untilOn": cast.day(3)} | details, subject))
    for people in [case.person], [case.person, other], [*crowd, case.person]:
        form = good(robin.post(BASE + "/renewals/extend", person=people, until=cast.day(-60 - min(len(people), 3)), reason=word("deed.reason")))
        assert "more time" in form.text.lower(), form
    good(robin.post(f"{BASE}/people/{case.person}/note", note=word("person_noted.note")))
    with contextlib.closing(Owners(system)) as owners:
        claim = {"association": ASSOCIATION, "earlierName": word("history_claimed.earlier_name"), "earlierEmail": word("history_claimed.earlier_email")}
        assert owners.send_as_applicant(ASSOCIATION, case.person, "HISTORY_CLAIMED", f"intake/person/{case.person}", claim).word == "ok"
    add_document(robin, f"{BASE}/people/{case.person}")
    good(robin.post(f"{BASE}/people/{case.person}/address", phone=word("person_contact_changed.phone") + " 5",
                    postal=word("person_contact_changed.postal")))
    entry, = wait_until("her entry", lambda: [
        entry for entry in fetch(f"{system.http}/v1/registry/{ASSOCIATION}").json["entries"] if "Ysolde" in entry["name"]])
    path = f"/registry/{ASSOCIATION}/entry/" + entry["credential"][-32:]
    good(visitor(system).send(path + "/listing", {}))
    good(visitor(system).send(link_to(system, case.email, "listing"), {"do": "save", "place": word("listing.place")}))
    return path


def sit_the_exam(system, case):
    """Returns the paper's handle, and a reader with the address of their seat."""
    essay = word("essay_submitted.answers", "paper_answer.text")
    system.sit(case, answers=(PLAIN[0] + f" We {essay.lower()} it.", *PLAIN[1:]))
    system.wait_quiet()
    for row in system.doors.ctl("exam", "redact", "list"):
        system.doors.ctl("exam", "redact", "check", row["handle"], "--as", "rob")
    handle = system.sealed()
    browser = Reader(types.SimpleNamespace(port=system.port + 1))
    assert browser.sign_in("/" + system.fresh_link(system.asked(2)[0]).split("/", 3)[3]).status == 303
    code = wait_until("a seat", lambda: re.search(r"/seat/(\w+)", browser.get("/").text))[1]
    browser.open(code)
    criterion = next(iter(sheet())).removeprefix("score__")
    saved = browser.act(code, "save", **sheet(2), remarks=word("seat_sheet.remarks"),
                        feedback=word("seat_sheet.feedback"), committee_note=word("seat_sheet.committee_note"),
                        **{"passage:1": word("sheet_mark.note"), f"note:{criterion}": word("sheet_score.remark")})
    assert saved.status in (204, 303), saved.text
    reader = system.doors.ctl("exam", "workload")[0]["reader"]
    for field, command in (("non_conflict_pinned", ("pin", handle, reader)),
                           ("split_decided", ("split", handle, f"{criterion}=3", "--members", "ann,rob,cy")),
                           ("unblind_requested", ("unblind", "request", handle)),
                           ("paper_hold_ordered", ("resume", handle))):
        system.doors.run("exam", *command, "--reason", word(field + ".reason"), "--as", "ann")
    Workspace(system).add("committee", ASSOCIATION, name="Cam Member").post(
        f"{BASE}/committee/{handle}", proposal="0", reason=word("committee_voted.reason"), **{f"trait{n}": "3" for n in range(1, 5)})
    return handle, browser, f"/seat/{code}"


def import_someone(system):
    """Returns their ID.  The reason for the Undo is also about another.  A membership keeps their record, while the Undo
    itself must leave nothing of the third."""
    with tempfile.NamedTemporaryFile("w", suffix=".csv") as file:
        name, address = word("person_name_changed.display_name"), word("person_address_changed.email")
        file.write(f"Name,Email,Endorsement,Endorsed on,Renewed through\nImre {name},{address}@home.example,IFA,2020-06-15,{cast.day(-400)}\n"
                   f"Ines Stays,ines@home.example,IFA,2020-06-15,{cast.day(-400)}\n"
                   f"Waldemar Q {name},w.{address}@home.example,IFA,2020-06-15,{cast.day(-400)}\n")
        file.flush()
        done = system.doors.ctl("import", "endorsed", file.name, "--association", ASSOCIATION)
        pathlib.Path(file.name).write_text(f"Email,Member through\n{address}@home.example,{cast.day(-400)}\n")
        system.doors.ctl("import", "memberships", file.name, "--association", ASSOCIATION)
    system.doors.ctl("import", "undo", done["import"], "--reason", word("deed.reason"))
    return next(row["person"] for row in done["people"] if "Imre" in json.dumps(row))


def watch(system, entry):
    address = word("watch_asked.email").lower() + "@employer.example"
    good(visitor(system).send(entry + "/follow", {"email": address}))
    link = link_to(system, address, "watcher")
    good(visitor(system).send(link, {"do": "confirm"}))
    return link


def employ(system, robin):
    member = Workspace(system).add("auditor", ASSOCIATION, name="Stig " + word("account_act.name"),
                                   email=word("account_act.email").lower() + "@staff.example")
    good(visitor_of(Workspace(system).url).send("/staff", {"email": member.email}))
    wait_until("their letter", lambda: any(letter.to == member.email for letter in mailbox_reader.letters(system.state)))
    tie_and_untie(system, robin, member, "p-other")
    system.doors.ctl("staff", "end", member.email, "--reason", word("deed.reason"))
    return member


def tie_and_untie(system, robin, member, person):
    """These entries are filed under the account, but their reasons speak of the person too."""
    system.doors.ctl("staff", "tie", member.email, "--person", person, "--reason", word("deed.reason"))
    good(robin.get(f"{BASE}/records-of/{member.account}").submit("Save the change", untie=person, reason=(reason := word("deed.reason"))))
    return reason


def only_ask(system, robin, ops, entry):
    """Nothing may keep the words of a question."""
    good(robin.get(BASE + "/record?word=" + word("staff_question.json")))
    good(ops.get("/staff/ops/dead?find=" + word("dead_cards.find")))
    good(ops.get("/staff/ops/find?find=" + word("timeline_asked.record")))
    good(ops.get("/staff/ops/find?find=portal+" + word("timeline_asked.event")))
    good(robin.get(BASE + "/more/emails/rating-thanks/en").submit("Preview", body=word("letter_preview.text")))
    claims = base64.urlsafe_b64encode(json.dumps({"id": entry}).encode()).decode().rstrip("=")
    visitor(system).send("/check", {"file": ("badge", f"e30.{claims}.{word('badge_asked.presented')}".encode())})
    good(visitor_of(f"http://127.0.0.1:{system.port + 1}").get("/").submit("Send", email=word("accounts_asked.email") + "@home.example"))


def park(system, case, ops):
    """Her damaged file holds up three reasons.  Two are discarded, for reasons that name her too."""
    damage(system, f"application:{case.id}")
    system.publish(*(case.event("application.reopened", {"reason": word("application_reopened.reason")}) for _ in range(3)))

    def first():
        return wait_until("a dead letter", lambda: system.doors.ctl("dead", "list", may_fail=True))[0]["id"]

    system.doors.ctl("dead", "discard", first(), "--reason", word("deed.reason", "dead_mend.reason"), may_fail=True)
    good(ops.get(f"/staff/ops/dead/intake.{first()}/discard").submit("Discard it", reason=word("deed.reason")))
    first()


# ---- looking for them ----

def found_in(texts):
    whole = "\n".join(text.decode(errors="replace") if isinstance(text, bytes) else text for text in texts).lower()
    return words.keys() & re.findall("qz[a-j]+vex", whole)


def state_files(system):
    return [path for path in pathlib.Path(system.state).rglob("*") if path.is_file()]


def read_file(path):
    with contextlib.suppress(FileNotFoundError):
        return quopri.decodestring(path.read_bytes()) if path.parent.parent.name == "mail" else path.read_bytes()
    return b""


def shown(system, robin, ops, cases, entry, exam):
    """What her pages, downloads, portals, and commands get."""
    person, portal, (handle, browser, seat) = cases[0].person, HttpPortal(system, PORTAL), exam
    pages = [*(f"/staff/{association}/{path}" for association in (ASSOCIATION, OTHER) for path in (
        f"people/{person}", f"people/{person}/download/file", "record", "record.csv", "people", "applications")),
             *(f"/staff/{case.association}/applications/{case.id}{tab}" for case in cases for tab in ("", "/raters", "/exceptions", "/decision"))]
    yield from (robin.get(path).html for path in pages)
    yield from (ops.get("/staff/ops/" + path).html for path in (
        "record", "record.csv", "dead", *(f"queues/{queue}/list/{column}" for queue in ("applications", "email", "webhooks")
                                          for column in ("ready", "retry", "given-up"))))
    yield from (visitor(system).get(path).html for path in (entry, f"/registry/{ASSOCIATION}", "/sandbox/mail"))
    yield from (portal.get(path).body for path in (f"/v1/people/{person}", *(f"/v1/applications/{case.id}" for case in cases)))
    yield json.dumps(portal.outcomes())
    yield browser.get(seat).text
    standing = f"{ASSOCIATION}~{person}"
    commands = [("show", person), ("show", standing), ("decision", "explain", standing), ("outcomes", "--portal", PORTAL),
                ("exam", "show", handle), ("dead", "list"), ("dead", "list", "--discarded"), ("mails", "list"), ("staff", "list"),
                *((*command, case.id) for case in cases for command in (("show",), ("ratings", "show"), ("decision", "explain")))]
    for command in commands:
        yield subprocess.run([system.doors.endorsectl, "--state", system.state, "--json", *command], capture_output=True, check=False).stdout


def opened(system, person):
    """What someone with every secret reads of all sealed texts in the state folder, and of her profile."""
    secrets = dict(line.split() for line in pathlib.Path(system.state, "secrets", "intake.secrets").read_text().splitlines())
    master = bytes.fromhex(secrets["person-key"])
    stored = {name.partition(":s:")[2]: bytes.fromhex(value) for name, value in json.loads(system.redis("EVAL", SECRETS, "0"))}

    def key_of(owner):
        return unseal(master, f"{owner}/key", stored.get(f"person:{owner}") or stored.get(f"account:{owner}", b""))

    own = key_of(person)
    for path in state_files(system):
        for head, owner, association, file, digits in set(re.findall(rb"(sealed:([\w.-]*)/([\w-]*)/([\w-]*)/)([\w-]+)", read_file(path))):
            key = key_of(owner.decode()) if owner else master
            for name, part in ((f"texts:person/{owner.decode()}/{association.decode()}", association), (f"texts:application/{file.decode()}", file)):
                key = hmac.digest(key, stored.get(name, b""), "sha256") if key and part else key
            for end in range(len(digits), len(digits) - 3, -1):  # the next field's tag may look like a digit
                with contextlib.suppress(ValueError):
                    yield key and unseal(key, head.decode(), base64.urlsafe_b64decode(digits[:end] + b"==")) or b""
    for name in system.redis("KEYS", f"*:a:person:{person}").split():
        yield own and unseal(own, f"{person}/profile", system.redis("--raw", "HGET", name, "profile", raw=True)[:-1]) or b""
    for handle, key in exam_keys(system):
        for path in state_files(system):
            for digits in set(re.findall(rb"sealed:/([\w-]+)", read_file(path))):
                for end in range(len(digits), len(digits) - 3, -1):
                    with contextlib.suppress(ValueError):
                        yield unseal(key, handle, base64.urlsafe_b64decode(digits[:end] + b"==")) or b""


def exam_keys(system):
    for name in system.redis("KEYS", "{exam:*:text:*").split():
        yield name.rpartition(":")[2], hashlib.sha256(system.redis("--raw", "HGET", name, "key", raw=True)[:-1]).digest()


@contextlib.contextmanager
def webhook():
    bodies = []

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_POST(self):
            bodies.append(self.rfile.read(int(self.headers["Content-Length"])))
            self.send_response(204)
            self.end_headers()

        def log_message(self, *_):
            pass

    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_address[1]}/", bodies
        server.shutdown()


def fields_of(made):
    return sorted(words[one] for one in made)


def bounce(system, case, robin):
    system.publish(case.event("person.address.changed", {"email": "gone@bounce.example"}, f"person/{case.person}"))
    good(robin.post(BASE + "/renewals/extend", person=case.person, until=cast.day(-70), reason=word("deed.reason")))
    wait_until("the bounce", lambda: any(row["template"] == "renewal-extended" for row in system.doors.ctl("mails", "list")["mails"]))


def erase(system, case, association):
    system.publish(case.event("person.erasure.requested", {"requestedOn": cast.day(0), "association": association}, f"person/{case.person}"))
    system.wait_quiet()


def wait_erased(system, *entries):
    def is_listed():
        listed = pathlib.Path(system.state, "audit", "erasures")
        if listed.exists() and all(f"<{entry}" in listed.read_text() for entry in entries):
            return True
        system.advance("2m")  # An erasure that could not finish tries again a minute later.
        return False

    wait_until("the erasure", is_listed, pause=0.2)
    system.wait_quiet()
    wait_until("the kept emails to go", lambda: not pathlib.Path(system.state, "mail", ".erasing").exists())


def her_letters_leave_the_list(system):
    wait_until("the letters to leave the list", lambda: not system.doors.ctl("mails", "list")["mails"])
    wait_until("the warning to end", lambda: not {"mails-failed", "mails-misaddressed"} & set(system.conditions()))


def erased_ratings_are_repaired(system, case):
    """Although their journal can no longer be decided again."""
    record, = system.redis("KEYS", f"*:a:ratings:{case.id}").split()
    head = system.redis("HGET", record, "head", raw=True)
    system.redis("HSET", record, "head", "damaged")
    assert system.kill("reference.0")

    def damage_is_met():
        visitor(system).get(case.link)
        return system.doors.ctl("dead", "list", may_fail=True)

    wait_until("a dead letter", damage_is_met)
    system.doors.ctl("dead", "repair", "--all")
    assert system.redis("HGET", record, "head", raw=True) == head


def invite_a_reader(system):
    """Returns the chief reader's page of them, and their own details."""
    chief = Workspace(system).add("chief-reader", ASSOCIATION, name="Cleo Chief")
    name = word("reader_invited.name")
    reader = types.SimpleNamespace(key=name, address=word("reader_invited.email") + "@home.example", used=set())
    good(chief.get(BASE + "/readers/invite").submit("Send", name=name, email=reader.address, qualified="MHS"))
    desk = Member(types.SimpleNamespace(port=system.port + 1))
    good(desk.sign_in(system.fresh_link(reader)).follow("My details").submit(
        "Save", people="Ann " + word("reader_details_set.people"), workplaces=word("reader_details_set.workplaces")))
    return chief.get(BASE + "/readers").follow(name), desk.get("/details")


def check_the_workbooks(robin):
    """The workbook of everything has each detail of an entry, and no rating, reason, essay, or document."""
    books = (openpyxl.load_workbook(io.BytesIO(robin.get(f"/staff/{association}/everything").body)) for association in (ASSOCIATION, OTHER))
    found = fields_of(found_in(str(list(table.values)) for book in books for table in book))
    details = {f"{row[0]}.{row[1]}" for row in ROWS if row[0] in ("education_added", "work_added", "training_added", "rsc_added") and row[-1] == "OWN_SEAL"}
    others = [field for field in found if field not in details and not field.startswith(("person_name_", "person_address_"))]
    assert details <= set(found) and others == IN_WORKBOOK, (details - set(found), others)


def check_all(system, hook, bodies):
    examinee, file = system.cases[0], application(7500, PORTAL, association=OTHER, region="US-VA")
    file.person = examinee.person
    for association in ASSOCIATION, OTHER:
        robin = Workspace(system).add("coordinator", association, email="robin@staff.example")
    system.add_portal(PORTAL, ASSOCIATION, OTHER)
    system.doors.ctl("portals", "set", PORTAL, "--webhook", hook)
    ops = Workspace(system).add("operations")
    others, asked = set(), set()
    with noting(shared):
        tell_of_her(system, examinee)
    exam = sit_the_exam(system, examinee)
    entry = work_on_her_standing(system, robin, examinee)
    with noting(others):
        work_on_a_file(system, robin, file)
    imported, watcher, member = import_someone(system), watch(system, entry), employ(system, robin)
    untied = tie_and_untie(system, robin, Workspace(system).add("auditor", ASSOCIATION, name="Sten Stays"), examinee.person)
    assert untied in str(system.doors.ctl("people", "export", examinee.person, "--association", ASSOCIATION)), "her copy lacks it"
    invited = invite_a_reader(system)
    with noting(asked):
        only_ask(system, robin, ops, entry)
    system.wait_quiet()

    def look():
        return [*shown(system, robin, ops, (examinee, file), entry, exam), *(page.member.get(page.path).html for page in invited)]

    def tour():
        return [page.html for page in robin.tour(BASE)]

    def assert_gone(gone, pages=()):
        seen = {"shown": found_in([*look(), *pages]), "opened": found_in(opened(system, examinee.person)),
                "on disk": found_in(map(read_file, state_files(system)))}
        left = {where: fields_of(found & gone) for where, found in seen.items() if found & gone}
        assert not left, f"still there: {left}"
        return seen["shown"]

    seen, toured = look(), tour()
    assert not any("sealed:" in str(text) for text in (*seen, *toured, *bodies)), "a reader was given a sealed text"
    assert "exception_granted.reason" in fields_of(found_in(bodies)), "no webhook repeats a reason"
    check_the_workbooks(robin)
    with noting(others):
        park(system, file, ops)
    used = {field for fields in words.values() for field in fields.split()}
    assert used | NOT_SENT == PERSONAL, f"give these a word: {sorted(PERSONAL - used - NOT_SENT)}"
    mails = [path for path in state_files(system) if path.parent.parent.name == "mail"]
    in_mails = found_in(map(read_file, mails))
    assert {"file_act.words", "watch_asked.email", "account_act.name"} <= set(fields_of(in_mails))
    unseen = set(words) - asked - in_mails - found_in([*seen, *toured, *opened(system, examinee.person)])
    assert not unseen, f"the search does not see {fields_of(unseen)}"
    in_the_clear = found_in(read_file(path) for path in state_files(system) if path not in mails)
    assert not in_the_clear, f"stored unsealed: {fields_of(in_the_clear)}"

    # Her damaged file does not say where it belongs, so this erasure ends only after the repair.
    erase(system, examinee, OTHER)
    assert not system.told("person.erased")
    system.doors.ctl("dead", "repair", "--all")
    wait_erased(system, f"{examinee.person}/{OTHER}>")
    lost = found_in(seen) - others - assert_gone(others - shared)
    assert not lost, f"{ASSOCIATION} lost {fields_of(lost)}"

    good(invited[0].follow("End their").submit("End").follow("Erase").submit("Erase"))
    bounce(system, examinee, robin)
    good(visitor(system).send(watcher, {"do": "stop_all"}))
    system.doors.ctl("staff", "erase", member.email, "--reason", word("deed.reason"))
    system.doors.ctl("people", "erase", imported, "--association", ASSOCIATION, "--reason", word("deed.reason"), "--yes")
    erase(system, examinee, ASSOCIATION)
    her_letters_leave_the_list(system)
    system.advance("4d")  # A watcher's address is kept for three days after their last letter.
    wait_erased(system, f"{examinee.person}>", f"{imported}>", member.account)
    system.publish(*every_event_with_a_reason(file, file.person))
    system.wait_quiet()
    wait_until("the registry to follow", lambda: "Ysolde" not in visitor(system).get(f"/registry/{ASSOCIATION}").html)
    assert_gone(set(words), tour())
    assert not stored(system.state) and not any("folded" in system.redis("HKEYS", key) for key in system.redis("KEYS", "*:a:documents:*").split())
    assert not system.redis("KEYS", "*:s:watcher:*") and not system.redis("KEYS", f"*:s:account:{member.account}")
    assert not system.redis("KEYS", "*:s:ratings:*") and not system.redis("KEYS", f"*:s:person:{file.person}")
    assert any(letter.to == "otto@home.example" for letter in mailbox_reader.letters(system.state)), "others lost their emails"
    for case in examinee.id, file.id, f"ratings/{file.id}":
        assert system.doors.ctl("decision", "explain", case)["agrees"], case
    assert not system.doors.ctl("dead", "list")
    erased_ratings_are_repaired(system, file)


def main():
    with tempfile.TemporaryDirectory() as rules, webhook() as (hook, bodies):
        shutil.copytree(pathlib.Path(ROOT, "deploy", "policy"), rules, dirs_exist_ok=True)
        pathlib.Path(rules).chmod(0o755)
        own, other = (pathlib.Path(rules, f"{association}.conf") for association in (ASSOCIATION, OTHER))
        own.write_text(own.read_text().replace("  shows_inactive", "  namesakes_by = place\n  shows_inactive"))
        other.write_text(other.read_text() + 'edition "2026-02-02" {\n  decided_by = coordinator # assumed\n'
                                             '  review_windows = rolling # assumed\n}\n')
        with ExamInstallation(settings=f'policy_dir = "{rules}"\naudit_cycle_seconds = 1\n') as system:
            check_all(system, hook, bodies)
    print("erasure_words_test: ok")


if __name__ == "__main__":
    main()
