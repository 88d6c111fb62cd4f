#!/usr/bin/python3
"""What a renewal brings to the coordinator, from the portal's event to the page and the letter: an unknown Code of
Ethics, attested hours that fall short, divided hours, a new installation's inactive registry, changed fees, and a late
check."""
import contextlib
import json
import re
import types
import uuid

from owners import Owners
from portals import HttpPortal, cloud_event, fetch
from renewal_office import ASSOCIATION, BASE, HEADINGS, as_csv, figures_of, sees
from golden_office import golden_office, untold, wait_until
from workspace import Member

AVERY, BLAKE, CASEY, DEVON = "Avery Instance", "Blake Specimen", "Casey Mockup", "Devon Fixture"
FRANKIE = "Frankie Sample"
WHY = "As agreed on the phone."
HOW_TO_PAY = "Send a check to 1 Example Street."


def tell(office, person, kind, /, **data):
    key = uuid.uuid4().hex
    answer = office.portal.post(cloud_event(key, kind, f"person/{person}", **data))
    assert answer.status < 300, answer
    return key


@untold()
def endorse(office, association, name, due):
    """Returns the person's ID, and a coordinator there."""
    robin = office.robin if association == ASSOCIATION else office.workspace.add("coordinator", association)
    rows = as_csv(HEADINGS, office.row(name)[:-1] + [due])
    trial = robin.get(f"/staff/{association}/import").submit("Start the trial run", kind="endorsed", file=("list.csv", rows))
    trial.submit("Import").follow("Release").submit("Release the import")
    return robin.send(f"/staff/{association}/people", {"find": name}).found(name).path.rpartition("/")[2], robin


def renew(office, association, person, version, hundredths, first_day, awaits=True):
    """Sends a whole renewal, and returns the outcome of its signature."""
    today = str(office.system.doors.today())
    tell(office, person, "membership.verified", association=association, untilOn="2040-12-31")
    tell(office, person, "renewal.activity.added", activityId="h1", topic="TRAINING_DEI", trainingHundredths=hundredths,
         fromOn=first_day, untilOn=f"{office.year}-01-20")
    if association == ASSOCIATION:
        tell(office, person, "renewal.fee.paid", association=association, paymentId="fee", kind="FEE_RENEWAL",
             amountMinor=2500, currency="USD", paidOn=today)
    tell(office, person, "renewal.no-sanction.attested", association=association, attestedOn=today)
    tell(office, person, "renewal.submitted", association=association, category="FA", ageLine="IMH", submittedOn=today)
    key = tell(office, person, "renewal.ethics.attested", association=association, version=version, signedOn=today)
    return awaits and wait_until("the answer", lambda: [each["data"] for each in office.portal.outcomes() if each["data"].get("event") == key])[0]


def words_of(office, name, subject):
    return " ".join(wait_until(f"a letter to {name}", lambda: office.letters(name, subject))[-1].text.split())


def check_divided_hours_and_unknown_code(office):
    for name in AVERY, BLAKE:
        person, _ = endorse(office, ASSOCIATION, name, office.due)
        answer = renew(office, ASSOCIATION, person, "house-rules", 3000, f"{office.year - 1}-12-22")
        assert answer["reason"] == "ethics-version" and "Versions that count: 2026-12 " in answer["text"], answer
    renewal = office.portal.get(f"/v1/people/{person}").json["renewals"][0]["categories"][0]
    assert renewal["missing"] == ["code-of-ethics"], renewal
    assert [(each["why"], each["countedHundredths"]) for each in renewal["notCounted"]] == [("divided", 2000)], renewal
    sees(office.person(AVERY), "divided by their days. We count hours from January 1", "For this renewal: 20 hours.", "house-rules")
    office.person(AVERY).follow("Send a renewal link").submit("Send the link")
    own = Member(types.SimpleNamespace(port=office.system.port)).get(office.link(AVERY, "link"))
    sees(own, "For this renewal: 20 hours.", "does not lapse while we check your signature", "To skip the wait")


