"""Two nodes, each with had, libvirtd, sshd and a BMC."""

import contextlib
import json
import shutil
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from kvmlab.guest import Guest
from nslab import had
from nslab.lab import Lab
from nslab.node import Node, address
from nslab.system import Argument, require, run, wait_until

BOOT = Path(__file__).with_name("boot-libvirt")
PACKAGES = {
    "as": "binutils",
    "ipmi_sim": "openipmi",
    "libvirtd": "libvirt-daemon",
    "qemu-system-x86_64": "qemu-system-x86",
    "sshd": "openssh-server",
    "virsh": "libvirt-clients",
}
REPLICATION_LINK = 1
TIMEOUT = 180


class Failure(Exception):
    """The cluster did not behave as expected."""


def expect(what: str, condition: Callable[[], object], interval: float = 0.2) -> None:
    if not wait_until(condition, TIMEOUT, interval):
        raise Failure(f"expected within {TIMEOUT} s: {what}")


def virsh(node: Node, *arguments: Argument, check: bool = True) -> str:
    return node.run("virsh", "--quiet", "--connect=qemu:///system", *arguments, check=check).stdout.strip()


def hactl(node: Node, *arguments: Argument) -> None:
    result = node.run(had.hactl(node), *arguments, check=False, timeout=TIMEOUT)
    if result.returncode != 0:
        raise Failure(f"hactl {arguments[0]} exited with {result.returncode}:\n{result.stdout}{result.stderr}")


def kill(node: Node, *pid_files: str) -> None:
    node.run("sh", "-c", 'kill -KILL "$@"', "sh", *(int(node.path(file).read_text()) for file in pid_files))


def kill_qemu(node: Node, *guests: Guest) -> None:
    kill(node, *(f"/run/libvirt/qemu/{guest.name}.pid" for guest in guests))


class Cluster:
    def __init__(self, lab: Lab, detection: float) -> None:
        self.lab = lab
        self.nodes = lab.nodes
        self.resources: dict[str, Any] = {}
        self.config: dict[str, Any] = {
            # These BMCs cut the power immediately, so a short fence delay is enough.
            "cluster": {"name": "kvm", "detection": f"{detection * 1000:.0f}ms", "fence-delay": "3s"},
            "nodes": {
                node.name: {"links": [node.address(link) for link in lab.links], "fence": [f"{node.name}-bmc"]}
                for node in self.nodes
            },
            "fence-devices": {f"{node.name}-bmc": had.ipmi_device(lab.bmcs[node]) for node in self.nodes},
            "resources": self.resources,
        }

    def boot(self, build: Path) -> None:
        had.install(self.lab, build, self._config_text())
        self._install_ssh()
        for node in self.nodes:
            node.boot_command = [BOOT, *node.boot_command]
            self.lab.bmcs[node].start_ipmi()
            node.power_on()
        self.settle()

    def _install_ssh(self) -> None:
        """One new key serves as the host key and as root's key of both nodes."""
        ssh = self.lab.directory / "ssh"
        ssh.mkdir(mode=0o700)
        run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "lab", "-f", ssh / "id_ed25519")
        key = (ssh / "id_ed25519.pub").read_text()
        (ssh / "authorized_keys").write_text(key)
        (ssh / "known_hosts").write_text(f"* {key}")
        hosts = "".join(f"{node.address(0)} {node.name}\n" for node in self.nodes)
        for node in self.nodes:
            shutil.copytree(ssh, node.disk.directory / "root/.ssh")
            (node.disk.directory / "hosts").write_text(f"127.0.0.1 localhost\n{hosts}")

    def add_guest(self, name: str, idle: bool = False, used_mib: int = 0) -> Guest:
        """Takes effect at the next apply()."""
        guest = Guest(self.lab.directory, name)
        guest.create(idle, used_mib)
        hosts = " ".join(f"{node.name}={node.address(REPLICATION_LINK)}" for node in self.nodes)
        self.resources[name] = {
            "agent": "libvirt",
            "with": {"definition": guest.xml.read_text(), "migration-hosts": hosts},
            "live-migration": True,
            "operations": {"migrate_to": {"on-fail": "stay"}},
        }
        return guest

    def set_migration_options(self, native: bool, bandwidth: int | None = None) -> None:
        """Takes effect at the next apply()."""
        options = self.config["cluster"]
        network = f"{address(REPLICATION_LINK, 0)}/24" if native else None
        for key, value in (("private-migration-network", network), ("migration-bandwidth", bandwidth)):
            options.pop(key, None)
            if value:
                options[key] = value

    def configure_migration(self, native: bool, bandwidth: int | None = None) -> None:
        self.set_migration_options(native, bandwidth)
        self.apply()
        self.settle()

    def _config_text(self) -> str:
        return json.dumps(self.config, indent=1) + "\n"  # JSON is valid YAML.

    def apply(self) -> None:
        body = {"file": "cluster.yaml", "yaml": self._config_text(), "dryRun": False, "reason": "lab"}
        had.request(self.nodes[0], "/v1/config/apply", body, TIMEOUT)

    def order(self, kind: str, **fields: object) -> None:
        order: dict[str, object] = {"type": kind, "reason": "lab", **fields}
        had.request(self.nodes[0], "/v1/orders", {"order": order}, TIMEOUT)

    def settle(self) -> None:
        expect("both nodes are online, and no action is pending", lambda: all(map(_is_settled, self.nodes)))

    def keep_logs(self) -> Path:
        self.lab.keep = True
        for node in self.nodes:
            (node.directory / "status.json").write_text(json.dumps(had.status(node), indent=1))
        return self.lab.directory


def _is_settled(node: Node) -> bool:
    status = had.status(node)
    if not status or not status.get("leader"):
        return False
    return bool(status["settled"]) and all(other["standing"] == "MEMBER" for other in status["nodes"])


@contextlib.contextmanager
def running_cluster(build: Path, detection: float) -> Iterator[Cluster]:
    require(PACKAGES)
    with Lab("kvm", 2, links=2) as lab:
        cluster = Cluster(lab, detection)
        try:
            cluster.boot(build)
            yield cluster
        except Exception:
            # In CI, only the output remains.
            for log in sorted(lab.directory.glob("*/log/*.log")):
                print(f"--- {log}", *log.read_text(errors="replace").splitlines()[-25:], sep="\n")
            print(f"Logs: {cluster.keep_logs()}", flush=True)
            raise
