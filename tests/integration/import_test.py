#!/usr/bin/python3
"""An association brings its list of who is endorsed: asked about what is unclear, on the registry at once, no letter
before the release, undone as if it had not been.  The terminal and the workspace have one list of imports.
5,000 rows take less than a minute."""
import datetime
import itertools
import json
import os
import shlex
import subprocess

from renewal_office import HEADINGS, as_workbook, sees
from system import System, dump, wait_until
from workspace import Workspace

import mailbox_reader

ASSOCIATION = "SCIMHA"
LIST = """Endorsed people, as of December 2026;;;;;
;;;;;
Full name;E-Mail;Lvl;Orig. date;Paid thru;Shirt size
Noël Exemplar;noel@import.example;IFS;5/3/2014;12/31/2027;M
Blake Sample;blake@import.example;IMHM;11/20/2019;12/31/2027;L
Casey Mockup;;Infant Family Associate;1/15/2016;12/31/2027;
;lost@import.example;IFA;1/15/2016;12/31/2027;
Total;;3;;;
"""


def run(system, *arguments):
    done = subprocess.run([system.doors.endorsectl, "--state", system.state, "--json", "import", *arguments],
                          capture_output=True, text=True, check=False)
    return done.returncode, json.loads(done.stdout) if done.stdout.startswith(("{", "[")) else done.stderr


def write(system, name, text, letters="utf-8-sig"):
    path = os.path.join(system.state, name)
    with open(path, "w", encoding=letters, newline="\r\n") as file:
        file.write(text)
    return path


def entries(system):
    names = system.doors.registry_names(ASSOCIATION)
    return {name for name in names if name != "Total"}


def check_list(system):
    path = write(system, "endorsed.csv", LIST)
    words = ("endorsed", path, "--association", ASSOCIATION)
    code, told = run(system, *words, "--dry-run")
    assert code == 1 and not told["imported"], told
    assert [(q["row"], q["question"]) for q in told["questions"]] == [(5, "which-mentor")], dump(told["questions"])
    assert [row["why"] for row in told["leftOut"]] == ["This row has no name. Add one."], dump(told["leftOut"])
    assert run(system, *words)[1]["imported"] is False and not entries(system), "a question is open"
    words += ("--read", "IMHM=IMHM-C")
    code, told = run(system, *words, "--dry-run")
    assert code == 0 and len(told["people"]) == 3 and not told["questions"], dump(told)
    assert not entries(system), "a dry run changes nothing"
    code, told = run(system, *words)
    assert code == 0 and told["imported"], dump(told)
    wait_until("the registry", lambda: entries(system) == {"Noël Exemplar", "Blake Sample", "Casey Mockup"})
    return words, told["import"], {row["name"]: row for row in told["people"]}


def check_sheets(system):
    path = os.path.join(system.state, "sheets.xlsx")
    rows = [HEADINGS + ["Notes"], *([f"{first} Sheet", "", "IFA", "2015-02-03", "2027-12-31", "moved"] for first in ("Ada", "Ben"))]
    with open(path, "wb") as file:
        file.write(as_workbook(First=rows[:2], Roster=rows))
    words = ("endorsed", path, "--association", ASSOCIATION, "--dry-run", "--sheet", "roster")
    told = run(system, *words)[1]
    assert told["sheet"] == "Roster" and '"First"' in told["unused"][0] and '"Notes"' in told["unused"][1], dump(told)
    (option,) = {question["answer"] for question in told["questions"]}
    assert len(run(system, *words, *shlex.split(option)[:2])[1]["people"]) == 2, option
    assert "no sheet of that name" in str(run(system, *words[:-1], "third")[1])


def check_again(system, words, number, people):
    """The same file changes nothing; a corrected one finds the same people."""
    system.wait_quiet()
    standing = f"{ASSOCIATION}~{people['Noël Exemplar']['person']}"
    before = system.story(standing)
    code, told = run(system, *words)
    assert code == 0 and told["import"] == number, dump(told)
    system.wait_quiet()
    assert system.story(standing)["stories"][0]["state"] == before["stories"][0]["state"]
    assert [row["import"] for row in run(system, "list")[1]] == [number]


