"""Runs the VM of the tutorial under Corosync and Pacemaker, with VirtualDomain and ocf:linbit:drbd."""

import re
from collections.abc import Mapping, Sequence

from stack import layout
from stack.lab import Lab
from stack.volume_faults import PATIENCE
from stack.wire_bridges import CLIENT
from stack.xen_tutorial import VM

TIMEOUT_SECONDS = 120
HANDLERS = 'fence-peer "/usr/lib/drbd/crm-fence-peer.sh"; after-resync-target "/usr/lib/drbd/crm-unfence-peer.sh";'

# The handler of Debian 13 predates Pacemaker 3, which has no role "Master" and stores node states as timestamps.
# It would not recognize that the peer has been fenced.
ADAPT_HANDLER = r"""set -e
cat >/etc/node-states.sed <<'END'
s/ in_ccm="0"/ in_ccm="false"/; s/ in_ccm="[0-9]*"/ in_ccm="true"/
s/ crmd="0"/ crmd="offline"/; s/ crmd="[0-9]*"/ crmd="online"/
END
sed -i -e 's/role:="Master"/role:="Promoted"/' \
  -e 's,cibadmin "$@" ),set -o pipefail; cibadmin "$@" | sed -f /etc/node-states.sed ),' /usr/lib/drbd/crm-fence-peer.sh
"""
# VirtualDomain reloads systemd twice at each start of a VM. On a stock host, that would add 20 s to the interruption.
SKIP_RELOADS = "sed -i '/^systemd_drop_in()/,/^}/{/daemon-reload/d}' /usr/lib/ocf/lib/heartbeat/ocf-shellfuncs\n"


def corosync_conf(token_ms: int) -> str:
    nodes = "".join(
        f"node {{\nname: {name}\nnodeid: {n}\nring0_addr: 10.0.0.{n}\nring1_addr: 192.168.9.{n}\n}}\n"
        for n, name in enumerate(layout.NODES, 1)
    )
    return (
        f"totem {{\nversion: 2\ncluster_name: lab\ntoken: {token_ms}\ncrypto_cipher: aes256\ncrypto_hash: sha256\n}}\n"
        f"nodelist {{\n{nodes}}}\n"
        "quorum {\nprovider: corosync_votequorum\ntwo_node: 1\n}\n"
        "logging {\nto_syslog: yes\n}\n"
    )


def fence_device(node: str) -> str:
    """It has no delay, and does not sleep after a command. Both favor Pacemaker."""
    values = {
        "pcmk_host_list": node,
        "ip": f"10.0.9.{layout.number(node)}",
        "username": layout.BMC_USER,
        "password": layout.BMC_PASSWORD,
        "lanplus": "1",
        "cipher": "3",
        "privlvl": "operator",
        "power_wait": "0",
    }
    pairs = "".join(f'<nvpair id="{node}-{key}" name="{key}" value="{value}"/>' for key, value in values.items())
    return f"""\
<primitive id="{node}-bmc" class="stonith" type="fence_ipmilan">
  <instance_attributes id="{node}-parameters">{pairs}</instance_attributes>
</primitive>"""


def domain_file(vm: str) -> str:
    return f"/etc/{vm}.xml"


def _resources(vm: str, suffix: str, interval: int) -> str:
    """By default, VirtualDomain would also update three utilization attributes, which nothing uses here."""
    no_utilization = "".join(
        f'<nvpair id="vm-{name}{suffix}" name="autoset_utilization_{name}" value="false"/>'
        for name in ("cpu", "host_memory", "hv_memory")
    )
    return f"""\
  <clone id="volume{suffix}">
    <meta_attributes id="volume-options{suffix}">
      <nvpair id="promotable{suffix}" name="promotable" value="true"/>
      <nvpair id="notify{suffix}" name="notify" value="true"/>
    </meta_attributes>
    <primitive id="drbd{suffix}" class="ocf" provider="linbit" type="drbd">
      <instance_attributes id="drbd-parameters{suffix}">
        <nvpair id="drbd-resource{suffix}" name="drbd_resource" value="{vm}-disk"/>
      </instance_attributes>
      <operations>
        <op id="drbd-promoted{suffix}" name="monitor" interval="{interval}s" role="Promoted"/>
        <op id="drbd-unpromoted{suffix}" name="monitor" interval="{2 * interval}s" role="Unpromoted"/>
      </operations>
    </primitive>
  </clone>
  <primitive id="vm{suffix}" class="ocf" provider="heartbeat" type="VirtualDomain">
    <instance_attributes id="vm-parameters{suffix}">
      <nvpair id="vm-config{suffix}" name="config" value="{domain_file(vm)}"/>
      <nvpair id="vm-hypervisor{suffix}" name="hypervisor" value="qemu:///system"/>{no_utilization}
    </instance_attributes>
    <operations><op id="vm-monitor{suffix}" name="monitor" interval="{interval}s"/></operations>
  </primitive>
"""


