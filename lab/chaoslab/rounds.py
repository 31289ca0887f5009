"""Random rounds: choose a cluster from the seed, inject pairs of faults, and ask the oracles."""

import itertools
import random
import time
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from chaoslab import faults, oracles
from chaoslab.changes import Changes
from chaoslab.cluster import PERMANENT_SERVICES, Cluster, Shape, new_cluster
from chaoslab.expectations import Fault, may_be_fenced, must_take_over
from nslab.power import Action
from nslab.system import wait_until

SHAPES = {
    "2": Shape(2),
    "3": Shape(3),
    "5": Shape(5),
    "2-witness": Shape(2, witness=True),
    "3-watchdog": Shape(3, watchdog=True),
    "2-witness-watchdog": Shape(2, witness=True, watchdog=True),
    "2-witness-fallback": Shape(2, witness=True, fallback=True),
}
MIXED_SHAPES = {"2-mixed": Shape(2), "3-mixed": Shape(3)}

MAX_LATENCY = 10
ROUNDS_PER_CLUSTER = 6
MAX_CUTS_PER_ROUND = 4
# The cluster pauses fencing after ten power-offs of a node in an hour. A new cluster starts before that.
MAX_COMMANDS_BEFORE_ROUND = 5
# Covers detection, three turns of the default fence delay, the BMC, a boot and the starts, on a loaded machine.
RECOVERY_TIMEOUT = 180


@dataclass(frozen=True)
class Settings:
    seed: int
    build: Path
    old_build: Path | None = None
    detection: float = 6
    shapes: Sequence[str] = ()  # empty: all
    faults: Sequence[str] = ()  # empty: a random pair in each round
    latency: float | None = None  # None: random
    redfish: bool = False  # instead of IPMI
    keep: bool = False
    verbose: bool = False


@dataclass
class Totals:
    rounds: int = 0
    fences: int = 0
    takeovers: int = 0
    revisions: int = 0
    violations: list[str] = field(default_factory=list)


def shape_sequence(settings: Settings) -> Iterator[str]:
    """Yields every shape once, in an order that depends on the seed, before it repeats one."""
    # Two nodes appear twice because they have the most ways to fail.
    names = list(settings.shapes) or ["2", *SHAPES, *(MIXED_SHAPES if settings.old_build else ())]
    rng = random.Random(f"{settings.seed} shapes")
    while True:
        yield from rng.sample(names, len(names))


def applicable_faults(shape_name: str) -> list[str]:
    excluded = faults.NEED_BMC if (SHAPES | MIXED_SHAPES)[shape_name].watchdog else set()
    return sorted(faults.KINDS.keys() - excluded)


def run(settings: Settings, first_cluster: int, minutes: float, totals: Totals) -> None:
    """Starts rounds until the time is over. A violation ends its cluster, and the run continues with the next."""
    deadline = time.monotonic() + minutes * 60
    for number, shape_name in itertools.islice(enumerate(shape_sequence(settings), 1), first_cluster - 1, None):
        shape = (SHAPES | MIXED_SHAPES)[shape_name]
        with new_cluster(shape, settings.build, settings.detection, settings.redfish) as cluster:
            cluster.lab.verbose = settings.verbose
            details = _configure(cluster, shape_name, settings, random.Random(f"{settings.seed} {number}"))
            print(f"Cluster {number}: {shape_name}{details}", flush=True)
            cluster.boot(disk_images=True)
            violations = _run_rounds(cluster, shape_name, settings, number, deadline, totals)
            totals.violations += violations
            if violations or settings.keep:
                print(f"  Logs: {cluster.keep_logs()}", flush=True)
            if violations:
                print(f"  To repeat this cluster, add: --first-cluster {number}", flush=True)
        if time.monotonic() >= deadline:
            return


def _configure(cluster: Cluster, shape_name: str, settings: Settings, rng: random.Random) -> str:
    details = ""
    if not cluster.shape.watchdog:
        for node in cluster.hosts:
            drawn = rng.choice([0, MAX_LATENCY, rng.uniform(0, MAX_LATENCY), rng.uniform(0, MAX_LATENCY)])
            cluster.lab.bmcs[node].latency = drawn if settings.latency is None else settings.latency
            cluster.lab.bmcs[node].ignores_power_on_for = rng.choice([0, 2])
        details += (
            ", BMC latencies " + " ".join(f"{cluster.lab.bmcs[node].latency:.1f}" for node in cluster.hosts) + " s"
        )
    if shape_name in MIXED_SHAPES and settings.old_build:
        old = rng.sample(cluster.nodes, rng.randrange(1, len(cluster.nodes)))
        cluster.old_builds = dict.fromkeys(old, settings.old_build)
        details += ", old version on " + " ".join(sorted(faults.names(old)))
    return details


