#!/usr/bin/python3
"""An entry's details and competencies, from a portal and from the workspace to an advisor and a review, and after the end.
Intake SPEC 2.25 to 2.27, and 15.8."""
import json

from applications_house import MASS, VIRGINIA
from renewal_office import sees
from story import answer_form, application
from golden_house import golden_house
from uploads import upload

TITLE = "Niños & <families>: \"Listening\" (part II)"
STORY = "Two days on how babies say no.\n\n\tWith homework."
TRAINING = {"entryId": "t1", "topic": "TRAINING_IMH", "hoursHundredths": 150, "completedOn": "2026-03-02"}
DETAILS = {"title": TITLE, "presenter": "Dr. Quillfeather", "format": "TRAINING_SERIES", "description": STORY,
           "competencies": ["safe-visits", "treating-the-pair"]}


def send(house, case, kind, **data):
    """Returns what became of the event."""
    answer = house.office.door.post(case.event(f"application.{kind}", data))
    assert answer.status == 202, answer
    return answer.json.get("reason") or answer.json["result"]


def entries(house, case, query=""):
    rows, after = [], ""
    while after is not None:
        page = house.office.door.get(f"/v1/applications/{case.id}/entries?after={after}{query}")
        assert page.status == 200, page
        rows, after = rows + page.json["entries"], page.json["next"]
    assert len({row["entryId"] for row in rows}) == len(rows)
    return {row["entryId"]: row for row in rows}


def covered(house, case):
    return {item["code"]: item["entries"] for item in house.office.door.get(f"/v1/applications/{case.id}/competencies").json["items"]}


def copies(house, case, index="details"):
    keys = house.system.redis("keys", f"*:{index}:{case.id}").split()
    return int(house.system.redis("hlen", keys[0])) if keys else 0


def a_portal_sends_edits_and_reads(house):
    case = house.draft("Noor Example")
    before = copies(house, case)
    assert send(house, case, "training.added", **TRAINING, **DETAILS) == "applied"
    read = entries(house, case)["t1"]
    assert DETAILS.items() <= read.items() and read["unknownCompetencies"] == ["treating-the-pair"], read
    assert covered(house, case)["safe-visits"] == 1 and "treating-the-pair" not in covered(house, case)
    assert entries(house, case, "&limit=2") == entries(house, case)
    assert house.office.door.get(f"/v1/applications/{case.id}/entries?after=none").status == 400
    assert send(house, case, "training.added", **TRAINING, **DETAILS) == send(house, case, "training.added", **TRAINING) == "unchanged"
    assert send(house, case, "training.added", **TRAINING | {"hoursHundredths": 200}, title="Other") == "entry-differs"
    assert entries(house, case)["t1"] == read
    house.office.tell(*(case.event("application.training.added", TRAINING | {"hoursHundredths": number, "title": f"Try {number}", "replaces": True})
                        for number in range(1, 251)))
    read = entries(house, case)["t1"]
    assert (read["title"], read["hoursHundredths"], "presenter" in read) == ("Try 250", 250, False), read
    assert copies(house, case) == before + 1, "an edit leaves no earlier copy"
    send(house, case, "training.added", **TRAINING, **DETAILS, replaces=True)
    send(house, case, "entry.withdrawn", entryId="t1")
    assert covered(house, case)["safe-visits"] == 0
    send(house, case, "training.added", **TRAINING, **DETAILS)
    return case


def details_wait_with_their_event(house):
    case = application(901, "portal")
    job = {"entryId": "w1", "fromOn": "2020-01-01", "hoursPerWeek": 20, "employer": "Quince Hollow Visitors"}
    assert send(house, case, "work.added", **job) == "held"
    assert house.office.door.get(f"/v1/applications/{case.id}/entries").status == 404
    house.office.tell(*case.opening())
    assert entries(house, case)["w1"]["employer"] == job["employer"]
    assert send(house, case, "work.added", **job) != "entry-differs"


