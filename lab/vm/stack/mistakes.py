"""Applies ordinary mistakes to a stock host, one at a time, and checks that none of them causes silent harm."""

import argparse
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from functools import partial
from typing import Protocol

from stack import records
from stack.busy_faults import backing_device
from stack.chores import LONG_JOB, VMS, two_vms
from stack.machine import LabError
from stack.mistakes_table import HARMLESS, MISTAKES, REHEARSAL_FAILED, Change, Mistake
from stack.scenarios import STOCK, scenario, writes
from stack.stock_faults import recover
from stack.two_disks import hactl
from stack.volume_faults import PATIENCE, is_healthy
from stack.xen_tutorial import RECORDS_OFFSET, Run

SCENARIO = "mistakes"
HOMES = {"web": "alice", "mail": "bob"}
ROWS = (*(mistake.name for mistake in MISTAKES), "harmless", "failover")
REPORT_SECONDS = 120
CLEAR_SECONDS = 180
POLL_SECONDS = 3
MAX_REHEARSALS = 5


class MistakesRun(Run, Protocol):
    options: argparse.Namespace


@dataclass
class Result:
    name: str
    outcome: str = ""
    noticed: float | None = None  # seconds from the mistake to the report or repair
    cleared: float | None = None  # seconds from the undo to the end of all warnings
    failure: str = ""

    def __str__(self) -> str:
        times = "".join(" " * 9 if took is None else f"{took:7.0f} s" for took in (self.noticed, self.cleared))
        return f"{self.name:35}{times}  {self.outcome}" + (f" FAILED: {self.failure}" if self.failure else "")


def add_options(parser: argparse.ArgumentParser) -> None:
    def rows(word: str) -> list[str]:
        if found := [row for row in ROWS if word in (row, *row.split("/"))]:
            return found
        raise argparse.ArgumentTypeError(f"no row matches '{word}'; the rows are: {', '.join(ROWS)}")

    selection = "run only this row or area, such as drbd-typo or firewalls; can be repeated"
    group = parser.add_argument_group(SCENARIO)
    group.add_argument("--mistake", dest="mistakes", type=rows, action="append", metavar="NAME", help=selection)


