#!/usr/bin/python3
"""Nothing is typed or sent twice: an application takes a renewal's supervision, and an earlier application's transcript."""
import datetime
import pathlib
import re

from applicant import Applicant
from applications_house import MASS, RULES, VIRGINIA, applications_house
from own_pages import switch_on_own_pages
from renewal_office import HEADINGS, as_csv, sees
from system import wait_until
from uploads import pdf

BASE, NO_COPY = f"/staff/{MASS}", "We keep no copy of it"


def endorse(house, robin, *people):
    due = f"{house.office.today().year}-12-31"
    rows = as_csv(HEADINGS, *([name, f"{name.split()[0].lower()}@home.example", category, "2019-05-20", due] for name, category in people))
    robin.get(BASE + "/import").submit("Start", file=("list.csv", rows)).submit("Import").follow("Release").submit("Release")
    house.pass_time()


def entries(person, of):
    person.house.system.wait_quiet()
    return person.get(f"{person.url}/entries?of={of}")


def supervision_of_renewals_is_offered(house, robin):
    day = house.office.day
    endorse(house, robin, ("Pat Example", "IFS"), ("Vic Invented", "IMHM-C"), ("Quin Sample", "IFS"))
    pat = Applicant(house, "pat@home.example").sign_in()
    hours = pat.get(pat.home).follow("Renewal and hours").path + "/hours?of=rsc"
    for first, last, fields in ((-270, -10, {"amount": "26", "supervisor": "Vic Invented", "supervisor_email": "vic@home.example", "frequency": "Fortnightly"}),
                                (-8, -5, {"amount": "3", "topic": "Reflective supervision among peers"})):
        sees(pat.get(hours).submit("Save these hours", **{"from": day(first), "until": day(last)}, **fields), "Your hours are saved")
    pat.start("Pat Example", "FS-ECMH")
    for of in "education", "work", "training":
        assert "entered elsewhere" not in entries(pat, of).text, of
    offers = sees(entries(pat, "rsc"), "entered elsewhere: 2", "Vic Invented", "26 hours", "among peers, 3 hours", " – October 5, ", "its own rules")
    sees(pat.get(offers.path + "&lang=es"), "sus propias reglas", "entre colegas"), pat.get(offers.path + "&lang=en")
    for _ in range(2):
        offers.submit("Add all")
    page = sees(entries(pat, "rsc"), "Total: 29 hours", "Fortnightly")
    assert "entered elsewhere" not in page.text and page.text.count("Remove :") == 2, page.text
    file = sees(robin.get(pat.staff_url), "With Vic Invented", "With a peer")
    assert file.text.count("Not counted") == 1 and "Peer supervision does not count" in file.text, "Vic's record vouches for his hours"

    pat.start("Pat Example", "MHS-IMH")
    sees(entries(pat, "rsc"), "entered elsewhere: 2")  # The renewal and the first application have the same two.
    quin = Applicant(house, "quin@home.example").sign_in()
    quin.start("Quin Sample", "MHS-IMH")
    sees(quin.post(quin.url + "/known", of="rsc", add=offers.fields("Add:")["add"]), "nothing new", "Nothing is entered")
    return quin


def hours_of_both_kinds_become_two_entries(house, robin, quin):
    """A portal names the supervisor by ID alone.  Another of Quin's supervisors is erased."""
    day = house.office.day
    ids = {name: robin.get(BASE + "/people").follow(name).path.split("/")[-1] for name in ("Quin Sample", "Vic Invented", "Pat Example")}
    for name, days, training in ("Vic Invented", -30, 200), ("Pat Example", -20, 0):
        house.office.tell(house.office.event("renewal.activity.added", f"person/{ids['Quin Sample']}", activityId=f"h{days}",
                                      topic="TRAINING_IMH", trainingHundredths=training, rscHundredths=500, fromOn=day(days), untilOn=day(days),
                                      providerId=ids[name]))
    sees(entries(quin, "rsc"), "entered elsewhere: 2", "Vic Invented", "Pat Example")
    house.system.doors.ctl("people", "erase", ids["Pat Example"], "--association", MASS, "--reason", "Asked", "--yes")
    house.pass_time()
    for of, total in ("training", "2 hours"), ("rsc", "5 hours"):
        sees(sees(entries(quin, of), "entered elsewhere: 1").submit("Add:"), f"Total: {total}")


