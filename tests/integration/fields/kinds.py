"""What kind of value a box takes, and the awkward values of each kind.

The markup tells the kind if it can.  The label tells the rest, so that an amount in a plain text box is found too.  A label
that is not known here fails the test, and its author then says what it is."""
import re

from access_test import YEAR

# The first that fits counts.
LABELS = {
    "search": r"or person number|on the registry|^Person, line|^Credential number|^Are they endorsed|^Answer for row|^Supervisor$",
    "count": r"^Years |how many|^Most papers|families|^Correct answers|^Pass mark|vignettes|^Row with",
    "week": r"hours per week",
    "part of hours": r"^Hours from ",
    "part of an amount": r"paid back|that it covers|not for endorsement|\bdues\b",
    "hours": r"\bhours\b",
    "check": r"check number",
    "day": r"\b(day|date)\b",
    "amount": r"\b(amount|fee|price)\b",
    "address": r"\bemail\b",
    "text": r"title|^Name of the association|reason|^Why|^Subject|^Time|^Place|^Fund|^School|^Field of study|license|^Role|^Employer|^Town|"
            r"\bstate\b|^Ages served|^How (often|did)|^Presenter|^Mailing address|^Purchase order|^Another language|^Who wrote the check",
    "name": r"\bname\b|supervisor|coordinator"}
BY_MARKUP = {"date": ["day"], "email": ["address"], "file": ["file"],
             "decimal": ["amount", "part of an amount", "hours", "part of hours", "week", "count"],
             "numeric": ["check", "count"], "text": list(LABELS)} | dict.fromkeys(["search", "url", "tel", "color"], ["text"])

# What the page must do with a value.  STOP allows a refusal where the value may be impossible: a part is never more than
# its whole, and what has happened cannot lie far ahead.
REFUSE, ASK, STOP, TAKE, DECODE = "refuse", "ask about", "refuse or ask about", "take", "decode"
LONG_AGO, FAR_AHEAD = YEAR - 66, YEAR + 45
VALUES = {
    "amount": {"twenty": REFUSE, "-25": REFUSE, "€25": REFUSE, "2500": ASK, "$5.00": TAKE},
    "part of an amount": {"twenty": REFUSE, "-5": REFUSE, "2500": STOP, "$5.00": TAKE},
    "part of hours": {"many": REFUSE, "-2": REFUSE, "400": STOP, "1:30": TAKE},
    "hours": {"many": REFUSE, "-2": REFUSE, "400": ASK, "1,5": TAKE, "1:30": TAKE},
    "week": {"many": REFUSE, "-2": REFUSE, "400": STOP, "37,5": TAKE},
    "day": {f"{YEAR}-02-30": REFUSE, f"{LONG_AGO}-03-02": STOP, f"{FAR_AHEAD}-03-02": STOP},
    "written day": {f"February 30, {YEAR}": REFUSE, f"March 2, {LONG_AGO}": ASK, f"March {FAR_AHEAD}": STOP, f"March 2, {YEAR}": TAKE},
    "address": {"ada.home.example": REFUSE, "ada@home.example, bo@home.example": REFUSE, "ada@home": STOP,
                "opal@gmial.com": ASK, "\u200epasted@home.example\u200b": TAKE},
    "name": {"x" * 300: REFUSE, "ada@home.example": ASK, "JosÃ© MuÃ±oz": ASK, "Zoë O’Neil-Muñoz": TAKE},
    "check": {"12/28/2026": ASK, "9" * 300: REFUSE, "25.00": ASK, "No. 1042": TAKE}}


def kind_of_box(control):
    """None if it cannot be told, or if markup and label disagree."""
    markup = control["inputmode"] if control.type == "text" and control["inputmode"] else control.type
    possible = BY_MARKUP.get(markup, [])
    said = next((kind for kind, words in LABELS.items() if re.search(words, control.label, re.IGNORECASE)), None)
    kind = possible[0] if len(possible) == 1 else said if said in possible else None
    return "written day" if kind == "day" and markup == "text" else kind


def awkward_values(kind, days):
    """`days` is how many different days the form names.  400 hours are plausible in a long period."""
    return {"3000" if kind == "hours" and value == "400" and days > 1 else value: duty for value, duty in VALUES[kind].items()}
