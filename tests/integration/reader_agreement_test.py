#!/usr/bin/python3
"""The chief reader's page "How readers agree" has the right figures, and tells nothing of one paper, of the viewer's own papers, or
of another office.  Beside each viewer who must not see something stands one who does."""
import contextlib
import re
import types

from exam_installation import ASSOCIATION, PORTAL, ExamInstallation, Examiner
from owners import Owners
from renewal_office import sees
from story import application, wait_until
from workspace import Member, Workspace

import materials

EXAM = materials.EXAM | {"categories": ["MHM_P"], "pass": "80%", "rubric": "\n".join(
    ["Criterion | 0 | 1 | 2 | 3 | 4 | 5",
     *(f"{title} | Absent | Poor | Weak | Fair | Good | Fine" for title in ("Safety", "Planning", "Reflection", "Ethics"))])}
OTHER, EMPTY = "VAIMH", "These figures appear once ten"
HIGH, HIGH_STRICT, LOW, LOW_STRICT = (5, 5, 5, 5), (5, 5, 4, 4), (2, 2, 2, 2), (2, 2, 1, 1)


class Offices(ExamInstallation):
    """The last applicant is Virginia's."""

    def __init__(self):
        super().__init__(mentors=21, readers=2, profiles=False, check="never", settings="committee_members = 1\n")
        self.cases.append(application(7500, "west", "mentor", OTHER, "US-VA"))
        self.desks, self.scored, self.form = {}, set(), None

    def _reach_exams(self):
        self.doors.add_portal("west", OTHER)
        super()._reach_exams()

    def outcomes(self, portal):
        return super().outcomes(portal) + super().outcomes("west")

    def publish(self, *events):
        self.doors.publish("west" if OTHER in str(events) else PORTAL, list(events))

    def amend(self, reader, *options):
        self.doors.ctl("exam", "reader", reader.key, *options, "--as", "ann")
        self.wait_quiet()

    def score(self, reader, points):
        if reader not in self.desks:
            self.desks[reader] = Member(types.SimpleNamespace(port=self.port + 1))
            self.desks[reader].sign_in(self.fresh_link(reader))
        desk = self.desks[reader]
        seat, = wait_until("an offer", lambda: set(re.findall(r"/seat/\w{13}", desk.get("/").html)) - self.scored)
        self.scored.add(seat)
        page = desk.get(seat).submit("Accept").submit("No, I do not")
        page = page.submit("Review and lock", **{f"score:trait{number}": str(value) for number, value in enumerate(points, 1)})
        sees(page.submit("Lock my scores").submit("Answer", known="no"))

    def read(self, number, sheets):
        self.sit(self.cases[number], form=self.form)
        for reader, points in sheets.items():
            self.score(reader, points)
        self.wait_quiet()


class Chief:
    def __init__(self, workspace, office, **more):
        self.member, self.base = workspace.add("chief-reader", office, **more), f"/staff/{office}"
        self.member.association, self.member.role = office, "chief-reader"

    def page(self, query=""):
        return sees(self.member.get(f"{self.base}/reader-agreement{query}"), "How readers agree")

    def figures(self, query=""):
        """The words and the drawings."""
        return re.search(r'(?s)<div class="board.*</details>', self.page(query).html)[0]


def the_first_ten(exams, workspace, chief, ash, birch):
    """Birch gives a point less on two criteria.  The first paper's writer is a chief reader too."""
    network, other = Chief(workspace, "network"), Chief(workspace, OTHER)
    exams.form = materials.publish(network.member, "network", "exam", **EXAM)
    materials.take_effect(exams)
    empty = chief.figures()
    for number in range(9):
        exams.read(number, {ash: LOW, birch: LOW_STRICT} if number == 0 else {ash: HIGH, birch: HIGH_STRICT})
        assert EMPTY in empty and chief.figures() == empty
    exams.read(-1, {ash: HIGH, birch: HIGH_STRICT})
    assert chief.figures() == empty and other.figures() == empty, "another office's paper fills no group"
    sees(network.page(), "10 papers are counted")
    exams.read(9, {ash: HIGH, birch: HIGH_STRICT})
    page = sees(chief.page(), "10 papers are counted", "Safety 90% to 100% 90% to 100%", "Reflection 0% to 10% 90% to 100%",
                "Total score 0% to 10% 90% to 100%", f"{ash.name} 10 2 points higher Fairly sure", f"{birch.name} 10 2 points lower Fairly sure")
    assert re.findall(r'class="lean" x="(\d+)" y="1" width="(\d+)"', page.html) == [("50", "20"), ("30", "20")], page.html
    writer = Chief(workspace, ASSOCIATION, person=exams.cases[0].person)
    assert other.figures() == empty and writer.figures() == empty, "counts of papers would tell a writer who read theirs"
    return writer


