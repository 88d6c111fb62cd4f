"""A real SMTP server (aiosmtpd) whose behaviour the recipient's local part chooses; keeps what it accepts.

  mail_server.py FOLDER [SECONDS]    prints its port, then serves until killed; so long after it kept a message it
                                     says so, as a server does whose disk is slow

FOLDER/accepted.jsonl gets one line for each accepted message: {"from", "to", "data"}; recipients.jsonl one
for each recipient that was named, accepted or not.  FOLDER/maildir, if it is there, gets each accepted message as well.
  gone...    550 5.1.1 at RCPT          later...   451 4.2.0 at RCPT the first time, then accepted
  drop...    accepts the message, then closes the connection without an answer
  full...    554 5.6.0 after DATA       slow...    never answers RCPT
  once...    as drop, the first time    slowonce... as slow, the first time
  silent...  accepts the message and never says so; so is every message treated while FOLDER/silent is there
  blocked... 550 5.7.1 at RCPT
A sender at closed.example is refused at MAIL (550 5.7.1); one at worn.example may send one letter on each connection.

Files in FOLDER change it: `refuse` holds what every recipient is answered for as long as it is there.  At the start: with
`tls` it offers STARTTLS with a certificate that it signed itself, with `utf8` SMTPUTF8.  With `login` it takes any login,
even without TLS, and notes it in logins.jsonl.  With `oauth` it requires STARTTLS and XOAUTH2 (mail_provider.py).
FOLDER/tls.pem is its certificate, which is good for 127.0.0.1 and relay.localhost."""
import asyncio
import json
import logging
import mailbox
import os
import ssl
import subprocess
import sys

from aiosmtpd.smtp import SMTP, AuthResult

from mail_provider import Provider


class Handler:
    def __init__(self, folder, pause):
        self.folder, self.pause = folder, pause
        self.seen = set()

    def keep(self, name, value):
        with open(os.path.join(self.folder, name), "a", encoding="utf-8") as file:
            file.write(json.dumps(value) + "\n")

    def is_first(self, address):
        first = address not in self.seen
        self.seen.add(address)
        return first

    def log_in(self, server, session, envelope, mechanism, login):
        self.keep("logins.jsonl", {"password": login.password.decode(), "tls": session.ssl is not None, "ehlo": session.host_name})
        return AuthResult(success=True)

    async def handle_MAIL(self, server, session, envelope, address, options):
        if address.endswith("@closed.example"):
            return "550 5.7.1 sender not allowed"
        session.letters = getattr(session, "letters", 0) + 1
        if address.endswith("@worn.example") and session.letters > 1:
            return "421 4.7.0 too many letters"
        envelope.mail_from = address
        envelope.mail_options.extend(options)
        return "250 2.1.0 sender ok"

    async def handle_RCPT(self, server, session, envelope, address, options):
        self.keep("recipients.jsonl", address)
        if os.path.exists(os.path.join(self.folder, "refuse")):
            with open(os.path.join(self.folder, "refuse"), encoding="utf-8") as file:
                return file.read().strip()
        if address.startswith("blocked"):
            return "550 5.7.1 blocked by recipient policy"
        if address.startswith("gone"):
            return f"550 5.1.1 <{address}>: no such person"
        if address.startswith("later") and self.is_first(address):
            return "451 4.2.0 come again"
        if address.startswith("slow") and (not address.startswith("slowonce") or self.is_first(address)):
            await asyncio.sleep(600)
        envelope.rcpt_tos.append(address)
        return "250 2.1.5 recipient ok"

    async def handle_DATA(self, server, session, envelope):
        if envelope.rcpt_tos[0].startswith("full"):
            return "554 5.6.0 not this one"
        self.keep("accepted.jsonl", {"from": envelope.mail_from, "to": envelope.rcpt_tos, "peer": str(session.peer),
                                     "data": envelope.content.decode("utf-8", "replace"),
                                     "tls": session.ssl is not None, "options": envelope.mail_options})
        maildir = os.path.join(self.folder, "maildir")
        if os.path.isdir(maildir):
            mailbox.Maildir(maildir).add(envelope.content)
        to = envelope.rcpt_tos[0]
        if to.startswith("drop") or (to.startswith("once") and self.is_first(to)):
            server.transport.abort()
        is_silent = to.startswith("silent") or os.path.exists(os.path.join(self.folder, "silent"))
        await asyncio.sleep(600 if is_silent else self.pause)
        return "250 2.0.0 taken"


def own_certificate(folder):
    """As a stock Debian Postfix has one."""
    key, certificate = os.path.join(folder, "tls.key"), os.path.join(folder, "tls.pem")
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-days", "9",
                    "-subj", "/CN=mail.example", "-addext", "subjectAltName=IP:127.0.0.1,DNS:relay.localhost",
                    "-keyout", key, "-out", certificate], check=True, capture_output=True)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificate, key)
    return context


def require_oauth(handler, context):
    """Returns the options for SMTP."""
    provider = Provider(handler.folder, context, handler.keep)

    async def log_in(server, words):
        refusal = await provider.log_in(server, words)
        return AuthResult(success=not refusal, handled=False, message=refusal)

    handler.auth_XOAUTH2 = log_in
    SMTP.line_length_limit = 12288  # RFC 4954 4
    logging.getLogger("mail.log").setLevel(logging.CRITICAL)  # it warns at each login
    return {"auth_required": True, "auth_exclude_mechanism": ("LOGIN", "PLAIN")}


async def main(handler_class=Handler):
    handler = handler_class(sys.argv[1], float(sys.argv[2]) if len(sys.argv) > 2 else 0.0)
    utf8 = os.path.exists(os.path.join(sys.argv[1], "utf8"))
    context = own_certificate(sys.argv[1]) if os.path.exists(os.path.join(sys.argv[1], "tls")) else None
    has_login = os.path.exists(os.path.join(sys.argv[1], "login"))
    login = {"authenticator": handler.log_in, "auth_require_tls": False} if has_login else {}
    if os.path.exists(os.path.join(sys.argv[1], "oauth")):
        context = own_certificate(sys.argv[1])
        login = require_oauth(handler, context)
    server = await asyncio.get_running_loop().create_server(
        lambda: SMTP(handler, hostname="mail.example", enable_SMTPUTF8=utf8, tls_context=context, **login), "127.0.0.1", 0)
    print(server.sockets[0].getsockname()[1], flush=True)
    await server.serve_forever()


if __name__ == "__main__":
    asyncio.run(main())
