"""Reads what each place says that a person owes, as its reader would.  A reading is a dict of facts, such as
{"lacks fee": True, "fee short": 4000}, and has only those that its place states.  Amounts are in hundredths.

A fee or a membership lacks until the office has confirmed it.  A signature or supervision that waits for the office does not,
since the person has no more to do for it."""
import datetime
import html
import re

from everything import balance_on, cents

DAY, MONEY = r"(\w+ \d+, \d{4})", r"\$([\d,]+(?:\.\d\d)?)"
HOURS = r"([\d.]+) (?:more )?hours? of "
# For each need: the portal's code, its name on the coordinator's page, and its item in a list or a letter.
NEEDS = {"form": ("submission", "Renewal form", "the renewal form(?: for [A-Z][\\w ]+)?|a request for reinstatement"),
         "providing": ("training-giving-rsc", "Training in providing reflective supervision",
                       HOURS + "training in providing reflective supervision as part of the total"),
         "diversity": ("training-diversity", "Diversity training", HOURS + "diversity training as part of the total"),
         "training": ("training", "Training", HOURS + "training(?: in the last 12 months)?"),
         "supervision": ("rsc", "Reflective supervision", HOURS + "reflective supervision(?:, even if [a-z ]+ checking)?"),
         "ethics": ("code-of-ethics", "Code of Ethics", "a new signature on the Code of Ethics"),
         "statement": ("no-sanction", "Statement on sanctions", "a signed statement on sanctions"),
         "audit": ("audit", "Audit", "the records for the audit of hours"),
         "fee": ("renewal-fee", "Fee", rf"(?:the remaining|the|a fee of) {MONEY}(?: renewal fee| fee for a late renewal| in fees)?"),
         "membership": ("membership", "Membership", r"membership through \w+ \d+, \d+|current membership")}
OWN_HOURS = {"Training of all kinds": "training", "Training on diversity, equity, and inclusion": "diversity",
             "Training in providing reflective supervision": "providing", "Reflective supervision": "supervision"}
AWAITED = {"fee": "payment", "membership": "membership", "ethics": "signature", "supervision": "provider"}
OWING_STAGES = ("Not begun", "Something missing", "More time", "Late", "Not released")
# The first of these that lacks is the next step.
STEPS = {"add hours": OWN_HOURS.values(), "sign": ("form", "ethics", "statement"), "pay": ("fee",), "join": ("membership",),
         "send records": ("audit",)}
OWN_STEPS = {"Next: add the hours": "add hours", "Next: sign and send": "sign", "Next: pay": "pay", "Next: join": "join",
             "Next: send us the records": "send records", "You have nothing more to do": "nothing"}
TODAY = {"sent everything but membership or payment": {f"lacks {need}": False for need in NEEDS if need not in ("fee", "membership")},
         "needs your answer about payment or membership": {"awaits fee or membership": True},
         "signed a Code of Ethics that we do not know": {"awaits ethics": True},
         "with a provider who is not confirmed yet": {"awaits supervision": True},
         "a renewal that is open again": {"owes a renewal": True},
         "ha(s|ve) not renewed": {"owes a renewal": True},
         "about to lapse|near the end of their extra time|missed the due date": {"owes a renewal": True, "deadline waits": False},
         "near the last day to renew late": {"owes a renewal": True, "deadline waits": False, "lapsed": True},
         "can no longer renew late": {"deadline waits": False},
         "ha(s|ve) lapsed|paid after lapsing": {"lapsed": True}}


def plain(markup):
    return " ".join(html.unescape(re.sub("<[^>]*>", " ", markup)).split())


def day_in(pattern, text):
    found = re.search(pattern.replace("DAY", DAY), text)
    return found and f"{datetime.datetime.strptime(found[found.lastindex], '%B %d, %Y'):%F}"


def money_in(pattern, text):
    found = re.search(pattern.replace("MONEY", MONEY), text)
    return cents(found[1]) if found else 0


def stated(facts):
    return {fact: value for fact, value in facts.items() if value is not None}


