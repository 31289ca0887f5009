"""
The oracles: pure functions that turn the lab's own records into a list of violations.

They use nothing from the product's log or fence history. Each violation starts with the name of its rule.
"""

import collections
import itertools
import math
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass

from nslab.power import Action, Cause, PowerEvent


@dataclass(frozen=True)
class Run:
    """One uninterrupted run of a service, from its first record to its last."""

    service: str
    node: str
    first: float
    last: float


@dataclass(frozen=True)
class Acknowledgement:
    revision: int
    configuration: str


def ran_twice(runs: Iterable[Run]) -> list[str]:
    return [
        f"ran twice: {a.service} ran on {a.node} and {b.node} together for {min(a.last, b.last) - b.first:.2f} s"
        for a, b in itertools.combinations(sorted(runs, key=lambda run: run.first), 2)
        if a.service == b.service and b.first < a.last
    ]


def interrupted(runs: Iterable[Run], services: Collection[str], start: float, end: float) -> list[str]:
    """One process of each service must have run from start to end."""
    lasting = {run.service for run in runs if run.first <= start and run.last >= end}
    return [f"interrupted: {service} did not keep running" for service in sorted(set(services) - lasting)]


def lost_revisions(acknowledged: Iterable[Acknowledgement], stored: Mapping[str, Mapping[int, str]]) -> list[str]:
    """`stored` has the text of each revision as each node returns it."""
    return [
        f"lost revision: {node} {'has another text for' if ack.revision in revisions else 'lacks'} {ack.revision}"
        for ack in acknowledged
        for node, revisions in stored.items()
        if revisions.get(ack.revision) != ack.configuration
    ]


def no_survivor(events: Iterable[PowerEvent], hosts: Collection[str]) -> list[str]:
    """
    The hosts must not all be fenced at the same time.

    A fence lasts from the BMC's command until the next power-on. So a host has not survived if it powers its peer on
    again just before the peer's earlier command takes effect.
    """
    commanded: dict[str, float] = {}
    fenced_until: dict[str, float] = {}
    for event in events:
        if event.action is Action.OFF_COMMAND and event.was_on:
            commanded.setdefault(event.node, event.time)
        elif event.action is Action.OFF and event.cause is Cause.BMC:
            fenced_until[event.node] = math.inf
            start = commanded.get(event.node, event.time)
            if all(fenced_until.get(host, -math.inf) > start for host in hosts):
                return [f"no survivor: {' and '.join(sorted(hosts))} powered each other off"]
        elif event.action is Action.ON:
            commanded.pop(event.node, None)
            if fenced_until.get(event.node) == math.inf:
                fenced_until[event.node] = event.time
    return []


def needless_fencing(events: Iterable[PowerEvent], faulty: Collection[str]) -> list[str]:
    """Only faulty nodes may get a power-off command or a watchdog reset."""
    attacked = {
        event.node
        for event in events
        if event.action is Action.OFF_COMMAND or (event.action is Action.OFF and event.cause is not Cause.LAB)
    }
    return [f"needless fencing: {node} was healthy" for node in sorted(attacked.difference(faulty))]


def endless_fencing(events: Iterable[PowerEvent], limit: int) -> list[str]:
    cuts = collections.Counter(e.node for e in events if e.action is Action.OFF and e.cause is not Cause.LAB)
    return [
        f"endless fencing: {node} was powered off {count} times; the limit is {limit}"
        for node, count in sorted(cuts.items())
        if count > limit
    ]


def powered_on_again(events: Sequence[PowerEvent], stay_off: Iterable[tuple[str, float]]) -> list[str]:
    """After the given time, each node must stay off until the lab powers it on."""
    violations = []
    for node, start in stay_off:
        causes = [e.cause for e in events if e.node == node and e.action is Action.ON and e.time >= start]
        if causes[:1] == [Cause.BMC]:
            violations.append(f"powered on again: {node} had to stay off")
    return violations


def misplaced_services(locations: Mapping[str, Sequence[str]], expected: Collection[str]) -> list[str]:
    """Each expected service must run exactly once, and no other service may run."""
    return [
        f"{service} runs on {', '.join(locations.get(service, ())) or 'no node'}"
        + ("" if service in expected else " although it was removed")
        for service in sorted({*locations, *expected})
        if len(locations.get(service, ())) != int(service in expected)
    ]
