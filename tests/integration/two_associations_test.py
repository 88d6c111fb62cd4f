#!/usr/bin/python3
"""Two associations whose portals number their people alike: who sees and changes whom, and how an operator settles
whether one ID is one person."""
import contextlib
import datetime
import itertools
import json
import pathlib
import subprocess
import types

from portals import HttpPortal, cloud_event, day
from relay import Relay
from renewal_office import sees
from story import answer_form
from system import System, wait_until
from workspace import Workspace

MASS, VIRGINIA = "MassAIMH", "VAIMH"
STREET = "12 Invented Lane"
KEYS = itertools.count()


class Side:
    """One association with its portal and its coordinator."""

    def __init__(self, system, portal, association):
        self.system, self.association = system, association
        self.portal = HttpPortal(system, portal)
        self.staff = Workspace(system).add("coordinator", association, name=f"Coordinator of {portal}")

    def tell(self, kind, subject, /, **data):
        """Returns the reason of a refusal, or else the result."""
        answer = self.portal.post(cloud_event(f"e-{next(KEYS)}", kind, subject, **data)).json
        return answer["reason"] if answer["result"] == "refused" else answer["result"]

    def name(self, key, name):
        return self.tell("person.name.changed", f"person/{key}", displayName=name)

    def address(self, key, email):
        return self.tell("person.address.changed", f"person/{key}", email=email)

    def register(self, file, key, **more):
        return self.tell("application.registered", f"application/{file}", association=self.association, personId=key,
                         category="FA", ageLine="IMH", registeredOn=day(5), **more)

    def rater(self, file, key):
        return self.tell("application.rater.named", f"application/{file}", raterId=key, role="RATER_COLLEAGUE")

    def enter(self, key, endorsed=True):
        assert self.name(key, f"Alice Aardvark {key}") == self.address(key, f"{key}@home.example") == "applied"
        self.tell("person.profile.changed", f"person/{key}", addresses=[STREET])
        if endorsed:
            self.endorse(key)

    def endorse(self, key):
        self.tell("standing.imported", f"person/{key}", association=self.association, category="FA", ageLine="IMH",
                  endorsedOn="2020-06-15", renewedUntilOn=day(0)[:4] + "-12-31", importId="old")
        self.system.wait_quiet()

    def get(self, path):
        return self.staff.get(f"/staff/{self.association}{path}")

    def reads(self, *paths):
        """All that its coordinator finds on these pages, in the lists, and in the downloads."""
        self.system.wait_quiet()
        lists = "/people", "/applications", "/applications?format=csv", "/lists/endorsed?format=csv", "/staff", "/today"
        return " ".join(self.get(path).html for path in (*paths, *lists))


def letters(system, relay, key):
    system.wait_quiet()
    return [letter for letter in relay.letters() if letter.to == f"{key}@home.example"]


def rule(system, word, key, *party):
    system.doors.ctl("people", word, key, *party, "--reason", "Both coordinators were asked.")
    system.wait_quiet()


def in_doubt(system):
    return [row["person"] for row in system.doors.ctl("people", "mixed") if row["finding"] == "unproven"]


def check_every_order(system, relay, east, west):
    steps = {"name": lambda key: west.name(key, "Bob Badger"), "address": lambda key: west.address(key, "bob@home.example"),
             "registration": lambda key: west.register("W-" + key, key)}
    for number, order in enumerate(itertools.permutations(steps)):
        key = f"order{number}"
        east.enter(key, endorsed=number % 2)
        told = {step: steps[step](key) for step in order}
        assert told["registration"] == ("different-person" if order[-1] == "registration" else "person-of-others"), told
        assert west.register("W-" + key, key) == "different-person"
        assert not letters(system, relay, key)
    assert "Aardvark" not in west.reads("/people/order1") and "order1@home.example" in east.reads("/people/order1")
    assert "people-mixed" not in system.conditions()
    assert {(row["finding"], row["portal"]) for row in system.doors.ctl("people", "mixed")} == {("refused", "west")}
    table = subprocess.check_output([system.doors.endorsectl, "--state", system.state, "people", "mixed"], text=True)
    assert "sent another name and address" in table, table