def check_short_hours_are_audited(office):
    """The cycle of Rhode Island ends this year; it draws no audits."""
    due = office.year
    person, robin = endorse(office, "RIAIMH", CASEY, f"{due}-12-31")
    renew(office, "RIAIMH", person, "2026-12", 200, f"{office.year}-01-10")
    assert "fewer than you confirmed" in words_of(office, CASEY, "Please send records") and office.letters(CASEY, "is renewed")
    robin.sign_in()
    sees(robin.get("/staff/RIAIMH/today"), "has an open audit", "For 1 person, the hours entered fall short")
    tell(office, person, "renewal.activity.added", activityId="h2", topic="TRAINING_DEI", trainingHundredths=4800,
         fromOn=f"{office.year}-02-01", untilOn=f"{office.year}-02-20")
    wait_until("enough hours", lambda: "fall short" not in robin.get("/staff/RIAIMH/today").text)
    sees(robin.get("/staff/RIAIMH/today"), "has an open audit")
    check_hours_after_the_form_are_counted(office, robin, due)


def check_hours_after_the_form_are_counted(office, robin, due):
    name, today = "Emery Standin", str(office.system.doors.today())
    rows = as_csv(HEADINGS, office.row(name)[:-1] + [f"{due}-12-31"])
    trial = robin.get("/staff/RIAIMH/import").submit("Start the trial run", kind="endorsed", file=("list.csv", rows))
    trial.submit("Import").follow("Release").submit("Release the import")
    person = robin.send("/staff/RIAIMH/people", {"find": name}).found(name).path.rpartition("/")[2]
    tell(office, person, "membership.verified", association="RIAIMH", untilOn="2040-12-31")
    tell(office, person, "renewal.no-sanction.attested", association="RIAIMH", attestedOn=today)
    tell(office, person, "renewal.ethics.attested", association="RIAIMH", version="2026-12", signedOn=today)
    tell(office, person, "renewal.submitted", association="RIAIMH", category="FA", ageLine="IMH", submittedOn=today)
    entry = re.search(r"\S+/entry/\S+", words_of(office, name, "is renewed"))[0]
    wait_until("their own entry", lambda: name.encode() in fetch(entry).body)
    tell(office, person, "renewal.activity.added", activityId="h1", topic="TRAINING_DEI", trainingHundredths=1000,
         fromOn=f"{office.year}-02-01", untilOn=f"{office.year}-02-03")
    wait_until("the hours", lambda: "belong to the last renewal" in robin.get(f"/staff/RIAIMH/people/{person}").text)
    assert not office.letters(name, "Please send records")
    office.advance("16m")
    assert "fewer than you confirmed" in words_of(office, name, "Please send records")
    sees(robin.get("/staff/RIAIMH/today"), "2 people have an open audit", "For 1 person, the hours entered fall short")


def check_decisions(office):
    office.advance("120d")
    office.robin.sign_in()
    waiting = sees(office.get("/today"), "2 people have signed a Code of Ethics that we do not know").follow("have signed a Code")
    assert {AVERY, BLAKE} <= {entry["name"] for entry in fetch(f"{office.system.http}/v1/registry/{ASSOCIATION}").json["entries"]}
    assert not office.letters(AVERY, "late") and not office.letters(AVERY, "lapsed")
    sees(waiting.follow(AVERY).follow("Accept").submit("Accept the signature", reason=WHY), "The signature counts", "Accepted")
    sees(waiting.follow(BLAKE).follow("Refuse").submit("Refuse the signature", reason=WHY), "does not count", "Refused")
    office.advance("31m")
    assert words_of(office, AVERY, "is renewed")
    wait_until("the request to sign", lambda: "could not accept the version" in words_of(office, BLAKE, "Renew your"))
    assert "Code of Ethics that we do not know" not in office.get("/today").text


def check_new_installation_lists_at_once(office):
    robin = office.in_massachusetts
    lapsed = words_of(office, DEVON, "has lapsed")
    assert "no longer on the active registry" in lapsed and "their name on our public inactive registry" in lapsed, lapsed
    assert [entry["name"] for entry in fetch(office.system.http + "/v1/registry/MassAIMH?status=inactive").json["entries"]] == [DEVON]
    robin.sign_in()
    assert "inactive registry" not in robin.get("/staff/MassAIMH/today").text
    page = office.person(AVERY).follow("Record a sanction").submit("Record a sanction", reason=WHY)
    sees(page, f"Renewal fee $25 $25 owed Oct 10, {office.year} Payment $25 $0", "none of these hours count toward one")
    office.advance("31m")
    assert "inactive registry" not in words_of(office, AVERY, "A change to your endorsement"), "SCIMHA has none"


