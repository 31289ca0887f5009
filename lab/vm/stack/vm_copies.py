"""VMs that are imported, cloned and renamed on stock hosts."""

import subprocess

from stack import layout, records
from stack.busy_faults import backing_device
from stack.chores import two_vms
from stack.machine import LabError, copy
from stack.scenarios import STOCK, scenario, writes
from stack.stock import GUESTS, IMAGES, SHARE, require_mappings
from stack.two_disks import PLATFORM, hactl
from stack.vm_tutorial import init_and_join
from stack.volume_faults import PATIENCE
from stack.xen_tutorial import RECORDS_OFFSET, Run

DEBIAN_BOOT_SECONDS = 1800


def in_vlan(command: str) -> str:
    """A script that runs the command as a client in VLAN 20. Use the other host, so that the frames cross the cable."""
    return f"""ip netns add client; ip link add veth20 up master hb20-br0 type veth peer eth0 netns client
    ip -n client address add 10.0.0.99/24 dev eth0; ip -n client link set eth0 up
    until ip netns exec client {command}; do sleep 5; done; ip link delete veth20; ip netns delete client"""


def vlan(run: Run) -> None:
    """A guest from a VHDX file is reached only through its VLAN, before and after a migration."""
    lab = run.lab
    two_vms(run)
    subprocess.run(["qemu-img", "convert", "-O", "vhdx", IMAGES / "tiny-build.qcow2", SHARE / "build.vhdx"], check=True)
    settings = "--set networks.lan.vlan=20 --set boot=cdrom"
    hactl(run, lab.alice, f"vm create build --image /mnt/build.vhdx {GUESTS['tiny']} {PLATFORM} {settings}")
    for host, client in ((lab.alice, lab.bob), (lab.bob, lab.alice)):
        hactl(run, lab.alice, f"migrate build --to {host.must('hostname').strip()} --yes --timeout 10min")
        client.must(in_vlan("ping -c 1 -w 10 10.0.0.52"), PATIENCE)
        client.must("! ping -c 1 -w 3 10.0.0.52")
    lab.bob.must("ip link set hv20-br0 down; ip link set hb20-br0 down")
    lab.alice.must(in_vlan("ping -c 1 -w 10 10.0.0.52"), PATIENCE)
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


def host_key(run: Run, vm: str, address: str) -> str:
    (client,) = (node for node in run.lab.each() if node.run(f"virsh domstate {vm}")[1].strip() != "running")
    output = client.must(in_vlan(f"ssh-keyscan -q -T 60 -t ed25519 {address}"), DEBIAN_BOOT_SECONDS)
    client.must(f"! ping -c 1 -w 3 {address}")
    key: str = output.split("ssh-ed25519")[1].split()[0]
    run.say(f"{client.name} reaches {vm} at {address}, only in the VLAN. Its host key is {key}")
    return key


def import_debian(run: Run) -> None:
    """A Debian guest with UEFI from a VHDX file migrates in a VLAN. Its clone has another address and host key."""
    lab = run.lab
    require_mappings()
    copy(IMAGES / "debian.vhdx", SHARE)
    lab.boot_fresh_hosts()
    init_and_join(lab)
    hardware = f"--memory 384M --cpus 1 --physical-disk /dev/vda {PLATFORM} --set networks.lan.vlan=20"
    login = f"--ssh-key {layout.NODE_KEY}.pub --address 10.0.0.70/24"
    hactl(run, lab.alice, f"vm create shop --image /mnt/debian.vhdx {hardware} {login}")
    key = host_key(run, "shop", "10.0.0.70")
    hactl(run, lab.alice, "migrate shop --yes --timeout 20min")
    if host_key(run, "shop", "10.0.0.70") != key:
        raise LabError("the migration has changed the host key")
    hactl(run, lab.alice, "vm clone shop copy --address 10.0.0.71/24")
    if host_key(run, "copy", "10.0.0.71") == key or host_key(run, "shop", "10.0.0.70") != key:
        raise LabError("the clone must have a new host key, and the original must keep its own")


SCENARIOS = {"vlan": vlan, "clone": clone_and_rename, "import-debian": import_debian}
for label, action in SCENARIOS.items():
    scenario(label, hosts=STOCK)(action)
