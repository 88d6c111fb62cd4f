"""A page's forms as a visitor sees them: each control with its label, and each problem with the field that it leads to."""
import dataclasses
import functools
import re
import urllib.parse

import markup
from workspace import kind_of


@dataclasses.dataclass
class Control:
    element: object
    label: str

    def __getitem__(self, attribute):
        return self.element.attributes.get(attribute) or ""

    @property
    def name(self):
        return self["name"]

    @property
    def type(self):
        return (self["type"] or "text") if self.element.tag == "input" else self.element.tag

    @property
    def is_box(self):
        return self.type in ("checkbox", "radio")


def label_key(attributes):
    return attributes.get("id") or (attributes.get("name"), attributes.get("value"))


class Labels(markup.Parser):
    """The labels of a page by label_key(), and its summary of problems."""

    def __init__(self, html):
        self.labels, self.problems = {}, {}
        self.label = self.problem = None
        self.is_in_summary = False
        self.feed(html)

    def handle_starttag(self, tag, attrs):
        if tag == "label":
            self.label = self.labels[attrs.get("for")] = []
        elif tag in ("input", "select", "textarea") and self.label is not None:
            self.labels[label_key(attrs)] = self.label
            self.label = self.label if tag == "input" else None  # Options are no part of a label.
        elif attrs.get("role") == "alert":
            self.is_in_summary = True
        elif tag == "a" and self.is_in_summary:
            self.problem = self.problems.setdefault(attrs["href"].lstrip("#"), [])

    def handle_endtag(self, tag):
        self.label = None if tag == "label" else self.label
        self.problem = None if tag == "a" else self.problem
        self.is_in_summary &= tag != "div"

    def handle_data(self, data):
        for words in self.label, self.problem:
            if words is not None:
                words.append(data)


@functools.lru_cache(maxsize=4)
def labels_of(page):
    return Labels(page.html)


def joined(words):
    return " ".join("".join(words).split())


class Form:
    def __init__(self, page, element, labels):
        self.page, self.element = page, element
        self.method = element.attributes.get("method", "get")
        self.action = urllib.parse.urljoin(page.path, element.attributes.get("action", "")).split("#")[0]
        self.buttons = [each for each in page.all("button", "submit") if page.form_of(each) is element]
        self.all = [Control(each, each.attributes.get("aria-label") or joined(labels.get(label_key(each.attributes), [])))
                    for each in page.all("input", "select", "textarea")
                    if "name" in each.attributes and "disabled" not in each.attributes and page.form_of(each) is element]
        self.controls = [each for each in self.all if each.type != "hidden" and "readonly" not in each.element.attributes]

    @property
    def place(self):
        """The address without its IDs, and the word that tells apart the forms of one address."""
        words = [each["value"] for each in self.all if each.type == "hidden" and each.name in ("of", "act") and each["value"].isalpha()]
        return " ".join([kind_of(self.action.split("?")[0]), *words])

    def control(self, name):
        return next((each for each in self.controls if each.name == name), None)

    def values(self):
        """What a browser would send, apart from the button."""
        sent = {}
        for control in self.all:
            sent.setdefault(control.name, []).extend(control.element.values())
        return sent

    def main_button(self, values):
        """The one that `values` name, or else the one that stands out."""
        own = [each for each in self.buttons if "lang" not in each.attributes]
        return next((each for each in own if values.get(each.attributes.get("name")) == each.attributes.get("value", "")), None) or \
            next((each for each in own if "primary" in each.attributes.get("class", "")), own[-1])

    def press(self, button, values):
        """As a browser, which sends only a file's name unless the form is multipart."""
        said = button.attributes
        action = urllib.parse.urljoin(self.page.path, said.get("formaction", self.action)).split("#")[0]
        sent = self.values() | ({said["name"]: said.get("value", "")} if "name" in said else {}) | values
        is_multipart = "multipart" in said.get("formenctype", self.element.attributes.get("enctype", ""))
        if not is_multipart:
            sent = {name: value[0] if isinstance(value, tuple) else value for name, value in sent.items()}
        if said.get("formmethod", self.method) == "post":
            return self.page.member.send(action, sent, multipart=is_multipart)
        return self.page.member.get(re.sub(r"\?.*", "", action) + "?" + urllib.parse.urlencode(sent, doseq=True))

    def send(self, values):
        return self.press(self.main_button(values), values)


def forms_of(page):
    labels = labels_of(page).labels if page.all("form") else {}
    return [Form(page, element, labels) for element in page.all("form")]


def form_with(page, name):
    return next((form for form in forms_of(page) if form.control(name)), None)


def problem_at(page, control):
    """What the page says about this very control: the line of its summary that leads there, or else the control's own mark."""
    again = next((each.attributes for each in page.all("input") if each.attributes.get("name") == control.name), {})
    is_marked = "aria-invalid" in again or "-error" in again.get("aria-describedby", "")
    return joined(labels_of(page).problems.get(control["id"] or control.name, [])) or "marked as wrong" * is_marked
