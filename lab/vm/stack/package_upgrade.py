"""Upgrades the packages of two stock hosts under a running VM, as docs/guides/operations/upgrade.md describes."""

import re
import shutil
import subprocess
import time
from functools import partial
from itertools import pairwise
from pathlib import Path

from stack import disk_files, layout, protections, records, stock, stock_faults, vm_faults, volume_faults, wire_bridges
from stack.failure_setups import add_witness
from stack.lab import EMULATION, Lab
from stack.machine import LabError, Machine
from stack.scenarios import STOCK, is_up_again, scenario, writes
from stack.vm_tutorial import init_and_join, set_timing
from stack.volume_faults import PATIENCE, await_health
from stack.xen_tutorial import VM, Run

SETUP, UPGRADE, WITH_WITNESS = SCENARIOS = "before-upgrade", "package-upgrade", "package-upgrade-witness"
NEW_PACKAGES = stock.SHARE / "upgrade"
TIMEOUT = 1800  # seconds for one command


def old_version() -> str:
    return str((stock.INSTALLED / "ha/lib/version").read_text().strip())


def share_packages(build: Path) -> None:
    """Copies the new packages to /mnt/upgrade of all hosts."""
    packages = [stock.find_package(build, name) for name in ("ha", "ha-runtime")]
    version = subprocess.check_output(["dpkg-deb", "--field", packages[0], "Version"], text=True).strip()
    if subprocess.run(["dpkg", "--compare-versions", version, "gt", old_version()]).returncode != 0:
        raise LabError(f"--upgrade-to has version {version}, which is not newer than {old_version()}; check --build")
    NEW_PACKAGES.mkdir(parents=True, exist_ok=True)
    for file in NEW_PACKAGES.glob("*.deb"):
        file.unlink()
    for file in packages:
        shutil.copyfile(file, NEW_PACKAGES / file.name)


def hosts(lab: Lab) -> list[Machine]:
    """The servers, and the third host if it is a witness instead of the NAS."""
    is_witness = lab.witness.pid() and lab.witness.run("systemctl is-active had")[0] == 0
    return [*lab.each(), *([lab.witness] if is_witness else [])]


def runs_versions(lab: Lab, versions: dict[str, str]) -> bool:
    """True if both servers report exactly these nodes, as members with these versions."""
    wanted = {name: ("MEMBER", version) for name, version in versions.items()}
    views = [lab.status(node).get("nodes", []) for node in lab.each()]
    return all({one["name"]: (one["standing"], one.get("version")) for one in view} == wanted for view in views)


def runs_version(lab: Lab, version: str) -> bool:
    return runs_versions(lab, {node.name: version for node in hosts(lab)})


def cluster_format(lab: Lab) -> int:
    """Returns 0 if the daemon does not answer."""
    events = (lab.api(lab.alice, "/v1/history?limit=1000") or {}).get("events", [])
    return max((int(event["fields"]["format"]) for event in events if event.get("code") == "format-raised"), default=0)


def execute(run: Run, node: Machine, command: str) -> None:
    """Runs the command on the host, because the hactl outside the hosts has another version during the upgrade."""
    run.say(f"{node.name}# {command}")
    output = node.must(f"export HACTL_ANSWER=90s DEBIAN_FRONTEND=noninteractive; {command}", TIMEOUT)
    for line in output.strip().splitlines():
        run.say(f"{node.name}| {line}")


def await_startup_caches(lab: Lab) -> None:
    """A new version creates its caches in the background, which takes minutes of a host's only CPU."""
    wait = "while pgrep -f '[A]OTCacheOutput' >/dev/null; do sleep 5; done"
    lab.together(lambda node: node.must(wait, TIMEOUT), hosts(lab))


def create_cluster(run: Run) -> None:
    lab = run.lab
    try:
        init_and_join(lab)
    except LabError as error:
        # After a late heartbeat, the last check of an older "hactl init" fails although the cluster exists.
        run.say(f"the setup has failed; continuing if the cluster forms: {error}")
        lab.wait("both nodes are members", lambda: runs_version(lab, old_version()), 240, pause=3)
        set_timing(lab, ", ".join(EMULATION))


