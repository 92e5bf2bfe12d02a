"""Creates a tree with everything that a content backup must preserve, or describes a tree for comparison.

usage: backup_tree.py create|describe|portable DIRECTORY

`portable` describes only what restic restores without DBFS. The directory "odd" has the rest.
"""

import errno
import fcntl
import hashlib
import os
import stat
import struct
import sys
from collections.abc import Iterator

MIB = 1 << 20
GET_FLAGS, SET_FLAGS = 0x80086601, 0x40086602
IMMUTABLE, APPEND_ONLY = 0x10, 0x20
# user::rwx, user:1234:r-x, group::r-x, mask::r-x, other::---
ACL = struct.pack("<I" + "HHi" * 5, 2, 1, 7, -1, 2, 5, 1234, 4, 5, -1, 16, 5, -1, 32, 0, -1)
CAP_NET_BIND_SERVICE = struct.pack("<5I", 0x02000001, 1 << 10, 0, 0, 0)


def write(path: bytes, size: int, *ranges: tuple[int, int]) -> None:
    """Creates a file with random data in the given ranges, or everywhere. Zeros could become holes."""
    with open(path, "wb") as file:
        for offset, length in ranges or [(0, size)]:
            file.seek(offset)
            file.write(os.urandom(length).replace(b"\0", b"\1"))
        file.truncate(size)


def flags(path: bytes, request: int, bits: int = 0) -> int:
    descriptor = os.open(path, os.O_RDONLY)
    try:
        return int(struct.unpack("l", fcntl.ioctl(descriptor, request, struct.pack("l", bits)))[0])
    finally:
        os.close(descriptor)


def create_projects() -> None:
    for size in (0, 1, 5000, 100_000, MIB, 9 * MIB + 1):
        write(b"projects/size-%d" % size, size)
    for name in (b"\xff\xfe", b"new\nline", b"[a]*?\\", b"100%25", "\N{SNOWMAN}".encode(), b"n" * 255):
        write(b"projects/deep/er/" + name, 10)
    write(b"projects/sparse", 40 * MIB, (8192, 4096), (20 * MIB, 2 * MIB))
    write(b"projects/small-sparse", 100_000, (4096, 4096))
    write(b"projects/hole", 3 * MIB, (0, 0))
    os.link("projects/size-5000", "scratch/link")
    os.link("projects/size-0", "projects/deep/empty-link")
    os.symlink("/nowhere", "projects/dangling")
    os.lchown("projects/dangling", 1001, 1002)
    os.mkfifo("projects/fifo", 0o640)
    os.mknod("projects/null", stat.S_IFCHR | 0o666, os.makedev(1, 3))
    write(b"projects/program", 100)
    os.chown("projects/program", 4_000_000_000, 1002)
    os.chmod("projects/program", 0o6750)
    os.setxattr("projects/program", "security.capability", CAP_NET_BIND_SERVICE)
    os.chown("projects/size-0", 1001, 1002)
    os.chmod("projects/size-0", 0o6755)
    os.setxattr("projects/size-1", "user.binary", bytes(range(256)))
    os.setxattr("projects/size-1", "user.empty", b"")
    os.setxattr("projects/size-1", "trusted.note", b"root only")
    os.setxattr("projects/size-100000", "system.posix_acl_access", ACL)
    os.setxattr("projects/deep", "system.posix_acl_default", ACL)
    os.utime("projects/size-1", ns=(0, -86_400_000_000_123))
    os.chmod("projects/deep/er", 0o3570)
    os.chown("projects", 1001, 1002)


def create_odd() -> None:
    os.symlink(b"\xff%ff", b"odd/link\xfe")
    os.symlink(b"\xe9" * 4000, "odd/long")
    write(b"odd/a-target", 1)
    os.symlink("a-target", "odd/tagged")
    os.setxattr("odd/tagged", "trusted.note", b"on a link", follow_symlinks=False)
    os.mknod("odd/socket", stat.S_IFSOCK | 0o751)
    os.chown("odd/socket", 1001, 1002)
    os.mkfifo("odd/fifo")
    for name in ("tagged", "socket", "fifo"):
        os.link(f"odd/{name}", f"odd/{name}-again", follow_symlinks=False)
    write(b"odd/immutable", 10)
    os.setxattr("odd/immutable", b"user.\xff", b"odd name")
    os.setxattr("odd", "system.posix_acl_default", ACL)
    flags(b"odd/immutable", SET_FLAGS, IMMUTABLE)
    flags(b"odd", SET_FLAGS, APPEND_ONLY)


def create() -> None:
    for directory in ("projects/deep/er", "projects/empty", "scratch", "odd"):
        os.makedirs(directory, exist_ok=True)
    create_projects()
    create_odd()
    os.setxattr(".", "user.top", b"the root")
    os.chmod(".", 0o1775)


def walk(path: bytes) -> Iterator[bytes]:
    yield path
    if stat.S_ISDIR(os.lstat(path).st_mode):
        for name in sorted(os.listdir(path)):
            yield from walk(path + b"/" + name)


def data_ranges(descriptor: int) -> Iterator[tuple[int, int]]:
    end = 0
    while True:
        try:
            start = os.lseek(descriptor, end, os.SEEK_DATA)
        except OSError as error:
            if error.errno != errno.ENXIO:
                raise
            return
        end = os.lseek(descriptor, start, os.SEEK_HOLE)
        yield start, end


def describe(exact: bool) -> None:
    first_names: dict[int, bytes] = {}
    for path in walk(b"."):
        if path.startswith(b"./odd/") and not exact:
            continue
        status = os.lstat(path)
        facts: list[object] = [path, stat.filemode(status.st_mode), status.st_uid, status.st_gid, status.st_rdev,
                               status.st_mtime_ns, first_names.setdefault(status.st_ino, path)]
        if stat.S_ISLNK(status.st_mode):
            facts.append(os.readlink(path))
        if stat.S_ISREG(status.st_mode):
            with open(path, "rb") as file:
                facts += [status.st_size, hashlib.file_digest(file, "sha256").hexdigest()]
                facts += data_ranges(file.fileno()) if exact else []
        if exact and (stat.S_ISREG(status.st_mode) or stat.S_ISDIR(status.st_mode)):
            facts.append(flags(path, GET_FLAGS))
        for name in sorted(os.listxattr(path, follow_symlinks=False)):
            facts.append((os.fsencode(name), os.getxattr(path, name, follow_symlinks=False).hex()))
        print(*facts)


if __name__ == "__main__":
    if len(sys.argv) != 3 or sys.argv[1] not in ("create", "describe", "portable"):
        sys.exit(__doc__)
    os.chdir(sys.argv[2])
    if sys.argv[1] == "create":
        create()
    else:
        describe(exact=sys.argv[1] == "describe")
