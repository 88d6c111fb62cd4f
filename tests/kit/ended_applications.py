"""Fills an installation with ended applications, about a thousand a second.

One application runs by real events, to its end and past the day when its letters and journal lines leave Redis.  What
remains of it, and its journal, is then written again under other ids."""
import ctypes
import ctypes.util
import functools
import hashlib
import os
import random
import re
import subprocess

from portals import HttpPortal
from story import application, endorse
from system import wait_until
from uploads import upload
from workspace import Workspace

import cast

PORTAL, MODEL, SERVICES = "bench", "7391", ("intake", "reference", "renewal", "courier")
DIGITS = "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
SETTINGS = 'sandbox = "yes"\naudit_cycle_seconds = "1"\njournal_days = "1"\naudit_reread_lines = "0"\n'
PREVIOUS, CHAIN = b"\x9a\x01\x20", b"\xa2\x01\x20"  # fields 19 and 20 of a JournalLine, 32 bytes each
BATCH_BYTES = 300 * 10**6  # of the journals that are in Redis at once

sodium = ctypes.CDLL(ctypes.util.find_library("sodium"))


def code_of(number):
    """Four characters, a letter first, so that no copy has the number of a real one."""
    text = ""
    for _ in range(3):
        number, digit = divmod(number, 36)
        text = DIGITS[digit] + text
    return (DIGITS[number] + text).encode()


def is_of_copy(key):
    return bool(re.search(r"-[A-Z][A-Z0-9]{3}(-r[0-9])?$", key))


def lane_field(name):
    """Where a receiver counts the lane "<from> <incarnation>".  See proto/SPEC.md, "Stored formats"."""
    return bytes(48 + byte % 64 for byte in hashlib.sha1(name).digest()[:12])


@functools.lru_cache(maxsize=64)
def partition(name):
    value = 14695981039346656037
    for byte in name:
        value = (value ^ byte) * 1099511628211 & 0xffffffffffffffff
    value ^= value >> 32
    return (value ^ value >> 16) % 128


def seal(key, place, text):
    nonce, size = os.urandom(24), ctypes.c_ulonglong()
    out = ctypes.create_string_buffer(len(text) + 16)
    sodium.crypto_aead_xchacha20poly1305_ietf_encrypt(out, ctypes.byref(size), text, ctypes.c_ulonglong(len(text)), place,
                                                      ctypes.c_ulonglong(len(place)), None, nonce, key)
    return nonce + out.raw


def unseal(key, place, sealed):
    out, size = ctypes.create_string_buffer(len(sealed)), ctypes.c_ulonglong()
    bad = sodium.crypto_aead_xchacha20poly1305_ietf_decrypt(out, ctypes.byref(size), None, sealed[24:],
                                                            ctypes.c_ulonglong(len(sealed) - 24), place,
                                                            ctypes.c_ulonglong(len(place)), sealed[:24], key)
    assert not bad, f"{place} does not open"
    return out.raw[:size.value]


class Redis:
    """The administrator's pipe: sends many commands and only checks that none failed."""

    def __init__(self, system):
        self.system, self.pipe = system, None

    def open(self):
        with open(os.path.join(self.system.state, "secrets", "admin.secrets"), encoding="utf-8") as file:
            password = dict(line.split() for line in file)["redis-password"]
        self.pipe = subprocess.Popen(["redis-cli", "--no-auth-warning", "-s", os.path.join(self.system.state, "run", "redis.sock"),
                                      "--user", "admin", "--pipe", "--pipe-timeout", "0"], env=dict(os.environ, REDISCLI_AUTH=password),
                                     stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=1 << 20)

    def put(self, *words):
        self.pipe.stdin.write(b"*%d\r\n" % len(words) + b"".join(b"$%d\r\n%s\r\n" % (len(word), word) for word in words))

    def close(self):
        said = self.pipe.communicate()[0].decode()
        assert "errors: 0" in said, said


def read(system, *words):
    """A reply whose texts may hold any byte: RESP, as a Lua script packs it."""
    script = ("local out = {} for _, word in ipairs(redis.call(unpack(ARGV))) do if type(word) == 'table' then "
              "out[#out + 1] = word[1] out[#out + 1] = word[2][2] else out[#out + 1] = word end end "
              "for i, word in ipairs(out) do out[i] = string.format('%d:', #word) .. word end return table.concat(out)")
    reply, rows, at = system.redis("EVAL", script, "0", *words, raw=True)[:-1], [], 0
    while at < len(reply):
        colon = reply.index(b":", at)
        end = colon + 1 + int(reply[at:colon])
        rows.append(reply[colon + 1:end])
        at = end
    return rows


def pairs(rows):
    return list(zip(rows[::2], rows[1::2]))