def _constraints(suffix: str) -> str:
    return f"""\
  <rsc_colocation id="together{suffix}" rsc="vm{suffix}" with-rsc="volume{suffix}"
    with-rsc-role="Promoted" score="INFINITY"/>
  <rsc_order id="order{suffix}" first="volume{suffix}" first-action="promote"
    then="vm{suffix}" then-action="start"/>
"""


def configuration(vms: Sequence[str], options: Mapping[str, str], monitor_seconds: int = 10) -> str:
    """The agents recommend the default interval. With the action "off", a failover does not wait for the power-on."""
    suffixes = {vm: "" if vm == VM else f"-{vm}" for vm in vms}
    pairs = "".join(f'<nvpair id="{name}" name="{name}" value="{value}"/>' for name, value in options.items())
    return f"""\
<configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options">
  <nvpair id="action" name="stonith-action" value="off"/>{pairs}
</cluster_property_set></crm_config>
<nodes><node id="1" uname="alice"/><node id="2" uname="bob"/></nodes>
<resources>
  {fence_device("alice")}{fence_device("bob")}
{"".join(_resources(vm, suffix, monitor_seconds) for vm, suffix in suffixes.items())}</resources>
<constraints>
{"".join(map(_constraints, suffixes.values()))}</constraints>
<rsc_defaults><meta_attributes id="resource-defaults">
  <nvpair id="stickiness" name="resource-stickiness" value="100"/>
</meta_attributes></rsc_defaults>
<op_defaults><meta_attributes id="operation-defaults">
  <nvpair id="timeout" name="timeout" value="{TIMEOUT_SECONDS}s"/>
</meta_attributes></op_defaults>
</configuration>
"""


DOMAIN_FILE = domain_file(VM)

# The usual way to follow the network. The interval and the dampening are the agent's defaults.
# Without a timeout, the agent derives one from the operation's timeout, and waits 36 s for a reply.
PING = f"""\
<clone id="connectivity"><primitive id="ping" class="ocf" provider="pacemaker" type="ping">
  <instance_attributes id="ping-parameters">
    <nvpair id="hosts" name="host_list" value="{CLIENT}"/><nvpair id="ping-timeout" name="timeout" value="2"/>
  </instance_attributes>
  <operations><op id="ping-monitor" name="monitor" interval="10s"/></operations>
</primitive></clone>
</resources>
<constraints>
  <rsc_location id="connected" rsc="volume"><rule id="no-ping" role="Promoted" score="-INFINITY">
    <expression id="ping-fails" attribute="pingd" operation="eq" value="0"/>
  </rule></rsc_location>"""
# On a slow host with one CPU, Pacemaker would otherwise run only one action at a time.
NO_THROTTLING = {"load-threshold": "1000%"}
STOCK_CONFIGURATION = configuration([VM], NO_THROTTLING).replace("</resources>\n<constraints>", PING)


def start(lab: Lab, token_ms: int, xml: str) -> None:
    script = f"""set -e
cat >/etc/corosync/corosync.conf <<'END'
{corosync_conf(token_ms)}END
(umask 077; for i in $(seq 8); do cat /etc/had/key; done >/etc/corosync/authkey)
sed -i 's|fence-peer .*|{HANDLERS}|' /etc/drbd.d/*-disk.res
systemctl enable --now pacemaker
"""
    lab.together(lambda node: node.must(script, PATIENCE))
    lab.wait("Pacemaker is idle", lambda: is_idle(lab), PATIENCE, pause=3)
    lab.alice.must(f"cibadmin --replace --scope configuration --xml-pipe <<'END'\n{xml}END")


def is_idle(lab: Lab) -> bool:
    """True if both nodes have joined, nothing is in progress, and no earlier fault still prevents a promotion."""
    # While no controller is elected, crmadmin can loop forever at full CPU load.
    state = lab.alice.run("cibadmin --query")[1]
    if controller := re.search(r'dc-uuid="([12])"', state):
        state += lab.alice.run(f"timeout -s KILL 10 crmadmin --status {layout.NODES[int(controller[1]) - 1]}")[1]
    is_restricted = "drbd-fence-by-handler" in state or 'name="pingd" value="0"' in state
    return bool("S_IDLE" in state and state.count('join="member"') == 2 and not is_restricted)
