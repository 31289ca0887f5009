"""A moment of both hosts, kept with all that they run: scenarios go on from there instead of beginning anew.

Both stand still while they are kept, so for them no time passes between that and going on: connections
live, and nobody is missed.
"""

import shutil
import time

from stack import layout
from stack.machine import LabError, Machine

RECORDS = "records"
AT = "at"  # when it was, by the clock that the records are told with


def keep(lab, place):
    """Writes both hosts down, and lets them go on."""
    shutil.rmtree(place, ignore_errors=True)  # one that was not finished
    place.mkdir(parents=True)
    rest(lab)
    at = time.monotonic()
    for node in lab.each():
        (place / node.name).mkdir()
    lab.together(lambda node: node.save(place / node.name))
    (place / RECORDS).write_text(layout.RECORDS.read_text())
    go_on(lab)
    (place / AT).write_text(str(at))


def kept(place):
    """Whether all of it was written."""
    return (place / AT).exists()


def back(lab, place):
    """Both hosts go on from the moment that was kept, whatever runs now."""
    lab.end()
    since = time.monotonic() - float((place / AT).read_text())
    told = (line.split(" ", 1) for line in (place / RECORDS).read_text().splitlines())
    layout.RECORDS.write_text("".join(f"{float(at) + since:.3f} {text}\n" for at, text in told))
    lab.start_wire()
    for node in lab.each():
        node.restore(place / node.name)
        node.start_bmc()
        node.power("on")
    for node in lab.each():
        lab.wait(f"{node.name} is as it was", node.restored, 120)
    go_on(lab)
    for node in lab.each():
        lab.settle(node, since="0")
    # Their clocks stood still as well.
    lab.together(lambda node: node.must(f"date -s @{time.time():.3f}"))


def rest(lab):
    """Stops both at a moment at which neither is inside a machine: QEMU 7.2 does not write down all of that state."""
    deadline = time.monotonic() + 300
    while time.monotonic() < deadline:
        if all(stop_when_idle(node) for node in lab.each()):
            return
        go_on(lab)
        time.sleep(1)
    raise LabError("the hosts were never idle at the same time, so they cannot be saved; on a slow machine, set LAB_SLOWDOWN")


def stop_when_idle(node: Machine) -> bool:
    """Tries for one second, so that a peer that is already stopped is not declared lost."""
    deadline = time.monotonic() + 1
    while time.monotonic() < deadline:
        if is_idle(node):  # Guests have hung after many stops, so this one must be likely to succeed.
            node.qmp("stop")
            if is_idle(node):
                return True
            node.qmp("cont")
        time.sleep(0.01)
    return False


def is_idle(node: Machine) -> bool:
    return "HLT=1" in node.qmp("human-monitor-command", **{"command-line": "info registers"})


def go_on(lab):
    for node in lab.each():
        node.qmp("cont")
