"""VMs that are imported, cloned and renamed on stock hosts."""

import subprocess

from stack import records
from stack.busy_faults import backing_device
from stack.chores import two_vms
from stack.machine import LabError
from stack.scenarios import STOCK, scenario, writes
from stack.stock import GUESTS, IMAGES, SHARE
from stack.two_disks import PLATFORM, hactl
from stack.vm_tutorial import RECORDS_OFFSET
from stack.volume_faults import PATIENCE
from stack.xen_tutorial import Run

# A client in VLAN 20. The guest runs on the other host, so the frames cross the cable.
PING = """ip netns add client; ip link add veth20 up master hb20-br0 type veth peer eth0 netns client
ip -n client address add 10.0.0.99/24 dev eth0; ip -n client link set eth0 up
ip netns exec client ping -c 1 -w 10 10.0.0.52; code=$?; ip link delete veth20; ip netns delete client; exit $code"""


def vlan(run: Run) -> None:
    """A guest from a VHDX file is reached only through its VLAN, before and after a migration."""
    lab = run.lab
    two_vms(run)
    subprocess.run(["qemu-img", "convert", "-O", "vhdx", IMAGES / "tiny-build.qcow2", SHARE / "build.vhdx"], check=True)
    settings = "--set networks.lan.vlan=20 --set boot=cdrom"
    hactl(run, lab.alice, f"vm create build --image /mnt/build.vhdx {GUESTS['tiny']} {PLATFORM} {settings}")
    for host, client in ((lab.alice, lab.bob), (lab.bob, lab.alice)):
        hactl(run, lab.alice, f"migrate build --to {host.must('hostname').strip()} --yes --timeout 10min")
        client.must(f"until ({PING}); do sleep 2; done", PATIENCE)
        client.must("! ping -c 1 -w 3 10.0.0.52")
    hactl(run, lab.alice, "vm remove build --delete-disks --confirm build")


def clone_and_rename(run: Run) -> None:
    """A clone of a running VM has its records. A renamed VM keeps its disk and its backup, and gets a new seed."""
    lab = run.lab
    two_vms(run)
    before = records.told("web")
    hactl(run, lab.alice, "vm clone web copy --no-start")
    for node in lab.each():
        read = f"dd if={backing_device('copy')} bs=1M skip={RECORDS_OFFSET >> 20} count=16 iflag=direct status=none"
        disk = node.must(read + " | tr -d '\\0'", PATIENCE)
        if wrong := records.violations("web", before, disk):
            raise LabError(f"the clone on {node.name} differs: {wrong}")
    hactl(run, lab.alice, "vm backup run copy")
    hactl(run, lab.alice, "vm rename copy shop")
    hactl(run, lab.alice, "vm set shop cloud-init.address=10.0.0.60/24")
    hactl(run, lab.alice, "vm restore shop --in-place --confirm shop")
    lab.together(lambda node: node.must("grep -q 10.0.0.60 /var/lib/libvirt/images/copy-seed-*.iso"))
    hactl(run, lab.alice, "vm remove shop --delete-disks --confirm shop")
    if records.latest("web").boot != before[-1].boot or not writes("web"):
        raise LabError("the original has not kept running")


SCENARIOS = {"vlan": vlan, "clone": clone_and_rename}
for label, action in SCENARIOS.items():
    scenario(label, hosts=STOCK)(action)
