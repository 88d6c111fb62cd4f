#!/usr/bin/python3
"""All that a stranger can get, by the gateway's own table of routes.  It does not show who is late, and while rules or
records cannot be read, it denies no one."""
import base64
import contextlib
import datetime
import difflib
import json
import pathlib
import re
import struct
import urllib.parse

import records
from association import Association
from own_pages import switch_on_own_pages
from registry_house import BY_NUMBER as HOME, BY_PLACE as ELSEWHERE, SPANISH as EMPTY, registry_house
from registry_test import follow, upload
from system import ROOT, wait_until
from workspace import Workspace

NEEDS_A_TOKEN = "PORTALS", "DOCUMENTS", "OPERATIONS"  # access_test.py shows that strangers get nothing there
ROUTES = [(post == "true", pattern) for share, post, pattern in re.findall(
    r'^GATEWAY_\w*ROUTE\(GATEWAY_(\w+), (\w+), "(.*?)"', pathlib.Path(ROOT, "services/gateway/gateway_routes.def").read_text(), re.M)
    if share not in NEEDS_A_TOKEN]
# What a {} stands for, by the segment before it.  A route with a new kind of {} fails the test until it is named here.
MEANINGS = {"association": "association privacy registry my ethics agreement invoice questions", "handle": "entry credentials",
            "list": "status revoked", "category": "{}", "guess": "assets docs watcher listing renew pay checkout applications keys rate"}
INCOMPLETE, UNLISTED = "these results may be incomplete", "We cannot list every association"


def claims_of(token):
    return json.loads(base64.urlsafe_b64decode(token.split(b".")[1] + b"=="))


class Stranger:
    """Knows one person's name, address, and entry, and tries them on every route."""

    def __init__(self, house, person, name):
        self.house, self.person, self.name = house, person, name
        self.status = claims_of(self.get(f"/v1/registry/{HOME}/credentials/{person.handle}").body)["credentialStatus"]
        self.known = {"association": HOME, "handle": person.handle, "guess": person.handle, "category": "FS-IMH",
                      "list": self.status["statusListCredential"].rpartition("/")[2]}
        self.fields = {"name": name, "credential": person.number, "association": HOME, "email": person.email}

    def get(self, path):
        """The gateway limits how often the public may ask for a signature."""
        return wait_until(path, lambda: (page := self.house.get(path)).status != 503 and page)

    def path(self, pattern):
        segments = pattern.split("/")
        meaning = {segment: what for what, names in MEANINGS.items() for segment in names.split()}
        path = "/".join(self.known[meaning[before]] if one == "{}" else one for before, one in zip(["", *segments], segments))
        return path + "?" + urllib.parse.urlencode(self.fields)

    def reads(self, get=None):
        return {pattern: (get or self.get)(self.path(pattern)) for is_post, pattern in ROUTES if not is_post}

    def sees(self, posts=False):
        """By route, without the person's names and IDs.  Each file that they download is also shown to /check."""
        pages = self.reads()
        pages |= {f"{pattern} at /check": upload(self.house, page.body) for pattern, page in pages.items() if page.headers["Content-Disposition"]}
        pages |= {f"POST {pattern}": self.house.post(self.path(pattern), **self.fields) for is_post, pattern in ROUTES if is_post and posts}
        return {what: self.describe(page) for what, page in pages.items()}

    def content(self, page):
        kind = page.headers["Content-Type"]
        if kind == "application/vc+jwt":
            claims = claims_of(page.body)
            if "encodedList" in claims["credentialSubject"]:  # A list is dated by the minute in which it is asked for.
                claims |= {"nbf": None, "validFrom": None, "validUntil": None, "exp": claims["exp"] - claims["nbf"]}
            return page.body.split(b".")[0].decode() + json.dumps(claims, indent=0)
        if kind == "application/pdf":
            return "\n".join(self.house.read_pdf(page.body))
        if kind == "image/png":  # The pixels show the name, so only one person's pictures can be compared.
            return "\n".join(repr(chunk) for chunk in png_chunks(page.body) if not chunk.startswith(b"IDAT"))
        return page.body.decode()

    def describe(self, page, tags={}):
        if tag := page.headers["ETag"]:
            assert tags.setdefault(page.body, tag) == tag, "an ETag says more than its body"
        headers = [f"{name}: {'' if name in ('Date', 'ETag', 'Content-Length') else value}" for name, value in page.headers.items()]
        text = "\n".join([str(page.status), *headers, self.content(page)])
        text = urllib.parse.unquote_plus(urllib.parse.unquote(text))
        for own in self.name, self.person.email, self.person.handle, self.person.number:
            text = text.replace(own, "...")
        drawn = r'(?<=<path d=")[^"]*|(?<=name="form-token" value=")[^"]*|(?<=/revoked/)[\d#]+|(?<=/status/)\d+|(?<="statusListIndex": ")\d+'
        return re.sub(drawn + r"|\d+:\d\d\W[AP]M", "...", text).splitlines()


