#!/usr/bin/python3
"""An association brings its list of who is endorsed: asked about what is unclear, on the registry at once, no letter
before the release, undone as if it had not been.  The terminal and the workspace have one list of imports.
5,000 rows take less than a minute."""
import itertools
import json
import os
import subprocess

from system import System, dump, wait_until
from workspace import Workspace

import mailbox_reader

ASSOCIATION = "SCIMHA"
LIST = """Endorsed people, as of December 2026;;;;;
;;;;;
Full name;E-Mail;Lvl;Orig. date;Paid thru;Shirt size
Noël Exemplar;noel@import.example;IFS;5/3/2014;12/31/2027;M
Blake Sample;blake@import.example;IMHM;11/20/2019;12/31/2027;L
Casey Mockup;;Infant Family Associate;1/15/2016;12/31/2027;
;lost@import.example;IFA;1/15/2016;12/31/2027;
Total;;3;;;
"""


def run(system, *arguments):
    done = subprocess.run([system.doors.endorsectl, "--state", system.state, "--json", "import", *arguments],
                          capture_output=True, text=True, check=False)
    return done.returncode, json.loads(done.stdout) if done.stdout.startswith(("{", "[")) else done.stderr


def write(system, name, text, letters="cp1252"):
    path = os.path.join(system.state, name)
    with open(path, "w", encoding=letters, newline="\r\n") as file:
        file.write(text)
    return path


def entries(system):
    names = system.doors.registry_names(ASSOCIATION)
    return {name for name in names if name != "Total"}


def check_list(system):
    path = write(system, "endorsed.csv", LIST)
    words = ("endorsed", path, "--association", ASSOCIATION)
    code, told = run(system, *words, "--dry-run")
    assert code == 1 and not told["imported"], told
    assert [(q["row"], q["question"]) for q in told["questions"]] == [(5, "which-mentor")], dump(told["questions"])
    assert [row["why"] for row in told["leftOut"]] == ["no name"], dump(told["leftOut"])
    assert run(system, *words)[1]["imported"] is False and not entries(system), "a question is open"
    words += ("--read", "IMHM=IMHM-C")
    code, told = run(system, *words, "--dry-run")
    assert code == 0 and len(told["people"]) == 3 and not told["questions"], dump(told)
    assert not entries(system), "a dry run changes nothing"
    code, told = run(system, *words)
    assert code == 0 and told["imported"], dump(told)
    wait_until("the registry", lambda: entries(system) == {"Noël Exemplar", "Blake Sample", "Casey Mockup"})
    return words, told["import"], {row["name"]: row for row in told["people"]}


def check_again(system, words, number, people):
    """The same file changes nothing; a corrected one finds the same people."""
    system.wait_quiet()
    standing = f"{ASSOCIATION}~{people['Noël Exemplar']['person']}"
    before = system.story(standing)
    code, told = run(system, *words)
    assert code == 0 and told["import"] == number, dump(told)
    system.wait_quiet()
    assert system.story(standing)["stories"][0]["state"] == before["stories"][0]["state"]
    assert [row["import"] for row in run(system, "list")[1]] == [number]


def check_silence_and_release(system, number):
    system.wait_quiet()
    assert not [l for l in mailbox_reader.letters(system.state) if l.to.endswith("@import.example")]
    code, told = run(system, "release", number)
    assert code == 0, told
    assert run(system, "list")[1][0]["state"] == "released"


def check_undo(system, words, number):
    assert run(system, "undo", number)[0] == 78, "a reason is needed"
    code, told = run(system, "undo", number, "--reason", "the wrong list")
    assert code == 0, told
    wait_until("an empty registry", lambda: not entries(system))
    assert run(system, "undo", number, "--reason", "twice")[0] == 1
    code, told = run(system, *words)
    assert code == 0 and told["import"] != number, "the same file may come again"
    wait_until("the registry", lambda: len(entries(system)) == 3)


def check_one_list(system):
    """Wherever an import is made, released, or undone, both places say the same of it, and find the same people."""
    cora, start = Workspace(system).add("coordinator", "MassAIMH"), "/staff/MassAIMH/import"

    def listed():
        system.wait_quiet()
        return {row["import"]: row for row in run(system, "list")[1] if row["association"] == "MassAIMH"}

    def bring(place, text):
        if place == "terminal":
            code, told = run(system, "endorsed", write(system, "one.csv", text), "--association", "MassAIMH")
            assert code == 0, told
        else:
            cora.get(start).submit("Start the trial run", kind="endorsed", file=("one.csv", text.encode())).submit("Import")

    def act(place, number, word, button, **reason):
        if place == "terminal":
            code, told = run(system, word, number, *(f"--reason={text}" for text in reason.values()))
            assert code == 0, told
        else:
            cora.get(f"{start}/{number}/{word}").submit(button, **reason)

    def agree(number, state, *offered):
        row = listed()[number]
        assert (row["state"], row["count"], row["endorsements"]) == (state, 1, 2), row
        page = cora.get(start).html
        assert tuple(word for word in ("release", "undo") if f"{number}/{word}" in page) == offered, (state, page)
        return row["people"]

    def new_import(place, text):
        before = listed()
        bring(place, text)
        *_, (number, row) = listed().items()
        assert number not in before, (place, row)
        return number

    for n, (maker, actor) in enumerate(itertools.product(("terminal", "workspace"), repeat=2)):
        text = "Name,Email,Endorsement,Endorsed on,Renewed until\n" + "".join(
            f"Una {maker}{actor},una{n}@one.example,{kind},2015-02-03,2027-12-31\n" for kind in ("IFA", "IFS"))
        first = new_import(maker, text)
        people = agree(first, "waits for its release", "release", "undo")
        number = new_import(actor, text.replace("2015", "2016"))
        assert agree(number, "waits for its release", "release", "undo") == people, "a corrected list finds its people"
        assert listed()[first]["state"] == "nothing left" and run(system, "release", first)[0] == 1
        act(maker, number, "release", "Release the import")
        agree(number, "released", "undo")
        act(maker, number, "undo", "Undo the import", reason="the wrong list")
        assert agree(number, "undone") == people
    assert not os.path.exists(os.path.join(system.state, "imports"))


def check_many(system):
    rows = [f"Person {n} Example,p{n}@many.example,IFA,2015-02-03,2027-12-31" for n in range(5000)]
    path = write(system, "many.csv", "Name,Email,Endorsement,Endorsed on,Renewed until\n" + "\n".join(rows), "utf-8")
    code, told = run(system, "endorsed", path, "--association", "VAIMH")
    assert code == 0 and len(told["people"]) == 5000 and not told["leftOut"], dump(told["leftOut"])


def main():
    with System() as system:
        words, number, people = check_list(system)
        check_again(system, words, number, people)
        check_silence_and_release(system, number)
        check_undo(system, words, number)
        check_one_list(system)
        check_many(system)


if __name__ == "__main__":
    main()
