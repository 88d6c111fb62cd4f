#!/usr/bin/python3
"""Two records of one person, two people who look alike, and two ways to be reinstated."""
from renewal_office import ASSOCIATION, HEADINGS, as_csv, email_of, figures_of, sees, stranger
from golden_office import golden_office, untold, wait_until

WHY = "As agreed on the phone."


def an_ended_record_leads_to_the_one_that_goes_on(office):
    old, new, public = "Odile Maiden", "Odile Wedded", stranger(office)
    imported = office.trial(HEADINGS, office.row(old, "ECFA"), office.row(new)).submit("Import")
    number = imported.follow("Release").path.split("/")[-2]
    imported.follow("Release").submit("Release the import")
    ended, stays = office.id_of(old), office.id_of(new)
    entry = wait_until("the entry", lambda: public.get(f"/registry/{ASSOCIATION}?name=Maiden").html.partition("/entry/")[2][:32])
    page = office.person(old).follow("Enter a payment").submit("Save").follow("Add a note").submit("Save the note", note="Called about a name change.")
    page = sees(page.follow("Enter phone").submit("Save", phone="555-0142", postal="1 Elm St, Exampleton"), "555-0142")
    page.follow("Send a renewal link").submit("Send the link")
    link = office.link(old, "link")
    office.person(new).follow("Enter a renewal").submit("Save", ethics="yes")
    check = sees(office.get(f"/people/{stays}/join?other={ended}"), "After the join")
    result = check.text.partition("After the join")[2]
    assert "Early Childhood Family" in result and "$25 on" in result and "Missing: Code of Ethics" not in result, result
    office.join(check, stays=stays, reason=WHY)
    wait_until("the payment", lambda: "Remove the payment" in office.get(f"/people/{stays}").text)
    sees(office.get(f"/import/{number}/undo"), f"Stays {new} A record that was joined")
    page = sees(office.get(f"/people/{stays}"), f"Earlier record {old}", "555-0142", "Called about a name change.",
                "Payment of $25 reported.", "Code of Ethics signed.", "Joined with another record", "Renewal link", "To the former address")
    wait_until("the letter of the join", lambda: office.letters(old, "We joined your two records"))
    for words in old, email_of(old), ended:
        assert "/people/" in sees(office.search(words), new).path
    sees(office.trial(["Name", "Email", "Amount", "Date"], [old, email_of(old), "5", f"{office.year}-10-09"], kind="payments"), "Import 1 row")
    wait_until("the certificate", lambda: "an earlier credential number" in public.get(f"/registry/{ASSOCIATION}/entry/{entry}").text)
    sees(public.get("/check").submit("Check", credential=entry[:12]), "is valid today.", "an earlier credential number", new, "Early Childhood")
    assert "More than one person" not in public.get(f"/registry/{ASSOCIATION}/entry/{entry}").text
    sees(public.get(link), status=410).submit("Email me")
    assert office.link(new, "link")
    copy = office.get(f"/people/{stays}/download/file").html
    assert all(word in copy for word in (old, email_of(old), "555-0142", "1 Elm St", "Called about")), copy
    assert "1 Elm St" in office.get("/lists/labels?format=csv").html
    sees(office.get("/record"), new)
    assert "Odile" not in office.workspace.add("operations").get("/staff/ops/record").text
    page = page.follow("Enter phone").submit("Save", phone="").follow("Undo the note").submit("Remove", reason=WHY)
    assert "555-0142" not in page.text and "1 Elm St" in page.text and "Called about" not in page.text, page


def applications_follow_a_join(office):
    name, day = "Tobit Twofold", f"{office.year}-10-09"

    def enter(form, **fields):
        return form.submit("Open the file", category="FA-IMH", registeredOn=day, **fields)

    def waits(file):
        return "has to end first" in office.robin.get(file.path.removesuffix("/enter")).text

    def withdraw(file):
        office.robin.get(file.path.replace("/enter", "/do/withdraw")).submit("Withdraw", reason=WHY)

    office.endorse(office.row(name, "IFS"))
    stays = office.id_of(name)
    asked = sees(enter(office.get("/paper"), name=name, email="tobit@work.example"), "on record already", status=422)
    assert asked.follow("Open their record").path.endswith(stays)
    first = enter(asked, newcomer="yes")
    first.follow("Payment").submit("Save", kind="FEE_REGISTRATION", amountMinor="60", paidOn=day)
    ended = office.search("tobit@work.example").found(name).path.rpartition("/")[2]
    office.join(sees(office.get(f"/people/{stays}/join?other={ended}"), "Application: Infant Family Associate"), stays=stays, reason=WHY)
    for email in "tobit@work.example", email_of(name):
        sees(office.trial(["Email", "Amount", "Date"], [email, "60", day], kind="payments"), "Is this row that payment?")
    second = enter(office.get(f"/paper?person={stays}"))
    assert (waits(first), waits(second)) == (False, True)
    withdraw(first)
    assert not waits(second)
    sees(office.trial(["Email", "Amount", "Date"], [email_of(name), "60", day], kind="payments"), "Is this row that payment?")
    third = enter(office.get(f"/paper?person={stays}"))
    assert waits(third)
    withdraw(second)
    assert not waits(third)


