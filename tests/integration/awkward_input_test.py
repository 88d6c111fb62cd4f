#!/usr/bin/python3
"""One table of awkward names, addresses, dates, figures, and check numbers goes through the forms and lists that take them."""
import itertools
import re
import types

from applicant import Applicant
from own_pages import switch_on_own_pages
from portals import HttpPortal, cloud_event
from renewal_office import ASSOCIATION, HEADINGS, email_of, open_office, sees, stranger
from system import wait_until

PASTED = "\u200e{}", "{}\u200b", "\u202a{}\u202c", "\u00a0{}", "\ufeff{}\u2060"
SUPERVISOR = "Iris Pelham"
FULLER = ("Iris Pelham, IMH-E®", "Iris Pelham, M.Ed.", "Iris Pelham CCC-SLP", "Iris Louise Pelham", "Iris Pelham-Reyes", "Prof. Iris Pelham",
          "Dra. Pelham")
NUMBERS = itertools.count()


def applicant(office, name, email=None):
    house = types.SimpleNamespace(system=office.system, letters=lambda address, words: [
        letter.text for letter in office.relay.letters() if letter.to == address and words in letter.text])
    return Applicant(house, email or email_of(name), ASSOCIATION)


def act(office, name, form):
    return office.robin.get(f"{office.person(name).path}/{form}")


def send(page, **fields):
    return page.submit([button for button in page.all("button") if "Find" not in button.text][-1].text, **fields)


def confirm(page):
    """Checks the boxes of the page's questions."""
    return send(page, **{box.attributes["name"]: box.attributes["value"] for box in page.all("input")
                         if box.attributes.get("name", "").startswith(("sure-", "another"))})


def check_addresses(office, ada):
    portal = HttpPortal(office.system, "portal")
    ways = {"list": lambda name, email: office.endorse(office.row(name, email=email)),
            "correction": lambda name, email: (office.endorse(office.row(name, email="")),
                                               send(act(office, name, "contact"), email=email, reason="Her request")),
            "paper": lambda name, email: office.get("/paper").submit("Open the file", name=name, email=email, category="FS-IMH"),
            "portal": lambda name, email: [portal.post(cloud_event(kind + name[-3:], f"person.{kind}.changed", f"person/P-{name[-3:]}", **data))
                                           for kind, data in (("name", {"displayName": name}), ("address", {"email": email}))]}
    for (way, enter), pasted in itertools.product(ways.items(), PASTED):
        if way == "portal" and "\u202a" in pasted:
            continue  # No text of an event may turn the reading direction.
        name = f"{'Ash Birch Cedar Dogwood Elm'.split()[PASTED.index(pasted)]}{way} Sample{next(NUMBERS):03}"
        enter(name, pasted.format(email_of(name)))
        for typed in email_of(name), pasted.format(email_of(name)):
            found = wait_until(f"{name} by {typed!r}", lambda: name in (page := office.search(typed)).text and page).found(name)
        assert f" {email_of(name)} " in found.text and not re.search("[\u200b\u200e\u2060\ufeff]", found.html), (way, pasted)
    for pasted in PASTED:
        sees(ada.name_rater("Lee Zorn", pasted.format(ada.email)), "your own", status=422)
        assert office.system.doors.ctl("staff", "link", pasted.format(office.robin.email))["account"] == office.robin.account
    before = ada.links()
    ada.send(ada.home + "/sign-in", {"email": PASTED[0].format(ada.email)})
    wait_until("her link", lambda: ada.links() - before)


