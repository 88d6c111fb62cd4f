"""Gives each form that the story meets its checks, once."""
import re

from workspace import kind_of

from . import boxes, files, language
from .forms import forms_of
from .kinds import kind_of_box
from .reach import Reach


def key_of(form, control):
    """The lines of a list count as one box."""
    return form.place, re.sub(r"\d+|(?<=^through-).*", "N", control.name)


class Sweep:
    def __init__(self, house):
        self.house, self.reach = house, Reach()
        self.seen, self.tried, self.switched, self.questions = set(), set(), set(), []

    def page_faults(self, page, is_public, valid=None, only=()):
        """Forms that save something are tried only if there are `valid` values, which the story has when it sends them."""
        forms = forms_of(page)
        controls = [control for form in forms for control in form.controls]
        shape = kind_of(page.path.split("?")[0]), frozenset(key_of(form, control) for form in forms for control in form.controls)
        if is_public and controls and shape not in self.switched:
            self.switched.add(shape)
            self.reach.note(self.reach.switched, page, controls)
            yield from (f"{shape[0]}: {fault}" for fault in language.faults(self.house, page))
        for form in forms:
            self.reach.places.add(form.place)
            yield from (f"{form.place}: {fault}" for fault in self.form_faults(form, {} if form.method == "get" and not valid else valid, only))

    def form_faults(self, form, valid, only):
        due, plain = {}, []
        for control in form.controls:
            key, kind = key_of(form, control), kind_of_box(control)
            if control.element.tag != "input" or control.is_box:
                continue
            if not kind and key not in self.seen:
                yield f"{control.name}: neither its markup nor its label {control.label!r} tells its kind, or they disagree"
            self.seen.add(key)
            if not (boxes.has_values(control) or kind == "file" and files.takes_text(form, control)):
                plain.append(control)
                self.tried.add(key)
            elif valid is not None and key not in self.tried and (not only or control.name in only):
                due.setdefault(key, control)
        self.tried |= due.keys()
        self.reach.note(self.reach.tried, form.page, [*plain, *due.values()])
        if not due:
            return
        trial = boxes.Trial(form, valid)
        yield from trial.faults([control for control in due.values() if control.type != "file"])
        self.questions += [(form, *question) for question in trial.questions]
        for control in due.values():
            if control.type == "file" and (fault := files.fault(trial.form, control, valid)):
                yield f"{control.name}: {fault}"

    def dead_ends(self, make_spare):
        """Saves the values that brought a question.  Each gets a spare record in place of the story's.  A form that
        cannot be opened again is left out."""
        questions, self.questions = self.questions, []
        for form, name, values in questions:
            path = re.sub(r"\b(APP|PER)-\d+", lambda old: make_spare(old[1]), form.page.path)
            if fault := boxes.dead_end(form.page.member.get(path), name, values):
                yield f"{form.place}: {fault}"

    def missed(self):
        yield from (f"{place}: {name} was shown, but never tried" for place, name in sorted(self.seen - self.tried))
        yield from self.reach.faults()