def check_confirmation_and_the_way_back(system, relay, _east, west):
    rule(system, "confirm", "order1", "--portal", "west")
    assert west.register("W-1", "order1") == "applied"
    assert "order1@home.example" in west.reads("/applications/W-1")
    sent = len(wait_until("the letter", lambda: letters(system, relay, "order1")))
    assert west.name("r1", "Remy Rater") == west.address("r1", "r1@home.example") == west.rater("W-1", "r1") == "applied"
    link = wait_until("the rater's link", lambda: letters(system, relay, "r1"))[0].find("rate")
    assert "Aardvark" in west.portal.get("/" + link.split("/", 3)[3]).body.decode()

    rule(system, "separate", "order1", "--portal", "west")
    assert "Aardvark" not in west.reads("/applications/W-1", "/people/order1")
    assert "Aardvark" not in west.portal.get("/" + link.split("/", 3)[3]).body.decode()
    assert not any("/applications/W-1" in west.staff.send(f"/staff/{west.association}/applications", {"name": guess}).html
                   for guess in ("Aardvark", "order1@home.example"))
    sees(west.get("/today"), "has stopped")
    assert west.portal.get("/v1/people/order1").status == 404
    assert west.tell("application.submitted", "application/W-1", submittedOn=day(0)) == "different-person"
    rule(system, "confirm", "order1", "--portal", "west")
    wait_until("a new link", lambda: len([each for each in letters(system, relay, "r1") if each.find("rate")]) == 2)

    rule(system, "separate", "order1", "--portal", "west")
    assert west.tell("application.withdrawn", "application/W-1") == "applied"
    assert west.tell("application.reopened", "application/W-1", reason="By mistake") == "different-person"
    assert west.tell("application.confirmation.requested", "application/W-1") == "different-person"
    assert len(letters(system, relay, "order1")) == sent


def check_one_person_of_two_associations(system, _relay, east, west):
    east.enter("shared")
    assert west.name("shared", "Alice Married") == "other-portal"
    west.address("shared", "SHARED@home.example")
    assert west.register("W-2", "shared") == "applied"
    assert "shared@home.example" in west.reads("/applications/W-2")

    east.enter("moving")
    assert west.register("W-3", "moving", transferFrom=MASS) == "applied"
    seen = west.reads("/applications/W-3", "/people/moving")
    assert "Aardvark moving" in seen and "moving@home.example" not in seen
    assert STREET not in west.get("/people/moving").html
    assert in_doubt(system) == ["moving"]
    assert west.address("moving", "moving@home.example") == "other-portal"
    assert "moving@home.example" in west.reads("/applications/W-3")


