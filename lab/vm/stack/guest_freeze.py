"""Snapshots and a restore test of a Linux guest with the real QEMU guest agent, on stock hosts."""

import json
import shlex
import subprocess
import time
from typing import Any

from stack import records, two_disks
from stack.backup_faults import SNAPSHOT, finish, has_succeeded, list_snapshots, set_up_repository, start_job
from stack.machine import LabError, Machine, copy
from stack.scenarios import STOCK, scenario
from stack.stock import IMAGES, SCRIPTS, SHARE
from stack.two_disks import MIB, PLATFORM, hactl
from stack.volume_faults import PATIENCE
from stack.xen_tutorial import VM, Run

GUEST = "linux"
OVERRIDE = "/run/systemd/system/had.service.d/lab.conf"
REMOVE = f"vm snapshot remove {GUEST} {SNAPSHOT} --yes"
FREEZE_STATUS = "guest-fsfreeze-status"


def agent_command(command: str, **arguments: object) -> str:
    return f"virsh qemu-agent-command {GUEST} {shlex.quote(json.dumps({'execute': command, 'arguments': arguments}))}"


def ask_agent(node: Machine, command: str, **arguments: object) -> Any:
    """None if the agent does not answer."""
    status, output = node.run(agent_command(command, **arguments))
    return json.loads(output)["return"] if status == 0 else None


def write_file(run: Run, node: Machine, name: str) -> None:
    """Leaves the data in the guest's page cache. The write blocks while the guest is frozen."""
    process = ask_agent(node, "guest-exec", path="/bin/sh", arg=["-c", f"echo {name} >/data/{name}"])
    if not process:
        raise LabError(f"the agent of {GUEST} has refused a command")
    run.lab.wait(
        "the guest has written", lambda: (ask_agent(node, "guest-exec-status", **process) or {}).get("exited"), 60
    )


def create_guest(run: Run) -> tuple[Machine, Machine]:
    """Returns the guest's node and the other one."""
    lab = run.lab
    subprocess.run([SCRIPTS / "build-agent-guest", IMAGES], check=True)
    copy(IMAGES / "agent.qcow2", SHARE)
    hardware = f"--memory 192M --cpus 1 --disk 64M {PLATFORM}"
    hactl(run, lab.alice, f"vm create {GUEST} --image /mnt/agent.qcow2 {hardware} --no-cloud-init")
    node, other = sorted(lab.each(), key=lambda each: int(each.run(f"virsh domid {GUEST}")[0]))
    lab.wait("the guest agent answers", lambda: ask_agent(node, FREEZE_STATUS), PATIENCE, pause=5)
    return node, other


def check_clean(run: Run, name: str) -> None:
    """The snapshot on each node has a clean file system, with a file from write_file()."""
    for each in run.lab.each():
        partition = f"'{list_snapshots(each)[0]}?offset={MIB}'"
        features = each.must(f"debugfs -R features {partition}")
        if "has_journal" not in features or "needs_recovery" in features:
            raise LabError(f"the file system in the snapshot on {each.name} is not clean: {features}")
        if name not in each.must(f"debugfs -R 'cat /{name}' {partition} 2>/dev/null"):
            raise LabError(f"the snapshot on {each.name} lacks a file that the guest had not flushed")


def check_frozen_snapshot(run: Run, node: Machine) -> None:
    write_file(run, node, "unsynced")
    if "(frozen;" not in hactl(run, node, f"vm snapshot create {GUEST} {SNAPSHOT}"):
        raise LabError("the guest was not frozen")
    check_clean(run, "unsynced")
    write_file(run, node, "thawed")
    hactl(run, node, REMOVE)


def check_timer(run: Run, node: Machine, other: Machine) -> None:
    """The daemon crashes during the freeze, and systemd does not restart it."""
    lab = run.lab
    node.must(f"printf '[Service]\\nRestart=no\\n' | install -D -m 644 /dev/stdin {OVERRIDE}; systemctl daemon-reload")
    daemon = node.must("systemctl show --property MainPID --value had").strip()
    watch = f"until {agent_command(FREEZE_STATUS)} | grep -q frozen; do :; done; kill -KILL {daemon}"
    node.must(f"systemd-run --quiet --collect --property=RuntimeMaxSec={PATIENCE} bash -c {shlex.quote(watch)}")
    number = start_job(run, other, f"vm snapshot create {GUEST} {SNAPSHOT}")
    lab.wait("the daemon has crashed", lambda: node.run(f"kill -0 {daemon}")[0] != 0, PATIENCE)
    run.act(f"the daemon on {node.name} has crashed")
    crashed = time.monotonic()
    if ask_agent(node, FREEZE_STATUS) != "frozen":
        raise LabError("the daemon has crashed too late")
    lab.wait("the guest is thawed", lambda: ask_agent(node, FREEZE_STATUS) == "thawed", 120, pause=2)
    run.say(f"the timer has thawed the guest after {time.monotonic() - crashed:.0f} s")
    write_file(run, node, "thawed-again")
    node.must(f"! systemctl --quiet is-active had && rm {OVERRIDE}")
    node.must("systemctl daemon-reload && systemctl start had", PATIENCE)
    if has_succeeded(run, other, number):  # The new daemon has repeated the interrupted freeze.
        check_clean(run, "thawed-again")
        hactl(run, node, REMOVE)


def snapshot_freeze(run: Run) -> None:
    """A real guest agent freezes its guest, a timer thaws it, and its backup passes the restore test."""
    primary, _ = two_disks.prepare(run)
    boot = records.latest(VM).boot
    set_up_repository(run)
    node, other = create_guest(run)
    check_frozen_snapshot(run, node)
    check_timer(run, node, other)
    hactl(run, node, f"vm backup run {GUEST}")
    if "its guest agent has answered" not in hactl(run, node, f"vm backup test {GUEST}"):
        raise LabError("the backup was not booted")
    for each in run.lab.each():
        if left := each.run("grep restic /proc/mounts; pgrep --list-full --full '[r]estore-test'")[1].strip():
            raise LabError(f"the test has left on {each.name}: {left}")
    ask_agent(node, "guest-exec", path="/bin/poweroff", arg=["-f"])
    hactl(run, primary, f"vm remove {GUEST} --delete-disks --confirm {GUEST}")
    finish(run, boot)


scenario("snapshot-freeze", hosts=STOCK)(snapshot_freeze)
