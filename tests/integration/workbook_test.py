#!/usr/bin/python3
"""An association leaves.  "Download everything" has its decisions, entries, and notes, and none of what it names as left out."""
import contextlib
import csv
import io
import types

import openpyxl
from applications_house import MASS, VIRGINIA, applications_house
from owners import Owners
from renewal_office import as_csv, email_of, sees
from system import wait_until
from uploads import pdf, upload

import cast

MARK = "Do not list on the registry"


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
    assert [(row["Written by"], row["Note"]) for row in sheets["Notes"] if row["Application"] == case.id] == [(robin.name, note) for note in notes]
    assert "Secret" not in str(sheets)


def check_entries(house, robin):
    case = house.draft("Enid Entries")
    house.office.tell(*(case.event("application.training.added", {
        "entryId": f"more-{number}", "topic": "TRAINING_IMH", "hoursHundredths": 125, "completedOn": cast.day(9), "title": f"=Course {number}",
        "description": "Serve and return.", "competencies": ["plain-talk", "not-on-the-list"]}) for number in range(70)),
        case.event("application.entry.withdrawn", {"entryId": "more-0"}),
        case.event("application.rsc.added", {"entryId": "rsc-2", "providerId": case.raters[1].id, "hoursHundredths": 200, "fromOn": cast.day(90),
                                             "untilOn": cast.day(30), "group": True, "aboutGivenRsc": True}))
    house.system.wait_quiet()
    rows = {row["Entry"]: row for row in workbook(robin, MASS)["Entries"] if row["Application"] == case.id}
    sent = [event["data"] for event in case.evidence() if ".added" in event["type"]]
    assert len(rows) == len(sent) + 71 and {row["Section"] for row in rows.values()} == {"Education", "Work", "Training", "Reflective supervision"}, (len(sent), list(rows))
    columns = {"title": "Title", "school": "School", "employer": "Employer", "presenter": "Presenter or sponsor", "frequency": "How often",
               "description": "Description", "hoursPerWeek": "Hours per week"}
    for entry in sent:
        row = rows[entry["entryId"]]
        assert all(row[column] == entry.get(field) for field, column in columns.items()), (entry, row)
        assert (row["Hours"] or 0) * 100 == entry.get("hoursHundredths", 0), row
        assert str(row["Date"].date()) == entry.get("fromOn", entry.get("completedOn")), row
        assert (row["End date"] and str(row["End date"].date())) == entry.get("untilOn"), row
        assert [line.split(":")[0] for line in row["Competencies"].splitlines()] == sorted(entry["competencies"]), row
    unknown, known = rows["more-69"]["Competencies"].splitlines()
    assert known.split(": ", 1)[1] in robin.get(case.url).text and unknown == "not-on-the-list"
    assert (rows["more-69"]["Title"], rows["more-69"]["Description"]) == ("=Course 69", "Serve and return.")
    assert [entry for entry, row in rows.items() if row["Removed"]] == ["more-0"] and rows["edu-1"]["Transcript"] == "Official"
    assert [rows["rsc-2"][column] for column in ("Provider on record", "In a group", "About supervision that they provide")] == [
        case.raters[1].name, "Yes", "Yes"]
    return case


def check_notes_on_people(house, robin, vale, case):
    for person, note in (case.person, "Prefers mornings."), (case.raters[0].id, "Slow to answer."), (case.person, "Taken back."):
        page = sees(robin.post(f"/staff/{MASS}/people/{person}/note", note=note), note)
    sees(robin.get(next(link.attributes["href"] for link in page.all("a") if "undo-note" in link.attributes["href"])).submit("Remove", reason="Wrong page."))
    notes = [(row["Name"], row["Written by"], row["Note"]) for row in workbook(robin, MASS)["Notes"] if not row["Application"]]
    assert sorted(notes) == [(case.name, robin.name, "Prefers mornings."), (case.raters[0].name, robin.name, "Slow to answer.")], notes
    assert workbook(vale, VIRGINIA)["Notes"] == []


def check_what_stays_out_is_named(house, robin, case):
    assert upload(house.office.door, f"applications/{case.id}", "paper-1", pdf("Secret document"), "Secret name.pdf").status < 300
    wait_until("the document", lambda: "Secret name" in robin.get(case.url).text)
    page, sheets = sees(robin.get(f"/staff/{MASS}/lists"), "holds your staff's notes"), workbook(robin, MASS)
    named = [row["Not in this workbook"] for row in sheets["Not included"]]
    assert "Uploaded documents" in named and page.html.partition("Not in the workbook")[2].count("<li>") == len(named)
    sees(page, *named)
    leaving = house.draft("Wyn Withdrawn")
    sees(robin.get(leaving.url + "/do/withdraw").submit("Withdraw it", reason="She is moving."))
    house.system.wait_quiet()
    assert "She is moving." in [row["Note"] for row in workbook(robin, MASS)["Notes"]]
    sees(page, "the reason for a withdrawal is among the notes")
    assert "Secret" not in str(sheets)


