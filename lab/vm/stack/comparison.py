"""Compares had with Pacemaker: the time from a power loss until libvirt gets the start request for each VM."""

import json
import os
import re
import statistics
import time
from collections.abc import Callable
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any

from stack import failover_cluster, layout, pacemaker, stock
from stack.machine import LabError
from stack.scenarios import STOCK, scenario
from stack.stock import StockLab, StockMachine
from stack.volume_faults import PATIENCE
from stack.xen_tutorial import VM

RUNS = int(os.environ.get("LAB_RUNS", "1"))
VMS = [VM, *(f"vm{number}" for number in range(2, int(os.environ.get("LAB_VMS", "10")) + 1))]
RESULTS = layout.LAB / "kvm-compare.json"
MARKER = "kvm-compare-setup"
POLL = 5  # seconds; frequent queries would slow down the hosts
IDLE_SECONDS = 2 * failover_cluster.MONITOR_SECONDS  # the longest monitor interval
REQUESTED = "start requested"

Timeline = dict[str, list[float]]  # the times of each stage, in seconds since the power loss


@dataclass(frozen=True)
class Manager:
    """A cluster manager. Each stage has a pattern for its lines in the journal."""

    name: str
    units: str
    is_idle: Callable[[StockLab], bool]
    stages: dict[str, str]


def _had_is_idle(lab: StockLab) -> bool:
    status = lab.status()
    return bool(status.get("settled")) and all(node["standing"] == "MEMBER" for node in status["nodes"])


HAD = Manager(
    "had",
    "had.service",
    _had_is_idle,
    {
        "failure detected": r"had: .* is lost",
        "power-off confirmed": r"(?:OFF_CONFIRMED|ALREADY_OFF)",
        "notified": r"had: notify of ",
        "promoted": r"had: promote of ",
        "started": r"had: start of ",
    },
)
PACEMAKER = Manager(
    "Pacemaker",
    "corosync.service pacemaker.service",
    pacemaker.is_idle,
    {
        "failure detected": r"A processor failed",
        "power-off confirmed": r"Peer \w+ was terminated",
        "notified": r"Result of notify operation",
        "promoted": r"Result of promote operation",
        "started": r"Result of start operation for vm",
    },
)


def clock_offset(node: StockMachine) -> float:
    """The node's wall clock minus time.monotonic(). The fastest reply gives the best estimate."""
    return max(float(node.must("echo $EPOCHREALTIME")) - time.monotonic() for _ in range(5))


def start_requests(node: StockMachine, since: float) -> list[float]:
    """Seconds from a time on the node's clock to each later request to libvirtd to start a guest."""
    log = (stock.SHARE / failover_cluster.api_log_name(node)).read_text(errors="replace")
    stamps = re.findall(r"(?m)^(\S+ \S+): \d+: debug : virDomainCreateXML:", log)
    return [delay for stamp in stamps if (delay := datetime.fromisoformat(stamp).timestamp() - since) > 0]


def logged(node: StockMachine, pattern: str, since: float) -> list[float]:
    """The same for the matching lines of the node's journal."""
    year = datetime.fromtimestamp(since, UTC).year
    journal = (node.directory / "journal").read_text(errors="replace")
    stamps = re.findall(rf"(?m)^(\w+ \d+ [\d:.]+) .*{pattern}", journal)
    times = (datetime.strptime(f"{year} {stamp} +0000", "%Y %b %d %H:%M:%S.%f %z") for stamp in stamps)
    return [delay for at in times if (delay := at.timestamp() - since) > 0]


def running_vms(node: StockMachine) -> int:
    files = node.run("cd /run/libvirt/qemu && echo *.pid")[1].split()
    return sum(f"{vm}.pid" in files for vm in VMS)


def cpu_seconds(node: StockMachine, manager: Manager) -> float:
    return sum(map(int, node.must(f"systemctl show -P CPUUsageNSec {manager.units}").split())) / 1e9