def check_silence_and_release(system, number):
    system.wait_quiet()
    assert not [l for l in mailbox_reader.letters(system.state) if l.to.endswith("@import.example")]
    code, told = run(system, "release", number)
    assert code == 0, told
    assert run(system, "list")[1][0]["state"] == "released"


def check_undo(system, words, number):
    assert run(system, "undo", number)[0] == 78, "a reason is needed"
    keys = set(system.redis("KEYS", "*:s:person:*").split())
    code, told = run(system, "undo", number, "--reason", "the wrong list")
    removed = {key for key in keys if not system.redis("HGET", key.replace(":s:", ":a:"), "name")}
    assert len(removed) > 1 and system.redis("EXISTS", *removed) == "0", "a removed person's key is destroyed"
    assert code == 0, told
    wait_until("an empty registry", lambda: not entries(system))
    assert run(system, "undo", number, "--reason", "twice")[0] == 1
    code, told = run(system, *words)
    assert code == 0 and told["import"] != number, "the same file may come again"
    wait_until("the registry", lambda: len(entries(system)) == 3)


def check_undone_correction(system):
    """The version before comes back, although a list could no longer bring it in.  Once its own list is too old to give
    back what it replaced, no Undo takes it away."""
    today, numbers = datetime.date.today(), []
    for days, pause in (5, "1d"), (10, "20d"), (60, "1d"):
        path = write(system, "leave.csv", "Name,Email,Endorsement,Endorsed on,Renewed until,Status,Leave until\n"
                     f"Lou Leave,lou@leave.example,IFA,2015-02-03,{today.year + 1}-12-31,On leave,{today + datetime.timedelta(days)}")
        code, told = run(system, "endorsed", path, "--association", "VAIMH")
        assert code == 0 and told["imported"], dump(told)
        numbers.append(told["import"])
        system.doors.ctl("clock", "advance", pause)
    standing = f"VAIMH~{told['people'][0]['person']}"

    def on_record():
        system.wait_quiet()
        return [(one["status"], one["application"]) for one in system.story(standing)["stories"][0]["state"]["designations"]]

    assert run(system, "undo", numbers[2], "--reason", "the wrong list")[0] == 0
    assert on_record() == [("on leave", numbers[1])]
    system.doors.ctl("clock", "advance", "14d")
    assert run(system, "undo", numbers[1], "--reason", "too late")[0] == 1
    page = Workspace(system).add("coordinator", "VAIMH", "Vi Coordinator").get(f"/staff/VAIMH/import/{numbers[1]}/undo")
    assert "Lou Leave" not in sees(page, "more than 30 days old").text
    assert on_record() == [("on leave", numbers[1])]


def check_one_list(system):
    """Wherever an import is made, released, or undone, both places say the same of it, and find the same people."""
    cora, start = Workspace(system).add("coordinator", "MassAIMH"), "/staff/MassAIMH/import"

    def listed():
        system.wait_quiet()
        return {row["import"]: row for row in run(system, "list")[1] if row["association"] == "MassAIMH"}

    def bring(place, text):
        if place == "terminal":
            code, told = run(system, "endorsed", write(system, "one.csv", text), "--association", "MassAIMH")
            assert code == 0, told
        else:
            cora.get(start).submit("Start the trial run", kind="endorsed", file=("one.csv", text.encode())).submit("Import")

    def act(place, number, word, button, **reason):
        if place == "terminal":
            code, told = run(system, word, number, *(f"--reason={text}" for text in reason.values()))
            assert code == 0, told
        else:
            cora.get(f"{start}/{number}/{word}").submit(button, **reason)

    def agree(number, state, *offered):
        row = listed()[number]
        assert (row["state"], row["count"], row["endorsements"]) == (state, 1, 2), row
        page = cora.get(start).html
        assert tuple(word for word in ("release", "undo") if f"{number}/{word}" in page) == offered, (state, page)
        return row["people"]

    def new_import(place, text):
        before = listed()
        bring(place, text)
        *_, (number, row) = listed().items()
        assert number not in before, (place, row)
        return number

    for n, (maker, actor) in enumerate(itertools.product(("terminal", "workspace"), repeat=2)):
        kinds = ("IFA", "IFS") if maker == actor else ("IFA & IFS",)
        text = "Name,Email,Endorsement,Endorsed on,Renewed until\n" + "".join(
            f"Una{maker}{actor} Sample,una{n}@one.example,{kind},2015-02-03,2027-12-31\n" for kind in kinds)
        first = new_import(maker, text)
        people = agree(first, "waits for its release", "release", "undo")
        number = new_import(actor, text.replace("2015", "2016"))
        assert agree(number, "waits for its release", "release", "undo") == people, "a corrected list finds its people"
        assert listed()[first]["state"] == "nothing left" and run(system, "release", first)[0] == 1
        act(maker, number, "release", "Release the import")
        agree(number, "released", "undo")
        act(maker, number, "undo", "Undo the import", reason="the wrong list")
        assert agree(number, "undone") == people
    assert not os.path.exists(os.path.join(system.state, "imports"))


