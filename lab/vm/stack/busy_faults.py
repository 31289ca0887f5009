"""Random faults on stock hosts while three VMs write, and backups, snapshots and verifications run."""

import json
import random
import shutil
import time
from collections import Counter
from datetime import datetime

from stack import layout, records, two_disks
from stack.backup_faults import Job, await_idle, list_jobs, list_snapshots, set_up_repository
from stack.machine import LabError
from stack.scenarios import STOCK, scenario, writes
from stack.stock import GUESTS, IMAGES, SHARE
from stack.stock_faults import RandomRun, fault_rounds, recover
from stack.two_disks import PLATFORM, hactl
from stack.vm_tutorial import init_and_join
from stack.volume_faults import PATIENCE, is_healthy
from stack.xen_tutorial import RECORDS_OFFSET, TIMEOUT, Run

VMS = ("web", "mail", "build")
SNAPSHOT = "busy"
REQUIRED_JOBS = ("BACK_UP", "CREATE_SNAPSHOT", "VERIFY")


def backing_device(vm: str) -> str:
    return f"$(drbdadm sh-ll-dev {vm}-disk/0)"


def three_vms(run: Run) -> None:
    """Creates three writing VMs and a backup repository, unless they are still up. Use it with --keep."""
    if any(node.run("drbdadm sh-ll-dev build-disk/0")[0] != 0 for node in run.lab.each()):
        create_vms(run, VMS)


def create_vms(run: Run, vms: tuple[str, ...]) -> None:
    lab = run.lab
    lab.boot_fresh_hosts()
    shutil.rmtree(two_disks.NAS, ignore_errors=True)
    two_disks.NAS.mkdir()
    lab.together(lambda node: node.must("virsh domcapabilities", TIMEOUT))
    init_and_join(lab, test_fencing=True)
    for index, vm in enumerate(vms):
        image = "tiny.qcow2" if vm == "web" else f"tiny-{vm}.qcow2"
        shutil.copy(IMAGES / image, SHARE)
        disk = "" if index else "--physical-disk /dev/vda"
        hactl(run, lab.alice, f"vm create {vm} --image /mnt/{image} {GUESTS['tiny']} {PLATFORM} {disk}")
    set_up_repository(run)
    lab.wait("all VMs write", lambda: all(writes(vm) for vm in vms), PATIENCE)


def spread(run: Run, vms: tuple[str, ...] = VMS) -> None:
    """Migrates one VM if all are on one host. The guest must keep running."""
    if len({records.latest(vm).node for vm in vms}) == 1:
        before = records.latest("mail")
        target = layout.other(before.node)
        hactl(run, run.lab.alice, f"migrate mail --to {target} --yes --timeout 10min")
        run.lab.wait(f"mail writes on {target}", lambda: writes("mail", target), PATIENCE)
        if records.latest("mail").boot != before.boot:
            raise LabError("the migration has restarted mail")


def start_jobs(run: Run, generator: random.Random) -> None:
    """The cluster may refuse a request, for example while the job of an earlier round is still running."""
    vm = generator.choice(VMS)
    exists = SNAPSHOT in run.lab.hactl(run.lab.alice, f"vm snapshot list {vm}")
    requests = [
        f"vm snapshot remove {vm} {SNAPSHOT} --yes" if exists else f"vm snapshot create {vm} {SNAPSHOT}",
        f"vm backup run {generator.choice(VMS)}",
        f"volume verify {generator.choice(VMS)}-disk",
    ]
    for words in generator.sample(requests, len(requests)):
        status, output = run.lab.ask(run.lab.alice, f"{words} --no-wait")
        run.say(f"hactl {words}" + (f" was refused: {' '.join(output.split())}" if status else ""))
    time.sleep(generator.uniform(0, 20))


def recover_all(run: Run) -> None:
    lab = run.lab

    def is_ready() -> bool:
        return all(is_healthy(lab, vm) for vm in VMS) and all(lab.status(node).get("settled") for node in lab.each())

    recover(run, is_ready=is_ready)
    for node in lab.each():
        counts = records.check_disks(node, {vm: backing_device(vm) for vm in VMS}, RECORDS_OFFSET)
    run.say(f"both replicas have all records: {counts}")


def require_restorable(run: Run, vm: str, backup: str, taken: str) -> None:
    """Both replicas of the copy must have each record that the guest had acknowledged before the backup."""
    lab = run.lab
    hactl(run, lab.alice, f"vm restore {vm} --backup {backup} --as copy")
    end = datetime.fromisoformat(taken).timestamp() - time.time() + time.monotonic()
    expected = [record for record in records.told(vm) if record.at < end]
    for node in lab.each():
        wrong = records.violations(vm, expected, two_disks.read_record_area(node, backing_device("copy")))
        if wrong or not expected:
            raise LabError(f"the backup {backup} lacks records on {node.name}: {wrong}")
    run.say(f"the backup has all {len(expected)} records")
    hactl(run, lab.alice, "vm remove copy --delete-disks --confirm copy")


def check_backups(run: Run) -> None:
    alice = run.lab.alice
    backups = json.loads(run.lab.hactl(alice, "vm backup list -o json"))["backups"]
    if missing := set(VMS) - {backup["subject"]["name"] for backup in backups}:
        raise LabError(f"there is no backup of {sorted(missing)}")
    for backup in backups:
        name = backup["subject"]["name"]
        if name in VMS:
            require_restorable(run, name, backup["id"], backup["at"])
        else:
            hactl(run, alice, f"vm backup test {name} --backup {backup['id']}")
    run.say(f"all {len(backups)} backups can be restored")


def busy_faults(run: RandomRun) -> None:
    """Random faults beside the backups, snapshots and verifications of three VMs. See --seed and --minutes."""
    lab = run.lab
    three_vms(run)
    hactl(run, lab.alice, "vm backup setup --schedule '*/10 * * * *' --keep last=2")
    generator = random.Random(run.seed)
    jobs: dict[int, Job] = {}
    for inject_faults in fault_rounds(run):
        spread(run)
        start_jobs(run, generator)
        inject_faults()
        recover_all(run)
        jobs |= {job["id"]: job for job in list_jobs(run, lab.alice)}
    hactl(run, lab.alice, "vm backup setup --schedule never")
    await_idle(run, lab.alice)
    jobs |= {job["id"]: job for job in list_jobs(run, lab.alice)}
    results = Counter(f"{job['plan']['kind']} {job['state']}" for job in jobs.values())
    run.say(f"jobs: {dict(sorted(results.items()))}")
    if missing := [kind for kind in REQUIRED_JOBS if not results[f"{kind} DONE"]]:
        raise LabError(f"no job of these kinds has succeeded: {missing}")
    for vm in VMS:
        if SNAPSHOT in lab.hactl(lab.alice, f"vm snapshot list {vm}"):
            hactl(run, lab.alice, f"vm snapshot remove {vm} {SNAPSHOT} --yes")
    lab.wait("no snapshot is left", lambda: not any(list_snapshots(node) for node in lab.each()), PATIENCE, pause=5)
    # Otherwise a scheduled prune could delete a backup that is already listed.
    hactl(run, lab.alice, "vm backup prune --yes")
    check_backups(run)
    recover_all(run)


scenario("three-vms", hosts=STOCK)(three_vms)
scenario("busy-faults", hosts=STOCK)(busy_faults)
