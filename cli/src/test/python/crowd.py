"""Many UDP clients of a live fabric, and what their load does to the fabric's processes."""

import contextlib
import ctypes
import json
import re
import select
import socket
import time
from collections.abc import Callable
from pathlib import Path

from redis_fabric import SERVICE

TIMEOUT_SECONDS = 5


class Crowd:
    """Clients on the host c1, each with one open request. A request without a reply is not repeated."""

    def __init__(self, fabric: str, port: int, clients: int) -> None:
        enter = ctypes.CDLL(None).setns
        with open("/proc/thread-self/ns/net") as home, open(f"/run/netns/q-{fabric}-c1") as there:
            assert enter(there.fileno(), 0) == 0
            self.sockets = [socket.socket(type=socket.SOCK_DGRAM) for _ in range(clients)]
            assert enter(home.fileno(), 0) == 0
        for each in self.sockets:
            each.connect((SERVICE, port))
        self.sent = self.answered = 0
        self.reply = b""

    def close(self) -> None:
        for each in self.sockets:
            each.close()

    def send(self, requests: int, request: Callable[[int], bytes]) -> int:
        """Sends so many requests, made from their numbers. Returns how many were answered."""
        idle, before, last = list(self.sockets), self.answered, self.sent + requests
        deadlines: dict[socket.socket, float] = {}
        while deadlines or self.sent < last:
            while idle and self.sent < last:
                self.sent += 1
                idle[-1].send(request(self.sent))
                deadlines[idle.pop()] = time.monotonic() + TIMEOUT_SECONDS
            for each in select.select(self.sockets, [], [], 0.1)[0]:
                self.reply = each.recv(65536)
                if deadlines.pop(each, None):
                    self.answered += 1
                    idle.append(each)
            while deadlines and next(iter(deadlines.values())) < time.monotonic():
                idle.append(next(iter(deadlines)))
                del deadlines[idle[-1]]
        return self.answered - before


def switches_mb(fabric: str) -> list[int]:
    """The resident memory of each process that serves switches."""
    processes = json.loads(Path(f"/run/quorate/{fabric}/state.json").read_text())["processes"]
    pids = {each["pid"] for each in processes if each["name"].startswith("switch-")}
    kib = [int(re.findall(r"VmRSS:\s+(\d+)", Path(f"/proc/{pid}/status").read_text())[0]) for pid in pids]
    return [each * 1024 // 1_000_000 for each in kib]


def processes() -> dict[int, list[str]]:
    """By its id, the fields of each process's stat file, from its name on."""
    found = {}
    for each in Path("/proc").glob("[0-9]*/stat"):
        with contextlib.suppress(OSError):
            name, _, rest = each.read_text().partition("(")[2].rpartition(")")
            found[int(each.parent.name)] = [name, *rest.split()]
    return found
