"""What is measured: create, stat, list, write and fsync, each on files that its mount has not seen before."""

import itertools
import multiprocessing
import os
import random
import subprocess
import sys
import time

_FILLERS = 4
# Filling a larger directory leaves background work behind.
_SETTLED_DIRECTORY = 5_000
_WRITE = b"w" * (64 << 10)
_BLOCK_BYTES = 4 << 10
_OVERWRITTEN_BYTES = 1 << 20

_numbers = itertools.count()


def create_files(directory, numbers):
    """Creates empty files that are named by these numbers."""
    for number in numbers:
        os.close(os.open(f"{directory}/{number}", os.O_CREAT | os.O_EXCL | os.O_WRONLY, 0o644))


def fill_directory(directory, count):
    """Creates a directory with this many files, from several processes."""
    os.mkdir(directory)
    _in_processes(lambda first: create_files(directory, range(first, count, _FILLERS)))


def fill_system(system, count):
    """Creates this many files through the client library, which is faster than a mount. One in 25 has 4 KiB of contents."""
    java = [os.environ["DBFS_SCALE_JAVA"], "-XX:+UseSerialGC", "-Xmx512m", "-Dcom.google.protobuf.use_unsafe_pre22_gencode=true"]
    program = ["-cp", os.environ["DBFS_SCALE_JAR"], os.environ["DBFS_SCALE_FILL"]]
    arguments = [",".join(system.supernodes), system.security, f"fill{next(_numbers)}", str(count)]
    subprocess.run([*java, *program, *arguments], stdout=sys.stderr, check=True)


def _in_processes(work):
    """Runs work(0), work(1) and so on at once."""
    # Forked, because a function within another cannot be sent to a new interpreter.
    processes = [multiprocessing.get_context("fork").Process(target=work, args=(number,)) for number in range(_FILLERS)]
    for process in processes:
        process.start()
    for process in processes:
        process.join()
    if any(process.exitcode for process in processes):
        raise RuntimeError("files could not be created")


def measure(system, size, count):
    """Runs each operation about `count` times in new directories, which have `size` files in the end. Returns seconds and CPU seconds of
    all processes for each operation; for `list` for each entry."""
    writer, reader = system.mounts[:2]
    # Small directories get fewer new files, so that their size hardly changes meanwhile; there are more of them.
    share = min(count, size // 2)
    base = f"work{next(_numbers)}"
    os.mkdir(writer / base)
    directories = [f"{base}/{number}" for number in range(2 * (count // share))]
    for directory in directories:
        fill_directory(writer / directory, size - share)
    if size > _SETTLED_DIRECTORY:
        system.settle()
    for mount in system.mounts[2:]:
        # Those that have the directories in their caches are notified of changes.
        for directory in directories:
            os.listdir(mount / directory)
    statted, listed = directories[::2], directories[1::2]
    overwritten = os.open(writer / base / "overwritten", os.O_CREAT | os.O_RDWR, 0o644)
    os.write(overwritten, bytes(_OVERWRITTEN_BYTES))
    os.fsync(overwritten)
    operations = {
        "create": lambda: sum(_create(writer / directory, size - share, size) for directory in directories),
        "stat": lambda: sum(_stat(reader / directory, size, share) for directory in statted),
        "list": lambda: sum(_list(reader / directory) for directory in listed),
        "write": lambda: sum(_write(writer / directory, share // 4) for directory in statted),
        "fsync": lambda: _overwrite(overwritten, count // 2),
    }
    figures = {name: _timed(system, operation) for name, operation in operations.items()}
    os.close(overwritten)
    return figures


def _timed(system, operation):
    cpu, start = system.cpu_seconds(), time.monotonic()
    done = operation()
    # The changes under directory leases are included.
    _sync(system.mounts[0])
    return {"seconds": (time.monotonic() - start) / done, "cpu_seconds": (system.cpu_seconds() - cpu) / done}


def _sync(directory: os.PathLike[str]) -> None:
    descriptor = os.open(directory, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def _create(directory, first, end):
    create_files(directory, range(first, end))
    return end - first


def _stat(directory, size, count):
    for number in random.sample(range(size), count):
        os.stat(f"{directory}/{number}")
    return count


def _list(directory):
    """As `ls -l` does."""
    with os.scandir(directory) as entries:
        return sum(1 for entry in entries if entry.stat())


def _write(directory, count):
    for number in range(count):
        with open(f"{directory}/{number}", "wb", buffering=0) as file:
            file.write(_WRITE)
    return count


def _overwrite(file, count):
    block = os.urandom(_BLOCK_BYTES)
    for _ in range(count):
        os.pwrite(file, block, random.randrange(_OVERWRITTEN_BYTES // _BLOCK_BYTES) * _BLOCK_BYTES)
        os.fsync(file)
    return count
