"""A node's BMC and its watchdog: the two devices with which a cluster can cut the node's power."""

import contextlib
import os
import select
import socketserver
import subprocess
import threading
import time
from pathlib import Path

from nslab import ipmi, network, redfish
from nslab.node import Node, address
from nslab.power import Action, Cause, PowerLog
from nslab.sensors import Sensors
from nslab.system import ENVIRONMENT, Undo

CHASSIS = Path(__file__).with_name("chassis")


class Bmc:
    """The fence agent fence_ns reaches it through a Unix socket. It can also answer IPMI or Redfish."""

    def __init__(self, node: Node, switches: network.Switches, log: PowerLog) -> None:
        self.node = node
        self.directory = node.directory / "bmc"
        self.socket = self.directory / "socket"
        self.address = address(switches.links[-1], 200 + node.number)
        self.password = f"secret-{node.name}"
        self.latency = 0.0  # seconds from an accepted power-off command until the power is gone
        self.boot_delay = 0.0  # seconds from a power-on command until the node boots
        self.response_time = 0.0  # seconds for each request
        self.ignores_power_on_for = 0.0  # seconds after a power cut
        self.ignores_power_off = False
        self.false_readings: list[bool] = []  # for each of the next readings, whether it falsely reports off
        self._switches = switches
        self._log = log
        self._outages = 0
        self._cut_at = float("-inf")
        self._pending_cut: threading.Timer | None = None
        self._simulator: subprocess.Popen[bytes] | None = None
        self.directory.mkdir()
        self.sensors = Sensors(self.directory)
        self._server = _Server(self)
        threading.Thread(target=self._server.serve_forever, args=(0.1,), daemon=True).start()

    @property
    def cut_is_pending(self) -> bool:
        return self._pending_cut is not None and self._pending_cut.is_alive()

    def start_ipmi(self) -> None:
        self._start(ipmi.configure(self.directory, self.address, self.password, f"{CHASSIS} {self.socket}"), "ipmi_sim")

    def start_redfish(self) -> None:
        self._start(redfish.configure(self.directory, self.address, self.password), "redfish")

    def _start(self, command: list[str], name: str) -> None:
        """Call this from the main thread: the kernel kills the simulator when the calling thread exits."""
        self._change_address("add")
        with open(self.directory / f"{name}.log", "a") as output:
            self._simulator = subprocess.Popen(
                ["nsenter", f"--net={self._switches.namespace}", "setpriv", "--pdeathsig", "KILL", *command],
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=subprocess.STDOUT,
                env=ENVIRONMENT,
                start_new_session=True,
            )

    def close(self) -> None:
        if self._simulator:
            self._simulator.kill()
            self._simulator.wait()
        if self._pending_cut:
            self._pending_cut.cancel()
        self._server.shutdown()
        self._server.server_close()

    def unplug(self) -> Undo:
        """Makes the BMC unreachable over the network."""

        def change(step: int) -> None:
            with self.node.lock:
                self._outages += step
                if self._outages == max(step, 0):
                    self._change_address("delete" if self._outages else "add")

        change(1)
        return lambda: change(-1)

    def _change_address(self, verb: str) -> None:
        switch = f"switch{self._switches.links[-1]}"
        network.ip(self._switches.namespace, [f"address {verb} {self.address}/32 dev {switch}"])

    def answer(self, request: str) -> str:
        """A request is "status", or a sequence of the steps "off", "wait" (for the power cut) and "on"."""
        time.sleep(self.response_time)
        if request == "status":
            with self.node.lock:
                false_off = self.false_readings.pop(0) if self.false_readings else False
                if false_off:
                    self._log.note(f"{self.node.name}: the BMC reports off, whatever the power state")
                return f"power:{int(self.node.powered and not false_off)}"
        for step in request.split():
            if step == "off":
                self._power_off()
            elif step == "wait" and self._pending_cut:
                self._pending_cut.join()
            elif step == "on" and time.monotonic() - self._cut_at >= self.ignores_power_on_for:
                self.node.power_on(Cause.BMC, self.boot_delay)
        return "ok"

    def _power_off(self) -> None:
        with self.node.lock:
            self._log.add(self.node.name, Action.OFF_COMMAND, Cause.BMC, self.node.powered)
            if self.node.powered and not self.ignores_power_off and not self.cut_is_pending:
                self._pending_cut = threading.Timer(self.latency, self._cut_power)
                self._pending_cut.daemon = True
                self._pending_cut.start()

    def _cut_power(self) -> None:
        with self.node.lock:
            self.node.power_off(Cause.BMC)
            self._cut_at = time.monotonic()


class _Server(socketserver.ThreadingUnixStreamServer):
    daemon_threads = True

    def __init__(self, bmc: Bmc) -> None:
        class Handler(socketserver.StreamRequestHandler):
            def handle(self) -> None:
                with contextlib.suppress(ConnectionError):  # The caller may have lost its power meanwhile.
                    self.wfile.write(f"{bmc.answer(self.rfile.readline().decode().strip())}\n".encode())

        super().__init__(str(bmc.socket), Handler)


class Watchdog:
    """A named pipe in place of /dev/watchdog. Any byte restarts the countdown, and "V" stops it."""

    TIMEOUT = 10.0

    def __init__(self, node: Node, timeout: float | None = None) -> None:
        self._timeout = timeout or self.TIMEOUT
        self.node = node
        self.path = node.directory / "watchdog"
        self._closed = threading.Event()
        os.mkfifo(self.path)
        self._pipe = os.open(self.path, os.O_RDWR)
        self._thread = threading.Thread(target=self._count_down, daemon=True)
        self._thread.start()

    def close(self) -> None:
        self._closed.set()
        self._thread.join()
        os.close(self._pipe)

    def _count_down(self) -> None:
        deadline, power_cycle = float("inf"), 0
        while not self._closed.is_set():
            if select.select([self._pipe], [], [], 0.1)[0]:
                disarmed = os.read(self._pipe, 4096).endswith(b"V") or not self.node.powered
                deadline = float("inf") if disarmed else time.monotonic() + self._timeout
                power_cycle = self.node.power_cycles
            elif time.monotonic() >= deadline:
                deadline = float("inf")
                with self.node.lock:
                    if power_cycle == self.node.power_cycles:
                        self.node.power_off(Cause.WATCHDOG)
                        self.node.power_on(Cause.WATCHDOG)
