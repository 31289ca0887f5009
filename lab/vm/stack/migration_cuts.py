"""Cuts the direct cable at ten moments of a live migration, with a VM on each stock host."""

import re
import time
from dataclasses import dataclass

from stack import journal, layout, records
from stack.busy_faults import backing_device, spread
from stack.chores import VMS, two_vms
from stack.machine import LabError
from stack.scenarios import STOCK, scenario, writes
from stack.stock import StockMachine
from stack.stock_faults import recover
from stack.volume_faults import PATIENCE, is_healthy
from stack.xen_tutorial import RECORDS_OFFSET, Run

SCENARIO = "migration-cuts"
FOLLOW_EVENTS = (
    "systemctl is-active --quiet lab-events || systemd-run --unit lab-events virsh event --event lifecycle --loop"
)
PROMOTED = r"web-disk.* role\( Secondary -> Primary \)"
SENDING = "migrating web to"
# Longer than DRBD needs to notice the cut.
MIN_CUT_SECONDS = 10


@dataclass(frozen=True)
class Moment:
    name: str
    on_source: bool
    pattern: str  # in that host's journal
    delay: float = 0
    is_slow: bool = False


MOMENTS = (
    Moment("before the promotion", True, "", delay=0.3),
    Moment("at the promotion", False, PROMOTED),
    Moment("during the check of the target", False, PROMOTED, delay=1.5),
    Moment("while libvirt connects", True, SENDING),
    Moment("when the target's QEMU has started", False, "'web': Started Migrated"),
    Moment("while the memory is copied", False, "'web': Started Migrated", delay=2, is_slow=True),
    Moment("when the guest is paused", True, "'web': Suspended"),
    Moment("when the target has the memory", False, "'web': Suspended"),
    Moment("when the source's QEMU has exited", True, "'web': Stopped Migrated"),
    Moment("when the guest runs on the target", False, "'web': Resumed"),
)


def await_line(node: StockMachine, offset: int, pattern: str) -> None:
    end = time.monotonic() + PATIENCE
    with (node.directory / "journal").open(errors="replace") as file:
        file.seek(offset)
        text = ""
        while not re.search(pattern, text := text[-500:] + file.read()):
            if time.monotonic() > end:
                raise LabError(f"{node.name} has not logged '{pattern}'")
            time.sleep(0.005)


def is_ready(run: Run) -> bool:
    return all(is_healthy(run.lab, vm) for vm in VMS)


def cut_at(run: Run, moment: Moment) -> tuple[str, bool]:
    """Returns the result, and whether only the migration has ended."""
    lab = run.lab
    spread(run, VMS)
    lab.together(lambda node: node.must(FOLLOW_EVENTS))
    source = lab.nodes[records.latest("web").node]
    target = lab.nodes[layout.other(source.name)]
    source.must(f"virsh migrate-setspeed web {1 if moment.is_slow else 10000}")
    boots, hosts = {vm: records.latest(vm).boot for vm in VMS}, {node: node.pid() for node in lab.each()}
    watched = source if moment.on_source else target
    offset = (watched.directory / "journal").stat().st_size
    lab.hactl(source, f"migrate web --to {target.name} --yes --no-wait")
    await_line(watched, offset, moment.pattern)
    time.sleep(moment.delay)
    lab.cut_direct()
    run.act(f"the cable is cut {moment.name}")
    start = time.monotonic()
    try:
        time.sleep(MIN_CUT_SECONDS)
        lab.wait("web writes", lambda: writes("web", None, time.monotonic() - 2), PATIENCE, pause=1)
        place = "source" if records.latest("web").node == source.name else "target"
        fenced = [node.name for node, pid in hosts.items() if node.pid() != pid]
        if fenced:
            run.say(lab.ask(source if target.name in fenced else target, "fence history")[1])
    finally:
        recover(run, is_ready=lambda: is_ready(run))
    for node in lab.each():
        records.check_disks(node, {vm: backing_device(vm) for vm in VMS}, RECORDS_OFFSET)
    lab.hactl(source, "cleanup --yes --timeout 10min", PATIENCE)
    pauses = {vm: max((end - begin for begin, end, _, _ in records.gaps(vm, start)), default=0) for vm in VMS}
    restarted = [vm for vm in VMS if records.latest(vm).boot != boots[vm]]
    text = f"{moment.name:38} web on the {place}; pauses {pauses['web']:5.1f} s and {pauses['mail']:5.1f} s"
    if fenced or restarted:
        journal.keep(lab, f"{SCENARIO}-{MOMENTS.index(moment)}")
        return f"{text}; fenced: {fenced}, restarted: {restarted}", False
    return text, True


def migration_cuts(run: Run) -> None:
    """The direct cable is cut at ten moments of a migration. No host is fenced, and no guest restarts."""
    two_vms(run)
    results = []
    for moment in MOMENTS:
        results.append(cut_at(run, moment))
        run.say(results[-1][0])
    print(*(text for text, _ in results), sep="\n", flush=True)
    if not all(passed for _, passed in results):
        raise LabError("a cut has stopped a guest")


scenario(SCENARIO, hosts=STOCK)(migration_cuts)
