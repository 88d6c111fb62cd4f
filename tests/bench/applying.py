#!/usr/bin/python3
"""deploy/bench applying: how long pages take among full portfolios.

The benchmark has 1,000 open applications of 100 entries each. Ten applicants and four staff members each open about two
pages a second. Then the applicants each upload 8 MiB at once."""
import argparse
import concurrent.futures
import html
import http.client
import json
import re
import threading
import time
import types
import urllib.parse

import staff  # It also puts the kit on the path.
from applicant import ENTRIES, Applicant
from arguments import positive
from own_pages import switch_on_own_pages
from story import application, letters_to, play
from uploads import MOST, pdf
from workspace import Workspace, as_multipart

import cast

ASSOCIATION, REGION, PORTAL = staff.ASSOCIATIONS[0], "AA", "bench"
APPLICANTS, IN_REVIEW, ADVISED, ENTRIES_EACH = 10, 10, 10, 100
STAFF_NAME = "Avery Example"  # Staff's pages look for namesakes, and one person in 23 has this first name.
WORDS = {"presenter": "Example Training Institute", "description": "What it was about, and what I tried afterward. " * 6,
         "competencies": ["growing-up", "watching-first", "plain-talk"]}
FIND = "ages=IMH&education=EDUCATION_MASTER&since=5&work=6&families=30&training=40&diversity=3&supervision=30&months=18"


def add_portals_files(system, count, advisor):
    """Returns those in review, and those that the advisor reads."""
    files = [application(number, PORTAL, association=ASSOCIATION, region=f"US-{REGION}") for number in range(count)]
    for file in files:
        file.name = staff.name_of(file.number)
        for place, rater in enumerate(file.raters):
            rater.name = staff.name_of(count + 3 * file.number + place)
        entries = sum(event["type"].endswith(".added.v1") for event in file.evidence())
        file.more_trainings = [{"entryId": f"more-{number}", "topic": "TRAINING_IMH", "hoursHundredths": 150, "title": f"Training {number}",
                                "completedOn": cast.day(200 + 20 * number), **WORDS} for number in range(ENTRIES_EACH - entries)]
    rated, advised = files[:IN_REVIEW], files[IN_REVIEW:IN_REVIEW + ADVISED]
    system.add_portal(PORTAL, ASSOCIATION)
    play.publish_opening(system.doors, rated)
    play.answer_mails(system.doors, rated, set())
    system.wait_quiet()
    system.doors.publish(PORTAL, [event for file in rated for event in file.submission() + file.review()[:-2]])
    for first in range(IN_REVIEW, count, 50):
        play.publish_opening(system.doors, files[first:first + 50])
        system.wait_quiet(600)
    system.doors.publish(PORTAL, [file.event("application.advisor.assigned", {"advisorId": advisor.account}) for file in advised])
    return rated, advised


def hidden_fields(page):
    """Those of the last form.  Parsing the whole page would hold up the threads that are being timed."""
    form = page[page.rindex("<form", 0, page.index("</main>")):]
    return {name: html.unescape(value) for name, value in re.findall(r'type="hidden" name="(.*?)" value="(.*?)"', form)}


def add_applicant(system, number):
    house = types.SimpleNamespace(system=system, letters=lambda address, words: [
        letter.text for letter in letters_to(system, address) if words in letter.text])
    one = Applicant(house, f"own{number}@home.example", ASSOCIATION).sign_in()
    one.start(staff.name_of(-1 - number), "FS-IMH", REGION)
    for kind in "education", "work", "rsc":
        assert one.add(kind).status == 200
    for place in range(3):
        assert one.name_rater(staff.name_of(-100 - 3 * number - place), f"own{number}.{place}@office.example").status == 200
    for place in range(ENTRIES_EACH - 3):
        fields = hidden_fields(one.get(one.url + "/entry?of=training").html) | ENTRIES["training"] | WORDS | {"title": f"Training {place}"}
        saved = one.request("POST", one.url + "/entry", urllib.parse.urlencode(fields, doseq=True),
                            {"Content-Type": "application/x-www-form-urlencoded"}, follow=False)
        assert saved.status == 303, saved
    return one


