#!/usr/bin/python3
"""Test emails from the terminal and the workspace.
The same installation shows who hears of a failed backup.  services/staff/ops/ops_alerts.def."""
import contextlib
import pathlib
import subprocess
import tempfile
import types

from bad_morning import ASSOCIATION, PORTAL, register, undelivered
from owners import Owners, word_of
from portals import registration
from relay import Relay
from system import System, wait_until
from workspace import Workspace

TYPED = "quillfeather@mail.example"
DETAIL = "an invented cause"
BUTTON = "Send me a test email"


def run(system, *words, code):
    done = subprocess.run([system.doors.endorsectl, "--state", system.state, "mails", "test", *words],
                          capture_output=True, text=True, check=False)
    assert done.returncode == code, done
    return " ".join((done.stdout + done.stderr).split())


def test(system, word=TYPED):
    return system.doors.ctl("mails", "test", word, may_fail=True)


def check_terminal(system, relay):
    assert "no result" in run(system, "--last", code=1)
    for words in ([], ["--last", TYPED], ["nobody"], [TYPED + "\r\nDATA"], [b"\xff@mail.example"]):
        run(system, *words, code=78)
    said = run(system, TYPED, code=0)
    for phrase in ("TLS skipped", "Login skipped", "Message passed", "does not prove that it arrived", "mailq", "SPF", "restart"):
        assert phrase in said, said
    assert len(relay.accepted(TYPED)) == 1
    assert "mailbox or domain does not exist" in run(system, "gone" + TYPED, code=1)
    for name, result, step, fix in (("gone", "failed", "recipient", "spelling"), ("later", "failed", "recipient", "few minutes"),
                                    ("full", "failed", "message", "content filter"), ("drop", "uncertain", "message", "hung up")):
        report = test(system, name + TYPED)
        assert (report["result"], report["failedStep"]) == (result, step) and fix in str(report["advice"]), report
    for answer, fix in (("550 5.4.5 Limit", "raise it"), ("530 5.7.0 Sign in", "Set `smtp_user`"), ("454 4.7.1 No", "lets this machine"),
                        ("421 4.3.2 Closed", "out of service")):
        relay.refuse_all(answer)
        assert fix in (said := run(system, TYPED, code=1)), said
    relay.mend()
    assert system.journal_lines("courier") == 0


def bounce_of(relay):
    return (f"To: {relay.accepted(TYPED)[-1]['from']}\nContent-Type: multipart/report; boundary=b\n\n--b\n"
            "Content-Type: message/delivery-status\n\nReporting-MTA: dns; mail.example\n\nAction: failed\nStatus: 5.1.1\n\n--b--\n")


def check_bounces(system, relay, maildir):
    test(system)
    system.doors.ctl("mails", "bounce", text=bounce_of(relay))
    assert "mailbox or domain does not exist" in (said := run(system, "--last", code=1)) and "SPF" not in said, said
    assert test(system)["result"] == "accepted"
    (maildir / "tmp/report").write_text(bounce_of(relay))
    (maildir / "tmp/report").rename(maildir / "new/report")
    wait_until("the bounce", lambda: test(system, "--last")["result"] == "returned", pause=0.5)
    assert not list(maildir.glob("cur/*")) and system.journal_lines("courier") == 0


def check_closed_maildir(system, maildir):
    (maildir / "new").rename(maildir / "away")
    wait_until("the cause", lambda: "missing: check its spelling" in str(system.doors.ctl("status", may_fail=True)), pause=0.5)
    (maildir / "away").rename(maildir / "new")


def check_release(system, relay):
    relay.refuse_all("550 5.7.1 Relaying denied")
    register(system, ["A-1"])
    wait_until("the refusal", lambda: "mail-refused" in system.conditions(), pause=0.3)
    relay.mend()
    run(system, TYPED, code=0)
    wait_until("the letter that waited", lambda: relay.accepted("P-A-1@mail.example"), seconds=20)


def ended(page):
    return wait_until("the report", lambda: "Waiting for" not in (now := page.member.get(page.path)).text and now)


