#!/usr/bin/python3
"""What an agent does and tells, for each state of the group (services/admin/machines/SPEC.md 2 and 3)."""
import dataclasses
import unittest

from admin.machines import conditions, rules
from admin.machines.members import Members
from admin.machines.reports import FilesState, Report, SentinelState, StoreState

MEMBERS = Members(8080, ["A", "B", "C"], must_confirm=True)
GONE = None
CUT = {"is_receiving": False}
RESTARTED = CUT | {"was_in_step": False, "offset": 0, "history": "its own"}
UNCONFIRMED = {"is_confirmed": False}


def machine(address, follows, changes):
    def changed(part):
        return dataclasses.replace(part, **{name: value for name, value in changes.items() if hasattr(part, name)})
    store = StoreState(follows, beat=100, files_beat=97, history="shared", offset=5000, is_confirmed=not follows, is_receiving=bool(follows),
                       was_in_step=bool(follows), is_electable=bool(follows), uptime=900)
    sentinel = SentinelState("A", ["B"], sorted(set("ABC") - {address}), others_heard=2)
    return changed(Report(address, MEMBERS, changed(store), changed(sentinel), FilesState("A", 98), list("ABC"), is_active=not follows))


def group(**changes):
    """A good chain A, B, C, but for the changes."""
    return {address: machine(address, follows, changes.get(address, {})) for address, follows in zip("ABC", ("", "A", "B"))
            if changes.get(address, {}) is not GONE}


