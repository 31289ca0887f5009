#!/usr/bin/python3 -BS
"""Replaces LVM, DRBD 8.4 and virsh in lab/ansible, for volumes with one disk and one replica.

The name of the symbolic link selects the tool. A device is a sparse file.
"""

import fcntl
import json
import re
import shlex
import sys
import time
from pathlib import Path
from typing import Any

STATE = Path("/run/lab/tools.json")
CHANGES = Path("/run/lab/changes.log")
DISK = {"pv_name": "/dev/sdb", "pv_uuid": "lab", "pv_free": str(1 << 40), "vg_name": "vg0"}
GROUP = {"vg_free": str(1 << 40), "vg_extent_size": str(4 << 20)}
CAPABILITIES = """<capabilities><host><uuid>00000000-0000-4000-8000-000000000001</uuid></host>
<guest><arch name='x86_64'><domain type='kvm'/></arch></guest></capabilities>"""
DOMAIN_CAPABILITIES = """<domainCapabilities><machine>pc-q35-7.2</machine>
<cpu><mode name='custom' supported='yes'><model usable='yes'>qemu64</model></mode></cpu></domainCapabilities>"""

State = dict[str, dict[str, Any]]


class UnsupportedError(Exception):
    """The lab does not expect this command."""


def values(words: list[str], option: str) -> list[str]:
    return [words[i + 1] for i, word in enumerate(words) if word == option]


def search(pattern: str, text: str) -> str:
    return str(re.findall(pattern, text)[0])


def create_device(path: str, size: int) -> None:
    Path(path).parent.mkdir(exist_ok=True)
    with open(path, "ab") as device:
        device.truncate(size)


def lvm(words: list[str], state: State) -> None:
    volumes = state["lvm"]
    if words[0] == "pvs":
        print(json.dumps({"report": [{"pv": [DISK | GROUP]}]}))
    elif words[0] == "lvs":
        print(json.dumps({"report": [{"lv": list(volumes.values())}]}))
    elif words[0] == "lvcreate":
        name, size = values(words, "--name")[0], search(r"--size=(\d+)b", " ".join(words))
        tags = ",".join(values(words, "--addtag"))
        volumes["vg0/" + name] = {"vg_name": "vg0", "lv_name": name, "lv_size": size, "lv_tags": tags}
        create_device("/dev/vg0/" + name, int(size))
    elif words[0] == "lvchange":
        for tag in values(words, "--deltag"):
            volumes[words[-1]]["lv_tags"] = volumes[words[-1]]["lv_tags"].replace("," + tag, "")
    else:
        raise UnsupportedError


def drbdadm(words: list[str], state: State) -> None:
    command, name, *_ = [word for word in words if not word.startswith("-")]
    files = Path("/etc/drbd.d").glob("*.res" if name == "all" else name + ".res")
    text = "".join(file.read_text() for file in files)
    if command == "dump":
        print(text, end="")
    elif command == "up":
        minor = int(search(r"/dev/drbd(\d+)", text))
        size = Path(search(r"disk (/dev/\S+);", text)).stat().st_size
        create_device(f"/dev/drbd{minor}", size)
        state["drbd"][name] = {"role": "Secondary", "minor": minor}
        state["metadata"].setdefault(name, "Inconsistent")
    elif command in ("primary", "secondary"):
        state["drbd"][name]["role"] = command.capitalize()
        if "--force" in words:
            state["metadata"][name] = "UpToDate"
    elif command == "get-gi":
        print("1111111111111110:0000000000000000:0000000000000004:0000000000000000:1:1:0:0:0:0:0")
    elif command == "sh-ll-dev":
        print(search(r"disk (/dev/\S+);", text))
    elif command != "disconnect":
        raise UnsupportedError


def drbdsetup(words: list[str], state: State) -> None:
    if words[0] == "events2":
        for name, resource in state["drbd"].items():
            print(f"exists resource name:{name} role:{resource['role']} suspended:no")
            print(f"exists device name:{name} volume:0 minor:{resource['minor']} disk:{state['metadata'][name]}")
        print("exists -")
    elif words[0] == "down":
        state["drbd"].pop(words[1], None)
    elif words[0] != "show":
        raise UnsupportedError


def virsh(words: list[str], state: State) -> None:
    words = [word for word in words if word != "--quiet" and not word.startswith("--connect")]
    domains = state["virsh"]
    command = words[0]
    if command.startswith("'"):
        for part in command.split("; "):
            virsh(shlex.split(part), state)
    elif command == "echo":
        print(words[1])
    elif command in ("capabilities", "domcapabilities"):
        print(CAPABILITIES if command == "capabilities" else DOMAIN_CAPABILITIES)
    elif command == "list":
        for uuid, xml in domains.items():
            columns = {"--uuid": uuid, "--name": search(r"<name>(.*?)<", xml)}
            print(*[value for option, value in columns.items() if option in words])
    elif command == "create":
        xml = Path(words[1]).read_text()
        domains[search(r"<uuid>(.*?)<", xml)] = xml.replace("<domain ", "<domain id='1' ", 1)
    elif command in ("domstate", "dumpxml", "shutdown", "destroy"):
        uuid = next((word for word in words if word in domains), "")
        if not uuid:
            sys.exit(f"error: failed to get domain '{words[-1]}'")
        if command in ("shutdown", "destroy"):
            del domains[uuid]
        else:
            print("running (booted)" if command == "domstate" else domains[uuid])
    elif command not in ("domstats", "net-list", "hypervisor-cpu-compare", "domxml-to-native"):
        raise UnsupportedError


def main() -> None:
    tool, words = Path(sys.argv[0]).name, sys.argv[1:]
    if "--loop" in words or words == ["events2", "all"]:
        time.sleep(3600)
        return
    tools = {"lvm": lvm, "drbdadm": drbdadm, "drbdsetup": drbdsetup, "virsh": virsh}
    with STATE.open("a+") as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        before = STATE.read_text() or json.dumps({"lvm": {}, "drbd": {}, "metadata": {}, "virsh": {}})
        state = json.loads(before)
        try:
            if tool in tools:
                tools[tool](words, state)
        except UnsupportedError:
            with open("/run/lab/unsupported.log", "a") as log:
                print(tool, *words, file=log)
            sys.exit(f"{tool}: the lab does not support this command")
        if json.dumps(state) != before:
            STATE.write_text(json.dumps(state))
            with CHANGES.open("a") as log:
                print(tool, *words, file=log)


if __name__ == "__main__":
    main()
