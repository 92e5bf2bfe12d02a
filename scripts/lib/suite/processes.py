"""Starts commands so that nothing of them remains afterwards."""

import os
import signal
import subprocess
from contextlib import suppress
from pathlib import Path


def isolation(*options: str) -> list[str]:
    """Returns the prefix that runs a command in namespaces of its own, or nothing if this user cannot create them."""
    prefix = [str(Path(__file__).resolve().parent.with_name("isolate")), *options]
    return prefix if os.geteuid() == 0 and subprocess.call([*prefix, "true"], stderr=subprocess.DEVNULL) == 0 else []


def kill_group(process: "subprocess.Popen[bytes]") -> None:
    """Kills a process that was started with a process group of its own, and the other members of that group."""
    with suppress(ProcessLookupError):
        os.killpg(process.pid, signal.SIGKILL)
