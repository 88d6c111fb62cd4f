"""The cash book as a treasurer downloads it, and the forms that put lines in it."""
import collections
import csv
import decimal
import io
import re

from renewal_office import sees

Line = collections.namedtuple("Line", "on entry name purpose method reference cents aside application")
WHY = "As agreed on the phone."


def cents(text):
    return int(decimal.Decimal(re.sub("[$,]", "", text).replace("−", "-") or 0) * 100)


def dollars(amount):
    return f"{amount / 100:.2f}"


def rows_of(page):
    return list(csv.reader(io.StringIO(sees(page).body.decode("utf-8-sig"))))[1:]


def book(office, first="2000-01-01", last="2199-12-31"):
    office.system.wait_quiet()
    return [Line(*row[:6], cents(row[6]), cents(row[7]), row[8])
            for row in rows_of(office.get(f"/payments?from={first}&until={last}&format=csv"))]


def save(page, button="Save", **fields):
    """Says yes if the form asks whether an entry is meant."""
    answer = page.submit(button, **fields)
    while answer.status == 422 and (doubts := {
            box.attributes["name"]: box.attributes["value"] for box in answer.all("input")
            if box.attributes.get("type") == "checkbox" and "checked" not in box.attributes}):
        answer = answer.submit(button, **doubts)
    return sees(answer)


def erase(office, name):
    sees(office.person(name).follow("Erase").submit("Erase in 30 minutes", reason=WHY, checked="yes"))
    office.advance("31m")
