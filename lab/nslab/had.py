"""Installs had on the nodes of a lab, and talks to it."""

import http.client
import json
import shutil
import socket
from pathlib import Path
from typing import Any

from nslab import ipmi, redfish
from nslab.bmc import Bmc
from nslab.lab import Lab
from nslab.node import Node
from nslab.system import ENVIRONMENT, Argument, read_proc, run, send_signal

BOOT = Path(__file__).with_name("boot-had")


class UnixConnection(http.client.HTTPConnection):
    def __init__(self, path: str, timeout: float = 120) -> None:
        super().__init__("localhost", timeout=timeout)
        self.path = path

    def connect(self) -> None:
        self.sock = socket.socket(socket.AF_UNIX)
        self.sock.settimeout(self.timeout)
        self.sock.connect(self.path)


class ApiError(Exception):
    """The daemon refused the request or did not answer. Without an answer, the request may still take effect."""


def install(lab: Lab, build: Path, configuration: str) -> None:
    """Call this before the first boot. The build comes from builds.prepare()."""
    key = lab.directory / "key"
    run(build / "ha/bin/had", "--create-key", key, env=ENVIRONMENT | {"HA_CACHE": "off"})
    for node in lab.nodes:
        etc = node.disk.directory / "etc"
        for directory in (etc, etc / "secrets", node.disk.directory / "state", node.directory / "secrets"):
            directory.mkdir(mode=0o700)
        shutil.copy(key, etc / "key")
        (etc / "cluster.yaml").write_text(configuration)
        add_setting(node, "node", node.name)
        for bmc in lab.bmcs.values():
            set_password(node, bmc, bmc.password)
        select_build(node, build)
        node.boot_command = [BOOT]


def add_setting(node: Node, name: str, value: Argument) -> None:
    """Appends a line to the node's had.yaml."""
    with open(node.disk.directory / "etc/had.yaml", "a") as file:
        print(f"{name}: {value}", file=file)


def select_build(node: Node, build: Path) -> None:
    """Takes effect when the daemon next starts."""
    link = node.directory / "build.new"
    link.symlink_to(build)
    link.replace(node.directory / "build")


def hactl(node: Node) -> Path:
    return (node.directory / "build").resolve() / "ha/bin/hactl"


def set_password(node: Node, bmc: Bmc, password: str) -> None:
    file = node.directory / "secrets" / bmc.node.name
    new = file.with_suffix(".new")
    new.touch(mode=0o600)
    new.write_text(password + "\n")
    new.replace(file)


def ipmi_device(bmc: Bmc) -> dict[str, str]:
    """Returns the configuration of a fence device that uses the built-in IPMI client."""
    return {"agent": "ipmi", "address": bmc.address, "user": ipmi.USER, "password-file": f"secrets/{bmc.node.name}"}


def redfish_device(bmc: Bmc) -> dict[str, str]:
    """Returns the configuration of a fence device that uses the built-in Redfish client."""
    return ipmi_device(bmc) | {"agent": "redfish", "certificate": redfish.fingerprint(bmc.directory)}


def daemon_pid(node: Node) -> int | None:
    for pid in node.processes():
        arguments = read_proc(pid, "cmdline").split("\0")
        if "ha.daemon.Had" in arguments and "--rehearse" not in arguments:
            return pid
    return None


def signal_daemon(node: Node, number: int) -> None:
    if pid := daemon_pid(node):
        send_signal(pid, number)


def request(node: Node, path: str, body: object = None, timeout: float = 5) -> Any:
    """Sends a GET request, or a POST request if there is a body, and returns the decoded response."""
    # Until init has mounted its own /run, the path below would lead to a daemon on the host.
    if not node.path("/run/booted").exists():
        raise ApiError(f"{node.name} is not running")
    connection = UnixConnection(str(node.path("/run/had/api.sock")), timeout)
    try:
        method, text = ("GET", None) if body is None else ("POST", json.dumps(body))
        connection.request(method, path, text, {"Content-Type": "application/json"})
        response = connection.getresponse()
        answer = json.loads(response.read())
    except (OSError, ValueError, http.client.HTTPException) as error:
        raise ApiError(f"no answer from {node.name}: {error}") from error
    finally:
        connection.close()
    if response.status != 200:
        raise ApiError(f"{node.name} answered {response.status}: {answer}")
    return answer


def status(node: Node) -> Any:
    """Returns the cluster status, or None if the daemon does not provide it."""
    try:
        return request(node, "/v1/status")
    except ApiError:
        return None
