"""Fails each part of a cluster in turn, and compares the guests' view with the prediction of "hactl doctor"."""

import argparse
import contextlib
import json
import os
import time
from datetime import UTC, datetime
from typing import Any, Protocol

from stack import (
    disk_files,
    failure_setups,
    journal,
    lan_client,
    layout,
    pacemaker,
    records,
    stock,
    stock_faults,
    wire_bridges,
)
from stack.busy_faults import backing_device
from stack.failure_table import (
    DEFAULT_ROWS,
    DEFAULT_TIMEOUTS,
    FROZEN,
    ROWS,
    SURVIVOR_IS_RESET,
    Guest,
    Outcome,
    Phase,
    Result,
    Row,
    Table,
    longest_gap,
    markdown_line,
    select,
    violations,
)
from stack.faulty_disk import DiskState
from stack.lab import DETECTION
from stack.machine import LabError
from stack.scenarios import STOCK, scenario
from stack.stock import StockMachine
from stack.volume_faults import is_healthy
from stack.xen_tutorial import RECORDS_OFFSET, VM, Run

# Seconds. A fault lasts until the guests have worked for STEADY, and until the cluster's timeouts have expired.
STEADY = 8
MAX_STEADY_GAP = 2.5
MIN_OBSERVATION = {"bmc": 10, "disk-errors": 15, "mains": 50}
DEFAULT_MIN_OBSERVATION = 25
MAX_OBSERVATION = 120
MAX_SLOW_RECOVERY = 360  # includes hanging-disk-timeout, or the boot of two hosts
MAX_PACEMAKER_MOVE = 300  # Its shell agents need minutes on a busy machine, which must not count as waiting.

# For each VM. Together, they queue 5 s of work on a rotating disk, for 30 s.
BUSY_WRITES = "-w -t none -i native -d 256 -c 1500 -s 4096 -S 32768 -o 72M"

NAS_UNWRITABLE = "fence-disk-unwritable"
NAS_PROBLEMS = ("fence-disk-unreadable", NAS_UNWRITABLE)

# The fields that identify a part in doctor's "whatIf".
DOCTOR_PARTS = {
    "server": {"part": "SERVER"},
    "mains": {"part": "MAINS_POWER"},
    "bmc": {"part": "BMC"},
    "disk-errors": {"part": "DISK"},
    "disk-hang": {"part": "HANGING_DISK"},
    "lan": {"part": "LINK", "interfaceName": "br0"},
    "direct": {"part": "LINK", "interfaceName": "vec1"},
    "daemon": {"part": "DAEMON"},
    "witness": {"part": "WITNESS"},
}


class TableRun(Run, Protocol):
    options: argparse.Namespace


def add_options(parser: argparse.ArgumentParser) -> None:
    def rows(pattern: str) -> list[Row]:
        if found := select(pattern):
            return list(found)
        raise argparse.ArgumentTypeError(f"no row matches '{pattern}'; the rows are: {', '.join(map(str, ROWS))}")

    group = parser.add_argument_group("single-failures")
    selection = "run only these rows, such as pair/daemon or '*/mains/idle'; can be repeated"
    group.add_argument("--row", dest="rows", type=rows, action="append", metavar="SETUP[/PART[/ROLE]]", help=selection)
    group.add_argument("--resume", action="store_true", help="skip the rows that have passed, even with other packages")
    group.add_argument("--default-timeouts", action="store_true", help="use the default timeouts, not LAB_DETECTION")


