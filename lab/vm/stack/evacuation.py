"""Failed power supplies under a KVM guest on real DRBD. Continues the VM tutorial."""

import time

from nslab.sensors import Part, Sensors
from stack import layout, records, vm_faults
from stack.machine import LabError
from stack.scenarios import ANY_HOSTS, scenario, writes
from stack.volume_faults import PATIENCE
from stack.xen_tutorial import VM, Run

DELAY = 15  # seconds


def evacuation(run: Run) -> None:
    """A power supply fails on both nodes, and nothing moves. After one repair, the guest migrates live."""
    lab = run.lab
    source, target = vm_faults.prepare(run)
    boot = records.latest(VM).boot
    original = lab.hactl(source, "config show")

    def apply(text: str) -> None:
        file = layout.RUN / "cluster.yaml"
        file.write_text(text)
        lab.hactl(source, f"apply {file} --yes", PATIENCE)

    run.act("a power supply fails on both nodes")
    for node in lab.each():
        Sensors(node.directory).fail(Part.POWER_SUPPLY_2)
    options = f"cluster: {{evacuation: true, hardware-interval: 5s, evacuation-delay: {DELAY}s, "
    apply(original.replace("cluster: {", options).replace("{links:", "{utilization: {memory: 600}, links:"))
    lab.wait("the status reports it", lambda: "evacuation-no-target" in str(lab.status()), 120, pause=3)
    time.sleep(2 * DELAY)
    if lab.status()["overrides"] or records.latest(VM).node != source.name:
        raise LabError(f"{VM} is being moved although both nodes have the fault")
    run.act(f"the power supply of {target.name} is repaired")
    Sensors(target.directory).repair_all()
    lab.wait(f"{VM} writes on {target.name}", lambda: writes(VM, target.name), 300)
    vm_faults.finish(run, boot, restarted=False)
    Sensors(source.directory).repair_all()
    apply(original)


scenario("kvm-evacuation", "apart", ANY_HOSTS)(evacuation)