class Model:
    """What there is of one application: its journal, and what is left of it for good."""

    def __init__(self, system, association):
        self.system, self.association, self.code, self.lines, self.rows = system, association, MODEL.encode(), [], []
        with open(os.path.join(system.state, "secrets", "intake.secrets"), encoding="utf-8") as file:
            self.person_key = bytes.fromhex(dict(line.split() for line in file)["person-key"])

    def take_lines(self):
        for service in SERVICES:
            for key in self.system.redis("--scan", "--pattern", "{%s:*}:j" % service).split():
                for _, line in pairs(read(self.system, "XRANGE", key, "-", "+")):
                    name = line[2:2 + line[1]]
                    if self.code in name:
                        self.lines.append((service.encode(), name, line))

    def take_rest(self):
        """Keys of its own, and its rows in the keys of all."""
        for key in self.system.redis("--scan", "--pattern", f"*{MODEL}*").split("\n"):
            service, _, rest = key[1:].partition(":")
            rest, kind = rest.partition("}:")[2].encode(), self.system.redis("TYPE", key)
            if rest.startswith(b"y:"):
                continue  # expires
            value = pairs(read(self.system, "HGETALL", key)) if kind == "hash" else self.system.redis("GET", key, raw=True)[:-1]
            self.rows.append((service.encode(), rest, rest.rpartition(b":")[2], None, value))
        owners = {row[2] for row in self.rows}
        for key in self.system.redis("--scan", "--pattern", "{intake:*}:a:documents:*").split():
            shelf = key[-32:-5].encode() + b"-" + self.code  # its ID is a hash, so the copies' shelves only take up room
            self.rows.append((b"intake", b"a:documents:" + shelf, shelf, None, pairs(read(self.system, "HGETALL", key))))
        names = (b"%s/%s %s" % (service, rest[2:].replace(b":", b"/", 1), dict(value)[b"_i"])
                 for service, rest, _, _, value in self.rows if rest.startswith(b"a:"))
        self.lanes = {lane_field(name): name for name in names}
        for key in self.system.redis("--scan", "--pattern", "{*}:[xtla]*").split("\n"):
            if MODEL not in key and ":x:z:held:" not in key:  # receipts expire
                self.take_shared(key, owners)
        assert any(rest.startswith(b"l:portal:") for _, rest, *_ in self.rows), "lane_field() is not the store's"

    def take_shared(self, key, owners):
        """Its rows in indexes and timers, and its lanes to the portal and the reviewers."""
        command = {"hash": ["HGETALL", key], "zset": ["ZRANGE", key, "0", "-1", "WITHSCORES"]}.get(self.system.redis("TYPE", key))
        service, number, rest = re.fullmatch(rb"{(\w+):(\d+)}:(.*)", key.encode()).groups()
        for member, value in pairs(read(self.system, *command)) if command else ():
            member = self.lanes.get(member, member)
            if self.code not in member:
                continue
            if rest[:2] in (b"a:", b"l:"):
                owner = rest.rpartition(b":")[2]
            else:
                owner = next(name for name in owners if partition(name) == int(number))
            self.rows.append((service, rest, owner, member, value))

    def person(self, code, name, fields):
        """Seals the fields again: a sealed value opens only under its own id."""
        old = name.replace(code, self.code)
        key = unseal(self.person_key, old + b"/key", self.keys[old])
        return [(field, seal(key, name + b"/" + field, unseal(key, old + b"/" + field, value).replace(self.code, code))
                 if field in (b"name", b"email") else value) for field, value in fields]

    def prepare(self):
        self.keys = {rest[len(b"s:person:"):]: value for _, rest, _, _, value in self.rows if rest.startswith(b"s:person:")}

    def write(self, redis, number, with_lines):
        code, heads = code_of(number), {}
        for service, name, line in self.lines if with_lines else ():
            name, address = name.replace(self.code, code), service + b"/" + name
            head = heads.get(address, bytes(32))
            body = line[:-35].replace(self.code, code)
            at = body.rindex(PREVIOUS + self.previous[line])
            body = body[:at + 3] + head + body[at + 35:]
            heads[address] = hashlib.sha256(body).digest()
            key = b"{%s:%d}:j" % (service, partition(name.partition(b"/")[2]))
            redis.put(b"XADD", key, b"*", b"m", body + CHAIN + heads[address])
        for service, rest, owner, member, value in self.rows:
            name = owner.replace(self.code, code)
            key = b"{%s:%d}:%s" % (service, partition(name), rest.replace(self.code, code))
            if member is not None:
                member, value = member.replace(self.code, code), value.replace(self.code, code)
                member = lane_field(member) if rest.startswith(b"l:") else member
                redis.put(*((b"ZADD", key, value, member) if rest == b"t" or rest.startswith(b"x:z:") else (b"HSET", key, member, value)))
            elif rest.startswith(b"s:person:"):
                wrapped = seal(self.person_key, name + b"/key", unseal(self.person_key, owner + b"/key", value))
                redis.put(b"SET", key, wrapped)
            elif isinstance(value, list):
                fields = [(field.replace(self.code, code), one.replace(self.code, code)) for field, one in value]
                if rest.startswith(b"a:person:"):
                    fields = self.person(code, name, value)
                address = service + b"/" + rest[2:].replace(b":", b"/", 1)
                fields = [(field, heads.get(address, one) if field == b"_h" else one) for field, one in fields]
                redis.put(b"HSET", key, *(word for pair in fields for word in pair))
            else:
                redis.put(b"SET", key, value)

    def note_chains(self):
        """What each line says of the one before it."""
        self.previous, heads = {}, {}
        for service, name, line in self.lines:
            self.previous[line] = heads.get(service + name, bytes(32))
            heads[service + name] = line[-32:]


