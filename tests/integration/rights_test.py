#!/usr/bin/python3
"""What people may ask of one association when two have them: a copy, and their erasure.  And what goes by itself."""
import datetime
import json
import pathlib
import re
import subprocess
import types

from applicant import Applicant
from association import Association
from applications_house import MASS, VIRGINIA, applications_house
from own_pages import switch_on_own_pages
from portals import HttpPortal, cloud_event
from remedy import remedy
from renewal_office import ASSOCIATION, email_of, open_office, stranger
from story import go_to_renewal_season
from supervisor_pick_test import pick
from system import PATIENCE, System, wait_until
from uploads import stored, upload
from workspace import Member, Workspace


def sees(page, *phrases, status=200):
    assert page.status == status and all(phrase in page.text for phrase in phrases), (phrases, page.status, page.text)
    return page


def ctl(system, *words, code=0):
    done = subprocess.run([system.doors.endorsectl, "--state", system.state, *words], capture_output=True, text=True,
                          timeout=PATIENCE, check=False)
    assert done.returncode == code, done
    return done.stdout + done.stderr


def endorse(office, person, association, name=None, email=None):
    subject = f"person/{person}"
    office.tell(*([office.event("person.name.changed", subject, displayName=name),
                   office.event("person.address.changed", subject, email=email)] if name else []),
                office.event("membership.verified", subject, association=association, untilOn="2040-12-31"),
                office.event("standing.imported", subject, association=association, category="FA", ageLine="IMH",
                             endorsedOn="2020-06-15", renewedUntilOn=f"{office.today().year + 2}-12-31", importId="i1"),
                office.event("standing.import.released", subject, association=association, importId="i1"))


def is_listed(system, association, name, wanted):
    wait_until(f"{name} listed at {association}: {wanted}", lambda: (name in system.doors.registry_names(association)) == wanted)


def all_it_shows(member, association, person, name, *files):
    """A search shows what was typed, so of those only the links count."""
    base = f"/staff/{association}"
    pages = [member.get(base + path) for path in ("/today", "/people", f"/people/{person}", "/applications?stage=any", "/record",
                                                  "/record.csv", "/lists/endorsed?format=csv", f"/people/{person}/download/file",
                                                  *(f"/applications/{file}" for file in files))]
    searches = member.post(base + "/people", find=name), member.post(base + "/applications", name=name, stage="any")
    links = [link.attributes["href"] for page in searches for link in page.all("a")] + [page.path for page in searches]
    found = [name for link in links if link.endswith((f"/people/{person}", *(f"/applications/{file}" for file in files)))]
    return [page.html for page in pages] + found


def order_erasure(member, association, person):
    check = sees(member.get(f"/staff/{association}/people/{person}").follow("Erase"), "What goes", "What stays")
    sees(check.submit("Erase in 30 minutes", reason="They wrote."), "confirm that this is the right person", status=422)
    return sees(check.submit("Erase in 30 minutes", reason="They wrote.", checked="yes"), "will be erased at")


def a_copy_has_all_that_is_theirs_and_nothing_else(house, robin, vera, case):
    base, system = f"/staff/{MASS}/people/{case.person}", house.system
    robin.get(case.url).submit("Save the note", note="Prefers Thistledown calls.")
    robin.get(base + "/sanction").submit("sanction", reason="The Marrowgate board wrote.")
    robin.get(base + "/undo-sanction").submit("Undo", reason="Wrong person.")
    early = vera.get(f"/staff/{VIRGINIA}/people/{case.person}/payment").submit("Save", amount="77.31", reference="CHK-5150")
    early.submit("Save", meant=[box.attributes["value"] for box in early.all("input") if box.attributes["name"] == "meant"][:1])
    offer = robin.get(base).follow("Download what we hold")
    readable, data = offer.follow("Download to read"), offer.follow("JSON")
    assert all("attachment" in page.headers["Content-Disposition"] for page in (readable, data))
    held = json.loads(data.body)
    assert held["person"]["email"] == case.email and [file["applicationId"] for file in held["applications"]] == [case.id]
    assert json.loads(ctl(system, "--json", "people", "export", case.person, "--association", MASS)) == held
    printed = ctl(system, "people", "export", case.person, "--association", MASS)
    secrets = ["recommend", "Quillfeather", "77.31", "7731", "CHK-5150", VIRGINIA, "Virginia", "Robin Example", case.raters[0].email]
    for copy in (readable.text, data.html, " ".join(printed.split())):
        for word in (case.name, case.email, "Thistledown", "Marrowgate", "Infant Family Associate", case.raters[0].name):
            assert word in copy, (word, copy)
        assert not [word for word in secrets if word in copy], copy
    sees(vera.get(f"/staff/{VIRGINIA}/people/{case.person}/download/file"), "$77.31", "CHK-5150")
    assert not [row for row in readable.html.split("<dt>")[1:] if row[0].islower()], "every member has its label"
    assert robin.get(f"/staff/{MASS}/record").text.count("Downloaded what is held") == 4
    assert vera.get(f"/staff/{VIRGINIA}/people/{case.raters[0].id}/download/file").status == 404
    assert "no person" in ctl(system, "people", "export", "nobody", "--association", MASS, code=1)


