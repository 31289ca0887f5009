"""Repeats the disk interrupts that User-Mode Linux has missed: lost_interrupts.py PID_OF_QEMU_STORAGE_DAEMON

During heavy network traffic, the kernel sometimes leaves a notification of a disk unread. It reacts only to new data
on that socket, and the storage daemon sends none until it has reacted. The disk would hang forever.
"""

import ctypes
import fcntl
import os
import socket
import sys
import termios
import time
from pathlib import Path

PIDFD_GETFD = 438
NOTIFICATION = (1).to_bytes(8, sys.byteorder)
LIBC = ctypes.CDLL(None)


def repeat_unread(channel: socket.socket) -> None:
    # The NBD and vhost connections have names, and the other socket pair is never written to.
    is_pair = not channel.getsockname() and not channel.getpeername()
    if is_pair and any(fcntl.ioctl(channel, termios.TIOCOUTQ, bytes(4))):
        channel.send(NOTIFICATION)


def main(pid: int) -> None:
    process = os.pidfd_open(pid)
    while True:
        time.sleep(1)
        for link in Path(f"/proc/{pid}/fd").iterdir():
            if link.is_socket() and (descriptor := LIBC.syscall(PIDFD_GETFD, process, int(link.name), 0)) >= 0:
                with socket.socket(fileno=descriptor) as channel:
                    repeat_unread(channel)


if __name__ == "__main__":
    main(int(sys.argv[1]))
