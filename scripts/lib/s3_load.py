"""The load of scripts/benchmarks/s3. Its own minimal client leaves the CPU to the servers, which an SDK would not."""

import concurrent.futures
import functools
import hashlib
import hmac
import http.client
import itertools
import os
import pathlib
import statistics
import sys
import time
import urllib.parse
from collections.abc import Callable
from typing import Protocol

ROUNDS = 3
CLIENTS = 1, 16
LARGE_BYTES = 64 << 20
SMALL_BYTES = 4096
SMALL_OBJECTS = 256
PAGE_KEYS = 1000
PIECE_BYTES = 1 << 20
START_SECONDS = 60


class Storage(Protocol):
    """One client's connection to a bucket."""

    def put(self, key: str, body: bytes) -> None: ...

    def get(self, key: str, size: int) -> None: ...

    def delete(self, key: str) -> None: ...


@functools.cache
def signing_key(scope: str) -> bytes:
    key = b'AWS4' + os.environ['AWS_SECRET_ACCESS_KEY'].encode()
    for part in scope.split('/'):
        key = hmac.digest(key, part.encode(), 'sha256')
    return key


class Bucket:
    """Signs its requests with version 4, but not their bodies."""

    def __init__(self, port: int) -> None:
        self.host = f'127.0.0.1:{port}'
        self.connection = http.client.HTTPConnection(self.host, timeout=300)
        self.buffer = bytearray(PIECE_BYTES)

    def request(self, method: str, key: str, query: str = '', body: bytes = b'') -> http.client.HTTPResponse:
        path = f'/bench/{key}' if key else '/bench'
        now = time.strftime('%Y%m%dT%H%M%SZ', time.gmtime())
        scope = f'{now[:8]}/us-east-1/s3/aws4_request'
        headers = {'host': self.host, 'x-amz-content-sha256': 'UNSIGNED-PAYLOAD', 'x-amz-date': now}
        names = ';'.join(headers)
        lines = ''.join(f'{name}:{value}\n' for name, value in headers.items())
        digest = hashlib.sha256('\n'.join([method, path, query, lines, names, 'UNSIGNED-PAYLOAD']).encode()).hexdigest()
        signature = hmac.digest(signing_key(scope), f'AWS4-HMAC-SHA256\n{now}\n{scope}\n{digest}'.encode(), 'sha256')
        headers['authorization'] = (f'AWS4-HMAC-SHA256 Credential={os.environ["AWS_ACCESS_KEY_ID"]}/{scope}, '
                                    f'SignedHeaders={names}, Signature={signature.hex()}')
        self.connection.request(method, f'{path}?{query}' if query else path, body, headers)
        reply = self.connection.getresponse()
        if reply.status >= 300:
            raise RuntimeError(f'{method} {self.host}{path}: {reply.status} {reply.read()!r}')
        return reply

    def put(self, key: str, body: bytes) -> None:
        self.request('PUT', key, body=body).read()

    def get(self, key: str, size: int) -> None:
        reply = self.request('GET', key)
        assert sum(iter(lambda: reply.readinto(self.buffer), 0)) == size, key

    def delete(self, key: str) -> None:
        self.request('DELETE', key).read()

    def page(self, prefix: str, after: str = '') -> None:
        query = {'list-type': '2', 'prefix': prefix, **({'start-after': prefix + after} if after else {})}
        assert self.request('GET', '', urllib.parse.urlencode(query)).read().count(b'<Key>') == PAGE_KEYS, prefix


class Directory:
    """The same operations through a mount. Reads bypass the kernel's page cache, as those of an endpoint do."""

    def __init__(self, path: pathlib.Path) -> None:
        self.path = path
        self.buffer = bytearray(PIECE_BYTES)

    def put(self, key: str, body: bytes) -> None:
        with open(self.path / key, 'wb', buffering=0) as file:
            for start in range(0, len(body), PIECE_BYTES):
                file.write(memoryview(body)[start:start + PIECE_BYTES])
            os.fsync(file.fileno())

    def get(self, key: str, size: int) -> None:
        with open(self.path / key, 'rb', buffering=0) as file:
            os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)
            assert sum(iter(lambda: file.readinto(self.buffer) or 0, 0)) == size, key

    def delete(self, key: str) -> None:
        (self.path / key).unlink()


def rate(clients: int, count: int, connect: Callable[[], Callable[[int], None]]) -> float:
    """Runs the operations 0 to count - 1, spread over the clients, and returns how many complete in a second."""
    def run(first: int) -> None:
        operation = connect()
        for number in range(first, count, clients):
            operation(number)

    with concurrent.futures.ThreadPoolExecutor(clients) as threads:
        began = time.monotonic()
        list(threads.map(run, range(clients)))
        return count / (time.monotonic() - began)


