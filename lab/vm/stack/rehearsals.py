"""The rehearsal on stock hosts, beside two writing VMs."""

from collections.abc import Iterator
from contextlib import contextmanager

from stack import records
from stack.backup_faults import await_idle
from stack.chores import LONG_JOB, VMS, follow, require_undisturbed, two_vms
from stack.machine import LabError
from stack.scenarios import STOCK, scenario
from stack.two_disks import hactl
from stack.volume_faults import PATIENCE, is_healthy
from stack.xen_tutorial import Run

HANDLER = "/usr/share/ha/drbd/had-fence-peer"
HELPER = "/sys/module/drbd/parameters/usermode_helper"
REMAINS = "lvs; ls /etc/drbd.d /etc/udev/rules.d /var/lib/had; drbdsetup events2 --now all; virsh list --all"

# The command that breaks the handler, the one that repairs it, and the expected cause.
BROKEN_HANDLERS = (
    (f"chmod -x {HANDLER}", f"chmod +x {HANDLER}", "bob lacks had-fence-peer"),
    (
        f"cp {HELPER} /run/helper; printf /bin/true >{HELPER}",
        f"printf $(cat /run/helper) >{HELPER}",
        "bob could not promote",
    ),
    (f"sed -i '1a HACTL_SOCKET=/run/no-daemon' {HANDLER}", f"sed -i 2d {HANDLER}", "bob could not promote"),
)


@contextmanager
def harmless(run: Run) -> Iterator[None]:
    """Afterward, no host or guest has restarted, the configuration is the same, and nothing is left."""
    lab = run.lab

    def state() -> list[object]:
        return [lab.api(lab.alice, "/v1/config"), *(node.pid() for node in lab.each())]

    two_vms(run)
    boots, before = {vm: records.latest(vm).boot for vm in VMS}, state()
    yield
    await_idle(run, lab.alice)
    if state() != before:
        raise LabError("a host was powered off, or the configuration has changed")
    lab.wait("nothing is left", lambda: not any("rehearsal" in n.must(REMAINS) for n in lab.each()), PATIENCE, pause=5)
    require_undisturbed(run, boots)


def expect(run: Run, options: str, text: str, fails: bool) -> None:
    code, output = run.lab.ask(run.lab.alice, f"drill --rehearse {options}", LONG_JOB)
    run.say(output)
    if code != int(fails) or text not in " ".join(output.split()):
        raise LabError(f"the rehearsal has not ended with: {text}")
    if ("rehearsal-failed" in str(run.lab.api(run.lab.alice, "/v1/status"))) != fails:
        raise LabError("the status does not match the result")


def reach_migration(run: Run) -> None:
    hactl(run, run.lab.alice, "drill --rehearse --no-wait")
    if follow(run, "REHEARSAL", until="REHEARSAL_MIGRATE")["state"] != "RUNNING":
        raise LabError("the rehearsal has ended before the fault")


def rehearsal(run: Run) -> None:
    """The rehearsal passes beside two writing VMs, and leaves nothing."""
    with harmless(run):
        expect(run, "", "has passed", fails=False)


def rehearsal_faults(run: Run) -> None:
    """The rehearsal finds a broken handler. Neither a cut cable nor a crash of the leader gets a host fenced."""
    lab = run.lab
    with harmless(run):
        for damage, repair, cause in BROKEN_HANDLERS:
            lab.bob.must(damage)
            try:
                expect(run, "", cause, fails=True)
            finally:
                lab.bob.must(repair)
        reach_migration(run)
        lab.cut_direct()
        try:
            expect(run, "--report", "lost their connection", fails=True)
        finally:
            lab.mend()
        lab.wait("both VMs are replicated", lambda: all(is_healthy(lab, vm) for vm in VMS), PATIENCE, pause=3)
        leader = lab.nodes[lab.api(lab.alice, "/v1/status")["leader"]]
        reach_migration(run)
        leader.must("kill -KILL $(systemctl show --property MainPID --value had)")
        run.say(f"after the crash on {leader.name}: {follow(run, 'REHEARSAL')['state']}")
        expect(run, "", "has passed", fails=False)


SCENARIOS = {"rehearsal": rehearsal, "rehearsal-faults": rehearsal_faults}
for label, action in SCENARIOS.items():
    scenario(label, hosts=STOCK)(action)