def png_chunks(picture):
    at = 8
    while at < len(picture):
        length, = struct.unpack_from(">I", picture, at)
        yield picture[at + 4:at + 8 + length]
        at += 12 + length


def differences(one, other):
    return {what: [line for line in difflib.unified_diff(one[what], other[what], n=0) if line[:2] not in ("--", "++", "@@")]
            for what in one if one[what] != other[what]}


# ---- who is late ----

def renew(house, person):
    day, at = str(house.system.doors.today() - datetime.timedelta(days=1)), {"association": HOME}
    trained = f"{house.year + 1}-06-01"
    house.tell(person, "membership.verified", **at, untilOn=f"{house.year + 2}-12-31")
    house.tell(person, "renewal.activity.added", activityId="h1", topic="TRAINING_DEI", trainingHundredths=1500, fromOn=trained, untilOn=trained)
    house.tell(person, "renewal.fee.paid", **at, paymentId="fee", kind="FEE_RENEWAL", amountMinor=20000, currency="USD", paidOn=day)
    house.tell(person, "renewal.no-sanction.attested", **at, attestedOn=day)
    house.tell(person, "renewal.ethics.attested", **at, version="2026-12", signedOn=day)
    house.tell(person, "renewal.submitted", **at, category="FA", ageLine="IMH", submittedOn=day)
    house.system.wait_quiet()


def holders_copy(coordinator, stranger):
    page = coordinator.get(f"/staff/{HOME}/people/{stranger.person.id}/credential?held=FA-IMH")
    assert page.status == 200, page
    return {"copy": stranger.describe(page)}


def no_one_looks_late(house, office, coordinator, ana, ben, cyd):
    """All three are due on December 31.  Ben renews in time, Cyd late, and Ana not at all."""
    office.advance_to(datetime.date(house.year + 1, 12, 15))
    renew(house, ben.person)
    shown = differences(ana.sees(), ben.sees())
    assert {"/v1/registry/{}", "/registry/{}/entry/{}", "/registry/{}/entry/{}/certificate.pdf", "/check"} <= shown.keys(), (
        f"the control: while no one is late, the due dates are public, and the comparison must find them: {shown}")
    assert differences(holders_copy(coordinator, ana), holders_copy(coordinator, ben)), "the control: it must find them in a signed file too"

    office.advance_to(datetime.date(house.year + 2, 1, 15))
    late = ana.sees(posts=True)
    assert not (shown := differences(late, ben.sees(posts=True))), shown
    assert "The association signed this file" in "".join(late["/v1/registry/{}/credentials/{} at /check"])

    before, copy, picture = cyd.sees(), holders_copy(coordinator, cyd), cyd.get(cyd.person.path + "/badge.png").body
    renew(house, cyd.person)
    restart_gateway(house)  # so that nothing comes from its caches
    assert differences(copy, holders_copy(coordinator, cyd)), "the control: Cyd has renewed"
    assert not (shown := differences(before, cyd.sees())) and cyd.get(cyd.person.path + "/badge.png").body == picture, shown
    print(f"{len(late)} answers are the same for someone who is late")


# ---- what cannot be read ----

def wait_for_gateway(house):
    """Until it has the registry, and has heard from intake of an association without entries."""
    def is_ready():
        with contextlib.suppress(OSError):
            return house.get(f"/registry/{ELSEWHERE}").status == 200 and EMPTY.encode() in house.get("/").body

    wait_until("the gateway", is_ready)


def restart_gateway(house):
    house.system.kill("gateway.0")
    wait_for_gateway(house)


def denies_nothing(stranger, whole):
    """Whatever was found is still there or answers 503, and a page that has lost the person says why.  Returns the 503s."""
    pages = stranger.reads(stranger.house.get)
    for pattern, page in pages.items():
        assert page.status in (whole[pattern].status, 503), (pattern, page.status)
        assert page.status != 503 or page.headers["Retry-After"], pattern
        assert page.status != 503 or pattern.startswith("/v1/") == ("json" in page.headers["Content-Type"]), pattern
        handle = stranger.person.handle.encode()
        if page.status == 200 and handle in whole[pattern].body and handle not in page.body:
            assert INCOMPLETE in page.text and "No matches" not in page.text, pattern
    return {pattern for pattern, page in pages.items() if page.status == 503}


