#!/usr/bin/python3
"""Operations can read the words with which the relay or a webhook refuses, and those words go nowhere else."""
import json
import pathlib
import subprocess
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from mail_case import PORTAL, Case
from portals import HttpPortal
from relay import Relay
from system import System, wait_until
from workspace import Workspace

RELAYS_WORD, WEBHOOKS_WORD = "quillwort", "bladderwrack"
DENIED = f"554 5.7.1 Relay access denied by {RELAYS_WORD}"


class Webhook(BaseHTTPRequestHandler):
    status, body = 204, b""

    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        status, body = self.status, self.body
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass


def printed(system, *words):
    return subprocess.run([system.doors.endorsectl, "--state", system.state, *words], capture_output=True, text=True,
                          check=False).stdout


def relay_said(system):
    return system.doors.ctl("mails", "list").get("lastRefusal")


def webhook_said(system):
    return system.doors.ctl("portals", "show", PORTAL).get("last_refusal", {}).get("words")


def pass_time_until(system, what, condition):
    def holds():
        if not (found := condition()):
            system.doors.ctl("clock", "advance", "30m", may_fail=True)
        return found
    return wait_until(what, holds, pause=0.3)


def an_exam_letter_changes_nothing(system, relay):
    relay.refuse_all(DENIED)
    system.doors.ctl("mails", "test", "tess@office.example", may_fail=True)
    before = relay_said(system)
    assert before["words"] == DENIED, before
    relay.refuse_all("554 5.7.1 Relay access denied for a letter about reading exams")
    invitation = Workspace(system).add("chief-reader", "MassAIMH").get("/staff/MassAIMH/readers/invite")
    invitation.submit("Send the invitation", name="Rita Example", email="rita@office.example", qualified="MHM_P")
    wait_until("the refusal of the reader's welcome", lambda: "mail-refused" in system.conditions())
    assert relay_said(system) == before
    relay.mend()
    pass_time_until(system, "the reader's welcome", lambda: relay.accepted("rita@office.example"))
    system.wait_quiet()
    assert relay_said(system) == before
    system.doors.ctl("mails", "test", "tess@office.example")
    assert not relay_said(system)


def the_relay_is_quoted(system, relay, operations, coordinator):
    relay.refuse_all(f"554-5.7.1 <Ann@Office.example>: Relay access denied by {RELAYS_WORD}\x1b[2J\n"
                     f"554 5.7.1 for INVENTED Name at school.example, =?utf-8?q?Zo=C3=AB?= {system.http}/r/token <b>")
    Case(system, "denied").open("ann@school.example", "rae@school.example")
    expected = f"554 5.7.1 <***>: Relay access denied by {RELAYS_WORD} [2J for *** *** at ***, *** *** <b>"
    assert wait_until("the relay's words", lambda: relay_said(system))["words"] == expected, relay_said(system)
    assert expected in printed(system, "mails", "list")
    assert expected in operations.get("/staff/ops/mail").text
    wait_until("the coordinator's list", lambda: "denied" in coordinator.get("/staff/MassAIMH/undelivered").text)


def the_webhook_is_quoted(system):
    long = "x" * 300
    for body, expected in (
            (b'{"error":"no \xff\x00\x1b\xe2\x80\xae","to":"ann@school.example"}\r\nSecond line', '{"error":"no \ufffd\ufffd  ","to":"***"}'),
            (b"No ann%40school.example or rae\\u0040school.example", "No *** or ***"),
            (f"{long} ".encode() * 50, long[:200] + "..."),
            (f"{long}{long[:80]}@b.example annabel@school.example".encode(), "*** ***"),
            (b"", None),
            (f"The table {WEBHOOKS_WORD} is read-only\nat line 42".encode(), f"The table {WEBHOOKS_WORD} is read-only")):
        Webhook.status, Webhook.body = 500, body
        system.doors.ctl("portals", "push", PORTAL, "--from", "1")
        wait_until(f"the words {expected}", lambda: webhook_said(system) == expected)
    assert f"it answered   {expected}\n" in printed(system, "portals", "show", PORTAL)


def redis_contents(system):
    assert system.redis("CONFIG", "SET", "rdbcompression", "no") == "OK"
    return b"".join(system.redis("DUMP", key, raw=True) for key in system.redis("KEYS", "*").splitlines()).decode("latin-1")


