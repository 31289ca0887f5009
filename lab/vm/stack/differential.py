"""Twenty backups of a guest that writes all over a disk, each compared with a checksum of its snapshot."""

import hashlib
import json
import os
import subprocess
import tempfile
from collections.abc import Callable
from pathlib import Path
from typing import Any

from stack import layout, records, two_disks
from stack.backup_faults import await_idle, current_step, set_up_repository, start_job
from stack.machine import LabError, Machine
from stack.scenarios import STOCK, is_up_again, scenario, writes
from stack.two_disks import NAS, hactl
from stack.volume_faults import PATIENCE, VOLUME, await_health
from stack.xen_tutorial import VM, Run

SCENARIO = "differential"
REPOSITORY = "differential"
IMAGES = ("root.raw", "data.raw", "scatter.raw")
BACKUPS = 20
SHIM = "/usr/local/bin/restic"
# The snapshot still exists when the daemon stores the manifest. The checksums use nothing of the product.
SHIM_TEXT = f"""#!/bin/bash
if [[ $* == *" backup "*manifest.json ]]; then
  for disk in 0 1 2; do
    origin=$(drbdadm sh-ll-dev {VOLUME}/$disk)
    bytes=$(($(cat /sys/block/$(basename $(drbdadm sh-dev {VOLUME}/$disk))/size) * 512))
    dd if=$(echo "$origin"_hasnap_*) bs=1M count=$bytes iflag=direct,count_bytes status=none | sha256sum
  done >/mnt/nas/snapshot.sums
fi
exec /usr/bin/restic "$@"
"""


def listed(run: Run) -> list[dict[str, Any]]:
    return list(json.loads(run.lab.hactl(run.lab.alice, f"vm backup list {VM} -o json"))["backups"])


def restore_without_ha(backup: str) -> list[str]:
    """Follows the manifest's instructions on this computer. Returns the checksums of the images."""
    with tempfile.TemporaryDirectory(dir=layout.LAB) as directory:
        environment = os.environ | {
            "RESTIC_REPOSITORY": str(NAS / REPOSITORY),
            "RESTIC_PASSWORD": "lab-password",
            "RESTIC_CACHE_DIR": directory,
        }

        def shell(script: str) -> str:
            script = script.replace("restic dump", "restic --no-lock dump")
            return subprocess.check_output(["sh", "-ec", script], cwd=directory, env=environment, text=True)

        steps = json.loads(shell(f"restic dump {backup} /manifest.json"))["instructions"]
        shell("\n".join(steps[1:-1]))
        return [hashlib.sha256(Path(directory, name).read_bytes()).hexdigest() for name in IMAGES]


class Series:
    """The backups so far, with the checksums of their snapshots."""

    def __init__(self, run: Run) -> None:
        self.run = run
        self.sums: dict[str, list[str]] = {}

    def back_up(self, differential: bool) -> dict[str, Any]:
        (NAS / "snapshot.sums").unlink(missing_ok=True)
        output = self.run.lab.hactl(self.run.lab.alice, f"vm backup run {VM} -o json", PATIENCE)
        findings = json.loads(output)["jobs"][0]["result"]["findings"]
        backup: dict[str, Any] = next(one["backup"] for one in findings if one["type"] == "ManifestStored")
        reason = next((one["fullReason"] for one in findings if one["type"] == "MethodChosen"), "not tracked")
        self.sums[backup["id"]] = [line.split()[0] for line in (NAS / "snapshot.sums").read_text().splitlines()]
        self.run.say(f"backup {len(self.sums)} adds {backup['addedBytes'] >> 10} KiB: {reason or 'differential'}")
        if bool(backup.get("differential")) != differential:
            raise LabError(f"expected a {'differential' if differential else 'full'} backup")
        return backup

    def after(self, event: Callable[[Run], None], differentials: int) -> None:
        event(self.run)
        two_disks.await_writes(self.run)
        self.back_up(differential=False)
        for _ in range(differentials):
            self.back_up(differential=True)


def servers(run: Run) -> tuple[Machine, Machine]:
    """The Primary and the Secondary."""
    node = await_health(run)
    return run.lab.nodes[node], run.lab.nodes[layout.other(node)]


def restart(run: Run) -> None:
    """The guest finds its disks when it boots."""
    hactl(run, run.lab.alice, f"restart {VM} --yes --timeout 10min")


def migrate_and_return(run: Run) -> None:
    """The server still has its base, but not the bitmap."""
    source, target = servers(run)
    for node in (target, source):
        hactl(run, source, f"migrate {VM} --to {node.name} --yes --timeout 10min")


def lose_power(run: Run) -> None:
    primary, secondary = servers(run)
    primary.lose_power()
    run.act(f"{primary.name} has lost its power")
    run.lab.wait(f"{VM} has failed over", lambda: writes(VM, secondary.name), PATIENCE)
    is_up_again(run, primary.name)
    await_health(run)


