"""Runs the commands of docs/tutorials/backup-and-restore.md on stock hosts."""

import functools
import json

import tutorial

from stack import journal, layout, records, two_disks
from stack.lab import EMULATION
from stack.machine import LabError, Machine
from stack.scenarios import STOCK, scenario
from stack.stock import StockMachine
from stack.two_disks import DISKS, MIB, RECORDS_MIB, PauseWatch, Records
from stack.vm_tutorial import set_timing, write_answers
from stack.xen_tutorial import RECORDS_OFFSET, TIMEOUT, VM, Run, execute, read_steps, repeat_if_busy

PAGE = layout.PROJECT / "docs/tutorials/backup-and-restore.md"
PASSWORD_FILE = "/etc/backup-password"
SUBSTITUTIONS = {
    "/dev/sdb": "/dev/vda",
    "hactl vm backup setup": "/usr/bin/hactl vm backup setup",  # runs on the host, which has the password file
    f"backup test {VM}": f"backup test {VM} --no-boot",  # The tiny guest has no agent.
}


def read_backup(node: Machine, repository: str) -> list[Records]:
    """Reads the newest backup with restic alone."""
    restic = f"restic --repo {repository} --password-file {PASSWORD_FILE} --no-lock --quiet"
    stored = json.loads(node.must(f"{restic} snapshots --json", TIMEOUT))
    area = f"dd bs=1M skip={RECORDS_OFFSET // MIB} count={RECORDS_MIB} iflag=fullblock status=none | tr -d '\\0'"
    disks = []
    for name in ("/root.raw", "/data.raw"):
        newest = [snapshot["id"] for snapshot in stored if snapshot["paths"] == [name]][-1]
        disks.append(two_disks.parse_records(node.must(f"{restic} dump {newest} {name} | {area}", TIMEOUT)))
    return disks


def erase_servers(run: Run) -> None:
    lab = run.lab
    run.act("both servers are erased")
    lab.together(StockMachine.lose_power)
    journal.keep(lab, "before-erasure")
    lab.together(StockMachine.fresh_disks)
    lab.boot([lab.alice])


def create_single_server(run: Run) -> None:
    alice = run.lab.alice
    write_answers(alice)
    alice.must("virsh domcapabilities; printf 'cluster: vms\\nlinks: 10.0.0.1, 192.168.9.1\\n' >>answers.yaml", TIMEOUT)
    alice.must("hactl init --single --answers answers.yaml 2>&1", TIMEOUT)
    set_timing(run.lab, ", ".join(EMULATION))


def check_restored(run: Run, before: Records) -> None:
    alice = run.lab.alice
    two_disks.await_writes(run)
    saved = read_backup(alice, "/mnt/nas/vms")
    two_disks.require_one_instant(saved, before)
    two_disks.require_restored(alice, saved)
    boot = records.latest(VM).boot
    if boot in before.values():
        raise LabError(f"{VM} was not restarted")
    for disk in DISKS:
        expected = two_disks.acknowledged()
        found = two_disks.read_records(alice, two_disks.backing_device(disk))
        two_disks.require_records(found, expected, f"disk {disk}")
    ends = " and ".join(str(max(disk)) for disk in saved)
    run.say(f"{VM} had acknowledged record {max(before)} at its pause, and the restored disks end at {ends}")


def backup_tutorial(run: Run) -> None:
    """The backup tutorial: a VM with two disks is backed up while it runs, and restored on one blank server."""
    lab = run.lab
    steps = read_steps(PAGE, SUBSTITUTIONS)
    primary, _ = two_disks.prepare(run)
    password, before = "", Records()
    watches = []
    for step in steps:
        if isinstance(step, tutorial.Command):
            run.say(f"{step.host}# {step.text}")
            repeat_if_busy(run, functools.partial(execute, lab, step, PAGE))
            continue
        match step.words:
            case ["save-password"]:
                password = lab.alice.must(f"cat {PASSWORD_FILE}").strip()
            case ["watch-pause"]:
                watches.append(PauseWatch(primary))
            case ["erase-servers"]:
                before = watches[0].records()
                if records.latest(VM).boot != before[max(before)]:
                    raise LabError(f"{VM} was restarted during its backup")
                erase_servers(run)
            case ["create-single-server"]:
                create_single_server(run)
            case ["enter-password"]:
                lab.alice.must(f"umask 077; echo {password} >{PASSWORD_FILE}")
            case _:
                raise LabError(f"line {step.line}: unknown action {step.words}")
    check_restored(run, before)


scenario("backup-tutorial", hosts=STOCK)(backup_tutorial)
