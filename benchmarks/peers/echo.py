"""A UDP echo: `echo.py` serves, and `echo.py ADDRESS CLIENTS SECONDS` prints its rate and its p50 in ms."""

import socket
import statistics
import struct
import sys
import time

PORT = 7001


def serve(udp: socket.socket) -> None:
    udp.bind(("", PORT))
    while True:
        udp.sendto(*udp.recvfrom(64))


def ask(udp: socket.socket, address: str, clients: int, seconds: float) -> None:
    """Keeps one request under way for each client."""
    udp.connect((address, PORT))
    udp.settimeout(5)
    latencies: list[float] = []
    end = time.monotonic() + seconds
    for _ in range(clients):
        udp.send(struct.pack("d24x", time.monotonic()))
    while time.monotonic() < end:
        (sent,) = struct.unpack("d24x", udp.recv(64))
        latencies.append(time.monotonic() - sent)
        udp.send(struct.pack("d24x", time.monotonic()))
    print(len(latencies) / seconds, 1000 * statistics.median(latencies))


with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as own:
    if len(sys.argv) == 1:
        serve(own)
    else:
        ask(own, sys.argv[1], int(sys.argv[2]), float(sys.argv[3]))
