"""Checks the protections that a new cluster has by default, and that an upgraded one must have too."""

import json
import shutil
import struct
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

from stack import layout, owner_guide, records, stock, vm_tutorial
from stack.failure_setups import EXPORT
from stack.lab import EMULATION
from stack.machine import LabError
from stack.stock import StockLab, StockMachine
from stack.volume_faults import PATIENCE, VOLUME
from stack.xen_tutorial import VM, Run

SERVICE, UNIT = "app", "lab-app"
RAID_PACKAGES = "raid"
CONFIRMED_DEFAULTS = ("takeover-window", "hanging-disk-timeout")
FENCE_DISK = f"{EXPORT}/ha-fence-*"
BLOCK_BYTES = 4096

# User-Mode Linux boots without these files. update-initramfs renews only an existing image, and modules would be slow.
PREPARE_HOST = f"""set -e
touch /boot/vmlinuz-$(uname -r) /boot/initrd.img-$(uname -r)
echo CONFIG_RD_GZIP=y >/boot/config-$(uname -r)
printf 'MODULES=list\\nCOMPRESS=gzip\\nCOMPRESSLEVEL=1\\n' >/etc/initramfs-tools/conf.d/lab
printf '[Service]\\nExecStart=sleep infinity\\n' >/etc/systemd/system/{UNIT}.service
systemctl daemon-reload
"""


def download_packages(build: Path) -> None:
    owner_guide.download_packages(build)
    stock.download_packages(RAID_PACKAGES, "mdadm", "initramfs-tools")
    for file in (stock.IMAGES / RAID_PACKAGES).glob("*.deb"):
        shutil.copy(file, owner_guide.HOST_PACKAGES)


def create_cluster(run: Run) -> None:
    """Runs "hactl init --vms" with BMCs, a NAS and backups, and adds a service."""
    lab = run.lab
    owner_guide.boot_site(lab)
    lab.together(lambda node: node.must(PREPARE_HOST))
    lab.together(vm_tutorial.write_answers)
    lab.together(lambda node: node.must(f"echo 'data-disk: /dev/{stock.DISKS[0]}' >>answers.yaml"))
    nas = f"nas: {owner_guide.NAS}:{EXPORT}\\nbackup-password-file: bmc-password\\n"
    lab.alice.must(f"printf 'links: 10.0.0.1, 192.168.9.1\\nadmit: bob\\n{nas}' >>answers.yaml")
    vm_tutorial.run_setup(lab, "--vms")
    vm_tutorial.set_timing(lab, ", ".join(EMULATION))
    lab.hactl(lab.alice, f"resource add {SERVICE} systemd:{UNIT} --yes", PATIENCE)


def answer(lab: StockLab, path: str) -> Any:
    if (found := lab.api(lab.alice, path)) is None:
        raise LabError(f"the daemon on alice does not answer {path}")
    return found


def on_both(lab: StockLab, script: str) -> bool:
    return all(node.run(f"set -eo pipefail; {script}", PATIENCE)[0] == 0 for node in lab.each())


def has_volume_secret(lab: StockLab) -> bool:
    """Both files and both kernels have the same secret, and only root can read the files."""
    file = f"/etc/drbd.d/{VOLUME}.res"
    script = f"{{ cat {file}; drbdsetup show {VOLUME}; }} | grep shared-secret | cut -d'\"' -f2"
    secrets = [secret for node in lab.each() for secret in node.run(script)[1].split()]
    return len(secrets) == 4 and len(set(secrets)) == 1 and on_both(lab, f"test $(stat -c %a {file}) = 600")


def has_lvm_filter(lab: StockLab) -> bool:
    """LVM rejects each name of the VM's device, and the loop devices of guests."""
    names = f"/dev/ha-guest-disks/ /dev/block/147:$(drbdadm sh-minor {VOLUME}/0) $(drbdadm sh-dev {VOLUME}/0)"
    return on_both(lab, f'for name in {names}; do lvmconfig devices/global_filter | grep -F "r|^$name"; done')


def has_initramfs_rules(lab: StockLab) -> bool:
    return on_both(lab, "lsinitramfs /boot/initrd.img-$(uname -r) | grep had-guest-disks.rules")


def has_unit_guards(lab: StockLab) -> bool:
    return on_both(lab, f"systemctl cat {UNIT} | grep ^ConditionPathExists")


