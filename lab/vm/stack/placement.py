"""Rules, a standby and a balancing move writing guests on stock hosts. See docs/guides/vms/placement.md."""

import re
import shutil
import time
from collections.abc import Callable

from stack import layout, records
from stack.busy_faults import backing_device
from stack.machine import LabError
from stack.scenarios import STOCK, scenario, writes
from stack.stock import DISKS, GUESTS, IMAGES, SHARE
from stack.stock_faults import check_no_rollback
from stack.two_disks import PLATFORM, hactl
from stack.vm_tutorial import init_and_join
from stack.volume_faults import PATIENCE, is_healthy
from stack.xen_tutorial import RECORDS_OFFSET, Run

GUEST_IMAGES = {"web": "tiny.qcow2", "mail": "tiny-mail.qcow2"}


def places() -> dict[str, str]:
    """The hosts from which the guests themselves report."""
    return {vm: records.latest(vm).node for vm in GUEST_IMAGES}


def await_places(run: Run, what: str, condition: Callable[[dict[str, str]], bool]) -> None:
    run.lab.wait(what, lambda: all(map(writes, GUEST_IMAGES)) and condition(places()), PATIENCE)
    run.lab.wait("the cluster is healthy", lambda: is_healthy(run.lab), PATIENCE, pause=2)
    run.say(f"{what}: {places()}")


def are_apart(hosts: dict[str, str]) -> bool:
    return hosts["web"] != hosts["mail"]


def set_rules(run: Run, rules: str) -> None:
    """Uses no --yes, so a stop of a VM would be refused."""
    file = layout.RUN / "rules.yaml"
    text = re.sub(r"(?m)^constraints: .*\n", "", run.lab.hactl(run.lab.alice, "config show"))
    file.write_text(f"{text.rstrip()}\nconstraints: [{rules}]\n")
    hactl(run, run.lab.alice, f"apply {file} --strict --timeout 10min")


def join(run: Run) -> None:
    set_rules(run, "{together: [web, mail]}")
    await_places(run, "the rule has joined the VMs", lambda hosts: not are_apart(hosts))
    set_rules(run, "")


def crowded_pair(run: Run) -> None:
    """Two writing VMs on one host, unless they are still up. Use it with --keep."""
    lab = run.lab
    if lab.alice.run("drbdadm sh-ll-dev mail-disk/0")[0] == 0:
        join(run)
        return
    lab.boot_fresh_hosts()
    init_and_join(lab)
    for index, (vm, image) in enumerate(GUEST_IMAGES.items()):
        shutil.copy(IMAGES / image, SHARE)
        disk = "" if index else f"--physical-disk /dev/{DISKS[0]}"
        options = f"{GUESTS['tiny']} {PLATFORM} {disk} --set start-on=alice"
        hactl(run, lab.alice, f"vm create {vm} --image /mnt/{image} {options}")
    await_places(run, "both VMs are on alice", lambda hosts: set(hosts.values()) == {"alice"})


def placement(run: Run) -> None:
    """A new rule, a standby with its return, and a balancing restart no guest and lose no record."""
    crowded_pair(run)
    lab, began = run.lab, time.monotonic()
    boots = {vm: records.latest(vm).boot for vm in GUEST_IMAGES}

    set_rules(run, "{apart: [web, mail]}")
    await_places(run, "the rule has separated the VMs", are_apart)
    homes = places()
    code, answer = lab.ask(lab.alice, "standby bob")
    if code == 0 or "would shut down and stay off" not in answer:
        raise LabError(f"a standby has not named the VM that it leaves off: {answer}")
    run.say(lab.hactl(lab.alice, "explain web"))

    set_rules(run, "")
    hactl(run, lab.alice, "standby bob --yes --timeout 10min")
    await_places(run, "bob is empty", lambda hosts: "bob" not in hosts.values())
    hactl(run, lab.alice, "unstandby bob --timeout 10min")
    await_places(run, "the VM has returned", lambda hosts: hosts == homes)

    join(run)
    hactl(run, lab.alice, "vm balance --yes")
    await_places(run, "the VMs are balanced", are_apart)

    for vm, boot in boots.items():
        check_no_rollback(vm)
        if records.latest(vm).boot != boot:
            raise LabError(f"{vm} has restarted")
        run.say(f"pauses of {vm}: {[round(end - start, 1) for start, end, _, _ in records.gaps(vm, began)]}")
    for node in lab.each():
        counts = records.check_disks(node, {vm: backing_device(vm) for vm in boots}, RECORDS_OFFSET)
        run.say(f"the replicas on {node.name} have all records: {counts}")


SCENARIOS = {"crowded-pair": crowded_pair, "placement": placement}
for label, action in SCENARIOS.items():
    scenario(label, hosts=STOCK)(action)
