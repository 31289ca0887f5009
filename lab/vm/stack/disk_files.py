"""Two VMs whose disks are files on OCFS2, on stock hosts."""

import json
import shutil
import subprocess
import time
from typing import Any

from stack import layout, records, two_disks
from stack.backup_faults import set_up_repository, start_job
from stack.machine import LabError, Machine
from stack.scenarios import STOCK, is_up_again, scenario, writes
from stack.stock import GUESTS, IMAGES, SHARE, StockMachine
from stack.two_disks import PLATFORM, Records, acknowledged, hactl, read_records, require_one_instant, require_records
from stack.vm_tutorial import init_and_join, set_timing
from stack.volume_faults import PATIENCE
from stack.xen_tutorial import RECORDS_OFFSET, TIMEOUT, VM, Run

SCENARIOS = [f"files-{name}" for name in ("setup", "snapshots", "backups", "faults", "replaced", "removal", "recovery")]
PACKAGES = "ocfs2"  # The directory of ocfs2-tools.
DIRECTORY = "/srv/images"


def disks(run: Run, vm: str = VM) -> list[str]:
    shown = json.loads(run.lab.hactl(run.lab.alice, f"vm show {vm} -o json"))
    return [disk["path"] for disk in shown["disks"]]


def hosts(run: Run) -> tuple[Machine, Machine]:
    """The host of the VM, and the other one."""
    two_disks.await_writes(run)
    node = records.latest(VM).node
    return run.lab.nodes[node], run.lab.nodes[layout.other(node)]


def snapshot_files(node: Machine) -> list[str]:
    return list(node.must(f"find {DIRECTORY} -name '*_hasnap_*' | LC_ALL=C sort").split())


def expect_refusal(run: Run, words: str, code: str) -> None:
    status, output = run.lab.ask(run.lab.alice, words, TIMEOUT)
    if status == 0 or code not in output:
        raise LabError(f"hactl {words} was not refused as {code}: {output}")
    run.say(f"hactl {words} is refused as {code}")


def check_records(run: Run) -> None:
    expected = acknowledged()
    for node in run.lab.each():
        for path in disks(run):
            require_records(read_records(node, path), expected, f"{path} on {node.name}")
        records.check_disks(node, {"mail": disks(run, "mail")[0]}, RECORDS_OFFSET)
    run.say(f"both hosts read all {len(expected)} records of {VM}, and all of mail")


def set_up(run: Run) -> None:
    """One command creates the OCFS2 volume, and one each VM. The other scenarios continue this cluster."""
    lab = run.lab

    def install(node: StockMachine) -> None:
        node.add_packages(IMAGES / PACKAGES, "systemctl disable o2cb ocfs2")

    lab.boot_fresh_hosts(before_boot=install)
    shutil.rmtree(two_disks.NAS, ignore_errors=True)
    two_disks.NAS.mkdir()
    shutil.copy(IMAGES / "tiny-mail.qcow2", SHARE)
    lab.together(lambda node: node.must("virsh domcapabilities", TIMEOUT))
    init_and_join(lab)
    set_timing(lab, two_disks.TIMING)
    hactl(run, lab.alice, f"volume create images --size 4G --shared ocfs2 --mount {DIRECTORY} --disk /dev/vda")
    hardware = f"{GUESTS['tiny']} {PLATFORM} --file-system images"
    hactl(run, lab.alice, f"vm create {VM} --image /mnt/tiny.qcow2 {hardware} --set disks.data.size=128M")
    hactl(run, lab.alice, f"vm create mail --image /mnt/tiny-mail.qcow2 {hardware}")
    lab.wait("both VMs write", lambda: writes(VM) and writes("mail"), PATIENCE)
    for path in disks(run):
        lab.bob.must(f"test $(($(stat -c '%b * %B >= %s' {path}))) = 1")
    check_records(run)