def roll_back(run: Run) -> None:
    primary, _ = servers(run)
    hactl(run, primary, f"vm snapshot create {VM} before")
    two_disks.await_writes(run)
    hactl(run, primary, f"vm snapshot rollback {VM} before --confirm {VM}")
    hactl(run, primary, f"vm snapshot remove {VM} before --yes")


def replace_disk(run: Run, series: Series) -> None:
    """One backup runs while the replica is rebuilt, and the next one after that."""
    primary, secondary = servers(run)
    boot = records.latest(VM).boot
    secondary.must(f"drbdadm detach {VOLUME}")
    # The resynchronization waits, as if the disk were large.
    primary.must(f"drbdadm pause-sync {VOLUME}")
    run.lab.wait("the failed disk is known", lambda: "Diskless" in str(run.lab.status(primary)), PATIENCE, pause=2)
    words = f"volume replace-disk {VOLUME} --node {secondary.name} --disk /dev/vdb --confirm {VOLUME} --yes"
    number = start_job(run, primary, words)
    run.lab.wait("the rebuild", lambda: current_step(run, primary, number) == "WAIT_UNTIL_SYNCED", PATIENCE, pause=2)
    series.back_up(differential=False)
    if current_step(run, primary, number) != "WAIT_UNTIL_SYNCED":
        raise LabError("the rebuild has ended before the backup")
    primary.must(f"drbdadm resume-sync {VOLUME}")
    await_idle(run, primary)
    series.after(lambda _: None, 1)
    if records.latest(VM).boot != boot:
        raise LabError(f"{VM} was restarted")


def write_past_qemu(run: Run, series: Series) -> None:
    """The sample of the next backup finds the write, and the last backup becomes suspect."""
    primary, _ = servers(run)
    earlier = listed(run)[-1]["id"]
    primary.must(f"dd if=/dev/urandom of={two_disks.device(0)} bs=1M seek=101 count=8 oflag=direct status=none")
    series.back_up(differential=False)
    if [backup["id"] for backup in listed(run) if backup.get("suspect")] != [earlier]:
        raise LabError("the earlier backup is not marked as suspect")
    if "backup-missed-changes" not in str(run.lab.status(primary)):
        raise LabError("the status does not report the write")


def restore_with_ha(run: Run, backup: str, expected: list[str]) -> None:
    primary, _ = servers(run)
    hactl(run, primary, f"vm restore {VM} --backup {backup} --as copy --vg ha")
    for node in run.lab.each():
        for disk, checksum in enumerate(expected):
            size = f"$(($(cat /sys/block/$(basename {two_disks.device(disk)})/size) * 512))"
            replica = f"$(drbdadm sh-ll-dev copy-disk/{disk})"
            read = f"dd if={replica} bs=1M count={size} iflag=direct,count_bytes status=none"
            if node.must(f"{read} | sha256sum", PATIENCE).split()[0] != checksum:
                raise LabError(f"disk {disk} of the copy on {node.name} differs from the snapshot")
    hactl(run, primary, "vm remove copy --delete-disks --confirm copy")


def differential(run: Run) -> None:
    """Backups between migrations, a power loss, a rollback and a disk replacement restore byte for byte."""
    lab = run.lab
    primary, _ = two_disks.prepare(run)
    lab.alice.must(f"rm -rf /mnt/nas/{REPOSITORY}")
    set_up_repository(run, f"/mnt/nas/{REPOSITORY}")
    hactl(run, primary, "vm backup setup --keep last=50 --check-days 0")
    hactl(run, primary, f"vm disk add {VM} scatter --size 96M")
    lab.together(lambda node: node.must(f"cat >{SHIM} <<'END'\n{SHIM_TEXT}END\nchmod +x {SHIM}; sync"))
    series = Series(run)
    series.after(restart, 3)
    series.after(migrate_and_return, 3)
    series.after(lose_power, 2)
    series.after(roll_back, 2)
    replace_disk(run, series)
    write_past_qemu(run, series)
    while len(series.sums) < BACKUPS:
        series.back_up(differential=True)
    lab.together(lambda node: node.must(f"rm {SHIM}"))

    for backup, expected in series.sums.items():
        if restore_without_ha(backup) != expected:
            raise LabError(f"the backup {backup[:8]} differs from its snapshot")
    restore_with_ha(run, *list(series.sums.items())[-1])
    count = sum(bool(backup.get("differential")) for backup in listed(run))
    run.say(f"all {len(series.sums)} backups have the checksums of their snapshots; {count} are differential")
    two_disks.require_equal_replicas(run)


scenario(SCENARIO, hosts=STOCK)(differential)
