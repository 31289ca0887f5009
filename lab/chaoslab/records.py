"""Collects the evidence of where services ran: the writers' files, and the nodes' IP addresses."""

import threading
import time
from collections.abc import Sequence
from pathlib import Path

from chaoslab.oracles import Run
from nslab.lab import VIRTUAL_IP
from nslab.node import Node
from nslab.system import read_proc

MAX_RECORD_AGE = 1.5  # seconds; a writer with no newer record is not running


class WriterRecords:
    """Reads the files that writer.py appends to, one for each service."""

    def __init__(self, directory: Path) -> None:
        self._directory = directory
        self._offsets: dict[Path, int] = {}
        self._last: dict[tuple[str, str, float], float] = {}
        self._lock = threading.Lock()

    def runs(self) -> list[Run]:
        with self._lock:
            for path in self._directory.iterdir():
                with open(path, "rb") as file:
                    file.seek(self._offsets.get(path, 0))
                    text = file.read()
                complete = text[: text.rfind(b"\n") + 1]
                self._offsets[path] = self._offsets.get(path, 0) + len(complete)
                for now, start, node in map(str.split, complete.decode().splitlines()):
                    self._last[path.name, node, float(start)] = float(now)
            return [Run(service, node, first, last) for (service, node, first), last in self._last.items()]

    def locations(self, now: float) -> dict[str, list[str]]:
        """Returns the nodes on which each service is running."""
        found: dict[str, list[str]] = {}
        for run in self.runs():
            if run.last > now - MAX_RECORD_AGE:
                found.setdefault(run.service, []).append(run.node)
        return found


class AddressRecords:
    """Samples which nodes have the virtual IP."""

    def __init__(self, nodes: Sequence[Node]) -> None:
        self._nodes = nodes
        self.duplicates: list[Run] = []
        self._closed = threading.Event()
        threading.Thread(target=self._sample, daemon=True).start()

    def close(self) -> None:
        self._closed.set()

    def holders(self) -> list[str]:
        return [node.name for node in self._nodes if f" {VIRTUAL_IP}\n" in read_proc(node.pid or 0, "net/fib_trie")]

    def _sample(self) -> None:
        while not self._closed.wait(0.2):
            start, first = time.monotonic(), self.holders()
            # The nodes are read one after another, so a move can look like a duplicate in a single sample.
            if len(first) > 1 and self.holders() == first and not self.duplicates:
                end = time.monotonic()
                self.duplicates = [Run("vip", node, start, end) for node in first]
