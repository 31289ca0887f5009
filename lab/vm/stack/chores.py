"""An owner's chores on stock hosts, with the manual's commands: patch day, replacements, an export and the drill."""

import json
import time
from pathlib import Path

from stack import layout, records
from stack.backup_faults import ACTIVE, Job, await_idle, list_jobs
from stack.busy_faults import backing_device, create_vms
from stack.lab import SLOWDOWN
from stack.machine import LabError
from stack.scenarios import STOCK, scenario, writes
from stack.stock import DISKS, StockMachine
from stack.two_disks import hactl
from stack.vm_tutorial import write_answers
from stack.volume_faults import PATIENCE, is_healthy
from stack.xen_tutorial import RECORDS_OFFSET, Run

VMS = ("web", "mail")
LONG_JOB = 2700

# The hosts reach no package server, so this repository has their only update.
OFFER_UPDATE = r"""set -e
mkdir -p /srv/updates/source/DEBIAN; cd /srv/updates
for version in 1 2; do
  printf 'Package: lab-update\nVersion: %s\nArchitecture: all\nMaintainer: lab\nDescription: test\n' $version \
    >source/DEBIAN/control
  dpkg-deb --build source $version.deb
done
dpkg --install 1.deb
{ cat source/DEBIAN/control; echo "Filename: ./2.deb"; echo "Size: $(stat -c %s 2.deb)"
  echo "SHA256: $(sha256sum <2.deb | cut -c-64)"; } >Packages
rm -f /etc/apt/sources.list.d/*; echo 'deb [trusted=yes] file:/srv/updates ./' >/etc/apt/sources.list
"""


def two_vms(run: Run) -> None:
    """Creates two writing VMs, unless they are still up. Use it with --keep."""
    if any(node.run("drbdadm sh-ll-dev mail-disk/0")[0] != 0 for node in run.lab.each()):
        create_vms(run, VMS)


def latest_job(run: Run, kind: str) -> Job:
    """Empty if no host answers."""
    for node in run.lab.each():
        if jobs := [job for job in list_jobs(run, node) if job["plan"]["kind"] == kind] if node.pid() else []:
            return jobs[-1]
    return {}


def follow(run: Run, kind: str, until: str = "") -> Job:
    """Prints the steps of the latest such job, up to its end or to the action "until"."""
    shown = ""
    end = time.monotonic() + LONG_JOB * SLOWDOWN
    while time.monotonic() < end:
        if job := latest_job(run, kind):
            step = job["plan"]["steps"][job["position"]]
            if job["state"] not in ACTIVE or step["action"] == until:
                return job
            if (text := f"{step['action']} {step['volume']}" if job["state"] == "RUNNING" else job["state"]) != shown:
                run.say(shown := text)
        time.sleep(4 * SLOWDOWN)
    raise LabError(f"the job is still at {shown}")


def require_undisturbed(run: Run, boots: dict[str, str]) -> None:
    run.lab.wait("both VMs are replicated", lambda: all(is_healthy(run.lab, vm) for vm in VMS), PATIENCE, pause=3)
    if restarted := [vm for vm in VMS if records.latest(vm).boot != boots[vm]]:
        raise LabError(f"these guests have restarted: {restarted}")
    for node in run.lab.each():
        counts = records.check_disks(node, {vm: backing_device(vm) for vm in VMS}, RECORDS_OFFSET)
    run.say(f"no guest has restarted, and both replicas have all records: {counts}")


def patch_day(run: Run) -> None:
    lab = run.lab
    lab.together(lambda node: node.must(OFFER_UPDATE, PATIENCE))
    hactl(run, lab.alice, "migrate web --to alice --yes --timeout 10min")
    hactl(run, lab.alice, "migrate mail --to bob --yes --timeout 10min")
    kernels = {node: node.must("cat /proc/sys/kernel/random/boot_id").strip() for node in lab.each()}
    hactl(run, lab.alice, "patch --update --yes --no-wait")
    job = follow(run, "PATCH")
    if job["state"] != "DONE":
        raise LabError(f"the patch job has failed: {job['failures']}")
    for node, kernel in kernels.items():
        node.must(f"dpkg -s lab-update | grep -x 'Version: 2' && ! grep {kernel} /proc/sys/kernel/random/boot_id")
    lab.wait("the VMs are back", lambda: writes("web", "alice") and writes("mail", "bob"), 60)


