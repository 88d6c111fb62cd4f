#!/usr/bin/python3
"""A mailbox is not a person: who starts an application, and a newcomer's claim to an earlier record."""
import contextlib
import re

from applicant import Applicant
from applications_house import MASS, VIRGINIA, applications_house
from own_pages import switch_on_own_pages
from owners import Owners
from renewal_office import HEADINGS, as_csv, email_of, sees
from story import answer_form, application
from system import wait_until

BASE, CENTER, BLAIR = f"/staff/{MASS}", "office@center.example", "Blair Example"
LOOKS = "The coordinator will look for your earlier record"


def start_form(house, email):
    who = Applicant(house, email).sign_in()
    return who, who.get(who.home + "/start")


def start(form, **fields):
    return form.submit("Start my", category="MHS-IMH", **fields)


def yes(form):
    return next(box.attributes["value"] for box in form.all("input") if box.attributes.get("name") == "who")


def record_of(robin, started):
    shown = robin.workspace.system.doors.ctl("show", "intake/application/" + started.path.rpartition("/")[2])
    return f"{BASE}/people/" + re.search(r"'(?:applicant|person|personId)': '([\w-]+)", str(shown))[1]


def a_rating_keeps_its_raters_name(house, robin, pat):
    pat.name_rater(BLAIR, CENTER, role="RATER_SUPERVISOR")
    answer_form(house.link_of(CENTER), application(1, "portal").raters[0])
    house.system.wait_quiet()
    noor, form = start_form(house, CENTER)
    sees(form, f"Are you {BLAIR}?")
    assert form.fields("Start my")["name"] == [""] and not form.fields("Start my")["who"]
    assert not noor.get(noor.home + "/data").path.endswith("/data"), "nothing opens before a yes"
    noor.post(noor.home + "/details", name="Noor Sample", email="noor@home.example")
    for unclear in "", "Dr. Blair Example, LCSW":
        sees(start(form, name=unclear), "Please say whether this is you", status=422)
    noors = record_of(robin, sees(start(form, name="Noor Sample"), "Your application is open"))
    assert "Noor Sample" in noor.get(noor.home).text and not noor.links("noor@home.example")

    blair = Applicant(house, CENTER).sign_in()
    form = blair.get(blair.home + "/start").follow("Not you?")
    mine = next(box.attributes["value"] for box in form.all("input") if box.attributes.get("name") == "who"
                and box.attributes["value"] not in ("new", noors.rpartition("/")[2]))
    assert not form.fields("Start my")["who"]
    started = sees(start(form, who=mine, name="Blair Married"), "We have asked the coordinator to change your name")
    assert record_of(robin, started).endswith(mine)
    sees(robin.get(started.path.replace("/my/", "/staff/")), "Please change my name to: Blair Married")
    sees(blair.get(blair.home + "/details"), f"We have your name as {BLAIR}", "please ask the coordinator")
    with contextlib.closing(Owners(house.system)) as owners:
        refusal = owners.send_as_applicant(MASS, mine, "PERSON_NAME_CHANGED", f"intake/person/{mine}", {"displayName": "Noor Sample"})
    assert refusal.word == "refused", refusal
    file = sees(robin.get(pat.staff_url), f"The rating of {BLAIR} came in")
    assert "Noor" not in file.text
    sees(robin.get(f"{noors}/join?other={mine}"), "They may be two people", "share a mailbox")
    question = robin.get(started.path.replace("/my/", "/staff/") + "/confirm")
    question.follow("Correct name or email").submit("Correct", name="Blair Married", email="blair@home.example", reason="Asked")
    sees(robin.send(BASE + "/people", {"find": "Example"}), "Blair Married")
    sees(robin.get(f"{BASE}/people/{mine}").follow("Download what we hold").follow("JSON"), BLAIR, CENTER)
    sees(robin.get(pat.staff_url), "The rating of Blair Married came in")


def the_same_holds_for_whoever_others_entered(house, robin, pat):
    """A supervisor, and a portal's rater.  The same name needs no answer, and a no is taken at its word."""
    pat.add("rsc", providerName="Sage Sample", providerEmail="sage@work.example")
    portals = house.draft("Ivy Invented").raters[0]
    house.system.wait_quiet()
    for name, email in ("Sage Sample", "sage@work.example"), (portals.name, portals.email):
        who, form = start_form(house, email)
        theirs = yes(sees(form, f"Are you {name}?"))
        sees(who.get(who.home).submit(f"Yes, I am {name}").follow("My data").submit("Download to read"), name)
        assert record_of(robin, start(start_form(house, email)[1], name=name)).endswith(theirs)
        namesake = start(start_form(house, email)[1].follow("Not you?"), name=name, who="new")
        assert not record_of(robin, namesake).endswith(theirs)


def endorse(robin, association, *rows):
    year = robin.workspace.system.doors.today().year
    listed = as_csv(HEADINGS, *([name, email_of(name), "IFS", "2019-05-20", f"{year + 1}-12-31"] for name in rows))
    robin.get(f"/staff/{association}/import").submit("Start", file=("list.csv", listed)).submit("Import").follow("Release").submit("Release")


