#!/usr/bin/python3
"""Every entry script of services/admin reads its options in the same way, and a wrong one changes nothing."""
import os
import pathlib
import re
import socket
import subprocess
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
# The script, a command of it, one of its options cut short, and the exit code for wrong options.
SCRIPTS = [("backup/main.py", ["restore", "file"], "--for", os.EX_CONFIG),
           ("keys/rotation.py", ["retire", "links"], "--ye", os.EX_CONFIG),
           ("machines/commands.py", ["leave"], "--ye", os.EX_CONFIG),
           ("canary/run", [], "--reg=US-MA", 2)]


class Options(unittest.TestCase):
    def setUp(self):
        self.state = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()), "state")
        self.port = self.enterContext(socket.create_server(("127.0.0.1", 0))).getsockname()[1]

    def call(self, script, *words):
        place = [f"--state={self.state}", *([f"--port={self.port}"] if script == "canary/run" else [])]
        done = subprocess.run([ROOT / "deploy" / script, *place, *words], capture_output=True, text=True, check=False)
        self.assertFalse(self.state.exists())
        return done

    def test_unknown_and_abbreviated_options_are_refused(self):
        for script, command, short, code in SCRIPTS:
            for words in ([*command, "--dry-run"], [*command, short], ["--js", *command]):
                with self.subTest(script=script, words=words):
                    done = self.call(script, *words)
                    self.assertEqual((done.returncode, done.stdout), (code, ""))
                    self.assertIn("unrecognized arguments", done.stderr)

    def test_help_and_version_stand_anywhere(self):
        release = re.search(r"project\(endorse VERSION (\S+)", (ROOT / "CMakeLists.txt").read_text())[1]
        for script, command, _, _ in SCRIPTS:
            for option, said in (("-h", "usage: "), ("--version", f" {release}\n")):
                for words in ([option], [*command, option]):
                    with self.subTest(script=script, words=words):
                        done = self.call(script, *words)
                        self.assertEqual(done.returncode, 0)
                        self.assertIn(said, done.stdout)

    def test_a_missing_installation_is_named(self):
        """The canary's 1 would say that it found a leak."""
        for script, command, code in (("backup/main.py", ["save"], 1), ("keys/rotation.py", ["list"], 1), ("canary/run", [], 2)):
            with self.subTest(script=script):
                done = self.call(script, *command)
                self.assertEqual(done.returncode, code)
                self.assertIn(f"There is no installation in {self.state}.", done.stderr)


if __name__ == "__main__":
    unittest.main()