def typed_people_are_recognized(office):
    old, new, lettered = "Dab Onefold", "Dab Twofold", "Zora Quillby, LCSW"

    def paper(name, email):
        return office.get("/paper").submit("Open the file", category="FA-IMH", name=name, email=email)

    def rate(file, name, form="rating", **fields):
        button, more = ("Save the rating", {"recommended": "yes"}) if form == "rating" else ("Ask this rater", {})
        page = office.robin.get(file.path.replace("/enter", "/do/" + form))
        return page.submit(button, **{"name": name, "role": "RATER_TEACHER"} | more | fields)

    office.endorse(office.row(old), office.row(new, "IFS"), office.row(lettered, "IFS", "zora@home.example"))
    ended, stays = office.id_of(old), office.id_of(new)
    own = sees(paper(old, email_of(old)), "already endorsed", status=422).submit("Open the file", again="yes")
    office.get(f"/people/{stays}/sanction").submit("Record a sanction", reason=WHY)
    check = sees(office.get(f"/people/{ended}/join?other={stays}"), "This record has to stay", "besides those of the applications")
    assert "Active" not in check.text.partition("After the join")[2], check.text
    office.join(check, stays=stays, reason=WHY)
    for name, email in (old, email_of(old)), (old, email_of(new)), (new, email_of(old)):
        sees(paper(name, email), new)
    for name, email in (old, ""), (new, email_of(new)), ("Dab Disguised", email_of(old)):
        sees(rate(own, name, email=email), "cannot rate themselves", status=422)
    sees(rate(own, "Dab Disguised", "rater", email=email_of(new)), "cannot rate themselves", status=422)
    sees(rate(own, "Rio Honest", "rater", email="rio@home.example").follow("Correct the address").submit("Save", email=email_of(old)),
         "cannot rate themselves", status=422)
    assert "/people/" in office.search("Dab").path
    sees(paper("Zora Quillby", "zq@new.example"), f"Someone named {lettered} is on record", status=422)
    office.get(f"/people/{office.id_of(lettered)}/contact").submit("Correct", email="zora@work.example", reason=WHY)
    sees(paper("Zora Renamed", "zora@home.example"), f"on record for {lettered}", status=422)
    file = sees(paper("Zora Quillby", "zora@home.example"), lettered)
    sees(rate(file, old, "rater", email=email_of(old)), new)

    name = "Quin Doubleton"
    form = office.robin.get(file.path.replace("/enter", "/do/rating"))
    for said in "Entered a rating", "did nothing twice":
        sees(form.submit("Save the rating", name=name, role="RATER_TEACHER", recommended="yes"), said, "1 of")
    asked = sees(rate(file, name, recommended="no"), "has a rating by", status=422)
    page = sees(asked.submit("Save the rating", same="2"), "Entered a rating", "Set aside", "1 of")
    sees(office.robin.get(file.path.removesuffix("/enter")), "does not recommend")
    page = sees(page.submit("Count it again"), "1 of")
    assert "replace-rating?item=2" in page.html and "replace-rating?item=3" not in page.html, page
    asked = sees(rate(file, name, email="quin@else.example"), "has a rating by", status=422)
    sees(asked.submit("Save the rating", same="other"), "Entered a rating", "2 of")
    for said in "Changed whether", "nothing changed":
        sees(office.robin.get(file.path.replace("/enter", "/do/vet?item=2")).submit("Save", vetted="yes"), said)