def missing_rules_deny_no_one(house, stranger, link):
    whole, file = stranger.reads(), house.folder / "policy" / f"{HOME}.conf"
    rules = file.read_bytes()
    file.unlink()
    assert house.system.doors.run("policy", "reload") == 1
    for restarts in False, True:
        if restarts:
            restart_gateway(house)
        assert denies_nothing(stranger, whole) >= {pattern for pattern in whole if HOME in stranger.path(pattern).partition("?")[0]} | {"/check", "/renew"}
        assert house.get(link).status == house.get(f"/registry/{HOME.lower()}").status == 503
        house.get("/registry?name=Alpha").says("Eve Alpha", INCOMPLETE)
        assert all(UNLISTED in house.get(path).text for path in ("/", "/renew"))
        assert house.get("/registry/Nonesuch").status == 404 and "No registry here has it" in house.get("/check?credential=0000-0000-0000").text
    file.write_bytes(rules)
    assert house.system.doors.run("policy", "reload") == 0
    house.get(stranger.person.path).says(stranger.name)
    assert INCOMPLETE not in house.get("/registry?name=Alpha").text and UNLISTED not in house.get("/").text


def damage_denies_no_one(house, strangers, links):
    """Each of the first four has another part of their record spoiled."""
    by_name, by_key, by_row, by_rest, _ = strangers
    wholes = [stranger.reads() for stranger in strangers]
    follow(house, by_name.person, "told@employer.example", "confirm")
    house.system.wait_quiet()
    letters = len(house.letters("told@employer.example"))
    with records.programs_down(house.system), records.connect(house.system) as store:
        def key(kind, stranger):
            return store.keys(f"{{intake:*}}:{kind}:person:{stranger.person.id}")[0]

        store.hset(key("a", by_name), mapping={"name": "spoiled", "email": "spoiled"})
        store.set(key("s", by_key), "spoiled")
        store.hset(key("a", by_rest), mapping=dict.fromkeys(records.own(store.hgetall(key("a", by_rest))).keys() - {b"name", b"email"}, b"\xff\xfe"))
        row = f"{HOME}~{by_row.person.id}~FA~IMH"
        store.hset(next(name for name in store.keys("{renewal:*}:x:h:registry") if store.hexists(name, row)), row, "spoiled")
    wait_for_gateway(house)
    for stranger, whole in zip(strangers[:3], wholes):
        assert denies_nothing(stranger, whole) >= {"/registry/{}", "/v1/registry/{}", "/registry/{}/entry/{}", "/v1/registry/{}/credentials/{}", "/check"}
    assert "/v1/registry/{}/credentials/{}" in denies_nothing(by_rest, wholes[3])
    assert [house.get(link).status for link in links] == [503, 503]
    listed = json.loads(house.get(f"/v1/registry/{HOME}").body)
    assert listed["incomplete"] and [entry["name"] for entry in listed["entries"]] == [by_rest.name, strangers[4].name], listed
    house.get(f"/registry/{HOME}").says(by_rest.name, INCOMPLETE)
    assert "incomplete" not in json.loads(house.get(f"/v1/registry/{HOME}?category=MHS").body), "no damaged entry has that category"
    house.system.doors.run("clock", "advance", "31m")
    assert len(house.letters("told@employer.example")) == letters, "a follower was told that the endorsement has ended"


def renewal_link(house, person):
    house.post("/renew", association=HOME, email=person.email)
    return house.letter(person.email, "/renew/").find("renew")


def main():
    with registry_house() as house:
        office = Association(house.system, HOME, "clock")
        coordinator = switch_on_own_pages(Workspace(house.system), HOME)
        house.endorse(ELSEWHERE, "Eve Alpha", years=2)
        strangers = [Stranger(house, house.endorse(HOME, name, category="IFA")[0], name)
                     for name in ("Ana Alpha", "Ben Bravo", "Cyd Kilos", "Dee Delta", "Flo Hotel")]
        no_one_looks_late(house, office, coordinator, *strangers[:3])
        links = [renewal_link(house, strangers[at].person) for at in (0, 3)]
        missing_rules_deny_no_one(house, strangers[0], links[0])
        damage_denies_no_one(house, strangers, links)


if __name__ == "__main__":
    main()
