#!/usr/bin/python3
"""An applicant asks her advisor and the coordinator, is told her best period, and has less to do.  Words reach only those
whom their form names.  The scenes of review_scenes.py then use the same installation."""
import datetime
import io
import re

import openpyxl
import review_scenes
from applicant import Applicant
from applications_house import MASS, VIRGINIA, applications_house
from own_pages import switch_on_own_pages
from renewal_office import sees
from story import answer_form, application
from system import wait_until
from uploads import pdf

BASE = f"/staff/{VIRGINIA}"


class Scene:
    def __init__(self, house):
        self.house = house
        self.robin = switch_on_own_pages(house.workspace, VIRGINIA)
        self.ava = house.workspace.add("advisor", VIRGINIA, name="Ava Helpful")

    def applicant(self, name, category="FS-IMH"):
        one = Applicant(self.house, name.split()[0].lower() + "@home.example", VIRGINIA).sign_in()
        one.start(name, category, region="VA")
        one.draft_url = one.staff_url.replace("/applications/", "/advising/")
        return one

    def give_advisor(self, one):
        page = self.robin.get(one.staff_url + "/do/advisor")
        page.submit("Assign the advisor", advisor=re.search(r'<option value="(staff[^"]+)"', page.html)[1])

    def is_on_today(self, words):
        self.house.system.wait_quiet()
        return words in self.robin.get(BASE + "/today").text


def ask(one, path, question, **fields):
    return sees(one.get(one.url + path).follow("Ask a question").submit("Send", question=question, **fields), "Your question is sent.")


def check_questions_find_someone(scene):
    house, robin, ava, eli = scene.house, scene.robin, scene.ava, scene.applicant("Eli Sample")
    house.letter(eli.email, "order them from your schools first")
    assert "one of these: - a " in house.letter(eli.email, "is open")
    sees(ask(eli, "/entries?of=work", "Does my internship count?"), "The coordinator has your question.")
    assert scene.is_on_today("Eli Sample is waiting")
    page = sees(robin.get(eli.staff_url + "/confirm"), "Question for you", "Does my internship count?")
    page.submit("Save", about_private="answer", **{"about_private-answer-note": "It does."})
    house.letter(eli.email, "An answer to your question")
    assert not scene.is_on_today("Eli Sample")
    scene.give_advisor(eli)
    assert ava.email in house.letter(eli.email, "You have an advisor") and eli.email in house.letter(ava.email, "new applicant")
    sees(eli.get(eli.url), "Your advisor is Ava Helpful.", ava.email)
    for question in "Which trainings count?", "And webinars?":
        sees(ask(eli, "/entries?of=training", question), "Your advisor has your question.")
    assert not scene.is_on_today("Eli Sample") and len(house.letters(ava.email, "has a question")) == 1
    sees(ava.get(BASE + "/advising"), "Has a question")
    page = sees(ava.get(eli.draft_url), eli.email, "Which trainings count?", "And webinars?")
    assert "internship count" not in page.text, "that was asked of the coordinator alone"
    sees(page.submit("Send the answer", answer=""), "Please write your answer.", status=422)
    sees(page.submit("Send the answer", answer="All about infants."), "Your answer is saved")
    sees(eli.get(eli.url).follow("Your question has an answer"), "It does.", "Ava Helpful answered", "All about infants.")
    ask(eli, "/entries?of=rsc", "Does a group count?")
    house.pass_time("6d")
    robin.sign_in()
    assert not scene.is_on_today("Eli Sample")
    house.pass_time("25h")
    robin.sign_in()
    assert scene.is_on_today("Eli Sample is waiting")
    sees(robin.get(eli.staff_url), "a question that the advisor has not answered", "Does a group count?", "All about infants.")
    page = ask(eli, "/entries?of=work", "May I ask in private?", readers="coordinator")
    assert re.search("and the coordinator.*group count.*Only for the coordinator.*internship.*in private.*coordinator has", page.text, re.S), page
    ava.sign_in()


