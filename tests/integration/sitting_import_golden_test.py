#!/usr/bin/python3
"""A registrar imports a sitting of twelve, corrects it, takes an import back, and reads the board's report."""
import io
import re
import subprocess
import types
import zipfile

from exam_installation import ASSOCIATION
from renewal_office import as_workbook
from system import wait_until
from golden_exams import GoldenExams, day as day_in
from workspace import Member, Workspace

import mailbox_reader

DAY = day_in(0)
IMPORT = "Import what is ready"


def zipped(files):
    archive = io.BytesIO()
    with zipfile.ZipFile(archive, "w", zipfile.ZIP_DEFLATED) as writer:
        for name, content in files.items():
            writer.writestr(name, content)
    return archive.getvalue()


def document(number, more=""):
    lines = ["Seat: marzipan", "Vignette 1", f"I would listen to the {number} families first.{more}",
             "Vignette 2", f"I would bring the {number} agencies to the table.{more}"]
    body = "".join(f"<w:p><w:r><w:t>{line}</w:t></w:r></w:p>" for line in lines)
    return zipped({"word/document.xml": f"<w:body>{body}</w:body>", "docProps/core.xml": "<creator>marzipan</creator>",
                   "word/header1.xml": "<w:p><w:r><w:t>marzipan</w:t></w:r></w:p>"})


def scores(cases, *counts):
    return "scores.csv", ("Candidate ID,Score\n" + "".join(f"{case.id},{count}/60\n" for case, count in zip(cases, counts))).encode()


def trial(registrar, *files, place=ASSOCIATION, day=DAY):
    return registrar.get(f"/staff/{place}/sittings/{day}/import").submit("Start the trial run", **{"files[]": list(files)})


def says(page, *texts):
    for text in texts:
        assert text in page.text, (text, page.text[:6000])
    return page


def check_odd_files(exams, registrar, stranger):
    """These are trial runs only."""
    one, two = ([["ID", "Correct"], [case.id, 48]] for case in exams.cases[:2])
    book = as_workbook(Morning=[["Results"], *one], Old=two, Empty=[], Short=one[:1], Broken=[["<"]])
    trial(registrar, ("book.xlsx", book), ("noted.xlsx", as_workbook(comments={"B2": "Left early", "A9": "Checked"}, Only=two)))
    for count in (100, 101):
        rows = "".join(f"{exams.cases[0].id},48,Code {number}\n" for number in range(count))
        page = says(trial(registrar.unseen, ("many.csv", f"ID,Correct,Status\n{rows}".encode())), f"{count} questions", "Code 99")
        assert "Code 100" not in page.text and ("The others follow" in page.text) == (count == 101), page
    stranger.get(f"/staff/VAIMH/sittings/{DAY}/import")
    exams.seen.member("registrar", ASSOCIATION, name=exams.cases[0].name).get(f"/staff/{ASSOCIATION}/sittings/{DAY}/import")


def check_replacing(exams, registrar, network):
    """The first essays are as long as essays can be.  Afterward, nothing is on record."""
    case = exams.cases[0]
    first = trial(network, scores([case], 40), (f"{case.id}.docx", document(77, " I would ask again." * 1570)), place="network")
    first = says(first.submit(IMPORT), "2 of 2 went through")
    exams.wait_quiet()
    page = says(trial(registrar, scores(exams.cases, 41, 42), (f"{case.id}.docx", document(78))), "2 questions", "Ready: 1 score")
    answers = {each.attributes["name"]: "replace" for each in page.all("select") if "Replace" in each.text}
    page = says(page.submit(IMPORT, **answers), "Nothing was imported yet", "Replaces 40")
    second = says(page.submit(IMPORT), "3 of 3 went through")
    exams.wait_quiet()
    says(first.submit("Take the import back", reason="Too late"), "nothing was taken back")
    says(second.submit("Take the import back", reason="The wrong files"), "took this import back", "3 of 3 taken back")
    says(network.get(first.path).submit("Take the import back", reason="Wrong too"), "took part of", "1 of 2 taken back",
         "What was not taken back", "essays. This was changed or removed")
    says(registrar.get(f"/staff/{ASSOCIATION}/sittings/{DAY}/import"), "Taken back")