def check_each_has_its_own_part_of_a_shared_person(system, relay, east, west):
    def heard(side, key="both"):
        system.wait_quiet()
        return json.dumps([each for each in side.portal.get("/v1/outcomes?limit=500").json["outcomes"] if each["subject"] == f"person/{key}"])

    def hours(side, key, **details):
        return side.tell("renewal.activity.added", "person/both", activityId=key, topic="TRAINING_IMH", trainingHundredths=300, fromOn=day(9), untilOn=day(9),
                         **details)

    def withdraw(side, key):
        return side.tell("renewal.activity.withdrawn", "person/both", activityId=key, reason="Entered twice")

    east.enter("both")
    east.tell("person.profile.changed", "person/both", addresses=[STREET], employers=["Invented Employer"])
    west.address("both", "both@home.example")
    west.endorse("both")
    west.tell("standing.sanction.reported", "person/both", association=VIRGINIA, reportedOn=day(2))
    assert "SANCTION" in heard(west) and MASS not in heard(west) and VIRGINIA not in heard(east)
    assert west.portal.get("/v1/people/both").status == 200

    # Virginia's own portal has never heard of this person, which is no reason to tell the other one.
    east.enter("unseen")
    before = heard(east, "unseen")
    listed = pathlib.Path(system.state, "list.csv")
    listed.write_text("Name,Email,Category,Endorsed on\nAlice Aardvark unseen,unseen@home.example,Infant Family Associate,2021-03-04\n")
    system.doors.ctl("import", "endorsed", str(listed), "--association", VIRGINIA, "--person", "2=unseen",
                     "--read", "Alice Aardvark unseen=import", "--renewed-until", day(0)[:4] + "-12-31")
    sees(west.get("/people/unseen/sanction").submit("Record", on=day(1), reason="Invented"), "recorded")
    assert heard(east, "unseen") == before

    west.staff.post(f"/staff/{VIRGINIA}/people/both/contact", name="Alice Corrected", email="both@home.example", reason="Misspelled")
    assert "staff.acted" in heard(east)

    east.enter("applies")
    east.tell("standing.import.released", "person/applies", association=MASS, importId="old")
    west.address("applies", "applies@home.example")
    assert west.register("W-applies", "applies") == "applied"
    system.wait_quiet()
    west.staff.post(f"/staff/{VIRGINIA}/people/applies/contact", name="Alice Aardvark applies", email="anew@home.example", reason="Moved")
    [told] = wait_until("the letter", lambda: [each for each in letters(system, relay, "applies") if "address" in each.subject])
    assert "Virginia" in told.text and "Massachusetts" not in told.text, told.text

    assert hours(east, "of-east") == hours(west, "of-west") == "applied"
    assert hours(west, "of-east", title="Sleep") == hours(east, "of-west", title="Sleep", replaces=True) == "other-portal"
    assert hours(west, "of-west", title="Sleep") == "applied"
    assert [(each.get("title"), each["isOthers"]) for each in east.portal.listed("people/both/hours")] == [("Sleep", True), (None, False)]
    assert withdraw(west, "of-east") == withdraw(east, "of-west") == "other-portal"
    page = west.get("/people/both").html
    assert "entry=of-west" in page and "entry=of-east" not in page
    assert west.get("/people/both/undo-hours?entry=of-east").submit("Remove", reason="Not ours").status == 422
    assert withdraw(west, "of-west") == withdraw(east, "of-east") == "applied"

    # Neither the question about a repeat nor its absence tells of a title that the other association entered.
    assert hours(west, "titled", title="Lullabies") == "applied"
    for side, title in (east, "LULLABIES"), (east, "Play"), (west, "LULLABIES"):
        asked = side.get("/people/both").follow("Enter hours").submit("Save", topic="Training", title=title, amount="1", on=day(9))
        assert ("Lullabies: Training" in sees(asked, "may be on record already", status=422).text) == (side is west)
    assert withdraw(west, "titled") == "applied"

    east.enter("double", endorsed=False)
    east.tell("person.joined", "person/double", otherPersonId="both", reason="By mistake")
    assert "joined-shared" in heard(east) + heard(east, "double") and "Aardvark double" not in west.reads()

    until = f"{int(day(0)[:4]) + 1}-02-20"
    east.enter("single")
    east.tell("standing.extended", "person/single", association=MASS, decidedBy="board", untilOn=until, reason="Illness")
    system.wait_quiet()
    east.tell("person.joined", "person/double", otherPersonId="single", reason="One person")
    system.wait_quiet()
    assert [each["renewalDue"] for each in east.portal.get("/v1/people/double").json["standings"]] == [until]

    def copy(association):
        return json.dumps(system.doors.ctl("people", "export", "both", "--association", association))

    assert "Invented Employer" in copy(MASS) and "Invented Employer" not in copy(VIRGINIA) and STREET in copy(VIRGINIA)
    east.tell("person.erasure.requested", "person/both", requestedOn=day(1))
    assert west.name("both", "Alice Renamed") == "applied"
    assert "Invented" not in copy(VIRGINIA) and "both@home.example" in copy(VIRGINIA)
    west.tell("standing.import.released", "person/both", association=VIRGINIA, importId="old")
    west.address("both", "moved@home.example")
    wait_until("the letter to the former address", lambda: [each for each in letters(system, relay, "both") if "address" in each.subject])


