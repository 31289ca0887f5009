"""Empties a stock host while other programs keep the volume of one of its VMs open."""

from stack import chores, layout, records
from stack.machine import LabError
from stack.scenarios import STOCK, scenario, writes
from stack.two_disks import hactl
from stack.volume_faults import PATIENCE
from stack.xen_tutorial import Run

SCENARIO = "held-volume"
HELD, OTHER = "mail", "web"
REFUSED = 5

# An administrator has looked into the guest's disk. One process ignores SIGTERM, and one keeps the mapping open.
HOLD = f"""set -e
device=$(drbdadm sh-dev {HELD}-disk/0)
dmsetup create --readonly lab-partition --table "0 8192 linear $device 0"
modprobe loop; losetup --read-only --find $device
systemd-run --quiet sh -c "trap '' TERM; exec sleep infinity <$device"
systemd-run --quiet sh -c 'exec sleep infinity </dev/mapper/lab-partition'
"""


def held_volume(run: Run) -> None:
    """A shutdown ends the holders of a VM's volume. The server is not fenced, and both VMs migrate live."""
    lab = run.lab
    chores.two_vms(run)
    host = lab.nodes[records.latest(HELD).node]
    target = layout.other(host.name)
    if records.latest(OTHER).node != host.name:
        hactl(run, host, f"migrate {OTHER} --to {host.name} --yes --timeout 10min")
    read_boot = "cat /proc/sys/kernel/random/boot_id"
    host_boot, guest_boots = host.must(read_boot), {vm: records.latest(vm).boot for vm in chores.VMS}
    host.must(HOLD)
    lab.wait("the status reports the holders", lambda: "volume-held-open" in str(lab.status(host)), PATIENCE, pause=2)
    if lab.ask(host, f"standby {host.name} --yes", PATIENCE)[0] != REFUSED:
        raise LabError("the standby was not refused")
    run.act(f"the daemon on {host.name} stops, as in a shutdown")
    host.must("systemctl stop had", PATIENCE)
    lab.wait(f"both VMs write on {target}", lambda: all(writes(vm, target) for vm in chores.VMS), PATIENCE)
    if host.must(read_boot) != host_boot:
        raise LabError(f"{host.name} has been fenced")
    run.say(host.must("journalctl --boot --unit had --output cat | grep 'so the cluster ends'"))
    host.must("systemctl start had", PATIENCE)
    chores.require_undisturbed(run, guest_boots)


scenario(SCENARIO, hosts=STOCK)(held_volume)
