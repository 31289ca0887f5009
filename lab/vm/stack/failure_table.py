"""The rows of the scenario single-failures, their required outcomes, and the result files."""

import enum
import itertools
import json
from collections.abc import Iterable
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import NamedTuple

SURVIVOR_IS_RESET = ("power-dip", "forced-quorum")
MAX_FREEZE = 60  # seconds, for a VM that continues with the default timeouts
DEFAULT_TIMEOUTS = "default"
FROZEN = "writes-frozen"


class Outcome(enum.StrEnum):
    """The values are those of "hactl doctor"."""

    CONTINUE = "CONTINUE"
    RESTART = "RESTART"
    WAIT = "WAIT_FOR_PERSON"


class Row(NamedTuple):
    """The role is that of the failed server. If it is idle, the other server runs both VMs."""

    setup: str
    part: str
    role: str = ""

    def __str__(self) -> str:
        return "/".join(filter(None, self))

    def required(self, on_failed_node: bool) -> Outcome:
        if self.part in SURVIVOR_IS_RESET:
            return Outcome.RESTART
        if (self.setup, self.part) == ("files", "second-failure"):
            return Outcome.WAIT  # A dual-primary volume has no takeover window.
        if not on_failed_node:
            return Outcome.CONTINUE
        if (self.setup, self.part) == ("pair", "mains") or self.part in DOUBLE_FAILURES:
            return Outcome.WAIT
        restarts = self.part in ("server", "mains", "nas-replaced", "disk-hang") or self.fences_either_server()
        return Outcome.RESTART if restarts else Outcome.CONTINUE

    def fences_either_server(self) -> bool:
        """The server that the cluster chooses counts as the failed one."""
        return (self.setup, self.part) == ("files", "direct")

    def is_predicted(self) -> bool:
        return self.part not in UNPREDICTED and not self.fences_either_server()


def rows_of(setup: str, *parts: str) -> list[Row]:
    shared = ("direct", "witness", "nas-reboot", "nas-hang")
    return [Row(setup, part, role) for part in parts for role in ([""] if part in shared else ["idle", "active"])]


PARTS = ("daemon", "lan", "mains", "server", "direct", "bmc", "disk-hang", "disk-errors")
# A server loses its mains after the tie-breaker has failed, or while it reboots.
DOUBLE_FAILURES = ("second-failure", "nas-full", *SURVIVOR_IS_RESET)
UNPREDICTED = (*DOUBLE_FAILURES, "nas-reboot", "nas-hang", "nas-replaced", "disk-busy")
ROWS = [
    Row("pair", "disk-busy", "idle"),
    *rows_of("pair", *PARTS),
    *rows_of("nas", "nas-reboot", "nas-hang", "mains", "second-failure", "nas-full", "forced-quorum"),
    *rows_of("witness", "witness", *PARTS, "second-failure", "power-dip"),
    Row("no-bmc", "disk-busy", "idle"),
    *rows_of("no-bmc", "nas-hang", "disk-hang", "mains", "nas-replaced", "second-failure", "nas-full"),
    *rows_of("files", "server", "mains", "direct", "disk-hang", "second-failure"),
    *rows_of("pacemaker", "daemon", "lan", "corosync", "mains"),
]
# The cluster treats these faults differently on a server without VMs.
IDLE_ROWS = (Row("pair", "daemon", "idle"), Row("pair", "disk-hang", "idle"), Row("pair", "disk-busy", "idle"))
DEFAULT_ROWS = [row for row in ROWS if row in IDLE_ROWS or (row.role != "idle" and row.setup != "pacemaker")]


def select(pattern: str) -> list[Row]:
    """The rows whose names start with these components. "*" matches any component."""
    words = pattern.split("/")
    pairs = itertools.zip_longest
    return [row for row in ROWS if all(word in (None, "*", own) for word, own in pairs(words, row))]


def longest_gap(times: Iterable[float], start: float, end: float) -> float:
    """The longest time without an event, including the time after the last one."""
    points = [start, *(at for at in times if start < at < end), end]
    return round(max(after - before for before, after in itertools.pairwise(points)), 1)


@dataclass
class Phase:
    """The guest's view during a fault or during its repair. Times are in seconds."""

    outcome: str
    moved: bool
    write_gap: float
    ping_gap: float
    duration: float


