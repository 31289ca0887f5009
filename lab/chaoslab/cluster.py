"""A cluster under test: a lab with had, its configuration, and the lab's evidence about it."""

import contextlib
import json
import math
import shlex
import subprocess
import sys
import threading
import time
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from chaoslab import oracles
from chaoslab.records import AddressRecords, WriterRecords
from nslab import had
from nslab.lab import VIRTUAL_IP, Lab
from nslab.node import Node
from nslab.system import SetupError, Undo, require, wait_until

HERE = Path(__file__).parent
PORT = "udp dport 7805"  # matches the cluster's packets in a firewall rule
PACKAGES = {
    "ipmi_sim": "openipmi",
    "nft": "nftables",
    "mkfs.ext4": "e2fsprogs",
    "/usr/lib/ocf/resource.d/heartbeat/IPaddr2": "resource-agents",
}
FORMATION_TIMEOUT = 180
FALLBACK_TIMEOUT = 20  # seconds, of the watchdog behind a BMC
PERMANENT_SERVICES = ("single", "promoted", "grouped", "vip")


@dataclass(frozen=True)
class Shape:
    hosts: int
    witness: bool = False
    watchdog: bool = False  # instead of BMCs
    fallback: bool = False  # the watchdog is the second fencing level

    @property
    def nodes(self) -> int:
        return self.hosts + self.witness

    @property
    def is_pair(self) -> bool:
        return self.nodes == 2

    @property
    def tolerated_losses(self) -> int:
        return max(1, (self.nodes - 1) // 2)


def timing(detection: float) -> dict[str, str]:
    return {"detection": f"{detection * 1000:.0f}ms", "lease": f"{detection * 750:.0f}ms"}


class Cluster:
    """Change `config` as needed, then call boot(). After that, apply() activates changes."""

    def __init__(self, lab: Lab, shape: Shape, build: Path, detection: float, redfish: bool = False) -> None:
        device = had.redfish_device if redfish else had.ipmi_device
        self.redfish = redfish
        self.lab = lab
        self.shape = shape
        self.build = build
        self.detection = detection
        self.nodes = lab.nodes
        self.hosts = lab.nodes[: shape.hosts]
        self.old_builds: dict[Node, Path] = {}
        self.stay_off: list[tuple[str, float]] = []
        self.config_lock = threading.RLock()
        self.config: dict[str, Any] = {
            "cluster": {"name": "chaos", **timing(detection)},
            "nodes": {node.name: self._node_config(node) for node in self.nodes},
            "fence-devices": {"self": {"agent": "watchdog"}}
            if shape.watchdog
            else {f"{node.name}-bmc": device(lab.bmcs[node]) for node in self.hosts},
            "resources": self._default_resources(),
        }
        if shape.fallback:
            self.config["fence-devices"]["self"] = {"agent": "watchdog"}
        for name in ("control", "records"):
            (lab.directory / name).mkdir()
        self.writer_program = lab.directory / "writer"
        command = shlex.join([sys.executable, "-IS", str(HERE / "writer.py")])
        self.writer_program.write_text(f'#!/bin/sh\nexec {command} "$@"\n')
        self.writer_program.chmod(0o755)
        self.writers = WriterRecords(lab.directory / "records")
        self.addresses = AddressRecords(self.nodes)

    def _node_config(self, node: Node) -> dict[str, Any]:
        links = {"links": [node.address(link) for link in self.lab.links]}
        if node not in self.hosts:
            return links | {"kind": "witness"}
        if self.shape.fallback:
            return links | {"fence": [[f"{node.name}-bmc"], ["self"]]}
        return links | {"fence": ["self" if self.shape.watchdog else f"{node.name}-bmc"]}

    def _default_resources(self) -> dict[str, Any]:
        promotable = self.writer("promoted")
        promotable["promotable"] = True
        promotable["with"]["promotable"] = "yes"
        vip = {"agent": "ocf:heartbeat:IPaddr2", "with": {"ip": VIRTUAL_IP, "cidr_netmask": "24", "nic": "eth0"}}
        return {
            "single": self.vm("single"),
            "promoted": promotable,
            "web": {"group": {"vip": vip, "grouped": self.writer("grouped")}},
        }

    def writer(self, service: str) -> dict[str, Any]:
        """Returns the configuration of a resource that runs the writer of this service."""
        return {
            "agent": "ocf:chaos:Writer",
            "with": {"lab": str(self.lab.directory), "service": service},
            "operations": {
                "monitor": {"interval": "3s", "timeout": "10s"},
                "start": {"timeout": "20s"},
                "stop": {"timeout": "15s"},
            },
        }

    def vm(self, service: str) -> dict[str, Any]:
        """The same for a writer that the cluster treats as a VM."""
        return self.writer(service) | {"agent": "ocf:heartbeat:Xen"}

    def config_text(self) -> str:
        with self.config_lock:
            return json.dumps(self.config, indent=1) + "\n"  # JSON is valid YAML.

    def boot(self, disk_images: bool = False, drbd: bool = False) -> None:
        had.install(self.lab, self.build, self.config_text())
        for node in self.nodes:
            node.environment["EXTRA_OCF_AGENTS"] = str(HERE / "ocf")
            had.select_build(node, self.old_builds.get(node, self.build))
            if node in self.hosts and self.shape.watchdog:
                # The manual requires 2 s more than the detection timeout, which a round may raise by half.
                timeout = max(10, math.ceil(1.5 * self.detection) + 2)
                had.add_setting(node, "watchdog", self.lab.add_watchdog(node, timeout))
                had.add_setting(node, "watchdog-timeout", f"{timeout}s")
            elif node in self.hosts and self.redfish:
                self.lab.bmcs[node].start_redfish()
            elif node in self.hosts:
                self.lab.bmcs[node].start_ipmi()
            if node in self.hosts and self.shape.fallback:
                had.add_setting(node, "watchdog", self.lab.add_watchdog(node, FALLBACK_TIMEOUT))
                had.add_setting(node, "watchdog-timeout", f"{FALLBACK_TIMEOUT}s")
            if drbd:
                node.boot_command = [HERE / "boot-drbd", *node.boot_command]
            if disk_images:
                node.disk.convert_to_image()
        for node in self.nodes:
            node.power_on()
        if problems := self.await_recovery(FORMATION_TIMEOUT):
            raise SetupError(f"the cluster did not form: {problems[0]}")
        self.lab.log(f"the cluster has formed; {self.leader().name} is the leader")

    def control(self, name: str, text: str = "") -> Undo:
        """Creates a file that injects a fault into the resource agent."""
        file = self.lab.directory / "control" / name
        file.write_text(text + "\n")
        return lambda: file.unlink(missing_ok=True)

    def post(self, node: Node, path: str, body: Mapping[str, object], description: str) -> Any:
        """Returns the response, or None if the request was not acknowledged."""
        try:
            response = had.request(node, path, body, timeout=20)
        except had.ApiError as error:
            self.lab.log(f"{description}: {str(error)[:400]}")
            return None
        self.lab.log(f"{description}: acknowledged by {node.name}")
        return response

    def order(self, via: Node, kind: str, **fields: object) -> bool:
        order: dict[str, object] = {"type": kind, "reason": "chaos", **fields}
        return self.post(via, "/v1/orders", {"order": order}, f"{kind} {fields}") is not None

    def apply(self, via: Node, description: str) -> oracles.Acknowledgement | None:
        # The comment makes each text unique, so that a revision cannot be mistaken for another one.
        text = f"# {description} at {time.monotonic()}\n{self.config_text()}"
        body = {"file": "cluster.yaml", "yaml": text, "dryRun": False, "reason": "chaos"}
        response = self.post(via, "/v1/config/apply", body, f"apply ({description})")
        return oracles.Acknowledgement(response["revision"], text) if response and response.get("revision") else None

    def leader(self) -> Node:
        """Returns the first host if no node knows a leader."""
        names = (status.get("leader") for status in map(had.status, self.hosts) if status)
        return self.node(next(filter(None, names), self.hosts[0].name))

    def node(self, name: str) -> Node:
        return next(node for node in self.nodes if node.name == name)

    def locations(self) -> dict[str, list[str]]:
        return self.writers.locations(time.monotonic()) | {"vip": self.addresses.holders()}

    def services(self) -> set[str]:
        """Returns the services of the current configuration."""
        with self.config_lock:
            members = [m for r in self.config["resources"].values() for m in r.get("group", {"": r}).values()]
            return {member["with"].get("service", "vip") for member in members}

    def misplaced_services(self) -> list[str]:
        return oracles.misplaced_services(self.locations(), self.services())

    def recovery_problems(self) -> list[str]:
        """Returns nothing if each service runs once and every node has rejoined."""
        if problems := self.misplaced_services():
            return problems
        for node in self.nodes:
            status = had.status(node)
            if not status:
                return [f"{node.name} {'reports no status' if node.powered else 'is powered off'}"]
            if not status.get("leader"):
                return [f"{node.name} has no leader"]
            if node in self.hosts and not status["settled"]:
                return [f"{node.name} has pending actions"]
            if absent := [other["name"] for other in status["nodes"] if other["standing"] != "MEMBER"]:
                return [f"{node.name} does not list {', '.join(absent)} as online"]
        return []

    def await_recovery(self, timeout: float) -> list[str]:
        return [] if wait_until(lambda: not self.recovery_problems(), timeout, 1) else self.recovery_problems()

    def safety_violations(self) -> list[str]:
        """Checks the rules that hold whatever the faults are, over the whole life of the cluster."""
        events = self.lab.power.since()
        return [
            *oracles.ran_twice(self.writers.runs() + self.addresses.duplicates),
            *oracles.no_survivor(events, [node.name for node in self.hosts]),
            *oracles.powered_on_again(events, self.stay_off),
        ]

    def keep_logs(self) -> Path:
        """Keeps the lab's directory, and adds each node's status to it."""
        self.lab.keep = True
        for node in self.nodes:
            (node.directory / "status.json").write_text(json.dumps(had.status(node), indent=1))
            with contextlib.suppress(subprocess.TimeoutExpired):
                result = node.run(had.hactl(node), "status", check=False, timeout=20)
                (node.directory / "status.txt").write_text(result.stdout + result.stderr)
        return self.lab.directory


@contextlib.contextmanager
def new_cluster(shape: Shape, build: Path, detection: float, redfish: bool = False) -> Iterator[Cluster]:
    require(PACKAGES | ({"openssl": "openssl"} if redfish else {}))
    with Lab("chaos", shape.nodes, links=2) as lab:
        cluster = Cluster(lab, shape, build, detection, redfish)
        try:
            yield cluster
        except Exception:
            print(f"Logs: {cluster.keep_logs()}", flush=True)
            raise
        finally:
            cluster.addresses.close()