def a_copy_has_the_reasons_for_exceptions(house, robin):
    case = house.draft("Willa Waived")
    form = robin.get(case.url + "/do/waive")
    requirement = [option.attributes["value"] for option in form.all("option")][-1]
    sees(form.submit("Waive it", requirement=requirement, reason="Taught the Quoinsby course."), "Quoinsby")
    sees(robin.get(f"/staff/{MASS}/people/{case.person}/download/file"), "Quoinsby")
    sees(robin.get(f"/staff/{MASS}/people/{case.person}/erase"), "What goes")


def an_overpaid_application_is_on_today(house, robin):
    """The house's applicants pay far more than their fees."""
    case = house.draft("Opal Overpaid")

    def listed():
        return robin.get(f"/staff/{MASS}/today").follow("applications are overpaid")

    page = sees(listed().follow(case.name), "More was paid than a fee costs").follow("record the refund")
    for link in page.all("a"):
        if "Record a refund" in link.text:
            form = robin.get(link.attributes["href"])
            sees(form.submit("Save the refund", amountMinor=re.search(r"\$([\d.]*\d)", form.text)[1], reason="Paid twice."))
    assert case.name not in listed().text


def an_erasure_waits_and_can_be_undone(house, robin, case):
    waiting = order_erasure(robin, MASS, case.person)
    sees(robin.get(f"/staff/{MASS}/today"), f"{case.name} will be erased at")
    house.pass_time("29m")
    sees(waiting.submit("Undo"), "Nothing was erased")
    house.pass_time()
    assert "will be erased" not in sees(robin.get(f"/staff/{MASS}/people/{case.person}"), case.name).text
    assert not house.office.told(f"person/{case.person}", "person.erased")
    assert "nothing to undo" in ctl(house.system, "people", "keep", case.person, "--association", MASS, code=1)


def one_association_erases_and_the_other_loses_nothing(house, robin, vera, virginia, case):
    system, subject = house.system, f"person/{case.person}"

    def shown():
        return all_it_shows(robin, MASS, case.person, case.name, case.id)

    def theirs():
        return system.doors.ctl("people", "export", case.person, "--association", VIRGINIA) | {"madeOn": "", "staffActs": []}

    assert sum(case.name in text for text in shown()) >= 7
    before = theirs()
    waiting = order_erasure(robin, MASS, case.person)
    system.kill("intake")
    rows = wait_until("intake", lambda: system.doors.ctl("people", "erasures", "--association", MASS, may_fail=True))
    assert [row["id"] for row in rows] == [case.person]
    house.pass_time()
    is_listed(system, MASS, case.name, False)
    assert len(house.office.told(subject, "person.erased")) == 1 and not virginia.told(subject, "person.erased")
    for word in (case.name, case.email, "Thistledown", "Marrowgate", "Quillfeather"):
        assert not [text for text in shown() if word in text], word
    sees(robin.get(case.url), "contents of this file were deleted")
    sees(waiting.submit("Undo"), "was erased", status=422)
    assert house.read(case)["entries"] == [] and house.read(case)["requirements"] == []
    assert house.office.door.get(f"/v1/people/{case.person}").json["hasName"] is False
    again = house.office.event("membership.verified", subject, association=MASS, untilOn="2041-12-31")
    house.office.tell(again)
    assert house.office.answer(again) == "refused: erased"

    assert theirs() == before and before["renewals"][0]["payments"]
    virginia.tell(virginia.event("person.name.changed", subject, displayName="Noor Renamed"))
    is_listed(system, VIRGINIA, "Noor Renamed", True)
    virginia.tell(virginia.event("person.erasure.requested", subject, requestedOn=virginia.day(), association=VIRGINIA))
    is_listed(system, VIRGINIA, "Noor Renamed", False)
    assert len(virginia.told(subject, "person.erased")) == 1 and len(house.office.told(subject, "person.erased")) == 1
    assert not system.redis("KEYS", f"*:s:person:{case.person}")


def a_rater_is_found_and_erased_by_those_who_entered_them(house, robin, vera, case):
    rater, system = case.raters[0], house.system
    assert rater.id in ctl(system, "people", "find", rater.name, "--association", MASS)
    assert rater.id not in ctl(system, "people", "find", rater.name, "--association", VIRGINIA)
    sees(robin.post(f"/staff/{MASS}/people", find=rater.name).found(rater.name), rater.email, "Erase")
    assert vera.post(f"/staff/{VIRGINIA}/people/{rater.id}/erase", reason="No.", checked="yes").status == 404
    erase = ["people", "erase", rater.id, "--association", MASS, "--reason", "They called."]
    assert "What stays" in ctl(system, *erase, code=1) and "No erasure" in ctl(system, "people", "erasures", "--association", MASS)
    ctl(system, *erase, "--yes")
    house.pass_time()
    assert rater.name not in sees(robin.get(case.url), case.raters[1].name, "Does not recommend").text