def check_her_own_case_stays_out(house, robin):
    case = house.submitted("Cora Coordinator")
    sees(robin.post(case.url, note="Hers: on the file."))
    sees(robin.post(f"/staff/{MASS}/people/{case.person}/note", note="Hers: on the person."))
    house.office.tell(case.event("application.withdrawn", {}))
    cora = house.workspace.add("coordinator", MASS, name=case.name, person=case.person)
    for member, has_it in (robin, True), (cora, False):
        sheets = workbook(member, MASS)
        for name in "Entries", "Decisions", "Notes":
            assert {row["Person ID"] == case.person for row in sheets[name]} == {False, has_it}, (member.name, name)
        assert str(sheets).count("Hers:") == 2 * has_it
        asker = types.SimpleNamespace(association=MASS, account=member.account, person="", role="coordinator")
        with contextlib.closing(Owners(house.system)) as owners:
            for name, to, view in ("PEOPLE_READ", "intake", "workbook"), ("PEOPLE_READ", "intake", "logged"), (
                    "RENEWAL_READ", f"renewal/standing/{MASS}~", "accounts"):
                reply = owners.ask(asker, name, to, {"view": view, "cases": [case.raters[0].id, case.person]})
                assert ("your own" in reply.text) != has_it, (member.name, view, reply)


def check_downloads_mark_the_unlisted(house, robin, applicant):
    base = f"/staff/{MASS}"
    people = as_csv(["Name", "Email", "Endorsement", "Endorsed on", "Renewed through", "OK to list on registry?"],
                    *([name, email_of(name), "IFA", cast.day(1), f"{cast.TODAY.year + 1}-12-31", listed]
                      for name, listed in (("Hana Hidden", "No"), ("Olive Open", "Yes"))))
    sees(robin.get(base + "/import").submit("Start the trial run", kind="endorsed", file=("list.csv", people)).submit("Import"))
    sees(robin.get(f"{base}/people/{applicant.person}/unlist").submit("Do not list", reason="She asked."))
    house.system.wait_quiet()
    for path, marked, other in (("/lists/endorsed?", "Hana Hidden", "Olive Open"), ("/lists/labels?", "Hana Hidden", "Olive Open"),
                                (f"/figures/end?year={cast.TODAY.year}&", "Hana Hidden", "Olive Open"),
                                ("/applications?", applicant.name, "Noor Example")):
        rows = list(csv.DictReader(io.StringIO(robin.get(f"{base}{path}format=csv").body.decode("utf-8-sig"))))
        marks = {row.get("Name") or row["Applicant"]: row[MARK] for row in rows}
        assert list(rows[0])[-1] == MARK and marks.pop(marked) == "Yes" and other in marks and not any(marks.values()), (path, rows)
    rows = list(csv.DictReader(io.StringIO(robin.get(f"{base}/payments?from=2000-01-01&format=csv").body.decode("utf-8-sig"))))
    assert {row["Name"] for row in rows if row[MARK] == "Yes"} == {applicant.name} != {row["Name"] for row in rows}, rows
    elsewhere = house.workspace.add("coordinator", "MI-AIMH")
    for ending in "csv", "xlsx":
        trial = elsewhere.get("/staff/MI-AIMH/import").submit("Start the trial run", kind="endorsed",
                                                              file=(f"list.{ending}", robin.get(f"{base}/lists/endorsed?format={ending}").body))
        sees(trial, "2 ready 0 with a question")
        assert "Row 2: Not listed on the registry" in trial.text and "Row 3: Not listed" not in trial.text, trial


def main():
    with applications_house() as house:
        robin, vale = (house.workspace.add("coordinator", association) for association in (MASS, VIRGINIA))
        check_a_portals_decisions(house, vale)
        check_a_coordinators_decisions(house, robin)
        case = check_entries(house, robin)
        check_notes_on_people(house, robin, vale, case)
        check_what_stays_out_is_named(house, robin, case)
        check_downloads_mark_the_unlisted(house, robin, case)
        check_her_own_case_stays_out(house, robin)


if __name__ == "__main__":
    main()