def check_a_namesake_is_no_proof(system, relay, east, west):
    east.enter("twin")
    assert west.name("twin", "Alice Aardvark twin") == west.address("twin", "other@home.example") == "other-portal"
    assert west.register("W-twin", "twin") == "applied"
    assert "twin@home.example" not in west.reads("/applications/W-twin", "/people/twin")
    west.staff.post(f"/staff/{VIRGINIA}/people/twin/contact", name="Alice Aardvark twin", email="other@home.example", reason="Hers")
    assert "twin@home.example" in east.reads("/people/twin")
    assert in_doubt(system) == ["twin"]
    assert "gets no email until" in west.reads("/people/twin") and not letters(system, relay, "twin")
    assert "mail server" not in sees(west.get("/undelivered"), "until operations confirms").text
    rule(system, "confirm", "twin", "--portal", "west")
    assert "twin@home.example" in west.reads("/applications/W-twin")
    system.doors.ctl("mails", "retry", "--all")
    wait_until("the letter that was held", lambda: letters(system, relay, "twin"))

    # Once the first association has erased her, the record is the other's, without her address.
    east.enter("gone")
    assert west.name("gone", "Alice Aardvark gone") == west.address("gone", "kept@home.example") == "other-portal"
    assert west.register("W-gone", "gone") == east.tell("person.erasure.requested", "person/gone", requestedOn=day(1)) == "applied"
    assert STREET not in west.reads("/people/gone") and "gone@home.example" not in west.reads("/applications/W-gone")
    assert west.address("gone", "kept@home.example") == "applied"
    assert west.tell("application.confirmation.requested", "application/W-gone") == "applied"
    wait_until("a letter to its own person", lambda: letters(system, relay, "kept"))
    assert not letters(system, relay, "gone") and not in_doubt(system)


def check_a_rater_in_doubt_is_not_asked(system, relay, east, west):
    assert west.name("asker", "Wilma Asker") == west.register("W-5", "asker") == "applied"
    steps = {"name": lambda key: west.name(key, f"Alice Aardvark {key}"), "rater": lambda key: west.rater("W-5", key),
             "address": lambda key: west.address(key, "other@home.example")}
    keys = []
    for order in itertools.permutations(steps):
        keys.append(f"doubt{len(keys)}")
        east.enter(keys[-1], endorsed=False)
        for step in order:
            steps[step](keys[-1])
            system.wait_quiet()
    east.enter("plain", endorsed=False)
    assert west.rater("W-5", "plain") == "applied"
    keys.append("plain")
    system.doors.ctl("clock", "advance", "11m")
    assert not [key for key in keys if letters(system, relay, key)] and in_doubt(system) == keys
    assert "gets no email until" in west.reads("/applications/W-5/raters")

    def shown():
        return (west.reads("/applications/W-5", "/applications/W-5/raters"),
                json.dumps(system.doors.ctl("people", "export", "asker", "--association", VIRGINIA)))

    assert all("Aardvark doubt" not in text and "Aardvark plain" not in text for text in shown()) and keys[0] in shown()[0]
    for key in keys[1:]:
        west.address(key, f"{key}@home.example")
    rule(system, "confirm", keys[0], "--portal", "west")
    wait_until("the requests", lambda: all(letters(system, relay, key) for key in keys))
    assert not in_doubt(system)
    assert all(f"Aardvark {key}" in text for text in shown() for key in keys)

    def counts():
        system.wait_quiet()
        return {row["raterId"]: row["countable"] for row in west.portal.get("/v1/applications/W-5").json["raters"]}["plain"]

    answer_form(letters(system, relay, "plain")[0].find("rate"), types.SimpleNamespace(answers="answer", not_enough_information=0, recommends=True))
    assert counts()
    rule(system, "separate", "plain", "--portal", "west")
    assert not counts() and not in_doubt(system)
    assert "Aardvark plain" not in west.reads("/applications/W-5/raters") + json.dumps(system.doors.ctl("people", "export", "asker", "--association", VIRGINIA))
    west.address("asker", "asker@home.example")
    rule(system, "separate", keys[1], "--portal", "west")
    wait_until("the applicant's letter", lambda: [each for each in letters(system, relay, "asker") if "rater" in each.subject])


