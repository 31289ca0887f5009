"""The VM of the snapshot and backup scenarios, which writes each record to two disks, and the checks of its disks."""

import re
import shutil
import threading
import time

from stack import layout, records
from stack.lab import EMULATION
from stack.machine import LabError, Machine
from stack.scenarios import writes
from stack.stock import GUESTS, SHARE, StockLab
from stack.vm_tutorial import init_and_join, set_timing
from stack.volume_faults import PATIENCE, VOLUME, await_health
from stack.xen_tutorial import RECORDS_OFFSET, TIMEOUT, VM, Run, repeat_if_busy

DISKS = (0, 1)
NAS = SHARE / "nas"  # /mnt/nas on both hosts
MIB = 1 << 20
RECORDS_MIB = 16  # enough for the records of two hours
# Comparing all CPU models can exceed the time for the preflight checks on a busy machine.
PLATFORM = "--hypervisor qemu --cpu-model qemu64"
# A crashed daemon needs over 30 s to restart on a stock host, and one scenario keeps it stopped for a minute.
# The default takeover window would shorten the grace period.
TIMING = ", ".join([*EMULATION, "restart-grace: 3min", "takeover-window: 5min"])

# The boot ID of each record, by its number.
Records = dict[int, str]


def hactl(run: Run, node: Machine, words: str) -> str:
    run.say(f"{node.name}# hactl {words}")
    output = repeat_if_busy(run, lambda: str(run.lab.hactl(node, words, TIMEOUT)))
    run.say(output.strip().rpartition("\n")[2])
    return output


def create(run: Run) -> None:
    """Starts with blank hosts and an empty NAS."""
    lab = run.lab
    if not (isinstance(lab, StockLab) and lab.guest == "tiny"):
        raise LabError("this scenario needs the tiny guest, which writes to two disks")
    lab.boot_fresh_hosts()
    shutil.rmtree(NAS, ignore_errors=True)
    NAS.mkdir()
    lab.together(lambda node: node.must("virsh domcapabilities", TIMEOUT))
    init_and_join(lab)
    set_timing(lab, TIMING)
    hardware = f"{GUESTS['tiny']} {PLATFORM} --physical-disk /dev/vda"
    hactl(run, lab.alice, f"vm create {VM} --image /mnt/tiny.qcow2 {hardware} --no-start")
    hactl(run, lab.alice, f"vm disk add {VM} data --size 128M")
    hactl(run, lab.alice, f"start {VM} --yes --timeout 10min")


def prepare(run: Run) -> tuple[Machine, Machine]:
    """Creates the VM unless its cluster is still up. Returns the Primary and the Secondary."""
    lab = run.lab
    if not (NAS.exists() and all(node.run(f"drbdadm sh-ll-dev {VOLUME}/1")[0] == 0 for node in lab.each())):
        create(run)
    node = await_health(run)
    return lab.nodes[node], lab.nodes[layout.other(node)]


def await_writes(run: Run) -> None:
    since = time.monotonic()
    run.lab.wait(f"{VM} writes", lambda: writes(VM, None, since), PATIENCE)


def device(disk: int) -> str:
    return f"$(drbdadm sh-dev {VOLUME}/{disk})"


def backing_device(disk: int) -> str:
    return f"$(drbdadm sh-ll-dev {VOLUME}/{disk})"


def fill(node: Machine, target: str, start_mib: int, mib: int) -> None:
    """Writes random data, as a busy guest would."""
    random = "openssl enc -aes-128-ctr -pbkdf2 -pass pass:$RANDOM$$ </dev/zero 2>/dev/null"
    write = f"dd of={target} bs=1M seek={start_mib} count={mib} iflag=fullblock oflag=direct conv=fsync"
    node.must(f"{random} | {write}", PATIENCE)


def parse_records(text: str) -> Records:
    return {int(number): boot for boot, number in re.findall(rf"rec {VM} ([0-9a-f]+) (\d+)", text)}