def prepare(run: Run) -> None:
    """Creates the cluster unless it is still up."""
    if run.lab.alice.run(f"ls {DIRECTORY}/mail-disk*")[0] != 0:
        set_up(run)
    run.lab.wait("both hosts have the file system", lambda: is_redundant(run), PATIENCE, pause=3)
    spread(run)


def spread(run: Run) -> None:
    """Each host runs one VM, so that both replicas get writes of their own."""
    host, other = hosts(run)
    if records.latest("mail").node == host.name:
        hactl(run, host, f"migrate mail --to {other.name} --yes --timeout 10min")
    run.lab.wait(f"mail writes on {other.name}", lambda: writes("mail", other.name), PATIENCE)
    for node, vm in ((host, VM), (other, "mail")):
        if "cache='none'" in node.must(f"virsh dumpxml {vm}"):
            raise LabError(f"{vm} uses direct I/O, which loses writes on OCFS2")


def check_files(run: Run) -> int:
    """Checks the records of both VMs, and returns their number. Each host reads its own replica."""
    paths = {vm: disks(run, vm)[0] for vm in (VM, "mail")}
    return int(max(sum(records.check_disks(node, paths, RECORDS_OFFSET).values()) for node in run.lab.each()))


def take_snapshot(run: Run, name: str) -> list[Records]:
    """Both hosts must find one instant of the guest in the snapshot's files."""
    host, _ = hosts(run)
    earlier, before = snapshot_files(host), acknowledged()
    hactl(run, host, f"vm snapshot create {VM} {name}")
    files = [path for path in snapshot_files(host) if path not in earlier]
    two_disks.await_writes(run)
    first, second = ([read_records(node, path) for path in files] for node in run.lab.each())
    require_one_instant(first, before)
    if first != second or max(first[0]) >= records.latest(VM).number:
        raise LabError("the snapshot differs between the hosts, or follows the guest")
    return first


def snapshots(run: Run) -> None:
    """Snapshots of a busy, fragmented file survive a migration. A rollback and a clone have their records."""
    boot = records.latest(VM).boot
    saved = take_snapshot(run, "monday")
    host, other = hosts(run)
    # Each write splits an extent, outside the guest's records.
    scatter = f"qemu-img bench -f raw -w -t none -s 4096 -S 2M -o 40M -c 44 --pattern=7 {disks(run)[1]}"
    other.must(scatter, PATIENCE)
    hactl(run, host, f"migrate {VM} --to {other.name} --yes --timeout 10min")
    take_snapshot(run, "friday")
    if records.latest(VM).boot != boot:
        raise LabError("the guest has restarted")
    check_records(run)
    hactl(run, host, f"vm clone {VM} copy --snapshot monday --no-start")
    if [read_records(host, path) for path in disks(run, "copy")] != saved:
        raise LabError("the clone differs from its snapshot")
    hactl(run, host, "vm remove copy --delete-disks --confirm copy")
    hactl(run, host, f"vm snapshot rollback {VM} monday --confirm {VM}")
    for path, expected in zip(disks(run), saved, strict=True):
        if {number: by for number, by in read_records(host, path).items() if by == boot} != expected:
            raise LabError(f"{path} differs from its snapshot after the rollback")
    for name in ("monday", "friday"):
        hactl(run, host, f"vm snapshot remove {VM} {name} --yes")
    hactl(run, host, "vm resize mail --disk 160M")
    host = run.lab.nodes[records.latest("mail").node]
    host.must(f"virsh domblkinfo mail vda | grep 'Capacity: *{160 << 20}'")
    two_disks.await_writes(run)
    check_records(run)


