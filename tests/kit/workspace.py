"""The staff workspace by plain HTTP, used as a browser would use it.

    robin = Workspace(system).add("coordinator", "MI-AIMH", name="Robin Example")
    page = robin.get("/staff/MI-AIMH/more").follow("Staff and reviewers").follow("Invite someone")
    page = page.submit("Send the invitation", name="Kai Template", role="auditor")
    assert page.status == 422 and "Please give a reason." in page.text
"""
import dataclasses
import http.client
import re
import urllib.parse
import uuid

import markup
from system import PATIENCE, wait_until


@dataclasses.dataclass
class Element:
    tag: str
    attributes: dict
    form: "Element"
    raw: str = ""
    options: list = dataclasses.field(default_factory=list)

    @property
    def text(self):
        return " ".join(self.raw.split())

    def values(self):
        """What a browser sends of this control."""
        if self.tag == "select":
            chosen = [option for option in self.options if "selected" in option.attributes] or self.options[:1]
            return [option.attributes.get("value", option.text) for option in chosen]
        if self.tag == "textarea":
            return [self.raw]
        if self.attributes.get("type") in ("checkbox", "radio"):
            return [self.attributes.get("value", "on")] if "checked" in self.attributes else []
        return [] if self.attributes.get("type") == "file" else [self.attributes.get("value", "")]


class Page(markup.Parser):
    INLINE = ("a", "b", "i", "em", "strong", "mark", "code", "time")

    def __init__(self, member, path, response, body):
        self.member, self.path, self.body = member, path, body
        self.status, self.headers = response.status, response.headers
        self.html = body.decode(errors="replace")
        self.elements, self.inside, self.words = [], {}, []
        if "html" in self.headers.get("Content-Type", ""):
            self.feed(self.html)
        self.text = " ".join("".join(self.words).split()) or self.html

    def __repr__(self):
        return f"<{self.status} {self.path}: {self.text[:1500]}>"

    def handle_starttag(self, tag, attrs):
        element = Element("submit" if tag == "input" and attrs.get("type") == "submit" else tag, attrs, self.inside.get("form"))
        if element.tag == "submit" and not {"hidden", "aria-hidden"} & attrs.keys():  # A visitor sees a button.
            element.tag, element.raw = "button", attrs["value"]
        self.elements.append(element)
        self.words.append("" if tag in self.INLINE else " ")
        if tag == "option" and "select" in self.inside:
            self.inside["select"].options.append(element)
        if tag in ("form", "a", "button", "select", "option", "textarea"):
            self.inside[tag] = element

    def handle_endtag(self, tag):
        self.inside.pop(tag, None)
        self.words.append("" if tag in self.INLINE else " ")

    def handle_data(self, data):
        self.words.append(data)
        for element in self.inside.values():
            element.raw += data

    def all(self, *tags):
        return [element for element in self.elements if element.tag in tags]

    def named(self, tag, words):
        found = [each for each in self.all(tag) if each.text == words] or \
            [each for each in self.all(tag) if words in each.text]
        assert found, f"no {tag} {words!r} on {self}"
        return found[0]

    def follow(self, words):
        return self.member.get(urllib.parse.urljoin(self.path, self.named("a", words).attributes["href"]))

    def found(self, words):
        """After a search: the page that it opened, or else the one behind this link of its list."""
        return self.follow(words) if self.path.endswith(("/people", "/applications", "/readers", "/examinees")) else self

    def form_of(self, element):
        wanted = element.attributes.get("form")
        return next(form for form in self.all("form") if form.attributes.get("id") == wanted) if wanted else element.form

    def check_one_form_has_the_text_boxes(self):
        """Sending one form empties the boxes of any other.  A search, or a form that opens a new tab, stores nothing."""
        boxes = {}
        for box in self.all("input", "textarea"):
            form = self.form_of(box)
            if form and form.attributes.get("method") == "post" and "target" not in form.attributes \
                    and box.attributes.get("type") not in ("hidden", "checkbox", "radio", "file", "search") and "readonly" not in box.attributes:
                boxes.setdefault(id(form), []).append(box.attributes.get("name"))
        assert len(boxes) < 2, f"{self.path} has text boxes in several forms: {list(boxes.values())}"

    def fields(self, words):
        """What the button would send: a list of values for each name."""
        button, sent = self.named("button", words), {}
        for control in [*self.all("input", "select", "textarea"), button]:
            if self.form_of(control) is self.form_of(button) and "name" in control.attributes \
                    and "disabled" not in control.attributes:
                sent.setdefault(control.attributes["name"], []).extend(control.values())
        return sent

    def submit(self, words, /, **fields):
        """A field is a text, a list of texts, or (file name, bytes)."""
        button = self.named("button", words)
        form = self.form_of(button).attributes
        path = urllib.parse.urljoin(self.path, button.attributes.get("formaction", form.get("action", "")))
        sent = self.fields(words) | fields
        if button.attributes.get("formmethod", form.get("method")) == "post":
            return self.member.send(path, sent, multipart="enctype" in form)
        return self.member.get(re.split("[?#]", path)[0] + "?" + urllib.parse.urlencode(sent, doseq=True))


