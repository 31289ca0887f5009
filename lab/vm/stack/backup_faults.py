"""Snapshots, backups and restores of a VM with two disks on stock hosts, and their riskiest faults."""

import json
import time
from typing import Any

from stack import records, two_disks
from stack.backup_tutorial import PASSWORD_FILE, read_backup
from stack.machine import LabError, Machine
from stack.scenarios import STOCK, is_up_again, scenario
from stack.two_disks import DISKS, PauseWatch, Records, device, fill, hactl
from stack.volume_faults import PATIENCE, await_health
from stack.xen_tutorial import VM, Run

REPOSITORY = "/mnt/nas/faults"
SNAPSHOT = "before"
ROLLBACK = f"vm snapshot rollback {VM} {SNAPSHOT} --confirm {VM}"
REMOVE = f"vm snapshot remove {VM} {SNAPSHOT} --yes"
ACTIVE = ("RUNNING", "ROLLING_BACK")
Job = dict[str, Any]


def set_up_repository(run: Run, repository: str = REPOSITORY, rate: str = "unlimited") -> None:
    run.lab.together(lambda node: node.must(f"umask 077; echo lab-password >{PASSWORD_FILE}"))
    options = f"--password-file {PASSWORD_FILE} --password-saved --schedule never --max-rate {rate}"
    run.lab.alice.must(f"hactl vm backup setup {repository} {options} 2>&1", PATIENCE)


def list_jobs(run: Run, node: Machine) -> list[Job]:
    return list((run.lab.api(node, "/v1/jobs") or {}).get("jobs", []))


def start_job(run: Run, node: Machine, words: str) -> int:
    """Returns the ID. The cluster can start a job of its own afterward."""
    await_idle(run, node)
    known = {job["id"] for job in list_jobs(run, node)}
    hactl(run, node, f"{words} --no-wait")
    return min(int(job["id"]) for job in list_jobs(run, node) if job["id"] not in known)


def await_idle(run: Run, node: Machine) -> None:
    def is_idle() -> bool:
        jobs = list_jobs(run, node)
        return bool(jobs) and not any(job["state"] in ACTIVE for job in jobs)

    run.lab.wait("all jobs have ended", is_idle, PATIENCE, pause=2)


def current_step(run: Run, node: Machine, number: int) -> str:
    """The action of a running job, or else its state. Empty if the node does not answer."""
    for job in list_jobs(run, node):
        if job["id"] == number:
            return str(job["plan"]["steps"][job["position"]]["action"] if job["state"] == "RUNNING" else job["state"])
    return ""


def has_succeeded(run: Run, node: Machine, number: int) -> bool:
    """Waits for the end of the job."""
    await_idle(run, node)
    job = next(job for job in list_jobs(run, node) if job["id"] == number)
    run.say(f"job {number} is {job['state']}: {job['failures']}")
    return bool(job["state"] == "DONE")


def await_failure(run: Run, node: Machine, number: int) -> None:
    if has_succeeded(run, node, number):
        raise LabError("the fault has not interrupted the job")


def expect_refusal(run: Run, node: Machine, words: str, code: str) -> None:
    try:
        hactl(run, node, words)
    except LabError as error:
        if code not in str(error):
            raise
        run.say(str(error))
    else:
        raise LabError(f"expected the error {code}")


def list_backups(run: Run, node: Machine) -> list[str]:
    return [backup["id"] for backup in json.loads(run.lab.hactl(node, f"vm backup list {VM} -o json"))["backups"]]


def list_snapshots(node: Machine) -> list[str]:
    """The logical volumes that are complete or half-created snapshots, in the order of the disks."""
    output = node.must("lvs --noheadings --options lv_path --sort origin --select 'lv_name=~_hasnap_' 2>/dev/null")
    return list(output.split())


def finish(run: Run, boot: str | None) -> None:
    """The guest writes, no snapshot is left, and the replicas are equal. A given boot must still be running."""
    lab = run.lab
    two_disks.await_writes(run)
    await_health(run)
    await_idle(run, lab.alice)
    lab.wait("no snapshot is left", lambda: not any(list_snapshots(node) for node in lab.each()), PATIENCE, pause=5)
    if boot not in (None, records.latest(VM).boot):
        raise LabError(f"{VM} was restarted")
    two_disks.require_equal_replicas(run)


def scribble(node: Machine) -> None:
    for disk in DISKS:
        fill(node, device(disk), 64, 48)


def checksum(node: Machine, paths: list[str]) -> str:
    """Covers the area that scribble() writes."""
    reads = "; ".join(f"dd if={path} bs=1M skip=64 count=48 iflag=direct status=none" for path in paths)
    return str(node.must(f"set -eo pipefail; {{ {reads}; }} | cksum", PATIENCE))


