"""What endorsectl says without a running installation."""
import json
import os
import pathlib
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


if __name__ == "__main__":
    unittest.main()