def check_a_bare_number_brings_no_email(system, relay, east, west):
    """Each way in which West's number could make us write to East's person, and each way out of the wait."""
    def register(file):
        assert west.name(file, "Ana Asking") == west.address(file, f"{file}@home.example") == "applied"
        assert west.tell("application.registered", f"application/{file}", association=VIRGINIA, personId=file, category="FS",
                         ageLine="IMH", registeredOn=day(5)) == "applied"

    def replace(file, old, new):
        return west.tell("application.rater.replaced", f"application/{file}", raterId=old, newRaterId=new, role="RATER_COLLEAGUE")

    def waiting(file):
        system.wait_quiet()
        return [row["raterId"] for row in west.portal.get(f"/v1/applications/{file}").json["raters"] if row.get("waitsForProof")]

    def asked(key):
        return [letter for letter in letters(system, relay, key) if "/rate/" in letter.text]

    keys = ["n-early", "n-named", "n-new", "n-unused", "n-joined"]
    for key in "n-early", "n-named", "n-new", "n-joined", "n-kept", "n-stranger", "n-helper":
        east.enter(key, endorsed=False)
    east.tell("person.joined", "person/n-kept", otherPersonId="n-joined", reason="Signed up twice")
    system.wait_quiet()
    assert "joined" in str(system.story("n-joined"))
    west.rater("bare", "n-early")  # before the application is registered
    register("bare")
    assert west.rater("bare", "n-named") == west.rater("bare", "n-stranger") == replace("bare", "n-stranger", "n-new") == "applied"
    assert west.rater("bare", "n-unused") == west.rater("bare", "n-joined") == "applied"
    system.wait_quiet()
    east.enter("n-unused", endorsed=False)
    east.name("n-kept", "Alice Renamed")  # the joined record copies it
    assert west.tell("application.advisor.assigned", "application/bare", advisorId="n-helper") == "person-of-others"
    assert west.tell("exam.reader.enrolled", "person/n-helper", windowDays=30, active=True) == "person-of-others"
    system.doors.ctl("clock", "advance", "8d")
    assert waiting("bare") == keys, waiting("bare")
    assert not [key for key in (*keys, "n-kept", "n-stranger", "n-helper") if asked(key)] and not letters(system, relay, "n-helper")
    sees(west.get("/today"), "A rating request for Ana Asking waits")
    sees(west.get("/applications/bare/raters"), "Another association uses this ID")

    for key in "n-early", "n-unused", "n-helper":
        west.address(key, f"{key}@home.example")
    west.address("n-joined", "n-kept@home.example")
    rule(system, "confirm", "n-named", "--association", VIRGINIA)
    for key in "n-early", "n-unused", "n-kept", "n-named":
        assert len(wait_until(f"the request to {key}", lambda: asked(key))) == 1
    assert waiting("bare") == ["n-new"]
    assert west.tell("application.advisor.assigned", "application/bare", advisorId="n-helper") == "applied"
    assert west.tell("exam.reader.enrolled", "person/n-helper", windowDays=30, active=True) == "applied"

    # Another portal of the same association describes the rater who takes the stranger's place.
    system.add_portal("west-people", VIRGINIA)
    assert replace("bare", "n-new", "n-own") == "applied"
    system.wait_quiet()
    Side(system, "west-people", VIRGINIA).enter("n-own", endorsed=False)
    wait_until("the request to West's own", lambda: asked("n-own"))
    assert not waiting("bare") and not asked("n-new") and not [key for key in in_doubt(system) if key.startswith("n-")]
    assert "for Ana Asking waits" not in west.get("/today").text


