import tempfile
import unittest
from pathlib import Path
from typing import Any

from vm.stack.failure_table import Guest, Outcome, Phase, Result, Row, Table, longest_gap, select, violations


def phase(outcome: Outcome, write_gap: float = 1) -> Phase:
    return Phase(outcome, False, write_gap, 1, 120)


def check(name: str, outcome: Outcome, **changes: Any) -> list[str]:
    row = select(name)[0]
    observed = {key: changes.pop(key, []) for key in ("problems", "rebooted")}
    others = changes.pop("others", [])
    fields = {"predicted": outcome, "fault": phase(outcome), "repair": phase(Outcome.CONTINUE)}
    guests = [Guest("web", row.role == "active", **fields | changes), *others]
    return violations(row, Result(name, "default", failed_node="bob", guests=guests, **observed))


class FailureTableTest(unittest.TestCase):
    def test_a_gap_can_be_at_either_end(self) -> None:
        self.assertEqual(7, longest_gap([1, 11, 13, 25], 10, 20))
        self.assertEqual(8, longest_gap([18], 10, 20))
        self.assertEqual(10, longest_gap([], 10, 20))

    def test_rows_are_selected_by_whole_components(self) -> None:
        self.assertEqual(["pair/daemon/idle", "pair/daemon/active"], [str(row) for row in select("pair/daemon")])
        setups = ["pair", "nas", "witness", "no-bmc", "files", "pacemaker"]
        self.assertEqual(setups, [row.setup for row in select("*/mains/idle")])
        self.assertEqual([], select("pair/disk") + select("pair/lan/idle/more") + select(""))

    def test_only_the_documented_cases_may_wait(self) -> None:
        self.assertFalse(check("pair/mains/active", Outcome.WAIT))
        self.assertFalse(check("witness/disk-hang/active", Outcome.RESTART, problems=["writes-frozen"]))
        self.assertTrue(check("witness/disk-hang/active", Outcome.RESTART))
        self.assertFalse(check("files/second-failure/idle", Outcome.WAIT))
        for name in ("no-bmc/second-failure/idle", "no-bmc/nas-replaced/active", "files/disk-hang/idle"):
            self.assertTrue(check(name, Outcome.WAIT), name)
        for name in ("pair/mains/idle", "witness/mains/active", "witness/disk-hang/active"):
            self.assertTrue(check(name, Outcome.WAIT), name)

    def test_doctor_must_predict_a_hanging_disk(self) -> None:
        found = check("pair/disk-hang/idle", Outcome.CONTINUE, predicted=None)
        self.assertEqual(["web: doctor predicted None"], found)

    def test_the_vm_of_the_other_server_must_continue(self) -> None:
        for name in ("pair/mains/active", "nas/nas-full/active"):
            for outcome in Outcome:
                found = check(name, Outcome.WAIT, others=[Guest("mail", False, outcome, phase(outcome))])
                self.assertEqual(outcome != Outcome.CONTINUE, bool(found), f"{name} {outcome}")

    def test_each_check_can_fail(self) -> None:
        self.assertFalse(check("pair/mains/idle", Outcome.CONTINUE, rebooted=["bob"]))
        for name, value in (
            ("predicted", None),
            ("fault", phase(Outcome.CONTINUE, write_gap=61)),
            ("repair", phase(Outcome.RESTART)),
            ("rebooted", ["alice"]),
        ):
            self.assertEqual(1, len(check("pair/mains/idle", Outcome.CONTINUE, **{name: value})), name)

    def test_a_resumed_run_skips_only_rows_that_passed_with_the_same_timeouts(self) -> None:
        file = Path(self.enterContext(tempfile.TemporaryDirectory())) / "results.json"
        Table(file).add(Result("pair/direct", "8s", guests=[Guest("web", True, fault=phase(Outcome.CONTINUE))]))
        Table(file).add(Result("witness/direct", "8s", errors=["a record is lost"]))
        self.assertTrue(Table(file).has_passed(Row("pair", "direct"), "8s"))
        self.assertFalse(Table(file).has_passed(Row("pair", "direct"), "default"))
        self.assertFalse(Table(file).has_passed(Row("witness", "direct"), "8s"))
