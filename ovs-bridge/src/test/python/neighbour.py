"""Sends to each socket of its network namespace as the user nobody, and prints what it has tried.

The arguments are the host's address, and the datagram in hexadecimal digits.
"""

import contextlib
import os
import socket
import sys
from pathlib import Path


def rows(table):
    return [line.split() for line in Path("/proc/net", table).read_text().splitlines()[1:]]


def ports(table):
    return {int(row[1].split(":")[1], 16) for row in rows(table)}


def reach(family, kind, address):
    with socket.socket(family, kind) as sender, contextlib.suppress(OSError):
        sender.connect(address)
        sender.send(bytes.fromhex(sys.argv[2]))
        print("sent", kind.name, address)


os.setgid(65534)
os.setuid(65534)
for port in ports("udp") | ports("tcp"):
    for host in ("127.0.0.1", sys.argv[1]):
        reach(socket.AF_INET, socket.SOCK_DGRAM, (host, port))
        reach(socket.AF_INET, socket.SOCK_STREAM, (host, port))
for row in rows("unix"):
    for name in row[7:]:
        print("named", name)
