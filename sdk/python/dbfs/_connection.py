"""Finds the gateways and credentials, in the same order as the dbfs command."""

import errno
import importlib
import json
import os
import re
import shutil
import stat
import subprocess
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from dbfs._authority import authority_hash, fetch_authority
from dbfs._errors import os_error
from dbfs._values import AnyPath

# Neither module has type annotations.
_files: Any = importlib.import_module("dbfs_files")
_grpc: Any = importlib.import_module("grpc")

ADDRESS = re.compile(r"(\[[0-9A-Fa-f:.]+\]|[\w.-]+):[0-9]{1,5}")
_NODE_PORT = 7500


@dataclass(frozen=True)
class _Host:
    """The output of `dbfs connection`."""

    gateways: list[str]
    certificate: str | None


def connect(
    gateways: str | Sequence[str] | None, token: str | None, authority: AnyPath | None, user: str | None, timeout: float
) -> Any:
    """Returns a dbfs_files.Client. The parameters are those of dbfs.Client."""
    if timeout <= 0:
        raise ValueError(f"timeout: {timeout} (expected: a positive number of seconds)")
    addresses = None if gateways is None else _addresses(gateways)
    token = (token or os.environ.get("DBFS_TOKEN") or "").strip() or _stored_token()
    if token:
        key_hash = authority_hash(token)
        addresses = addresses or _ask_command(None, timeout).gateways
        authority = authority or os.environ.get("DBFS_AUTHORITY")
        trusted = Path(os.fsdecode(authority)).read_bytes() if authority else None
        credentials = _grpc.ssl_channel_credentials(trusted or fetch_authority(addresses, key_hash, timeout))
        return _files.Client(addresses, timeout=timeout, token=token, credentials=credentials)
    host = _Host(addresses, None) if addresses and not _may_have_certificate() else _ask_command(addresses, timeout)
    credentials = None
    if host.certificate:
        files = [Path(host.certificate, name).read_bytes() for name in ("ca.crt", "identity.key", "identity.crt")]
        credentials = _grpc.ssl_channel_credentials(*files)
    return _files.Client(host.gateways, user, timeout, credentials=credentials)


def _addresses(gateways: str | Sequence[str]) -> list[str]:
    addresses = []
    for gateway in gateways.split(",") if isinstance(gateways, str) else gateways:
        address = gateway.strip()
        if not ADDRESS.fullmatch(address):
            address += f":{_NODE_PORT}"
        if not ADDRESS.fullmatch(address) or not 0 < int(address.rpartition(":")[2]) < 65536:
            raise ValueError(f"gateways: {gateway!r} (expected: HOST or HOST:PORT, such as a:7500)")
        addresses.append(address)
    if not addresses:
        raise ValueError("gateways: none (expected: at least one address, or None for this host's system)")
    return addresses


def _stored_token() -> str | None:
    file = Path(os.path.expanduser("~/.config/dbfs/token"))
    if not os.path.exists(file):
        return None
    if file.stat().st_mode & stat.S_IROTH:
        raise os_error(errno.EACCES, file, "the token is readable by all users of this host (expected: chmod 600)")
    return file.read_text().strip()


def _may_have_certificate() -> bool:
    return os.path.isdir(os.environ.get("DBFS_SECURITY", "/etc/dbfs/security")) and _command() is not None


def _command() -> str | None:
    """Returns the installed dbfs command or, if this package runs from the repository, the one there."""
    return shutil.which("dbfs") or shutil.which(os.path.realpath(f"{__file__}/../../../../scripts/dbfs"))


def _ask_command(gateways: list[str] | None, timeout: float) -> _Host:
    """The command reads client.yaml, asks the supernode for gateways, and renews the host's certificate if needed."""
    command = _command()
    if command is None:
        raise ConnectionError(
            errno.ENOTCONN, "no gateway is known, because the dbfs command is not on the PATH (pass gateways=HOST:PORT)"
        )
    arguments = [command, "connection", "--json", "--timeout", f"{max(1, round(timeout * 1000))}ms"]
    if gateways:
        arguments += ["--at", ",".join(gateways)]
    result = subprocess.run(arguments, stdin=subprocess.DEVNULL, capture_output=True, text=True)
    if result.returncode != 0:
        cause = result.stderr.strip().rpartition("\n")[2] or f"exit status {result.returncode}"
        raise ConnectionError(errno.ENOTCONN, f"cannot find this host's system (pass gateways=HOST:PORT): {cause}")
    found = json.loads(result.stdout)
    return _Host(found["gateways"], found.get("certificate"))
