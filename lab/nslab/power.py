"""The power log: every power command and power change, as the lab's hardware saw it."""

import enum
import threading
import time
from collections.abc import Callable
from dataclasses import dataclass


class Action(enum.Enum):
    OFF_COMMAND = "power-off command"
    OFF = "powered off"
    ON = "powered on"


class Cause(enum.Enum):
    BMC = "BMC"  # the cluster asked for it
    WATCHDOG = "watchdog"
    LAB = "lab"  # an injected fault or a simulated administrator


@dataclass(frozen=True)
class PowerEvent:
    time: float  # time.monotonic()
    node: str
    action: Action
    cause: Cause
    was_on: bool = True  # the power state before the event

    def __str__(self) -> str:
        unchanged = " (already off)" if self.action is Action.OFF_COMMAND and not self.was_on else ""
        return f"{self.node}: {self.action.value}{unchanged} [{self.cause.value}]"


class PowerLog:
    def __init__(self, note: Callable[[str], None]) -> None:
        self.note = note
        self._events: list[PowerEvent] = []
        self._lock = threading.Lock()

    def add(self, node: str, action: Action, cause: Cause, was_on: bool) -> None:
        with self._lock:
            event = PowerEvent(time.monotonic(), node, action, cause, was_on)
            self._events.append(event)
        self.note(str(event))

    def since(self, start: float = 0) -> list[PowerEvent]:
        with self._lock:
            return [event for event in self._events if event.time >= start]

    def fenced(self, start: float = 0) -> list[str]:
        """Returns the node of each power cut by a BMC or a watchdog."""
        return [e.node for e in self.since(start) if e.action is Action.OFF and e.cause is not Cause.LAB]
