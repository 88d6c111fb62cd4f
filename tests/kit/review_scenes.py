"""Scenes in which the reviewers' decision is undone or corrected, or a reviewer hands a file back.

VAIMH needs two reviewers who decide, and MassAIMH one."""
import re

from applications_house import MASS, VIRGINIA
from renewal_office import sees

REASON = "Quillfeather raised a doubt."


def outside(house, case):
    """All that a portal, the applicant, and the public can know."""
    house.system.wait_quiet()
    return (house.read(case), house.office.told(f"application/{case.id}"), house.letters(case.email),
            case.name in house.system.doors.registry_names(case.association))


def decide(member, case, decision, **fields):
    check = member.get(case.url + "/decision").submit("Continue", decision=decision, reason=REASON, **fields)
    return sees(check, "Check before it counts")


def a_coordinator_undoes_the_reviewers_approval(house):
    case = house.submitted("Pat Placeholder", VIRGINIA)
    vale = house.workspace.add("coordinator", VIRGINIA, name="Val Sample")
    first, last = (house.workspace.add("reviewer", VIRGINIA, name=name) for name in ("Ash Template", "Elm Specimen"))
    vale.get(case.url + "/reviewers").submit("Assign", reviewer=[first.person, last.person])
    first.get(case.review_url).submit("Send my review", decision="approve", why="Fine, says Ash.")
    before = outside(house, case)
    held = last.get(case.review_url).submit("Send my review", decision="approve", why="Fine, says Elm.")
    house.pass_time("20m")
    today = sees(vale.get(f"/staff/{VIRGINIA}/today"), "can still be undone", "Approve. It goes out at")
    sees(sees(today.follow(case.name), "Elm Specimen recorded: Approve").submit("Undo"), "Undone.", "Fine, says Elm.")
    sees(held.submit("Undo"), "A coordinator undid the reviewers' decision", status=422)
    house.pass_time()
    after = outside(house, case)
    assert after[0]["state"] == "under-review" and after[1:] == before[1:], (before[1:], after[1:])
    sees(first.get(case.review_url), "A coordinator undid the reviewers' decision")
    sees(vale.get(f"/staff/{VIRGINIA}/today"), "Pat Placeholder waits for your decision")
    decide(vale, case, "more", words="Please send the titles.").submit("Record it")
    assert "can still be undone" not in vale.get(today.path).text
    house.pass_time()
    house.letter(case.email, "Please send the titles.")


def a_coordinator_corrects_the_reviewers_approval(house):
    case = house.submitted("Ira Placeholder", VIRGINIA)
    vale = house.workspace.add("coordinator", VIRGINIA, name="Vic Sample")
    rater = house.workspace.add("coordinator", VIRGINIA, name=case.raters[0].name, email=case.raters[0].email)
    reviewers = [house.workspace.add("reviewer", VIRGINIA, name=name) for name in ("Oak Template", "Yew Specimen")]
    vale.get(case.url + "/reviewers").submit("Assign", reviewer=[one.person for one in reviewers])
    for one in reviewers:
        one.get(case.review_url).submit("Send my review", decision="approve")
    herself = house.workspace.add("coordinator", VIRGINIA, name=case.name, email=case.email)
    assert ["can still be undone" in one.get(f"/staff/{VIRGINIA}/today").text for one in (vale, herself)] == [True, False]
    house.pass_time()
    house.letter(case.email, "Congratulations")
    asked = len(house.letters(reviewers[0].email))
    sees(rater.get(case.url + "/correction"), "waits for a coordinator's decision", "should be theirs").submit("Take it back", reason="A slip.")
    house.pass_time()
    house.letter(case.email, "Please disregard")
    sees(reviewers[0].get(case.review_url), "A coordinator undid the reviewers' decision", "stays as advice")
    sees(vale.get(f"/staff/{VIRGINIA}/today"), "Ira Placeholder waits for your decision")
    sees(vale.get(case.url + "/decision"), "Oak Template advises: Approve")
    sees(decide(rater, case, "defer", words="Not yet.").submit("Record it"), "cannot decide in place of the reviewers", status=422)
    decide(vale, case, "more", words="Please send the dates.").submit("Record it")
    house.pass_time()
    house.letter(case.email, "Please send the dates.")
    assert len(house.letters(reviewers[0].email)) == asked


