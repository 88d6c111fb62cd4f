#!/usr/bin/python3
"""Operations in the workspace: the walk through a bad morning and the other acts in a browser, then guards, blindness,
and the terminal by plain HTTP."""
import contextlib
import http.client
import os
import subprocess
import sys
import tempfile

from bad_morning import ASSOCIATION, PORTAL, break_things, damage, installation, person, register
from journey import visitors
from portals import HttpPortal, cloud_event, registration, training
from system import ROOT, wait_until
from workspace import Workspace


@contextlib.contextmanager
def webhook_receiver():
    """Yields its address, and a function that sets what /switch answers."""
    script = os.path.join(ROOT, "tests", "kit", "webhook_server.py")
    with tempfile.TemporaryDirectory() as folder, \
            subprocess.Popen([sys.executable, script, folder], stdout=subprocess.PIPE) as server:
        def answer(status):
            with open(os.path.join(folder, "status"), "w", encoding="ascii") as file:
                file.write(str(status))
        try:
            yield f"http://127.0.0.1:{int(server.stdout.readline())}", answer
        finally:
            server.kill()


def shows(page, *phrases):
    for phrase in phrases:
        assert phrase in page.text, f"{phrase!r} is not on {page.path}: {page.text}"
    return page


def comes_to_show(member, path, phrase):
    return wait_until(f"{phrase!r} on {path}", lambda: phrase in (page := member.get(path)).text and page)


# ---- in the browser ----

def check_health_is_short(visitor):
    """Five things are wrong.  Each has its remedy, and the tables and their acts are a link away."""
    for width, most in ((1280, 1100), (390, 1900)):
        visitor.browser.size(width)
        height = visitor.driver.execute_script("return document.documentElement.scrollHeight")
        assert height <= most, f"Health is {height} pixels high at a width of {width}"
    visitor.browser.size(visitor.variant.width)
    assert not visitor.driver.find_elements("css selector", "main table, main form")
    for question, remedy, path in (("Can every message be applied?", "A trial shows", "/dead"),
                                   ("Does email leave?", "send them again", "/mail"),
                                   ("Do all programs run?", "See its log", "/history")):
        item = visitor.part("li", question)
        assert remedy in item.text and item.find_element("tag name", "a").get_attribute("href").endswith(path), item.text
    assert "is in use" not in visitor.text()
    visitor.toggle("What is fine")
    visitor.sees("is in use")


def mend_the_morning(visitor, operator):
    comes_to_show(operator, "/staff/ops", "13 messages could not be applied")
    visitor.open(operator.link())
    visitor.press("Sign in")
    visitor.sees("13 messages could not be applied", "3 emails could not be delivered")
    visitor.picture("ops-health")
    check_health_is_short(visitor)
    visitor.press("Portals")
    assert "minute" in visitor.part("tr", PORTAL).text, "events that were parked were heard too"
    visitor.press("Queues")
    visitor.press("Stop refreshing")
    visitor.press("3 given up in Email")
    visitor.sees("Email: Given up", "Every try failed")
    visitor.picture("ops-queue-list")
    visitor.press("File 2026-200")
    visitor.sees("Retry this email")
    visitor.picture("ops-timeline")
    visitor.press("Health")
    visitor.clicks = 1  # to sign in
    visitor.press("See the emails")
    visitor.sees("Given up after nine tries", "3 to raters")
    visitor.press("Send again")
    comes_to_show(operator, visitor.driver.current_url, "The mail server accepted 3 of 3.")
    visitor.picture("ops-mail")
    visitor.press("Dead letters")
    visitor.sees("A stored record is damaged")
    visitor.press("Try all 13, change nothing")
    visitor.sees("13 of 13 would go through")
    visitor.picture("ops-trial")
    visitor.fill("Reason", "The disk failed last night")
    visitor.press("Repair and retry the 13")
    visitor.sees("13 of 13 went through. 4 that waited behind them followed.", "No dead letters.")
    comes_to_show(operator, "/staff/ops", "no email needs you")
    visitor.press("Health")
    visitor.toggle("What is fine")
    visitor.sees("There are no dead letters", "no email needs you")
    assert visitor.clicks <= 10, visitor.clicks
    print(f"mended in {visitor.clicks} clicks")
    visitor.press("See what happened")
    visitor.press("Stop refreshing")
    visitor.sees("intake.0 crashed", "Some messages could not be applied")
    visitor.picture("ops-history")


