"""Disk, link and power faults on stock hosts. Most scenarios continue the VM tutorial."""

import random
import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from typing import Protocol

from stack import disk_files, layout, power_failure, records, vm_faults, wire_bridges
from stack.faulty_disk import DiskState
from stack.lab import DETECTION
from stack.machine import LabError
from stack.scenarios import STOCK, scenario, writes
from stack.stock import DISKS, StockMachine
from stack.volume_faults import PATIENCE, VOLUME, is_healthy
from stack.xen_tutorial import RECORDS_OFFSET, VM, Run

CORE = ("vm-kvm", "disk-hangs", "cable-cut", "both-crash", "disk-returns")
BACKING_DEVICE = f"$(drbdadm sh-ll-dev {VOLUME}/0)"
DETACHED_SECONDS = 10  # A replica is also Diskless for a moment while it starts.


class RandomRun(Run, Protocol):
    seed: int
    minutes: float


class StorageRun(RandomRun, Protocol):
    disk_files: bool


@dataclass(frozen=True)
class Storage:
    """A kind of storage for the guests' disks. check_records reads both replicas, and returns the number of records."""

    volume: str
    vms: tuple[str, ...]
    prepare: Callable[[Run], object]
    is_in_sync: Callable[[Run], bool]
    check_records: Callable[[Run], int]


def check_backing_devices(run: Run) -> int:
    return int(max(records.check_disks(node, {VM: BACKING_DEVICE}, RECORDS_OFFSET)[VM] for node in run.lab.each()))


OWN_VOLUME = Storage(VOLUME, (VM,), vm_faults.prepare, lambda run: is_healthy(run.lab), check_backing_devices)
DISK_FILES = Storage("images", (VM, "mail"), disk_files.prepare, disk_files.is_redundant, disk_files.check_files)


def is_detached(node: StockMachine, volume: str = VOLUME) -> bool:
    script = f'grep -q ds:Diskless/ /proc/drbd || test ! -b "$(drbdadm sh-ll-dev {volume}/0)"'
    return bool(node.run(script, timeout=20)[0] == 0)


def check_no_rollback(vm: str = VM) -> None:
    """Needs no disk: a guest that has started from old data repeats record numbers."""
    boots: dict[int, str] = {}
    for record in records.told(vm):
        if boots.setdefault(record.number, record.boot) != record.boot:
            raise LabError(f"{vm} wrote record {record.number} on {record.node} after {max(boots)} was acknowledged")


def recover(
    run: Run,
    faulty_disks: Sequence[StockMachine] = (),
    is_ready: Callable[[], bool] | None = None,
    storage: Storage = OWN_VOLUME,
) -> int:
    """Repairs the hardware, waits for redundancy and checks both replicas. It runs neither hactl nor drbdadm.

    Returns the number of records. is_ready replaces the check that both daemons are settled.
    """
    lab = run.lab
    lab.mend()
    faulty_disks = faulty_disks or [node for node in lab.each() if node.has_disk_fault()]
    for node in faulty_disks:
        node.set_disk(DiskState.WORKING)
    repaired = time.monotonic()
    last_attached = dict.fromkeys(faulty_disks, repaired)
    last_on = dict.fromkeys(lab.each(), 0.0)

    def has_recovered() -> bool:
        for vm in storage.vms:
            check_no_rollback(vm)
        for node in lab.each():
            if node.pid():
                last_on[node] = time.monotonic()
            elif time.monotonic() - last_on[node] > 15:  # A fence agent must have time to see that the power is off.
                node.power("on")
        for node, since in list(last_attached.items()):
            if not is_detached(node, storage.volume):
                last_attached[node] = time.monotonic()
            elif time.monotonic() - since > DETACHED_SECONDS:
                run.say(f"{node.name} reboots to get its disk back")
                node.run("systemctl reboot", timeout=20)
                del last_attached[node]
        all_write = all(writes(vm, None, repaired) for vm in storage.vms)
        return all_write and storage.is_in_sync(run) and (is_ready or is_settled)()

    def is_settled() -> bool:
        return all(lab.status(node).get("settled") for node in lab.each())

    lab.wait(f"each guest writes and {storage.volume} is in sync", has_recovered, PATIENCE, pause=3)
    count = storage.check_records(run)
    places = ", ".join(f"{vm} writes on {records.latest(vm).node}" for vm in storage.vms)
    run.say(f"{places}, and both replicas have all {count} records")
    return count