def a_reviewer_who_knows_the_applicant_stays_marked(house):
    case, stranger = (house.submitted(name, VIRGINIA) for name in ("Jo Placeholder", "Lou Placeholder"))
    vale = house.workspace.add("coordinator", VIRGINIA, name="Viv Sample")
    fir = house.workspace.add("reviewer", VIRGINIA, name="Fir Template")
    also = house.workspace.add("reviewer", VIRGINIA, name=vale.name, email=vale.email)
    vale.get(case.url + "/reviewers").submit("Assign", reviewer=[fir.person, also.person])
    fir.get(case.review_url).submit("Hand the file back")
    page = sees(vale.get(case.url + "/reviewers").submit("Unassign"), "Fir Template knows the applicant")
    assert "Viv Sample knows" not in page.text, "whoever unassigns herself need not know the applicant"
    sees(page.submit("Assign", reviewer=fir.person), "To assign them anyway", status=422)
    assert "waits for your review" not in fir.get("/staff").text
    sees(page.submit("Assign", reviewer=fir.person, **{f"anyway-{fir.person}": "yes"}), "Assigned.")
    house.office.tell(case.event("application.withdrawn", {"reason": "other"}))
    house.office.tell(case.event("application.registered", {"association": VIRGINIA, "personId": case.person, "category": "FA", "ageLine": "IMH",
                                                            "registeredOn": house.office.day()}, "application/jo-again"))
    check = vale.post(f"/staff/{VIRGINIA}/applications-chosen", act="assign", file=["jo-again", stranger.id], reviewer=fir.person)
    sees(check, "1 of 2 can go to Fir Template", "handed back another application of theirs")
    copy = vale.get(f"/staff/{VIRGINIA}/people/{case.person}").follow("Download what we hold").follow("JSON")
    assert case.id in copy.html and not re.search(r"Fir Template|knows|[Hh]anded", copy.html + str(house.read(case)))


def a_hand_back_leaves_one_review(house):
    robin = house.workspace.add("coordinator", MASS, name="Rue Sample")
    rob, sue = (house.workspace.add("reviewer", MASS, name=name) for name in ("Rob Template", "Sue Specimen"))
    early, late = cases = [house.submitted(name) for name in ("Eli Placeholder", "Lia Placeholder")]
    for case in cases:
        robin.get(case.url + "/reviewers").submit("Assign", reviewer=[rob.person, sue.person])
    sees(rob.get(early.review_url).submit("Hand the file back"), "You are off this file")
    assert "Rob Template handed the file back." in robin.get(early.url).text.split("What happened")[0].split("Reviews")[0]
    assert "only advice" not in robin.get(early.url + "/reviewers").text
    sees(sue.get(early.review_url).submit("Send my review", decision="approve"), "Your review settles")

    sue.get(late.review_url).submit("Send my review", decision="approve")
    rob.get(late.review_url).submit("Hand the file back")
    sees(robin.get(late.url), "Rob Template handed the file back. The other reviews are now advice")
    sees(robin.get(late.url + "/reviewers"), "a further review is only advice")
    decide(robin, late, "defer", words="Not yet.").submit("Record it")
    house.pass_time()
    robin.get(late.url + "/correction").submit("Take it back", reason="A slip.")
    house.pass_time()
    sees(robin.get(late.url), "A decision was stopped or taken back")


def run(house):
    for scene in (a_hand_back_leaves_one_review, a_coordinator_undoes_the_reviewers_approval,
                  a_coordinator_corrects_the_reviewers_approval, a_reviewer_who_knows_the_applicant_stays_marked):
        scene(house)
