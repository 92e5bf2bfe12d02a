"""The typed client. Failover and retries are implemented in dbfs_files."""

from __future__ import annotations

import builtins
import os
from collections.abc import Callable, Generator, Mapping, Sequence
from contextlib import closing
from typing import IO, Any, Literal, TypeVar, overload

from dbfs._connection import connect
from dbfs._errors import os_errors
from dbfs._streams import open_file
from dbfs._snapshots import Restored, Version, to_restored, to_version
from dbfs._values import AnyPath, Change, FileInfo, FileType, Transfer, to_change, to_file_info, to_transfer

_T = TypeVar("_T")
_Source = bytes | bytearray | memoryview | IO[bytes]


class Client:
    """A connection to the gateways of a system. Paths are absolute. Threads may share a client."""

    def __init__(
        self,
        gateways: str | Sequence[str] | None = None,
        *,
        token: str | None = None,
        authority: AnyPath | None = None,
        user: str | None = None,
        timeout: float = 10,
    ) -> None:
        """Without arguments, connects to the same system as the dbfs command, with the same credentials.

        gateways: addresses in order of preference, as a sequence or separated by commas.
        token: a user token. The default is $DBFS_TOKEN, then ~/.config/dbfs/token, then the host's certificate.
        authority: the path of ca.crt, for use with a token. The default is $DBFS_AUTHORITY, then the certificate
            that the gateway presents, if it matches the token.
        user: "UID:GID[,GID...]", where the caller may name a user. The default is the user of this process.
        timeout: the number of seconds to wait for a gateway to respond.
        """
        self._files = connect(gateways, token, authority, user, timeout)

    def __enter__(self) -> Client:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def close(self) -> None:
        self._files.close()

    @overload
    def open(self, path: AnyPath, mode: Literal["rb", "wb", "xb", "ab"]) -> IO[bytes]:
        ...

    @overload
    def open(
        self,
        path: AnyPath,
        mode: Literal["r", "w", "x", "a", "rt", "wt", "xt", "at"] = "r",
        *,
        encoding: str | None = None,
        errors: str | None = None,
        newline: str | None = None,
    ) -> IO[str]:
        ...

    def open(
        self,
        path: AnyPath,
        mode: str = "r",
        *,
        encoding: str | None = None,
        errors: str | None = None,
        newline: str | None = None,
    ) -> IO[Any]:
        """Opens a file like the built-in open, except that "+" is not supported and the default encoding is UTF-8.

        With "w" and "x", the file appears atomically when it is closed, unless its with block raises an exception.
        """
        return open_file(self, path, mode, encoding, errors, newline)

    def stat(self, path: AnyPath, follow: bool = True) -> FileInfo:
        """Returns the attributes and tags of a file or directory."""
        with os_errors(path):
            return to_file_info(self._files.stat(path, follow))

    def exists(self, path: AnyPath) -> bool:
        try:
            self.stat(path)
        except (FileNotFoundError, NotADirectoryError):
            return False
        return True

    def list(self, path: AnyPath, recursive: bool = False, owner: int | None = None) -> Generator[FileInfo, None, None]:
        """Yields the entries of a directory or of its whole tree. `owner` selects all files of one UID in the tree."""
        return _converted(path, self._files.list(path, recursive, owner), to_file_info)

    def search(
        self,
        text: str | None = None,
        *,
        name: str | None = None,
        ignore_case: bool = False,
        below: AnyPath = "/",
        owner: int | None = None,
        group: int | None = None,
        types: Sequence[FileType] = (),
        min_size: int | None = None,
        max_size: int | None = None,
        modified_from: float | None = None,
        modified_to: float | None = None,
        tags: Mapping[str, str | bytes | None] | None = None,
        order: Literal["name", "size", "mtime"] = "name",
        descending: bool = False,
        fresh: bool = False,
    ) -> Generator[FileInfo, None, None]:
        """Yields the files that meet all conditions, using the search index.

        `text` is a part of the name in any case, and `name` is a wildcard pattern. Times are seconds since the epoch.
        A tag value of None matches any value. Without `fresh`, the latest changes may be missing.
        """
        found = self._files.search(
            text, name=name, ignore_case=ignore_case, below=below, owner=owner, group=group, types=types,
            min_size=min_size, max_size=max_size, modified_from=modified_from, modified_to=modified_to, tags=tags,
            order=order, descending=descending, fresh=fresh,
        )
        return _converted(below, found, to_file_info)

    def watch(
        self, path: AnyPath, cursor: str | None = None, since: float | None = None
    ) -> Generator[Change, None, None]:
        """Yields the changes in a tree from now on, after the `cursor` of a change, or `since` a time in seconds."""
        with os_errors(path):
            return _converted(path, self._files.watch(path, cursor, since), to_change)

    def upload(
        self,
        path: AnyPath,
        source: _Source,
        *,
        replace: bool = True,
        make_directories: bool = True,
        mode: int | None = None,
        mtime_nanos: int | None = None,
        sha256: bytes = b"",
    ) -> FileInfo:
        """Writes a file atomically and durably, from bytes or from the current position of a binary file object.

        Without `mode`, a new file gets 0o644, and a replaced file keeps its mode, owner and ACL. The latter requires
        a gateway of 0.4.0 or newer.
        """
        if isinstance(source, (str, os.PathLike)):
            raise TypeError(
                f'source: {type(source).__name__} (expected: bytes or a binary file object, as from open(name, "rb"))'
            )
        with os_errors(path):
            file = self._files.upload(
                path, source, replace=replace, make_directories=make_directories, mode=mode, mtime_nanos=mtime_nanos,
                sha256=sha256,
            )
        return to_file_info(file)

    def download(self, path: AnyPath, target: IO[bytes], offset: int = 0, length: int | None = None) -> FileInfo:
        """Writes a file, or a range of it, to a binary file object."""
        if isinstance(target, (str, bytes, os.PathLike)):
            raise TypeError(
                f'target: {type(target).__name__} (expected: a binary file object, as from open(name, "wb"))'
            )
        with os_errors(path):
            return to_file_info(self._files.download(path, target, offset, length))

    def read_bytes(self, path: AnyPath, offset: int = 0, length: int | None = None) -> bytes:
        """Returns the contents of a file, or a range of them."""
        with os_errors(path):
            return bytes(self._files.download(path, None, offset, length))

    def make_directory(self, path: AnyPath, *, mode: int | None = None) -> FileInfo:
        """Creates a directory with `mode`, and its missing parents with the default 0o755. Succeeds if it exists."""
        with os_errors(path):
            return to_file_info(self._files.make_directory(path, mode=mode))

    def delete(self, path: AnyPath, recursive: bool = False) -> int:
        """Deletes a file, an empty directory or a tree, and returns the number of deleted entries."""
        with os_errors(path):
            return int(self._files.delete(path, recursive))

    def rename(self, path: AnyPath, target: AnyPath) -> FileInfo:
        """Renames a file or directory atomically, like os.replace. After a ConnectionError, it may have been done."""
        with os_errors(path):
            return to_file_info(self._files.update(path, rename=target))

    def update(
        self,
        path: AnyPath,
        *,
        append: bytes | None = None,
        write: tuple[int, bytes] | None = None,
        truncate: int | None = None,
        mode: int | None = None,
        mtime_nanos: int | None = None,
    ) -> FileInfo:
        """Makes one change in place. `write` is (offset, data). After a ConnectionError, it may have been made."""
        with os_errors(path):
            return to_file_info(
                self._files.update(
                    path, append=append, write=write, truncate=truncate, mode=mode, mtime_nanos=mtime_nanos
                )
            )

    def tags(self, path: AnyPath, changes: Mapping[str, str | bytes | None] | None = None) -> dict[str, bytes]:
        """Returns the tags of a file, after applying the changes. A value of None deletes a tag."""
        with os_errors(path):
            return dict(self._files.tags(path, changes))

    def restore(
        self, snapshot: str, path: AnyPath, *, to: AnyPath | None = None, overwrite: bool = False
    ) -> Restored:
        """Clones a file or tree out of a snapshot, which is a name or a time such as "@2026-12-25T14:02Z".

        `to` is the full path of the result. After a ConnectionError, the restore may have been completed.
        """
        if not snapshot:
            raise ValueError("snapshot: empty (expected: a name or a time)")
        with os_errors(path):
            return to_restored(self._files.restore(snapshot, path, to or "", "REPLACE" if overwrite else "REFUSE"))

    def undelete(self, path: AnyPath, *, to: AnyPath | None = None, snapshot: str | None = None) -> Restored:
        """Brings back a deleted file or tree, or the deleted entries of a directory. Nothing is overwritten."""
        with os_errors(path):
            return to_restored(self._files.restore(snapshot or "", path, to or "", "REFUSE" if to else "COMPLETE"))

    def versions(self, path: AnyPath) -> builtins.list[Version]:
        """Returns the distinct versions of a file in all snapshots and in the live filesystem, oldest first."""
        with os_errors(path):
            return [to_version(version) for version in self._files.versions(path)]

    def transfers(self) -> builtins.list[Transfer]:
        """Returns the user's uploads that are running or were interrupted."""
        with os_errors("/"):
            return [to_transfer(transfer) for transfer in self._files.transfers()]

    def resume(self, transfer: Transfer, source: _Source) -> FileInfo:
        """Completes an interrupted upload. The source must be positioned at the first byte of the file.

        Fails with EBADMSG, and leaves the transfer incomplete, if the source differs from the data received so far.
        """
        with os_errors(transfer.path):
            return to_file_info(self._files.upload(None, source, transfer=transfer))

    def cancel(self, transfer: Transfer) -> None:
        """Deletes an upload and the data that it has received."""
        with os_errors(transfer.path):
            self._files.cancel(transfer)


def _converted(
    path: AnyPath, messages: Generator[Any, None, None], convert: Callable[[Any], _T]
) -> Generator[_T, None, None]:
    with os_errors(path), closing(messages):
        yield from map(convert, messages)
