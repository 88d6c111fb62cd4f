"""Fills in all that a public page offers, and changes the language."""
import itertools
import re

from access_test import YEAR, changed

from .forms import forms_of

FILE = "chosen.csv", b"Title,Date,Hours\nNaps,March 2022,2\n"
ASKS_AGAIN = r'role="status">[^<]*archivo'


def filled_in(form):
    """Each control gets a value that it did not have, with the signs that markup and addresses must escape."""
    values = {}
    for number, control in enumerate(form.controls):
        mine = values.setdefault(control.name, [])
        if control.type == "checkbox":
            mine += [] if control.element.values() else [control["value"] or "on"]
        elif control.type == "radio":
            mine[:] = mine if mine and control.element.values() else [control["value"]]
        elif control.type == "select":
            offered = [option.attributes.get("value", option.text) for option in control.element.options]
            mine.append(next((each for each in reversed(offered) if each not in control.element.values()), offered[0]))
        elif control.type == "file":
            values[control.name] = FILE
        else:
            mine.append(f"{YEAR}-03-{number % 28 + 1:02}" if control.type == "date" else f'Peña & "{number}" <b>')
    return values


def switch(page, form, values):
    """The page in Spanish, or None if it has no switch.  A switch that is not this form's button does not send its values."""
    button = next((each for each in page.all("button", "submit") if each.attributes.get("lang") == "es"), None)
    if button:
        sender = next(each for each in forms_of(page) if each.element is page.form_of(button))
        return sender.press(button, values if sender.element is form.element else {})
    link = next((each for each in page.all("a") if each.attributes.get("hreflang") == "es"), None)
    return link and page.follow(link.text)


def losses(form, values):
    """What is wrong after the switch, by the control's name."""
    spanish = switch(form.page, form, values)
    if not spanish or '<html lang="es' not in spanish.html:
        return dict.fromkeys(values, f"the language cannot be changed: {spanish}")
    shown, lost = {}, {}
    for control in (each for again in forms_of(spanish) for each in again.controls):
        shown.setdefault(control.name, []).extend(value.strip() for value in control.element.values())
    for name, value in values.items():
        if value is FILE and FILE[0] not in spanish.text and not re.search(ASKS_AGAIN, spanish.html):
            lost[name] = "the file is gone after a change of language, and the page does not say so"
        elif value is not FILE and shown.get(name) != value:
            lost[name] = f"a change of language turns {value} into {shown.get(name)}"
    return lost


def form_faults(form):
    """One answer can make another question needless, so a control that is lost among the others is tried alone too."""
    values = filled_in(form)
    for name in losses(form, values):
        yield from (f"{name}: {loss}" for loss in losses(form, {name: values[name]}).values())


def faults(house, page):
    """A person's record keeps their language, so that is chosen first.  The switch then has nothing to save."""
    path = page.path.split("?")[0]
    page.member.get(path + "?lang=es")
    page.member.cookies.pop("lang", None)
    before = house.stored()
    found = [fault for form in forms_of(page) if form.controls for fault in itertools.islice(form_faults(form), 3)]
    found += [f"a change of language saved {key}" for key in changed(before, house.stored())]
    page.member.get(path + "?lang=en")
    return found
