"""
Regression cases: fixed sequences of faults, each on a new cluster.

A case returns its own violations. The safety oracles run after every case.
"""

import os
import signal
import threading
import time
from collections.abc import Callable
from dataclasses import dataclass

from chaoslab import oracles
from chaoslab.cluster import PORT, Cluster, Shape, timing
from chaoslab.faults import background
from nslab import had
from nslab.node import Node
from nslab.power import Action
from nslab.system import SetupError, wait_until

Script = Callable[[Cluster], list[str]]


@dataclass(frozen=True)
class Case:
    shape: Shape
    detection: float
    script: Script

    @property
    def summary(self) -> str:
        return (self.script.__doc__ or "").strip().splitlines()[0]


CASES: dict[str, Case] = {}


def case(shape: Shape, detection: float) -> Callable[[Script], Script]:
    def register(script: Script) -> Script:
        CASES[script.__name__.replace("_", "-")] = Case(shape, detection, script)
        return script

    return register


def expect(condition: Callable[[], object], timeout: float, step: str) -> None:
    """Waits for a step that the case needs before it can test anything."""
    if not wait_until(condition, timeout):
        raise SetupError(f"the case waited {timeout:g} s in vain until {step}")


def observe(cluster: Cluster, seconds: float) -> None:
    wait_until(cluster.safety_violations, seconds)


def takeover(cluster: Cluster, timeout: float) -> list[str]:
    time.sleep(2)  # The records of a dead writer must become old first.
    if wait_until(lambda: not cluster.misplaced_services() or cluster.safety_violations(), timeout):
        return []
    return [f"no takeover in {timeout:g} s: {problem}" for problem in cluster.misplaced_services()]


def no_fencing(cluster: Cluster, start: float) -> list[str]:
    return oracles.needless_fencing(cluster.lab.power.since(start), faulty=())


def only_single(cluster: Cluster, preferred: Node) -> None:
    cluster.config["resources"] = {"single": cluster.writer("single") | {"prefers": {preferred.name: 100}}}


def boot_with_single_on(cluster: Cluster, node: Node) -> None:
    only_single(cluster, node)
    cluster.boot()
    expect(lambda: cluster.locations().get("single") == [node.name], 60, f"the service runs on {node.name}")


def boot_with_single_on_follower(cluster: Cluster) -> tuple[Node, Node, Node]:
    """Returns the leader, the node with the service, and the third node."""
    only_single(cluster, cluster.nodes[-1])
    cluster.boot()
    leader = cluster.leader()
    idle, busy = (node for node in cluster.nodes if node is not leader)
    only_single(cluster, busy)
    expect(lambda: cluster.apply(leader, f"prefer {busy.name}"), 30, "the configuration is applied")
    expect(lambda: cluster.locations().get("single") == [busy.name], 60, f"the service runs on {busy.name}")
    return leader, busy, idle


def survive_split(cluster: Cluster, latency: float, split: Callable[[], object]) -> list[str]:
    for bmc in cluster.lab.bmcs.values():
        bmc.latency, bmc.ignores_power_on_for = latency, 2
    start = time.monotonic()
    split()
    if not wait_until(lambda: cluster.lab.power.fenced(start), 90):
        return ["no takeover in 90 s: no node was fenced"]
    observe(cluster, latency + 3)
    events = cluster.lab.power.since(start)
    return oracles.needless_fencing(events, cluster.lab.power.fenced(start)[:1]) + takeover(cluster, 60)


@case(Shape(2), detection=8)
def both_off(cluster: Cluster) -> list[str]:
    """One of two nodes survives a split with the default fence delay and BMCs that take 3 s."""
    cluster.boot()
    return survive_split(cluster, 3, lambda: cluster.nodes[1].cut(cluster.lab.links))


@case(Shape(2), detection=8)
def slowest_bmc(cluster: Cluster) -> list[str]:
    """One of two nodes survives a split with the default fence delay and BMCs that take 10 s."""
    cluster.boot()
    return survive_split(cluster, 10, lambda: cluster.nodes[1].cut(cluster.lab.links))


@case(Shape(2), detection=6)
def reject_race(cluster: Cluster) -> list[str]:
    """One of two nodes survives a split in which only one of them sees a closed port."""
    first = cluster.nodes[0]
    cluster.config["cluster"]["fence-delay"] = "6s"  # equal to the detection timeout
    boot_with_single_on(cluster, first)
    return survive_split(cluster, 1, lambda: first.add_firewall([f"{PORT} reject"], [f"{PORT} drop"]))


