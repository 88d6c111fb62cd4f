"""Documents, as a portal sends them and as they lie on disk."""
import pathlib

from portals import fetch
from workspace import as_multipart

MOST = 8 * 1024 * 1024


def pdf(words="An invented transcript", size=0):
    return f"%PDF-1.4\n{words}\n".encode().ljust(size, b".")


def upload(portal, owner, document, content=pdf(), name="transcript.pdf", query="kind=DOCUMENT_TRANSCRIPT"):
    """`owner` is "applications/ID" or "people/ID"."""
    body, kind = as_multipart({"file": (name, content)})
    return fetch(f"{portal.http}/v1/{owner}/documents/{document}?{query}", body, portal.headers(kind), timeout=40)


def stored(state):
    return {path for path in pathlib.Path(state, "documents").glob("*/*")}
