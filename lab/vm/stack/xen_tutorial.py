"""Runs the commands of docs/tutorials/xen-on-drbd.md on two freshly installed hosts."""

import functools
import shlex
import time
from collections.abc import Callable
from pathlib import Path
from typing import Protocol, TypeVar

import tutorial

from stack import layout, records
from stack.lab import DOMAIN, EMULATION, SLOWDOWN, Lab
from stack.machine import LabError
from stack.scenarios import is_up_again, scenario, writes

PAGE = layout.PROJECT / "docs/tutorials/xen-on-drbd.md"
VM = "web"
DEVICE = "/dev/drbd100"
DISK_BYTES = 1 << 30
TIMEOUT = 700 * SLOWDOWN  # seconds for one command
RECORDS_OFFSET = 16 << 20  # the second partition of the image from lab/vm/build-guest

# On an emulated CPU, a Xen guest needs two more settings.
XEN_RAW = "\n".join(line for line in DOMAIN.splitlines() if line.startswith(("tsc_mode", "cpuid")))

# The lab's hosts differ from the reader's: another disk, less space and memory, and an emulated CPU.
SUBSTITUTIONS = {
    "/dev/sdb": "/dev/vdc",
    "--memory 2G --cpus 1 --disk 40G": f"--memory 192M --cpus 1 --disk 32M --set raw={shlex.quote(XEN_RAW)}",
    "~/.ssh/id_ed25519.pub": f"{layout.NODE_KEY}.pub",
    "--size 200G": "--size 320M",
    "mail --file-system images --image /var/tmp/debian": "mail --file-system images --image /var/tmp/mail",
    "build --file-system images --image /var/tmp/debian": "build --file-system images --image /var/tmp/build",
    "/mnt/nas/vms": "sftp:alice:/var/tmp/backups --schedule never",  # The lab has no third host.
    "  name: xen-ha\n": "  name: xen-ha\n" + "".join(f"  {line}\n" for line in EMULATION),
}
# The tutorial relies on default timeouts, which a slow emulated CPU exceeds.
LONG_TIMEOUT = f"{10 * SLOWDOWN}min"
SLOW_SUBSTITUTIONS = {
    "\nnodes:\n": f"\ndefaults:\n  operations: {{timeout: {LONG_TIMEOUT}}}\n\nnodes:\n",
    "--to bob --timeout 10min": f"--to bob --timeout {LONG_TIMEOUT}",
}

# By VM: its records before the backup, and the boot and the number from which the restore has undone them.
BEFORE_BACKUP: dict[str, list[records.Told]] = {}
UNDONE: dict[str, tuple[str, int]] = {}

Result = TypeVar("Result")


class Run(Protocol):
    """The part of lab/run's scenario context that this module uses."""

    lab: Lab

    def say(self, text: str) -> None: ...

    def act(self, text: str) -> None: ...


def read_steps(page: Path, substitutions: dict[str, str]) -> list[tutorial.Command | tutorial.Action]:
    """Parses the page and adapts its commands to the lab."""
    steps = tutorial.parse(page.read_text(encoding="utf-8"))
    commands = [step for step in steps if isinstance(step, tutorial.Command)]
    for old, new in substitutions.items():
        if not any(old in command.text for command in commands):
            raise LabError(f"no command in {page.name} contains {old!r}; update SUBSTITUTIONS")
        for command in commands:
            command.text = command.text.replace(old, new)
    return steps


def boot_fresh_hosts(lab: Lab, xen: bool = True) -> None:
    lab.end()
    lab.variant = None  # The checks for the example configurations expect three VMs.
    lab.learn_processor()  # Makes sure that the image has its start-up caches.
    layout.RECORDS.write_text("")
    lab.start_wire()
    for node in lab.each():
        node.xen = xen
        node.fresh_disks()
        node.more_disks = [node.directory / f"{name}.raw" for name in ("vdc", "vdd")]
        for file in node.more_disks:
            with file.open("wb") as disk:
                disk.truncate(DISK_BYTES)
        (node.directory / "journal").unlink(missing_ok=True)
        node.start_bmc()
    lab.boot()
    lab.together(lambda node: node.must("rm /etc/drbd.d/r0.res /etc/ocfs2/cluster.conf /etc/sysctl.d/ha.conf"))
    # A host answers the lab before its SSH server listens.
    lab.together(lambda node: node.must("systemctl start ssh", TIMEOUT))


def repeat_if_busy(run: Run, command: Callable[[], Result]) -> Result:
    """Repeats a command whose preflight checks have timed out on a busy machine."""
    for _ in range(4):
        try:
            return command()
        except LabError as error:
            if not any(text in " ".join(str(error).split()) for text in ("did not answer in time", "[daemon-timeout]")):
                raise
            run.say("the preflight checks have timed out")
    return command()


