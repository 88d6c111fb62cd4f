"""No one works on their own case, operations opens no files unnoticed, downloads leave a trace, and staff can be erased.
own_gate_test.c tries every message; here are the pages and commands around them."""
import contextlib
import csv
import io
import socket
import types

from applications_house import MASS, VIRGINIA
from owners import Owners
from portals import cloud_event
from renewal_office import HEADINGS, as_csv, id_found, sees
from golden_house import golden_house
from workspace import Member

BASE, OTHER = f"/staff/{MASS}", f"/staff/{VIRGINIA}"
OWN, NAMESAKE = "This is your own application or endorsement", "Is this your own record?"
QUESTION = "Do you hold an endorsement, or have you applied"


def record(member, base=BASE, query=""):
    return list(csv.DictReader(io.StringIO(member.get(f"{base}/record.csv?{query}").body.decode("utf-8-sig"))))


def deeds(member, base=BASE):
    return [(row["Who"], row["Did what"]) for row in record(member, base)]


def person_of(member, name):
    return id_found(member.send(f"{BASE}/people", {"find": name}), name)


def readdress(house, person, email):
    house.office.tell(cloud_event("new-address", "person.address.changed", f"person/{person}", email=email))


def tried(member, house, *people):
    rows = [[name, email, "IFA", "2019-05-20", f"{house.office.today().year + 1}-12-31"] for name, email in people]
    return member.get(f"{BASE}/import").submit("Start the trial run", kind="endorsed", file=("list.csv", as_csv(HEADINGS, *rows)))


def imported(member, house, *people):
    return tried(member, house, *people).submit("Import")


def a_sole_coordinator_hands_over(house, case, others):
    """Her record gets another address before she ever opens it."""
    cora = house.workspace.add("coordinator", MASS, name="C. W. Office", email=case.email.upper())
    person = house.read(case)["personId"]
    readdress(house, person, "moved@home.example")
    sees(cora.get(case.url), OWN, status=403)
    sees(cora.get(f"{BASE}/people/{person}"), OWN, status=403)
    rows = sees(cora.get(f"{BASE}/applications"), case.name, "needs a stand-in", "1 rater does not recommend")
    assert rows.text.count("not recommend") == 1
    ola = house.workspace.add("operations", name="Ola Sample")
    form = sees(cora.get(f"{BASE}/today"), "Your own application waits for a stand-in").follow("Invite a stand-in")
    val = house.workspace.add("coordinator", VIRGINIA, name="Val Prototype")
    sees(form.submit("Send the invitation", name=val.name, email=val.email, reason="I applied myself"), "We are emailing")
    house.letter(val.email, "role of stand-in")
    house.letter(ola.email, "Val Prototype now has the role of stand-in")
    sees(cora.get(f"{BASE}/staff"), "Invited by C. W. Office")
    assert "stand-in" not in cora.get(f"{BASE}/today").text
    sees(val.get(f"{BASE}/today"), "Stand-in", case.name)
    for path in "today", "applications?stage=any&format=csv", "renewals", "renewals/remind?list=owing":
        assert others.name not in sees(val.get(f"{BASE}/{path}")).text
    for path in (others.url, f"{BASE}/people/{house.read(others)['personId']}", f"{BASE}/people", f"{BASE}/record",
                 f"{BASE}/staff", f"{BASE}/lists/labels"):
        sees(val.get(path), status=404)
    sees(val.get(f"{BASE}/people/{person}"), "moved@home.example")
    sees(val.get(case.url), "Does not recommend")
    sees(val.post(f"{case.url}/do/replace-rating", item="3", name="New Rater", email="new@work.example",
                  role="RATER_TEACHER", reason="Finds her Quillfeathered"), "New Rater")
    sees(val.post(f"{BASE}/people/{others.raters[0].id}/contact", name="Taken", email="taken@home.example", reason="Why not"), status=404)
    return cora, person, val, ola


