#!/usr/bin/python3
"""Every key is rotated and nothing is locked out.  Then the old ones are retired, and only what they made stops working."""
import base64
import ctypes
import hmac
import json
import pathlib
import re
import subprocess
import types
import urllib.parse
import uuid

from applicant import Applicant
from desk_house import SODIUM, make_link, today
from ended_applications import seal, unseal
from own_pages import switch_on_own_pages
from portals import HttpPortal, ZmqPortal, cloud_event, fetch, registration
from registry_house import BY_PLACE, registry_house
from registry_test import VALID, credential, follow, upload
from self_service_test import CHOSEN, person, tell
from system import PATIENCE, ROOT, wait_until
from webhooks_test import Receiver
from workspace import Member, Workspace

KINDS = ("door", "links", "badges", "webhooks", "persons")
COOKIE = f"my-{BY_PLACE}"


def refuses(system, words, *arguments):
    done = subprocess.run([system.doors.endorsectl, "--state", system.state, "keys", *arguments], capture_output=True, text=True, check=False)
    assert done.returncode and words in done.stderr, done


def secrets_of(system, program):
    return pathlib.Path(system.state, "secrets", f"{program}.secrets")


def applicant(house, email):
    def letters(address, words):
        return [letter.text for letter in house.letters(address) if words in letter.text]
    return Applicant(types.SimpleNamespace(system=house.system, letters=letters), email, BY_PLACE)


class Issued:
    """One of everything that Endorse hands out, under the keys of the moment."""

    def __init__(self, house, label):
        self.house, self.label, self.system = house, label, house.system
        self.name = f"Avery {label.title()} Example"
        self.person, = house.endorse(BY_PLACE, self.name)
        self.credential = credential(house, self.person)
        self.portal = HttpPortal(self.system, "office")
        self.secret = self.portal.get("/v1/webhook/secret").json["secret"]
        self.public_key = self.portal.get("/v1/webhook").json["publicKey"]
        self.applicant = applicant(house, f"{label}@home.example").sign_in()
        self.links = {"rater": self.rater_link(), "reader": self.reader_link(), "staff": self.staff_link(), **self.own_links(),
                      "watcher": follow(house, self.person, f"{label}@employer.example", "confirm"), **self.applicant_links()}

    def rater_link(self):
        label = self.label
        tell(self.portal, *person(f"p-{label}"), *person(f"r-{label}"), registration(label, f"A-{label}", f"p-{label}"),
             cloud_event(f"rater-{label}", "application.rater.named", f"application/A-{label}", raterId=f"r-{label}", role="RATER_SUPERVISOR"))
        return self.house.letter(f"r-{label}+x@people.example", "/rate/").find("rate")

    def reader_link(self):
        """Made with the courier's key, which spares the test a whole exam."""
        held = dict(map(str.split, secrets_of(self.system, "courier").read_text().splitlines()))
        key = bytes.fromhex(held.get("desk-link-key.signs", held["desk-link-key"])[:64])
        return f"http://127.0.0.1:{self.system.port + 1}/enter/{make_link(key, 'reader', today() + 7, 1)}"

    def staff_link(self):
        email = f"{self.label}@office.example"
        self.system.doors.ctl("staff", "add", email, "--role", "auditor", "--association", BY_PLACE, "--name", f"Kai {self.label}",
                              "--reason", f"The {self.label} reason")
        return next(word for word in self.house.letter(email, "/staff/enter/").text.split() if "/staff/enter/" in word)

    def own_links(self):
        self.house.post(self.person.path + "/listing").says("We are sending a link")
        self.house.post("/renew", email=self.person.email, association=BY_PLACE).says(status=303)
        return {kind: self.house.letter(self.person.email, f"/{kind}/").find(kind) for kind in ("listing", "renew")}

    def applicant_links(self):
        ada, moved = self.applicant, f"{self.label}@moved.example"
        ada.start(f"Ada {self.label.title()} Sample", "FS-IMH")
        invoice = re.search(r'/invoice/[^"]+', ada.get(ada.url + "/fees").html)[0]
        ada.post(ada.home + "/details", email=moved)
        return {"invoice": self.system.http + invoice, "new address": wait_until("the link", lambda: ada.links(moved)).pop(),
                "applicant": applicant(self.house, f"{self.label}@unused.example").link()}

    def is_signed_in(self):
        return self.applicant.get(self.applicant.url).path == self.applicant.url

    def check(self, receiver, works):
        self.house.waits_for(self.person.path, self.name)
        header = json.loads(base64.urlsafe_b64decode(self.credential.split(b".")[0] + b"=="))
        found = {kind: fetch(link).status == 200 for kind, link in self.links.items()}
        found["credential"] = VALID in upload(self.house, self.credential).text
        found["published key"] = self.house.get(urllib.parse.urlparse(header["kid"]).path).status == 200
        webhook = Webhook(self.portal, receiver)
        found["secret"] = webhook.has_secret(self.secret)
        found["public key"] = webhook.has_public_key(self.public_key)
        assert set(found.values()) == {works}, (self.label, works, found)


