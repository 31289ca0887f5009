"""The slow mode of the Xen lab edits files by text, so it must notice when those files change."""

import importlib
import sys
import unittest
from pathlib import Path
from unittest import mock

with mock.patch.object(sys, "path", [str(Path(__file__).resolve().parents[1] / "vm"), *sys.path]):
    lab = importlib.import_module("stack.lab")
    xen_tutorial = importlib.import_module("stack.xen_tutorial")


class SlowModeTest(unittest.TestCase):
    def test_slows_the_default_monitor_of_the_file_system(self) -> None:
        with mock.patch.object(lab, "SLOWDOWN", 5):
            configuration = lab.definitions()
        file_system = configuration.split("\n  images:\n")[1].split("\n\n")[0]
        self.assertIn("monitor: {interval: 50s}", file_system)

    def test_gives_the_tutorial_longer_timeouts(self) -> None:
        steps = xen_tutorial.read_steps(xen_tutorial.PAGE, xen_tutorial.SUBSTITUTIONS | xen_tutorial.SLOW_SUBSTITUTIONS)
        commands = "\n".join(getattr(step, "text", "") for step in steps)
        self.assertIn(f"operations: {{timeout: {xen_tutorial.LONG_TIMEOUT}}}", commands)
        self.assertEqual(2, commands.count(f"--timeout {xen_tutorial.LONG_TIMEOUT}"))