class Table:
    """Collects the rounds of each cell, and prints their medians. Round 0 warms the servers up."""

    def __init__(self) -> None:
        self.cells: dict[str, dict[str, list[float]]] = {}

    def add(self, turn: int, row: str, column: str, value: float) -> None:
        if turn > 0:
            self.cells.setdefault(row, {}).setdefault(column, []).append(value)

    def print(self) -> None:
        for row, columns in self.cells.items():
            cells = (f'{name} {statistics.median(values):.1f} ({min(values):.0f}-{max(values):.0f})'
                     for name, values in columns.items())
            print(f'{row:40}', '   '.join(cells), flush=True)


def transfer(connect: Callable[[], Storage], clients: int, keys: list[str], body: bytes) -> dict[str, float]:
    """Stores and reads objects, and returns both rates."""
    def on_each(operation: Callable[[Storage, str], None]) -> float:
        def client() -> Callable[[int], None]:
            storage = connect()
            return lambda number: operation(storage, keys[number])
        return rate(clients, len(keys), client)

    return {'PUT': on_each(lambda storage, key: storage.put(key, body)),
            'GET': on_each(lambda storage, key: storage.get(key, len(body)))}


def large(ports: dict[str, int], directory: pathlib.Path, table: Table) -> None:
    sides: dict[str, Callable[[], Storage]] = {name: functools.partial(Bucket, port) for name, port in ports.items()}
    sides['mount'] = functools.partial(Directory, directory)
    body = os.urandom(LARGE_BYTES)
    for turn, clients, (side, connect) in itertools.product(range(ROUNDS + 1), CLIENTS, sides.items()):
        keys = [f'large-{number}' for number in range(max(4, clients))]
        for operation, objects in transfer(connect, clients, keys, body).items():
            table.add(turn, f'{operation} 64 MiB, {clients} clients, MB/s', side, objects * LARGE_BYTES / 1e6)
        for key in keys:
            connect().delete(key)
        # What one side has left unwritten must not slow the next one down.
        os.sync()


def pages_per_second(port: int, clients: int, prefix: str, start: Callable[[int], str] = lambda number: '') -> float:
    def client() -> Callable[[int], None]:
        bucket = Bucket(port)
        return lambda number: bucket.page(prefix, start(number))
    return rate(clients, 48, client)


def small(ports: dict[str, int], directory: pathlib.Path, table: Table) -> None:
    body = os.urandom(SMALL_BYTES)
    listed = [f'listed/{number}' for number in range(PAGE_KEYS)]
    for port in ports.values():
        transfer(functools.partial(Bucket, port), 1, listed, body)
    for turn, clients, (side, port) in itertools.product(range(ROUNDS + 1), CLIENTS, ports.items()):
        keys = [f'small-{turn}-{clients}/{number}' for number in range(SMALL_OBJECTS)]
        # SeaweedFS may fail if several clients create a directory at once.
        Bucket(port).put(f'{keys[0]}-first', body)
        for operation, objects in transfer(functools.partial(Bucket, port), clients, keys, body).items():
            table.add(turn, f'{operation} 4 KiB, {clients} clients, objects/s', side, objects)
        speed = pages_per_second(port, clients, 'listed/')
        table.add(turn, f'list 1,000 keys, {clients} clients, pages/s', side, speed)


def pages(ports: dict[str, int], directory: pathlib.Path, table: Table) -> None:
    sizes = PAGE_KEYS + 1, int(os.environ.get('DBFS_S3_ENTRIES', 1_000_000))
    for size in sizes:
        (directory / str(size)).mkdir()
        for number in range(size):
            os.mknod(f'{directory}/{size}/{number:09}')
    for turn, size in itertools.product(range(ROUNDS + 1), sizes):
        # Each page starts elsewhere, so that the large directory is not read from a cache.
        speed = pages_per_second(ports['DBFS'], 1, f'{size}/',
                                 lambda number: f'{(turn * 48 + number) * 104_729 % (size - PAGE_KEYS):09}')
        table.add(turn, f'a page among {size:,} files, ms', 'DBFS', 1000 / speed)


def await_writable(port: int) -> None:
    """SeaweedFS listens before its volumes exist."""
    deadline = time.monotonic() + START_SECONDS
    while True:
        try:
            return Bucket(port).put('ready', bytes(SMALL_BYTES))
        except RuntimeError:
            if time.monotonic() > deadline:
                raise
            time.sleep(0.2)


def main(dbfs_port: str, weed_port: str, mount: str, *experiments: str) -> None:
    ports = {'DBFS': int(dbfs_port)}
    if set(experiments) != {'pages'}:
        ports['SeaweedFS'] = int(weed_port)
    for port in ports.values():
        Bucket(port).put('', b'')
        await_writable(port)
    for experiment in experiments:
        table = Table()
        {'large': large, 'small': small, 'pages': pages}[experiment](ports, pathlib.Path(mount, 'bench'), table)
        table.print()


if __name__ == '__main__':
    main(*sys.argv[1:])
