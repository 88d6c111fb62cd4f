#!/usr/bin/python3
"""Operations follows one file through a relay outage, a failing webhook, and a pause: services/staff/SPEC.md."""
import contextlib
import re
import subprocess
import types

import bad_morning
from bad_morning import ASSOCIATION, PORTAL, person
from exam_feedback_test import Seat
from exam_installation import PORTAL as EXAM_PORTAL, ExamInstallation
from owners import Owners, word_of
from portals import cloud_event, day, registration, training
from remedy import remedy
from system import System, wait_until
from webhooks_test import Receiver, run
from workspace import Workspace

FILE = "2026-104"
MOMENT = r"\w+ \d+, \d{4},? (at )?\d+:\d\d:\d\d [ap]\.m\. UTC"
NOTHING = "We found no file or event"


def find(member, words=FILE):
    return member.get("/staff/ops/find").submit("Show the timeline", find=words)


def rows(page):
    return [" ".join(re.sub("<.*?>", " ", row).split()) for row in re.findall("<tr>(.*?)</tr>", page.html, re.DOTALL)[1:]]


def comes_to_show(member, pattern):
    wait_until(pattern, lambda: any(re.search(pattern, row) for row in rows(find(member))))
    return find(member)


def name_rater(system, rater):
    system.doors.publish(PORTAL, [*person(rater), cloud_event(
        f"named-{rater}", "application.rater.named", f"application/{FILE}", raterId=rater, role="RATER_SUPERVISOR")])


def check_outage(system, relay, receiver, sam):
    name_rater(system, "R-1")
    comes_to_show(sam, f"request to rater 1 .* Sent {MOMENT}")
    relay.refuse_all("535 5.7.8 Wrong password")
    receiver.answer_with(503)
    name_rater(system, "R-2")
    submission = cloud_event("submitted", "application.submitted", f"application/{FILE}", submittedOn=day(0))
    system.doors.publish(PORTAL, [submission])
    comes_to_show(sam, f"Not delivered yet The webhook is failing. Last result: 503. Next try: {MOMENT}")
    page = comes_to_show(sam, "request to rater 2 .* Not sent yet We could not sign in at the mail server")
    assert not re.search("Avery|mail.example|R-2", page.html), page
    assert "We could not sign in at the mail server" in run(system, "show", FILE)[1]
    email, = system.doors.ctl("show", FILE)["unsent"]
    assert system.doors.ctl("show", email["id"])["unsent"][0]["cause"] == email["cause"]
    auditor = find(Workspace(system).add("auditor"))
    assert "request to rater 2" in auditor.text and "Retry" not in auditor.text, auditor

    assert sam.get(f"/staff/ops/portals/{PORTAL}").submit("Send the waiting outcomes again").status == 422
    receiver.answer_with(410)  # The webhook stops, so only a retry can deliver anything.
    page.submit("Retry from the oldest outcome")
    page = comes_to_show(sam, "Endorse gave up on the webhook. Last result: 410")
    relay.mend()
    receiver.answer_with(200)
    assert re.search(f"rater 2 {MOMENT} Sent {MOMENT}", page.submit("Retry this email").text)
    page.submit("Retry from the oldest outcome")
    wait_until("the updates", lambda: all(re.search(f"Delivered {MOMENT}", row) for row in rows(find(sam)) if "Outcome" in row))
    assert "We did not try again" in sam.post("/staff/ops/find", find=FILE, email=email["id"]).text
    assert len(relay.accepted("R-2@mail.example")) == 1


def check_pause_and_bounce(system, sam):
    system.doors.ctl("queues", "pause", "courier", "--reason", "A test")
    name_rater(system, "gone-3")
    comes_to_show(sam, "request to rater 3 .* Not sent yet The queue is paused")
    assert "The queue is paused" in run(system, "show", FILE)[1]
    for text in (run(system, "mails", "list")[1], sam.get("/staff/ops/mail").text):
        assert "Email is paused" in text and "No email is stuck" not in text, text
    assert "could lapse without a reminder" in sam.get("/staff/ops/queues/email/pause").text
    system.doors.ctl("queues", "resume", "courier")
    comes_to_show(sam, "request to rater 3 .* It bounced").submit("Retry this email")
    comes_to_show(sam, "request to rater 3 .* Replaced")


