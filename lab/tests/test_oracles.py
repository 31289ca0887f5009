"""Each oracle reports the violation that it exists for, and accepts the nearest correct history."""

import tempfile
import unittest
from pathlib import Path
from unittest import mock

from chaoslab import oracles
from chaoslab.oracles import Acknowledgement, Run
from chaoslab.records import WriterRecords
from nslab.power import Action, Cause, PowerEvent
from peer.failover import one_survived

STEPS = {
    "command": (Action.OFF_COMMAND, Cause.BMC),
    "off": (Action.OFF, Cause.BMC),
    "on": (Action.ON, Cause.BMC),
    "reset": (Action.OFF, Cause.WATCHDOG),
    "crash": (Action.OFF, Cause.LAB),
    "button": (Action.ON, Cause.LAB),
}


def history(text: str) -> list[PowerEvent]:
    """Turns "n1 command, n1 off" into events at the times 0, 1 and so on."""
    steps = (step.split() for step in text.split(","))
    return [PowerEvent(time, node, *STEPS[step]) for time, (node, step) in enumerate(steps)]


class InterruptedTest(unittest.TestCase):
    def test_reports_a_restart_and_a_stop(self) -> None:
        runs = [Run("a", "n1", 0, 20), Run("b", "n1", 0, 9), Run("b", "n1", 10, 20), Run("c", "n1", 0, 9)]
        expected = [f"interrupted: {service} did not keep running" for service in "bc"]
        self.assertEqual(oracles.interrupted(runs, ["a", "b", "c"], 5, 15), expected)


class RanTwiceTest(unittest.TestCase):
    def test_reports_an_overlap(self) -> None:
        runs = [Run("db", "n2", 9.5, 20), Run("db", "n1", 0, 10)]
        self.assertEqual(oracles.ran_twice(runs), ["ran twice: db ran on n1 and n2 together for 0.50 s"])

    def test_reports_a_single_record_inside_a_long_run(self) -> None:
        runs = [Run("db", "n1", 0, 100), Run("db", "n2", 10, 10), Run("db", "n1", 50, 60)]
        self.assertEqual(len(oracles.ran_twice(runs)), 2)

    def test_accepts_a_takeover_and_other_services(self) -> None:
        runs = [Run("db", "n1", 0, 10), Run("db", "n2", 10.01, 20), Run("web", "n1", 0, 20)]
        self.assertEqual(oracles.ran_twice(runs), [])

    def test_finds_an_overlap_in_files_that_grow(self) -> None:
        with tempfile.TemporaryDirectory() as directory, open(Path(directory, "db"), "w") as file:
            records = WriterRecords(Path(directory))
            print("1.0 1.0 n1\n5.0 5.0 n2\n6.0 1.", end="", file=file, flush=True)
            self.assertEqual(oracles.ran_twice(records.runs()), [])
            self.assertEqual(records.locations(now=5.5), {"db": ["n2"]})
            print("0 n1", file=file, flush=True)
            self.assertEqual(len(oracles.ran_twice(records.runs())), 1)
            self.assertEqual(records.locations(now=6), {"db": ["n1", "n2"]})


class LostRevisionsTest(unittest.TestCase):
    def test_reports_a_missing_and_a_replaced_revision(self) -> None:
        stored = {"n1": {7: "a"}, "n2": {}, "n3": {7: "b"}}
        self.assertEqual(
            oracles.lost_revisions([Acknowledgement(7, "a")], stored),
            ["lost revision: n2 lacks 7", "lost revision: n3 has another text for 7"],
        )

    def test_reports_a_number_that_was_acknowledged_twice(self) -> None:
        acknowledged = [Acknowledgement(7, "a"), Acknowledgement(7, "b")]
        self.assertEqual(len(oracles.lost_revisions(acknowledged, {"n1": {7: "b"}})), 1)

    def test_accepts_revisions_that_were_never_acknowledged(self) -> None:
        self.assertEqual(oracles.lost_revisions([Acknowledgement(7, "a")], {"n1": {7: "a", 8: "b"}}), [])