def no_one_settles_it_alone(house, cora, val, ola):
    """The only coordinator has a namesake, who takes another name in the portal before anyone is asked."""
    ctl, waits = house.system.doors.ctl, lambda: house.system.conditions().get("namesake-waits")
    sees(cora.get("/staff/account").submit("Save", name="Marlo Twinned"), "We saved")
    file = house.submitted("Marlo Twinned")
    person = house.read(file)["personId"]
    house.office.tell(cloud_event("new-name", "person.name.changed", f"person/{person}", displayName="Jo Elsewise"))
    sees(cora.get(file.url), NAMESAKE, status=403)
    ctl("staff", "end", val.email, "--role", "stand-in", "--reason", "On leave")
    page = sees(cora.get(f"{BASE}/my-records").submit("No, someone else"), "operations (Ola Sample)", f"staff untie {cora.email} --person {person}")
    sees(cora.get("/staff/account").submit("Save", name=cora.name), "We saved")
    sees(cora.get(file.url), NAMESAKE, status=403)
    sees(cora.post(f"{BASE}/people/{file.raters[0].id}/contact", name="Taken", email="taken@home.example", reason="Why not"),
         "or on one with your name", status=422)
    assert "waits for your answer" not in sees(cora.get(f"{BASE}/today"), "waits for an operator").text
    with house.golden.looking_away():
        sees(ola.get(next(word for word in house.letter(ola.email, "no colleague there can").split() if "/staff" in word)))
    assert house.until("the condition", waits)["detail"] == f"person/{person} ({MASS})"
    sees(page.follow("invite a stand-in").submit("Send the invitation", name="Marlo Twinned", email="second@home.example", reason="Me again"), "We are emailing")
    second = house.workspace.add("stand-in", MASS, email="second@home.example")
    sees(second.get(file.url), NAMESAKE, status=403)
    sees(second.post(f"{BASE}/namesakes", account=cora.account, record=person, answer="other"), "not open to you", status=422)
    alone = sees(second.get(f"{BASE}/my-records").submit("No, someone else"), f"staff untie {second.email} --person {person}")
    assert "invite a stand-in" not in alone.text
    ctl("staff", "end", second.email, "--reason", "Not a colleague")
    val = house.workspace.add("stand-in", MASS, email=val.email)
    sees(val.get(file.url), "Jo Elsewise")
    sees(val.get(f"{BASE}/today").follow(f"{cora.name} says that a record").submit("No, two people"), "can now work")
    sees(cora.get(file.url), "Jo Elsewise")
    sees(val.get(file.url), status=404)
    house.until("the end of the condition", lambda: not waits())
    sees(cora.post(f"{BASE}/staff/invite", name="Dale Sample", email="dale@home.example", role="coordinator", reason="For my raters"),
         "We are emailing")
    ctl("staff", "end", "dale@home.example", "--reason", "Done")


def her_reasons_stay_hidden(house, cora, robin, case, others):
    assert "Quillfeathered" in robin.get(f"{BASE}/record").text
    assert [row["Role"] for row in record(robin, query="word=Quillfeathered&who=coordinator")] == ["Stand-in"]
    assert "Quillfeathered" not in sees(cora.get(f"{BASE}/record"), "Worked on your own case").text
    assert "Quillfeathered" not in str(record(cora)) and not record(cora, query="word=Quillfeathered")
    sees(cora.post(f"{BASE}/applications-chosen", act="remind", file=[case.id, others.id]), OWN, others.name)
    paths = [link.attributes["href"] for link in robin.get(case.url).all("a") if link.attributes["href"].startswith(case.url)]
    assert len(paths) > 3
    for path in paths:
        sees(cora.get(path), OWN, status=403)


