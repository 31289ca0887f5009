"""A snapshot and a rollback of a Xen guest with two disks, on emulated hosts."""

import shlex

from stack import two_disks, vm_from_file
from stack.backup_faults import ROLLBACK, SNAPSHOT, list_snapshots
from stack.machine import Machine
from stack.scenarios import scenario
from stack.two_disks import hactl
from stack.volume_faults import PATIENCE, VOLUME, await_health
from stack.xen_tutorial import VM, XEN_RAW, Run

IMAGE = "--image /var/tmp/debian.qcow2"
# An emulated host needs more than the allowed 45 s for the LVM commands. This adds a minute to the node's deadline.
EXTEND_PAUSE = f"""note=/run/ha-snapshots/{VOLUME}.guest
until [[ -f $note && $(<$note) =~ sinceNanos\\":([0-9]+) ]]; do sleep 3; done
sed -i "s/${{BASH_REMATCH[1]}}/$((BASH_REMATCH[1] + 60000000000))/" $note"""


def create_vm(run: Run) -> None:
    """One disk at a time, because an emulated host cannot inspect two images within the time for preflight checks."""
    alice = run.lab.alice
    vm_from_file.prepare(run, xen=True)
    hardware = f"--hypervisor xen --disk 32M --memory 192M --cpus 1 --set {shlex.quote('raw=' + XEN_RAW)}"
    hactl(run, alice, f"vm create {VM} {IMAGE} {hardware} --bridge xenbr0 --no-start --no-ssh-setup --no-cloud-init")
    hactl(run, alice, f"vm disk add {VM} data --size 32M {IMAGE}")
    hactl(run, alice, f"start {VM} --yes --timeout 10min")


def xen_snapshot(run: Run) -> None:
    """A Xen VM with two disks gets a snapshot while it runs, and is rolled back."""
    lab = run.lab
    create_vm(run)
    node: Machine = lab.nodes[await_health(run)]
    node.must(f"setsid --fork timeout {PATIENCE} bash -c {shlex.quote(EXTEND_PAUSE)} </dev/null &>/dev/null")
    before = two_disks.acknowledged()
    hactl(run, node, f"vm snapshot create {VM} {SNAPSHOT}")
    saved = [two_disks.read_records(node, path) for path in list_snapshots(node)]
    two_disks.require_one_instant(saved, before)
    two_disks.await_writes(run)

    run.act("the VM is rolled back")
    hactl(run, node, ROLLBACK)
    # The host's monitors can leave the guest too little CPU time to boot. The command fails on the other host.
    lab.together(lambda each: each.run(f"xl sched-credit -d {VM} -w 16000"))
    two_disks.await_writes(run)
    lab.together(lambda each: two_disks.require_restored(each, saved))
    run.say(f"both replicas have returned to record {max(saved[0])}")


scenario("xen-snapshot", "apart")(xen_snapshot)