def check_names(office, ada):
    registry = wait_until("the entry", lambda: SUPERVISOR in (page := stranger(office).get(f"/registry/{ASSOCIATION}")).text and page)
    entry, record = registry.named("a", SUPERVISOR).attributes["href"], office.person(SUPERVISOR).path
    box = ada.get(ada.url + "/entry?of=rsc")
    for day, typed in enumerate(FULLER, 1):
        assert entry in registry.submit("Search", name=typed).html, typed
        assert record in (found := office.search(typed)).html + found.path, typed
        sees(box.submit("Find them", providerName=typed), SUPERVISOR + " Infant")
        hours = send(act(office, "Glen Glade", "hours"), topic="Reflective supervision", amount="1", on=f"{office.year}-03-0{day}", supervisor=typed)
        assert hours.status == 200 or f"If you mean {SUPERVISOR}," in hours.text, (typed, hours)
    sees(box.submit("Find them", providerName="Pelham"), SUPERVISOR + " Infant")
    sees(box.submit("Find them", providerName="Renee OBrien"), "Brien Infant")
    for other in "Iris", "Iris Louise Reyes":
        sees(box.submit("Find them", providerName=other), "We found no one")
    assert entry not in registry.submit("Search", name="Iris Louise Reyes").html


def check_search_boxes(office):
    """A page that offers her must not begin by saying that it found no one."""
    name, email = "Sofía Núñez", "sofia@home.example"
    office.endorse(office.row(name, email=email))
    record = office.id_of(name)
    file = sees(office.get(f"/paper?person={record}").submit("Open the file", category="FS-IMH")).path.split("/")[4]
    wait_until("her file", lambda: file in office.get("/applications").submit("Show", name=name).html)
    join = act(office, "Glen Glade", "join")
    for typed in ("Dr Sofia Nunez", "Dra. Sofía Núñez", "Sofia Nunez, IMH-E®", "Sofia Nunez, LCSW", "Sofia M. Nunez", "Sofia Maria Nunez",
                  f"Sofia Nunez <{email}>", "Sofia Nunez <sofia@work.example>", f"Fia <{email}>", f"mailto:{email}"):
        page = office.get("/today").submit("Find", find=typed)
        assert record in page.html and "0 people" not in page.text and "No one" not in page.text, (typed, page)
        assert join.submit("Search", find=typed).html.count(f"other={record}") == 1, typed
        assert file in (page := office.get("/applications").submit("Show", name=typed)).html + page.path, typed
    hours = send(act(office, "Glen Glade", "hours"), topic="Reflective supervision", amount="1", on=f"{office.year}-04-01",
                 supervisor=f"{SUPERVISOR} <another@work.example>")
    assert hours.status == 422, "a near match decided who the supervisor is"


def check_newcomers(office, ada):
    """Each form of the office that can make a record asks first."""
    office.endorse(office.row("Zoë Gagné", email="zoe@old.example"), office.row("Ms. Lan Do"), office.row("Mei Ma"), office.row("Inés Peña", email=""))
    sees(send(act(office, "Zoë Gagné", "contact"), name="Zoë Harper", email="zoe@new.example", reason="Her request"), "are saved")
    supervisor, endorsed = office.get("/supervisor"), {"category": "MHS-IMH", "fromOn": "2020-01-01"}
    file = ada.staff_url + "/do/"
    forms = ((supervisor, endorsed),
             (office.robin.get(file + "supervision"), {"hoursHundredths": "2", "fromOn": f"{office.year}-01-05", "untilOn": f"{office.year}-02-05"}),
             (office.robin.get(file + "rater"), {"role": "RATER_TEACHER"}),
             (office.robin.get(file + "rating"), {"role": "RATER_TEACHER", "recommended": "yes"}),
             (office.robin.get(file + "advisor"), {}))
    for (form, more), (typed, known) in itertools.product(forms, (("Dr. Mei Ma, IMH-E®", "Mei Ma"), ("Mei Ling Ma", "Mei Ma"),
                                                                 ("Zoe Gagne", "Zoë Harper"), ("LAN DO", "Ms. Lan Do"))):
        sees(send(form, name=typed, email="new@work.example", **more), f"{known} is on record", status=422)
    for typed, known in ("Mei Ma", "Mei Ma"), ("Ines Pena", "Inés Peña"), ("Zoe Gagne", "Zoë Harper"):
        record = office.id_of(known)
        asked = sees(send(office.get("/supervisor"), name=typed, **endorsed), f"{known} is on record", status=422)
        sees(send(asked, name="Lan Do", newcomer=record), "Ms. Lan Do is on record", status=422)
        assert record in sees(send(asked, newcomer=record), "Endorsed elsewhere").path
    record = office.id_of("Ms. Lan Do")
    asked = sees(send(office.get("/supervisor"), name="Lan Do", **endorsed), status=422)
    assert record not in sees(send(asked, newcomer="yes"), "Endorsed elsewhere").path
    other = office.workspace.add("coordinator", "VAIMH")
    for former in "Zoe Gagne", "zoe@old.example":
        sees(office.search(former), "Did you mean", "Zoë Harper")
        assert "Harper" not in sees(other.send("/staff/VAIMH/people", {"find": former}), "No one matches").text


