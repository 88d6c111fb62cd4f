#!/usr/bin/python3
"""What long downloads cost.  One that nobody waits for stops, while a form that nobody waits for still acts."""
import contextlib
import http.client
import os
import signal
import socket
import urllib.parse

from applications_house import MASS, applications_house
from everything import sheets_of
from renewal_office import sees
from system import PATIENCE, wait_until

import cast

BASE = f"/staff/{MASS}"


@contextlib.contextmanager
def frozen(system, program):
    pid = system.running_pid(program)
    os.kill(pid, signal.SIGSTOP)
    try:
        yield
    finally:
        os.kill(pid, signal.SIGCONT)


def begin(member, method, path, body=None):
    connection = http.client.HTTPConnection("127.0.0.1", member.workspace.port, timeout=PATIENCE)
    connection.request(method, path, body, {"Cookie": member.cookie(), "Content-Type": "application/x-www-form-urlencoded"})
    return connection


def hang_up(member, connection):
    """Closes only the sending side, so that the test can still read how the request ended."""
    connection.sock.shutdown(socket.SHUT_WR)
    for _ in range(3):  # each is a turn of the server, in which it hears more of the other connection
        assert member.get("/livez").status == 200


def check_an_abandoned_download_stops(house, robin):
    def threads():
        return len(os.listdir(f"/proc/{house.system.running_pid('staff.0')}/task"))

    idle = threads()
    with frozen(house.system, "renewal.0"):
        download = begin(robin, "GET", BASE + "/everything")
        wait_until("the download's thread", lambda: threads() > idle)
        hang_up(robin, download)
    assert download.getresponse().status == 503
    wait_until("the end of its thread", lambda: threads() == idle)
    assert "Downloaded everything" not in sees(robin.get(BASE + "/record")).text
    assert robin.get(BASE + "/everything").status == 200
    sees(robin.get(BASE + "/record"), "Downloaded everything")

    with frozen(house.system, "intake.0"):
        download = begin(robin, "GET", BASE + "/applications?format=csv")
        hang_up(robin, download)
    assert download.getresponse().status == 503


def detached(house, member, path):
    """Returns the page that stands in for a download while its owner does not answer."""
    with frozen(house.system, "renewal.0"):
        led = member.request("GET", path, follow=False)
        assert led.status == 303, led
        return member.get(led.headers["Location"])


def check_a_long_download_shows_progress(house, robin):
    def downloads():
        return sees(robin.get(BASE + "/record")).text.count("Downloaded everything")

    before, at_once = downloads(), sheets_of(robin.get(BASE + "/everything").body)
    waiting = sees(detached(house, robin, BASE + "/everything"), "step 1 of 4 (people): 0 of ")
    assert waiting.headers["Refresh"] == "1"
    over = wait_until("its end", lambda: "The wait is over" in (page := robin.get(waiting.path)).text and page)
    fetch = over.headers["Refresh"].removeprefix("0; url=")
    assert downloads() == before + 1, "nothing has left yet"

    colleague = house.workspace.add("coordinator", MASS, name="Casey Colleague")
    assert colleague.get(fetch).status == 410
    assert robin.get(fetch.replace("/everything", "/people")).status == 410
    assert sheets_of(robin.get(fetch).body) == at_once
    assert downloads() == before + 2
    again = robin.get(fetch)
    assert again.status == 410 and f'href="{BASE}/everything"' in again.body.decode()


def check_a_download_whose_page_was_left_ends(house, robin):
    path = detached(house, robin, BASE + "/everything").path
    house.system.doors.ctl("clock", "advance", "4m")
    gone = robin.get(path)
    assert gone.status == 410 and "is not here" in gone.text, gone


def check_a_long_download_tells_its_failure(house, robin):
    with frozen(house.system, "renewal.0"):
        assert robin.get(BASE + "/everything").status == 503


def check_an_abandoned_form_acts(house, robin, case):
    fields = robin.get("/staff/account").fields("Sign out") | {"note": "Written while leaving."}
    with frozen(house.system, "intake.0"):
        form = begin(robin, "POST", case.url, urllib.parse.urlencode(fields, doseq=True))
        hang_up(robin, form)
    assert form.getresponse().status == 303
    sees(robin.get(case.url), "Written while leaving.")


def questions_for(system, member, path):
    def asked():
        system.wait_quiet()
        return system.row("staff.0")["metrics"]["asked_total"]

    before = asked()
    assert member.get(path).status == 200
    return asked() - before


def check_an_application_takes_one_question(house, robin):
    """The workbook asks about its applicant, and the four people that it names, together with many others.  Only
    the first batch asks for the list of competencies too."""
    few, added = questions_for(house.system, robin, BASE + "/everything"), 10
    for number in range(added):
        house.draft(f"Morgan More{chr(ord('a') + number)}")
    more = questions_for(house.system, robin, BASE + "/everything") - few
    assert added <= more <= 2 * added, (few, more)


def check_an_application_that_fits_no_answer_comes_whole(house, robin):
    case, words = house.draft("Lola Long"), "long " * 380 + "end"
    house.office.tell(*(case.event("application.training.added", {
        "entryId": f"long-{number}", "topic": "TRAINING_IMH", "hoursHundredths": 100, "completedOn": cast.day(9), "description": words,
        "competencies": ["plain-talk"]}) for number in range(40)))
    for _ in range(30):
        sees(robin.post(case.url, note=words * 2))
    sheets = {name: [row for row in rows if row.get("Application") == case.id]
              for name, rows in sheets_of(robin.get(BASE + "/everything").body).items()}
    entries = [row for row in sheets["Entries"] if row["Description"] == words]
    assert len(entries) == 40 and all(row["Competencies"].startswith("plain-talk: ") for row in entries)
    assert [row["Note"] for row in sheets["Notes"]] == [words * 2] * 30
    assert sheets["Accounts"] and sheets["Applications"][0]["Still owed"] is not None


def main():
    with applications_house() as house:
        robin = house.workspace.add("coordinator", MASS)
        case = house.draft("Dana Draft")
        house.system.wait_quiet()
        check_an_abandoned_download_stops(house, robin)
        check_a_long_download_shows_progress(house, robin)
        check_a_download_whose_page_was_left_ends(house, robin)
        check_a_long_download_tells_its_failure(house, robin)
        check_an_abandoned_form_acts(house, robin, case)
        check_an_application_takes_one_question(house, robin)
        check_an_application_that_fits_no_answer_comes_whole(house, robin)


if __name__ == "__main__":
    main()
