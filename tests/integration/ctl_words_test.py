"""What endorsectl says without a running installation."""
import json
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
CTL = pathlib.Path(os.environ.get("ENDORSE_BUILD", ROOT / "build")) / "bin" / "endorsectl"


class Words(unittest.TestCase):
    def setUp(self):
        self.state = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.state / "installation.json").write_text(
            json.dumps({"run_dir": str(self.state), "instances": {"intake": 1}}))

    def ctl(self, *words):
        return subprocess.run([CTL, "--state", self.state, *words], capture_output=True, text=True, timeout=120)

    def test_a_silent_worker_has_no_uptime_and_no_progress(self):
        self.assertEqual(self.ctl("workers").stdout.splitlines()[1].split(), ["intake.0", "silent", "-", "-", "-", "-"])

    def test_policy_commands_read_the_installations_folder(self):
        shipped = ROOT / "deploy/policy"
        own = shutil.copytree(shipped, self.state / "policy")
        (own / "MassAIMH.conf").unlink()
        (self.state / "installation.json").write_text(json.dumps({"policy_dir": str(own)}))
        self.assertIn(f'"folder": "{own}"', self.ctl("policy", "check", "--json").stdout)
        self.assertEqual(self.ctl("policy", "show", "CoAIMH").returncode, 0)
        self.assertNotEqual(self.ctl("policy", "show", "MassAIMH").returncode, 0)
        self.assertEqual(self.ctl("policy", "show", "MassAIMH", "--policy", shipped).returncode, 0)

    def test_every_command_has_help(self):
        table = (ROOT / "services/endorsectl/ctl_commands.def").read_text()
        for command in re.findall(r'^CTL_(?:COMMAND|FORM)\("([^"]+)"', table, re.M):
            *parent, name = command.split()
            done = self.ctl(*parent, name, "--help")
            self.assertEqual(done.returncode, 0)
            self.assertRegex(done.stdout, rf"^Usage: endorsectl {command}.*\n[A-Z]")
            self.assertIn(f"\n  {name}", self.ctl(*parent, "help").stdout)

    def test_wrong_usage_shows_the_help_of_that_command(self):
        for command in ("", "exam", "exam assign", "show", "portals push", "audit acknowledge", "import undo"):
            done = self.ctl(*command.split())
            self.assertEqual((done.returncode, done.stdout), (78, ""))
            self.assertEqual(done.stderr, self.ctl(*command.split(), "--help").stdout)
        self.assertEqual(self.ctl("stats").returncode, 78)

    def test_every_requirement_has_a_name(self):
        names = (ROOT / "services/endorsectl/ctl_names.def").read_text()
        for table in ("intake/requirements/requirements.def", "renewal/standing_needs.def"):
            codes = re.findall(r'^\w+\(\w+, ("[^"]+")', (ROOT / "services" / table).read_text(), re.M)
            self.assertTrue(codes)
            self.assertEqual([code for code in codes if f'"requirement", {code}' not in names], [],
                             "add these to services/endorsectl/ctl_names.def")


if __name__ == "__main__":
    unittest.main()
