"""Leaves unflushed changes in the mount of the working directory, for scripts/packaging/release-data.

The arguments are the process IDs of the mount's daemon, its keeper and the servers. All of them are stopped when this
prints "stopped". The program then waits to be killed, because closing its files would flush them.
"""

import os
import signal
import sys


def stop(pids: list[int]) -> None:
    """Returns when no thread of these processes runs."""
    for pid in pids:
        os.kill(pid, signal.SIGSTOP)
        while not all(is_stopped(pid, thread) for thread in os.listdir(f"/proc/{pid}/task")):
            os.sched_yield()


def is_stopped(pid: int, thread: str) -> bool:
    try:
        with open(f"/proc/{pid}/task/{thread}/stat") as status:
            return status.read().rpartition(") ")[2].startswith("T")
    except (FileNotFoundError, ProcessLookupError):
        return True


def main() -> None:
    daemon, keeper, *servers = map(int, sys.argv[1:])
    overwritten = os.open("overwritten", os.O_WRONLY)
    appended = os.open("appended", os.O_WRONLY | os.O_APPEND)
    os.pwrite(overwritten, b"unflushed", 50_000)
    os.pwrite(overwritten, b"z" * 200_000, 150_000)
    os.write(appended, b"unflushed\n")

    # Repeated changes make the mount lease the directory. It then needs no server for the following ones.
    for _ in range(50):
        os.mkdir("leased/warm")
        os.rmdir("leased/warm")
    stop(servers)
    os.mkdir("leased/directory")
    with open("leased/new", "w") as file:
        file.write("only in the journal\n")
    os.rename("leased/new", "leased/renamed")

    stop([keeper, daemon])
    print("stopped", flush=True)
    signal.pause()


if __name__ == "__main__":
    main()
