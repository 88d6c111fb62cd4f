#!/usr/bin/python3
"""Wherever staff hand in a text file that is not in UTF-8, they see its readings, and it is read once they choose one."""
import io
import json
import pathlib
import subprocess
import zipfile

from exam_installation import ASSOCIATION, PORTAL, ExamInstallation
from portals import cloud_event
from system import ROOT
from uploads import choose_spelling
from workspace import Workspace

NAME = "José Muñoz"
ENCODINGS = {"cp1252": "WINDOWS-1252", "mac_roman": "MACINTOSH"}
BASE = f"/staff/{ASSOCIATION}"
PEOPLE = f"Name,Email,Endorsement,Endorsed on\n{NAME},jose@home.example,IFA,2019-05-20\n"
SCORES = f"essay_id,essay_set,rater1_domain1,rater2_domain1,note\n1,3,2,2,{NAME}\n2,3,1,2,\n"
OUTLINE = f"# Respect\n\n- I listen to {NAME}.\n"
PROBLEM = json.dumps({"seed": "s", "reviewers": [{"id": "ben", "capacity": 1}, {"id": "cleo", "capacity": 1}],
                      "exams": [{"id": "e1", "tokens": [NAME]}]}, ensure_ascii=False)
EVENT = json.dumps(cloud_event("named", "person.name.changed", "person/P-jose", displayName=NAME), ensure_ascii=False)


def page(member, path, button, field, file_name, **fields):
    def hand_in(content, encoding):
        answer = member.get(BASE + path).submit(button, **{field: (file_name, content)}, **fields)
        return (choose_spelling(answer, "José") if encoding else answer).text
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
        "a material": (OUTLINE, page(*ethics, "file", "a.txt"), NAME),
        "its Spanish": (OUTLINE, page(*ethics, "spanish_file", "a.txt"), NAME),
        "a rubric": (f"Criterion,Look for\nNoticing,{NAME}\n", page(*exam, "rubric_file", "a.csv"), NAME),
        "import": (PEOPLE, command(exams, "import", "endorsed", "--association", ASSOCIATION, "--dry-run", "--json"), NAME),
        "publish": (EVENT, command(exams, "publish", "--portal", PORTAL), "0 conflict, 0 invalid"),
        "publish from a pipe": (EVENT, command(exams, "publish", "--portal", PORTAL, is_piped=True), "1 duplicate"),
        "exam stats": (SCORES, command(exams, "exam", "stats", "--scores"), "2 of 2"),
        "exam adjudicate": (SCORES, command(exams, "exam", "adjudicate", "--rules", f"{ROOT}/deploy/exam/rules/asap-3.conf", "--scores"), "decide 2 of 2"),
        "exam assign": (PROBLEM, command(exams, "exam", "assign", "--problem"), "cleo"),
        "exam replay": (f"# Noted by {NAME}\nSeed\n", command(exams, "exam", "replay", "--announced"), ":2: no hash found")}


def check_each_field_has_its_own_choice(coordinator):
    def upload(spanish):
        return choose_spelling(coordinator.get(f"{BASE}/materials/ethics/upload").submit(
            "Read the file", file=("a.txt", OUTLINE.encode("mac_roman")), spanish_file=spanish), "José")

    spanish = "b.txt", "- Escucho al niño.".encode("cp1252")
    refused = upload(("b.pdf", b"%PDF-1.7 \xe2\xe3"))
    assert "We kept a.txt" in refused.text, refused
    for asked in upload(spanish), refused.submit("Read the file", spanish_file=spanish):
        draft = choose_spelling(asked, "niño")
        assert NAME in draft.text and "al niño" in draft.text, draft


def check_an_archive_with_several_encodings(exams, registrar):
    archive = io.BytesIO()
    with zipfile.ZipFile(archive, "w") as files:
        files.writestr("scores.csv", "Name,Correct\nZoë Sample,48\n".encode("cp1252"))
        files.writestr("more.csv", "Name,Correct\nRaúl Sample,48\n".encode("utf-16"))
    asked = registrar.get(f"{BASE}/sittings/{exams.doors.today()}/import").submit("Start the trial run", **{
        "files[]": [("vendor.zip", archive.getvalue()), ("late.csv", f"Name,Correct\n{NAME},48\n".encode())]})
    trial = choose_spelling(asked, "Zoë")
    assert all(name in trial.text for name in ("Zoë Sample", "Raúl Sample", NAME)), trial


def main():
    with ExamInstallation(mentors=1, readers=2) as exams:
        workspace = Workspace(exams)
        coordinator, registrar, chief = (workspace.add(role, ASSOCIATION) for role in ("coordinator", "registrar", "chief-reader"))
        faults = []
        for way, (text, hand_in, proof) in ways_in(exams, coordinator, registrar, chief).items():
            for saved, named in ENCODINGS.items():
                refused, read = hand_in(text.encode(saved), ""), hand_in(text.encode(saved), named)
                remedies = ["its encoding is not UTF-8"] if way.startswith("publish") else ["José as saved on", f'{named} for "José"']
                if not any(remedy in " ".join(refused.split()) for remedy in remedies):
                    faults.append(f"{way} in {saved} gives no remedy: {refused[:900]}")
                if proof not in read:
                    faults.append(f"{way} in {saved} is not read: {read[:900]}")
            if not way.startswith("publish") and proof not in hand_in(text.encode("utf-16"), ""):
                faults.append(f"{way} is not read by UTF-16's mark")
        assert not faults, "\n".join(faults)
        check_each_field_has_its_own_choice(coordinator)
        check_an_archive_with_several_encodings(exams, registrar)


if __name__ == "__main__":
    main()
