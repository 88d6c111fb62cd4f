"""The check `waits`: whatever waits has a deadline ahead, or someone who was told."""
import datetime
import re

from .acts import applicant
from .plan import home_of, owner_of

QUIET_DAYS = 91  # for which someone whose turn it is may take their time, before staff must hear of it
# For a wait without a deadline, the letters that tell the applicant that it is their turn.
TELLS_OF = {"submission": {"application-registered"}, "information": {"application-more-information", "application-deferred"},
            "exam-scheduling": {"application-exam-eligible"}, "exam-retake": {"exam-feedback"},
            "sanction": {"application-paused", "application-held"}}
# The same for the state of a renewal.
ASKS_TO_RENEW = {"renewal-opened", "renewal-reminder", "renewal-overdue", "renewal-received", "renewal-reopened", "renewal-extended",
                 "standing-unended", "standing-restored", "renewal-unconfirmed"}
TELLS_OF_RENEWAL = {"open": ASKS_TO_RENEW, "grace": ASKS_TO_RENEW, "leave": {"leave-started"}, "lifted": {"sanction-lifted"},
                    "returning": {"reinstatement-received"}}
# The lists that wait for staff, with Today's words for each.  They stand on a line, or below the line that counts those people.
STAFF_LISTS = {"noticed": "needs your answer about payment", "to-confirm": "sent everything but", "to-decide": "signed a Code of Ethics that",
               "to-check": "with a provider who is not confirmed yet", "audited": "an open audit", "return-paid": "paid for a reinstatement"}


def stands_for(letter):
    """A receipt that says what a renewal lacks takes the place of the letter that would say so."""
    return "renewal-received" if letter.template == "payment-receipt" and "is not finished" in letter.text else letter.template


def was_told(world, person, templates):
    told = {owner_of(letter) for letter in world.mail if stands_for(letter) in templates}
    return person in told or bool(world.kin({person}) & told)


def of_portal(world, cases, told, has_exam_work):
    for case in cases:
        wait = case.get("waiting")
        if not wait:
            if case["state"] not in ("endorsed", "withdrawn", "expired"):
                yield f"it is open and waits for nothing: {case}"
        elif not (wait.get("until", "") >= world.on or wait["since"] > world.days_ago(QUIET_DAYS) and wait["for"] != "reviewer"
                  or f'/{case["id"]}"' in told or (wait["for"].startswith("exam") and has_exam_work)
                  or ("until" not in wait and was_told(world, case["personId"], TELLS_OF.get(wait["for"], ())))):
            yield f"no deadline is ahead, and no one is told: {case}"


def of_workspace(world, rows, told, has_exam_work):
    """Applications on paper and on people's own pages, which no portal reads."""
    for row in rows:
        wait, due = row["Waits for"], re.search(r"Due by (\w+ \d+, \d+)", row["Waits for"])
        has_time = str(datetime.datetime.strptime(due[1], "%B %d, %Y").date()) >= world.on if due else (
            row["In this stage since"] > world.days_ago(QUIET_DAYS))
        if not (f'/{row["File"]}"' in told or (has_time and wait and not wait.startswith("You")) or ("exam" in wait and has_exam_work)):
            yield f"no deadline is ahead, and no one is told: {row}"


def can_advance(visitor, path):
    """By the applicant's own page.  Someone whose raters have all answered cannot make one of them an endorsed professional."""
    tasks = re.findall(r'<li>\s*<div>\s*<a href="[^"]*">(.*?)</div>\s*<b class="\w+">(.*?)</b>', visitor.get(path).html, re.DOTALL)
    to_do = [text for task, status in tasks if status == "To do" for text in re.findall("<small>(.*?)</small>", task)]
    if any(status == "With the coordinator" for _, status in tasks):
        return False
    return not (len(to_do) == 1 and "endorsed professionals" in to_do[0]) or "could not confirm" in visitor.get(path + "/raters").text


def of_drafts(world, association, rows, told):
    started = {file: name.removeprefix("A-") for name, file in world.ids.items() if name.startswith("A-")}
    for file in (row["File"] for row in rows if row["File"] in started and home_of(started[row["File"]]) == association):
        if f'/{file}"' not in told and not can_advance(applicant(world, started[file]), f"/my/{association}/applications/{file}"):
            yield f"the applicant cannot advance {file}, and it is on no one's Today"


def of_renewals(world, association, told):
    # Today's line for several names no one, but leads to the list that does.
    told += "".join(world.page(association, f"/renewals?list={name}") for name in ("noticed", "to-decide", "to-check") if STAFF_LISTS[name] in told)
    for row in world.rows(association, "/lists/endorsed?format=csv"):
        if "" < row["Last day to renew"] < world.on and "/release" not in told and f'/{row["Person ID"]}"' not in told:
            yield f"the last day has passed, and no one is told: {row}"
    for name, words in STAFF_LISTS.items():
        if words not in told and re.search(r'/people/[MV]\d+"', world.page(association, f"/renewals?list={name}")):
            yield f"people wait on the list {name} of {association}, and Today does not say so"
    for person in (row["id"] for row in world.listed(association, "people") if row["state"] == "known" and row["standings"]):
        for renewal in world.person(association, person)["renewals"]:
            if "release import" in renewal["text"]:
                if "/release" not in told:
                    yield f"the import of {person} waits for its release, and Today does not say so"
            elif "Nothing is missing but a decision" in renewal["text"]:
                continue  # It is the office's turn, and its lists were checked above.
            elif renewal["state"] in TELLS_OF_RENEWAL and not was_told(world, person, TELLS_OF_RENEWAL[renewal["state"]]):
                yield f"no letter has told {person} of the state {renewal['state']}: {renewal['text']}"
            elif renewal["state"] == "current" and person not in world.kin(world.touched) and any(
                    (category.get("opensOn") or "never") < world.on <= category["renewalDue"] for category in renewal["categories"]):
                yield f"the renewal of {person} has not opened: {renewal['text']}"


def of_papers(world, association, todays):
    for role, area in ("registrar", "/redaction"), ("chief-reader", "/papers"), ("committee", "/committee"):
        sign = r"/redaction/\w{20,}" if role == "registrar" else 'class="tag (watch|bad)">(You|A reader|Someone)'
        lines = "".join(re.findall('class="what".*?</div>', todays[role], re.DOTALL))
        if re.search(sign, world.page(association, area, role)) and area not in lines:
            yield f"a paper waits for the {role} of {association}, and their Today does not say so"


def untold(world, association):
    told = "".join(world.page(association, *page) for page in (["/today"], ["/applications?waits=me"], ["/reviews", "reviewer"]))
    todays = {role: world.page(association, "/today", role) for role in ("registrar", "chief-reader", "committee")}
    has_exam_work = any('class="what"' in today for today in todays.values()) or any(
        letter.template.startswith("exam-reader") and letter.on >= world.days_ago(31) for letter in world.mail)
    cases = {case["id"]: case for case in world.listed(association, "applications")}
    others = [row for row in world.rows(association, "/applications?format=csv") if row["File"] not in cases]
    yield from of_portal(world, cases.values(), told, has_exam_work)
    yield from of_workspace(world, others, told, has_exam_work)
    yield from of_drafts(world, association, others, told)
    yield from of_renewals(world, association, told)
    yield from of_papers(world, association, todays)
