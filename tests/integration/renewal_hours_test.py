#!/usr/bin/python3
"""A renewal's hours on the application's list, form, and spreadsheet."""
import os
import re
import signal
import types

from applicant import Applicant
from apply_trainings import paste
from applications_house import MASS, VIRGINIA, applications_house
from own_pages import switch_on_own_pages
from renewal_office import ASSOCIATION, as_csv, email_of, open_office, sees, stranger
from uploads import MOST, pdf

MIA, BEN, CAM, DEE, NORA = "Mia Sample", "Ben Invented", "Cam Example", "Dee Mockup", "Nora Quinn"
ADD = "Add these hours"


def listed(page):
    """The words of each entry, in the order of the lists."""
    return [link.text.removeprefix("Remove: ") for link in page.all("button") if link.attributes.get("name") == "remove"]


def picks(form):
    return {option.text: option.attributes["value"] for select in form.all("select") for option in select.options[1:]
            if select.attributes["name"].startswith("supervisor_pick")}


def field(page, prefix):
    return [name for name in page.fields("Check again") if name.startswith(prefix + "-")]


def the_form_adds_one_after_another(office):
    year, own, link = office.year, stranger(office), office.link(MIA)
    form = own.get(link).follow("Add hours of training")
    assert "My page" not in form.text and "Sign out" not in form.text
    for _ in range(2):
        again = sees(form.submit("Save and add another", title="Later", topic="Training", amount="2", **{"from": f"June 2, {year}"}),
                     "Your hours are saved", "Add a training")
    page = again.submit("Save these", title="Earlier", topic="Training", amount="0:20", **{"from": f"3/8-3/11/{year}"})
    assert [words.split()[0] for words in listed(sees(page, "Total: 2.33 hours", f"March 8, {year} – March 11, {year}"))] == ["Earlier", "Later"]
    asked = page.follow("Add hours").submit("Save and add another", topic="Training", amount="1", **{"from": f"{year}-03-09"})
    sees(asked, "already have hours on these days", "Earlier", status=422)
    answer = next(box.attributes["value"] for box in asked.all("input") if box.attributes["name"] == "other_hours")
    sees(asked.submit("Save and add another", other_hours=answer), "Your hours are saved", "Add a training")


def the_released_form_is_still_taken(office):
    """These are its fields, of which it sent all for either kind."""
    year, own, link = office.year, stranger(office), office.link(BEN)
    old = {"form": "one", "topic": "Reflective supervision among peers", "title": "Circle", "amount": "20 minutes", "from": f"March {year}",
           "until": "", "supervisor": "", "supervisor_email": "", "frequency": "once", "presenter": "Hollow", "format": "TRAINING_SERIES",
           "description": "Words"}
    page = sees(own.send(link + "/hours", old), "Your hours are saved", f"among peers, 0.33 hours · March 1, {year} – March 31, {year}")
    edit = page.follow("Change")
    sees(edit.submit("Save", amount="1"), "Total: 1 hour")
    entry = edit.fields("Save")["entry"][0]
    kept = sees(own.get(f"{link}/hours?entry={entry}").submit("Save", topic="Training"), "Training, 1 hour", "Hollow", "A series")
    assert "among peers, 1" not in kept.text
    second = {"form": "two", "topic": "Advising or reviewing applications", "amount": "2", "from": f"{year}-03-02", "until": f"{year}-03-03"}
    asked = sees(own.send(link + "/hours", second), status=422)
    answer = next(box.attributes["value"] for box in asked.all("input") if box.attributes["name"] == "other_hours")
    page = sees(own.send(link + "/hours", second | {"other_hours": answer}), "Your hours are saved", "Total: 3 hours")
    assert page.path.startswith(link.partition(str(office.system.port))[2] + "?"), page.path
    sees(own.send(link, {"remove": entry}), "The hours are removed", "Total: 2 hours")