def reinstall(run: Run, node: StockMachine, name: str, keep_data: bool) -> None:
    """The lab keeps calling the second host bob."""
    kept = [node.directory / f"{disk}.raw" for disk in DISKS if keep_data]
    for file in kept:
        file.rename(f"{file}.kept")
    for key in node.directory.glob("files/etc/ssh/ssh_host_*"):
        key.unlink()
    node.fresh_disks()
    for file in kept:
        Path(f"{file}.kept").rename(file)
    run.lab.boot([node])
    node.must(f"hostname {name}; sed -i s/{node.name}/{name}/ /etc/hostname /etc/hosts; virsh capabilities", PATIENCE)
    write_answers(node)


def reinstall_bob(run: Run) -> None:
    """One command follows the whole replacement. The server gets a blank data disk."""
    lab = run.lab
    command = "hactl init --replace bob --yes --answers admit.yaml --disk /dev/vda"
    run.say(f"alice# {command}")
    lab.alice.must("rm -f setup.*; echo 'admit: bob' >admit.yaml")

    def set_up(node: StockMachine) -> None:
        if node is lab.alice:
            script = f"{command} >setup.log 2>&1; code=$?; touch setup.ended; cat setup.log; exit $code"
            run.say(node.must(script, LONG_JOB))
            return
        script = "until grep -s '^ *hactl join' setup.log; do [ ! -e setup.ended ] || exit 1; sleep 2; done"
        join = lab.alice.must(script, PATIENCE)
        lab.wait("the old server is off", lambda: not node.pid(), PATIENCE)
        reinstall(run, node, "bob", keep_data=False)
        node.must(f"{join.strip()} --answers answers.yaml 2>&1", PATIENCE)

    lab.together(set_up)
    hactl(run, lab.alice, "migrate mail --to bob --yes --timeout 10min")


def start_replacement(run: Run, options: str) -> str:
    """Runs the command as a unit, so that its terminal can be closed. Returns the join command."""
    command = f"hactl init --replace bob --answers admit.yaml {options}"
    run.say(f"alice# {command}")
    unit = "systemd-run --collect --same-dir --unit setup --property StandardOutput=truncate:$PWD/setup.log"
    run.lab.alice.must(f"rm -f setup.log; {unit} {command}")
    ended = "systemctl --quiet is-active setup || { cat setup.log; exit 1; }"
    script = f"until grep -s '^ *hactl join' setup.log; do {ended}; sleep 2; done"
    return str(run.lab.alice.must(script, LONG_JOB).strip())


def close_terminal(run: Run) -> None:
    wait = "while systemctl --quiet is-active setup; do sleep 1; done"
    run.say(run.lab.alice.must(f"systemctl kill --signal HUP setup && {wait} && cat setup.log"))
    run.act("the terminal on alice is closed")


def is_replacement_pending(run: Run) -> bool:
    return "replacement-pending" in json.dumps(run.lab.status(run.lab.alice))


def replace_bob_unattended(run: Run, name: str) -> None:
    """The terminal is closed before the reinstallation, and again after the join. The server keeps its data disk."""
    lab = run.lab
    lab.alice.must(f"echo 'admit: {name}' >admit.yaml")
    expired = start_replacement(run, "--yes")
    close_terminal(run)
    lab.wait("the old server is off", lambda: not lab.bob.pid(), PATIENCE)
    reinstall(run, lab.bob, name, keep_data=True)
    lab.wait("the status shows the replacement", lambda: is_replacement_pending(run), 60, pause=3)
    job = latest_job(run, "REPLACE_SERVER")["id"]
    if (join := start_replacement(run, "")) == expired:
        raise LabError("the repeated command has printed the old join code")
    lab.bob.must(f"{join} --answers answers.yaml 2>&1", PATIENCE)
    close_terminal(run)
    ended = follow(run, "REPLACE_SERVER")
    if (ended["id"], ended["state"]) != (job, "DONE"):
        raise LabError(f"the cluster has not finished job {job}: {ended}")
    if "votes: 0" in lab.hactl(lab.alice, "config show") or is_replacement_pending(run):
        raise LabError(f"{name} has no vote, or the status still shows the replacement")
    hactl(run, lab.alice, f"migrate mail --to {name} --yes --timeout 10min")


