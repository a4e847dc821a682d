"""Measures a Redis with images whose hosts are killed. benchmarks/lasting-redis and ImagesIT run this."""

import contextlib
import os
import re
import statistics
import subprocess
import sys
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

import redis_fabric as fabric
from redis_fabric import HOSTS, Client

MB = 1_000_000
KILLS = 3 * HOSTS
PUT_BACK = """redis.call('sadd', 'tickets', ARGV[1]) redis.call('publish', 'news', ARGV[1])
return redis.call('incr', 'rounds')"""
POPULATE = "local v = string.rep('v', 10000) for n = 1, 100 do redis.call('set', ARGV[1] .. ':' .. n, v) end"

# For three members with a few MB of data, whatever the number of requests.
DISK_MB_MAX = 1500


def disk_mb() -> int:
    """Files vanish while du runs, so its status does not count."""
    said = subprocess.run(["du", "-s", f"-B{MB}", fabric.DATA], capture_output=True, check=False).stdout
    return int(said.split()[0])


class Witness:
    """A client with SPOP and EVALSHA, and a subscriber. Both check every answer."""

    def __init__(self) -> None:
        self.is_host_down = False
        self.waits: dict[str, float] = {}
        self.disk_mb = 0
        self.over = threading.Event()

    def situation(self) -> str:
        if self.is_host_down:
            return "while a host returns"
        return "during saves" if is_saving() else "otherwise"

    def ask(self) -> None:
        redis, subscriber = Client(), Client()
        subscriber("SUBSCRIBE", "news")
        redis("SADD", "tickets", *(f"t{each}" for each in range(1000)))
        script = redis("SCRIPT", "LOAD", PUT_BACK)
        count = 0
        while not self.over.wait(0.01):
            count += 1
            before, began = self.situation(), time.monotonic()
            ticket = redis("SPOP", "tickets")
            between = time.monotonic()
            assert redis("EVALSHA", script, 0, ticket) == str(count)
            assert subscriber.read() == f"message news {ticket}"
            situation = self.situation() if self.is_host_down or before == "otherwise" else before
            self.waits[situation] = max(self.waits.get(situation, 0), between - began, time.monotonic() - between)

    def measure_disk(self) -> None:
        while not self.over.wait(1):
            self.disk_mb = max(self.disk_mb, disk_mb())

    def crash(self, host: str) -> float:
        self.is_host_down = True
        seconds = fabric.crash(host)
        self.is_host_down = False
        return seconds


@contextlib.contextmanager
def witnessed() -> Iterator[Witness]:
    witness = Witness()
    with ThreadPoolExecutor() as pool:
        tasks = [pool.submit(witness.ask), pool.submit(witness.measure_disk)]
        try:
            yield witness
        finally:
            witness.over.set()
    for task in tasks:
        task.result()
    fabric.assert_none_differed()
    print("longest wait:", ", ".join(f"{wait:.2f} s {when}" for when, wait in sorted(witness.waits.items())))
    print(f"disk: at most {witness.disk_mb} MB; no connection broke")


def print_saves(least_bytes: int) -> None:
    found = re.findall(r"an image of (\d+) bytes in (\d+) ms, with a pause of (\d+) ms", fabric.switch_logs())
    saves = [each for each in found if int(each[0]) >= least_bytes]
    if saves:
        size, whole, pause = (statistics.median(map(int, column)) for column in zip(*saves, strict=True))
        print(f"median of {len(saves)} saves: {size / MB:.0f} MB in {whole / 1000:.1f} s, pause {pause / 1000:.2f} s")


def serve(requests: int, options: list[str]) -> None:
    fabric.up(*options)
    redis = Client()
    began = time.monotonic()
    words = f"ip netns exec q-redis-c2 redis-benchmark -h {fabric.SERVICE} -n {requests} --csv incr served".split()
    words[-2:-2] = ["-c", os.environ.get("CLIENTS", "50"), "-P", os.environ.get("PIPELINE", "1")]
    with witnessed() as witness:
        load = subprocess.Popen(words, stdout=subprocess.PIPE, text=True)
        for number, host in enumerate(KILLS, 1):
            while (served := int(redis("GET", "served") or 0)) < requests * number // (len(KILLS) + 1):
                assert not load.poll(), "redis-benchmark has failed"
                time.sleep(0.2)
            seconds = witness.crash(host)
            remark = "" if load.poll() is None else "; the load has ended"
            print(f"after {served} requests {host} is back in {seconds:.1f} s; disk {disk_mb()} MB{remark}")
        print(load.communicate()[0], end="")
        assert load.returncode == 0, "redis-benchmark has failed"
    assert redis("GET", "served") == str(requests)
    print(f"{requests} requests in {time.monotonic() - began:.0f} s")
    print_saves(0)
    assert witness.disk_mb < DISK_MB_MAX
    redis.fill_log_until(lambda: all(map(fabric.is_trimmed, HOSTS)), size=MB)


def hold(megabytes: int) -> None:
    fabric.PATIENCE_SECONDS += megabytes
    small_log = ("--host-log", "2MiB")
    fabric.up(*small_log, server=fabric.REPLAYED)
    redis = Client()
    for each in range(megabytes):
        redis("EVAL", POPULATE, 0, each)
    with witnessed():
        redis.fill_log_until(lambda: all(map(fabric.is_trimmed, HOSTS)), size=5000)
    print_saves(megabytes * MB)
    await_calm()
    for host in HOSTS:
        print(f"{host} is back from its own image in {fabric.crash(host):.1f} s")
    fabric.live("stop")
    for image in fabric.images("h3"):
        image.unlink()
    began = time.monotonic()
    fabric.up(*small_log, server=fabric.REPLAYED)
    print(f"a start in which h3 needs another member's image takes {time.monotonic() - began:.1f} s")
    assert Client()("STRLEN", f"{megabytes - 1}:100") == "10000"
    fabric.assert_none_differed()


def await_calm() -> None:
    """Returns when no host has been saved for three seconds."""
    since = time.monotonic()
    while time.monotonic() < since + 3:
        time.sleep(0.1)
        since = time.monotonic() if is_saving() else since


def is_saving() -> bool:
    return any(fabric.RUN.glob("servers/*.saving"))


if __name__ == "__main__":
    fabric.prepare_machine()
    if sys.argv[1] == "requests":
        serve(int(sys.argv[2]), sys.argv[3:])
    else:
        hold(int(sys.argv[2]))
