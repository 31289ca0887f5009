"""Changes the configuration in the background while faults happen, and remembers the acknowledged revisions."""

import contextlib
import random
import threading
from typing import Any

from chaoslab import oracles
from chaoslab.cluster import Cluster, timing
from nslab import had
from nslab.node import Node
from nslab.system import wait_until

# The cluster keeps its newest 50 revisions. A round stays below that, so that every revision can be read back.
MAX_ATTEMPTS = 40
OPTIONAL_SERVICES = ("extra1", "extra2")


class Changes:
    def __init__(self, cluster: Cluster, rng: random.Random) -> None:
        self._cluster = cluster
        self._rng = rng
        self._stopped = threading.Event()
        self._thread = threading.Thread(target=self._run, daemon=True)
        self.acknowledged: list[oracles.Acknowledgement] = []

    def start(self) -> None:
        self._thread.start()

    def stop(self) -> None:
        self._stopped.set()
        self._thread.join()

    def apply(self, description: str) -> bool:
        acknowledgement = self._cluster.apply(self._rng.choice(self._cluster.hosts), description)
        if acknowledgement:
            self.acknowledged.append(acknowledgement)
        return acknowledgement is not None

    def lost_revisions(self) -> list[str]:
        def check() -> list[str]:
            stored = {node.name: self._stored_revisions(node) for node in self._cluster.hosts}
            return oracles.lost_revisions(self.acknowledged, stored)

        # A request can time out on a loaded machine. A revision that is lost stays lost.
        return [] if wait_until(lambda: not check(), 15, 2) else check()

    def _stored_revisions(self, node: Node) -> dict[int, str]:
        stored = {}
        for revision in {acknowledgement.revision for acknowledgement in self.acknowledged}:
            with contextlib.suppress(had.ApiError):
                stored[revision] = had.request(node, f"/v1/config?revision={revision}")["yaml"]
        return stored

    def _run(self) -> None:
        changes = [self._add_or_remove, self._rename, self._set_parameter, self._move, self._retime, self._prefer]
        if self._cluster.shape.hosts > 2:
            changes.append(self._revote)
        for _ in range(MAX_ATTEMPTS):
            with self._cluster.config_lock:
                description = self._rng.choice(changes)()
            self.apply(description)
            if self._stopped.wait(self._rng.uniform(0.5, 4)):
                return

    @property
    def _resources(self) -> dict[str, Any]:
        resources: dict[str, Any] = self._cluster.config["resources"]
        return resources

    def _resource_of(self, service: str) -> str | None:
        return next((name for name in self._resources if name.split("-")[0] == service), None)

    def _add_or_remove(self) -> str:
        service = self._rng.choice(OPTIONAL_SERVICES)
        if name := self._resource_of(service):
            del self._resources[name]
            return f"remove {name}"
        self._resources[service] = self._cluster.writer(service)
        return f"add {service}"

    def _rename(self) -> str:
        service = self._rng.choice(OPTIONAL_SERVICES)
        old, new = self._resource_of(service), f"{service}-{self._rng.randrange(10000)}"
        if not old:
            return self._add_or_remove()
        self._resources[new] = self._resources.pop(old)
        return f"rename {old} to {new}"

    def _set_parameter(self) -> str:
        self._resources["single"]["with"]["setting"] = str(self._rng.randrange(10000))
        return "change a parameter of single"

    def _move(self) -> str:
        name, node = self._rng.choice(["single", "web"]), self._rng.choice(self._cluster.hosts)
        self._resources[name]["prefers"] = {node.name: 100}
        return f"{name} prefers {node.name}"

    def _retime(self) -> str:
        detection = self._cluster.detection * self._rng.choice([1, 1.5])
        heartbeat = self._rng.choice(["100ms", "300ms"])
        self._cluster.config["cluster"] |= timing(detection) | {"heartbeat": heartbeat}
        return f"detection {detection:g}s, heartbeat {heartbeat}"

    def _prefer(self) -> str:
        node, preference = self._rng.choice(self._cluster.hosts), self._rng.randrange(3)
        self._cluster.config["nodes"][node.name]["preference"] = preference
        return f"preference of {node.name} is {preference}"

    def _revote(self) -> str:
        # Equal votes keep the number of tolerated losses the same.
        votes = self._rng.randint(1, 3)
        for node in self._cluster.config["nodes"].values():
            node["votes"] = votes
        return f"every node has {votes} votes"
