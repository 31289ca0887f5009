"""Measures the service gap from outside the nodes, with ICMP echo requests."""

import ctypes
import itertools
import os
import select
import socket
import struct
import threading
import time
from concurrent.futures import ThreadPoolExecutor

CLONE_NEWNET = 0x40000000
ECHO_REQUEST, ECHO_REPLY = 8, 0
HEADER = struct.Struct("!BBHHH")  # type, code, checksum, identifier, sequence number
IP_HEADER_SIZE = 20

_identifiers = itertools.count(1)


def _open_socket(namespace: str) -> socket.socket:
    """Moves the calling thread into the namespace."""
    with open(namespace) as file:
        if ctypes.CDLL(None, use_errno=True).setns(file.fileno(), CLONE_NEWNET) != 0:
            raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()), namespace)
    return socket.socket(socket.AF_INET, socket.SOCK_RAW, socket.IPPROTO_ICMP)


def _request(identifier: int, sequence: int) -> bytes:
    total = (ECHO_REQUEST << 8) + identifier + sequence
    return HEADER.pack(ECHO_REQUEST, 0, ~(total % 0xFFFF) & 0xFFFF, identifier, sequence)


class Ping:
    """Sends requests from the network namespace until stop() is called."""

    def __init__(self, namespace: str, address: str, interval: float = 0.02) -> None:
        self.replies: list[tuple[float, float]] = []  # when the request was sent, and when its reply arrived
        self._address = address
        self._interval = interval
        self._stopped = threading.Event()
        with ThreadPoolExecutor(1) as short_lived_thread:
            self._socket = short_lived_thread.submit(_open_socket, namespace).result()
        self._thread = threading.Thread(target=self._run, daemon=True)
        self._thread.start()

    def stop(self) -> None:
        self._stopped.set()
        self._thread.join()
        self._socket.close()

    def gap(self, start: float) -> tuple[float, float | None]:
        """Returns the length of the longest gap that ends after the given time, and the time of its end."""
        # A gap ends when the reply arrives: requests are queued while ARP has no answer.
        gaps = [(end - sent, end) for (sent, _), (_, end) in itertools.pairwise(self.replies) if end > start]
        return max(gaps) if gaps else (0, None)

    def _run(self) -> None:
        own, sent = next(_identifiers), {}
        for sequence in itertools.cycle(range(0x10000)):
            if self._stopped.is_set():
                return
            sent[sequence] = now = time.monotonic()
            try:
                self._socket.sendto(_request(own, sequence), socket.MSG_DONTWAIT, (self._address, 0))
            except OSError:
                del sent[sequence]
            while select.select([self._socket], [], [], max(0, now + self._interval - time.monotonic()))[0]:
                kind, _, _, identifier, answered = HEADER.unpack_from(self._socket.recv(2048), IP_HEADER_SIZE)
                if kind == ECHO_REPLY and identifier == own and answered in sent:
                    self.replies.append((sent.pop(answered), time.monotonic()))
