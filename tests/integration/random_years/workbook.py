"""The check `workbook`: "Download everything" says what the pages say."""
import collections
import html
import re

from everything import balance_on, missing_on, recount

# The lines of an application's history that are decisions or their results.
DECIDES = re.compile(r"^The applica(nt|tion) was (asked for more|deferred|endorsed|approved|withdrawn)|^The application expired"
                     r"| recorded a decision: | corrected the decision| sent a review: | undid it before it went out")


def wrong_balances(world, association, sheets):
    by_file, by_person = recount(sheets, "Application"), recount(sheets, "Person ID")
    open_files = {row["File"] for row in world.rows(association, "/applications?format=csv&stage=any") if row["Waits for"]}
    for row in sheets["Applications"]:
        file, page = row["Application"], world.page(association, f"/applications/{row['Application']}")
        is_approved = row["Endorsed on"] or "xam" in row["Stage"]
        is_collected = "so a fee is unpaid" in page or (file in open_files and not is_approved)
        shown = missing_on(page) if is_collected else 0
        if not round(100 * row["Still owed"]) == by_file[file] == shown:
            yield f"{row} has lines for {by_file[file]} cents, and its page shows {shown}"
        world.used["an application that owes"] += shown > 0
    for person in sorted({row["Person ID"] for name in ("People", "Accounts") for row in sheets[name]}):
        shown = balance_on(world.page(association, f"/people/{person}"))
        if by_person[person] != shown:
            yield f"{person} has lines for {by_person[person]} cents, and their page shows {shown}"
        world.used["a person who owes"] += shown > 0


def decisions_on(page):
    """The history's decisions as (day, text), and the reviews of the last round as (day, verdict)."""
    story = re.findall(r"<li>\s*<time>(.*?)</time>\s*<div>\s*([^<]*)", page.partition('<h2 id="story">')[2])
    reviews = re.findall(r'<span class="tag wrap [^"]*">([^<]+)</span>.*?<p class="who">[^<]*?,\s+(\w+ \d+, \d{4})', page, re.DOTALL)
    return (collections.Counter((day, html.unescape(text).strip()) for day, text in story if DECIDES.search(text)),
            {(day, verdict) for verdict, day in reviews})


def day_of(row):
    return f"{row['Date']:%B} {row['Date'].day}, {row['Date'].year}"


def wrong_decisions(world, association, sheets):
    for file in (row["Application"] for row in sheets["Applications"]):
        page, rows = world.page(association, f"/applications/{file}"), [row for row in sheets["Decisions"] if row["Application"] == file]
        if "The contents of this file were deleted" in page:
            yield from (f"{row} outlasts its file" for row in rows if row["Kind"] != "Result")
            continue
        story, reviews = decisions_on(page)
        for row in rows:
            if story[day_of(row), row["What happened"]] > 0:
                story[day_of(row), row["What happened"]] -= 1
            elif row["Kind"] != "Review" or (day_of(row), row["Decision"]) not in reviews:  # A portal's review is in no history.
                yield f"the page does not show {row}"
            world.used["a decision in the workbook"] += 1
        listed = {row["Decision"] for row in rows if row["Kind"] == "Review"}
        if lacking := [*+story, *(review for review in reviews if review[1] not in listed)]:
            yield f"the workbook lacks {lacking} of {file}"


def differences(world, association):
    sheets = world.sheets(association, "/everything")
    yield from wrong_balances(world, association, sheets)
    yield from wrong_decisions(world, association, sheets)