def the_question_cannot_be_chosen(exams, chief):
    assert chief.figures("?year=1999&sitting=1999-01-01&from=1999-01-01") == chief.figures()
    with contextlib.closing(Owners(exams)) as owners:
        def ask(**arguments):
            return owners.send(chief.member, "EXAM_AGREEMENT_ASKED", "exam/office/report", arguments, False)

        plain, some = ask(), sorted(exams.papers())[:10]
        assert plain.word == "ok" and "halves" in plain.text and not any(handle in plain.text for handle in exams.papers()), plain
        assert ask(runs={"x": [some]}, groups=[some], keys=["x"], until="1999-01-01") == plain


def main():
    with Offices() as exams:
        workspace, (ash, birch), guest = Workspace(exams), exams.readers, Examiner(3)
        exams.enrol(ash, birch, capacity=50)
        for reader in ash, birch:
            exams.amend(reader, "--agree", OTHER)
        chief = Chief(workspace, ASSOCIATION)
        assert chief.member.get(chief.base + "/today").follow("Agreement").path == chief.base + "/reader-agreement"
        writer = the_first_ten(exams, workspace, chief, ash, birch)
        ten = chief.figures()
        exams.publish(exams.cases[1].event("exam.part.withdrawn", {"examId": "EX-1", "part": 2, "reason": "The wrong essays"}))

        # A guest takes Birch's place, and is as strict.  These papers all fail, which no figure shows.
        exams.doors.publish("west", guest.events(exams.cases[-1], capacity=50))
        exams.amend(birch, "--active", "no")
        exams.amend(guest, "--agree", ASSOCIATION)
        for number in range(10, 19):
            exams.read(number, {ash: LOW, guest: LOW_STRICT})
            assert chief.figures() == ten
        the_question_cannot_be_chosen(exams, chief)
        secret = sees(writer.page(), "10 papers are counted", "Criterion 3 0% to 10%", f"{birch.name} 9 2 points lower")
        assert "Reflection" not in secret.text and "Reflection" in ten, "they have to take this exam again"

        # Sheets that are 16 points apart count as 5.  Birch reads this paper third.
        known = exams.papers()
        exams.read(19, {ash: HIGH, guest: (1, 1, 1, 1)})
        exams.amend(birch, "--active", "yes")
        exams.score(birch, HIGH)
        exams.amend(birch, "--active", "no")
        committee = f"{chief.base}/committee/{exams.sealed(known)}"
        chief.member.get(committee).submit("Propose", reason="Sound.", **{f"trait{number}": 4 for number in range(1, 5)})
        exams.wait_quiet()
        twenty = sees(chief.page(), "20 papers are counted", f"{ash.name} 20 2 points higher", "Readers of other offices")
        assert guest.name not in twenty.html and "Readers of other offices" not in ten
        sees(Chief(workspace, "network").page(), f"{guest.name} 9 2 points lower")
        sees(writer.page(), "10 papers are counted")

        # Birch becomes a chief reader.
        reading = Chief(workspace, ASSOCIATION, name=birch.name, email=birch.address)
        assert EMPTY in reading.page().text, "their partner's figure is their own, with the other sign"
        exams.read(20, {ash: LOW, guest: LOW_STRICT})
        sees(reading.page(), "10 papers are counted", f"{ash.name} 10 2 points higher")
        assert birch.name not in reading.figures() and birch.name in chief.figures()

        # The erasure of their own record as a reader does not bring a chief reader's papers back.  The others lose them too.
        before = reading.figures()
        assert before != chief.figures()
        exams.publish(exams.cases[0].event("person.erasure.requested", {"requestedOn": str(exams.today())}, f"person/{birch.key}"))
        wait_until("the erasure", lambda: birch.name not in chief.figures())
        exams.wait_quiet()
        assert reading.figures() == before == chief.figures()


if __name__ == "__main__":
    main()
