"""Compares a live migration by had with one by plain virsh, for the same guest and with the same transport."""

import statistics
import threading
import time
from collections import defaultdict
from collections.abc import Callable

from kvmlab.cluster import REPLICATION_LINK, Cluster, Failure, expect, hactl, virsh
from kvmlab.guest import Guest
from kvmlab.scenarios import GUEST
from nslab.node import Node

LEGEND = """\
The guest has {mib} MiB of random data in its memory. "whole" is the duration of the command. "pause" is the gap between
the guest's last record on the source and its first on the target; it writes one every 55 ms. Each value is the median
of {runs} runs, with the minimum and the maximum. "virsh, 100 ms" uses the same downtime limit as had.
"""
REST = 5  # seconds
Command = Callable[[Node, Node], object]


class Benchmark:
    def __init__(self, cluster: Cluster, guest: Guest) -> None:
        self.cluster = cluster
        self.guest = guest
        self.samples: dict[tuple[str, str], list[tuple[float, float]]] = defaultdict(list)

    def hosts(self) -> tuple[Node, Node]:
        """The guest's host and the other one."""
        host = self.guest.acknowledged()[-1].node
        source, target = sorted(self.cluster.nodes, key=lambda node: node.name != host)
        return source, target

    def measure(self, transport: str, client: str, command: Command) -> None:
        # Memory that the last migration has just freed is faster to allocate, which would favor the shorter gap.
        time.sleep(REST)
        source, target = self.hosts()
        pauses: list[float] = []
        watcher = threading.Thread(target=lambda: pauses.append(self._pause(source, target)), daemon=True)
        watcher.start()
        start = time.monotonic()
        command(source, target)
        whole = time.monotonic() - start
        expect(f"the guest writes on {target.name}", lambda: pauses)
        self.samples[transport, client].append((whole, pauses[0]))

    def _pause(self, source: Node, target: Node) -> float:
        """Uses the modification times of the files with the acknowledgments, so it must see the target's first one."""
        old, new = (self.guest.acknowledgment_file(node.name) for node in (source, target))
        new.touch()
        size = new.stat().st_size
        while (first := new.stat()).st_size == size:
            time.sleep(0.01)
        return first.st_mtime - old.stat().st_mtime

    def with_had(self, transport: str) -> None:
        def command(source: Node, target: Node) -> None:
            hactl(source, "migrate", self.guest.name, "--to", target.name, "--yes")

        self.cluster.settle()
        self.measure(transport, "had", command)

    def with_virsh(self, transport: str, client: str, downtime_ms: int) -> None:
        def command(source: Node, target: Node) -> None:
            host = target.address(REPLICATION_LINK)
            native = [f"--migrateuri=tcp://{host}", f"--listen-address={host}"]
            options = ["--live", "--p2p", "--auto-converge", *(native if transport == "native" else ["--tunnelled"])]
            virsh(source, "migrate", *options, self.guest.name, f"qemu+ssh://{host}/system?no_tty=1")

        virsh(self.hosts()[0], "migrate-setmaxdowntime", self.guest.name, downtime_ms)
        self.measure(transport, client, command)

    def run(self, transport: str, runs: int) -> None:
        self.cluster.configure_migration(native=transport == "native")
        for _ in range(runs):
            self.with_had(transport)
        hactl(self.cluster.nodes[0], "maintenance", "on", "--yes")
        # Both series together return the guest to the node on which the cluster expects it.
        for _ in range(runs):
            self.with_virsh(transport, "virsh", 300)
        for _ in range(runs):
            self.with_virsh(transport, "virsh, 100 ms", 100)
        hactl(self.cluster.nodes[0], "maintenance", "off", "--yes")

    def report(self) -> None:
        print(f"{'transport':<10}{'client':<15}{'whole, s':<24}{'had / this':<12}{'pause, s':<24}had / this")
        for (transport, client), samples in self.samples.items():
            cells = ""
            for column in (0, 1):
                values = [sample[column] for sample in samples]
                median = statistics.median(values)
                ratio = statistics.median(sample[column] for sample in self.samples[transport, "had"]) / median
                cells += f"{f'{median:.2f} ({min(values):.2f} .. {max(values):.2f})':<24}{ratio:<12.2f}"
            print(f"{transport:<10}{client:<15}{cells.rstrip()}")


def measure(cluster: Cluster, mib: int, runs: int, transports: list[str]) -> None:
    guest = cluster.add_guest(GUEST, used_mib=mib)
    cluster.apply()
    expect("the guest writes", guest.acknowledged)
    benchmark = Benchmark(cluster, guest)
    guest.fill_memory(benchmark.hosts()[0], mib)
    print(LEGEND.format(mib=mib, runs=runs), flush=True)
    for transport in transports:
        benchmark.run(transport, runs)
    benchmark.report()
    if violations := guest.violations():
        raise Failure("; ".join(violations))
    if guest.boots() != 1:
        raise Failure("the guest was restarted")
