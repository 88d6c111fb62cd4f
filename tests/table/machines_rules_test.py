#!/usr/bin/python3
"""What an agent does and tells, for each state of the group."""
import dataclasses
import itertools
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
    return changed(Report(address, MEMBERS, changed(store), changed(sentinel), FilesState("A", 98), list("ABC"), is_active=not follows,
                          release="2.0"))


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

    def test_when_the_chain_orders_itself(self):
        star = {"follows": "A", "uptime": 20}
        self.check(lambda me, reports: "".join(conditions.order_due(me, reports)), "A", [
            ("all is well", group(), ""),
            ("a star", group(C=star), "ABC"),
            ("the one that has run longer is second", group(B={"uptime": 9}, C=star), "ACB"),
            ("... unless it could not take over", group(B={"is_electable": False}, C=star), "ACB"),
            ("... or is cut off", group(B=CUT, C=star), "ACB"),
            ("an old primary is back", group(C=RESTARTED | {"follows": "", "beat": 50}), "ABC"),
            ("... with newer data", group(C=RESTARTED | {"follows": "", "beat": 101}), ""),
            ("a Sentinel remembers the star", group(B={"candidates": ["B", "C"]}), "ABC"),
            ("no one confirms", group(A=UNCONFIRMED, C=star), ""),
            *((str(fault), group(C=star | fault), "") for fault in (
                {"is_syncing": True}, {"is_loading": True}, {"has_doubts": True}, {"primary": "C"}, {"sentinel": None}, {"hears": ["A", "C"]}))])

    def test_in_any_state_one_machine_at_most_orders_and_the_second_stays(self):
        states = [[{"follows": follows} | fault for follows in {"", *"ABC"} - {address}
                   for fault in ({}, CUT, {"primary": "B", "is_confirmed": True})] for address in "ABC"]
        for a, b, c in itertools.product(*states):
            reports = group(A=a, B=b, C=c)
            orders = list(filter(None, (conditions.order_due(me, reports) for me in reports.values())))
            self.assertLessEqual(len(orders), 1)
            for first, second, third in orders:
                self.assertEqual((reports[second].store.follows, reports[second].store.is_receiving, reports[third].leads()), (first, True, False))
                self.assertTrue(conditions.against_switch(MEMBERS, reports))

    def test_when_a_switch_is_safe(self):
        self.check(lambda me, reports: not conditions.against_switch(MEMBERS, reports), "A", [
            ("all is well", group(), True),
            ("the active one is upgraded last", group(A={"data_format": -1}), True),
            ("a program fails there", group(A={"failing": ["exam"]}), True),
            ("none starts there", group(A={"is_active": False, "problem": "no space"}, B={"files": FilesState("C", 3)}), True),
            ("a file is damaged there", group(B={"spared": ["door.public"]}), True),
            *((f"first: {fault}", group(A=fault), False) for fault in (UNCONFIRMED, {"problem": "a mistake"})),
            *((f"second: {fault}", group(B=fault), False) for fault in (
                GONE, CUT, {"is_electable": False}, {"data_format": -1}, {"files": FilesState("A", 3)}, {"problem": "no space"})),
            *((f"third: {fault}", group(C=fault), False) for fault in (
                GONE, CUT, {"follows": "A"}, {"is_syncing": True}, {"is_resting": True}, {"has_doubts": True}))])

    def test_which_program_cannot_start(self):
        for name, looks, expected in (("a long start", [(7, False)] * 50, False), ("stopped", [(0, False)] * 4, True),
                                      ("dies when ready", [(pid, True) for pid in range(1, 5)], True),
                                      ("dies late in each start", [(pid // 10, False) for pid in range(10, 50)], True),
                                      ("one restart", [(7, True)] * 2 + [(0, False), (8, False)], False),
                                      ("mended", [(0, False)] * 9 + [(7, True)] * 2, False)):
            life = rules.Life()
            for look in looks:
                life = rules.life_after(life, *look)
            self.assertEqual(life.setbacks >= rules.FAILING_AFTER, expected, name)

    def test_what_every_machine_tells_of_the_others(self):
        self.check(lambda me, reports: conditions.find(MEMBERS, reports) | conditions.of_backups(reports), "C", [
            ("a program", group(A={"failing": ["exam"]}), {"program-cannot-start": ["on A, these do not start: exam"]}),
            ("damage", group(B={"spared": ["door.public"]}), {"active-damaged": ["damaged or missing on A: door.public"]}),
            ("... of an earlier primary", group(B={"spared": ["door.public"], "files": FilesState("C", 98)}), {}),
            ("backups", group(A={"backups": {"failed": "a"}}, B={"backups": {"failed": "b"}}), {"failed": ["B: b"]})])
        self.assertEqual([row["release"] for row in conditions.roster(MEMBERS, group(B={"release": "2.1"}, C=GONE))], ["2.0", "2.1", "unknown"])

    def test_whose_store_may_say_that_a_document_is_gone(self):
        self.check(rules.is_in_step, "C", [("in step", group(), True), ("cut off", group(C=CUT), False), ("behind", group(C={"beat": 90}), False)])

    def test_a_later_release_may_tell_more(self):
        told = dataclasses.asdict(group()["B"]) | {"new": 1}
        told["store"]["new"] = 1
        self.assertEqual(Report.read(told), group()["B"])


if __name__ == "__main__":
    unittest.main()
