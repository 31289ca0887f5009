"""Installs had in the nodes of a namespace lab, with the configuration that the measurements use.

HA_HOME names an unpacked distribution or a built checkout. The default is this checkout.
"""
import json
import os

from nslab import builds, had
from nslab.lab import VIRTUAL_IP

# Where not given, as had has them.
TIMINGS = ("heartbeat", "detection", "detection-max", "detection-decay", "lease", "fence-delay")


def fence_device(bmc, kind):
    """A device of its own for each node: fence_ns asks the BMC's socket, ipmi its ipmi_sim."""
    return json.dumps({"agent": "fence_ns", "socket": str(bmc.socket)} if kind == "ns" else had.ipmi_device(bmc))


def definitions(lab, kind, timings, victim_wins, dummies, agent):
    """The group that the peer gets as well: a service address and a Dummy behind it, preferring victim.

    Of two nodes that lose each other the one with the service would go on, and nothing would have to
    start anywhere. Priority -1 takes that weight off it, and preference lets the other node go on, as the
    peer is told to by its delays. With victim_wins, the victim gets the preference instead.
    """
    victim = lab.nodes[-1]
    lines = ["cluster:", "  name: lab"]
    lines += [f"  {key}: {value}" for key, value in timings.items() if value]
    lines.append("nodes:")
    for node in lab.nodes:
        preference = int((node is victim) == victim_wins)
        lines.append(
            f"  {node.name}: {{links: [{node.address(0)}], fence: [{node.name}-power], preference: {preference}}}"
        )
    lines.append("fence-devices:")
    lines += [f"  {n.name}-power: {fence_device(lab.bmcs[n], kind)}" for n in lab.nodes]
    lines.append("resources:")
    if dummies:
        lines += [f"  d{i:03d}: {{agent: '{agent}'}}" for i in range(dummies)]
    else:
        lines += [
            "  service:",
            f"    prefers: {{{victim.name}: 100}}",
            f"    priority: {0 if victim_wins else -1}",
            "    group:",
            "      vip:",
            "        agent: ocf:heartbeat:IPaddr2",
            f"        with: {{ip: {VIRTUAL_IP}, cidr_netmask: '24', nic: eth0}}",
            "      d1: {agent: 'ocf:pacemaker:Dummy'}",
        ]
    lines.append("defaults: {resources: {stickiness: 1}}")
    return "\n".join(lines) + "\n"


def prepare(lab, kind="ns", timings=None, victim_wins=False, dummies=0, agent="ocf:pacemaker:Dummy"):
    build = builds.prepare(os.environ.get("HA_HOME", builds.ROOT))
    had.install(lab, build, definitions(lab, kind, timings or {}, victim_wins, dummies, agent))
    if kind == "ipmi":
        for bmc in lab.bmcs.values():
            bmc.start_ipmi()
