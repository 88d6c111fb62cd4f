"""Work for the exam office: a paper for the committee, and two examinees whose results are left to import."""
# The other modules of the demo have no annotations.
# mypy: allow-untyped-calls
import csv
import pathlib
from typing import Any

import cast

SPREADSHEET = "sitting-to-import.csv"
ANSWERS = ["In {town}, where I run the visiting program, a wait of nine months meant that we met toddlers instead of babies. I would "
           "ask the board whom we could see this week.",
           "I would sit with Edda and one mother, fill in the form together, and tell the agency what it left out. Thank you, {name}"]


def applications() -> list[Any]:
    result = [cast.Application(number, cast.PLACES[0], story)
              for number, story in enumerate(["mentor-committee", "mentor-sitting", "mentor-sitting"], 151)]
    for application in result:
        application.endorsed = False
    return result


def leave_results(doors: Any, everyone: list[Any]) -> None:
    examinees = [application for application in everyone if application.story == "mentor-sitting"]
    with pathlib.Path(doors.state, SPREADSHEET).open("w", encoding="utf-8", newline="") as file:
        writer = csv.writer(file)
        writer.writerow(["Candidate ID", "Name", "Score", "Essay 1", "Essay 2"])
        for examinee, score, town in zip(examinees, ("54/60", "45/60"), ("Sampletown", "Upper Mockford")):
            doors.publish(examinee.portal, [examinee.event("exam.scheduled", {"examId": "exam-1", "sittingOn": cast.day(0)})])
            writer.writerow([examinee.id, examinee.name, score, *(text.format(town=town, name=examinee.name.split()[0]) for text in ANSWERS)])
