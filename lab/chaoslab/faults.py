"""The faults that lab/chaos injects. Each states what it allows the cluster to do."""

import random
import signal
import threading
import time
from collections.abc import Callable, Iterable
from dataclasses import replace

from chaoslab.cluster import PORT, Cluster
from chaoslab.expectations import Fault
from nslab import had
from nslab.network import packet_loss
from nslab.node import Node
from nslab.system import Undo, wait_until

KINDS: dict[str, Callable[["Injector"], Fault]] = {}
NEED_BMC: set[str] = set()

# After a fence with "stay off", the lab waits this many seconds for a wrong power-on before it powers the node on.
STAY_OFF_TIME = 15

Injection = Callable[["Injector"], Fault]


def kind(needs_bmc: bool = False) -> Callable[[Injection], Injection]:
    def register(inject: Injection) -> Injection:
        name = inject.__name__.replace("_", "-")
        KINDS[name] = inject
        if needs_bmc:
            NEED_BMC.add(name)
        return inject

    return register


def names(nodes: Iterable[Node]) -> set[str]:
    return {node.name for node in nodes}


def background(action: Callable[[], object]) -> threading.Thread:
    thread = threading.Thread(target=action, daemon=True)
    thread.start()
    return thread


def together(*undos: Undo) -> Undo:
    def undo() -> None:
        for each in undos:
            each()

    return undo


def pull_plug(cluster: Cluster, node: Node) -> Undo:
    """Cuts the power of a server and its BMC. Undoing it brings back only the BMC."""
    plug_in = cluster.lab.bmcs[node].unplug()
    node.power_off()
    return plug_in


def after(seconds: float, action: Undo) -> Undo:
    """Runs the action later. The result waits for it."""
    timer = threading.Timer(seconds, action)
    timer.daemon = True
    timer.start()
    return timer.join


