"""Fixtures for the installed package. scripts/system-tests/sdks provides the system and the DBFS_TEST_* variables."""

import os
import uuid
from pathlib import Path, PurePosixPath
from typing import Any

import fsspec
import pytest

import dbfs


@pytest.fixture(scope="session")
def gateway():
    return os.environ["DBFS_TEST_GATEWAY"]


@pytest.fixture(scope="session")
def files(gateway):
    with dbfs.Client(gateway, timeout=60) as client:
        yield client


@pytest.fixture
def fs(gateway: str) -> Any:
    return fsspec.filesystem("dbfs", gateways=gateway, timeout=60)


@pytest.fixture
def directory(files):
    path = PurePosixPath("/", uuid.uuid4().hex)
    files.make_directory(path)
    files.update(path, mode=0o777)
    return path


@pytest.fixture
def mounted(directory):
    """The same directory, as the mount shows it."""
    return Path(os.environ["DBFS_TEST_MOUNT"], directory.name)