def _run_rounds(
    cluster: Cluster, shape_name: str, settings: Settings, number: int, deadline: float, totals: Totals
) -> list[str]:
    for index in range(1, ROUNDS_PER_CLUSTER + 1):
        rng = random.Random(f"{settings.seed} {number} {index}")
        kinds = settings.faults or rng.sample(applicable_faults(shape_name), 2)
        current = Round(cluster, rng)
        violations = current.run(kinds)
        fenced = cluster.lab.power.fenced(current.start)
        totals.rounds += 1
        totals.fences += len(fenced)
        totals.takeovers += current.checked_takeover
        totals.revisions += len(current.changes.acknowledged)
        print(
            f"  {'FAILED' if violations else 'ok':6} {'; '.join(fault.description for fault in current.faults)}"
            f" ({time.monotonic() - current.start:.0f} s, {len(current.changes.acknowledged)} revisions,"
            f" fenced: {' '.join(fenced) or 'none'})",
            *(f"\n         VIOLATION {violation}" for violation in violations),
            flush=True,
        )
        commands = [event.node for event in cluster.lab.power.since() if event.action is Action.OFF_COMMAND]
        near_limit = any(commands.count(node) > MAX_COMMANDS_BEFORE_ROUND for node in commands)
        if violations or near_limit or time.monotonic() >= deadline:
            return violations
    return []


class Round:
    def __init__(self, cluster: Cluster, rng: random.Random) -> None:
        self._cluster = cluster
        self._rng = rng
        self._injector = faults.Injector(cluster, random.Random(rng.random()))
        self.changes = Changes(cluster, random.Random(rng.random()))
        self.start = time.monotonic()
        self.faults: list[Fault] = []
        self.checked_takeover = False

    def run(self, kinds: Sequence[str]) -> list[str]:
        self.changes.start()
        try:
            self._inject(kinds)
            violations = self._check_takeover()
        finally:
            self.changes.stop()
        if not violations and not self._cluster.safety_violations():
            violations = self._repair()
        if not violations and not self._cluster.safety_violations():
            violations = self.changes.lost_revisions()
        events = self._cluster.lab.power.since(self.start)
        allowed = may_be_fenced(self.faults, self._cluster.shape, [node.name for node in self._cluster.nodes])
        violations = [
            *self._cluster.safety_violations(),
            *oracles.needless_fencing(events, allowed),
            *oracles.endless_fencing(events, MAX_CUTS_PER_ROUND),
            *violations,
        ]
        self._cluster.stay_off.clear()  # A later round may reboot the node.
        for violation in violations:
            self._cluster.lab.log(f"VIOLATION {violation}")
        return violations

    def _inject(self, kinds: Sequence[str]) -> None:
        pause = self._rng.uniform(1, 3)
        for name in kinds:
            time.sleep(pause)
            self._cluster.lab.log(f"injecting {name}")
            self.faults.append(faults.KINDS[name](self._injector))
            self._cluster.lab.log(f"FAULT {self.faults[-1].description}")
            # The next fault comes almost at once, or while the cluster reacts to this one.
            pause = self._rng.uniform(0, self._rng.choice([0.6, 2 * self._cluster.detection]))
        time.sleep(max(fault.duration for fault in self.faults))

    def _check_takeover(self) -> list[str]:
        """Checks liveness while the faults last."""
        if not must_take_over(self.faults, self._cluster.shape):
            return []
        self.checked_takeover = True

        def problems() -> list[str]:
            # Optional services are left out: the lab does not know yet whether their last change was committed.
            locations = {
                service: nodes for service, nodes in self._cluster.locations().items() if service in PERMANENT_SERVICES
            }
            unhandled = [f"no reaction to '{fault.description}'" for fault in self.faults if not fault.handled()]
            return unhandled + oracles.misplaced_services(locations, PERMANENT_SERVICES)

        if wait_until(lambda: not problems() or self._cluster.safety_violations(), RECOVERY_TIMEOUT):
            return []
        return [f"no takeover in {RECOVERY_TIMEOUT} s while the faults lasted: {'; '.join(problems())}"]

    def _repair(self) -> list[str]:
        """Undoes the faults. The cluster must then accept a configuration and recover without help."""
        self._cluster.lab.log("undoing the faults")
        undoing = [faults.background(fault.undo) for fault in self.faults]
        problems, applied = [""], False

        def recovered() -> bool:
            nonlocal problems, applied
            self._power_on_parked_nodes()
            applied = applied or self.changes.apply("final configuration of the round")
            if any(thread.is_alive() for thread in undoing):
                problems = ["the lab could not undo a fault"]
            elif any(bmc.cut_is_pending for bmc in self._cluster.lab.bmcs.values()):
                problems = ["a power-off is pending"]
            else:
                problems = self._cluster.recovery_problems() if applied else ["no configuration is accepted"]
            return not problems

        if not wait_until(lambda: recovered() or self._cluster.safety_violations(), RECOVERY_TIMEOUT, 1):
            return [f"no recovery in {RECOVERY_TIMEOUT} s: {'; '.join(problems)}"]
        if problems:
            return []  # The caller reports the safety violation.
        # Failure counts must not add up over the rounds.
        self._cluster.order(self._cluster.leader(), "CleanupOrder")
        return [f"no recovery after a cleanup: {problem}" for problem in self._cluster.await_recovery(RECOVERY_TIMEOUT)]

    def _power_on_parked_nodes(self) -> None:
        for node in self._injector.parked:
            events = [event for event in self._cluster.lab.power.since() if event.node == node.name]
            if time.monotonic() - events[-1].time > faults.STAY_OFF_TIME:
                node.power_on()
