"""A node: a process tree in its own mount, PID, UTS, IPC and network namespaces, with a power switch."""

import collections
import os
import signal
import subprocess
import threading
import time
from collections.abc import Iterable, Sequence
from pathlib import Path

from nslab import network
from nslab.disk import Disk
from nslab.power import Action, Cause, PowerLog
from nslab.system import ENVIRONMENT, Argument, SetupError, Undo, process_tree, read_proc, run, send_signal, wait_until

INIT = Path(__file__).with_name("init")
UNSHARE = ("unshare", "--mount", "--pid", "--uts", "--ipc", "--net", "--fork", "--kill-child", "--mount-proc")


def address(link: int, host: int) -> str:
    return f"10.{100 + link}.0.{host}"


def enter_command(init: int) -> list[str]:
    """Returns the prefix that runs a command in the node with this init process."""
    return ["nsenter", f"--target={init}", "--mount", "--pid", "--uts", "--ipc", "--net", "--"]


def init_pid(node_directory: Path) -> int | None:
    """Finds a booted node of a lab that another process runs."""
    try:
        pid = int((node_directory / "init.pid").read_text())
    except (OSError, ValueError):
        return None
    is_init = f"/{INIT.name}\0{node_directory}\0" in read_proc(pid, "cmdline")  # The PID may have been reused.
    return pid if is_init and Path(f"/proc/{pid}/root/run/booted").exists() else None


def cpu_seconds(root: int) -> float:
    """Returns the CPU time of a process and its descendants, including those that have exited."""
    fields = (read_proc(pid, "stat").rpartition(")")[2].split()[11:15] for pid in process_tree(root))
    return sum(int(ticks) for own_and_children in fields for ticks in own_and_children) / os.sysconf("SC_CLK_TCK")