def the_fullest_portfolio_is_read_whole(house, robin):
    case = house.draft("Wren Sample")
    longest = {"title": '"' * 160, "presenter": "\\" * 160, "description": '"\n' * 999 + '""',
               "competencies": [f"{number:032}" for number in range(128)]}
    ids = [f"{number:064}" for number in range(200 - len(entries(house, case)))]
    house.office.tell(*(case.event("application.training.added", TRAINING | longest | {"entryId": one}) for one in ids))
    with house.golden.looking_away():
        read = entries(house, case)
        assert len(read) == 200 and all(longest.items() <= read[one].items() for one in ids)
        assert sees(robin.get(case.url)).html.count('id="entry-') == 200


def staff_enter_and_edit(house, robin, case):
    sees(robin.get(case.url), TITLE, "Presenter or sponsor: Dr. Quillfeather", "Format: A series", "With homework.",
         "not on this category's list: treating the pair", "No entry")
    before = entries(house, case), house.read(case)["requirements"]
    links = [link.attributes["href"] for link in robin.get(case.url).all("a") if "/do/edit-" in link.attributes["href"]]
    assert len(links) == len(before[0])
    for link in links:
        sees(robin.get(link).submit("Save the changes"))
    sees(robin.get(f"{case.url}/do/edit-training?item=t1").submit("Save the changes"), "nothing changed")
    assert (entries(house, case), house.read(case)["requirements"]) == before
    form = robin.get(f"{case.url}/do/edit-training?item=t1")
    sees(form.submit("Save the changes", title="x" * 161, description="Kept as typed."), "Kept as typed.", status=422)
    sees(form.submit("Save the changes", hoursHundredths="2.25", presenter="", competencies=["plain-talk"]), "Edited an entry")
    read = entries(house, case)["t1"]
    assert (read["hoursHundredths"], read["competencies"], "presenter" in read) == (225, ["plain-talk", "treating-the-pair"], False), read
    sees(robin.get(case.url), "Robin Example edited an entry")
    degree = robin.get(f"{case.url}/do/edit-education?item=edu-1")
    assert "Official transcript on file" in sees(degree.submit("Save the changes", title="MA")).text
    assert "Official transcript on file" not in sees(robin.get(degree.path).submit("Save the changes", level="EDUCATION_DOCTORATE")).text
    assert robin.get(f"{case.url}/do/edit-work?item=t1").status == 404
    role = "Home Visitor II, Early Head Start (0-3)"
    sees(robin.get(f"{case.url}/do/work").submit("Save", role=role, kind="WORK_KIND_UNSPECIFIED", paid="yes", fromOn="2022-03-01",
                                                 hoursPerWeek="40"), role, "Work: paid, from March 1, 2022")


def advice(house, case):
    return {row["section"]: row["words"] for row in house.office.door.get(f"/v1/applications/{case.id}/advice").json["comments"]}


def assign(coordinator, case, **fields):
    return coordinator.get(f"{case.url}/do/advisor").submit("Assign the advisor", **fields)