def many_hours_in_this_month_are_asked_about(office):
    office.go_to(office.year, 11, 28)
    own, link = stranger(office), office.link(BEN)
    for month in f"October {office.year}", f"November {office.year}":
        form = own.get(link).follow("Add hours of training")
        sees(form.submit("Save these", title="Long", topic="Training", amount="150", **{"from": month}), "Is 150 hours right?", status=422)
        sheet = own.get(link + "/paste").submit("Continue", text=f"Date\tTitle\tHours\n{month}\tLong\t150")
        sees(sheet, "Is 150 hours right?", status=422)


def a_sheet_counts_once(office):
    year, own, link = office.year, stranger(office), office.link(CAM)
    rows = [("Date", "Title", "Hours", "Presenter"), (f"3/8-3/11/{year}", "Sleep", 30, "Hollow"), (f"4/20/{year}", "Equity at the door", 1, ""),
            ("3/8-3/11/2021", "Long ago", 2, ""), (f"May {year}", "Reflective supervision", 2, NORA), (f"6/1/{year}", "RSC", 1, f"Dr. {NORA.upper()}, LCSW"),
            (f"7/1/{year}", "Supervision", 1, ""), (f"5/15/{year}", "Supervision", 1, NORA), (f"8/1/{year}", "Too much", 25, ""), ("", "Total", 63, "")]

    def upload():
        return own.get(link).follow("Add from a spreadsheet").submit("Read the file", file=("hours.csv", as_csv(*rows)))

    page = sees(upload(), "Row 3: Please choose the topic", "It is from before", "Row 8: You already have hours with this supervisor",
                "Row 9: These are more hours than fit in that time. If it took several days",
                "Supervision that names no one", "looks like a total",
                "What we assumed", status=422)
    assert len(field(page, "supervisor")) == 2 and ADD not in page.text
    sees(own.send(page.path, page.fields("Check again") | {"save": "yes"}), status=422)
    assert not listed(own.get(link)), "nothing is saved while a question is open"
    page = sees(page.submit("Check again", topic3="Training on diversity, equity, and inclusion", skip8="yes", skip9="yes",
                            **{field(page, "supervisor")[1]: "Otto Other"}), "5 ready to add", "That is 35 hours")
    for _ in range(2):
        saved = sees(page.submit(ADD), "Total: 31 hours", "Total: 4 hours", f"May 1, {year} – May 31, {year}", "Otto Other")
    assert len(listed(saved)) == 5 and saved.text.count("who will check the provider") == 1, saved
    saved.follow("Change: Sleep").submit("Save", title="Naps", amount="29")
    again = sees(upload().submit("Check again", skip8="yes", skip9="yes"), "Nothing new to add")
    assert again.text.count("among your hours already") == 5
    sees(own.send(again.path, again.fields("Check again") | {"save": "yes"}), "Total: 30 hours", "Total: 4 hours")

    log = f"\tStart date\tEnd date\tHours\tSupervisor\n\t{year}-08-01\t{year}-09-30\t4\tnora quinn"
    page = sees(own.get(link + "/paste").submit("Continue", text=log), "rows without a title", status=422)
    page = sees(page.submit("Check again", untitled="Reflective supervision"), "1 ready", f"August 1, {year} – September 30, {year}")
    assert page.fields(ADD)[field(page, "supervisor_pick")[0]] == [picks(page)[NORA]]
    sees(page.submit(ADD), "Total: 8 hours")
    office.system.wait_quiet()
    assert office.person(CAM).text.count(f"Check {NORA}") == 1
    many = "Date\tTitle\tHours\tSupervisor\n" + "\n".join(f"{year}-02-{day:02}\tRSC\t1\tSam {'x' * day}" for day in range(1, 13))
    sees(own.get(link + "/paste").submit("Continue", text=many), "more than 10 supervisors", status=422)
    for size in MOST // 2, 2 * MOST:
        sees(own.get(link + "/paste").submit("Read the file", file=("large.xlsx", pdf(size=size))), "larger than 2 MB", status=422)
    sees(own.send(link[:-2] + "/paste", {"text": log}), "This link does not work", status=404)


