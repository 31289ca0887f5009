"""Tests how lab/many-nodes finds the running resources."""

import runpy
import tempfile
import time
import unittest
from dataclasses import dataclass
from pathlib import Path
from unittest import mock

LAB = runpy.run_path(str(Path(__file__).resolve().parents[1] / "many-nodes"))


@dataclass
class FakeNode:
    root: Path

    def path(self, inside: str) -> Path:
        return self.root / inside.lstrip("/")

    def create(self, *files: str) -> "FakeNode":
        for file in files:
            self.path(file).parent.mkdir(parents=True, exist_ok=True)
            self.path(file).touch()
        return self


class ManyNodesTest(unittest.TestCase):
    def node(self, resource: str) -> FakeNode:
        root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        return FakeNode(root).create("/run/booted", f"/run/had/agents/dummy/r-{resource}")

    def test_a_start_counts_without_a_log_line(self) -> None:
        last_start = LAB["await_all_running"]([self.node("d000"), self.node("d001")])
        self.assertAlmostEqual(last_start, time.monotonic(), delta=60)

    def test_a_timeout_names_the_missing_resources(self) -> None:
        wait = LAB["await_all_running"]
        with mock.patch.dict(wait.__globals__, PATIENCE_S=-1), self.assertRaisesRegex(TimeoutError, ": d001$"):
            wait([self.node("d000"), self.node("d000")])
