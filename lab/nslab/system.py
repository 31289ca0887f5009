"""Commands, waiting and processes on the host."""

import os
import shutil
import signal
import subprocess
import time
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path

Argument = str | int | Path
Undo = Callable[[], None]

# Labs do not pass the caller's environment on to the nodes.
ENVIRONMENT = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL": "C.UTF-8", "HOME": "/root"}
if "JAVA_HOME" in os.environ:
    ENVIRONMENT["JAVA_HOME"] = os.environ["JAVA_HOME"]


class SetupError(Exception):
    """The lab could not be set up. This says nothing about the product."""


def run(
    *command: Argument,
    check: bool = True,
    stdin: str = "",
    timeout: float = 120,
    env: Mapping[str, str] = ENVIRONMENT,
) -> subprocess.CompletedProcess[str]:
    words = [str(word) for word in command]
    result = subprocess.run(words, input=stdin, capture_output=True, text=True, timeout=timeout, env=env, check=False)
    if check and result.returncode != 0:
        raise SetupError(f"'{' '.join(words)}' exited with {result.returncode}: {result.stderr.strip()}")
    return result


def require(packages: Mapping[str, str]) -> None:
    """Checks for root and for programs. Maps each program, or its absolute path, to its Debian package."""
    if os.geteuid() != 0:
        raise SetupError("this lab creates namespaces; run it as root")
    missing = {package for program, package in packages.items() if not shutil.which(program, path=ENVIRONMENT["PATH"])}
    if missing:
        raise SetupError(f"packages are missing; run: apt-get install {' '.join(sorted(missing))}")


def wait_until(condition: Callable[[], object], timeout: float, interval: float = 0.3) -> bool:
    deadline = time.monotonic() + timeout
    while not condition():
        if time.monotonic() > deadline:
            return False
        time.sleep(interval)
    return True


def interrupt_on_termination() -> None:
    """Makes SIGTERM and SIGHUP raise KeyboardInterrupt, so that the cleanup runs."""
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, signal.default_int_handler)


def read_proc(pid: int, name: str) -> str:
    """Returns a file of /proc/PID, or an empty string if the process has exited."""
    try:
        return Path(f"/proc/{pid}/{name}").read_text(errors="replace")
    except OSError:
        return ""


def process_tree(pid: int) -> Iterator[int]:
    """Yields the process and its descendants, each parent before its children."""
    yield pid
    try:
        threads = os.listdir(f"/proc/{pid}/task")
    except OSError:
        return
    for thread in threads:
        for child in read_proc(pid, f"task/{thread}/children").split():
            yield from process_tree(int(child))


def send_signal(pid: int, number: int) -> None:
    try:
        os.kill(pid, number)
    except ProcessLookupError:
        return


class Guard:
    """
    A shell script that holds something until its standard input closes.

    The kernel closes that pipe even if the lab is killed with SIGKILL, so the script always gets to clean up.
    It must print one line when it is ready.
    """

    def __init__(self, *command: Argument, descriptors: tuple[int, ...] = ()) -> None:
        self.process = subprocess.Popen(
            [str(word) for word in command],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            env=ENVIRONMENT,
            pass_fds=descriptors,
            start_new_session=True,
        )
        assert self.process.stdout
        line = self.process.stdout.readline().strip()
        if line != "ready":
            self.close()
            raise SetupError(f"'{command[0]}' failed: {line}")

    def close(self) -> None:
        if self.process.returncode is None:
            self.process.communicate()
