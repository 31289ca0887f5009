"""A snapshot and a rollback of a Xen guest with two disks, on emulated hosts."""

import json

from stack import layout, two_disks, vm_from_file
from stack.backup_faults import ROLLBACK, SNAPSHOT, finish, list_snapshots
from stack.scenarios import scenario
from stack.two_disks import hactl
from stack.xen_tutorial import VM, Run


def xen_snapshot(run: Run) -> None:
    """A Xen VM with two disks gets a snapshot while it runs, and is rolled back."""
    lab = run.lab
    vm = vm_from_file.prepare(run, xen=True)
    file = layout.RUN / "vms.yaml"
    file.write_text(f"{lab.hactl(lab.alice, 'config show')}\nvms:\n  {VM}: {json.dumps(vm)}\n")
    hactl(run, lab.alice, f"apply {file} --yes --timeout 10min")
    node = vm_from_file.check_guest(run, boots=1, devices=2, memory_mib=192)

    before = two_disks.acknowledged()
    hactl(run, node, f"vm snapshot create {VM} {SNAPSHOT}")
    saved = [two_disks.read_records(node, path) for path in list_snapshots(node)]
    two_disks.require_one_instant(saved, before)
    vm_from_file.check_guest(run, boots=1, devices=2, memory_mib=192)

    run.act("the VM is rolled back")
    hactl(run, node, ROLLBACK)
    two_disks.await_writes(run)
    for each in lab.each():
        two_disks.require_restored(each, saved)
    hactl(run, node, f"vm snapshot remove {VM} {SNAPSHOT}")
    finish(run, None)


scenario("xen-snapshot", "apart")(xen_snapshot)
