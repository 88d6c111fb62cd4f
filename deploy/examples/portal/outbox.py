#!/usr/bin/env python3
"""An outbox to copy into your portal: no event is lost or applied twice, whichever side crashes.

Call record() in the transaction that changes your own tables, as portal.py does.  Then, with ENDORSE_URL and
ENDORSE_TOKEN set:

  outbox.py portal.db relay       sends until every event has an answer; run one at a time
  outbox.py portal.db reconcile   also sends again what Endorse does not list; run it daily

Both end with 1 and list the events that someone has to look at, if there are any."""
import argparse
import datetime
import http.client
import json
import os
import random
import sqlite3
import sys
import time
import urllib.error
import urllib.parse
import urllib.request
import uuid
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

SOURCE = "urn:portal:my-portal"
BATCH_EVENTS, BATCH_BYTES = 100, 512 * 1024
# Endorse recognizes an event for 30 days.  An older one would be applied again, so reconciling stops short of that.
RECONCILE_SECONDS = 28 * 24 * 3600

SCHEMA = """
CREATE TABLE IF NOT EXISTS outbox (
    position    INTEGER PRIMARY KEY,
    id          TEXT NOT NULL UNIQUE,
    subject     TEXT NOT NULL,
    body        TEXT NOT NULL,
    recorded_at REAL NOT NULL,
    status      TEXT, -- NULL until Endorse has answered
    receipt     TEXT,
    result      TEXT,
    explanation TEXT
);
CREATE INDEX IF NOT EXISTS unanswered ON outbox (position) WHERE status IS NULL;
"""


class Rejected(Exception):
    """Trying again would not help, as with an expired token."""


@dataclass
class Endorse:
    url: str
    token: str

    def call(self, path: str, batch: str | None = None) -> Any:
        """Gets a path, or posts a batch to it, until there is an answer."""
        request = urllib.request.Request(self.url.rstrip("/") + path, headers={"Authorization": f"Bearer {self.token}"})
        if batch is not None:
            request.data = batch.encode()
            request.add_header("Content-Type", "application/cloudevents-batch+json")
        backoff = 0.2
        while True:
            pause = random.uniform(backoff / 2, backoff)
            try:
                with urllib.request.urlopen(request, timeout=30) as answer:
                    return json.load(answer)
            except urllib.error.HTTPError as error:
                if error.code < 500 and error.code not in (408, 429):
                    raise Rejected(error.read().decode(errors="replace")) from error
                wanted = error.headers.get("Retry-After", "")
                pause = int(wanted) if wanted.isdigit() else pause
                print(f"Trying again: {error}", file=sys.stderr)
            except (OSError, http.client.HTTPException) as error:
                print(f"Trying again: {error}", file=sys.stderr)
            time.sleep(pause)
            backoff = min(backoff * 2, 30)

    def accepted_ids(self) -> Iterator[str]:
        query = {"limit": "500"}
        while True:
            page = self.call("/v1/events?" + urllib.parse.urlencode(query))
            yield from (event["id"] for event in page["events"])
            if page["next"] is None:
                return
            query["after"] = page["next"]


def connect(path: str) -> sqlite3.Connection:
    database = sqlite3.connect(path, timeout=30)
    database.executescript(SCHEMA)
    return database


def record(database: sqlite3.Connection, subject: str, name: str, data: dict[str, object]) -> None:
    """Adds an event to the caller's transaction.  Its ID is fixed here, which makes resending safe.  Its time
    keeps an event that is sent again from overwriting a later name or address."""
    event_id, now = str(uuid.uuid4()), time.time()
    body = json.dumps({"specversion": "1.0", "id": event_id, "source": SOURCE, "subject": subject,
                       "time": datetime.datetime.fromtimestamp(now, datetime.timezone.utc).isoformat(),
                       "type": f"org.endorse.{name}.v1", "data": data})
    database.execute("INSERT INTO outbox (id, subject, body, recorded_at) VALUES (?, ?, ?, ?)",
                     (event_id, subject, body, now))


def next_batch(database: sqlite3.Connection) -> dict[str, str]:
    batch: dict[str, str] = dict(database.execute(
        "SELECT id, body FROM outbox WHERE status IS NULL ORDER BY position LIMIT ?", (BATCH_EVENTS,)))
    while len(batch) > 1 and sum(map(len, batch.values())) > BATCH_BYTES:
        batch.popitem()
    return batch


def relay(database: sqlite3.Connection, endorse: Endorse) -> None:
    while batch := next_batch(database):
        answers = endorse.call("/v1/events", f"[{','.join(batch.values())}]")["results"]
        with database:
            database.executemany(
                "UPDATE outbox SET status = ?, receipt = ?, result = ?, explanation = ? WHERE id = ?",
                [(answer["status"], answer.get("receipt"), answer.get("result"), answer.get("text", answer.get("detail")), event_id)
                 for event_id, answer in zip(batch, answers, strict=True) if answer["status"] != "busy"])
        time.sleep(max(answer.get("retryAfter", 0) for answer in answers))


def reconcile(database: sqlite3.Connection, endorse: Endorse) -> None:
    """Queues the events that Endorse lacks, as after a restored backup, and updates results that can still change."""
    rows = database.execute("SELECT id, subject, result FROM outbox WHERE receipt IS NOT NULL AND recorded_at > ?",
                            (time.time() - RECONCILE_SECONDS,)).fetchall()
    accepted = set(endorse.accepted_ids())
    for event_id, subject, result in rows:
        with database:
            if event_id not in accepted:
                database.execute("UPDATE outbox SET status = NULL, receipt = NULL WHERE id = ?", (event_id,))
            elif result in ("held", "pending", "refused"):
                now = endorse.call(f"/v1/events/{event_id}?" + urllib.parse.urlencode({"subject": subject}))
                database.execute("UPDATE outbox SET result = ?, explanation = ? WHERE id = ?",
                                 (now["result"], now.get("text"), event_id))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("database")
    parser.add_argument("command", choices=["relay", "reconcile"])
    arguments = parser.parse_args()
    if not {"ENDORSE_URL", "ENDORSE_TOKEN"} <= set(os.environ):
        parser.error("set ENDORSE_URL and ENDORSE_TOKEN")
    endorse = Endorse(os.environ["ENDORSE_URL"], os.environ["ENDORSE_TOKEN"])
    database = connect(arguments.database)
    try:
        if arguments.command == "reconcile":
            reconcile(database, endorse)
        relay(database, endorse)
    except Rejected as problem:
        print(f"Endorse rejected the request: {problem}", file=sys.stderr)
        return 2
    failed = database.execute("SELECT id, subject, explanation FROM outbox "
                              "WHERE status IS NOT NULL AND (receipt IS NULL OR result = 'refused')").fetchall()
    for row in failed:
        print(*row)
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