def an_erased_rater_can_no_longer_be_asked(house, robin):
    case, system = house.draft("Wren Waiting"), house.system
    rater = case.raters[0]
    house.link_of(rater.email)
    house.office.tell(house.office.event("person.erasure.requested", f"person/{rater.id}", requestedOn=house.office.day()))
    letter = house.letter(case.email, "They can no longer be asked. Please name another rater.")
    told, = house.office.told(f"application/{case.id}", "application.rater.unreachable")
    page, story = sees(robin.get(case.url + "/raters"), "No longer asked"), ctl(system, "show", case.id)
    assert "That rater is" not in letter and "can no longer be asked" in told["text"] and "can no longer be asked" in story
    assert "address" not in letter + told["text"] and "address changed" not in story and "No email reached" not in page.text
    assert not system.doors.ctl("mails", "list")["mails"]


def a_reason_for_declining_is_the_raters(house, robin):
    """The file has ended, so it is no longer linked to its raters."""
    case, system = house.draft("Dana Declined"), house.system
    rater, other = case.raters[:2]
    for one, reason in (rater, "Away in Brindlemoor."), (other, "Busy in Fenwhistle."):
        path = "/" + house.link_of(one.email).split("/", 3)[3]
        Member(types.SimpleNamespace(port=system.port)).send(path + "/decline", {"reason": reason, "do": "decline"})
    system.wait_quiet()
    house.office.tell(house.office.event("application.rater.replaced", f"application/{case.id}", raterId=rater.id,
                                         newRaterId="successor", role=rater.role),
                      house.office.event("application.withdrawn", f"application/{case.id}"))
    system.wait_quiet()

    def copies(person):
        return robin.get(f"/staff/{MASS}/people/{person}/download/file").text, ctl(system, "people", "export", person, "--association", MASS)

    def shown():
        return robin.get(case.url).text, ctl(system, "ratings", "show", case.id)

    assert all("Fenwhistle" in text for text in shown()) and "Brindlemoor" in shown()[1]
    for copy in copies(rater.id):
        assert "Brindlemoor" in copy and not [word for word in ("Fenwhistle", case.name, case.id) if word in copy], copy
    assert "Brindlemoor" not in "".join(copies(case.person)) and "declining" not in "".join(copies(case.raters[2].id))
    for one, left in (rater, ["Fenwhistle"]), (other, []):
        house.office.tell(house.office.event("person.erasure.requested", f"person/{one.id}", requestedOn=house.office.day()))
        system.wait_quiet()
        for text in shown():
            assert [word for word in ("Brindlemoor", "Fenwhistle") if word in text] == left, text


def what_is_due_goes_by_itself(house, robin, case):
    system, rules = house.system, pathlib.Path(house.rules, f"{MASS}.conf")
    sees(robin.get(f"/staff/{MASS}/more/rules"), "Until the person is erased")
    draft = house.draft("Olive Open")
    assert upload(house.office.door, f"applications/{case.id}", "d-1").status == 200
    house.office.tell(house.office.event("application.withdrawn", f"application/{case.id}"))
    house.pass_time("40d")
    assert "deleted" not in sees(robin.get(case.url), "Does not recommend").text
    assert "ecommend" in ctl(system, "ratings", "show", case.id)
    unlimited = rules.read_text()

    def limit(ratings, files):
        rules.write_text(unlimited.replace("{\n", f"{{\n  keep_ratings_months = {ratings} # assumed\n  keep_files_months = {files} # assumed\n", 1))
        ctl(system, "policy", "reload")

    def is_told(detail):
        wait_until(f"status to say {detail}", lambda: system.conditions().get("limit-waits", {}).get("detail") == detail)
        system.wait_quiet()
        assert not {"removedOn", "ratingsRemovedOn"} & set(house.read(case))

    def is_announced():
        day = house.office.today() + datetime.timedelta(days=8)
        is_told(f"{MASS}: 1 file on {day}")
        sees(robin.get(case.url), f"will be deleted on {day:%B} {day.day}, {day.year}")
        return day

    for ratings, files in ((0, 1), (1, 2)):  # a mistake; set back and made again; then another limit
        limit(ratings, files)
        is_announced()
        house.pass_time("6d")
        if not ratings:
            with remedy("limit-waits", system):
                limit(0, 0)
                is_told(None)
            limit(ratings, files)
            is_announced()
    waiting = system.conditions()["limit-waits"]["detail"]
    system.kill("intake")
    wait_until("intake", lambda: system.doors.ctl("people", "erasures", "--association", MASS, may_fail=True) == [])
    house.pass_time("1d")
    is_told(waiting)
    house.pass_time("1d")
    sees(robin.get(f"/staff/{MASS}/more/rules"), "ended 1 month", "ended 2 months")
    wait_until("the ratings to go", lambda: "ratingsRemovedOn" in house.read(case))
    wait_until("the end of the notice", lambda: "limit-waits" not in system.conditions())
    system.wait_quiet()
    page = sees(robin.get(case.url), "ratings were deleted on", "contents of this file will be deleted on")
    assert "ecommend" not in page.text and "Reopen" not in page.text and house.read(case)["entries"]
    assert "ecommend" not in ctl(system, "ratings", "show", case.id, code=1)
    late = house.office.event("application.reopened", f"application/{case.id}", reason="A mistake.")
    house.office.tell(late)
    assert house.office.answer(late) == "refused: removed"
    assert stored(system.state)
    house.pass_time("25d")
    wait_until("the file to go", lambda: "removedOn" in house.read(case) and not stored(system.state))
    assert house.office.door.get(f"/v1/applications/{case.id}/documents").json == {"documents": []}
    assert upload(house.office.door, f"applications/{case.id}", "d-2").status == 404
    sees(robin.get(case.url), case.name, "contents of this file were deleted")
    in_book = robin.get(f"/staff/{MASS}/payments?from=2000-01-01&format=csv").html.count(case.name)
    assert len(system.doors.ctl("people", "export", case.person, "--association", MASS)["applications"][0]["fees"]) == in_book > 0
    assert house.read(draft)["entries"] and "removedOn" not in house.read(draft)


