"""Locks 10 bytes of a file, or opens it exclusively, and holds it until the end of the standard input.

Prints "held", or "refused" after a conflict. Any other failure is an exception.

usage: hold_file.py fcntl PATH OFFSET
       hold_file.py nfs URL OFFSET
       hold_file.py smb PORT/SHARE/NAME OFFSET|exclusive    as USER%PASSWORD from the variable USER, like smbclient
"""

import ctypes
import fcntl
import os
import struct
import sys
from collections.abc import Iterator
from contextlib import contextmanager

LOCKED_BYTES = 10


@contextmanager
def through_mount(path: str, offset: str) -> Iterator[bool]:
    with open(path, "r+b") as file:
        try:
            fcntl.lockf(file, fcntl.LOCK_EX | fcntl.LOCK_NB, LOCKED_BYTES, int(offset))
        except BlockingIOError:
            yield False
        else:
            yield True


class NfsUrl(ctypes.Structure):
    _fields_ = [("server", ctypes.c_char_p), ("path", ctypes.c_char_p), ("file", ctypes.c_char_p)]


@contextmanager
def through_nfs(url: str, offset: str) -> Iterator[bool]:
    libnfs = ctypes.CDLL("libnfs.so.13")
    libnfs.nfs_init_context.restype = ctypes.c_void_p
    libnfs.nfs_parse_url_full.restype = ctypes.POINTER(NfsUrl)
    libnfs.nfs_get_error.restype = ctypes.c_char_p
    context, file = ctypes.c_void_p(libnfs.nfs_init_context()), ctypes.c_void_p()

    def check(result: int) -> None:
        if result < 0:
            raise OSError(-result, libnfs.nfs_get_error(context).decode())

    def set_lock(kind: int) -> int:
        request = struct.pack("iiIQQ", kind, os.SEEK_SET, os.getpid(), int(offset), LOCKED_BYTES)
        return int(libnfs.nfs_fcntl(context, file, 0, request))

    parts = libnfs.nfs_parse_url_full(context, url.encode()).contents
    check(libnfs.nfs_mount(context, parts.server, parts.path))
    check(libnfs.nfs_open(context, parts.file, os.O_RDWR, ctypes.byref(file)))
    result = set_lock(fcntl.F_WRLCK)
    if result < 0 and b"NFS4ERR_DENIED" in libnfs.nfs_get_error(context):
        yield False
    else:
        check(result)
        yield True
        # The file stays open, because libnfs 4.0 closes it with a wrong sequence number after a lock.
        check(set_lock(fcntl.F_UNLCK))


@contextmanager
def through_smb(location: str, offset: str) -> Iterator[bool]:
    # Only the tests of Samba install this package.
    from impacket import nt_errors, smb3, smb3structs, smbconnection  # type: ignore

    port, share, name = location.split("/")
    connection = smbconnection.SMBConnection("127.0.0.1", "127.0.0.1", sess_port=int(port))
    connection.login(*os.environ["USER"].split("%"))
    tree = connection.connectTree(share)
    sharing = 0 if offset == "exclusive" else smb3structs.FILE_SHARE_READ | smb3structs.FILE_SHARE_WRITE
    try:
        file = connection.openFile(tree, name, shareMode=sharing)
        if offset != "exclusive":
            flags = smb3structs.SMB2_LOCKFLAG_EXCLUSIVE_LOCK | smb3structs.SMB2_LOCKFLAG_FAIL_IMMEDIATELY
            # The library joins the elements of a request as strings.
            element = struct.pack("<QQI4x", int(offset), LOCKED_BYTES, flags).decode("latin-1")
            connection.getSMBServer().lock(tree, file, [element])
    except (smb3.SessionError, smbconnection.SessionError) as error:
        if error.error not in (nt_errors.STATUS_LOCK_NOT_GRANTED, nt_errors.STATUS_SHARING_VIOLATION):
            raise
        yield False
    else:
        yield True
    connection.logoff()


def main(kind: str, location: str, offset: str) -> None:
    with {"fcntl": through_mount, "nfs": through_nfs, "smb": through_smb}[kind](location, offset) as is_held:
        print("held" if is_held else "refused", flush=True)
        if is_held:
            sys.stdin.read()


if __name__ == "__main__":
    main(*sys.argv[1:])
