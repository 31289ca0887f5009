"""A Linux guest with Secure Boot keeps a secret in its TPM and in a UEFI variable. It runs lab/vm/stock/tpm-guest.c."""

import re
import shutil
import subprocess
import time

from stack import layout, stock
from stack.backup_faults import set_up_repository
from stack.machine import LabError, Machine
from stack.scenarios import STOCK, is_up_again, scenario
from stack.two_disks import NAS, PLATFORM, hactl
from stack.vm_tutorial import init_and_join
from stack.volume_faults import PATIENCE, VOLUME
from stack.xen_tutorial import TIMEOUT, VM, Run

SCENARIOS = ("uefi-tpm", "uefi-tpm-restore")
IMAGE = stock.SHARE / "uefi.qcow2"
CERTIFICATE_TOOL = stock.IMAGES / "virt-firmware"
POWER_LOSSES = 4  # The third would lock a TPM with the default limit.
LOCKOUT_LIMIT = 32
VOLUMES = 3

State = dict[str, str]


def build() -> None:
    """Call this before the process enters the lab's network namespace."""
    stock.SHARE.mkdir(exist_ok=True)
    subprocess.run([stock.SCRIPTS / "build-uefi-guest", stock.IMAGES, IMAGE], check=True)
    download = [stock.SCRIPTS / "download-packages", stock.IMAGES, CERTIFICATE_TOOL.name, "python3-virt-firmware"]
    subprocess.run([str(word) for word in download], check=True)


def find_host(run: Run) -> Machine:
    """Waits until the guest runs."""
    found: list[Machine] = []

    def is_running() -> bool:
        found[:] = [
            node for node in run.lab.each() if node.pid() and node.run(f"virsh domstate {VM}")[1].strip() == "running"
        ]
        return bool(found)

    run.lab.wait(f"{VM} runs", is_running, PATIENCE, pause=10)
    if len(found) > 1:
        raise LabError(f"{VM} runs on both hosts")
    return found[0]


def ask(run: Run, command: str) -> State:
    """Sends a command to the guest's console, once the guest has booted."""
    node = find_host(run)
    script = f"""exec 3<>$(virsh ttyconsole {VM})
    timeout --foreground 1200 grep -aqm1 ^ready <&3 && echo {command} >&3 &&
    timeout --foreground 300 grep -am1 '^state .* end' <&3"""
    state = dict(re.findall(r"(\w+)=(\S*)", node.must(script, 1600)))
    run.say(f"{command} on {node.name}: {state}")
    if state["secure"] != "01":
        raise LabError("the guest runs without Secure Boot")
    if not re.fullmatch("[0-9a-f]{16}", state["secret"]) or state["variable"] != state["secret"]:
        raise LabError("the TPM and the UEFI variable do not have the same secret")
    if int(state["limit"], 16) != LOCKOUT_LIMIT:
        raise LabError("the TPM has another lockout limit")
    return state


def require_secret(run: Run, before: State, restarted: bool) -> State:
    now = ask(run, "report")
    if now["secret"] != before["secret"]:
        raise LabError(f"the secret is no longer {before['secret']}")
    if (now["boot"] != before["boot"]) != restarted:
        raise LabError(f"{VM} was {'not ' if restarted else ''}restarted")
    return now


def await_sync(run: Run, node: Machine) -> None:
    def is_in_sync() -> bool:
        state = node.run(f"drbdsetup events2 --now {VOLUME}")[1]
        return bool(state.count("role:Primary") == 1 and state.count("disk:UpToDate") == 2 * VOLUMES)

    run.lab.wait(f"{VOLUME} is in sync", is_in_sync, PATIENCE, pause=5)


def prepare(run: Run) -> Machine:
    """Creates the cluster and the VM unless they are still up, and returns the VM's host."""
    lab = run.lab
    if not (lab.alice.pid() and lab.alice.run("command -v virt-fw-vars && systemctl is-active had")[0] == 0):
        lab.boot_fresh_hosts(packages_of_alice=CERTIFICATE_TOOL)
        shutil.rmtree(NAS, ignore_errors=True)
        NAS.mkdir()
        lab.together(lambda node: node.must("virsh domcapabilities", TIMEOUT))
        init_and_join(lab)
    if lab.alice.run(f"drbdadm sh-dev {VOLUME}/{VOLUMES - 1}")[0] != 0:
        hardware = f"--memory 256M --cpus 1 {PLATFORM} --physical-disk /dev/vda --secure-boot --tpm"
        hactl(run, lab.alice, f"vm create {VM} --image /mnt/{IMAGE.name} --no-cloud-init {hardware}")
    node = find_host(run)
    await_sync(run, node)
    return node


def check_host(node: Machine) -> None:
    if "(enforcing)" not in node.must(f"virsh dominfo {VM}"):
        raise LabError("AppArmor does not confine the VM")
    if node.must("ps -o user= -C swtpm").split() != ["tss"]:
        raise LabError("expected one swtpm process of the user tss")
    node.must("systemctl show --property=Before $(ps -o unit= -C swtpm) | grep had.service")
    node.must(f"grep -q 'Windows UEFI CA 2023' $(drbdadm sh-dev {VOLUME}/1)")


def uefi_tpm(run: Run) -> None:
    """A guest with Secure Boot unseals its secret after a live migration and after four power losses in a row."""
    lab = run.lab
    source = prepare(run)
    node = lab.nodes[layout.other(source.name)]
    state = ask(run, "renew")
    check_host(source)
    hactl(run, source, f"migrate {VM} --to {node.name} --timeout 10min --yes")
    state = require_secret(run, state, restarted=False)
    check_host(node)
    if source.run("pgrep swtpm")[0] == 0:
        raise LabError(f"swtpm still runs on {source.name}")
    for loss in range(POWER_LOSSES):
        node = find_host(run)
        await_sync(run, node)
        if loss == 0:
            state = ask(run, "renew")
            time.sleep(5)  # enough for the daemon's flush, but not for the kernel's
        run.say(f"{node.name} loses power")
        node.lose_power()
        state = require_secret(run, state, restarted=True)
        is_up_again(run, node.name)


def uefi_tpm_restore(run: Run) -> None:
    """A snapshot rollback and a restore each bring back the former secret."""
    node = prepare(run)
    saved = ask(run, "renew")
    hactl(run, node, f"vm snapshot create {VM} before")
    set_up_repository(run)
    hactl(run, node, f"vm backup run {VM}")
    for command in (f"vm snapshot rollback {VM} before", f"vm restore {VM} --in-place"):
        ask(run, "renew")
        hactl(run, node, f"{command} --confirm {VM}")
        saved = require_secret(run, saved, restarted=True)
    hactl(run, node, f"vm snapshot remove {VM} before")


scenario(SCENARIOS[0], hosts=STOCK)(uefi_tpm)
scenario(SCENARIOS[1], hosts=STOCK)(uefi_tpm_restore)
