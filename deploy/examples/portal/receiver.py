#!/usr/bin/env python3
"""A webhook receiver to copy into your portal: it stores each outcome once, whichever side crashes.

  ENDORSE_WEBHOOK_SECRET=whsec_... receiver.py portal.db 9000

It listens on this machine only, so put your HTTPS server in front of it.  Your portal takes the rows of `inbox` in the
order of `position`, and sets `handled` in the transaction that changes its own tables.  When it comes to
`service.restored`, it runs `outbox.py portal.db reconcile`."""
import argparse
import base64
import hmac
import json
import os
import sqlite3
import time
from contextlib import closing
from email.message import Message
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

TOLERANCE_SECONDS = 5 * 60
BODY_BYTES_MAX = 1024 * 1024

# Duplicates are found by `id` and never by `sequence`: after a restore, new outcomes reuse the lost ones' numbers.
SCHEMA = """
CREATE TABLE IF NOT EXISTS inbox (
    position INTEGER PRIMARY KEY,
    id       TEXT NOT NULL UNIQUE,
    body     TEXT NOT NULL,
    handled  INTEGER NOT NULL DEFAULT 0
)"""


def is_authentic(key: bytes, headers: Message, body: bytes) -> bool:
    """Checks a Standard Webhooks signature.  There are several while a secret is being replaced."""
    timestamp = headers.get("webhook-timestamp", "")
    if not timestamp.isdecimal() or abs(time.time() - float(timestamp)) > TOLERANCE_SECONDS:
        return False
    signed = f"{headers.get('webhook-id', '')}.{timestamp}.".encode() + body
    expected = b"v1," + base64.b64encode(hmac.digest(key, signed, "sha256"))
    return any(hmac.compare_digest(expected, each.encode()) for each in headers.get("webhook-signature", "").split())


def store(path: str, body: bytes) -> None:
    outcome = json.loads(body)
    if "sequence" not in outcome:  # a test event
        return
    with closing(sqlite3.connect(path)) as database, database:
        database.execute(SCHEMA)
        database.execute("INSERT OR IGNORE INTO inbox (id, body) VALUES (?, ?)", (outcome["id"], body.decode()))


def serve(path: str, port: int, key: bytes) -> None:
    class Handler(BaseHTTPRequestHandler):
        timeout = 15

        def receive(self) -> HTTPStatus:
            length = self.headers.get("Content-Length", "")
            if not length.isdecimal() or int(length) > BODY_BYTES_MAX:
                return HTTPStatus.BAD_REQUEST
            body = self.rfile.read(int(length))
            if not is_authentic(key, self.headers, body):
                return HTTPStatus.UNAUTHORIZED
            # The answer follows the commit.  If storing fails, Endorse gets no 2xx and pushes again.
            store(path, body)
            return HTTPStatus.NO_CONTENT

        def do_POST(self) -> None:
            self.send_response(self.receive())
            self.end_headers()

    with ThreadingHTTPServer(("127.0.0.1", port), Handler) as server:
        print(f"Listening on port {server.server_port}", flush=True)
        server.serve_forever()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("database")
    parser.add_argument("port", type=int)
    arguments = parser.parse_args()
    secret = os.environ.get("ENDORSE_WEBHOOK_SECRET", "").removeprefix("whsec_")
    if not secret:
        parser.error("set ENDORSE_WEBHOOK_SECRET to the secret from GET /v1/webhook/secret")
    serve(arguments.database, arguments.port, base64.b64decode(secret))


if __name__ == "__main__":
    main()
