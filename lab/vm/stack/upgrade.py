"""A new version of had is put into place under machines that run."""

import base64
import io
import zipfile

from stack import layout, records
from stack.lab import DOMAINS
from stack.machine import LabError
from stack.scenarios import running, scenario, writes

NEXT = "next"
BOOT = "cat /proc/sys/kernel/random/boot_id"
# s without a record that a machine is granted: on the emulated processor a JVM that starts takes it away from all.
PATIENCE = 15
# The caches of two versions would be made anew while machines run, ten minutes of an emulated processor.
NO_CACHE = """
mkdir -p /run/systemd/system/had.service.d
printf '[Service]\\nEnvironment=HA_CACHE=off\\n' >/run/systemd/system/had.service.d/no-cache.conf
systemctl daemon-reload
"""


@scenario("upgrade")
def upgrade(run):
    """A new version of had on one host after the other: the machines go on writing where they are."""
    running(run)
    lab = run.lab
    lab.together(unpack)
    run.say("the new version lies beside the old one on both hosts")
    before = whereabouts()
    boots = {node.name: node.must(BOOT) for node in lab.each()}
    run.act("docs/guides/operations/upgrade.md")
    began = run.began
    for node in lab.each():
        replace(run, node)
    if {node.name: node.must(BOOT) for node in lab.each()} != boots:
        raise LabError("a host was fenced")
    if whereabouts() != before:
        raise LabError(f"machines were moved or begun anew: {before} before, {whereabouts()} now")
    for machine in DOMAINS:
        lab.wait(f"{machine} writes", lambda: writes(machine), 30)
        longest = max((b - a for a, b, _, _ in records.gaps(machine, began)), default=0.0)
        if longest > PATIENCE:
            raise LabError(f"{machine} did not write for {longest:.1f} s")
        run.say(f"{machine} has gone on writing, longest interruption {longest:.1f} s")


def whereabouts():
    """The host and the run of each machine."""
    latest = {machine: records.latest(machine) for machine in DOMAINS}
    return {machine: (record.node, record.boot) for machine, record in latest.items()}


def unpack(node):
    """The next version as an operator would unpack it, but made of this one: only what it says of itself differs."""
    node.must(
        "rm -rf /opt/ha-next /opt/ha-old && cp -al /opt/ha /opt/ha-next\n"
        f"echo {own_version()} | base64 -d >/opt/ha-next/lib/a-version.jar\n{NO_CACHE}", timeout=240,
    )


def own_version():
    """A jar that comes before the others and holds another version."""
    jar = io.BytesIO()
    with zipfile.ZipFile(jar, "w") as file:
        file.writestr("ha/api/version.txt", NEXT)
    return base64.b64encode(jar.getvalue()).decode()


def replace(run, node):
    """One host, step by step as in the manual."""
    lab = run.lab
    hactl(node, f"maintenance on {node.name} --until 40min --reason upgrade")
    run.say(f"hands off {node.name}")
    node.must("systemctl stop had", timeout=240)
    run.say(f"had has left {node.name}")
    other = lab.nodes[layout.other(node.name)]
    lab.wait(f"{other.name} knows what goes on there", lambda: seen(lab, other, node).get("keeps"), 60, pause=2)
    node.must("mv /opt/ha /opt/ha-old && mv /opt/ha-next /opt/ha && systemctl start had", timeout=240)
    lab.wait(
        f"the new version takes part on {node.name}",
        lambda: (seen(lab, other, node).get("standing"), seen(lab, other, node).get("version")) == ("MEMBER", NEXT),
        240, pause=2,
    )
    run.say(f"the new version takes part on {node.name}")
    hactl(other, f"maintenance off {node.name} --reason upgrade")
    run.say(f"{node.name} is looked after again")


def hactl(node, words):
    node.must(f"HA_CACHE=off HACTL_ANSWER=90s hactl {words} --yes --timeout 5min", timeout=400)


def seen(lab, by, node):
    """How a host looks to the other."""
    return next((n for n in lab.status(by).get("nodes", []) if n["name"] == node.name), {})

