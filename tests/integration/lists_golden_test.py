#!/usr/bin/python3
"""Messy lists come in, with each answer to each question, and the public then looks at the registry."""
import base64
import gzip
import json
import pathlib
import re

from portals import fetch
from renewal_office import ASSOCIATION, HEADINGS, as_csv, email_of, stranger
from golden_office import golden_office, untold, wait_until

LISTS = re.findall(r"^== (\w+) (\S+)\n([^=]+)", pathlib.Path(__file__).with_name("messy_lists.txt").read_text(), re.M)
AT = "MassAIMH"
REGISTRY = f"/registry/{AT}"


def chosen(trial, place):
    """The answers at this place of each question, or else its last."""
    return {field.attributes["name"]: field.options[:place + 1][-1].attributes["value"] for field in trial.all("select")}


def messy_lists_come_in(office):
    office.endorse(*map(office.row, ["Al Abacus", "Bo Bellwether", "Dov Dovetail", "Cy Hours", "Ben Pays"]),
                   office.row("Cleo Cormorant", "IFS"), office.row("Moira Maple", "IMHM-C"))
    office.get("/paper").submit("Open the file", name="Pia Paper", email=email_of("Pia Paper"), category="FS-IMH")
    office.robin = office.workspace.add("coordinator", ASSOCIATION, "Ona Own", email="ona@office.example")
    (path := pathlib.Path(office.system.state, "one.csv")).write_bytes(as_csv(HEADINGS, office.row("Stan Stranger")))
    for options in "None", "CoAIMH --ages old", "CoAIMH --person 2=no-one", "CoAIMH --dates day-first --column Email=email":
        office.ctl("import", "endorsed", str(path), "--association", *options.split())
    office.ctl("import", "list")
    office.ctl("import", "release", "none")
    for kind, name, text in LISTS:
        office.golden.step(name)
        if name == "bank.csv":
            office.person("Dov Dovetail").follow("Record a refund").submit("Save", amount="10", reason="He paid too much.")
        (path := pathlib.Path(office.system.state, name)).write_text(text)
        office.ctl("import", kind, str(path), "--association", ASSOCIATION, "--dry-run")
        trial = office.import_form().submit("Start the trial run", kind=kind, file=(name, text.encode()))
        for _ in range(4):
            if trial.status == 200 and trial.all("select"):
                *_, trial = (trial.submit("Try again", **chosen(trial, place)) for place in (3, 2, 1))
        if name == "checks.csv":
            trial.submit("Download the trial run", format="csv")
            trial.submit("Download the leftovers", format="csv")
        if any(button.text.startswith("Import") for button in trial.all("button")):
            trial.submit("Import")
    office.person("Al Abacus")
    office.get("/today")
    office.trial(HEADINGS)
    office.get("/lists/labels?format=csv")


def shows(office, path, words=""):
    """The registry follows a moment later, so the page is shown once it has these words."""
    return office.golden.page(wait_until(f"{words} on {path}", lambda: words in (page := stranger(office).get(path)).text and page))


def signed(office, path):
    """A credential or a status list.  A list is dated by when it was made."""
    parts = wait_until(path, lambda: (answer := fetch(office.system.http + path)).status == 200 and answer).body.split(b".")
    head, claims = (json.loads(base64.urlsafe_b64decode(part + b"==")) for part in parts[:2])
    if bits := claims["credentialSubject"].pop("encodedList", None):
        claims["seconds"] = claims.pop("exp") - claims.pop("nbf")
        claims["bytes"] = len(gzip.decompress(base64.urlsafe_b64decode(bits[1:] + "==")))
    return office.golden.json(path, {"head": head} | claims)