def check_years(office, ada):
    far, early = f"{office.year + 45}-03-02", f"{office.year - 20}-03-02"
    file = ada.staff_url + "/do/"
    for form, field, day, more in ((act(office, "Glen Glade", "membership"), "until", far, {}),
                                   (act(office, "Glen Glade", "payment"), "on", early, {"amount": "25"}),
                                   (act(office, "Glen Glade", "hours"), "on", early, {"amount": "2", "topic": "Training"}),
                                   (act(office, "Glen Glade", "leave"), "until", far, {}),
                                   (act(office, "Glen Glade", "renewal"), "until", far, {"ethics": "yes"}),
                                   (act(office, "Glen Glade", "death"), "on", early, {"reason": "A letter"}),
                                   (act(office, "Glen Glade", "sanction"), "on", early, {"reason": "A letter"}),
                                   (office.robin.get(file + "membership"), "untilOn", far, {}),
                                   (office.robin.get(file + "ethics"), "signedOn", early, {}),
                                   (office.robin.get(file + "work"), "fromOn", "1956-03-02", {}),
                                   (office.get("/paper"), "registeredOn", early, {})):
        sees(send(form, **{field: day}, **more), f"Is {day[:4]} the right year?", status=422)
    sees(ada.add("work", fromOn="1956-01-04"), "Is 1956 the right year?", status=422)
    assert "sure-on" not in sees(send(act(office, "Glen Glade", "payment"), on=far, amount="25"), "cannot be in the future", status=422).html
    asked = send(act(office, "Glen Glade", "membership"), until=far)
    sees(send(asked, **{"sure-until": far, "until": far.replace("-03-", "-04-")}), "the right year?", status=422)
    sees(confirm(asked), far[:4])
    sees(office.trial(["Name", "Email", "Member through"], [SUPERVISOR, email_of(SUPERVISOR), far], kind="memberships"), f"Is {far[:4]} the right year?")


def check_figures(office, ada):
    day, file = f"{office.year - 1}-03-02", ada.staff_url + "/do/"
    year = {"fromOn": f"{office.year - 2}-03-03", "untilOn": day}
    training = office.robin.get(file + "training")
    for asked, words in ((send(training, topic="TRAINING_IMH", hoursHundredths="400", completedOn=day), "Is 400 hours right?"),
                         (ada.add("training", hoursHundredths="400"), "Is 400 hours right?"),
                         (ada.add("rsc", hoursHundredths="3000", **year), "Is 3000 hours right?"),
                         (send(office.robin.get(file + "supervision"), name=SUPERVISOR, hoursHundredths="3000", **year), "Is 3000 hours right?"),
                         (send(office.robin.get(file + "waive"), requirement="processing-fee", amountMinor="2500", reason="A grant"), "$2500 is far more"),
                         (send(office.get("/more/fees/change"), reason="A vote", **{"from": office.due, "fee-1-0": "500"}), "$500 is far more")):
        assert 'name="sure-' in sees(asked, words, status=422).html
    sees(send(training, topic="TRAINING_IMH", hoursHundredths="80", completedOn=f"May 3-14, {office.year - 1}"), "Entered training")
    # A yes would lead nowhere here, since the hours cannot fit.
    assert "sure-" not in sees(ada.add("rsc", hoursHundredths="400", fromOn=day, untilOn=day), "more hours than fit", status=422).html
    sees(send(office.robin.get(file + "payment"), kind="FEE_REGISTRATION", amountMinor="15"))
    sees(send(act(office, "Renée O'Brien", "payment"), amount="15", on=f"{office.year}-10-01"))
    for page, field in (office.robin.get(ada.staff_url + "/exceptions"), "amountMinor"), (office.person("Renée O'Brien"), "amount"):
        refund = send(page.follow("Record a refund"), reason="Paid twice", **{field: "1500"})
        assert "sure-" not in sees(refund, "The payment was $15.", status=422).html
    many = office.get("/applications").submit("Give a scholarship", file=[ada.id])
    asked = sees(many.submit("Continue", amountMinor="2500", reason="A grant"), "$2500 is far more", status=422)
    sees(sees(confirm(asked), "1 of 1 can go ahead").submit("Give the scholarship"), "1 of 1 went through")


