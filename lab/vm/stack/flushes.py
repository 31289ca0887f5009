"""Proves for each kind of storage that a guest's flush reaches the disk. Only one writer uses the disk at a time."""

import os
import re
import shutil
import time
import uuid
from collections.abc import Iterator

from stack import layout, records, two_disks
from stack.machine import LabError
from stack.scenarios import STOCK, scenario, writes
from stack.stock import DISKS, GUESTS, IMAGES, SHARE, StockMachine
from stack.two_disks import PLATFORM, hactl
from stack.vm_tutorial import init_and_join, set_timing
from stack.volume_faults import PATIENCE
from stack.xen_tutorial import TIMEOUT, VM, Run

SCENARIO = "flushes"
PACKAGES = "cluster-file-systems"  # The directory of ocfs2-tools and gfs2-utils.
WRITES = 20
CHUNK = 1 << 20
DIRECT = "-t none -i native"
CONTROL = "/srv/ocfs2/direct.raw"  # Shows whether the kernel still loses such writes. No VM uses this mode.
VOLUMES = {
    "block": f"--size 32M --disk /dev/{DISKS[0]}",
    "ext4": "--size 64M --filesystem ext4 --mount /srv/ext4",
    "xfs": "--size 320M --filesystem xfs --mount /srv/xfs",
    "ocfs2": "--size 1G --shared ocfs2 --mount /srv/ocfs2",
}
GFS2_MOUNT = """\
  gfs2-fs: {{agent: filesystem, with: {{device: {device}, directory: /srv/gfs2, type: gfs2}}, depends-on: gfs2}}
"""


def on_medium(node: StockMachine) -> Iterator[bytes]:
    """The data that has left the disk's volatile cache. A sector is never split."""
    with open(node.directory / f"{DISKS[0]}.raw", "rb") as file:
        position = 0
        while True:
            try:
                position = os.lseek(file.fileno(), position, os.SEEK_DATA)
            except OSError:
                return
            yield os.pread(file.fileno(), CHUNK, position)
            position += CHUNK


def qemu_mode(kind: str) -> str:
    """As the agent libvirt sets it."""
    return "-t writeback -i threads" if kind == "ocfs2" else DIRECT


def flush_count(node: StockMachine) -> int:
    return int(node.must(f"cat /sys/block/{DISKS[0]}/stat").split()[15])


def primary(run: Run, volume: str) -> StockMachine:
    def primaries() -> list[StockMachine]:
        return [node for node in run.lab.each() if node.run(f"drbdadm role {volume} | grep ^Primary", 20)[0] == 0]

    run.lab.wait(f"{volume} is promoted", primaries, PATIENCE, pause=2)
    return primaries()[0]


