#!/usr/bin/python3
"""Essays that were typed into the exam's own Word file go through the import to the registrar's check.  Their ordinary text is left
alone, a name that the writer shares with a vignette is pointed out, and no one else can tell which paper still waits for the check."""
import html
import io
import re
import zipfile

from exam_installation import ASSOCIATION, PORTAL, ExamInstallation
from portals import HttpPortal
from workspace import Workspace

import materials

BASE, SHEET = f"/staff/{ASSOCIATION}", "exam-mentor-clinical.docx"
# The first words of a question, and the paragraphs that are typed below it.
ANSWERS = {
    "What may be happening": ["I think that Odell has learned to ask for very little. A baby who is “no trouble” worries me.",
                              "Tansy may be depressed, and Marisol may see herself in her. In the U.S., many young mothers lack leave."],
    "What do you notice in": ["A wish to rescue, and some irritation. I'd name both to myself first (i.e., before I speak)."],
    "What would you do in the ten": ["I’d put down my pen. First, safety. Second, the relationship.", "1. Ask Marisol to stay.",
                                     "2. Agree on a plan B.", "I would not wait a month, e.g., until the next review."],
    "What do you owe": ["An honest account. As Fraiberg wrote, there are ghosts in the nursery; DC:0-5 would help us describe Odell."],
    "How do you understand the feedings": ["A feeding is a conversation, and Linnea is saying no. Anh learned to count in the NICU."],
    "What strengths": ["Anh notices everything. Her mother is there, and Tobias wants to help. The risk is vitamin D.", "I mean: grief."],
    "How would you begin": ["I would sit with them for a feeding.", "A.", "I would ask what they see.", "B.", "A second visit would follow."],
    "What would you bring": ["I would say the name of the brother."]}


def essay(ending):
    """The import asks about two essays that are the same, so each of the answers gets the ending."""
    typed = ANSWERS | {last: [*ANSWERS[last], ending] for last in ("What do you owe", "What would you bring")}
    filled = io.BytesIO()
    with zipfile.ZipFile(materials.DOCUMENTS / SHEET) as sheet, zipfile.ZipFile(filled, "w") as copy:
        body = sheet.read("word/document.xml").decode()
        for question, paragraphs in typed.items():
            end = body.index("</w:p>", body.index(question)) + len("</w:p>")
            body = body[:end] + "".join(f"<w:p><w:r><w:t>{html.escape(text)}</w:t></w:r></w:p>" for text in paragraphs) + body[end:]
        for name in sheet.namelist():
            copy.writestr(name, body if name == "word/document.xml" else sheet.read(name))
    return filled.getvalue()


def going(page):
    """What is removed if the registrar changes no box."""
    return re.findall(r"(?:<del>|<input[^>]* checked>)([^<]*)", page.html.partition("<form method=\"post\" action")[2].partition("data-check")[2])


def told_while_waiting(exams, coordinator, case):
    read = HttpPortal(exams, PORTAL).get(f"/v1/applications/{case.id}").json
    texts = str(read), exams.said("show", case.id), coordinator.get(f"{BASE}/applications/{case.id}").text
    return [re.findall(r"[^.:'\n]*(?:scored|check(?:ed)? for)[^.'\n]*", " ".join(text.split())) for text in texts], read["exam"]["status"]


def main():
    exams = ExamInstallation(mentors=2, readers=2, check="always")
    initialed, namesake = exams.cases
    initialed.name, namesake.name = "Ana Instance", "Marisol Placeholder"  # "A." above "I would ask" is not Ana's signature.
    with exams:
        exams.doors.ctl("clock", "advance", "1d")  # The approvals have the machine's date, which may be the association's tomorrow.
        workspace, day = Workspace(exams), str(exams.today())
        registrar, chief, coordinator = (workspace.add(role, ASSOCIATION) for role in ("registrar", "chief-reader", "coordinator"))
        materials.publish(chief, ASSOCIATION, "exam", file=SHEET, rubric_file="exam-rubric.xlsx", categories=["MHM_P"])
        materials.take_effect(exams)
        registrar.get(f"{BASE}/sittings-schedule").submit("Schedule them", sittingOn=day, examinee=[initialed.id, namesake.id])
        files = [(f"{initialed.id}.docx", essay("That is how A. I. sees it.")), (f"{namesake.id}.docx", essay("Thank you for reading. Marisol P."))]
        registrar.get(f"{BASE}/sittings/{day}/import").submit("Start the trial run", **{"files[]": files}).submit("Import what is ready")
        exams.wait_quiet()

        first, second = (registrar.get(f"{BASE}/redaction").follow(case.name) for case in exams.cases)
        assert going(first) == ["A. I"] * 2 and "same name as someone in the vignette" not in first.text, (going(first), first)
        assert going(second) == ["Marisol P"] * 2 and "same name as someone in the vignette" in second.text, (going(second), second)
        assert second.text.count("Marisol (writer’s name too)") == 2, second
        preview = first.submit("See what")
        assert all(words in preview.text for words in ("a) I think", "b) A wish", "A. I would ask", "B. A second", "how [NAME]. sees")), preview
        preview.submit("Send to the readers")
        exams.asked(2)
        assert namesake.name in (waiting := registrar.get(f"{BASE}/redaction").text) and initialed.name not in waiting, "only one still waits"
        with_readers, unchecked = (told_while_waiting(exams, coordinator, case) for case in exams.cases)
        assert with_readers == unchecked and all("checked for names and then scored" in str(said) for said in unchecked[0]), (with_readers, unchecked)


if __name__ == "__main__":
    main()