def an_advisor_comments(house, robin, case):
    ada, bo = (house.workspace.add("advisor", MASS, name=name) for name in ("Ada Adviceworth", "Bo Adviceworth"))
    url = f"/staff/{MASS}/advising/{case.id}"
    sees(ada.get(f"/staff/{MASS}"), "No draft is with you now")
    sees(assign(robin, case), "Please choose an advisor", status=422)
    sees(assign(robin, case, name="Cy Elsewhere", email="cy@elsewhere.example"), "Gets emails only")
    assert "/advising/" not in house.letter("cy@elsewhere.example", "You are now the advisor")
    sees(assign(robin, case, advisor=bo.account), "Reads the draft here")
    stale = sees(bo.get(url))
    assign(robin, case, name="Ada", email=ada.email.upper())
    sees(stale.submit("Save my comments", on_work="Too late."), "not with you now", "Too late.", status=404)
    sees(bo.get(f"/staff/{MASS}"), "No draft is with you now")
    house.letter(ada.email, url)

    assert upload(house.office.door, f"applications/{case.id}", "d-1").status < 300
    robin.get(case.url).submit("Save the note", note="Only for staff.")
    robin.get(f"{case.url}/do/drop?item=train-2").submit("Take", reason="Only for staff.")
    page = sees(ada.get(f"/staff/{MASS}").follow(case.name), TITLE, "Requirements", "No entry", "transcript.pdf")
    assert "Only for staff" not in page.text and "Every family's own way" not in page.text
    assert (ada.get(f"{url}/documents/d-1").status, bo.get(f"{url}/documents/d-1").status) == (200, 404)
    sees(page.submit("Save my comments", on_work="x" * 1401, on_overall="Kept as typed."), "Kept as typed.", status=422)
    older, page = page, sees(page.submit("Save my comments", on_work="Name the ages.", on_rsc="A slip.", on_training="First try."), "Saved.")
    sees(older.submit("Save my comments", on_rsc="Other."), "was changed to “A slip.”", status=422)
    sees(older.submit("Save my comments"), "nothing changed", "Name the ages.")
    house.pass_time("20m")
    page = page.submit("Save my comments", on_rsc="", on_training=STORY, on_documents="Long. " * 200)
    sees(page.submit("Save my comments"), "nothing changed")
    assert advice(house, case) == {"work": "Name the ages.", "training": STORY, "documents": ("Long. " * 200).strip()}
    sees(robin.get(case.url), "The advisor's comments", "Name the ages.", "Ada Adviceworth,")
    house.pass_time("20m")
    assert not house.letters(case.email, "Your advisor commented"), "each change starts the wait anew"
    house.pass_time("11m")
    letter = house.letter(case.email, "Your advisor commented")
    assert "On your work: Name the ages. On your training: Two days" in letter and "slip" not in letter, letter
    robin.get(f"/staff/{MASS}/people/{case.person}").follow("Choose the language").submit("Save", language="es")
    ada.get(url).submit("Save my comments", on_overall="Nearly there.")
    house.pass_time()
    letter = house.letter(case.email, "Nearly there.")
    assert "Sobre toda la solicitud: Nearly there." in letter and "Name the ages" not in letter, letter
    assert len(house.letters(case.email, "Your advisor commented")) == 1
    return ada


def an_advisor_learns_nothing_of_ratings(house, robin, ada):
    """Two drafts that differ only in their ratings look the same."""
    rated, bare = house.draft("Vale Specimen"), house.draft("Vale Specimen")
    rated.raters[2].recommends = False
    for rater in rated.raters:
        answer_form(house.link_of(rater.email), rater)
    house.system.wait_quiet()
    texts = []
    for case in rated, bare:
        assign(robin, case, advisor=ada.account)
        texts.append(sees(ada.get(f"/staff/{MASS}/advising/{case.id}")).text.replace(f"Rater {case.number}-", "").replace(case.email, ""))
    assert texts[0] == texts[1], texts
    house.office.tell(*rated.submission())
    sees(ada.get(f"/staff/{MASS}/advising/{rated.id}"), "not with you now", status=404)
    own = house.workspace.add("advisor", MASS, name="Val Other", email=f"applicant{bare.number}@home.example")
    assign(robin, bare, advisor=own.account)
    assert own.get(f"/staff/{MASS}/advising/{bare.id}").status == 403
    form = sees(robin.get(f"/staff/{MASS}/staff/{ada.account}/advisor"), "then have no advisor")
    sees(form.submit("Save the change", role="none", reason="Moved away"))
    house.until("the advisor's end", lambda: "is no longer the advisor" in robin.get(rated.url).text)
    house.system.wait_quiet()
    golden = len(house.letters(ada.email, "You advise"))
    house.office.tell(rated.event("application.withdrawn", {}))
    house.letter(rated.email, "withdrawn")
    assert len(house.letters(ada.email, "You advise")) == golden > 0