class Proof:
    """Collects the failures, so that one run shows all of them."""

    def __init__(self, run: Run) -> None:
        self.run = run
        self.failures: list[str] = []

    def judge(self, name: str, flushed: int, arrived: int, durable: int) -> None:
        result = f"{name}: {flushed} flushed writes, {arrived} flushes at the disk, {durable} writes on the medium"
        self.run.say(result)
        if min(arrived, durable) < flushed:
            self.failures.append(result)

    def write(self, name: str, node: StockMachine, path: str, command: str) -> None:
        """The count finds a missing flush, and the medium finds one that has overtaken its write."""
        marker = uuid.uuid4().hex
        (SHARE / marker).write_text(marker.ljust(4096) * WRITES)
        before = flush_count(node)
        node.must(command.format(source=f"/mnt/{marker}", path=path), PATIENCE)
        durable = sum(chunk.count(marker.encode()) for chunk in on_medium(node))
        (SHARE / marker).unlink()
        self.judge(name, WRITES, flush_count(node) - before, durable)

    def device(self, name: str, node: StockMachine, path: str, mode: str = DIRECT) -> None:
        """QEMU's block layer, with the settings of a VM. Xen's backend sends the same requests to a device."""
        requests = " ".join(f"-c 'write -s {{source}} {4 * number}k 4k' -c flush" for number in range(WRITES))
        self.write(name, node, path, f"qemu-io -f raw {mode} {requests} {{path}}")

    def file(self, name: str, node: StockMachine, kind: str) -> None:
        """An overwrite changes no metadata, so it cannot rely on the flush of a journal commit."""
        path = f"/srv/{kind}/{uuid.uuid4().hex}.raw"
        node.must(f"until mountpoint -q /srv/{kind}; do sleep 1; done; fallocate -l 1M {path}; sync {path}", PATIENCE)
        self.device(f"{name}, first write", node, path, qemu_mode(kind))
        self.device(f"{name}, overwrite", node, path, qemu_mode(kind))
        loop = node.must(f"losetup --find --show {path}").strip()
        node.must("udevadm settle")
        self.device(f"{name}, Xen's loop device", node, loop)
        node.must(f"losetup --detach {loop}")

    def volume(self, situation: str, volume: str) -> None:
        node = primary(self.run, volume)
        backing = node.must(f"drbdadm sh-ll-dev {volume}/0").strip()

        def check(name: str) -> None:
            if volume in ("block", "single"):
                self.device(name, node, f"$(drbdadm sh-dev {volume}/0)")
            else:
                self.file(name, node, volume)

        check(f"{volume}, {situation}")
        node.must(f"lvcreate --snapshot --size 32M --name proof {backing}", PATIENCE)
        check(f"{volume}, {situation}, LVM snapshot")
        node.must(f"lvremove --yes $(dirname {backing})/proof", PATIENCE)

    def power_cut(self, node: StockMachine) -> None:
        """A block on the medium is still lost if its file's extents are not. Each write here changes an extent."""
        files = {f"/srv/{kind}/preallocated.raw": qemu_mode(kind) for kind in ("ext4", "xfs", "ocfs2")}
        files["/srv/ocfs2/reflinked.raw"] = qemu_mode("ocfs2")
        files[CONTROL] = DIRECT
        for path in files:
            node.must(f"fallocate -l {WRITES}M {path}", PATIENCE)
        node.must(
            f"""set -e; cd /srv/ocfs2
            dd if=/dev/zero of=reflinked.raw bs=1M count={WRITES} conv=notrunc,fsync
            cp --reflink=always reflinked.raw snapshot.raw; sync""",
            PATIENCE,
        )
        writing = " ".join(f"-c 'write -P 65 {number}M 4k' -c flush" for number in range(WRITES))
        # The control is last, because the commit of any other file would include its changes.
        node.must(" && ".join(f"qemu-io -f raw {mode} {writing} {path}" for path, mode in files.items()), PATIENCE)
        node.lose_power()
        self.run.lab.boot([node])
        for path in files:
            node.must(f"until [ -e {path} ]; do sleep 1; done", PATIENCE)
            found = int(node.must(f"tr -cd A <{path} | wc -c")) // 4096
            result = f"{path} has {found} of {WRITES} flushed writes after a power cut"
            self.run.say(result)
            if found < WRITES and path != CONTROL:
                self.failures.append(result)

    def guest(self, name: str) -> None:
        """The VM's own flushes."""
        self.run.lab.wait(f"{VM} writes", lambda: writes(VM), PATIENCE)
        node = self.run.lab.nodes[records.latest(VM).node]
        before, first = flush_count(node), records.latest(VM).number + 1
        self.run.lab.wait(f"{VM} continues", lambda: records.latest(VM).number >= first + WRITES, PATIENCE, pause=0.1)
        found = {int(number) for chunk in on_medium(node) for number in re.findall(rb"rec \w+ \w+ (\d+)", chunk)}
        self.judge(name, WRITES, flush_count(node) - before, len(found & set(range(first + 1, first + WRITES + 1))))


def set_up(run: Run) -> None:
    lab = run.lab
    lab.boot_fresh_hosts(before_boot=lambda node: node.add_packages(IMAGES / PACKAGES, "systemctl disable o2cb ocfs2"))
    lab.together(lambda node: node.must("virsh domcapabilities; modprobe loop", TIMEOUT))
    init_and_join(lab)
    set_timing(lab, two_disks.TIMING)
    for name, options in VOLUMES.items():
        hactl(run, lab.alice, f"volume create {name} {options}")
    mount_gfs2(run)