@dataclass
class Guest:
    vm: str
    on_failed_node: bool
    predicted: str | None = None
    fault: Phase | None = None
    repair: Phase | None = None
    records_on_both_replicas: int = 0


@dataclass
class Result:
    row: str
    timeouts: str
    packages: str = ""
    started: str = ""
    load_average: float = 0
    detection: str | None = None
    failed_node: str = ""
    leader: str | None = None
    guests: list[Guest] = field(default_factory=list)
    problems: list[str] = field(default_factory=list)
    rebooted: list[str] = field(default_factory=list)
    errors: list[str] = field(default_factory=list)


def guest_violations(row: Row, guest: Guest, timeouts: str) -> list[str]:
    fault, repair, required = guest.fault, guest.repair, row.required(guest.on_failed_node)
    if not fault:
        return []
    found = []
    if fault.outcome != required:
        found.append(f"the outcome is {fault.outcome} instead of {required}")
    if row.is_predicted() and guest.predicted != fault.outcome:
        found.append(f"doctor predicted {guest.predicted}")
    if fault.outcome == Outcome.CONTINUE and timeouts == DEFAULT_TIMEOUTS and fault.write_gap > MAX_FREEZE:
        found.append(f"the writes paused for more than {MAX_FREEZE} s")
    if repair and repair.outcome != Outcome.CONTINUE and required != Outcome.WAIT:
        found.append(f"the outcome of the repair is {repair.outcome}")
    return [f"{guest.vm}: {text}" for text in found]


def violations(row: Row, result: Result) -> list[str]:
    """Pacemaker's outcomes are only reported."""
    if row.setup == "pacemaker":
        return []
    found = [text for guest in result.guests for text in guest_violations(row, guest, result.timeouts)]
    if (row.part, row.role) == ("disk-hang", "active") and FROZEN not in result.problems:
        found.append(f"the cluster did not report {FROZEN}")
    is_fenced = (row.part, row.role) == ("disk-hang", "active")
    # One of two nodes gets a grace period only if it has VMs.
    is_fenced |= (row.part, row.role) == ("daemon", "idle") and row.setup != "witness"
    is_fenced |= row.setup == "files" and row.part in ("direct", "disk-hang")
    fails = is_fenced or row.part in ("server", "mains", "nas-replaced", "disk-errors", *DOUBLE_FAILURES)
    if row.part not in SURVIVOR_IS_RESET:
        found += [f"{node} was rebooted" for node in result.rebooted if not fails or node != result.failed_node]
    return found


def describe(guest: Guest) -> str:
    if not (fault := guest.fault):
        return ""
    outcome = fault.outcome + (" and moved" if fault.moved else "")
    return f"{guest.vm}: {outcome}, no writes for {fault.write_gap} s, no ping for {fault.ping_gap} s"


def markdown_line(result: Result) -> str:
    sides = ["; ".join(describe(vm) for vm in result.guests if vm.on_failed_node == side) for side in (True, False)]
    cells = [result.row, result.timeouts, *sides, "; ".join(result.errors) or "passed"]
    return "| " + " | ".join(" ".join(cell.replace("|", "/").split()) for cell in cells) + " |"


class Table:
    """The latest result of each row and each choice of timeouts."""

    def __init__(self, file: Path) -> None:
        self.file = file
        self.results: dict[tuple[str, str], Result] = {}
        for saved in json.loads(file.read_text()) if file.exists() else []:
            guests = [
                Guest(**guest | {name: Phase(**guest[name]) for name in ("fault", "repair") if guest[name]})
                for guest in saved["guests"]
            ]
            self.results[saved["row"], saved["timeouts"]] = Result(**saved | {"guests": guests})

    def has_passed(self, row: Row, timeouts: str) -> bool:
        result = self.results.get((str(row), timeouts))
        return result is not None and not result.errors

    def add(self, result: Result) -> None:
        self.results[result.row, result.timeouts] = result
        ordered = [each for row in ROWS for each in self.results.values() if each.row == str(row)]
        new = self.file.with_suffix(".new")
        new.write_text("[\n" + ",\n".join(json.dumps(asdict(each)) for each in ordered) + "\n]\n")
        new.replace(self.file)
        header = "| Row | Timeouts | VM of the failed server | Other VMs | Checks |"
        self.file.with_suffix(".md").write_text("\n".join([header, "|---" * 5 + "|", *map(markdown_line, ordered), ""]))
