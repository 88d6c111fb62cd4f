#!/usr/bin/python3
"""Lists of people and of payments, saved in the ways that people save them, are read as the clean one is, or say why not."""
import csv
import io
import pathlib
import subprocess

from renewal_office import open_office, sees
from uploads import choose_spelling

NAMES = "José Muñoz", "Zoë O’Example"
OTHER_ENCODINGS = {"cp1252": "WINDOWS-1252", "mac_roman": "MACINTOSH"}
QUESTION = "Is every letter right?"


def as_text(rows, **dialect):
    text = io.StringIO()
    csv.writer(text, **dialect).writerows(rows)
    return text.getvalue()


def trial(office, kind, content):
    return office.get("/import").submit("Start the trial run", kind=kind, file=("list.csv", content))


def check_wrong_choices(office, headings):
    """A command's encoding may be named unseen, so one question covers all names, however real they look."""
    names = [f"{first} Example" for first in "María Díaz João Noël López Óscar Chávez Raúl Müller Zoë Jäger Ángel Émile JOSÉ Peña O’Brien".split()]
    rows = [headings, *(office.row(name, email=f"named{number}@home.example") for number, name in enumerate([*names, "Plain Example"]))]
    path = pathlib.Path(office.system.state, "named.csv")
    for saved, read in ("mac_roman", "cp1252"), ("cp1252", "mac_roman"):
        content, named = as_text(rows).encode(saved), OTHER_ENCODINGS[read]
        path.write_bytes(content)
        for encoding, answer, is_asked in (named, [], True), (OTHER_ENCODINGS[saved], ["--read", "spelling/names=right"], False):
            done = subprocess.run([office.system.doors.endorsectl, "--state", office.system.state, "import", "endorsed", path, "--dry-run",
                                   "--association", "VAIMH", "--encoding", encoding, *answer], capture_output=True, text=True, check=False)
            assert (done.returncode != 0, " ".join(done.stdout.split()).count(QUESTION)) == (is_asked, is_asked), done


def check(office, kind, rows):
    clean = sees(trial(office, kind, as_text(rows).encode()), "2 ready", *NAMES).text
    for dialect in {"delimiter": ";"}, {"delimiter": "\t"}, {"quoting": csv.QUOTE_ALL}, {"lineterminator": "\r"}:
        assert trial(office, kind, as_text(rows, **dialect).encode("utf-8-sig")).text == clean, dialect
    assert trial(office, kind, as_text(rows).encode("utf-16")).text == clean
    for encoding in OTHER_ENCODINGS:
        right = choose_spelling(sees(trial(office, kind, as_text(rows).encode(encoding)), "list.csv", "UTF-8"), "José")
        assert right.text == clean, encoding
    sees(trial(office, kind, as_text(rows).encode().decode("cp1252").encode()), "0 ready", "2 with a question", "look garbled")
    sees(choose_spelling(trial(office, kind, as_text(rows).encode("cp1252")), "JosÈ"), '"JosÈ MuÒoz" look garbled', "another encoding")
    sees(right.submit("Import"), "2")  # The encoding goes along to the next step.
    office.system.wait_quiet()


def main():
    with open_office("VAIMH") as office:
        people = [[name, f"person{number}@home.example", *office.row("Any One")[2:]] for number, name in enumerate(NAMES)]
        headings = ["Name", "Email", "Endorsement", "Endorsed since", "Renewed until"]
        for from_a_website in "<b>Ada Sample</b>", "Ada Sample&nbsp;", "Ada O&#39;Example", "Ren&eacute;e Sample":
            sees(office.trial(headings, office.row(from_a_website, email="")), "0 ready", "1 with a question")
        check_wrong_choices(office, headings)
        check(office, "endorsed", [headings, *people])
        sees(office.get("/renewals"), *NAMES)
        check(office, "payments", [["Name", "Email", "Amount", "Date", "Purpose"],
                                   *([*row[:2], "40", f"{office.year}-10-01", "Renewal"] for row in people)])


if __name__ == "__main__":
    main()