def a_claim_opens_nothing(house, robin, virginia):
    shown = set()
    for number, earlier in enumerate(("Olga Olden", "Vera Virginian", "Nobody Known")):
        who, form = start_form(house, f"claimant{number}@new.example")
        started = sees(start(form, name=f"Cy Claimant{'abc'[number]}", earlier_name=earlier, earlier_email=email_of(earlier)), LOOKS)
        shown.add(re.sub(r"Claimant\w|claimant\d|\d{4}-\w{8}", "", started.text + who.get(who.home).text))
        sees(who.get(who.home + "/data").submit("Download to read"), earlier)
    assert len(shown) == 1 and "My endorsements" not in shown.pop()
    house.system.wait_quiet()
    today = sees(robin.get(BASE + "/today"), "Cy Claimanta may have an earlier record", "No one has verified this")
    for earlier, found in ("Olga Olden", "Possible matches here: Olga Olden"), ("Vera Virginian", ""), ("Nobody Known", ""):
        detail = today.text.partition(f"as {earlier}, {email_of(earlier)}. No one has verified this. ")[2].partition(".")[0]
        assert detail.startswith(found) and (earlier in detail) == bool(found), detail
    assert "Claimant" not in virginia.get(f"/staff/{VIRGINIA}/today").text and not house.letters(email_of("Olga Olden"), "two records")
    while "may have an earlier record" in (today := robin.get(BASE + "/today")).text:
        sees(today.follow("Look for that record").follow("dismiss the claim").submit("Dismiss", reason="Could not confirm it"), "The claim is dismissed")


def a_confirmed_claim_joins_under_the_new_address(house, robin):
    for old, new, old_stays in ("Rae Former", "Rae Newname", False), ("Uma Earlier", "Uma Earlier", True):
        who, form = start_form(house, f"{new[:3].lower()}@new.example")
        newcomer = record_of(robin, sees(start(form, name=new, **({"earlier": "yes"} if old_stays else {"earlier_name": old})), LOOKS))
        comparison = sees(robin.get(BASE + "/today").follow("Look for that record").follow(f"Compare with {old}"), "How did you confirm", who.email)
        stays = comparison.fields("Join")["other"][0] if old_stays else newcomer.rpartition("/")[2]
        sees(comparison.submit("Join", stays=stays), "Please say how you confirmed", status=422)
        sees(comparison.submit("Join", stays=stays, reason="Her employer confirmed it"), "We will join")
        assert "My endorsements" not in who.get(who.home).text and "earlier record" not in robin.get(BASE + "/today").text
        house.pass_time()
        assert who.email not in house.letter(email_of(old), "We joined your two records")
        house.letter(who.email, "Your earlier record is now joined")
        sees(who.sign_in().page, new, "My endorsements", "Not submitted yet")
        assert not house.letters(who.email, "We joined") and "My endorsements" not in Applicant(house, email_of(old)).sign_in().page.text
        sees(robin.get(BASE + "/record"), "How it was confirmed: Her employer confirmed it")
        assert "may have an earlier record" not in robin.get(BASE + "/today").text


def a_claim_that_nobody_weighed_moves_no_address(house, robin, pat):
    """The join was ordered before the claim."""
    pat.name_rater("Wes Waiting", "not.wes@work.example")
    who, form = start_form(house, "not.wes@work.example")
    comparison = robin.get(f"{BASE}/people/{yes(form)}/join").follow("Compare with Wes Waiting")
    sees(comparison.submit("Join", stays=comparison.fields("Join")["other"][0], reason="One name"), "We will join")
    sees(start(form, who=yes(form), earlier="yes"), LOOKS)
    house.pass_time()
    house.pass_time("5m")  # A join counts as failed once it has stayed a while.
    wait_until("the join's failure", lambda: "We could not join" in robin.get(BASE + "/today").text)
    assert "My endorsements" not in who.sign_in().page.text


def main():
    with applications_house() as house:
        robin, virginia = switch_on_own_pages(house.workspace, MASS), house.workspace.add("coordinator", VIRGINIA)
        endorse(robin, MASS, "Olga Olden", "Rae Former", "Uma Earlier", "Wes Waiting")
        endorse(virginia, VIRGINIA, "Vera Virginian")
        pat = Applicant(house, "pat@home.example").sign_in()
        pat.start("Pat Example", "FS-IMH")
        for page in pat.get(pat.home + "/sign-in"), pat.get("/renew"):
            sees(page, "Can you no longer read the mailbox")
        a_rating_keeps_its_raters_name(house, robin, pat)
        the_same_holds_for_whoever_others_entered(house, robin, pat)
        a_claim_opens_nothing(house, robin, virginia)
        a_confirmed_claim_joins_under_the_new_address(house, robin)
        a_claim_that_nobody_weighed_moves_no_address(house, robin, pat)


main()
