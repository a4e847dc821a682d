"""Overwrites keys of the README's Redis until a power cut. benchmarks/redis-log says how."""

import os
import socket
import subprocess
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import BinaryIO

import redis_fabric as fabric
from disks import Disk
from redis_fabric import RECIPE, live, until

DISK = Path("/var/lib/quorate")
FOLDER = DISK / "redis"
PORT = 6379
CLIENTS = 10
PIPELINE = 100
VALUE_BYTES = 64
# The log grows on while a restart is decided, so its peaks differ.
SPREAD_MIB = 400
OK = b"+OK\r\n"


def command(*words: bytes) -> bytes:
    return b"*%d\r\n" % len(words) + b"".join(b"$%d\r\n%b\r\n" % (len(each), each) for each in words)


def connect(host: str) -> socket.socket:
    link = socket.create_connection((host, PORT), fabric.PATIENCE_SECONDS)
    if password := os.environ.get("REDISCLI_AUTH"):
        link.sendall(command(b"AUTH", password.encode()))
        if link.recv(len(OK), socket.MSG_WAITALL) != OK:
            raise ConnectionResetError
    return link


def read_number(replies: BinaryIO) -> int:
    """Returns -1 for a missing value."""
    if replies.readline() == b"$-1\r\n":
        return -1
    line = replies.readline()
    if not line.endswith(b"\n"):
        raise ConnectionResetError
    return int(line)


class Writer:
    """Writes its own keys in turn. The value is the number of the write, so a lost write leaves a smaller one."""

    def __init__(self, host: str, name: int, keys: int) -> None:
        self.host, self.name, self.keys = host, name, keys
        self.acknowledged = self.breaks = 0
        self.longest_wait = 0.0
        self.is_over = threading.Event()

    def run(self) -> None:
        self.answered = time.monotonic()
        while not self.is_over.is_set():
            before = self.acknowledged
            try:
                with connect(self.host) as link:
                    self.write(link)
            except OSError:
                self.breaks += self.acknowledged > before
                time.sleep(0.1)

    def write(self, link: socket.socket) -> None:
        template = command(b"SET", b"%d:######" % self.name, b"@" * VALUE_BYTES)
        template = template.replace(b"######", b"%06d").replace(b"@" * VALUE_BYTES, b"%%0%dd" % VALUE_BYTES)
        with link.makefile("rb") as replies:
            while not self.is_over.is_set():
                numbers = range(self.acknowledged, self.acknowledged + PIPELINE)
                link.sendall(b"".join([template % (each % self.keys, each) for each in numbers]))
                for _ in numbers:
                    reply = replies.readline()
                    if not reply.endswith(b"\n") or reply.startswith(b"-LOADING"):
                        raise ConnectionResetError
                    assert reply == OK, reply
                    self.acknowledged += 1
                self.longest_wait = max(self.longest_wait, time.monotonic() - self.answered)
                self.answered = time.monotonic()

    def lost(self) -> list[int]:
        """The keys that lack their last acknowledged write."""
        last = range(max(0, self.acknowledged - self.keys), self.acknowledged)
        with connect(self.host) as link, link.makefile("rb") as replies:
            link.sendall(command(b"MGET", *(b"%d:%06d" % (self.name, each % self.keys) for each in last)))
            if replies.readline() != b"*%d\r\n" % len(last):
                raise ConnectionResetError
            return [each for each in last if read_number(replies) < each]


class Load:
    """Clients that connect again when their connection breaks."""

    def __init__(self, host: str, keys: int) -> None:
        self.writers = [Writer(host, each, keys // CLIENTS) for each in range(CLIENTS)]
        self.pool = ThreadPoolExecutor(CLIENTS)

    def __enter__(self) -> "Load":
        self.runs = [self.pool.submit(each.run) for each in self.writers]
        return self

    def __exit__(self, *_: object) -> None:
        for each in self.writers:
            each.is_over.set()
        for run in self.runs:
            run.result()

    def acknowledged(self) -> int:
        for each in self.runs:
            assert not each.done(), each.exception()
        return sum(each.acknowledged for each in self.writers)

    def assert_nothing_lost(self) -> None:
        def has_read(writer: Writer) -> bool:
            try:
                lost = writer.lost()
            except OSError:
                return False  # The log may be long enough for the next restart.
            assert not lost, f"{len(lost)} keys lack an acknowledged write"
            return True

        for each in self.writers:
            until(lambda writer=each: has_read(writer), lambda: "Redis does not answer", 1)


def mebibytes(folder: Path) -> int:
    # Files vanish meanwhile, so the status of du does not count.
    return int(subprocess.getoutput(f"du -sm {folder} 2>/dev/null").split()[0])


def restarts() -> int:
    return (FOLDER / "logs/watchdog.log").read_text().count("have restarted")


def measure(sets: int, keys: int, disk_megabytes: int, *options: str, least_restarts: int = 3) -> None:
    """Goes on until both the SETs and the restarts are reached. Needs an empty, private /var/lib/quorate."""
    disk = Disk(DISK, disk_megabytes)
    words = ["up", RECIPE / "fabric.yaml", "--tcp", "--server", RECIPE / "serve", "--listen", PORT, "--criu", "none"]
    live(*words, *options)
    print("| log | SETs | seconds | the folder's largest size, MiB |", flush=True)
    peaks, counts, began = [0], [], time.monotonic()
    with Load("127.0.0.1", keys) as load:
        is_over = False
        while not is_over:
            acknowledged = load.acknowledged()
            until(lambda before=acknowledged: load.acknowledged() > before, pause=0.5)
            peaks[-1] = max(peaks[-1], mebibytes(FOLDER))
            is_over = load.acknowledged() >= sets and len(peaks) > least_restarts
            assert len(peaks) > least_restarts or load.acknowledged() < 10 * sets, live("status")
            if is_over or restarts() >= len(peaks):
                counts.append(load.acknowledged())
                print(f"| {len(peaks)} | {counts[-1]} | {time.monotonic() - began:.0f} | {peaks[-1]} |")
                peaks += [] if is_over else [0]
        print(live("status"), (FOLDER / "logs/watchdog.log").read_text(), sep="", flush=True)
        print("broken connections of a client:", max(each.breaks for each in load.writers))
        print(f"longest wait: {max(each.longest_wait for each in load.writers):.1f} s", flush=True)
        disk.cut_power()
    live(*words, *options)
    load.assert_nothing_lost()
    print(f"after the power cut, all {keys} keys have the last of {sum(w.acknowledged for w in load.writers)} SETs")
    # Logs that stayed would have added more than the later values, on each of three members.
    values_mib = 3 * VALUE_BYTES * (counts[-1] - counts[1]) / 2**20
    assert max(peaks[2:]) < max(peaks[:2]) + min(values_mib, SPREAD_MIB), f"the folder still grows: {peaks}"


if __name__ == "__main__":
    try:
        measure(int(float(sys.argv[1]) * 1e6), 100_000, 3000, *sys.argv[2:])
    finally:
        subprocess.run(["umount", "--lazy", *Path().glob("pool-of-*")], check=False)