def queued(system, record=FILE):
    return {row["queue"]: row["cause"] for row in system.doors.ctl("show", record, may_fail=True).get("queued", [])}


def check_waiting_work(system, sam):
    """Work that the file sent, and work on its way to the file, for a pause and for a program that is down."""
    bad_morning.register(system, ["1" + FILE])
    system.doors.ctl("queues", "pause", "ratings", "--reason", "A test")
    name_rater(system, "R-6")
    name_rater(system, "R-7")
    page = comes_to_show(sam, f"Work in the queue Ratings See Queues {MOMENT} Waiting The queue is paused")
    assert page.text.count("Work in the queue Ratings") == 1 and "too long to search" not in page.text, page
    assert "is paused" in queued(system)["ratings"]
    assert re.search("Work in the queue Ratings .* is paused", run(system, "show", FILE)[1])
    assert "Work in the queue" not in find(sam, "1" + FILE).text and not queued(system, "1" + FILE)

    system.doors.ctl("queues", "pause", "applications", "--reason", "A test")
    system.doors.ctl("queues", "resume", "ratings")
    comes_to_show(sam, "Work in the queue Applications .* The queue is paused")
    assert "is paused" in queued(system)["applications"]
    system.doors.ctl("queues", "resume", "--all")
    system.wait_quiet()
    assert "Work in the queue" not in find(sam).text and not queued(system)

    reference = f"{system.state}/run/service/reference.0"
    subprocess.run(["s6-svc", "-wD", "-d", reference], check=True)
    name_rater(system, "R-8")
    assert "did not answer" in comes_to_show(sam, "Work in the queue Ratings .* is down").text
    subprocess.run(["s6-svc", "-wU", "-u", reference], check=True)
    system.wait_quiet()


def check_searches(sam):
    assert "Rater named The event you searched for: named-R-2" in find(sam, f" {PORTAL}  named-R-2 ").text
    assert re.search(f"The event named-R-2 arrived on {MOMENT}. Applied.", find(sam, f"{PORTAL} named-R-2").text)
    assert all("Contact details" in find(sam, words).text for words in (f"P-{FILE}", f"{ASSOCIATION}~P-{FILE}"))
    for words in ("application/", "intake/application/", "ratings/", "reference/ratings/"):
        assert f"File {FILE}" in find(sam, words + FILE).text, words
    for words in ("person/", "intake/person/", f"standing/{ASSOCIATION}~", f"renewal/standing/{ASSOCIATION}~"):
        assert "Contact details" in find(sam, f"{words}P-{FILE}").text, words
    assert "The event you searched for" in find(sam, f"portal/{PORTAL} named-R-2").text
    assert "The event you searched for: named-R-2" in find(sam, "named-R-2").text
    assert "for several records" in find(sam, f"{PORTAL} name").text
    for words in ("2026", PORTAL, f"{PORTAL} R-2", "other named-R-2", "<b>", "a " + "é" * 90, "a é b", "a~", "a~b~c",
                  "/", "application/", f"person/{FILE}", f"paper/{FILE}", f"reader/P-{FILE}", "standing/a~", "a/b/c/d", "portal/ a"):
        text = find(sam, words).text
        assert NOTHING in text and "You can type" in text and "did not answer" not in text, (words, text)


