"""A third server joins on stock hosts, and a writing VM moves to it. See docs/guides/vms/change-servers.md."""

import json
import re
import shutil

from stack import layout, records
from stack.backup_faults import ACTIVE, Job, list_jobs
from stack.busy_faults import backing_device
from stack.machine import LabError
from stack.scenarios import STOCK, scenario, writes
from stack.stock import DISKS, GUESTS, IMAGES, SHARE, StockMachine
from stack.stock_faults import check_no_rollback
from stack.two_disks import PLATFORM, hactl
from stack.vm_tutorial import init_and_join, write_answers
from stack.volume_faults import PATIENCE, is_healthy
from stack.xen_tutorial import RECORDS_OFFSET, VM, Run

VOLUME = f"{VM}-disk"
DRBD_FILE = f"/etc/drbd.d/{VOLUME}.res"
SLOW_COPY = "resync-max-rate: 6"  # The copy must outlast the lab's polling.


def create_vm(run: Run, vm: str, options: str = "") -> None:
    """The lab has guests for the names web, mail and build."""
    image = "tiny.qcow2" if vm == VM else f"tiny-{vm}.qcow2"
    shutil.copy(IMAGES / image, SHARE)
    hactl(run, run.lab.alice, f"vm create {vm} --image /mnt/{image} {GUESTS['tiny']} {PLATFORM} {options}")
    run.lab.wait(f"{vm} writes", lambda: writes(vm), PATIENCE)


def servers_of(run: Run, vm: str) -> set[str]:
    """The hosts that have the DRBD resource of a VM in their kernel."""
    return {node.name for node in run.lab.each() if node.run(f"drbdsetup status {vm}-disk")[0] == 0}


def join_third(run: Run) -> None:
    lab = run.lab
    write_answers(lab.third)
    lab.third.must(f"printf 'data-disk: /dev/{DISKS[0]}\\nprepare-host: true\\n' >>answers.yaml")
    lab.alice.must(f"rm -f setup.*; printf 'admit: {layout.THIRD}\\nfence-test: false\\n' >admit.yaml")

    def set_up(node: StockMachine) -> None:
        command = "hactl init --answers admit.yaml"
        if node is lab.third:
            ended = "[ ! -e setup.end ] || { cat setup.log; exit 1; }"
            join = lab.alice.must(f"until grep -s '^ *hactl join' setup.log; do {ended}; sleep 1; done", PATIENCE)
            command = f"{join.strip()} --answers answers.yaml"
        output = node.must(f"set -o pipefail; trap 'touch setup.end' EXIT; {command} 2>&1 | tee setup.log", PATIENCE)
        run.say(f"on {node.name}:\n{output}")
        if "two of the three must be online" not in " ".join(output.split()):
            raise LabError(f"the setup on {node.name} has not named the rules that end")

    lab.together(set_up, [lab.alice, lab.third])
    lab.nodes[layout.THIRD] = lab.third


def three_servers(run: Run) -> None:
    """A third server joins a pair with a writing VM, unless it is still up. Use it with --keep."""
    lab = run.lab
    if layout.THIRD in lab.nodes:
        return
    lab.boot_fresh_hosts(with_third=True)
    run.say("the hosts are up")
    init_and_join(lab)
    create_vm(run, VM, f"--physical-disk /dev/{DISKS[0]} --set start-on=bob")
    boot = records.latest(VM).boot
    join_third(run)
    require_same_guest(boot)


def require_same_guest(boot: str) -> None:
    if records.latest(VM).boot != boot:
        raise LabError(f"{VM} has restarted")


def move_job(run: Run) -> Job:
    jobs = list_jobs(run, run.lab.bob)
    return next((job for job in reversed(jobs) if job["plan"]["kind"] == "REPLICATE"), {})


