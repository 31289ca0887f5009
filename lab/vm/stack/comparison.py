"""Compares had with Pacemaker and with plain virsh, on the same hosts and with the same KVM guests."""

import json
import os
import re
import statistics
import time
from collections import Counter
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
VM_COUNT = int(os.environ.get("LAB_VMS", "10"))  # during a power loss
USED_MIB = int(os.environ.get("LAB_GUEST_MIB", "1024"))  # of the guest that migrates
NATIVE = {"native": True, "tunnel": False}[os.environ.get("LAB_TRANSPORT", "native")]
MONITOR_INTERVAL = 10  # seconds, in both stacks
POLL = 8  # seconds; frequent queries would slow down the emulated host

PID_FILE = f"/run/libvirt/qemu/{VM}.pid"
API_LOG = "/run/libvirt-api.log"
LOG_API_CALLS = f"""cat >>/etc/libvirt/libvirtd.conf <<'END'
log_filters="1:libvirt.domain"
log_outputs="1:file:{API_LOG}"
END
echo LIBVIRTD_ARGS= >/etc/default/libvirtd"""

MORE_VMS = [f"vm{number}" for number in range(2, VM_COUNT + 1)]
GUEST_MIB = USED_MIB + 64
HOST_MIB = 1400 + USED_MIB + 150 * len(MORE_VMS)

# Writes into the memory of a guest that waits in its BIOS. A reset keeps the data, and Linux clears only pages that it
# uses. QEMU sends each page that is not empty in full.
FILL_MEMORY = f"""read pid <{PID_FILE}
while IFS='- ' read -r first end rest; do
  if [[ $rest == rw-p* ]] && ((0x$end - 0x$first == {GUEST_MIB} << 20)); then start=$((0x$first)); fi
done </proc/$pid/maps
test -n "$start" && yes | dd of=/proc/$pid/mem bs=1M count={USED_MIB} iflag=fullblock conv=notrunc \\
  oflag=seek_bytes seek=$((start + (32 << 20)))"""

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
    """Seconds from a time on the node's clock to each later request to libvirtd to start a guest."""
    lines = node.run(f"grep -a ' virDomainCreateXML:' {API_LOG}")[1].splitlines()
    times = [datetime.fromisoformat(line.split(": ")[0]).timestamp() for line in lines]
    return [at - after for at in times if at > after]