def chores(run: Run) -> None:
    """Two guests keep running through patch day, a reinstallation, and an unattended replacement under a new name."""
    two_vms(run)
    boots = {vm: records.latest(vm).boot for vm in VMS}
    patch_day(run)
    require_undisturbed(run, boots)
    reinstall_bob(run)
    require_undisturbed(run, boots)
    replace_bob_unattended(run, "dora")
    require_undisturbed(run, boots)


def export(run: Run) -> None:
    """A VM leaves the cluster, and plain libvirt continues it from the export with all its records."""
    lab = run.lab
    two_vms(run)
    hactl(run, lab.alice, "stop mail --yes --timeout 5min")
    lab.alice.must("mkdir /srv/export")
    hactl(run, lab.alice, "vm export mail /srv/export")
    hactl(run, lab.alice, "vm remove mail --delete-disks --confirm mail")
    last = records.latest("mail")
    lab.alice.must("virsh create /srv/export/mail.xml 2>&1", PATIENCE)
    lab.wait("the exported guest writes", lambda: records.latest("mail").boot != last.boot, PATIENCE)
    lab.alice.must("virsh destroy mail", PATIENCE)
    counts = records.check_disks(lab.alice, {"mail": "/srv/export/mail.root.raw"}, RECORDS_OFFSET)
    run.say(f"the export has all records: {counts}")


def require_failure(run: Run, options: str, cause: str) -> None:
    code, output = run.lab.ask(run.lab.alice, f"drill --yes {options}", PATIENCE)
    run.say(output)
    if code == 0 or cause not in " ".join(output.split()):
        raise LabError(f"the drill has not failed with: {cause}")


def require_no_remains(run: Run) -> None:
    await_idle(run, run.lab.alice)
    remains = run.lab.hactl(run.lab.alice, "config show") + run.lab.hactl(run.lab.alice, "vm backup list")
    if "drill" in remains + "".join(node.must("lvs; ls /etc/drbd.d") for node in run.lab.each()):
        raise LabError("the drill has left something behind")


def drill(run: Run) -> None:
    """hactl drill passes, and survives the power-off of the host on which it was started."""
    lab = run.lab
    two_vms(run)
    for vm in VMS:
        hactl(run, lab.alice, f"stop {vm} --yes --timeout 5min")
    hactl(run, lab.alice, "drill --yes --no-wait")
    follow(run, "DRILL")
    run.say(lab.hactl(lab.bob, "drill --report"))
    report = lab.hactl(lab.bob, "drill --report -o json")
    if json.loads(report)["skipped"] or layout.BMC_PASSWORD in report:
        raise LabError("the report is incomplete, or has a secret")
    require_no_remains(run)
    for vm in VMS:
        hactl(run, lab.alice, f"start {vm} --timeout 5min")


def drill_faults(run: Run) -> None:
    """hactl drill names a missing bridge and a wrong BMC address, and cleans up after Ctrl-C."""
    lab = run.lab
    two_vms(run)
    lab.alice.must("ip link add br9 type bridge")
    require_failure(run, "--bridge br9", "the bridge br9 does not exist on both nodes")
    lab.alice.must("ip link delete br9")
    file, good = layout.RUN / "drill.yaml", lab.hactl(lab.alice, "config show")
    file.write_text(good.replace("10.0.9.2", "10.0.9.22"))
    lab.ask(lab.alice, f"apply {file} --yes")
    require_failure(run, "", "-bmc does not work")
    file.write_text(good)
    hactl(run, lab.alice, f"apply {file} --yes")
    # A service has the default handler for SIGINT, which a background process lacks.
    known = latest_job(run, "DRILL")["id"]
    lab.alice.must("systemd-run --collect --unit drill hactl drill --yes")
    lab.wait("the drill starts", lambda: latest_job(run, "DRILL").get("id", 0) > known, PATIENCE, pause=3)
    follow(run, "DRILL", until="DRILL_MIGRATE")
    lab.alice.must("systemctl kill --signal INT drill")
    if not (job := follow(run, "DRILL")).get("canceledBy") or job["state"] != "ROLLED_BACK":
        raise LabError(f"Ctrl-C has not rolled the drill back: {job['state']}, {job['failures']}")
    require_no_remains(run)


SCENARIOS = {"two-vms": two_vms, "chores": chores, "export": export, "drill": drill, "drill-faults": drill_faults}
for label, action in SCENARIOS.items():
    scenario(label, hosts=STOCK)(action)
