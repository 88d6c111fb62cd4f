"""Each button on Today opens a page on which that thing can be done.  A told house checks each Today that it sees."""
import functools
import pathlib
import re

from system import ROOT

ONLY_LOOKS = re.compile("See|Read ")
LISTS = re.compile(r"/A/(renewals|applications|people)")  # These only lead on to the pages that have the acts.
FILE = re.compile(r"/A/applications/[^/]+")  # Its own acts are a reminder and a note.


@functools.cache
def places_of_acts():
    """Each address that takes a form, and the pages above it."""
    rows = re.findall(r"^staff POST (/A/[^\s?]+)", pathlib.Path(ROOT, "tests/integration/access.txt").read_text(encoding="utf-8"), re.MULTILINE)
    places = {"/".join(row.split("/")[:end]) for row in rows for end in range(3, row.count("/") + 2)}
    places |= {"/A/applications/{}/enter", "/A/applications/{}/raters"}  # Their forms are under /do.
    return re.compile("|".join(place.replace("{}", "[^/]+") for place in places))


def check(page):
    if not re.fullmatch(r"/staff/[\w-]+/today(\?.*)?", page.path):
        return
    for link in page.all("a"):
        if link.attributes.get("class") == "button" and not ONLY_LOOKS.match(link.text):
            path = re.sub(r"^/staff/[\w-]+", "/A", re.split("[?#]", link.attributes["href"])[0])
            assert places_of_acts().fullmatch(path) and not LISTS.fullmatch(path), (link.text, path)
            assert not FILE.fullmatch(path) or link.text == "Follow up", (link.text, path)
