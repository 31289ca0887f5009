"""A lab: nodes, the switches between them, and a BMC for each node."""

import contextlib
import shutil
import signal
import tempfile
import time
from pathlib import Path
from types import TracebackType

from nslab import network
from nslab.bmc import Bmc, Watchdog
from nslab.node import Node, address
from nslab.power import PowerLog
from nslab.system import Guard, SetupError, require

PACKAGES = {"ip": "iproute2", "nc": "netcat-openbsd", "unshare": "util-linux", "setpriv": "util-linux"}
MAX_NODES = 50  # Higher host numbers belong to the virtual IP and the BMCs.
VIRTUAL_IP = address(0, 100)


class Lab:
    """
    Use it in a with statement. Nothing is connected to the host's network, so several labs can run at once.

    The nodes have `links` cluster links, and one more link to the management network with the BMCs.
    The lab's directory is removed at the end unless `keep` is set.
    """

    def __init__(self, name: str, count: int, links: int = 1) -> None:
        require(PACKAGES)
        if not 1 <= count <= MAX_NODES:
            raise SetupError(f"a lab has 1 to {MAX_NODES} nodes, not {count}")
        self.links = range(links)
        self.management_link = links
        self.keep = False
        self.verbose = False
        self.directory = Path(tempfile.mkdtemp(prefix=f"ha-{name}-")).resolve()
        self.power = PowerLog(self.log)
        self.nodes: list[Node] = []
        self.bmcs: dict[Node, Bmc] = {}
        self._cleanup = contextlib.ExitStack()
        self._cleanup.callback(self._remove_directory)
        try:
            self._create(count)
        except BaseException:
            self.close()
            raise

    def _create(self, count: int) -> None:
        holder = Guard("unshare", "--net", "sh", "-c", "echo ready; read -r _")
        self._cleanup.callback(holder.close)
        self.namespace = f"/proc/{holder.process.pid}/ns/net"
        switches = network.Switches(self.namespace, self.management_link + 1)
        switches.create()
        network.ip(self.namespace, [f"address add {address(link, 254)}/24 dev switch{link}" for link in switches.links])
        for number in range(1, count + 1):
            node = Node(number, self.directory, switches, self.power)
            self.nodes.append(node)
            self.bmcs[node] = Bmc(node, switches, self.power)
            self._cleanup.callback(self.bmcs[node].close)
            self._cleanup.callback(node.retire)

    def _remove_directory(self) -> None:
        if not self.keep:
            shutil.rmtree(self.directory, ignore_errors=True)

    def add_watchdog(self, node: Node, timeout: float | None = None) -> Path:
        watchdog = Watchdog(node, timeout)
        self._cleanup.callback(watchdog.close)
        return watchdog.path

    def log(self, text: str) -> None:
        """Appends a line to lab.log. Like had, it uses UTC."""
        now = time.time()
        line = f"{time.strftime('%T', time.gmtime(now))}.{int(now * 1000) % 1000:03d} {text}"
        with contextlib.suppress(FileNotFoundError), open(self.directory / "lab.log", "a") as file:
            print(line, file=file)
        if self.verbose:
            print(line, flush=True)

    def close(self) -> None:
        """A second Ctrl-C does not interrupt the cleanup."""
        numbers = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)
        handlers = {number: signal.signal(number, signal.SIG_IGN) for number in numbers}
        self.verbose = False
        try:
            self._cleanup.close()
        finally:
            for number, handler in handlers.items():
                signal.signal(number, handler)

    def __enter__(self) -> "Lab":
        return self

    def __exit__(self, kind: type | None, error: BaseException | None, trace: TracebackType | None) -> None:
        self.close()
