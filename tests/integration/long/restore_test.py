#!/usr/bin/python3
"""A restore tells staff what is lost, signs everyone out, and brings back no access: twice in a row, taken back, and on a new machine."""
import json
import pathlib
import re
import shutil
import tempfile
import types

from applicant import Applicant
from own_pages import switch_on_own_pages
from portals import HttpPortal, cloud_event, day, registration
from renewal_office import HEADINGS, as_csv
from system import System, wait_until
from workspace import Member, Workspace

import mailbox_reader

HOME, OTHER, LINE = "MassAIMH", "VAIMH", "were restored from an earlier copy"
BASE = f"/staff/{HOME}"
PEOPLE = ("Avery Instance", "Casey Concerned", "Erin Erased")


class House:
    def __init__(self, system):
        self.system, self.ctl, self.state, workspace = system, system.doors.ctl, pathlib.Path(system.state), Workspace(system)
        self.robin = switch_on_own_pages(workspace, HOME)
        self.casey = workspace.add("coordinator", HOME, name=PEOPLE[1], email="casey@home.example")
        self.other = workspace.add("coordinator", OTHER, name="Oli Other")
        self.chief = workspace.add("chief-reader", "network", name="Chris Chief")
        self.leaver = workspace.add("coordinator", HOME, name="Lee Leaver")
        self.stand_in = workspace.add("stand-in", HOME, name="Sam Standin")
        self.returner = workspace.add("auditor", HOME, name="Remy Returner")
        self.ctl("staff", "add", self.robin.email, "--name", "Robin", "--role", "registrar", "--association", HOME)
        rows = [[name, f"{name.split()[0].lower()}@home.example", "IFA", "2019-05-20", f"{int(day(0)[:4]) + 1}-12-31"] for name in PEOPLE]
        self.robin.get(BASE + "/import").submit("Start", file=("list.csv", as_csv(HEADINGS, *rows))).submit("Import").follow("Release").submit("Release")
        self.tokens = {}
        for portal in ("kept", "once", "twice", "revoked", "again"):
            system.add_portal(portal, HOME)
            self.tokens[portal] = system.token(portal)
        self.ctl("operators", "add", "ann", "--role", "coordinator", "--first")
        self.ctl("operators", "add", "red", "--role", "redactor", "--as", "ann")
        for name in ("Stays", "Ends"):
            self.chief.get("/staff/network/readers/invite").submit("Send", name=f"Reader {name}", email=f"{name.lower()}@read.example", qualified="MHM_P")
        self.tell("person.name.changed", "person/R-1", displayName="Reader Portal")
        self.enroll(True)
        self.reader = Member(types.SimpleNamespace(port=system.port + 1))
        self.reader.sign_in(wait_until("the invitation", self.desk_links).pop())
        self.ada = Applicant(self, "ada@home.example").sign_in()
        self.ada.start("Ada Applicant", "FS-IMH")
        self.links = self.robin.link(), self.ada.link()

    def letters(self, address, words):
        return [letter.text for letter in mailbox_reader.letters(self.state) if letter.to == address and words in letter.text]

    def desk_links(self):
        return set(re.findall(r"\S+/enter/\S+", " ".join(self.letters("stays@read.example", ""))))

    def tell(self, kind, subject, **data):
        answer = HttpPortal(self.system, "kept").post(cloud_event(f"e{hash(str(data))}", kind, subject, **data))
        assert answer.json["result"] == "applied", answer

    def enroll(self, active):
        self.tell("exam.reader.enrolled", "person/R-1", qualifications=[{"category": "MHM_P", "untilOn": "2199-12-31"}], languages=["en"],
                  capacity=3, windowDays=30, active=active)

    def save(self):
        self.system.wait_quiet()
        return self.ctl("backup", "save", str(self.state / f"backups/{len(list(self.state.glob('backups/*.age')))}.age"))["file"]

    def restore(self, *words):
        done = self.ctl("backup", "restore", *map(str, words))
        self.system.start()
        self.system.wait_quiet()
        return done

    def page(self, member, place=HOME):
        member.sign_in()
        return member.get(f"/staff/{place}/today").follow(LINE)

    def works(self, token):
        return HttpPortal(self.system, "", token).get("/v1/outcomes").status == 200


def work_and_revoke(house):
    for name in PEOPLE:
        page = house.robin.get(BASE + "/people").follow(name)
        page.follow("Record a sanction").submit("Record", reason="The board wrote.")
    house.erased = page.path.split("/")[-1]
    house.ctl("people", "erase", house.erased, "--association", HOME, "--reason", "They asked.", "--yes")
    house.ctl("clock", "advance", "31m")
    nico = Applicant(house, "new@home.example").sign_in()
    nico.start("Nico New", "FS-IMH")
    house.ada.add("training")
    for applicant, rater in ((house.ada, "rae"), (nico, "rey")):
        applicant.name_rater(f"{rater.title()} Rater", f"{rater}@work.example")
        link = re.search(r"\S+/rate/\S+", wait_until("the request", lambda: house.letters(f"{rater}@work.example", "/rate/"))[0])[0]
        assert "declined" in Member(applicant.workspace).get(link + "/decline").submit("Decline").path
    assert HttpPortal(house.system, "kept").post(registration("late", "A-late", "P-late")).status == 202
    for portal in ("once", "twice", "twice"):
        house.ctl("portals", "rotate", portal)
    for portal in ("revoked", "again"):
        house.ctl("portals", "revoke", portal, "--reason", "Leaked.")
    house.system.add_portal("again", HOME)
    for member in (house.leaver, house.returner):
        house.ctl("staff", "end", member.email, "--reason", "Left.")
    house.ctl("staff", "add", house.returner.email, "--name", "Remy", "--role", "auditor", "--association", HOME)
    house.ctl("operators", "revoke", "red", "--reason", "Left.", "--as", "ann")
    house.chief.post(house.chief.get("/staff/network/readers").follow("Reader Ends").path, do="end")
    house.enroll(False)
    wait_until("the list", lambda: all(words in (house.state / "audit/erasures").read_text() for words in (f"<{house.erased}", "enrollment ended")))


