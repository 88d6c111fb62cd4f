"""Documents, as a portal sends them and as they lie on disk."""
import pathlib
import re
import struct
import zlib

from portals import fetch
from workspace import as_multipart

MOST = 8 * 1024 * 1024


def pdf(words="An invented transcript", size=0):
    return f"%PDF-1.4\n{words}\n".encode().ljust(size, b".")


def photo(width=900, height=400):
    """A PNG that a browser can show: gray lines on white, like a page from afar."""
    def chunk(kind, data):
        return struct.pack(">I", len(data)) + kind + data + struct.pack(">I", zlib.crc32(kind + data))
    rows = b"".join(b"\0" + (b"\xa0" if row % 40 > 33 else b"\xff") * width for row in range(height))
    return (b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR", struct.pack(">IIBBBBB", width, height, 8, 0, 0, 0, 0)) +
            chunk(b"IDAT", zlib.compress(rows)) + chunk(b"IEND", b""))


def upload(portal, owner, document, content=pdf(), name="transcript.pdf", query="kind=DOCUMENT_TRANSCRIPT"):
    """`owner` is "applications/ID" or "people/ID"."""
    body, kind = as_multipart({"file": (name, content)})
    return fetch(f"{portal.http}/v1/{owner}/documents/{document}?{query}", body, portal.headers(kind), timeout=40)


def stored(state):
    return {path for path in pathlib.Path(state, "documents").glob("*/*")}


def choose_spelling(page, word):
    """Answers the question about a text file's encoding with the reading that shows this word."""
    (name, value), = re.findall(rf'type="radio" name="([^"]*)" value="([^"]*)" required>\s*<span><b>[^<]*{word}', page.html)
    return page.submit("Continue", **{name: value})