def check_saving_one_box_empties_no_other(scene):
    ava, zoe = scene.ava, scene.applicant("Zoe Typist")
    scene.give_advisor(zoe)
    for button in "Send the answer", "Save my comments":
        ask(zoe, "/entries?of=work", "Does it count?")
        page = ava.get(zoe.draft_url)
        for _ in range(2):  # a double click
            page.submit(button, answer=f"Answer by {button}", on_work=f"Comment by {button}")
        page = sees(ava.get(zoe.draft_url), f"Comment by {button}")
        assert page.text.count(f"Answer by {button}") == 1 and "Waits for your answer" not in page.text, page
    sees(page.submit("Send the answer", on_rsc="Still typed"), "Please write your answer.", "Still typed", status=422)
    sees(ava.post(zoe.draft_url + "/answer", answer="From a released page"), "From a released page", "Comment by Save my comments")
    for button, name in ("Save", "Zoe Saved"), ("Email a link", "Zoe Mailed"):
        address = name.split()[1].lower() + "@home.example"
        page = sees(zoe.get(zoe.home + "/details").submit(button, name=name, email=address), "We are emailing a link")
        scene.house.letter(address, "/enter")
        wait_until("her new name", lambda: zoe.get(page.path).fields("Save")["name"] == [name])
    scene.zoe = zoe


def check_an_answer_settles_no_unread_question(scene):
    zoe, robin = scene.zoe, scene.robin
    for who, path, readers, button, typed in (
            (scene.ava, zoe.draft_url, "advisor", "Send the answer", {"answer": "Typed 1", "on_rsc": "Typed 2"}),
            (robin, zoe.staff_url + "/do/answer?item=NOTICE_FOR_ADVISOR", "advisor", "Send the answer", {"note": "Typed 3"}),
            (robin, zoe.staff_url + "/confirm", "coordinator", "Save", {"about_private": "answer", "about_private-answer-note": "Typed 4"})):
        def waits():
            return "has your question" in zoe.get(zoe.url + "/questions").text

        ask(zoe, "/entries?of=work", "The first?", readers=readers)
        page = who.get(path)
        for question in "The second?", "The third?":
            ask(zoe, "/entries?of=work", question, readers=readers)
        page = sees(page.submit(button, **typed), "while you were writing: “The second? The third?”", status=422)
        assert waits() and all(page.fields(button)[name] == [words] for name, words in typed.items()), page
        sees(page.submit(button))
        assert not waits()
    page = scene.ava.get(zoe.draft_url)
    ask(zoe, "/entries?of=work", "Not for the advisor", readers="coordinator")
    sees(page.submit("Send the answer", answer="One more thing."), "Your answer is saved")
    page = scene.ava.get(zoe.draft_url)
    ask(zoe, "/entries?of=work", "The last?")
    sees(page.submit("Save my comments", on_rsc="Only a comment"), "Saved.", "Waits for your answer")
    sees(zoe.get(zoe.url + "/withdraw").submit("Withdraw my"))


def complete(scene, one):
    """Leaves the last rating out, and waives all that is not about raters."""
    raters = application(900, "portal").raters
    for number, role in enumerate(("RATER_SUPERVISOR", "RATER_RSC_PROVIDER", "RATER_COLLEAGUE")):
        one.name_rater(f"{'Rae Remy Rory'.split()[number]} Rater", f"rater{number}@work.example", role, language="es" if number else "en")
    assert "Hola" in scene.house.letter("rater1@work.example", "/rate/") and "Dear" in scene.house.letter("rater0@work.example", "/rate/")
    for number, rater in enumerate(raters):
        answer_form(scene.house.link_of(f"rater{number}@work.example") + "?lang=en", rater)
    scene.house.system.wait_quiet()
    assert not scene.house.letters(one.email, "Your last rating"), "a teacher's rating is still missing"
    one.name_rater("Ren Rater", "rater3@work.example", "RATER_TEACHER")
    answer_form(scene.house.link_of("rater3@work.example"), raters[0])
    letter = scene.house.letter(one.email, "Your last rating has arrived")
    assert "Still missing" in letter and "submit" not in letter, letter
    while codes := re.findall(r'<option value="([a-z-]+)"', scene.robin.get(one.staff_url + "/do/waive").html):
        scene.robin.post(one.staff_url + "/do/waive", requirement=codes[0], reason="Secret fee" if "fee" in codes[0] else "Secret waiver")


