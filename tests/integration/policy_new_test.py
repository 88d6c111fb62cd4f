#!/usr/bin/python3
"""Writing the policy of a new association with endorsectl; nothing else runs."""
import json
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

from system import BUILD, ROOT

SHIPPED = pathlib.Path(ROOT, "deploy", "policy")
MISTAKES = """association "New" {
  name = "New Example Society"
  time_zone = "America/Nowhere"
  locale = en-US
  shows_inactive = perhaps
  coordinator_email = "pat at office"
  renewal_url = "https://portal.example/{{application}}"
}
edition "soon" { }
edition "2024-01-01" {
  reviewer = 2
  training_hours = 30
  wholly_unheard_of = {1, 2}
  cycle_years = 3
  category "IFS" { rsc_hours = 7.555 }
  category "FS" { ratings = 1 }
}
"""


class NewPolicy(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="endorse-test-policy-")))
        for name in ("network.conf", "Alliance.conf"):
            shutil.copy(SHIPPED / name, self.folder)

    def policy(self, *words, code=0):
        done = subprocess.run([os.path.join(BUILD, "bin", "endorsectl"), "policy", *words], capture_output=True, text=True,
                              check=False, env=os.environ | {"ENDORSE_POLICY_DIR": str(self.folder)})
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def edit(self, name, pattern, new):
        text, count = re.subn(pattern, new, (self.folder / name).read_text(), flags=re.M)
        self.assertTrue(count, pattern)
        (self.folder / name).write_text(text)

    def values(self, association):
        figures = json.loads(self.policy("show", association, "--json"))["figures"]
        return {(row["category"], row["key"]): row["value"] for row in figures}

    def test_the_template_loads_and_shows_its_keys_with_the_values_in_force(self):
        self.policy("new", "New")
        self.policy("check", "--strict")
        inherited = self.values("New")
        # A line that would replace the different values of several categories says so.
        self.edit("New.conf", r"^( +)# (\w+ = )(?!.*the network has)", r"\1\2")
        self.assertEqual(self.values("New"), inherited)
        shown = self.policy("show", "New")
        for _, key in inherited:
            self.assertIn(key, shown, "the short file sends operators there for the other keys")

    def test_the_template_replaces_no_file(self):
        for name in ("Alliance", "network", "two words", "a/b"):
            self.policy("new", name, code=os.EX_CONFIG)
        for path in self.folder.iterdir():
            self.assertEqual(path.read_text(), (SHIPPED / path.name).read_text())

    def test_all_mistakes_come_at_once_with_the_names_there_are(self):
        (self.folder / "New.conf").write_text(MISTAKES)
        said = self.policy("check", code=1)
        expected = (":3: time_zone", ":5: shows_inactive", ":6: coordinator_email", ":7: renewal_url.*{{person}}",
                    ": disclaimer is missing", ": regions is missing", ": judged_by is missing.*submission",
                    ": exam_judged_by is missing", ':9: edition "soon"', ":11: .*did you mean reviewers",
                    ":12: .*belongs in.*category", ":13: .*currency, age_lines.*emeritus", ":15: rsc_hours",
                    r':15: category "IFS".*FS \(Infant Family Specialist\).*MHM_RF', ": .*cycle_years = 1",
                    ": .*FS has more rater_roles than ratings")
        for pattern in expected:
            self.assertRegex(said, "New.conf" + pattern)
        self.assertEqual(said.count("New.conf"), len(expected), said)
        self.assertIn(f"{len(expected) - 1} more", self.policy("show", "New", code=os.EX_CONFIG))

    def test_an_unknown_association_is_answered_with_the_known_ones(self):
        self.assertIn("Alliance", self.policy("show", "Aliance", code=1))

    def test_a_rule_is_shown_with_the_key_that_changes_it(self):
        self.assertRegex(self.policy("show", "Alliance"), r"Who decides on an application +reviewers .*\(decided_by\)")

    def test_half_hours(self):
        self.edit("Alliance.conf", "^  membership", '  category "FS" { training_hours = 7.5 }\n  membership')
        self.assertEqual(self.values("Alliance")["FS", "training_hours"], "7.5 hours")

    def test_a_new_contact_is_one_change(self):
        shutil.copytree(self.folder, self.folder / "old")
        self.edit("Alliance.conf", "^  locale", '  coordinator_name = "Pat Example"\n  locale')
        said = self.policy("diff", self.folder / "old", self.folder)
        self.assertIn("Pat Example, was none", said)
        self.assertNotIn("Currency", said)

    def test_an_announced_key_is_skipped_and_a_typing_error_is_not(self):
        self.edit("network.conf", r"\A", "new_keys = {mentor_hours, reviewers}\n")
        self.edit("Alliance.conf", "^  membership", "  mentor_hours = {1, 2}\n  reviewers = 3\n  membership")
        self.assertRegex(self.policy("check"), r"Alliance.conf:\d+: warning: .*mentor_hours")
        self.assertEqual(self.values("Alliance")["", "reviewers"], "3")
        self.edit("Alliance.conf", "mentor_hours", "mentor_huors")
        self.assertIn("mentor_huors", self.policy("check", code=1))


unittest.main()
