"""Reads long values from the plain `live up` of the memcached recipe. benchmarks/memcached-footprint says how."""

import os
import subprocess
import sys
import time

from crowd import Crowd, processes, switches_mb
from redis_fabric import ROOT, live, until

RECIPE = ROOT / "examples/servers/memcached"
VALUE = b"x" * 1266
REPLY_BYTES = 1300
CLIENTS = 160
BURST = 5000
PROCESS_MB_MAX = 600


def framed(number: int, command: bytes) -> bytes:
    return (number % 65536).to_bytes(2, "big") + b"\0\0\0\1\0\0" + command + b"\r\n"


def servers() -> set[int]:
    return {pid for pid, fields in processes().items() if fields[0] == "memcached"}


def processor_seconds() -> float:
    """Of all processes in this namespace, with the children that they have waited for."""
    return sum(sum(map(int, fields[12:16])) for fields in processes().values()) / os.sysconf("SC_CLK_TCK")


def folder_mb() -> int:
    # Files vanish meanwhile, so the status of du does not count.
    return int(subprocess.getoutput("du -s --block-size=MB /var/lib/quorate 2>/dev/null").partition("MB")[0])


def measure(minutes: float = 0, requests: int = 0, cores: float = float("inf")) -> None:
    """Goes on until both the time and the answers are reached. Pauses so as to use no more than these cores."""
    live("up", RECIPE / "fabric.yaml", "--server", RECIPE / "serve")
    crowd = Crowd("memcached", 11211, CLIENTS)
    until(lambda: crowd.send(1, lambda number: framed(number, b"set page 0 0 %d\r\n%b" % (len(VALUE), VALUE))))
    first, began, used = servers(), time.monotonic(), processor_seconds()
    assert len(first) == 3, first
    print("| minute | answered | unanswered | the switches' highest memory, MB | folder, MB | cores |", flush=True)
    peak = highest = minute = 0
    is_over = False
    while not is_over:
        if processor_seconds() - used <= cores * (time.monotonic() - began):
            assert crowd.send(BURST, lambda number: framed(number, b"get page")), live("status")
            assert len(crowd.reply) == REPLY_BYTES, crowd.reply
        else:
            time.sleep(1)
        sizes = switches_mb("memcached")
        highest, peak = max(highest, sum(sizes)), max(peak, *sizes)
        seconds = time.monotonic() - began
        is_over = seconds >= 60 * minutes and crowd.answered >= requests
        if is_over or seconds // 60 > minute:
            share = (processor_seconds() - used) / seconds
            row = (f"{seconds / 60:.1f}", crowd.answered, crowd.sent - crowd.answered, highest, folder_mb())
            print("|", " | ".join(map(str, row)), f"| {share:.2f} |", flush=True)
            highest, minute = 0, int(seconds // 60)
    crowd.close()
    status = live("status")
    print(status)
    assert first <= servers(), "a server was restarted"
    assert status.count("1 of 1 host in step") == 3
    assert peak < PROCESS_MB_MAX, f"a process took {peak} MB"


if __name__ == "__main__":
    measure(minutes=float(sys.argv[1]), cores=float(sys.argv[2]))
