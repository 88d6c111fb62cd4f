#!/usr/bin/python3
"""Open work of every kind stays as it is through second versions, backdated files, a repair, and a restore, and can be finished.

One set of work begins with the first published versions.  Another begins with the samples, which a backdated file outranks, so
that a replay that chose again would choose differently.  Five programs run with two workers."""
import difflib
import pathlib
import re

import materials
import records
from clinical_mentors import BASE, FORM_MENU, Mentor, Staff, choices, lock_scores, send_rating
from applications_house import MASS, applications_house
from own_pages import switch_on_own_pages
from renewal_office import sees
from system import ROOT, wait_until

WORKERS = "intake=2,reference=2,renewal=2,exam=2,courier=2"
FIRST = materials.FILES
LONG_STORY = "\n\n".join(["Ottoline opens the door and waits for the visitor to speak. " * 16] * 10)
# The competencies have the first version's codes, in another order and with other meanings.
SECOND = {"ethics": {"title": "Second Code", "outline": "We wipe our boots."},
          "agreement": {"title": "Second Terms", "outline": "1. I return each call."},
          "competencies": {"title": "Second List", "outline": "# Play\nCode | Competency\n1.2 | Stacking cups\n1.1 | Blowing bubbles"},
          "rating": {"title": "Second Form", "outline": "# Visits\n- Knocks first.\n- Leaves on time.", "scale": "1 = Never\n2 = Often\n3 = Always"},
          "exam": materials.EXAM | {"answer": "2", "required": "none", "pass": "100%", "outline": "\n\n".join(
              f"# Vignette {number}: Visit {number}\n\n{LONG_STORY}\n\na) What do you notice on day {number}?" for number in range(1, 6))}}
SAMPLE_WORDS = dict(zip(FIRST, ("Families trust us", "What I enter in this", "Knows what most children", "Pauses to wonder", "Rosalind Quill")))
FIRST_WORDS = dict(zip(FIRST, ("Plain Dealing", "No promise of work", "the months around a birth", "Wonders aloud", "mileage forms")))
SECOND_WORDS = dict(zip(FIRST, ("We wipe our boots", "I return each call", "Stacking cups", "Knocks first", "Ottoline opens")))
# The writer's name is in each answer, because an import questions a text that someone else handed in.
ESSAY = "Vignette 1\n\nI, {0}, would sit down and listen first.\n\nVignette 2\n\nI, {0}, would ask what the child is telling us.\n"


def again(page):
    return sees(page.member.get(page.path.partition("?")[0]))


def contents(page):
    """The words of a page's main part, and what its fields hold."""
    # An examinee keeps a retired form, and only its label says that it is retired.
    main = re.search("<main.*</main>", page.html, re.S)[0].replace(", since retired", "")
    return [text for part in re.split("<[^>]*>", main) if (text := part.strip())] + [
        f"{field.attributes.get('name')} = {field.values()}" for field in page.all("input", "select") if field.attributes.get("type") != "hidden"]


