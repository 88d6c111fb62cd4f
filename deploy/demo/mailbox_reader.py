"""Reads the sandbox mailbox, or any other maildir."""
import contextlib
import email
import email.headerregistry
import email.message
import email.policy
import functools
import os
import re


class KeptHeaders(email.headerregistry.HeaderRegistry):
    """The library parses a header anew at each look, and looks at Content-Type many times for each message."""
    __call__ = functools.lru_cache(maxsize=10000)(email.headerregistry.HeaderRegistry.__call__)


POLICY = email.policy.default.clone(header_factory=KeptHeaders())


def message_of(data: bytes) -> email.message.Message:
    return email.message_from_bytes(data, policy=POLICY)


class Letter:
    def __init__(self, message):
        self.to = message["To"].strip().strip("<>")
        self.headers = message
        self.subject = message["Subject"]
        body = message.get_body(preferencelist=("plain",))
        self.text = body.get_content() if body else ""
        self.link = self.find("rate")  # a rater's form
        self.entry = self.find("enter")  # an exam reader's sign-in

    def find(self, path):
        found = re.search(rf"https?://\S+/{path}/\S+", self.text)
        return found.group(0).rstrip(".>") if found else None


def files(maildir):
    """Every message of a maildir, read or not, as paths, in the order in which they came."""
    times = {}
    for folder in ("new", "cur"):
        for name in os.listdir(os.path.join(maildir, folder)):
            with contextlib.suppress(FileNotFoundError):  # An erasure deletes letters at any time.
                times[os.path.join(maildir, folder, name)] = os.path.getmtime(os.path.join(maildir, folder, name))
    return sorted(times, key=times.__getitem__)


@functools.lru_cache(maxsize=10000)
def letter_of(data: bytes) -> Letter:
    """Parsing is slow, and those who wait for a letter read the whole mailbox again and again."""
    return Letter(message_of(data.replace(b"\r\n", b"\n")))


def letters_in(maildir):
    result = []
    for path in files(maildir):
        with contextlib.suppress(FileNotFoundError), open(path, "rb") as file:
            result.append(letter_of(file.read()))
    return result


def sandbox(state):
    return os.path.join(state, "mail")


def letters(state):
    return letters_in(sandbox(state))
