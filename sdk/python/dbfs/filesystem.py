"""The protocol dbfs:// for fsspec, and thus for pandas, Dask and PyArrow.

dbfs:///PATH and dbfs://PATH refer to this host's system, and dbfs://HOST:PORT[,HOST:PORT...]/PATH names the gateways.
"""

import errno
import os
import posixpath
import shutil
from collections.abc import Sequence
from datetime import datetime, timezone
from typing import Any

from fsspec.spec import AbstractBufferedFile, AbstractFileSystem  # type: ignore[import]
from fsspec.utils import stringify_path  # type: ignore[import]

from dbfs._client import Client
from dbfs._connection import ADDRESS
from dbfs._errors import os_error
from dbfs._streams import Reader, Writer
from dbfs._values import FileInfo

_TYPES = {"REGULAR": "file", "DIRECTORY": "directory", "SYMLINK": "link", "OTHER": "other"}


class DbfsFileSystem(AbstractFileSystem):  # type: ignore[misc]
    """A DBFS system. The storage options are the parameters of dbfs.Client. Listings are not cached."""

    protocol = "dbfs"
    root_marker = "/"

    def __init__(
        self,
        gateways: str | Sequence[str] | None = None,
        token: str | None = None,
        authority: str | None = None,
        user: str | None = None,
        timeout: float = 10,
        **options: Any,
    ) -> None:
        if "instance" in options:
            raise ValueError(
                "the option instance is for Databricks, but the package dbfs has replaced that protocol"
                " (use fsspec.implementations.dbfs.DatabricksFileSystem)"
            )
        super().__init__(**options)
        self.client = Client(gateways, token=token, authority=authority, user=user, timeout=float(timeout))

    @classmethod
    def _strip_protocol(cls, path: Any) -> Any:
        if isinstance(path, list):
            return [cls._strip_protocol(one) for one in path]
        # Gateways refuse "." and "..".
        return posixpath.normpath("/" + _split_url(stringify_path(path))[1].lstrip("/"))

    @staticmethod
    def _get_kwargs_from_urls(path: str) -> dict[str, str]:
        gateways, _ = _split_url(path)
        return {"gateways": gateways} if gateways else {}

    def info(self, path: str, **_: Any) -> dict[str, Any]:
        return self._details(self.client.stat(self._strip_protocol(path), follow=False), listed=False)

    def ls(self, path: str, detail: bool = True, **_: Any) -> list[Any]:
        own = self.info(path)
        entries = [own]
        if own["type"] == "directory":
            entries = [self._details(file, listed=True) for file in self.client.list(own["name"])]
        entries.sort(key=lambda entry: str(entry["name"]))
        return entries if detail else [entry["name"] for entry in entries]

    def _details(self, file: FileInfo, listed: bool) -> dict[str, Any]:
        """Describes a symbolic link by its target, if that is accessible."""
        link = {"islink": file.type == "SYMLINK"} | ({"destination": file.target} if file.target else {})
        if file.type == "SYMLINK":
            try:
                target = self.client.stat(file.path)
                # A traversal must not follow links to directories, which can form cycles.
                file = file if listed and target.type == "DIRECTORY" else target
            except OSError as failure:
                if failure.errno not in (errno.ENOENT, errno.ENOTDIR, errno.ELOOP, errno.EACCES):
                    raise
        attributes = {"mode": file.mode, "uid": file.uid, "gid": file.gid, "ino": file.inode, "nlink": file.links}
        mtime = file.mtime_nanos / 1e9
        return {"name": file.path, "type": _TYPES[file.type], "size": file.size, "mtime": mtime, **attributes, **link}

    def exists(self, path: str, **_: Any) -> bool:
        # The inherited method would also return False if no gateway responds.
        return self.client.exists(self._strip_protocol(path))

    def modified(self, path: str) -> datetime:
        return datetime.fromtimestamp(self.info(path)["mtime"], timezone.utc)

    def mkdir(self, path: str, create_parents: bool = True, **_: Any) -> None:
        path = self._strip_protocol(path)
        if self.client.exists(path):
            raise os_error(errno.EEXIST, path)
        if not create_parents:
            self.client.stat(self._parent(path))
        self.client.make_directory(path)

    def makedirs(self, path: str, exist_ok: bool = False) -> None:
        if exist_ok:
            self.client.make_directory(self._strip_protocol(path))
        else:
            self.mkdir(path)

    def rmdir(self, path: str) -> None:
        self._delete(path, directory=True)

    def rm_file(self, path: str) -> None:
        self._delete(path, directory=False)

    def _delete(self, path: str, directory: bool) -> None:
        path = self._strip_protocol(path)
        if (self.client.stat(path, follow=False).type == "DIRECTORY") != directory:
            raise os_error(errno.ENOTDIR if directory else errno.EISDIR, path)
        self.client.delete(path)

    def rm(self, path: str | list[str], recursive: bool = False, maxdepth: int | None = None) -> None:
        """Deletes files or trees. Symbolic links are not followed."""
        if maxdepth is not None:
            raise ValueError("maxdepth is not supported by rm (expected: a pattern, such as DIR/*)")
        # Children come first, in case a pattern matches both them and their directory.
        for match in reversed(self.expand_path(path)):
            self.client.delete(match, recursive)

    def mv(self, path1: Any, path2: Any, recursive: bool = False, maxdepth: int | None = None, **options: Any) -> None:
        """Renames atomically. Patterns and lists are copied and then deleted, as for other filesystems."""
        if isinstance(path1, list) or isinstance(path2, list) or maxdepth is not None or not self.lexists(path1):
            super().mv(path1, path2, recursive=recursive, maxdepth=maxdepth, **options)
            return
        source, target = self._strip_protocol(path1), self._strip_protocol(path2)
        if source != target and (str(path2).endswith("/") or self.isdir(target)):
            target = posixpath.join(target, posixpath.basename(source))
        self.client.make_directory(self._parent(target))
        self.client.rename(source, target)

    def lexists(self, path: str, **_: Any) -> bool:
        try:
            self.client.stat(self._strip_protocol(path), follow=False)
        except (FileNotFoundError, NotADirectoryError):
            return False
        return True

    def cp_file(self, path1: str, path2: str, **_: Any) -> None:
        if self.info(path1)["type"] == "directory":
            self.makedirs(path2, exist_ok=True)
            return
        with self.client.open(self._strip_protocol(path1), "rb") as source:
            self.client.upload(self._strip_protocol(path2), source)

    def cat_file(self, path: str, start: int | None = None, end: int | None = None, **_: Any) -> bytes:
        path = self._strip_protocol(path)
        if (start or 0) < 0 or (end or 0) < 0:
            start, end, _step = slice(start, end).indices(self.client.stat(path).size)
        start = start or 0
        return self.client.read_bytes(path, start, None if end is None else max(0, end - start))

    def pipe_file(self, path: str, value: bytes, mode: str = "overwrite", **_: Any) -> None:
        with self.open(path, "xb" if mode == "create" else "wb") as file:
            file.write(value)

    def put_file(self, lpath: str, rpath: str, callback: Any = None, mode: str = "overwrite", **_: Any) -> None:
        if os.path.isdir(lpath):
            self.makedirs(rpath, exist_ok=True)
            return
        with open(lpath, "rb") as source:
            if self._intrans:
                with self.open(rpath, "xb" if mode == "create" else "wb") as target:
                    shutil.copyfileobj(source, target)
            else:
                self.client.upload(self._strip_protocol(rpath), source, replace=mode != "create")
            if callback is not None:
                callback.set_size(source.tell())
                callback.absolute_update(source.tell())

    def _open(self, path: str, mode: str = "rb", autocommit: bool = True, **options: Any) -> Any:
        if mode == "rb":
            return _CachedReader(self, Reader(self.client, path), **options)
        if mode in ("wb", "xb"):
            return Writer(self.client, path, replace=mode == "wb", autocommit=autocommit)
        if mode == "ab" and autocommit:
            return self.client.open(path, "ab")
        raise ValueError(f"mode: {mode!r} (expected: r, w, x or, outside a transaction, a)")


class _CachedReader(AbstractBufferedFile):  # type: ignore[misc]
    """Adds fsspec's read-ahead and caching options to a reader."""

    def __init__(self, filesystem: DbfsFileSystem, reader: Reader, **options: Any) -> None:
        self._reader = reader
        super().__init__(filesystem, reader.name, "rb", **(options | {"size": reader.info.size}))

    def _fetch_range(self, start: int, end: int) -> bytes:
        return self._reader.read_range(start, end - start)


def _split_url(url: str) -> tuple[str | None, str]:
    """Returns the gateways, if the URL names any, and the path."""
    if not url.startswith("dbfs://"):
        return None, url
    rest = url.removeprefix("dbfs://")
    first, _, path = rest.partition("/")
    return (first, path) if all(map(ADDRESS.fullmatch, first.split(","))) else (None, rest)
