"""Measures how the cost of idle guests on one node grows with their number."""

import re
import statistics
import time
from collections.abc import Callable, Sequence

from kvmlab.cluster import Cluster, Failure, expect, kill_qemu
from kvmlab.guest import Guest
from nslab import had
from nslab.node import Node, cpu_seconds
from nslab.system import process_tree, read_proc

IDLE_SECONDS = 22  # two rounds of monitors: had rounds the end of each 10 s interval up to a whole second
COLUMNS = ("VMs", "start s/VM", "idle CPU %", "memory MiB", "processes", "restart one s", "restart all s")
LEGEND = """\
All guests run on one node. Each time ends when the guests have booted and written a record.
CPU (of one core) and memory (PSS) are those of had and its child processes, without libvirtd and QEMU.
"start" is the time per added VM. A restart follows a SIGKILL to QEMU.
"""


def _time_to_boot(guests: Sequence[Guest], action: Callable[[], object]) -> float:
    waiting = [(guest, guest.boots()) for guest in guests]

    def have_booted() -> bool:
        while waiting and waiting[-1][0].boots() > waiting[-1][1]:
            waiting.pop()
        return not waiting

    start = time.monotonic()
    action()
    expect(f"{len(guests)} guests boot", have_booted, 0.01)
    return time.monotonic() - start


def _idle_cost(node: Node) -> tuple[float, float, int]:
    """Returns the CPU percentage, and the medians of the memory in MiB and of the number of processes."""
    daemon = had.daemon_pid(node)
    if not daemon:
        raise Failure(f"had is not running on {node.name}")
    start, before = time.monotonic(), cpu_seconds(daemon)
    samples = []
    while time.monotonic() - start < IDLE_SECONDS:
        maps = "".join(read_proc(pid, "smaps_rollup") for pid in process_tree(daemon))
        samples.append([int(kib) for kib in re.findall(r"(?m)^Pss: +(\d+)", maps)])
        time.sleep(0.7)
    percent = 100 * (cpu_seconds(daemon) - before) / (time.monotonic() - start)
    memory = statistics.median(sum(sample) for sample in samples) / 1024
    return percent, memory, statistics.median_low(map(len, samples))


def measure(cluster: Cluster, counts: Sequence[int]) -> None:
    host, spare = cluster.nodes
    cluster.order("StandbyOrder", node=spare.name, on=True)
    guests: list[Guest] = []
    print(LEGEND, "  ".join(COLUMNS), sep="\n", flush=True)
    for count in sorted(set(counts)):
        added = [cluster.add_guest(f"vm{number + 1}", idle=True) for number in range(len(guests), count)]
        for guest in added:
            cluster.resources[guest.name]["migration-threshold"] = "INFINITY"
        guests += added
        start = _time_to_boot(added, cluster.apply) / len(added)
        cluster.settle()
        cpu, memory, processes = _idle_cost(host)
        one = _restart(cluster, guests[-1:])
        everything = _restart(cluster, guests)
        row = (count, f"{start:.2f}", f"{cpu:.1f}", f"{memory:.0f}", processes, f"{one:.2f}", f"{everything:.2f}")
        print("  ".join(f"{cell:>{len(title)}}" for cell, title in zip(row, COLUMNS, strict=True)), flush=True)
    cluster.order("StandbyOrder", node=spare.name, on=False)
    cluster.settle()
    failover = _time_to_boot(guests, host.power_off)
    print(f"\nFailover of {len(guests)} VMs after a power loss, with detection and fencing: {failover:.1f} s")
    if violations := [violation for guest in guests for violation in guest.violations()]:
        raise Failure("; ".join(violations))


def _restart(cluster: Cluster, guests: Sequence[Guest]) -> float:
    seconds = _time_to_boot(guests, lambda: kill_qemu(cluster.nodes[0], *guests))
    cluster.settle()
    # The cluster delays the restart of a resource that has failed recently.
    cluster.order("CleanupOrder", node=cluster.nodes[0].name)
    cluster.settle()
    return seconds