def files_under(folder):
    def contents(path):
        try:
            return path.read_bytes()
        except FileNotFoundError:
            return b""
    return b"".join(contents(path) for path in pathlib.Path(folder).rglob("*") if path.is_file()).decode("latin-1")


def has_no_words(place, text, control):
    """The control is something that this place does get, so the search cannot be blind."""
    assert control in text, f"{place} lacks {control}"
    assert RELAYS_WORD not in text and WEBHOOKS_WORD not in text, place


def the_words_are_nowhere_else(system, operations, coordinator):
    wait_until("the condition in a heartbeat", lambda: "554 5.7.1" in operations.get("/staff/ops").text)
    portal = HttpPortal(system, PORTAL)
    reads = "".join(portal.get(f"/v1/{path}").body.decode() for path in ("webhook", "webhook/deliveries", "outcomes"))
    has_no_words("Redis", redis_contents(system), "554 5.7.1")
    has_no_words("the state folder", files_under(system.state), "554 5.7.1")
    has_no_words("the log", system.log("courier.0"), "554_5.7.1")
    has_no_words("the log", system.log("courier.0"), '"status":500')
    has_no_words("the portal's reads", reads, '"500"')
    has_no_words("the status", printed(system, "--json", "status"), "554 5.7.1")
    has_no_words("the endpoint's story", json.dumps(system.story(f"courier/endpoint/{PORTAL}")), "500")
    has_no_words("the portal's page", operations.get(f"/staff/ops/portals/{PORTAL}").body.decode(), "500")
    has_no_words("the coordinator's list", coordinator.get("/staff/MassAIMH/undelivered").body.decode(), "denied")
    assert WEBHOOKS_WORD not in operations.get("/staff/ops/mail").body.decode() + printed(system, "--json", "mails", "list")
    assert relay_said(system) and webhook_said(system), "both were known all along"


def the_words_are_not_mailed(system, relay):
    Webhook.status = 410
    system.doors.ctl("portals", "push", PORTAL, "--from", "1")
    wait_until("giving up", lambda: "webhook-dead" in system.conditions())
    relay.mend()
    pass_time_until(system, "the refused letters", lambda: relay.accepted("ann@school.example") and relay.accepted("rae@school.example"))
    mail = "".join(str(part.get_content()) for message in relay.messages() for part in message.walk() if not part.is_multipart())
    has_no_words("the mail", mail, "Invented Name")
    wait_until("the end of the relay's words", lambda: not relay_said(system))


def an_erasure_forgets(system, relay):
    """The webhook was given up, so no further attempt can end its words."""
    system.wait_quiet()
    relay.refuse_all(DENIED)
    system.doors.ctl("mails", "test", "tess@office.example", may_fail=True)
    relay.put("refuse", "550 5.1.1 no such person")  # Letters that follow neither leave words nor end them.
    assert relay_said(system) and webhook_said(system)
    system.doors.ctl("people", "erase", "denied-a", "--association", "MassAIMH", "--reason", "Asked", "--yes")
    pass_time_until(system, "the erasure", lambda: not relay_said(system) and not webhook_said(system))
    relay.mend()


def one_recipient_is_not_quoted(system):
    Case(system, "narrow").open("gone@office.example", "blocked@school.example")
    wait_until("both refusals",
               lambda: {"550 5.1.1", "550 5.7.1"} <= {row["code"] for row in system.doors.ctl("mails", "list")["mails"]
                                                      if "narrow" in row["asker"]})
    assert not relay_said(system), relay_said(system)


def main():
    relay, webhook = Relay(), ThreadingHTTPServer(("127.0.0.1", 0), Webhook)
    threading.Thread(target=webhook.serve_forever, daemon=True).start()
    try:
        with System(settings=relay.settings()) as system:
            system.add_portal(PORTAL, "MassAIMH")
            system.doors.ctl("portals", "set", PORTAL, "--webhook", f"http://127.0.0.1:{webhook.server_port}/hook")
            an_exam_letter_changes_nothing(system, relay)
            workspace = Workspace(system)
            operations, coordinator = workspace.add("operations"), workspace.add("coordinator", "MassAIMH")
            the_relay_is_quoted(system, relay, operations, coordinator)
            the_webhook_is_quoted(system)
            the_words_are_nowhere_else(system, operations, coordinator)
            the_words_are_not_mailed(system, relay)
            an_erasure_forgets(system, relay)
            one_recipient_is_not_quoted(system)
    finally:
        webhook.shutdown()
        relay.close()


main()