def check_dots(office):
    for sign, (shown, meant) in itertools.product("./-", (("5/14/2019", "May 4, 2019"), ("14/5/2019", "April 5, 2019"), ("5/5/2019", "or April 5"))):
        rows = [[name, email_of(name), "IFA", day.replace("/", sign), office.due] for name, day in (("Ben Dots", shown), ("Mae Dots", "5/4/2019"))]
        assert ("has its day first" in sees(office.trial(HEADINGS, *rows), meant).text) == shown.startswith("14")


def check_known(office):
    sees(send(act(office, "Glen Glade", "contact"), name="Glen Hollow", email="glen@new.example", reason="His request"), "are saved")
    for fields, question in (({"email": "glen@new.example"}, "Glen Hollow has or had this email"), ({"name": "Glen Hollow"}, "has or had this name"),
                             ({"email": email_of("Glen Glade")}, "Glen Hollow has or had this email"), ({"name": "Glen Glade"}, "that of Glen Hollow")):
        asked = sees(send(act(office, SUPERVISOR, "contact"), reason="A list", **fields), question, status=422)
    sees(send(act(office, "Glen Hollow", "contact"), name="Glen Hollow, MSW", reason="His request"), "are saved")
    sees(office.get("/paper").submit("Open the file", name="Glen Glade", email="third@home.example", category="FS-IMH"), "Glen Hollow", status=422)
    glen = applicant(office, "Glen Glade").sign_in()
    assert "Glen Hollow" not in glen.page.text, "a former address opened the record"
    assert "Hollow" not in glen.start("Glen Glade", "FS-IMH", "SC").text
    sees(office.robin.get(glen.staff_url), "has or had their name", "has or had their email address")
    other = office.workspace.add("coordinator", "VAIMH")
    sees(other.get("/staff/VAIMH/paper").submit("Open the file", name="Glen Glade", email="glen@new.example", category="FS-IMH"))
    sees(confirm(asked), "are saved")
    office.endorse(office.row("Erin Early"))
    sees(send(act(office, "Erin Early", "contact"), name="Erin Late", email="erin@new.example", reason="Her request"), "are saved")
    sees(act(office, "Erin Late", "erase").submit("Erase in 30 minutes", reason="She wrote", checked="yes"), "will be erased")
    office.advance("31m")
    sees(send(act(office, "Cal Check", "contact"), name="Erin Early", email=email_of("Erin Early"), reason="A list"), "are saved")
    for former in "Erin Early", email_of("Erin Early"):
        assert "Erin Late" not in office.search(former).text