def change_fees(office):
    """The renewal is open already.  The second change is a mistake."""
    endorse(office, ASSOCIATION, FRANKIE, office.due)
    form = office.get("/more").follow("Fees and how to pay").follow("Change fees")
    sees(form.submit("Save", reason=WHY, **{"from": f"{office.year}-10-10", "fee-3-0": "45"}), "only from a future day", status=422)
    sees(form.submit("Save", reason=WHY, **{"from": office.due, "fee-3-0": "lots"}), "Please enter an amount", status=422)
    page = form.submit("Save", reason=WHY, **{"from": f"{office.year}-11-01", "fee-3-0": "45", "fee-4-0": "0", "fee-5-0": "20", "fee-1-1": "33.50"})
    sees(page, "Renewal fee: $45", f"the one due December 31, {office.year + 1}", "Set by Robin Example", WHY, "does not affect it")
    page = page.follow("Change fees").submit("Save", reason=WHY, **{"from": office.due, "fee-3-0": "450", "sure-fee-3-0": "450"})
    page = sees(page.follow("Withdraw").submit("Withdraw", reason=WHY), "Withdrawn by Robin Example")
    sees(page.follow("Say how to pay").submit("Save", text=HOW_TO_PAY.replace(" to ", " to\r\n"), link="pay.example.org/fees", reason=WHY), HOW_TO_PAY)
    office.person(FRANKIE).follow("Send a renewal link").submit("Send the link")
    own = Member(types.SimpleNamespace(port=office.system.port))
    sees(wait_until("how to pay", lambda: HOW_TO_PAY in (page := own.get(office.link(FRANKIE, "link"))).text and page), "$25 to pay")


def check_everyone_names_the_same_fee(office):
    system = office.system
    late = words_of(office, FRANKIE, "is late")
    assert "$50 fee" in late and f"How to pay: {HOW_TO_PAY} https://pay.example.org/fees" in late, late
    assert "How to pay" not in words_of(office, BLAKE, "Renew your"), "they owe no fee"
    rules = office.portal.get(f"/v1/associations/{ASSOCIATION}/requirements").json
    own = rules["categories"][0]
    fees = {fee["kind"]: fee["amountMinor"] for fee in own["fees"]}
    assert (fees["FEE_REGISTRATION"], fees["FEE_RENEWAL"], rules["payUrl"]) == (3350, 4500, "https://pay.example.org/fees"), rules
    assert "FEE_LATE" not in fees and rules["howToPay"].split() == HOW_TO_PAY.split(), rules
    assert [each["needed"] for each in own["requirements"] if each["requirement"] == "registration-fee"] == [3350], own
    sees(Member(types.SimpleNamespace(port=system.port)).get(f"/association/{ASSOCIATION}"), "Registration fee $33.50", "Renewal fee $45")
    fees = office.get("/more/fees").follow("Change fees").submit("Save", reason=WHY, **{"from": f"{office.year + 1}-07-01", "fee-3-0": "70"})
    sees(fees, "Family Associate $33.50 $50 $70", f"it covers is the one due December 31, {office.year + 1}")
    sees(fees.follow("Withdraw").submit("Withdraw", reason=WHY), "Family Associate $33.50 $50 $45")
    sees(office.get("/more/rules"), "Registration fee $33.50",
         f"Renewal fee $45 Applies from the renewal due December 31, {office.year + 1}. Before: $25. Your association")
    shown = system.doors.ctl("policy", "show", ASSOCIATION, "--category", "FA", "--on", str(system.doors.today()))["figures"]
    assert [each["value"] for each in shown if each["key"] == "renewal_fee"] == ["USD 45"], shown
    system.doors.ctl("policy", "reload")
    sees(office.person(AVERY).follow("Enter a payment"), f"due December 31, {office.year + 1}, will need $45")
    killed = system.pid("renewal.0")
    assert system.kill("renewal.0")
    wait_until("renewal", lambda: system.row("renewal.0")["pid"] != killed)
    sees(office.person(AVERY).follow("Enter a payment"), "will need $45")
    standing = f"{ASSOCIATION}~{office.id_of(AVERY)}"
    system.doors.ctl("decision", "explain", standing)  # it fails if a line comes out differently