def no_one_reviews_their_own_part(house, robin):
    """Each takes part under another ID, and has only the address or the name in common with their account."""
    case = house.submitted("Dee Specimen")
    rex, sam, nia = (house.workspace.add("reviewer", MASS, name=name) for name in ("Rex Readwell", "Sam Looksharp", "Nia Newrev"))
    robin.get(case.url + "/reviewers").submit("Assign", reviewer=[rex.person, nia.person])
    assert f"/staff/{MASS}" in house.letter(rex.email, "waits for your review"), "some review for two associations"
    rex.get(case.review_url).submit("Send my review", decision="more", words="One more reference, please.")
    robin.get(case.url + "/decision").submit("Continue", decision="more", words="One more.", reason="Agreed",
                                             until=house.office.day(9)).submit("Record it")
    house.pass_time()
    assert house.read(case)["answerBy"] == house.office.day(9) and "no deadline" not in str(house.read(case))
    house.office.tell(case.event("person.name.changed", {"displayName": "Rexford Other"}, "person/rexford"),
                      case.event("person.address.changed", {"email": rex.email}, "person/rexford"),
                      case.event("application.rater.named", {"raterId": "rexford", "role": "RATER_COLLEAGUE"}))
    house.office.tell(case.event("person.name.changed", {"displayName": "Nia Newrev"}, "person/nia"),
                      case.event("person.address.changed", {"email": "nia@home.example"}, "person/nia"),
                      case.event("application.rater.named", {"raterId": "nia", "role": "RATER_COLLEAGUE"}))
    assert send(house, case, "rsc.added", entryId="late", providerId="samuel", providerEmail=sam.email.upper(), hoursHundredths=100,
                fromOn="2020-01-06", untilOn="2020-02-03") == "applied"
    boss = house.workspace.add("reviewer", MASS, name="Ruth Bossworth")
    assert send(house, case, "work.added", entryId="job", supervisorName=boss.name, fromOn="2019-01-07", hoursPerWeek=9, paid=True) == "applied"
    robin.get(case.url + "/do/submit").submit("Submit it")
    house.until("the reviewer's end", lambda: robin.get(case.url).text.count("now have a part in it") == 4)
    sees(robin.get(case.url), "It needs a reviewer", "last asked for “One more.”")
    left = sees(rex.get(case.review_url), "no longer a reviewer", "One more reference, please.")
    assert "Where it stands" not in left.text and case.raters[0].name not in left.text, "he gets only his own words"
    house.office.tell(case.event("person.name.changed", {"displayName": "Nia Newrev"}, "person/rexford"))
    for address in rex.email, "nia@home.example":
        answer_form(house.link_of(address), case.raters[0])
    house.until("the warning", lambda: "Two raters have a name like Nia Newrev" in robin.get(case.url).text)
    assert sees(robin.get(case.url + "/reviewers"), "the same person as Ruth Bossworth").text.count("Has a part in this application") == 2
    enrollment = {"association": MASS, "category": "MHM_C", "ageLine": "IMH", "untilOn": "2199-12-31"}
    house.office.tell(case.event("reviewer.enrolled", enrollment, f"person/{sam.person}"),
                      case.event("application.reviewer.assigned", {"reviewerId": sam.person}))
    assert "Please hand it back" in sam.get(case.review_url).submit("Send my review", decision="approve").text
    return case


def details_outlast_the_working_copy(house, robin, case):
    before, comments = entries(house, case), advice(house, case)
    steps = robin.get(case.url).text.count("Robin Example edited an entry")
    send(house, case, "withdrawn")
    assert copies(house, case, "file") <= 2 and robin.get(case.url).text.count("Robin Example edited an entry") == steps > 0
    assert (copies(house, case), entries(house, case)) == (0, before)
    assert copies(house, case, "identifiers") == 1
    key, = house.system.redis("keys", f"*:a:application:{case.id}").split()
    assert "entry:" not in house.system.redis("hkeys", key) and house.system.redis("object", "encoding", key) == "listpack"
    house.pass_time("3d")
    house.system.doors.ctl("clock", "advance", "40d")
    house.until("the journal to leave Redis", lambda: not any(
        b"training.added" in house.system.redis("--raw", "xrange", key, "-", "+", raw=True) and
        case.id.encode() in house.system.redis("--raw", "xrange", key, "-", "+", raw=True)
        for key in house.system.redis("keys", "{intake:*}:j*").split()))
    assert (entries(house, case), advice(house, case)) == (before, comments)
    copy = json.dumps(house.system.doors.ctl("people", "export", case.person, "--association", MASS))
    assert json.dumps(TITLE)[1:-1] in copy and "Nearly there." in copy
    robin.sign_in()
    robin.get(f"{case.url}/do/reopen").submit("Reopen it", reason="A mistake.")
    sees(robin.get(f"{case.url}/do/edit-training?item=t1").submit("Save the changes", presenter="Ms. Later"), TITLE, "Ms. Later")
    send(house, case, "withdrawn")
    house.office.tell(case.event("person.erasure.requested", {"requestedOn": house.office.day(0)}, f"person/{case.person}"))
    house.until("the identifiers to go", lambda: copies(house, case, "identifiers") == 0 and not entries(house, case))
    assert not advice(house, case)


