"""An association without a portal, in the middle of its renewal season: a real relay, and a coordinator."""
import contextlib
import csv
import datetime
import io
import re
import types
import zipfile

from relay import Relay
from system import System, wait_until
from workspace import Member, Workspace

ASSOCIATION = "SCIMHA"  # opens October 1, due December 31, late through January 31; $25 and 15 hours
BASE = f"/staff/{ASSOCIATION}"
HEADINGS = ["Name", "Email", "Endorsement", "Endorsed on", "Renewed through"]


def as_workbook(before="", /, comments=None, colored=(), **sheets):
    """`comments` are by cell, such as "A2".  The rows with the numbers in `colored` are yellow, and the others white."""
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w") as book:
        book.writestr("xl/workbook.xml", f'<workbook xmlns:r="r">{before}<sheets>%s</sheets></workbook>' % "".join(
            f'<sheet name="{name}" r:id="{name}"/>' for name in sheets))
        book.writestr("xl/_rels/workbook.xml.rels", "<Relationships>%s</Relationships>" % "".join(
            f'<Relationship Id="{name}" Target="{name}.xml"/>' for name in sheets))
        for name, rows in sheets.items():
            book.writestr(f"xl/{name}.xml", "<worksheet>%s%s</worksheet>" % ("".join(
                "<row>%s</row>" % "".join(f'<c s="{int(number in colored)}"><is><t>{cell}</t></is></c>' for cell in row)
                for number, row in enumerate(rows, 1)), "<legacyDrawing/>" if comments else ""))
            book.writestr(f"xl/_rels/{name}.xml.rels", '<R><Relationship Id="c" Type="a/comments" Target="notes.xml"/></R>')
        book.writestr("xl/notes.xml", "<comments>%s</comments>" % "".join(
            f'<comment ref="{cell}"><text><r><t>{text}</t></r></text></comment>' for cell, text in (comments or {}).items()))
        book.writestr("xl/styles.xml", '<s><fills><fill><fgColor theme="0"/></fill><fill><fgColor rgb="FFFFFF00"/></fill></fills>'
                      '<cellXfs><xf fillId="0"/><xf fillId="1"/></cellXfs></s>')
    return file.getvalue()


def as_csv(*rows):
    text = io.StringIO()
    csv.writer(text).writerows(rows)
    return text.getvalue().encode()


def email_of(name):
    return "".join(letter for letter in name.lower() if letter.isascii() and letter.isalnum()) + "@home.example"


def sees(page, *phrases, status=200):
    assert page.status == status, page
    for phrase in phrases:
        assert phrase in page.text, f"{phrase!r} is not on {page}"
    return page


def answer(page, button, answers):
    """`answers`: by row number."""
    fields = {field.attributes.get("aria-label"): field.attributes.get("name") for field in page.all("input", "select")}
    return page.submit(button, **{fields[f"Answer for row {row}"]: value for row, value in answers.items()})


def id_found(page, name):
    """After a search of People, without opening a further page."""
    return (page.named("a", name).attributes["href"] if page.path.endswith("/people") else page.path).rpartition("/")[2]


def stranger(office):
    return Member(types.SimpleNamespace(port=office.system.port))


def figures_of(member, path):
    """The board's totals by their labels.  They add up, and each number on the page is the length or the sum of its list."""
    page, totals = sees(member.get(path)), {}
    for link in page.all("a"):
        url = link.attributes["href"]
        if "/figures/" in url or "?event=" in url:
            count = int(link.text.split()[0])
            assert sees(member.get(url + "&page=all" * (count > 50))).html.count('<th scope="row">') == count, (url, link.text)
    for url, amount in re.findall(r'<small><a href="([^"]+)">[^<]*</a></small>\s*</div>\s*<b>([^<]+)</b>', page.html):
        listed = sees(member.get(url.replace("&amp;", "&")), f"Paid in all: {amount}.")
        amounts = re.findall(r">\$([\d,.]+)</td>", listed.html)
        assert round(sum(float(one.replace(",", "")) for one in amounts), 2) == float(amount[1:].replace(",", "")), listed
    for row in re.findall(r"All endorsements</th>(.*?)</tr>", page.html, re.S):
        totals |= {label: int(count) for label, count in re.findall(r'data-label="([^"]+)">(?:<a[^>]*>)?(\d+)', row)}
    start, new, back, moved, lapsed, left, end = list(totals.values())[:7]
    assert start + new + back + moved - lapsed - left == end, totals
    return totals


class Office:
    def __init__(self, system, relay, year=None, association=ASSOCIATION):
        self.system, self.relay, self.workspace = system, relay, Workspace(system)
        self.base = f"/staff/{association}"
        self.year = year or system.doors.today().year + 1
        self.due = f"{self.year}-12-31"
        self.go_to(self.year, 10, 10)
        self.robin = self.workspace.add("coordinator", association)

    def advance(self, span):
        self.system.doors.ctl("clock", "advance", span)

    def join(self, comparison, **fields):
        """Orders the join, and waits out its time for Undo."""
        self.advance("5m")  # The letters of earlier acts wait as long, and would race the join to an address.
        ordered = sees(comparison.submit("Join", **fields), "We will join")
        self.advance("31m")
        return ordered

    def go_to(self, *day, hour=16, minute=0):
        """In UTC; the usual hour is around noon at the association."""
        offset = datetime.timedelta(milliseconds=self.system.doors.ctl("clock", "show")["offset_ms"])
        span = datetime.datetime(*day, hour, minute, tzinfo=datetime.UTC) - datetime.datetime.now(datetime.UTC) - offset
        if span.days:
            self.advance(f"{span.days}d")
        self.advance(f"{span.seconds // 60 + 1}m")

    def get(self, path):
        return self.robin.get(self.base + path)

    def row(self, name, endorsement="IFA", email=None):
        return [name, email_of(name) if email is None else email, endorsement, "2019-05-20", self.due]

    def import_form(self):
        return self.get("/import")

    def trial(self, *rows, kind="endorsed"):
        return self.import_form().submit("Start the trial run", kind=kind, file=("list.csv", as_csv(*rows)))

    def endorse(self, *rows):
        released = self.trial(HEADINGS, *rows).submit("Import").follow("Release").submit("Release the import")
        sees(released, "The import is released for", "deadlines have started")

    def finished(self, progress):
        """The page of a bulk act, once that is done."""
        wait_until("the end of a bulk act", lambda: "Finished" in self.robin.get(progress.path).text, 300)
        return self.robin.get(progress.path)

    def search(self, words):
        return self.robin.send(self.base + "/people", {"find": words})

    def person(self, name):
        return self.search(name).found(name)

    def id_of(self, name):
        return id_found(self.search(name), name)

    def letters(self, name, subject):
        return [letter for letter in self.relay.letters() if letter.to == email_of(name) and subject in letter.subject]

    def link(self, name, subject=""):
        """The renewal link in the first letter to them with this subject."""
        return wait_until(f"a letter to {name}", lambda: self.letters(name, subject))[0].find("renew")


@contextlib.contextmanager
def open_office(association=ASSOCIATION):
    with contextlib.closing(Relay()) as relay, System(settings=relay.settings()) as system:
        yield Office(system, relay, association=association)