def read_by_an_auditor(scene):
    """Una's file, and one page or download of each kind that its links lead to."""
    auditor = scene.house.workspace.add("auditor", VIRGINIA, name="Aldo Auditor")
    return " ".join(page.text for page in auditor.tour(scene.una.staff_url))


def check_words_reach_only_their_readers(scene):
    house, robin, una = scene.house, scene.robin, scene.applicant("Una Example")
    val, other = (house.workspace.add("reviewer", VIRGINIA, name=name) for name in ("Val Volunteer", "Otto Other"))
    scene.give_advisor(una)
    scene.una, scene.reviewers = una, (val, other)
    ask(una, "/entries?of=work", "Secret shared")
    ask(una, "/entries?of=work", "Secret private", readers="coordinator")
    ask(una, "/fees", "Secret money", readers="advisor")
    ask(una, "/raters", "Secret rater")
    scene.ava.get(una.draft_url).submit("Send the answer", answer="Secret answer")
    scene.ava.get(una.draft_url).submit("Save my comments", on_overall="Secret comment")
    una.get(una.url + "/fees").submit("I have paid", note="Secret notice")
    robin.get(una.staff_url).submit("Save the note", note="Secret note")
    robin.post(una.staff_url + "/do/payment", kind="FEE_REGISTRATION", amountMinor="7.77", paidOn=str(house.office.today()))
    una.add("training", title="Secret removal").submit("Remove")
    for title in "Kept", "Dropped":
        una.add("training", title=title)
    dropped = re.findall(r"/do/drop\?item=(\w+)", robin.get(una.staff_url + "/exceptions").html)[-1]
    robin.post(una.staff_url + f"/do/drop?item={dropped}", reason="Secret dropping")
    complete(scene, una)
    read = {"advisor": scene.ava.get(una.draft_url).text}
    sees(una.get(una.url + "/check").submit("Submit my application"), "is submitted")
    assert scene.is_on_today("Una Example needs a reviewer"), "her open questions hide nothing"
    assert scene.is_on_today("Their question has no answer yet."), "and nothing hides them"
    sees(robin.get(una.staff_url + "/confirm"), "please answer each")
    page = robin.get(una.staff_url + "/reviewers")
    page.submit(page.all("button")[-1].text, reviewer=re.findall(r'name="reviewer" value="([^"]+)"', page.html))
    review_url = una.staff_url.replace("/applications/", "/reviews/")
    words = {"decision": "more", "words": "Secret request. Thanks, Val"}
    sees(val.get(review_url).submit("Send my review", **words), "your own name", status=422).submit("Send my review", named="yes", **words)
    other.get(review_url).submit("Send my review", decision="more", words="Please add a training.", why="Secret reasons")
    read["reviewer"] = val.get(review_url).text
    read["coordinator"] = robin.get(una.staff_url).text
    audited = read_by_an_auditor(scene)
    house.pass_time()
    house.letter(una.email, "Secret request")
    read["applicant"] = " ".join([*(una.get(una.url + path).text for path in ("", "/questions", "/check", "/fees")), *house.letters(una.email)])
    promises = {"shared": "advisor applicant", "answer": "advisor applicant", "comment": "advisor applicant",
                "private": "applicant", "money": "applicant", "rater": "applicant", "request": "applicant reviewer",
                "reasons": "reviewer", "notice": "", "note": "", "fee": "", "waiver": "", "dropping": ""}
    for secret, readers in promises.items():
        found = {who for who, text in read.items() if re.search(rf"Secret {secret}\b", text)}
        assert found == {"coordinator", *readers.split()}, (secret, found)
        assert (f"Secret {secret}" in audited) == (secret not in ("private", "money", "rater")), secret
    assert not re.search(r"\$|\bfee\b", read["reviewer"] + read["advisor"]), read
    assert "Secret removal" not in read["reviewer"] and "Dropped" in read["reviewer"]
    sheets = openpyxl.load_workbook(io.BytesIO(robin.get(BASE + "/lists").follow("Download everything").body))
    cells = {name: str(list(sheets[name].values)) for name in sheets.sheetnames}
    assert all("Una Example" in cells[name] for name in ("Applications", "Decisions", "Accounts"))
    found = {(name, secret) for name, text in cells.items() for secret in re.findall(r"Secret (\w+)", text)}
    assert found == {("Notes", "note"), ("Entries", "removal")}, found