@case(Shape(3), detection=4)
def false_off(cluster: Cluster) -> list[str]:
    """A single false "off" reading does not confirm a fence, whichever of the first readings it is."""
    _, busy, _ = boot_with_single_on_follower(cluster)
    for correct_readings in range(3):
        time.sleep(5)  # The first checks of the fence devices must not use up the false reading.
        reconnect = busy.cut(cluster.lab.links)
        cluster.lab.bmcs[busy].false_readings = [False] * correct_readings + [True]
        if not wait_until(lambda: set(cluster.locations().get("single", ())) - {busy.name}, 60):
            return ["no takeover in 60 s: the service was not started on another node"]
        observe(cluster, 2)
        if cluster.safety_violations():
            break
        reconnect()
        expect(lambda: cluster.locations().get("single") == [busy.name], 120, f"the service is back on {busy.name}")
    return []


@case(Shape(2), detection=8)
def short_reject(cluster: Cluster) -> list[str]:
    """Firewalls that drop or reject packets for less than the detection timeout cost no node."""
    cluster.config["cluster"]["fence-delay"] = "5s"
    cluster.boot()
    start = time.monotonic()
    for verdict in ("drop", "reject"):
        undos = [node.add_firewall([f"{PORT} {verdict}"]) for node in cluster.nodes]
        time.sleep(2)
        for undo in undos:
            undo()
        time.sleep(10)
    return no_fencing(cluster, start)


@case(Shape(3, watchdog=True), detection=4)
def watchdog_migration(cluster: Cluster) -> list[str]:
    """The watchdog resets an otherwise idle migration target that loses its links."""
    source, _, target = cluster.nodes
    cluster.config["resources"] = {
        "single": cluster.writer("single") | {"live-migration": True, "prefers": {source.name: 1}}
    }
    cluster.boot()
    time.sleep(3)
    control = cluster.lab.directory / "control"
    cluster.order(source, "MigrateOrder", resource="single", to=target.name)
    expect((control / "copying").exists, 30, "the live migration starts")
    target.cut(cluster.lab.links)  # The migration has its own network and continues.
    time.sleep(1)
    (control / "copying").unlink()
    expect((control / "copied").exists, 10, "the source has stopped")
    arguments = (cluster.writer_program, cluster.lab.directory / "records/single", "/run/writer-single.pid")
    target.run("sh", "-c", 'setsid --fork "$@" </dev/null >/dev/null 2>&1', "sh", *arguments)
    expect(lambda: target.name in cluster.locations().get("single", ()), 10, "the service runs on the target")
    wait_until(lambda: set(cluster.locations().get("single", ())) - {target.name}, 60)
    return takeover(cluster, 30)


@case(Shape(2), detection=8)
def rename_while_away(cluster: Cluster) -> list[str]:
    """A resource that is renamed while its node's daemon is stopped does not start a second time."""
    other, away = cluster.nodes
    boot_with_single_on(cluster, away)
    expect(lambda: cluster.order(other, "MaintenanceOrder", node=away.name, on=True), 30, "maintenance starts")
    time.sleep(3)
    had.signal_daemon(away, signal.SIGTERM)
    expect(away.path("/run/had-stopped").exists, 40, "the daemon exits")
    cluster.config["resources"] = {"renamed": cluster.config["resources"]["single"]}
    cluster.apply(other, "rename")  # The cluster may refuse it.
    observe(cluster, 15)
    return []


@case(Shape(2), detection=8)
def interrupted_start(cluster: Cluster) -> list[str]:
    """A start that the daemon's death interrupts does not count as stopped."""
    slow, other = cluster.nodes
    only_single(cluster, other)
    cluster.config["resources"]["single"]["operations"]["start"]["timeout"] = "15min"
    cluster.boot()
    expect(lambda: cluster.locations().get("single") == [other.name], 60, f"the service runs on {other.name}")
    start_quickly = cluster.control(f"slow-{slow.name}", "600")
    cluster.order(slow, "StandbyOrder", node=other.name, on=True)
    expect(slow.path("/run/writer-single.launched").exists, 30, "the slow start begins")
    start_quickly()
    cluster.order(slow, "StandbyOrder", node=other.name, on=False)
    cluster.lab.bmcs[slow].unplug()  # The new daemon must be back before a fence succeeds.
    had.signal_daemon(slow, signal.SIGKILL)
    violations = takeover(cluster, 150)
    # The detached service comes up now, unless the cluster has stopped it.
    wake_up = 'pid=$(cat /run/writer-single.launched) && kill $(cat "/proc/$pid/task/$pid/children")'
    slow.run("sh", "-c", wake_up, check=False)
    observe(cluster, 10)
    return violations


