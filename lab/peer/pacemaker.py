"""Installs, configures and queries Corosync and Pacemaker on the nodes of a lab."""

import os
import re
import shutil
import time
from collections.abc import Mapping, Sequence
from datetime import datetime
from pathlib import Path
from xml.etree import ElementTree

from nslab import ipmi
from nslab.lab import VIRTUAL_IP, Lab
from nslab.node import Node
from nslab.system import SetupError, require, wait_until

BOOT = Path(__file__).with_name("boot-pacemaker")
PACKAGES = {
    "corosync": "corosync",
    "pacemakerd": "pacemaker",
    "crm_mon": "pacemaker-cli-utils",
    "/usr/lib/ocf/resource.d/pacemaker/Dummy": "pacemaker-resource-agents",
}
TIMESTAMP = re.compile(r"\w{3} \d{1,2} \d\d:\d\d:\d\d\.\d+")


class Logs:
    """The lines that the nodes write to a log from now on. Times are those of time.monotonic()."""

    def __init__(self, nodes: Sequence[Node], name: str = "pacemaker") -> None:
        paths = [node.directory / f"log/{name}/{name}.log" for node in nodes]
        self._starts = {path: path.stat().st_size for path in paths}
        self._offset = time.time() - time.monotonic()

    def first(self, pattern: str, after: float = 0) -> float | None:
        times = []
        for path, start in self._starts.items():
            with open(path, errors="replace") as file:
                file.seek(start)
                for line in filter(re.compile(pattern).search, file):
                    if stamp := TIMESTAMP.match(line):
                        wall = datetime.strptime(f"{time.localtime().tm_year} {stamp[0]}", "%Y %b %d %H:%M:%S.%f")
                        times.append(wall.timestamp() - self._offset)
        return min((found for found in times if found >= after), default=None)

    def wait(self, pattern: str, timeout: float) -> float | None:
        wait_until(lambda: self.first(pattern), timeout, 0.1)
        return self.first(pattern)


def install(lab: Lab, token_ms: int) -> None:
    """Call this before the first boot."""
    require(PACKAGES)
    key = os.urandom(256)
    for node in lab.nodes:
        disk = node.disk.directory
        for directory in (disk / "etc", disk / "corosync", node.directory / "log/corosync"):
            directory.mkdir()
        state = [disk / "pacemaker" / name for name in ("", "cib", "pengine", "cores", "blackbox")]
        for directory in (*state, node.directory / "log/pacemaker"):
            directory.mkdir(mode=0o770)
            shutil.chown(directory, "hacluster", "haclient")
        (disk / "etc/corosync.conf").write_text(_corosync_conf(lab, token_ms))
        (disk / "etc/authkey").touch(mode=0o600)
        (disk / "etc/authkey").write_bytes(key)
        node.boot_command = [BOOT]


def _corosync_conf(lab: Lab, token_ms: int) -> str:
    nodes = "".join(
        f"  node {{\n    ring0_addr: {node.address(0)}\n    name: {node.name}\n    nodeid: {node.number}\n  }}\n"
        for node in lab.nodes
    )
    return f"""\
totem {{
  version: 2
  cluster_name: lab
  transport: knet
  crypto_cipher: aes256
  crypto_hash: sha256
  token: {token_ms}
}}
nodelist {{
{nodes}}}
quorum {{
  provider: corosync_votequorum
  two_node: {int(len(lab.nodes) == 2)}
}}
logging {{
  to_logfile: yes
  logfile: /var/log/corosync/corosync.log
  to_syslog: no
  timestamp: hires
}}
"""


def _attributes(element: str, name: str, values: Mapping[str, object]) -> str:
    pairs = "".join(f'<nvpair id="{name}-{key}" name="{key}" value="{value}"/>' for key, value in values.items())
    return f'<{element} id="{name}">{pairs}</{element}>'


def primitive(name: str, agent: str, parameters: Mapping[str, object] | None = None, monitor: str = "10s") -> str:
    standard, *provider, kind = agent.split(":")
    provided_by = f' provider="{provider[0]}"' if provider else ""
    return (
        f'<primitive id="{name}" class="{standard}"{provided_by} type="{kind}">'
        + _attributes("instance_attributes", f"{name}-parameters", parameters or {})
        + f'<operations><op id="{name}-monitor" name="monitor" interval="{monitor}" timeout="20s"/></operations>'
        + "</primitive>"
    )


