"""The file objects of dbfs.Client.open."""

import errno
import os
import random
import zipfile

import pytest


def test_text_is_written_appended_and_read(files, directory):
    with files.open(directory / "f", "w") as file:
        file.write("één\n")
        assert not files.exists(directory / "f")
    with files.open(directory / "f", "a") as file:
        print("two", file=file)
    with files.open(directory / "f") as file:
        assert list(file) == ["één\n", "two\n"]


def test_appending_creates_the_file_and_one_byte_order_mark(files, directory):
    for text in "ab":
        with files.open(directory / "f", "a", encoding="utf-16") as file:
            file.write(text)
    assert files.read_bytes(directory / "f") == "ab".encode("utf-16")


@pytest.mark.parametrize("mode", ["wb", "xb", "ab"])
def test_a_large_file_is_read_at_any_position(files, directory, mode):
    data = random.Random(1).randbytes(9_000_000)
    with files.open(directory / "f", mode) as file:
        file.write(data)
    with files.open(directory / "f", "rb") as file:
        assert file.read(3_000_000) == data[:3_000_000]
        assert file.seek(-5, os.SEEK_END) == len(data) - 5
        assert (file.read(10), file.read(10)) == (data[-5:], b"")
        file.seek(7)
        assert file.read() == data[7:]


def test_zipfile_seeks_while_it_writes_and_reads(files, directory):
    with files.open(directory / "f.zip", "wb") as file, zipfile.ZipFile(file, "w") as archive:
        archive.writestr("name", "text")
    with files.open(directory / "f.zip", "rb") as file:
        assert zipfile.ZipFile(file).read("name") == b"text"


@pytest.mark.parametrize("mode, data", [("w", "new"), ("wb", b"new")])
def test_an_exception_leaves_the_old_file(files, directory, mode, data):
    files.upload(directory / "f", b"old")
    with pytest.raises(KeyError), files.open(directory / "f", mode) as file:
        file.write(data)
        raise KeyError
    assert files.read_bytes(directory / "f") == b"old"


def test_a_reader_never_mixes_two_files(files, directory):
    files.upload(directory / "f", bytes(3_000_000))
    with files.open(directory / "f", "rb") as file:
        file.read(1)
        files.upload(directory / "f", b"new")
        with pytest.raises(OSError) as caught:
            file.read()
    assert caught.value.errno == errno.ESTALE


@pytest.mark.parametrize(
    "name, mode, options, kind",
    [
        ("missing", "r", {}, FileNotFoundError),
        ("", "r", {}, IsADirectoryError),
        ("", "w", {}, IsADirectoryError),
        ("", "a", {}, IsADirectoryError),
        ("f", "x", {}, FileExistsError),
        ("f", "r+", {}, ValueError),
        ("f", "wbt", {}, ValueError),
        ("f", "wb", {"encoding": "ascii"}, ValueError),
        ("f", "w", {"encoding": "unknown"}, LookupError),
    ],
)
def test_a_refused_open_changes_nothing(files, directory, name, mode, options, kind):
    files.upload(directory / "f", b"old")
    with pytest.raises(kind):
        files.open(directory / name, mode, **options)
    assert files.read_bytes(directory / "f") == b"old"
