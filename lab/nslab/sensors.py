"""The sensors of a lab's BMC. Each value is a file that the IPMI and Redfish simulators read."""

from enum import Enum
from pathlib import Path


class Part(Enum):
    """The sensor's name, and its raw IPMI value when the part is healthy and when it has failed."""

    POWER_SUPPLY_1 = ("PSU 1", 0b01, 0b11)  # bit 0: present, bit 1: failed
    POWER_SUPPLY_2 = ("PSU 2", 0b01, 0b11)
    FAN = ("Fan 1", 60, 0)  # in units of 100 RPM
    TEMPERATURE = ("Inlet Temp", 22, 55)

    def __init__(self, label: str, healthy: int, failed: int) -> None:
        self.label = label
        self.healthy = healthy
        self.failed = failed


class Sensors:
    def __init__(self, directory: Path) -> None:
        self._directory = directory

    def path(self, part: Part) -> Path:
        return self._directory / f"sensor-{part.name.lower()}"

    def read(self, part: Part) -> int:
        return int(self.path(part).read_text())

    def fail(self, part: Part) -> None:
        self._write(part, part.failed)

    def repair(self, part: Part) -> None:
        self._write(part, part.healthy)

    def repair_all(self) -> None:
        for part in Part:
            self.repair(part)

    def _write(self, part: Part, value: int) -> None:
        temporary = self.path(part).with_suffix(".new")
        temporary.write_text(f"{value}\n")
        temporary.replace(self.path(part))
