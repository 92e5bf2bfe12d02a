"""Adds what pyproject.toml cannot express: the version of the repository, and gRPC's generated modules."""

import shutil
import subprocess
from pathlib import Path
from xml.etree import ElementTree

from setuptools import setup  # type: ignore[import]
from setuptools.command.build_py import build_py  # type: ignore[import]

REPOSITORY = Path(__file__).resolve().parents[2]


class BuildWithStubs(build_py):  # type: ignore[misc]
    """Generates the package dbfs_stubs from files.proto."""

    def run(self) -> None:
        plugin = shutil.which("grpc_python_plugin")
        if not plugin or not shutil.which("protoc"):
            raise SystemExit("protoc or its gRPC plugin is missing: install protobuf-compiler-grpc")
        super().run()
        stubs = Path(self.build_lib, "dbfs_stubs")
        stubs.mkdir(exist_ok=True)
        (stubs / "__init__.py").touch()
        shutil.copyfile(REPOSITORY / "proto/src/main/proto/dbfs/files.proto", stubs / "files.proto")
        outputs = ["--python_out=.", "--grpc_python_out=."]
        command = ["protoc", f"--plugin=protoc-gen-grpc_python={plugin}", *outputs, "dbfs_stubs/files.proto"]
        subprocess.run(command, cwd=self.build_lib, check=True)


setup(version=ElementTree.parse(REPOSITORY / "pom.xml").findtext("{*}version"), cmdclass={"build_py": BuildWithStubs})
