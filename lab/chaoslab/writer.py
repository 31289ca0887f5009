"""The lab's service. It proves where it runs by appending "TIME START NODE" to a shared file every 50 ms."""

import os
import sys
import time


def main(path: str, pid_path: str) -> None:
    records = os.open(path, os.O_WRONLY | os.O_APPEND | os.O_CREAT, 0o644)
    identity = f"{time.monotonic():.3f} {os.uname().nodename}"

    def write_record() -> None:
        os.write(records, f"{time.monotonic():.3f} {identity}\n".encode())

    write_record()
    with open(pid_path, "w") as file:
        print(os.getpid(), file=file)
    while True:
        time.sleep(0.05)
        write_record()


if __name__ == "__main__":
    main(*sys.argv[1:])
