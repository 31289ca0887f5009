"""Measures backups and restores against plain restic, and what a backup costs the daemon and the guest."""

import itertools
import json
import os
import random
import re
import statistics
import time
from collections.abc import Iterator
from datetime import datetime

from stack import layout, records, two_disks
from stack.backup_faults import Job, await_idle, current_step, list_jobs, set_up_repository, start_job
from stack.backup_tutorial import PASSWORD_FILE
from stack.machine import LabError, Machine
from stack.scenarios import STOCK, scenario
from stack.stock import DISKS, SHARE
from stack.two_disks import MIB, PLATFORM, hactl
from stack.volume_faults import PATIENCE
from stack.xen_tutorial import VM, Run

SMALL_MIB = int(os.environ.get("LAB_BENCH_MIB", "32"))
SIZES = (SMALL_MIB, 10 * SMALL_MIB)
CHANGED_MIB = 1024
RESTIC = f"restic --repo /mnt/nas/plain --password-file {PASSWORD_FILE} --quiet"
DAEMON = "/proc/$(systemctl show --property MainPID --value had)"
# The jobs also compute a checksum. The script waits for it, because sha256sum shares the pipe to "cat".
HASHED = "{{ {0} | tee >(sha256sum >&2) | {1}; }} 2>&1 | cat"
CHUNK = 64 << 10
# A finished job does not report the duration of its steps, so the lab finds them in the daemon's log.
COPY_STEPS = {"STORE_DISK": "store ", "FILL_FROM_BACKUP": "copy the backup"}

Figures = dict[str, float]


def drop_caches(run: Run) -> None:
    """Also resets the daemon's peak memory."""
    await_idle(run, run.lab.alice)
    run.lab.together(lambda node: node.must(f"sync; echo 1 >/proc/sys/vm/drop_caches; echo 5 >{DAEMON}/clear_refs"))


def peak_mib(node: Machine) -> float:
    return int(node.must(f"awk '/^VmHWM/ {{ print $2 }}' {DAEMON}/status")) / 1024


def is_prune(job: Job) -> bool:
    return bool(job["plan"]["kind"] == "PRUNE_BACKUPS")


def await_prune(run: Run) -> None:
    """The cluster prunes the repository some seconds after a backup, which would disturb the next measurement."""
    run.lab.wait("the prune has started", lambda: any(map(is_prune, list_jobs(run, run.lab.alice)[-1:])), PATIENCE, 2)


def time_job(run: Run, words: str, action: str) -> tuple[float, float, Machine]:
    """The duration of a job without the start of hactl, that of its step with this action, and the step's node."""
    alice = run.lab.alice
    drop_caches(run)
    known = {job["id"] for job in list_jobs(run, alice)}
    hactl(run, alice, words)
    new = [job for job in list_jobs(run, alice) if job["id"] not in known]
    job, step = next((job, step) for job in new for step in job["plan"]["steps"] if step["action"] == action)
    node = run.lab.nodes[step["nodes"][0]]
    if job["plan"]["kind"] == "BACK_UP":
        await_prune(run)
    journal = (node.directory / "journal").read_text(errors="replace")
    lines = re.findall(rf"(\S+Z) INFO +had: job {job['id']}: (.*)", journal)
    steps = {text: seconds(start, end) for (start, text), (end, _) in itertools.pairwise(lines)}
    for text, took in steps.items():
        run.say(f"{took:5.1f} s: {text}")
    copy = next(took for text, took in steps.items() if text.startswith(COPY_STEPS[action]))
    return seconds(job["started"], job["changed"]), copy, node


def seconds(start: str, end: str) -> float:
    return (datetime.fromisoformat(end) - datetime.fromisoformat(start)).total_seconds()


def time_script(run: Run, node: Machine, script: str) -> float:
    drop_caches(run)
    start = time.monotonic()
    node.must(f"set -eo pipefail; {script}", PATIENCE)
    return time.monotonic() - start


