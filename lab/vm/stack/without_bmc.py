"""Stock hosts that "hactl init --vms" sets up without their BMCs."""

import shutil
import subprocess
from pathlib import Path

from stack import layout, owner_guide, records, stock, vm_tutorial, wire_bridges
from stack.failure_setups import EXPORT, VM_SIZE
from stack.lab import EMULATION
from stack.machine import LabError
from stack.owner_guide import MAIL_SERVER, NAS, OWNER, boot_site
from stack.scenarios import STOCK, is_up_again, scenario, writes
from stack.stock import StockLab, StockMachine
from stack.volume_faults import PATIENCE, is_healthy
from stack.xen_tutorial import TIMEOUT, VM, Run, check_records

SCENARIOS = ("no-bmc", "single-server", "single-restore", "witness-only", "outlets")
STRIP_AGENT = "fence-agents-apc-snmp"


def download_packages(build: Path) -> None:
    owner_guide.download_packages(build)
    stock.download_packages(STRIP_AGENT, STRIP_AGENT)


def write_answers(lab: StockLab, of_alice: str) -> None:
    lab.together(lambda node: node.must("echo 'data-disk: /dev/vda' >answers.yaml"))
    lab.alice.must(f"printf 'links: 10.0.0.1, 192.168.9.1\\nadmit: bob\\n{of_alice}' >>answers.yaml")


def create_vm(lab: StockLab) -> None:
    vm_tutorial.set_timing(lab, ", ".join(EMULATION))
    options = f"--image /mnt/tiny.qcow2 {VM_SIZE} --hypervisor qemu --no-cloud-init"
    lab.hactl(lab.alice, f"vm create {VM} {options}", PATIENCE)
    lab.wait(f"{VM} writes", lambda: writes(VM), PATIENCE)


def await_redundancy(lab: StockLab) -> None:
    """The cluster clears the mark of an outdated replica a moment after DRBD has finished."""

    def is_redundant() -> bool:
        status = lab.status() if is_healthy(lab, VM) else {}
        return status.get("overrides") == [] and bool(status["quorum"]["votes"] == status["quorum"]["total"])

    lab.wait(f"{VM} can fail over", is_redundant, PATIENCE, pause=2)


def lose_power(run: Run) -> None:
    """The VM's host loses its power, and nothing can read its power state."""
    lab = run.lab
    await_redundancy(lab)
    victim = records.latest(VM).node
    wire_bridges.set_bmc(victim, reachable=False)
    run.act(f"{victim} loses its power")
    lab.nodes[victim].lose_power()
    lab.wait(f"{VM} fails over", lambda: writes(VM, layout.other(victim)), PATIENCE)
    run.say(f"{VM} writes on {layout.other(victim)}")
    is_up_again(run, victim)
    await_redundancy(lab)
    check_records(run)


def no_bmc(run: Run) -> None:
    """A pair that only watchdogs and a NAS fence survives a power loss of each server."""
    lab = run.lab
    boot_site(lab)
    lab.alice.must(f"umask 077; echo {layout.BMC_PASSWORD} >password")
    mail = f"mail-to: {OWNER}\\nsmtp-server: {MAIL_SERVER}\\nsmtp-user: {OWNER}\\nsmtp-password-file: password\\n"
    write_answers(lab, f"fencing: watchdog\\nnas: {NAS}:{EXPORT}\\nbackup-password-file: password\\n{mail}")
    status, output = lab.alice.run("hactl init --vms --answers answers.yaml 2>&1", TIMEOUT)
    if status == 0 or "[softdog-only-fence]" not in output:
        raise LabError(f"softdog was not refused as the only fence: {output}")
    run.say(vm_tutorial.run_setup(lab, "--vms --allow-softdog"))
    create_vm(lab)
    if "softdog-only-fence" not in lab.ask(lab.alice, "doctor")[1]:
        raise LabError("hactl doctor does not report that softdog is the only fence")
    lose_power(run)
    lose_power(run)


def single_server(run: Run) -> None:
    """One server without a fence device runs a VM. A second one joins without a restart, and takes over."""
    lab = run.lab
    boot_site(lab)
    write_answers(lab, "")
    run.say(lab.alice.must("hactl init --vms --single --answers answers.yaml 2>&1", TIMEOUT))
    create_vm(lab)
    boot = records.latest(VM).boot
    run.say(vm_tutorial.run_setup(lab, f"--vms --fencing watchdog --allow-softdog --nas {NAS}:{EXPORT}"))
    lab.hactl(lab.alice, "volume replicate --yes", PATIENCE)
    if records.latest(VM).boot != boot:
        raise LabError(f"{VM} was restarted by the join")
    lose_power(run)