def lacking(short):
    """`short` has each need that lacks, with its amount or None."""
    return {f"lacks {need}": need in short for need in NEEDS} | stated({f"{need} short": amount for need, amount in short.items()}) | {
        "next step": next((step for step, needs in STEPS.items() if short.keys() & needs), "nothing")}


def awaiting(needs):
    return {f"awaits {need}": need in needs for need in AWAITED} | {"awaits fee or membership": "fee" in needs or "membership" in needs}


def items_of(sentence):
    """Words that it does not know are a failure, so that new wording cannot make a check pass."""
    rest, short = re.sub(r"\([^()]*\)|a renewed membership if the \w+ is \w+ after " + DAY, "", sentence), {}
    for need, (_, _, item) in NEEDS.items():
        if found := re.search(item, rest):
            # Beside a provider who waits, the amount is of what would lack even after a yes.
            short[need] = cents(found[1]) if found.lastindex and "even if" not in found[0] else None
            rest = rest.replace(found[0], "")
    assert not re.sub(r"and|nothing|[\s,;]", "", rest), f"places.py cannot read {rest!r} in {sentence!r}"
    return short


def missing_and_awaited(missing, awaited):
    waits = {need for need, word in AWAITED.items() if word in awaited}
    short = dict.fromkeys(waits & {"fee", "membership"}) | items_of(missing)
    if "fee" in waits:
        short["fee"] = money_in("MONEY to pay", awaited)
    return lacking(short) | awaiting(waits)


def of_stage(stage):
    return {"stage": stage} | ({"lapsed": True} if "lapsed" in stage.lower() else {}) | (
        {} if stage == "Not released" else {"owes a renewal": stage in OWING_STAGES})


def of_sentences(text):
    """Where things stand, as the portal, the copy, and the top of the coordinator's page put it."""
    awaited = re.search(r"yet to confirm their (.*?)\.(?: |$)", text)
    return awaiting({need for need, word in AWAITED.items() if awaited and word in awaited[1]}) | {
        "deadline waits": "Nothing is missing but a decision" in text} if "release" not in text else {}


# ---- the person's own ----

def own_needs(page, text):
    short = {need: None for need, box in (("form", "truth"), ("ethics", "ethics"), ("statement", "statement")) if f'name="{box}"' in page}
    if "so we need to check it" in text:
        del short["ethics"]
    for label, have, needed in re.findall(r"<span>([^<]*)</span>\s*<b>([\d.]+) of ([\d.]+)</b>", page):
        short[OWN_HOURS[label]] = cents(needed) - cents(have)
    for need, label in ("membership", "Your membership"), ("fee", "Your payment"), ("audit", "The audit"):
        if row := re.search(rf"<span>{label}((?!</li>).)*Not yet", page, re.DOTALL):
            short[need] = money_in("MONEY to pay", row[0]) or None
    return short


def of_own_page(page):
    text = plain(page.partition('<div class="renew">')[2])
    facts = {"owes a renewal": "<h1>Renew your endorsement" in page, "credit": money_in("You have a credit of MONEY", text),
             "debt": money_in("You still owe MONEY", text), "check returned": "The bank returned" in text}
    if "This endorsement has lapsed" in text or "Your endorsement has lapsed" in text:
        facts["lapsed"] = True
    if '<div class="next">' not in page:
        return facts | {"to pay": facts["debt"]}
    short, step = own_needs(page, text), next((step for words, step in OWN_STEPS.items() if words in text), None)
    total = money_in("Next: pay MONEY", text)
    facts |= lacking(short) | {"next step": step, "next amount": total - facts["debt"] if total else None,
                               "deadline waits": bool(re.search("does not lapse|no deadline applies", text)),
                               "must only be sent": bool(re.search("Next: send your renewal|Then send your renewal, so", text)),
                               "finish by": day_in("(?:needs to be in by|can still renew through) DAY", text)}
    if facts["owes a renewal"]:
        facts |= {"to pay": (short.get("fee") or 0) + facts["debt"], "renews off the registry": "Your endorsement has lapsed" in text}
    if "Next: send your renewal" in text:  # This only says that the fee or the membership is on its way.
        facts["next step"] = "send" if facts["check returned"] else "pay" if "fee" in short else "join"
    if facts["debt"] and step in (None, "join"):  # Paying that is a step beside the renewal.
        facts["next step"] = None
    if "fee" in short and facts["next amount"]:
        assert facts["next amount"] == short["fee"], f"the page names two amounts: {text}"
    signs = {"fee": "If your payment is on its way", "membership": "If you have done that", "ethics": "so we need to check it",
             "supervision": "With the coordinator"}
    facts |= {f"awaits {need}": True for need, words in signs.items() if words in text}
    if listed := re.search(r"while we wait to confirm:(.*?)</ul>", page, re.DOTALL):
        facts |= awaiting({need for need, word in AWAITED.items() if word in listed[1]})
    return stated(facts)