def her_raters_are_not_hers_to_change(house, cora, robin, case, others):
    def readdress_rater(file):
        rater = file.raters[0]
        return cora.post(f"{BASE}/people/{rater.id}/contact", name=rater.name, email=f"{rater.id}@cora.example", reason="Moved")

    assert "@cora.example" not in cora.get(f"{BASE}/people/{case.raters[0].id}").text
    sees(readdress_rater(case), "named on your own application", "invite a second coordinator", status=422)
    assert "@cora.example" not in cora.get(f"{BASE}/people/{case.raters[0].id}").text
    sees(readdress_rater(others), "@cora.example")
    friend = case.raters[1]
    house.office.tell(cloud_event("friend", "membership.verified", f"person/{friend.id}", association=MASS,
                                  untilOn=f"{house.office.today().year + 1}-12-31"))
    sees(tried(cora, house, (friend.name, friend.email)), "nothing to import", "named on your own application")
    sees(imported(robin, house, (friend.name, friend.email)), "1 row imported")
    path = f"{BASE}/people/{friend.id}"
    today = house.office.today().isoformat()
    sees(cora.post(f"{path}/sanction", on=today, reason="To silence them"), "named on your own application", status=422)
    sees(cora.get(path).follow("Enter a membership").submit("Save", until=f"{house.office.today().year + 2}-12-31"), friend.name)
    house.office.tell(cloud_event("applies", "application.registered", "application/FRIEND-1", association=MASS, personId=friend.id,
                                  category="FS", ageLine="IMH", registeredOn=today))
    person, file = f"intake/person/{friend.id}", "intake/application/FRIEND-1"
    changes = ("SANCTION_REPORTED SANCTION_LIFTED STANDING_CHANGE_WITHDRAWN RETIRED LEAVE_STARTED REINSTATEMENT_REQUESTED TRANSFERRED "
               "ENDORSEMENT_VERIFIED ENDORSEMENT_WITHDRAWN IMPORT_WITHDRAWN CATEGORY_ADDED STANDING_EXCEPTION_GRANTED AUDIT_ANSWERED")
    rows = [(name, person, {}, True) for name in changes.split()] + [
        ("STANDING_PAYMENT_RETURNED", person, {"association": MASS, "paymentId": "p"}, False),
        ("STANDING_CREDIT_DECIDED", person, {"association": MASS}, False),
        ("STANDING_FEE_PAID", person, {}, False), ("ACTIVITY_ADDED", person, {}, False), ("DECISION_RECORDED", file, {}, True),
        ("FILE_ACT", file, {"kind": "FILE_DECIDE"}, True), ("FILE_ACT", file, {"kind": "FILE_NOTE"}, False)]
    with contextlib.closing(Owners(house.system)) as owners:
        for member in cora, robin:
            asker = types.SimpleNamespace(association=MASS, account=member.account)
            for name, to, data, is_refused in rows:
                said = owners.ask(asker, name, to, data, "trial", is_dry=True).text
                assert ("named on your own application" in said) == (is_refused and member is cora), (name, member.name, said)


def only_a_colleague_unties(cora, robin, case, person):
    sees(cora.post(f"{BASE}/my-records", answer="other", record=person), "ask a colleague", status=422)
    sees(cora.post(f"{BASE}/records-of/{cora.account}", untie=person, reason="Not me"), "cannot untie yourself")
    sees(cora.get(case.url), OWN, status=403)
    theirs = robin.get(f"{BASE}/staff").follow(f"Own records of {cora.name}")
    theirs = sees(theirs.submit("Save the change", untie=person, reason="The office's address"), "A colleague said")
    sees(cora.get(case.url), case.name)
    sees(theirs.submit("Save the change", record="moved@home.example", reason="It is hers after all"), "We saved")
    sees(cora.get(case.url), OWN, status=403)


def a_name_is_a_question(house, robin, others):
    person = house.read(others)["personId"]
    twin = house.workspace.add("auditor", MASS, name="Wren M. Instance")
    sees(twin.get(f"{BASE}/applications"), QUESTION)
    sees(twin.get("/staff/account").submit("Save", name="Someone Different"), "We saved")
    form = sees(twin.get(others.url), NAMESAKE, status=403).follow("Answer the question")
    assert others.email not in form.text
    sees(form.submit("I have no record"), "whether each record with your name is yours", status=422)
    form = twin.get(f"{BASE}/my-records").submit("No, someone else")
    assert QUESTION not in sees(form.submit("I have no record"), "Thank you").text + twin.sign_in().text
    sees(twin.get(others.url), NAMESAKE, status=403)
    sees(twin.get(f"{BASE}/my-records"), "Waiting for someone to confirm", robin.name)
    house.letter(robin.email, "the name of your colleague Someone Different")
    form = sees(robin.get(f"{BASE}/today"), "Someone Different says that a record").follow("Someone Different says")
    sees(form.submit("No, two people"), "can now work on that record", "No question waits")
    sees(form.submit("Yes, the same person"), "not open to you", status=422)
    assert (robin.name, f"Confirmed that person {person} is not the account's owner") in deeds(robin)
    sees(twin.get(others.url), "Does not recommend")
    assert ("Someone Different", f"Said that person {person} is someone else of the same name") in deeds(robin)
    twin.get(f"{BASE}/my-records").submit("It is mine after all")
    sees(twin.get(others.url), OWN, status=403)
    ctl = house.system.doors.ctl
    assert [(row["id"], row["how"]) for row in ctl("staff", "records", twin.email)] == [(person, "tied")]
    ctl("staff", "untie", twin.email, "--person", person, "--reason", "A slip of the hand")
    sees(twin.get(others.url), others.name)
    ctl("staff", "add", twin.email, "--role", "auditor", "--association", MASS, "--person", person)
    sees(twin.get(others.url), OWN, status=403)


