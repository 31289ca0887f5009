"""Converts a running VM of config-examples/two-node-xen.yaml, whose disk is a file on OCFS2."""

from stack import records
from stack.lab import SLOWDOWN
from stack.machine import LabError
from stack.scenarios import running, scenario, writes
from stack.two_disks import hactl
from stack.xen_tutorial import LONG_TIMEOUT, TIMEOUT, VM, Run


def xen_convert(run: Run) -> None:
    """A running VM is converted, gets a disk and a snapshot, and migrates. Then it boots as a typed VM."""
    lab = run.lab
    running(run)
    boot = records.latest(VM).boot
    hactl(run, lab.bob, f"vm convert {VM} --yes")
    hactl(run, lab.bob, f"vm disk add {VM} data --size 16M --yes")
    lab.bob.must(f"xl list --long {VM} | grep xvde", TIMEOUT)
    hactl(run, lab.bob, f"vm snapshot create {VM} converted")
    hactl(run, lab.bob, f"migrate {VM} --to alice --yes --timeout {LONG_TIMEOUT}")
    lab.wait(f"{VM} writes on alice", lambda: writes(VM, "alice"), 120 * SLOWDOWN)
    if records.latest(VM).boot != boot:
        raise LabError(f"{VM} has restarted")
    lab.alice.must(f"mv /srv/xen/{VM}.cfg /srv/xen/{VM}.cfg.unused")
    hactl(run, lab.alice, f"restart {VM} --yes --timeout {LONG_TIMEOUT}")
    lab.wait(f"{VM} has booted again", lambda: writes(VM) and records.latest(VM).boot != boot, lab.guest_boot_timeout)


scenario("xen-convert", "apart")(xen_convert)