def create_vm(run: Run, name: str, mib: int) -> None:
    """Half of the data is random, and the other half is compressible text. No part repeats."""
    image = SHARE / "bench.raw"
    with image.open("wb") as file:
        for _ in range(mib):
            file.write(os.urandom(MIB // 2) + os.urandom(MIB // 4).hex().encode())
    options = f"--format raw --disk {mib}M --memory 64M --cpus 1 {PLATFORM} --no-cloud-init --no-start"
    hactl(run, run.lab.alice, f"vm create {name} --image /mnt/{image.name} --vg ha {options}")
    image.unlink()


def compare(run: Run, mib: int) -> Figures:
    """Plain restic and sha256sum read the same replica, and write to the same DRBD device, as the jobs."""
    lab, name = run.lab, f"bench{mib}"
    create_vm(run, name, mib)
    figures: Figures = {}
    figures["backup"], figures["backup copy"], reader = time_job(run, f"vm backup run {name}", "STORE_DISK")
    figures["backup peak MiB"] = peak_mib(reader)
    read = f"dd if=$(drbdadm sh-ll-dev {name}-disk/0) bs=1M count={mib} iflag=direct"
    store = f"{RESTIC} backup --stdin --stdin-filename {name}"
    figures["plain backup"] = time_script(run, reader, HASHED.format(read, store))
    restore = f"vm restore {name} --as {name}-copy"
    figures["restore"], figures["restore copy"], writer = time_job(run, restore, "FILL_FROM_BACKUP")
    figures["restore peak MiB"] = peak_mib(writer)
    volume = f"{name}-copy-disk"
    await_idle(run, writer)
    hactl(run, writer, "maintenance on --yes")
    primary = next((node for node in lab.each() if node.must(f"drbdadm role {volume}").startswith("Primary")), None)
    if primary is None:
        writer.must(f"drbdadm primary {volume}")
    write = f"dd of=$(drbdadm sh-dev {volume}/0) bs=1M iflag=fullblock conv=fsync"
    dump = f"{RESTIC} dump latest /{name}"
    figures["plain restore"] = time_script(run, primary or writer, HASHED.format(dump, write))
    if primary is None:
        writer.must(f"drbdadm secondary {volume}")
    hactl(run, writer, "maintenance off --yes")
    return figures


def write_latencies(node: Machine, chunks: Iterator[int]) -> list[float]:
    """Milliseconds for synchronous 4 KiB writes to the guest's second disk. Each is the first write to its chunk."""
    write = f"dd if=/dev/zero of=$device bs=4k count=1 oflag=direct,dsync seek=$((chunk * {CHUNK // 4096}))"
    numbers = " ".join(str(next(chunks)) for _ in range(5))
    loop = f"for chunk in {numbers}; do LC_ALL=C {write} 2>&1; sleep 0.1; done"
    output = node.must(f"device={two_disks.device(1)}; {loop}")
    return [1000 * float(took) for took in re.findall(r"copied, (\S+) s", output)]


def measure_guest(run: Run, primary: Machine) -> Figures:
    chunks = itertools.cycle(range(32 * MIB // CHUNK, 128 * MIB // CHUNK))
    two_disks.fill(primary, two_disks.device(0), 32, 96)
    drop_caches(run)
    start = time.monotonic()
    idle = [latency for _ in range(10) for latency in write_latencies(primary, chunks)]
    began = time.monotonic()
    number = start_job(run, primary, f"vm backup run {VM}")
    busy: list[float] = []
    while (step := current_step(run, primary, number)) != "DONE":
        if step == "STORE_DISK":
            busy += write_latencies(primary, chunks)
        elif step in ("ROLLED_BACK", "FAILED", "CANCELED"):
            raise LabError(f"the backup is {step}")
        else:
            time.sleep(0.5)
    if not busy:
        raise LabError("the backup ended before the first write")
    times = [record.at for record in records.told(VM) if record.at > start]
    intervals = [(later, later - earlier) for earlier, later in itertools.pairwise(times)]
    return {
        "longest interval between records without a backup, s": max(gap for at, gap in intervals if at < began),
        "longest interval between records with a backup, s": max(gap for at, gap in intervals if at >= began),
        "median write latency without a backup, ms": statistics.median(idle),
        "maximum write latency without a backup, ms": max(idle),
        "median write latency during the backup, ms": statistics.median(busy),
        "maximum write latency during the backup, ms": max(busy),
        "writes during the backup": len(busy),
    }


def read_mib(node: Machine) -> float:
    """The data that the daemon and its finished programs have read from disks."""
    return int(node.must(f"awk '/^read_bytes/ {{ print $2 }}' {DAEMON}/io")) / MIB


def data_disks_mib(node: Machine) -> float:
    """The data that has been read from the disks with the volumes. Their statistics count sectors of 512 bytes."""
    files = " ".join(f"/sys/block/{disk}/stat" for disk in DISKS)
    return sum(map(int, node.must(f"awk '{{ print $3 }}' {files}").split())) * 512 / MIB


def change_blocks(node: Machine, name: str, mib: int) -> None:
    """QEMU's monitor writes to one of 100 blocks, through the guest's disk."""
    blocks = random.Random(1).sample(range(mib * MIB // CHUNK), -(-mib * MIB // CHUNK // 100))
    disk = "/machine/peripheral/virtio-disk0/virtio-backend"
    write = "qemu-monitor-command {} --hmp 'qemu-io -d {} \"write -q -P {} {} 64k\"'"
    writes = [write.format(name, disk, block % 256, block * CHUNK) for block in blocks]
    lines = [f"suspend {name}", *writes, f"resume {name}"]
    (SHARE / "changes.virsh").write_text("\n".join(lines) + "\n")
    node.must("virsh --quiet </mnt/changes.virsh", PATIENCE)


def measure_method(run: Run, name: str, node: Machine, option: str) -> Figures:
    figures: Figures = {}
    before, disks_before = read_mib(node), data_disks_mib(node)
    figures["backup"], figures["backup copy"], _ = time_job(run, f"vm backup run {name} {option}", "STORE_DISK")
    figures["read MiB"] = read_mib(node) - before
    figures["data disks MiB"] = data_disks_mib(node) - disks_before
    figures["backup peak MiB"] = peak_mib(node)
    backup = json.loads(run.lab.hactl(node, f"vm backup list {name} -o json"))["backups"][-1]
    if bool(backup.get("differential")) == bool(option):
        raise LabError(f"the backup has the wrong method: {backup}")
    restore = f"vm restore {name} --as {name}-copy --vg ha"
    figures["restore"], figures["restore copy"], writer = time_job(run, restore, "FILL_FROM_BACKUP")
    figures["restore peak MiB"] = peak_mib(writer)
    hactl(run, node, f"vm remove {name}-copy --delete-disks --confirm {name}-copy")
    return figures


def compare_methods(run: Run, mib: int = CHANGED_MIB) -> dict[str, Figures]:
    """A differential backup of a running VM, and then a full backup of the same state."""
    name = f"changed{mib}"
    create_vm(run, name, mib)
    hactl(run, run.lab.alice, f"start {name} --yes --timeout 10min")
    _, _, node = time_job(run, f"vm backup run {name}", "STORE_DISK")
    change_blocks(node, name, mib)
    # The guest has no operating system, and its firmware would take CPU time.
    node.must(f"virsh suspend {name}")
    result = {"differential": measure_method(run, name, node, ""), "full": measure_method(run, name, node, "--full")}
    print(f"\n{mib:4} MiB, 1% changed {'differential':>12} {'full':>9} {'ratio':>7}")
    for figure, value in result["differential"].items():
        full = result["full"][figure]
        print(f"{figure if 'MiB' in figure else figure + ', s':21} {value:12.1f} {full:9.1f} {value / full:7.3f}")
    hactl(run, node, f"stop {name} --force --yes --timeout 10min")
    hactl(run, node, f"vm remove {name} --delete-disks --confirm {name}")
    return result


def differential_bench(run: Run) -> None:
    """Only the part of backup-bench that compares a differential backup with a full one, for two sizes."""
    primary, _ = two_disks.prepare(run)
    primary.must("rm -rf /mnt/nas/changed")
    set_up_repository(run, "/mnt/nas/changed")
    hactl(run, primary, f"stop {VM} --yes --timeout 10min")
    result = {f"{mib} MiB": compare_methods(run, mib) for mib in (CHANGED_MIB // 8, CHANGED_MIB)}
    (layout.LAB / "differential-bench.json").write_text(json.dumps(result, indent=2) + "\n")
    hactl(run, primary, f"start {VM} --yes --timeout 10min")


def report(guest: Figures, small: Figures, large: Figures) -> None:
    print(f"\n{'':18} {SIZES[0]:>7} MiB {SIZES[1]:>7} MiB")
    for name in small:
        print(f"{name if 'MiB' in name else name + ', s':18} {small[name]:11.1f} {large[name]:11.1f}")
    for name in ("backup", "restore"):
        plain = large[f"plain {name}"]
        print(
            f"{name} of {SIZES[1]} MiB: {plain / large[f'{name} copy']:.0%} of the plain throughput for the copy,"
            f" and {plain / large[name]:.0%} for the whole job"
        )
    for name, value in guest.items():
        print(f"{name}: {value:.4g}")


def backup_bench(run: Run) -> None:
    """Backup and restore against plain restic, the daemon's memory, and the guest's pause and write latency."""
    lab = run.lab
    primary, _ = two_disks.prepare(run)
    lab.alice.must("rm -rf /mnt/nas/bench /mnt/nas/plain")
    set_up_repository(run, "/mnt/nas/bench")
    lab.alice.must(f"{RESTIC} init", PATIENCE)
    guest = measure_guest(run, primary)
    # An emulated guest would take CPU time from the comparison.
    hactl(run, primary, f"stop {VM} --yes --timeout 10min")
    small, large = (compare(run, mib) for mib in SIZES)
    report(guest, small, large)
    result = {"guest": guest, f"{SIZES[0]} MiB": small, f"{SIZES[1]} MiB": large}
    result |= compare_methods(run)
    (layout.LAB / "backup-bench.json").write_text(json.dumps(result, indent=2) + "\n")
    for name in (f"bench{mib}{suffix}" for mib in SIZES for suffix in ("", "-copy")):
        hactl(run, primary, f"vm remove {name} --delete-disks --confirm {name}")
    hactl(run, primary, f"start {VM} --yes --timeout 10min")


scenario("backup-bench", hosts=STOCK)(backup_bench)
scenario("differential-bench", hosts=STOCK)(differential_bench)