class Injector:
    """Injects the faults of one round."""

    def __init__(self, cluster: Cluster, rng: random.Random) -> None:
        self.cluster = cluster
        self.lab = cluster.lab
        self.rng = rng
        self.start = time.monotonic()
        self.detection = cluster.detection
        self.long = 2.2 * cluster.detection  # longer than any detection timeout that a change configures
        # The lab powers these nodes on. The cluster leaves a node off on request, or after a failed power-on.
        self.parked: set[Node] = set()

    def any_node(self) -> Node:
        """Returns the leader in at least a third of all cases."""
        node, wants_leader = self.rng.choice(self.cluster.nodes), self.rng.random() < 1 / 3
        return self.cluster.leader() if wants_leader else node

    def any_host(self) -> Node:
        return self.rng.choice(self.cluster.hosts)

    def busy_host(self) -> Node:
        return self.cluster.node(self.cluster.locations().get("single", [self.any_host().name])[0])

    def split(self, description: str, nodes: list[Node], undo: Undo) -> Fault:
        """A network fault that separates these nodes from the others, or from each other."""
        faulty = names(self.cluster.nodes if self.cluster.shape.is_pair else nodes)
        return Fault(description, self.long, undo, faulty, disturbed=names(nodes), unavailable=names(nodes))

    def brief(self, description: str, nodes: list[Node], inject: Callable[[], Undo]) -> Fault:
        """A fault that ends well before the detection timeout and must cost no node."""
        start, undo = time.monotonic(), inject()
        fault = Fault(description, self.detection, disturbed=names(nodes))

        def end() -> None:
            time.sleep(self.detection / 2)
            undo()
            if time.monotonic() - start > 0.75 * self.detection:
                self.lab.log(f"the lab was too slow to end '{description}' in time")
                fault.faulty, fault.unavailable = self.split(description, nodes, undo).faulty, names(nodes)

        fault.undo = background(end).join
        return fault

    def pause_daemon(self, node: Node) -> Undo:
        had.signal_daemon(node, signal.SIGSTOP)
        return lambda: had.signal_daemon(node, signal.SIGCONT)

    def outage(self, description: str, nodes: list[Node], duration: float, undo: Undo = lambda: None) -> Fault:
        return Fault(description, duration, undo, names(nodes), disturbed=names(nodes), unavailable=names(nodes))

    def order(self, order: str, **fields: object) -> Undo:
        via = self.any_host()
        return background(lambda: self.cluster.order(via, order, **fields)).join

    def isolate(self, node: Node) -> Fault:
        fault = self.split(f"cut all links of {node.name}", [node], node.cut(self.lab.links))
        if self.cluster.shape.is_pair:
            fault.handled = lambda: bool(self.lab.power.fenced(self.start)) or not all(n.pid for n in self.lab.nodes)
        else:
            fault.handled = lambda: not any(node.name in nodes for nodes in self.cluster.locations().values())
        return fault

    # Daemons

    @kind()
    def kill(self) -> Fault:
        node = self.any_node()
        had.signal_daemon(node, signal.SIGKILL)
        return self.outage(f"kill had on {node.name}", [node], 3)

    @kind()
    def kill_and_stay_down(self) -> Fault:
        """The daemon of a VM's host returns before or after the end of its grace period."""
        node, duration = self.busy_host(), self.rng.uniform(3, 40)
        node.run("touch", "/run/had-stopped", check=False)
        had.signal_daemon(node, signal.SIGKILL)

        def start_again() -> None:
            node.run("rm", "-f", "/run/had-stopped", check=False)

        description = f"kill had on {node.name} for {duration:.0f} s"
        return self.outage(description, [node], duration, after(duration, start_again))

    @kind()
    def kill_all(self) -> Fault:
        for node in self.cluster.nodes:
            had.signal_daemon(node, signal.SIGKILL)
        return self.outage("kill had on all nodes", self.cluster.nodes, 3)

    @kind()
    def short_pause(self) -> Fault:
        node = self.any_node()
        return self.brief(f"pause had on {node.name} briefly", [node], lambda: self.pause_daemon(node))

    @kind()
    def long_pause(self) -> Fault:
        node, duration = self.any_node(), self.rng.uniform(1, 2) * self.detection
        resumed = after(duration, self.pause_daemon(node))
        return self.outage(f"pause had on {node.name} for {duration:.0f} s", [node], duration, resumed)

    @kind()
    def restart_daemon(self) -> Fault:
        """In a cluster of mixed versions, this also upgrades the node."""
        node = self.any_node()
        had.select_build(node, self.cluster.build)
        daemon = had.daemon_pid(node)
        had.signal_daemon(node, signal.SIGTERM)

        def start_again() -> None:
            # The daemon may need the other fault to end before it can leave.
            if daemon and not wait_until(lambda: had.daemon_pid(node) != daemon, 120):
                self.lab.log(f"had on {node.name} has not exited")
            time.sleep(1)
            node.run("rm", "-f", "/run/had-stopped", check=False)

        verb = "upgrade" if self.cluster.old_builds.pop(node, None) else "restart"
        return Fault(f"{verb} had on {node.name}", 4, start_again, disturbed={node.name}, unavailable={node.name})

    # Power

    @kind()
    def power_loss(self) -> Fault:
        node = self.any_node()
        node.power_off()
        fault = self.outage(f"power loss on {node.name}", [node], self.long, node.power_on)
        if self.rng.random() < 0.3:
            fault.description += " for 1 s"
            time.sleep(1)
            node.power_on()
        return fault

    @kind(needs_bmc=True)
    def mains_loss(self) -> Fault:
        node = self.any_host()
        self.parked.add(node)
        undo = together(pull_plug(self.cluster, node), node.power_on)
        fault = self.outage(f"{node.name} and its BMC lose power", [node], self.long, undo)
        return replace(fault, blocks_takeover=not self.cluster.shape.fallback)

    @kind()
    def reboot(self) -> Fault:
        node, duration = self.any_node(), self.rng.uniform(0, self.long)
        node.power_off()
        return self.outage(f"{node.name} reboots in {duration:.0f} s", [node], duration, after(duration, node.power_on))

    @kind()
    def dead_node(self) -> Fault:
        """The node does not come back when the cluster powers it on."""
        node = self.any_node()
        disabled = node.directory / "disabled"
        disabled.touch()
        node.power_off()
        undo = together(lambda: disabled.unlink(missing_ok=True), node.power_on)
        return self.outage(f"{node.name} dies", [node], self.long, undo)

    @kind()
    def blackout(self) -> Fault:
        for thread in [background(node.power_off) for node in self.cluster.nodes]:
            thread.join()
        for node in self.rng.sample(self.cluster.nodes, len(self.cluster.nodes)):
            time.sleep(self.rng.uniform(0, 2))
            node.power_on()
        return self.outage("power loss on all nodes", self.cluster.nodes, 3)

    # Links

    @kind()
    def cut(self) -> Fault:
        return self.isolate(self.any_node())

    @kind()
    def short_cut(self) -> Fault:
        node = self.any_node()
        return self.brief(f"cut all links of {node.name} briefly", [node], lambda: node.cut(self.lab.links))

    @kind()
    def cut_one_link(self) -> Fault:
        node, link = self.any_node(), self.rng.choice(self.lab.links)
        return Fault(f"cut link {link} of {node.name}", self.long, node.cut([link]), disturbed={node.name})

    @kind()
    def remove_address(self) -> Fault:
        node = self.any_node()

        def change(verb: str) -> None:
            node.run("ip", "address", verb, f"{node.address(1)}/24", "dev", "eth1", check=False)

        change("delete")
        description = f"remove the address of link 1 on {node.name}"
        return Fault(description, self.long, lambda: change("replace"), disturbed={node.name})

    @kind()
    def flap(self) -> Fault:
        node, ended, rng = self.any_node(), threading.Event(), random.Random(self.rng.random())

        def run() -> None:
            while not ended.is_set():
                reconnect = node.cut(self.lab.links)
                ended.wait(rng.uniform(0.3, 1.2 * self.detection))
                reconnect()
                ended.wait(rng.uniform(0.3, 2))

        fault = self.split(f"links of {node.name} flap", [node], together(ended.set, background(run).join))
        fault.blocks_takeover = True
        return fault

    @kind()
    def drop_incoming(self) -> Fault:
        node = self.any_node()
        return self.split(f"{node.name} drops incoming packets", [node], node.add_firewall([f"{PORT} drop"]))

    @kind()
    def reject_incoming(self) -> Fault:
        node = self.any_node()
        return self.split(f"{node.name} rejects incoming packets", [node], node.add_firewall([f"{PORT} reject"]))

    @kind()
    def short_reject(self) -> Fault:
        def inject() -> Undo:
            return together(*(node.add_firewall([f"{PORT} reject"]) for node in self.cluster.nodes))

        return self.brief("all nodes reject packets briefly", self.cluster.nodes, inject)

    @kind()
    def partial_split(self) -> Fault:
        a, b = self.rng.sample(self.cluster.nodes, 2)
        undo = a.add_firewall([f"ip saddr {b.address(link)} drop" for link in self.lab.links])
        return self.split(f"{a.name} drops packets from {b.name}", [a, b], undo)

    @kind()
    def packet_loss(self) -> Fault:
        undo = together(*(node.add_firewall([packet_loss(30, PORT)]) for node in self.cluster.nodes))
        return Fault("30% packet loss", self.long, undo, disturbed=names(self.cluster.nodes))

    @kind()
    def drop_large_packets(self) -> Fault:
        node = self.any_node()
        undo = node.add_firewall([f"{PORT} meta length > 700 drop"])
        description = f"{node.name} drops packets over 700 bytes"
        return Fault(description, self.long, undo, disturbed={node.name}, blocks_takeover=True)

    # BMCs

    @kind(needs_bmc=True)
    def dead_bmc(self) -> Fault:
        node = self.any_host()
        self.parked.add(node)
        return Fault(f"BMC of {node.name} is dead", self.long, self.lab.bmcs[node].unplug(), blocks_takeover=True)

    @kind(needs_bmc=True)
    def slow_bmc(self) -> Fault:
        """The response time adds to the latency, and the sum stays within the supported 10 s."""
        bmc = self.lab.bmcs[self.any_host()]
        bmc.response_time = min(2, (10 - bmc.latency) / 3)
        description = f"BMC of {bmc.node.name} needs {bmc.response_time:.1f} s for each request"
        return Fault(description, self.long, lambda: setattr(bmc, "response_time", 0))

    @kind(needs_bmc=True)
    def wrong_password(self) -> Fault:
        bmc = self.lab.bmcs[self.any_host()]

        def set_password(password: str) -> None:
            for node in self.cluster.nodes:
                had.set_password(node, bmc, password)

        set_password("wrong")
        self.parked.add(bmc.node)
        description = f"wrong password for the BMC of {bmc.node.name}"
        return Fault(description, self.long, lambda: set_password(bmc.password), blocks_takeover=True)

    @kind(needs_bmc=True)
    def cut_management_link(self) -> Fault:
        node = self.any_node()
        # With three hosts or more, another member can still reach the BMCs.
        undo, blocks = node.cut([self.lab.management_link]), self.cluster.shape.hosts == 2
        if blocks:
            self.parked.update(self.cluster.hosts)
        return Fault(f"{node.name} cannot reach the BMCs", self.long, undo, blocks_takeover=blocks)

    @kind(needs_bmc=True)
    def cut_with_dead_bmc(self) -> Fault:
        node = self.any_host()
        self.parked.add(node)
        plug_in = self.lab.bmcs[node].unplug()
        fault = self.isolate(node)
        fault.description += " while its BMC is dead"
        fault.undo, fault.blocks_takeover = together(fault.undo, plug_in), True
        return fault

    @kind(needs_bmc=True)
    def staggered_return(self) -> Fault:
        """A node's links and its BMC fail together, and each returns at a moment of its own."""
        node, links, bmc = self.any_host(), self.rng.uniform(1, 60), self.rng.uniform(1, 60)
        self.parked.add(node)
        undo = together(after(bmc, self.lab.bmcs[node].unplug()), after(links, node.cut(self.lab.links)))
        fault = self.split(f"{node.name} loses its links for {links:.0f} s and its BMC for {bmc:.0f} s", [node], undo)
        return replace(fault, duration=max(links, bmc))

    @kind(needs_bmc=True)
    def cut_with_false_reading(self) -> Fault:
        bmcs = [self.lab.bmcs[node] for node in self.cluster.hosts]
        fault = self.isolate(self.any_host())
        for bmc in bmcs:
            bmc.false_readings = [False] * self.rng.randrange(3) + [True]
        fault.description += " while each BMC falsely reports off once"
        fault.undo = together(fault.undo, *(bmc.false_readings.clear for bmc in bmcs))
        return fault

    # Resource agents and disks

    @kind()
    def failing_stop(self) -> Fault:
        node = self.busy_host()
        undo = together(self.cluster.control(f"stop-fail-{node.name}"), self.order("RestartOrder", resource="single"))
        return replace(self.outage(f"stops fail on {node.name}", [node], 5, undo), blocks_takeover=True)

    @kind()
    def hanging_monitor(self) -> Fault:
        node = self.busy_host()
        undo = self.cluster.control(f"monitor-hang-{node.name}")
        return Fault(f"monitors hang on {node.name}", 14, undo, blocks_takeover=True)

    @kind()
    def full_disk(self) -> Fault:
        node = self.any_node()
        with node.lock:
            node.disk.fill(node.pid or 0)

        def free_space() -> None:
            # The other fault may keep the node powered off for a while.
            command = ("sh", "-c", "rm -f /run/disk/filler && sync --file-system /run/disk")
            wait_until(lambda: node.run(*command, check=False).returncode == 0, 120, 1)

        return self.disk_fault(f"disk of {node.name} is full", node, free_space)

    @kind()
    def hanging_disk(self) -> Fault:
        node = self.any_node()
        with node.lock:
            node.disk.freeze(node.pid or 0)

        def thaw() -> None:
            with node.lock:
                node.disk.thaw()

        return self.disk_fault(f"disk of {node.name} hangs", node, thaw)

    def disk_fault(self, description: str, node: Node, undo: Undo) -> Fault:
        # A node that cannot write is not healthy, and it loses its lease.
        return replace(self.outage(description, [node], self.long, undo), blocks_takeover=True)

    # Administrators

    @kind()
    def standby(self) -> Fault:
        node = self.busy_host()

        def resume() -> None:
            wait_until(lambda: self.cluster.order(node, "StandbyOrder", node=node.name, on=False), 180, 3)

        undo = together(self.order("StandbyOrder", node=node.name, on=True), resume)
        return Fault(f"standby {node.name}", 4, undo, unavailable={node.name})

    @kind()
    def migrate(self) -> Fault:
        node = self.any_host()
        return Fault(f"migrate to {node.name}", 3, self.order("MigrateOrder", resource="single", to=node.name))

    @kind()
    def restart_group(self) -> Fault:
        return Fault("restart the group", 3, self.order("RestartOrder", resource="web"))

    @kind()
    def renew_key(self) -> Fault:
        via = self.any_host()
        thread = background(lambda: self.cluster.post(via, "/v1/key/renew", {"without": []}, "renew the key"))
        return Fault("renew the cluster key", 3, thread.join)

    @kind()
    def fence(self) -> Fault:
        node = self.any_host()
        undo = self.order("FenceOrder", node=node.name, mode="REBOOT")
        return self.outage(f"fence {node.name}", [node], self.long, undo)

    @kind(needs_bmc=True)
    def fence_off(self) -> Fault:
        node, via = self.rng.sample(self.cluster.hosts, 2)
        self.parked.add(node)
        if self.cluster.order(via, "FenceOrder", node=node.name, mode="OFF"):
            self.cluster.stay_off.append((node.name, time.monotonic()))
        return self.outage(f"fence {node.name} and leave it off", [node], self.long)