def kind_of(path):
    """The address without its numbers and the values of its query."""
    return re.sub(r"[^/?]*\d[^/?]*", "N", re.sub("=[^&]*|#.*", "", path))


def as_multipart(fields):
    boundary, body = uuid.uuid4().hex, b""
    for name, values in fields.items():
        for value in values if isinstance(values, list) else [values]:
            file_name, content = (f'; filename="{value[0]}"', value[1]) if isinstance(value, tuple) else \
                ("", str(value).encode())
            body += f'--{boundary}\r\nContent-Disposition: form-data; name="{name}"{file_name}\r\n\r\n'.encode()
            body += content + b"\r\n"
    return body + f"--{boundary}--\r\n".encode(), f"multipart/form-data; boundary={boundary}"


class Member:
    """One person with one browser."""
    witness = None  # of every page: see golden_house.py

    def __init__(self, workspace, email="", name="", account="", person=None):
        self.workspace, self.email, self.name, self.account = workspace, email, name, account
        self.person = person or account
        self.cookies = {}

    def link(self):
        return self.workspace.system.doors.ctl("staff", "link", self.email)["link"]

    def sign_in(self, link=None):
        return self.get(link or self.link()).submit("Sign in")

    def cookie(self):
        return "; ".join(f"{name}={value}" for name, value in self.cookies.items() if value)

    def tour(self, *starts):
        """Follows links, and yields one page of each kind."""
        paths, seen = list(starts), set()
        for path in paths:
            if path.startswith("/staff") and kind_of(path) not in seen:
                seen.add(kind_of(path))
                page = self.get(path)
                paths += [urllib.parse.urljoin(page.path, link.attributes["href"]) for link in page.all("a")]
                yield page

    def request(self, method, url, body=None, headers=None, follow=True):
        page = self.exchange(method, url, body, headers)
        if follow and page.status == 303 and "waiting=" in page.headers["Location"]:
            path, page = page.path, self.await_result(page.headers["Location"])
            page.path = path  # A story reads the same on a busy machine.
        if self.witness:
            self.witness.saw(method, page)
        return self.get(page.headers["Location"]) if follow and page.status == 303 else page

    def exchange(self, method, url, body=None, headers=None):
        path = urllib.parse.urlsplit(url)._replace(scheme="", netloc="", fragment="").geturl()
        connection = http.client.HTTPConnection("127.0.0.1", self.workspace.port, timeout=PATIENCE)
        connection.request(method, path, body, {"Cookie": self.cookie()} | (headers or {}))
        response = connection.getresponse()
        page = Page(self, path, response, response.read())
        connection.close()
        page.check_one_form_has_the_text_boxes()
        self.cookies.update(line.split(";")[0].split("=", 1) for line in page.headers.get_all("Set-Cookie", []))
        return page

    def await_result(self, path):
        """Stays on the page of a long download or trial run, as a browser does."""
        def result_url():
            page = self.exchange("GET", path)
            assert page.status == 200, page
            return page.headers["Refresh"].partition("url=")[2]

        return self.exchange("GET", wait_until("the end of the wait", result_url, 10 * PATIENCE))

    def get(self, path):
        return self.request("GET", path)

    def send(self, path, fields, multipart=False, headers=None):
        if multipart or any(isinstance(value, tuple) for value in fields.values()):
            body, kind = as_multipart(fields)
        else:
            body, kind = urllib.parse.urlencode(fields, doseq=True), "application/x-www-form-urlencoded"
        return self.request("POST", path, body, {"Content-Type": kind} | (headers or {}))

    def post(self, path, /, **fields):
        """Sends a form that no page drew, with a fresh token."""
        return self.send(path, self.get("/staff/account").fields("Sign out") | fields)


class Workspace:
    def __init__(self, system):
        self.system = system
        self.port = system.port + 3
        self.url = f"http://127.0.0.1:{self.port}"

    def add(self, role, association=None, name="Robin Example", person=None, email=None):
        """Gives someone a role in the terminal, and signs them in."""
        email = email or f"{role}-{uuid.uuid4().hex[:8]}@example.org"
        options = [*(["--association", association] if association else []), *(["--person", person] if person else [])]
        added = self.system.doors.ctl("staff", "add", email, "--role", role, "--name", name, "--no-email", *options)
        member = Member(self, email, name, added["account"], person)
        entered = member.request("POST", added["link"], follow=False)
        assert entered.status == 303, entered
        return member
