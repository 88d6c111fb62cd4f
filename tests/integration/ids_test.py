#!/usr/bin/python3
"""Two associations that number their people alike never get each other's: ID prefixes, and the numbers of imported
lists.  An import finds the association's own people, and its trial says what it will do.  Intake SPEC 5.1 and 3.9."""
import json
import os
import subprocess
import uuid

from portals import HttpPortal, ZmqPortal, cloud_event, day, fetch
from renewal_office import as_csv, sees
from system import System, wait_until
from workspace import Workspace

MASS, VIRGINIA, CAROLINA = "MassAIMH", "VAIMH", "SCIMHA"
KIND = {"category": "FA", "ageLine": "IMH"}
HOURS = {"fromOn": day(60), "untilOn": day(30)}
RATER = {"role": "RATER_TEACHER"}
# Every place where an event names a person: the subject's kind, the type, its message, the field, and the rest.
NAMINGS = (
    ("application", "application.registered", "ApplicationRegistered", "personId",
     {"association": MASS, "registeredOn": day(30), **KIND}),
    ("application", "application.advisor.assigned", "AdvisorAssigned", "advisorId", {}),
    ("application", "application.rater.named", "RaterNamed", "raterId", RATER),
    ("application", "application.rater.replaced", "RaterReplaced", "newRaterId", {"raterId": "ma-rater", **RATER}),
    ("application", "application.reviewer.assigned", "ReviewerAssigned", "reviewerId", {}),
    ("application", "application.work.added", "WorkAdded", "supervisorId",
     {"entryId": "w", "role": "home-visitor", "hoursPerWeek": 40, **HOURS}),
    ("application", "application.rsc.added", "RscAdded", "providerId", {"entryId": "r", "hoursHundredths": 100, **HOURS}),
    ("person", "renewal.activity.added", "ActivityAdded", "providerId", {"activityId": "h", "rscHundredths": 100, **HOURS}),
    ("person", "person.joined", "PersonJoined", "otherPersonId", {"reason": "Signed up twice"}))


def ctl(system, *words):
    done = subprocess.run([system.doors.endorsectl, "--state", system.state, *words], capture_output=True, text=True,
                          check=False)
    return done.returncode, done.stdout + done.stderr


def event(kind, subject, /, **data):
    return cloud_event(uuid.uuid4().hex, kind, subject, **data)


class Portal:
    def __init__(self, system, name):
        self.http, self.zmq = HttpPortal(system, name), ZmqPortal(system, name)

    def tell(self, kind, subject, /, **data):
        answer = self.http.post(event(kind, subject, **data))
        assert answer.status == 202, answer
        return answer.json["result"]

    def enters(self, person, name):
        return [self.tell("person.name.changed", f"person/{person}", displayName=name),
                self.tell("person.address.changed", f"person/{person}", email=email_of(name))]

    def is_denied(self, reason, sent, message):
        answer, receipt = self.http.post(sent), self.zmq.publish(sent, message)
        assert (answer.status, answer.json.get("reason")) == (403, reason), (sent, answer)
        assert (self.zmq.status(receipt), receipt.reason) == ("DENIED", reason), (sent, receipt)
        return receipt.text

    def cannot_name(self, person, reason):
        return self.is_denied(reason, event("person.name.changed", f"person/{person}", displayName="Nia New"),
                              "PersonNameChanged")


def email_of(name):
    return name.lower().replace(" ", ".") + "@home.example"


def add_portals(system):
    assert "--id-prefix" not in ctl(system, "portals", "add", "plain", "--associations", VIRGINIA)[1]
    assert "--id-prefix" in ctl(system, "portals", "add", "late", "--associations", CAROLINA)[1]
    code, said = ctl(system, "portals", "add", "mass", "--associations", MASS, "--id-prefix", "ma-")
    assert code == 0 and "begin with ma-" in said and "--id-prefix" not in said, said
    return [Portal(system, name) for name in ("mass", "plain", "late")]


