"""The network as Debian's installer leaves it, and the change to a bridge with the commands that hactl prints."""

import re
import time

from stack.machine import LabError
from stack.stock import StockLab, StockMachine
from stack.volume_faults import PATIENCE
from stack.wire_bridges import CLIENT as ROUTER
from stack.wire_bridges import DOMAIN, office_mac

INSTALL = f"""printf '%s\\n' 'source /etc/network/interfaces.d/*' '' 'auto lo' 'iface lo inet loopback' '' \\
  '# The primary network interface' 'allow-hotplug vec0' 'iface vec0 inet dhcp' >/etc/network/interfaces
echo 'nameserver {ROUTER}' >/etc/resolv.conf"""
PRINTED_COMMANDS = re.compile(r"^Paste these commands.*?\n(.*)^error: ", re.MULTILINE | re.DOTALL)


def follow_advice(lab: StockLab, node: StockMachine, output: str) -> None:
    commands = PRINTED_COMMANDS.search(output)
    if commands is None:
        raise LabError(f"hactl has printed no commands on {node.name}")
    began = time.monotonic()
    node.must("test ! -e /sys/class/net/br0 && pgrep dhcpcd")
    node.must(f"set -e\n{commands[1]}")
    node.run("systemctl poweroff", timeout=20)
    lab.wait(f"{node.name} is off", lambda: not node.pid(), PATIENCE)
    lab.boot([node])
    node.must("systemctl start networking ssh", PATIENCE)
    check(node)
    print(f"{node.name} has its bridge after {time.monotonic() - began:.0f} s", flush=True)


def check(node: StockMachine) -> None:
    """The short name needs both the name server and the search domain."""
    for command, expected in (
        ("ip -4 -brief address show dev br0 permanent", f" 10.0.0.{node.number}/16"),
        ("ip -4 -brief address show dev vec1", f" 192.168.9.{node.number}/24"),
        ("ip route show default", f"default via {ROUTER} dev br0"),
        ("cat /sys/class/net/br0/address", office_mac(node.name)),
        ("getent ahostsv4 smtp", f"smtp.{DOMAIN}"),
    ):
        if expected not in (output := node.must(command)):
            raise LabError(f"on {node.name}, the output of '{command}' lacks '{expected.strip()}': {output}")