def a_join_asks_about_alike_entries(office):
    day = f"{office.year}-06-02"
    for old, new, payments, hours, left in (("Una Early", "Una Wedlock", "both", "once", (3, 2)),
                                            ("Vito Before", "Vito Afterward", "once", "both", (2, 3))):
        office.endorse(office.row(old), office.row(new, "IFS"))
        ended, stays = office.id_of(old), office.id_of(new)
        for name, check, title in (old, "1001", "Morning: Sleep"), (new, "2077", "Afternoon: Feeding"):
            trial = office.trial(["Email", "Amount", "Date", "Check number"], [email_of(name), "7", day, check],
                                 [email_of(name), "3", day, "555"], kind="payments")
            # Someone else may have check 555 already.
            trial.submit("Import", **{field.attributes["name"]: "take" for field in trial.all("select")})
            office.trial(["Email", "Kind", "Hours", "Date", "Title"], [email_of(name), "Training", "3", day, title],
                         [email_of(name), "Diversity training", "1", day, "Evening"], kind="hours").submit("Import")
        check = sees(office.get(f"/people/{stays}/join?other={ended}"), "the same payment, or two?", "the same session, or two?")
        check = sees(check.submit("Join", stays=stays, reason=WHY), "Choose whether", status=422)
        check = check.submit("Show the result", payments=f"{payments}-1", hours=f"{hours}-1")
        result = check.text.partition("After the join")[2]
        assert (result.count("$7 on") + 1, result.count("3 hours") + 1) == left and "again: $3 on" in result, result
        office.join(check)
        page = office.get(f"/people/{stays}").text
        assert (page.count("Remove the payment"), page.count("Remove the hours")) == left, page
        assert "Afternoon: Feeding" in page and ("Morning: Sleep" in page) == (hours == "both"), page


def a_join_shows_who_rated(office):
    file = office.get("/paper").submit("Open the file", category="FA-IMH", name="Ray Early", email=email_of("Ray Early"))
    path = file.path.removesuffix("/enter")
    for name in "Jo Birthname", "Jo Marriedname", "Ray Later":
        office.robin.get(path + "/do/rating").submit("Save the rating", name=name, email=email_of(name), role="RATER_TEACHER", recommended="yes")
    office.endorse(office.row("Ray Between"))
    sees(office.robin.get(path + "/raters"), "3 of")
    for old, new, said in (("Jo Birthname", "Jo Marriedname", ("2 of", "has another rating")), ("Ray Later", "Ray Between", ("2 of",)),
                           ("Ray Between", "Ray Early", ("1 of", "is the applicant"))):
        ended, stays = (office.search(email_of(name)).found(name).path.rpartition("/")[2] for name in (old, new))
        check = office.get(f"/people/{stays}/join?other={ended}")
        office.join(check, stays=stays, reason=WHY)
        sees(office.robin.get(path + "/raters"), *said)
    sees(check, "own rating")
    sees(office.robin.get(path), "has another rating", "is the applicant")


def a_join_asks_before_it_overrides_an_ending(office):
    for first, category, resigned in ("Vera", "IFA", 0), ("Walt", "IFS", 1):
        office.endorse(office.row(f"{first} Staying"), office.row(f"{first} Ending", category))
        stays, ended = both = office.id_of(f"{first} Staying"), office.id_of(f"{first} Ending")
        sees(office.get(f"/people/{both[resigned]}").follow("Record a resignation").submit("End", cause="ENDING_MOVE", reason=WHY))
        check = sees(office.get(f"/people/{stays}/join?other={ended}"), "The records disagree")
        check = sees(check.submit("Join", stays=stays, reason=WHY), "Confirm that", status=422)
        sees(office.join(check, active="yes"), "record it again after the join")


