"""A golden file that records by itself: each page that its members open, and commands as they would be typed."""
import os
import re
import shlex
import types

from system import wait_until
from golden import Golden
from workspace import Member, Workspace

FIRST_DAY = "2035-03-05"
# The workspace makes its daily emails at its own pace.  Offers to an exam reader share an email or not, as they happen to arrive.
UNSTEADY = re.compile("Your list at|An exam paper is (ready|waiting)")
os.environ["SUDO_USER"] = "sam"  # endorsectl signs its acts with this name


class Recorder(Golden):
    def __init__(self, system, name, relay=None):
        super().__init__(system, name, relay)
        self.mask(r"(?<![\w-])(?=\w*[A-Z])([0-9A-Z]{13}){1,2}(?![\w-])|(?<=Paper )[0-9A-Z]{6}\b", "<code>")
        self.mask(r"\b\d{13}\b", "<ms>")
        self.mask(r"(?<=/today/)\d+", "<line>")

    def new_letters(self):
        return (letter for letter in super().new_letters() if not UNSTEADY.search(" ".join(letter[1])))

    def skip_letters(self):
        self.settle()
        list(self.new_letters())

    def play(self, scene, *arguments):
        self.step(scene.__name__.replace("_", " ").capitalize())
        return scene(*arguments)

    def type(self, script, text=""):
        """A command on each line.  After "+" it runs again with --json, and after "~" its rows may come in any order."""
        for line in filter(None, map(str.strip, script.splitlines())):
            signs, command = re.match(r"([+~]*)(.*)", line).groups()
            for options in ([], ["--json"])[:1 + ("+" in signs)]:
                self.settle()
                printed = self.ctl(*shlex.split(command), *options, text=text, any_order="~" in signs)
        return printed

    def member(self, role, association=None, name="Robin Example", person=None, email=None):
        email = email or f"{name.split()[0]}.{role}@{association or 'ops'}.example".lower()
        return Watched(self, Workspace(self.system).add(role, association, name, person, email))

    def visitor(self, port):
        return Watched(self, Member(types.SimpleNamespace(port=port)))


class Watched(Member):
    """`unseen` is the same browser, for the pages that stay out of the golden file."""

    def __init__(self, golden, member):
        vars(self).update(vars(member), golden=golden, unseen=member)

    def request(self, method, url, body=None, headers=None, follow=True):
        self.golden.settle()
        page = super().request(method, url, body, headers, follow=False)
        if follow and page.status == 303:
            return self.get(page.headers["Location"])
        return self.golden.page(page)

    def sign_in(self, link=None):
        return self.unseen.sign_in(link)

    def post(self, path, /, **fields):
        return self.send(path, self.unseen.get("/staff/account").fields("Sign out") | fields)

    def awaits(self, path, *phrases):
        def is_there():
            text = self.unseen.get(path).text
            return all(phrase in text for phrase in phrases)

        wait_until(f"{phrases} at {path}", is_there)
        return self.get(path)