def discard_and_bring_back(visitor, system, operator):
    visitor.open(operator.link())
    visitor.press("Sign in")
    visitor.press("Dead letters")
    visitor.toggle("Show the 12 letters")
    visitor.picture("ops-dead")
    visitor.press("Discard", visitor.part("tr", "-111"))
    visitor.picture("ops-discard")
    visitor.fill("Reason", "Sent by mistake")
    visitor.press("Discard it")
    # The record is still damaged, so the next list to read it gives it a new letter.  The workspace may do that at any time.
    system.doors.run("applications", "list")
    wait_until("a new letter", lambda: len(system.doors.ctl("dead", "list")) == 12)
    assert len(system.doors.ctl("dead", "list", "--discarded")) == 1
    visitor.press("Bring it back")
    visitor.sees("13 messages could not be applied, from 1 cause")


def pause_and_go_on(visitor, system, coordinator):
    portal, event = HttpPortal(system, PORTAL), training("paused", "2026-100", "T-9")
    visitor.press("Queues")
    visitor.press("Stop refreshing")
    visitor.press("Pause everything")
    visitor.picture("ops-pause")
    visitor.fill("Reason", "Moving the disk")
    visitor.press("Pause")
    visitor.picture("ops-queues")
    assert portal.post(event).status == 503
    shows(coordinator.sign_in(), "Operations has paused all automatic work.")
    visitor.press("Resume everything")
    assert "has paused" not in visitor.text() and portal.post(event).status == 202


def lose_updates(system, answer, key):
    answer(410)
    system.doors.publish(PORTAL, [training(key, "2026-100", "T-1", hours=999)])  # refused, which is an update
    wait_until("the webhook to be given up", lambda: system.doors.ctl("portals", "show", PORTAL)["webhook_off"])
    answer(204)


def mend_a_webhook(visitor, system, receiver):
    address, answer = receiver
    visitor.press("Portals")
    visitor.press(PORTAL)
    visitor.press("Add a webhook")
    visitor.picture("ops-webhook")
    visitor.fill("Address", address + "/switch")
    visitor.fill("Reason", "Their team asked for it")
    visitor.press("Set the webhook's address")
    lose_updates(system, answer, "lost-2026")
    visitor.reload()
    visitor.sees("Given up: the address is gone")
    visitor.picture("ops-portal")
    visitor.press("Send the waiting outcomes again")
    visitor.sees("outcomes arrived")
    wait_until("all updates", lambda: not system.doors.ctl("portals", "show", PORTAL)["undelivered_from"])
    visitor.press(PORTAL)
    visitor.press("End the webhook")
    visitor.fill("Reason", "They ask for their updates now")
    visitor.press("End the webhook")
    visitor.sees("None; it asks for its outcomes")


def look_as_coordinator(visitor, coordinator):
    visitor.open(coordinator.link())
    visitor.press("Sign in")
    visitor.press("3 emails did not arrive")
    visitor.sees("To a rater", "Given up after nine tries")
    visitor.picture("ops-undelivered")
    # The report reloads itself until the test has ended, so axe-core looks at it only afterward.
    visitor.browser.follow(visitor.find("a, button", "Send me a test email", None), visitor.activate)
    report = visitor.driver.current_url
    comes_to_show(coordinator, report, "The mail server accepted the email")
    visitor.open(report)
    visitor.sees("spam folder", "the connection is not encrypted")
    visitor.picture("ops-test-email")


# ---- by plain HTTP ----