def check_access(house):
    assert {portal for portal, token in house.tokens.items() if house.works(token)} == {"kept", "once"}
    staff = {row["account"] for row in house.ctl("staff", "list")}
    assert house.leaver.account not in staff and house.returner.account in staff
    assert {row["id"] for row in house.ctl("operators", "list") if row["revoked"]} == {"red"}
    house.chief.sign_in()
    text = house.chief.get("/staff/network/readers").text
    assert all(row in text for row in ("ends@read.example Ended", "Reader Portal Not active", "stays@read.example Invitation created")), text


def signed_in(house):
    return ["Today" in house.robin.get(BASE + "/today").text, "/sign-in" not in house.ada.get(house.ada.home).path,
            "My details" in house.reader.get("/").text]


def check_sessions(house):
    assert signed_in(house) == [False] * 3
    for member, path in ((house.robin, BASE + "/today"), (house.ada, house.ada.home), (house.reader, "/")):
        assert ["must sign in again" in each.get(path).text for each in (member, Member(member.workspace))] == [True, False], path
    assert [house.robin.get(house.links[0]).status, house.ada.get(house.links[1]).status] == [410, 404]
    old = house.desk_links()
    house.reader.get(min(old)).submit("Send me a new link").submit("Send me a new link", email="stays@read.example")
    house.reader.sign_in(wait_until("a new link", lambda: house.desk_links() - old).pop())
    house.ada.sign_in()
    house.robin.sign_in()
    assert signed_in(house) == [True] * 3


def check_notices(house):
    told = (house.robin, house.casey, house.other, house.chief, house.stand_in)
    wait_until("the emails", lambda: all(house.letters(member.email, "had to restore") for member in told))
    assert [len(house.letters(member.email, "had to restore")) for member in (*told, house.leaver, house.returner)] == [1] * 5 + [0] * 2
    page = house.page(house.robin)
    for words in (f"sanction {PEOPLE[0]}", f"sanction {PEOPLE[1]}", "Worked on their application Ada Applicant", "now missing",
                  "Began an application", "A rater Declined to give a rating Ada"):
        assert words in page.text, (words, page.text)
    assert not [words for words in ("Erin", house.erased, "not complete", "board wrote", "A-late", "Ended the role", "sign-in link")
                if words in " ".join(page.html.split())], page.text
    for member, place, sees in ((house.casey, HOME, [True, False]), (house.stand_in, HOME, [False, True]),
                                (house.other, OTHER, [False, False]), (house.chief, "network", [False, False])):
        text = house.page(member, place).text
        assert [f"sanction {name}" in text for name in PEOPLE[:2]] == sees, text
    done = page.submit("Mark as done")
    assert [LINE in member.get(BASE + "/today").text for member in (house.casey, house.stand_in)] == [False, True]
    assert "is marked as done" in house.robin.get(BASE + "/record").follow("What was lost").text
    assert LINE in done.submit("Undo").text
    assert "marked as done" in house.page(house.chief, "network").submit("Mark as done").text


def main(safe):
    with System(settings='sandbox = "yes"\naudit_cycle_seconds = 1\n') as system:
        house = House(system)
        (house.state / "backups").mkdir(exist_ok=True)
        older = house.save()
        work_and_revoke(house)
        new_token, newer = system.token("again"), house.save()
        unsigned = json.dumps({"endings": [{"kind": "operator", "id": "ann", "data": {}}]})
        assert not house.ctl("backup", "announce", text=unsigned)["endings"][0]["ok"], "only a restore needs no signature"
        assert signed_in(house) == [True] * 3
        system.stop()
        for name in ("backups", "audit", "own"):
            shutil.copytree(house.state / name, safe / name)

        house.ctl("backup", "restore", older)
        done = house.restore(older)
        assert done["lost_known"] and not done["not_ended"] and len(done["to_give_again"]) == 3, done
        check_sessions(house)
        check_access(house)
        check_notices(house)

        system.stop()
        house.restore(newer)
        check_access(house)
        assert house.works(new_token), "the revocation that the wrong restore repeated is not a new one"
        text = house.page(house.robin).text
        assert "takes the place" in text and PEOPLE[0] not in text, text

        for more in ([], ["--audit", safe / "audit"]):
            system.stop()
            shutil.rmtree(house.state)
            house.restore(safe / "backups/0.age", "--key", safe / "own/backup.key", *more)
            check_access(house)
            assert (PEOPLE[0] if more else "We cannot list it") in house.page(house.robin).text
        assert house.ctl("audit", "status")["alarms"] == []


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        main(pathlib.Path(folder))
