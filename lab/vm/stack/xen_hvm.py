"""HVM guests on emulated Xen hosts: an imported guest, the rehearsal and the drill. The scenarios share one cluster."""

import base64
import gzip
import json
import re
import shutil
import subprocess
import tarfile
import time
from pathlib import Path

from stack import layout, records
from stack.chores import follow
from stack.lab import SLOWDOWN
from stack.machine import LabError, Machine
from stack.scenarios import is_up_again, scenario, writes
from stack.two_disks import DISKS, MIB, backing_device, hactl
from stack.vm_tutorial import CLUSTER
from stack.volume_faults import VOLUME, await_health
from stack.xen_tutorial import LONG_TIMEOUT, TIMEOUT, VM, Run, boot_fresh_hosts

FILES = layout.RUN / "hvm"
DISK_BYTES = 8 * MIB  # as in hvm-guest.ovf
RECORDS_OFFSET = MIB  # as in hvm-guest.c
COMPILER = (
    "gcc -m16 -march=i586 -Os -Wall -Wextra -Werror -ffreestanding -fno-pic -fno-stack-protector -fcf-protection=none"
    " -fno-asynchronous-unwind-tables -fno-toplevel-reorder -nostdlib -static"
    " -Wl,--oformat=binary,-N,-Ttext=0x7c00,--build-id=none"
)
CONVERTER = "qemu-img convert -f raw -O vmdk -o subformat=streamOptimized"
# A crashed daemon needs minutes to restart here. The default takeover window would shorten its grace period.
CONFIGURATION = (
    CLUSTER.replace("name: vms,", "name: vms, restart-grace: 3min, takeover-window: 5min,")
    + f"defaults:\n  operations: {{timeout: {LONG_TIMEOUT}}}\n"
)
# An HVM guest and its QEMU take turns for each port access. The guest does not boot beside a dom0 with a high weight.
EQUAL_WEIGHT = "sed -i /sched-credit/d /etc/systemd/system/had.service.d/lab.conf; systemctl daemon-reload"
# The crashed daemon must also be back before its watchdog expires. lab-net writes had.yaml at each boot.
SLOW_WATCHDOG = (
    f"sed -i 's/watchdog-timeout: 60s/watchdog-timeout: {min(60 * SLOWDOWN, 300)}s/'"
    " /etc/had/had.yaml /usr/local/sbin/lab-net"
)
REMAINS = "lvs; ls /etc/drbd.d /var/lib/had; cat /proc/drbd; xl list"


def build_ova() -> Path:
    shutil.rmtree(FILES, ignore_errors=True)
    FILES.mkdir()
    subprocess.run([*COMPILER.split(), "-o", FILES / "disk0.raw", layout.HERE / "hvm-guest.c"], check=True)
    ova: Path = FILES / f"{VM}.ova"
    with tarfile.open(ova, "w", format=tarfile.USTAR_FORMAT) as archive:
        archive.add(layout.HERE / "hvm-guest.ovf", f"{VM}.ovf")
        for disk in DISKS:
            raw, vmdk = FILES / f"disk{disk}.raw", FILES / f"disk{disk}.vmdk"
            with raw.open("ab") as file:
                file.truncate(DISK_BYTES)
            subprocess.run([*CONVERTER.split(), raw, vmdk], check=True)
            archive.add(vmdk, vmdk.name)
    return ova


def create_cluster(run: Run) -> None:
    lab = run.lab
    boot_fresh_hosts(lab)
    lab.replace_hotplug_scripts()
    configure = f"cat >/etc/had/cluster.yaml <<'END'\n{CONFIGURATION}END"
    setup = "\n".join(("set -e", EQUAL_WEIGHT, SLOW_WATCHDOG, "vgcreate vg0 /dev/vdc", "sync", configure))
    lab.together(lambda node: node.must(setup, TIMEOUT))
    lab.start_daemons()
    lab.wait("the cluster has quorum", lambda: "2 of 2 votes" in lab.ask(lab.alice, "status")[1], TIMEOUT, pause=5)
    run.say("the cluster is up")


def import_guest(run: Run) -> None:
    """Keeps the guest of a cluster that is still up."""
    lab = run.lab
    if all(node.run(f"test -f /var/tmp/FIRST.iso -a -f /etc/drbd.d/{VOLUME}.res")[0] == 0 for node in lab.each()):
        return
    if any(node.run("test -f /var/tmp/FIRST.iso")[0] != 0 for node in lab.each()):
        create_cluster(run)
        isos = "for label in SECOND FIRST; do xorrisofs -quiet -V $label -o /var/tmp/$label.iso /etc/hosts; done"
        lab.together(lambda node: node.must(f"set -e; {isos}; sync", TIMEOUT))
    # hactl runs outside the host, so both need the file at the same path, and hactl cannot detect Xen.
    ova = build_ova()
    content = base64.encodebytes(gzip.compress(ova.read_bytes())).decode()
    lab.alice.must(f"mkdir -p {FILES}; base64 -d <<'END' | gzip -d >{ova}\n{content}END")
    hactl(run, lab.alice, f"vm import {ova} --hypervisor xen --yes")