def its_fees_count(robin, case, year):
    """The fees may be dated in the year before."""
    lists = [robin.get(f"/staff/{MASS}/applications?event=paid&year={one}") for one in (year - 1, year)]
    assert any(case.url in page.html for page in lists), lists


def in_the_workspace():
    with applications_house(others=()) as house:
        virginia = Association(house.system, VIRGINIA, "second")
        robin, vera = house.workspace.add("coordinator", MASS), house.workspace.add("coordinator", VIRGINIA, name="Vera Sample")
        case, other = house.submitted("Noor Example", against=True), house.submitted("Ilse Sample", against=True)
        robin.get(case.url + "/decision").submit("Continue", decision="approve", reason="Quillfeather had a doubt.",
                                                 read="yes").submit("Record it")
        house.pass_time()
        endorse(virginia, case.person, VIRGINIA, case.name, case.email)
        its_fees_count(robin, case, year := house.office.today().year)
        a_copy_has_all_that_is_theirs_and_nothing_else(house, robin, vera, case)
        a_copy_has_the_reasons_for_exceptions(house, robin)
        an_overpaid_application_is_on_today(house, robin)
        an_erasure_waits_and_can_be_undone(house, robin, case)
        one_association_erases_and_the_other_loses_nothing(house, robin, vera, virginia, case)
        its_fees_count(robin, case, year)
        a_rater_is_found_and_erased_by_those_who_entered_them(house, robin, vera, other)
        an_erased_rater_can_no_longer_be_asked(house, robin)
        what_is_due_goes_by_itself(house, robin, other)
        its_fees_count(robin, other, year)
        a_reason_for_declining_is_the_raters(house, robin)


def a_restore_repeats_completed_erasures_and_drops_waiting_ones():
    with System(settings='audit_cycle_seconds = 1\nsandbox = "yes"\n') as system:
        mass, virginia = Association(system, MASS, "first"), Association(system, VIRGINIA, "second")
        endorse(mass, "old", MASS, "Juno Joined", "juno@home.example")
        endorse(virginia, "new", VIRGINIA, "Juno Joined", "juno@home.example")
        mass.tell(mass.event("person.name.changed", "person/new", displayName="Juno Joined"),
                  mass.event("person.address.changed", "person/new", email="juno@home.example"),
                  mass.event("membership.verified", "person/new", association=MASS, untilOn="2040-12-31"))
        robin = Workspace(system).add("coordinator", MASS)
        sees(robin.post(f"/staff/{MASS}/people/new/join", other="old", stays="new", reason="One person."), "Juno Joined")
        ctl(system, "clock", "advance", "31m")
        is_listed(system, MASS, "Juno Joined", True)
        assert [system.doors.ctl("people", "export", "new", "--association", at)["person"]["ids"]
                for at in (MASS, VIRGINIA)] == [["new", "old"], ["new"]]
        endorse(mass, "kept", MASS, "Kai Kept", "kai@home.example")
        endorse(mass, "gone", MASS, "Gale Gone", "gale@home.example")
        former = Workspace(system).add("auditor", MASS, name="Fern Former")
        ctl(system, "staff", "end", former.email, "--reason", "Left.")
        ctl(system, "staff", "erase", former.email, "--reason", "A mistake.")
        leaver = Workspace(system).add("auditor", MASS, name="Lee Leaver")
        for person in ("kept", "gone"):
            ctl(system, "people", "erase", person, "--association", MASS, "--reason", "They called.", "--yes")
        saved = system.doors.ctl("backup", "save")["file"]
        ctl(system, "people", "keep", "kept", "--association", MASS)
        for person in ("later", "shared"):
            endorse(mass, person, MASS, f"Pia {person}", f"{person}@home.example")
        endorse(virginia, "shared", VIRGINIA, "Pia shared", "shared@home.example")
        for person in ("later", "shared"):
            ctl(system, "people", "erase", person, "--association", MASS, "--reason", "They called.", "--yes")
        sees(robin.post(f"/staff/{MASS}/people/later/join", other="kept", stays="kept", reason="Pia is a wombat."), "about to be erased", status=422)
        ctl(system, "staff", "erase", former.email, "--undo")
        ctl(system, "staff", "end", leaver.email, "--reason", "Left.")
        ctl(system, "staff", "erase", leaver.email, "--reason", "They asked.")
        ctl(system, "clock", "advance", "31m")

        def is_erased_at_one():
            is_listed(system, MASS, "Juno Joined", False)
            is_listed(system, VIRGINIA, "Juno Joined", True)
            for person in ("old", "new"):
                assert not [text for text in all_it_shows(robin, MASS, person, "Juno Joined") if "Juno" in text]
            assert mass.door.get("/v1/people/old").json["state"] == "erased"
            assert virginia.door.get("/v1/people/new").json["hasName"]

        mass.tell(mass.event("person.erasure.requested", "person/old", requestedOn=mass.day()))
        is_erased_at_one()
        erasures = pathlib.Path(system.state, "audit/erasures")

        def is_all_listed():
            return erasures.exists() and set(erasures.read_text().split()) >= {f"<old/{MASS}>", f"<new/{MASS}>", "<gone>", "<later>", f"<shared/{MASS}>"} \
                and f"<{leaver.account}/" in erasures.read_text()

        wait_until("the list", is_all_listed)
        assert not {"<old>", "<new>", "<kept>"} & set(erasures.read_text().split())
        assert "wombat" not in sees(robin.get(f"/staff/{MASS}/record"), "Ordered a join of two records").text
        system.stop()
        told = ctl(system, "backup", "restore", saved)
        system.start()
        robin.sign_in()
        ctl(system, "clock", "advance", "31m")
        is_erased_at_one()
        assert [mass.door.get(f"/v1/people/{person}").json["hasName"] for person in ("kept", "gone")] == [True, False]
        assert system.redis("KEYS", f"*:s:account:{former.account}") and not system.redis("KEYS", f"*:s:account:{leaver.account}")
        for portal, person, result in (mass, "later", "refused"), (mass, "shared", "refused"), (virginia, "shared", "applied"):
            assert portal.door.post(portal.event("person.name.changed", f"person/{person}", displayName="Pia Again")).json["result"] == result
        for person in ("later", "shared"):
            again = mass.event("application.registered", f"application/A-{person}", association=MASS, personId=person, category="FA",
                               ageLine="IMH", registeredOn=mass.day())
            assert mass.door.post(again).json.get("reason") == "erased"
        assert leaver.name not in ctl(system, "staff", "list")
        assert f"erasure of person kept at {MASS}" in told and f"staff account {former.account} at {MASS}" in told, told
        page = robin.sign_in().follow("were restored").text
        assert page.count("The restore Dropped a waiting erasure") == 2, (page, told)
        assert "person gone" not in told and "erasures that were repeated: 0" not in told, told


