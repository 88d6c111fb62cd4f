#!/usr/bin/python3
"""Files reach another machine whole, wherever the line breaks and whoever is active next, no byte of an audit copy
is ever lost, and damage never replaces what is good."""
import contextlib
import hashlib
import itertools
import pathlib
import random
import shutil
import tempfile
import time
import unittest
import unittest.mock

import audit_folder
from admin.installation import Refused
from admin.machines import good_copy
from admin.machines.channel import Declined
from admin.machines.documents import DocumentMirror, Documents
from admin.machines.files import Files
from admin.machines.members import Machine
from admin.machines.mirror import Mirror
from admin.machines.rereading import Rereading
from admin.repair.damage import with_checksum

PLAIN = ("secrets/portal-a.key", "secrets/pending-keys", "own/exam/rules/a b.conf", "imports/1", "restored-ms")
WEEK = 7 * 86400


def new_files(folder, name):
    for part in ("audit", "machines", "documents/a", "secrets", "imports", "own/exam/rules"):
        pathlib.Path(folder, name, part).mkdir(parents=True)
    return Files(Machine(pathlib.Path(folder, name), pathlib.Path("endorsectl")))


def logs(files):
    return {path.name: path.read_bytes() for path in sorted(files.here.audit().glob("*.log"))}


def history(files):
    return b"".join(logs(files).values())


def plain(files):
    return {name: (files.path(name).read_bytes(), files.path(name).stat().st_mode) for name in PLAIN if files.path(name).exists()}


def cycle(files, rng, is_new_day):
    """Of the audit.  Lines are of few lengths, so that different copies have blocks at the same places."""
    chain, number = bytes(32), len(logs(files))

    def block(kind, body):
        nonlocal chain
        frame = audit_folder.MAGIC + kind.encode() + len(body).to_bytes(4, "big") + body
        digest = hashlib.sha256(frame).digest()
        chain = hashlib.sha256(chain + digest).digest()
        return frame + digest[:16]

    for name in logs(files):
        for record in audit_folder.records(files.here.audit() / name):
            block(*record)
    begins = is_new_day or not number
    with files.open(f"audit/0001-{number + begins:06}.log", "ab") as log:
        log.write((block("F", f"file chain={chain.hex()}".encode()) if begins else b"") + block("L", rng.randbytes(rng.choice((8, 16))))
                  + block("C", f"checkpoint chain={chain.hex()}".encode()))


def flipped(content, at):
    return content[:at] + bytes([content[at] ^ 1]) + content[at + 1:]


def harm(path, how, rng):
    content = path.read_bytes()
    at = rng.randrange(len(content) - 1)
    if how == "emptied":
        shutil.rmtree(path.parent)
        path.parent.mkdir()
    elif how == "missing":
        path.unlink()
    else:
        path.write_bytes(flipped(content, at) if how == "flipped" else content[:at])


def work(files, rng):
    cycle(files, rng, rng.random() < 0.3)
    path = files.path(rng.choice(PLAIN))
    if path.exists():
        path.unlink()
    else:
        path.write_bytes(rng.randbytes(rng.randrange(9, 1000)))
        path.chmod(rng.choice((0o600, 0o644)))


def copy(source, target, fetches):
    """Returns whether the line lasted."""
    left = list(range(fetches))

    def fetch(*what):
        if not left:
            raise Refused("the line is cut")
        left.pop()
        return source.read(*what)
    with contextlib.suppress(Refused):
        Mirror(target, fetch).run(source.listing())
        return True
    return False


class Copies(unittest.TestCase):
    def check_round(self, active, other, rng):
        for _ in range(rng.randrange(4)):
            work(active, rng)
        logs_before, history_before, plain_before = logs(other), history(other), plain(other)
        if copy(active, other, rng.randrange(12)):
            is_ahead = history_before.startswith(history(active))  # it stays so until the active one writes
            self.assertEqual((logs(other), plain(other)), (logs_before if is_ahead else logs(active), plain(active)))
        self.assertIn(plain(other), (plain_before, plain(active)))
        self.assertTrue(any(whole.startswith(history(other)) for whole in (history_before, history(active))))
        for name, content in logs_before.items():
            self.assertTrue(any(path.read_bytes().startswith(content) for path in other.here.state.rglob(name)), name)

    def test_walk(self):
        for seed in range(10):
            with self.subTest(seed=seed), tempfile.TemporaryDirectory() as folder:
                rng, pair = random.Random(seed), [new_files(folder, "a"), new_files(folder, "b")]
                for _ in range(20):
                    rng.shuffle(pair)
                    self.check_round(*pair, rng)

    def test_nothing_else_is_given_out(self):
        with tempfile.TemporaryDirectory() as folder:
            files = new_files(folder, "a")
            for name in ("own/backup.key", "machines/agent.pem", "secrets/../lock", f"own/{folder}/x", "redis/dump.rdb"):
                self.assertRaises(Refused, files.path, name)
            files.path(PLAIN[0]).write_text("secret")
            files.path("audit/erasures").symlink_to(files.path(PLAIN[0]))
            self.assertRaises(OSError, files.read, "audit/erasures", 0, 6)


class Holder:
    """Stands for another machine's agent."""

    def __init__(self, folder, name, contents):
        self.here = new_files(folder, name).here
        self.documents = Documents(self.here)
        for each in contents.items():
            self.documents.write(*each)

    def ask(self, question, **arguments):
        try:
            return {"documents": self.documents.names, "document": self.documents.read, "document-digest": self.documents.digest}[question](**arguments)
        except OSError as error:
            raise Declined(str(error)) from None

    fetch = ask