def nobody_is_taken_for_someone_like_them(office):
    office.trial(["ID", *HEADINGS], ["g118", *office.row("Gus Goodpay", "IFS")], ["g119", *office.row("Joann Leeds", "IMHM-C")]
                 ).submit("Import").follow("Release").submit("Release the import")
    sees(office.get("/people/g118/contact").submit("Correct", name="Gus Betterpay", email="gus@new.example", reason=WHY))
    for headings, row, kind, said in (
            (["ID", *HEADINGS], ["g118", *office.row("Flo Other")], "endorsed", "This ID is on record under another name"),
            (["ID", *HEADINGS], ["g118", *office.row("Gus Betterpay", "IFS", "gus@third.example")], "endorsed", "Which address is right?"),
            (["ID", "Name", "Email", "Member through"], ["g118", "Gus Betterpay", email_of("Joann Leeds"), office.due], "memberships",
             "and the email address of Joann Leeds"),
            (HEADINGS, office.row("Gus Goodpay"), "endorsed", "Is it one of these people?"),
            (["ID", "Name", "Kind", "Hours", "Date"], ["g118", "Joann Leeds", "Training", "2", f"{office.year}-06-01"], "hours", "This ID is on")):
        sees(office.trial(headings, row, kind=kind), "0 ready", said, "Gus Betterpay")
    sees(office.trial(["ID", *HEADINGS], ["g118", *office.row("Gus Thirdname", "IFS", "gus@new.example")]), "name on record stays Gus Betterpay")
    arizona = office.workspace.add("coordinator", "AzAIMH").get("/staff/AzAIMH/import")
    sees(arizona.submit("Start the trial run", kind="endorsed", file=("list.csv", as_csv(HEADINGS, office.row("Dana Dovetail", "ECFA")))),
         "0 ready", "does not offer")
    for supervisor, said in ("", "names no supervisor"), ("Ann Lee", "If you mean Joann Leeds"), ("Leeds, Joann", "1 ready"), ("Joann Leeds, LCSW", "1 ready"):
        sees(office.trial(["Name", "Kind", "Hours", "Date", "Supervisor"],
                          ["Gus Betterpay", "Reflective supervision", "2", f"{office.year}-06-01", supervisor], kind="hours"), said)
    sees(office.get("/people/g119").follow("Record a resignation").submit("End", cause="ENDING_MOVE", reason=WHY))
    sees(office.get("/people/g118/hours").submit("Save", topic="Reflective supervision", amount="1:30", supervisor="Joann Leeds",
                                                 on=f"{office.year}-06-01"), "saved", "with Joann Leeds", "1.5 of 12")
    sees(office.trial(HEADINGS, [*office.row("Joann Leeds", "IMHM-C")[:3], "2018-01-02", office.due]), "with another status")
    file = office.get("/paper?person=g118").submit("Open the file", category="MHS-IMH").path.removesuffix("/enter")
    sees(office.trial(HEADINGS, [*office.row("Gus Betterpay", "IMHS", "gus@new.example")[:3], "2021-03-04", office.due]), "an open application here")
    asked = office.robin.get(file + "/do/rater").submit("Ask", name="Gus Betterpay", email="gus@work.example", role="RATER_COLLEAGUE")
    sees(sees(asked, "cannot rate themselves", status=422).submit("Ask", newcomer="yes"), "Added a rater")


def a_first_due_date_without_a_form_does_not_lower_the_rate(office):
    sam, base = office.workspace.add("coordinator", "VAIMH"), "/staff/VAIMH"
    rows = office.row("Lorna Longheld"), [*office.row("Nell Newcomer")[:3], f"{office.year}-02-05", office.due]
    trial = sam.get(base + "/import").submit("Start the trial run", kind="endorsed", file=("list.csv", as_csv(HEADINGS, *rows)))
    trial.submit("Import").follow("Release").submit("Release the import")
    wait_until("both to owe", lambda: "Nell Newcomer" in sam.get(base + "/renewals?list=owing").text)
    assert "Nell Newcomer" not in sees(sam.get(f"{base}/figures/open?year={office.year}"), "Lorna Longheld").text


def a_join_keeps_the_past_of_both_records(office):
    val, base = office.workspace.add("coordinator", "VAIMH"), "/staff/VAIMH"

    def endorse(*rows):
        val.get(base + "/import").submit("Start", file=("list.csv", as_csv(HEADINGS, *rows))).submit("Import").follow("Release").submit("Release")
        return [val.get(base + "/people").follow(row[0]).path.rpartition("/")[2] for row in rows]

    def join(both, stays):
        office.join(val.get(f"{base}/people/{both[0]}/join?other={both[1]}"), stays=both[stays], active="yes", reason=WHY)

    for stays, names in enumerate((("Una Early", "Vic Later"), ("Wes Sooner", "Xia Latest"))):
        join(endorse(*([*office.row(name)[:4], f"{office.year + ahead}-12-31"] for ahead, name in enumerate(names, 1))), stays)
        sees(val.get(f"{base}/figures/renewed?year={office.year}"), names[stays])
    three = endorse(office.row("Ida Gone"), office.row("Kim Between", "IFS"), office.row("Zoe Remains", "IMHS"))
    ida = f"{base}/people/{three[0]}"
    sees(val.get(ida + "/membership").submit("Save", until=office.due))
    sees(val.get(ida + "/leave").submit("Save", on=f"{office.year}-09-01", until=office.due))
    sees(val.get(ida + "/return").submit("Save", on=f"{office.year}-09-20", ethics="yes"), "Active since September 20")
    sees(val.get(ida + "/end").submit("End", cause="ENDING_RESIGNATION", on=f"{office.year}-10-01", reason=WHY))
    before = figures_of(val, f"{base}/figures?year={office.year}")
    for both in three[:2], three[1:]:
        join(both, 1)
        assert figures_of(val, f"{base}/figures?year={office.year}") == before, before