def check_a_question_outlasts_the_approval(scene):
    house, robin, una = scene.house, scene.robin, scene.una
    sees(una.get(una.url + "/check").submit("Submit my application"), "is submitted")
    for reviewer in scene.reviewers:
        reviewer.get(una.staff_url.replace("/applications/", "/reviews/")).submit("Send my review", decision="approve")
    house.pass_time()
    sees(una.get(una.url + "/questions"), "This application is closed", "The coordinator has your question.")
    assert scene.is_on_today("Una Example is waiting")
    robin.get(una.staff_url + "/confirm").submit("Save", about_private="answer", **{"about_private-answer-note": "A late answer."})
    wait_until("the second answer's letter", lambda: len(house.letters(una.email, "An answer to your question")) == 2)
    sees(una.get(una.url + "/questions"), "A late answer.")
    assert not scene.is_on_today("Una Example")
    read = read_by_an_auditor(scene)
    assert "Secret shared" in read and not re.search("Secret (private|money|rater)|A late answer", read)


def check_no_one_waits_for_a_transcript_that_was_never_sent(scene):
    nia = scene.applicant("Nia Two")
    for level in "EDUCATION_BACHELOR", "EDUCATION_MASTER":
        nia.add("education", level=level, title=level.title())
    page = nia.get(nia.url + "/documents")
    degree = re.search(r'value="of:(\w+)"', page.html)[1]
    page.submit("Save the document", what=f"of:{degree}", file=("transcript.pdf", pdf()))
    assert scene.is_on_today("Nia Two is waiting")
    form = scene.robin.get(nia.staff_url + "/confirm")
    answering = scene.robin.get(nia.staff_url + "/do/answer?item=NOTICE_TRANSCRIPTS")
    scene.robin.post(nia.staff_url + f"/do/transcript?item={degree}", official="yes")
    assert not scene.is_on_today("Nia Two") and "With the coordinator" not in nia.get(nia.url).text
    assert f'name="degree-{degree}" value="answer"' in form.html, "the answer stands beside the copy"
    answering.submit("Send the answer", note="Please order the other one.").submit("Send the answer")  # the first try is told of the change
    sees(nia.get(nia.url + "/documents"), "Please order the other one.")
    scene.house.pass_time()
    assert "transcript" in scene.house.letter(nia.email, "Still missing").split("Still missing")[1]


def check_the_best_period_is_named(scene):
    sam, today = scene.applicant("Sam Switcher", "MHS-IMH"), scene.house.office.today()
    sam.add("education", level="EDUCATION_MASTER")
    for name, first, last, hours in ("Dolores Grant", 1240, 511, "48"), ("Ellen Marsh", 496, 10, "40"):
        email = name.split()[0].lower() + "@work.example"
        if name.startswith("Dolores"):  # the other one is not confirmed yet
            scene.robin.post(BASE + "/supervisor", name=name, email=email, category="MHM_C-IMH", fromOn="2015-01-01")
        page = sam.add("rsc", providerName=name, providerEmail=email, providerCategory="MHM_C-IMH", hoursHundredths=hours,
                       fromOn=str(today - datetime.timedelta(first)), untilOn=str(today - datetime.timedelta(last)))
    page = wait_until("the advice", lambda: "Your best period" in (now := sam.get(page.path)).text and now)
    form = sees(page, "48 of 50", "about 55 hours").follow("Divide these entries")
    field, = (one.attributes["name"] for one in form.all("input") if one.attributes.get("name", "").startswith("within-"))
    sees(form.submit("Save these hours", **{field: "49"}), "no more than the entry has", status=422)
    for _ in range(2):
        page = form.submit("Save these hours")
    assert "Still needed" not in sees(page, "With the coordinator", "88 hours", "Next: Competencies").text, page