def check_what_became_of_events(system, sam):
    """The page has the result that the portal reads, also one that came later, and only a technical reason."""
    def says(event, words):
        text = find(sam, f"{PORTAL} {event['id']}").text
        assert re.search(f"The event {event['id']} arrived on {MOMENT}. {words} See it in the timeline", text), text

    def after(event, words):
        system.doors.publish(PORTAL, [event])
        system.wait_quiet()
        says(event, words)

    early, wrong = training("early", "2026-900"), training("early-and-wrong", "2026-900", "T-2", 900_000)
    after(early, "Held. .* registered.*")
    after(wrong, "Held. .*")
    after(registration("opened", "2026-900", "P-900"), "Applied.")
    says(early, "Applied.")
    says(wrong, "Refused. Reason: hours-impossible. This entry has more hours .*")
    after(training("once-more", "2026-900"), "Changed nothing. .*")
    after(cloud_event("left", "application.withdrawn", "application/2026-900"), "Applied.")
    after(training("too-late", "2026-900", "T-3"), "Refused. A rule refused it. Only its sender can read why, in the event's result.")
    # Renewal refuses this, after intake has passed it on.
    after(cloud_event("no-standing", "renewal.submitted", "person/P-900", association=ASSOCIATION, category="FA", ageLine="IMH",
                      submittedOn=day(0)),
          "Refused. A rule refused it. Only its sender can read why, in the event's result.")
    assert not re.search("(?i)ended|closed|withdr", find(sam, "2026-900").text)


def check_blindness(system, sam):
    who = f"person/P-{FILE}"
    system.doors.publish(PORTAL, [cloud_event("e-1", "standing.sanction.reported", who, association=ASSOCIATION, reportedOn=day(0))])
    system.wait_quiet()
    page = find(sam, f"{PORTAL} e-1")
    assert "Event The event you searched for" in page.text and not re.search(f"(?i)sanction|P-{FILE}", page.html), page
    before = rows(page), rows(find(sam))
    system.doors.publish(PORTAL, [
        cloud_event("e-2", "exam.scheduled", f"application/{FILE}", examId="exam-1", sittingOn=day(9)),
        cloud_event("e-3", "exam.reader.enrolled", who, qualifications=[{"category": "MHM_P", "untilOn": day(400)}],
                    languages=["en"], capacity=6, windowDays=90, active=True)])
    system.wait_quiet()
    assert (rows(find(sam, f"{PORTAL} e-1")), rows(find(sam))) == before
    assert NOTHING in find(sam, "e-2").text and "searched for" in find(sam, "e-1").text
    assert all(NOTHING in find(sam, f"{PORTAL} {event}").text for event in ("e-2", "e-3"))


def check_owners(system, sam):
    with contextlib.closing(Owners(system)) as owners:
        for place, message, owner, record, expected in (
                ("ops", "EVENTS", "intake", f"application/{FILE}", "ok"),
                (ASSOCIATION, "EVENTS", "intake", f"application/{FILE}", "denied"),
                (ASSOCIATION, "DELIVERIES", "courier", f"application/{FILE}", "denied"),
                ("ops", "EVENTS", "intake", f"portal/{PORTAL}", "not_found"),
                ("ops", "EVENTS", "exam", "paper/1", "not_found")):
            asker = types.SimpleNamespace(association=place, account=sam.account)
            reply = owners.ask(asker, f"TIMELINE_{message}", owner, {"record": record})
            assert word_of(reply, "status") == expected and b"org.endorse" not in reply.payload, (owner, record, reply)


def check_causes_agree(system, relay, sam):
    """The Email page and the timeline name the same cause, and a full mailbox is no matter of operations."""
    def both_say(words):
        comes_to_show(sam, words)
        wait_until(f"the Email page to say: {words}", lambda: words in sam.get("/staff/ops/mail").text)

    relay.refuse_all("552 5.2.2 Quota exceeded (mailbox for user is full)")
    name_rater(system, "R-4")
    both_say("mailbox is full")
    system.doors.ctl("clock", "advance", "4d")
    sam.sign_in()
    both_say("mailbox is full")
    assert ("given-up", 9) in bad_morning.undelivered(system) and "mails-failed" not in system.conditions()
    relay.refuse_all("550 5.4.5 Daily user sending limit exceeded")
    name_rater(system, "R-5")
    both_say("sending limit")