def her_other_records_share_a_name_or_an_address(house):
    def enter(key, name, email, **profile):
        house.office.tell(*(cloud_event(f"{key}-{kind}", kind, f"person/{key}", **data) for kind, data in (
            ("person.name.changed", {"displayName": name}), ("person.address.changed", {"email": email}), ("person.profile.changed", profile),
            ("membership.verified", {"association": MASS, "untilOn": f"{house.office.today().year + 1}-12-31"}))))
        return f"{BASE}/people/{key}"

    enter("first", "Greta Maiden", "greta@home.example", formerNames=["Gudrun Earliest"])
    greta = house.workspace.add("coordinator", MASS, name="Greta Married")
    house.system.doors.ctl("staff", "tie", greta.email, "--person", "first")
    sees(tried(greta, house, ("Gudrun Earliest", "third@home.example")), "has your name")
    sees(greta.get(enter("again", "Quite Otherwise", "GRETA@home.example")), OWN, status=403)
    for number, (name, former) in enumerate((("Greta Maiden", []), ("Gudrun Earliest", []), ("Wholly New", ["Greta Married"]))):
        sees(greta.get(enter(f"alike{number}", name, f"alike{number}@work.example", formerNames=former)), NAMESAKE, status=403)
    sees(greta.get(enter("unlike", "Bruno Unlike", "unlike@work.example", formerNames=["Bruno Before"])), "Bruno Unlike")
    house.system.doors.ctl("staff", "end", greta.email, "--role", "coordinator", "--association", MASS, "--reason", "The check is over")


def an_endorsement_is_a_case_too(house, robin):
    erin = house.workspace.add("coordinator", MASS, name="Erin Office")
    sees(imported(erin, house, ("Erin Specimen", erin.email), ("Blake Mockup", "blake@home.example")), "1 row imported", OWN,
         "invite a second one")
    sees(erin.get(f"{BASE}/today"), "Your own endorsement is not imported")
    assert "is not imported" not in robin.get(f"{BASE}/today").text
    sees(imported(robin, house, ("Erin Specimen", erin.email), ("E. Doubled", "double@home.example")), "2 rows imported")
    assert "is not imported" not in erin.get(f"{BASE}/today").text
    own, double, blake = (person_of(robin, name) for name in ("Erin Specimen", "E. Doubled", "Blake Mockup"))
    sees(erin.post(f"{BASE}/people/{double}/join", other=own, stays=double, reason="One person"), OWN, status=403)
    sees(erin.get(f"{BASE}/people/{double}"), "E. Doubled")
    sees(robin.post(f"{BASE}/people/{double}/join", other=own, stays=double, reason="One person"), "E. Doubled")
    sees(erin.post(f"{BASE}/people/{own}/undo-join", into=double), OWN, status=422)
    house.system.doors.ctl("clock", "advance", "31m")
    sees(erin.post(f"{BASE}/people/{double}/undo-sanction", reason="I disagree"), OWN, status=403)
    sees(erin.post(f"{BASE}/people/{double}/erase", reason="Start afresh"), OWN, status=403)
    sees(erin.get(f"{BASE}/people/{double}/download/file"), OWN, status=403)
    sees(robin.get(f"{BASE}/people/{double}/download/file"))
    sees(erin.get(f"{BASE}/renewals/waive?person={double}&person={blake}"), OWN)
    sees(erin.post(f"{BASE}/renewals/waive", person=[double, blake], reason="Hardship"), OWN)
    assert "Hardship" not in robin.get(f"{BASE}/people/{double}").text
    robin.post(f"{BASE}/renewals/waive", person=[double, blake], reason="Both are Slowpokes")
    assert "Slowpokes" in str(record(robin)) and "Slowpokes" not in str(record(erin))


