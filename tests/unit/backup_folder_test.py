#!/usr/bin/python3
"""The folder of the backups: which ones stay, and how the manual's commands copy it."""
import dataclasses
import errno
import io
import os
import re
import socket
import subprocess
import sys
import tarfile
import tempfile
import unittest
from pathlib import Path
from unittest import mock

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "services"))
from admin.backup import archive, catalog, commands, erasures, far_copy, marks, retention  # noqa: E402
from admin.installation import Installation, Refused, locked  # noqa: E402
from admin.repair import commands as repair, notes, slow_pass, sources  # noqa: E402
from admin.repair.damage import Damage  # noqa: E402

# Newest first, with * on those that stay.  "a1" is damage 1 in file a, and "A1" is the same, given up.
RETENTION = ["ok* ok unchecked failed", "failed unchecked ok* ok", "a1* a1 ok* ok unchecked", "a1,b1* a1,b1 a1* a1 ok*",
             "a1,a2* a1* a1 ok*", "a1* a1,b1 a1 ok*", "A1* a1 ok", "a1* a1 unchecked* failed*", "ok* a1 ok", "a1* ok* a1 ok",
             "a1* unchecked* ok*", "unchecked* unchecked*"]


class Retention(unittest.TestCase):
    def test_rows(self):
        for row in RETENTION:
            backups = [catalog.Backup(Path(f"{place} {word}"), 0, 0, proved_ms="unchecked" not in word, failure="x" * ("failed" in word),
                                      lacks=tuple(Damage(file.lower(), why, file.isupper()) for file, why in re.findall(r"(\w)(\d)", word)))
                       for place, word in enumerate(row.split())]
            self.assertEqual(set(retention.held(backups)), {each.file for each in backups if "*" in each.file.name}, row)


