"""The fast path on a machine that is short of something. FastPathStressIT runs each test on a machine of its own."""

import os
import re
import unittest
from pathlib import Path

from crowd import Crowd
from redis_fabric import HOSTS, ROOT, empty_run_folder, live, run, until

RUN = Path("/run/quorate")

FABRIC = """
fabric: fast
service: {ip: 10.0.0.100, port: 7000}
paxos: {members: [S1, S2, S3], durability: volatile, heartbeat: 50 ticks, election: 900..1200 ticks}
switches: [WAN0, S1, S2, S3]
hosts: [{client: c1, on: WAN0}, {service-host: h1, on: S1}, {service-host: h2, on: S2}, {service-host: h3, on: S3}]
links: [{between: [WAN0, S1]}, {between: [S1, S2]}, {between: [S2, S3]}, {between: [S1, S3]}]
"""

# A request has an id of two bytes, and then says how to answer it. The reply has the id, and counts the requests.
SERVER = """
import itertools, socket, sys, time
server = socket.socket(type=socket.SOCK_DGRAM)
for size in sys.argv[1:]:
    server.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, int(size))
server.bind(("", 7000))
for count in itertools.count(1):
    request, client = server.recvfrom(2000)
    reply_bytes, datagrams, pause_ms = map(int, request[2:].split(b","))
    if pause_ms:
        time.sleep(pause_ms / 1000)
    for _ in range(datagrams):
        server.sendto((request[:2] + b"%d" % count).ljust(reply_bytes), client)
"""


def request(number: int, reply_bytes: int = 20, datagrams: int = 1, pause_ms: int = 0) -> bytes:
    return (0x8000 + number % 0x8000).to_bytes(2, "big") + b"%d,%d,%d" % (reply_bytes, datagrams, pause_ms)


def in_hosts(*words: str) -> list[str]:
    return [run("ip", "netns", "exec", f"q-fast-{host}", *words) for host in HOSTS]


def servers() -> list[list[str]]:
    return [re.findall(r"pid=\d+", each) for each in in_hosts("ss", "-Hulnp")]


def overflows() -> list[str]:
    return [each.split()[1] for each in in_hosts("awk", "/^Udp: [0-9]/ { print $1, $6 }", "/proc/net/snmp")]


def fed() -> int:
    """How many requests the kernel has given to hosts, at least."""
    line = re.search(r"of ([\d,]+) requests.* it fed (\d+)%", live("status"))
    return len(HOSTS) * int(line[1].replace(",", "")) * int(line[2]) // 100 if line else 0


class FastPath(unittest.TestCase):
    def setUp(self) -> None:
        empty_run_folder()

    def up(self, clients: int, arguments: str = "", before: tuple[str, ...] = ()) -> Crowd:
        Path("fast.yaml").write_text(FABRIC)
        Path("/run/server.py").write_text(SERVER)
        options = ("--no-deterministic", "--server", f"exec /usr/bin/python3 /run/server.py {arguments}")
        run(*before, os.environ.get("QUORATE", ROOT / "quorate"), "live", "up", "fast.yaml", *options)
        crowd = Crowd("fast", 7000, clients)
        self.addCleanup(lambda: [each.close() for each in crowd.sockets])
        self.await_feeding(crowd)
        return crowd

    def await_feeding(self, crowd: Crowd) -> None:
        before = fed()
        until(lambda: crowd.send(500, request) and fed() > before + 1_000)

    def stall_behind_long_replies(self, crowd: Crowd) -> None:
        first, before = servers(), fed()

        crowd.send(9_000, lambda number: request(number, 1300, pause_ms=0 if number % 300 else 100))

        self.assertGreater(fed(), before)
        self.assertEqual(overflows(), ["0"] * 3)
        self.assertEqual(servers(), first)

    def test_a_stalled_socket_holds_its_requests(self) -> None:
        self.stall_behind_long_replies(self.up(160))

    def test_a_small_socket_holds_its_requests(self) -> None:
        self.stall_behind_long_replies(self.up(160, arguments="16000"))

    def test_requests_wait_for_a_full_disk(self) -> None:
        RUN.mkdir()
        run("mount", "-t", "tmpfs", "-o", "size=1g,mode=755", "none", RUN)
        crowd, first = self.up(32), servers()

        def is_refused() -> bool:
            room = os.statvfs(RUN)
            if room.f_bavail > 16:
                with open(RUN / "other", "ab") as other:
                    os.posix_fallocate(other.fileno(), other.tell(), (room.f_bavail - 16) * room.f_frsize)
            return crowd.send(32, lambda number: request(number).ljust(1000)) == 0

        until(is_refused, pause=0)
        (RUN / "other").unlink()
        self.await_feeding(crowd)

        self.assertGreaterEqual(int(crowd.reply[2:]), crowd.answered - len(crowd.sockets))
        self.assertEqual(servers(), first)

    def test_the_kernel_feeds_again_after_a_long_reply(self) -> None:
        crowd, first = self.up(1), servers()

        crowd.send(1, lambda number: request(number, datagrams=2))
        crowd.sockets[0].recv(100)

        self.await_feeding(crowd)
        self.assertEqual(servers(), first)

    def test_the_kernel_feeds_a_constant_id_again_after_a_long_reply(self) -> None:
        crowd = self.up(1)
        crowd.send(1, lambda _: request(0, datagrams=2))
        crowd.sockets[0].recv(100)
        before = fed()

        until(lambda: crowd.send(500, lambda _: request(0)) and fed() > before + 1_000)

    def test_the_kernel_feeds_with_a_clock_that_is_behind(self) -> None:
        crowd = self.up(1, before=("unshare", "--time", "--monotonic=-60", "--fork"))

        self.assertEqual(crowd.send(1_000, request), 1_000)


if __name__ == "__main__":
    unittest.main()