def check_numbers(office):
    names = "Cal Check", "Dot Check"
    office.endorse(*map(office.row, names))
    for name, number in zip(names, ("9001", "#09001")):
        sees(send(act(office, name, "payment"), amount="10", reference=number, method="METHOD_CHECK"))
    sees(send(act(office, names[0], "payment"), amount="10", reference="No. 9001", method="METHOD_CHECK"), "On record already", status=422)
    page = office.person(names[0])
    link = next(link for link in re.findall(r'href="([^"]+)"', page.html + office.robin.get(page.path + "/account").html) if "/returned" in link)
    sees(office.robin.get(link.replace("&amp;", "&")), *names)
    rows = [[SUPERVISOR, email_of(SUPERVISOR), amount, f"{office.year}-10-0{day}", number] for amount, day, number in (("5", 1, "9002"), ("6", 2, "#9002"))]
    sees(office.trial(["Name", "Email", "Amount", "Paid on", "Check number"], *rows, kind="payments"), "Row 2 has the same reference")
    headings = ["Name", "Email", "Amount", "Paid on", "Check number"]
    for number, (first, later) in enumerate((("{}", "#{}"), ("#{}", "{}"), ("No. {}", "00{}"), ("000{}", "#{}")), 9101):
        office.endorse(office.row(name := f"{('Ann', 'Bea', 'Cleo', 'Dina')[number - 9101]} Respelled"))
        row = [name, email_of(name), "10", f"{office.year}-10-09", first.format(number)]
        sees(office.trial(headings, row, kind="payments").submit("Import"), "1 imported")
        office.system.wait_quiet()
        corrected = [*row[:2], "12", f"{office.year}-09-01", later.format(number)]
        sees(office.trial(headings, corrected, kind="payments"), "has a payment of $10", "on record with the same reference")


def check_returned_fees(office):
    """A check's first fee comes from a portal, and its second in each way.  Another check stays apart."""
    portal, today = HttpPortal(office.system, "portal"), f"{office.year}-10-10"

    def post(kind, subject, /, **data):
        assert (answer := portal.post(cloud_event(f"e{next(NUMBERS)}", kind, subject, **data))).status == 202, answer

    def pay(way, kind, dollars, number):
        post("application.fee.paid", f"application/A-{way}", paymentId=f"p{dollars}", kind=kind, amountMinor=dollars * 100, currency="USD",
             paidOn=today, method="METHOD_CHECK", reference=number)

    ways = {"Portal": lambda name, number: pay("Portal", "FEE_PROCESSING", 50, number),
            "List": lambda name, number: sees(office.trial(["Name", "Email", "Amount", "Paid on", "Check number"],
                                                           [name, email_of(name), "50", today, number], kind="payments").submit("Import")),
            "Form": lambda name, number: sees(send(office.get("/applications/A-Form/do/payment"), kind="FEE_PROCESSING", amountMinor="50",
                                                   paidOn=today, method="METHOD_CHECK", reference=number))}
    for number, (way, enter) in enumerate(ways.items(), 7001):
        name = f"{way} Payer"
        post("person.name.changed", f"person/P-{way}", displayName=name)
        post("person.address.changed", f"person/P-{way}", email=email_of(name))
        post("application.registered", f"application/A-{way}", association=ASSOCIATION, personId=f"P-{way}", category="FA", ageLine="IMH",
             registeredOn=today)
        pay(way, "FEE_REGISTRATION", 20, str(number))
        office.system.wait_quiet()
        enter(name, f"#0{number}")
        office.system.wait_quiet()
        pay(way, "FEE_PROCESSING", 4, "700")
        office.system.wait_quiet()
        sees(office.get("/payments").submit("Find the check", number=f"No. {number}"), f"#0{number}")
        for payment in "p20", "p4":
            form = office.get(f"/payments/returned?of=A-{way}&entry={payment}&paid={today}")
            sees(form.submit("Save"))
    office.advance("31m")
    for number, way in enumerate(ways, 7001):
        letters = wait_until(f"the letters of {way}", lambda: len(found := office.letters(f"{way} Payer", "was returned")) > 1 and found)
        assert {re.search(r"(\$\d+).*?\b(700\d?)\b", letter.text, re.S).groups() for letter in letters} == {("$70", str(number)), ("$4", "700")}, letters


