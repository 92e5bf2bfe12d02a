"""Serves an image through FUSE as the file `device`, with the delays of a hard disk.

usage: slow_device.py IMAGE DIRECTORY
"""
import os
import stat
import sys
import time

import fusepy  # type: ignore

DELAY_SECONDS = 0.008


class SlowDevice(fusepy.Operations):  # type: ignore
    """Delays each sync, and each request that does not continue the previous one."""

    use_ns = True

    def __init__(self, image: str) -> None:
        self.image = os.open(image, os.O_RDWR)
        self.position = 0

    def getattr(self, path: str, handle: int | None = None) -> dict[str, int]:
        kind = stat.S_IFDIR if path == "/" else stat.S_IFREG
        return {"st_mode": kind | 0o700, "st_nlink": 1, "st_size": os.fstat(self.image).st_size}

    def seek(self, offset: int, length: int) -> None:
        if offset != self.position:
            time.sleep(DELAY_SECONDS)
        self.position = offset + length

    def read(self, path: str, length: int, offset: int, handle: int) -> bytes:
        self.seek(offset, length)
        return os.pread(self.image, length, offset)

    def write(self, path: str, data: bytes, offset: int, handle: int) -> int:
        self.seek(offset, len(data))
        return os.pwrite(self.image, data, offset)

    def fsync(self, path: str, only_data: int, handle: int) -> None:
        time.sleep(DELAY_SECONDS)


if __name__ == "__main__":
    fusepy.FUSE(SlowDevice(sys.argv[1]), sys.argv[2], nothreads=True, direct_io=True, big_writes=True)