def check_a_lapse_leads_to_an_application(office):
    letter = words_of(office, FRANKIE, "has lapsed")
    assert "/renew/" not in letter and "start here" not in letter and "To apply, please contact" in letter, letter
    visitor, link = Member(types.SimpleNamespace(port=office.system.port)), office.link(FRANKIE, "link")
    page = sees(visitor.get(link), "can be reinstated", "To apply, please contact us", f"dated by January 31, {office.year + 1} still counts")
    steps = [step for step in re.findall("<li>([^<]+)</li>", page.html) if f"- {step} " in letter]
    assert len(steps) == letter.count(" - ") and "a signature on the Endorsement Agreement" in steps, (steps, letter)
    sees(visitor.get(link + "?lang=es"), "3 evaluaciones de referencia nuevas")
    visitor.get(link + "?lang=en")  # Her letters follow the language of her page.
    assert "Send a renewal link" not in office.person(FRANKIE).text


def check_late_check(office):
    form = sees(office.person(FRANKIE).follow("Enter a payment"), f"dated by January 31, {office.year + 1}", "enter its fee on that application")
    assert (form.fields("Save")["fee"], form.fields("Save")["amount"]) == ([f"renewal-{office.due}"], ["50"]), form
    sees(form.submit("Save", fee="reinstatement"), "Please enter its fee there", status=422)
    late = sees(form.submit("Save"), "No renewal uses $50", "only if you choose “Bring back”")
    form = late.follow("Remove the payment").submit("Remove", reason=WHY).follow("Enter a payment")
    page = sees(form.submit("Save", amount="25", on=f"{office.year + 1}-01-20", fee=f"late-{office.due}"), "That still needs $25")
    assert "only if you choose" not in page.text and page.follow("Enter a payment").fields("Save")["amount"] == ["25"], page
    page = sees(page.follow("Enter a payment").submit("Save", on=f"{office.year + 1}-01-21"), "$25, paid on January 20", status=422)
    page = page.submit("Save", another=[box.attributes["value"] for box in page.all("input") if box.attributes["name"] == "another"])
    sees(page, "its renewal was not complete. Still missing:", f"payment dated by January 31, {office.year + 1} still counts, and so do hours from before")


def check_reinstatement_fee_pays_for_the_return(office):
    def send(kind, /, **data):
        answer = office.portal.post(cloud_event(uuid.uuid4().hex, kind, "application/back", **data))
        assert answer.status < 300, answer

    today, person = str(office.system.doors.today()), office.id_of(FRANKIE)
    send("application.registered", association=ASSOCIATION, personId=person, category="FA", ageLine="IMH", registeredOn=today,
         returning=True)
    assert HOW_TO_PAY in words_of(office, FRANKIE, "application is open")
    send("application.fee.paid", paymentId="back", kind="FEE_REINSTATEMENT", amountMinor=7000, currency="USD", paidOn=today)
    judged = office.portal.get("/v1/applications/back").json["requirements"]
    assert [each["met"] for each in judged if each["requirement"] == "processing-fee"] == [True], judged
    sees(office.get("/applications/back"), "Reinstatement fee $20 $20", "$50 $50 $50 of this was paid with the reinstatement fee")
    office.system.doors.ctl("decision", "explain", "back")
    sees(office.get("/figures"), "Paid for new applications 0 applications $0", "Paid for reinstatements by application 1 application $70")
    figures_of(office.robin, BASE + "/figures")


def check_retirement_is_no_lapse(office):
    def lacks_lapse():
        return "lapsed" in office.portal.get("/v1/applications/back").json["missing"]

    assert not lacks_lapse()
    page = office.person(FRANKIE).follow("Record a resignation").submit("End the endorsement", cause="ENDING_RETIREMENT", reason=WHY)
    sees(page, "they need a new application")
    assert lacks_lapse()
    page.follow("Undo the").submit("Undo", reason=WHY)
    assert not lacks_lapse()


def check_withdrawn_fees_complete_a_renewal(office):
    """No reminder is due on these days."""
    name, year = "Gale Placeholder", office.system.doors.today().year
    office.robin.sign_in()
    office.get("/more/fees").follow("Change fees").submit("Save", reason=WHY, **{"from": f"{year}-09-01", "fee-3-0": "60"})
    office.go_to(year, 10, 10)
    office.robin.sign_in()
    person, _ = endorse(office, ASSOCIATION, name, f"{year}-12-31")
    office.year = year
    renew(office, ASSOCIATION, person, "2026-12", 1500, f"{year}-01-10", awaits=False)
    tell(office, person, "renewal.fee.paid", association=ASSOCIATION, paymentId="rest", kind="FEE_RENEWAL",
         amountMinor=2000, currency="USD", paidOn=str(office.system.doors.today()))
    office.advance("16m")
    office.get("/more/fees").follow("Withdraw").submit("Withdraw", reason=WHY)
    assert not office.letters(name, "is renewed")
    office.advance("1d")
    assert words_of(office, name, "is renewed")
    office.system.doors.ctl("decision", "explain", f"{ASSOCIATION}~{person}")

    def is_counted():
        return name in office.get(f"/figures/renewed?year={year}").text

    office.robin.sign_in()
    page = office.person(name).follow("Record a sanction").submit("Record a sanction", reason=WHY)
    assert is_counted()
    page.follow("Remove the payment").submit("Remove", reason=WHY)
    assert not is_counted()