def review(house, association, name):
    case = house.submitted(name, association)
    coordinator = house.workspace.add("coordinator", association, name="Sam Sample")
    reviewers = [house.workspace.add("reviewer", association, name=f"{first} Reader{case.number}") for first in ("Ada", "Bo")]
    for reviewer in reviewers:
        enrollment = {"association": association, "category": "MHM_C", "ageLine": "IMH", "untilOn": "2199-12-31"}
        house.office.tell(case.event("reviewer.enrolled", enrollment, f"person/{reviewer.person}"),
                          case.event("application.reviewer.assigned", {"reviewerId": reviewer.person}))
    return case, coordinator, *reviewers


def reviewers_check_items_off(house):
    case, coordinator, ada, bo = review(house, VIRGINIA, "Kai Specimen")
    assert send(house, case, "training.added", **TRAINING, **DETAILS) == "applied", "it is dated before the submission"
    assert send(house, case, "training.added", **TRAINING, title="Changed under review") == "submitted"
    items = house.office.door.get(f"/v1/applications/{case.id}/competencies").json["items"]
    unmet, areas = items[0], sorted({item["area"] for item in items} - {items[0]["area"]})
    met = [item["code"] for item in items[1:] if item["area"] == unmet["area"]]
    page = sees(ada.get(case.review_url), TITLE, unmet["text"])
    sees(page.submit("Add the unchecked"), "Nothing was added")
    for _ in range(2):  # a double click
        sees(page.submit("Save for later", met=met, all_met=areas))
    for button in "Save for later", "Add the unchecked", "Send my review":
        sees(page.submit(button, decision="approve", why="From an older tab."), "saved this review elsewhere", "From an older tab.", status=422)
    page = ada.get(case.review_url)
    assert page.fields("Send my review")["met"] == [item["code"] for item in items[1:]]
    page = page.submit("Add the unchecked", decision="more", words="Thank you.", met=[item["code"] for item in items[2:]])
    sees(page.submit("Send my review", all_met=[unmet["area"]]), "a competency that you checked as met", status=422)
    page = page.submit("Add the unchecked", met=[item["code"] for item in items[1:]])
    words, = page.fields("Send my review")["words"]
    assert words == f"Thank you.\n\nPlease show us how you meet these competencies:\n- {unmet['text']}", words
    page.submit("Send my review")
    assert "not checked" not in sees(bo.get(case.review_url)).text, "others' marks wait for one's own review"
    assert sees(coordinator.get(case.url)).text.count(f"{ada.name}: not checked") == 1
    bo.get(case.review_url).submit("Send my review", decision="more", words="I agree.")
    house.pass_time()
    house.letter(case.email, unmet["text"])
    assert house.read(case)["words"] == [words, "I agree."], "a portal can show what the letter says"


