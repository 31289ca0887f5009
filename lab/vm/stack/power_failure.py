"""A power failure with a UPS: "hactl shutdown --all" powers off both hosts, which later boot one after the other."""

import re
import time
from collections.abc import Sequence

from stack import layout, records, scenarios, vm_faults
from stack.lab import DOMAINS
from stack.machine import LabError, Machine
from stack.volume_faults import PATIENCE
from stack.xen_tutorial import VM, Run

DEADLINE = 300  # seconds


def journal(node: Machine) -> str:
    return str((node.directory / "journal").read_text(errors="replace"))


def shut_down(run: Run, node: Machine) -> None:
    lab = run.lab
    offsets = {each.name: len(journal(each)) for each in lab.each()}
    run.act(f"{node.name}# hactl shutdown --all")
    node.must(f"systemd-run -q -E HACTL_ANSWER=90s hactl shutdown --all --deadline {DEADLINE}s --yes")
    lab.wait("both hosts are off", lambda: not any(each.pid() for each in lab.each()), DEADLINE)
    run.say("both hosts are off")
    for each in lab.each():
        log = journal(each)[offsets[each.name] :]
        if unwanted := re.search(r"(migrate_to|start|promote) of .*|.* is lost.*", log):
            raise LabError(f"during the shutdown, {each.name} logged: {unwanted[0]}")
        if "leaving: " not in log:
            raise LabError(f"{each.name} went off without leaving the cluster")


def cycle(run: Run, guests: Sequence[str], leader_first: bool) -> None:
    lab = run.lab
    lab.wait("the cluster is idle", lambda: lab.status().get("settled"), PATIENCE, pause=2)
    leader = lab.status()["leader"]
    first = lab.nodes[leader if leader_first else layout.other(leader)]
    fences = lab.api(first, "/v1/fence-history")["fencings"]
    shut_down(run, first)
    run.act(f"the power returns; {leader} was the leader")
    for node in (first, lab.nodes[layout.other(first.name)]):
        lab.boot([node])
        lab.rejoin(node.name)
        run.say(f"{node.name} has booted")
    since = time.monotonic()
    lab.wait("all guests write", lambda: all(scenarios.writes(name, None, since) for name in guests), PATIENCE)
    run.say("all guests write")
    for node in lab.each():
        check_replica(run, node)
    if len(lab.api(first, "/v1/fence-history")["fencings"]) != len(fences):
        raise LabError("a node was fenced")


def check_replica(run: Run, node: Machine) -> None:
    """The kernel logs the state in which the shutdown has left the replica. Consistent means: not outdated."""
    in_sync = "grep -q UpToDate/UpToDate /proc/drbd"
    run.lab.wait(f"{node.name} is in sync", lambda: node.run(in_sync)[0] == 0, PATIENCE, pause=2)
    log = node.must("dmesg | grep drbd")
    if not re.search(r"disk\( Attaching -> (Consistent|UpToDate)", log) or " 0 KB (0 bits) marked" not in log:
        raise LabError(f"the replica on {node.name} was not up to date:\n{log}")


def xen_power_failure(run: Run) -> None:
    """hactl shutdown --all with three Xen guests on OCFS2. The former follower boots first."""
    scenarios.running(run)
    cycle(run, DOMAINS, leader_first=False)


def kvm_power_failure(run: Run) -> None:
    """hactl shutdown --all with the KVM guest of the VM tutorial, once for each boot order."""
    vm_faults.prepare(run)
    for leader_first in (False, True):
        boot = records.latest(VM).boot
        cycle(run, [VM], leader_first)
        vm_faults.finish(run, boot, restarted=True)


scenarios.scenario("xen-power-failure")(xen_power_failure)
scenarios.scenario("kvm-power-failure", "apart", scenarios.ANY_HOSTS)(kvm_power_failure)
