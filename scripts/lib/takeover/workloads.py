"""Programs that work on two mounts of one filesystem until they are stopped or see a wrong result."""

import contextlib
import fcntl
import hashlib
import mmap
import os
import random
import shutil
import sqlite3
import subprocess
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import IO

MIB = 1 << 20


@dataclass(frozen=True)
class Job:
    """One instance of a workload, which has the same directory on two mounts."""

    name: str
    here: Path
    there: Path
    stopped: Callable[[], bool]
    seed: int

    def rounds(self, pause: float) -> Iterator[int]:
        """Counts the rounds. The pause leaves CPU time to the daemons that are starting."""
        number = 0
        while number == 0 or not self.stopped():
            yield number
            number += 1
            time.sleep(pause)


def expect(actual: object, expected: object, what: str) -> None:
    if actual != expected:
        raise AssertionError(f"{what}: {str(actual)[:200]} (expected: {str(expected)[:200]})")


def appends(job: Job) -> int:
    """Appends numbered lines to a file that all instances share, and never syncs it."""
    chance = random.Random(job.seed)
    log = os.open(job.here / "appended", os.O_WRONLY | os.O_APPEND | os.O_CREAT)
    for number in job.rounds(0.003):
        line = f"{job.name} {number} {'x' * chance.choice([1, 50, 3000])}\n".encode()
        expect(os.write(log, line), len(line), "appended bytes")
        if chance.random() < 0.01:
            os.close(log)
            log = os.open(job.here / "appended", os.O_WRONLY | os.O_APPEND)
    os.close(log)
    with open(job.there / "appended") as lines:
        own = [int(line.split()[1]) for line in lines if line.startswith(job.name + " ")]
    expect(own, list(range(number + 1)), "appended lines")
    return number + 1


def large_files(job: Job) -> int:
    """Writes, overwrites and truncates a large file without syncing it, and reads it on the other mount."""
    chance = random.Random(job.seed)
    noise = chance.randbytes(2 * MIB)
    for number in job.rounds(0.1):
        model = bytearray()
        with open(job.here / job.name, "wb", buffering=0) as file:
            for _ in range(chance.randrange(10, 60)):
                start = chance.randrange(MIB)
                data = noise[start:start + chance.choice([100, 5000, MIB])]
                offset = len(model) if chance.random() < 0.7 else chance.randrange(len(model) + 1)
                expect(os.pwrite(file.fileno(), data, offset), len(data), "written bytes")
                model[offset:offset + len(data)] = data
                if chance.random() < 0.02:
                    del model[chance.randrange(len(model)):]
                    file.truncate(len(model))
                time.sleep(0.01)
        stored = (job.there / job.name).read_bytes()
        expect(hashlib.sha1(stored).hexdigest(), hashlib.sha1(model).hexdigest(), f"round {number}")
    return number + 1


def change_names(directory: Path, prefix: str) -> None:
    """Every one of these calls fails if it, or one before it, takes effect twice or not at all."""
    os.mkdir(directory / f"{prefix}.d")
    with open(directory / f"{prefix}.new", "xb", buffering=0) as file:
        file.write(prefix.encode())
    with open(directory / f"{prefix}.new", "ab", buffering=0) as file:
        file.write(b"!")
    os.link(directory / f"{prefix}.new", directory / f"{prefix}.link")
    os.rename(directory / f"{prefix}.link", directory / prefix)
    os.setxattr(directory / prefix, "user.once", b"1", os.XATTR_CREATE)
    os.unlink(directory / f"{prefix}.new")
    os.rmdir(directory / f"{prefix}.d")


def names(job: Job) -> int:
    """Changes names in a directory that it leases, and in one that the instances share."""
    (job.here / "shared").mkdir(exist_ok=True)
    for number in job.rounds(0.05):
        (job.here / job.name).mkdir()
        made = [f"{job.name}-{index}" for index in range(20)]
        for name in made:
            change_names(job.here / job.name, name)
            time.sleep(0.005)
        change_names(job.here / "shared", job.name)
        expect(sorted(os.listdir(job.there / job.name)), sorted(made), f"names of round {number}")
        for path in [*(job.there / job.name / name for name in made), job.there / "shared" / job.name]:
            expect((path.read_text(), path.stat().st_nlink), (path.name + "!", 1), str(path))
        shutil.rmtree(job.here / job.name)
        os.unlink(job.here / "shared" / job.name)
    return number + 1


