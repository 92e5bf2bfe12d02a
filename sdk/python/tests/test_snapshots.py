"""Reading and restoring files from snapshots."""

import errno
import os
import subprocess
from pathlib import PurePosixPath

import pytest

import dbfs


def test_a_deleted_file_is_read_and_restored(files: dbfs.Client, directory: PurePosixPath) -> None:
    path, name = directory / "d/f", directory.name
    files.upload(path, b"old")
    subprocess.run(["dbfs", "snapshot", "create", name], check=True, stdout=subprocess.DEVNULL)
    files.upload(path, b"new")

    versions = files.versions(path)
    assert [(version.snapshot, version.current) for version in versions] == [(name, False), (None, True)]
    assert [files.read_bytes(version.file.path) for version in versions] == [b"old", b"new"]
    assert [os.path.basename(entry.path) for entry in files.list(directory / ".snapshots" / name)] == ["d"]
    with pytest.raises(OSError) as refused:
        files.delete(versions[0].file.path)
    assert refused.value.errno == errno.EROFS

    with pytest.raises(FileExistsError):
        files.restore(name, path)
    assert files.restore(name, path, overwrite=True) == dbfs.Restored((name,), 1, 0, 3, 0)
    files.delete(path.parent, recursive=True)
    assert files.undelete(path).directories == 1
    assert files.read_bytes(path) == b"old"
