#!/usr/bin/python3
"""Requirements through the real programs: what is short is told with rule, edition and entries; a supervisor is
judged by their own record; a coordinator copies a link; a mentor waits for the exam; advisors and applicants get
their letters; applications are listed and counted by sector."""
import itertools
import json
import subprocess

from desk_house import partition
from portals import HttpPortal, cloud_event
from story import application, endorse, letters_to
from system import System, wait_until

PORTAL, CASE, PERSON, SUPERVISOR = "required", "req-1", "req-p", "req-s"


def ctl(system, *arguments):
    done = subprocess.run([system.doors.endorsectl, "--state", system.state, "--json", *arguments], capture_output=True,
                          text=True, check=False)
    return done.returncode, json.loads(done.stdout) if done.stdout.startswith(("{", "[")) else done.stderr


def say(portal, key, kind, subject=None, **data):
    answer = portal.post(cloud_event(key, kind, subject or f"application/{CASE}", **data))
    assert answer.status in (200, 202), (kind, answer)


def story(system):
    rows = system.story(CASE)["stories"]
    return next(row for row in rows if "intake/application" in row["aggregate"])


def requirement(system, code):
    return next(row for row in story(system)["requirements"] if row["requirement"] == code)


def doubts(system):
    return {row["id"]: row for row in story(system)["notCounted"]}


def begin(portal):
    say(portal, "r1", "person.residence.changed", f"person/{PERSON}", region="US-MA", country="US")
    say(portal, "r2", "application.registered", association="MassAIMH", personId=PERSON, category="FS", ageLine="IMH",
        registeredOn="2026-01-05")
    say(portal, "r3", "application.training.added", entryId="t1", topic="TRAINING_IMH", hoursHundredths=2000,
        completedOn="2025-05-01")
    say(portal, "r4", "application.rsc.added", entryId="x1", providerId=SUPERVISOR, hoursHundredths=2400,
        fromOn="2024-06-01", untilOn="2025-06-30")


def check_evidence(system, portal):
    """What is there, what is short, by which rule; what cannot be meant is refused and leaves the rest alone."""
    system.wait_quiet()
    training = requirement(system, "training")
    assert (training["needed"], training["have"], training["short"]) == (3000, 2000, 1000), training
    assert training["by"] == ["t1"] and training["rule"] == "FS.training_hours" and training["edition"], training
    assert not requirement(system, "rsc")["met"]
    assert doubts(system)["x1"]["why"] == "provider-unknown" and doubts(system)["x1"]["rule"] == "rsc_endorsed_from"
    say(portal, "r5", "application.rsc.added", entryId="x2", providerId=SUPERVISOR, hoursHundredths=900,
        fromOn="2025-06-30", untilOn="2025-06-01")
    say(portal, "r6", "application.submitted", submittedOn="2026-02-01")
    told = wait_until("both refusals", lambda: refusals(portal, {"r5", "r6"}))
    assert told["r5"]["reason"] == "period-reversed", told["r5"]
    assert told["r6"]["reason"] == "incomplete" and told["r6"]["edition"], told["r6"]
    short = {row["requirement"]: row["short"] for row in told["r6"]["requirements"] if not row["met"]}
    assert short["training"] == 1000 and short["rsc"] == 2400 and short["ratings"] == 3, short
    assert requirement(system, "training")["have"] == 2000


def refusals(portal, wanted):
    found = {row["data"]["event"]: row["data"] for row in portal.outcomes()
             if row["type"] == "org.endorse.event.refused.v1"}
    return found if wanted <= set(found) else None


def check_supervisor(system, portal):
    """Their record decides, whatever day it comes; a vetted one counts too."""
    say(portal, "s1", "person.endorsement.verified", f"person/{SUPERVISOR}", association="MassAIMH", category="MHM_C",
        ageLine="IMH", fromOn="2024-06-02")
    system.wait_quiet()
    assert doubts(system)["x1"]["why"] == "provider-not-endorsed", doubts(system)
    say(portal, "s2", "person.endorsement.verified", f"person/{SUPERVISOR}", association="MassAIMH", category="MHM_C",
        ageLine="IMH", fromOn="2019-01-01", untilOn="2024-06-01")
    system.wait_quiet()
    assert "x1" not in doubts(system) and requirement(system, "rsc")["by"] == ["x1"], doubts(system)


def check_link(system, portal):
    """Without a reason no link; with one it is in the story, and it opens the form."""
    say(portal, "l1", "person.name.changed", "person/req-r", displayName="Rater Example")
    say(portal, "l2", "application.rater.named", raterId="req-r", role="RATER_SUPERVISOR", endorsed=True)
    system.wait_quiet()
    assert ctl(system, "ratings", "link", CASE, "1")[0] == 78
    code, told = ctl(system, "ratings", "link", CASE, "1", "--reason", "no address is known")
    assert code == 0 and "/rate/" in told["link"], told
    page = subprocess.run(["curl", "-s", told["link"]], capture_output=True, text=True, check=True).stdout
    assert "Read the questions first" in page, page[:2000]
    lines = [line for line in system.story(CASE)["lines"] if "copied the rater's link" in line["text"]]
    assert len(lines) == 1 and lines[0]["actor"].startswith("operator/"), lines
    token = told["link"].rsplit("/", 1)[1]
    assert token not in json.dumps(system.story(CASE)), "the token is not in the story"
    assert ctl(system, "ratings", "link", CASE, "7", "--reason", "a mistake")[0] == 1


