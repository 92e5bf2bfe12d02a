"""Translates the failures of gateway calls into OSError."""

import errno
import os
from collections.abc import Iterator
from contextlib import contextmanager

from dbfs._values import AnyPath
from dbfs_files import DbfsError

# A failure without a POSIX reason has the name of its gRPC status instead.
_STATUS_ERRNOS = {
    "DEADLINE_EXCEEDED": errno.ETIMEDOUT,
    "PERMISSION_DENIED": errno.EACCES,
    "UNAUTHENTICATED": errno.EACCES,
    "UNIMPLEMENTED": errno.ENOSYS,
}


def is_missing(failure: BaseException) -> bool:
    """Returns whether a failure means that its path leads to no file."""
    return isinstance(failure, OSError) and failure.errno in (errno.ENOENT, errno.ENOTDIR, errno.ELOOP)


def os_error(number: int, path: AnyPath, message: str | None = None) -> OSError:
    """Returns the subclass of OSError that belongs to an errno."""
    return OSError(number, message or os.strerror(number), os.fspath(path))


@contextmanager
def os_errors(path: AnyPath) -> Iterator[None]:
    """Raises OSError for a failed call that concerns the path."""
    try:
        yield
    except DbfsError as failure:
        message = str(failure).removeprefix(f"{failure.reason}: ")
        if failure.reason in ("UNAVAILABLE", "CANCELLED"):
            raise ConnectionError(errno.ENOTCONN, f"no gateway is responding ({message})") from failure
        number = getattr(errno, failure.reason, _STATUS_ERRNOS.get(failure.reason, errno.EIO))
        # OSError appends the path to its message.
        message = message.removeprefix(f"{os.fsdecode(path)}: ")
        raise os_error(number, path, message) from failure
