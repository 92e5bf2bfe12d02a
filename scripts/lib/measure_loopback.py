"""Prints the median round-trip time and the throughput of a TCP connection on the loopback interface."""
import socket
import statistics
import threading
import time

ROUND_TRIPS = 51
STREAM_BYTES = 16 << 20
TIMEOUT_SECONDS = 20


def round_trip_seconds(client: socket.socket, server: socket.socket) -> float:
    start = time.monotonic()
    client.sendall(b'x')
    server.sendall(server.recv(1))
    client.recv(1)
    return time.monotonic() - start


def bytes_per_second(client: socket.socket, server: socket.socket) -> float:
    start = time.monotonic()
    threading.Thread(target=client.sendall, args=(bytes(STREAM_BYTES),), daemon=True).start()
    with server.makefile('rb') as stream:
        return len(stream.read(STREAM_BYTES)) / (time.monotonic() - start)


def main() -> None:
    socket.setdefaulttimeout(TIMEOUT_SECONDS)
    with socket.create_server(('127.0.0.1', 0)) as listener:
        with socket.create_connection(listener.getsockname()) as client, listener.accept()[0] as server:
            seconds = statistics.median(round_trip_seconds(client, server) for _ in range(ROUND_TRIPS))
            rate = bytes_per_second(client, server)
    print(f'round-trip time {seconds * 1000:.2f} ms, throughput {rate / 1e6:.0f} MB/s')


if __name__ == '__main__':
    main()
