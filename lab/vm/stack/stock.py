"""Stock hosts: Debian 13 with its default configuration and the ha packages, on User-Mode Linux."""

import hashlib
import os
import shlex
import shutil
import subprocess
import uuid
from collections.abc import Callable
from pathlib import Path

from nslab import ipmi
from nslab.system import run
from stack import layout, wire_bridges
from stack.faulty_disk import DiskState, get_state, set_state
from stack.lab import Lab
from stack.machine import LabError, Machine, copy
from stack.wire import RECORDS

SCRIPTS = layout.HERE / "stock"
IMAGES = Path(os.environ.get("LAB_IMAGES", "/var/tmp/ha-stock-image")).resolve()
BACKUP_TOOLS = IMAGES / "backup-tools"
BACKUP_PACKAGES = ("restic", "fuse3", "xfsprogs")
INSTALLED = layout.LAB / "installed"
SHARE = layout.LAB / "share"  # /mnt on both hosts
DISKS = ("vda", "vdb")
DISK_BYTES = 8 << 30
MAPPINGS = 1 << 20
ISOLATED = ("unshare", "--net", "--pid", "--mount-proc", "--kill-child")
GUESTS = {"tiny": "--memory 192M --cpus 1 --disk 128M", "debian": "--memory 512M --cpus 1 --disk 2G"}

INTERFACES = """\
auto lo br0 vec1
iface lo inet loopback
iface br0 inet static
  address 10.0.0.{number}/16
  bridge_ports vec0
  bridge_fd 0
iface vec1 inet static
  address 192.168.9.{number}/24
"""
WITNESS_INTERFACES = """\
auto lo vec0
iface lo inet loopback
iface vec0 inet static
  address 10.0.0.{number}/16
"""
# The lab still needs the guest's records while the LAN cable is pulled.
MIRROR_RECORDS = f"""tc qdisc add dev br0 ingress &&
tc filter add dev br0 ingress protocol {RECORDS} u32 match u32 0 0 action mirred egress mirror dev vec1"""


def find_package(build: Path, name: str) -> Path:
    found = [*build.glob(f"{name}_*.deb"), *build.glob(f"packaging/target/{name}_*.deb")]
    if not found:
        raise LabError(f"{build} has no {name}_*.deb. Run 'mvn -DskipTests verify' there, or choose another --build.")
    return max(found, key=lambda file: file.stat().st_mtime).resolve()


def build_images(image: str) -> None:
    subprocess.run([SCRIPTS / "build-images", IMAGES, "host", image], check=True)
    download_packages(BACKUP_TOOLS.name, *BACKUP_PACKAGES)


def download_packages(directory: str, *packages: str) -> None:
    subprocess.run([SCRIPTS / "download-packages", IMAGES, directory, *packages], check=True)


def require_mappings() -> None:
    """User-Mode Linux can need one mapping for each page of a guest. Otherwise it kills QEMU in a migration."""
    if int(Path("/proc/sys/vm/max_map_count").read_text()) < MAPPINGS:
        raise LabError(f"this guest needs more memory mappings; run: sysctl vm.max_map_count={MAPPINGS}")


def install(build: Path) -> bool:
    """Builds the root disk for new hosts. Returns whether it has changed."""
    packages = [find_package(build, name) for name in ("ha", "ha-runtime")] + sorted(BACKUP_TOOLS.glob("*.deb"))
    script, stamp = SCRIPTS / "install-packages", INSTALLED / "complete"
    inputs = [*packages, script, SCRIPTS / "fastclock.c"]
    digest = hashlib.sha256(b"".join(file.read_bytes() for file in inputs)).hexdigest()
    version = f"{digest} {(IMAGES / 'host.raw').stat().st_mtime_ns}"
    if stamp.exists() and stamp.read_text() == version:
        return False
    print(f"Installing {packages[0]}", flush=True)
    shutil.rmtree(INSTALLED, ignore_errors=True)
    INSTALLED.mkdir(parents=True)
    subprocess.run([*ISOLATED, script, IMAGES, INSTALLED, *packages], check=True)
    stamp.write_text(version)
    return True


