"""Faults of a VM from "hactl vm create", also during live migrations. Continues the VM tutorial."""

import time
from collections.abc import Callable

from stack import layout, records
from stack.machine import LabError, Machine
from stack.scenarios import ANY_HOSTS, EMULATED, is_up_again, scenario, writes
from stack.vm_tutorial import follow_page
from stack.volume_faults import PATIENCE, await_health
from stack.xen_tutorial import VM, Run, check_records


def prepare(run: Run, xen: bool = False) -> tuple[Machine, Machine]:
    """Runs the tutorial unless its cluster is still up. Returns the VM's node and the other one."""
    lab = run.lab
    is_up = f"test -b /dev/drbd100 && ls /var/lib/{'xen' if xen else 'libvirt'}/images/{VM}-seed-*"
    if lab.alice.run(is_up)[0] != 0:
        follow_page(run, xen)
    for each in lab.each():
        each.xen = xen
    node = await_health(run)
    lab.hactl(lab.nodes[node], "cleanup --yes --timeout 10min", PATIENCE)
    return lab.nodes[node], lab.nodes[layout.other(node)]


def finish(run: Run, boot: str, restarted: bool) -> None:
    since = time.monotonic()
    run.lab.wait(f"{VM} writes", lambda: writes(VM, None, since + 5), PATIENCE)
    if (records.latest(VM).boot != boot) != restarted:
        raise LabError(f"{VM} was {'not ' if restarted else ''}restarted")
    run.say(f"{VM} writes on {records.latest(VM).node}")
    await_health(run)
    check_records(run)


def start_slow_migration(run: Run, source: Machine, target: Machine) -> None:
    """Returns when the source has reported that part of the memory has been copied."""
    lab = run.lab
    if not source.xen:
        source.must(f"virsh migrate-setspeed {VM} 1")
    lab.hactl(source, f"migrate {VM} --to {target.name} --yes --no-wait")

    def is_copying() -> bool:
        instances = [one for resource in lab.status(source).get("resources", []) for one in resource["instances"]]
        return any(((one["running"] or {}).get("progress") or {}).get("remaining") for one in instances)

    lab.wait("the migration reports its progress", is_copying, PATIENCE, pause=1)
    run.say(lab.hactl(source, f"vm show {VM}").splitlines()[0])


def cancel(run: Run, xen: bool) -> None:
    source, target = prepare(run, xen)
    boot = records.latest(VM).boot
    start_slow_migration(run, source, target)
    run.act("the migration is canceled")
    run.lab.ask(source, f"cancel migration/{VM} --yes --timeout 10min", PATIENCE)
    finish(run, boot, restarted=False)
    if records.latest(VM).node != source.name:
        raise LabError(f"{VM} has moved although its migration was canceled")
    if not xen:
        source.must(f"virsh migrate-setspeed {VM} 10000")
    run.lab.hactl(source, f"cleanup {VM} --yes --timeout 10min", PATIENCE)
    run.say(run.lab.hactl(source, f"migrate {VM} --to {target.name} --yes --timeout 10min", PATIENCE).splitlines()[-1])
    finish(run, boot, restarted=False)


def kvm_cancel(run: Run) -> None:
    """A KVM migration is canceled and then repeated. The guest keeps running."""
    cancel(run, xen=False)


def xen_cancel(run: Run) -> None:
    """A Xen migration is canceled and then repeated. The guest keeps running."""
    cancel(run, xen=True)


def kvm_kill(run: Run) -> None:
    """libvirtd is killed, which the guest survives. Then QEMU is killed, and the guest is restarted."""
    node, _ = prepare(run)
    boot = records.latest(VM).boot
    run.act("libvirtd is killed")
    node.must("kill -9 $(cat /run/libvirtd.pid)")
    time.sleep(30)
    finish(run, boot, restarted=False)
    run.act("QEMU is killed")
    node.must(f"kill -9 $(cat /run/libvirt/qemu/{VM}.pid)")
    finish(run, boot, restarted=True)


def lose_node(run: Run, lose_source: bool) -> None:
    source, target = prepare(run)
    victim, survivor = (source, target) if lose_source else (target, source)
    boot = records.latest(VM).boot
    start_slow_migration(run, source, target)
    run.act(f"{victim.name} loses its power")
    victim.lose_power()
    lost = time.monotonic()
    run.lab.wait(f"{VM} writes on {survivor.name}", lambda: writes(VM, survivor.name, lost + 5), PATIENCE)
    run.say(f"{VM} writes on {survivor.name}")
    is_up_again(run, victim.name)
    finish(run, boot, restarted=lose_source)


def kvm_lose_source(run: Run) -> None:
    """The source of a KVM migration loses power. The guest restarts on the target."""
    lose_node(run, lose_source=True)


def kvm_lose_target(run: Run) -> None:
    """The target of a KVM migration loses power. The guest keeps running on the source."""
    lose_node(run, lose_source=False)


def kvm_lose_link(run: Run) -> None:
    """The replication link is cut during a KVM migration. No host is fenced, and the guest keeps running."""
    source, target = prepare(run)
    boot = records.latest(VM).boot
    start_slow_migration(run, source, target)
    process = target.pid()
    run.act("the direct cable is cut")
    run.lab.cut_direct()
    cut = time.monotonic()
    run.lab.wait(f"{VM} writes again", lambda: writes(VM, source.name, cut + 15), PATIENCE)
    run.lab.mend()
    if target.pid() != process:
        raise LabError(f"{target.name} was fenced")
    finish(run, boot, restarted=False)


FAULTS: list[Callable[[Run], None]] = [
    kvm_cancel,
    kvm_kill,
    kvm_lose_source,
    kvm_lose_target,
    kvm_lose_link,
    xen_cancel,
]
for fault in FAULTS:
    scenario(fault.__name__.replace("_", "-"), "apart", EMULATED if fault is xen_cancel else ANY_HOSTS)(fault)
