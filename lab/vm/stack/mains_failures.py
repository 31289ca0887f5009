"""Cuts a server's mains power at random moments, with a witness and a writing VM on each server."""

import contextlib
import random
import time
from dataclasses import dataclass

from stack import failure_setups, journal, lan_client, layout, records
from stack.failure_table import Guest, Result, select
from stack.machine import LabError
from stack.migration_cuts import PROMOTED, await_line
from stack.scenarios import STOCK, scenario, writes
from stack.single_failures import MAX_OBSERVATION, TableRun, Trial
from stack.xen_tutorial import VM

SCENARIO = "mains-failures"
FAILURES = 10
MIGRATIONS = 4
# Seconds
MAX_MIGRATION = 6  # from the promotion of the target
MAX_PAUSE = 25  # A VM that waits for the peer's watchdog pauses for more than 35 s.
IN_FLIGHT = 1  # for the report of a record that was written before the failure


@dataclass(frozen=True)
class Failure:
    hits_first_vm: bool
    during_migration: bool
    delay: float
    outlasts_fence: bool  # Otherwise the power returns when the other VM writes again.


def choose(seed: int) -> list[Failure]:
    """The migrations lose their source and their target in turn."""
    dice = random.Random(seed)
    failures = [
        Failure(number % 2 == 0, number < MIGRATIONS, dice.uniform(0, MAX_MIGRATION), number % 3 == 0)
        for number in range(FAILURES)
    ]
    dice.shuffle(failures)
    return failures


def fail(trial: Trial, failure: Failure) -> tuple[str, bool]:
    """Returns the result, and whether the uninvolved VM was spared. Raises an error for a lost record."""
    lab = trial.lab
    lab.wait("the cluster is ready", trial.is_ready, 180, pause=1)
    trial.place_second_vm()
    trial.await_guests()
    before = trial.latest_records()
    source = lab.nodes[before[VM].node]
    target = lab.nodes[layout.other(source.name)]
    victim, survivor = (source, target) if failure.hits_first_vm else (target, source)
    other = failure_setups.SECOND_VM if failure.hits_first_vm else VM
    if failure.during_migration:
        offset = (target.directory / "journal").stat().st_size
        lab.hactl(source, f"migrate {VM} --to {target.name} --yes --no-wait")
        await_line(target, offset, PROMOTED)
    time.sleep(failure.delay)

    trial.run.act(f"{victim.name} loses its mains power")
    start = time.monotonic()
    trial.inject(victim)
    off = time.monotonic() + IN_FLIGHT
    is_involved = failure.during_migration and other == VM
    awaited = trial.vms if failure.outlasts_fence else (other,)
    lab.wait("the guests write", lambda: all(writes(vm, survivor.name, off) for vm in awaited), MAX_OBSERVATION)
    pause = trial.gaps(other, start)[0]
    outage = time.monotonic() - start
    trial.repair()
    if failure.during_migration:
        lab.hactl(survivor, "cleanup --yes --timeout 5min", MAX_OBSERVATION)

    restarted = records.latest(other).boot != before[other].boot
    migration = f"{failure.delay:.1f} s into a migration from {source.name}"
    moment = migration if failure.during_migration else "no migration"
    text = (
        f"{victim.name:5} off for {outage:3.0f} s, {moment + ':':36} {other:4} pauses for {pause:4.1f} s"
        f"{' (it was migrating)' if is_involved else ''}{', and restarts' if restarted else ''}"
    )
    return text, is_involved or (pause <= MAX_PAUSE and not restarted)


def mains_failures(run: TableRun) -> None:
    """Ten mains failures with a witness, four of them during a migration. No record is lost. See --seed."""
    failure_setups.prepare(run.lab, "witness", default_timeouts=True)
    row = select("witness/mains/active")[0]
    result = Result(str(row), "default", guests=[Guest(vm, False) for vm in failure_setups.ADDRESSES])
    lines = []
    with contextlib.ExitStack() as pings:
        replies = {vm: pings.enter_context(lan_client.pinging(ip)) for vm, ip in failure_setups.ADDRESSES.items()}
        for number, failure in enumerate(choose(run.options.seed), 1):
            try:
                lines.append(fail(Trial(run, row, result, replies), failure))
            finally:
                journal.keep(run.lab, f"{SCENARIO}-{number}")
            run.say(f"failure {number}: {lines[-1][0]}")
    print(*(text for text, _ in lines), sep="\n", flush=True)
    for guest in result.guests:
        run.say(f"both replicas have all {guest.records_on_both_replicas} records of {guest.vm}")
    if not all(spared for _, spared in lines):
        raise LabError(f"an uninvolved VM has restarted, or has paused for more than {MAX_PAUSE} s")


scenario(SCENARIO, hosts=STOCK)(mains_failures)
