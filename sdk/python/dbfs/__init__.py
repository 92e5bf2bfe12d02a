"""File access to a DBFS system without a mount.

    import dbfs

    with dbfs.Client() as files:
        with files.open("/reports/today.csv", "w") as report:
            report.write("day,total\\n")
        for file in files.list("/reports"):
            print(file.path, file.size)

Failures are the subclasses of OSError that a local filesystem would raise. The module dbfs.filesystem provides the
protocol dbfs:// for fsspec.
"""

from dbfs._client import Client
from dbfs._snapshots import Restored, Version
from dbfs._values import Change, FileInfo, Transfer

__all__ = ["Change", "Client", "FileInfo", "Restored", "Transfer", "Version"]
