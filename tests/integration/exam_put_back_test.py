#!/usr/bin/python3
"""What readers get of ordinary phrases under each `redaction_check`, and what a registrar can and cannot put back."""
import re

from desk_check_test import opened, set_policy, waiting
from exam_installation import ASSOCIATION, PLAIN, ExamInstallation
from system import wait_until
from workspace import Workspace

import reader

LIST = f"/staff/{ASSOCIATION}/redaction"
PROFILE = {"nicknames": ["Zebbiekins"], "employers": ["Private Practice", "Larkspindle House", "Zebbiekins Counseling"],
           "programmes": ["Home Visiting", "Quorrel Institute"], "supervisors": ["Odile Quill"], "phones": ["555-010-4477"],
           "addresses": ["12 Quince Hollow Road, Fictionburg"]}
ORDINARY = ("private practice", "Home visiting")
OTHERS = ("Larkspindle House", "Quorrel Institute", "Odile Quill", "Fictionburg")
OWN = ("Zebbiekins", "Zebbiekins Counseling", "555-010-4477", "zq@home.example", "Quince Hollow Road")
ESSAY = (f"She could be seen in private practice. Home visiting is slower. I know {', '.join(OTHERS + OWN)}, and I listen first.", PLAIN[1])


def boxes(page):
    """Each passage with a box: its number, and whether it is checked."""
    return {text: (number, bool(checked)) for number, checked, text in re.findall(r'name="remove" value="(\d+)"( checked)?>([^<]*)', page.html)}


def found(text, passages):
    return [passage for passage in passages if passage in text]


def hand_in(exams, check):
    case = exams.cases.pop()
    set_policy(exams, check)
    exams.publish(case.event("person.profile.changed", PROFILE, f"person/{case.person}"))
    exams.sit(case, ESSAY)


def paper(registrar):
    return registrar.get(wait_until("a paper", lambda: re.search(rf'href="({LIST}/(?!delays)[^"]+)"', registrar.get(LIST).html))[1])


def check_never(exams):
    hand_in(exams, "never")
    desk = reader.sign_in(exams.fresh_link(exams.readers[0]))
    opened(desk)
    assert found(desk.page, ORDINARY + OTHERS + OWN) == list(ORDINARY) and "[PROGRAM]" in desk.page and not waiting(exams)
    return desk


def check_suggestions(exams, registrar, desk, check):
    hand_in(exams, check)
    page = paper(registrar)
    assert {text: checked for text, (_, checked) in boxes(page).items()} == {text: text in OTHERS for text in ORDINARY + OTHERS}
    assert found(page.text, OWN) == list(OWN), "the control: the registrar sees what has no box"
    page.submit("See what").submit("Send to the readers")
    opened(desk)
    assert found(desk.page, ORDINARY + OTHERS + OWN) == list(ORDINARY), check


def check_putting_back(exams, registrar, desk):
    """The registrar removes one ordinary phrase and one name, and clears every other box."""
    hand_in(exams, "staffed")
    page, gone = paper(registrar), ("private practice", "Odile Quill")
    back = [text for text in ORDINARY + OTHERS if text not in gone]
    preview = page.submit("See what", remove=[boxes(page)[text][0] for text in gone])
    assert found(preview.text, ORDINARY + OTHERS + OWN) == back
    preview.submit("Send to the readers")
    code = opened(desk)
    assert found(desk.page, ORDINARY + OTHERS + OWN) == back
    return code, back


def check_once_readers_have_it(registrar, desk, code, back):
    """What was put back can still be removed, but nothing else comes back."""
    desk.press(code, "question", prompt="vignette-1")
    page = paper(registrar)
    assert {text: checked for text, (_, checked) in boxes(page).items()} == dict.fromkeys(back, False)
    page.submit("See what", remove=[boxes(page)["Fictionburg"][0]]).submit("Send to the readers")
    wait_until("the new text", lambda: "listen first" in desk.get(f"{desk.base}/seat/{code}"))
    assert found(desk.page, ORDINARY + OTHERS + OWN) == [text for text in back if text != "Fictionburg"]


def main():
    with ExamInstallation(mentors=4, readers=2, profiles=False) as exams:
        registrar = Workspace(exams).add("registrar", ASSOCIATION)
        desk = check_never(exams)
        for check in ("doubts", "always"):
            check_suggestions(exams, registrar, desk, check)
        check_once_readers_have_it(registrar, desk, *check_putting_back(exams, registrar, desk))
    print("exam_put_back_test: ok")


if __name__ == "__main__":
    main()