def fence_devices(lab: Lab, kind: str, delays: Mapping[Node, int]) -> str:
    """Returns a device for each node. The node with a delay on its device wins a split."""
    devices = []
    for node, bmc in lab.bmcs.items():
        parameters: dict[str, object] = {"pcmk_host_list": node.name, "pcmk_delay_base": f"{delays.get(node, 0)}s"}
        if kind == "ns":
            agent = "fence_ns"
            parameters |= {"socket": bmc.socket}
        else:
            # By default the agent sleeps for 2 s after each command.
            agent = "fence_ipmilan"
            parameters |= {"ip": bmc.address, "username": ipmi.USER, "password": bmc.password}
            parameters |= {"lanplus": 1, "cipher": 3, "privlvl": "operator", "power_wait": 0}
        devices.append(primitive(f"{node.name}-power", f"stonith:{agent}", parameters, "60s"))
    return "".join(devices)


def service_group() -> str:
    vip = primitive("vip", "ocf:heartbeat:IPaddr2", {"ip": VIRTUAL_IP, "cidr_netmask": 24, "nic": "eth0"})
    return f'<group id="service">{vip}{primitive("d1", "ocf:pacemaker:Dummy")}</group>'


def configure(lab: Lab, resources: str, service_prefers: Node | None = None) -> None:
    """Replaces the whole configuration."""
    location = (
        f'<rsc_location id="prefer" rsc="service" node="{service_prefers.name}" score="100"/>'
        if service_prefers
        else ""
    )
    nodes = "".join(f'<node id="{node.number}" uname="{node.name}"/>' for node in lab.nodes)
    options = _attributes("cluster_property_set", "cib-bootstrap-options", {"stonith-enabled": "true"})
    defaults = _attributes("meta_attributes", "defaults", {"resource-stickiness": 1})
    lab.nodes[0].run(
        *("cibadmin", "--replace", "--scope", "configuration", "--xml-pipe"),
        stdin=f"<configuration><crm_config>{options}</crm_config><nodes>{nodes}</nodes>"
        f"<resources>{resources}</resources><constraints>{location}</constraints>"
        f"<rsc_defaults>{defaults}</rsc_defaults></configuration>",
    )


class Status:
    """The output of crm_mon on the first node that has booted."""

    def __init__(self, lab: Lab) -> None:
        self.node = next((node for node in lab.nodes if node.pid), lab.nodes[0])
        result = self.node.run("crm_mon", "-1", "--output-as=xml", check=False)
        root = ElementTree.fromstring(result.stdout if result.returncode == 0 else "<none/>")
        self.controller = next((element.get("name") for element in root.iter("current_dc")), None)
        self.online = {
            node.get("name")
            for node in root.findall("nodes/node")
            if (node.get("online"), node.get("pending"), node.get("unclean")) == ("true", "false", "false")
        }
        self.locations = {
            resource.get("id"): node.get("name")
            for resource in root.iter("resource")
            for node in resource.findall("node")
            if resource.get("role") == "Started"
        }


def settle(lab: Lab, wanted: Mapping[str, Node | None] | None = None, timeout: float = 120) -> Status:
    """Waits until all nodes are online, the wanted resources run (None: on any node), and the controller is idle."""

    def is_settled(status: Status) -> bool:
        placed = all(
            name in status.locations and (node is None or status.locations[name] == node.name)
            for name, node in (wanted or {}).items()
        )
        if not (placed and status.controller and len(status.online) == len(lab.nodes)):
            return False
        return "S_IDLE" in status.node.run("crmadmin", "--status", status.controller, check=False).stdout

    deadline, in_a_row = time.monotonic() + timeout, 0
    while time.monotonic() < deadline:
        status = Status(lab)
        in_a_row = in_a_row + 1 if is_settled(status) else 0
        if in_a_row == 2:
            return status
        time.sleep(0.5)
    raise SetupError(f"Pacemaker did not settle in {timeout:g} s")
