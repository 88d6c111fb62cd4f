"""The mail server of a test, as a process of its own, and what it has received."""
import collections
import email
import functools
import mailbox
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import tempfile

import mail_provider
import system

sys.path.insert(0, os.path.join(system.ROOT, "deploy", "demo"))
import mailbox_reader  # noqa: E402


@functools.cache
def message_of(data):
    return email.message_from_string(data, policy=mailbox_reader.POLICY)


@functools.cache
def letter_of(data):
    return mailbox_reader.Letter(message_of(data))


def put_secret(installation, name, value):
    path = pathlib.Path(installation.state, "secrets", "courier.secrets")
    kept = [line for line in path.read_text().splitlines(keepends=True) if not line.startswith(name + " ")]
    path.write_text("".join(kept) + f"{name} {value}\n")


class Relay:
    """tests/kit/mail_server.py; `pause`: seconds between keeping a message and saying so; `maildir`: it delivers as well;
    `has`: "tls", "utf8", "login", "oauth", as that script explains."""

    def __init__(self, pause=0.0, maildir=False, has=(), script="mail_server.py"):
        self.folder = tempfile.mkdtemp(prefix="endorse-relay-")
        for name in has:
            self.put(name, "")
        self.maildir = os.path.join(self.folder, "maildir")
        if maildir:
            mailbox.Maildir(self.maildir).close()
        script = os.path.join(system.ROOT, "tests", "kit", script)
        self.process = subprocess.Popen(["/usr/bin/python3", script, self.folder, str(pause)],
                                        stdout=subprocess.PIPE, text=True)
        self.port = int(self.process.stdout.readline())

    def settings(self):
        return (f'smtp_url = "smtp://127.0.0.1:{self.port}/endorse.test"\n'
                'mail_from = "Endorse <no-reply@endorse.test>"\n'
                'mail_bounce_domain = "bounces.test"\n'
                'imap_url = "none"\n'
                'sandbox = true\n')

    def sign_in(self, installation):
        """Restarts it with OAuth at this relay, by the recipe for Microsoft, or for Google if the relay has "google"."""
        folder = pathlib.Path(self.folder)
        folder.chmod(0o711)
        installation.stop()
        put_secret(installation, "smtp-client-secret", mail_provider.SECRET)
        put_secret(installation, "smtp-refresh-token", mail_provider.REFRESH_TOKEN)
        installation.settings += (
            f'smtp_url = "smtp://relay.localhost:{self.port}"\nmail_ca_file = "{folder}/tls.pem"\n'
            f'smtp_user = "{mail_provider.USER}"\nmail_from = "{mail_provider.USER}"\nsandbox = true\n'
            f'oauth_client_id = "{mail_provider.CLIENT}"\noauth_token_url = "{(folder / "token-url").read_text()}"\n'
            + ("" if "imap_url" in installation.settings else 'imap_url = "none"\n')
            + ("" if (folder / "google").exists() else 'oauth_tenant = "invented-tenant"\n'))
        installation.start()

    def put(self, name, text):
        with open(os.path.join(self.folder, name), "w", encoding="utf-8") as file:
            file.write(text)

    def refuse_all(self, answer):
        """Until `mend`, every recipient is answered so."""
        self.put("refuse.part", answer)
        os.rename(os.path.join(self.folder, "refuse.part"), os.path.join(self.folder, "refuse"))

    def mend(self):
        os.remove(os.path.join(self.folder, "refuse"))

    def hang(self):
        """Whoever connects gets no answer, until `go_on`."""
        self.process.send_signal(signal.SIGSTOP)

    def go_on(self):
        self.process.send_signal(signal.SIGCONT)

    def lines(self, name):
        return system.json_lines(os.path.join(self.folder, name))

    def accepted(self, address):
        return [mail for mail in self.lines("accepted.jsonl") if mail["to"] == [address]]

    def messages(self):
        return [message_of(mail["data"]) for mail in self.lines("accepted.jsonl")]

    def letters(self):
        return [letter_of(mail["data"]) for mail in self.lines("accepted.jsonl")]

    def received(self):
        """How often each mail came: effect id -> times."""
        return collections.Counter(message["Message-ID"].strip("<> ").split("@")[0] for message in self.messages())

    def close(self):
        self.process.kill()
        self.process.wait(timeout=20)
        shutil.rmtree(self.folder, ignore_errors=True)