def a_reinstatement_takes_one_way_and_one_fee(office):
    sam, base, name = office.workspace.add("coordinator", "NAIMH"), "/staff/NAIMH", "Odo Twoways"
    file = as_csv([*HEADINGS, "Status"], [*office.row(name, "IFS")[:4], f"{office.year - 2}-12-31", "Lapsed"])
    sam.get(base + "/import").submit("Start", file=("list.csv", file)).submit("Import").follow("Release").submit("Release")
    page = sees(sam.get(base + "/people").follow(name), "An entry from the last 12 months that names the provider")
    request, paper = page.follow("Enter a reinstatement"), f"{base}/paper?person={page.path.split('/')[-1]}"
    sees(page.follow("Send a renewal link").submit("Send the link"))
    application = sees(sam.get(paper).submit("Open the file", category="FS-IMH", returning="yes")).path.removesuffix("/enter")
    sees(sam.get(application + "/do/payment").submit("Save", kind="FEE_REINSTATEMENT", amountMinor="25"))
    sees(sam.get(application + "/raters"), "This application needs no ratings")
    assert "Enter a reinstatement" not in sees(sam.get(page.path), "withdraw the application first").text
    sees(request.submit("Save", ethics="yes"), "withdraw it before you enter a request", status=422)
    sees(page.follow("Enter a payment").submit("Save", fee="reinstatement", amount="25"), "enter the payment there", status=422)
    own = sees(stranger(office).get(office.link(name)), "We have your application for reinstatement")
    assert "to pay" not in own.text and "Send my request" not in own.text, own.text

    sees(sam.get(application + "/do/withdraw").submit("Withdraw", reason=WHY))
    sees(sam.get(page.path).follow("Enter a reinstatement"), "They paid $25 on an application for reinstatement")
    sees(page.follow("Enter a payment").submit("Save", fee="reinstatement", amount="10"))
    assert name in sees(sam.get(base + "/renewals?list=return-paid"), "Needs a request for reinstatement").text
    sees(sam.get(paper).submit("Open the file", category="FS-IMH", returning="yes"), "would ask for the fee again", status=422)
    requested = sees(page.follow("Enter a reinstatement").submit("Save", ethics="yes"), "They paid $25")
    sees(requested.follow("Waive: Fee").submit("Waive", reason=WHY))
    assert "They paid" not in sam.get(page.path).text
    sees(sam.get(application + "/do/reopen").submit("Reopen", reason=WHY), "so they need no application", status=422)
    sees(stranger(office).get(office.link(name)), "An entry of reflective supervision that names the provider")

    line = "has paid for a reinstatement that is not complete"
    assert line not in sam.get(base + "/today").text
    office.advance("14d")
    successor = office.workspace.add("coordinator", "NAIMH", "Sue Successor")
    sees(successor.get(base + "/today"), line)
    listed = sees(successor.get(base + "/renewals?list=return-paid"), name, "15 hours of training")
    assert "Remind " not in listed.text, listed.text

    sees(successor.get(base + "/more/association").submit("Save", contact_name=sam.name))
    assert "Emails still tell" not in successor.get(base + "/today").text
    assert office.system.doors.run("staff", "end", sam.email, "--reason", "Left.") == 0
    sees(successor.get(base + "/today"), f"Emails still tell people to contact {sam.name}")


def a_person_has_a_language(office):
    name = "Luz Ejemplo"
    office.endorse(office.row(name))
    form = office.person(name).follow("Choose the language")
    sees(form.submit("Save", language="fr"), "only in English", status=422)
    sees(form.submit("Save", language="es"), "Language of emails Spanish")
    office.person(name).follow("Correct name").submit("Correct", email="luz@other.example", reason=WHY)
    office.advance("31m")
    assert wait_until("a letter", lambda: office.letters(name, "correo"))


