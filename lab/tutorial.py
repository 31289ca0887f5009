"""Runs the commands of a tutorial page and compares their exit status and output with the page.

A code block with the language `console` contains commands and their expected output:

    alice# hactl stop web          a command on the host alice; `client$ ...` and `$ ...` work too
    Stop web? [y/N] y              expected output; if the command asks this question, the rest of the line is typed
    web is stopped ...             `...` matches any text

A backslash or a here-document continues a command. Each expected line must match a whole line of output, in the order
shown. Other output is ignored. White space, durations, dates and times may differ. `export` applies to the host's later
commands.

Comments before a block control how it runs:

    <!-- lab: exit 3 -->           expect this exit status instead of 0
    <!-- lab: retry 60 -->         repeat each command until it passes, for at most this many seconds
    <!-- lab: skip -->             do not run the block
    <!-- lab: background -->       go on as soon as the expected output has appeared
    <!-- lab: continue alice -->   the block is more output of alice's background command; wait for its exit
    <!-- lab: do power-off bob --> a manual action, which the lab performs
"""

import contextlib
import os
import pty
import re
import select
import signal
import termios
import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field
from pathlib import Path

TIMEOUT = 900  # seconds for one command
DIRECTIVE = re.compile(r"<!-- lab: (.*) -->")
PROMPT = re.compile(r"([a-z][\w-]*)[#$] (.*)|\$ (.*)")
HERE_DOCUMENT = re.compile(r"<<\s*['\"]?(\w+)")
VARIABLE_TEXT = re.compile(r"\d{4}-\d\d-\d\d|\b\d\d:\d\d:\d\d(\.\d+)?|\b\d+(\.\d+)? ?(ms|s|min|h|d)\b")
ESCAPE_SEQUENCE = re.compile(r"\x1b\[[0-9;?]*[A-Za-z]")
END_OF_QUESTION = re.compile(r"[:?\]](?= |$)")


class TutorialError(Exception):
    """The page is malformed, or a command did not behave as the page describes."""


@dataclass
class Command:
    """A command with its expected result. Without text, it continues the host's background command."""

    line: int
    host: str
    text: str
    expected: list[str] = field(default_factory=list)
    status: int = 0
    retry: int = 0
    background: bool = False


@dataclass
class Action:
    """Something that the reader does by hand, such as pulling a cable."""

    line: int
    words: list[str]


def parse(page: str) -> list[Command | Action]:
    steps: list[Command | Action] = []
    options: dict[str, str] = {}
    lines = enumerate(page.splitlines(), 1)
    for number, line in lines:
        if directive := DIRECTIVE.fullmatch(line.strip()):
            name, _, value = directive[1].partition(" ")
            if name == "do":
                steps.append(Action(number, value.split()))
            elif name in ("skip", "background", "continue") or (name in ("exit", "retry") and value.isdigit()):
                options[name] = value
            else:
                raise TutorialError(f"line {number}: unknown directive '{directive[1]}'")
        elif line.strip().startswith("```"):
            block = _read_block(number, line.index("`"), lines)
            if line.strip() == "```console" and "skip" not in options:
                steps += _parse_block(number, iter(block), options)
            options = {}
    return steps


def _read_block(start: int, indent: int, lines: Iterator[tuple[int, str]]) -> list[tuple[int, str]]:
    block: list[tuple[int, str]] = []
    for number, line in lines:
        if line.strip() == "```":
            return block
        block.append((number, line[indent:]))
    raise TutorialError(f"line {start}: the code block is not closed")


def _parse_block(start: int, lines: Iterator[tuple[int, str]], options: dict[str, str]) -> list[Command]:
    status, retry = int(options.get("exit", 0)), int(options.get("retry", 0))
    background = "background" in options
    commands = [Command(start, options["continue"], "", [], status, 0, background)] if "continue" in options else []
    for number, line in lines:
        if prompt := PROMPT.fullmatch(line):
            text = _read_command(number, prompt[2] or prompt[3], lines)
            commands.append(Command(number, prompt[1] or "", text, [], status, retry, background))
        elif not commands:
            raise TutorialError(f"line {number}: expected a command with a prompt, such as 'alice# hactl status'")
        elif line.strip() not in ("", "..."):
            commands[-1].expected.append(line)
    return commands


