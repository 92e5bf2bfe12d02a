"""Runs a step of scripts/verify or a part of scripts/explore."""

import re
import shlex
import subprocess
import time
from collections.abc import Callable
from contextlib import ExitStack, suppress
from pathlib import Path

from .processes import isolation, kill_group
from .record import Result
from .summary import NOTHING_FINISHED

POLL_SECONDS = 0.5
SKIPPED_STATUS = 77
OUT_OF_TIME = "time limit reached"


def run_step(name: str, commands: list[str], log: Path, is_over: Callable[[], bool], busy_loops: int = 0) -> Result:
    """Runs the commands until one fails or the time limit is reached."""
    start = time.monotonic()
    log.parent.mkdir(parents=True, exist_ok=True)
    status: int | None = 0
    with log.open("wb", buffering=0) as output, ExitStack() as processes:
        def launch(command: list[str]) -> "subprocess.Popen[bytes]":
            process = processes.enter_context(subprocess.Popen(
                command, stdin=subprocess.DEVNULL, stdout=output, stderr=subprocess.STDOUT, process_group=0))
            processes.callback(kill_group, process)
            return process

        for _ in range(busy_loops):
            launch(["setpriv", "--pdeathsig", "KILL", "sh", "-c", "while :; do :; done"])
        for command in commands:
            output.write(f"$ {command}\n".encode())
            status = wait(launch([*isolation("--keep-network"), *shlex.split(command)]), is_over)
            if status != 0:
                break
    return judge(Result(name, round(time.monotonic() - start, 1)), status, command, log.read_text(errors="replace"))


def print_outcome(result: Result, log: Path) -> None:
    outcome = "FAILED" if result.failures else "passed" if result.passed else result.skipped[0]
    print(f"{result.name:<10} {result.seconds:5.0f} s  {outcome}{'' if result.passed else f'; see {log}'}", flush=True)


def wait(process: "subprocess.Popen[bytes]", is_over: Callable[[], bool]) -> int | None:
    while not is_over():
        with suppress(subprocess.TimeoutExpired):
            return process.wait(POLL_SECONDS)
    return None


def judge(result: Result, status: int | None, command: str, log: str) -> Result:
    lines = [line.strip()[:400] for line in log.splitlines() if line.strip()]
    # scripts/test and the scripts that have several parts report failures in such lines.
    failed = list(dict.fromkeys(line for line in lines if re.match(r"FAILED \w|\S+ +FAILED", line)))
    last_message = next((line for line in reversed(lines[-5:]) if line.startswith("dbfs: ")), lines[-1])
    if status == 0 and any(line.startswith(NOTHING_FINISHED) for line in lines):
        result.skipped = [OUT_OF_TIME]
    elif status == 0:
        result.passed = 1
    elif status == SKIPPED_STATUS:
        result.skipped = [f"skipped ({last_message.removeprefix('dbfs: ')})"]
    elif status is None and not failed:
        result.skipped = [OUT_OF_TIME]
    else:
        messages = [line.removeprefix("FAILED ") for line in failed] or [f"status {status}: {last_message}"]
        result.failures = [[f"({command})", message] for message in messages]
    return result