def mount_gfs2(run: Run) -> None:
    """Without a lock manager, which has no part in a flush."""
    lab = run.lab
    hactl(run, lab.alice, "volume create gfs2 --size 512M")
    node = primary(run, "gfs2")
    device = node.must("drbdadm sh-dev gfs2/0").strip()
    node.must(f"mkfs.gfs2 -O -K -p lock_nolock -j 1 -J 16 {device}", PATIENCE)
    file = layout.RUN / "cluster.yaml"
    configuration = lab.hactl(lab.alice, "config show")
    file.write_text(configuration.replace("\nresources:\n", "\nresources:\n" + GFS2_MOUNT.format(device=device)))
    hactl(run, lab.alice, f"apply {file} --yes")


def require_detection(run: Run) -> None:
    """The proof must fail for writes without a flush."""
    control = Proof(run)
    command = "dd if={source} of={path} bs=4k oflag=direct"
    control.write("without flushes, as a control", primary(run, "block"), "$(drbdadm sh-dev block/0)", command)
    if not control.failures:
        raise LabError("the lab does not notice missing flushes")


def require_remount(run: Run, kind: str) -> None:
    """A mount loses its barriers, which OCFS2 also lacks after an older release has mounted it."""
    node, show = primary(run, kind), f"findmnt --noheadings --output ID,OPTIONS /srv/{kind}"
    before = node.must(show)
    changed = node.must(f"mount -o remount,barrier=0 /srv/{kind} && {show}")
    began = time.monotonic()
    run.lab.wait(f"the options of {kind} are again {before}", lambda: node.must(show) == before, 120, pause=1)
    run.say(f"{kind} had {changed.strip()}, and was remounted after {time.monotonic() - began:.0f} s")


def require_gfs2_warning(run: Run) -> None:
    """The lab's disks have no FUA. The manual states that GFS2 then loses writes, and that the status reports it."""
    lab = run.lab
    hactl(run, lab.alice, "start mail --yes --timeout 10min")
    lab.wait("the status reports the risk on GFS2", lambda: "FUA" in str(lab.status(lab.alice)["problems"]), PATIENCE)
    hactl(run, lab.alice, "stop mail --force --yes --timeout 10min")


def flushes(run: Run) -> None:
    """Flushes reach the disk from each kind of volume and disk file, with and without a peer and an LVM snapshot."""
    set_up(run)
    prove(run)


def prove(run: Run) -> None:
    lab, proof = run.lab, Proof(run)
    require_detection(run)
    for volume in VOLUMES:
        proof.volume("connected", volume)
    for kind in ("ocfs2", "ext4"):
        require_remount(run, kind)
    hardware = f"{GUESTS['tiny']} {PLATFORM} --no-start"
    shutil.copy(IMAGES / "tiny-mail.qcow2", SHARE)
    hactl(run, lab.alice, f"vm create {VM} --image /mnt/tiny.qcow2 {hardware} --file-system ocfs2")
    hactl(run, primary(run, "gfs2"), f"vm create mail --image /mnt/tiny-mail.qcow2 {hardware} --file-system gfs2-fs")
    run.act("bob shuts down")
    lab.bob.must("systemctl stop had; sync", TIMEOUT)
    lab.bob.lose_power()  # After its own power cut, alice continues only if bob is off.
    hactl(run, lab.alice, "volume create single --size 32M")
    for volume in (*VOLUMES, "single"):
        proof.volume("alone", volume)
    hactl(run, lab.alice, f"start {VM} --yes --timeout 10min")
    proof.guest("a VM on OCFS2, alone")
    hactl(run, lab.alice, f"stop {VM} --force --yes --timeout 10min")
    require_gfs2_warning(run)
    proof.power_cut(lab.alice)
    if proof.failures:
        raise LabError("; ".join(proof.failures))


scenario(SCENARIO, hosts=STOCK)(flushes)