def applicant_job(one):
    edit = one.get(one.url + "/entries?of=training").follow("Change").path

    def change_an_entry(fetch, chance):
        if chance.randrange(4) == 0:
            fields = hidden_fields(fetch("the form of an entry", edit)) | ENTRIES["training"] | WORDS | {"title": f"Try {chance.random()}"}
            fetch("saving an entry", one.url + "/entry", urllib.parse.urlencode(fields, doseq=True))
    parts = ("", "/entries?of=training", "/entry?of=work", "/competencies", "/raters", "/documents", "/check")
    return one, [one.home, f"/association/{ASSOCIATION}/find?{FIND}", *(one.url + part for part in parts)], change_an_entry


def staff_jobs(workspace, advisor, rated, advised, applicants):
    """The lists come up as often as the files."""
    def job(member, lists, files):
        return member, [f"/staff/{ASSOCIATION}{path}" for path in lists * len(files) + files], None
    files = [f"/applications/{file.id}" for file in rated[:5] + applicants[:5]]
    return [*(job(workspace.add("coordinator", ASSOCIATION, STAFF_NAME), ["/today", "/applications"], files) for _ in range(2)),
            job(workspace.add("reviewer", ASSOCIATION, STAFF_NAME, person=rated[0].reviewers()[0]), ["/reviews"], [f"/reviews/{file.id}" for file in rated]),
            job(advisor, ["/advising"], [f"/advising/{file.id}" for file in advised])]


def measure_uploads(system, applicants):
    """No upload ends until all have been sent but for their last byte."""
    barrier = threading.Barrier(len(applicants), timeout=120)

    def upload(one):
        fields = one.get(one.url + "/documents").fields("Save the document")
        body, kind = as_multipart(fields | {"what": "DOCUMENT_OTHER", "file": ("large.pdf", pdf(one.email, MOST))})

        def pieces():
            yield body[:-1]
            barrier.wait()
            yield body[-1:]
        connection = http.client.HTTPConnection("127.0.0.1", system.port)
        connection.request("POST", one.url + "/documents", pieces(), {"Cookie": one.cookie(), "Content-Type": kind, "Content-Length": len(body)})
        assert connection.getresponse().status == 303 and "large.pdf" in one.get(one.url + "/documents").text

    before = staff.peak_mib(system, "gateway.0", "VmRSS")
    with concurrent.futures.ThreadPoolExecutor(len(applicants)) as pool:
        list(pool.map(upload, applicants))
    return staff.peak_mib(system, "gateway.0") - before


def measure(system, count, seconds):
    workspace = Workspace(system)
    switch_on_own_pages(workspace, ASSOCIATION)
    advisor = workspace.add("advisor", ASSOCIATION, STAFF_NAME)
    with concurrent.futures.ThreadPoolExecutor(3) as pool:
        applicants = list(pool.map(lambda number: add_applicant(system, number), range(APPLICANTS)))
    rated, advised = add_portals_files(system, count - APPLICANTS, advisor)
    system.wait_quiet(600)
    jobs = [*map(applicant_job, applicants), *staff_jobs(workspace, advisor, rated, advised, applicants)]
    times, _ = staff.measure(jobs, lambda: time.sleep(seconds))
    del times["livez"]
    pages = [each for kind in times.values() for each in kind]
    return {"bench": "applying", "applications": count, "pages": len(pages), "fewest": min(map(len, times.values())),
            "page_p50_ms": staff.percentile(pages, 0.5), "page_p99_ms": staff.percentile(pages, 0.99),
            "p99_ms": {kind.partition("&")[0]: staff.percentile(times[kind], 0.99) for kind in sorted(times)},
            "uploads_add_mib": measure_uploads(system, applicants), "intake_rss_mib": staff.peak_mib(system, "intake.0")}


def main():
    parser = argparse.ArgumentParser(prog="deploy/bench applying", description=__doc__)
    parser.add_argument("applications", nargs="?", type=positive, default=1000)
    parser.add_argument("--seconds", type=positive, default=120)
    options = parser.parse_args()
    if options.applications < APPLICANTS + IN_REVIEW + ADVISED:
        parser.error(f"it needs at least {APPLICANTS + IN_REVIEW + ADVISED} applications")
    with staff.installation() as system:
        print(json.dumps(measure(system, options.applications, options.seconds)))


if __name__ == "__main__":
    main()
