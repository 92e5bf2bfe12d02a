"""Kills and reloads the daemons of mounts while the workloads run on them, and reports the pauses."""

import argparse
import json
import multiprocessing
import os
import random
import signal
import statistics
import subprocess
import sys
import tempfile
import threading
import time
import urllib.parse
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import workloads

TIMEOUT_SECONDS = 120


class Mount:
    """A mount with a keeper, and a thread that measures how long its requests wait."""

    def __init__(self, path: Path) -> None:
        self.path = path
        self.longest = 0.0
        self.answered = threading.Event()
        threading.Thread(target=self.probe, daemon=True).start()

    def probe(self) -> None:
        while True:
            began = time.monotonic()
            # The kernel passes every open to the daemon.
            os.close(os.open(self.path, os.O_RDONLY))
            self.longest = max(self.longest, time.monotonic() - began)
            self.answered.set()
            time.sleep(0.01)

    def daemon(self) -> int:
        record = Path(os.environ["DBFS_RUN"], urllib.parse.quote_plus(str(self.path)) + ".json")
        return int(json.loads(record.read_text())["pid"])

    def replace(self, action: Callable[[int], object]) -> float:
        """Ends the daemon with an action, waits for its successor, and returns the pause."""
        before = self.daemon()
        self.longest = 0.0
        action(before)
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while self.daemon() == before:
            if time.monotonic() > deadline:
                raise TimeoutError(f"{self.path}: daemon {before} has no successor")
            time.sleep(0.02)
        self.answered.clear()
        if not self.answered.wait(TIMEOUT_SECONDS):
            raise TimeoutError(f"{self.path}: no answer from the successor")
        return self.longest

    def kill(self) -> float:
        return self.replace(lambda pid: os.kill(pid, signal.SIGKILL))

    def exhaust(self) -> float:
        """Moves the daemon to a cgroup without memory, so that the kernel kills it at its next allocation."""
        first = Path("/sys/fs/cgroup/memory")
        group = Path(tempfile.mkdtemp(prefix="dbfs-takeover-", dir=first if first.is_dir() else first.parent))
        try:
            (group / ("memory.limit_in_bytes" if first.is_dir() else "memory.max")).write_text("4096")
            pause = self.replace(lambda pid: (group / "cgroup.procs").write_text(str(pid)))
            events = (group / ("memory.oom_control" if first.is_dir() else "memory.events")).read_text()
            if "oom_kill 0\n" in events:
                raise AssertionError(f"{self.path}: the daemon has ended before the kernel could kill it")
            return pause
        finally:
            while (group / "cgroup.procs").read_text():
                time.sleep(0.1)
            group.rmdir()

    def reload(self, dbfs: str) -> float:
        command = [dbfs, "mount", "--reload", str(self.path)]
        return self.replace(lambda _: subprocess.run(command, check=True, stdout=subprocess.DEVNULL))


def work(workload: Callable[[workloads.Job], int], job: workloads.Job) -> None:
    print(f"{job.name}: {workload(job)} rounds", flush=True)


def summary(what: str, pauses: list[float]) -> str:
    if not pauses:
        return f"0 {what}"
    return f"{len(pauses)} {what}: median pause {statistics.median(pauses):.2f} s, longest {max(pauses):.2f} s"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--dbfs", required=True)
    parser.add_argument("--kills", type=int, required=True)
    parser.add_argument("--oom-kills", type=int, required=True)
    parser.add_argument("--reloads", type=int, required=True)
    parser.add_argument("--seed", type=int, required=True)
    parser.add_argument("--workloads", nargs="*", default=[workload.__name__ for workload in workloads.ALL])
    parser.add_argument("--mounts", type=Path, nargs=2, required=True)
    options = parser.parse_args()
    chance = random.Random(options.seed)
    stop = multiprocessing.Event()
    jobs = []
    for workload in (workload for workload in workloads.ALL if workload.__name__ in options.workloads):
        for side, (here, there) in enumerate([options.mounts, options.mounts[::-1]]):
            job = workloads.Job(f"{workload.__name__}{side}", here, there, stop.is_set, chance.getrandbits(32))
            jobs.append(multiprocessing.Process(target=work, args=(workload, job), name=job.name, daemon=True))
            jobs[-1].start()
    mounts = [Mount(path) for path in options.mounts]
    actions: dict[str, tuple[int, Callable[[Mount], float]]] = {
        "kills": (options.kills, Mount.kill),
        "out-of-memory kills": (options.oom_kills, Mount.exhaust),
        "reloads": (options.reloads, lambda mount: mount.reload(options.dbfs)),
    }
    events = [event for event, (count, _) in actions.items() for _ in range(count)]
    chance.shuffle(events)
    pending = iter(events)
    pauses: dict[str, list[float]] = {event: [] for event in actions}

    def disturb(mount: Mount) -> None:
        while all(job.exitcode is None for job in jobs) and (event := next(pending, None)):
            time.sleep(chance.uniform(0.1, 1.5))
            pauses[event].append(actions[event][1](mount))

    # Independently, so that a successor sometimes meets a busy mount and sometimes another successor.
    with ThreadPoolExecutor() as threads:
        list(threads.map(disturb, mounts))
    stop.set()
    for process in jobs:
        process.join(TIMEOUT_SECONDS)
    for event, seconds in pauses.items():
        print(summary(event, seconds))
    failed = [job.name for job in jobs if job.exitcode != 0]
    if failed:
        print(f"failed: {', '.join(failed)}", file=sys.stderr)
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