def a_long_list_is_folded(office):
    text = "Date\tTitle\tHours\n" + "\n".join(f"{office.year}-0{1 + n % 9}-{1 + n // 9:02}\tSession {n}\t1" for n in range(120))
    page = stranger(office).get(office.link(DEE) + "/paste").submit("Continue", text=text).submit(ADD)
    sees(page, "Training: 120 hours · See all 120 entries", "15 of 15")
    assert '<details class="aside">' in page.html and len(listed(page)) == 120


def proof_after_a_failed_audit_is_news(office):
    waits, path = "the records have come, and the audit waits for you", f"/people/{office.id_of(DEE)}"
    house = types.SimpleNamespace(system=office.system, letters=lambda address, words: [
        letter.text for letter in office.relay.letters() if letter.to == address and words in letter.text])

    def today():
        office.system.wait_quiet()
        return office.get("/today")

    switch_on_own_pages(office.robin, ASSOCIATION)
    sees(office.get(path + "/start-audit").submit("Start the audit", reason="A complaint"))
    sees(office.get(path + "/audit").submit("Save", result="failed"))
    line = re.search(r'id="line-(\d+)">\s*<a[^>]*>[^<]*an open audit', today().html)[1]
    sees(office.get(f"/today/{line}/aside").submit("Set aside until something changes"), "Set aside (1)")
    dee = Applicant(house, email_of(DEE), ASSOCIATION).sign_in()
    sees(dee.get(dee.home + "/documents").submit("Save the document", what="DOCUMENT_CERTIFICATE", file=("proof.pdf", pdf("Proof"))))
    assert "Set aside (" not in sees(today(), waits).text
    sees(office.get(path), "An audit failed", "so it waits for a new result", "Records for the audit uploaded")
    sees(office.get(path + "/audit").submit("Save", result="failed"))
    assert waits not in sees(today(), "Set aside (1)").text