def single_restore(run: Run) -> None:
    """A blank server restores the VM of a lost one, as the owner's guide describes."""
    lab = run.lab
    boot_site(lab)
    backups = f"data-disk: /dev/vda\\nnas: {NAS}:{EXPORT}\\nbackup-password-file: password\\n"

    def set_up(node: StockMachine) -> None:
        node.must(f"umask 077; echo {layout.BMC_PASSWORD} >password; printf '{backups}' >answers.yaml")
        run.say(node.must("hactl init --vms --single --answers answers.yaml 2>&1", TIMEOUT))

    set_up(lab.alice)
    create_vm(lab)
    saved = records.latest(VM)
    lab.hactl(lab.alice, "vm backup run", PATIENCE)
    lab.alice.lose_power()
    set_up(lab.bob)
    run.say(lab.hactl(lab.bob, f"vm restore {VM} --start --yes", PATIENCE))
    lab.wait(f"{VM} writes on bob", lambda: writes(VM, "bob"), PATIENCE)
    if min(record.number for record in records.told(VM) if record.node == "bob") <= saved.number:
        raise LabError(f"the restored {VM} lacks records from before its backup")


def witness_only(run: Run) -> None:
    """One run of the setup adds the second server and a witness. Only watchdogs fence the servers."""
    lab = run.lab
    lab.boot_fresh_hosts()
    lab.witness.fresh_disks()
    lab.boot([lab.witness])
    write_answers(lab, f"fencing: watchdog\\nwitness: {layout.WITNESS}\\n")

    def set_up(node: StockMachine) -> None:
        if node is lab.alice:
            run.say(vm_tutorial.run_setup(lab, "--vms --allow-softdog"))
        else:
            find = "grep -s '^ *hactl join --witness' setup.log"
            wait = f"until {find}; do [ ! -e setup.end ] || exit 1; sleep 2; done"
            node.must(lab.alice.must(wait, TIMEOUT).strip() + " 2>&1", TIMEOUT)

    lab.together(set_up, [lab.alice, lab.witness])
    create_vm(lab)
    lose_power(run)


def start_power_strip(lab: StockLab) -> subprocess.Popen[bytes]:
    if not shutil.which("snmpd"):
        raise LabError("this scenario needs the package snmpd")
    settings = layout.RUN / "snmpd.conf"
    outlets = f"{stock.SCRIPTS / 'power-strip'} {lab.alice.directory} {lab.bob.directory}"
    settings.write_text(f"rwcommunity {layout.BMC_PASSWORD}\npass .1.3.6.1.4.1.318 {outlets}\n")
    options = ["-f", "-C", "-c", str(settings), f"--persistentDir={layout.RUN / 'snmpd'}", "-Lf", "/dev/null"]
    return subprocess.Popen(["setpriv", "--pdeathsig", "KILL", "snmpd", *options, f"udp:{wire_bridges.CLIENT}:161"])


def outlets(run: Run) -> None:
    """The real fence_apc_snmp switches a simulated power strip, in the setup's test and after a power loss."""
    lab = run.lab
    lab.boot_fresh_hosts(before_boot=lambda node: node.add_packages(stock.IMAGES / STRIP_AGENT))
    lab.alice.must(f"umask 077; echo {layout.BMC_PASSWORD} >community")
    strip = f"outlet-agent: fence_apc_snmp\\noutlet-addresses: {wire_bridges.CLIENT}\\noutlet-plugs: 1, 2\\n"
    write_answers(lab, f"fencing: outlets\\n{strip}outlet-password-file: community\\nfence-test: true\\n")
    boot = lab.bob.pid()
    with start_power_strip(lab) as snmpd:
        try:
            run.say(vm_tutorial.run_setup(lab, "--vms"))
            if lab.bob.pid() == boot:
                raise LabError("the fence test did not switch bob off")
            create_vm(lab)
            lose_power(run)
        finally:
            snmpd.terminate()


for name, action in zip(SCENARIOS, (no_bmc, single_server, single_restore, witness_only, outlets), strict=True):
    scenario(name, hosts=STOCK)(action)
