#!/usr/bin/python3
"""What a restore ends again, from the list of erasures."""
import pathlib
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "services"))
from admin.backup import access, erasures

ROLE, PORTAL, READER = "account/staff.1 role:MassAIMH:1", "portal/MA access", "reader/r access"
# A right, its changes in the order of time, what is ended again, and whether something must be given again.  The data knows
# the changes that have a star.
CASES = [(ROLE, "given* ended", ["account"], False), (ROLE, "ended", ["account"], False), (ROLE, "given* ended*", [], False),
         (ROLE, "given* ended given", [], True), (ROLE, "ended given*", [], False), (ROLE, "ended given* ended", ["account"], False),
         (PORTAL, "given* ended given", ["portal"], True), (PORTAL, "ended given*", [], False), (PORTAL, "given", [], True),
         (READER, "ended", ["reader"], False), (READER, "ended given", [], True), ("operator/ann access", "ended", ["operator"], False),
         ("reader/r papers:VAIMH", "given* ended", ["reader"], False), ("reader/r papers:VAIMH", "ended given", [], True),
         ("portal/MA token", "00* 01", ["keys"], True), ("portal/MA token", "00 01 02*", [], False)]


def news(right, values):
    marks = {f"[intake:1 {time}-0 {right} {value.rstrip('*')}]": value.endswith("*") for time, value in enumerate(values.split(), 9)}
    return access.news(access.changes_of(filter(marks.get, marks)), access.changes_of(marks))


class Access(unittest.TestCase):
    def test_cases(self):
        for right, values, ended, is_lost in CASES:
            with self.subTest(right=right, values=values):
                self.assertEqual([ending.kind for ending in access.endings(news(right, values))], ended)
                self.assertEqual(bool(access.to_give_again(news(right, values), set())), is_lost)

    def test_a_role_that_is_held_is_not_lost(self):
        self.assertEqual(access.to_give_again(news(ROLE, "ended given"), {("staff.1", "MassAIMH", "coordinator")}), [])

    def test_a_lost_role_is_named_by_its_address(self):
        self.assertIn("of robin@example.org at", access.to_give_again(news(ROLE, "given"), set(), {"staff.1": "robin@example.org"})[0])

    def test_an_agreement_ends_without_the_reader(self):
        self.assertEqual(access.endings(news("reader/r papers:VAIMH", "ended"))[0].data, {"association": "VAIMH"})

    def test_the_same_key_again_pushes_none_out(self):
        self.assertEqual(access.endings(news("portal/MA key", "61 62 63 63"))[0].data, {"curve_public_keys": ["b", "c"]})

    def test_a_torn_entry_takes_no_other_with_it(self):
        with tempfile.NamedTemporaryFile() as file:
            file.write(f"[intake:1 1-0 portal/M<P-1>\n<P-[intake:1 2-0 {PORTAL} ended]\n".encode() + b"\xff")
            file.flush()
            self.assertTrue(erasures.reading_of(pathlib.Path(file.name)).faults)
            self.assertEqual(erasures.marks(pathlib.Path(file.name)), {"<P-1>", f"[intake:1 2-0 {PORTAL} ended]"})


if __name__ == "__main__":
    unittest.main()
