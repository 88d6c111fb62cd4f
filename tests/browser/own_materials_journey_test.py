#!/usr/bin/python3
"""A coordinator and a chief reader publish every file of tests/materials.  Then a Clinical Mentor goes through competencies,
ratings, signatures, review, and the exam to the registry.  Everyone reads the files' words, and no page or letter has a sample's."""
import html
import pathlib
import re
import zipfile
from xml.etree import ElementTree

import materials
from clinical_mentors import BASE, Mentor, Staff, link_in, lock_scores, send_rating
from applications_house import MASS, applications_house
from journey import Visitor, visitors
from own_pages import switch_on_own_pages
from renewal_office import sees, stranger
from system import ROOT, wait_until
from workspace import Member

SHIPPED = "ethics/**/*.*", "forms/**/*.*", "exam/forms/*.conf"
MARK = re.compile(r"(?<!Ada )\bsamples?\b", re.IGNORECASE)  # Ada Sample names a file in the import's help.
ESSAY = ("Vignette 1\n\nI would sit down with Marisol, as my supervisor Odile Vantrell once did with me.\n\n"
         "Vignette 3\n\nI would ask about the brother whom Linnea lost, and then wait with them.\n")


def tidy(text):
    return " ".join(text.split())


# ---- the words of the files, read without the product ----

def xml_of(name, part):
    with zipfile.ZipFile(materials.DOCUMENTS / name) as file:
        return ElementTree.fromstring(file.read(part))


def paragraphs(name):
    return [text for each in xml_of(name, "word/document.xml").iterfind(".//{*}p") if (text := tidy("".join(each.itertext())))]


def rows(name, sheet=1):
    """Each has its cells by the column's letter."""
    return [{cell.get("r")[0]: tidy("".join(cell.itertext())) for cell in row}
            for row in xml_of(name, f"xl/worksheets/sheet{sheet}.xml").iterfind(".//{*}row")]


def items(name):
    """Those for Clinical Mentors, and the others."""
    _, heading, *body = filter(None, rows(name))
    column, = (letter for letter, text in heading.items() if text == "IMHM-C")
    return [row["C"] for row in body if row.get(column)], [row["C"] for row in body if not row.get(column)]


CODE = [text for text in paragraphs("code-of-ethics.docx") if not text.startswith("Signature:")]
AGREEMENT = paragraphs("agreement.docx")
COMPETENCIES, OTHER_COMPETENCIES = items("competencies.xlsx")
QUESTIONS, _ = items("rating-forms.xlsx")
SCALE = [part for row in rows("rating-forms.xlsx", 2)[1:] for part in row["B"].split(": ")]
IFS_TITLE, *IFS_QUESTIONS = (text for index, text in enumerate(paragraphs("rating-form-ifs.docx")) if not index or text in QUESTIONS)
(EXAM_TITLE, _), *VIGNETTES = (part.replace(" (required)", "").splitlines()
                               for part in re.split(r"\nVignette \d: ", "\n".join(paragraphs("exam-mentor-clinical.docx"))))
ANSWERED, UNANSWERED = VIGNETTES[0] + VIGNETTES[2], VIGNETTES[1]
RUBRIC = [text for row in rows("exam-rubric.xlsx")[1:6] for text in row.values()]


def sentences_of(sample):
    """A rating form's welcome, labels, and privacy promises are the product's words, which a published form gets too."""
    text = re.sub(r"(?m)^#.*", "", sample.read_text())
    if "ethics" in sample.relative_to(ROOT).parts:
        texts = text.partition("\n\n")[2].splitlines()
    else:
        text = text[text.index("\nchoice "):] if sample.name.startswith("rating") else text
        texts = [quoted.replace('\\"', '"') for quoted in re.findall(r'"((?:[^"\\]|\\.)*)"', text)]
    return {tidy(sentence) for text in texts for sentence in re.split(r"^- |[.?!]\s", text) if len(sentence.split()) >= 5}


class SampleWatch:
    """Once it is on, it reads every page, in the browser or not, with what is folded away."""

    def __init__(self):
        by_file = [sentences_of(path) for pattern in SHIPPED for path in pathlib.Path(ROOT, "deploy").glob(pattern)]
        assert all(by_file)
        self.sentences, self.is_on, self.count = set().union(*by_file), False, 0

    def sentences_in(self, text):
        return [sentence for sentence in self.sentences if sentence in text]

    def read(self, where, text):
        if self.is_on:
            self.count += 1
            text = tidy(text)
            found = self.sentences_in(text) + [text[max(0, mark.start() - 60):mark.end() + 60] for mark in MARK.finditer(text)]
            assert not found, f"{where} shows a sample: {found}"

    def saw(self, _, page):
        self.read(page.path, page.text)


