"""The values that the client returns. Bytes of a path that are not UTF-8 are escaped as by os.fsdecode."""

import os
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, Literal

AnyPath = str | bytes | os.PathLike[str] | os.PathLike[bytes]
FileType = Literal["REGULAR", "DIRECTORY", "SYMLINK", "OTHER"]

# The numbers of the enumeration FileType in files.proto.
_FILE_TYPES: dict[int, FileType] = {1: "REGULAR", 2: "DIRECTORY", 3: "SYMLINK"}


@dataclass(frozen=True)
class FileInfo:
    """A file, directory or symbolic link. Listings and search results do not include the tags."""

    path: str
    type: FileType
    inode: int
    size: int
    mode: int
    uid: int
    gid: int
    links: int
    mtime_nanos: int
    ctime_nanos: int
    target: str
    tags: Mapping[str, bytes] = field(hash=False)


@dataclass(frozen=True)
class Change:
    """An entry of the change feed. `cursor` is None if the next change belongs to the same batch."""

    type: Literal["CREATED", "DELETED", "MOVED", "WRITTEN", "ATTRIBUTES", "TAGS"]
    path: str
    old_path: str
    inode: int
    file_type: FileType
    time_nanos: int
    uid: int
    size: int
    cursor: str | None


@dataclass(frozen=True)
class Transfer:
    """An upload that is running or was interrupted."""

    id: str
    path: str
    committed_bytes: int
    expires_nanos: int


def copied_mode(source_mode: int, directory: bool) -> int:
    """Returns the mode of a new copy: that of its source under the umask 022, but always usable by its owner."""
    return source_mode & 0o755 | (0o700 if directory else 0o600)


def to_file_info(message: Any) -> FileInfo:
    return FileInfo(
        path=os.fsdecode(message.path),
        type=_FILE_TYPES.get(message.type, "OTHER"),
        inode=message.inode,
        size=message.size,
        mode=message.mode,
        uid=message.uid,
        gid=message.gid,
        links=message.links,
        mtime_nanos=message.mtime_nanos,
        ctime_nanos=message.ctime_nanos,
        target=os.fsdecode(message.target),
        tags=dict(message.tags),
    )


def to_change(change: Any) -> Change:
    return Change(**change._replace(path=os.fsdecode(change.path), old_path=os.fsdecode(change.old_path))._asdict())


def to_transfer(message: Any) -> Transfer:
    return Transfer(message.id, os.fsdecode(message.destination.path), message.committed_bytes, message.expires_nanos)