class StockMachine(Machine):  # type: ignore[misc]
    def __init__(self, name: str) -> None:
        super().__init__(name, memory=2560)
        self.number = layout.number(name)
        self.hactl = INSTALLED / "ha/bin/hactl"

    def address(self, use: str) -> tuple[str, int]:
        network = "192.168.9" if self.pulled_marker("office").exists() else "10.0.0"
        return f"{network}.{self.number}", {"exec": 23, "api": 24}[use]

    def pulled_marker(self, link: str) -> Path:
        return Path(self.directory, f"{link}.pulled")

    def pull_cable(self, link: str) -> None:
        """User-Mode Linux cannot lose a carrier, so the host also sets the interface down."""
        self.pulled_marker(link).touch()
        if link == "office":
            self.must(MIRROR_RECORDS)
        wire_bridges.set_cable(self.name, link, plugged=False)
        self.must(f"ip link set vec{wire_bridges.LINKS.index(link)} down")

    def plug_cables(self) -> None:
        for index, link in enumerate(wire_bridges.LINKS):
            if self.pulled_marker(link).exists():
                wire_bridges.set_cable(self.name, link, plugged=True)
                self.run(f"ip link set vec{index} up; sleep 2; tc qdisc del dev br0 ingress")
                self.pulled_marker(link).unlink()

    def fresh_disks(self) -> None:
        for old in (self.directory / "journal", self.directory / "console", *self.directory.glob("*.pulled")):
            old.unlink(missing_ok=True)
        (self.directory / "power-on").write_text(f"exec {shlex.join(self.command())}\n")
        for disk in DISKS:
            with open(self.directory / f"{disk}.raw", "wb") as file:
                file.truncate(DISK_BYTES)
            self.set_disk(DiskState.WORKING, disk)
        root, files = self.directory / "root.raw", self.directory / "files"
        root.unlink(missing_ok=True)
        copy(INSTALLED / "root.raw", root)
        for directory in ("etc/ssh", "etc/network", "mnt"):
            (files / directory).mkdir(parents=True, exist_ok=True)
        (files / "etc/hostname").write_text(f"{self.name}\n")
        (files / "etc/hosts").write_text(f"127.0.0.1 localhost\n10.0.0.{self.number} {self.name}\n")
        (files / "etc/machine-id").write_text(f"{uuid.uuid4().hex}\n")
        interfaces = WITNESS_INTERFACES if self.name == layout.WITNESS else INTERFACES
        (files / "etc/network/interfaces").write_text(interfaces.format(number=self.number))
        script = 'cd "$0"; ssh-keygen -A -f .; mount -o loop,nobarrier "$1" mnt; cp -r etc mnt; umount mnt'
        run("unshare", "--mount", "sh", "-ec", script, files, root, timeout=300)

    def add_packages(self, directory: Path, then: str = "") -> None:
        """Installs packages and runs a script while the host is off, which is much faster than on the running host."""
        script = """mount -o loop,nobarrier "$0/root.raw" "$0/files/mnt"; cd "$0/files/mnt"
        mount -t proc proc proc; mount -t tmpfs tmpfs tmp; mount --bind /dev dev; cp "$1"/*.deb tmp
        printf '#!/bin/sh\\nexit 101\\n' | install /dev/stdin usr/sbin/policy-rc.d
        export DEBIAN_FRONTEND=noninteractive
        chroot . sh -c 'apt-get -qq -o Dpkg::Options::=--force-unsafe-io install /tmp/*.deb'
        chroot . bash -ec "$2"
        rm usr/sbin/policy-rc.d; cd ..; umount --recursive mnt"""
        run(*ISOLATED, "sh", "-ec", script, self.directory, directory, then, timeout=600)

    def set_disk(self, state: DiskState, disk: str = DISKS[0]) -> None:
        set_state(self.directory / f"{disk}.raw", state)

    def has_disk_fault(self) -> bool:
        return get_state(self.directory / f"{DISKS[0]}.raw") != DiskState.WORKING

    def follow(self, since: str = "all") -> None:
        """Does nothing, because the host sends its journal to a console."""

    def command(self) -> list[str]:
        # Every system call switches between two processes, which is much faster on one CPU.
        cpus = sorted(os.sched_getaffinity(0))
        return [
            *("taskset", "--cpu-list", str(cpus[self.number % len(cpus)])),
            *("unshare", "--pid", "--mount-proc", "--kill-child", str(SCRIPTS / "server"), str(IMAGES)),
            *(f"umid=lab-{self.name}", f"mem={self.memory}M", "ubd0=root.raw", "root=/dev/ubda", f"hostfs={SHARE}"),
            *("security=apparmor", "con9=null,fd:3"),
            *(
                f"vec{index}:transport=tap,gro=1,ifname={self.name}-{link},mac=02:00:00:00:0{index}:0{self.number}"
                for index, link in enumerate(wire_bridges.links_of(self.name))
            ),
        ]

    def start_bmc(self) -> None:
        address, chassis = wire_bridges.bmc_address(self.name), f"{SCRIPTS / 'chassis'} {self.directory}"
        self.launch_bmc(ipmi.configure(self.directory, address, layout.BMC_PASSWORD, chassis))

    def power(self, state: str) -> None:
        run(SCRIPTS / "chassis", self.directory, "set", "power", "1" if state == "on" else "0", timeout=60)

    def lose_power(self) -> None:
        self.power("off")

    def stop(self) -> None:
        super().stop()
        self.power("off")  # Waits until all of its processes have exited.


