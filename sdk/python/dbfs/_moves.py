"""Moves patterns and lists by renames, so that each file is always at either its source or its target."""

import errno
import os
import posixpath
from pathlib import PurePosixPath
from typing import Any

from fsspec.spec import AbstractFileSystem  # type: ignore[import]

from dbfs._client import Client
from dbfs._errors import os_error
from dbfs._values import copied_mode

_Moves = list[tuple[str, str]]


def move_all(fs: Any, path1: Any, path2: Any, recursive: bool, maxdepth: int | None) -> None:
    """Implements DbfsFileSystem.mv. All sources are listed before the first one is moved."""
    path1, path2 = (path if isinstance(path, list) else os.fspath(path) for path in (path1, path2))
    if path1 == path2:
        return
    listed = isinstance(path1, list) or isinstance(path2, list)
    if listed:
        moves = _pair(fs, path1, path2, recursive and maxdepth is not None)
        _require_reachable(moves)
    else:
        plan = _CopyPlan(fs)
        AbstractFileSystem.copy(plan, path1, path2, recursive=recursive, maxdepth=maxdepth, on_error="raise")
        moves = plan.moves
    _require_no_loss(moves)
    _rename(fs.client, moves, merge=recursive and not listed)


def _pair(fs: Any, path1: Any, path2: Any, limits_depth: bool) -> _Moves:
    sources = fs._strip_protocol(path1) if type(path1) is type(path2) else fs.expand_path(path1)
    if limits_depth and any(map(fs.isdir, sources)):
        raise ValueError("maxdepth is not supported for a list of directories (expected: one path or pattern)")
    targets = fs._strip_protocol(path2)
    if not isinstance(targets, list):
        targets = [posixpath.join(targets, posixpath.basename(source)) for source in sources]
    if len(targets) != len(sources):
        raise ValueError(f"targets: {len(targets)} (expected: {len(sources)}, one for each source)")
    for source in sources:
        # A missing source fails the call before anything is moved.
        fs.client.stat(source, follow=False)
    return list(zip(sources, targets))


class _CopyPlan:
    """Stands in for the filesystem in fsspec's `copy`, to record the target that it chooses for each source."""

    def __init__(self, fs: Any) -> None:
        self._fs = fs
        self.moves: _Moves = []

    def __getattr__(self, name: str) -> Any:
        return getattr(self._fs, name)

    def expand_path(self, path: str, **options: Any) -> list[str]:
        """Leaves out the files that fsspec finds by following a symbolic link that matches."""
        paths = self._fs.expand_path(path, **options)
        parents = set(paths) & {posixpath.dirname(one) for one in paths}
        links = {parent for parent in parents if self._fs.info(parent)["islink"]}
        return [one for one in paths if links.isdisjoint(_ancestors(one))]

    def cp_file(self, source: str, target: str, **_: Any) -> None:
        self.moves.append((source, self._fs._strip_protocol(target)))


def _require_reachable(moves: _Moves) -> None:
    """Refuses a source that an earlier move of its directory takes to a place other than its own target."""
    earlier: dict[str, str] = {}
    for source, target in moves:
        parent = next((one for one in _ancestors(source) if one in earlier), None)
        if parent is not None and target != earlier[parent] + source.removeprefix(parent):
            raise os_error(errno.EINVAL, source, f"it would move with {parent}; list it before that directory")
        earlier[source] = target


def _require_no_loss(moves: _Moves) -> None:
    occupied = {source for source, _ in moves}
    for source, target in moves:
        occupied.discard(source)
        if source in _ancestors(target):
            raise os_error(errno.EINVAL, source, "a directory cannot be moved into itself")
        if target in occupied:
            raise os_error(errno.EEXIST, target, f"{source} would overwrite another file of the same move")
        occupied.add(target)


def _rename(client: Client, moves: _Moves, merge: bool) -> None:
    """With `merge`, each directory must be followed by its entries, which are moved singly if its target exists."""
    moved: set[str] = set()
    merged: list[str] = []
    for source, target in moves:
        if not moved.isdisjoint(_ancestors(source)):
            continue
        if merge and (file := client.stat(source, follow=False)).type == "DIRECTORY" and client.exists(target):
            if client.make_directory(target).inode != file.inode:
                merged.append(source)
            continue
        _make_directories(client, posixpath.dirname(source), posixpath.dirname(target))
        client.rename(source, target)
        moved.add(source)
    for directory in reversed(merged):
        # This fails if a file has been added since the directory was listed.
        client.delete(directory)


def _make_directories(client: Client, source: str, target: str) -> None:
    """Creates the missing directories of the target. Those that repeat the source's path get its modes."""
    if not client.exists(target):
        mode = None
        if posixpath.basename(source) == posixpath.basename(target):
            _make_directories(client, posixpath.dirname(source), posixpath.dirname(target))
            mode = copied_mode(client.stat(source).mode, directory=True)
        client.make_directory(target, mode=mode)


def _ancestors(path: str) -> list[str]:
    return [str(parent) for parent in PurePosixPath(path).parents]
