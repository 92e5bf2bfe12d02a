"""Renames each file of a directory while listing it over NFSv3 (RFC 1813), and checks that the listing ends.

libnfs cannot test this, because it reads the whole directory when it opens it.
Usage: nfs_listing.py DIRECTORY MOUNT_PORT NFS_PORT, where DIRECTORY is a new directory in an export of this host.
"""

import io
import os
import socket
import struct
import sys
from collections.abc import Iterator
from pathlib import Path

FILES = 1500
PAGE_BYTES = 2048
ATTRIBUTE_BYTES = 84
LAST_FRAGMENT = 1 << 31
MOUNT_PROGRAM, NFS_PROGRAM = 100005, 100003
MNT, RENAME, READDIR = 1, 14, 16


def opaque(data: bytes) -> bytes:
    return struct.pack(">I", len(data)) + data + bytes(-len(data) % 4)


class Reply(io.BytesIO):
    def number(self) -> int:
        return int.from_bytes(self.read(4), "big")

    def opaque(self) -> bytes:
        size = self.number()
        return self.read(size + -size % 4)[:size]


class Service:
    """Calls version 3 of an RPC program as root."""

    def __init__(self, program: int, port: str) -> None:
        self._program = program
        self._stream = socket.create_connection(("127.0.0.1", int(port)), timeout=120).makefile("rwb")
        self._calls = 0

    def call(self, procedure: int, arguments: bytes) -> Reply:
        self._calls += 1
        credentials = struct.pack(">I", 1) + opaque(bytes(20)) + bytes(8)
        message = struct.pack(">6I", self._calls, 0, 2, self._program, 3, procedure) + credentials + arguments
        self._stream.write(struct.pack(">I", LAST_FRAGMENT | len(message)) + message)
        self._stream.flush()
        (mark,) = struct.unpack(">I", self._stream.read(4))
        reply = Reply(self._stream.read(mark & ~LAST_FRAGMENT))
        header = struct.unpack(">7I", reply.read(28))
        if any(header[2:]):
            sys.exit(f"nfs: procedure {procedure} failed with the reply header {header}")
        return reply


def names(nfs: Service, directory: bytes) -> Iterator[bytes]:
    cookie = verifier = bytes(8)
    while True:
        reply = nfs.call(READDIR, directory + cookie + verifier + struct.pack(">I", PAGE_BYTES))
        reply.read(ATTRIBUTE_BYTES * reply.number())
        verifier = reply.read(8)
        while reply.number():
            _, name, cookie = reply.read(8), reply.opaque(), reply.read(8)
            if name not in (b".", b".."):
                yield name
        if reply.number():
            return


def main(path: str, mount_port: str, nfs_port: str) -> None:
    os.mkdir(path)
    # The server maps root to an anonymous user.
    os.chmod(path, 0o777)
    for number in range(FILES):
        Path(path, f"file{number}").touch()
    directory = opaque(Service(MOUNT_PROGRAM, mount_port).call(MNT, opaque(os.fsencode(path))).opaque())
    nfs = Service(NFS_PROGRAM, nfs_port)
    renamed = set(os.listdir(os.fsencode(path)))
    # The second listing must not stop where the first one did.
    for listing in range(2):
        unseen, renamed = renamed, set()
        for count, name in enumerate(names(nfs, directory), start=1):
            if count > 2 * FILES:
                sys.exit(f"nfs: the listing of {FILES} files has not ended after {count} entries")
            (unseen if name in unseen else renamed).remove(name)
            new_name = f"renamed{listing}-{count}".encode()
            nfs.call(RENAME, directory + opaque(name) + directory + opaque(new_name))
            renamed.add(new_name)
        if unseen:
            sys.exit(f"nfs: the listing has omitted {len(unseen)} of {FILES} files")
        print(f"  the listing of {FILES} files ended after {count} renames")


if __name__ == "__main__":
    main(*sys.argv[1:])
