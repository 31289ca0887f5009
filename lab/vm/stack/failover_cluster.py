"""A pair of stock hosts with many VMs on DRBD, which had and then Pacemaker manage.

"hactl init" and "hactl vm create" would take ten minutes. The files are therefore written before the first boot, with
the same resources and DRBD settings. Each guest halts at its first instruction, because its boot would otherwise take
the host's only CPU from the cluster manager.
"""

import json
import uuid
from collections.abc import Sequence

from nslab.system import ENVIRONMENT, run
from stack import layout, pacemaker, stock
from stack.failure_setups import DEFAULT_TOKEN_MS
from stack.lab import DETECTION, EMULATION
from stack.stock import StockLab, StockMachine
from stack.volume_faults import PATIENCE

MONITOR_SECONDS = 60  # At 10 s, Pacemaker's shell agents would keep a stock host busy.
PARALLEL_OPERATIONS = 4  # the limit of had on one CPU; Pacemaker's default would be 2
FIRMWARE = "/var/lib/libvirt/images/halt.rom"

DOMAIN = """\
<domain type='qemu'>
  <name>{vm}</name>
  <uuid>{uuid}</uuid>
  <memory unit='MiB'>16</memory>
  <os><type arch='x86_64' machine='pc'>hvm</type><loader type='rom' readonly='yes'>{firmware}</loader></os>
  <devices>
    <emulator>/usr/bin/qemu-system-x86_64</emulator>
    <disk type='block'>
      <driver name='qemu' type='raw' cache='none'/><source dev='/dev/drbd{number}'/><target dev='vda' bus='virtio'/>
    </disk>
    <controller type='usb' model='none'/>
    <memballoon model='none'/>
  </devices>
</domain>
"""
VOLUME = (layout.HERE / "stack/drbd/volume.res.template").read_text()


def api_log_name(node: StockMachine) -> str:
    """The log of libvirt's API calls is in the shared directory, so reading it costs the host nothing."""
    return f"libvirt-{node.name}.log"


def _configuration(vms: Sequence[str], default_timeouts: bool) -> str:
    """As for Pacemaker, a fenced node stays off. These BMCs cut the power immediately, so a short delay is enough."""
    timing = {} if default_timeouts else dict(setting.split(": ") for setting in EMULATION)
    resources: dict[str, object] = {}
    for vm in vms:
        resources[f"{vm}-disk"] = {
            "agent": "drbd",
            "with": {"resource": f"{vm}-disk"},
            "promotable": {"clone-max": 2, "notify": True},
            "operations": {
                "monitor": [
                    {"interval": f"{MONITOR_SECONDS}s", "role": "promoted"},
                    {"interval": f"{2 * MONITOR_SECONDS}s", "role": "unpromoted"},
                ]
            },
        }
        resources[vm] = {
            "agent": "libvirt",
            "with": {"config": pacemaker.domain_file(vm)},
            "depends-on": f"{vm}-disk",
            "prefers": {"alice": 50},
            "stickiness": 100,
            "operations": {"monitor": {"interval": f"{MONITOR_SECONDS}s"}},
        }
    numbers = {name: layout.number(name) for name in layout.NODES}
    bmc = {"agent": "ipmi", "user": layout.BMC_USER, "password-file": "secrets/bmc"}
    configuration = {
        "cluster": {"name": "vms", "fence-action": "off", "fence-delay": "1s", **timing},
        "nodes": {
            name: {"links": [f"10.0.0.{n}", f"192.168.9.{n}"], "fence": [f"{name}-bmc"]} for name, n in numbers.items()
        },
        "fence-devices": {f"{name}-bmc": {**bmc, "address": f"10.0.9.{n}"} for name, n in numbers.items()},
        "defaults": {"operations": {"timeout": f"{pacemaker.TIMEOUT_SECONDS}s"}},
        "resources": resources,
    }
    return json.dumps(configuration, indent=1) + "\n"  # JSON is valid YAML.


