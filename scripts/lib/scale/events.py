"""Measures the disk space of a filled system, and how long a backup, a failover, a restart and a new member take."""

import os
import pathlib
import time
from collections.abc import Callable

from system import System

ROLES = ("supernode", "node")
VOTING = ("leader", "voter")


def measure(system: System) -> dict[str, dict[str, float]]:
    """Returns the sizes in MiB and the durations in seconds. The system keeps its new members."""
    sizes = {
        f"{role} {part}": _mebibytes(system.data(role, "host0") / part)
        for role in ROLES
        for part in sorted(os.listdir(system.data(role, "host0")))
        if (system.data(role, "host0") / part).is_dir()
    }
    seconds = {"backup": _timed(lambda: _back_up(system))}
    sizes["backup"] = _mebibytes(system.home / "backup")
    for role in ROLES:
        seconds.update(_crash_leader(system, role))
    for role in ROLES:
        seconds[f"new {role}"] = _add_member(system, role)
    return {"disk_mib": sizes, "seconds": seconds}


def _back_up(system: System) -> None:
    if system.admin("backup", "create", str(system.home / "backup")) is None:
        raise RuntimeError("the backup failed")


def _crash_leader(system: System, role: str) -> dict[str, float]:
    """Returns the time until a new file is synced again, and the time until the restarted process runs."""
    members = system.members(role)
    host = next(host for host in system.hosts(role) if members.get(system.address(role, host)) == "leader")
    address = system.address(role, host)
    system.kill(role, host)
    failover = _timed(lambda: _write_file(system.mounts[0] / f"failover-{role}"))
    system.wait_for(f"{address} to be down", lambda: _is_down(system.members(role), address))
    system.start(role, host)
    restart = _timed(lambda: system.wait_for(f"{address} to run", lambda: system.members(role).get(address) in VOTING))
    return {f"{role} failover": failover, f"{role} restart": restart}


def _is_down(members: dict[str, str], address: str) -> bool:
    return bool(members) and address not in members


def _add_member(system: System, role: str) -> float:
    """Returns the time from the creation of the token until the member has loaded a copy of the metadata."""
    state = _mebibytes(system.data(role, "host0") / "state")

    def add() -> None:
        host = system.add_host([role])
        address = system.address(role, host)
        system.wait_for(f"the copy to {address}", lambda: _mebibytes(system.data(role, host) / "state") >= state / 2)
        # The status is degraded for as long as a member is refilling.
        system.wait_for(f"{address} to run", lambda: system.admin("status") and address in system.members(role))

    return _timed(add)


def _write_file(path: pathlib.Path) -> None:
    with open(path, "xb", buffering=0) as file:
        file.write(b"written")
        os.fsync(file.fileno())


def _timed(action: Callable[[], None]) -> float:
    start = time.monotonic()
    action()
    return round(time.monotonic() - start, 1)


def _mebibytes(directory: pathlib.Path) -> float:
    """Ignores files that a server deletes in the meantime."""
    total = 0
    for parent, _, names in os.walk(directory):
        for name in names:
            try:
                total += os.stat(os.path.join(parent, name)).st_blocks * 512
            except FileNotFoundError:
                continue
    return round(total / 2**20, 1)