def check_pages(relay, operator, coordinator):
    page = operator.get("/staff/ops/mail")
    report = ended(page.submit(BUTTON))
    assert "accepted the email" in report.text and operator.email in report.text, report
    assert ended(page.submit(BUTTON)).path == report.path and len(relay.accepted(operator.email)) == 1
    path = f"/staff/{ASSOCIATION}/undelivered"
    assert "no result" in coordinator.get(f"{path}/test/{report.path.split('/')[-1]}").text
    relay.refuse_all("550 5.7.1 Relaying denied")
    for _ in range(5):
        report = ended(coordinator.get(path).submit(BUTTON))
        assert "Recipient failed 550 5.7.1" in report.text and "copy the text of this page" in report.text, report
    relay.mend()
    refused = coordinator.get(path).submit(BUTTON)
    assert refused.status == 422 and "five tests" in refused.text and not relay.accepted(coordinator.email), refused


def check_owner(system, relay, operator):
    def ask(name, role):
        member = types.SimpleNamespace(association="ops", account=operator.account, person="", role=role)
        return word_of(owners.ask(member, name, "courier", {"key": "k", "send": True, "to": "other@mail.example"}), "status")

    with contextlib.closing(Owners(system)) as owners:
        assert ask("MAIL_TEST", "operations") == ask("MAIL_TEST_OWN", "auditor") == "denied"
        assert ask("MAIL_TEST_OWN", "operations") == ask("MAIL_TEST_OWN", "operations") == "ok"
        system.wait_quiet()
    assert len(relay.accepted(operator.email)) == 2 and not relay.accepted("other@mail.example")


def check_letter_without_address(system, operator, coordinator):
    system.doors.publish(PORTAL, [registration("registered", "A-2", "P-A-2")])
    wait_until("its first try", lambda: ("waiting", 1) in undelivered(system))
    for page in (operator.get("/staff/ops/mail"), coordinator.get(f"/staff/{ASSOCIATION}/undelivered")):
        assert "no email address yet" in page.text and "mail server" not in page.text, page


def backup_line(coordinator):
    today = coordinator.get(f"/staff/{ASSOCIATION}/today").text
    assert DETAIL not in today, today
    return "backup-failed" in today and "endorsectl backup save" in today


def check_alert(system, relay, operator, coordinator):
    def alerts():
        return [message for message in relay.messages() if "needs your attention" in message["Subject"]]

    assert not backup_line(coordinator), "now that someone has the role operations, it is theirs"
    system.doors.ctl("clock", "advance", "10m")
    letter, = wait_until("the email to operations", alerts)
    text = letter.get_body(("plain",)).get_content()
    assert operator.email in letter["To"] and "backup-failed" in text and "endorsectl backup save" in text and DETAIL not in text, text


def check_nothing_is_left(system, relay):
    system.doors.ctl("clock", "advance", "2h")
    assert not relay.accepted("later" + TYPED) and not system.doors.ctl("dead", "list")
    system.stop()
    for path in pathlib.Path(system.state).rglob("*"):
        assert not path.is_file() or TYPED.encode() not in path.read_bytes(), path


def main():
    with contextlib.closing(Relay()) as relay, tempfile.TemporaryDirectory() as folder:
        maildir = pathlib.Path(folder)
        for name in ("", "tmp", "new", "cur"):
            (maildir / name).mkdir(exist_ok=True)
            (maildir / name).chmod(0o777)  # The courier may run as another user.
        with System(settings=relay.settings() + f'bounce_maildir = "{maildir}"\nbounce_scan_seconds = 1\n') as system:
            pathlib.Path(system.state, "backup-failed").write_text(DETAIL)  # as a backup that fails leaves it
            check_terminal(system, relay)
            check_bounces(system, relay, maildir)
            check_closed_maildir(system, maildir)
            system.add_portal(PORTAL, ASSOCIATION)
            check_release(system, relay)
            workspace = Workspace(system)
            coordinator = workspace.add("coordinator", ASSOCIATION)
            wait_until("the failed backup on Today", lambda: backup_line(coordinator))
            operator = workspace.add("operations")
            check_pages(relay, operator, coordinator)
            check_owner(system, relay, operator)
            check_letter_without_address(system, operator, coordinator)
            check_alert(system, relay, operator, coordinator)
            check_nothing_is_left(system, relay)


main()