def new_ids_keep_to_the_prefix(mass, plain):
    assert plain.enters("1001", "Bob Badger") == mass.enters("ma-1001", "Alice Aardvark") == ["applied"] * 2
    assert mass.http.get("/v1/associations").json["idPrefix"] == "ma-"
    assert "`ma-`" in mass.cannot_name("1002", "id-outside-prefix")
    plain.cannot_name("ma-1002", "id-reserved")
    registered = {"registeredOn": day(30), **KIND}
    mass.is_denied("id-outside-prefix", event("application.registered", "application/7", association=MASS,
                                              personId="ma-1001", **registered), "ApplicationRegistered")
    plain.is_denied("id-reserved", event("application.submitted", "application/ma-7", submittedOn=day(0)),
                    "ApplicationSubmitted")
    for subject, kind, message, field, rest in NAMINGS:
        mass.is_denied("id-outside-prefix", event(kind, f"{subject}/ma-1001", **{field: "2002"}, **rest), message)
        theirs = rest | ({"association": VIRGINIA} if "association" in rest else {})
        plain.is_denied("id-reserved", event(kind, f"{subject}/1001", **{field: "ma-2002"}, **theirs), message)
    assert mass.tell("application.registered", "application/ma-7", association=MASS, personId="ma-1001", **registered) == "applied"
    assert plain.tell("application.registered", "application/7", association=VIRGINIA, personId="1001", **registered) == "applied"
    assert mass.tell("application.rater.named", "application/ma-7", raterId="1001", **RATER) == "applied"
    assert plain.tell("application.rater.named", "application/7", raterId="ma-1001", **RATER) == "applied"


def someone_only_named_is_still_reserved(system, mass, plain):
    assert mass.tell("application.rater.named", "application/ma-7", raterId="ma-rater", **RATER) == "applied"
    system.wait_quiet()
    plain.cannot_name("ma-rater", "id-reserved")
    assert mass.enters("ma-rater", "Rae Rater") == ["applied"] * 2


def a_prefix_comes_later_and_goes(system, mass, late):
    assert late.enters("sc-1", "Sam Sample") == late.enters("old-1", "Olga Older") == ["applied"] * 2
    for prefix, words in (("m", "overlaps"), ("ma-x", "overlaps"), ("100", "person/1001"), ("7", "application/7"), ("a b", "")):
        for command in (("set", "late"), ("add", "third", "--associations", CAROLINA)):
            code, said = ctl(system, "portals", *command, "--id-prefix", prefix)
            assert code and words in said, (prefix, said)
    assert ctl(system, "portals", "set", "late", "--id-prefix", "sc-")[0] == 0
    wait_until("the prefix", lambda: late.http.post(event("person.residence.changed", f"person/{uuid.uuid4().hex}",
                                                          country="US")).status == 403)
    assert late.tell("person.name.changed", "person/old-1", displayName="Olga Oldest") == "applied"
    assert {row["id"]: row["id_prefix"] for row in system.doors.ctl("portals", "list")} == {
        "plain": "", "late": "sc-", "mass": "ma-"}
    operator = Workspace(system).add("operations")
    assert "sc-" in operator.get("/staff/ops/portals").text and "sc-" in operator.get("/staff/ops/portals/late").text
    assert ctl(system, "portals", "set", "late", "--id-prefix", "none")[0] == 0
    assert late.enters("old-2", "Otto Other") == ["applied"] * 2
    system.doors.ctl("portals", "revoke", "late", "--reason", "Its token leaked")
    system.doors.ctl("portals", "add", "late", "--associations", CAROLINA, "--id-prefix", "sc-")
    system.doors.ctl("portals", "revoke", "late", "--reason", "Its token leaked again")
    system.doors.ctl("portals", "add", "late", "--associations", CAROLINA)
    assert system.doors.ctl("portals", "show", "late")["id_prefix"] == "sc-"


def list_of(*people):
    return as_csv(["ID", "Name", "Email", "Endorsement", "Endorsed on", "Renewed through"],
                  *([number, name, email_of(name), "IFA", "2020-06-15", day(-400)] for number, name in people))