def copied(system):
    """Waits until the audit has copied the old lines and trimmed them from Redis."""
    wait_until("old lines have left", lambda: sum(map(system.journal_lines, SERVICES)) < 500, 3600, pause=1)


def indexed(system, name):
    """Waits until the story of an application has its old lines."""
    def has_lines():
        return len((system.doors.ctl("show", name, may_fail=True) or {}).get("lines", [])) > 20
    wait_until("old lines are indexed", has_lines, 3600, pause=1)


def used(system):
    return int(re.search(r"used_memory:(\d+)", system.redis("INFO", "memory"))[1])


def used_at_rest(system):
    """The audit's last large reads take a megabyte for a moment, which must not count as room that was in use before."""
    def at_rest():
        buffers = int(re.search(r"mem_clients_normal:(\d+)", system.redis("INFO", "memory"))[1])
        return buffers < 700_000 and not any(map(system.journal_lines, SERVICES))
    wait_until("Redis to rest", at_rest, 3600)
    return used(system)


def fill_portfolio(system, case):
    """100 entries with words, four documents, and an advisor's longest comment on each section.  IDs are as our pages make them."""
    cast.TODAY = system.doors.today()
    opening = case.opening()
    entries = [event for event in opening if event["type"].endswith(".added.v1")]
    models = {event["type"].split(".")[-3]: event["data"] for event in entries}
    advisor = Workspace(system).add("advisor", case.association)
    opening.append(case.event("application.advisor.assigned", {"advisorId": advisor.account}))
    for number, kind in enumerate((["work"] * 4 + ["rsc"] * 4 + ["training"] * 100)[:100 - len(entries)]):
        varied = {"work": {"employer": f"Sampletown Center {number}", "fromOn": cast.day(3000 + 90 * number)},
                  "rsc": {"hoursHundredths": 100 * number, "fromOn": cast.day(600 - 9 * number)},
                  "training": {"hoursHundredths": 25 * random.randint(4, 32), "completedOn": cast.day(random.randint(130, 3000))}}[kind]
        opening.append(case.event(f"application.{kind}.added", models[kind] | varied | {
            "entryId": os.urandom(6).hex(), "description": f"What entry {number} was about. " * 8}))
    system.doors.publish(PORTAL, opening)
    case.opening = list  # it has been published
    for number in range(4):
        assert upload(HttpPortal(system, PORTAL), f"applications/{case.id}", os.urandom(16).hex(),
                      name=f"Certificate of training {number}.pdf", query="kind=DOCUMENT_CERTIFICATE").status < 300
    page = advisor.get(f"/staff/{case.association}/advising/{case.id}")
    comments = {name: "Say more. " * 139 + name[:9] for name in page.fields("Save my comments") if name.startswith("on_")}
    assert "Saved" in page.submit("Save my comments", **comments).text


def live_one(system, association="MassAIMH", region="US-MA", is_full=False):
    """The system needs SETTINGS."""
    system.add_portal(PORTAL, association)
    case = application(int(MODEL), PORTAL, association=association, region=region)
    if is_full:
        fill_portfolio(system, case)
    endorse(system, case)
    system.wait_quiet()
    model = Model(system, association)
    model.take_lines()
    system.doors.ctl("clock", "advance", "40d")
    model.take_rest()
    model.prepare()
    model.note_chains()
    return model


def fill(system, model, done, size, journals):
    redis = Redis(system)
    if done:  # a journal is trimmed from its front, so the lines of the last measurement must be old too
        system.doors.ctl("clock", "advance", "2d")
    system.skip_syncing()  # until the restart, which comes before any timing
    batch = BATCH_BYTES // sum(len(line) for _, _, line in model.lines)
    for first in range(done, size, batch):
        redis.open()
        for number in range(first, min(size, first + batch)):
            model.write(redis, number, number < journals)
        redis.close()
        copied(system)
    indexed(system, f"{model.association}-{code_of(journals - 1).decode()}")
