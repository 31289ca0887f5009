"""Compares had with Pacemaker and with plain virsh, on the same hosts and with the same KVM guest."""

import json
import os
import re
import statistics
import time
from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime

from stack import layout, pacemaker, records
from stack.lab import Lab
from stack.machine import LabError, Machine
from stack.scenarios import scenario, writes
from stack.vm_tutorial import RECORDS_OFFSET, create_cluster, set_timing
from stack.volume_faults import PATIENCE, VOLUME
from stack.xen_tutorial import DEVICE, VM, Run, boot_fresh_hosts, check_records

DETECTION_MS = int(os.environ.get("LAB_HAD_MS", "2000"))
TOKEN_MS = int(os.environ.get("LAB_COROSYNC_MS", "3000"))  # At 2000, Corosync loses its token under load.
RUNS = int(os.environ.get("LAB_RUNS", "2"))
MONITOR_INTERVAL = 10  # seconds, in both stacks
POLL = 8  # seconds; frequent queries would slow down the emulated host

PID_FILE = f"/run/libvirt/qemu/{VM}.pid"
API_LOG = "/run/libvirt-api.log"
LOG_API_CALLS = f"""cat >>/etc/libvirt/libvirtd.conf <<'END'
log_filters="1:libvirt.domain"
log_outputs="1:file:{API_LOG}"
END
echo LIBVIRTD_ARGS= >/etc/default/libvirtd"""

Samples = dict[str, list[float]]


@dataclass(frozen=True)
class Manager:
    """A cluster manager. loss_message matches the log line for a node that has missed its heartbeats."""

    name: str
    is_idle: Callable[[Lab], bool]
    loss_message: str


HAD = Manager("had", lambda lab: bool(lab.status().get("settled")), r"had: .* is lost")
PACEMAKER = Manager("Pacemaker", pacemaker.is_idle, r"A processor failed")


def clock_offset(node: Machine) -> float:
    """The node's wall clock minus time.monotonic(). The fastest reply gives the best estimate."""
    return max(float(node.must("echo $EPOCHREALTIME")) - time.monotonic() for _ in range(5))


def start_delays(node: Machine, after: float) -> list[float]:
    """Seconds from a time on the node's clock to each later request to libvirtd to start the guest."""
    lines = node.run(f"grep -a ' virDomainCreateXML:' {API_LOG}")[1].splitlines()
    times = [datetime.fromisoformat(line.split(": ")[0]).timestamp() for line in lines]
    return [at - after for at in times if at > after]


