"""The library's switches and BMC simulator for shell scripts. Namespaces are given as paths."""

import argparse
import os
import sys
from pathlib import Path

from nslab import ipmi, redfish
from nslab.network import Switches
from nslab.system import SetupError


def main() -> None:
    parser = argparse.ArgumentParser(prog="python3 -m nslab", description=__doc__)
    parser.add_argument("namespace", help="the network namespace of the switches and BMCs")
    commands = parser.add_subparsers(dest="command", required=True)
    wire = commands.add_parser("wire", help="create the switches and connect nodes to them")
    wire.add_argument("links", type=int)
    wire.add_argument("nodes", nargs="+", metavar="NAME=NAMESPACE")
    bmc = commands.add_parser("bmc", help="run a BMC; reads its password from standard input")
    bmc.add_argument("directory", type=Path)
    bmc.add_argument("address")
    bmc.add_argument("chassis", help="the program that reads and switches the power")
    bmc.add_argument("--protocol", choices=["ipmi", "redfish"], default="ipmi")
    options = parser.parse_args()
    if options.command == "bmc":
        configure = redfish.configure if options.protocol == "redfish" else ipmi.configure
        command = configure(options.directory, options.address, input(), options.chassis)
        os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
        os.execvp("nsenter", ["nsenter", f"--net={options.namespace}", *command])
    switches = Switches(options.namespace, options.links)
    switches.create()
    for node in options.nodes:
        name, _, namespace = node.partition("=")
        switches.connect(name, namespace)
        switches.set_ports(name, switches.links, up=True)


try:
    main()
except SetupError as error:
    sys.exit(f"nslab: {error}")
