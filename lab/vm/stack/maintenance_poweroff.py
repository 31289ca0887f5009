"""A server in maintenance mode is shut down, with a VM on each server."""

import time

from stack import busy_faults, layout, records
from stack.machine import LabError, Machine
from stack.scenarios import STOCK, scenario, writes
from stack.two_disks import hactl
from stack.volume_faults import PATIENCE, is_healthy
from stack.xen_tutorial import RECORDS_OFFSET, Run

STAYS, WAITS = VMS = ("web", "mail")
MAX_PAUSE = 30  # seconds; includes the time until DRBD notices the loss of its peer


def spread(run: Run) -> tuple[Machine, Machine]:
    """Returns the servers of the two VMs."""
    lab = run.lab
    if any(node.run(f"drbdadm sh-ll-dev {WAITS}-disk/0")[0] != 0 for node in lab.each()):
        busy_faults.create_vms(run, VMS)
    lab.wait("the volumes are in sync", lambda: all(is_healthy(lab, vm) for vm in VMS), PATIENCE, pause=3)
    survivor = records.latest(STAYS).node
    victim = layout.other(survivor)
    if records.latest(WAITS).node != victim:
        hactl(run, lab.alice, f"migrate {WAITS} --to {victim} --yes --timeout 10min")
        lab.wait(f"{WAITS} writes on {victim}", lambda: writes(WAITS, victim), PATIENCE)
    return lab.nodes[survivor], lab.nodes[victim]


def require_no_promotion(victim: Machine) -> None:
    """The cluster relies on DRBD to refuse this while the daemon is stopped."""
    if victim.run(f"drbdadm primary {STAYS}-disk")[0] == 0:
        raise LabError(f"{STAYS}-disk could be promoted on {victim.name}")


def maintenance_poweroff(run: Run) -> None:
    """A server shuts down in maintenance mode. Its VM waits for fence confirm, and the other VM keeps writing."""
    lab = run.lab
    survivor, victim = spread(run)
    boot = records.latest(STAYS).boot
    if "standby" not in lab.hactl(survivor, f"maintenance on node/{victim.name}"):
        raise LabError("the command does not name the standby")
    run.act(f"{victim.name} stops its daemon in maintenance mode, and loses its power")
    victim.must("systemctl stop had; sync", PATIENCE)
    require_no_promotion(victim)
    victim.lose_power()
    lost = time.monotonic()
    lab.wait(f"{STAYS} writes", lambda: writes(STAYS, survivor.name, lost + MAX_PAUSE), 3 * MAX_PAUSE)
    pause = max((end - start for start, end, _, _ in records.gaps(STAYS, lost)), default=0)
    run.say(f"{STAYS} paused for {pause:.1f} s")
    if pause > MAX_PAUSE:
        raise LabError(f"{STAYS} paused for more than {MAX_PAUSE} s")
    status = lab.ask(survivor, "status")[1]
    run.say(status)
    if f"fence confirm {victim.name}" not in " ".join(status.split()):
        raise LabError("the status does not name fence confirm")
    if writes(WAITS) or victim.pid():
        raise LabError(f"the cluster has acted on {victim.name} in maintenance mode")

    run.act(f"hactl fence confirm {victim.name}")
    lab.hactl(survivor, f"fence confirm {victim.name} --yes --no-wait --reason 'it is off'", PATIENCE)
    lab.wait(f"{WAITS} writes on {survivor.name}", lambda: writes(WAITS, survivor.name), PATIENCE)
    lab.boot([victim])
    lab.rejoin(victim.name)
    lab.hactl(survivor, f"maintenance off node/{victim.name} --yes --no-wait", PATIENCE)
    lab.wait("the volumes are in sync", lambda: all(is_healthy(lab, vm) for vm in VMS), PATIENCE, pause=3)
    if records.latest(STAYS).boot != boot:
        raise LabError(f"{STAYS} was restarted")
    for node in lab.each():
        counts = records.check_disks(node, {vm: busy_faults.backing_device(vm) for vm in VMS}, RECORDS_OFFSET)
        run.say(f"the replicas on {node.name} have all records: {counts}")


scenario("maintenance-poweroff", "apart", STOCK)(maintenance_poweroff)
