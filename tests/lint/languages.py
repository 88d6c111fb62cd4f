#!/usr/bin/python3
"""No text is missing in one language (common/web/language/wf_language.h).  Run it from the top folder."""
import json
import pathlib
import re
import sys

STRING = r'"(?:[^"\\]|\\.)*"'
STRINGS = rf"((?:\s*{STRING})+)"
MARKED = re.compile(r"\[\[(.*?)\]\]", re.S)
SAME_IN_BOTH = {"Endorse", "English", "Español", "LinkedIn"}
ORIGIN = re.compile(r"model-made|read by ", re.I)
APPLICANTS_LABELS = "state|requirement|fee|degree|work|format|topic|role|document"
TRANSLATED_LETTERS = ("rating", "registry", "application", "registration", "exam-feedback", "renewal", "audit", "standing",
                      "leave", "sanction", "reinstatement", "retirement")


def joined(strings):
    return "".join(json.loads(string) for string in re.findall(STRING, strings))


def skeleton(text):
    """What a translation must keep.  A straight quote would end an attribute."""
    return set(re.findall(r'{{.*?}}|<[^>]*>|"', text))


def texts_of(path):
    content = path.read_text()
    if path.name == "labels.def":
        return re.findall(rf'^WF_LABEL\("(?:{APPLICANTS_LABELS})", "[^"]*", "(.*)"\)', content, re.M)
    if path.suffix == ".def":
        return [joined(text) for text in re.findall(rf"^\w+\((?:\s*(?:\w+|{STRING}),)+{STRINGS}\)", content, re.M)]
    if path.suffix == ".conf":
        return re.findall(r'disclaimer = "(.*?)"', content)
    return MARKED.findall(content)


def unmarked_words(path):
    rest = re.sub(r"{{.*?}}|<code>.*?</code>|&\w+;", " ", MARKED.sub(" ", path.read_text()), flags=re.S)
    shown = re.findall(r'\b(?:aria-label|alt|title|placeholder)="([^"]*)"', rest) + [re.sub(r"<[^>]*>", " ", rest)]
    return [word for word in re.findall(r"[^\W\d]{2,}", " ".join(shown)) if word not in SAME_IN_BOTH]


def catalogs():
    spanish, covered = {}, set()
    for path in sorted(pathlib.Path("common/web/language/es").glob("*.po")):
        content = path.read_text()
        covered.update(map(pathlib.Path, re.findall(r"^# Covers: (\S+)", content, re.M)))
        if not ORIGIN.search(content.partition("msgid")[0]):
            yield f'{path}: its head must say "model-made" or "read by" whom'
        if "#, fuzzy" in content:
            yield f"{path}: a fuzzy translation is shown in English"
        for pair in re.findall(rf"^msgid{STRINGS}\s*msgstr{STRINGS}", content, re.M):
            english, translated = map(joined, pair)
            if english and skeleton(english) != skeleton(translated):
                yield f"{path}: placeholders, tags, or quotes differ: {english}"
            if english and spanish.setdefault(english, translated) != translated:
                yield f'{path}: another file translates "{english}" as "{spanish[english]}"'
    yield from coverage(spanish, covered)


def coverage(spanish, covered):
    for path in sorted(covered):
        for text in dict.fromkeys(texts_of(path)):
            if text and not spanish.get(text):
                yield f"{path}: no Spanish for msgid {json.dumps(text, ensure_ascii=False)}"
        if path.suffix == ".html" and unmarked_words(path):
            yield f"{path}: outside [[ ]]: {' '.join(unmarked_words(path))}"
    for path in pathlib.Path("services").rglob("templates/*.html"):
        if path not in covered and texts_of(path):
            yield f"{path}: no file in common/web/language/es covers it"
    sources = covered | {path for top in ("common", "services") for path in pathlib.Path(top).rglob("*s.def")
                         if path.name.endswith(("_texts.def", "_reasons.def"))}
    for text in sorted(spanish.keys() - {text for path in sources for text in texts_of(path)}):
        yield f"common/web/language/es: nothing says this in English: {text}"


def letters():
    folder = pathlib.Path("deploy/mail")
    names = {path.name for start in (*TRANSLATED_LETTERS, "es/") for path in folder.glob(f"{start}*.txt")}
    for name in sorted(names):
        english, spanish = folder / name, folder / "es" / name
        if not (english.exists() and spanish.exists()):
            yield f"{folder}: {name} is missing in one language"
        elif skeleton(english.read_text()) - {'"'} != skeleton(spanish.read_text()) - {'"'}:
            yield f"{spanish}: its placeholders differ from the English"
        elif not ORIGIN.search(spanish.read_text()[:400]):
            yield f'{spanish}: its head must say "model-made" or "read by" whom'


if __name__ == "__main__":
    sys.exit("\n".join([*catalogs(), *letters()]) or 0)