def await_records(run: Run) -> None:
    target = records.latest(VM).number + 25
    run.lab.wait(f"{VM} continues to write", lambda: records.latest(VM).number >= target, PATIENCE)


def boot(run: Run) -> None:
    """Boots two hosts with blank disks and no cluster. Use it with --keep."""
    run.lab.boot_fresh_hosts()


def repair(run: Run) -> None:
    """Ends the faults from lab/fault, waits for redundancy, and checks the records on both replicas."""
    if not (wire_bridges.pid() and records.latest(VM)):
        raise LabError("the tutorial's cluster is not up; run: lab/run --hosts stock --keep vm-kvm")
    recover(run, run.lab.each())


def disk_model(run: Run) -> None:
    """Tests the lab itself: a disk fails, hangs, returns, and loses only its unflushed writes at a power cut."""
    boot(run)
    node, disk = run.lab.alice, DISKS[1]
    write = f"dd of=/dev/{disk} bs=4k oflag=direct status=none conv=sync"
    read = f"set -o pipefail; dd if=/dev/{disk} bs=4k count=2 iflag=direct status=none | tr -d '\\0'"

    def expect(situation: str, status: int | None, words: str = "") -> None:
        actual, output = node.run(read, timeout=60 if status is not None else 10)
        run.say(f"{situation}: exit status {actual}, output {output.split()}")
        if actual != status or (status == 0 and output.split() != words.split()):
            raise LabError(f"expected exit status {status} and the output '{words}'")

    node.set_disk(DiskState.FAILING, disk)
    expect("failing", 1)
    node.set_disk(DiskState.HANGING, disk)
    expect("hanging", None)
    node.must("dd if=/dev/zero of=root-disk-works count=1 conv=fsync")
    node.set_disk(DiskState.WORKING, disk)
    node.must(f"echo flushed | {write},fsync && echo unflushed | {write} seek=1")
    expect("before the power cut", 0, "flushed unflushed")
    node.lose_power()
    run.lab.boot([node])
    expect("after the power cut", 0, "flushed")


def disk_hangs(run: Run) -> None:
    """The Secondary's disk hangs for 15 s. The guest is not restarted."""
    _, secondary = vm_faults.prepare(run)
    guest_boot = records.latest(VM).boot
    run.act(f"the disk of {secondary.name} hangs")
    secondary.set_disk(DiskState.HANGING)
    time.sleep(15)
    recover(run)
    vm_faults.finish(run, guest_boot, restarted=False)


def cable_cut(run: Run) -> None:
    """The replication link is cut. The guest continues, and the Secondary catches up afterward."""
    vm_faults.prepare(run)
    guest_boot = records.latest(VM).boot
    run.act("the direct cable is cut")
    run.lab.cut_direct()
    await_records(run)
    recover(run)
    vm_faults.finish(run, guest_boot, restarted=False)


def both_crash(run: StorageRun) -> None:
    """Both hosts lose their power and their unflushed writes at the same time."""
    storage = DISK_FILES if run.disk_files else OWN_VOLUME
    storage.prepare(run)
    run.act("both hosts lose their power")
    run.lab.together(StockMachine.lose_power)
    recover(run, storage=storage)


def disk_returns(run: Run) -> None:
    """A failed disk returns after a cluster shutdown, and its host boots first. Its old data must not be used."""
    lab = run.lab
    good, stale = vm_faults.prepare(run)
    if lab.status()["leader"] == good.name:  # The leader leaves last, and may therefore start alone.
        lab.hactl(good, f"migrate {VM} --to {stale.name} --yes --timeout 10min", PATIENCE)
        good, stale = stale, good
    run.act(f"the disk of {stale.name} fails")
    stale.set_disk(DiskState.FAILING)
    lab.wait("DRBD detaches the disk", lambda: is_detached(stale), PATIENCE, pause=2)
    await_records(run)
    power_failure.shut_down(run, stale)
    run.act(f"the disk returns, and only {stale.name} boots")
    stale.set_disk(DiskState.WORKING)
    lab.boot([stale])
    lab.wait(f"{stale.name} leads", lambda: lab.status(stale).get("leader") == stale.name, PATIENCE, pause=2)
    lab.wait("its replica is up", lambda: stale.run("grep -q cs:WFConnection /proc/drbd")[0] == 0, PATIENCE, pause=2)
    time.sleep(max(20, 2 * DETECTION))
    if "-> Primary" in stale.must("dmesg"):
        raise LabError(f"the stale replica on {stale.name} was promoted")
    run.say(f"the stale replica was not promoted; {good.name} boots")
    recover(run)