@case(Shape(3), detection=8)
def leader_cannot_reach(cluster: Cluster) -> list[str]:
    """Another member fences a dead node when the leader cannot reach the BMCs."""
    leader, busy, _ = boot_with_single_on_follower(cluster)
    leader.cut([cluster.lab.management_link])
    (busy.directory / "disabled").touch()
    busy.power_off()
    return takeover(cluster, 75)


@case(Shape(3), detection=8)
def confirmed_stays_off(cluster: Cluster) -> list[str]:
    """A node that an administrator has confirmed off stays off when the other nodes reboot."""
    leader, dead, third = boot_with_single_on_follower(cluster)
    plug_in = cluster.lab.bmcs[dead].unplug()
    dead.power_off()
    time.sleep(20)
    expect(lambda: cluster.order(leader, "FenceConfirmOrder", node=dead.name), 30, "the confirmation is accepted")
    cluster.stay_off.append((dead.name, time.monotonic()))
    violations = takeover(cluster, 40)
    time.sleep(2)
    plug_in()
    leader.power_off()
    third.power_off()
    leader.power_on()
    expect(lambda: had.status(leader), 120, "the former leader has booted")
    observe(cluster, 30)
    return violations


def fence_now(cluster: Cluster, mode: str) -> list[str]:
    cluster.boot()
    leader = cluster.leader()
    target = next(node for node in cluster.nodes if node is not leader)
    cluster.lab.bmcs[target].boot_delay = 60
    start = time.monotonic()
    if mode == "OFF":
        cluster.stay_off.append((target.name, start))
    cluster.order(leader, "FenceOrder", node=target.name, mode=mode)
    expect(lambda: cluster.lab.power.fenced(start), 40, "the node is powered off")
    observe(cluster, 35)  # longer than the detection timeout plus the fence delay
    events = cluster.lab.power.since(start)
    still_off = [f"no recovery: {target.name} was not powered on"] if mode == "REBOOT" and not target.powered else []
    return oracles.needless_fencing(events, [target.name]) + oracles.endless_fencing(events, 1) + still_off


@case(Shape(2), detection=8)
def fence_now_off(cluster: Cluster) -> list[str]:
    """One of two nodes stays off after `hactl fence now --off`."""
    return fence_now(cluster, "OFF")


@case(Shape(2), detection=8)
def fence_now_reboot(cluster: Cluster) -> list[str]:
    """One of two nodes that boots slowly is rebooted only once by `hactl fence now`."""
    return fence_now(cluster, "REBOOT")


@case(Shape(2), detection=4)
def endless_fencing(cluster: Cluster) -> list[str]:
    """A resource whose start and stop fail on every node does not reboot the nodes without end."""
    cluster.config["cluster"]["fence-delay"] = "2s"
    cluster.boot()
    cluster.control("start-fail-broken")
    cluster.control("stop-fail-broken")
    cluster.config["resources"]["broken"] = cluster.writer("broken")
    start = time.monotonic()
    expect(lambda: cluster.apply(cluster.nodes[0], "add a broken resource"), 30, "the configuration is applied")

    def violations() -> list[str]:
        return oracles.endless_fencing(cluster.lab.power.since(start), 3)

    def quiet() -> bool:
        return not cluster.lab.power.since(time.monotonic() - 90) and time.monotonic() - start > 90

    wait_until(lambda: violations() or quiet(), 900)
    del cluster.config["resources"]["broken"]  # Only the other services have to run.
    return violations() or takeover(cluster, 30)