def backups(run: Run) -> None:
    """One of two VMs is backed up, restored in place and to its own volume, and exported. The other keeps running."""
    lab = run.lab
    mail = records.latest("mail").boot
    set_up_repository(run)
    hactl(run, lab.alice, f"vm backup run {VM}")
    two_disks.await_writes(run)
    before = acknowledged()
    hactl(run, lab.alice, f"vm backup run {VM}")
    newest: dict[str, Any] = json.loads(lab.hactl(lab.alice, f"vm backup list {VM} -o json"))["backups"][-1]
    if not newest.get("differential"):
        raise LabError(f"the second backup is not differential: {newest}")
    hactl(run, lab.alice, f"vm restore {VM} --as copy --vg ha")
    saved = [read_records(lab.bob, f"$(drbdadm sh-ll-dev copy-disk/{disk})") for disk in two_disks.DISKS]
    require_one_instant(saved, before)
    hactl(run, lab.alice, "vm remove copy --delete-disks --confirm copy")
    boots = set(saved[0].values())
    hactl(run, lab.alice, f"vm restore {VM} --in-place --confirm {VM}")
    for path, expected in zip(disks(run), saved, strict=True):
        if {number: by for number, by in read_records(lab.bob, path).items() if by in boots} != expected:
            raise LabError(f"{path} differs from its backup")
    two_disks.await_writes(run)
    before = acknowledged()
    lab.alice.must("mkdir /var/tmp/export")
    hactl(run, lab.alice, f"vm export {VM} /var/tmp/export")
    exported = [read_records(lab.alice, f"/var/tmp/export/{VM}.{name}.raw") for name in ("root", "data")]
    require_one_instant(exported, before)
    if records.latest("mail").boot != mail or snapshot_files(lab.alice):
        raise LabError("the other VM has restarted, or a snapshot remains")
    check_records(run)


def is_redundant(run: Run) -> bool:
    ready = f"mountpoint -q {DIRECTORY} && drbdadm dstate images | grep -x UpToDate/UpToDate"
    return all(node.run(ready)[0] == 0 and run.lab.status(node).get("settled") for node in run.lab.each())


def faults(run: Run) -> None:
    """The VM's host loses power just after a reflink, and another goes into standby while a backup reads a file."""
    lab = run.lab
    saved = take_snapshot(run, "monday")
    host, other = hosts(run)
    kept = snapshot_files(other)
    hactl(run, other, f"vm snapshot create {VM} cut --no-wait")
    host.must(f"until [ $(ls {DIRECTORY} | grep -c _hasnap_) -gt {len(kept)} ]; do sleep 0.05; done", PATIENCE)
    host.lose_power()
    run.act(f"{host.name} has lost its power")
    since = time.monotonic()
    lab.wait("both VMs write again", lambda: all(writes(vm, other.name, since) for vm in (VM, "mail")), PATIENCE)
    lab.wait("the incomplete snapshot is deleted", lambda: snapshot_files(other) == kept, PATIENCE, pause=5)
    is_up_again(run, host.name)
    lab.wait("both hosts have the file system", lambda: is_redundant(run), PATIENCE, pause=5)
    if [read_records(host, path) for path in kept] != saved:
        raise LabError("the power loss has changed the earlier snapshot")
    check_records(run)
    hactl(run, other, f"vm snapshot remove {VM} monday --yes")

    boot = records.latest(VM).boot
    hactl(run, other, "vm backup setup --max-rate 1M")
    job = start_job(run, other, f"vm backup run {VM} --full")
    other.must("until ls -l /proc/$(systemctl show -P MainPID had)/fd | grep -q _hasnap_; do sleep 1; done", PATIENCE)
    hactl(run, host, f"standby {other.name} --yes --timeout 10min")
    other.must(f"! mountpoint -q {DIRECTORY}")
    hactl(run, host, f"unstandby {other.name} --yes --timeout 10min")
    hactl(run, host, f"jobs cancel {job}")
    lab.wait("the file system is tidy", lambda: is_redundant(run) and not snapshot_files(host), PATIENCE, pause=5)
    if records.latest(VM).boot != boot:
        raise LabError("the standby has restarted the guest")
    check_records(run)