class Trial:
    """Measures one row."""

    def __init__(self, run: Run, row: Row, result: Result, replies: dict[str, list[float]]) -> None:
        self.run, self.lab, self.row, self.result, self.replies = run, run.lab, row, result, replies
        self.uses_had = row.setup != "pacemaker"
        self.vms = tuple(replies)

    def is_ready(self) -> bool:
        if not self.uses_had:
            return bool(pacemaker.is_idle(self.lab))
        status = self.lab.status()
        if any(problem.get("code") in NAS_PROBLEMS for problem in status.get("problems", [])):
            return False
        return bool(status.get("settled")) and all(
            node["standing"] == "MEMBER" and all(link["state"] == "UP" for link in node["links"])
            for node in status["nodes"]
        )

    def boot_ids(self) -> dict[str, str]:
        return {node.name: node.must("echo $(</proc/sys/kernel/random/boot_id)") for node in self.lab.each()}

    def predict(self, victim: StockMachine, survivor: StockMachine) -> None:
        status = self.lab.status()
        self.result.leader, self.result.detection = status["leader"], status["detection"]["inForce"]
        if not self.row.is_predicted():
            return
        # After the previous row has restarted a daemon, the doctor predicts nothing until it has new evidence.
        deadline = time.monotonic() + MAX_OBSERVATION
        while "UNKNOWN" in (entry := self.ask_doctor(victim, survivor)).values() and time.monotonic() < deadline:
            self.run.say(f"the doctor does not know yet: {entry['text']}")
            time.sleep(5)
        for guest in self.result.guests:
            guest.predicted = entry.get("vmsOnNode" if guest.on_failed_node else "vmsOnOtherNodes")

    def ask_doctor(self, victim: StockMachine, survivor: StockMachine) -> dict[str, Any]:
        output = survivor.run("hactl doctor -o json 2>/dev/null")[1]
        (layout.RUN / "doctor.json").write_text(output)
        try:
            entries = json.loads(output).get("whatIf", [])
        except ValueError:
            raise LabError(f"hactl doctor printed no JSON: {output[:200]}") from None
        wanted = DOCTOR_PARTS[self.row.part] | {"node": victim.name}
        return next((entry for entry in entries if wanted.items() <= entry.items()), {})

    def fill_nas_and_lose(self, victim: StockMachine) -> None:
        lab, survivor = self.lab, self.lab.nodes[layout.other(victim.name)]

        def is_suspended() -> bool:
            suspended = lab.status(survivor).get("quorum", {}).get("tieBreakerSuspended")
            return bool(suspended) and NAS_UNWRITABLE in self.problems(survivor)

        failure_setups.set_nas_writable(lab, False)
        lab.wait("the NAS is reported and suspended", is_suspended, 60, pause=2)
        # The test passes as long as one level works.
        wire_bridges.set_bmc(victim.name, reachable=False)
        if lab.ask(survivor, f"fence test {victim.name}")[0] == 0:
            raise LabError("hactl fence test approved a NAS that refuses writes")
        victim.lose_power()

    def replace_nas_and_lose(self, victim: StockMachine) -> None:
        failure_setups.erase_nas(self.lab)
        self.lab.wait("the NAS is reported", lambda: set(NAS_PROBLEMS) & set(self.problems(victim)), 60, pause=2)
        failure_setups.use_nas(self.lab)
        victim.lose_power()

    def overload_disk(self, victim: StockMachine) -> None:
        """Deep queues of scattered writes, outside the guests' records, must not disconnect the replicas."""
        writer = self.lab.nodes[layout.other(victim.name)]
        disconnections = "dmesg | grep -c 'conn( Connected -> ' || true"
        before = writer.must(disconnections)
        victim.set_disk(DiskState.ROTATING)
        image = "--image-opts driver=raw,file.driver=host_device,file.locking=off,file.filename"
        jobs = "".join(f"qemu-img bench {BUSY_WRITES} {image}=$(drbdadm sh-dev {vm}-disk/0) & " for vm in self.vms)
        script = f"{jobs} sleep 15; grep -o 'pe:[0-9]*' /proc/drbd; for job in $(jobs -p); do wait $job || exit; done"
        self.run.say(writer.must(script, MAX_OBSERVATION))
        if writer.must(disconnections) != before:
            raise LabError("DRBD has disconnected a replica whose disk was only busy")

    def force_quorum_without(self, victim: StockMachine) -> None:
        """The switch shares the victim's power strip, so the survivor loses its peer and the NAS together."""
        lab, survivor = self.lab, self.lab.nodes[layout.other(victim.name)]
        wire_bridges.set_bmc(victim.name, reachable=False)
        wire_bridges.set_cable(layout.WITNESS, "office", plugged=False)
        victim.lose_power()
        time.sleep(DEFAULT_MIN_OBSERVATION)
        survivor.lose_power()  # This replaces the watchdog's reboot, as in the row power-dip.
        wire_bridges.set_cable(layout.WITNESS, "office", plugged=True)
        survivor.power("on")
        lab.wait(f"{survivor.name} answers", lambda: "quorum" in lab.status(survivor), MAX_SLOW_RECOVERY, pause=2)
        time.sleep(DEFAULT_MIN_OBSERVATION)
        if lab.status(survivor)["quorum"]["held"] or any(self.works(vm) for vm in self.vms):
            raise LabError(f"{survivor.name} did not wait for its peer")
        options = f"--off {victim.name} --accept-data-loss --reason unplugged --yes"
        # The command calls drbdadm, so it must run on the server itself.
        self.run.say(survivor.must(f"hactl quorum force {options}", MAX_SLOW_RECOVERY))

    def inject(self, victim: StockMachine) -> None:
        match self.row.part:
            case "server" | "witness":
                victim.lose_power()
            case "mains":
                wire_bridges.set_bmc(victim.name, reachable=False)
                victim.lose_power()
            case "nas-reboot":
                victim.lose_power()
                victim.power("on")
            case "nas-hang":
                wire_bridges.set_cable(victim.name, "office", plugged=False)
            case "second-failure":
                self.lab.witness.lose_power()
                time.sleep(DEFAULT_MIN_OBSERVATION / 2)
                wire_bridges.set_bmc(victim.name, reachable=False)
                victim.lose_power()
            case "power-dip":
                wire_bridges.set_bmc(victim.name, reachable=False)
                self.lab.together(StockMachine.lose_power, [victim, self.lab.witness])
                time.sleep(DEFAULT_MIN_OBSERVATION)
                # The watchdog has fired by now, but User-Mode Linux hangs in a reboot from an interrupt.
                survivor = self.lab.nodes[layout.other(victim.name)]
                survivor.lose_power()
                survivor.power("on")
                self.lab.witness.power("on")
            case "nas-full":
                self.fill_nas_and_lose(victim)
            case "nas-replaced":
                self.replace_nas_and_lose(victim)
            case "disk-busy":
                self.overload_disk(victim)
            case "forced-quorum":
                self.force_quorum_without(victim)
            case "bmc":
                wire_bridges.set_bmc(victim.name, reachable=False)
            case "disk-errors":
                victim.set_disk(DiskState.FAILING)
            case "disk-hang":
                victim.set_disk(DiskState.HANGING)
            case "lan":
                victim.pull_cable("office")
            case "direct":
                self.lab.together(lambda node: node.pull_cable("direct"))
            case "daemon" if self.uses_had:
                victim.must("systemctl kill --kill-whom=main --signal=KILL had")
            case "daemon":
                victim.must("kill -KILL $(pidof pacemaker-controld)")
            case "corosync":
                victim.must("systemctl kill --kill-whom=main --signal=KILL corosync")

    def gaps(self, vm: str, start: float) -> tuple[float, float]:
        now = time.monotonic()
        written = [record.at for record in records.told(vm)]
        return longest_gap(written, start, now), longest_gap(self.replies[vm], start, now)

    def works(self, vm: str, seconds: float = MAX_STEADY_GAP + 1) -> bool:
        return max(self.gaps(vm, time.monotonic() - seconds)) < MAX_STEADY_GAP

    def is_steady(self) -> bool:
        return all(self.works(vm, STEADY) for vm in self.vms)

    def await_guests(self) -> None:
        self.lab.wait("the guests write and answer", lambda: all(map(self.works, self.vms)), 60, pause=1)

    def problems(self, node: StockMachine) -> list[str]:
        status = self.lab.status(node) if self.uses_had else {}
        return sorted({problem["code"] for problem in status.get("problems", []) if problem.get("code")})

    def await_pacemaker(self, victim: StockMachine) -> None:
        """A fenced node stays off until the repair. Queries end with the guest, because they would slow its restart."""

        def has_reacted() -> bool:
            return not victim.pid() or not self.is_steady() or self.is_ready()

        self.lab.wait("Pacemaker has reacted", has_reacted, MAX_OBSERVATION, pause=2)
        time.sleep(MAX_STEADY_GAP)

    def observe(self, victim: StockMachine, survivor: StockMachine) -> None:
        """Waits until all guests work despite the fault, or until the time is up."""
        is_slow = not self.uses_had and self.row.part != "mains"
        limit = MAX_SLOW_RECOVERY if self.row.part in ("disk-hang", *SURVIVOR_IS_RESET) else MAX_OBSERVATION
        deadline = time.monotonic() + (MAX_PACEMAKER_MOVE if is_slow else limit)
        time.sleep(MIN_OBSERVATION.get(self.row.part, DEFAULT_MIN_OBSERVATION))
        # The guest still works, but the cluster may be about to move it.
        if self.row.part == "disk-errors":
            self.lab.wait("the cluster is idle", self.is_ready, MAX_OBSERVATION, pause=2)
        elif self.row.part in ("daemon", "corosync") and not self.uses_had:
            self.await_pacemaker(victim)
        awaits_alert = (self.row.part, self.row.role) == ("disk-hang", "active")
        while not self.is_steady() and time.monotonic() < deadline:
            if awaits_alert and FROZEN not in self.result.problems:
                self.result.problems = self.problems(survivor)
            time.sleep(2)

    def latest_records(self) -> dict[str, Any]:
        return {vm: records.latest(vm) for vm in self.vms}

    def phase(self, vm: str, start: float, before: Any) -> Phase:
        after = records.latest(vm)
        if_working = Outcome.CONTINUE if after.boot == before.boot else Outcome.RESTART
        outcome = if_working if self.works(vm) else Outcome.WAIT
        return Phase(outcome, after.node != before.node, *self.gaps(vm, start), round(time.monotonic() - start, 1))

    def is_redundant(self) -> bool:
        if self.row.setup == "files":
            return self.is_ready() and bool(disk_files.is_redundant(self.run))
        return self.is_ready() and all(is_healthy(self.lab, vm) for vm in self.vms)

    def repair(self) -> None:
        if self.row.setup in ("witness", *failure_setups.WITH_NAS):
            wire_bridges.set_cable(layout.WITNESS, "office", plugged=True)
            self.lab.witness.power("on")
        if self.row.part == "nas-full":
            failure_setups.set_nas_writable(self.lab, True)
        if (self.row.setup, self.row.part) == ("pacemaker", "daemon"):
            # The node has lost its promotion score in the CIB, which would distort the next row.
            self.lab.together(lambda node: node.run("attrd_updater --refresh"))
        has_files = self.row.setup == "files"
        storage = stock_faults.DISK_FILES if has_files else stock_faults.OWN_VOLUME
        stock_faults.recover(self.run, is_ready=self.is_redundant, storage=storage)
        disks = {vm: disk_files.disks(self.run, vm)[0] if has_files else backing_device(vm) for vm in self.vms}
        for node in self.lab.each():
            counts = records.check_disks(node, disks, RECORDS_OFFSET)
        for guest in self.result.guests:
            guest.records_on_both_replicas = counts[guest.vm]
        self.await_guests()

    def place_second_vm(self) -> None:
        lab, vm, first = self.lab, failure_setups.SECOND_VM, records.latest(VM).node
        target, before = first if self.row.role == "idle" else layout.other(first), records.latest(vm)
        if before.node != target:
            lab.hactl(lab.alice, f"migrate {vm} --to {target} --yes --timeout 5min", MAX_SLOW_RECOVERY)
            lab.wait(f"{vm} has moved", lambda: records.latest(vm).node == target and self.is_redundant(), 180, pause=2)
            if records.latest(vm).boot != before.boot:
                raise LabError(f"the migration has restarted {vm}")

    def was_fenced_for_its_disk(self, node: StockMachine) -> bool:
        events = (self.lab.api(self.lab.alice, "/v1/history?limit=1000") or {}).get("events", [])
        return any(event.get("code") == "hanging-disk-fenced" and event["node"] == node.name for event in events)

    def choose_victim_and_survivor(self) -> tuple[StockMachine, StockMachine]:
        first = self.lab.nodes[records.latest(VM).node]
        second = self.lab.nodes[layout.other(first.name)]
        if self.row.part in ("witness", "nas-reboot", "nas-hang"):
            return self.lab.witness, first
        # The cluster fences a server for a hanging disk only once a day.
        if self.row.role == "idle" or (self.row.part == "disk-hang" and self.was_fenced_for_its_disk(first)):
            return second, first
        return first, second

    def measure(self) -> None:
        lab, result = self.lab, self.result
        lab.wait("the cluster is ready", self.is_ready, 180, pause=2)
        if self.uses_had:
            self.place_second_vm()
        victim, survivor = self.choose_victim_and_survivor()
        result.failed_node = victim.name
        result.guests = [Guest(vm, record.node == victim.name) for vm, record in self.latest_records().items()]
        if self.uses_had:
            self.predict(victim, survivor)
        boots, pids = self.boot_ids(), {node.name: node.pid() for node in lab.each()}
        self.await_guests()

        result.started = datetime.now(UTC).isoformat(timespec="seconds")
        self.run.act(f"{self.row}: the fault starts on {victim.name} at {result.started}")
        before, start = self.latest_records(), time.monotonic()
        self.inject(victim)
        self.observe(victim, survivor)
        if self.row.fences_either_server() and survivor.pid() != pids[survivor.name]:
            victim, survivor = survivor, victim
            result.failed_node = victim.name
            result.guests = [Guest(vm, record.node == victim.name) for vm, record in before.items()]
        for guest in result.guests:
            guest.fault = self.phase(guest.vm, start, before[guest.vm])
        before, start = self.latest_records(), time.monotonic()
        result.load_average = round(os.getloadavg()[0], 1)
        result.problems = sorted({*result.problems, *self.problems(survivor)})

        self.run.say("the part is repaired")
        self.repair()
        for guest in result.guests:
            guest.repair = self.phase(guest.vm, start, before[guest.vm])
        result.rebooted = [node for node, boot in self.boot_ids().items() if boot != boots[node]]


