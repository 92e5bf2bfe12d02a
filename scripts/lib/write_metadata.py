"""Writes files whose bytes are all metadata, for scripts/system-tests/catch-up.

Each file adds 32 KiB to the state of the supernode, as an extended attribute, and 32 KiB to the state of its cluster,
as inline contents.

write_metadata.py fill DIRECTORY MIB
    Writes files until each state has grown by MIB.
write_metadata.py trickle DIRECTORY STOP COUNT
    Writes and syncs up to ten files per second until the file STOP exists, and keeps their number in the file COUNT.
"""

import os
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

FILE_BYTES = 32 << 10
FILES_PER_DIRECTORY = 1000
FILL_THREADS = 4
TRICKLE_PAUSE_SECONDS = 0.1


def write(root: Path, number: int, *, sync: bool) -> None:
    directory = root / str(number // FILES_PER_DIRECTORY)
    if number % FILES_PER_DIRECTORY == 0:
        directory.mkdir(parents=True)
    with (directory / str(number)).open("wb", buffering=0) as file:
        file.write(os.urandom(FILE_BYTES))
        os.setxattr(file.fileno(), "user.noise", os.urandom(FILE_BYTES))
        if sync:
            os.fsync(file.fileno())


def fill_directory(root: Path, numbers: range) -> None:
    for number in numbers:
        write(root, number, sync=number == numbers[-1])


def fill(root: Path, mebibytes: int) -> None:
    numbers = range((mebibytes << 20) // FILE_BYTES)
    parts = [numbers[first:][:FILES_PER_DIRECTORY] for first in numbers[::FILES_PER_DIRECTORY]]
    with ThreadPoolExecutor(FILL_THREADS) as threads:
        for part in [threads.submit(fill_directory, root, part) for part in parts]:
            part.result()


def trickle(root: Path, stop: Path, count: Path) -> None:
    number = 0
    while not stop.exists():
        write(root, number, sync=True)
        number += 1
        draft = count.with_suffix(".new")
        draft.write_text(f"{number}\n")
        draft.replace(count)
        time.sleep(TRICKLE_PAUSE_SECONDS)


if __name__ == "__main__":
    mode, target, *arguments = sys.argv[1:]
    if mode == "fill":
        fill(Path(target), int(arguments[0]))
    else:
        trickle(Path(target), Path(arguments[0]), Path(arguments[1]))