@untold()
def a_transfer_has_a_way_back_after_a_join(office):
    """The association's own record has another endorsement, the same one, or the same one lapsed."""
    base, sam = "/staff/VAIMH", office.workspace.add("coordinator", "VAIMH")
    cases = {"Wander": ("IFA", ""), "Roam": ("IFS", ""), "Stray": ("IFS", "lapsed")}
    office.endorse(*(office.row(f"Wren {name}", "IFS") for name in cases))
    rows = [[f"Winnie {name}", email_of(f"Winnie {name}"), kind, "2021-03-04", "2023-12-31" if status else f"{office.year}-12-31", status]
            for name, (kind, status) in cases.items()]
    headings = ["Name", "Email", "Endorsement", "Endorsed on", "Renewed through", "Status"]
    trial = sam.get(base + "/import").submit("Start the trial run", kind="endorsed", file=("list.csv", as_csv(headings, *rows)))
    sees(trial.submit("Import").follow("Release").submit("Release the import"))
    figures = figures_of(sam, base + "/figures")
    for name, (_, status) in cases.items():
        stays, ends = office.id_of(f"Wren {name}"), sam.send(base + "/people", {"find": f"Winnie {name}"}).found("Winnie").path.rpartition("/")[2]
        path = f"{base}/people/{stays}"
        sees(office.get(f"/people/{stays}/transfer").submit("Transfer", toAssociation="VAIMH", reason=WHY))
        wait_until("the transfer", lambda path=path: "Undo the transfer" in sam.get(path).text)
        office.join(sam.get(f"{path}/join?other={ends}"), stays=stays, reason=WHY)
        wait_until("the join", lambda path=path: all(words in sam.get(path).text for words in ("Undo the transfer", "Joined with")))
        letter = wait_until("its letter", lambda name=name: office.letters(f"Winnie {name}", "We joined"))[0]
        assert "Virginia" in letter.text and "South Carolina" not in letter.text, letter.text
        stale = sam.get(path + "/undo-transfer")
        sees(sam.get(path + "/undo-transfer").submit("Undo", reason=WHY), "It is undone")
        sees(sam.get(path), "Lapsed" if status else "Active since March 4, 2021")
        wait_until("the way back", lambda stays=stays: "Active since May 20, 2019" in office.get(f"/people/{stays}").text)
        sees(stale.submit("Undo", reason=WHY), "There is no transfer to undo", status=422)
    assert figures_of(sam, base + "/figures") == figures, (figures, figures_of(sam, base + "/figures"))


def an_operator_joins_what_two_associations_share(office):
    base, sam, names = "/staff/VAIMH", office.workspace.add("coordinator", "VAIMH"), ("Leo Twice", "Leon Twice")
    office.endorse(*(office.row(name, "IFS") for name in names))
    stays, ends = map(office.id_of, names)
    for one in stays, ends:
        sees(office.get(f"/people/{one}/transfer").submit("Transfer", toAssociation="VAIMH", reason=WHY))
        wait_until("the transfer", lambda one=one: "Undo the transfer" in sam.get(f"{base}/people/{one}").text)
    sees(sam.get(f"{base}/people/{stays}/join?other={ends}").submit("Join", stays=stays, reason=WHY), "endorsectl people join", status=422)
    join = "people", "join", stays, ends, "--association", "VAIMH"
    assert all(name in office.ctl(*join) for name in names)
    assert "are joined" in office.ctl(*join, "--yes", "--reason", WHY)
    assert not office.ctl(*join, "--yes", "--reason", WHY)
    assert "Virginia" in wait_until("its letter", lambda: office.letters(names[1], "We joined"))[0].text
    wait_until("one name", lambda: [name for name in office.system.doors.registry_names("VAIMH") if "Twice" in name] == [names[0]])
    sees(sam.get(base + "/record"), "Joined two records of one person", WHY)
    sees(office.get(f"/people/{stays}"), "Earlier record")


if __name__ == "__main__":
    with golden_office("joins") as opened:
        opened.golden.mask(r"\w+ \w+(?= has a payment of \$3 )", "Someone")  # Of several, the one with the first ID is named.
        opened.play(an_ended_record_leads_to_the_one_that_goes_on, applications_follow_a_join, typed_people_are_recognized,
                    a_join_asks_about_alike_entries, a_join_shows_who_rated, a_join_asks_before_it_overrides_an_ending,
                    nobody_is_taken_for_someone_like_them, a_first_due_date_without_a_form_does_not_lower_the_rate,
                    a_join_keeps_the_past_of_both_records, a_reinstatement_takes_one_way_and_one_fee, a_person_has_a_language,
                    a_transfer_has_a_way_back_after_a_join, an_operator_joins_what_two_associations_share)