def create_vm(lab: Lab, storage: str = "") -> None:
    """The default start timeout is too short for these hosts."""
    image = f"--image /mnt/{lab.guest}.qcow2 --ssh-key {layout.NODE_KEY}.pub"
    hardware = f"{stock.GUESTS[lab.guest]} {storage} --hypervisor qemu"
    lab.hactl(lab.alice, f"vm create {VM} {image} {hardware} --no-start", TIMEOUT)
    file = layout.RUN / "cluster.yaml"
    current = lab.hactl(lab.alice, "config show")
    file.write_text(current.replace("operations: {migrate_to:", "operations: {start: {timeout: 5min}, migrate_to:"))
    lab.hactl(lab.alice, f"apply {file} --yes --timeout 10min", TIMEOUT)
    lab.hactl(lab.alice, f"start {VM} --yes --timeout 10min", TIMEOUT)


def await_vm(run: Run) -> None:
    run.lab.wait(f"{VM} writes", lambda: writes(VM), run.lab.guest_boot_timeout)
    stock_faults.recover(run)


def create_pair(run: Run) -> None:
    """Two servers without a NAS, and a VM."""
    lab = run.lab
    lab.boot_fresh_hosts()
    run.say(f"both hosts are up, with version {old_version()}")
    create_cluster(run)
    run.say("the cluster is up")
    create_vm(lab, f"--physical-disk /dev/{stock.DISKS[0]}")
    await_vm(run)


def drop_written_defaults(lab: Lab) -> None:
    """A handwritten file or an older setup lacks these keys, so the upgrade has to turn them on."""
    file = layout.RUN / "cluster.yaml"
    keys = "|".join(protections.CONFIRMED_DEFAULTS)
    file.write_text(re.sub(rf", ({keys}): \w+", "", lab.hactl(lab.alice, "config show")))
    lab.hactl(lab.alice, f"apply {file} --yes", TIMEOUT)


def before_upgrade(run: Run) -> None:
    """Creates a cluster with a NAS, a service and a VM with the older packages of --build. Use it with --keep."""
    protections.create_cluster(run)
    run.say(f"the cluster is up, with version {old_version()}")
    drop_written_defaults(run.lab)
    create_vm(run.lab)
    await_vm(run)


def identities(lab: Lab) -> dict[str, object]:
    """The values that a fence, a reboot, a migration or a restart of the VM would change."""
    record = records.latest(VM)
    fences = lab.api(lab.alice, "/v1/fence-history")
    if fences is None:
        raise LabError("the daemon on alice does not answer")
    return {
        "fences": len(fences["fencings"]),
        "host boots": [node.must("cat /proc/sys/kernel/random/boot_id").strip() for node in hosts(lab)],
        "guest boot": (record.node, record.boot),
        "QEMU process": lab.nodes[record.node].must(f"cat /run/libvirt/qemu/{VM}.pid").strip(),
    }


def install_packages(run: Run, nodes: list[Machine]) -> str:
    """Returns the installed version."""
    lab = run.lab

    def daemons() -> list[str]:
        return [node.must("systemctl show --property MainPID had") for node in nodes]

    before = daemons()
    install = "apt-get -qy -o Dpkg::Use-Pty=0 install /mnt/upgrade/*.deb && sync"
    lab.together(lambda node: execute(run, node, install), nodes)
    if daemons() != before:
        raise LabError("a daemon was restarted during the installation")
    version = str(nodes[0].must("cat /usr/share/ha/lib/version").strip())
    if version == old_version():
        raise LabError(f"the installed version is still {version}")
    return version


def use_new_hactl(lab: Lab) -> None:
    """The hactl outside the hosts is that of --build, which need not work with the new format."""
    unpacked = layout.LAB / "upgraded"
    shutil.rmtree(unpacked, ignore_errors=True)
    subprocess.run(["dpkg-deb", "--extract", next(NEW_PACKAGES.glob("ha_*.deb")), unpacked], check=True)
    for node in hosts(lab):
        node.hactl = unpacked / "usr/share/ha/bin/hactl"


