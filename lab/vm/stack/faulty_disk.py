"""A disk that can fail, hang or be slow, and that has a volatile write cache: faulty_disk.py NAME.raw

The process serves the file to one NBD client on the socket NAME.nbd. The file NAME.state selects the fault. Writes stay
in the memory of the process until the client flushes them, so killing the process loses them.
"""

import enum
import errno
import os
import socket
import struct
import sys
import time
from pathlib import Path

CACHE_BYTES = 32 << 20
CACHE_WRITES = 1000
SEEK_SECONDS = 0.01

# The NBD protocol, with the "oldstyle" handshake.
GREETING = struct.Struct("!8sQQI124x")
REQUEST = struct.Struct("!6xHQQI")
REPLY = struct.Struct("!IIQ")
GREETING_MAGIC, REPLY_MAGIC = 0x420281861253, 0x67446698
HAS_FLAGS, CAN_FLUSH = 1, 4
READ, WRITE, DISCONNECT, FLUSH = range(4)


class DiskState(enum.StrEnum):
    WORKING = enum.auto()
    FAILING = enum.auto()
    HANGING = enum.auto()
    ROTATING = enum.auto()


def get_state(file: Path) -> DiskState:
    return DiskState(file.with_suffix(".state").read_text())


def set_state(file: Path, state: DiskState) -> None:
    new = file.with_suffix(".new")
    new.write_text(state)
    new.replace(file.with_suffix(".state"))


class FaultyDisk:
    def __init__(self, file: Path) -> None:
        self._file = file
        self._descriptor = os.open(file, os.O_RDWR)
        self._cache: list[tuple[int, bytes]] = []

    def read(self, offset: int, length: int) -> bytes:
        result = bytearray(os.pread(self._descriptor, length, offset))
        for position, data in self._cache:
            start, end = max(offset, position), min(offset + length, position + len(data))
            if start < end:
                result[start - offset : end - offset] = data[start - position : end - position]
        return bytes(result)

    def write(self, offset: int, data: bytes) -> None:
        if len(self._cache) >= CACHE_WRITES or sum(len(cached) for _, cached in self._cache) >= CACHE_BYTES:
            self.flush()
        self._cache.append((offset, data))

    def flush(self) -> None:
        for offset, data in self._cache:
            if data != os.pread(self._descriptor, len(data), offset):  # Zeroing a new volume keeps the file sparse.
                os.pwrite(self._descriptor, data, offset)
        self._cache.clear()

    def serve(self, client: socket.socket) -> None:
        size = os.fstat(self._descriptor).st_size
        client.sendall(GREETING.pack(b"NBDMAGIC", GREETING_MAGIC, size, HAS_FLAGS | CAN_FLUSH))
        requests = client.makefile("rb")
        while header := requests.read(REQUEST.size):
            command, cookie, offset, length = REQUEST.unpack(header)
            if command == DISCONNECT:
                return
            payload = requests.read(length) if command == WRITE else b""
            while (state := get_state(self._file)) == DiskState.HANGING:
                time.sleep(0.1)
            if state == DiskState.ROTATING:
                time.sleep(SEEK_SECONDS)
            error, data = 0, b""
            if state == DiskState.FAILING:
                error = errno.EIO
            elif command == READ:
                data = self.read(offset, length)
            elif command == WRITE:
                self.write(offset, payload)
            elif command == FLUSH:
                self.flush()
            else:
                error = errno.EINVAL
            client.sendall(REPLY.pack(REPLY_MAGIC, error, cookie) + data)


def main(file: Path) -> None:
    with socket.create_server(str(file.with_suffix(".nbd")), family=socket.AF_UNIX) as listener:
        FaultyDisk(file).serve(listener.accept()[0])


if __name__ == "__main__":
    main(Path(sys.argv[1]))
