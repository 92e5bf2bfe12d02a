"""Starts commands so that nothing of them remains afterwards."""

import os
import signal
import subprocess
import tempfile
from contextlib import suppress
from pathlib import Path

LIBRARY = Path(__file__).resolve().parents[1]


def isolation(*options: str) -> list[str]:
    """Returns the prefix that runs a command in namespaces of its own, or nothing if this user cannot create them."""
    prefix = [str(LIBRARY / "isolate"), *options]
    return prefix if os.geteuid() == 0 and subprocess.call([*prefix, "true"], stderr=subprocess.DEVNULL) == 0 else []


def scratch_disk(directory: Path) -> list[str]:
    """Returns the prefix, to follow that of isolation(), that mounts a fast filesystem on a directory."""
    return [str(LIBRARY / "scratch-disk"), str(directory)]


def has_scratch_disks() -> bool:
    prefix = isolation()
    with tempfile.TemporaryDirectory(prefix="dbfs-test-") as directory:
        command = [*prefix, *scratch_disk(Path(directory)), "true"]
        return bool(prefix) and subprocess.call(command, stderr=subprocess.DEVNULL) == 0


def kill_group(process: "subprocess.Popen[bytes]") -> None:
    """Kills a process that was started with a process group of its own, and the other members of that group."""
    with suppress(ProcessLookupError):
        os.killpg(process.pid, signal.SIGKILL)
