"""The calls of dbfs.Client and their errors."""

import errno
import io
import os
import subprocess
import sys
from pathlib import PurePosixPath

import pytest

import dbfs
import dbfs_files


def test_import_needs_no_protoc(tmp_path):
    subprocess.run([sys.executable, "-c", "import dbfs, dbfs_files"], env={"HOME": tmp_path, "PATH": ""}, check=True)
    assert not list(tmp_path.iterdir())


def test_paths_are_str_bytes_or_path(files, directory):
    path = directory / os.fsdecode(b"caf\xe9")
    files.upload(path, b"data", mode=0o640)
    assert files.stat(path) == files.stat(str(path)) == files.stat(bytes(path))
    assert [(one.path, one.type, one.size, one.mode) for one in files.list(directory)] == [
        (str(path), "REGULAR", 4, 0o640)
    ]


def test_files_are_changed_found_and_deleted(files, directory):
    files.upload(directory / "a", io.BytesIO(b"0123"))
    files.update(directory / "a", write=(1, b"x"))
    files.rename(directory / "a", directory / "b.csv")
    assert files.read_bytes(directory / "b.csv", 1, 2) == b"x2"
    assert files.tags(directory / "b.csv", {"state": "final"}) == {"state": b"final"}
    assert [one.path for one in files.search(name="*.csv", below=directory, fresh=True)] == [f"{directory}/b.csv"]
    assert files.delete(directory, recursive=True) == 2
    assert not files.exists(directory)


def test_changes_are_watched_from_the_call_on(files, directory):
    changes = files.watch(directory)
    files.make_directory(directory / "new")
    change = next(one for one in changes if one.type == "CREATED")
    changes.close()
    assert (change.path, change.file_type) == (f"{directory}/new", "DIRECTORY")


def test_an_interrupted_upload_is_resumed(files, directory):
    class Failing(io.BytesIO):
        def read(self, size=-1):
            raise OSError("bad disk")

    with pytest.raises(OSError, match="bad disk"):
        files.upload(directory / "f", Failing())
    (transfer,) = [one for one in files.transfers() if one.path == f"{directory}/f"]
    assert files.resume(transfer, b"data").size == 4


def test_an_upload_is_resumed_only_from_its_own_source(files: dbfs.Client, directory: PurePosixPath) -> None:
    raw, messages = files._files, dbfs_files._pb
    destination = messages.Destination(path=bytes(directory / "f"))
    begun = raw._call("BeginTransfer", messages.BeginTransferRequest(destination=destination))
    header = messages.UploadHeader(transfer_id=begun.id, partial=True)
    raw._upload(0, dbfs_files._Source(io.BytesIO(b"first")), header)
    (transfer,) = [one for one in files.transfers() if one.id == begun.id]
    for other in (b"other part", b"fir"):
        with pytest.raises(OSError) as caught:
            files.resume(transfer, other)
        assert caught.value.errno == errno.EBADMSG
    assert not files.exists(directory / "f")
    with subprocess.Popen(["printf", "first part"], stdout=subprocess.PIPE) as pipe:
        files.resume(transfer, pipe.stdout)
    assert files.read_bytes(directory / "f") == b"first part"


def test_failures_are_subclasses_of_os_error(files, directory):
    files.upload(directory / "f", b"")
    for kind, number, path, call in [
        (FileNotFoundError, errno.ENOENT, directory / "missing", files.stat),
        (FileNotFoundError, errno.ENOENT, directory / "missing", lambda path: list(files.list(path))),
        (FileExistsError, errno.EEXIST, directory / "f", lambda path: files.upload(path, b"", replace=False)),
        (IsADirectoryError, errno.EISDIR, directory, files.read_bytes),
        (NotADirectoryError, errno.ENOTDIR, directory / "f/g", files.stat),
        (OSError, errno.ENOTEMPTY, directory, files.delete),
        (OSError, errno.EINVAL, "relative", files.stat),
    ]:
        with pytest.raises(kind) as caught:
            call(path)
        assert (caught.value.errno, caught.value.filename) == (number, str(path))


def test_a_file_name_is_not_a_source(files, directory):
    with pytest.raises(TypeError, match="binary file object"):
        files.upload(directory / "f", "local.csv")


def test_an_error_names_its_path_once(files: dbfs.Client) -> None:
    with pytest.raises(FileNotFoundError) as caught:
        files.stat("/no-such-file")
    assert str(caught.value) == "[Errno 2] no such file or directory: '/no-such-file'"


def test_download_refuses_a_file_name_as_its_target(files: dbfs.Client) -> None:
    with pytest.raises(TypeError, match="binary file object"):
        files.download("/file", "local")  # type: ignore[arg-type]


def test_dbfs_files_keeps_its_bytes_and_its_error(gateway, directory):
    with dbfs_files.Client([gateway], timeout=60) as old:
        assert old.stat(str(directory)).path == bytes(directory)
        with pytest.raises(dbfs_files.DbfsError, match="^ENOENT"):
            old.stat(f"{directory}/missing")


def test_open_checks_the_permission_to_read(files, gateway, directory):
    files.upload(directory / "private", b"data", mode=0o600)
    with dbfs.Client(gateway, user="4321:4321", timeout=60) as other, pytest.raises(PermissionError):
        other.open(directory / "private")