def imported(system, association, *people):
    path = os.path.join(system.state, "list.csv")
    with open(path, "wb") as file:
        file.write(list_of(*people))
    return system.doors.ctl("import", "endorsed", path, "--association", association)["people"]


def names(system, association):
    return sorted(entry["name"] for entry in fetch(f"{system.http}/v1/registry/{association}").json["entries"])


def a_number_is_its_associations(system, mass, plain):
    assert plain.tell("application.rater.named", "application/7", raterId="3003", **RATER) == "applied"
    system.wait_quiet()
    rows = imported(system, MASS, ("1001", "Mia Maple"), ("5005", "Max Moss"), ("ma-9", "Meg Marsh"), ("3003", "Mo Mill"),
                    ("sc-9", "Mel Moor"))
    assert [row["person"] for row in rows if "note" not in row] == ["5005", "ma-9"], rows
    assert all(row["person"] in row["note"] for row in rows if "note" in row), rows
    assert imported(system, MASS, ("1001", "Mia Lou Maple"))[0]["person"] == rows[0]["person"]
    assert [row["person"] == number for row, number in zip(
        imported(system, VIRGINIA, ("5005", "Vic Vale"), ("ma-10", "Val Vine"), ("1001", "Bob Badger"), ("3003", "Vi Vance")),
        ("5005", "ma-10", "1001", "3003"))] == [False, False, True, True]
    trial = Workspace(system).add("coordinator", CAROLINA).get(f"/staff/{CAROLINA}/import").submit(
        "Start the trial run", kind="endorsed", file=("list.csv", list_of(("5005", "Cy Cedar"), ("ma-11", "Cam Cove"),
                                                                         ("sc-2", "Cal Crane"))))
    assert trial.text.count("cannot be used") == 2, trial
    trial.submit("Import")
    wanted = {MASS: ["Max Moss", "Meg Marsh", "Mel Moor", "Mia Lou Maple", "Mo Mill"],
              VIRGINIA: ["Bob Badger", "Val Vine", "Vi Vance", "Vic Vale"], CAROLINA: ["Cal Crane", "Cam Cove", "Cy Cedar"]}
    wait_until("three registries", lambda: {one: names(system, one) for one in wanted} == wanted)
    first = system.doors.ctl("show", "5005")["lines"][0]
    assert "list that MassAIMH imports" in str(first), first
    assert mass.tell("person.name.changed", "person/5005", displayName="Max Milo Moss") == "applied"
    wait_until("the portal's name for an imported person", lambda: "Max Milo Moss" in names(system, MASS))


def in_terminal(system, association, content, *words):
    path = os.path.join(system.state, "list.csv")
    with open(path, "wb") as file:
        file.write(content)
    return json.loads(ctl(system, "--json", "import", "endorsed", path, "--association", association, *words)[1])


def trial_of(member, content, kind="endorsed"):
    return member.get(f"/staff/{MASS}/import").submit("Start the trial run", kind=kind, file=("list.csv", content))


def on_paper(member, name, **fields):
    return member.get(f"/staff/{MASS}/paper").submit("Open the file", **{"name": name, "email": email_of(name), "category": "FA-IMH"} | fields)


def records_of(member, words):
    """The IDs that a search finds."""
    page = member.send(f"/staff/{MASS}/people", {"find": words})
    links = [page.path] if "/people/" in page.path else (link.attributes["href"] for link in page.all("a"))
    return sorted({link.rpartition("/")[2] for link in links if "/people/" in link})


def answered(trial, value):
    return trial.submit("Import what", **{trial.all("select")[0].attributes["name"]: value})