def _read_command(start: int, first: str, lines: Iterator[tuple[int, str]]) -> str:
    text = [first]
    delimiter = HERE_DOCUMENT.search(first)
    while text[-1] != delimiter[1] if delimiter else text[-1].endswith("\\"):
        if (following := next(lines, None)) is None:
            raise TutorialError(f"line {start}: the command is incomplete")
        text.append(following[1])
    return "\n".join(text)


def _normalize(line: str) -> str:
    return VARIABLE_TEXT.sub("<time>", " ".join(line.split()))


def _match(expected: str, actual: str, placeholders: Sequence[str] = ()) -> re.Match[str] | None:
    pattern = re.escape(_normalize(expected))
    pattern = re.sub(r"(\\ )?\\\.\\\.\\\.(\\ )?", ".*", pattern)
    for name in placeholders:
        pattern = re.sub(rf"\b{name}\b", rf"(?P<{name}>\\S+)", pattern)
    return re.fullmatch(pattern, _normalize(actual))


def compare(expected: Sequence[str], output: str, placeholders: Sequence[str] = ()) -> dict[str, str]:
    """Returns the values of the placeholders, or raises TutorialError for the first line that is missing."""
    values: dict[str, str] = {}
    lines = iter(output.splitlines())
    for wanted in expected:
        found = next((match for line in lines if (match := _match(wanted, line, placeholders))), None)
        if found is None:
            raise TutorialError(f"the output has no line '{wanted.strip()}'")
        values |= found.groupdict()
    return values


def answer(expected: Sequence[str], question: str) -> str | None:
    """Returns the text that the page shows after this question, or None if the page does not show the question."""
    if not question.endswith(" "):
        return None
    for line in expected:
        for end in END_OF_QUESTION.finditer(line):
            if _match(line[: end.end()], question):
                return line[end.end() :].strip()
    return None


class Terminal:
    """A command that runs in a pseudo-terminal."""

    def __init__(self, command: Command, arguments: list[str], password: str, values: dict[str, str]) -> None:
        self.command = command
        self.status: int | None = None
        self._password = password
        self._values = values
        self._received = b""
        self._printed = 0
        self._answered = 0
        self._pid, self._file = pty.fork()
        if self._pid == 0:
            try:
                termios.tcsetwinsize(0, (50, 200))  # wide enough that hactl does not wrap the expected lines
                signal.signal(signal.SIGINT, signal.SIG_DFL)  # A lab that runs in the background ignores Ctrl-C.
                os.execvp(arguments[0], arguments)
            finally:
                os._exit(127)

    def output(self) -> str:
        return ESCAPE_SEQUENCE.sub("", self._received.decode(errors="replace")).replace("\r", "")

    def poll(self) -> None:
        """Reads new output, prints it, and answers a pending question."""
        if self.status is not None:
            return
        if select.select([self._file], [], [], 0.05)[0]:
            try:
                self._received += os.read(self._file, 65536)
            except OSError:  # Linux reports EIO when the command has closed the terminal.
                self.status = os.waitstatus_to_exitcode(os.waitpid(self._pid, 0)[1])
                os.close(self._file)
                return
        *lines, question = self.output().split("\n")
        for line in lines[self._printed :]:
            print(f"{self.command.host}| {line}", flush=True)
        self._printed = len(lines)
        if self._answered <= len(lines) and (reply := answer(self.command.expected, question)) is not None:
            self._answered = len(lines) + 1
            if not reply and "password" in question.lower():
                reply = self._password
            os.write(self._file, f"{self._values.get(reply, reply)}\n".encode())

    def stop(self) -> None:
        """Presses Ctrl-C, and kills the command if it does not exit."""
        for number in signal.SIGINT, signal.SIGKILL:
            if self.status is None:
                with contextlib.suppress(ProcessLookupError):
                    os.killpg(self._pid, number)
            deadline = time.monotonic() + 30
            while self.status is None and time.monotonic() < deadline:
                self.poll()


