"""Creates the clusters of the scenario single-failures: pairs with several kinds of fencing and storage."""

import shutil

from stack import disk_files, lan_client, layout, pacemaker, stock
from stack.lab import DETECTION, EMULATION
from stack.scenarios import writes
from stack.stock import StockLab, StockMachine
from stack.vm_tutorial import init_and_join, run_setup, set_timing
from stack.volume_faults import PATIENCE, is_healthy
from stack.xen_tutorial import VM

PACEMAKER_PACKAGES = "pacemaker pacemaker-cli-utils corosync resource-agents fence-agents-ipmilan ipmitool"
SETUPS = ("pair", "nas", "witness", "no-bmc", "files", "pacemaker")
CONVERTIBLE = SETUPS[:3]  # Each can be made from an earlier one.
WITH_NAS = ("nas", "no-bmc", "files")
EXPORT = "/srv/cluster"
MARKER = "single-failures-setup"
VM_SIZE = "--memory 64M --cpus 1 --disk 128M"  # The memory determines the duration of a migration.
DEFAULT_TOKEN_MS = 3000
SECOND_VM = "mail"
ADDRESSES = {VM: lan_client.GUEST, SECOND_VM: "10.0.0.51"}


def vms_of(setup: str) -> tuple[str, ...]:
    return (VM,) if setup == "pacemaker" else (VM, SECOND_VM)


def start_vm(lab: StockLab, vm: str, image: str, storage: str) -> None:
    shutil.copy(stock.IMAGES / image, stock.SHARE)
    options = f"--image /mnt/{image} {VM_SIZE} --hypervisor qemu {storage} --no-cloud-init"
    lab.hactl(lab.alice, f"vm create {vm} {options}", PATIENCE)


def create_vm(lab: StockLab, vm: str, image: str, storage: str = "") -> None:
    start_vm(lab, vm, image, storage)
    lab.wait(f"{vm} writes and its volume is in sync", lambda: is_healthy(lab, vm), PATIENCE, pause=2)


def create_pair(lab: StockLab) -> None:
    lab.boot_fresh_hosts(before_boot=lambda node: node.add_packages(stock.IMAGES / "nfs-client"))
    init_and_join(lab, test_fencing=True)  # Otherwise the doctor predicts no failover.
    create_vm(lab, VM, "tiny.qcow2", "--physical-disk /dev/vda")


def create_pair_without_bmcs(lab: StockLab) -> None:
    lab.boot_fresh_hosts(before_boot=lambda node: node.add_packages(stock.IMAGES / "nfs-client"))
    start_nas(lab)
    lab.together(lambda node: node.must("echo '{}' >answers.yaml"))
    answers = "cluster: vms\\nlinks: 10.0.0.1, 192.168.9.1\\nadmit: bob\\n"
    lab.alice.must(f"printf '{answers}' >answers.yaml")
    lab.say(run_setup(lab, f"--fencing watchdog --allow-softdog --nas {share(lab)}"))
    lab.witness.must("sync")
    set_timing(lab, ", ".join(EMULATION))
    create_vm(lab, VM, "tiny.qcow2", "--physical-disk /dev/vda")
    create_vm(lab, SECOND_VM, f"tiny-{SECOND_VM}.qcow2")


def create_pair_with_files(lab: StockLab) -> None:
    def install(node: StockMachine) -> None:
        node.add_packages(stock.IMAGES / "nfs-client")
        node.add_packages(stock.IMAGES / disk_files.PACKAGES, "systemctl disable o2cb ocfs2")

    lab.boot_fresh_hosts(before_boot=install)
    init_and_join(lab, test_fencing=True)
    volume = f"--size 1G --shared ocfs2 --mount {disk_files.DIRECTORY} --disk /dev/vda"
    lab.hactl(lab.alice, f"volume create images {volume} --yes", PATIENCE)
    for vm, image in ((VM, "tiny.qcow2"), (SECOND_VM, f"tiny-{SECOND_VM}.qcow2")):
        start_vm(lab, vm, image, "--file-system images")
    lab.wait("both VMs write", lambda: writes(VM) and writes(SECOND_VM), PATIENCE)
    add_nas(lab)


def share(lab: StockLab) -> str:
    return f"10.0.0.{lab.witness.number}:{EXPORT}"


def start_nas(lab: StockLab) -> None:
    """The third host runs Debian's NFS server, with its default of mapping root to nobody."""
    export = f"install -d -o nobody {EXPORT}; echo '{EXPORT} 10.0.0.0/16(rw,no_subtree_check)' >/etc/exports"
    lab.witness.fresh_disks()
    lab.witness.add_packages(stock.IMAGES / "nfs-server", export)
    lab.boot([lab.witness])
    lab.witness.must("systemctl start nfs-server", PATIENCE)