def upgrade(run: Run, remaining: list[Machine], storage: stock_faults.Storage = stock_faults.OWN_VOLUME) -> None:
    """Upgrades the hosts that still have the old packages."""
    lab = run.lab
    before, old_format = identities(lab), cluster_format(lab)
    if not old_format:
        raise LabError("the history on alice does not show the cluster's format")
    first_record = len(records.told(VM)) - 1
    run.act(f"the upgrade from {old_version()} starts: {before}")
    version = install_packages(run, remaining)
    execute(run, lab.alice, "hactl config show >now.yaml && hactl check now.yaml")
    await_startup_caches(lab)
    execute(run, lab.alice, "hactl upgrade --yes --timeout 10min")
    use_new_hactl(lab)
    lab.wait(f"all daemons run {version}", lambda: runs_version(lab, version), PATIENCE, pause=3)
    lab.wait(f"the format is above {old_format}", lambda: cluster_format(lab) > old_format, PATIENCE, pause=3)
    run.say(f"all daemons run {version}, and the format was raised from {old_format} to {cluster_format(lab)}")
    if not (lab.api(lab.alice, "/v1/config") or {}).get("newDefaults"):
        raise LabError("the upgrade has not turned on the new defaults")
    await_startup_caches(lab)
    stock_faults.recover(run, storage=storage)
    if (after := identities(lab)) != before:
        raise LabError(f"the upgrade has disturbed a host or the VM: {before} before, {after} afterward")
    pause = max(later.at - earlier.at for earlier, later in pairwise(records.told(VM)[first_record:]))
    run.say(f"no fence, no reboot, the same QEMU process and guest boot; the longest write pause was {pause:.1f} s")


def migrate_and_fail_over(run: Run) -> None:
    lab = run.lab
    source = await_health(run)
    target, boot = layout.other(source), records.latest(VM).boot
    execute(run, lab.alice, f"hactl migrate {VM} --to {target} --yes --timeout 10min")
    migrated = time.monotonic()
    lab.wait(f"{VM} writes on {target}", lambda: writes(VM, target, migrated), PATIENCE)
    await_startup_caches(lab)
    vm_faults.finish(run, boot, restarted=False)
    run.act(f"{target} loses its power")
    lab.nodes[target].lose_power()
    volume_faults.recover(run, target)
    vm_faults.finish(run, boot, restarted=True)
    stock_faults.recover(run)


def upgrade_disk_files(run: Run) -> None:
    """The mounts get their barriers, and one migration ends the direct I/O of a guest that 1.2.0 has started."""
    lab = run.lab
    disk_files.set_up(run)
    upgrade(run, lab.each(), stock_faults.DISK_FILES)
    barrier = f"findmnt --output OPTIONS {disk_files.DIRECTORY} | grep barrier=1"
    lab.wait("both mounts have barriers", lambda: all(node.run(barrier)[0] == 0 for node in lab.each()), PATIENCE)
    for vm in stock_faults.DISK_FILES.vms:
        before = records.latest(vm)
        source, target = lab.nodes[before.node], lab.nodes[layout.other(before.node)]
        source.must(f"until hactl status | grep -q 'hactl migrate {vm}'; do sleep 3; done", PATIENCE)
        execute(run, source, f"hactl migrate {vm} --to {target.name} --yes --timeout 10min")
        lab.wait(f"{vm} writes on {target.name}", partial(writes, vm, target.name), PATIENCE)
        if "cache='none'" in target.must(f"virsh dumpxml {vm}") or records.latest(vm).boot != before.boot:
            raise LabError(f"{vm} has restarted, or still uses direct I/O")
    stock_faults.recover(run, storage=stock_faults.DISK_FILES)