def check_limit_is_named(system, relay, sam):
    """Status, Health, and History name the limit too, and History has one line for it."""
    with remedy("mail-daily-limit", system) as shown:
        assert shown["detail"] == "550 5.4.5" and "mail-refused" not in system.conditions(), shown
        for text in (run(system, "status")[1], sam.get("/staff/ops").text):
            assert re.search("daily sending limit.*mails_per_day", text, re.DOTALL), text
        wait_until("the incident", lambda: "daily sending limit" in sam.get("/staff/ops/history").text)
        lasting = [row for row in rows(sam.get("/staff/ops/history")) if "No email went out" in row and "Not yet" in row]
        assert len(lasting) == 1 and "daily sending limit" in lasting[0], lasting
        relay.mend()
        system.doors.ctl("clock", "advance", "1d")


def check_without_webhook_or_relay():
    """Neither is a failure, and neither is a delivery."""
    with System() as system:
        system.add_portal(PORTAL, ASSOCIATION)
        sam = Workspace(system).add("operations")
        bad_morning.register(system, [FILE])
        system.doors.publish(PORTAL, [cloud_event("submitted", "application.submitted", f"application/{FILE}", submittedOn=day(0))])
        system.wait_quiet()
        page = comes_to_show(sam, "Email.* kept on this machine")
        assert page.text.count("Ready to fetch") == 1 and not re.search("Not delivered|Sent", page.text), page
        assert "kept on this machine" in sam.get("/staff/ops").text


def wait_for_work(system, queue):
    wait_until(f"work in {queue}", lambda: re.search(f"(?m)^{queue} +paused +[1-9]", run(system, "queues")[1]))


def check_exam_email_is_reported_unseen(exams, sam):
    case = exams.cases[0]
    exams.doors.ctl("queues", "pause", "email", "--reason", "A test")
    exams.publish(case.event("exam.scheduled", {"examId": "EX-1", "sittingOn": day(-10)}))  # one for today has no letter
    wait_for_work(exams, "Email")
    exams.doors.ctl("queues", "pause", "applications", "--reason", "A test")
    exams.doors.ctl("queues", "resume", "email")
    wait_for_work(exams, "Applications")
    assert "Work in the queue" not in find(sam, case.id).text and not queued(exams, case.id)
    exams.doors.ctl("queues", "resume", "--all")


def check_exam_result_waits_unseen():
    """An endorsement that waits in Renewals would show that the exam was passed."""
    with ExamInstallation(readers=2) as exams:
        case, sam = exams.cases[0], Workspace(exams).add("operations")
        check_exam_email_is_reported_unseen(exams, sam)
        exams.sit(case)
        seats = [Seat(exams, reader) for reader in exams.readers]
        exams.doors.ctl("queues", "pause", "renewals", "--reason", "A test")
        for seat in seats:
            seat.review(5).submit("Lock my scores").submit("Answer", known="no")
        wait_for_work(exams, "Renewals")
        for record in (case.id, case.person):
            page = find(sam, record)
            assert rows(page) and "queue Renewals" not in page.text and "renewals" not in queued(exams, record), page
        # The control: other work for the same person in the same queue does show.
        exams.doors.publish(EXAM_PORTAL, [cloud_event(
            "e-1", "standing.sanction.reported", f"person/{case.person}", association="MassAIMH", reportedOn=day(0))])
        assert "Work in the queue Renewals" in find(sam, case.person).text and "renewals" in queued(exams, case.person)


def main():
    with contextlib.ExitStack() as stack:
        receiver = Receiver()
        stack.callback(receiver.stop)
        receiver.answer_with(200)
        system, relay = stack.enter_context(bad_morning.installation())
        system.doors.ctl("portals", "set", PORTAL, "--webhook", receiver.url + "/switch")
        sam = Workspace(system).add("operations")
        bad_morning.register(system, [FILE])
        check_outage(system, relay, receiver, sam)
        check_pause_and_bounce(system, sam)
        check_waiting_work(system, sam)
        check_searches(sam)
        check_what_became_of_events(system, sam)
        check_blindness(system, sam)
        check_owners(system, sam)
        check_causes_agree(system, relay, sam)
        check_limit_is_named(system, relay, sam)


if __name__ == "__main__":
    main()
    check_without_webhook_or_relay()
    check_exam_result_waits_unseen()