def check_whose_rows(system):
    """Each kind of list finds its people alike in both places, and asks before anything counts twice."""
    cora, base = Workspace(system).add("coordinator", ASSOCIATION), f"/staff/{ASSOCIATION}"
    day = system.doors.today() - datetime.timedelta(days=3)

    def terminal(kind, text, *words):
        told = run(system, kind, write(system, "kind.csv", text, "utf-8"), "--association", ASSOCIATION, *words)[1]
        system.wait_quiet()
        return told

    def trial(kind, text):
        return cora.get(base + "/import").submit("Start the trial run", kind=kind, file=("kind.csv", text.encode()))

    def answered(page, label):
        return page.submit("Import what", **{page.all("select")[0].attributes["name"]: page.named("option", label).attributes["value"]})

    def as_another(page):
        return page.submit("Save", another=[box.attributes["value"] for box in page.all("input") if box.attributes["name"] == "another"])

    def page_of(name):
        system.wait_quiet()
        return cora.send(base + "/people", {"find": name}).found(name)

    head = "Name,Email,Endorsement,Endorsed on,Renewed until\n"
    due = day + datetime.timedelta(days=60)  # so that the payments below are never in an earlier renewal's season
    dana = f'"Dana Beth Whose, MSW, IMH-E",{{}}@whose.example,IFA,2015-02-03,{due}\n'
    terminal("endorsed", head + dana.format("boss") + f"Rob Whose,rob@whose.example,IFA,2015-02-03,{due}\n")
    asked = trial("endorsed", head + dana.format("dana").replace("IFA", "IFA & IFS"))
    sees(answered(asked, "Keep the address"), "The list's address, dana@whose.example, is not taken")
    sees(answered(trial("endorsed", head + dana.format("dana")), "Change the address"), "1 row imported", "changes the email address")
    assert "boss@" not in sees(page_of("Dana Beth Whose"), "dana@whose.example").text
    terminal("endorsed", head + f"Kit Mover,kit@whose.example,IFA,2015-02-03,{due}\n")
    member = f"Name,Email,Member through\nKit Mover,{{}}@whose.example,{due}\n"
    hours = f"Name,Email,Kind,Title,Hours,Date\nKit Mover,{{}}@whose.example,Training,Sleep,2,{day - datetime.timedelta(days=2)}\n"
    for kind, text in ("memberships", member), ("hours", hours):
        sees(trial(kind, text.format("kit")).submit("Import"), "1 row imported")
    sees(answered(trial("hours", hours.format("kit.new")), "Change the address"), "kit.new@whose.example, is not taken")
    sees(answered(trial("memberships", member.format("kit.new")), "Change the address"), "changes the email address")
    sees(page_of("Kit Mover"), "kit.new@whose.example")

    names = "Ana Beth Whose", "Bob Whose", "Rob Lee Whose", "Dana Beth Whose"
    paid = "Name,Amount,Date\n" + "".join(f"{name},25,{day}\n" for name in names)
    sees(trial("payments", paid), "1 ready", "3 with a question", "Rob Whose (rob@whose.example)", "For the record of Dana Beth Whose, MSW")
    for amounts, notes in (([25], [f"It counts for the renewal due {due:%B} {due.day}, {due.year}."]), ([10], ["$15 owed"]),
                           ([40], ["credit of $15"]), ([10, 15], ["It counts for", "It counts for"])):
        told = terminal("payments", "Name,Amount,Date\n" + "".join(f"Rob Whose,{amount},{day}\n" for amount in amounts), "--dry-run")
        assert all(note in row.get("note", "") for note, row in zip(notes, told["people"], strict=True)), dump(told)
    told = terminal("payments", paid, "--without-unclear")
    assert [row["row"] for row in told["questions"]] == [2, 3, 4] and told["imported"], dump(told)
    sees(trial("payments", paid), "Row 5, Dana Beth Whose: This is already on record")
    refund = f"Name,Amount,Date\nDana Beth Whose,-25,{day}\n"
    account = sees(trial("payments", refund), "Refunds and disputes", "An import removes no payment").follow("Open the account")
    account.follow("Record a refund").submit("Save the refund", amount="25", reason="By check.")
    check = f"Name,Amount,Date,Check number,Status\nDana Beth Whose,17,{day},1001,"
    assert terminal("payments", check + "Paid\n")["imported"]
    account = trial("payments", check + "Bounced\n").follow("Open the account")
    (link,) = [one for one in account.all("a") if "The check was returned" in one.text and "$17" in one.text]
    account.follow(link.text).submit("Save")
    sees(trial("payments", check + "Paid\n"), "This is already on record")
    sees(trial("payments", f"Name,Amount,Date\nDana Beth Whose,17,{day}\n"), "1 with a question", "that was returned")

    page_of("Rob Whose").follow("Enter hours").submit("Save", topic="Training", amount="3", on=str(day))
    hours = f"Name,Kind,Hours,Date\nRob Whose,Training,3,{day}\n"
    assert [row["question"] for row in terminal("hours", hours)["questions"]] == ["on-record"]
    assert terminal("hours", hours, "--on-record", "2=take")["imported"]
    sees(answered(sees(trial("hours", hours + "\n,,,x"), "has 3 hours from"), "both count"), "1 row imported")
    typed = page_of("Rob Whose").follow("Enter hours").submit("Save", topic="Training", amount="3", on=str(day))
    assert sees(typed, "may be on record already", status=422).text.count("Training, 3 hours") == 3
    for _ in range(2):
        sees(as_another(typed))
    assert page_of("Rob Whose").text.count("Remove the hours") == 4

    members = "Name,Member through\nRob Whose,2072-06-30\nRob Whose,2020-06-30\n"
    (option,) = [question["answer"] for question in terminal("memberships", members, "--dry-run")["questions"]]
    assert [row["until"] for row in terminal("memberships", members, *shlex.split(option)[:2])["people"]] == ["2072-06-30"]
    assert terminal("memberships", members.replace("2072", "2032"), "--on-record", "2=take")["imported"]
    sees(page_of("Rob Whose"), "June 30, 2032")

    assert terminal("payments", f"Email,Amount,Date\nrob@whose.example,25,{day}\n")["imported"]

    lapsed = head.replace("\n", ",Status,Member through,Phone\n") + "{} Gone,,IFA,2015-02-03,2021-12-31,Lapsed,2032-06-30,555-0142\n"
    sees(trial("endorsed", lapsed.format("Lou")).submit("Import"), "1 row imported", "comes in as lapsed", "The import enters a membership")
    sees(trial("endorsed", lapsed.format("Lou")), "nothing to import", "already on record")
    assert terminal("endorsed", lapsed.format("Quinn"))["imported"]
    for name in "Lou Gone", "Quinn Gone":
        sees(page_of(name), "Lapsed", "June 30, 2032", "555-0142")
        assert name not in entries(system)
    unpaid = sees(page_of("Lou Gone").follow("Enter a payment").submit("Save", amount="50", fee="reinstatement"), "takes an application", status=422)
    unpaid.follow("enter a reinstatement application").named("button", "Open the file")
    sees(page_of("Rob Whose").follow("Enter an application"), "They are already endorsed as")

    file = cora.get(base + "/paper").submit("Open the file", name="Pia Paper", email="pia@whose.example", category="FS-IMH")
    payment = page_of("Pia Paper").named("a", "Enter a membership").attributes["href"].replace("/membership", "/payment")
    sees(cora.get(payment), "enter it on the application for")
    paid = f"Name,Amount,Date\nPia Paper,1.23,{day}\n"
    sees(answered(sees(trial("payments", paid), "Which fee is that for?"), "Registration fee"), "1 row imported")
    paid = paid.replace("1.23", "4.56")
    option = terminal("payments", paid)["questions"][0]["answer"].split()
    assert terminal("payments", paid, *option[:2])["imported"]
    sees(cora.get(file.path), "$1.23 for the registration fee", "$4.56 for the registration fee")
    sees(trial("payments", paid.replace("4.56", "-4.56")).follow("Open the account"), "Pia Paper")
    for fee in "FEE_REGISTRATION", "FEE_PROCESSING":
        sees(cora.get(file.path).follow("Payment").submit("Save", kind=fee, amountMinor="4.56"), "$4.56, paid on", "Registration fee of", status=422)
    whole = f"Name,Amount,Date,Item\nPia Paper,5.79,{day},Processing fee\n"
    sees(trial("payments", whole), "has 2 payments from", "add up to $5.79")
    assert [row["question"] for row in terminal("payments", whole)["questions"]] == ["on-record"]

    # Rob has paid $25 for his renewal.  An application's payment is compared with that, and still counts once it is closed.
    second = page_of("Rob Whose").follow("Enter an application").submit("Open the file", category="FS-IMH")
    sees(second.follow("Payment").submit("Save", kind="FEE_PROCESSING", amountMinor="25"), "$25, paid on", status=422)
    sees(second.follow("Payment").submit("Save", kind="FEE_PROCESSING", amountMinor="7.89"), "Entered a payment")
    sees(cora.get(second.path.replace("/enter", "/do/withdraw")).submit("Withdraw", reason="He asked us to."))
    sees(page_of("Rob Whose").follow("Enter a payment").submit("Save", amount="7.89"), "$7.89, paid on", status=422)
    sees(cora.get(file.path).follow("Payment").submit("Save", kind="FEE_REGISTRATION", amountMinor="900", **{"sure-amountMinor": "900"}))
    sees(cora.get(file.path.removesuffix("/enter")), "more than is required was paid for another fee").follow("take it out").named("a", "Correct")
    for form, typed in (("Training", {"topic": "TRAINING_IMH", "completedOn": str(day)}),
                        ("Reflective supervision", {"name": "Rob Whose", "fromOn": f"{day.year - 1}-01-06", "untilOn": str(day)})):
        sees(cora.get(file.path).follow(form).submit("Save", hoursHundredths="6.25", **typed))
        asked = sees(cora.get(file.path).follow(form).submit("Save", hoursHundredths="6.25", **typed), f"{form}, 6.25 hours", status=422)
        sees(as_another(asked))
    assert cora.get(file.path).text.count("6.25 hours") >= 4

    # A corrected list names the payment on record, whoever has it and wherever it is.
    head = "Name,Amount,Date,Transaction ID,Item\n"
    for payer, amount, item, way in ("Dana Beth Whose", 11, "Renewal", "their page"), ("Pia Paper", 12, "Processing fee", "their application"):
        assert terminal("payments", f"{head}{payer},{amount},{day},9XK{amount},{item}\n")["imported"]
        for name, paid in (payer, amount + 2), ("Rob Whose", amount):
            sees(trial("payments", f"{head}{name},{paid},{day},9XK{amount},{item}\n"), payer, f"payment of ${amount} from", f"remove it on {way}")
    told = terminal("hours", f"Name,Kind,Hours,Date\nPia Paper,Training,2,{day}\nDana Beth Whose,Training,30,{day}\n", "--dry-run")
    assert [row["question"] for row in told["questions"]] == ["hours-of-applicant"] and "more hours than fit" in told["leftOut"][0]["why"], dump(told)


def check_many(system):
    count = 5000 if os.environ.get("ENDORSE_VARIANTS") == "all" else 2100  # earlier releases took 2,000 in the workspace
    rows = [f"Person {n} Example,p{n}@many.example,IFA,2015-02-03,2027-12-31" for n in range(count)]
    path = write(system, "many.csv", "Name,Email,Endorsement,Endorsed on,Renewed until\n" + "\n".join(rows), "utf-8")
    code, told = run(system, "endorsed", path, "--association", "VAIMH")
    assert code == 0 and len(told["people"]) == count and not told["leftOut"], dump(told["leftOut"])


def main():
    with System() as system:
        words, number, people = check_list(system)
        check_again(system, words, number, people)
        check_sheets(system)
        check_silence_and_release(system, number)
        check_undo(system, words, number)
        check_one_list(system)
        check_whose_rows(system)
        check_many(system)
        check_undone_correction(system)


if __name__ == "__main__":
    main()
