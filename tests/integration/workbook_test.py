#!/usr/bin/python3
"""An association leaves.  "Download everything" has its decisions, entries, and notes, and none of what it names as left out."""
import io

import openpyxl
from files_house import MASS, VIRGINIA, files_house
from renewal_office import sees


def workbook(member, association):
    """Each sheet's rows, by their headings."""
    page = member.get(f"/staff/{association}/lists").follow("Download everything")
    tables = {sheet.title: list(sheet.values) for sheet in openpyxl.load_workbook(io.BytesIO(page.body))}
    return {name: [dict(zip(rows[0], row)) for row in rows[1:]] for name, rows in tables.items()}


def decisions(member, case):
    rows = [row for row in workbook(member, case.association)["Decisions"] if row["Application"] == case.id]
    page = member.get(case.url).text
    assert all(row["Date"] and row["Decision" if row["Kind"] == "Review" else "What happened"] in page for row in rows), (rows, page)
    return [(row["Kind"], row["Decision"]) for row in rows]


def check_a_portals_decisions(house, vale):
    case = house.submitted("Perry Portal", VIRGINIA)
    case.story = "more-information"
    assert decisions(vale, case) == []
    house.office.tell(*case.review())
    house.system.wait_quiet()
    asked = ("Result", "More information needed")
    assert decisions(vale, case) == [("Review", "Ask for more information")] * 2 + [asked]
    house.office.tell(*case.second_review())
    house.system.wait_quiet()
    assert sorted(decisions(vale, case)) == [("Result", "Endorsed"), asked, *[("Review", "Approve")] * 2]


def check_a_coordinators_decisions(house, robin):
    case = house.submitted("Noor Example", remark="Secret rating")

    def decide(decision):
        return sees(robin.get(case.url + "/decision").submit("Continue", decision=decision, reason="Secret reason", words="Secret words",
                                                             about="training-question").submit("Record it"))

    sees(decide("defer").submit("Undo"))
    decide("more")
    house.pass_time()
    expected = [("Decision", "Defer"), ("Correction", None), ("Decision", "Ask for more information"), ("Result", "More information needed")]
    assert decisions(robin, case) == expected
    sees(robin.get(case.url), "Secret reason", "Secret words", "Secret rating")
    notes = [f"Note {number}: " + "long " * 780 + "end" for number in range(30)]
    for note in notes:
        sees(robin.post(case.url, note=note))
    assert "Note 0:" not in robin.get(case.url).text, "the log is longer than the page shows"
    sheets = workbook(robin, MASS)
    assert [(row["Kind"], row["Decision"]) for row in sheets["Decisions"] if row["Application"] == case.id] == expected
    assert "Secret" not in str(sheets)


def main():
    with files_house() as house:
        robin, vale = (house.workspace.add("coordinator", association) for association in (MASS, VIRGINIA))
        check_a_portals_decisions(house, vale)
        check_a_coordinators_decisions(house, robin)


if __name__ == "__main__":
    main()