def check_importing(exams, registrar, stranger):
    essays = {f"essays/{case.id}.docx": document(number) for number, case in enumerate(exams.cases)}
    essays[f"essays/{exams.cases[11].id}.docx"] = document(11, " Yo empezaría por escuchar a la madre y al bebé en su casa, con calma." * 9)
    files = scores(exams.cases, 47, 47, 47, *[52] * 9), ("all.zip", zipped(essays)), ("late.pdf", b"%PDF-1.7"), ("none.txt", b"")
    page = says(trial(registrar, *files), "12 scores and 12 examinees' essays", "late.pdf: This is a PDF", "none.txt: This file is empty",
                "Prompt 2: The form with twelve questions I would bring the 5 agencies", "in English", "in Spanish")
    done = says(page.submit(IMPORT), "24 of 24 went through", f"({exams.cases[0].id}): essays")
    assert page.submit(IMPORT).path == done.path
    exams.wait_quiet()
    says(trial(registrar, *files), "not imported again: 24", "Nothing new is ready")
    says(trial(stranger.unseen, *files, place="VAIMH"), "Nothing new is ready")
    assert stranger.get(done.path.replace(ASSOCIATION, "VAIMH")).status == 404
    says(trial(registrar, (f"{exams.cases[1].id}.docx", document(2))), "is already on record for", "Nothing new is ready")
    return done


def press(desk, path, action, **more):
    hidden = dict(re.findall(r'name="(csrf|\w+_version)" value="([^"]*)"', desk.get(path).html))
    page = desk.send(path, hidden | {"do": action} | more)
    assert page.status == 200, page
    return page


def open_seats(exams, reader, count=12):
    """Their desk, and its seats by the number in the essay."""
    desk, seats = Member(types.SimpleNamespace(port=exams.port + 1)), {}
    desk.sign_in(exams.fresh_link(reader))
    for path in wait_until("all offers", lambda: len(found := set(re.findall(r"/seat/\w{13}", desk.get("/").html))) == count and found):
        page = press(desk, path, "accept")
        assert "marzipan" not in page.html and "docx" not in page.html
        seats[int(re.search(r"listen to the (\d+) families", page.text)[1])] = path
    return desk, seats


def decide_split(exams):
    """A committee's paper has no counted sheets, and is part of its group all the same."""
    chief = Workspace(exams).add("chief-reader", "network", "Chris Markwell", email="chris@office.example")
    handle, = wait_until("the split", lambda: [row["handle"] for row in exams.doors.ctl("exam", "list") if row["state"] == "unassignable"])
    chief.get(f"/staff/network/papers/{handle}").submit("Send to the committee")
    chief.get(f"/staff/network/committee/{handle}").submit("Propose these", reason="Sound.", **{f"trait{n}": 3 for n in range(1, 5)})


def schedule_retake(exams, case, part):
    day = day_in(400)
    exams.publish(case.event("exam.retake.requested", {"part": part, "requestedOn": DAY, "sittingOn": day}),
                  case.event("exam.scheduled", {"examId": "EX-2", "sittingOn": day}))
    exams.wait_quiet()
    return day


def appeal(exams, registrar, case):
    """The new reading passes once a retake has its day, so the paper comes back from an earlier attempt."""
    exams.publish(case.event("exam.appeal.requested", {"examId": "EX-1", "kind": "APPEAL_RESCORE", "requestedOn": DAY}))
    day = schedule_retake(exams, case, 2)
    says(trial(registrar, (f"{case.id}.docx", document(9)), day=day), "at an earlier sitting", "Nothing new is ready")
    for reader in [exams.newcomer(capacity=50) for _ in range(2)]:
        desk, seats = open_seats(exams, reader, 1)
        press(desk, seats[9], "submit", **{f"score:trait{n}": 4 for n in range(1, 5)})
        press(desk, seats[9], "known", known="no")
    wait_until("the new result", lambda: len(exams.told("exam.result.released")) == 13)


def check_taking_back(exams, registrar, done):
    """By now most are endorsed, the essays of two are withdrawn, and one has a retake scheduled."""
    schedule_retake(exams, exams.cases[1], 1)
    says(trial(registrar, scores(exams.cases[1:4], 50, 47, 40)), "has gone on to a retake", "is endorsed already")
    page = says(registrar.get(done.path), "They have gone on to a retake")
    says(page.submit("Take the import back", reason="Another sitting's files"), "22 of 24 taken back", "essays. This was changed")
    says(registrar.get(f"/staff/{ASSOCIATION}/exam-report"), "No result of this period", "once a group of ten")
    exams.seen.skip_letters()
    says(trial(registrar, scores(exams.cases[1:], 50), (f"{exams.cases[1].id}.docx", document(79))).submit(IMPORT), "2 of 2 went through")