class Webhook:
    """A test event, as its receiver sees it."""

    def __init__(self, portal, receiver):
        def tests():
            return [row for row in receiver.received("/ok") if "webhook.test" in row["body"]]
        count = len(tests())
        assert (answer := portal.send("/v1/webhook/test", {})).status in (200, 202), answer
        row = wait_until("the test event", lambda: tests()[count:])[0]
        self.signed = "{webhook-id}.{webhook-timestamp}.".format_map(row["headers"]).encode() + row["body"].encode()
        self.signatures = [base64.b64decode(each.split(",")[1]) for each in row["headers"]["webhook-signature"].split(" ")]

    def has_secret(self, secret):
        return hmac.digest(base64.b64decode(secret.removeprefix("whsec_")), self.signed, "sha256") in self.signatures

    def has_public_key(self, text):
        key = base64.b64decode(text.removeprefix("whpk_"))
        return any(SODIUM.crypto_sign_verify_detached(each, self.signed, ctypes.c_ulonglong(len(self.signed)), key) == 0
                   for each in self.signatures if len(each) == 64)


def door_opens_with(system, public_key):
    assert json.loads(pathlib.Path(system.state, "installation.json").read_bytes())["door_public"] == public_key
    portal, key = ZmqPortal(system, "office"), uuid.uuid4().hex
    assert portal.status(portal.publish(registration(key, key, key), "ApplicationRegistered")) == "ACCEPTED"
    portal.close()


def set_up_webhooks(system, receiver):
    system.add_portal("chooser", BY_PLACE)
    for name in ("office", "chooser"):
        portal = HttpPortal(system, name)
        wait_until("the portal", lambda: portal.get("/v1/webhook").status == 200)
        assert portal.send("/v1/webhook", {"url": receiver.url + "/ok", "ed25519": True}).status == 200
    assert portal.send("/v1/webhook/secret", {"secret": CHOSEN}).status == 200


def rotate_all(system):
    """Returns the door's next public key."""
    refuses(system, "invalid choice", "rotate", "windows")
    assert "no old key" in system.doors.ctl("keys", "retire", "links", "--yes")["text"]
    before = secrets_of(system, "courier").read_text()
    rows = {kind: system.doors.ctl("keys", "rotate", kind) for kind in (*KINDS, "badges", "badges")}
    refuses(system, "3 old keys", "rotate", "badges")
    refuses(system, "Nothing was changed", "retire", "links")
    refuses(system, "running with the new key", "retire", "persons", "--yes")
    assert secrets_of(system, "courier").read_text() == before, "a program that restarts alone must keep the keys of the others"
    return rows["door"]["next_public_key"]


def restart_after_a_start_was_cut_short(system):
    system.stop()
    obstacle = secrets_of(system, "gateway").with_suffix(".secrets.new")
    obstacle.mkdir()
    subprocess.run([f"{ROOT}/deploy/run", "--state", system.state, "--port", str(system.port)], env=system.environment,
                   capture_output=True, check=False, timeout=PATIENCE)
    assert [".wraps" in secrets_of(system, name).read_text() for name in ("courier", "intake")] == [True, False]
    obstacle.rmdir()
    system.start()


def statuses(links):
    return {kind: fetch(link).status for kind, link in links.items()}


def enters_with_first_key(issued, /, **changes):
    """Whether the session's cookie works after someone with the first person-key has changed it.  None removes a member."""
    held = dict(map(str.split, secrets_of(issued.system, "gateway").read_text().splitlines()))
    key, scope = hmac.digest(bytes.fromhex(held["person-key"]), b"own-pages", "sha256"), f"session {BY_PLACE}".encode()
    browser = applicant(issued.house, "")
    session = json.loads(unseal(key, scope, base64.b64decode(issued.applicant.cookies[COOKIE]))) | changes
    text = json.dumps({member: value for member, value in session.items() if value is not None})
    browser.cookies[COOKIE] = base64.b64encode(seal(key, scope, text.encode())).decode()
    return not browser.get(browser.home).path.endswith("/sign-in")