def package_upgrade(run: stock_faults.StorageRun) -> None:
    """The packages of --upgrade-to replace those of --build under a running VM. The cluster gains each protection."""
    if run.disk_files:
        upgrade_disk_files(run)
        return
    if runs_versions(run.lab, dict.fromkeys(layout.NODES, old_version())) and records.latest(VM):
        await_health(run)
    else:
        before_upgrade(run)
    before = identities(run.lab)
    run.say(f"version {old_version()} lacks these protections: {protections.missing(run.lab)}")
    upgrade(run, run.lab.each())
    protections.require(run)
    if (after := identities(run.lab)) != before:
        raise LabError(f"a protection has disturbed a host or the VM: {before} before, {after} afterward")
    migrate_and_fail_over(run)


def await_versions(run: Run, versions: dict[str, str]) -> None:
    run.lab.wait(f"the members are {versions}", lambda: runs_versions(run.lab, versions), PATIENCE, pause=3)
    await_startup_caches(run.lab)
    stock_faults.recover(run)


def upgrade_alice(run: Run) -> dict[str, str]:
    """Returns each node's version. The others get no packages yet, because a reboot would start the new version."""
    lab = run.lab
    before = identities(lab)
    versions = {node.name: old_version() for node in hosts(lab)}
    versions["alice"] = install_packages(run, [lab.alice])
    execute(run, lab.alice, "hactl config show >now.yaml && hactl check now.yaml")
    await_startup_caches(lab)
    execute(run, lab.alice, "hactl upgrade --yes --timeout 10min")
    await_versions(run, versions)
    if (after := identities(lab)) != before:
        raise LabError(f"the upgrade of alice has disturbed a host or the VM: {before} before, {after} afterward")
    return versions


def lose_mains(run: Run, victim: str, versions: dict[str, str]) -> None:
    """The BMC is off too, so the failover needs the witness's vote and the watchdog."""
    lab = run.lab
    survivor, boot = lab.nodes[layout.other(victim)], records.latest(VM).boot
    survivor_boot = survivor.must("cat /proc/sys/kernel/random/boot_id")
    run.act(f"{victim} ({versions[victim]}) and its BMC lose their power")
    wire_bridges.set_bmc(victim, reachable=False)
    lab.nodes[victim].lose_power()
    lost = time.monotonic()
    lab.wait(f"{VM} writes on {survivor.name}", lambda: writes(VM, survivor.name, lost + 5), PATIENCE)
    run.say(f"{VM} writes on {survivor.name} ({versions[survivor.name]}) after {time.monotonic() - lost:.0f} s")
    lab.mend()
    is_up_again(run, victim)
    await_versions(run, versions)
    vm_faults.finish(run, boot, restarted=True)
    if survivor.must("cat /proc/sys/kernel/random/boot_id") != survivor_boot:
        raise LabError(f"{survivor.name} has rebooted")


def restart_spare(run: Run, versions: dict[str, str]) -> None:
    """The releases record a clean shutdown in different ways, within the same format."""
    lab = run.lab
    spare, before = lab.nodes[layout.other(await_health(run))], identities(lab)
    execute(run, spare, "systemctl stop had")
    stock_faults.await_records(run)
    execute(run, spare, "systemctl start had")
    await_versions(run, versions)
    if (after := identities(lab)) != before:
        raise LabError(f"the restart on {spare.name} has disturbed the cluster: {before} before, {after} afterward")


def package_upgrade_witness(run: Run) -> None:
    """As package-upgrade, with a witness. Each server loses its power while only alice runs the new version."""
    lab = run.lab
    create_pair(run)
    add_witness(lab)
    lab.together(lambda node: node.must("sync"), hosts(lab))
    await_versions(run, {node.name: old_version() for node in hosts(lab)})
    old_format = cluster_format(lab)
    versions = upgrade_alice(run)
    for _ in layout.NODES:
        lose_mains(run, await_health(run), versions)
        restart_spare(run, versions)
    if cluster_format(lab) != old_format:
        raise LabError(f"the format has changed from {old_format} while old daemons were running")
    upgrade(run, [lab.bob, lab.witness])
    migrate_and_fail_over(run)


scenario(SETUP, hosts=STOCK)(before_upgrade)
scenario(UPGRADE, hosts=STOCK)(package_upgrade)
scenario(WITH_WITNESS, hosts=STOCK)(package_upgrade_witness)