class Trial:
    """Runs one row."""

    def __init__(self, run: Run, name: str) -> None:
        self.run, self.lab, self.result = run, run.lab, Result(name)

    def warnings(self) -> dict[str, str]:
        """The texts in the JSON form of the status, by code."""
        if not (status := self.lab.status(self.lab.alice)):
            return {"no-status": "alice does not answer"}
        found = {problem["code"]: problem["text"] for problem in status["problems"]}
        if (failover := status.get("failover") or {}).get("verdict") == "AT_RISK":
            found["failover-at-risk"] = failover["summary"]
        return found

    def measure(self, what: str, condition: Callable[[], bool], limit: float) -> float:
        start = time.monotonic()
        while not condition():
            time.sleep(POLL_SECONDS)
            if time.monotonic() - start > limit:
                raise LabError(f"{what} took more than {limit} s; the status has: {self.warnings()}")
        return time.monotonic() - start

    def is_healthy(self) -> bool:
        return not self.warnings() and all(is_healthy(self.lab, vm) for vm in VMS)

    def migrate(self, vm: str, node: str) -> None:
        if records.latest(vm).node != node:
            hactl(self.run, self.lab.alice, f"migrate {vm} --to {node} --yes --timeout 10min")
            self.lab.wait(f"{vm} writes on {node}", lambda: writes(vm, node), PATIENCE)

    def prepare(self) -> None:
        for vm, node in HOMES.items():
            self.migrate(vm, node)
        self.measure("the recovery before this row", self.is_healthy, CLEAR_SECONDS)

    def boots(self) -> dict[str, str]:
        hosts = {node.name: node.must("cat /proc/sys/kernel/random/boot_id") for node in self.lab.each()}
        return hosts | {vm: records.latest(vm).boot for vm in VMS}

    @contextmanager
    def undisturbed(self, *excused: str) -> Iterator[None]:
        """No host or guest may restart, and both replicas must have all records afterward."""
        before = self.boots()
        yield
        if restarted := [name for name, boot in self.boots().items() if boot != before[name] and name not in excused]:
            raise LabError(f"{', '.join(restarted)} restarted")
        disks = {vm: backing_device(vm) for vm in VMS}
        self.lab.together(lambda node: records.check_disks(node, disks, RECORDS_OFFSET))

    @contextmanager
    def applied(self, changes: Iterable[Change]) -> Iterator[None]:
        with ExitStack() as undo:
            for change in changes:
                undo.callback(self.lab.bob.must, f"set -e; {change.undo}", PATIENCE)
                self.lab.bob.must(f"set -e; {change.apply}", PATIENCE)
            yield

    def is_noticed(self, mistake: Mistake) -> bool:
        if mistake.repaired and self.lab.bob.run(mistake.repaired)[0] == 0:
            self.result.outcome = "repaired"
        for code, text in self.warnings().items():
            if code in mistake.codes:
                self.run.say(text)
                self.result.outcome = code
        return bool(self.result.outcome)

    def rehearse_for(self, mistake: Mistake) -> float:
        """Returns the duration. Only the status counts, because nobody watches a scheduled rehearsal."""
        start = time.monotonic()
        if REHEARSAL_FAILED in mistake.codes:
            self.run.say(self.lab.ask(self.lab.alice, "drill --rehearse --yes", LONG_JOB)[1])
        return time.monotonic() - start

    def make(self, mistake: Mistake) -> None:
        with self.undisturbed():
            with self.applied([mistake.change]):
                took = self.rehearse_for(mistake)
                took += self.measure("the report", lambda: self.is_noticed(mistake), REPORT_SECONDS)
                self.result.noticed = took
            took = self.rehearse_for(mistake)
            self.result.cleared = took + self.measure("the end of the warning", self.is_healthy, CLEAR_SECONDS)

    def harmless(self) -> None:
        """The changes share one waiting period."""
        with self.undisturbed(), self.applied(HARMLESS.values()):
            end = time.monotonic() + REPORT_SECONDS
            while time.monotonic() < end:
                if found := self.warnings():
                    raise LabError(f"false alarm: {found}")
                time.sleep(POLL_SECONDS)
        self.result.outcome = f"no warning for {', '.join(HARMLESS)}"

    def fail_over(self, tolerated: list[Mistake]) -> None:
        with self.applied(mistake.change for mistake in tolerated):
            with self.undisturbed():
                self.migrate("mail", "alice")
                self.migrate("mail", "bob")
            with self.undisturbed("alice", "web"):
                self.run.say("alice loses its power")
                self.lab.alice.lose_power()
                try:
                    self.result.noticed = self.measure("the failover", partial(writes, "web", "bob"), PATIENCE)
                finally:
                    recover(self.run, is_ready=self.is_healthy)
        self.result.outcome = "migrated and failed over" + "".join(f", despite {each.name}" for each in tolerated)


def run_row(run: Run, name: str, action: Callable[[Trial], None]) -> Result:
    trial = Trial(run, name)
    run.say(name)
    try:
        trial.prepare()
        action(trial)
    except LabError as error:
        trial.result.failure = str(error)
    run.say(str(trial.result))
    return trial.result


def mistakes(run: MistakesRun) -> None:
    """Each of 25 ordinary mistakes is repaired, is reported or does no harm. See --mistake."""
    two_vms(run)
    names = {name for rows in run.options.mistakes or [ROWS] for name in rows}
    chosen = [mistake for mistake in MISTAKES if mistake.name in names]
    tolerated = [mistake for mistake in chosen if mistake.is_tolerated]
    results = [run_row(run, each.name, partial(Trial.make, mistake=each)) for each in chosen if not each.is_tolerated]
    if "harmless" in names:
        results.append(run_row(run, "harmless", Trial.harmless))
    if tolerated or "failover" in names:
        results.append(run_row(run, "failover", partial(Trial.fail_over, tolerated=tolerated)))
    print(f"\n{'row':35}{'noticed':>9}{'cleared':>9}  result", *results, sep="\n", flush=True)
    if failed := [result.name for result in results if result.failure]:
        raise LabError(f"these rows have failed: {', '.join(failed)}")
    if sum(result.outcome == REHEARSAL_FAILED for result in results) > MAX_REHEARSALS:
        raise LabError(f"more than {MAX_REHEARSALS} mistakes needed a rehearsal")


scenario(SCENARIO, hosts=STOCK)(mistakes)