def what_an_erased_person_gave_counts_until_that_day():
    """Rhea is erased everywhere, and Sol was sanctioned first.  Tess goes on in Virginia, where she transferred."""
    with System() as system:
        go_to_renewal_season(system)
        office = Association(system, MASS, "both", others=[VIRGINIA])
        event, givers = office.event, ("rhea", "sol", "tess")

        def imported(person, category):
            return [event("person.name.changed", f"person/{person}", displayName=f"{person} Example"),
                    event("standing.imported", f"person/{person}", association=MASS, category=category, ageLine="IMH",
                          endorsedOn="2020-06-15", renewedUntilOn="2035-12-31", importId="i1"),
                    event("standing.import.released", f"person/{person}", association=MASS, importId="i1")]

        def give(key, first):
            for giver in givers:
                hours = {"providerId": giver, "fromOn": first, "untilOn": office.day()}
                office.tell(event("application.rsc.added", "application/A", entryId=f"{giver}-{key}", hoursHundredths=100, **hours),
                            event("renewal.activity.added", "person/bram", activityId=f"{giver}-{key}", rscHundredths=100, **hours))

        def counted():
            office.tell(event("renewal.submitted", "person/bram", association=MASS, category="FS", ageLine="IMH", submittedOn=office.day()))
            renewal = {row["requirement"]: row for row in office.told("person/bram", "event.refused")[-1]["requirements"]}
            file = {row["requirement"]: row for row in system.story("A")["stories"][0]["requirements"]}
            return sorted(renewal["rsc"].get("by", [])), sorted(file["rsc"].get("by", [])), file["endorsed-raters"]["have"]

        office.tell(*imported("bram", "FS"), *(one for giver in givers for one in imported(giver, "MHS")),
                    event("application.registered", "application/A", association=MASS, personId="ann", category="FS", ageLine="IMH",
                          registeredOn=office.day()))
        office.tell(event("standing.sanction.reported", "person/sol", association=MASS, reportedOn=office.day()),
                    event("standing.transferred", "person/tess", fromAssociation=MASS, toAssociation=VIRGINIA, on=office.day()),
                    *(event("application.rating.received", "application/A", raterId=giver, role="RATER_SUPERVISOR", keptBy="office",
                            receivedOn=office.day(), recommended=True) for giver in givers))
        give("before", office.day(-60))
        before = ["rhea-before", "tess-before"]
        assert counted() == (before, before, 2), counted()
        office.tell(*(event("person.erasure.requested", f"person/{giver}", association=MASS, requestedOn=office.day()) for giver in givers))
        assert [office.door.get(f"/v1/people/{giver}").json["hasName"] for giver in givers] == [False, False, True]
        assert counted() == (before, before, 2), counted()
        ctl(system, "clock", "advance", "1d")
        give("after", office.day())
        # Hours for renewals belong to no one association, so Virginia's endorsement counts for them.
        assert counted() == (sorted([*before, "tess-after"]), before, 2), counted()