def check_turning_an_earlier_score(exams, registrar):
    """An import and its undoing each send one correction, and none about a state in between."""
    def corrections():
        exams.wait_quiet()
        return sum("A correction to your exam" in letter.subject for letter in mailbox_reader.letters(exams.state))

    before, page = corrections(), trial(registrar, scores(exams.cases[1:], 40))
    answers = {each.attributes["name"]: "replace" for each in page.all("select") if "Replace" in each.text}
    page = says(page.submit("Try again with my answers", **answers).submit(IMPORT), "1 of 1 went through")
    says(page.submit("Take the import back", reason="The wrong file"), "1 of 1 taken back")
    wait_until("two corrections", lambda: corrections() == before + 2)


def check_a_parked_score(exams, registrar):
    """The mark is the one that a dead letter leaves on its record."""
    exams.redis("HSET", exams.redis("KEYS", f"{{intake:*}}:a:application:{exams.cases[2].id}"), "_p", "1")
    for options in (("-wD", "-d"), ("-wU", "-u")):
        subprocess.run(["s6-svc", "-T", "120000", *options, f"{exams.state}/run/service/intake.0"], check=True)
    page = says(trial(registrar, scores(exams.cases[2:], 50)).submit(IMPORT), "0 of 1 went through", "What had no result yet")
    assert "What came in" not in page.text


def check_report(exams, registrar, network, stranger):
    readers = [exams.newcomer(capacity=50, languages=["en", "es-MX"]) for _ in range(2)]
    desks = [open_seats(exams, reader) for reader in readers]

    def score(numbers):
        for number in numbers:
            for (desk, seats), points in zip(desks, ([4, 4, 4, 4 - (number == 9)], [4, 5, 4 + (number < 3 or number == 9), 4])):
                press(desk, seats[number], "submit", **{f"score:trait{n}": value for n, value in enumerate(points, 1)})
                press(desk, seats[number], "known", known="no")
            if number == 9:
                decide_split(exams)
        wait_until("the results", lambda: len(exams.told("exam.result.released")) == numbers.stop)
        return registrar.get(f"/staff/{ASSOCIATION}/exam-report?sitting={DAY}")

    says(score(range(9)), "once a group of ten", "wait for their result, or for that of an appeal: 3")
    agreement = "The relationship at the center 10 90% to 100% 90% to 100% Thinking 10 0% to 10% 90% to 100% Reflection 10 60% 90% to 100%"
    says(score(range(9, 10)), agreement)
    report = says(score(range(10, 12)), agreement)
    appeal(exams, registrar, exams.cases[9])
    says(registrar.get(report.path), agreement, "Everyone 9 of 12 (75%) 12 of 12 (100%) 9 of 12 (75%)", "group is full: 2", "12 in 0 to 14 days")
    exams.publish(exams.cases[0].event("exam.part.withdrawn", {"examId": "EX-1", "part": 2, "reason": "The wrong essays"}))
    exams.wait_quiet()
    says(network.get("/staff/network/exam-report"), agreement, "9 of 11 (82%)", "were taken back: 1")
    exams.publish(exams.cases[10].event("exam.part.withdrawn", {"examId": "EX-1", "part": 2, "reason": "The wrong essays"}))
    exams.wait_quiet()
    says(registrar.get(report.path), agreement, "group is full: 1")
    says(stranger.get("/staff/VAIMH/exam-report"), "No result of this period", "once a group of ten")
    exams.seen.type("+~exam stats")
    exams.seen.skip_letters()


def main():
    with GoldenExams("sitting_import", mentors=12, readers=0, settings="committee_members = 1\n") as exams:
        exams.seen.mask(r"( I would ask again\.){1570}", " <and so on>")
        exams.advance("1d")
        exams.publish(*(case.event("exam.scheduled", {"examId": "EX-1", "sittingOn": DAY}) for case in exams.cases))
        exams.wait_quiet()
        registrar, network, stranger = (exams.seen.member("registrar", place) for place in (ASSOCIATION, "network", "VAIMH"))
        exams.seen.play(check_odd_files, exams, registrar, stranger)
        exams.seen.play(check_replacing, exams, registrar, network)
        done = exams.seen.play(check_importing, exams, registrar, stranger)
        exams.seen.play(check_report, exams, registrar, network, stranger)
        exams.seen.play(check_taking_back, exams, registrar, done)
        exams.seen.play(check_turning_an_earlier_score, exams, registrar)
        check_a_parked_score(exams, registrar.unseen)


if __name__ == "__main__":
    main()
