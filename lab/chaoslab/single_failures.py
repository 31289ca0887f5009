"""Cases in which one part fails: a daemon, the mains power of a server, or the witness."""

import signal
import time

from chaoslab import oracles
from chaoslab.cases import boot_with_single_on, case, expect, no_fencing, observe, survive_split, takeover
from chaoslab.cluster import FALLBACK_TIMEOUT, PORT, Cluster, Shape
from chaoslab.faults import pull_plug
from nslab import had
from nslab.node import Node
from nslab.system import wait_until

WITNESS = Shape(2, witness=True, fallback=True)
WINDOW = 20  # seconds of takeover-window


def boot_with_vms(cluster: Cluster) -> None:
    """Runs one VM on each host. The first host fences first."""
    cluster.config["nodes"][cluster.hosts[0].name]["preference"] = 1
    cluster.config["resources"] = {
        f"vm-{node.name}": cluster.vm(f"vm-{node.name}") | {"prefers": {node.name: 100}} for node in cluster.hosts
    }
    cluster.boot()
    expect(
        lambda: all(cluster.locations().get(f"vm-{node.name}") == [node.name] for node in cluster.hosts),
        60,
        "each host runs its VM",
    )
    time.sleep(2)  # The nodes exchange their fencing priorities.


def interrupted(cluster: Cluster, start: float) -> list[str]:
    return oracles.interrupted(cluster.writers.runs(), cluster.services(), start, time.monotonic() - 2)


def crash_and_rejoin(cluster: Cluster, node: Node) -> list[str]:
    start = time.monotonic()
    had.signal_daemon(node, signal.SIGKILL)
    time.sleep(cluster.detection + 1)
    return cluster.await_recovery(60) + no_fencing(cluster, start) + interrupted(cluster, start)


@case(Shape(2), detection=2)
def daemon_crash(cluster: Cluster) -> list[str]:
    """The VMs survive a daemon crash on either of two nodes, and the third crash ends in a fence."""
    boot_with_vms(cluster)
    first, second = cluster.hosts
    for node in (second, first, first):
        if violations := crash_and_rejoin(cluster, node):
            return violations
    start = time.monotonic()
    had.signal_daemon(first, signal.SIGKILL)
    if not wait_until(lambda: cluster.lab.power.fenced(start), 40):
        return ["no takeover in 40 s: the node in a crash loop was not fenced"]
    return takeover(cluster, 60) + oracles.needless_fencing(cluster.lab.power.since(start), [first.name])


@case(WITNESS, detection=2)
def crash_with_watchdog(cluster: Cluster) -> list[str]:
    """The VMs survive a crash of the leader's daemon while its watchdog is armed."""
    boot_with_vms(cluster)
    start = time.monotonic()
    if violations := crash_and_rejoin(cluster, cluster.leader()):
        return violations
    observe(cluster, start + FALLBACK_TIMEOUT + 3 - time.monotonic())
    return no_fencing(cluster, start) + interrupted(cluster, start)


@case(Shape(2), detection=4)
def reject_with_vms(cluster: Cluster) -> list[str]:
    """One of two nodes survives when firewalls make each of them wait for the other's daemon."""
    boot_with_vms(cluster)
    return survive_split(cluster, 10, lambda: [node.add_firewall([f"{PORT} reject"]) for node in cluster.nodes])


@case(WITNESS, detection=4)
def witness_lost_after_fence(cluster: Cluster) -> list[str]:
    """The watchdog level recovers from a mains loss, and the survivor keeps running without the witness."""
    dead, _, witness = cluster.nodes
    boot_with_single_on(cluster, dead)
    pull_plug(cluster, dead)
    if violations := takeover(cluster, 120):
        return violations
    time.sleep(2)
    start = time.monotonic()
    witness.power_off()
    # Longer than the watchdog's timeout, and than the wait before no-quorum-policy applies.
    wait_until(lambda: no_fencing(cluster, start), 12 * cluster.detection)
    return no_fencing(cluster, start) + interrupted(cluster, start)


def boot_with_volume(cluster: Cluster) -> tuple[Node, Node]:
    """Returns the Primary and the Secondary."""
    cluster.config["cluster"] |= {"takeover-window": f"{WINDOW}s", "fence-delay": "2s"}
    volume = cluster.writer("data")
    volume |= {"agent": "ocf:linbit:drbd", "promotable": True}
    volume["with"] |= {"promotable": "yes", "drbd_resource": "r0"}
    # Only a monitor of the Primary reports the suspended writes.
    monitor = volume["operations"]["monitor"]
    volume["operations"]["monitor"] = [monitor, monitor | {"interval": "2s", "role": "promoted"}]
    cluster.config["resources"] = {"data": volume}
    cluster.boot(drbd=True)
    time.sleep(4)  # Both replicas report their roles.
    primary = cluster.node(cluster.locations()["data"][0])
    return primary, next(node for node in cluster.hosts if node is not primary)


def writes_resume(cluster: Cluster, primary: Node, peer: Node, start: float) -> list[str]:
    """Plays DRBD's fence-peer handler. It must succeed soon after the takeover window, and never before."""

    def may_write() -> bool:
        try:
            return bool(had.request(primary, "/v1/fence-peer", {"device": "r0", "peer": peer.name})["word"] != "WAIT")
        except had.ApiError:
            return False

    time.sleep(cluster.detection + 1)
    if not wait_until(may_write, WINDOW + 20, 0.5):
        return [f"interrupted: the writes on {primary.name} did not resume"]
    early = time.monotonic() - start < WINDOW
    return [f"lost writes: {primary.name} wrote alone while {peer.name} could take over"] if early else []


@case(Shape(2), detection=4)
def idle_mains_loss(cluster: Cluster) -> list[str]:
    """The Primary resumes its writes when its peer and the peer's BMC lose power, and the peer rejoins later."""
    primary, secondary = boot_with_volume(cluster)
    start = time.monotonic()
    plug_in = pull_plug(cluster, secondary)
    reconnect = cluster.control("disconnected")
    violations = writes_resume(cluster, primary, secondary, start)
    secondary.power_on()
    reconnect()
    violations += cluster.await_recovery(90)
    plug_in()
    return violations + interrupted(cluster, start)


@case(Shape(2), detection=4)
def late_bmc(cluster: Cluster) -> list[str]:
    """After the Primary has written alone, no pause, reboot or returning BMC lets the Secondary take over."""
    primary, secondary = boot_with_volume(cluster)
    plug_in = cluster.lab.bmcs[primary].unplug()
    cluster.lab.bmcs[secondary].unplug()
    start = time.monotonic()
    secondary.cut(cluster.lab.links)
    cluster.control("disconnected")
    time.sleep(cluster.detection + 3)  # The Secondary has started to fence.
    had.signal_daemon(secondary, signal.SIGSTOP)
    violations = writes_resume(cluster, primary, secondary, start)
    plug_in()
    had.signal_daemon(secondary, signal.SIGCONT)
    observe(cluster, 15)
    violations += no_fencing(cluster, start) + interrupted(cluster, start)
    primary.power_off()
    observe(cluster, 8)
    secondary.power_off()
    secondary.power_on()
    expect(lambda: had.status(secondary), 60, f"had runs on {secondary.name}")
    observe(cluster, 10)
    if any(run.node == secondary.name and run.last > start for run in cluster.writers.runs()):
        violations.append(f"lost writes: {secondary.name} took over with an outdated replica")
    return violations
