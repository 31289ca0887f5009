"""A power loss at the riskiest step of each volume job, and during a live migration. Continues the tutorial."""

import time
from typing import Any

from stack import layout, records
from stack.lab import Lab
from stack.machine import LabError
from stack.scenarios import is_up_again, scenario, writes
from stack.xen_tutorial import VM, Run, check_records, xen_tutorial

VOLUME = "web-disk"
PATIENCE = 600  # seconds


def prepare(run: Run) -> str:
    """Runs the tutorial unless its cluster is still up, and returns the node of the VM."""
    lab = run.lab
    if not (lab.alice.more_disks and lab.alice.pid()):
        xen_tutorial(run)
    if "images" in lab.hactl(lab.alice, "volume list"):
        for vm in ("mail", "build"):
            lab.hactl(lab.alice, f"vm remove {vm} --delete-disks --confirm {vm}", PATIENCE)
        remove(lab, "images")
        lab.hactl(lab.alice, f"start {VM} --yes --timeout 10min", PATIENCE)
    return await_health(run)


def remove(lab: Lab, volume: str) -> None:
    """Removes a mounted volume, which must not get a node fenced."""
    before = [node.pid() for node in lab.each()]
    lab.hactl(lab.alice, f"volume remove {volume} --confirm {volume}", PATIENCE)
    time.sleep(10)  # The last resources stop after the job has ended.
    if before != [node.pid() for node in lab.each()]:
        raise LabError(f"a node was fenced while {volume} was removed")


def is_healthy(lab: Lab, vm: str = VM) -> bool:
    """True if the VM writes to a volume that is in sync and has one Primary."""
    if not writes(vm):
        return False
    state = lab.nodes[records.latest(vm).node].run(f"drbdsetup events2 --now {vm}-disk", timeout=30)[1]
    return bool(state.count("role:Primary") == 1 and state.count("disk:UpToDate") == 2 * state.count("minor:") > 0)


def await_health(run: Run) -> str:
    """Returns the VM's node."""
    run.lab.wait(f"{VM} writes and {VOLUME} is in sync", lambda: is_healthy(run.lab), PATIENCE, pause=3)
    return str(records.latest(VM).node)


def last_job(lab: Lab, node: str) -> dict[str, Any]:
    """The newest job as this node knows it; empty if the node does not answer."""
    answer = lab.api(lab.nodes[node], "/v1/jobs")
    return dict(answer["jobs"][-1]) if answer else {}


def interrupt_job(run: Run, command: str, action: str, victim: str) -> None:
    """Starts a job, cuts the power when it has reached a step, and expects the job to finish later."""
    lab = run.lab
    survivor = layout.other(victim)
    lab.hactl(lab.nodes[survivor], f"{command} --no-wait", PATIENCE)
    job = last_job(lab, survivor)
    position = [step["action"] for step in job["plan"]["steps"]].index(action)

    def has_reached_step() -> bool:
        job.update(last_job(lab, survivor))
        return bool(job["position"] >= position or job["state"] != "RUNNING")

    lab.wait(f"the job reaches the step {action}", has_reached_step, PATIENCE, pause=0.2)
    if job["state"] != "RUNNING":
        raise LabError(f"the job ended before the power loss: {job}")
    lab.nodes[victim].lose_power()
    run.act(f"{victim} loses its power in the step {job['plan']['steps'][job['position']]['action']}")
    recover(run, victim)
    run.say(lab.hactl(lab.nodes[survivor], f"jobs wait {job['id']}", PATIENCE).strip().splitlines()[-1])
    await_health(run)
    check_records(run)


def recover(run: Run, victim: str) -> None:
    """Waits until the VM writes on the other node and the victim has rejoined."""
    survivor = layout.other(victim)
    lost = time.monotonic()
    run.lab.wait(f"{VM} writes on {survivor}", lambda: writes(VM, survivor, lost + 5), PATIENCE)
    run.say(f"{VM} writes on {survivor}")
    is_up_again(run, victim)


def create(run: Run) -> None:
    """The node that initializes a new volume loses power. The job finishes, and the replicas are equal."""
    prepare(run)
    lab = run.lab
    interrupt_job(run, "volume create data --size 16M --filesystem ext4", "CREATE_FILE_SYSTEM", "alice")
    run.say(lab.hactl(lab.alice, "volume verify data", PATIENCE).strip().splitlines()[-1])
    remove(lab, "data")


def grow(run: Run) -> None:
    """The Primary loses power while DRBD moves its metadata. The job finishes, and no record is lost."""
    interrupt_job(run, f"volume grow {VOLUME} --size 48M", "USE_NEW_SPACE", prepare(run))
    size = int(run.lab.nodes[records.latest(VM).node].must("blockdev --getsize64 /dev/drbd100"))
    if size < 48 << 20:
        raise LabError(f"{VOLUME} has only {size} bytes")


def replace_disk(run: Run) -> None:
    """The VM's disk fails, so the VM migrates. That node then loses power while it attaches the new disk."""
    failed = prepare(run)
    lab = run.lab
    boot = records.latest(VM).boot
    # After an earlier fault, a late fence-peer handler can still mark the peer; see docs/guides/storage/volumes.md.
    handler = "pgrep -f '[h]ad-fence-peer'"
    lab.wait("the handler has ended", lambda: lab.nodes[failed].run(handler, timeout=30)[0] == 1, PATIENCE, pause=3)
    lab.wait("no replica is outdated", lambda: lab.status().get("overrides") == [], PATIENCE, pause=3)
    run.act(f"{failed} loses the disk of {VOLUME}")
    lab.nodes[failed].must(f"drbdadm detach {VOLUME}")
    lab.wait(f"{VM} has left {failed}", lambda: writes(VM, layout.other(failed)), PATIENCE)
    if records.latest(VM).boot != boot:
        raise LabError(f"{VM} was restarted instead of migrated")
    run.say(f"{VM} has migrated")
    role = f"drbdadm role {VOLUME}"
    lab.wait(f"{failed} is Secondary", lambda: lab.nodes[failed].must(role).startswith("Secondary"), PATIENCE, pause=3)
    command = f"volume replace-disk {VOLUME} --node {failed} --disk /dev/vdd --confirm {VOLUME}"
    interrupt_job(run, command, "ATTACH", failed)


def migration(run: Run) -> None:
    """The source of a live migration loses power while both nodes are Primary. No record is lost."""
    source = prepare(run)
    lab = run.lab
    target = lab.nodes[layout.other(source)]
    lab.hactl(target, f"migrate {VM} --to {target.name} --yes --no-wait")
    lab.wait("the target receives the VM", lambda: f"{VM}--incoming" in target.run("xl list", timeout=30)[1], PATIENCE)
    lab.nodes[source].lose_power()
    run.act(f"{source} loses its power during the migration")
    recover(run, source)
    await_health(run)
    check_records(run)


for each in (migration, create, grow, replace_disk):
    scenario("volume-" + each.__name__.replace("_", "-"), "apart")(each)
