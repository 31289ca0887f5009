"""A cluster starts with one server, gets a second one, and is changed while that one is off."""

import time

from stack import records
from stack.lab import EMULATION, Lab
from stack.machine import LabError, Machine
from stack.scenarios import STOCK, scenario, writes
from stack.stock import GUESTS
from stack.vm_tutorial import set_timing, write_answers
from stack.xen_tutorial import RECORDS_OFFSET, TIMEOUT, VM, Run


def hactl(run: Run, words: str) -> str:
    run.say(f"alice# hactl {words}")
    output: str = run.lab.hactl(run.lab.alice, words, TIMEOUT)
    run.say(output)
    return output


def await_writes(lab: Lab, node: str) -> None:
    since = time.monotonic()
    lab.wait(f"{VM} writes on {node}", lambda: writes(VM, node, since), lab.guest_boot_timeout)


def require_warnings(run: Run, expected: set[str]) -> None:
    status = str(run.lab.status(run.lab.alice))
    found = {code for code in ("volume-single-replica", "volume-old-replica") if code in status}
    if found != expected:
        raise LabError(f"expected the warnings {expected}, but found {found}")


def start_alone(run: Run) -> None:
    lab = run.lab
    lab.boot_fresh_hosts()
    lab.together(write_answers)
    # The first query of QEMU can exceed the time for the preflight checks on a busy machine.
    lab.together(lambda node: node.must("virsh domcapabilities", TIMEOUT))
    answers = "cluster: vms\\nlinks: 10.0.0.1, 192.168.9.1\\nadmit: bob\\nfence-test: false\\n"
    lab.alice.must(f"printf '{answers}' >>answers.yaml")
    run.say(lab.alice.must("hactl init --single --answers answers.yaml 2>&1", TIMEOUT))
    set_timing(lab, ", ".join(EMULATION))


def create_alone(run: Run) -> None:
    lab = run.lab
    hactl(run, "volume create data --size 16M --disk /dev/vda")
    # Comparing all CPU models can exceed the time for the preflight checks on a busy machine.
    hardware = f"{GUESTS[lab.guest]} --hypervisor qemu --cpu-model qemu64"
    hactl(run, f"vm create {VM} --image /mnt/{lab.guest}.qcow2 {hardware}")
    await_writes(lab, "alice")
    require_warnings(run, {"volume-single-replica"})


def join(run: Run) -> None:
    lab = run.lab

    def set_up(node: Machine) -> None:
        command = "hactl init"
        if node is not lab.alice:
            command = lab.alice.must("until grep -s '^ *hactl join' setup.log; do sleep 2; done", TIMEOUT).strip()
        node.must(f"set -o pipefail; {command} --answers answers.yaml 2>&1 | tee setup.log", TIMEOUT)

    lab.together(set_up)


def replicate_and_migrate(run: Run, options: str, boots: int) -> None:
    lab = run.lab
    hactl(run, f"volume replicate {options}")
    require_warnings(run, set())
    lab.wait("the replicas are in sync", lambda: lab.hactl(lab.alice, "volume list").count("in sync") == 2, 120, 5)
    hactl(run, f"migrate {VM} --to bob --yes --timeout 10min")
    await_writes(lab, "bob")
    for host in lab.each():
        counts = records.check_disks(host, {VM: f"$(drbdadm sh-ll-dev {VM}-disk/0)"}, RECORDS_OFFSET)
        run.say(f"the replica on {host.name} has all {counts[VM]} records")
    found = len({record.boot for record in records.told(VM)})
    if found != boots:
        raise LabError(f"{VM} booted {found} times; expected {boots}")


def change_alone(run: Run) -> None:
    lab = run.lab
    run.act("bob shuts down")
    lab.bob.must("systemctl stop had; sync", TIMEOUT)
    lab.bob.lose_power()
    await_writes(lab, "alice")
    hactl(run, f"vm resize {VM} --disk +16M")
    hactl(run, f"vm disk add {VM} logs --size 32M")  # The guest writes its records there too, from 16 MiB on.
    hactl(run, f"vm disk add {VM} spare --size 8M")
    hactl(run, f"stop {VM} --yes --timeout 10min")  # The tiny guest cannot release a disk.
    hactl(run, f"vm disk remove {VM} spare --delete --confirm spare")
    hactl(run, f"start {VM} --yes --timeout 10min")
    hactl(run, "volume remove data --confirm data")
    hactl(run, "volume create data --size 32M --filesystem ext4")
    await_writes(lab, "alice")


def reboot_both(run: Run) -> None:
    lab = run.lab
    run.act("alice loses its power, and boots alone")
    lab.alice.lose_power()
    lab.boot([lab.alice])
    await_writes(lab, "alice")
    run.act("bob returns with its old replicas")
    lab.boot([lab.bob])

    def rejoined() -> bool:
        status = lab.status(lab.alice)
        return bool(status and status["settled"] and all(node["standing"] == "MEMBER" for node in status["nodes"]))

    lab.wait("bob is a member", rejoined, 420, 2)
    if "cs:" in lab.bob.run("cat /proc/drbd")[1]:
        raise LabError("bob has started an old replica")
    require_warnings(run, {"volume-single-replica", "volume-old-replica"})


def one_server(run: Run) -> None:
    """A VM starts on one server, is replicated to a second, is changed while that is off, and is replicated again."""
    start_alone(run)
    create_alone(run)
    join(run)
    replicate_and_migrate(run, "--disk /dev/vda", boots=1)
    change_alone(run)
    reboot_both(run)
    replicate_and_migrate(run, "--yes", boots=3)


scenario("one-server", hosts=STOCK)(one_server)