def check_guards(system, operator, auditor, coordinator):
    """While things are broken."""
    letters = system.doors.ctl("dead", "list")
    for path in ("", "/dead", "/dead/trial?cause=damaged", "/mail", "/portals", f"/portals/{PORTAL}", "/queues",
                 "/queues/email/list/retry"):
        page = auditor.get("/staff/ops" + path)
        assert page.status == 200 and 'method="post"' not in page.html.split("<main")[1].split("</main")[0], page
        assert "Invented" not in operator.get(page.path).html and coordinator.get(page.path).status == 404
    assert auditor.post("/staff/ops/queues/all/pause", reason="Curious").status == 404
    for path in ("/portals/nobody", f"/portals/{PORTAL}/paint", "/queues/gateway/pause", "/queues/all/paint"):
        assert operator.get("/staff/ops" + path).status == 404, path
    shows(operator.get("/staff/ops/dead?find=105"), "1 message could not")
    shows(operator.get("/staff/ops/dead?find=%3Cb%3E"), "No dead letter matches", "<b>")
    trial = operator.get("/staff/ops/dead/trial?cause=damaged")
    assert shows(trial.submit("Repair and retry", reason=""), "12 of 12 would").status >= 400
    shows(trial.submit("Repair and retry", reason="Nonsense", passing=["", "audit.00", "intake.z"]), "already been handled")
    shows(operator.post("/staff/ops/dead/intake.00000000000000000000000000/restore"), "already brought back")
    for url in ("portal.example", "https://two words"):
        page = operator.post(f"/staff/ops/portals/{PORTAL}/correct", url=url, reason="A slip")
        assert page.status >= 400 and url in page.html, page
    assert system.doors.ctl("dead", "list") == letters
    return trial, operator.get("/staff/ops/mail")


def check_old_tabs(trial, mail):
    shows(trial.submit("Repair and retry", reason="Once more"), "already been handled")
    shows(mail.submit("Send again"), "Nothing was left to send")


def check_repaired(system, relay):
    portal = HttpPortal(system, PORTAL)
    assert portal.get("/v1/events/second?subject=application/2026-111").json["result"] == "applied"
    repaired = portal.get("/v1/applications/2026-100").body.decode()
    assert all(f'"T-{number}"' in repaired for number in (1, 2, 3)), repaired
    subjects = [mail["Subject"] for mail in relay.messages() if "P-2026-100@" in mail["To"]]
    assert subjects and len(set(subjects)) == len(subjects), subjects
    assert "audit-alarm" not in system.conditions()


def check_blindness_and_terminal(system, operator):
    """An exam reader's record is damaged along with two others."""
    ctl = system.doors.ctl
    system.doors.publish(PORTAL, [*person("X-reader"), *person("X-1"), *person("X-2")])
    system.wait_quiet()
    damage(system, "person:X-[12]")
    wait_until("the list of people", lambda: system.doors.run("people", "find", "Nobody", "--association", ASSOCIATION) == 0)
    # The lists have been read, so it is the enrollment that meets this damage.
    system.redis("HSET", system.redis("KEYS", "{intake:*}:a:person:X-reader"), "head", "damaged")
    system.doors.publish(PORTAL, [
        cloud_event("enrolled", "exam.reader.enrolled", "person/X-reader", languages=["en"], capacity=9, windowDays=30,
                    qualifications=[{"category": "MHM_P", "untilOn": "2199-12-31"}], active=True)])
    portal = HttpPortal(system, PORTAL)
    renamed = cloud_event("renamed", "person.name.changed", "person/X-1", displayName="Blair Invented")
    assert portal.post(renamed).status == 503, "it cannot be sealed, so its portal must keep it"
    assert portal.get("/v1/people/X-2").status != 200
    wait_until("the damage to show", lambda: len(ctl("dead", "list")) == 3)
    secret, = ctl("dead", "list", "--record", "X-reader")
    page = comes_to_show(operator, "/staff/ops/dead", "A few in the week of")
    shows(page, "2 messages could not")
    assert "X-reader" not in page.html and secret["id"] not in page.html
    shows(operator.get("/staff/ops/dead?find=X-reader"), "No dead letter matches")
    operator.post(f"/staff/ops/dead/intake.{secret['id']}/discard", reason="From the terminal's list")
    shows(shows(page.follow("Try them"), "All would go through").submit("Retry them", reason="Repair"), "All went through")
    assert not ctl("dead", "list", "--discarded")

    assert ctl("dead", "try", "--all")["done"] == 2 and system.doors.run("dead", "retry", "--all") == 1
    first = ctl("dead", "list")[0]["id"]
    ctl("dead", "discard", first, "--reason", "A slip")
    # Whoever reads the list of people next finds the damage again.  The program's own look could come at any moment here.
    system.doors.run("people", "find", "Nobody", "--association", ASSOCIATION)
    wait_until("the damage to show again", lambda: len(ctl("dead", "list")) == 2)
    ctl("dead", "restore", first)
    assert ctl("--by", "Kim Sample", "dead", "repair", "--all", "--reason", "Bad block")["done"] == 3 and not ctl("dead", "list")
    assert portal.post(renamed).json["result"] == "applied"
    assert system.doors.run("queues", "pause", "--all") == system.doors.run("queues", "resume", "gateway") == 78
    ctl("queues", "drain", "--all", "--reason", "Before the move")
    shows(operator.get("/staff/ops/queues"), "Resume everything")
    ctl("queues", "resume", "--all")
    shows(operator.get("/staff/ops/record"), "Kim Sample", "Bad block", "(3 of 3)", "Before the move",
          "13 of 13 went through", "The disk failed last night", "accepted")