def await_cd(run: Run, label: str) -> None:
    """Waits for a new report in which the guest has read this label."""
    known = len(layout.RECORDS.read_text())
    report = re.compile(rf" cd {label} *$", re.MULTILINE)
    run.lab.wait(f"{VM} reads the CD {label}", lambda: report.search(layout.RECORDS.read_text(), known), 120 * SLOWDOWN)


def check_guest(run: Run, boots: int, label: str) -> Machine:
    """Checks the guest's CD, and the records on both replicas of both disks. Returns the guest's node."""
    node: Machine = run.lab.nodes[await_health(run)]
    await_cd(run, label)
    if (found := len({record.boot for record in records.told(VM)})) != boots:
        raise LabError(f"{VM} has booted {found} times; expected {boots}")
    for host in run.lab.each():
        for disk in DISKS:
            counts = records.check_disks(host, {VM: backing_device(disk)}, RECORDS_OFFSET)
    run.say(f"{VM} reads the CD {label} on {node.name}, and both replicas of both disks have all {counts[VM]} records")
    return node


def xen_hvm(run: Run) -> None:
    """An HVM guest with two disks and no Xen drivers is imported, gets another CD, migrates and fails over."""
    lab = run.lab
    import_guest(run)
    source = check_guest(run, boots=1, label="none")

    run.act("the empty drive gets a CD, which needs a restart with this QEMU")
    run.say(hactl(run, source, f"vm cd insert {VM} /var/tmp/FIRST.iso --yes"))
    await_cd(run, "none")
    hactl(run, source, f"restart {VM} --yes --timeout {LONG_TIMEOUT}")
    source = check_guest(run, boots=2, label="FIRST")

    run.act("the CD is changed")
    hactl(run, source, f"vm cd insert {VM} /var/tmp/SECOND.iso --yes")
    await_cd(run, "SECOND")

    run.act("the VM migrates")
    hactl(run, source, f"migrate {VM} --to {layout.other(source.name)} --yes --timeout {LONG_TIMEOUT}")
    target = check_guest(run, boots=2, label="SECOND")
    if target is source:
        raise LabError(f"{VM} is still on {source.name}")

    run.act(f"{target.name} loses its power")
    since = time.monotonic()
    target.lose_power()
    lab.wait(f"{VM} writes on {source.name}", lambda: writes(VM, source.name, since), lab.guest_boot_timeout)
    run.say(f"{VM} writes on {source.name}")
    is_up_again(run, target.name)
    check_guest(run, boots=3, label="SECOND")


def require_no_remains(run: Run, name: str) -> None:
    lab = run.lab
    lab.wait(f"the {name} is gone", lambda: all(name not in n.must(REMAINS) for n in lab.each()), TIMEOUT, pause=10)


def xen_rehearsal(run: Run) -> None:
    """The rehearsal passes on Xen, beside a writing HVM guest."""
    lab = run.lab
    import_guest(run)
    await_health(run)
    before = [records.latest(VM).boot, *(node.pid() for node in lab.each())]
    hactl(run, lab.alice, "drill --rehearse --no-wait")
    follow(run, "REHEARSAL")
    if "has passed" not in hactl(run, lab.alice, "drill --rehearse --report"):
        raise LabError("the rehearsal has not passed")
    require_no_remains(run, "rehearsal")
    await_health(run)
    if before != [records.latest(VM).boot, *(node.pid() for node in lab.each())]:
        raise LabError(f"{VM} or a host has restarted")


def xen_drill(run: Run) -> None:
    """The drill passes on Xen, with a crash and a fence of each host."""
    lab = run.lab
    import_guest(run)
    hactl(run, lab.alice, f"stop {VM} --yes --timeout {LONG_TIMEOUT}")
    hactl(run, lab.alice, "drill --yes --no-wait")
    job = follow(run, "DRILL")
    run.say(lab.hactl(lab.bob, "drill --report"))
    skipped = json.loads(lab.hactl(lab.bob, "drill --report -o json"))["skipped"]
    if job["state"] != "DONE" or [reason for reason in skipped if "no repository" not in reason]:
        raise LabError(f"the drill is incomplete: {job['state']}, {skipped}")
    require_no_remains(run, "drill")
    hactl(run, lab.alice, f"start {VM} --yes --timeout {LONG_TIMEOUT}")


scenario("xen-hvm", "apart")(xen_hvm)
scenario("xen-rehearsal", "apart")(xen_rehearsal)
scenario("xen-drill", "apart")(xen_drill)