def check_naming_reveals_nothing(system, relay, east, west):
    east.enter("mentor")
    east.enter("private", endorsed=False)
    assert west.name("own", "Wendel Own") == west.register("W-4", "own") == "applied"
    assert west.rater("W-4", "mentor") == west.rater("W-4", "r1") == "applied"
    assert "Aardvark mentor" not in west.reads("/applications/W-4/raters")
    west.address("mentor", "mentor@home.example")
    assert west.tell("reviewer.enrolled", "person/mentor", association=VIRGINIA, category="FA", ageLine="IMH") == "applied"
    Workspace(system).add("reviewer", VIRGINIA, name="Guessed Reviewer", person="private")
    assert west.tell("application.reviewer.assigned", "application/W-4", reviewerId="private") in ("applied", "not-submitted")
    seen = west.reads(*(f"/applications/W-4{page}" for page in ("", "/raters", "/reviewers", "/do/address?item=1")),
                      "/people/mentor", "/people/private")
    assert "Aardvark mentor" in seen and "r1@home.example" in seen
    assert not [word for word in ("mentor@home.example", "private@home.example", "Aardvark private") if word in seen]
    assert "address?item=1" not in (raters := west.get("/applications/W-4/raters").html) and "address?item=2" in raters
    form = west.get("/applications/W-4/do/address?item=1")
    sees(form.submit("Save", email="taken@home.example"), "belongs to another association", status=422)
    sees(west.get("/applications/W-4/do/address?item=2").submit("Save", email="r2@home.example"), "r2@home.example")
    assert not letters(system, relay, "taken")

    # The portal names its own rater before it says who that is.
    east.enter("early")
    assert west.rater("W-4", "early") == "applied"
    west.name("early", "Bob Badger")
    assert west.address("early", "bob@home.example") == "different-person"
    system.wait_quiet()
    states = {row["raterId"]: row["state"] for row in west.portal.get("/v1/applications/W-4").json["raters"]}
    assert "CANCELLED" in states["early"].upper() and "CANCELLED" not in states["mentor"].upper(), states
    assert west.rater("W-4", "early") == "different-person"
    for provider, result in ("early", "different-person"), ("mentor", "applied"):
        assert west.tell("renewal.activity.added", "person/own", activityId="h-1", rscHundredths=200, fromOn=day(30), untilOn=day(9),
                         providerId=provider) == result


def check_a_supervisor_needs_proof(system, _relay, east, west):
    """West's supervisors have the numbers of East's people, and are judged like one whose number no one else uses."""
    def mentor(key):
        east.enter(key, endorsed=False)
        east.tell("standing.imported", f"person/{key}", association=MASS, category="MHS", ageLine="IMH",
                  endorsedOn="2015-06-15", renewedUntilOn=day(0)[:4] + "-12-31", importId="old")
        system.wait_quiet()

    def supervised(side, key, supervisor):
        side.name(key, "Vera Supervised")
        side.tell("standing.imported", f"person/{key}", association=side.association, category="FS", ageLine="ECMH",
                  endorsedOn="2020-06-15", renewedUntilOn=day(0)[:4] + "-12-31", importId="old")
        assert "applied" == side.tell("application.registered", f"application/{key}", association=side.association, personId=key,
                                      category="FS", ageLine="IMH", registeredOn=day(5)) \
            == side.tell("application.rsc.added", f"application/{key}", entryId="r", providerId=supervisor,
                         hoursHundredths=2400, fromOn=day(500), untilOn=day(30)) \
            == side.tell("application.rating.received", f"application/{key}", raterId=supervisor, role="RATER_RSC_PROVIDER",
                         receivedOn=day(1), recommended=True, keptBy="office") \
            == side.tell("renewal.activity.added", f"person/{key}", activityId="h", rscHundredths=1200, fromOn=day(1),
                         untilOn=day(0), providerId=supervisor)

    def judged(side, key):
        system.wait_quiet()
        return [side.portal.get(f"/v1/applications/{key}").json["requirements"],
                side.portal.get(f"/v1/people/{key}").json["renewals"]]

    mentor("1001"), mentor("1002")
    assert "Aardvark 1001" in east.reads("/people/1001"), "the directory has read the record before West uses its ID"
    for number in "1001", "1003", "1901":
        supervised(west, f"under-{number}", number)
    mentor("1003")
    unused = judged(west, "under-1901")
    assert judged(west, "under-1001") == judged(west, "under-1003") == unused
    seen = west.reads(*(f"/{page}/under-{number}" for page in ("applications", "people") for number in ("1001", "1003")))
    assert "Aardvark 100" not in seen

    # The address on record is proof, and so is an operator's word until it is taken back.
    west.address("1001", "1001@home.example")
    proven = judged(west, "under-1001")
    assert proven[0] != unused[0] and proven[1] != unused[1], proven
    rule(system, "confirm", "1003", "--portal", "west")
    assert judged(west, "under-1003") == proven
    rule(system, "separate", "1003", "--portal", "west")
    assert judged(west, "under-1003") == unused

    # What West verifies of its own 1004 counts there, and not for East's.
    east.enter("1004", endorsed=False)
    supervised(east, "east-1004", "1004"), supervised(west, "under-1004", "1004")
    before = judged(east, "east-1004")
    west.tell("person.endorsement.verified", "person/1004", association=VIRGINIA, category="MHS", ageLine="IMH", fromOn="2015-06-15")
    assert judged(west, "under-1004") == proven and judged(east, "east-1004") == before

    # A prefix says whose person is meant.
    assert system.doors.run("portals", "set", "east", "--id-prefix", "ma-") == 0
    mentor("ma-1001")
    supervised(west, "under-prefixed", "ma-1001")
    assert judged(west, "under-prefixed") == proven