class Comparison:
    def __init__(self, run: Run) -> None:
        self.run = run
        self.lab = run.lab
        self.samples: Samples = {}

    def record(self, name: str, seconds: float) -> None:
        self.samples.setdefault(name, []).append(round(seconds, 2))
        self.run.say(f"{name}: {seconds:.2f} s")

    def hosts(self) -> tuple[Machine, Machine]:
        """The guest's host and the other one."""
        alice, bob = self.lab.each()
        return (alice, bob) if alice.run(f"test -e {PID_FILE}")[0] == 0 else (bob, alice)

    def settle(self, manager: Manager) -> None:
        def is_ready() -> bool:
            healthy = f"test -e {PID_FILE} && grep 'Primary/Secondary ds:UpToDate/UpToDate' /proc/drbd"
            return self.hosts()[0].run(healthy)[0] == 0 and manager.is_idle(self.lab)

        self.lab.wait(f"{VM} runs and {manager.name} is idle", is_ready, PATIENCE, pause=2)

    def record_start(self, name: str, node: Machine, after: float) -> None:
        time.sleep(POLL)
        self.lab.wait(f"{VM} is restarted", lambda: start_delays(node, after), PATIENCE, pause=POLL)
        self.record(name, start_delays(node, after)[0])

    def set_bootable(self, bootable: bool) -> None:
        """A boot takes over a minute and is not measured, so the guest stays in its BIOS during the faults."""
        signature = r"\x55\xaa" if bootable else r"\0\0"
        self.hosts()[0].must(f"printf '{signature}' | dd of={DEVICE} bs=1 seek=510 conv=fsync && virsh reset {VM}")

    def create_vm(self) -> None:
        lab = self.lab
        boot_fresh_hosts(lab, xen=False)
        lab.together(lambda node: node.must(LOG_API_CALLS))
        create_cluster(lab, xen=False, prepared=True)
        lab.wait("had is idle", lambda: HAD.is_idle(lab), PATIENCE, pause=2)
        size = "--memory 192M --cpus 1 --disk 32M --disk /dev/vdc"
        lab.hactl(lab.alice, f"vm create {VM} --image /var/tmp/debian.qcow2 {size} --no-cloud-init", PATIENCE)
        self.set_bootable(False)
        definition = lab.api(lab.alice, "/v1/jobs")["jobs"][-1]["plan"]["vm"]["definition"]
        lab.together(lambda node: node.must(f"cat >{pacemaker.DOMAIN_FILE} <<'END'\n{definition}END"))
        set_timing(lab, f"detection: {DETECTION_MS}ms, heartbeat: {DETECTION_MS // 10}ms")

    def kill_guest(self, manager: Manager, phase: float) -> None:
        """The phase, from 0 to 1, spreads the kills over the monitor interval."""
        self.settle(manager)
        time.sleep(phase * MONITOR_INTERVAL)
        node = self.hosts()[0]
        killed = float(node.must(f"read pid <{PID_FILE}; echo $EPOCHREALTIME; kill -9 $pid"))
        self.record_start(f"killed guest, {manager.name}", node, killed)
        if manager is HAD:  # It would move a guest that keeps crashing.
            self.settle(manager)
            self.lab.hactl(node, f"cleanup {VM} --yes --timeout 5min")

    def cut_power(self, manager: Manager) -> None:
        self.settle(manager)
        victim, survivor = self.hosts()
        victim.must("sync")  # for the lab's own settings
        lost = clock_offset(survivor) + time.monotonic()
        victim.lose_power()
        self.record_start(f"power loss, {manager.name}", survivor, lost)
        self.lab.boot([victim])

    def reported_losses(self, manager: Manager) -> int:
        logs = "".join((node.directory / "journal").read_text(errors="replace") for node in self.lab.each())
        return len(re.findall(manager.loss_message, logs))

    def measure_faults(self, manager: Manager) -> None:
        for index in range(2 * RUNS):
            self.kill_guest(manager, index / (2 * RUNS))
        for _ in range(RUNS):
            self.cut_power(manager)

    def migrate(self, name: str, command: Callable[[Machine, Machine], object]) -> None:
        source, target = self.hosts()
        start, boot = time.monotonic(), records.latest(VM).boot
        command(source, target)
        self.record(f"migration, {name}", time.monotonic() - start)
        self.lab.wait(f"{VM} writes on {target.name}", lambda: writes(VM, target.name), PATIENCE)
        if records.latest(VM).boot != boot:
            raise LabError(f"{VM} was restarted during the migration")
        recent = [record for record in records.told(VM) if record.at > start]
        arrived = min(record.at for record in recent if record.node == target.name)
        self.record(f"pause, {name}", arrived - max(record.at for record in recent if record.node == source.name))

    def measure_had(self) -> None:
        def command(source: Machine, target: Machine) -> None:
            self.lab.hactl(source, f"migrate {VM} --to {target.name} --yes --timeout 10min", PATIENCE)

        self.measure_faults(HAD)
        self.set_bootable(True)
        self.lab.wait(f"{VM} writes", lambda: writes(VM), PATIENCE)
        for _ in range(RUNS):
            self.settle(HAD)
            self.migrate("had", command)

    def measure_virsh(self) -> None:
        """No cluster manager runs, and both replicas are already Primary. The transport is the same as with had."""
        lab = self.lab
        lab.hactl(lab.alice, "maintenance on --yes", PATIENCE)
        lab.together(lambda node: node.must("systemctl disable --now had", PATIENCE))
        self.hosts()[1].must(f"drbdadm net-options --allow-two-primaries=yes {VOLUME} && drbdadm primary {VOLUME}")

        def command(source: Machine, target: Machine) -> None:
            uri = f"qemu+ssh://192.168.9.{layout.number(target.name)}/system"
            source.must(f"virsh migrate --live --p2p --tunnelled --auto-converge {VM} {uri}", PATIENCE)

        for _ in range(RUNS):
            self.migrate("virsh", command)
        check_records(self.run, RECORDS_OFFSET)
        self.set_bootable(False)
        lab.together(lambda node: node.must(f"virsh destroy {VM}; drbdadm secondary {VOLUME}"))
        lab.together(lambda node: node.must(f"drbdadm down {VOLUME}"))

    def report(self) -> None:
        (layout.RUN / "kvm-compare.json").write_text(json.dumps(self.samples, indent=2) + "\n")
        for name, values in sorted(self.samples.items()):
            self.run.say(f"{name}: {statistics.median(values):.1f} s ({min(values):.1f} .. {max(values):.1f})")
        for manager in (HAD, PACEMAKER):
            if (losses := self.reported_losses(manager)) != RUNS:
                raise LabError(f"{manager.name} reported {losses} lost nodes instead of {RUNS}; increase its timeout")


def compare(run: Run) -> None:
    """A KVM guest under had, plain virsh and Pacemaker: times of a migration, a killed guest and a power loss."""
    comparison = Comparison(run)
    comparison.create_vm()
    comparison.measure_had()
    comparison.measure_virsh()
    pacemaker.start(run.lab, TOKEN_MS)
    comparison.measure_faults(PACEMAKER)
    comparison.report()


scenario("kvm-compare", "apart")(compare)
