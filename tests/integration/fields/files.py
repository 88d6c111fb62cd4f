"""Uploads what Excel on Windows saves as plain "CSV"."""
import re

from .exceptions import duty_of
from .forms import forms_of, problem_at
from .kinds import DECODE

WORD = "Muñoz"
SHEET = f"Name,Title,Date,Hours\r\n{WORD},A baby’s first year,March 2022,2\r\n"


def takes_text(form, control):
    return (not control["accept"] or re.search(r"csv|txt|text/", control["accept"])) and duty_of(form, control, DECODE)


def encoding_choices(page):
    """Each with its form, its field, its value, and what the visitor reads."""
    for form in forms_of(page):
        for control in form.controls:
            if "encoding" in control.name:
                options = [(each.attributes.get("value"), each.text) for each in control.element.options] or [(control["value"], control.label)]
                yield from ((form, control.name, value, words) for value, words in options)


def fault(form, control, valid):
    page = form.send({name: value for name, value in valid.items() if form.control(name)} | {control.name: ("list.csv", SHEET.encode("cp1252"))})
    choice = next((choice for choice in encoding_choices(page) if WORD in choice[3]), None)
    if not choice:
        return f"a Windows CSV brings no choice of encoding that shows {WORD!r} ({page.status}, {problem_at(page, control)!r})"
    again, name, value, _ = choice
    page = again.send({name: value})
    if page.status >= 500 or re.search("Mu[^ñ]{1,2}oz", page.text) or "choose a file" in problem_at(page, control).lower() or \
            any(each.attributes.get("href") == f"#{name}" for each in page.all("a")):
        return f"the file is not read after its encoding is chosen: {page}"
    return None