def leaving_a_split_settles_nothing(house):
    case, coordinator, ada, bo = review(house, VIRGINIA, "Quin Specimen")
    cy = house.workspace.add("reviewer", VIRGINIA, name="Cy Thirdly")
    coordinator.get(case.url + "/reviewers").submit("Assign", reviewer=[cy.person])
    sees(bo.get(case.review_url).submit("Send my review", decision="more", about="reference-rating", words="Why?"), "Only a deferral", status=422)
    bo.get(case.review_url).submit("Send my review", decision="defer", words="Not yet.")
    for twin, name, email, reason in (("cy", cy.name, cy.email, "reviewer-twice"), ("rater", case.raters[0].name, case.raters[0].email, "conflict")):
        house.office.tell(case.event("person.name.changed", {"displayName": name}, f"person/{twin}"),
                          case.event("person.address.changed", {"email": email.upper()}, f"person/{twin}"))
        assert send(house, case, "reviewer.assigned", reviewerId=twin) == reason, "the same person under another ID"
    for reviewer in ada, cy:
        reviewer.get(case.review_url).submit("Send my review", decision="approve")
    sees(bo.get(case.review_url).submit("Hand the file back"), "You are off this file")
    sees(coordinator.get(case.url), "It needs a decision")
    assert send(house, case, "rsc.added", entryId="late", providerId="cy", hoursHundredths=100, fromOn="2020-01-06", untilOn="2020-02-03") == "applied"
    house.until("his approval to stop counting", lambda: "Cy Thirdly was taken off the file" in coordinator.get(case.url).text)


def the_coordinator_starts_from_the_request(house):
    case, coordinator, ada, bo = review(house, MASS, "Lane Specimen")
    items = house.office.door.get(f"/v1/applications/{case.id}/competencies").json["items"]
    ada.get(case.review_url).submit("Send my review", decision="approve", all_met=["thinking"])
    bo.get(case.review_url).submit("Send my review", decision="more", why="Gaps.", words="Tell us more.",
                                   all_met=sorted({item["area"] for item in items} - {"thinking", "reflection"}))
    words, = coordinator.get(case.url + "/decision").fields("Continue")["words"]
    assert words.startswith("Tell us more.\n\n"), words
    assert words.split("\n- ")[1:] == [item["text"] for item in items if item["area"] in ("thinking", "reflection")], words
    for entry in "train-0", "train-1":
        coordinator.get(f"{case.url}/do/edit-training?item={entry}").submit("Save the changes", hoursHundredths="1")
    refused = coordinator.get(case.url + "/decision").submit("Continue", decision="approve", reason="It was complete.")
    assert refused.status == 422 and "missing" in refused.text, refused


def reviewers_see_what_changed(house):
    case, coordinator, ada, bo = review(house, VIRGINIA, "Sage Specimen")
    ada.get(case.review_url).submit("Send my review", decision="approve")
    outdated = sees(bo.get(case.review_url))
    assert "during the review" not in outdated.text
    for entry in "train-0", "train-1":
        form = sees(coordinator.get(f"{case.url}/do/edit-training?item={entry}"), "reviews that are already in still count")
        form.submit("Save the changes", hoursHundredths="1")
    page = sees(outdated.submit("Send my review", decision="approve"), "since you opened this page", status=422)
    assert page.text.count("Changed during the review") == 2 and "during the review: What babies tell us" in page.text, page.text
    for page in page.submit("Send my review"), coordinator.get(case.url):
        sees(page, "But a requirement is missing")
    house.pass_time()
    house.letter(case.email, "more hours of training")


def main():
    with golden_house("portfolio", settings='audit_cycle_seconds = "1"\n') as house:
        robin = house.workspace.add("coordinator", MASS)
        case = house.play(a_portal_sends_edits_and_reads, house)
        house.play(details_wait_with_their_event, house)
        house.play(the_fullest_portfolio_is_read_whole, house, robin)
        house.play(staff_enter_and_edit, house, robin, case)
        house.play(an_advisor_learns_nothing_of_ratings, house, robin, house.play(an_advisor_comments, house, robin, case))
        stalled = house.play(no_one_reviews_their_own_part, house, robin)
        house.play(reviewers_check_items_off, house)
        house.play(leaving_a_split_settles_nothing, house)
        house.play(the_coordinator_starts_from_the_request, house)
        house.play(reviewers_see_what_changed, house)
        house.play(details_outlast_the_working_copy, house, robin, case)
        house.pass_time("50d")
        robin.sign_in()
        sees(robin.get(stalled.url), "has not sent a review for a long time")


main()
