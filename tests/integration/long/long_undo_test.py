#!/usr/bin/python3
"""An Undo of more people than one entry of the Record can name does not read as several."""
import itertools

from renewal_office import ASSOCIATION, HEADINGS, as_csv, open_office
from system import wait_until

PEOPLE = 2001


def finished(member, page):
    wait_until("the end", lambda: "in progress" not in member.get(page.path).text)


def main():
    with open_office() as office:
        member, base = office.robin, f"/staff/{ASSOCIATION}"
        names = map("".join, itertools.product(["bar", "den", "fio", "gus", "hal", "kim", "lor"], repeat=4))
        rows = [[f"Avery {name.title()}", f"{name}@home.example", "IFS", "2019-05-14", office.due] for name in itertools.islice(names, PEOPLE)]
        trial = member.get(f"{base}/import").submit("Start the trial run", kind="endorsed", file=("list.csv", as_csv(HEADINGS, *rows)))
        finished(member, trial.submit("Import"))
        finished(member, member.get(f"{base}/import").follow("Undo").submit("Undo the import", reason="The wrong file."))
        record = member.get(f"{base}/record").text
        assert record.count("Undid an import") == 2, record
        assert record.count("Undid an import (continued)") == record.count("This was done once") == 1, record


if __name__ == "__main__":
    main()