def of_letter(letter):
    text = letter.text
    facts = {"credit": money_in("You have a credit of MONEY", text) or None,
             "check returned": "The bank returned" in text and bool(letter.missing or " to pay" in text) or None,
             "to pay": money_in("There is (?:still|now) MONEY to pay", text) or None,
             "renews off the registry": bool(re.search("It is off the|stays inactive until", text)) or None,
             "lapsed": letter.template == "standing-lapsed" or None}
    waits = bool(re.search("does not lapse|does not run out", text))
    if not (letter.missing or waits) or re.search("The time to renew ended|reference rating", text):
        return stated(facts)
    finish_by = day_in("(?:[Pp]lease (?:finish|add them|do so) by|renewed by|finish it by) DAY", text)
    late_until = day_in("(?:renew late, through|finish it by) DAY", text)
    items = [item for item in letter.missing if not item.startswith("one click")]
    facts |= lacking(items_of(", ".join(items))) | {"finish by": finish_by or late_until, "last day": late_until,
                                                    "must only be sent": items != letter.missing or None}
    if not letter.template.startswith("reinstatement"):
        facts |= {"owes a renewal": True, "deadline waits": waits}
    for need, words in ("fee", "if your payment is on its way"), ("membership", "if you have joined"):
        facts[f"awaits {need}"] = words in text or None
    return stated(facts)


def of_copy(page):
    cells = {label: plain(value) for label, value in re.findall(r"<dt>([^<]*)</dt>\s*<dd[^>]*>(.*?)</dd>", page, re.DOTALL)}
    return missing_and_awaited(cells.get("Still missing", ""), cells.get("For us to confirm", "")) | stated({
        "to pay": money_in("MONEY", cells.get("To pay", "")), "finish by": day_in("DAY", cells.get("Renewal to be completed by", ""))})


def of_portal(person, renewal, today):
    own = [standing for standing in person["standings"] if standing["association"] == renewal["association"]]
    facts = of_sentences(renewal["text"]) | {"lapsed": any(standing["status"] == "STANDING_LAPSED" for standing in own)}
    if account := renewal.get("account"):
        facts |= {"credit": account["creditMinor"], "balance": account["balanceMinor"]}
        facts |= {"to pay": account["owedMinor"]} if "reinstatement" not in renewal or renewal["state"] == "lapsed" else {}
    dues = {category["renewalDue"] for category in renewal["categories"]}
    if len(dues) != 1 or renewal["state"] == "returning":  # It does not say which of several renewals is owed.
        return facts
    needs, short = {code: need for need, (code, _, _) in NEEDS.items()}, {}
    for category in renewal["categories"]:
        for row in (row for row in category["requirements"] if row["requirement"] in category["missing"]):
            need = needs[row["requirement"]]
            short[need] = None if row["unit"] == "yes" else max(row["short"], short.get(need) or 0)
    if facts.get("awaits ethics"):
        short.pop("ethics", None)
    facts |= lacking(short)
    if facts.get("awaits supervision", True):  # It counts the hours of that provider as missing.
        facts |= dict.fromkeys(("lacks supervision", "supervision short", "next step"))
    days = [renewal["categories"][0].get("extendedUntil") or min(dues), renewal["categories"][0].get("lateUntil")]
    if days := [day for day in days if day and day >= today and not facts.get("deadline waits")]:
        facts |= {"finish by": days[0], "last day": days[-1]}
    return stated(facts)