KEPT = "whose name we cannot show"


def an_edit_of_hours_keeps_an_erased_supervisor():
    with open_office() as office:
        system, ida, vera, sam = office.system, "Ida Kreb", "Vera Stoop", "Sam Other"
        office.endorse(office.row(ida, "IFS"), office.row(vera, "IMHS"), office.row(sam, "IMHS"))
        office.advance("1d")
        person, erased = office.id_of(ida), office.id_of(vera)
        sheet = ["Name", "Kind", "Hours", "Date", "Supervisor"], [ida, "Reflective supervision", "7", f"{office.year}-06-14", vera]
        sees(office.trial(*sheet, kind="hours").submit("Import"), "1 row imported")
        own, link = stranger(office), office.link(ida)
        sees(own.get(link + "/hours").submit("Save", topic="Reflective supervision", amount="2", supervisor=vera, supervisor_email=email_of(vera),
                                             **{"from": f"{office.year}-07-01"}))

        def counts(hours):
            system.wait_quiet()
            return sees(office.person(ida), f"{hours} of 12 hours")

        assert KEPT not in counts(9).follow("Edit the hours of June").text + own.get(link).follow("Change").text
        ctl(system, "people", "erase", erased, "--association", ASSOCIATION, "--reason", "Asked", "--yes")
        office.advance("31m")
        for fields in {}, {"frequency": "monthly"}:
            for form in counts(9).follow("Edit the hours of June"), own.get(link).follow("Change"):
                sees(form.submit("Save", **fields))
                counts(9)
                sees(form, KEPT)
                sees(form.submit("Save", supervisor=email_of(vera)), KEPT, status=422)
        for row in sheet[1], [*sheet[1][:-1], ""]:
            sees(office.trial(sheet[0], row, kind="hours"), "0 ready", "1 with a question").submit("Import what is ready")
            counts(9)
        sees(counts(9).follow("Edit the hours of June").submit("Save", supervisor=sam), sam)
        sees(counts(9).follow("Edit the hours of June").submit("Save", supervisor=""))
        counts(2)
        portal = Association(system, ASSOCIATION, "both", others=[MASS])
        portal.tell(portal.event("standing.transferred", f"person/{person}", fromAssociation=ASSOCIATION, toAssociation=MASS,
                                 on=portal.day()))
        page = office.workspace.add("coordinator", MASS, "Max Example").get(f"/staff/{MASS}/people/{person}")
        page = sees(sees(page.follow("Edit the hours of July"), KEPT).submit("Save", frequency="weekly"), "weekly")
        sees(page.follow("Edit the hours of July"), KEPT)
        a_provider_waits_and_an_erasure_lists_their_records(office, sam)
        an_account_is_kept_and_then_erased(office)


def an_account_is_kept_and_then_erased(office):
    system, name, number = office.system, "Cleo Checkbook", "Zq7741"
    office.endorse(office.row(name))
    person, own = office.id_of(name), stranger(office)
    base = f"/people/{person}"

    def do(form, button, *phrases, **fields):
        return sees(sees(office.get(f"{base}/{form}")).submit(button, **fields), *phrases)

    def undo(form, *phrases):
        return do(form, "Undo", *phrases, reason="A slip.")

    def is_on_today(line):
        system.wait_quiet()
        return line in office.get("/today").text

    def shown():
        return [office.get(path).html for path in (base, base + "/download/file", "/record", "/record.csv")] + [
            ctl(system, *how, "show", record) for how in ((), ("--json",)) for record in (f"intake/person/{person}", f"{ASSOCIATION}~{person}")]

    do("membership", "Save", until=office.due)
    do("hours", "Save", topic="diversity", amount="15", on=f"{office.year}-03-02")
    do("renewal", "Save", ethics="yes", statement="yes")
    paid = do("payment", "Save", "This completes their renewal", "a credit of $15", amount="40", reference=number)
    check = re.search(r"undo-payment\?entry=([\w-]+)", paid.html)[1]
    sees(office.get(f"{base}/undo-payment?entry={check}"), f"Check {number}").follow("The check was returned").named("button", "Save")
    do("link", "Send the link")
    link = office.link(name, "link")
    sees(own.get(link), "You have a credit of $15")
    sees(own.get(link + "?lang=es"), "saldo a favor de $15")
    own.get(link + "?lang=en")  # Their letters follow the language of their page.
    do("end", "End", cause="ENDING_RESIGNATION", reason="They wrote.")
    for form, button in ("gift", "Keep it"), ("credit", "Use it"):
        assert is_on_today("money that no renewal uses")
        sees(office.get(f"{base}/{form}"), "$15 that is left over")
        do(form, button)
        assert not is_on_today("money that no renewal uses")
        undo("undo-" + form, "No renewal uses $15")
    sees(office.get(f"{base}/returned?entry={check}").submit("Save", on="2001-01-01"), "between the day of the payment", status=422)
    do(f"returned?entry={check}", "Save", "They still owe $25", "Check returned.")
    sees(own.get(link + "?lang=en"), "You still owe $25")
    sees(office.get(base + "/erase"), "They owe $25")
    assert is_on_today("has a debt")
    waived = do("waive-debt", "Waive it", "Debt waived.", reason="A hardship.")
    assert not is_on_today("has a debt")
    undo(re.search(r"undo-waiver\?entry=[\w-]+", waived.html)[0])
    sees(office.get("/today").follow("has a debt"), name, "Waive the debt")
    undo(f"undo-returned?entry={check}", "No renewal uses $15")
    sees(office.get("/record"), "Kept money as a gift", "Undid a credit", "Undid a returned check", "Undid the waiver of a debt")
    assert not is_on_today("portal that needs a look")
    office.advance("1d")
    HttpPortal(system, "both").post(cloud_event("refused", "renewal.fee.paid", f"person/{person}", association=ASSOCIATION, paymentId="p",
                                                kind="FEE_REINSTATEMENT", amountMinor=2500, currency="USD", paidOn=str(system.doors.today())))
    assert is_on_today("portal that needs a look")

    figures = sees(office.get("/figures"), "$40").text
    assert number in shown()[1] and not [text for text in shown() if "sealed:" in text]
    sees(office.get(base + "/erase"), "You hold $15 of theirs", "numbers of their checks")
    ctl(system, "people", "erase", person, "--association", ASSOCIATION, "--reason", "Asked", "--yes")
    office.advance("31m")
    wait_until("the erasure", lambda: name not in office.get(base).text)
    assert not [text for text in shown() if number in text or "sealed:" in text]
    assert not [path for path in pathlib.Path(system.state).rglob("*") if path.is_file() and number.encode() in path.read_bytes()]
    assert re.findall(r"\$[\d.]+", office.get("/figures").text) == re.findall(r"\$[\d.]+", figures)


