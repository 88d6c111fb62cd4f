"""What the product's tables and templates have, and the story did not reach."""
import pathlib
import re

from system import ROOT

# Where each table's forms are sent.
PLACES = {"applications": "/applications/N/do/{}", "applications_bulk": "/applications-chosen {}", "association": "/more/fees/{}",
          "people": "/people/N/{}", "people_bulk": "/renewals/{}", "sittings": "/examinees/N/do/{}", "sittings_bulk": "/sittings/N/do/{}"}
OWN_PLACES = {("applications", "paper"): "/paper", ("applications", "paper-known"): "/paper", ("applications", "paper-supervisor"): "/supervisor",
              ("sittings_bulk", "schedule"): "/sittings-schedule"}
TAG = re.compile(r"(\{\{.*?\}\})", re.DOTALL)


def sources(pattern):
    return sorted(path for folder in ("services", "common") for path in pathlib.Path(ROOT, folder).rglob(pattern))


def form_rows():
    """The table, name, and place of each form that has a field.  One with only ACT and GIVEN has at most a reason."""
    for path in sources("*_forms.def"):
        table = path.name.removesuffix("_forms.def")
        text = re.sub(r"/\*.*?\*/", "", path.read_text(), flags=re.DOTALL)
        for name, rows in re.findall(r'^FORM\("(.*?)"(.*?)(?=^\S|\Z)', text, re.MULTILINE | re.DOTALL):
            if re.search(r"^\s+(?!ACT\(|GIVEN\(|REASON|TEXT_|NULL)[A-Z]", rows, re.MULTILINE):
                yield path.name, name, OWN_PLACES.get((table, name), PLACES.get(table, "a place that reach.py does not know").format(name))
    entries = sources("apply_fields.def")[0].read_text()
    for row, kind in set(re.findall(r"^(FIELD|RENEWAL)\((\w+)", entries, re.MULTILINE)):
        yield "apply_fields.def", kind, {"FIELD": "/entry", "RENEWAL": "/renew/N/hours"}[row] + f" {kind}"


def squeezed(text):
    return " ".join(text.split())


def template_controls(path):
    """Each control's type, a pattern for its name, and the words and markup that the template always writes along with it."""
    text = path.read_text()
    sections, around, start = [[]], [], 0
    for piece in TAG.split(text):
        if piece[:3] in ("{{#", "{{^", "{{?"):
            sections.append([])
        elif piece[:3] == "{{/":
            sections.pop()
        elif piece[:2] != "{{":
            sections[-1] += [squeezed(words) for words in re.split(r"<\w+|>|\[\[|\]\]| checked| selected", piece)]
            around += [(start + tag.start(), list(sections)) for tag in re.finditer(r"<(input|select|textarea)\b", piece)]
        start += len(piece)
    for at, enclosing in around:
        tag = text[at:text.index(">", at)]
        name, kind = re.search(r' name="(.*?)"', tag), re.search(r' type="(.*?)"|^<(select|textarea)|$', tag)
        if name and kind[1] not in ("hidden", "submit"):
            pattern = ".*".join(map(re.escape, TAG.split(name[1])[::2]))
            yield kind[1] or kind[2] or "text", pattern, [words for section in enclosing for words in section]


class Reach:
    def __init__(self):
        self.places, self.tried, self.switched = set(), [], []

    @staticmethod
    def note(pages, page, controls):
        if controls:
            pages.append((squeezed(page.html), {control.name for control in controls}))

    @staticmethod
    def has(pages, pattern, words):
        return any(all(each in html for each in words) and any(re.fullmatch(pattern, name) for name in names) for html, names in pages)

    def faults(self):
        for table, name, place in form_rows():
            if not any(each.endswith(place) for each in self.places):
                yield f"{table}: the form {name} was never reached at {place}"
        for path in sources("*.html"):
            controls = list(template_controls(path))
            for kind, pattern, words in controls:
                if kind not in ("checkbox", "radio", "select", "textarea") and not self.has(self.tried, pattern, words):
                    yield f"{path.name}: the box {pattern} was never reached"
            if "gateway" in path.relative_to(ROOT).parts and controls and not any(self.has(self.switched, *control[1:]) for control in controls):
                yield f"{path.name}: its language was never changed"
