"""What every_form_test.py does not ask of a form, and why.  A fault is never listed here."""
import collections
import re

from .kinds import ASK, DECODE, STOP

# `box` is a pattern for a form's place and a box's name.  `duties` says what is asked in place of each, if anything.
Excuse = collections.namedtuple("Excuse", "box duties reason")
EXCEPTIONS = [
    Excuse(r"^/association/\w+/find |/(payments|scholarships) (from|until)$", {ASK: None, STOP: None},
           "An estimate or a report saves nothing, and shows the figures that it used."),
    Excuse(r"^/check file$", {DECODE: None}, "A credential is a signed file that a program wrote, and no one saves it from Excel."),
    Excuse(r"^/renew/N/hours \w+ from$", {ASK: STOP}, "Hours from before the renewal's period cannot count, so a yes would lead nowhere."),
]
assert len(EXCEPTIONS) < 10
used = set()


def duty_of(form, control, duty):
    for each in EXCEPTIONS:
        if duty in each.duties and re.search(each.box, f"{form.place} {control.name}"):
            used.add(each.box)
            return each.duties[duty]
    return duty


def unused():
    yield from (f"the exception for {each.box} is not needed" for each in EXCEPTIONS if each.box not in used)