class Folder(unittest.TestCase):
    def setUp(self):
        self.top = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="endorse folder ")))
        self.here, self.folder = Installation(self.top / "state"), self.top / "state/backups"
        for name in ("audit/key.public", "secrets/admin.secrets", "backups/endorse-abcd1234-erasures.txt"):
            (self.here.state / name).parent.mkdir(parents=True)
            (self.here.state / name).write_text("abcd1234")
        self.here.backups, self.here.audit = lambda: self.folder, lambda: self.here.state / "audit"  # saves a shell each time

    def add(self, day, is_old=False, lacks=()):
        file = self.folder / f"endorse-abcd1234-202601{day:02}T031500Z.age"
        file.write_text("good")
        if is_old:
            os.utime(file, (day, day))
        catalog.record(dataclasses.replace(catalog.unchecked(file), sha256=catalog.digest_of(file), proved_ms=day * 1000,
                                           data_ms=day * 1000, lacks=lacks))
        return file

    def rot(self, file):
        before = file.stat()
        file.write_text("gond")
        os.utime(file, ns=(before.st_atime_ns, before.st_mtime_ns))

    def step(self):
        """Returns the day of the backup that Health speaks of, and the conditions."""
        with (mock.patch.object(slow_pass, "folders", **{"outside.return_value": []}), mock.patch.object(slow_pass, "small_files"),
              mock.patch.object(slow_pass, "check_store")):
            slow_pass.step(notes.Site(self.here.state))
        return int((self.here.state / marks.SAVED).stat().st_mtime), set(marks.troubles(self.here.state))

    def test_status_follows_the_folder(self):
        whole, incomplete, newest = self.add(1), self.add(2, lacks=(Damage("a", "flipped", False),)), self.add(3)
        marks.put(self.here.state, marks.SAVED, str(newest), 3000)
        commands.watch_folder(self.here, False)
        self.assertEqual(self.step(), (3, set()))
        self.rot(newest)
        with mock.patch.object(catalog, "record", side_effect=OSError(errno.EROFS, "")):
            self.assertEqual(self.step(), (2, {marks.CHECK_FAILED, marks.LACKS}))
        self.assertIn(f"{newest.name}  failed", commands.show_list(self.here, None).text)
        incomplete.unlink()
        self.assertEqual(self.step(), (1, {marks.CHECK_FAILED}))
        self.rot(whole)
        self.assertEqual(self.step(), (0, {marks.CHECK_FAILED}))
        self.folder.rename(self.top / "unmounted")
        self.assertEqual(self.step(), (0, {marks.CHECK_FAILED, marks.GONE}))
        marks.put(self.here.state, marks.SAVED, str(self.top / "carried off.age"), 4000)
        self.assertEqual(self.step()[0], 4)

    def test_whoever_finds_damage_tells(self):
        self.here.config.write_text("backup_copy_command = true")
        self.add(1)
        for day, command in enumerate((lambda: far_copy.copy(self.here, False), lambda: commands.show_list(self.here, None), self.repair), 2):
            with self.subTest(day):
                marks.clear(self.here.state, marks.CHECK_FAILED)
                marks.put(self.here.state, marks.SAVED, str(newest := self.add(day)), day * 1000)
                newest.write_text("cut")
                self.assertIn(newest.name, command().text)
                self.assertIn(newest.name, marks.text(self.here.state, marks.CHECK_FAILED))
                self.assertEqual((self.here.state / marks.SAVED).stat().st_mtime, 1)
        marks.clear(self.here.state, marks.CHECK_FAILED)
        marks.put(self.here.state, marks.SAVED, str(self.add(9)), 9000)
        self.assertIn("backup check", commands.show_list(self.here, None).text)
        self.assertEqual(marks.troubles(self.here.state), {}, "known damage does not undo the remedy")

    def repair(self, *mended):
        with mock.patch.object(repair.Mending, "run", lambda done: done.mended.update(dict.fromkeys(mended, "found"))):
            return repair.repair(notes.Site(self.here.state), None, None, False, False, False, False)

    def test_a_backup_lacks_what_was_found_again(self):
        marks.put(self.here.state, marks.SAVED, str(file := self.add(1, lacks=(Damage("audit/a.log", "missing", True),))), 1000)
        proved = catalog.read(file)
        self.repair("audit/a.log")
        self.assertEqual(marks.troubles(self.here.state), {marks.LACKS: "audit/a.log"})
        self.assertEqual(self.step(), (1, {marks.LACKS}))
        self.assertEqual(catalog.with_known_lacks(proved).verdict(), "incomplete")

    def test_redis_stays_away(self):
        (self.here.state / "lock").touch()
        with locked(self.here.state / "lock", ""), mock.patch("admin.installation.REDIS_SECONDS", 0, create=True):
            self.assertRaisesRegex(Refused, "Redis did not answer", self.repair)
            self.assertRaisesRegex(Refused, "Redis did not answer", commands.save, self.here, None, [], False)

    def test_a_save_reads_the_older_backups(self):
        self.rot(older := self.add(1))
        self.add(2)
        self.assertIn(older.name, "".join(commands.delete_old(self.here)))
        self.assertEqual(catalog.read(older).verdict(), "failed")

    def test_nothing_is_deleted_while_the_settings_have_a_mistake(self):
        old, _ = self.add(1, is_old=True), self.add(2)
        self.here.config.write_text('backup_keep_days = 36500\nmail_from "endorse@association.example"\n')
        said = "".join(commands.delete_old(self.here))
        self.assertTrue(old.exists())
        self.assertIn(f"{self.here.config}:2: ", said)

    def test_advice_names_a_backup_that_can_be_restored(self):
        site, (good, rotten, failed) = notes.Site(self.here.state), map(self.add, (1, 2, 3))
        failed.write_text("cut")
        for spoiled, named in (rotten, f"'{good}'"), (good, "FILE"):
            self.rot(spoiled)
            for lost in "redis", "secrets/admin.secrets":
                said = "\n".join(repair.advice(mock.Mock(here=site, is_running=False, left=[Damage(lost, "missing")],
                                                         sources=sources.Sources(site, None, None, False))))
                self.assertEqual(re.findall("backup restore (.*)", said), [f"{named} --key KEPT-KEY"])
                self.assertIn("off this machine", said)

    def test_a_save_without_the_audit_folder(self):
        self.here.audit().rename(self.top / "unmounted")
        self.assertRaisesRegex(Refused, "audit is missing.*endorsectl repair", commands.save, self.here, None, [], False)

    def follow_manual(self, tool):
        line, = re.findall(rf"(?m)^backup_copy_command = '{tool} .*", (ROOT / "deploy/manual/backup.md").read_text())
        line, replaced = re.subn(r'"[^" ]+:endorse/', f'"{self.top}/far/', line)
        self.assertEqual(replaced, 1)
        self.here.config.write_text(line)
        far = self.top / "far" / socket.gethostname()
        expired, lost, damaged, _ = self.add(1, is_old=True), self.add(2), self.add(3), self.add(4)
        (self.folder / ".abcd1234.age-partial").touch()
        far_copy.copy(self.here, False)
        names = {file.name for file in self.folder.glob("endorse-*")}
        self.assertEqual(set(os.listdir(far)), names)

        lost.unlink()
        damaged.write_text("cut")
        (self.folder / "endorse-abcd1234-erasures.txt").write_text("<P-1>\n")
        commands.delete_old(self.here)
        commands.keep_erasures(self.here)
        names -= {expired.name, catalog.proof_of(expired).name}
        self.assertEqual(set(os.listdir(far)), names)
        self.assertEqual({catalog.read(file).verdict() for file in catalog.files_in(far)}, {"proven"})
        self.assertEqual(erasures.marks(far / "endorse-abcd1234-erasures.txt"), {"<P-1>"})

        known, near = self.here.audit() / "erasures", erasures.list_in(self.folder, self.here)
        erasures.append(known, ["<P-1>", "<P-2>"])
        whole = known.read_bytes()
        far_copy.copy(self.here, False)
        self.assertEqual(erasures.read(far / near.name), {"P-1", "P-2"}, "a stale list is refreshed")
        near.write_text("")
        known.write_bytes(whole[:-23])
        self.assertRaisesRegex(Refused, "must not replace", far_copy.copy, self.here, False)
        near.write_text("")
        known.write_bytes(whole)
        far_copy.copy(self.here, False)
        self.assertEqual(erasures.read(far / near.name), {"P-1", "P-2"}, "an emptied list is written anew")

        self.folder.rename(self.top / "unmounted")
        self.folder.mkdir()
        fresh = self.add(5)
        self.assertRaisesRegex(Refused, "Mount its disk", far_copy.copy, self.here, False)
        self.assertIn("--new-folder", marks.troubles(self.here.state)[marks.COPY_FAILED])
        far_copy.copy(self.here, True)
        self.assertEqual(set(os.listdir(far)), names | {fresh.name, catalog.proof_of(fresh).name})
        self.assertEqual(marks.troubles(self.here.state), {})

    def test_rsync(self):
        self.follow_manual("rsync")

    def test_rclone(self):
        self.follow_manual("rclone")

    def test_an_empty_folder_is_not_copied(self):
        self.here.config.write_text("backup_copy_command = true")
        self.assertRaisesRegex(Refused, "no good backup", far_copy.copy, self.here, True)

    def test_a_copy_that_hangs_or_fails_halfway(self):
        self.assertRaisesRegex(Refused, "took longer", far_copy.run_command, "tail -f /dev/null | cat", self.folder, [], 0.05)
        self.assertRaisesRegex(Refused, "ended with 1", far_copy.run_command, "false | cat; true", self.folder, [], 60)

    def test_a_command_that_fails_or_stalls_leaves_its_output(self):
        for ending in "exit 7", "tail -f /dev/null":
            with mock.patch.object(far_copy, "note") as note:
                self.assertRaises(Refused, far_copy.run_command, f"echo out; echo err >&2; {ending}", self.folder, [], 2)
            note.assert_called_once_with("out\nerr")

    def test_a_backup_that_rots_gives_its_place_to_an_older_one(self):
        _, older, rotten = (self.add(day, is_old=True) for day in (1, 2, 3))
        rotten.write_text("gond")
        os.utime(rotten, (3, 3))
        newest = self.add(4, lacks=(Damage("a", "flipped", False),))
        commands.delete_old(self.here)
        self.assertEqual([(file, catalog.read(file).verdict()) for file in catalog.files_in(self.folder)],
                         [(newest, "incomplete"), (rotten, "failed"), (older, "proven")])

    def test_a_unit_that_was_killed(self):
        for result, troubles in ("success", []), ("oom-kill", [marks.FAILED]):
            with mock.patch.dict(os.environ, SERVICE_RESULT=result):
                commands.unit_ended(self.here, marks.FAILED)
            self.assertEqual(list(marks.troubles(self.here.state)), troubles)

    def test_a_bad_sector_costs_only_itself(self):
        (self.top / "file").write_bytes(b"x" * 9000)
        with (mock.patch("os.pread", side_effect=[b"x" * 4096, OSError(errno.EIO, ""), b"x" * 808]),
              tarfile.open(fileobj=(out := io.BytesIO()), mode="w") as tar):
            archive.add_tree(tar, self.top / "file", "state/documents/a/file")
        self.assertIn(b"x" * 4096 + bytes(4096) + b"x" * 808, out.getvalue())

    def test_named_files_are_unpacked(self):
        subprocess.run("age-keygen -o key 2>/dev/null && tar -cz state | age -e -i key >whole && head -c -1 whole >short",
                       shell=True, cwd=self.top, check=True)
        key, out = self.top / "key", self.top / "out"
        archive.unpack_files(self.top / "whole", key, out, ["audit/*", "secrets", "documents/a/absent"])
        self.assertEqual(set(out.glob("*/*")), {out / "audit/key.public", out / "secrets/admin.secrets"})
        self.assertRaisesRegex(Refused, "damaged", archive.unpack_files, self.top / "short", key, out, ["audit"])
        self.assertRaises(archive.WrongKey, archive.unpack_files, self.top / "whole", out / "audit/key.public", out, ["audit"])


if __name__ == "__main__":
    unittest.main()