class Comparison:
    def __init__(self, run: Any) -> None:
        self.run = run
        self.lab: StockLab = run.lab
        self.default_timeouts: bool = run.options.default_timeouts
        self.results: dict[str, list[Timeline]] = {HAD.name: [], PACEMAKER.name: []}

    def save(self) -> None:
        RESULTS.write_text(json.dumps(self.results) + "\n")

    def prepare(self) -> None:
        """Continues on the cluster that --keep has left running, if it has the same settings."""
        setup = f"{len(VMS)} {self.default_timeouts}"
        if any(node.pid() and node.run(f"cat {MARKER}")[1] == setup for node in self.lab.each()):
            self.results = json.loads(RESULTS.read_text())
            return
        failover_cluster.create(self.lab, VMS, self.default_timeouts)
        self.save()
        self.lab.together(lambda node: node.must(f"printf '{setup}' >{MARKER}"))

    def settle(self, manager: Manager) -> None:
        def is_ready() -> bool:
            in_sync = self.lab.alice.run("cat /proc/drbd")[1].count("ds:UpToDate/UpToDate")
            return in_sync == sum(map(running_vms, self.lab.each())) == len(VMS) and manager.is_idle(self.lab)

        self.lab.boot()
        self.lab.wait(f"all VMs run and {manager.name} is idle", is_ready, PATIENCE, pause=POLL)
        self.run.say(f"all VMs run and {manager.name} is idle")

    def cut_power(self, manager: Manager) -> Timeline:
        survivor, victim = sorted(self.lab.each(), key=running_vms)
        if running_vms(survivor):
            raise LabError(f"{manager.name} runs VMs on both hosts; move them to one, and run the scenario again")
        self.lab.together(lambda node: node.must("virsh domcapabilities && qemu-system-x86_64 --version && sync"))
        offset = clock_offset(survivor)
        time.sleep(POLL)
        lost = time.monotonic() + offset
        victim.lose_power()
        self.run.say(f"{victim.name} has lost power")
        self.lab.wait("all starts are requested", lambda: len(start_requests(survivor, lost)) >= len(VMS), 2 * PATIENCE)
        started = manager.stages["started"]
        self.lab.wait("all starts have ended", lambda: len(logged(survivor, started, lost)) >= len(VMS), PATIENCE)
        requests, running = start_requests(survivor, lost), running_vms(survivor)
        if not len(requests) == running == len(VMS):
            raise LabError(f"expected {len(VMS)} VMs, but {running} run after {len(requests)} start requests")
        return {stage: logged(survivor, line, lost) for stage, line in manager.stages.items()} | {REQUESTED: requests}

    def measure(self, manager: Manager) -> None:
        while len(self.results[manager.name]) < RUNS:
            self.settle(manager)
            timeline = self.cut_power(manager)
            for stage, times in sorted(timeline.items(), key=lambda item: item[1]):
                self.run.say(f"{manager.name}, {stage}: {' '.join(f'{seconds:.1f}' for seconds in times)}")
            self.results[manager.name].append(timeline)
            self.save()

    def idle_cost(self, manager: Manager) -> float:
        """The CPU seconds per minute of the manager's services and their children, on both hosts together."""
        self.settle(manager)
        time.sleep(IDLE_SECONDS / 2)
        before = [cpu_seconds(node, manager) for node in self.lab.each()]
        time.sleep(IDLE_SECONDS)
        after = [cpu_seconds(node, manager) for node in self.lab.each()]
        used = [(last - first) * 60 / IDLE_SECONDS for first, last in zip(before, after, strict=True)]
        for node, seconds in zip(self.lab.each(), used, strict=True):
            self.run.say(f"{manager.name} on {node.name} ({running_vms(node)} VMs): {seconds:.2f} CPU s per minute")
        return sum(used)

    def switch_to_pacemaker(self) -> None:
        self.lab.boot()
        if self.lab.alice.run("systemctl is-enabled had")[0] == 0:
            self.settle(HAD)
        if self.lab.alice.run(f"test -e {MARKER}.pacemaker")[0] != 0:
            failover_cluster.switch_to_pacemaker(self.lab, VMS, self.default_timeouts)
            self.lab.alice.must(f"touch {MARKER}.pacemaker")

    def report(self) -> None:
        for which, index in (("first", 0), ("last", -1)):
            ours, theirs = (statistics.median(one[REQUESTED][index] for one in runs) for runs in self.results.values())
            self.run.say(f"{which} request: had {ours:.1f} s, Pacemaker {theirs:.1f} s, ratio {theirs / ours:.2f}")


def compare(run: Any) -> None:
    """A host with 10 VMs on DRBD loses power, under had and under Pacemaker: the time until their start requests."""
    comparison = Comparison(run)
    comparison.prepare()
    comparison.measure(HAD)
    comparison.switch_to_pacemaker()
    comparison.measure(PACEMAKER)
    comparison.report()


def compare_idle(run: Any) -> None:
    """10 idle VMs on DRBD, under had and under Pacemaker with the same monitor intervals: the CPU time."""
    comparison = Comparison(run)
    failover_cluster.create(comparison.lab, VMS, comparison.default_timeouts)
    ours = comparison.idle_cost(HAD)
    comparison.switch_to_pacemaker()
    run.say(f"had uses {ours / comparison.idle_cost(PACEMAKER):.0%} of Pacemaker's CPU time")


scenario("kvm-compare", "apart", STOCK)(compare)
scenario("idle-compare", "apart", STOCK)(compare_idle)