class StockLab(Lab):  # type: ignore[misc]
    """Creating it moves the process to the lab's network namespace, so nothing outside the lab is reachable."""

    machine_type = StockMachine

    def __init__(self, say: Callable[[str], None], guest: str = "tiny") -> None:
        wire_bridges.enter()
        super().__init__(say)
        self.guest = guest
        self.witness = StockMachine(layout.WITNESS)  # powered off unless a scenario boots it
        self.third = StockMachine(layout.THIRD)  # one of the nodes once it has joined
        if self.third.pid():
            self.nodes[layout.THIRD] = self.third
        if guest == "debian":
            self.guest_boot_timeout = 1800
            require_mappings()

    def boot_fresh_hosts(
        self,
        packages_of_alice: Path | None = None,
        before_boot: Callable[[StockMachine], None] = lambda _: None,
        with_third: bool = False,
    ) -> None:
        self.end()
        SHARE.mkdir(exist_ok=True)
        if not layout.NODE_KEY.exists():
            run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "lab", "-f", layout.NODE_KEY)
        copy(IMAGES / f"{self.guest}.qcow2", SHARE)
        layout.RECORDS.write_text("")
        wire_bridges.create()
        self.launch_wire("stack.wire_bridges")
        self.wait("the network is up", wire_bridges.pid, 60, pause=0.1)
        hosts = [*self.each(), self.third] if with_third else self.each()
        self.together(StockMachine.fresh_disks, hosts)
        if packages_of_alice:
            self.alice.add_packages(packages_of_alice)
        self.together(before_boot)
        for node in hosts:
            node.start_bmc()
        self.boot(hosts)
        # libvirt probes QEMU once. On a busy machine, that takes longer than "hactl vm create" waits.
        self.together(lambda node: node.must("virsh capabilities", 600), hosts)

    def end(self) -> None:
        self.witness.stop()
        self.third.stop()
        self.nodes.pop(layout.THIRD, None)
        super().end()

    def cut_cluster(self) -> None:
        for link in wire_bridges.LINKS:
            wire_bridges.set_link(link, up=False)

    def cut_direct(self) -> None:
        wire_bridges.set_link("direct", up=False)

    def mend(self) -> None:
        self.together(StockMachine.plug_cables)
        for link in wire_bridges.LINKS:
            wire_bridges.set_link(link, up=True)
        for node in layout.NODES:
            wire_bridges.set_bmc(node, reachable=True)


def current_lab() -> Lab:
    """The lab that "lab/run --keep" has left running."""
    return StockLab(print) if wire_bridges.pid() else Lab(print)
