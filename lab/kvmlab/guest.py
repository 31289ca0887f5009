"""A guest's disk and domain XML, and the oracle, which uses neither had nor libvirt."""

import collections
import os
import re
import struct
import uuid
from dataclasses import dataclass
from pathlib import Path

from nslab.node import Node
from nslab.system import read_proc, run

SECTOR_BYTES = 512
SECTORS = 1 << 23  # enough for five days, in a sparse file
FILLER_MIB = 56
BASE_MIB = 64

# A record has its number and its boot, twice. A migration or a crash can cut an acknowledgment in two, and the
# repetition keeps the parts of different records from being read as one.
RECORD = re.compile(rb"REC:(.{8})\1", re.DOTALL)

# The disk bypasses libvirt, which refuses to migrate a guest with a local file. QEMU's file lock is off, because it
# would stop a second writer here, but not on DRBD.
DOMAIN = """\
<domain type='qemu'>
  <name>{name}</name>
  <uuid>{uuid}</uuid>
  <memory unit='MiB'>{mib}</memory>
  <os><type arch='x86_64' machine='pc'>hvm</type></os>
  <features><acpi/></features>
  <devices>
    <emulator>/usr/bin/qemu-system-x86_64</emulator>
    <controller type='usb' model='none'/>
    <memballoon model='none'/>
    <serial type='pty'/>
  </devices>
  <commandline xmlns='http://libvirt.org/schemas/domain/qemu/1.0'>
    <arg value='-drive'/><arg value='if=ide,format=raw,file.locking=off,file={disk}'/>
    <arg value='-chardev'/><arg value='file,id=acks,append=on,path=/var/log/{name}.acks'/>
    <arg value='-device'/><arg value='isa-debugcon,chardev=acks'/>{filler}
  </commandline>
</domain>
"""
FILLER = "\n    <arg value='-device'/><arg value='loader,force-raw=on,addr=0x200000,file={}'/>"


@dataclass(frozen=True, order=True)
class Record:
    number: int
    boot: int
    node: str
    content: bytes


class Guest:
    def __init__(self, lab_directory: Path, name: str) -> None:
        self.name = name
        self.disk = lab_directory / f"{name}.disk"
        self.xml = lab_directory / f"{name}.xml"
        self._logs = sorted(lab_directory.glob("*/log"))

    def create(self, idle: bool, used_mib: int = 0) -> None:
        """With used_mib, the guest gets that much more memory for fill_memory()."""
        symbols = (f"--defsym=IDLE={int(idle)}", f"--defsym=SECTORS={SECTORS}")
        run("as", "--32", *symbols, "-o", self.disk, Path(__file__).with_name("guest.s"))
        run("objcopy", "--output-target=binary", "--only-section=.text", self.disk)
        os.truncate(self.disk, SECTORS * SECTOR_BYTES)
        filler = ""
        if not idle and not used_mib:
            # Empty memory would migrate too quickly for a fault to hit the migration.
            file = self.disk.with_suffix(".filler")
            file.write_bytes(b"\1" * (FILLER_MIB << 20))
            filler = FILLER.format(file)
        mib = BASE_MIB + used_mib
        self.xml.write_text(DOMAIN.format(name=self.name, uuid=uuid.uuid4(), mib=mib, disk=self.disk, filler=filler))

    def fill_memory(self, host: Node, used_mib: int) -> None:
        """Writes random data into the running guest. A filler file would be loaded again on each migration target."""
        pid = next(pid for pid in host.processes() if f"\0guest={self.name}," in read_proc(pid, "cmdline"))
        mappings = re.findall(r"(?m)^(\w+)-(\w+) rw-p", read_proc(pid, "maps"))
        size = (BASE_MIB + used_mib) << 20
        start = next(int(first, 16) for first, end in mappings if int(end, 16) - int(first, 16) == size)
        data = os.urandom(1 << 20)
        with open(f"/proc/{pid}/mem", "r+b", buffering=0) as memory:
            memory.seek(start + (BASE_MIB // 2 << 20))  # The BIOS uses both ends of the memory.
            for _ in range(used_mib):
                memory.write(data)

    def acknowledgment_file(self, node: str) -> Path:
        return self.disk.parent / node / "log" / f"{self.name}.acks"

    def acknowledged(self) -> list[Record]:
        records = []
        for log in self._logs:
            file = self.acknowledgment_file(log.parent.name)
            for match in RECORD.finditer(file.read_bytes() if file.exists() else b""):
                number, boot = struct.unpack("<II", match[1])
                records.append(Record(number, boot, log.parent.name, match[0]))
        return sorted(records)

    def boots(self) -> int:
        return len({record.boot for record in self.acknowledged()})

    def duplicates(self) -> list[int]:
        """Each copy of a guest has its own counter, so a second copy or a resumed old copy repeats a number."""
        counts = collections.Counter(record.number for record in self.acknowledged())
        return [number for number, count in counts.items() if count > 1]

    def lost(self) -> list[int]:
        with open(self.disk, "rb") as disk:
            return [
                record.number
                for record in self.acknowledged()
                if os.pread(disk.fileno(), len(record.content), record.number * SECTOR_BYTES) != record.content
            ]

    def violations(self) -> list[str]:
        found = {"had two writers": self.duplicates(), "are not on the disk": self.lost()}
        return [
            f"{self.name}: {len(numbers)} acknowledged records {problem}; the first is number {numbers[0]}"
            for problem, numbers in found.items()
            if numbers
        ]
