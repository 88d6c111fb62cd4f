#!/usr/bin/env python3
"""The smallest portal: it signs up an applicant, even while Endorse is down.  outbox.py sends the events."""
import argparse
import datetime
import sqlite3
import uuid

import outbox


def sign_up(database: sqlite3.Connection, association: str, name: str, email: str, day: datetime.date) -> str:
    """Commits the portal's own row and its events together.  Returns the ID of both person and application."""
    key = str(uuid.uuid4())
    database.execute("CREATE TABLE IF NOT EXISTS applicants (id TEXT PRIMARY KEY, name TEXT, email TEXT)")
    with database:
        database.execute("INSERT INTO applicants VALUES (?, ?, ?)", (key, name, email))
        outbox.record(database, f"person/{key}", "person.name.changed", {"displayName": name})
        outbox.record(database, f"person/{key}", "person.address.changed", {"email": email})
        outbox.record(database, f"application/{key}", "application.registered", {
            "association": association, "personId": key, "category": "FA", "ageLine": "IMH", "registeredOn": str(day)})
    return key


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    for name in ("database", "association", "name", "email"):
        parser.add_argument(name)
    parser.add_argument("day", type=datetime.date.fromisoformat, help="of the registration, in the association's time zone")
    given = parser.parse_args()
    print(sign_up(outbox.connect(given.database), given.association, given.name, given.email, given.day))


if __name__ == "__main__":
    main()