def has_defaults(lab: StockLab) -> bool:
    """The values by which the daemon decides, whatever the text of the configuration is."""
    active = answer(lab, "/v1/situation")["definitions"]
    options = {key: value for one in active["clusterOptions"] for key, value in one["values"].items()}
    backup = active["backup"]
    return bool(
        answer(lab, "/v1/config").get("newDefaults")
        and all(options.get(key) != "0s" for key in CONFIRMED_DEFAULTS)
        and backup.get("checkParts")
        and backup.get("allVolumes")
        and backup["restoreTest"].get("schedule")
        and all(volume["verify"]["schedule"] for volume in answer(lab, "/v1/managed-volumes")["volumes"])
    )


PROTECTIONS: dict[str, Callable[[StockLab], bool]] = {
    "volume secret": has_volume_secret,
    "LVM filter": has_lvm_filter,
    "unit guards": has_unit_guards,
    "defaults": has_defaults,
    "initramfs rules": has_initramfs_rules,
}


def missing(lab: StockLab) -> list[str]:
    return [name for name, is_present in PROTECTIONS.items() if not is_present(lab)]


def check_unit_guard(run: Run) -> None:
    idle = [node for node in run.lab.each() if node.run(f"systemctl is-active {UNIT}")[0] != 0]
    if len(idle) != 1:
        raise LabError(f"{UNIT} runs on {2 - len(idle)} servers")
    if idle[0].run(f"systemctl start {UNIT}; systemctl is-active {UNIT}")[0] == 0:
        raise LabError(f"systemctl has started a second {UNIT} on {idle[0].name}")
    run.say(f"systemctl does not start a second {UNIT} on {idle[0].name}")


def crc32c(data: bytes) -> int:
    crc = 0xFFFFFFFF
    for byte in data:
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ (0x82F63B78 if crc & 1 else 0)
    return crc ^ 0xFFFFFFFF


def read_block(nas: StockMachine, index: int) -> Any:
    block = bytes.fromhex(nas.must(f"od -Anone -v -tx1 -j{index * BLOCK_BYTES} -N{BLOCK_BYTES} {FENCE_DISK}"))
    return json.loads(block[16:].rstrip(b"\0"))


def write_unsigned_reset(nas: StockMachine, target: str) -> None:
    """Writes the message with which version 1.2.0 resets a server."""
    index = 1 + 2 * read_block(nas, 0)["nodes"].index(target)
    message, presence = read_block(nas, index), read_block(nas, index + 1)
    message.pop("signature", None)
    message |= {"sequence": message["sequence"] + 1, "kind": "RESET", "incarnation": presence["life"]}
    text = json.dumps(message | {"from": layout.other(target)}).encode()
    body = (struct.pack(">I", len(text)) + text).ljust(BLOCK_BYTES - 12, b"\0")
    (stock.SHARE / "message").write_bytes(b"HAFENCE1" + struct.pack(">I", crc32c(body)) + body)
    nas.must(f"dd if=/mnt/message of=$(ls {FENCE_DISK}) bs={BLOCK_BYTES} seek={index} conv=notrunc,fsync")


def check_fence_signatures(run: Run) -> None:
    lab = run.lab
    spare = lab.nodes[layout.other(records.latest(VM).node)]
    write_unsigned_reset(lab.witness, spare.name)
    advice = "journalctl --boot --unit had | grep -o 'hactl fence disk clear .*'"
    lab.wait(f"{spare.name} rejects the unsigned message", lambda: spare.run(advice)[0] == 0, 60, pause=2)
    spare.must(spare.must(advice).splitlines()[-1], PATIENCE)
    run.say(f"{spare.name} has rejected an unsigned fence message, and the command in its log has cleared the slot")


def require(run: Run) -> None:
    """All protections that need no reboot."""
    lab = run.lab
    for name, is_present in PROTECTIONS.items():
        # A longer wait would hide a lost protection, because the daemon renews each one periodically.
        seconds = PATIENCE if is_present is has_initramfs_rules else 30
        lab.wait(f"both servers have the {name}", partial(is_present, lab), seconds, pause=5)
        run.say(f"both servers have the {name}")
    check_unit_guard(run)
    check_fence_signatures(run)