class Rules(unittest.TestCase):
    def check(self, rule, address, rows):
        for name, reports, expected in rows:
            with self.subTest(name):
                self.assertEqual(rule(reports[address], reports), expected)

    def test_who_may_take_over(self):
        star = {"follows": "A"}
        self.check(rules.is_electable, "B", [
            ("in step", group(), True),
            ("the first is lost", group(A=GONE, B=CUT), True),
            ("the third confirmed while it was cut off", group(A=GONE, B=CUT, C=star | {"beat": 140}), False),
            ("... and has restarted since", group(A=GONE, B=CUT, C=star | RESTARTED | {"beat": 140}), False),
            ("... and is still loading", group(A=GONE, B=CUT, C=star | {"is_loading": True, "beat": 0}), False),
            ("the third cannot say what it has", group(A=GONE, B=CUT, C=GONE), False),
            ("star: one write behind", group(A=GONE, B=CUT, C=star | {"offset": 5001}), False),
            ("star: level", group(A=GONE, B=CUT, C=star), True),
            ("star: the other's offset went with a restart", group(A=GONE, B=CUT, C=star | RESTARTED), False),
            ("power is back, and the first may still boot", group(A=GONE, B=RESTARTED | {"uptime": 59}, C=RESTARTED), False),
            ("... but does not", group(A=GONE, B=RESTARTED | {"uptime": 60}, C=RESTARTED), True),
            ("its data went back behind its files", group(A=GONE, B=RESTARTED | {"beat": 97}, C=RESTARTED | {"beat": 90}), False),
            ("it lacks lines that left Redis", group(B={"files": FilesState("A", 96)}), False),
            ("the programs do not wait for it yet", group(B={"files_beat": 0}), False)])

    def test_who_may_be_copied(self):
        self.check(rules.may_be_copied, "A", [
            ("one other agrees", group(B=GONE), True),
            ("an old disk", group(A={"beat": 99}), False),
            ("no one can tell", group(B=GONE, C=GONE), False),
            ("one cannot tell yet", group(B={"is_loading": True, "beat": 0}), False),
            ("the founder", group(A={"members": Members(8080, ["A"])}, B=GONE, C=GONE), True)])

    def test_when_the_third_steps_in(self):
        self.check(rules.primary_in_need, "C", [
            ("all is well", group(), ""),
            ("the second is lost", group(A=UNCONFIRMED, B=GONE), "A"),
            ("the second is cut off", group(A=UNCONFIRMED, B=CUT), "A"),
            ("the second has restarted and loads", group(A=UNCONFIRMED, B=RESTARTED | {"is_loading": True}, C=CUT), "A"),
            ("... or gets a whole copy", group(A=UNCONFIRMED, B=RESTARTED | {"is_syncing": True}, C=CUT), "A"),
            ("... and the third would need one too", group(A=UNCONFIRMED, B={"is_syncing": True}, C=RESTARTED), ""),
            ("... or is getting one", group(A=UNCONFIRMED, B={"is_syncing": True}, C={"is_syncing": True}), ""),
            ("... or cannot tell, before an upgrade", group(A=UNCONFIRMED | {"history": ""}, B={"is_syncing": True}, C={"history": ""}), ""),
            ("the first has restarted, and owes the second a copy", group(A=UNCONFIRMED | RESTARTED | {"owes_copy": ["B"]}, B=CUT), ""),
            ("... and the second is lost meanwhile", group(A=UNCONFIRMED | RESTARTED | {"owes_copy": ["B"]}, B=GONE), "A"),
            ("the second was promoted", group(A=UNCONFIRMED, B={"follows": ""}), ""),
            ("Sentinel suspects the first", group(A=UNCONFIRMED, B=GONE, C={"has_doubts": True}), ""),
            ("the first is lost", group(A=GONE), "")])

    def test_which_files_count_as_held(self):
        self.check(lambda me, reports: rules.files_held(me, reports).beat, "A", [
            ("the second's", group(C={"files": FilesState("A", 3)}), 98),
            ("in a star, the slower one's", group(C={"follows": "A", "files": FilesState("A", 3)}), 3),
            ("not those of an earlier primary", group(B={"files": FilesState("C", 98)}), 0),
            ("not the third's", group(B=GONE), 0)])

    def test_conditions(self):
        self.check(lambda me, reports: " ".join(conditions.find(MEMBERS, reports)), "B", [
            ("all is well", group(), ""),
            ("no primary", group(A=GONE), "copies-unconfirmed two-machines"),
            ("no confirmation", group(A=UNCONFIRMED), "copies-unconfirmed"),
            *((str(fault), group(C=fault), "two-machines") for fault in (
                GONE, {"store": None}, {"sentinel": None}, {"is_proxy_up": False}, {"is_resting": True}, {"others_heard": 1},
                {"hears": ["B", "C"]}, {"data_format": -1})),
            *((str(fault), group(C=fault), "chain-disordered") for fault in (
                {"follows": "A"}, {"follows": ""}, {"candidates": ["B", "C"]}, {"others": ["A", "B", "D"]})),
            *((str(fault), group(B=fault), "copy-lags") for fault in (
                {"beat": 84}, {"files": FilesState("A", 84)}, CUT, {"is_syncing": True}, {"problem": "no space"}, {"is_electable": False}))])

    def test_commands_wait_through_each_stage_of_a_copy(self):
        self.check(lambda me, reports: conditions.lag_of(me, reports).endswith(conditions.UNDER_WAY), "C", [
            ("its source is busy", group(B={"owes_copy": ["C"]}, C=CUT), True),
            ("receiving", group(C=CUT | {"is_syncing": True}), True),
            ("loading", group(C=CUT | {"is_loading": True}), True),
            ("owed by one it no longer follows", group(A={"owes_copy": ["C"]}, C=CUT), False)])

    def test_the_chain_is_ordered_only_when_no_copy_is_under_way(self):
        self.check(lambda me, reports: conditions.unmovable(MEMBERS, reports), "A", [
            ("a star", group(C={"follows": "A"}), []),
            ("one is away", group(C=GONE), ["C does not answer"]),
            *((str(stage), group(B=RESTARTED | stage), [f"B {conditions.UNDER_WAY}"]) for stage in ({"is_loading": True}, {"is_syncing": True}))])

    def test_a_later_release_may_tell_more(self):
        told = dataclasses.asdict(group()["B"]) | {"new": 1}
        told["store"]["new"] = 1
        self.assertEqual(Report.read(told), group()["B"])


if __name__ == "__main__":
    unittest.main()