def upload(robin, person, name, kind="DOCUMENT_TRANSCRIPT", **fields):
    """Returns where a reviewer of that application would download it."""
    page = sees(robin.post(person.staff_url + "/documents", file=(name, pdf(name)), kind=kind, **fields), name)
    return page.named("a", name).attributes["href"].replace("/applications/", "/reviews/")


def degrees_of(robin, person):
    return re.findall(r"/do/transcript\?item=(\w+)", robin.get(person.staff_url + "/enter").html)


def send_to_review(robin, person, reviewer):
    while missing := re.search(r'name="requirement"[^>]*value="([\w-]+)"|<option value="([\w-]+)"', robin.get(person.staff_url + "/do/waive").html):
        sees(robin.post(person.staff_url + "/do/waive", requirement=missing[1] or missing[2], reason="Invented"))
    sees(person.post(person.url + "/check"), "is submitted")
    sees(robin.get(person.staff_url + "/reviewers").submit("Assign", reviewer=[reviewer.person]))
    person.house.system.wait_quiet()
    return person.staff_url.replace("/applications/", "/reviews/")


def reviewers_open_the_reused_transcript_only(house, robin):
    """Tia copies one of two degrees that differ only in their schools, and then copies the copy."""
    tia, uma = (Applicant(house, f"{name}@home.example").sign_in() for name in ("tia", "uma"))
    tia.start("Tia Twice", "FS-IMH")
    for title in "Left behind", "Taken along":
        tia.add("education", title=title, school=f"{title} College")
    left, taken = degrees_of(robin, tia)
    closed = [upload(robin, tia, "other-degree.pdf", entry=left, official="yes"), upload(robin, tia, "rating.pdf", "DOCUMENT_OTHER", entry=taken),
              upload(robin, tia, "loose.pdf")]
    transcript, first, today = upload(robin, tia, "reused.pdf", entry=taken, official="yes"), tia.staff_url, house.office.today()
    confirmed = f"confirmed for an earlier application, by Robin Example on {today:%B} {today.day}, {today.year}."
    house.pass_time("2d"), robin.sign_in(), tia.sign_in()
    for category in "FA-IMH", "FS-ECMH":
        tia.post(tia.url + "/withdraw")
        tia.start("Tia Twice", category)
        sees(tia.post(tia.url + "/known", of="education", add=taken), "are saved")
    house.pass_time()
    later = robin.post(first + "/documents", file=("later.pdf", pdf("later.pdf")), kind="DOCUMENT_TRANSCRIPT", entry=taken)
    closed.append(later.named("a", "later.pdf").attributes["href"].replace("/applications/", "/reviews/"))
    assert sees(robin.get(tia.staff_url), confirmed).follow("reused.pdf").body == pdf("reused.pdf")

    ada = house.workspace.add("advisor", MASS, name="Ada Advisor")
    robin.get(tia.staff_url + "/do/advisor").submit("Assign the advisor", advisor=ada.account)
    house.system.wait_quiet()
    assert ada.get(tia.staff_url.replace("/applications/", "/advising/")).follow("reused.pdf").body == pdf("reused.pdf")
    assert ada.get(closed[0].replace("/reviews/", "/advising/")).status == 404

    rex, sam = (house.workspace.add("reviewer", MASS, name=name) for name in ("Rex Readwell", "Sam Looksharp"))
    abroad = house.workspace.add("reviewer", VIRGINIA, name="Val Faraway", person=rex.person + "-va")
    uma.start("Uma Other", "FS-IMH")
    sees(sam.get(send_to_review(robin, uma, sam)), "Uma Other")
    assert rex.get(transcript).status == 404, "he is not assigned yet"
    review = send_to_review(robin, tia, rex)
    page = sees(rex.get(review), confirmed)
    assert page.follow("reused.pdf").body == pdf("reused.pdf") and page.text.count(".pdf") == 1, page.text
    assert NO_COPY not in page.text and "No documents yet" not in page.text
    sees(robin.get(first + "/documents"), "3 downloads")
    for url in *closed, first.replace("/applications/", "/reviews/"):
        assert rex.get(url).status == 404, url
    assert sam.get(transcript).status == 404, "he reviews another application"
    assert abroad.get(transcript).status in (403, 404) and abroad.get(transcript.replace(MASS, VIRGINIA)).status == 404

    removal = transcript.replace("/reviews/", "/applications/")
    robin.post(removal + "/remove")
    assert "reused.pdf" not in sees(rex.get(review), confirmed, NO_COPY).text and rex.get(transcript).status == 404
    robin.post(removal + "/restore")
    assert rex.get(transcript).status == 200
    sees(robin.post(tia.staff_url + f"/do/unofficial?item={taken}", reason="A slip"))
    assert "earlier application, by" not in sees(rex.get(review)).text and rex.get(transcript).status == 404, "it no longer counts as this degree's"