def check_returned_renewal_fees(office):
    """The same for a renewal's fees.  The parts of the last check are returned one by one, on two different pages."""
    portal, today = HttpPortal(office.system, "portal"), f"{office.year}-10-10"
    people = {}

    def pay(name, dollars, number):
        answer = portal.post(cloud_event(f"e{next(NUMBERS)}", "renewal.fee.paid", f"person/{people[name]}", association=ASSOCIATION,
                                         paymentId=f"p{dollars}", kind="FEE_RENEWAL", amountMinor=dollars * 100, currency="USD",
                                         paidOn=today, method="METHOD_CHECK", reference=number))
        assert answer.status == 202, answer

    ways = {"Portal Renewer": lambda name, number: pay(name, 7, number),
            "List Renewer": lambda name, number: sees(office.trial(["Name", "Email", "Amount", "Paid on", "Check number"],
                                                                   [name, email_of(name), "7", today, number], kind="payments").submit("Import")),
            "Form Renewer": lambda name, number: sees(confirm(send(act(office, name, "payment"), amount="7", reference=number, method="METHOD_CHECK"))),
            "Stepwise Renewer": lambda name, number: pay(name, 7, number)}
    for name in ways:
        people[name] = person = "R-" + name.split()[0]
        for kind, data in (("person.name.changed", {"displayName": name}), ("person.address.changed", {"email": email_of(name)}),
                           ("standing.imported", {"association": ASSOCIATION, "category": "FA", "ageLine": "IMH", "endorsedOn": "2019-05-20",
                                                  "renewedUntilOn": office.due, "importId": "i1"}),
                           ("standing.import.released", {"association": ASSOCIATION, "importId": "i1"})):
            assert (answer := portal.post(cloud_event(f"e{next(NUMBERS)}", kind, f"person/{person}", **data))).status == 202, answer
    for number, (name, enter) in enumerate(ways.items(), 8001):
        pay(name, 10, f"{number}A")
        office.system.wait_quiet()
        enter(name, f"#0{number}a")
        office.system.wait_quiet()
        pay(name, 4, "800")
        office.system.wait_quiet()
        page = f"/payments/returned?of={people[name]}&paid={today}&entry="
        if name.startswith("Stepwise"):
            sees(office.get(page + "p7").submit("Save", part=f"{people[name]}/p7"))
            office.system.wait_quiet()
            assert (alone := act(office, name, "returned?entry=p10")).path.startswith(office.person(name).path), alone
            sees(alone.submit("Save"))
        else:
            sees(office.get(page + "p10").submit("Save"))
        sees(office.get(page + "p4").submit("Save"))
    office.system.wait_quiet()
    office.advance("31m")
    for number, name in enumerate(ways, 8001):
        letters = wait_until(f"the letters of {name}", lambda: len(found := office.letters(name, "was returned")) > 1 and found)
        told = sorted(re.search(r"had paid (\$\d+) .*? number (\w+)", " ".join(letter.text.split())).groups() for letter in letters)
        assert [(amount, check.upper()) for amount, check in told] == [("$17", f"{number}A"), ("$4", "800")], (name, told)


def main():
    with open_office() as office:
        office.system.add_portal("portal", ASSOCIATION)
        office.endorse(office.row("Renée O'Brien", "IMHS"), office.row(SUPERVISOR, "IMHS"), office.row("Glen Glade"))
        switch_on_own_pages(office.robin, ASSOCIATION)
        ada = applicant(office, "Ada Example").sign_in()
        ada.start("Ada Example", "FS-IMH", "SC")
        check_addresses(office, ada)
        check_names(office, ada)
        check_search_boxes(office)
        check_newcomers(office, ada)
        check_years(office, ada)
        check_dots(office)
        check_numbers(office)
        check_returned_fees(office)
        check_returned_renewal_fees(office)
        check_known(office)
        check_figures(office, ada)


if __name__ == "__main__":
    main()