def a_pick_leads_to_the_same_record():
    with applications_house() as house:
        robin = switch_on_own_pages(house.workspace, MASS)
        switch_on_own_pages(house.workspace, VIRGINIA)
        day = house.office.day
        ada, pia = (Applicant(house, f"{name}@home.example").sign_in() for name in ("ada", "pia"))
        pia.start("Pia Example", "FS-IMH")
        pia.add("rsc", providerName="Pat Piasown")
        ada.start("Ada Example", "MHS-IMH")
        ada.add("rsc", providerEmail="sage@work.example")
        sees(ada.add("rsc", providerName="Gone Again", fromOn="2023-01-02", untilOn="2023-02-01").submit("Remove: Gone"), "is removed")
        for title, on in ("Marzipan later", "2025-03-03"), ("Marzipan earlier", "2024-03-03"):
            page = ada.add("training", title=title, completedOn=on)
        assert [words.split()[1] for words in listed(sees(page, "Total: 6 hours"))] == ["earlier", "later"]
        sees(paste(ada, "3/8-3/11/2021\tNaps\t2").submit("Check again", dates="month"), "March 11, 2021 · 2 hours")
        entry = page.follow("Change").fields("Save")["item"][0]

        house.system.wait_quiet()
        person = robin.get(ada.staff_url).named("a", "Ada Example").attributes["href"].split("/")[-1]
        listing = as_csv(("Name", "Email", "Endorsement", "Endorsed on", "Renewed through"), ("Ada Example", ada.email, "IFS", "2023-06-15", day(300)))
        path = f"{house.system.state}/list.csv"
        with open(path, "wb") as file:
            file.write(listing)
        house.system.doors.ctl("import", "endorsed", path, "--association", MASS, "--person", f"2={person}")
        house.system.wait_quiet()
        elsewhere = Applicant(house, ada.email, VIRGINIA).sign_in()
        elsewhere.start("Ada Example", "FS-IMH", region="VA")
        sees(elsewhere.add("rsc", providerName="Vera Virginian"), "is saved")
        sees(robin.get(ada.staff_url).follow("Confirm the provider").submit("Confirm the endorsement", category="MHM_C-IMH", untilOn="", reason="Seen"))

        link, own = ada.get(ada.home).named("a", "Renewal and hours").attributes["href"], stranger(house)
        form = own.get(link).follow("Add reflective supervision")
        assert list(picks(form)) == ["Sage Sample"], picks(form)
        assert "sage@" not in form.html and not re.search(r"\bP-[0-9a-f]{12}", form.html)
        session = {"amount": "2", "from": day(-3)}
        sees(form.submit("Save", supervisor_pick="0" * 12, **session), "no longer on your list", status=422)
        again = sees(form.submit("Save and add another", supervisor_pick=picks(form)["Sage Sample"], **session), "Your hours are saved")
        assert again.fields("Save")["supervisor_pick"] == [picks(form)["Sage Sample"]] and "With the coordinator" not in again.text
        house.system.wait_quiet()
        page = sees(own.get(link), "Sage Sample Reflective supervision, 2 hours")
        assert "Does not count" not in page.text and "With the coordinator" not in page.text, page
        assert "Check Sage" not in robin.get(f"/staff/{MASS}/people/{person}").text
        sees(again.submit("Save and add another", supervisor_pick="", supervisor="Sage Sample", amount="1", **{"from": day(-2)}), "With the coordinator")
        assert len([label for label in picks(own.get(form.path)) if label.startswith("Sage Sample (through")]) == 2

        renewal = house.system.running_pid("renewal.0")
        os.kill(renewal, signal.SIGSTOP)
        try:
            away = sees(again.submit("Save", **session), "cannot reach your renewal", status=503)
        finally:
            os.kill(renewal, signal.SIGCONT)
        assert away.fields("Save")["supervisor_pick"] == again.fields("Save")["supervisor_pick"]

        # The link opens nothing of the application, and changes nothing in it.
        ada.get(ada.url + "/documents").submit("Save the document", what="DOCUMENT_CERTIFICATE", file=("marzipan.pdf", pdf("Proof")))
        before = ada.get(ada.url + "/entries?of=training").text
        pages = [own.get(link + rest) for rest in ("", f"/hours?entry={entry}", f"/hours?of=training&item={entry}", f"/hours?saved={entry}",
                                                   "/hours?of=education", "/paste", "/entries?of=training", "/documents")]
        pages += [own.send(link, {"remove": entry}), own.send(link + "/hours", {"entry": entry, "topic": "Training", "amount": "9", "from": day(-1)}),
                  own.get(link + "/paste").submit("Continue", text="Other\t2024-03-03\t3")]
        for rest in "", "/entries?of=training", f"/entry?of=training&item={entry}", "/documents", "/paste":
            pages.append(own.get(ada.url + rest))
            assert pages[-1].path.endswith("/sign-in"), pages[-1]
        sees(own.send(ada.url + "/entries", {"of": "training", "remove": entry}), status=401)
        assert not any("marzipan" in page.html.lower() or ada.id in page.html for page in pages)
        assert ada.get(ada.url + "/entries?of=training").text == before


if __name__ == "__main__":
    with open_office() as season:
        season.endorse(*(season.row(name, "IMHS") for name in (MIA, BEN, CAM, DEE)))
        season.advance("1d")
        for scene in the_form_adds_one_after_another, the_released_form_is_still_taken, a_sheet_counts_once, a_long_list_is_folded:
            scene(season)
        proof_after_a_failed_audit_is_news(season)
        many_hours_in_this_month_are_asked_about(season)
    a_pick_leads_to_the_same_record()
