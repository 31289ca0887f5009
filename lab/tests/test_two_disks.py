import importlib
import sys
import unittest
from pathlib import Path
from unittest import mock

with mock.patch.object(sys, "path", [str(Path(__file__).resolve().parents[1] / "vm"), *sys.path]):
    two_disks = importlib.import_module("stack.two_disks")


def up_to(last: int, boot: str = "a") -> dict[int, str]:
    return dict.fromkeys(range(1, last + 1), boot)


class TwoDisksTest(unittest.TestCase):
    def test_the_first_disk_may_be_one_record_ahead(self) -> None:
        two_disks.require_one_instant([up_to(5), up_to(5)], up_to(5))
        two_disks.require_one_instant([up_to(6), up_to(5)], up_to(5))

    def test_disks_from_different_instants_are_reported(self) -> None:
        for first, second in (5, 6), (7, 5):
            with self.subTest(first), self.assertRaisesRegex(two_disks.LabError, "not from one instant"):
                two_disks.require_one_instant([up_to(first), up_to(second)], up_to(5))

    def test_a_missing_or_replaced_record_is_reported(self) -> None:
        for second in up_to(4), up_to(5) | {3: "b"}:
            with self.subTest(second), self.assertRaisesRegex(two_disks.LabError, "disk 1 lacks 1 of 5"):
                two_disks.require_one_instant([up_to(5), second], up_to(5))

    def test_a_record_that_survives_a_rollback_is_reported(self) -> None:
        with mock.patch.object(two_disks, "read_records", return_value=up_to(5) | {6: "b", 7: "a"}):
            two_disks.require_restored(mock.Mock(), [up_to(5) | {7: "a"}] * 2)
            with self.assertRaisesRegex(two_disks.LabError, "6 old records"):
                two_disks.require_restored(mock.Mock(), [up_to(5)] * 2)