class Damage(unittest.TestCase):
    def setUp(self):
        self.folder, self.rng = self.enterContext(tempfile.TemporaryDirectory()), random.Random(1)

    def pair(self):
        folder = tempfile.mkdtemp(dir=self.folder)
        active, other = new_files(folder, "a"), new_files(folder, "b")
        for turn in range(9):
            cycle(active, self.rng, turn % 3 == 0)
        for name in ("secrets/intake.secrets", "audit/key.public"):
            active.path(name).write_text(f"redis-password {self.rng.randbytes(32).hex()}\n")
        active.path("secrets/exam.secrets").write_bytes(with_checksum(active.read("secrets/intake.secrets")))
        active.path("audit/erasures").write_text("<P-10>\n[intake:1 7-0 portal/MA ended]\n<P-22>\n")
        mirror = Mirror(other, active.give)
        mirror.run(active.listing())
        return active, other, mirror

    def test_it_stays_on_the_active_machine_and_leaves_the_other(self):
        for name, how in itertools.product(self.pair()[0].listing(), ("flipped", "cut", "missing", "emptied")):
            with self.subTest(name=name, how=how):
                active, other, mirror = self.pair()
                good = active.listing()
                harm(other.path(name), how, self.rng)
                mirror.run(good)
                self.assertEqual((other.listing(), mirror.spared), (good, []))
                cycle(active, self.rng, True)
                new, good = active.read("audit/0001-000004.log"), active.listing()
                harm(active.path(name), how, self.rng)
                with active.open("audit/0001-000004.log", "wb") as log:
                    log.write(new)
                for each in (Mirror(other, active.give), mirror):  # the first is an agent that has just started
                    each.run(active.listing())
                    self.assertEqual(other.listing(), good)
                self.assertIn(name, mirror.spared)
                shutil.copytree(other.here.state, active.here.state, dirs_exist_ok=True)
                mirror.run(active.listing())
                self.assertEqual(mirror.spared, [])

    def test_at_each_byte_of_an_audit_file(self):
        whole = self.pair()[0].read("audit/0001-000001.log")
        ours = whole[:whole.rindex(b"EA\x01L")]
        for at in range(len(ours)):
            self.assertEqual(good_copy.of_log(ours, flipped(whole, at)), (whole, True, False), "new lines still come")
            self.assertEqual(good_copy.of_log(ours, ours[:at] + whole[len(ours):]), (ours, True, False), "cut while it is written")
            self.assertEqual(good_copy.of_log(flipped(whole, at), flipped(whole, len(whole) - 1)).content, whole, "each has other damage")

    def test_another_history_replaces_nothing(self):
        active, other, mirror = self.pair()
        good = logs(other)
        shutil.rmtree(active.here.audit())
        audit_folder.write(active.here.audit(), [])
        self.assertRaises(Refused, mirror.run, active.listing())
        self.assertEqual(logs(other), good)

    def test_real_changes_still_spread(self):
        key = b"redis-password 1\nwebhook-key 0123\n"
        for theirs in (key, key + b"smtp-password b\n", key.replace(b"0123", b"4567"), key + b"webhook-key.signs 89,0123\n"):
            self.assertEqual(good_copy.of_key("secrets/courier.secrets", key + b"smtp-password a\n", theirs, True).content, theirs)
        for theirs in (b"<P-3>\n", b"<P-0>\n<P-2>\n<P-3>\n"):
            self.assertEqual(good_copy.of_marks(b"<P-1>\n<P-2>\n", theirs, True).content, b"<P-1>\n<P-2>\n<P-3>\n")

    def test_decay_that_leaves_no_trace_is_mended_within_a_week(self):
        active, other, mirror = self.pair()
        name = "audit/0001-000002.log"
        harm(other.path(name), "flipped", self.rng)
        other.describe(name)
        other.known[name] = other.known[name][0], active.describe(name)
        for _ in active.listing():
            other.reread_one(time.monotonic() + WEEK)
            mirror.run(active.listing())
        self.assertEqual(logs(other), logs(active))

    def test_a_document_goes_only_when_the_store_has_dropped_it(self):
        lost, new, erased = (f"{'a' * 32}-{digit * 32}" for digit in "123")
        active, other = Holder(self.folder, "a", {new: b"new"}), Holder(self.folder, "b", {lost: b"lost", erased: b"erased"})
        mirror = DocumentMirror(other.documents, active)

        def cannot_tell(names):
            raise Refused("it is loading")
        for now, listed, left, told in ((0, cannot_tell, [lost, new, erased], []), (10, {lost, new}.intersection, [lost, new], []),
                                        (60, {lost, new}.intersection, [lost, new], [f"documents/a/{lost}"]), (70, {new}.intersection, [new], [])):
            mirror.run(active.documents.digests(), listed, now)
            self.assertEqual((other.documents.names("a"), mirror.spared(now)), (left, told))
            self.assertEqual(bool(mirror.problem(now + 60)), listed is cannot_tell)

    def test_documents_are_read_again_each_week_across_restarts(self):
        name, good = f"{'a' * 32}-{'1' * 32}", self.rng.randbytes(200)
        own, *others = (Holder(self.folder, each, {name: good}) for each in "abc")

        def after(now):
            rereading = Rereading(own.here, own.documents)
            for _ in range(2):
                rereading.go_on(others, now)
            return own.documents.read(name)
        own.documents.write(name, flipped(good, 99))
        self.assertEqual(after(WEEK), good)
        own.documents.write(name, good[:99])
        self.assertEqual((after(WEEK + 1), after(2 * WEEK)), (good[:99], good))
        others[0].documents.write(name, flipped(good, 99))
        self.assertEqual(after(3 * WEEK), good)


if __name__ == "__main__":
    with unittest.mock.patch("os.fsync"):  # no power is cut here, and the waiting would be most of the time
        unittest.main()