def replaced(run: Run) -> None:
    """A running VM's file is replaced with a copy. No write is lost, and a rollback recreates a deleted file."""
    lab = run.lab
    host, other = hosts(run)
    path = disks(run)[1]
    boot = records.latest(VM).boot
    other.must(f"mv {path} {path}.old && cp {path}.old {path}", PATIENCE)
    for words in (f"migrate {VM} --to {other.name} --yes --timeout 10min", f"vm snapshot create {VM} stale"):
        status, output = lab.ask(host, words, TIMEOUT)
        if status == 0 or "moved or replaced" not in " ".join(output.split()):
            raise LabError(f"hactl {words} has not failed because of the file: {output}")
    lab.wait("the status reports it", lambda: "disk-file-replaced" in str(lab.status(other)), PATIENCE, pause=5)
    other.must(f"mv {path}.old {path}")
    lab.wait("the report is gone", lambda: "disk-file-replaced" not in str(lab.status(other)), PATIENCE, pause=5)
    if records.latest(VM).boot != boot:
        raise LabError("the guest has restarted")
    check_records(run)
    saved = take_snapshot(run, "monday")
    host.must(f"rm {path}")
    hactl(run, host, f"vm snapshot rollback {VM} monday --confirm {VM}")
    if not saved[1].items() <= read_records(other, path).items():
        raise LabError(f"{path} differs from its snapshot after the rollback")
    hactl(run, host, f"vm snapshot remove {VM} monday --yes")
    two_disks.await_writes(run)


def removal(run: Run) -> None:
    """A nearly full file system is reported, and refuses a snapshot. After a VM's removal, it is consistent."""
    lab = run.lab
    lab.alice.must(f"fallocate -l $(($(df -B1 --output=avail {DIRECTORY} | tail -1) - (250 << 20))) {DIRECTORY}/filler")
    expect_refusal(run, f"vm snapshot create {VM} large", "file-system-full")
    lab.wait("the status warns", lambda: "file-system-low" in str(lab.status(lab.bob)), PATIENCE, pause=5)
    lab.alice.must(f"rm {DIRECTORY}/filler")
    check_records(run)
    hactl(run, lab.alice, "vm remove mail --delete-disks --confirm mail")
    lab.bob.must(f"! ls {DIRECTORY} | grep -v -e lost+found -e ^{VM}-disk")
    hactl(run, lab.alice, "stop images-fs --yes --timeout 10min")
    for node in lab.each():
        image = SHARE / "replica.raw"
        node.must("dd if=$(drbdadm sh-ll-dev images/0) of=/mnt/replica.raw bs=4M iflag=direct conv=sparse", PATIENCE)
        result = subprocess.run(["fsck.ocfs2", "-fn", image], capture_output=True, text=True, check=False)
        image.unlink()
        if result.returncode or "All passes succeeded" not in result.stdout or "? n" in result.stdout:
            raise LabError(f"the file system on {node.name} is damaged: {result.stdout[-1000:]}{result.stderr}")


def recovery(run: Run) -> None:
    """The manual's steps for a destroyed file system restore a VM on a new one."""
    lab = run.lab
    hactl(run, lab.alice, "stop images-fs --yes --timeout 10min")
    hactl(run, lab.alice, f"vm remove {VM} --delete-disks --confirm {VM}")
    hactl(run, lab.alice, "volume remove images --confirm images")
    hactl(run, lab.alice, f"volume create images --size 4G --shared ocfs2 --mount {DIRECTORY}")
    hactl(run, lab.alice, "vm backup setup --max-rate 200M")
    hactl(run, lab.alice, f"vm restore {VM} --start")
    two_disks.await_writes(run)
    if not set(read_records(lab.bob, disks(run)[0]).values()) - {records.latest(VM).boot}:
        raise LabError(f"{VM} lacks the records of its backup")
    hactl(run, lab.alice, f"vm remove {VM} --delete-disks --confirm {VM}")
    lab.bob.must(f"test $(ls {DIRECTORY}) = lost+found")


for label, action in zip(SCENARIOS, (set_up, snapshots, backups, faults, replaced, removal, recovery), strict=True):
    scenario(label, hosts=STOCK)(action)
