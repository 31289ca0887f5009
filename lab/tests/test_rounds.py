"""What a round allows and demands, how a seed chooses clusters, and the exit status."""

import contextlib
import io
import itertools
import unittest
from pathlib import Path
from unittest import mock

from chaoslab import cli, rounds
from chaoslab.cluster import Shape
from chaoslab.expectations import Fault, may_be_fenced, must_take_over
from chaoslab.faults import background
from nslab.system import SetupError

THREE = ["n1", "n2", "n3"]


def crash(node: str) -> Fault:
    return Fault("crash", 1, faulty={node}, disturbed={node}, unavailable={node})


def hiccup(node: str) -> Fault:
    return Fault("short cut", 1, disturbed={node})


class ExpectationsTest(unittest.TestCase):
    def test_a_harmless_fault_justifies_no_fence(self) -> None:
        self.assertEqual(may_be_fenced([hiccup("n1"), Fault("migrate", 1)], Shape(3), THREE), set())

    def test_two_harmless_faults_add_up_only_for_their_nodes(self) -> None:
        self.assertEqual(may_be_fenced([hiccup("n1"), hiccup("n2")], Shape(3), THREE), {"n1", "n2"})

    def test_a_bystander_may_be_reset_only_by_its_watchdog_without_quorum(self) -> None:
        watchdog = Shape(3, watchdog=True)
        self.assertEqual(may_be_fenced([crash("n1")], watchdog, THREE), {"n1"})
        self.assertEqual(may_be_fenced([crash("n1"), crash("n2")], Shape(3), THREE), {"n1", "n2"})
        self.assertEqual(may_be_fenced([crash("n1"), crash("n2")], watchdog, THREE), set(THREE))

    def test_takeover_is_required_while_a_majority_is_left(self) -> None:
        self.assertTrue(must_take_over([crash("n1")], Shape(2)))
        self.assertTrue(must_take_over([crash("n1"), crash("n2")], Shape(5)))
        self.assertFalse(must_take_over([crash("n1"), crash("n2")], Shape(3)))
        self.assertFalse(must_take_over([crash("n1"), Fault("dead BMC", 1, blocks_takeover=True)], Shape(3)))


class ShapesTest(unittest.TestCase):
    def first(self, seed: int, old_build: Path | None) -> list[str]:
        return list(itertools.islice(rounds.shape_sequence(rounds.Settings(seed, Path(), old_build)), 10))

    def test_the_seed_decides_the_order(self) -> None:
        self.assertEqual(self.first(1, None), self.first(1, None))
        self.assertNotEqual(self.first(1, None), self.first(2, None))

    def test_every_shape_is_used_and_mixed_ones_need_an_old_build(self) -> None:
        self.assertEqual(set(self.first(1, None)), set(rounds.SHAPES))
        self.assertEqual(set(self.first(1, Path())), {*rounds.SHAPES, *rounds.MIXED_SHAPES})


class ExitStatusTest(unittest.TestCase):
    def status(self, violations: list[str], error: BaseException | None) -> int:
        def run(_: object, totals: rounds.Totals) -> None:
            totals.violations += violations
            if error:
                raise error

        with (
            mock.patch.multiple(cli, run=run, interrupt_on_termination=lambda: None),
            contextlib.redirect_stdout(io.StringIO()),
            contextlib.redirect_stderr(io.StringIO()),
        ):
            return cli.main([])

    def test_a_failed_background_task_is_not_a_pass(self) -> None:
        with (
            mock.patch.multiple(
                cli, run=lambda *_: background(lambda: 1 / 0).join(), interrupt_on_termination=lambda: None
            ),
            contextlib.redirect_stdout(io.StringIO()),
            contextlib.redirect_stderr(io.StringIO()),
        ):
            self.assertEqual(cli.main([]), 2)

    def test_a_violation_is_never_hidden_by_a_later_problem(self) -> None:
        for error in (None, SetupError(), KeyboardInterrupt()):
            self.assertEqual(self.status(["ran twice"], error), 1)

    def test_a_problem_of_the_lab_is_neither_a_pass_nor_a_violation(self) -> None:
        self.assertEqual(self.status([], None), 0)
        self.assertEqual(self.status([], SetupError()), 2)
        self.assertEqual(self.status([], KeyError()), 2)
        self.assertEqual(self.status([], KeyboardInterrupt()), 130)