def locks(job: Job) -> int:
    """Takes turns with the other instances under blocking locks. Only the holder may have the marker directory."""
    calls: dict[str, Callable[[IO[bytes], int], object]] = {"flock": fcntl.flock, "fcntl": fcntl.lockf}
    for number in job.rounds(0.02):
        kind = "flock" if number % 2 else "fcntl"
        lock = calls[kind]
        with open(job.here / kind, "a+b", buffering=0) as file:
            lock(file, fcntl.LOCK_EX)
            os.mkdir(job.here / f"{kind}.held")
            size = os.fstat(file.fileno()).st_size
            expect(os.pread(file.fileno(), 8, max(0, size - 8)), b"%8d" % (size - 8) if size else b"", "last count")
            file.write(b"%8d" % size)
            time.sleep(0.02)
            os.rmdir(job.here / f"{kind}.held")
            if number % 4 < 2:
                lock(file, fcntl.LOCK_UN)
    return number + 1


def held(job: Job) -> int:
    """Keeps a lock and a wait for it, a deleted file, a mapping and its working directory through all restarts."""
    os.mkdir(job.here / job.name)
    os.chdir(job.here / job.name)
    directory = os.open(".", os.O_RDONLY)
    with open("locked", "wb") as locked, open("deleted", "w+b", 0) as deleted, open("mapped", "w+b") as mapped:
        fcntl.flock(locked, fcntl.LOCK_EX)
        os.unlink("deleted")
        mapped.truncate(MIB)
        waiter = subprocess.Popen(["flock", "locked", "true"])
        pages = mmap.mmap(mapped.fileno(), MIB)
        model = bytearray(MIB)
        for number in job.rounds(0.2):
            at = number * 4099 % (MIB - 8)
            pages[at:at + 8] = model[at:at + 8] = b"%8d" % number
            deleted.write(b"%8d" % number)
            expect(sorted(os.listdir(directory)), ["locked", "mapped"], "listing")
            with open(job.there / job.name / "locked") as other, contextlib.suppress(BlockingIOError):
                fcntl.flock(other, fcntl.LOCK_SH | fcntl.LOCK_NB)
                raise AssertionError("the other mount has got a lock that is held")
        pages.close()
        os.posix_fadvise(deleted.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)
        expect(os.pread(deleted.fileno(), MIB, 0), b"".join(b"%8d" % n for n in range(number + 1)), "deleted file")
    expect(waiter.wait(), 0, "status of the waiter for the lock")
    expect((job.there / job.name / "mapped").read_bytes(), bytes(model), "mapped file")
    return number + 1


def sqlite(job: Job) -> int:
    """Inserts into a database that the instances share."""
    database = sqlite3.connect(job.here / "shared.db", timeout=600, isolation_level=None)
    database.execute("create table if not exists numbers(job text, n integer, padding blob, primary key(job, n))")
    for number in job.rounds(0.1):
        database.execute("insert into numbers values (?, ?, randomblob(2000))", (job.name, number))
    database = sqlite3.connect(job.there / "shared.db", timeout=600)
    expect(database.execute("pragma integrity_check").fetchall(), [("ok",)], "integrity")
    count = database.execute("select count(*) from numbers where job = ?", (job.name,)).fetchone()
    expect(count, (number + 1,), "rows")
    return number + 1


def run(directory: Path, script: str) -> str:
    result = subprocess.run(["bash", "-euo", "pipefail", "-c", script], cwd=directory, capture_output=True, text=True)
    expect((result.returncode, result.stderr), (0, ""), script)
    return result.stdout.strip()


def git(job: Job) -> int:
    """Commits and repacks, and checks the repository on the other mount."""
    run(job.here, f"git init -q -b main {job.name}")
    for number in job.rounds(0.5):
        commit = f"git -c user.name=t -c user.email=t@t commit -qm {number}"
        run(job.here / job.name, f"seq {number} 2000 >{number % 20}; git add .; {commit}")
        if number % 10 == 9:
            run(job.here / job.name, "git gc -q")
    commits = run(job.there / job.name, "git fsck --strict --no-dangling; git rev-list --count main")
    expect(commits, str(number + 1), "commits")
    return number + 1


def tar(job: Job) -> int:
    """Extracts an archive, and compares the result with it on the other mount."""
    source = Path(os.__file__).parent
    run(job.here, f"tar -cf {job.name}.tar -C {source} email json logging")
    for number in job.rounds(1):
        run(job.here, f"mkdir {job.name}; tar -xf {job.name}.tar -C {job.name}")
        expect(run(job.there, f"tar -df {job.name}.tar -C {job.name}"), "", f"differences in round {number}")
        run(job.here, f"rm -r {job.name}")
    return number + 1


ALL: list[Callable[[Job], int]] = [appends, large_files, names, locks, held, sqlite, git, tar]