@dataclass
class Lab:
    """Connects a page to the servers that run it."""

    shell: Callable[[str, str], list[str]]
    """Returns the argument vector that runs a shell script on a host. The host of the prompt `$` is empty."""
    act: Callable[[list[str]], None] | None = None
    """Performs a `do` directive."""
    password: Callable[[str], str] = lambda _: ""
    """Returns what to type at a password prompt on a host."""
    placeholders: Sequence[str] = ()
    """Words such as CODE, whose value comes from a command's output and is used in later commands and answers."""
    finished: Callable[[str, str], None] = lambda _host, _output: None
    """Receives the host and the output of each command that has exited."""


class _Run:
    def __init__(self, lab: Lab) -> None:
        self.lab = lab
        self.terminals: list[Terminal] = []
        self.values: dict[str, str] = {}
        self.exports: dict[str, str] = {}

    def step(self, step: Command | Action) -> None:
        if isinstance(step, Action):
            if self.lab.act is None:
                raise TutorialError("this lab has no manual actions")
            print(f"== {' '.join(step.words)}", flush=True)
            self.lab.act(step.words)
            return
        deadline = time.monotonic() + step.retry
        while True:
            try:
                self.check(self.start(step) if step.text else self.resume(step))
                return
            except TutorialError:
                if time.monotonic() >= deadline:
                    raise
                time.sleep(3)

    def start(self, command: Command) -> Terminal:
        text = re.sub(r"\w+", lambda word: self.values.get(word[0], word[0]), command.text)
        print(f"{command.host}# {text}", flush=True)
        script = f"{self.exports.get(command.host, '')}{text}\n"
        if text.startswith("export "):
            self.exports[command.host] = script
        shell = self.lab.shell(command.host, script)
        self.terminals.append(Terminal(command, shell, self.lab.password(command.host), self.values))
        return self.terminals[-1]

    def resume(self, command: Command) -> Terminal:
        for terminal in self.terminals:
            if terminal.command.background and terminal.command.host == command.host:
                command.expected = terminal.command.expected + command.expected
                terminal.command = command
                return terminal
        raise TutorialError(f"no background command runs on '{command.host}'")

    def check(self, terminal: Terminal) -> None:
        command = terminal.command
        deadline = time.monotonic() + TIMEOUT
        while terminal.status is None:
            if time.monotonic() > deadline:
                compare(command.expected, terminal.output(), self.lab.placeholders)
                pending = terminal.output().rpartition("\n")[2]
                raise TutorialError(f"not finished after {TIMEOUT} s; the last line of output is '{pending}'")
            for each in self.terminals:
                each.poll()
            if command.background:
                # Only complete lines, so that a placeholder does not get half of its value.
                lines = terminal.output().rpartition("\n")[0]
                with contextlib.suppress(TutorialError):
                    self.values |= compare(command.expected, lines, self.lab.placeholders)
                    return
        self.terminals.remove(terminal)
        self.lab.finished(command.host, terminal.output())
        _check_status(terminal)
        self.values |= compare(command.expected, terminal.output(), self.lab.placeholders)


def _check_status(terminal: Terminal) -> None:
    if terminal.status not in (None, terminal.command.status):
        raise TutorialError(f"exit status {terminal.status}, expected {terminal.command.status}")


def run(page: Path, lab: Lab) -> int:
    """Runs all steps of a page and returns their number. Stops the background commands at the end."""
    steps = parse(page.read_text(encoding="utf-8"))
    if not steps:
        raise TutorialError(f"{page} has no commands")
    current = _Run(lab)
    line = 0
    try:
        for step in steps:
            line = step.line
            current.step(step)
        for terminal in current.terminals:
            line = terminal.command.line
            _check_status(terminal)
    except TutorialError as error:
        raise TutorialError(f"{page}:{line}: {error}") from None
    finally:
        for terminal in current.terminals:
            terminal.stop()
    return len(steps)