def a_rater_is_one_of_the_people(system, mass, plain, cora):
    people = {f"ma-r{n}": f"{name} Helper" for n, name in enumerate(("Ada", "Bruno", "Cleo", "Dmitri", "Edith", "Farid", "Greta", "Hugo"))}
    for person, name in people.items():
        mass.enters(person, name)
    assert mass.tell("application.rater.named", "application/ma-7", raterId="ma-r0", **RATER) == "applied"
    for person in "ma-r0", "ma-r6":  # they have a case of their own elsewhere
        in_terminal(system, VIRGINIA, list_of(("", people[person])), "--person", f"2={person}")
    plain.enters("v-r1", "Ivy Foreign")
    system.wait_quiet()
    trial = sees(trial_of(cora, list_of(("ma-r0", "Ada Helper"), ("", "Bruno Helper"), ("", "Ivy Foreign"))), "3 rows ready")
    sees(trial.submit("Import"), "3 rows imported")
    trial = trial_of(cora, list_of(("", "Cleo Helper")).replace(b"Cleo Helper", b"Cleo Married"))
    sees(answered(sees(trial, "this email address, but not this name"), "ma-r2"), "1 row imported")
    sees(trial_of(cora, as_csv(["Name", "Member through"], ["Dmitri Helper", day(-400)]), "memberships").submit("Import"), "1 row imported")
    sees(on_paper(cora, "Edith Helper"), "Entered an application")
    told = in_terminal(system, MASS, list_of(("ma-r5", "Farid Helper"), ("ma-r6", "Greta Helper")))
    assert [row["person"] for row in told["people"]] == ["ma-r5", "ma-r6"] and told["imported"], told
    told = in_terminal(system, MASS, list_of(("", "Hugo Helper")).replace(b"Hugo Helper", b"Hugo Married"))
    assert [row["answer"] for row in told["questions"]] == ["--person 2=ma-r7 (or 2=new)"], told
    assert records_of(cora, "Helper") == sorted(people) and not records_of(cora, "Married")
    assert "v-r1" not in records_of(cora, "Ivy Foreign")
    system.doors.ctl("portals", "add", "both", "--associations", f"{MASS},{VIRGINIA}")
    Portal(system, "both").enters("b-1", "Jo Shared")
    sees(trial_of(cora, list_of(("b-1", "Jo Shared"))).submit("Import"), "1 row imported")
    system.wait_quiet()
    assert records_of(cora, "Jo Shared") == ["b-1"]


def the_terminal_says_whose_a_namesake_is(system, mass, plain):
    for n in range(4):
        plain.enters(f"v-twin{n}", "Tess Twin")
    listed = list_of(("", "Tess Twin"))
    question, = in_terminal(system, MASS, listed)["questions"]
    assert f"on record for {VIRGINIA}, as v-twin" in question["text"] and question["answer"] == "--person 2=new", question
    assert VIRGINIA in in_terminal(system, MASS, listed, "--dry-run", "--person", "2=v-twin0")["people"][0]["note"]
    mass.tell("person.name.changed", "person/ma-twin", displayName="Tess Twin")
    assert "=ma-twin " in in_terminal(system, MASS, listed)["questions"][0]["answer"]


def a_refusal_leaves_no_one_behind(system, cora):
    hers = list_of(("", "Nora Nobody")).replace(email_of("Nora Nobody").encode(), cora.email.encode())
    sees(trial_of(cora, hers), "nothing to import", "your own application")
    sees(on_paper(cora, "Nora Nobody", email=cora.email), "your own application", status=422)
    sees(on_paper(cora, "Nora Nobody", registeredOn=day(-400)), status=422)
    sees(cora.post(f"/staff/{MASS}/applications/ma-7/do/rater", name="Nora Nobody", email=cora.email, role="RATER_TEACHER"),
         "your own email address", status=422)
    over = list_of(("", "Nora Nobody")).replace(day(-400).encode(), b"2021-12-31")
    for words in ["--dry-run"], []:
        assert in_terminal(system, MASS, over, "--passed", "import", *words)["leftOut"][0]["why"].startswith("This endorsement has ended")
    sees(trial_of(cora, list_of(("", cora.name))), "nothing to import", "has your name")
    form = sees(on_paper(cora, cora.name, email="twin@home.example"), "The applicant has your name", status=422)
    assert not records_of(cora, "Nobody") + records_of(cora, cora.name) + records_of(cora, cora.email)
    form = sees(form.submit("Open the file", namesake="yes"), "must first confirm that it is not you", status=422)
    form = sees(form.submit("Open the file"), "stays closed to you", status=422)
    [twin] = system.doors.ctl("staff", "records", cora.email)
    system.doors.ctl("staff", "untie", cora.email, "--person", twin["id"], "--reason", "Two people")
    sees(form.submit("Open the file"), "Entered an application")
    assert len(records_of(cora, cora.name)) == 1
    sees(cora.get(f"/staff/{MASS}/record"), "is someone else of the same name")


