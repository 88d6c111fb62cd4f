"""Someone with a browser, who fills in the forms of the workspace or of the applicants' pages."""
import re
import urllib.error
import urllib.parse
import urllib.request
import uuid

import rater


def multipart(fields):
    """A file is (name, bytes).  Returns the body and its headers."""
    boundary, body = uuid.uuid4().hex, b""
    for name, value in fields.items():
        file_name, content = (f'; filename="{value[0]}"', value[1]) if isinstance(value, tuple) else ("", value.encode())
        body += f'--{boundary}\r\nContent-Disposition: form-data; name="{name}"{file_name}\r\n\r\n'.encode() + content + b"\r\n"
    return body + f"--{boundary}--\r\n".encode(), {"Content-Type": f"multipart/form-data; boundary={boundary}"}


class Visitor:
    """Signs in with a link."""

    def __init__(self, link):
        self.opener = urllib.request.build_opener(urllib.request.HTTPCookieProcessor())
        self.url = link
        self.open(link)
        self.send(next(form for form in reversed(rater.read(self.page).forms) if form["method"] == "post"), {})

    def open(self, path, body=None, headers=None):
        url = urllib.parse.urljoin(self.url, path)
        try:
            with self.opener.open(urllib.request.Request(url, body, headers or {}), timeout=20) as answer:
                self.url, self.page = answer.url, answer.read().decode()
        except urllib.error.HTTPError as error:
            words = " ".join(re.sub("<.*?>", " ", error.read().decode().partition("<main")[2]).split())
            raise SystemExit(f"demo: {url} answered {error.code}: {words[:600]}") from None
        return self.page

    def send(self, form, fields):
        fields = form["hidden"] | fields
        if any(isinstance(value, tuple) for value in fields.values()):
            return self.open(form["action"], *multipart(fields))
        return self.open(form["action"], urllib.parse.urlencode(fields, doseq=True).encode())

    def fill(self, path, action=None, /, **fields):
        """Opens a page, and sends the last form that leads back to it, or to `action`."""
        forms = rater.read(self.open(path)).forms
        here = urllib.parse.urlsplit(self.url).path
        return self.send(next(form for form in reversed(forms) if form["method"] == "post" and
                              urllib.parse.urlsplit(form["action"]).path in ((action,) if action else ("", here))), fields)