def check_reading(system, portal, case):
    """Case 65 of the rules of December 2026: an assigned reviewer reads all the ratings, once the portal may.
    So does a coordinator, and the story says who read them."""
    path, reviewer = f"/v1/applications/{case.id}/ratings?reviewer=", case.reviewers()[0]
    code, told = ctl(system, "ratings", "show", case.id)
    assert code == 0 and len(told["ratings"]) >= 3, told
    assert all(len(row["domains"]) == 3 and row["recommendationText"] for row in told["ratings"]), told
    assert portal.get(path + reviewer).status == 403, "no portal reads before an operator allows it"
    assert ctl(system, "portals", "set", PORTAL, "--ratings", "yes")[0] == 0
    read = wait_until("the door knows", lambda: next((a for a in [portal.get(path + reviewer)] if a.status == 200), None))
    assert read.json["ratings"] == told["ratings"], read
    assert portal.get(path + "somebody-else").status == 403
    actors = {line["actor"] for line in system.story(case.id)["lines"] if "answers were opened by" in line["text"]}
    assert "portal/" + PORTAL in actors and any(actor.startswith("operator/") for actor in actors), actors
    assert ctl(system, "portals", "add", PORTAL, "--associations", "MassAIMH,VAIMH")[0] == 0
    row = next(row for row in system.doors.ctl("portals", "list") if row["id"] == PORTAL)
    assert row["associations"] == ["MassAIMH", "VAIMH"] and row["reads_ratings"] and row["tokens"] == 1, row
    assert portal.get("/v1/events").status == 200, "its program goes on with the token that it has"


def check_letters(system, portal):
    """The advisor hears of the assignment, and the applicant of a rater whom no email reaches."""
    say(portal, "m1", "person.name.changed", f"person/{PERSON}", displayName="Applicant Example")
    for person in (PERSON, "req-a"):
        say(portal, f"m-{person}", "person.address.changed", f"person/{person}", email=f"{person}@home.example")
    say(portal, "m2", "application.advisor.assigned", advisorId="req-a")
    letter, = wait_until("the advisor's letter", lambda: letters_to(system, "req-a@home.example"))
    assert "the advisor for Applicant Example" in letter.text, letter.text
    system.doors.ctl("clock", "advance", "2d")
    letter, = wait_until("the letter about the rater", lambda: [
        each for each in letters_to(system, f"{PERSON}@home.example") if "your raters" in each.subject])
    assert "Rater Example" in letter.text and "could not reach them" in letter.text, letter.text


def check_list(system, portal):
    """More than a page in one partition; a sector that is added later; nothing that is not registered."""
    def listed(*options):
        return [row["id"] for row in system.doors.ctl("applications", "list", *options)]
    many = list(itertools.islice((key for n in itertools.count() if partition(key := f"list-{n}") == 7), 52))
    same = {"association": "MassAIMH", "category": "FS", "ageLine": "IMH", "registeredOn": "2026-01-05"}
    for key in many:
        say(portal, key, "application.registered", f"application/{key}", personId=key, imported=True,
            sector="SECTOR_HOME_VISITING", **same)
    say(portal, "a1", "application.withdrawn", f"application/{many[0]}", reason="moved-away")
    say(portal, "a2", "application.advisor.assigned", "application/only-held", advisorId="req-a")
    assert CASE in listed("--sector", "none")
    say(portal, "a3", "application.registered", personId=PERSON, sector="SECTOR_HEALTH", discipline="social-work", **same)
    system.wait_quiet()
    assert {"sector": "SECTOR_HEALTH", "discipline": "social-work"}.items() <= story(system)["state"].items()
    assert listed("--sector", "home-visiting", "--association", "MassAIMH") == sorted(many)
    assert listed("--status", "withdrawn") == many[:1] and listed("--discipline", "social-work") == [CASE]
    assert listed("--association", "VAIMH") == [] and "only-held" not in listed()
    figures = {row["sectorName"]: (row["total"], row["open"], row["withdrawn"])
               for row in system.doors.ctl("applications", "figures")}
    assert figures == {"Home visiting": (52, 51, 1), "Health care": (1, 1, 0), "Not given": (1, 1, 0)}, figures
    code, said = ctl(system, "applications", "list", "--sector", "home")
    assert code == 78 and "home-visiting" in said, said


def main():
    mentor = application(9101, PORTAL, "mentor")
    mentor.endorsed = False  # nobody reads the exam here
    with System(settings='sandbox = "yes"\n') as system:
        system.add_portal(PORTAL, "MassAIMH")
        portal = HttpPortal(system, PORTAL)
        begin(portal)
        check_evidence(system, portal)
        check_supervisor(system, portal)
        check_link(system, portal)
        endorse(system, mentor)
        state = system.story(mentor.id)["stories"][0]["state"]
        assert state["state"] == "exam-eligible", state
        check_reading(system, portal, mentor)
        check_letters(system, portal)
        check_list(system, portal)
    print("requirements: ok")


if __name__ == "__main__":
    main()