def a_reviewer_with_a_raters_name(house, robin, others):
    namesake = house.workspace.add("reviewer", MASS, name=others.raters[0].name)
    rater = house.workspace.add("reviewer", MASS, name="Kai Template", email=others.raters[1].email)
    sees(robin.post(f"{others.url}/reviewers", reviewer=rater.account), "Has a part in this application", status=422)
    sees(robin.post(f"{BASE}/applications-chosen", act="assign", file=others.id, reviewer=namesake.account, confirmed="yes"),
         "0 of 1 went through", "The reviewer has the name of")
    form = sees(robin.get(f"{others.url}/reviewers").submit("Assign", reviewer=namesake.account), "the same person as", status=422)
    sees(form.submit("Assign", **{f"other-{namesake.account}": "yes"}), "No review yet")
    sees(robin.get(others.url), f"The reviewer {namesake.name} has the name of someone")
    assert any("not the person of that name" in row["Result"] for row in record(robin))


def operations_is_noticed(house, robin, others):
    sam, lee = (house.workspace.add("operations", name=name) for name in ("Sam Placeholder", "Lee Mockup"))
    sam.post("/staff/ops/staff/invite", name="Ira Pattern", email="ira@home.example", role="auditor", reason="Checking")
    house.letter(robin.email, "Ira Pattern is now an auditor of all")
    page = sees(robin.get(f"{BASE}/staff"), "ira@home.example", "Of all associations")
    assert "the role of Ira Pattern" not in page.text and "Sam Placeholder" not in page.text
    sam.post("/staff/ops/staff/invite", name="Max Pattern", email="max@home.example", role="coordinator", association="CoAIMH", reason="Asked")
    house.letter(lee.email, "Max Pattern the first coordinator")
    with socket.create_server(("127.0.0.1", 0)) as receiver:
        url = f"http://127.0.0.1:{receiver.getsockname()[1]}/hook"
        sees(sam.post("/staff/ops/portals/portal/correct", url=url, reason="They moved"))
        house.letter(robin.email, "Sam Placeholder of operations changed the address")
        sees(sam.post("/staff/ops/portals/portal/end", reason="Enough"))
    assert [row["Why"] for row in record(robin) if row["Who"] == "Sam Placeholder"] == ["They moved"]
    assert [row["Why"] for row in record(sam, "/staff/ops")].count("They moved") == 1
    Member(house.workspace).request("POST", robin.link())
    house.letter(robin.email, "printed a sign-in link for your account")
    house.system.doors.ctl("ratings", "show", others.id)
    assert ("In the terminal", "Read the ratings") in [(row["Role"], row["Did what"]) for row in record(robin)]


def downloads_leave_a_trace(house, robin):
    trial = robin.get(f"{BASE}/import").submit("Start the trial run", kind="endorsed",
                                               file=("list.csv", as_csv(HEADINGS, ["Odd Row", "", "?", "", ""])))
    links = [link.attributes["href"] for path in ("lists", "applications", "renewals") for link in robin.get(f"{BASE}/{path}").all("a")]
    pages = [robin.get(link) for link in links if "/lists/" in link or "format=" in link] + [trial.submit("Download the leftovers")]
    names = [page.headers["Content-Disposition"].split('"')[1] for page in pages]
    entered = [what.removeprefix("Downloaded ") for who, what in deeds(robin) if who == robin.name and what.endswith((".csv", ".xlsx"))]
    assert len(names) > 5 and sorted(names) == sorted(entered), (names, entered)