def check_a_correction_holds(system, _relay, east, west):
    """It moves the clock, so it comes last."""
    def send(key, email, time):
        event = cloud_event(f"e-{next(KEYS)}", "person.address.changed", f"person/{key}", email=email)
        east.portal.post({**event, "time": time.isoformat()})
        system.wait_quiet()

    def correct(key):
        east.get(f"/people/{key}/contact").submit("Correct", email=f"{key}@right.example", reason="They phoned")

    def real():
        return datetime.datetime.now(datetime.timezone.utc)

    line = "changed back the corrected email address of Alice Aardvark "
    east.enter("ma-typo"), east.enter("ma-old", endorsed=False), east.enter("ma-again", endorsed=False)
    west.address("ma-typo", "ma-typo@home.example"), west.endorse("ma-typo")
    system.doors.ctl("clock", "advance", "1h")
    before = real()
    for key in "ma-typo", "ma-old", "ma-again":
        correct(key)
    send("ma-typo", "ma-typo@home.example", before)
    sees(east.get("/people/ma-typo"), "ma-typo@right.example")
    assert line not in east.get("/today").text
    send("ma-typo", "ma-typo@home.example", real())
    send("ma-again", "ma-again@home.example", real())
    sees(east.get("/today"), line + "ma-typo", line + "ma-again")
    assert "changed back" not in west.get("/today").text and "accept-portal" not in west.get("/people/ma-typo").html
    east.get("/people/ma-typo").follow("accept the portal's email address").submit("Accept")
    sees(east.get("/people/ma-again").follow("Correct the email address again"), "Correct name or email")
    correct("ma-again")
    assert line not in east.get("/today").text

    # The replaced address was sealed under the key of the record that ends.
    east.name("ma-new", "Alice Aardvark ma-new")
    east.tell("person.joined", "person/ma-new", otherPersonId="ma-old", reason="One person")
    system.wait_quiet()
    send("ma-old", "ma-old@home.example", before)
    sees(east.get("/people/ma-new"), "ma-old@right.example")
    send("ma-old", "ma-old@home.example", real())
    sees(east.get("/today"), line + "ma-new")


def main():
    with contextlib.closing(Relay()) as relay, System(settings=relay.settings()) as system:
        system.add_portal("east", MASS)
        system.add_portal("west", VIRGINIA)
        east, west = Side(system, "east", MASS), Side(system, "west", VIRGINIA)
        wait_until("the portals", lambda: east.portal.get("/v1/associations").status == west.portal.get("/v1/associations").status == 200)
        for check in (check_every_order, check_confirmation_and_the_way_back, check_one_person_of_two_associations,
                      check_each_has_its_own_part_of_a_shared_person,
                      check_a_namesake_is_no_proof, check_naming_reveals_nothing, check_a_rater_in_doubt_is_not_asked,
                      check_a_bare_number_brings_no_email, check_a_supervisor_needs_proof, check_a_correction_holds):
            check(system, relay, east, west)


if __name__ == "__main__":
    main()
