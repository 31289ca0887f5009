"""A VM with several disks and networks, managed only through the section "vms" of the configuration."""

import json
import time
from typing import Any

from stack import layout, records
from stack.machine import LabError, Machine
from stack.scenarios import STOCK, is_up_again, scenario, writes
from stack.vm_tutorial import create_cluster
from stack.volume_faults import PATIENCE, VOLUME, await_health
from stack.xen_tutorial import RECORDS_OFFSET, TIMEOUT, VM, XEN_RAW, Run, boot_fresh_hosts


def prepare(run: Run, xen: bool) -> dict[str, Any]:
    """Creates a cluster with empty volume groups, and returns the VM's settings."""
    lab = run.lab
    if not xen:
        lab.boot_fresh_hosts()
        device, bridge, disk = "vda", "br0", {"size": "128M", "image": "/mnt/tiny.qcow2"}
        platform = {"hypervisor": "qemu"}
    else:
        boot_fresh_hosts(lab)
        lab.replace_hotplug_scripts()
        device, bridge, disk = "vdc", "xenbr0", {"size": "32M", "image": "/var/tmp/debian.qcow2"}
        platform = {"hypervisor": "xen", "raw": XEN_RAW}
    for each in lab.each():
        each.xen = xen
    create_cluster(lab, xen)
    lab.together(lambda node: node.must(f"vgcreate vg0 /dev/{device}", TIMEOUT))
    networks = {"lan": {"bridge": bridge}, "dmz": {"bridge": bridge}}
    guest = {"memory": "192M", "cpus": 1, "disks": {"root": disk, "data": disk}, "networks": networks}
    # An emulated host needs about 10 s to set up each device.
    return {**platform, **guest, "operations": {"start": {"timeout": "5min"}}}


def check_guest(run: Run, boots: int, devices: int, memory_mib: int) -> Machine:
    """Checks the running guest, and the records on both replicas of its first two disks. Returns its node."""
    lab = run.lab
    since = time.monotonic()
    lab.wait(f"{VM} writes", lambda: writes(VM, None, since), PATIENCE)
    node: Machine = lab.nodes[await_health(run)]
    if node.xen:
        disks = f"xl block-list {VM} | grep -c /vbd/"
        queries = [disks, f"xl network-list {VM} | grep -c /vif/", f"xl list {VM} | awk 'END {{print $3}}'"]
    else:
        memory = f"virsh dominfo {VM} | awk '/^Max memory/ {{print $3 / 1024}}'"
        queries = [f"virsh domblklist {VM} | grep -c /dev/drbd", f"virsh domiflist {VM} | grep -c virtio", memory]
    found = [len({record.boot for record in records.told(VM)}), *(int(node.must(query)) for query in queries)]
    expected = [boots, devices + node.xen, devices, memory_mib]  # Xen also lists the cloud-init seed.
    if found != expected:
        raise LabError(f"expected the boots, disks, networks and memory {expected}, but found {found}")
    for host in lab.each():
        for number in (0, 1):
            counts = records.check_disks(host, {VM: f"$(drbdadm sh-ll-dev {VOLUME}/{number})"}, RECORDS_OFFSET)
    run.say(f"{VM} writes on {node.name}, and both replicas of both disks have all {counts[VM]} records")
    return node


def life_cycle(run: Run, xen: bool) -> None:
    lab = run.lab
    vm = prepare(run, xen)
    cluster = lab.hactl(lab.alice, "config show")
    file = layout.RUN / "vms.yaml"

    def apply(purpose: str) -> None:
        run.act(purpose)
        file.write_text(f"{cluster}\nvms:\n  {VM}: {json.dumps(vm)}\n")
        run.say(lab.hactl(lab.alice, f"apply {file} --yes --timeout 10min", TIMEOUT))
        if "no changes" not in lab.hactl(lab.alice, f"apply {file} --yes", TIMEOUT):
            raise LabError("the second apply was not empty")

    apply("the file declares two disks and two networks")
    check_guest(run, boots=1, devices=2, memory_mib=192)

    vm["memory"] = "224M"
    vm["disks"]["logs"] = {"size": "16M"}
    vm["networks"]["backup"] = vm["networks"]["lan"]
    apply("the file adds a disk, a network and memory")
    source = check_guest(run, boots=1, devices=3, memory_mib=192)

    run.act("the VM migrates")
    lab.hactl(source, f"migrate {VM} --to {layout.other(source.name)} --yes --timeout 10min", TIMEOUT)
    target = check_guest(run, boots=1, devices=3, memory_mib=192)
    shown = lab.hactl(source, f"vm show {VM}")
    if target is source or "192MiB -> 224MiB" not in shown:
        raise LabError(f"expected the VM on the other node, with its new memory pending: {shown}")

    run.act(f"{target.name} loses its power")
    target.lose_power()
    is_up_again(run, target.name)
    check_guest(run, boots=2, devices=3, memory_mib=224)


def on_kvm(run: Run) -> None:
    """A libvirt VM with two disks and two networks is created from YAML, changed, migrated and failed over."""
    life_cycle(run, xen=False)


def on_xen(run: Run) -> None:
    """The same on Xen."""
    life_cycle(run, xen=True)


scenario("vm-file-kvm", hosts=STOCK)(on_kvm)
scenario("vm-file-xen")(on_xen)