@untold()
def check_hours_have_details(office):
    """The longest details also reach a record through one that has ended in it, and the list then takes several pages."""
    person, ended = "p-details", "p-details-ended"
    figures = {"topic": "TRAINING_IMH", "trainingHundredths": 150, "fromOn": f"{office.year}-01-05", "untilOn": f"{office.year}-01-05"}
    longest = {"title": '"' * 160, "presenter": '"' * 160, "format": "TRAINING_SERIES", "providerName": '"' * 120, "frequency": '"' * 100,
               "description": '"' * 2000, "competencies": [f"c{number:031}" for number in range(128)]}

    def add(to, entry, **data):
        event = cloud_event(uuid.uuid4().hex, "renewal.activity.added", f"person/{to}", activityId=entry, **figures | data)
        answer = office.portal.post(event).json
        return answer.get("reason") or answer["result"]

    def hours():
        return {one.pop("activityId"): one for one in office.portal.listed(f"people/{person}/hours")}

    assert add(person, "a", title="Sleep") == add(person, "a", title="Feeding", presenter="Example Institute") == "applied"
    assert (add(person, "a"), add(person, "a", trainingHundredths=200)) == ("unchanged", "activity-differs")
    assert add(person, "a", untilOn="2001-01-01", replaces=True) == "dates-reversed"
    assert hours() == {"a": figures | {"title": "Feeding", "presenter": "Example Institute", "isOthers": False}}
    assert add(person, "a", trainingHundredths=200, title="Play", replaces=True) == add(ended, "a", title="Grief") == "applied"
    tell(office, person, "membership.verified", association=ASSOCIATION, untilOn="2040-12-31")
    assert add(person, "supervision", trainingHundredths=0, rscHundredths=100, title="Group") == "applied"
    with contextlib.closing(Owners(office.system)) as owners:
        asker = types.SimpleNamespace(association=ASSOCIATION, account=office.robin.account, person="", role="coordinator")
        trainings = json.loads(owners.ask(asker, "PEOPLE_READ", "intake", {"view": "trainings", "person": person}).payload)
    assert trainings == {"rows": [{"entryId": "a", "topic": "TRAINING_IMH", "hoursHundredths": 200, "completedOn": figures["untilOn"], "title": "Play"}]}
    tell(office, person, "renewal.activity.withdrawn", activityId="supervision", reason=WHY)
    tell(office, person, "person.joined", otherPersonId=ended, reason=WHY)
    for number in range(8):
        add(ended, f"long-{number}", **longest)
    kept = hours()
    assert sorted(one["title"] for one in kept.values()) == ['"' * 160] * 8 + ["Grief", "Play"], kept.keys()
    assert kept["long-0"] == figures | longest | {"isOthers": False} and "presenter" not in kept["a"]
    assert office.portal.get(f"/v1/people/{person}/hours").json["next"]
    assert office.portal.get(f"/v1/people/{person}/hours?after=none").status == 400
    assert office.system.redis("HLEN", *office.system.redis("KEYS", f"*:hours:{person}").split()).strip() == "2"


if __name__ == "__main__":
    with golden_office("renewal_decisions") as opened:
        opened.system.add_portal("office", ASSOCIATION, "RIAIMH")
        opened.portal = HttpPortal(opened.system, "office")
        _, opened.in_massachusetts = endorse(opened, "MassAIMH", DEVON, opened.due)
        opened.play(check_divided_hours_and_unknown_code, check_hours_have_details, change_fees, check_short_hours_are_audited,
                    check_decisions, check_everyone_names_the_same_fee, check_a_lapse_leads_to_an_application, check_late_check,
                    check_reinstatement_fee_pays_for_the_return, check_retirement_is_no_lapse,
                    check_new_installation_lists_at_once, check_withdrawn_fees_complete_a_renewal)
