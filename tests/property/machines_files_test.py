#!/usr/bin/python3
"""Files reach another machine whole, wherever the line breaks and whoever is active next, and no byte of an audit copy
is ever lost (services/admin/machines/SPEC.md 4)."""
import contextlib
import pathlib
import random
import tempfile
import unittest

from admin.installation import Refused
from admin.machines.files import Files, Mirror
from admin.machines.members import Machine

PLAIN = ("secrets/intake.secrets", "secrets/courier.secrets", "own/exam/rules/a b.conf", "imports/1", "door.public")


def new_files(folder, name):
    for part in ("audit", "secrets", "imports", "own/exam/rules"):
        pathlib.Path(folder, name, part).mkdir(parents=True)
    return Files(Machine(pathlib.Path(folder, name), pathlib.Path("endorsectl")))


def logs(files):
    return {path.name: path.read_bytes() for path in sorted(files.here.audit().glob("*.log"))}


def history(files):
    return b"".join(logs(files).values())


def plain(files):
    return {name: (files.path(name).read_bytes(), files.path(name).stat().st_mode) for name in PLAIN if files.path(name).exists()}


def work(files, rng):
    number = max(1, len(logs(files)) + (rng.random() < 0.3))
    with files.open(f"audit/0001-{number:06}.log", "ab") as log:
        log.write(rng.randbytes(rng.choice((8, 16))))
    path = files.path(rng.choice(PLAIN))
    if path.exists():
        path.unlink()
    else:
        path.write_bytes(rng.randbytes(rng.randrange(1000)))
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
        Mirror(target, source.listing(), fetch, {}).run()
        return True
    return False


class Copies(unittest.TestCase):
    def check_round(self, active, other, rng):
        for _ in range(rng.randrange(4)):
            work(active, rng)
        logs_before, history_before, plain_before = logs(other), history(other), plain(other)
        if copy(active, other, rng.randrange(6)):
            self.assertEqual((logs(other), plain(other)), (logs(active), plain(active)))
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


if __name__ == "__main__":
    unittest.main()
