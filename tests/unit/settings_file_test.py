#!/usr/bin/python3
"""Scripts read endorse.conf as the programs do, however it was saved."""
import contextlib
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

from admin.backup import far_copy, marks
from admin.installation import SHARE, Installation, Refused

NEW, OLD = 'backup_dir = "/new"\n', 'backup_dir = "/old"\n'
MEAN_NEW = {"a byte order mark": "\ufeff" + NEW, "a block comment": f"{NEW}/* Before the move:\n{OLD}*/\n", "line comments": f"{NEW}# {OLD}// {OLD}",
            "Windows' line ends": "sandbox = no\r\nbackup_dir = /new\r\n", "the last one": OLD + NEW, "single quotes": "backup_dir='/new' # moved",
            "two on a line": "sandbox = no " + NEW, "a value on the next line": 'backup_dir =\n  "/new"', "an escape": r'backup_dir = "/\x6eew"',
            "a name in a value": f"{NEW}mail_from = '\n{OLD}'", "a name of another release": "since_then = 1\n" + NEW}
MISTAKEN = OLD + 'mail_from "endorse@association.example"\n'


class SettingsFile(unittest.TestCase):
    def setUp(self):
        self.here = Installation(pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())))

    def test_each_way_of_writing(self):
        for way, text in MEAN_NEW.items():
            with self.subTest(way):
                self.here.config.write_bytes(text.encode())
                self.assertEqual(self.here.setting("backup_dir"), "/new")

    def test_an_address_without_quotes_has_no_comment(self):
        self.here.config.write_text("public_url = https://endorse.example // moved\n")
        self.assertEqual(self.here.setting("public_url"), "https://endorse.example")

    def test_a_mistake_is_named_with_its_line(self):
        self.here.config.write_text(MISTAKEN)
        done = subprocess.run([SHARE / "service", "doors"], env=os.environ | self.here.places(self.here.config), capture_output=True, text=True)
        self.assertEqual((done.returncode, done.stdout), (78, ""))
        self.assertIn(f"{self.here.config}:2: ", done.stderr)

    def test_a_comment_that_never_ends_is_a_mistake(self):
        self.here.config.write_text(f"{OLD}/* Before the move:\nsandbox = yes\n")
        done = subprocess.run([SHARE / "service", "doors"], env=os.environ | self.here.places(self.here.config), capture_output=True, text=True)
        self.assertEqual((done.returncode, done.stdout), (78, ""))
        self.assertIn(f"{self.here.config}:2: this comment has no */", done.stderr)

    def test_after_a_mistake_backups_go_by_the_last_start(self):
        self.here.config.write_text(MISTAKEN)
        self.assertEqual(self.here.backups(), self.here.default_backups())
        (self.here.state / "installation.json").write_text(json.dumps({"settings": {"backup_dir": "/new"}}))
        self.assertEqual((self.here.backups(), self.here.setting("backup_keep_days", "14")), (pathlib.Path("/new"), "14"))

    def describe(self, settings):
        """Writes installation.json as a start does."""
        self.here.config.write_text(settings)
        (self.here.state / "door.public").touch()
        places = {"share": SHARE, "bin": self.here.endorsectl.parent, "state_dir": self.here.state, "config_file": self.here.config}
        subprocess.run(["bash", "-ec", '. "$share/state.sh"; guard_files() { :; }; parse_settings; write_installation'],
                       env=os.environ | places, check=True)
        return (self.here.state / "installation.json").read_text()

    def test_the_copy_command_stays_in_the_settings_file(self):
        described = self.describe(NEW + "backup_copy_command = 'true --password marzipan'\n")
        self.assertIn("/new", described)
        self.assertNotIn("marzipan", described)

    def test_after_a_mistake_a_copy_that_was_set_up_fails_aloud(self):
        for settings, is_set_up in (NEW, False), ("backup_copy_command = 'true'\n", True):
            self.describe(settings)
            self.here.config.write_text(MISTAKEN)
            with contextlib.suppress(Refused):
                far_copy.run(self.here)
            self.assertEqual(f"{self.here.config}:2: " in marks.troubles(self.here.state).get(marks.COPY_FAILED, ""), is_set_up)


if __name__ == "__main__":
    unittest.main()