# ---- the workspace ----

def of_person_page(page, today):
    card = re.search(r'<section class="check standing-now".*?</section>', page, re.DOTALL)[0]
    text, whole, needs = plain(card), plain(page), {label: need for need, (_, label, _) in NEEDS.items()}
    stage, short = re.search(r'<span class="tag [^"]*">([^<]*)</span>\s*</h2>', card), {}
    notes = {"fee": "waited for the office to confirm their payment", "membership": "waited for the office to confirm their membership",
             "ethics": "It counts only if you accept it", "supervision": "will count only if that provider|These count once you confirm"}
    facts = awaiting({need for need, words in notes.items() if re.search(words, whole)}) | (of_stage(stage[1]) if stage else {}) | {
        "lapsed": '">Lapsed</span>' in page.partition('class="stamp reach"')[0],
        "debt": money_in("They still owe MONEY for an earlier renewal", whole), "deadline waits": "but a decision" in text}
    if "Application: " not in whole:  # The balance on this page includes those fees.
        facts["balance"] = balance_on(page)
    for label, tag, amount in re.findall(r'<li><b>([^<]*)</b>\s*<span class="tag watch">([^<]*)</span>([^<]*)</li>', card):
        need, hours = needs.get(label) or {"Request for reinstatement": "form"}[label], re.search(r"([\d.]+) of ([\d.]+)", amount)
        if tag == "Missing" or need in ("fee", "membership"):
            short[need] = cents(hours[2]) - cents(hours[1]) if hours else money_in("MONEY to pay", amount) or None
    if 'class="tag watch">' in card.partition('class="spread"')[2]:
        facts |= lacking(short)
    due, late = day_in("Renewal (?:due by|was due on) DAY", text), day_in("renewed late, through DAY", text)
    return facts | (stated({"finish by": due if due >= today else late, "last day": late or due}) if due else {})


def rows_on(page):
    """Of a renewal list, by person."""
    return {found[1]: row for row in re.findall(r"<tr>.*?</tr>", page, re.DOTALL) if (found := re.search(r'/people/([^/"]+)"', row))}


def of_list_row(row):
    stage, notes = re.search(r'<span class="tag [^"]*">([^<]*)', row)[1], [plain(note) for note in re.findall("<small>(.*?)</small>", row, re.DOTALL)]
    missing, awaited = (next((note.removeprefix(start) for note in notes if note.startswith(start)), "") for start in ("Needs ", "The office has"))
    facts = of_stage(stage) | stated({"lapsed": any(note.startswith("Lapsed") for note in notes),
                                      "finish by": day_in("(?:Through|Due by|Can renew through) DAY", " ".join(notes))})
    return facts | (missing_and_awaited(missing, awaited) if stage != "Not begun" and facts.get("owes a renewal") else {})


def of_download(rows):
    """A person's rows in the download of a list, one for each endorsement."""
    row, cell = rows[0], rows[0]["Still missing"] or ""
    facts = of_stage(row["Renewal"]) | stated({"the cell": cell, "lapsed": any(each["Status"] == "Lapsed" for each in rows) or None})
    if facts.get("owes a renewal"):
        facts |= missing_and_awaited(*cell.partition("the office has yet to confirm their")[::2])
        facts |= {"last day": str(row["Last day to renew"])[:10]} if row["Last day to renew"] else {"deadline waits": True}
    return facts


def of_workbook(rows):
    """The same in the sheet of endorsements."""
    statuses = {row["Status"] for row in rows}
    return {"the cell": rows[0]["Still missing"] or "", "lapsed": "Lapsed" in statuses} | (
        {} if {"Active", "Lapsed"} <= statuses else {"renews off the registry": "Lapsed" in statuses})


def lines_of_today(page):
    """The words, the link, and the facts of each line that says something about what people owe."""
    for link, words in re.findall(r'<a href="([^"]*/(?:renewals\?list=|people/)[^"]*)">([^<]*)</a>', page):
        for pattern, facts in TODAY.items():
            if re.search(pattern, words):
                yield plain(words), html.unescape(link), facts