def take_snapshot(run: Run, primary: Machine) -> tuple[list[Records], str]:
    """Returns the records in the snapshot, and the checksum of its other data."""
    scribble(primary)
    data = checksum(primary, [device(disk) for disk in DISKS])
    watch = PauseWatch(primary)
    hactl(run, primary, f"vm snapshot create {VM} {SNAPSHOT}")
    return check_snapshot(run, watch.records()), data


def check_snapshot(run: Run, before: Records) -> list[Records]:
    """Returns the records in the snapshot."""
    saved, other = ([two_disks.read_records(node, path) for path in list_snapshots(node)] for node in run.lab.each())
    if saved != other or len(saved) != len(DISKS):
        raise LabError("the two nodes do not have the same snapshot of both disks")
    two_disks.require_one_instant(saved, before)
    return saved


def check_restored(run: Run, saved: list[Records], data: str) -> None:
    two_disks.await_writes(run)
    await_health(run)
    for node in run.lab.each():
        two_disks.require_restored(node, saved)
        if checksum(node, [two_disks.backing_device(disk) for disk in DISKS]) != data:
            raise LabError(f"the replica on {node.name} does not have the saved data")
    run.say(f"both replicas have returned to record {max(saved[0])}")


def snapshot_rollback(run: Run) -> None:
    """A snapshot survives a migration, and its rollback restores both replicas."""
    source, target = two_disks.prepare(run)
    saved, data = take_snapshot(run, source)
    hactl(run, source, f"migrate {VM} --to {target.name} --yes --timeout 10min")
    scribble(target)
    if records.latest(VM).boot != saved[0][max(saved[0])]:
        raise LabError(f"{VM} was restarted")
    run.act("the VM is rolled back")
    hactl(run, source, ROLLBACK)
    check_restored(run, saved, data)
    hactl(run, source, REMOVE)
    finish(run, None)


def rollback_power_loss(run: Run) -> None:
    """The Primary loses power during a rollback. The VM stays stopped until the rollback is repeated."""
    lab = run.lab
    primary, secondary = two_disks.prepare(run)
    saved, data = take_snapshot(run, primary)
    scribble(primary)
    received = "awk -F 'nr:' 'NF > 1 { sum += $2 } END { print sum }' /proc/drbd"
    target = int(secondary.must(received)) + 8192  # KiB
    number = start_job(run, secondary, ROLLBACK)
    secondary.must(f"until (($({received}) > {target})); do sleep 0.1; done", PATIENCE)
    primary.lose_power()
    run.act(f"{primary.name} has lost its power in the step {current_step(run, secondary, number)}")
    last = records.latest(VM)
    await_failure(run, secondary, number)
    is_up_again(run, primary.name)
    lab.wait("the cluster has settled", lambda: lab.status(primary).get("settled"), PATIENCE, pause=3)
    if "volume-half-written" not in str(lab.status(secondary)) or records.latest(VM).boot != last.boot:
        raise LabError(f"expected a half-written volume and a stopped {VM}")
    hactl(run, secondary, ROLLBACK)
    check_restored(run, saved, data)
    hactl(run, secondary, REMOVE)
    finish(run, None)


def snapshot_crash(run: Run) -> None:
    """The daemon crashes while the guest is paused for a snapshot. The guest is resumed, and is not restarted."""
    primary, secondary = two_disks.prepare(run)
    boot = records.latest(VM).boot
    watch = PauseWatch(primary, then="kill -KILL $(systemctl show --property MainPID --value had)")
    number = start_job(run, secondary, f"vm snapshot create {VM} {SNAPSHOT}")
    before = watch.records()
    run.act(f"the daemon on {primary.name} has crashed")
    time.sleep(1)
    two_disks.await_writes(run)
    run.say(f"{VM} writes again")
    # If the crash has interrupted the freeze, the next daemon repeats that step. A later crash fails the job.
    if has_succeeded(run, secondary, number):
        check_snapshot(run, before)
        hactl(run, secondary, REMOVE)
    finish(run, boot)