def execute(lab: Lab, command: tutorial.Command, page: Path = PAGE) -> None:
    node = lab.nodes[command.host]
    deadline = time.monotonic() + command.retry * SLOWDOWN
    while True:
        # Lab.ask avoids a slow JVM start on the emulated CPU, but it cannot read the host's files.
        if command.text.startswith("hactl ") and "/etc/" not in command.text:
            status, output = lab.ask(node, command.text.removeprefix("hactl "), TIMEOUT)
        else:
            status, output = node.run(command.text, TIMEOUT)
        try:
            if status != command.status:
                raise tutorial.TutorialError(f"exit status {status}, expected {command.status}")
            tutorial.compare(command.expected, output)
            return
        except tutorial.TutorialError as error:
            if time.monotonic() >= deadline:
                raise LabError(f"{page.name}:{command.line}: {error}: {output.strip()[-600:]}") from None
        time.sleep(5)


def perform(run: Run, action: tutorial.Action) -> None:
    lab = run.lab
    match action.words:
        case ["wait-for-vm", host, *named]:
            vms = named or [VM]
            lab.wait(f"{vms} write on {host}", lambda: all(writes(vm, host) for vm in vms), lab.guest_boot_timeout)
        case ["stop-vm", vm]:  # The emulated CPUs are too slow for three guests.
            check_records(run)
            lab.hactl(lab.alice, f"stop {vm} --yes --timeout {LONG_TIMEOUT}", TIMEOUT)
        case ["note-records", vm]:
            BEFORE_BACKUP[vm] = records.told(vm)
        case ["check-restored", vm]:
            check_restored(run, vm)
        case ["power-off", host]:
            run.act(f"{host} loses its power")
            lab.nodes[host].lose_power()
        case ["wait-for-node", host]:
            is_up_again(run, host)
        case _:
            raise LabError(f"line {action.line}: unknown action {action.words}")


def disk_file(vm: str) -> str:
    return f"$(ls /srv/xen/{vm}-disk.*.raw)"


def check_restored(run: Run, vm: str) -> None:
    """The guest must continue between the start of its backup and its last record. Notes the undone records."""
    lab = run.lab
    boot = BEFORE_BACKUP[vm][-1].boot
    lab.wait(f"{vm} has booted again", lambda: writes(vm) and records.latest(vm).boot != boot, lab.guest_boot_timeout)
    first = min(record.number for record in records.told(vm) if record.boot != boot)
    last = max(record.number for record in records.told(vm) if record.boot == boot)
    if not BEFORE_BACKUP[vm][-1].number < first < last:
        raise LabError(f"{vm} continues at record {first}, not between {BEFORE_BACKUP[vm][-1].number} and {last}")
    UNDONE[vm] = (boot, first)
    if records.latest(vm).node != "bob":
        lab.hactl(lab.alice, f"migrate {vm} --to bob --yes --timeout {LONG_TIMEOUT}", TIMEOUT)
        lab.wait(f"{vm} writes on bob", lambda: writes(vm, "bob"), lab.guest_boot_timeout)


def check_files(run: Run) -> None:
    for vm, expected_boots in (("mail", 3), ("build", 1)):
        boot, first = UNDONE.get(vm, ("", 0))
        kept = [record for record in records.told(vm) if record.boot != boot or record.number < first]
        read = f"dd if={disk_file(vm)} bs=1M skip={RECORDS_OFFSET >> 20} iflag=direct status=none | tr -d '\\0'"
        wrong = records.violations(vm, kept, run.lab.alice.must(read, TIMEOUT))
        if wrong or len({record.boot for record in kept}) != expected_boots:
            raise LabError(f"{vm} did not boot {expected_boots} times, or lacks records: {wrong}")
        run.say(f"all {len(kept)} records of {vm} are in its file")


def check_records(run: Run) -> None:
    """Fails if the VM's disk lacks an acknowledged record, or if two copies of the VM have written."""
    counts = records.check_disks(run.lab.nodes[records.latest(VM).node], {VM: DEVICE}, RECORDS_OFFSET)
    run.say(f"all {counts[VM]} records are on the disk, from one writer at a time")


def xen_tutorial(run: Run) -> None:
    """The Xen tutorial: live migration and power loss on a volume and on OCFS2, and a restore."""
    steps = read_steps(PAGE, SUBSTITUTIONS | (SLOW_SUBSTITUTIONS if SLOWDOWN > 1 else {}))
    boot_fresh_hosts(run.lab)
    if SLOWDOWN > 1:
        run.lab.replace_hotplug_scripts()
    for step in steps:
        if isinstance(step, tutorial.Action):
            perform(run, step)
        else:
            run.say(f"{step.host}# {step.text.splitlines()[0]}")
            repeat_if_busy(run, functools.partial(execute, run.lab, step))
    boots = {record.boot for record in records.told(VM)}
    if len(boots) != 2:
        raise LabError(f"{VM} booted {len(boots)} times; expected its first start and one restart after the power loss")
    check_files(run)


# Not a decorator, because an untyped decorator would hide the function from mypy.
scenario("tutorial")(xen_tutorial)