class Case:
    """One mentor's application.  Each step checks that it shows `words`, and `pages` are those that must stay as they are."""

    def __init__(self, staff, name, words):
        self.staff, self.house, self.words = staff, staff.house, words
        self.mentor = mentor = Mentor(staff.house, name)
        form = sees(mentor.get(mentor.url + "/entry?of=training"), words["competencies"])
        self.codes = choices(form)["competencies"]
        sees(mentor.add("training", competencies=self.codes[:2]))
        signing = sees(mentor.get(mentor.url + "/sign"), words["ethics"], words["agreement"])
        sees(signing.submit("Sign", **choices(signing)), "signature is saved")
        mentor.ask_raters()
        self.house.pass_time("11m")
        self.ratings = [sees(mentor.open_rating(link), words["rating"]) for link in mentor.rating_links()]
        self.pages = [sees(again(signing), words["ethics"], words["agreement"], "Signed on"),
                      sees(mentor.get(mentor.url + "/competencies"), words["competencies"], "Listening to babies")]
        self.review = self.papers = None

    def fill_half_a_rating(self):
        items = list(choices(self.ratings[0], "item:"))[::2]
        self.ratings[0].submit("Save", remarks="Half done.", **dict.fromkeys(items, 2))
        assert sees(again(self.ratings[0]), "Half done.").html.count(" checked>") == len(items)
        self.pages += self.ratings

    def submit(self):
        for form in self.ratings:
            send_rating(sees(again(form), self.words["rating"]))
        self.staff.waive_evidence(self.mentor)
        sees(self.mentor.post(self.mentor.url + "/check"), "is submitted")

    def mark(self):
        self.review = sees(self.staff.assign(self.mentor), self.words["competencies"], self.words["rating"])
        sees(self.review.submit("Save for later", met=self.codes[:1]))
        self.pages.append(self.review)

    def send_review(self):
        sees(again(self.review).submit("Send my review", decision="approve"))
        page = self.staff.coordinator.get(self.mentor.staff_url)
        assert re.search(self.words["competencies"] + "[^A-Z]* Listening to babies Rita Specimen: met", page.text) and page.text.count(": met") == 1, page.text

    def schedule(self, form):
        """The form must be the only one on offer."""
        self.staff.approve(self.mentor)
        page = self.staff.registrar.get(f"{BASE}/sittings-schedule")
        assert page.fields("Schedule them")[FORM_MENU] == [form], page
        sees(page.submit("Schedule them", sittingOn=self.staff.day, examinee=[self.mentor.id]))
        self.pages.append(self.staff.registrar.get(f"{BASE}/examinees/{self.mentor.id}"))

    def sit(self):
        files = {"files[]": [self.mentor.part_one(), (f"{self.mentor.name}.txt", ESSAY.format(self.mentor.name).encode())]}
        trial = self.staff.registrar.get(f"{self.staff.sitting}/import").submit("Start the trial run", **files)
        sees(sees(trial, "Ready: 1 examinee's essays").submit("Import what is ready"))
        waiting = wait_until("the paper", lambda: self.mentor.name in (page := self.staff.registrar.get(f"{BASE}/redaction")).text and page)
        paper = sees(waiting.follow(self.mentor.name), self.words["exam"])
        sees(paper.submit("See what").submit("Send to the readers"))
        self.papers = [sees(reader.open_next_paper(), self.words["exam"]) for reader in self.staff.readers]

    def score_half(self, points):
        lock_scores(self.papers[0], points)
        self.papers[1].submit("Save the draft", remarks="Half read.", **{"score:trait1": points})
        assert sees(again(self.papers[1]), "Half read.").html.count(" checked>") == 1
        self.pages += self.papers

    def score_the_rest(self, points, total):
        lock_scores(again(self.papers[1]), points)
        wait_until(total, lambda: total in self.staff.registrar.get(f"{BASE}/examinees/{self.mentor.id}").text)
        wait_until("the registry", lambda: self.mentor.name in str(self.house.office.registry()))


class OpenWork:
    """Four mentors, each stopped at another step.  `points` on each criterion make `total`, which just passes."""

    def __init__(self, staff, surname, words, form, points, total):
        self.points, self.total = points, total
        cases = [Case(staff, f"{name} {surname}", words) for name in ("Ada", "Bea", "Cleo", "Dora")]
        self.rated, self.reviewed, self.scheduled, self.scored = cases
        self.rated.fill_half_a_rating()
        for case in cases[1:]:
            case.submit()
        self.reviewed.mark()
        for case in cases[2:]:
            case.schedule(form)
        self.scored.sit()
        self.scored.score_half(points)
        self.pages = [page for case in cases for page in case.pages]

    def finish(self):
        self.rated.submit()
        sees(self.rated.staff.coordinator.get(self.rated.mentor.staff_url), self.rated.words["rating"], "Half done.")
        self.reviewed.send_review()
        self.scheduled.sit()
        self.scheduled.score_half(self.points)
        for case in self.scheduled, self.scored:
            case.score_the_rest(self.points, self.total)


class Snapshot:
    def __init__(self, house):
        self.house, self.kept = house, []

    def add(self, pages):
        self.house.system.wait_quiet()
        self.kept += [(page, contents(again(page))) for page in pages]

    def assert_unchanged(self, by):
        self.house.system.wait_quiet()
        changes = [line for page, before in self.kept for line in difflib.unified_diff(before, contents(again(page)), page.path, n=1, lineterm="")]
        assert not changes, f"changed by {by}:\n" + "\n".join(changes)
        print(f"{len(self.kept)} pages are unchanged by {by}", flush=True)


def publisher(staff, kind):
    return staff.chief if kind == "exam" else staff.coordinator


def publish(staff, versions):
    ids = {kind: materials.publish(publisher(staff, kind), MASS, kind, **fields) for kind, fields in versions.items()}
    materials.take_effect(staff.house.system)
    return ids


def retire(staff, versions):
    for kind, version in versions:
        materials.retire(publisher(staff, kind), MASS, version)
    materials.take_effect(staff.house.system)


