#!/usr/bin/python3
"""A rehearsal of a restore reaches no one, whatever the settings say.  A real restore in the same folder is the control."""
import contextlib
import json
import os
import pathlib
import pty
import re
import socket
import socketserver
import subprocess
import tempfile
import threading

from backup_test import backup, erasure, publish
from portals import HttpPortal, fetch, registration
from remedy import remedy
from system import PATIENCE, ROOT, RUN, System, wait_until
from webhooks_test import Receiver
from workspace import Member, Workspace

# These look like a way out, but the courier is cut off, and a rehearsal only reads the folders.
HARMLESS = {"stripe_url", "oauth_token_url", "policy_dir", "forms_dir", "ethics_dir", "mail_dir", "rules_dir", "exam_forms_dir"}
SETTINGS = """
smtp_url = "smtp://{smtp}"
imap_url = "imap://{imap}"
stripe_url = "http://{stripe}"
smtp_user = "office"
mail_from = "endorse@example.org"
public_url = "https://endorse.example.org"
desk_url = "https://desk.example.org"
staff_url = "https://staff.example.org"
webhook_allow_private = "yes"
backup_dir = "{folder}"
backup_copy_command = "touch copied"
audit_cycle_seconds = 1
"""


class Outside(socketserver.TCPServer):
    """Stands for another's server, and only counts its callers."""
    calls = 0

    def __init__(self):
        super().__init__(("127.0.0.1", 0), socketserver.BaseRequestHandler)
        self.place = f"127.0.0.1:{self.server_address[1]}"
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def verify_request(self, *_):
        self.calls += 1
        return False


def check_table():
    """A new setting that names a place needs a row in deploy/settings.sh."""
    names = re.findall(r"^WF_SETTING_NAME\((\w+_(?:url|address|endpoint|port|command|dir|maildir))\)",
                       pathlib.Path(ROOT, "common/runtime/wf_setting_names.def").read_text(), re.M)
    fixed = re.findall(r"\[(\w+)\]=", re.search(r"in_rehearsal=\((.*?)\)", pathlib.Path(ROOT, "deploy/settings.sh").read_text(), re.S)[1])
    assert "smtp_url" in names and not (forgotten := set(names) - set(fixed) - HARMLESS), forgotten


def in_terminal(system, typed, *words):
    """Returns the exit code."""
    ours, theirs = pty.openpty()
    os.write(ours, typed)
    done = subprocess.run([system.doors.endorsectl, "--state", system.state, "backup", "restore", *words], stdin=theirs, stdout=subprocess.DEVNULL,
                          stderr=theirs, timeout=PATIENCE, check=False)
    assert b"Is this a rehearsal?" in os.read(ours, 65536)
    return done.returncode


def files_in(folder):
    return {path: path.stat().st_mtime_ns for path in pathlib.Path(folder).rglob("*")}


def people_in(system):
    return [HttpPortal(system, "MA").get(f"/v1/people/{person}").json["state"] for person in ("P-1", "P-2")]


def run_real_one(live, receiver):
    """Returns the words that restore its backup.  P-2 is erased after that."""
    live.add_portal("MA", "MassAIMH")
    live.doors.ctl("portals", "set", "MA", "--webhook", receiver.url + "/ok")
    live.doors.ctl("staff", "add", "robin@example.org", "--role", "coordinator", "--name", "Robin Example", "--association", "MassAIMH", "--no-email")
    publish(live, registration("e-1", "A-1"), registration("e-2", "A-2", "P-2"))
    with open(os.path.join(live.state, "secrets/courier.secrets"), "a", encoding="utf-8") as secrets:
        secrets.write("smtp-password invented\nstripe-key-massaimh rk_live_Invented\n")
    words = [json.loads(backup(live, "save", "--json"))["file"], "--key", os.path.join(live.state, "own/backup.key")]
    publish(live, erasure("P-2"))
    wait_until("the list of erasures", lambda: any("P-2" in path.read_text() for path in pathlib.Path(words[0]).parent.glob("*.txt")))
    assert "has data" in backup(live, "restore", *words, "--rehearsal", code=1), "it must not tell anyone to stop the real one"
    live.stop()
    assert "has data" in backup(live, "restore", *words, "--rehearsal", code=1)
    return words


