"""Runs the commands of docs/owner/first-vm.md on two blank hosts, with KVM or with Xen."""

import json
import re
import shlex
from typing import Any

import tutorial

from stack import layout, records
from stack.lab import EMULATION, Lab
from stack.machine import LabError, Machine
from stack.scenarios import ANY_HOSTS, scenario
from stack.stock import GUESTS, StockLab
from stack.xen_tutorial import (
    TIMEOUT,
    VM,
    XEN_RAW,
    Run,
    boot_fresh_hosts,
    check_records,
    execute,
    perform,
    read_steps,
)

PAGE = layout.PROJECT / "docs/owner/first-vm.md"

SUBSTITUTIONS = {
    "--memory 4G --cpus 2 --disk 40G": "--memory 192M --cpus 1 --disk 32M",
    "~/.ssh/id_ed25519.pub": f"{layout.NODE_KEY}.pub",
    "+10G": "+8M",
}

# An emulated Xen host stalls for longer than the default detection timeout, with which "hactl init" starts a cluster.
CLUSTER = f"""\
cluster: {{name: vms, {", ".join(EMULATION)}}}
nodes:
  alice: {{links: [10.0.0.1, 192.168.9.1], fence: [alice-bmc]}}
  bob: {{links: [10.0.0.2, 192.168.9.2], fence: [bob-bmc]}}
fence-devices:
  alice-bmc: {{agent: ipmi, address: 10.0.9.1, user: ha, password-file: secrets/alice-bmc}}
  bob-bmc: {{agent: ipmi, address: 10.0.9.2, user: ha, password-file: secrets/bob-bmc}}
"""


def stock_substitutions(guest: str) -> dict[str, str]:
    return SUBSTITUTIONS | {
        "/var/tmp/debian.qcow2": f"/mnt/{guest}.qcow2",
        "--memory 4G --cpus 2 --disk 40G": f"{GUESTS[guest]} --hypervisor qemu",
    }


def create_cluster(lab: Lab, xen: bool) -> None:
    if isinstance(lab, StockLab):
        init_and_join(lab)
        return
    libvirt = "" if xen else "systemctl enable --now virtlogd.socket libvirtd; virsh domcapabilities >/dev/null"
    lab.together(lambda node: node.must(f"rm -r ~root/.ssh /etc/ssh/ssh_known_hosts\n{libvirt}", TIMEOUT))
    if xen:
        lab.together(lambda node: node.must(f"cat >/etc/had/cluster.yaml <<'END'\n{CLUSTER}END"))
        lab.start_daemons()
    else:
        lab.together(lambda node: node.must("rm -r /etc/had/*"))  # the image's cluster key
        init_and_join(lab)


def init_and_join(lab: Lab, test_fencing: bool = False) -> None:
    """The fence test reboots both hosts, which takes minutes. Without it, the failover is never ready."""
    lab.together(write_answers)
    lab.alice.must("printf 'cluster: vms\\nlinks: 10.0.0.1, 192.168.9.1\\nadmit: bob\\n' >>answers.yaml")
    lab.alice.must(f"echo 'fence-test: {str(test_fencing).lower()}' >>answers.yaml")
    run_setup(lab)
    set_timing(lab, ", ".join(EMULATION))


def run_setup(lab: Lab, options: str = "") -> str:
    """Runs "hactl init" and "hactl join" with the hosts' answers.yaml, and returns the output of the former."""
    lab.alice.must("rm -f setup.log setup.end")

    def set_up(node: Machine) -> None:
        if node is lab.alice:
            init = f"hactl init {options} --answers answers.yaml 2>&1 | tee setup.log"
            node.must(f"set -o pipefail; trap 'touch setup.end' EXIT; {init}", TIMEOUT)
        else:
            find = "grep -s '^ *hactl join' setup.log"
            join = lab.alice.must(f"until {find}; do [ ! -e setup.end ] || {{ cat setup.log; exit 1; }}; sleep 2; done")
            node.must(f"set -o pipefail; {join.strip()} --answers answers.yaml 2>&1 | tee setup.log", TIMEOUT)

    try:
        lab.together(set_up)
    except LabError as error:
        raise LabError(f"{error}\nThe whole output on alice:\n{lab.alice.run('cat setup.log')[1]}") from None
    output: str = lab.alice.must("cat setup.log")
    if "the cluster fences alice" in " ".join(output.split()):
        await_fence_test(lab)
    return output