def a_provider_waits_and_an_erasure_lists_their_records(office, sam):
    system, own, ben, titled, work = office.system, stranger(office), "Ben Invented", f"Dr. {sam}, LICSW", "sam@work.example"
    question, waits = "with a provider who is not confirmed yet", "are with the coordinator"
    office.endorse(office.row(ben, "IFS"))
    office.advance("1d")
    link = office.link(ben)

    def settled(*phrases, asks):
        system.wait_quiet()
        assert (question in office.get("/today").text) == asks
        page = sees(own.get(link), *phrases)
        assert (waits in page.text) == asks and email_of(sam) not in page.html, page.text

    def add(month, name, email=""):
        page = own.get(link + "/hours").submit("Save", topic="Reflective supervision", amount="4", supervisor=name, supervisor_email=email,
                                               **{"from": f"{office.year}-{month}-01"})
        sees(pick(page, "Save", -1) if name == sam and not email else page, "Your hours are saved")

    def check():
        return office.get("/today").follow(question).follow(ben).follow("Check ")

    add("03", sam, email_of(sam))
    settled("4 of 12", asks=False)
    add("04", titled, work)
    settled("4 of 12", asks=True)
    assert sees(office.search(sam), "2 people").text.count("Only named as a rater or provider") == 1
    form = check()
    sees(form.follow("cannot confirm").submit("I cannot"))
    settled("4 of 12", "The coordinator could not confirm", "send the coordinator proof", asks=False)
    sees(office.robin.get(form.path).follow("Undo your answer").submit("Undo"))
    settled("4 of 12", asks=True)
    sees(check().follow(f"This is {sam}").submit("Yes"))
    settled("8 of 12", asks=False)
    for typed in sam, work:
        assert "/people/" in sees(office.search(typed), email_of(sam)).path
    assert sees(office.get("/people"), f"Also named as {titled}").html.count(work) == 1
    add("05", "Dolores Faraway")
    settled("With the coordinator", asks=True)
    sees(check().submit("Confirm the", category="MHS-IMH", reason="On her registry"))
    settled("12 of 12", asks=False)

    add("06", sam)
    settled(asks=True)  # A name alone never counts.
    himself = Workspace(system).add("coordinator", ASSOCIATION, ben, email=email_of(ben))
    sees(himself.get(check().path).submit("Confirm the", category="MHS-IMH", reason="My own"), "your own application or renewal", status=422)
    portal = HttpPortal(system, "both")
    for number, name, email, association in (("far", sam, email_of(sam), MASS), ("wed", "Kim Married", email_of(sam), ASSOCIATION),
                                             ("near", "Sal Otherwise", "sal@home.example", ASSOCIATION)):
        for kind, data in (("person.name.changed", {"displayName": name}), ("person.address.changed", {"email": email}),
                           ("membership.verified", {"association": association, "untilOn": office.due})):
            assert portal.post(cloud_event(number + kind, kind, f"person/{number}", **data)).json["result"] in ("applied", "pending")
    system.wait_quiet()
    record = office.search(work).found(sam).path
    form = sees(office.robin.get(record + "/erase"), "Other records", work, "Kim Married")
    assert form.text.count(", number ") == 3 and "number far" not in form.text, form.text
    words = "people", "erase", record.rpartition("/")[2], "--association", ASSOCIATION
    said = ctl(system, *words, code=1)
    assert work in said and "Kim Married" in said and "far " not in said, said
    assert {row["name"] for row in json.JSONDecoder().raw_decode(ctl(system, "--json", *words, code=1))[0]["otherRecords"]} == {sam, titled, "Kim Married"}
    assert "Other records" not in office.person(ben).follow("Erase").text


