#!/usr/bin/python3
"""Wherever staff hand in a text file, one that is not in UTF-8 is refused, and is read once they name its encoding."""
import json
import pathlib
import subprocess

from exam_installation import ASSOCIATION, PORTAL, ExamInstallation
from portals import cloud_event
from system import ROOT
from workspace import Workspace

NAME = "José Muñoz"
ENCODINGS = {"cp1252": "WINDOWS-1252", "mac_roman": "MACINTOSH", "utf-16": "UTF-16"}
BASE = f"/staff/{ASSOCIATION}"
PEOPLE = f"Name,Email,Endorsement,Endorsed on\n{NAME},jose@home.example,IFA,2019-05-20\n"
SCORES = f"essay_id,essay_set,rater1_domain1,rater2_domain1,note\n1,3,2,2,{NAME}\n2,3,1,2,\n"
OUTLINE = f"# Respect\n\n- I listen to {NAME}.\n"
PROBLEM = json.dumps({"seed": "s", "reviewers": [{"id": "ben", "capacity": 1}, {"id": "cleo", "capacity": 1}],
                      "exams": [{"id": "e1", "tokens": [NAME]}]}, ensure_ascii=False)
EVENT = json.dumps(cloud_event("named", "person.name.changed", "person/P-jose", displayName=NAME), ensure_ascii=False)


def page(member, path, button, field, file_name, choice="encoding", **fields):
    def hand_in(content, encoding):
        form = member.get(BASE + path)
        assert encoding in [option.attributes["value"] for select in form.all("select") if select.attributes["name"] == choice
                            for option in select.options], form
        return form.submit(button, **{field: (file_name, content), choice: encoding}, **fields).text
    return hand_in


def command(system, *words, is_piped=False):
    def hand_in(content, encoding):
        file = pathlib.Path(system.doors.state, "handed-in")
        file.write_bytes(content)
        done = subprocess.run([system.doors.endorsectl, "--state", system.doors.state, *words, "-" if is_piped else file,
                               *(["--encoding", encoding] if encoding else [])], input=content, capture_output=True, check=False)
        return (done.stdout + done.stderr).decode()
    return hand_in


def ways_in(exams, coordinator, registrar, chief):
    """Each has a text, a function that hands it in, and words that show that it was read."""
    day, case = str(exams.doors.today()), exams.cases[0]
    registrar.get(f"{BASE}/sittings-schedule").submit("Schedule them", sittingOn=day, examinee=[case.id])
    sitting = registrar, f"/sittings/{day}/import", "Start the trial run", "files[]"
    ethics, exam = (coordinator, "/materials/ethics/upload", "Read the file"), (chief, "/materials/exam/upload", "Read the file")
    return {
        "a list": (PEOPLE, page(coordinator, "/import", "Start the trial run", "file", "a.csv", kind="endorsed"), NAME),
        "scores": (f"Name,Correct\n{NAME},48\n", page(*sitting, "a.csv"), NAME),
        "an essay": (f"Vignette 1\n{NAME} waits.\nVignette 2\nI wait.\n", page(*sitting, f"{case.id}.txt"), f"{NAME} waits"),
        "a material": (OUTLINE, page(*ethics, "file", "a.txt", "file_encoding"), NAME),
        "its Spanish": (OUTLINE, page(*ethics, "spanish_file", "a.txt", "spanish_file_encoding"), NAME),
        "a rubric": (f"Criterion,Look for\nNoticing,{NAME}\n", page(*exam, "rubric_file", "a.csv", "rubric_file_encoding"), NAME),
        "import": (PEOPLE, command(exams, "import", "endorsed", "--association", ASSOCIATION, "--dry-run", "--json"), NAME),
        "publish": (EVENT, command(exams, "publish", "--portal", PORTAL), "0 conflict, 0 invalid"),
        "publish from a pipe": (EVENT, command(exams, "publish", "--portal", PORTAL, is_piped=True), "1 duplicate"),
        "exam stats": (SCORES, command(exams, "exam", "stats", "--scores"), "2 of 2"),
        "exam adjudicate": (SCORES, command(exams, "exam", "adjudicate", "--rules", f"{ROOT}/deploy/exam/rules/asap-3.conf", "--scores"), "decide 2 of 2"),
        "exam assign": (PROBLEM, command(exams, "exam", "assign", "--problem"), "cleo"),
        "exam replay": (f"# Noted by {NAME}\nSeed\n", command(exams, "exam", "replay", "--announced"), ":2: no hash found")}


def check_a_kept_file_keeps_its_encoding(coordinator):
    for saved, named in ("utf-8", ""), ("mac_roman", "MACINTOSH"):
        spanish = "b.txt", "- Escucho al niño.".encode("cp1252")
        refused = coordinator.get(f"{BASE}/materials/ethics/upload").submit(
            "Read the file", file=("a.txt", OUTLINE.encode(saved)), file_encoding=named, spanish_file=spanish)
        assert "We kept a.txt" in refused.text, refused
        draft = refused.submit("Read the file", spanish_file=spanish, spanish_file_encoding="WINDOWS-1252")
        assert NAME in draft.text and "al niño" in draft.text, draft


def main():
    with ExamInstallation(mentors=1, readers=2) as exams:
        workspace = Workspace(exams)
        coordinator, registrar, chief = (workspace.add(role, ASSOCIATION) for role in ("coordinator", "registrar", "chief-reader"))
        faults = []
        for way, (text, hand_in, proof) in ways_in(exams, coordinator, registrar, chief).items():
            for saved, named in ENCODINGS.items():
                refused, read = hand_in(text.encode(saved), ""), hand_in(text.encode(saved), named)
                if not any(remedy in " ".join(refused.split()) for remedy in ("or name its encoding", "and choose its encoding")):
                    faults.append(f"{way} in {saved} gives no remedy: {refused[:900]}")
                if proof not in read:
                    faults.append(f"{way} in {saved} is not read: {read[:900]}")
        assert not faults, "\n".join(faults)
        check_a_kept_file_keeps_its_encoding(coordinator)


if __name__ == "__main__":
    main()