def check_portal_acts(system, operator, receiver):
    address, answer = receiver
    system.doors.ctl("portals", "set", PORTAL, "--webhook", address + "/switch")
    lose_updates(system, answer, "lost-again")
    pushed = system.doors.ctl("portals", "push", "--all")
    assert pushed["arrived"] == pushed["sentAgain"] > 0, pushed
    page = operator.get(f"/staff/ops/portals/{PORTAL}").follow("End its access")
    shows(page.submit("End the portal's access", reason="The contract ended"), "Its access has ended")
    wait_until("the door to close", lambda: HttpPortal(system, PORTAL).post(registration("late", "L-1")).status in (401, 403))


def check_relay_down(system, relay, operator, coordinator):
    relay.refuse_all("550 5.7.1 Relaying denied")
    register(system, ["D-1"])
    comes_to_show(coordinator, f"/staff/{ASSOCIATION}/today", "Our mail server is not working")
    shows(coordinator.get(f"/staff/{ASSOCIATION}/undelivered").submit("Send them again"), "accepted 0 of")
    relay.mend()
    tried = shows(operator.get("/staff/ops/mail"), "No email is going out: the mail server refuses us").submit("Try one now")
    shows(comes_to_show(operator, tried.path, "No email is stuck"), "accepted 1 of 1")


def check_old_address(system, workspace):
    def ask(path, **headers):
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", system.port)) as connection:
            connection.request("GET", path, headers=headers)
            return connection.getresponse()
    assert ask("/ops", Accept="text/html").getheader("Location") == workspace.url + "/staff/ops"
    assert ask("/ops").status == ask("/ops?plain=yes", Accept="text/html").status == 200


def check_store_away(system, operator):
    subprocess.run(["s6-svc", "-wD", "-d", os.path.join(system.state, "run", "service", "redis")], check=True)
    page = comes_to_show(operator, "/staff/ops", "Redis is not answering")
    assert page.text.count("cannot be checked") == 1 and "is fine" not in page.text, page.text
    assert "Could we restore everything?" in page.text and "No backup is known" not in page.text, page.text


def one_morning(visitor, system, relay, receiver):
    still_broken = break_things(system, relay)
    workspace = Workspace(system)
    operator, auditor = workspace.add("operations", name="Sam Placeholder"), workspace.add("auditor")
    coordinator = workspace.add("coordinator", ASSOCIATION)
    wait_until("old lines to leave Redis", lambda: system.journal_lines("intake") < 60)
    old_tabs = check_guards(system, operator, auditor, coordinator)
    look_as_coordinator(visitor, coordinator)
    discard_and_bring_back(visitor, system, operator)
    mend_the_morning(visitor, operator)
    check_old_tabs(*old_tabs)
    assert not still_broken(), still_broken()
    check_repaired(system, relay)
    pause_and_go_on(visitor, system, coordinator)
    mend_a_webhook(visitor, system, receiver)
    check_blindness_and_terminal(system, operator)
    check_relay_down(system, relay, operator, coordinator)
    check_portal_acts(system, operator, receiver)
    check_old_address(system, workspace)
    check_store_away(system, operator)


def main():
    for visitor in visitors("an operator mends a bad morning"):
        with installation() as (system, relay), webhook_receiver() as receiver:
            one_morning(visitor, system, relay, receiver)


if __name__ == "__main__":
    main()