def single_failures(run: TableRun) -> None:
    """Fails each part in turn, with a VM on each server: in several setups. See --row."""
    options = run.options
    timeouts = DEFAULT_TIMEOUTS if options.default_timeouts else f"{DETECTION}s"
    table = Table(layout.LAB / "single-failures.json")
    rows = list(dict.fromkeys(row for selection in options.rows or [DEFAULT_ROWS] for row in selection))
    rows.sort(key=lambda row: failure_setups.SETUPS.index(row.setup))
    is_broken = False
    for row in rows:
        if options.resume and table.has_passed(row, timeouts):
            continue
        if is_broken:
            run.lab.end()
        failure_setups.prepare(run.lab, row.setup, options.default_timeouts)
        result = Result(str(row), timeouts, packages=(stock.INSTALLED / "complete").read_text()[:12])
        try:
            with contextlib.ExitStack() as pings:
                replies = {
                    vm: pings.enter_context(lan_client.pinging(failure_setups.ADDRESSES[vm]))
                    for vm in failure_setups.vms_of(row.setup)
                }
                Trial(run, row, result, replies).measure()
        except LabError as error:
            result.errors.append(str(error))
        is_broken = bool(result.errors)
        result.errors += violations(row, result)
        journal.keep(run.lab, str(row).replace("/", "-"))
        table.add(result)
        run.say(markdown_line(result))
    run.say(f"results: {table.file} and {table.file.with_suffix('.md')}")
    if failed := [str(row) for row in rows if not table.has_passed(row, timeouts)]:
        raise LabError(f"these rows failed: {', '.join(failed)}")


scenario("single-failures", hosts=STOCK)(single_failures)
