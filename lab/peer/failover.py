"""The parts of a timed failover that are the same for both stacks."""

import argparse
import sys
import time
from typing import NamedTuple

from nslab.lab import Lab
from nslab.node import Node
from nslab.power import Action
from nslab.system import Undo

REBOOT_DELAY_S = 2  # A fenced node boots only after the recovery that is being timed.


class Setup(NamedTuple):
    """The BMCs and the fence delays of a row."""

    slow: bool = False
    victim_wins: bool = False  # the victim would win a split, so the survivor is the node with the fence delay


def new_lab(name: str, arguments: argparse.Namespace) -> Lab:
    lab = Lab(name, 2)
    lab.keep = arguments.keep
    if lab.keep:
        print(f"Logs: {lab.directory}", file=sys.stderr)
    for bmc in lab.bmcs.values():
        bmc.boot_delay = REBOOT_DELAY_S
    return lab


def inject(lab: Lab, victim: Node, fault: str) -> tuple[float, Undo]:
    """Returns the time of the fault, and a function that repairs it."""
    start = time.monotonic()
    if fault == "cut":
        return start, victim.cut(lab.links)
    victim.power_off()
    return start, lambda: None


def one_survived(lab: Lab, victim: Node, start: float) -> bool:
    """True if the victim lost its power and the other node's BMC never got a power-off command."""
    events = lab.power.since(start)
    return any(e.action is Action.OFF for e in events) and {e.node for e in events} == {victim.name}