def await_fence_test(lab: Lab) -> None:
    """Waits for the job with which the setup tests the server that has run it."""

    def last_job() -> dict[str, Any]:
        code, answer = lab.ask(lab.bob, "jobs -o json", 60)
        jobs = json.loads(answer)["jobs"] if code == 0 else []
        return next((job for job in reversed(jobs) if job["plan"]["kind"] == "PATCH"), {})

    lab.wait("alice has been tested", lambda: last_job().get("state", "RUNNING") != "RUNNING", 2 * TIMEOUT, pause=5)
    lab.hactl(lab.bob, f"jobs wait {last_job()['id']}")
    lab.rejoin("alice")


def write_answers(node: Machine) -> None:
    """Writes the answers that a user would type."""
    node.must(
        f"""set -e
        (umask 077; echo {layout.BMC_PASSWORD} >bmc-password)
        printf 'bmc-address: 10.0.9.{layout.number(node.name)}\\nbmc-password-file: %s\\n' ~/bmc-password >answers.yaml
        """,
        TIMEOUT,
    )


def set_timing(lab: Lab, settings: str) -> None:
    """Replaces the timing settings, and keeps the other options that "hactl init" has written."""

    def replace(line: re.Match[str]) -> str:
        keys = "|".join(["detection", "heartbeat", "lease", "restart-grace", *re.findall(r"([\w-]+):", settings)])
        kept = re.sub(rf", ({keys}): \w+", "", line[0])
        return f"{kept}, {settings}" if settings else kept

    file = layout.RUN / "cluster.yaml"
    current = lab.hactl(lab.alice, "config show")
    changed, count = re.subn(r"(?m)^cluster: \{[^}]*", replace, current)
    if count != 1:
        raise LabError(f"expected one line 'cluster: {{...}}' in the configuration:\n{current}")
    file.write_text(changed)
    lab.hactl(lab.alice, f"apply {file} --yes", TIMEOUT)


def follow_page(run: Run, xen: bool) -> None:
    if isinstance(run.lab, StockLab):
        run.lab.boot_fresh_hosts()
    else:
        boot_fresh_hosts(run.lab, xen)
    create_cluster(run.lab, xen)
    lab = run.lab
    lab.wait("both servers are online", lambda: "2 of 2 votes" in lab.ask(lab.alice, "status")[1], TIMEOUT, pause=5)
    follow_first_vm(run, xen=xen)


def follow_first_vm(run: Run, xen: bool = False, with_backups: bool = False) -> None:
    """Without backups, the cluster comes from the plain "hactl init", and has no data disk yet."""
    substitutions, disk = dict(SUBSTITUTIONS), "/dev/vdc"
    if isinstance(run.lab, StockLab):
        substitutions, disk = stock_substitutions(run.lab.guest), "/dev/vda"
    substitutions[f"backup test {VM}"] = f"backup test {VM} --no-boot"  # The tiny guest has no agent.
    if not with_backups:
        substitutions[f"vm create {VM}"] = f"vm create {VM} --physical-disk {disk}"
    for step in read_steps(PAGE, substitutions):
        if isinstance(step, tutorial.Action):
            perform(run, step)
        elif with_backups or not step.text.startswith("hactl vm backup"):
            run.say(f"{step.host}# {step.text}")
            if xen and step.text.startswith("hactl vm create"):
                command = step.text.removeprefix("hactl ")
                run.lab.hactl(run.lab.alice, f"{command} --set raw={shlex.quote(XEN_RAW)}", TIMEOUT)
            else:
                execute(run.lab, step, PAGE)
    boots = {record.boot for record in records.told(VM)}
    if len(boots) != 2:
        raise LabError(f"{VM} booted {len(boots)} times; expected its first start and one restart after the power loss")
    check_records(run)


def kvm_tutorial(run: Run) -> None:
    """The VM tutorial on KVM: hactl vm create on blank disks, live migration, a larger disk, power loss."""
    follow_page(run, xen=False)


def xen_vm_tutorial(run: Run) -> None:
    """The VM tutorial on Xen."""
    follow_page(run, xen=True)


scenario("vm-kvm", hosts=ANY_HOSTS)(kvm_tutorial)
scenario("vm-xen")(xen_vm_tutorial)
