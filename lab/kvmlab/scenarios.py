"""Faults of one writing guest. The scenarios share a cluster, and can run in any order."""

import os
import re
import time
from collections.abc import Callable, Sequence

from kvmlab.cluster import REPLICATION_LINK, Cluster, Failure, expect, hactl, kill, kill_qemu, virsh
from kvmlab.guest import SECTOR_BYTES, Guest
from nslab import had
from nslab.node import Node
from nslab.power import Action
from nslab.system import read_proc, wait_until

# The host sees the nodes' processes, so other tests that run at the same time must not use this name.
GUEST = "lab-writer"


class Run:
    """One scenario. At its start, the guest runs on `source`."""

    def __init__(self, cluster: Cluster, guest: Guest) -> None:
        self.cluster = cluster
        self.guest = guest
        self.started = time.monotonic()
        self._boots = guest.boots()
        host = guest.acknowledged()[-1].node
        self.source, self.target = sorted(cluster.nodes, key=lambda node: node.name != host)

    def set_monitor_interval(self, interval: str) -> None:
        self.cluster.resources[self.guest.name]["operations"]["monitor"] = {"interval": interval}
        self.cluster.apply()
        self.cluster.settle()

    def is_degraded(self) -> bool:
        problems = had.request(self.source, "/v1/status", timeout=60)["problems"]
        return any(problem["code"] == "resource-degraded" for problem in problems)

    def migrate(self, source: Node, target: Node, native: bool = False) -> None:
        if native:
            self.cluster.configure_migration(native)
        else:
            virsh(source, "migrate-setspeed", self.guest.name, 10000)
        hactl(source, "migrate", self.guest.name, "--to", target.name, "--yes")

    def start_slow_migration(self, native: bool = False) -> None:
        """Returns while memory is being copied, which would take about a minute."""
        name = self.guest.name
        if native:
            self.cluster.configure_migration(native, bandwidth=1)
        else:
            virsh(self.source, "migrate-setspeed", name, 1)
        self.cluster.order("MigrateOrder", resource=name, to=self.target.name)
        copying = re.compile(r"Memory processed: +[1-9]")
        expect("memory is being copied", lambda: copying.search(virsh(self.source, "domjobinfo", name, check=False)))

    def expect_writes(self, node: Node) -> None:
        def count() -> int:
            if violations := self.guest.violations():
                raise Failure("; ".join(violations))
            return sum(record.node == node.name for record in self.guest.acknowledged())

        before = count()
        expect(f"the guest writes on {node.name}", lambda: count() >= before + 3)

    def expect_outcome(self, node: Node, restarts: int = 0, lost: Node | None = None) -> None:
        self.expect_writes(node)
        self.cluster.settle()
        self.expect_writes(node)
        events = self.cluster.lab.power.since(self.started)
        fenced = {event.node for event in events if event.action is Action.OFF_COMMAND}
        for what, found, expected in (
            ("restarts of the guest", self.guest.boots() - self._boots, restarts),
            ("fenced nodes", sorted(fenced), [lost.name] if lost else []),
            ("QEMU processes", self._qemu_hosts(), [node.name]),
        ):
            if found != expected:
                raise Failure(f"{what}: expected {expected}, found {found}")

    def _qemu_hosts(self) -> list[str]:
        word = f"\0guest={self.guest.name},"
        nodes = self.cluster.nodes
        return [node.name for node in nodes for pid in node.processes() if word in read_proc(pid, "cmdline")]


def kill_guest(run: Run) -> None:
    """QEMU is killed. The guest is restarted without waiting for a monitor."""
    run.set_monitor_interval("1h")
    kill_qemu(run.source, run.guest)
    run.expect_outcome(run.source, restarts=1)


def kill_libvirtd(run: Run) -> None:
    """The guest survives a killed libvirtd. Afterward, a pause and a crash are noticed without a monitor."""
    run.set_monitor_interval("1s")
    stopped = run.source.path("/run/libvirtd-stopped")
    stopped.touch()
    kill(run.source, "/run/libvirtd.pid")
    expect("the VM is reported as degraded", run.is_degraded)
    run.expect_writes(run.source)
    stopped.unlink()
    expect("the VM is reported as healthy", lambda: not run.is_degraded())
    run.set_monitor_interval("1h")
    run.expect_outcome(run.source)

    def pause_is_noticed() -> bool:
        virsh(run.source, "suspend", run.guest.name)
        noticed = wait_until(run.is_degraded, 2)
        virsh(run.source, "resume", run.guest.name)
        return noticed

    expect("libvirt's events are followed again", pause_is_noticed)
    expect("the VM is reported as healthy", lambda: not run.is_degraded())
    kill_guest(run)


def second_copy(run: Run) -> None:
    """The guest is also started on the other node, paused so that it cannot write. Only that copy is powered off."""
    virsh(run.target, "create", "--paused", run.guest.xml)
    expect("the copy is gone", lambda: run.guest.name not in virsh(run.target, "list", "--name").split())
    run.expect_outcome(run.source)


def cancel(run: Run) -> None:
    """A migration is canceled. The guest keeps running on the source."""
    run.start_slow_migration()
    run.cluster.order("CancelOrder", request=f"migration/{run.guest.name}")
    run.expect_outcome(run.source)


def migrate(run: Run) -> None:
    """The guest migrates there and back without a restart."""
    for source, target in ((run.source, run.target), (run.target, run.source)):
        run.migrate(source, target)
        run.expect_outcome(target)