def an_account_is_erased(house, robin):
    ctl = house.system.doors.ctl
    gone, kept, twice = (house.workspace.add("auditor", MASS, name=f"Zephyrine {word}") for word in ("Gone", "Kept", "Twice"))
    ctl("staff", "add", twice.email, "--role", "reviewer", "--association", VIRGINIA)
    gone.get(f"{BASE}/figures")
    assert house.system.doors.run("staff", "erase", gone.email, "--reason", "Too early") == 1
    for member in gone, kept, twice:
        ctl("staff", "end", member.email, "--reason", "Moved to Oddstead" if member is gone else "Left")
    erase = {member: robin.get(f"{BASE}/staff").follow(f"account of {member.name}") for member in (gone, kept, twice)}
    sees(erase[twice].submit("Erase the account", reason="They asked"), "also worked elsewhere", status=422)
    sees(erase[kept].submit("Erase the account", reason="They asked").submit("Undo"), "We will keep")
    sees(erase[gone].submit("Erase the account", reason="They asked"), "We will erase")
    ctl("staff", "erase", twice.email, "--reason", "They asked")
    before = record(robin)
    words = ("Zephyrine Gone", "Zephyrine Twice", "Oddstead")
    assert all(word in str(before) for word in words)
    house.pass_time()
    assert not house.system.redis("KEYS", f"*:s:account:{gone.account}") and house.system.redis("KEYS", f"*:s:account:{kept.account}")
    back = house.workspace.add("auditor", MASS, name="Newly Hired", email=gone.email)
    sees(back.get("/staff/account"), "Newly Hired")
    after = record(robin)
    assert not any(word in str(after) + robin.get(f"{BASE}/staff").text for word in words)
    assert ("An erased account", f"Looked at {BASE}/figures") in deeds(robin) and "Zephyrine Kept" in str(after)
    assert [row["Did what"] for row in after[-len(before):]] == [row["Did what"] for row in before]
    assert "not whole" not in robin.get(f"{BASE}/record").text


def a_namesake_comes_later_and_is_the_same_person(house, robin):
    nell = house.workspace.add("auditor", MASS, name="Nell Latecomer")
    nell.get(f"{BASE}/my-records").submit("I have no record")
    house.office.tell(cloud_event("nell-name", "person.name.changed", "person/nell", displayName=nell.name),
                      cloud_event("nell-member", "membership.verified", "person/nell", association=MASS, untilOn="2036-12-31"))
    sees(nell.sign_in(), "Someone on record here has your name")
    theirs = sees(robin.get(f"{BASE}/records-of/{nell.account}"), "they have not answered yet")
    sees(theirs.submit("Save the change", untie="unlike", reason="A slip"), "not tied to them", status=422)
    nell.get(f"{BASE}/my-records").submit("No, someone else")
    sees(robin.post(f"{BASE}/namesakes", account=nell.account, record="nell", answer="perhaps"), "not open to you", status=422)
    sees(robin.get(f"{BASE}/namesakes").submit("Yes, the same person"), "stays closed to them")
    sees(nell.get(f"{BASE}/people/nell"), OWN, status=403)
    assert (robin.name, "Tied the account to person nell") in deeds(robin)
    mine = nell.get(f"{BASE}/my-records")
    for typed in "", "two words", "no-one@home.example", "no-one":
        mine.submit("This record is mine", record=typed)
    house.workspace.add("chief-reader", MASS, name="Cy Chief").get(f"{BASE}/my-records")


def main():
    with golden_house("own_case") as house:
        house.golden.mask(r"^(?!2035)\d{4}-\d\d-\d\d(?=,)", "<day>")  # of what was recorded before the clock reached the story
        case, others = house.submitted("Cora Ownfile", against=True), house.submitted("Wren Instance", against=True)
        cora, person, val, ola = house.play(a_sole_coordinator_hands_over, house, case, others)
        house.play(no_one_settles_it_alone, house, cora, val, ola)
        robin = house.workspace.add("coordinator", MASS)
        house.play(her_reasons_stay_hidden, house, cora, robin, case, others)
        house.play(her_raters_are_not_hers_to_change, house, cora, robin, case, others)
        house.play(only_a_colleague_unties, cora, robin, case, person)
        house.play(a_name_is_a_question, house, robin, others)
        house.play(her_other_records_share_a_name_or_an_address, house)
        house.play(an_endorsement_is_a_case_too, house, robin)
        house.play(a_reviewer_with_a_raters_name, house, robin, others)
        house.play(operations_is_noticed, house, robin, others)
        house.play(downloads_leave_a_trace, house, robin)
        house.play(an_account_is_erased, house, robin)
        house.play(a_namesake_comes_later_and_is_the_same_person, house, robin)


if __name__ == "__main__":
    main()