class Comparison:
    def __init__(self, run: Run) -> None:
        self.run = run
        self.lab = run.lab
        self.samples: Samples = {}
        self.vms = [VM]
        self.power_cuts: Counter[str] = Counter()

    def record(self, name: str, seconds: float) -> None:
        self.samples.setdefault(name, []).append(round(seconds, 2))
        self.run.say(f"{name}: {seconds:.2f} s")

    def hosts(self) -> tuple[Machine, Machine]:
        """The guest's host and the other one."""
        alice, bob = self.lab.each()
        return (alice, bob) if alice.run(f"test -e {PID_FILE}")[0] == 0 else (bob, alice)

    def count(self, node: Machine) -> int:
        """The number of guests on a node that run on a replicated volume."""
        files = " ".join(f"/run/libvirt/qemu/{vm}.pid" for vm in self.vms)
        output = node.run(f"ls {files} 2>/dev/null; cat /proc/drbd")[1]
        return int(min(output.count(".pid"), output.count("Primary/Secondary ds:UpToDate/UpToDate")))

    def settle(self, manager: Manager) -> None:
        def is_ready() -> bool:
            return sum(map(self.count, self.lab.each())) == len(self.vms) and manager.is_idle(self.lab)

        self.lab.wait(f"all VMs run and {manager.name} is idle", is_ready, 2 * PATIENCE, pause=POLL)

    def await_starts(self, node: Machine, after: float, count: int) -> list[float]:
        time.sleep(POLL)
        self.lab.wait(f"{count} VMs are started", lambda: len(start_delays(node, after)) >= count, PATIENCE, pause=POLL)
        return start_delays(node, after)[:count]

    def set_bootable(self, bootable: bool) -> None:
        """A boot takes over a minute and is not measured, so the guest stays in its BIOS during the faults."""
        signature = r"\x55\xaa" if bootable else r"\0\0"
        self.hosts()[0].must(f"printf '{signature}' | dd of={DEVICE} bs=1 seek=510 conv=fsync && virsh reset {VM}")

    def boot_guest(self) -> None:
        self.hosts()[0].must(FILL_MEMORY, PATIENCE)
        self.set_bootable(True)
        self.lab.wait(f"{VM} writes", lambda: writes(VM), PATIENCE)

    def create_cluster(self) -> None:
        lab = self.lab
        for node in lab.each():
            node.memory = HOST_MIB
        boot_fresh_hosts(lab, xen=False)
        lab.together(lambda node: node.must(LOG_API_CALLS))
        create_cluster(lab, xen=False, prepared=True)
        lab.wait("had is idle", lambda: HAD.is_idle(lab), PATIENCE, pause=2)
        self.create_vm(VM, f"--image /var/tmp/debian.qcow2 --memory {GUEST_MIB}M --disk 32M --disk /dev/vdc")
        self.set_bootable(False)
        transport = ", private-migration-network: 192.168.9.0/24" if NATIVE else ""
        set_timing(lab, f"detection: {DETECTION_MS}ms, heartbeat: {DETECTION_MS // 10}ms{transport}")

    def create_vm(self, name: str, options: str) -> None:
        lab = self.lab
        lab.hactl(lab.alice, f"vm create {name} {options} --cpus 1 --no-cloud-init", PATIENCE)
        definition = lab.api(lab.alice, "/v1/jobs")["jobs"][-1]["plan"]["vm"]["definition"]
        lab.together(lambda node: node.must(f"cat >{pacemaker.domain_file(name)} <<'END'\n{definition}END"))

    def add_vms(self) -> None:
        """Their disks are empty, so they stay in their BIOS."""
        self.lab.alice.must("truncate -s 8M /var/tmp/empty.raw")
        for name in MORE_VMS:
            self.create_vm(name, "--image /var/tmp/empty.raw --memory 64M --disk 32M")
        self.vms = [VM, *MORE_VMS]

    def kill_guest(self, manager: Manager, phase: float) -> None:
        """The phase, from 0 to 1, spreads the kills over the monitor interval."""
        self.settle(manager)
        time.sleep(phase * MONITOR_INTERVAL)
        node = self.hosts()[0]
        killed = float(node.must(f"read pid <{PID_FILE}; echo $EPOCHREALTIME; kill -9 $pid"))
        self.record(f"killed guest, {manager.name}", self.await_starts(node, killed, 1)[0])
        if manager is HAD:  # It would move a guest that keeps crashing.
            self.settle(manager)
            self.lab.hactl(node, f"cleanup {VM} --yes --timeout 5min")

    def cut_power(self, manager: Manager) -> list[float]:
        """Returns the time until each VM of the lost host gets its start request."""
        victim, survivor = self.hosts()
        count = self.count(victim)
        victim.must("sync")  # for the lab's own settings
        lost = clock_offset(survivor) + time.monotonic()
        victim.lose_power()
        self.power_cuts[manager.name] += 1
        delays = self.await_starts(survivor, lost, count)
        self.lab.boot([victim])
        self.settle(manager)
        return delays

    def reported_losses(self, manager: Manager) -> int:
        logs = "".join((node.directory / "journal").read_text(errors="replace") for node in self.lab.each())
        return len(re.findall(manager.loss_message, logs))

    def measure_kills(self, manager: Manager) -> None:
        for index in range(2 * RUNS):
            self.kill_guest(manager, index / (2 * RUNS))

    def measure_power_losses(self, manager: Manager) -> None:
        self.settle(manager)
        if self.count(self.hosts()[0]) < len(self.vms):
            self.cut_power(manager)  # Brings all VMs to one host.
        for _ in range(RUNS):
            delays = self.cut_power(manager)
            if len(delays) != len(self.vms):
                raise LabError(f"{manager.name} had {len(delays)} of {len(self.vms)} VMs on the lost host")
            self.record(f"power loss, first VM, {manager.name}", delays[0])
            self.record(f"power loss, last VM, {manager.name}", delays[-1])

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

        self.measure_kills(HAD)
        self.boot_guest()
        for _ in range(RUNS):
            self.settle(HAD)
            self.migrate("had", command)
        self.set_bootable(False)
        self.add_vms()
        self.measure_power_losses(HAD)

    def measure_virsh(self) -> None:
        """No cluster manager runs, and both replicas are already Primary. The transport is the same as with had."""
        lab = self.lab
        lab.hactl(lab.alice, "maintenance on --yes", PATIENCE)
        lab.together(lambda node: node.must("systemctl disable --now had", PATIENCE))
        for name in MORE_VMS:
            self.shut_down(name)
        self.vms = [VM]
        self.boot_guest()
        self.hosts()[1].must(f"drbdadm net-options --allow-two-primaries=yes {VOLUME} && drbdadm primary {VOLUME}")

        def command(source: Machine, target: Machine) -> None:
            host = f"192.168.9.{layout.number(target.name)}"
            options = f"--migrateuri tcp://{host} --listen-address {host}" if NATIVE else "--tunnelled"
            source.must(f"virsh migrate --live --p2p --auto-converge {options} {VM} qemu+ssh://{host}/system", PATIENCE)

        for _ in range(RUNS):
            self.migrate("virsh", command)
        check_records(self.run, RECORDS_OFFSET)
        self.set_bootable(False)
        self.shut_down(VM)

    def shut_down(self, vm: str) -> None:
        self.lab.together(lambda node: node.must(f"virsh destroy {vm}; drbdadm secondary {vm}-disk"))
        self.lab.together(lambda node: node.must(f"drbdadm down {vm}-disk"))

    def measure_pacemaker(self) -> None:
        pacemaker.start(self.lab, TOKEN_MS)
        self.measure_kills(PACEMAKER)
        self.settle(PACEMAKER)
        pacemaker.configure(self.lab, pacemaker.unthrottled(pacemaker.configuration(MORE_VMS)))
        self.vms = [VM, *MORE_VMS]
        self.measure_power_losses(PACEMAKER)

    def report(self) -> None:
        (layout.RUN / "kvm-compare.json").write_text(json.dumps(self.samples, indent=2) + "\n")
        for name, values in sorted(self.samples.items()):
            self.run.say(f"{name}: {statistics.median(values):.1f} s ({min(values):.1f} .. {max(values):.1f})")
        for row, slower, faster in (
            ("migration", "had", "virsh"),
            ("pause", "had", "virsh"),
            ("power loss, last VM", "Pacemaker", "had"),
        ):
            first, second = (statistics.median(self.samples[f"{row}, {name}"]) for name in (slower, faster))
            self.run.say(f"{row}, {slower} / {faster}: {first / second:.2f}")
        for manager in (HAD, PACEMAKER):
            cuts = self.power_cuts[manager.name]
            if (losses := self.reported_losses(manager)) != cuts:
                raise LabError(f"{manager.name} reported {losses} lost nodes instead of {cuts}; increase its timeout")


def compare(run: Run) -> None:
    """KVM guests under had, plain virsh and Pacemaker: times of a migration, a killed guest and a power loss."""
    comparison = Comparison(run)
    comparison.create_cluster()
    comparison.measure_had()
    comparison.measure_virsh()
    comparison.measure_pacemaker()
    comparison.report()


scenario("kvm-compare", "apart")(compare)
