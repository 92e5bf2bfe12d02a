"""Moves, copies and replacements lose no file and make none less private."""

from pathlib import Path, PurePosixPath
from typing import Any

import pytest

import dbfs


@pytest.fixture
def top(files: dbfs.Client, directory: PurePosixPath) -> str:
    for name in ("from/key", "from/private/key"):
        files.upload(directory / name, name.encode(), mode=0o600)
    files.update(directory / "from/private", mode=0o700)
    return str(directory)


def describe(fs: Any, top: str, attribute: str) -> dict[str, int]:
    return {path.removeprefix(f"{top}/"): info[attribute] for path, info in fs.glob(f"{top}/**/*", detail=True).items()}


MODES = {"key": 0o600, "private": 0o700, "private/key": 0o600}


def test_a_replaced_file_keeps_its_mode(fs: Any, files: dbfs.Client, top: str) -> None:
    key = f"{top}/from/key"
    fs.pipe_file(f"{top}/public", b"new")
    for replace in [
        lambda: fs.open(key, "wb").close(),
        lambda: fs.pipe_file(key, b"new"),
        lambda: fs.put_file(__file__, key),
        lambda: fs.cp_file(f"{top}/public", key),
        lambda: files.open(key, "w").close(),
        lambda: files.upload(key, b"new"),
    ]:
        replace()
        assert fs.info(key)["mode"] == 0o600


def test_copies_are_as_private_as_their_sources(fs: Any, top: str, tmp_path: Path) -> None:
    fs.copy(f"{top}/from", f"{top}/copy", recursive=True)
    fs.get(f"{top}/from", f"{tmp_path}/local", recursive=True)
    fs.put(f"{tmp_path}/local", f"{top}/put", recursive=True)
    with fs.transaction:
        fs.put(f"{tmp_path}/local", f"{top}/transaction", recursive=True)
    for name in ("copy", "put", "transaction"):
        assert describe(fs, f"{top}/{name}", "mode") == MODES


@pytest.mark.parametrize("form", ["pattern", "list", "pairs"])
def test_a_move_renames(fs: Any, top: str, mounted: Path, form: str) -> None:
    (mounted / "from/link").symlink_to("private")
    before = describe(fs, f"{top}/from", "ino")
    names = ["key", "link", "private"]
    sources = f"{top}/from/*" if form == "pattern" else [f"{top}/from/{name}" for name in names]
    fs.mv(sources, [f"{top}/to/{name}" for name in names] if form == "pairs" else f"{top}/to/", recursive=True)
    assert describe(fs, f"{top}/to", "ino") == before
    assert fs.ls(f"{top}/from") == []


def test_a_move_merges_directories(fs: Any, top: str) -> None:
    fs.touch(f"{top}/to/private/other")
    fs.mv(f"{top}/from/*", f"{top}/to/", recursive=True)
    assert fs.find(top) == [f"{top}/to/{name}" for name in ("key", "private/key", "private/other")]
    assert fs.ls(f"{top}/from") == []


def test_a_move_leaves_what_is_below_maxdepth(fs: Any, top: str) -> None:
    fs.touch(f"{top}/from/private/deep/file")
    fs.mv(f"{top}/from", f"{top}/to", recursive=True, maxdepth=2)
    assert describe(fs, f"{top}/to", "mode") == MODES
    assert fs.find(f"{top}/from") == [f"{top}/from/private/deep/file"]


@pytest.mark.parametrize("target", ["from", "alias"])
def test_a_move_to_the_same_place_changes_nothing(fs: Any, top: str, mounted: Path, target: str) -> None:
    (mounted / "alias").symlink_to("from")
    fs.mv(f"{top}/from/*", f"{top}/{target}/", recursive=True)
    assert describe(fs, f"{top}/from", "mode") == MODES


def test_a_move_that_would_lose_a_source_is_refused(fs: Any, top: str) -> None:
    keys = [f"{top}/from/key", f"{top}/from/private/key"]
    before = describe(fs, top, "ino")
    for sources, targets in [
        (keys, f"{top}/to/"),
        (keys, keys[::-1]),
        (keys, [f"{top}/one"]),
        (f"{top}/from/*", f"{top}/from/private/new/"),
    ]:
        with pytest.raises((OSError, ValueError)):
            fs.mv(sources, targets, recursive=True)
        assert describe(fs, top, "ino") == before


def test_a_file_cannot_be_moved_elsewhere_after_its_directory(fs: Any, top: str) -> None:
    sources = [f"{top}/from", f"{top}/from/key"]
    with pytest.raises(OSError, match="list it before"):
        fs.mv(sources, [f"{top}/x", f"{top}/y"])
    fs.mv(sources, [f"{top}/x", f"{top}/x/key"])
    fs.mv([f"{top}/x/key", f"{top}/x"], [f"{top}/y", f"{top}/z"])
    assert fs.find(top) == [f"{top}/y", f"{top}/z/private/key"]
