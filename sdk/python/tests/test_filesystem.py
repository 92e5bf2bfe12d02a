"""The fsspec filesystem: fsspec's own abstract tests, and what they leave out."""

import pickle

import fsspec
import pandas
import pytest
from fsspec.tests import abstract


class Fixtures(abstract.AbstractFixtures):
    @pytest.fixture
    def fs(self, gateway):
        return fsspec.filesystem("dbfs", gateways=gateway, timeout=60)

    @pytest.fixture
    def fs_path(self, directory):
        return str(directory)


class TestCopy(abstract.AbstractCopyTests, Fixtures):
    pass


class TestGet(abstract.AbstractGetTests, Fixtures):
    pass


class TestPut(abstract.AbstractPutTests, Fixtures):
    pass


class TestOpen(abstract.AbstractOpenTests, Fixtures):
    pass


class TestPipe(abstract.AbstractPipeTests, Fixtures):
    pass


@pytest.mark.parametrize("prefix", ["dbfs:///", "dbfs://", "dbfs://{}/"])
@pytest.mark.parametrize("name", ["table.csv", "table.csv.gz", "table.csv.zip"])
def test_pandas_writes_and_reads(files, gateway, directory, prefix, name):
    url = f"{prefix.format(gateway)}{directory.name}/{name}"
    table = pandas.DataFrame({"day": ["Monday", "Tuesday"], "total": [1, 2]})
    table.to_csv(url, index=False)
    assert files.exists(directory / name)
    assert pandas.read_csv(url).equals(table)


def test_ranges_may_count_from_the_end(fs, directory):
    data = b"0123456789"
    fs.pipe_file(directory / "f", data)
    for start, end in [(2, 5), (-3, None), (None, -2), (5, 2), (20, None), (0, 0), (-20, 20)]:
        assert fs.cat_file(directory / "f", start, end) == data[start:end]


def test_a_move_keeps_the_inode(fs, directory):
    fs.pipe_file(directory / "a/f", b"data")
    inode = fs.info(directory / "a/f")["ino"]
    fs.mv(f"{directory}/a", f"{directory}/b", recursive=True)
    fs.mv(f"{directory}/b/f", f"{directory}/c/")
    assert fs.find(directory) == [f"{directory}/c/f"]
    assert fs.info(directory / "c/f")["ino"] == inode


def test_a_transaction_publishes_files_at_its_end(fs, directory):
    with fs.transaction:
        fs.pipe_file(directory / "kept", b"data")
        assert fs.ls(directory) == []
    with pytest.raises(KeyError), fs.transaction:
        fs.pipe_file(directory / "discarded", b"data")
        raise KeyError
    assert fs.cat(f"{directory}/*") == {f"{directory}/kept": b"data"}


def test_traversal_and_deletion_do_not_follow_links(fs, directory, mounted):
    (mounted / "tree").mkdir()
    (mounted / "outside").write_text("data")
    for name, target in {"cycle": "..", "dangling": "missing", "file": "../outside"}.items():
        (mounted / "tree" / name).symlink_to(target)
    assert [one["type"] for one in fs.find(directory / "tree", detail=True).values()] == ["link", "link", "file"]
    assert fs.ls(directory / "tree/cycle", detail=False)[0] == f"{directory}/tree/cycle/outside"
    fs.rm(f"{directory}/tree", recursive=True)
    assert fs.ls(directory, detail=False) == [f"{directory}/outside"]


def test_directories_are_checked(fs, directory):
    fs.touch(directory / "f")
    for kind, call in [
        (FileExistsError, lambda: fs.mkdir(directory)),
        (FileNotFoundError, lambda: fs.mkdir(directory / "a/b", create_parents=False)),
        (NotADirectoryError, lambda: fs.rmdir(directory / "f")),
        (IsADirectoryError, lambda: fs.rm_file(directory)),
        (OSError, lambda: fs.rm(str(directory))),
    ]:
        with pytest.raises(kind):
            call()
    assert fs.exists(directory / "f")


def test_a_filesystem_and_a_reader_can_be_pickled(fs, directory):
    fs.pipe_file(directory / "f", b"data")
    assert pickle.loads(pickle.dumps(fs)).cat_file(directory / "f") == b"data"
    with fs.open(directory / "f") as file:
        assert pickle.loads(pickle.dumps(file)).read() == b"data"


def test_options_for_databricks_are_explained():
    with pytest.raises(ValueError, match="Databricks"):
        fsspec.filesystem("dbfs", instance="workspace", token="token")
