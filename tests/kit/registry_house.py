"""An installation with invented people on its registries, and a real mail server."""
import contextlib
import dataclasses
import datetime
import html
import http.client
import json
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import urllib.parse
import uuid

from relay import Relay
from system import PATIENCE, ROOT, System, wait_until

BY_PLACE, BY_NUMBER, SPANISH = "MassAIMH", "SCIMHA", "VAIMH"
TRADEMARK, COPYRIGHT = "IMH-E® is a mark of the Invented Alliance.", "© Invented Alliance"
RULES = {BY_PLACE: f'namesakes_by = place\ntrademark_line = "{TRADEMARK}"\ncopyright_line = "{COPYRIGHT}"\n',
         BY_NUMBER: 'namesakes_by = number\nnew_application_url = "https://portal.example/new"\n',
         SPANISH: 'language = es\nnew_application_url = "https://portal.example/{{person}}"\n'}


@dataclasses.dataclass
class Page:
    status: int
    headers: http.client.HTTPMessage
    body: bytes

    @property
    def text(self):
        return " ".join(html.unescape(re.sub(r"<[^>]*>", " ", self.body.decode())).split())

    def says(self, *phrases, status=200):
        assert self.status == status and all(phrase in self.text for phrase in phrases), (self.status, phrases, self.text)
        return self


@dataclasses.dataclass
class Person:
    id: str
    association: str
    email: str
    handle: str

    @property
    def path(self):
        return f"/registry/{self.association}/entry/{self.handle}"

    @property
    def number(self):
        return "-".join(re.findall("....", self.handle[:12].upper()))


class House:
    def __init__(self, system, relay, folder):
        self.system, self.relay, self.folder = system, relay, folder
        self.year = (system.doors.today() + datetime.timedelta(days=2)).year
        system.add_portal("office", *RULES)

    def get(self, path, body=None, headers=None, method=None):
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.system.port, timeout=PATIENCE)) as line:
            line.request(method or ("GET" if body is None else "POST"), path.removeprefix(self.system.http), body, headers or {})
            answer = line.getresponse()
            return Page(answer.status, answer.headers, answer.read())

    def post(self, path, headers=None, **fields):
        return self.get(path, urllib.parse.urlencode(fields), {"Content-Type": "application/x-www-form-urlencoded", **(headers or {})})

    def waits_for(self, path, phrase):
        wait_until(f"{phrase!r} on {path}", lambda: phrase in self.get(path).text)

    def entries(self, association):
        return json.loads(self.get(f"/v1/registry/{association}").body)["entries"]

    def endorse(self, association, *names, years=1, category="IFS"):
        """Imports them as endorsed on March 1, 2020, March 2, and so on, and renewed for `years` more years."""
        emails = [f"{uuid.uuid4().hex}@people.example" for _ in names]
        days = [str(datetime.date(2020, 3, 1) + datetime.timedelta(days=n)) for n in range(len(names))]
        rows = [f"{name}\t{email}\t{category}\t{day}\t{self.year + years}-12-31" for name, email, day in zip(names, emails, days)]
        path = self.save("list.csv", "\n".join(["Name\tEmail\tEndorsement\tEndorsed on\tRenewed until", *rows]).encode())
        count = len(self.entries(association))
        answers = [word for name in names if "<" in name for word in ("--read", f"name-invalid/{name}=import")]
        told = self.system.doors.ctl("import", "endorsed", path, "--association", association, *answers)
        self.system.wait_quiet()
        assert len(self.entries(association)) == count + len(names)
        self.system.doors.ctl("import", "release", told["import"])
        handles = {(entry["name"], entry["since"]): entry["credential"][-32:] for entry in self.entries(association)}
        return [Person(row["person"], association, email, handles[name, day])
                for row, name, email, day in zip(told["people"], names, emails, days)]

    def tell(self, person, kind, /, **data):
        self.system.doors.publish("office", [{"specversion": "1.0", "id": uuid.uuid4().hex, "source": "urn:portal:office",
                                              "subject": f"person/{person.id}", "type": f"org.endorse.{kind}.v1", "data": data}])

    def sanction(self, person):
        day = self.system.doors.today() - datetime.timedelta(days=1)
        self.tell(person, "standing.sanction.reported", association=person.association, reportedOn=str(day))
        return day

    def letters(self, address):
        return [letter for letter in self.relay.letters() if letter.to == address]

    def letter(self, address, words):
        return wait_until(f"{words!r} to {address}", lambda: [
            letter for letter in self.letters(address) if words in " ".join(letter.text.split())])[-1]

    def news(self, address, words):
        """A watcher's letter waits 30 minutes from when the gateway notices the change."""
        def has_come():
            assert self.system.doors.run("clock", "advance", "31m") == 0
            return any(words in " ".join(letter.text.split()) for letter in self.letters(address))

        wait_until(f"{words!r} to {address}", has_come)
        return self.letter(address, words)

    def save(self, name, content):
        (self.folder / name).write_bytes(content)
        return str(self.folder / name)

    def read_pdf(self, content):
        """Its text, and what its QR code says.  It must have one page."""
        path = self.save("read.pdf", content)
        text = subprocess.check_output(["pdftotext", path, "-"], text=True)
        assert text.count("\f") == 1, text
        subprocess.run(["pdftoppm", "-singlefile", "-gray", "-r", "150", path, path], check=True)
        code = subprocess.check_output(["zbarimg", "--nodbus", "-q", "--raw", path + ".pgm"], text=True)
        return " ".join(text.split()), code.strip()


@contextlib.contextmanager
def registry_house():
    with tempfile.TemporaryDirectory(prefix="endorse-registry-") as name, contextlib.closing(Relay()) as relay:
        folder = pathlib.Path(name)
        folder.chmod(0o755)
        shutil.copytree(os.path.join(ROOT, "deploy", "policy"), folder / "policy")
        for association, lines in RULES.items():
            file = folder / "policy" / f"{association}.conf"
            file.write_text(re.sub(r"shows_inactive = \w+", lines + "shows_inactive = false", file.read_text()))
        with System(settings=relay.settings() + f'policy_dir = "{folder}/policy"\n') as system:
            yield House(system, relay, folder)