def check_a_degree_is_no_dead_end(scene):
    dee = scene.applicant("Dee Degree")
    sees(dee.get(dee.url + "/entry?of=education"), "Each degree that you enter needs a transcript")
    sees(dee.add("education").submit("Remove"), "We have asked the coordinator for that consent.")
    assert scene.is_on_today("Dee Degree needs your consent")
    scene.robin.post(dee.staff_url + "/do/waive", requirement="degree-replaced", reason="The school is closed.")
    assert not scene.is_on_today("Dee Degree")
    scene.house.letter(dee.email, "You have our consent")


def check_a_transcript_is_confirmed_once(scene):
    tia = scene.applicant("Tia Twice")
    for level in "EDUCATION_BACHELOR", "EDUCATION_MASTER":
        tia.add("education", level=level, title=level.title())
    confirmed = re.search(r"/do/transcript\?item=(\w+)", scene.robin.get(tia.staff_url + "/enter").html)[1]
    scene.robin.post(tia.staff_url + f"/do/transcript?item={confirmed}", official="yes")
    tia.start("Tia Twice", "FS-ECMH", region="VA")
    tia.get(tia.url + "/entries?of=education").submit("Add all")
    assert tia.get(tia.url + "/documents").text.count("Official copy is here") == 1 and not scene.is_on_today("Tia Twice")
    tia.add("education", item=confirmed, school="Another College")
    assert "Official copy is here" not in tia.get(tia.url + "/documents").text, "the degree has changed"


def check_an_area_shows_only_what_was_picked(scene):
    cam = scene.applicant("Cam Competent")
    for number in range(7):
        cam.add("training", title=f"Course {number}", completedOn=f"2025-03-1{number}")
    picking = sees(cam.get(cam.url).follow("Competencies"), "Which of your entries bear on this area?")
    picks = [box.attributes["value"] for box in picking.all("input") if box.attributes.get("name") == "pick"][:2]
    page = picking.submit("Continue", pick=picks)
    boxes = [box.attributes for box in page.all("input") if box.attributes.get("type") == "checkbox"]
    names = list(dict.fromkeys(box["name"] for box in boxes))
    assert len(names) > 1 and len(boxes) == 2 * len(names), boxes
    sees(page.submit("Save and continue", **{names[0]: picks, names[1]: picks[:1]}), "Area 2 of")
    sees(sees(cam.get(cam.url + "/competencies"), f"2 of {len(names)}").follow("Fill the gaps"), "Which of your entries")
    sees(cam.get(cam.url + "/fees").submit("I have paid"), "What your application needs", "Next: ")
    again = cam.get(picking.path).submit("Continue")
    assert sum("checked" in box.attributes for box in again.all("input")) == 3, "the picks are known from what was saved"


def main():
    with applications_house(editions={MASS: [], VIRGINIA: ["reviewers = 2", "consensus = true", "review_windows = rolling", "review_mode = parallel"]}) as house:
        scene = Scene(house)
        for check in (check_the_best_period_is_named, check_a_degree_is_no_dead_end, check_a_transcript_is_confirmed_once,
                      check_an_area_shows_only_what_was_picked, check_questions_find_someone, check_saving_one_box_empties_no_other,
                      check_an_answer_settles_no_unread_question, check_words_reach_only_their_readers,
                      check_a_question_outlasts_the_approval, check_no_one_waits_for_a_transcript_that_was_never_sent):
            check(scene)
        review_scenes.run(house)


if __name__ == "__main__":
    main()
