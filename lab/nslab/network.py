"""Switches and cables between network namespaces, and firewalls inside them."""

import itertools
from collections.abc import Iterable, Sequence

from nslab.system import Undo, run

_table_numbers = itertools.count()


def ip(namespace: str, commands: Iterable[str], check: bool = True) -> None:
    """Runs ip(8) commands in the network namespace with this path."""
    run("nsenter", f"--net={namespace}", "ip", "-force", "-batch", "-", stdin="\n".join(commands) + "\n", check=check)


class Switches:
    """One bridge for each link, named switch0, switch1 and so on, in a network namespace that exists."""

    def __init__(self, namespace: str, count: int) -> None:
        self.namespace = namespace
        self.links = range(count)

    def create(self) -> None:
        commands = ["link set lo up"]
        for link in self.links:
            # Without a fixed MAC address a bridge borrows one from a port and changes it when that port is removed.
            # Clients then send to the old address for seconds, which would look like a slow failover.
            commands += [
                f"link add switch{link} address 02:99:00:{link:02x}:ff:00 type bridge forward_delay 0 mcast_snooping 0",
                f"link set switch{link} up",
            ]
        ip(self.namespace, commands)

    def connect(self, node: str, namespace: str) -> None:
        """Creates eth0, eth1 and so on in the node's namespace. Both ends of each cable start down."""
        commands = []
        for link in self.links:
            commands += [
                f"link add {node}-{link} type veth peer name eth{link} netns {namespace}",
                f"link set {node}-{link} master switch{link}",
            ]
        ip(self.namespace, commands)

    def disconnect(self, node: str) -> None:
        # The kernel may already have removed the cables along with the node's namespace.
        ip(self.namespace, [f"link delete {node}-{link}" for link in self.links], check=False)

    def set_ports(self, node: str, links: Iterable[int], up: bool) -> None:
        ip(self.namespace, [f"link set {node}-{link} {'up' if up else 'down'}" for link in links])


def packet_loss(percent: int, match: str = "meta l4proto udp") -> str:
    """Returns a firewall rule that drops this share of the matching packets."""
    return f"{match} numgen random mod 100 < {percent} drop"


def add_firewall(namespace: str, incoming: Sequence[str] = (), outgoing: Sequence[str] = ()) -> Undo:
    """Adds nftables rules in a table of their own, so that several sets of rules can be active together."""
    table = f"table inet lab{next(_table_numbers)}"
    lines = [table + " {"]
    for hook, rules in (("input", incoming), ("output", outgoing)):
        lines += [f"chain {hook} {{", f"type filter hook {hook} priority 0", *rules, "}"]
    nft = ("nsenter", f"--net={namespace}", "nft", "-f", "-")
    run(*nft, stdin="\n".join([*lines, "}\n"]))

    def remove() -> None:
        run(*nft, stdin=f"delete {table}\n", check=False)  # A reboot has already removed it.

    return remove
