"""The network of the stock hosts: two Linux bridges in a network namespace that has no route out.

As a process (python3 -m stack.wire_bridges), it logs the records that the guests report, and runs a DHCP server.
"""

import ctypes
import json
import os
import select
import socket
import struct
import subprocess
import threading
import time

from nslab.system import run
from stack import layout
from stack.machine import running
from stack.wire import RECORDS

LINKS = ("office", "direct")
SERVERS = (*layout.NODES, layout.THIRD)
CLIENT = "10.0.0.254"  # the lab's own address in the office network
DOMAIN = "example.com"
NEXT_ZONE = layout.RUN / "dns.next"
CLONE_NEWNET = 0x40000000
ETH_P_ALL = 3
SO_ATTACH_FILTER = 26
LIBC = ctypes.CDLL(None, use_errno=True)


def pid() -> int | None:
    found: int | None = running(layout.RUN / "wire.pid", "stack.wire_bridges")
    return found


def enter() -> None:
    """Moves this thread to the lab's namespace. If the lab is down, the thread gets an empty one."""
    if process := pid():
        with open(f"/proc/{process}/ns/net") as namespace:
            result = LIBC.setns(namespace.fileno(), CLONE_NEWNET)
    else:
        result = LIBC.unshare(CLONE_NEWNET)
    if result != 0:
        raise OSError(ctypes.get_errno(), "cannot enter the network namespace of the lab; run this command as root")


def create() -> None:
    enter()
    run("ip", "link", "set", "lo", "up")
    for index, link in enumerate(LINKS):
        run("ip", "link", "add", link, "address", f"02:00:00:00:0{index}:fe", "up", "type", "bridge")
    for node in (*SERVERS, layout.WITNESS):
        for link in links_of(node):
            run("ip", "tuntap", "add", f"{node}-{link}", "mode", "tap")
            set_cable(node, link, plugged=True)
    run("ip", "address", "add", f"{CLIENT}/16", "dev", "office")
    run("ip", "address", "add", "192.168.9.254/24", "dev", "direct")
    for node in SERVERS:
        set_bmc(node, reachable=True)


def links_of(node: str) -> tuple[str, ...]:
    return LINKS if node in SERVERS else LINKS[:1]


def set_cable(node: str, link: str, plugged: bool) -> None:
    run("ip", "link", "set", f"{node}-{link}", "up", *(("master", link) if plugged else ("nomaster",)))


def set_link(link: str, up: bool) -> None:
    """Isolated ports cannot reach each other, but they still reach the BMCs and the lab."""
    for node in layout.NODES:
        run("bridge", "link", "set", "dev", f"{node}-{link}", "isolated", "off" if up else "on")


def bmc_address(node: str) -> str:
    return f"10.0.9.{layout.number(node)}"


def set_bmc(node: str, reachable: bool) -> None:
    run("ip", "address", "replace" if reachable else "del", f"{bmc_address(node)}/32", "dev", "office", check=reachable)


def office_mac(node: str) -> str:
    return f"02:00:00:00:00:0{layout.number(node)}"


def request_router(names: dict[str, str]) -> None:
    """Gives the next network a default route, a name server with these names, and DHCP reservations for the hosts."""
    NEXT_ZONE.write_text(json.dumps(names))


def serve_names(port: socket.socket, names: dict[str, str]) -> None:
    """Answers DNS queries for IPv4 addresses (RFC 1035, section 4.1)."""
    known = {b"".join(bytes([len(part)]) + part.encode() for part in name.split(".")): name for name in names}
    while True:
        query, client = port.recvfrom(512)
        name, _, rest = query[12:].partition(b"\0")
        record = b""
        if name in known and rest[:2] == b"\0\1":
            record = struct.pack("!HHHIH", 0xC00C, 1, 1, 60, 4) + socket.inet_aton(names[known[name]])
        header = struct.pack("!5H", 0x8580 if name in known else 0x8583, 1, bool(record), 0, 0)
        port.sendto(query[:2] + header + name + b"\0" + rest[:4] + record, client)


def start_router() -> str:
    """Returns the additional settings of the DHCP server."""
    if not NEXT_ZONE.exists():
        return ""
    names = json.loads(NEXT_ZONE.read_text())
    NEXT_ZONE.unlink()
    port = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    port.bind((CLIENT, 53))
    threading.Thread(target=serve_names, args=(port, names), daemon=True).start()
    leases = "".join(f"static_lease {office_mac(node)} 10.0.0.{layout.number(node)}\n" for node in layout.NODES)
    return f"option router {CLIENT}\noption dns {CLIENT}\noption domain {DOMAIN}\n{leases}"


def start_dhcp() -> None:
    leases, settings = layout.RUN / "dhcp.leases", layout.RUN / "dhcp.conf"
    leases.write_text("")
    settings.write_text(
        "interface office\nstart 10.0.0.100\nend 10.0.0.199\nmax_leases 100\noption subnet 255.255.0.0\n"
        f"lease_file {leases}\npidfile {layout.RUN}/dhcp.pid\n{start_router()}"
    )
    subprocess.Popen(["setpriv", "--pdeathsig", "KILL", "busybox", "udhcpd", "-f", settings])


def listen(interface: str) -> socket.socket:
    """A BPF filter passes only the records, because the replication traffic would keep this process busy."""
    load_protocol, if_equal, accept_bytes = (0x28, 0, 0, 0xFFFFF000), 0x15, 0x06
    program = [load_protocol, (if_equal, 0, 1, RECORDS), (accept_bytes, 0, 0, 256), (accept_bytes, 0, 0, 0)]
    code = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *instruction) for instruction in program))
    port = socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM)
    port.setsockopt(socket.SOL_SOCKET, SO_ATTACH_FILTER, struct.pack("HP", len(program), ctypes.addressof(code)))
    port.bind((interface, ETH_P_ALL))
    return port


def main() -> None:
    start_dhcp()
    ports = {listen(f"{node}-{link}"): node for node in SERVERS for link in LINKS}
    (layout.RUN / "wire.pid").write_text(str(os.getpid()))
    with open(layout.RECORDS, "a", buffering=1) as log:
        while True:
            for port in select.select(list(ports), [], [])[0]:
                payload, (_, _, direction, *_) = port.recvfrom(256)
                if direction != socket.PACKET_OUTGOING:
                    text = payload.split(b"\n")[0].decode(errors="replace")
                    log.write(f"{time.monotonic():.3f} {ports[port]} {text}\n")


if __name__ == "__main__":
    main()