class WatchedVisitor(Visitor):
    def all_text(self):
        return tidy(self.driver.execute_script("return document.documentElement.textContent"))

    def check(self):
        super().check()
        Member.witness.read(self.driver.current_url, self.all_text())

    def has(self, phrases, without=()):
        has_in_order(self.all_text(), phrases, without)

    def sign_in(self, member):
        self.open(member.link())
        self.press("Sign in")


def has_in_order(text, phrases, without=()):
    rest = text
    for phrase in phrases:
        _, found, rest = rest.partition(phrase)
        assert found, f"{phrase!r} is {'out of order' if phrase in text else 'missing'}: {text[:3000]}"
    assert not (unwanted := [phrase for phrase in without if phrase in text]), unwanted


class Journey:
    def __init__(self, house, visitor):
        self.house, self.visitor, self.staff = house, visitor, Staff(house)
        self.watch = Member.witness = SampleWatch()
        self.unpublished = {path.name for path in materials.DOCUMENTS.iterdir()} - {"README.md"}
        self.mia = None

    def open_staff(self, path):
        self.visitor.open(self.house.workspace.url + path)

    def open_task(self, task):
        self.visitor.open(self.house.system.http + self.mia.url)
        self.visitor.press(task)

    def the_watch_knows_each_kind(self):
        kinds = set()
        for member in self.staff.coordinator, self.staff.chief:
            for path, kind in re.findall(r'href="([^"]+/materials/([a-z]+)-[^"/]+)"', member.get(f"{BASE}/materials").html):
                page = member.get(path)
                assert self.watch.sentences_in(page.text) and MARK.search(page.text), page
                kinds.add(kind)
        assert len(kinds) == 5, kinds

    # ---- publishing ----

    def take(self, name):
        self.unpublished.remove(name)
        return materials.DOCUMENTS / name

    def begin(self, kind, link):
        self.visitor.press(link, self.visitor.driver.find_element("id", kind))

    def upload(self, kind, *names):
        self.begin(kind, "Upload a file")
        for field, name in zip(self.visitor.driver.find_elements("css selector", "[type=file]"), names):
            field.send_keys(str(self.take(name)))
        self.visitor.press("Read the file")

    def publish(self, name, words, category=None):
        """From the editor back to the list."""
        self.visitor.picture(f"own-{name}-editor")
        self.visitor.kinds_seen.clear()  # Each kind has its own preview at the same address.
        self.visitor.press("Save and preview")
        if category:
            self.visitor.fill("Category", category)
            self.visitor.press("Show")
        self.visitor.picture(f"own-{name}-preview")
        has_in_order(tidy(self.visitor.part(".material-preview", "").get_property("textContent")), words)
        self.visitor.press("Continue to publish")
        self.visitor.picture(f"own-{name}-publish")
        self.visitor.press("Publish")
        self.visitor.sees("The version is published.")

    def the_coordinator_publishes(self):
        robin = self.visitor
        robin.sign_in(self.staff.coordinator)
        robin.picture("own-today")
        robin.press("More")
        robin.press("Materials")
        self.begin("ethics", "Paste or type")
        robin.fill("Title", "Pasted Code")
        robin.driver.execute_script("document.getElementById('outline').value = arguments[0]",
                                    self.take("code-of-ethics-pasted.txt").read_text())
        self.publish("pasted", CODE[1:])
        for kind, name, words, category in (("ethics", "code-of-ethics.docx", CODE, None),
                                            ("agreement", "agreement.docx", AGREEMENT, None),
                                            ("competencies", "competencies.xlsx", COMPETENCIES, "Infant Mental Health Mentor, Clinical"),
                                            ("rating", "rating-forms.xlsx", SCALE + QUESTIONS, "Infant Mental Health Mentor, Clinical"),
                                            ("rating", "rating-form-ifs.docx", SCALE + IFS_QUESTIONS, None)):
            self.upload(kind, name)
            self.publish(name.partition(".")[0], words, category)
        robin.picture("own-materials")

    def the_chief_reader_publishes(self):
        chris = self.visitor
        chris.sign_in(self.staff.chief)
        chris.press("Materials")
        self.upload("exam", "exam-mentor-clinical.docx", "exam-rubric.xlsx")
        chris.fill("Names in the vignettes", "Marisol, Tansy, Odell, Wren, Linnea")
        self.publish("exam", sum(VIGNETTES, []) + RUBRIC)
        chris.picture("own-exams")
        assert not self.unpublished, self.unpublished

    def they_cover_the_other_categories(self):
        """The files leave these out, and staff are rightly told of samples until they have their own too."""
        materials.take_effect(self.house.system)
        sees(self.staff.coordinator.get(BASE), "Invented samples are in use")
        for outline in "# Play\nItem | Age lines\nJoins in a game. | ECMH", "# Talk\nItem | Categories\nHears a colleague out. | ERS":
            for kind, fields in ("competencies", {}), ("rating", {"scale": "1 = Rarely\n2 = Often"}):
                materials.publish(self.staff.coordinator, MASS, kind, title="For the others", outline=outline, **fields)
        materials.publish(self.staff.chief, MASS, "exam", **materials.EXAM | {"categories": ["MHS", "MHM_P", "MHM_RF"]})
        materials.take_effect(self.house.system)
        self.watch.is_on = True

    def the_public_reads(self):
        switch_on_own_pages(self.staff.coordinator, MASS)
        for path, words, without in ((f"/ethics/{MASS}", CODE, ["Pasted Code"]), (f"/agreement/{MASS}", AGREEMENT, []),
                                     (f"/questions/{MASS}/MHM_C-IMH", QUESTIONS, [IFS_TITLE]),
                                     (f"/questions/{MASS}/FS-IMH", [IFS_TITLE, *IFS_QUESTIONS], set(QUESTIONS) - set(IFS_QUESTIONS))):
            has_in_order(stranger(self.house).get(path).text, words, without)

    # ---- the application ----

    def she_tags_competencies(self):
        self.mia, mia = Mentor(self.house, "Mia Example"), self.visitor
        has_in_order(self.mia.get(self.mia.url + "/entry?of=training").text, COMPETENCIES, OTHER_COMPETENCIES)
        self.mia.add("training")
        mia.open(self.mia.link())
        mia.press("Continue")
        self.open_task("Competencies")
        mia.sees("Area 1 of", *COMPETENCIES[:2])
        mia.press("See all")
        mia.press(COMPETENCIES[0])
        for number, text in enumerate(COMPETENCIES[:2], 1):
            mia.sees(f"Competency {number} of {len(COMPETENCIES)}", text)
            mia.choose("Listening to babies")
            mia.press("Save and continue")
        mia.picture("own-competency")
        mia.toggle("See all")
        mia.press("Each competency with its entries")
        mia.has(COMPETENCIES, OTHER_COMPETENCIES)
        mia.picture("own-competencies")

    def raters_answer(self):
        rater = self.visitor
        self.mia.ask_raters()
        self.house.pass_time("11m")
        first, *others = self.mia.rating_links()
        rater.open(first)
        rater.picture("own-rater-welcome")
        rater.press("Begin")
        rater.has(SCALE + QUESTIONS)
        rater.picture("own-rating")
        for question in QUESTIONS:
            item = rater.part("fieldset", question)
            if not item.is_displayed():
                rater.toggle("Next part")
            rater.choose("Steady", item)
        if "Yes, I recommend" not in rater.text():
            rater.toggle("Next part")
        rater.choose("Yes, I recommend")
        rater.press("Send my rating")
        rater.sees("We have your rating")
        for link in others:
            send_rating(sees(self.mia.open_rating(link), *QUESTIONS))

    def she_signs_and_submits(self):
        mia = self.visitor
        self.open_task("Read and sign")
        mia.has(CODE + AGREEMENT)
        mia.choose("have read the Code of Ethics")
        mia.choose("agree")
        mia.picture("own-sign")
        mia.press("Sign", mia.part("form.renew", "agree"))
        mia.sees("signature is saved")
        self.staff.waive_evidence(self.mia)
        self.open_task("Check and submit")
        mia.picture("own-check")
        mia.press("Submit my application")
        mia.sees("Your application is submitted")

    def a_reviewer_marks(self):
        rita, review = self.visitor, self.staff.assign(self.mia)
        rita.sign_in(self.staff.reviewer)
        self.open_staff(review.path)
        rita.sees(f"Entries name 2 of {len(COMPETENCIES)}")
        rita.has(COMPETENCIES, OTHER_COMPETENCIES)
        rita.has(QUESTIONS)
        rita.toggle("Theoretical Foundations", rita.part("section", "Check those"))
        rita.choose(COMPETENCIES[1])
        rita.choose("Approve")
        rita.picture("own-review")
        rita.press("Send my review")
        page = sees(self.staff.coordinator.get(self.mia.staff_url), f"{COMPETENCIES[1]} Listening to babies Rita Specimen: met", *QUESTIONS)
        assert page.text.count("Rita Specimen: met") == 1
        self.staff.approve(self.mia)

    # ---- the exam ----

    def the_registrar_schedules_imports_and_redacts(self):
        regina = self.visitor
        regina.sign_in(self.staff.registrar)
        self.open_staff(f"{BASE}/sittings-schedule")
        regina.has([EXAM_TITLE], without=ANSWERED)
        regina.fill("Day", self.staff.day)
        regina.choose(self.mia.name)
        regina.picture("own-schedule")
        regina.press("Schedule them")
        regina.sees(EXAM_TITLE, "Examinees: 1")
        regina.picture("own-sitting")

        files = {pathlib.Path(self.house.system.state, name): content
                 for name, content in (self.mia.part_one(), (f"{self.mia.name}.txt", ESSAY.encode()))}
        for path, content in files.items():
            path.write_bytes(content)
        regina.press("Import")
        regina.fill("Your files", "\n".join(map(str, files)))
        regina.press("Start the trial run")
        regina.has([VIGNETTES[0][0], "sit down with Marisol", VIGNETTES[2][0], "whom Linnea lost"], UNANSWERED)
        regina.picture("own-import")
        regina.press("Import what is ready")
        self.house.pass_time()

        self.open_staff(f"{BASE}/redaction")
        regina.press(self.mia.name)
        regina.has(VIGNETTES[0][:4] + VIGNETTES[2][:4], UNANSWERED)  # A redactor gets the stories without the questions.
        regina.picture("own-redaction")
        regina.press("See what")
        regina.press("Send to the readers")

    def two_readers_score(self):
        una, (first, second) = self.visitor, self.staff.readers
        una.sign_in(first)
        una.press("Waiting for your answer")
        una.press("Accept")
        una.kinds_seen.clear()  # The paper has the address of the offer.
        una.press("No, I do not")
        una.has([EXAM_TITLE, *VIGNETTES[0], "sit down with Marisol", *VIGNETTES[2], "whom Linnea lost", *RUBRIC],
                without=[*UNANSWERED, "Vantrell", self.mia.name, MASS])
        for row, column in zip(rows("exam-rubric.xlsx")[1:], "FEEED"):
            una.choose(row[column])
        una.picture("own-paper")
        una.press("Review and lock")
        una.picture("own-lock")
        una.press("Lock my scores")
        una.choose("No")
        una.press("Answer")
        lock_scores(sees(second.open_next_paper(), *ANSWERED, *RUBRIC), 3)

    def she_is_on_the_registry(self):
        mia = self.visitor
        self.house.system.wait_quiet()
        self.house.pass_time()
        entry = link_in(self.house.letter(self.mia.email, "/entry/"), "/entry/")
        wait_until("the registry's entry", lambda: mia.open(entry) or self.mia.name in mia.text())
        mia.sees("Mentor, Clinical", "valid today")
        mia.open(self.house.system.http + self.mia.url)
        mia.picture("own-endorsed")
        sees(self.staff.registrar.get(f"{BASE}/examinees/{self.mia.id}"), EXAM_TITLE, "15 of 20")
        for member in self.staff.coordinator, self.staff.chief:
            sees(member.get(BASE))

    def letters_have_no_sample(self):
        has_in_order(self.house.letter(self.mia.email, "Plain Dealing"), CODE[1:])
        for message in self.house.relay.messages():
            for part in message.walk():
                if part.get_content_maintype() == "text":
                    self.watch.read(f"The letter {message['Subject']!r}", f"{message['Subject']} {html.unescape(part.get_content())}")
        print(f"{self.watch.count} pages and parts of letters have none of the samples' {len(self.watch.sentences)} sentences")


def main():
    assert (len(COMPETENCIES), len(QUESTIONS), len(IFS_QUESTIONS), len(RUBRIC)) == (59, 40, 33, 30), "the test misreads the files"
    for visitor in visitors("own materials lead to the registry"):
        Member.witness = None
        with applications_house(others=(), settings="calibration_percent = 0\n") as house:
            journey = Journey(house, WatchedVisitor(visitor.browser, visitor.variant))
            journey.the_watch_knows_each_kind()
            journey.the_coordinator_publishes()
            journey.the_chief_reader_publishes()
            journey.they_cover_the_other_categories()
            journey.the_public_reads()
            journey.she_tags_competencies()
            journey.raters_answer()
            journey.she_signs_and_submits()
            journey.a_reviewer_marks()
            journey.the_registrar_schedules_imports_and_redacts()
            journey.two_readers_score()
            journey.she_is_on_the_registry()
            journey.letters_have_no_sample()


if __name__ == "__main__":
    main()
