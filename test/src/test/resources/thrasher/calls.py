"""Makes system calls for the thrasher. Each request is a JSON array on one line, and each reply is a JSON object."""

import base64
import ctypes
import errno
import fcntl
import json
import os
import sqlite3
import sys

PUNCH_HOLE_KEEP_SIZE = 3
READ_BYTES = 4 << 20
LIBC = ctypes.CDLL(None, use_errno=True)


def open_file(path, flags):
    return os.open(path, sum(getattr(os, "O_" + flag) for flag in flags.split()), 0o644)


def write(descriptor, offset, encoded):
    data = base64.b64decode(encoded)
    os.lseek(descriptor, offset, os.SEEK_SET)
    while data:
        data = data[os.write(descriptor, data):]


def punch(descriptor, offset, length):
    if LIBC.fallocate(descriptor, PUNCH_HOLE_KEEP_SIZE, ctypes.c_int64(offset), ctypes.c_int64(length)) != 0:
        raise OSError(ctypes.get_errno(), "fallocate")


def clone(descriptor, offset, source, source_offset):
    with open(source, "rb") as file:
        while copied := os.copy_file_range(file.fileno(), descriptor, 1 << 30, source_offset, offset):
            source_offset, offset = source_offset + copied, offset + copied


def read(path):
    with open(path, "rb") as file:
        return base64.b64encode(file.read()).decode()


def pread(descriptor):
    """Reads a whole file. A short read counts as the end of the file, so that a premature one is a finding."""
    parts = [os.pread(descriptor, READ_BYTES, 0)]
    while len(parts[-1]) == READ_BYTES:
        parts.append(os.pread(descriptor, READ_BYTES, len(parts) * READ_BYTES))
    return base64.b64encode(b"".join(parts)).decode()


def sync(path):
    descriptor = os.open(path, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def paths_below(directory):
    for entry in list(os.scandir(directory)):
        yield entry.path
        if entry.is_dir():
            yield from paths_below(entry.path)


def sync_each(root):
    for path in [*paths_below(root), root]:
        sync(path)


def describe(path, unread):
    if os.path.isdir(path):
        return None
    status = os.stat(path)
    try:
        data = "" if path in unread else read(path)
    except OSError as error:
        raise OSError(error.errno, error.strerror, path) from error
    size = 0 if path in unread else status.st_size
    return {"inode": status.st_ino, "links": status.st_nlink, "size": size, "data": data}


DATABASES = {}


def sql(path, statement):
    """Returns the first column of the result, or None if another program has locked the database."""
    try:
        if path not in DATABASES:
            while DATABASES:
                DATABASES.popitem()[1].close()
            DATABASES[path] = sqlite3.connect(path, timeout=1, isolation_level=None)
        # EXTRA also syncs the removal of the rollback journal, which is the commit.
        DATABASES[path].execute("pragma synchronous=extra")
        DATABASES[path].execute("create table if not exists rows(id integer primary key, padding)")
        return [row[0] for row in DATABASES[path].execute(statement)]
    except sqlite3.DatabaseError as error:
        if error.sqlite_errorname == "SQLITE_BUSY":
            return None
        damaged = error.sqlite_errorname.startswith(("SQLITE_CORRUPT", "SQLITE_NOTADB"))
        raise OSError(errno.EUCLEAN if damaged else errno.EIO, f"{error.sqlite_errorname}: {error}") from error


CALLS = {
    "open": open_file, "close": os.close, "fsync": os.fsync, "truncate": os.ftruncate,
    "write": write, "punch": punch, "clone": clone, "read": read, "pread": pread,
    "mkdir": os.mkdir, "rmdir": os.rmdir, "link": os.link, "rename": os.rename, "unlink": os.unlink,
    "sync": sync, "sync_each": sync_each, "sql": sql,
    "flock": lambda descriptor: fcntl.flock(descriptor, fcntl.LOCK_EX),
    "lockf": lambda descriptor: fcntl.lockf(descriptor, fcntl.LOCK_EX),
    "unlockf": lambda descriptor: fcntl.lockf(descriptor, fcntl.LOCK_UN),
    "scan": lambda root, unread: {os.path.relpath(path, root): describe(path, unread) for path in paths_below(root)},
}

for line in sys.stdin:
    name, *arguments = json.loads(line)
    try:
        reply = {"result": CALLS[name](*arguments)}
    except OSError as failure:
        reply = {"error": errno.errorcode[failure.errno], "message": str(failure)}
    print(json.dumps(reply), flush=True)
