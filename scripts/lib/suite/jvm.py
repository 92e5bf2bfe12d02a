"""Runs one test JVM, and turns its output into a log and a result for each class."""

import os
import re
import select
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from .processes import kill_group
from .record import Result

# See io.dbfs.testing.TestEvents.
MARKER = b"@@dbfs-test\t"
CAUSE_OF_EXIT = re.compile(r"^(Terminating due to |#  SIG|Exception in thread \"main\"|Error: |Could not )")
POLL_SECONDS = 0.2
THREAD_DUMP_SECONDS = 3


@dataclass(frozen=True)
class Limits:
    # The time without progress after which a JVM counts as hung.
    hang_seconds: float
    # Whether the whole run is over. The class that is running then has a result only if one of its tests has failed.
    is_over: Callable[[], bool]


class Transcript:
    """Follows the events of one JVM. Output between two classes is added to the log of the earlier one."""

    def __init__(self, first_class: str, logs: Path, echo: bool, report: Callable[[Result], None]) -> None:
        self.logs, self.echo, self.report = logs, echo, report
        self.result = Result(first_class)
        self.log = (logs / f"{first_class}.log").open("wb", buffering=0)
        self.test = "(start of the JVM)"
        self.cause_of_exit = ""
        self.finished: set[str] = set()
        self.class_start = self.last_event = time.monotonic()

    def take(self, line: bytes) -> None:
        output, is_event, event = line.partition(MARKER)
        self.write(output)
        text = output.decode(errors="replace")
        if not self.cause_of_exit and CAUSE_OF_EXIT.match(text):
            self.cause_of_exit = text.strip("# \n")
        if is_event:
            self.follow(*event.decode(errors="replace").rstrip("\n").split("\t"))
            self.last_event = time.monotonic()

    def write(self, output: bytes) -> None:
        self.log.write(output)
        if self.echo:
            sys.stdout.buffer.write(output)
            sys.stdout.flush()

    def follow(self, kind: str, name: str = "", text: str = "") -> None:
        if kind == "class":
            self.begin_class(name.partition("#")[0])
        elif kind == "end":
            self.end_class()
        elif kind == "started":
            self.test = name
        else:
            self.write(f"--- {kind} in {time.monotonic() - self.last_event:.1f} s: {name}\n".encode())
            self.test = "(setup or teardown)"
            if kind == "passed":
                self.result.passed += 1
            elif kind == "skipped":
                self.result.skipped.append(text.removeprefix("Assumption failed: ") or "no reason given")
            else:
                self.result.failures.append([name, text])

    def begin_class(self, name: str) -> None:
        if name != self.result.name:
            self.log.close()
            self.log = (self.logs / f"{name}.log").open("wb", buffering=0)
            self.class_start = time.monotonic()
        self.result, self.test, self.cause_of_exit = Result(name), "(setup or teardown)", ""

    def end_class(self) -> None:
        self.result.seconds = round(time.monotonic() - self.class_start, 1)
        self.finished.add(self.result.name)
        self.test = "(after the class)"
        self.report(self.result)

    def fail(self, problem: str) -> None:
        """Fails the current class, or the last one if the JVM was between two classes."""
        self.result.failures.append([self.test, problem + (f": {self.cause_of_exit}" if self.cause_of_exit else "")])
        self.end_class()


def run_jvm(command: list[str], directory: Path, variables: dict[str, str], transcript: Transcript, limits: Limits,
            classes: int) -> None:
    """Runs the JVM until it exits. Unless the run is over, at least one class has a result afterwards."""
    process = subprocess.Popen(command, cwd=directory, env=os.environ | variables, stdin=subprocess.DEVNULL,
                               stdout=subprocess.PIPE, stderr=subprocess.STDOUT, process_group=0)
    hung = False
    with process:
        for line in read_lines(process):
            transcript.take(line)
            silent_seconds = time.monotonic() - transcript.last_event
            if silent_seconds > limits.hang_seconds and not hung:
                hung = True
                subprocess.call(["pkill", "--signal=QUIT", f"--pgroup={process.pid}", "--exact", "java"])
            if limits.is_over() or silent_seconds > limits.hang_seconds + THREAD_DUMP_SECONDS:
                kill_group(process)
    transcript.log.close()
    if hung:
        transcript.fail(f"no progress for {limits.hang_seconds:.0f} s; the log has the stacks of all threads")
    elif not limits.is_over() and (process.returncode != 0 or len(transcript.finished) < classes):
        transcript.fail(f"the test JVM {describe_exit(process.returncode)}")
    elif transcript.result.failures and transcript.result.name not in transcript.finished:
        transcript.end_class()


def describe_exit(status: int) -> str:
    # The shell that runs the JVM in its namespaces adds 128 to the number of a signal.
    number = -status if status < 0 else status - 128
    if 0 < number < signal.SIGRTMIN:
        return f"was killed by {signal.Signals(number).name}"
    return f"exited with status {status}"


def read_lines(process: "subprocess.Popen[bytes]") -> Iterator[bytes]:
    """Yields the output, and an empty line while there is none. An orphaned server may keep the pipe open."""
    assert process.stdout is not None
    rest = b""
    while True:
        exited = process.poll() is not None
        readable = select.select([process.stdout], [], [], 0 if exited else POLL_SECONDS)[0]
        data = os.read(process.stdout.fileno(), 1 << 20) if readable else b""
        *lines, rest = (rest + data).split(b"\n")
        yield from [line + b"\n" for line in lines] or [b""]
        if exited:
            yield rest
            return
        if readable and not data:
            with suppress(subprocess.TimeoutExpired):
                process.wait(POLL_SECONDS)