def another_association_gets_no_transcript(house, robin):
    vera = switch_on_own_pages(house.workspace, VIRGINIA)
    here, there = Applicant(house, "wes@home.example").sign_in(), Applicant(house, "wes@home.example", VIRGINIA).sign_in()
    here.start("Wes Both", "FS-IMH"), here.add("education")
    degree, = degrees_of(robin, here)
    transcript = upload(robin, here, "massachusetts.pdf", entry=degree, official="yes")
    there.start("Wes Both", "FS-IMH", region="VA")
    there.post(there.url + "/known", of="education", add=degree)
    page = sees(vera.get(there.staff_url), "Wes Both")
    assert "massachusetts.pdf" not in page.text and "Official transcript" not in page.text and "earlier application, by" not in page.text
    assert vera.get(transcript.replace(f"{MASS}/reviews", f"{VIRGINIA}/applications")).status == 404
    return here


def the_confirmation_outlasts_the_application(house, robin, wes):
    first, today = wes.staff_url, house.office.today()
    wes.post(wes.url + "/withdraw")
    wes.start("Wes Both", "FA-IMH")
    entries(wes, "education").submit("Add:")
    sees(robin.get(wes.staff_url), "massachusetts.pdf")
    rules = pathlib.Path(house.rules, f"{MASS}.conf")
    rules.write_text(rules.read_text().replace("{\n", "{\n  keep_ratings_months = 6 # assumed\n  keep_files_months = 6 # assumed\n", 1))
    house.system.doors.ctl("policy", "reload")
    for span in "200d", "40d", "1d":
        house.pass_time(span)
    robin.sign_in()
    wait_until("the deletion", lambda: "Bachelor of Invented" not in robin.get(first).text)
    page = sees(robin.get(wes.staff_url), "Official transcript on file", f"by Robin Example on {today:%B} {today.day}, {today.year}.", NO_COPY)
    assert "massachusetts.pdf" not in page.text


def main():
    with applications_house(editions=RULES | {MASS: ["review_windows = rolling", "draft_expiry_days = 365"]}) as house:
        house.office.advance_to(datetime.date(house.office.today().year + 1, 10, 10))
        robin = switch_on_own_pages(house.workspace, MASS)
        hours_of_both_kinds_become_two_entries(house, robin, supervision_of_renewals_is_offered(house, robin))
        reviewers_open_the_reused_transcript_only(house, robin)
        the_confirmation_outlasts_the_application(house, robin, another_association_gets_no_transcript(house, robin))


if __name__ == "__main__":
    main()