def only_old_sessions_have_ended(old, new, form):
    """`form` was opened in the old session."""
    assert new.is_signed_in() and not old.is_signed_in()
    assert enters_with_first_key(new)
    for changes in {"proof": None}, {"email": old.applicant.email}, {"number": 2 ** 32 - 1}, {"until": 2 ** 50}:
        assert not enters_with_first_key(new, **changes), changes
    kept = form.submit("Save", name="Ada Typed Sample")
    assert kept.status == 401 and "What you typed is kept" in kept.text, kept
    old.applicant.sign_in()
    kept.submit("Send it again")
    assert "Ada Typed Sample" in old.applicant.get(form.path).html


def retire_all_and_restore(system, old, new):
    """The backup holds the retirement before any start has put it in place."""
    assert old.is_signed_in() and enters_with_first_key(old, proof=None), "a session outlives a rotation, even one of release 0.7"
    form = old.applicant.get(old.applicant.home + "/details")
    cookie = old.applicant.cookies[COOKIE]
    old.applicant.post(old.applicant.home, person="")
    assert old.applicant.cookies[COOKIE] != cookie, "choosing a person rewrites it, which must not move it to the new key"
    for kind in KINDS:
        assert system.doors.ctl("keys", "retire", kind, "--yes")["needs_restart"]
    backup = system.doors.ctl("backup", "save")["file"]
    system.stop()
    system.start()  # A restore ends all sign-in links, so the retirement must show on them before it.
    dead = {"reader": 404, "staff": 410, "applicant": 404, "new address": 404}
    old_links, new_links = ({kind: issued.links.pop(kind) for kind in dead} for issued in (old, new))
    assert (found := statuses(old_links)) == dead, found
    assert (found := statuses(new_links)) == dict.fromkeys(dead, 200), found
    only_old_sessions_have_ended(old, new, form)
    assert "no longer works" in fetch(old_links["applicant"]).body.decode()
    system.stop()
    system.doors.ctl("backup", "restore", backup, "--keep-settings")
    system.start()
    assert statuses(old_links) == statuses(new_links) == dead
    assert not new.is_signed_in()
    new.applicant.sign_in()
    assert new.is_signed_in()
    assert not any(row["old_keys"] or row["needs_restart"] for row in system.doors.ctl("keys", "list"))


def sealed_things_open(house, receiver, robin, old):
    assert Webhook(HttpPortal(house.system, "chooser"), receiver).has_secret(CHOSEN)
    again = Member(robin.workspace, robin.email)
    again.sign_in()
    record = again.get(f"/staff/{BY_PLACE}/record.csv").body.decode()
    assert all(words in record for words in ("The old reason", "The new reason", "Kai old")), record
    upload(house, credential(house, old.person)).says(VALID, old.name)
    house.sanction(old.person)
    house.get(house.news("old@employer.example", "no longer on the registry").find("watcher")).says()


def play(house, receiver):
    system = house.system
    set_up_webhooks(system, receiver)
    robin = Workspace(system).add("coordinator", BY_PLACE)
    switch_on_own_pages(robin, BY_PLACE)
    old = Issued(house, "old")
    old_door = pathlib.Path(system.state, "door.public").read_text().strip()
    early_backup = system.doors.ctl("backup", "save", str(house.folder / "early.age"))["file"]

    new_door = rotate_all(system)
    restart_after_a_start_was_cut_short(system)
    door_opens_with(system, old_door)
    old.check(receiver, works=True)
    new = Issued(house, "new")
    new.check(receiver, works=True)
    assert new.secret in json.dumps(system.doors.ctl("portals", "rotate", "office"))

    retire_all_and_restore(system, old, new)
    assert new_door != old_door
    door_opens_with(system, new_door)
    old.check(receiver, works=False)
    new.check(receiver, works=True)
    sealed_things_open(house, receiver, robin, old)
    system.doors.ctl("backup", "check", early_backup)


def main():
    receiver = Receiver()
    try:
        with registry_house() as house:
            play(house, receiver)
    finally:
        receiver.stop()


if __name__ == "__main__":
    main()