def _write(files: dict[str, str]) -> str:
    return "".join(f"cat >{path} <<'END'\n{text}END\n" for path, text in files.items())


def _setup_script(vms: Sequence[str], default_timeouts: bool) -> str:
    """The part that is the same on both hosts."""
    key = layout.RUN / "key"
    key.unlink(missing_ok=True)
    run(stock.INSTALLED / "ha/bin/had", "--create-key", key, env=ENVIRONMENT | {"HA_CACHE": "off"}, timeout=120)
    files = {
        "/etc/had/cluster.yaml": _configuration(vms, default_timeouts),
        "/etc/default/libvirtd": "LIBVIRTD_ARGS=\n",  # An idle libvirtd would exit.
        "/etc/libvirt/qemu.conf": 'security_driver = "none"\n',  # A stock host needs 10 s to compile a VM's profile.
    }
    for number, vm in enumerate(vms, 1):
        files[pacemaker.domain_file(vm)] = DOMAIN.format(vm=vm, uuid=uuid.uuid4(), firmware=FIRMWARE, number=number)
        files[f"/etc/drbd.d/{vm}-disk.res"] = VOLUME.format(vm=vm, number=number, port=7900 + number)
    return f"""{pacemaker.ADAPT_HANDLER}{pacemaker.SKIP_RELOADS}{_write(files)}
systemctl --quiet disable corosync pacemaker
head -c 64K /dev/zero | tr '\\0' '\\364' >{FIRMWARE}
umask 077
echo {key.read_bytes().hex()} | perl -ne 'chomp; print pack "H*", $_' >/etc/had/key
echo {layout.BMC_PASSWORD} >/etc/had/secrets/bmc
"""


def create(lab: StockLab, vms: Sequence[str], default_timeouts: bool) -> None:
    """Returns when had is starting. It then starts all VMs on alice."""
    script = _setup_script(vms, default_timeouts)

    def install(node: StockMachine) -> None:
        (stock.SHARE / api_log_name(node)).write_text("")
        logging = f'log_filters="1:libvirt.domain"\nlog_outputs="1:file:/mnt/{api_log_name(node)}"\n'
        own = _write({"/etc/had/had.yaml": f"node: {node.name}\n", "/etc/libvirt/libvirtd.conf": logging})
        node.add_packages(stock.IMAGES / "pacemaker", script + own)

    lab.boot_fresh_hosts(before_boot=install)
    lab.say("the hosts are up")
    volumes = f"""set -e
    {{ echo label: gpt; yes ,16M | head -n {len(vms)}; }} | sfdisk --quiet /dev/vda
    udevadm settle; modprobe drbd; drbdadm create-md --force all; drbdadm up all"""
    lab.together(lambda node: node.must(volumes, PATIENCE))
    lab.alice.must("drbdadm wait-connect all && drbdadm -- --clear-bitmap new-current-uuid all", PATIENCE)
    lab.start_daemons()


def switch_to_pacemaker(lab: StockLab, vms: Sequence[str], default_timeouts: bool) -> None:
    """Pacemaker takes over the running VMs. It manages them only after it has probed their promotion scores."""
    if lab.status():
        lab.hactl(lab.alice, "maintenance on --yes", PATIENCE)
    lab.together(lambda node: node.must("systemctl disable --now had", PATIENCE))
    options = {**pacemaker.NO_THROTTLING, "node-action-limit": str(PARALLEL_OPERATIONS)}
    unmanaged = pacemaker.configuration(vms, options | {"maintenance-mode": "true"}, MONITOR_SECONDS)
    pacemaker.start(lab, DEFAULT_TOKEN_MS if default_timeouts else DETECTION * 1000, unmanaged)
    lab.wait("Pacemaker has probed the resources", lambda: pacemaker.is_idle(lab), PATIENCE, pause=5)
    lab.alice.must("crm_attribute --type crm_config --name maintenance-mode --delete")