def use_nas(lab: StockLab) -> None:
    lab.say(lab.alice.must(f"hactl init --nas {share(lab)}", 300))
    lab.witness.must("sync")


def add_nas(lab: StockLab) -> None:
    start_nas(lab)
    lab.alice.must("hactl config show >without-nas.yaml")
    use_nas(lab)


def erase_nas(lab: StockLab) -> None:
    """The servers see what they would after a replacement at the same address: an empty share with new file handles."""
    lab.witness.must(f"exportfs -ua && mv {EXPORT} $(mktemp -d {EXPORT}.XXXX) && install -d -o nobody {EXPORT}")
    lab.witness.must("exportfs -ra")


def set_nas_writable(lab: StockLab, writable: bool) -> None:
    """A read-only export refuses writes as a full ZFS or Btrfs does. A full ext4 would still overwrite the file."""
    mode = "rw" if writable else "ro"
    lab.witness.must(f"sed -i 's/(r[ow],/({mode},/' /etc/exports && exportfs -ra && sync")


def remove_nas(lab: StockLab) -> None:
    lab.alice.must("hactl apply without-nas.yaml --yes", PATIENCE)
    lab.witness.stop()


def add_witness(lab: StockLab) -> None:
    lab.witness.fresh_disks()
    lab.boot([lab.witness])
    lab.alice.must(f"rm -f witness.log; echo 'admit: {layout.WITNESS}' >witness.yaml")

    def set_up(node: StockMachine) -> None:
        if node is lab.alice:
            node.must("set -o pipefail; hactl init --witness --answers witness.yaml 2>&1 | tee witness.log", 300)
        else:
            join = lab.alice.must("until grep -s '^ *hactl join' witness.log; do sleep 2; done").strip()
            node.must(f"set -o pipefail; {join} 2>&1 | tee witness.log", 300)

    lab.together(set_up, [lab.alice, lab.witness])


def switch_to_pacemaker(lab: StockLab, default_timeouts: bool) -> None:
    """Pacemaker takes over the same VM definition and DRBD volume."""
    definition = lab.api(lab.alice, "/v1/jobs")["jobs"][-1]["plan"]["vm"]["definition"]
    lab.hactl(lab.alice, f"stop {VM} --yes --timeout 10min", PATIENCE)
    for node in lab.each():
        node.must(f"cat >{pacemaker.DOMAIN_FILE} <<'END'\n{definition}END\nsystemctl disable --now had", PATIENCE)
    lab.witness.stop()

    def install(node: StockMachine) -> None:
        node.run("systemctl mask corosync pacemaker; systemctl poweroff")
        lab.wait(f"{node.name} is off", lambda: not node.pid(), PATIENCE)
        node.add_packages(stock.IMAGES / "pacemaker")
        lab.boot([node])
        node.must(f"{pacemaker.ADAPT_HANDLER}{pacemaker.SKIP_RELOADS}systemctl unmask corosync pacemaker")
        node.must("virsh domcapabilities", PATIENCE)  # Fills the cache of libvirt before anything is measured.

    lab.together(install)
    pacemaker.start(lab, DEFAULT_TOKEN_MS if default_timeouts else DETECTION * 1000, pacemaker.STOCK_CONFIGURATION)
    lab.wait(f"{VM} writes", lambda: writes(VM), PATIENCE)


def is_convertible(running: str | None, setup: str) -> bool:
    return setup in CONVERTIBLE and running in CONVERTIBLE[: CONVERTIBLE.index(setup)]


def prepare(lab: StockLab, setup: str, default_timeouts: bool) -> None:
    """Reuses or converts the running cluster if possible."""
    wanted = f"{setup} {'default' if default_timeouts else DETECTION}"
    status, current = lab.alice.run(f"cat {MARKER}")
    if current == wanted:
        return
    lab.say(f"preparing the setup '{setup}'")
    lab.alice.run(f"rm {MARKER}")
    running = current.split()[0] if status == 0 else None
    if running != setup and setup in ("no-bmc", "files"):
        (create_pair_with_files if setup == "files" else create_pair_without_bmcs)(lab)
        running = setup
    elif running == "pacemaker" or (running != setup and not is_convertible(running, setup)):
        create_pair(lab)
        if SECOND_VM in vms_of(setup):
            create_vm(lab, SECOND_VM, f"tiny-{SECOND_VM}.qcow2")
        running = "pair"
    if running == "nas" and setup != running:
        remove_nas(lab)
    if setup == "pacemaker":
        switch_to_pacemaker(lab, default_timeouts)
    else:
        if setup != running:
            (add_nas if setup == "nas" else add_witness)(lab)
        set_timing(lab, "" if default_timeouts else ", ".join(EMULATION))
    lab.alice.must(f"printf '{wanted}' >{MARKER}")
    lab.together(lambda node: node.must("sync"))