def disk_moves(run: Run) -> None:
    """An idle replica moves to another disk, and its host loses power. The replica keeps its data."""
    lab = run.lab
    other, node = vm_faults.prepare(run)
    # A running guest would flush the new disk.
    lab.hactl(other, f"stop {VM} --yes --timeout 10min", PATIENCE)
    run.act(f"the replica on {node.name} moves")
    options = f"--node {node.name} --disk /dev/{DISKS[1]} --confirm {VOLUME} --yes --no-wait"
    lab.hactl(other, f"volume replace-disk {VOLUME} {options}")
    has_moved = f"dmsetup deps -o devname {BACKING_DEVICE} | grep -q '^1 .*({DISKS[1]})'"
    node.must(f"until {has_moved}; do sleep 0.1; done; sync /dev/{DISKS[0]}", PATIENCE)
    run.act(f"LVM has switched to the new disk, and {node.name} loses its power")
    node.lose_power()
    lab.wait(f"{VM} is started", lambda: lab.ask(other, f"start {VM} --yes --no-wait")[0] == 0, PATIENCE, pause=5)
    recover(run)
    lab.wait("the old disk is released", lambda: DISKS[0] not in node.must("pvs"), PATIENCE, pause=3)


def lose_all_power(run: Run, first: StockMachine) -> None:
    """One host returns before the other one."""
    run.lab.together(StockMachine.lose_power)
    run.lab.boot([first])


RANDOM_FAULTS: dict[str, Callable[[Run, StockMachine], object]] = {
    "the disk of {} fails": lambda _, node: node.set_disk(DiskState.FAILING),
    "the disk of {} hangs": lambda _, node: node.set_disk(DiskState.HANGING),
    "the direct cable is cut": lambda run, _: run.lab.cut_direct(),
    "the office link is cut": lambda _, __: wire_bridges.set_link("office", up=False),
    "both links are cut": lambda run, _: run.lab.cut_cluster(),
    "{} loses its power": lambda _, node: node.lose_power(),
    "both hosts lose their power, and {} boots": lose_all_power,
}


def fault_rounds(run: RandomRun) -> Iterator[Callable[[], None]]:
    """For each round, a function that injects one or two faults."""
    generator = random.Random(run.seed)
    pending: list[str] = []

    def inject() -> None:
        # Each fault opens one round before any fault opens a second one, so that short runs cover many faults.
        if not pending:
            pending.extend(generator.sample(list(RANDOM_FAULTS), len(RANDOM_FAULTS)))
        for fault in dict.fromkeys([pending.pop(), generator.choice(list(RANDOM_FAULTS))]):
            node = run.lab.nodes[generator.choice(layout.NODES)]
            run.say(fault.format(node.name))
            RANDOM_FAULTS[fault](run, node)
            time.sleep(generator.uniform(0, 20 + 2 * DETECTION))
        run.say("the faults end")

    run.act(f"seed {run.seed}, {run.minutes:g} minutes")
    deadline = time.monotonic() + 60 * run.minutes
    while time.monotonic() < deadline:
        yield inject


def random_faults(run: StorageRun) -> None:
    """Rounds of one or two random disk, link and power faults. See --seed and --minutes."""
    storage = DISK_FILES if run.disk_files else OWN_VOLUME
    storage.prepare(run)
    for inject_faults in fault_rounds(run):
        if run.disk_files:
            disk_files.spread(run)
        inject_faults()
        recover(run, storage=storage)


for action in (boot, repair, disk_model, disk_hangs, cable_cut, both_crash, disk_returns, random_faults, disk_moves):
    scenario(action.__name__.replace("_", "-"), hosts=STOCK)(action)