def look_around(copy):
    status = subprocess.run([copy.doors.endorsectl, "--state", copy.state, "status"], capture_output=True, text=True, check=True).stdout
    assert "This is a rehearsal" in status and "smtp_url" not in status and list(copy.conditions()) == ["rehearsal"], status
    assert not copy.doors.ctl("status")["sandbox"] and people_in(copy) == ["known", "erased"]
    robin = Member(Workspace(copy), "robin@example.org")
    assert robin.link().startswith(f"http://127.0.0.1:{copy.port + 3}/") and copy.doors.ctl("ops", "link")["link"].startswith(copy.http)
    assert "restored copy for practice" in robin.sign_in().text
    assert fetch(copy.http + "/sandbox/mail").status == 404 and HttpPortal(copy, "MA").get("/v1/sandbox/clock").status == 403
    with contextlib.suppress(ConnectionRefusedError), socket.create_connection(("127.0.0.2", copy.port)):
        raise AssertionError("it listens where the environment says")
    for command in ("backup save", "backup copy", "mails test robin@example.org", "cards test MassAIMH", "machines invite 127.0.0.2", "machines join 127.0.0.2"):
        done = subprocess.run([copy.doors.endorsectl, "--state", copy.state, *command.split()], capture_output=True, text=True, check=False)
        assert done.returncode and "is a rehearsal" in done.stdout + done.stderr, done


def rehearse(copy, words):
    for typed in (b"\x04", b"maybe\n"):
        assert in_terminal(copy, typed, *words) == 1 and not os.listdir(copy.state)
    assert in_terminal(copy, b"yes\n", *words) == 0
    demo = subprocess.run([RUN, "--state", copy.state, "--demo"], capture_output=True, text=True, timeout=PATIENCE, check=False)
    assert "takes no --demo" in demo.stderr, demo
    copy.start()
    copy.wait_quiet()
    copy.stop()
    copy.start()
    copy.wait_quiet()
    look_around(copy)
    Workspace(copy).add("coordinator", "MassAIMH")
    publish(copy, erasure("P-1"))
    wait_until("the erasure", lambda: "P-1" in pathlib.Path(copy.state, "audit/erasures").read_text())


def restore_for_real(copy, words):
    """The second restore finds the rehearsal among what was replaced."""
    copy.stop()
    assert "--rehearsal" in (said := backup(copy, "restore", *words)) and "Later erasures that were repeated: 1." in said, said
    done = json.loads(backup(copy, "restore", *words, "--json"))
    assert (done["rehearsal"], done["erased_ids"], done["to_give_again"], done["lost"]) == (False, ["P-2"], [], {}), done
    del copy.environment["ENDORSE_SANDBOX"], copy.environment["ENDORSE_HTTP_ADDRESS"]
    copy.start()
    assert people_in(copy) == ["known", "erased"]


def main(folder, receiver):
    outside = {name: Outside() for name in ("smtp", "imap", "stripe")}

    def traces():
        return {name: server.calls for name, server in outside.items()} | {"webhook": len(receiver.received("/ok")), "backups": files_in(folder)}

    with System(settings=SETTINGS.format(folder=folder, **{name: server.place for name, server in outside.items()}),
                environment={"ENDORSE_SMTP_USER": "", "ENDORSE_IMAP_URL": ""}) as live:  # it has no password yet
        words = run_real_one(live, receiver)
        before = traces()
        copy = System(environment={"ENDORSE_SANDBOX": "yes", "ENDORSE_HTTP_ADDRESS": "127.0.0.2", "ENDORSE_SMTP_URL": f"smtp://{outside['smtp'].place}"})
        with contextlib.ExitStack() as running:
            running.push(copy)
            rehearse(copy, words)
            with remedy("rehearsal", copy):
                assert traces() == before
                restore_for_real(copy, words)
            for name in before:
                wait_until(f"the control's {name}", lambda: traces()[name] != before[name])


if __name__ == "__main__":
    hooks = Receiver()
    try:
        check_table()
        with tempfile.TemporaryDirectory(prefix="endorse-test-") as backups:
            main(backups, hooks)
    finally:
        hooks.stop()