def add_backdated_files(system):
    def changed(sample, **keys):
        rest = re.sub(rf"(?m)^({'|'.join(keys)}) = .*", "", pathlib.Path(ROOT, "deploy", sample).read_text())
        return "".join(f'{key} = "{value}"\n' for key, value in keys.items()) + re.sub(r'(text|vignette) = "', r"\g<0>Backdated. ", rest)

    files = {f"ethics/{MASS}.txt": "Version: backdated\nTitle: Backdated Code\n\nBackdated.\n",
             f"ethics/{MASS}.agreement": "Version: backdated\nTitle: Backdated Terms\n\nBackdated.\n",
             "forms/backdated.competencies": changed("forms/network-1.competencies", association=MASS, **{"from": "2001-01-01"}),
             "forms/backdated-2.conf": changed("forms/rating-2.conf", association=MASS, name="backdated", **{"from": "2001-01-01"}),
             "exam/forms/backdated.conf": changed("exam/forms/mentor-clinical-1.conf", association=MASS, name="backdated", pass_percent=100)}
    for name, text in files.items():
        pathlib.Path(system.state, "own", name).write_text(text)
    system.doors.ctl("policy", "reload")


def repair_everything(system):
    system.wait_quiet()
    largest = max(sum(map(len, records.own(fields).values())) for key, fields in records.read_all(system).items()
                  if records.kind_of(key) == "intake/material")
    assert largest > 94 * 1024, largest
    kinds = records.damage_and_repair(system)
    assert kinds >= {"intake/material", "intake/application", "reference/ratings", "exam/paper", "desk/seat"}, kinds


def new_work_gets(staff, name, words, form):
    case = Case(staff, name, words)
    case.submit()
    case.schedule(form)
    return case


def finish(staff, works, drafts):
    for work in works:
        work.finish()
    for draft in drafts:
        sees(again(draft).follow("Continue to publish").submit("Publish"), "The version is published.")
    materials.take_effect(staff.house.system)
    wait_until("the third code", lambda: "We hold the door" in works[0].rated.mentor.get(f"/ethics/{MASS}").text)


def main():
    with applications_house(others=(), settings="calibration_percent = 0\n", options=("--workers", WORKERS)) as house:
        system, staff, snapshot = house.system, Staff(house), Snapshot(house)
        switch_on_own_pages(staff.coordinator, MASS)
        works = [OpenWork(staff, "Earlybird", SAMPLE_WORDS, "mentor-clinical-1", 4, "16 of 20")]
        snapshot.add(works[0].pages)
        first = publish(staff, FIRST)
        works.append(OpenWork(staff, "Firstcomer", FIRST_WORDS, first["exam"], 3, "15 of 20"))
        drafts = [materials.draft(staff.coordinator, MASS, first["ethics"], title="Third Code", outline="We hold the door."),
                  materials.draft(staff.chief, MASS, first["exam"], title="Third Exam")]
        snapshot.add(works[1].pages + drafts + [draft.follow("Edit the draft") for draft in drafts])

        second = publish(staff, SECOND)
        retire(staff, first.items())
        add_backdated_files(system)
        snapshot.assert_unchanged("second versions and backdated files")
        newer = new_work_gets(staff, "Eve Latecomer", SECOND_WORDS, second["exam"])
        snapshot.add(newer.pages + [publisher(staff, kind).get(f"{BASE}/materials/{version}") for kind, version in [*first.items(), *second.items()]])

        repair_everything(system)
        snapshot.assert_unchanged("a repair")
        new_work_gets(staff, "Fay Latecomer", SECOND_WORDS, second["exam"])

        # Finishing the work gives the restore something to take back.
        system.wait_quiet()
        backup = system.doors.ctl("backup", "save")["file"]
        finish(staff, works, drafts)
        system.stop()
        system.doors.ctl("backup", "restore", backup)
        system.start()
        for member in {page.member for page, _ in snapshot.kept if page.member.email} - set(staff.readers):
            member.sign_in()
        for reader in staff.readers:
            reader.sign_in_again()
        snapshot.assert_unchanged("a restore")
        new_work_gets(staff, "Gia Latecomer", SECOND_WORDS, second["exam"])
        finish(staff, works, drafts)
        newer.sit()
        newer.score_half(4)
        newer.score_the_rest(4, "8 of 8")

        # The backdated files were there all along, and serve once nothing is published.
        retire(staff, [*second.items(), *zip(("ethics", "exam"), map(materials.id_of, drafts))])
        new_work_gets(staff, "Hope Latecomer", dict.fromkeys(FIRST, "Backdated."), "backdated")
        repair_everything(system)


if __name__ == "__main__":
    main()