def backup_power_loss(run: Run) -> None:
    """The Secondary loses power while it stores the second disk. That backup does not count, and the next one works."""
    lab = run.lab
    primary, secondary = two_disks.prepare(run)
    boot = records.latest(VM).boot
    set_up_repository(run, rate="4M")
    before = list_backups(run, primary)
    stored = two_disks.NAS / "faults/snapshots"
    await_idle(run, primary)
    old = set(stored.iterdir())
    number = start_job(run, primary, f"vm backup run {VM}")
    lab.wait("the first disk is stored", lambda: set(stored.iterdir()) - old, PATIENCE)
    time.sleep(15)
    if not list_snapshots(secondary) or list_snapshots(primary):
        raise LabError("the backup does not read from the Secondary")
    secondary.lose_power()
    run.act(f"{secondary.name} has lost its power in the step {current_step(run, primary, number)}")
    await_failure(run, primary, number)
    if list_backups(run, primary) != before:
        raise LabError("the incomplete backup has changed the list of backups")
    is_up_again(run, secondary.name)
    finish(run, boot)
    set_up_repository(run)
    hactl(run, primary, f"vm backup run {VM}")
    if len(set(list_backups(run, primary)) - set(before)) != 1:
        raise LabError("the next backup is not listed")


def snapshot_no_space(run: Run) -> None:
    """A snapshot and a backup are refused while the volume groups are full. The guest continues."""
    lab = run.lab
    primary, _ = two_disks.prepare(run)
    boot = records.latest(VM).boot
    set_up_repository(run)
    group = primary.must("vgs --noheadings --options vg_name 2>/dev/null").strip()
    lab.together(lambda node: node.must(f"lvcreate --yes --name filler --extents 100%FREE {group}"))
    try:
        expect_refusal(run, primary, f"vm snapshot create {VM} {SNAPSHOT}", "volume-group-full")
        expect_refusal(run, primary, f"vm backup run {VM}", "volume-group-full")
    finally:
        lab.together(lambda node: node.must(f"lvremove --yes {group}/filler"))
    finish(run, boot)


def restore_in_place(run: Run) -> None:
    """A backup overwrites the running VM, and both replicas get its data."""
    primary, _ = two_disks.prepare(run)
    set_up_repository(run)
    scribble(primary)
    data = checksum(primary, [device(disk) for disk in DISKS])
    watch = PauseWatch(primary)
    hactl(run, primary, f"vm backup run {VM}")
    saved = read_backup(primary, REPOSITORY)
    two_disks.require_one_instant(saved, watch.records())
    scribble(primary)
    run.act("the VM is restored")
    hactl(run, primary, f"vm restore {VM} --in-place --confirm {VM}")
    check_restored(run, saved, data)
    finish(run, None)


def restore_copy(run: Run) -> None:
    """A VM and a mounted XFS volume are restored beside their originals, with two equal replicas each."""
    lab = run.lab
    primary, _ = two_disks.prepare(run)
    boot = records.latest(VM).boot
    set_up_repository(run)
    hactl(run, primary, f"vm backup run {VM}")
    saved = read_backup(primary, REPOSITORY)
    hactl(run, primary, f"vm restore {VM} --as copy")
    for node in lab.each():
        if [two_disks.read_records(node, f"$(drbdadm sh-ll-dev copy-disk/{disk})") for disk in DISKS] != saved:
            raise LabError(f"the copy on {node.name} does not have the records of the backup")
    hactl(run, primary, "volume verify copy-disk")
    hactl(run, primary, "vm remove copy --delete-disks --confirm copy")

    hactl(run, primary, "volume create files --size 320M --filesystem xfs")
    mounted_on(run, "/srv/files").must("echo saved >/srv/files/note")
    hactl(run, primary, "vm backup run files")
    mounted_on(run, "/srv/files").must("echo changed >/srv/files/note")
    hactl(run, primary, "vm restore files --as old --mount /srv/old")
    mounted_on(run, "/srv/old").must("grep saved /srv/old/note")
    identifiers = {
        mounted_on(run, path).must(f"blkid -p -o value -s UUID $(findmnt -no SOURCE {path})")
        for path in ("/srv/files", "/srv/old")
    }
    if len(identifiers) != 2:
        raise LabError("the copy has the UUID of its original, so one node could not mount both")
    hactl(run, primary, "volume verify old")
    for name in ("old", "files"):
        hactl(run, primary, f"volume remove {name} --confirm {name}")
    finish(run, boot)


def mounted_on(run: Run, directory: str) -> Machine:
    def find() -> list[Machine]:
        return [node for node in run.lab.each() if node.run(f"mountpoint -q {directory}")[0] == 0]

    run.lab.wait(f"{directory} is mounted", find, PATIENCE, pause=2)
    return find()[0]


SNAPSHOT_SCENARIOS = (snapshot_rollback, snapshot_crash, snapshot_no_space, rollback_power_loss)
for action in (*SNAPSHOT_SCENARIOS, backup_power_loss, restore_in_place, restore_copy):
    scenario(action.__name__.replace("_", "-"), hosts=STOCK)(action)
