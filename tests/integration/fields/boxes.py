"""Types the awkward values into each box of a form, one box at a time, and reads what the page says about that box."""
import dataclasses
import re

from .exceptions import duty_of
from .forms import form_with, forms_of, problem_at
from .kinds import ASK, REFUSE, STOP, TAKE, VALUES, awkward_values, kind_of_box

BEYOND_LIMITS = r"\S+ must be a valid [^.]*|We cannot use what you entered[^.]*|We could not take this"  # those of fields.def
ABOUT_TWO = "before the first day"


@dataclasses.dataclass
class Reply:
    page: object
    problem: str
    yes: dict  # the answers to its question, if it asks one

    def __str__(self):
        others = re.search(r"(Please check this|This did not go through).{,160}", self.page.text)
        return f"it says {self.problem!r}" + " with a box to check" * bool(self.yes) if self.problem else \
            f"it says nothing about this box ({self.page.status}{', ' + others[0] if others else ''})"


def reply_to(form, control, values):
    """A question has its box beside the field.  One that stands elsewhere is about this field only if it quotes the value."""
    page = form.send(values)
    problem, again = problem_at(page, control), form_with(page, control.name)
    number = max(re.findall(r"\d{3,}", values[control.name]), key=len, default=None)
    for box in again.controls if again else ():
        if not box.is_box or box.element.values() or form.control(box.name) and not box.name.startswith("sure"):
            continue
        asked = problem or problem_at(page, box)
        if problem and box.name == f"sure-{control.name}" or not problem and number and number in asked.replace(",", ""):
            return Reply(page, asked, {box.name: box["value"] or "on"})
    return Reply(page, problem, {})


def fault_after_yes(asked, control, values):
    """Another rule may still refuse the form, such as for a last day before the first.  But the value itself must pass."""
    after = reply_to(form_with(asked.page, control.name), control, asked.yes | values)
    if limit := re.search(BEYOND_LIMITS, after.page.text):
        return f"after a yes it says {limit[0]!r}"
    is_stuck = after.problem == asked.problem or after.problem and not after.yes and not re.search(ABOUT_TWO, after.problem)
    return (is_stuck or after.page.status >= 500) and f"after a yes {after}"


class Trial:
    """`valid` are values with which the form would be saved."""

    def __init__(self, form, valid):
        self.form, self.valid = form, valid
        self.questions = []
        # A value that should be taken goes with a wrong one in another box, so that the story's records stay as they are.
        self.spoilers = {"reason": "x" * 5000} if form.control("reason") else {}

    def reopen(self):
        """A form that is older than a saved one would be refused for that alone."""
        page = self.form.page
        return next((form for form in forms_of(page.member.get(page.path)) if form.place == self.form.place and
                     form.values().keys() == self.form.values().keys()), self.form)

    def faults(self, controls):
        sent = self.form.values() | {name: [value] for name, value in self.valid.items()}
        days = len({sent[each.name][0] for each in self.form.controls if "day" in (kind_of_box(each) or "")} - {""})
        trials = [(control, value, duty) for control in controls for value, duty in awkward_values(kind_of_box(control), days).items()]
        for control, value, duty in sorted(trials, key=lambda trial: (REFUSE, STOP, ASK, TAKE).index(trial[2])):
            if (duty := duty_of(self.form, control, duty)) and (fault := self.fault(control, value, duty)):
                yield f"{control.name} ({control.label}): should {duty} {value[:40]!r}, but {fault}"

    def fault(self, control, value, duty):
        spoiler = next(({name: wrong} for name, wrong in self.spoilers.items() if name != control.name), {})
        values = self.valid | {control.name: value}
        reply = reply_to(self.form, control, values | (spoiler if duty == TAKE else {}))
        if reply.page.status != 422 and self.form.method == "post":
            self.form = self.reopen()
        if reply.page.status >= 500:
            return reply
        if duty == TAKE:
            return reply.problem and not reply.yes and reply
        if not reply.problem or duty == REFUSE and reply.yes or duty == ASK and not reply.yes:
            return reply
        if duty == REFUSE and kind_of_box(control) != "amount":  # Its parts would be wrong with it.
            self.spoilers[control.name] = value
        if not reply.yes:
            return re.search(r"\?$|check the box", reply.problem) and f"it has no box for its question {reply.problem!r}"
        if kind_of_box(control) not in ("name", "address", "check"):  # A record's owner judges only days and figures.
            self.questions.append((control.name, values))
        return spoiler and fault_after_yes(reply, control, {control.name: value} | spoiler)


def has_values(control):
    return kind_of_box(control) in VALUES


def dead_end(page, name, values):
    """Answers a question with yes, and lets the form be saved.  The record's owner must not then refuse the same value."""
    form = form_with(page, name)
    if not form:
        return None
    control = form.control(name)
    asked = reply_to(form, control, values)
    fault = asked.yes and fault_after_yes(asked, control, {name: values[name]})
    return fault and f"{name}: it asks about {values[name]!r}, and {fault}"