def read_records(node: Machine, path: str) -> Records:
    return parse_records(read_record_area(node, path))


def read_record_area(node: Machine, path: str) -> str:
    read = f"dd if={path} bs=1M skip={RECORDS_OFFSET // MIB} count={RECORDS_MIB} iflag=direct status=none"
    return str(node.must(f"set -o pipefail; {read} | tr -d '\\0'", PATIENCE))


def acknowledged() -> Records:
    """Without the records that a rollback has undone. The guest continues after the last record on its first disk.

    The snapshot may lack that record on the second disk. require_restored() checks it against the snapshot instead.
    """
    current: Records = {}
    for record in records.told(VM):
        if current.get(record.number, record.boot) != record.boot:
            current = {number: boot for number, boot in current.items() if number < record.number - 1}
        current[record.number] = record.boot
    return current


def require_one_instant(disks: list[Records], before: Records) -> None:
    """The guest writes each record to the first disk, then to the second one, and then acknowledges it."""
    first, second = (max(disk, default=0) for disk in disks)
    if first - second not in (0, 1):
        raise LabError(f"the disks are not from one instant: their last records are {first} and {second}")
    for number, disk in enumerate(disks):
        require_records(disk, before, f"disk {number}")


def require_records(disk: Records, expected: Records, name: str) -> None:
    if not expected:
        raise LabError(f"the guest has written no record that could be checked on {name}")
    if missing := sorted(number for number, boot in expected.items() if disk.get(number) != boot):
        raise LabError(f"{name} lacks {len(missing)} of {len(expected)} records, such as {missing[:5]}")


def require_restored(node: Machine, saved: list[Records]) -> None:
    """The node's replica has the saved records, and no later record of the boots that wrote them."""
    boots = set(saved[0].values())
    for disk in DISKS:
        found = {number: boot for number, boot in read_records(node, backing_device(disk)).items() if boot in boots}
        if found != saved[disk]:
            raise LabError(f"disk {disk} on {node.name} has {len(found)} old records; expected {len(saved[disk])}")


def require_equal_replicas(run: Run) -> None:
    """Compares everything except the area of the records, which is checked against the acknowledgments."""
    expected = acknowledged()
    start = RECORDS_OFFSET // MIB
    sums: dict[str, list[str]] = {}

    def check(node: Machine) -> None:
        for disk in DISKS:
            require_records(read_records(node, backing_device(disk)), expected, f"disk {disk} on {node.name}")
            read = f"dd if={backing_device(disk)} bs=1M iflag=direct,count_bytes status=none"
            rest = f"$(($(cat /sys/block/$(basename {device(disk)})/size) * 512 - {(start + RECORDS_MIB) * MIB}))"
            parts = f"{read} count={RECORDS_OFFSET}; {read} skip={start + RECORDS_MIB} count={rest}"
            script = f"set -eo pipefail; {{ {parts}; }} | cksum"
            sums.setdefault(node.name, []).append(node.must(script, PATIENCE).strip())

    run.lab.together(check)
    if sums["alice"] != sums["bob"]:
        raise LabError(f"the replicas differ: {sums}")
    run.say(f"the replicas are equal, and both disks have all {len(expected)} records")


class PauseWatch:
    """Notes the records that the guest has acknowledged when libvirt next pauses it."""

    def __init__(self, node: Machine, then: str = "") -> None:
        self._before: Records = {}
        self._thread = threading.Thread(target=self._watch, args=(node, then), daemon=True)
        self._thread.start()

    def _watch(self, node: Machine, then: str) -> None:
        event = f"virsh event {VM} --event lifecycle --timeout {PATIENCE} | grep -q Suspended"
        if node.run(f"{event} && {then or 'true'}", PATIENCE)[0] == 0:
            self._before = acknowledged()

    def records(self) -> Records:
        self._thread.join()
        if not self._before:
            raise LabError(f"{VM} was not paused for its snapshot")
        return self._before
