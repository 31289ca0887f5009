"""Runs the commands of docs/tutorials/xen-on-drbd.md on two freshly installed hosts."""

import shlex
import time
from pathlib import Path
from typing import Protocol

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
    "--size +100G": "--size +32M",
    "  name: xen-ha\n": "  name: xen-ha\n" + "".join(f"  {line}\n" for line in EMULATION),
}
# The tutorial relies on default timeouts, which a slow emulated CPU exceeds.
LONG_TIMEOUT = f"{10 * SLOWDOWN}min"
SLOW_SUBSTITUTIONS = {
    "\nnodes:\n": f"\ndefaults:\n  operations: {{timeout: {LONG_TIMEOUT}}}\n\nnodes:\n",
    "--to bob --timeout 10min": f"--to bob --timeout {LONG_TIMEOUT}",
}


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


def execute(lab: Lab, command: tutorial.Command, page: Path = PAGE) -> None:
    node = lab.nodes[command.host]
    deadline = time.monotonic() + command.retry * SLOWDOWN
    while True:
        # Lab.ask avoids a slow JVM start on the emulated CPU, but it cannot read the host's files.
        if command.text.startswith("hactl ") and "/etc/had/" not in command.text:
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
        case ["wait-for-vm", host]:
            lab.wait(f"{VM} writes on {host}", lambda: writes(VM, host), lab.guest_boot_timeout)
        case ["power-off", host]:
            run.act(f"{host} loses its power")
            lab.nodes[host].lose_power()
        case ["wait-for-node", host]:
            is_up_again(run, host)
        case _:
            raise LabError(f"line {action.line}: unknown action {action.words}")


def check_records(run: Run) -> None:
    """Fails if the VM's disk lacks an acknowledged record, or if two copies of the VM have written."""
    counts = records.check_disks(run.lab.nodes[records.latest(VM).node], {VM: DEVICE}, RECORDS_OFFSET)
    run.say(f"all {counts[VM]} records are on the disk, from one writer at a time")


def xen_tutorial(run: Run) -> None:
    """The commands of the DRBD and Xen tutorial: a VM on blank disks, live migration, power loss, OCFS2."""
    steps = read_steps(PAGE, SUBSTITUTIONS | (SLOW_SUBSTITUTIONS if SLOWDOWN > 1 else {}))
    boot_fresh_hosts(run.lab)
    if SLOWDOWN > 1:
        run.lab.replace_hotplug_scripts()
    for step in steps:
        if isinstance(step, tutorial.Action):
            perform(run, step)
        else:
            run.say(f"{step.host}# {step.text.splitlines()[0]}")
            execute(run.lab, step)
    boots = {record.boot for record in records.told(VM)}
    if len(boots) != 2:
        raise LabError(f"{VM} booted {len(boots)} times; expected its first start and one restart after the power loss")
    check_records(run)


# Not a decorator, because an untyped decorator would hide the function from mypy.
scenario("tutorial")(xen_tutorial)