class NoSurvivorTest(unittest.TestCase):
    def check(self, text: str) -> list[str]:
        return oracles.no_survivor(history(text), ["n1", "n2"])

    def test_reports_mutual_fencing(self) -> None:
        self.assertEqual(
            self.check("n1 command, n2 command, n1 off, n2 off"), ["no survivor: n1 and n2 powered each other off"]
        )

    def test_reports_mutual_fencing_although_one_node_was_powered_on_in_between(self) -> None:
        self.assertTrue(self.check("n1 command, n2 command, n1 off, n1 on, n2 off"))

    def test_accepts_fences_one_after_the_other(self) -> None:
        self.assertEqual(self.check("n1 command, n1 off, n1 on, n2 command, n2 off, n2 on, n1 command, n1 off"), [])

    def test_accepts_a_crash_of_the_survivor(self) -> None:
        self.assertEqual(self.check("n1 command, n2 crash, n1 off"), [])


class NeedlessFencingTest(unittest.TestCase):
    def test_reports_a_command_even_if_the_power_stayed_on(self) -> None:
        events = history("n1 command, n1 off, n2 command")
        self.assertEqual(oracles.needless_fencing(events, ["n1"]), ["needless fencing: n2 was healthy"])

    def test_reports_a_watchdog_reset(self) -> None:
        self.assertTrue(oracles.needless_fencing(history("n1 reset"), []))

    def test_accepts_the_labs_own_power_cuts(self) -> None:
        self.assertEqual(oracles.needless_fencing(history("n1 crash, n1 button"), []), [])


class EndlessFencingTest(unittest.TestCase):
    def test_reports_a_node_over_the_limit(self) -> None:
        self.assertEqual(
            oracles.endless_fencing(history("n1 off, n2 off, n1 reset, n2 off, n1 off"), 2),
            ["endless fencing: n1 was powered off 3 times; the limit is 2"],
        )

    def test_counts_neither_commands_nor_crashes(self) -> None:
        self.assertEqual(oracles.endless_fencing(history("n1 command, n1 command, n1 off, n1 crash"), 1), [])


class PoweredOnAgainTest(unittest.TestCase):
    def test_reports_a_power_on_by_the_cluster(self) -> None:
        self.assertEqual(
            oracles.powered_on_again(history("n1 off, n1 on, n1 crash, n1 button"), [("n1", 0)]),
            ["powered on again: n1 had to stay off"],
        )

    def test_accepts_reboots_before_and_after(self) -> None:
        events = history("n1 on, n1 off, n2 on, n1 button, n1 off, n1 on")
        self.assertEqual(oracles.powered_on_again(events, [("n1", 1)]), [])


class MisplacedServicesTest(unittest.TestCase):
    def test_reports_missing_duplicate_and_removed_services(self) -> None:
        self.assertEqual(
            oracles.misplaced_services({"b": ["n1", "n2"], "c": ["n1"]}, ["a", "b"]),
            ["a runs on no node", "b runs on n1, n2", "c runs on n1 although it was removed"],
        )

    def test_accepts_each_service_once(self) -> None:
        self.assertEqual(oracles.misplaced_services({"a": ["n1"], "vip": []}, ["a"]), [])


class OneSurvivedTest(unittest.TestCase):
    """The check of the comparison with Pacemaker."""

    def check(self, text: str) -> bool:
        lab, victim = mock.Mock(), mock.Mock()
        lab.power.since.return_value, victim.name = history(text), "n2"
        return one_survived(lab, victim, 0)

    def test_accepts_a_fence_of_the_victim(self) -> None:
        self.assertTrue(self.check("n2 command, n2 off, n2 on"))

    def test_rejects_a_pending_command_for_the_survivor(self) -> None:
        self.assertFalse(self.check("n2 command, n1 command, n2 off"))

    def test_rejects_two_survivors(self) -> None:
        self.assertFalse(self.check("n2 command"))
