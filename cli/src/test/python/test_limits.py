"""Fabrics under a load that would outgrow their machine. LimitsIT runs each test on a machine of its own."""

import os
import subprocess
import unittest
from pathlib import Path

import memcached_footprint
from crowd import Crowd
from redis_fabric import ROOT, empty_run_folder, live, run, until

RUN = Path("/run/quorate")
INPUTS = RUN / "small/inputs"
MIB = 1 << 20

FABRIC = """
fabric: small
service: {ip: 10.0.0.100, port: 7000}
paxos: {members: [S1, S2, S3], durability: %s, heartbeat: 50 ticks, election: 900..1200 ticks}
switches: [WAN0, S1, S2, S3]
hosts: [{client: c1, on: WAN0}, {service-host: h1, on: S1}, {service-host: h2, on: S2}, {service-host: h3, on: S3}]
links: [{between: [WAN0, S1]}, {between: [S1, S2]}, {between: [S2, S3]}, {between: [S1, S3]}]
"""

ECHO_SERVER = """
import socket
server = socket.socket(type=socket.SOCK_DGRAM)
server.bind(("", 7000))
while True:
    request, client = server.recvfrom(2000)
    server.sendto(request[:20], client)
"""


def long_put(number: int) -> bytes:
    return (b"c%d %d put key " % (number % 100, number)).ljust(1300, b"x")


def free_mib() -> int:
    room = os.statvfs(RUN)
    return room.f_bavail * room.f_frsize // MIB


def recorded_mib() -> int:
    return sum(each.stat().st_size for each in INPUTS.glob("*.inputs")) // MIB


class Limits(unittest.TestCase):
    def setUp(self) -> None:
        empty_run_folder()

    def up(self, room_mib: int, durability: str, *options: str) -> subprocess.CompletedProcess[str]:
        RUN.mkdir(exist_ok=True)
        run("mount", "-t", "tmpfs", "-o", f"size={room_mib}m,mode=755", "none", RUN)
        Path("small.yaml").write_text(FABRIC % durability)
        words = [os.environ.get("QUORATE", ROOT / "quorate"), "live", "up", "small.yaml", *options]
        return subprocess.run(words, capture_output=True, text=True, check=False)

    def serve(self, requests: int) -> None:
        """So many long requests are answered, and the file system never gets full."""
        crowd = Crowd("small", 7000, 24)
        self.addCleanup(crowd.close)
        while crowd.answered < requests:
            self.assertGreater(crowd.send(240, long_put), 0, f"after {crowd.answered} answers")
            self.assertGreater(free_mib(), 0, f"after {crowd.answered} answers")
        status = live("status")
        self.assertEqual(status.count("1 of 1 host in step"), 3, status)
        self.assertNotIn("disk full", status)

    def test_the_heap_levels(self) -> None:
        memcached_footprint.measure(requests=200_000)

    def test_packet_logs_fit_their_room(self) -> None:
        Path("/run/echo.py").write_text(ECHO_SERVER)
        up = self.up(400, "volatile", "--no-deterministic", "--server", "exec /usr/bin/python3 /run/echo.py")
        self.assertEqual(up.returncode, 0, up.stderr)
        self.assertRegex(up.stderr, r"each packet log holds \d\dMiB, because /run/quorate has no room for more")

        self.serve(105_000)

        live("down", "small", "--delete-data")
        self.assertEqual(list(RUN.iterdir()), [], "the mount point stays, and is empty")

    def test_paxos_logs_fit_their_room(self) -> None:
        up = self.up(200, "durable")
        self.assertEqual(up.returncode, 0, up.stderr)

        self.serve(60_000)

    def test_recordings_give_way_to_another_program(self) -> None:
        up = self.up(2000, "volatile")
        self.assertEqual(up.returncode, 0, up.stderr)
        self.assertNotIn("has no room", up.stderr)
        self.serve(10_000)
        self.assertNotIn("recording", live("status"))
        self.assertGreater(recorded_mib(), 30)

        run("fallocate", "--length", f"{free_mib() - 180}MiB", RUN / "other")
        self.serve(1_000)
        self.assertIn("recording: has ended", live("status"))
        self.assertGreater(recorded_mib(), 30, "between 200 and 150 MiB, recordings only stop")

        run("fallocate", "--length", f"{free_mib() - 10}MiB", RUN / "more")
        until(lambda: not list(INPUTS.glob("*.inputs")))
        self.serve(5_000)

    def test_logs_that_cannot_fit_are_refused(self) -> None:
        for room_mib, options, remedy in ((16, (), "free some space"), (400, ("--host-log", "1GiB"), "--host-log")):
            up = self.up(room_mib, "volatile", *options)

            self.assertEqual(up.returncode, 2, up.stderr)
            self.assertRegex(up.stderr, f"/run/quorate: has room for {room_mib}MiB, .* need .*{remedy}")
            self.assertFalse((RUN / "small").exists())


if __name__ == "__main__":
    unittest.main()
