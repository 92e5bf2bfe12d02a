"""The values that the calls about snapshots return."""

from dataclasses import dataclass
from typing import Any

from dbfs._values import FileInfo, to_file_info


@dataclass(frozen=True)
class Restored:
    """The totals of a restore. `snapshots` has the names of those that were used, newest first."""

    snapshots: tuple[str, ...]
    files: int
    directories: int
    shared_bytes: int
    copied_bytes: int


@dataclass(frozen=True)
class Version:
    """A version of a file, which can be read at `file.path`. `snapshot` is the first one that has it, if any does."""

    snapshot: str | None
    time_nanos: int | None
    current: bool
    file: FileInfo


def to_restored(message: Any) -> Restored:
    names = tuple(snapshot.name for snapshot in message.snapshots)
    return Restored(names, message.files, message.directories, message.shared_bytes, message.copied_bytes)


def to_version(message: Any) -> Version:
    if not message.HasField("snapshot"):
        return Version(None, None, message.current, to_file_info(message.info))
    return Version(message.snapshot.name, message.snapshot.time_nanos, message.current, to_file_info(message.info))