def an_edit_of_an_entry_keeps_an_erased_supervisor():
    """Staff name the supervisor, so the entries hold no typed name."""
    with applications_house() as house:
        robin, una = switch_on_own_pages(house.workspace, MASS), Applicant(house, "una@home.example")
        wait_until("the pages", lambda: una.get(una.home).status == 200)
        una.sign_in().start("Una Example", "FS-IMH")

        def form(kind, is_own):
            own = una.get(f"{una.url}/entries?of={kind}").follow("Change")
            return own if is_own else robin.get(f"{una.staff_url}/do/edit-{kind}?item={own.fields('Save')['item'][0]}")

        def named():
            return set(re.findall(r"\bP-\w+", ctl(house.system, "--json", "show", "intake/application/" + una.id)))

        herself = named()
        una.add("work", kind="WORK_INTERNSHIP", supervisorName="")
        sees(robin.get(una.staff_url + "/do/supervision").submit("Save", name="Vera Stoop", hoursHundredths="20", fromOn="2024-01-08",
                                                                 untilOn="2024-12-02"))
        sees(form("work", False).submit("Save", name="Vera Stoop"))
        for person in named() - herself:
            ctl(house.system, "people", "erase", person, "--association", MASS, "--reason", "Asked", "--yes")
        house.pass_time("31m")
        for kind in "rsc", "work":
            for is_own in True, False:
                sees(form(kind, is_own).submit("Save", fromOn=f"2023-01-1{is_own:d}"))
                sees(form(kind, is_own), KEPT)
            sees(form(kind, False).submit("Save", name=""))
            sees(form(kind, False), KEPT)
        sees(form("rsc", True).submit("Save", providerName="Sam Other"), "Sam Other")
        sees(form("rsc", True).submit("Save", providerName=""), status=422)


def no_transfer_goes_where_an_erasure_waits(system, mass, robin, vera):
    endorse(mass, "mover", MASS, "Mia Mover", "mia@home.example")
    robin.get(f"/staff/{MASS}/people/mover/transfer").submit("Transfer", toAssociation=VIRGINIA, reason="Moved.")
    is_listed(system, VIRGINIA, "Mia Mover", True)
    waiting = order_erasure(robin, MASS, "mover")

    def send_back():
        return vera.get(f"/staff/{VIRGINIA}/people/mover/undo-transfer").submit("Undo the transfer", reason="A mistake.")

    assert "erase" not in sees(send_back(), "so it stays where it is", "ask that association", status=422).text
    sees(waiting.submit("Undo"), "Nothing was erased")
    sees(send_back())
    is_listed(system, MASS, "Mia Mover", True)


def hours_and_their_portal_follow_a_join(system, mass, virginia, robin, vera):
    endorse(mass, "705", MASS, "Tia Twice", "tia@home.example")
    robin.get(f"/staff/{MASS}/people/705/transfer").submit("Transfer", toAssociation=VIRGINIA, reason="Moved.")
    is_listed(system, VIRGINIA, "Tia Twice", True)
    virginia.tell(virginia.event("person.name.changed", "person/802", displayName="Tia Twice"),
                  virginia.event("renewal.activity.added", "person/802", activityId="h1", topic="TRAINING_IMH", trainingHundredths=1600,
                                 fromOn=virginia.day(), untilOn=virginia.day()))
    sees(vera.post(f"/staff/{VIRGINIA}/people/705/join", other="802", stays="705", reason="One person."))
    ctl(system, "clock", "advance", "31m")
    assert "undo-hours" not in sees(robin.get(f"/staff/{MASS}/people/705"), "Entered by another association").html
    assert "undo-hours" in vera.get(f"/staff/{VIRGINIA}/people/705").html
    assert virginia.door.get("/v1/people/705").status == 200
    told = len(virginia.told("person/705"))
    sees(vera.get(f"/staff/{VIRGINIA}/people/705/sanction").submit("sanction", reason="The board wrote."))
    wait_until("an outcome", lambda: len(virginia.told("person/705")) > told)
    for portal, is_refused in (mass, True), (virginia, False):
        portal.tell(event := portal.event("renewal.activity.withdrawn", "person/705", activityId="h1", reason="A mistake."))
        assert ("refused" in str(portal.answer(event))) == is_refused, portal.answer(event)


def after_a_transfer():
    with System(settings='sandbox = "yes"\n') as system:
        mass, virginia = Association(system, MASS, "first"), Association(system, VIRGINIA, "second")
        workspace = Workspace(system)
        robin, vera = workspace.add("coordinator", MASS), workspace.add("coordinator", VIRGINIA, name="Vera Sample")
        no_transfer_goes_where_an_erasure_waits(system, mass, robin, vera)
        hours_and_their_portal_follow_a_join(system, mass, virginia, robin, vera)


if __name__ == "__main__":
    after_a_transfer()
    an_edit_of_hours_keeps_an_erased_supervisor()
    an_edit_of_an_entry_keeps_an_erased_supervisor()
    what_an_erased_person_gave_counts_until_that_day()
    in_the_workspace()
    a_restore_repeats_completed_erasures_and_drops_waiting_ones()