def the_trial_says_what_the_import_does(system, mass, cora):
    mass.enters("ma-cora", "Her Own")
    mass.enters("ma-gone", "Gus Gone")
    imported(system, MASS, ("ma-cora", "Her Own"))
    system.doors.ctl("staff", "tie", cora.email, "--person", "ma-cora", "--reason", "It is hers")
    hours = ["Name", "Kind", "Hours", "Date", "Supervisor"]
    for kind, rows in {"memberships": (["Name", "Member through"], ["Her Own", day(-400)]),
                       "payments": (["Name", "Amount", "Date"], ["Her Own", "25", day(2)]),
                       "hours": (hours, ["Her Own", "Training", "2", day(2), ""])}.items():
        sees(trial_of(cora, as_csv(*rows), kind), "nothing to import", "your own application")
    sees(trial_of(cora, list_of(("ma-cora", "Her Own")).replace(b"IFA", b"IFS")), "nothing to import", "your own application")
    rows = [["Max Milo Moss", "Reflective supervision", count, day(2), "Meg Marsh"] for count in ("1", "2", "30")]
    trial = sees(trial_of(cora, as_csv(hours, *rows), "hours"), "1 row ready", "Row 2 has hours with this supervisor", "2 rows left out")
    sees(trial.submit("Import"), "1 row imported")
    listed = list_of(("ma-gone", "Gus Gone"))
    system.doors.ctl("import", "release", in_terminal(system, MASS, listed)["import"])
    system.wait_quiet()
    told = in_terminal(system, MASS, listed.replace(b"2020-06-15", b"2019-06-15"), "--dry-run")
    assert "with other days" in told["leftOut"][0]["why"], told
    assert mass.tell("person.erasure.requested", "person/ma-gone", requestedOn=day(0)) == "applied"
    assert "was erased" in in_terminal(system, MASS, listed, "--dry-run")["leftOut"][0]["why"]
    sees(trial_of(cora, listed), "nothing to import", "was erased")


def the_right_to_enroll_readers_can_go(system, mass):
    enrollment = event("exam.reader.enrolled", "person/ma-1001", windowDays=30, active=True)
    system.doors.ctl("portals", "set", "mass", "--readers", "no")
    mass.is_denied("readers-not-allowed", enrollment, "ExamReaderEnrolled")
    system.doors.ctl("portals", "set", "mass", "--readers", "yes")
    assert mass.http.post(enrollment).json["result"] == "applied"


def main():
    with System() as system:
        mass, plain, late = add_portals(system)
        new_ids_keep_to_the_prefix(mass, plain)
        someone_only_named_is_still_reserved(system, mass, plain)
        a_prefix_comes_later_and_goes(system, mass, late)
        a_number_is_its_associations(system, mass, plain)
        cora = Workspace(system).add("coordinator", MASS, name="Cora Office")
        a_rater_is_one_of_the_people(system, mass, plain, cora)
        the_terminal_says_whose_a_namesake_is(system, mass, plain)
        a_refusal_leaves_no_one_behind(system, cora)
        the_trial_says_what_the_import_does(system, mass, cora)
        the_right_to_enroll_readers_can_go(system, mass)
    print("ids_test: ok")


if __name__ == "__main__":
    main()