class Node:
    def __init__(self, number: int, lab_directory: Path, switches: network.Switches, log: PowerLog) -> None:
        self.number = number
        self.name = f"n{number}"
        self.directory = lab_directory / self.name
        (self.directory / "log").mkdir(parents=True)  # the node's /var/log
        self.disk = Disk(self.directory)
        self.boot_command: Sequence[Argument] = ()
        self.environment: dict[str, str] = {}
        self.powered = False
        self.power_cycles = 0
        self.pid: int | None = None  # the node's init process, as the host sees it
        self.lock = threading.RLock()
        self._switches = switches
        self._log = log
        self._unshare: subprocess.Popen[bytes] | None = None
        self._cuts: collections.Counter[int] = collections.Counter()
        self._retired = False

    def address(self, link: int) -> str:
        return address(link, self.number)

    def power_on(self, cause: Cause = Cause.LAB, boot_delay: float = 0) -> None:
        """The node has power immediately, and boots after the delay."""
        with self.lock:
            if self.powered or self._retired:
                return
            self.powered = True
            self._log.add(self.name, Action.ON, cause, was_on=False)
            if boot_delay:
                timer = threading.Timer(boot_delay, self._boot, [self.power_cycles])
                timer.daemon = True
                timer.start()
            else:
                self._boot(self.power_cycles)

    def _boot(self, power_cycle: int) -> None:
        with self.lock:
            if power_cycle != self.power_cycles:
                return
            with open(self.directory / "log/boot.log", "a") as output:
                self._unshare = unshare = subprocess.Popen(
                    [*UNSHARE, INIT, self.directory, *map(str, self.boot_command)],
                    stdin=subprocess.PIPE,
                    stdout=output,
                    stderr=subprocess.STDOUT,
                    env=ENVIRONMENT | self.environment,
                    start_new_session=True,
                    bufsize=0,
                )
            children = f"task/{unshare.pid}/children"
            if not wait_until(lambda: read_proc(unshare.pid, children), 30, 0.002):
                raise SetupError(f"{self.name} did not boot; see {self.directory}/log/boot.log")
            self.pid = int(read_proc(unshare.pid, children))
            (self.directory / "init.pid").write_text(f"{self.pid}\n")
            self._connect()
            assert unshare.stdin
            unshare.stdin.write(b"boot\n")

    def _connect(self) -> None:
        namespace = f"/proc/{self.pid}/ns/net"
        self._switches.disconnect(self.name)
        self._switches.connect(self.name, namespace)
        commands = ["link set lo up"]
        for link in self._switches.links:
            commands += [
                f"link set eth{link} address 02:99:00:{link:02x}:00:{self.number:02x} up",
                f"address add {self.address(link)}/24 dev eth{link}",
            ]
        network.ip(namespace, commands)
        self._switches.set_ports(self.name, [link for link in self._switches.links if not self._cuts[link]], up=True)

    def power_off(self, cause: Cause = Cause.LAB) -> float:
        """Cuts the power and returns the time just before that."""
        with self.lock:
            start = time.monotonic()
            if not self.powered:
                return start
            if self.pid:
                self._kill(self.pid)
            self.powered, self.pid = False, None
            self.power_cycles += 1
            self._log.add(self.name, Action.OFF, cause, was_on=True)
            return start

    def _kill(self, init: int) -> None:
        # The links go down first. Otherwise the dying kernel would answer its peers with "port unreachable".
        self._switches.set_ports(self.name, self._switches.links, up=False)
        if self.disk.image.exists():
            for pid in process_tree(init):
                send_signal(pid, signal.SIGSTOP)
            self.disk.drop_unsynced_data()
        send_signal(init, signal.SIGKILL)  # The kernel kills the whole PID namespace.
        self.disk.thaw()
        assert self._unshare
        self._unshare.communicate()

    def retire(self) -> None:
        """Powers the node off for good."""
        with self.lock:
            self._retired = True
            self.power_off()

    def cut(self, links: Iterable[int]) -> Undo:
        """Unplugs cables. They stay unplugged across reboots until every cut of them has been undone."""
        chosen = list(links)

        def change(step: int) -> None:
            with self.lock:
                for link in chosen:
                    self._cuts[link] += step
                if self.pid:
                    up = step < 0
                    self._switches.set_ports(self.name, [link for link in chosen if up != bool(self._cuts[link])], up)

        change(1)
        return lambda: change(-1)

    def add_firewall(self, incoming: Sequence[str] = (), outgoing: Sequence[str] = ()) -> Undo:
        """Adds nftables rules that last until they are undone or the node loses power."""
        with self.lock:
            if not self.pid:
                return lambda: None
            power_cycle = self.power_cycles
            remove = network.add_firewall(f"/proc/{self.pid}/ns/net", incoming, outgoing)

        def undo() -> None:
            with self.lock:
                if power_cycle == self.power_cycles:
                    remove()

        return undo

    def run(
        self, *command: Argument, check: bool = True, stdin: str = "", timeout: float = 120
    ) -> subprocess.CompletedProcess[str]:
        """Runs a command inside the node. Exit status 255 means that the node is not running."""
        pid = self.pid
        # Until init has mounted its own /run, the node sees the host's.
        if pid and self.path("/run/booted").exists():
            return run(*enter_command(pid), *command, check=check, stdin=stdin, timeout=timeout)
        if check:
            raise SetupError(f"cannot run {command[0]} on {self.name}: the node is not running")
        return subprocess.CompletedProcess([], 255, "", f"{self.name} is not running")

    def path(self, inside: str) -> Path:
        """Returns the host's path to a file in the node. It does not exist while the node is off."""
        return Path(f"/proc/{self.pid or 0}/root{inside}")

    def processes(self) -> list[int]:
        pid = self.pid
        return list(process_tree(pid)) if pid else []

    def cpu_seconds(self) -> float:
        """Returns the CPU time of everything that the node has run since it booted."""
        pid = self.pid
        return cpu_seconds(pid) if pid else 0