def await_copy(run: Run) -> None:
    def is_copying() -> bool:
        if (job := move_job(run)) and job["state"] not in ACTIVE:
            raise LabError(f"the job has ended before the power cut: {job['state']}, {job['failures']}")
        return bool(run.lab.third.run("grep -q 'cs:SyncTarget' /proc/drbd", timeout=20)[0] == 0)

    run.lab.wait("the copy runs", is_copying, PATIENCE, pause=1)


def cut_power(run: Run, node: StockMachine) -> None:
    """The cluster fences the host, which powers it on again."""
    await_copy(run)
    run.act(f"{node.name} loses its power during the copy")
    node.lose_power()
    run.lab.rejoin(node.name)


def move(run: Run, victim: StockMachine) -> None:
    """Moves the replica on bob to the third server with a file. Then checks the records and the old replica."""
    lab = run.lab
    hactl(run, lab.alice, f"vm snapshot create {VM} before")
    file = layout.RUN / "move.yaml"
    text = lab.hactl(lab.alice, "config show").replace("cluster: {", f"cluster: {{{SLOW_COPY}, ", 1)
    file.write_text(re.sub(rf"(?m)^  {VM}:\n", rf"\g<0>    storage: {{nodes: [alice, {layout.THIRD}]}}\n", text))
    run.say(lab.hactl(lab.alice, f"apply {file} --yes --no-wait"))
    cut_power(run, victim)
    lab.wait("the job ends", lambda: move_job(run).get("state", "RUNNING") not in ACTIVE, PATIENCE, pause=2)
    if (job := move_job(run))["state"] != "DONE":
        raise LabError(f"the move has failed: {job['failures']}")
    lab.wait(f"{VM} writes to both replicas", lambda: is_healthy(lab), PATIENCE, pause=2)
    run.say("the move is complete")

    check_records(run)
    if (servers := servers_of(run, VM)) != {"alice", layout.THIRD}:
        raise LabError(f"the volume runs on {servers}")
    lab.bob.must(f"test ! -e {DRBD_FILE} && lvs ha/{VOLUME}")
    lab.alice.must("lvs | grep hasnap")
    lab.wait("bob has deleted its snapshot", lambda: "hasnap" not in lab.bob.must("lvs"), 120, pause=2)
    secrets = {node.must(f"grep shared-secret {DRBD_FILE}") for node in (lab.alice, lab.third)}
    if len(secrets) != 1:
        raise LabError("the replicas have different secrets")
    lab.wait("no replica is marked", lambda: "ReplicaBehind" not in json.dumps(lab.status()), 60, pause=2)


def check_records(run: Run) -> None:
    check_no_rollback()
    for node in (run.lab.alice, run.lab.third):
        count = records.check_disks(node, {VM: backing_device(VM)}, RECORDS_OFFSET)[VM]
        run.say(f"the replica on {node.name} has all {count} records")


def change_servers(run: Run) -> None:
    """A VM moves to a third server, which loses power during the copy. The guest is not restarted."""
    three_servers(run)
    lab, boot = run.lab, records.latest(VM).boot
    move(run, lab.third)
    hactl(run, lab.alice, f"migrate {VM} --to {layout.THIRD} --yes --timeout 10min")
    lab.wait(f"{VM} writes on {layout.THIRD}", lambda: writes(VM, layout.THIRD), PATIENCE)
    hactl(run, lab.alice, f"volume remove {(old := move_job(run)['plan']['volumes'][-1]['name'])} --confirm {old}")
    lab.bob.must(f"! lvs ha/{VOLUME}")
    require_same_guest(boot)
    check_records(run)
    run.say(lab.ask(lab.alice, "status")[1])


def change_servers_source(run: Run) -> None:
    """The same move, but the server with the only replica loses power. No record is lost."""
    run.lab.end()
    three_servers(run)
    move(run, run.lab.alice)
    run.say(run.lab.ask(run.lab.alice, "status")[1])


SCENARIOS = {
    "three-servers": three_servers,
    "change-servers": change_servers,
    "change-servers-source": change_servers_source,
}
for label, action in SCENARIOS.items():
    scenario(label, hosts=STOCK)(action)