def native_transport(run: Run) -> None:
    """A native migration listens only on the private link. It is canceled, and succeeds without its bandwidth limit."""
    address = run.target.address(REPLICATION_LINK)
    run.start_slow_migration(native=True)
    sockets = run.target.run("ss", "--no-header", "--tcp", "--all", "--numeric", "sport = :49152").stdout
    local = {line.split()[3] for line in sockets.splitlines()}
    if local != {f"{address}:49152"} or "LISTEN" not in sockets:
        raise Failure(f"expected QEMU to listen only on {address}:49152, found:\n{sockets}")
    run.cluster.order("CancelOrder", request=f"migration/{run.guest.name}")
    run.expect_outcome(run.source)
    run.cluster.order("CleanupOrder")
    run.migrate(run.source, run.target, native=True)
    run.expect_outcome(run.target)


def block_port(run: Run) -> None:
    """A firewall drops or rejects a native migration. The error names the fix, and the guest keeps running."""
    run.cluster.configure_migration(native=True)
    for verdict, commands in (("drop", ("doctor", "migrate")), ("reject", ("migrate",))):
        undo = run.target.add_firewall([f"tcp dport 49152-49215 tcp flags syn / syn,ack {verdict}"])
        for command in commands:
            arguments = [run.guest.name, "--to", run.target.name, "--yes"] if command == "migrate" else []
            result = run.source.run(had.hactl(run.source), command, *arguments, check=False)
            output = result.stdout + result.stderr
            run.cluster.lab.log(f"hactl {command} printed:\n{output}")
            if result.returncode == 0 or "had-migration" not in output:
                raise Failure(f"expected hactl {command} to fail and to name had-migration, found:\n{output}")
        run.expect_outcome(run.source)
        undo()
        run.cluster.order("CleanupOrder")
        run.cluster.settle()


def lose_link(run: Run) -> None:
    """The replication link is cut during a migration. The guest keeps running on the source."""
    _lose_link(run, native=False)


def _lose_link(run: Run, native: bool) -> None:
    run.start_slow_migration(native)
    reconnect = run.target.cut([REPLICATION_LINK])
    run.expect_outcome(run.source)
    reconnect()
    run.expect_outcome(run.source)


def lose_native_link(run: Run) -> None:
    """The replication link is cut during a native migration. The guest keeps running on the source."""
    _lose_link(run, native=True)


def lose_target(run: Run) -> None:
    """The target of a migration loses power. The guest keeps running on the source."""
    run.start_slow_migration()
    run.target.power_off()
    run.expect_outcome(run.source, lost=run.target)


def lose_source(run: Run) -> None:
    """The source of a migration loses power. The guest is restarted on the target."""
    run.start_slow_migration()
    run.source.power_off()
    run.expect_outcome(run.target, restarts=1, lost=run.source)


def isolate_source(run: Run) -> None:
    """The source of a migration loses all its links, and writes until it is fenced. The target takes over."""
    run.start_slow_migration()
    # This is harder than a power loss, after which an early start on the target would do no harm.
    reconnect = run.source.cut([*run.cluster.lab.links, run.cluster.lab.management_link])
    expect("the source is fenced", lambda: run.cluster.lab.power.fenced(run.started))
    reconnect()
    run.expect_outcome(run.target, restarts=1, lost=run.source)


SCENARIOS: dict[str, Callable[[Run], None]] = {
    scenario.__name__.replace("_", "-"): scenario
    for scenario in (
        kill_guest,
        kill_libvirtd,
        second_copy,
        cancel,
        migrate,
        lose_link,
        lose_target,
        lose_source,
        isolate_source,
    )
}
NATIVE_SCENARIOS: dict[str, Callable[[Run], None]] = {
    "native": native_transport,
    "block-port": block_port,
    "lose-native-link": lose_native_link,
}


def _check_oracle(run: Run) -> None:
    """Does the damage that the cluster must prevent, so the guest is of no use afterward."""
    number = run.guest.acknowledged()[0].number
    with open(run.guest.disk, "r+b") as disk:
        os.pwrite(disk.fileno(), bytes(SECTOR_BYTES), number * SECTOR_BYTES)
    expect("the oracle reports an erased record", lambda: run.guest.lost() == [number])
    run.cluster.order("MaintenanceOrder", on=True)  # Otherwise the cluster powers the copy off before it writes.
    virsh(run.target, "create", run.guest.xml)
    expect("the oracle reports a second writer", run.guest.duplicates)


def start_guest(cluster: Cluster) -> Guest:
    guest = cluster.add_guest(GUEST)
    cluster.apply()
    expect("the guest writes", guest.acknowledged)
    cluster.settle()
    return guest


def run_all(cluster: Cluster, selected: Sequence[tuple[str, Callable[[Run], None]]]) -> None:
    guest = start_guest(cluster)
    for name, scenario in selected:
        print(f"{name}: {scenario.__doc__}", flush=True)
        cluster.lab.log(f"scenario {name}")
        run = Run(cluster, guest)
        scenario(run)
        cluster.order("CleanupOrder")
        cluster.set_migration_options(native=False)
        run.set_monitor_interval("10s")
        print(f"  passed in {time.monotonic() - run.started:.0f} s", flush=True)
    last = Run(cluster, guest)
    last.expect_outcome(last.source)
    print(f"All {len(guest.acknowledged())} acknowledged records are on the disk, and each had one writer.")
    _check_oracle(last)
    print("The oracle detects an erased record and a second writer.")