@case(Shape(3), detection=6)
def stale_fence(cluster: Cluster) -> list[str]:
    """A node can be fenced after a newer incarnation of it was seen but never joined."""
    first, second, broken = cluster.nodes
    cluster.config["cluster"]["startup-wait"] = "5s"
    boot_with_single_on(cluster, broken)
    plug_in = cluster.lab.bmcs[broken].unplug()
    broken.add_firewall([f"ip saddr {second.address(link)} drop" for link in cluster.lab.links])
    had.signal_daemon(broken, signal.SIGKILL)
    time.sleep(3)
    expect(lambda: had.status(broken), 100, "the new daemon runs")
    time.sleep(20)  # The leader sees the new incarnation, cannot admit it, and starts another fence.
    (broken.directory / "disabled").touch()
    for node in cluster.nodes:
        node.power_off()
    plug_in()
    first.power_on()
    expect(lambda: had.status(first), 120, "the first node has booted")
    wait_until(lambda: broken.powered, 30)  # The first node may still owe it a power-on.
    second.power_on()
    return takeover(cluster, 90)


@case(Shape(3), detection=20)
def shorter_times(cluster: Cluster) -> list[str]:
    """Applying a detection timeout that is shorter than the previous heartbeat interval costs no node."""
    cluster.config["cluster"]["heartbeat"] = "4s"
    cluster.boot()
    start = time.monotonic()
    for attempt in range(4):
        time.sleep(9 + attempt)  # Each attempt hits another moment between two heartbeats.
        for detection, heartbeat in ((3, "200ms"), (20, "4s")):
            cluster.config["cluster"] |= timing(detection) | {"heartbeat": heartbeat}
            expect(lambda: cluster.apply(cluster.nodes[0], "change the timing"), 60, "the configuration is applied")
            time.sleep(4)
            if violations := no_fencing(cluster, start) or [f"no recovery: {p}" for p in cluster.await_recovery(60)]:
                return violations
    return no_fencing(cluster, start)


@case(Shape(3), detection=4)
def no_quorum_after_restart(cluster: Cluster) -> list[str]:
    """A daemon that restarts without quorum stops its resources, as no-quorum-policy requires."""
    isolated = cluster.nodes[2]
    boot_with_single_on(cluster, isolated)
    cluster.lab.bmcs[isolated].unplug()
    isolated.cut(cluster.lab.links)
    time.sleep(5)
    had.signal_daemon(isolated, signal.SIGKILL)
    stopped = wait_until(lambda: "single" not in cluster.locations(), 90)
    return [] if stopped else [f"no stop without quorum: {isolated.name} still runs the service after 90 s"]


@case(Shape(2), detection=4)
def limit_hides_off(cluster: Cluster) -> list[str]:
    """The cluster notices a manual power-off while it pauses its commands to a BMC that ignores them."""
    hung = cluster.nodes[1]
    for device in cluster.config["fence-devices"].values():
        device["timeout"] = "2s"
    cluster.config["cluster"]["fence-delay"] = "1s"
    boot_with_single_on(cluster, hung)
    cluster.lab.bmcs[hung].ignores_power_off = True
    start = time.monotonic()
    had.signal_daemon(hung, signal.SIGSTOP)

    def commands() -> list[float]:
        return [e.time for e in cluster.lab.power.since(start) if e.action is Action.OFF_COMMAND]

    # The pause after the sixth command is two minutes long.
    expect(lambda: len(commands()) >= 6 and time.monotonic() - commands()[-1] > 16, 400, "the commands pause")
    hung.power_off()
    return takeover(cluster, 60)


@case(Shape(2), detection=8)
def log_stalls(cluster: Cluster) -> list[str]:
    """A node is not fenced when the reader of its daemon's output hangs."""
    healthy, stalled = cluster.nodes
    os.mkfifo(stalled.directory / "journal")
    pipe, reading = os.open(stalled.directory / "journal", os.O_RDWR), threading.Event()

    def read_journal() -> None:
        with open(stalled.directory / "log/had.log", "ab", buffering=0) as log:
            while reading.wait():
                log.write(os.read(pipe, 65536))

    reading.set()
    background(read_journal)
    boot_with_single_on(cluster, healthy)
    start = time.monotonic()
    reading.clear()
    background(lambda: os.write(pipe, b"\n" * 300_000))  # fills the pipe
    time.sleep(1)
    cluster.order(healthy, "StandbyOrder", node=healthy.name, on=True)
    cluster.config["cluster"] |= timing(9)
    cluster.apply(healthy, "make both daemons log something")
    wait_until(lambda: no_fencing(cluster, start), 35)
    reading.set()
    return no_fencing(cluster, start)