def the_public_looks_someone_up(office):
    office.golden.has_drawn_ids = False
    sam = office.sam = office.workspace.add("coordinator", AT)
    rows = [office.row("María Ejemplo", "IFS & ECFA"), office.row("Marta Mockup", "IMHM-P"), office.row("Lane Template")[:4] + ["2034-12-31", "Lapsed"],
            ["Maria Ejemplo", "other@home.example", "IMHS", "2036-02-03", "2037-12-31"],
            *(office.row(f"Avery Zz{number:03}", email="") for number in range(101))]
    path = pathlib.Path(office.system.state, "many.csv")
    path.write_bytes(as_csv(["ID", *HEADINGS, "Status"], *([f"m{number}", *row, "Active"][:7] for number, row in enumerate(rows))))
    office.system.doors.ctl("import", "endorsed", str(path), "--association", AT, "--person", "similar=new")
    for rest in "people?page=3", "figures/end?page=3":
        sam.get(f"/staff/{AT}/{rest}")
    wait_until("all names", lambda: len(fetch(f"{office.system.http}/v1{REGISTRY}?limit=999&status=all").json["entries"]) == 106)
    for query in ("page=2", "page=9", "name=ejemplo", "name=Marta+Mokup", "name=Nonesuch", "category=FS", "line=ECMH&lang=es", "status=inactive",
                  "status=all&name=lane", "name=lane", "name=avery&category=FA&line=IMH&page=2", "category=none"):
        shows(office, f"{REGISTRY}?{query}")
    for query in "limit=2&page=2", "limit=1&name=mar&line=IMH&status=all", "status=inactive", "limit=0&page=2", "line=none", "status=none":
        shows(office, f"/v1{REGISTRY}?{query}")
    for path in (f"{REGISTRY}/embed?name=marta", "/registry/VAIMH", "/registry/none", "/registry", "/registry?name=maria",
                 f"/v1{REGISTRY}/issuer", f"/ethics/{AT}", "/ethics/none"):
        shows(office, path)
    for name, query in ("Lane", "status=inactive"), ("Marta", "name=mockup"), ("Maria", "category=MHS"), ("María", "category=FS"):
        office.entry = office.golden.page(stranger(office).get(f"{REGISTRY}?{query}").follow(name))
        shows(office, f"/check?credential={office.entry.path}")
    office.credential = "/v1" + office.entry.path.replace("entry", "credentials")
    signed(office, signed(office, office.credential)["credentialStatus"]["statusListCredential"].removeprefix(office.system.http))
    signed(office, f"/v1{REGISTRY}/status/1")


def searches_and_numbers_have_edges(office):
    for query in (*(f"name=avery&page={page}" for page in (0, 1, 2, 3, 20, 21)), "name=Marta+Mokup", "name=Marta+Mokup&page=2",
                  "name=" + "x" * 120, "name=" + "x" * 121):
        shows(office, f"/registry?{query}")
    for query in ("page=3", "page=4", "page=2x", "page=0000002", "page=00000002", "name=Marta+Mokup&line=ECMH", "name=Marta+Mokup&line=IMH",
                  "name=Marta+Mokup&page=2", "status=inactive&name=nonesuch", "status=&name=marta"):
        shows(office, f"{REGISTRY}?{query}")
    for number in "OOOO-IIII-llll", "0000-1111-222", "0000-1111-22223", "0000-1111-2222x", "", "1" * 40:
        shows(office, f"/check?credential={number}")
    for path in f"{REGISTRY}/embed?name=nonesuch", f"/v1{REGISTRY}/status/0001", f"/v1{REGISTRY}/status/x":
        shows(office, path)
    office.golden.page(stranger(office).send("/check", {"file": "badge.jwt"}))


def an_employer_follows_an_entry(office):
    def link(name, kind):
        office.golden.settle()
        return shows(office, [link for letter in office.letters(name, "") if (link := letter.find(kind))][0])

    def send(page, **fields):
        return office.golden.page(page.member.send(page.path, fields))

    entry, file = office.entry.path, ("badge.jwt", stranger(office).get(office.credential).body)
    send(shows(office, entry + "/follow"), email=email_of("Employer"))
    send(link("Employer", "watcher"), do="confirm")
    send(shows(office, entry + "/listing"))
    send(link("María Ejemplo", "listing"), do="save", place="Exampleton")
    shows(office, REGISTRY + "?name=ejemplo", "Exampleton")
    send(shows(office, "/check"), file=file)
    def watch():
        return office.system.redis("HVALS", office.system.redis("KEYS", "*:watches"))

    active = watch()
    with untold():
        office.sam.get(f"/staff/{AT}/people/m0/end").submit("End", cause="ENDING_RESIGNATION", reason="She wrote.")
    shows(office, entry, "No longer")
    wait_until("the gateway to notice", lambda: watch() != active)
    assert office.system.doors.run("clock", "advance", "31m") == 0
    news, = wait_until("the news", lambda: office.letters("Employer", "has changed"))
    office.golden.show(news.subject, re.split(r"\n\s*\n", news.text))
    send(shows(office, "/check"), file=file)
    send(link("Employer", "watcher"), do="stop")


def a_coordinator_decides_on_the_inactive_registry(office):
    office.sam.get(f"/staff/{AT}/inactive-registry").submit("Turn it off").submit("Make it public")
    office.sam.post(f"/staff/{AT}/inactive-registry", list="neither")
    office.robin.post(f"/staff/{ASSOCIATION}/inactive-registry", list="show")  # Its rules have none.


if __name__ == "__main__":
    with golden_office("lists") as opened:
        opened.golden.mask(r'(?<=Index": ")\d+|(?<=\d#)\d+|(?<=1%3A)\d+', "<n>")
        opened.play(messy_lists_come_in, the_public_looks_someone_up, searches_and_numbers_have_edges, an_employer_follows_an_entry,
                    a_coordinator_decides_on_the_inactive_registry)
