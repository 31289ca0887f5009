"""Two nodes in namespaces, each with had, libvirtd, sshd and a BMC. A shared file stands in for DRBD. Needs root."""

import argparse
import os
import signal
import subprocess
import sys
from pathlib import Path

from kvmlab import benchmark, hardware, migration_benchmark, scenarios
from kvmlab.cluster import Failure, running_cluster
from kvmlab.guest import Guest
from nslab import builds, had
from nslab.node import enter_command, init_pid
from nslab.sensors import Part, Sensors
from nslab.system import ENVIRONMENT, SetupError, interrupt_on_termination, run

ALL_SCENARIOS = scenarios.SCENARIOS | scenarios.NATIVE_SCENARIOS | {"evacuate": hardware.evacuate}
PARTS = {part.name.lower().replace("_", "-"): part for part in Part}

INSTRUCTIONS = """\
The VM '{guest}' is running. The nodes are n1 and n2, and eth1 is the replication link. In another terminal, try:

  lab/kvm run {directory}/n1 hactl status
  lab/kvm run {directory}/n1 ip link set eth1 down
  lab/kvm power {directory}/n1 off
  lab/kvm check {directory}

The logs are in {directory}/n1/log. To remove the cluster, press Ctrl-C or run: kill {pid}"""


def _scenario(name: str) -> str:
    if name not in ALL_SCENARIOS:
        raise argparse.ArgumentTypeError(f"expected one of {', '.join(ALL_SCENARIOS)}")
    return name


def _count(text: str) -> int:
    if not text.isdecimal() or not 1 <= int(text) <= 200:
        raise argparse.ArgumentTypeError("expected a number from 1 to 200")
    return int(text)


def _mib(text: str) -> int:
    if not text.isdecimal() or not 1 <= int(text) <= 2048:
        raise argparse.ArgumentTypeError("expected a number from 1 to 2048")
    return int(text)


def _parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(prog="lab/kvm", description=__doc__)
    commands = parser.add_subparsers(dest="command", required=True)
    test = commands.add_parser("test", help="inject faults, and check the guest's records")
    optional = " ".join(name for name in ALL_SCENARIOS if name not in scenarios.SCENARIOS)
    names = f"default: {' '.join(scenarios.SCENARIOS)}; only on request: {optional}"
    test.add_argument("scenarios", nargs="*", type=_scenario, help=names)
    bench = commands.add_parser("bench", help="measure the cost of many idle guests, or a live migration")
    bench.add_argument("counts", nargs="*", type=_count, default=[1, 10, 25, 50], help="default: 1 10 25 50")
    bench.add_argument("--migrate", type=_mib, metavar="MIB", help="compare migrations of this much memory with virsh")
    bench.add_argument("--runs", type=_count, default=4, help="migrations of each kind (4)")
    bench.add_argument("--transport", choices=["native", "tunnel"], help="default: both")
    up = commands.add_parser("up", help="start a cluster with one guest, and keep it running")
    up.add_argument("--evacuation", action="store_true", help="monitor the hardware, and evacuate a faulty node")
    for command in (test, bench, up):
        command.add_argument("--build", default=builds.ROOT, help="a built checkout, a distribution or a Git commit")
        command.add_argument("--detection", type=_count, default=4, help="failure detection timeout in seconds (4)")
        command.add_argument("--keep", action="store_true", help="keep the logs even if nothing fails")
    inside = commands.add_parser("run", help="run a command on a node of a running cluster")
    power = commands.add_parser("power", help="power a node of a running cluster off or on")
    sensor = commands.add_parser("sensor", help="fail or repair a part that the BMC of a node monitors")
    for command in (inside, power, sensor):
        command.add_argument("node", type=Path, help="the node's directory, as printed by 'up'")
    inside.add_argument("words", nargs=argparse.REMAINDER, help="the command; default: a shell")
    power.add_argument("state", choices=["off", "on"])
    sensor.add_argument("action", choices=["fail", "repair"])
    sensor.add_argument("part", choices=PARTS)
    check = commands.add_parser("check", help="check the guest's records in a running cluster")
    check.add_argument("directory", type=Path)
    return parser


def _run_on(node: Path, words: list[str]) -> None:
    pid = init_pid(node)
    if not pid:
        raise SetupError(f"{node} is not the directory of a running node")
    path = f"{(node / 'build').resolve()}/ha/bin:{ENVIRONMENT['PATH']}"
    environment = ENVIRONMENT | {"PATH": path, "HOME": "/run/disk/root", "TERM": os.environ.get("TERM", "dumb")}
    command = [*enter_command(pid), *(words or ["bash"])]
    os.execvpe(command[0], command, environment)


def _set_sensor(node: Path, action: str, part: Part) -> None:
    sensors = Sensors(node / "bmc")
    if not sensors.path(part).exists():
        raise SetupError(f"{node} is not the directory of a node; expected one that 'lab/kvm up' printed")
    (sensors.fail if action == "fail" else sensors.repair)(part)


def _check(directory: Path) -> None:
    guest = Guest(directory, scenarios.GUEST)
    records = guest.acknowledged()
    if not records:
        raise SetupError(f"{directory} has no records; expected the directory that 'lab/kvm up' printed")
    print(f"Acknowledged records: {len(records)}. Boots: {guest.boots()}. Last writer: {records[-1].node}.")
    if violations := guest.violations():
        raise Failure("; ".join(violations))
    print("All records are on the disk, and each had one writer.")


def _with_new_cluster(options: argparse.Namespace) -> None:
    with running_cluster(builds.prepare(options.build), options.detection) as cluster:
        if options.keep:
            print(f"Logs: {cluster.keep_logs()}", flush=True)
        if options.command == "test":
            names = options.scenarios or scenarios.SCENARIOS
            scenarios.run_all(cluster, [(name, ALL_SCENARIOS[name]) for name in names])
        elif options.command == "bench" and options.migrate:
            transports = [options.transport] if options.transport else ["native", "tunnel"]
            migration_benchmark.measure(cluster, options.migrate, options.runs, transports)
        elif options.command == "bench":
            benchmark.measure(cluster, options.counts)
        else:
            scenarios.start_guest(cluster)
            if options.evacuation:
                print(f"Alerts: {hardware.enable(cluster)}")
            directory = cluster.lab.directory
            print(INSTRUCTIONS.format(guest=scenarios.GUEST, directory=directory, pid=os.getpid()), flush=True)
            signal.pause()


def main() -> int:
    options = _parser().parse_args()
    interrupt_on_termination()
    try:
        if options.command == "run":
            _run_on(options.node.resolve(), options.words)
        elif options.command == "power":
            run("nc", "-U", options.node.resolve() / "bmc/socket", stdin=f"{options.state} wait\n")
        elif options.command == "sensor":
            _set_sensor(options.node, options.action, PARTS[options.part])
        elif options.command == "check":
            _check(options.directory)
        else:
            _with_new_cluster(options)
    except (Failure, had.ApiError, subprocess.TimeoutExpired) as error:
        print(f"FAILED: {error}", file=sys.stderr)
        return 1
    except SetupError as error:
        print(f"lab/kvm: {error}", file=sys.stderr)
        return 2
    except KeyboardInterrupt:
        return 130
    return 0
