"""A crowd that asks Redis for much and reads nothing. SlowClientsIT runs this on a machine of its own."""

import ctypes
import json
import os
import re
import resource
import socket
import subprocess
import time
import unittest
from pathlib import Path

from test_attach import Case, command

RECIPE = Path(__file__).parents[4] / "examples/servers/redis"
CROWD = 1000
VALUE = bytes(range(250)) * 4000
HEAP_MIB = 256


def ask(client, *words):
    client.sendall(b"*%d\r\n" % len(words) + b"".join(b"$%d\r\n%b\r\n" % (len(each), each) for each in words))


def has_bytes(client):
    try:
        return bool(client.recv(1, socket.MSG_PEEK | socket.MSG_DONTWAIT))
    except BlockingIOError:
        return False


def switch_processes():
    processes = json.loads(Path("/run/quorate/redis/state.json").read_text())["processes"]
    return {each["pid"] for each in processes if each["name"].startswith("switch-")}


def peak_mib(pid):
    return int(re.findall(r"VmHWM:\s+(\d+)", Path(f"/proc/{pid}/status").read_text())[0]) >> 10


class SlowClients(Case):
    def setUp(self):
        subprocess.run(["mount", "-t", "tmpfs", "none", "/run"], check=True)
        del os.environ["QUORATE_RUN"]
        resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
        self.assertEqual(command("--version").returncode, 0)
        os.environ["_JAVA_OPTIONS"] = f"-Xmx{HEAP_MIB}m"  # Unlike the other variables, it overrides a command line.
        up = command("live", "up", RECIPE / "fabric.yaml", "--links", "direct", "--tcp", "--server", RECIPE / "serve")
        self.assertEqual(up.returncode, 0, up.stderr)

    def connect(self):
        enter = ctypes.CDLL(None).setns
        with open("/proc/self/ns/net") as home, open("/run/netns/q-redis-c1") as there:
            self.assertEqual(enter(there.fileno(), 0), 0)
            client = self.enterContext(socket.socket())
            self.assertEqual(enter(home.fileno(), 0), 0)
        client.connect(("10.0.0.100", 6379))
        return client

    def expect(self, client, answer):
        self.assertTrue(client.recv(len(answer), socket.MSG_WAITALL) == answer, answer[:20])

    def ping(self, client):
        began = time.monotonic()
        ask(client, b"PING")
        self.expect(client, b"+PONG\r\n")
        return time.monotonic() - began

    def test_a_quiet_client_passes_the_crowd(self):
        processes = switch_processes()
        quiet = self.connect()
        ask(quiet, b"SET", b"big", VALUE)
        self.expect(quiet, b"+OK\r\n")
        crowd = [self.connect() for _ in range(CROWD)]
        self.ping(quiet)

        for each in crowd:
            ask(each, b"GET", b"big")
        waits = [self.ping(quiet), self.ping(self.connect())]
        self.assertLess(sum(map(has_bytes, crowd)), CROWD // 2, "the latecomers have waited behind the crowd")
        while not all(map(has_bytes, crowd)):
            waits.append(self.ping(quiet))
            time.sleep(0.1)
        for each in crowd[:: CROWD // 5]:
            self.expect(each, b"$%d\r\n%b\r\n" % (len(VALUE), VALUE))
            waits.append(self.ping(quiet))

        peak = max(map(peak_mib, processes))
        print(f"first waits {waits[0]:.2f} and {waits[1]:.2f} s, then at most {max(waits[2:]):.2f} s; {peak} MiB")
        self.assertLess(peak, 2 * HEAP_MIB)
        self.assertEqual(command("live", "status").stdout.count("1 of 1 host in step"), 3)


if __name__ == "__main__":
    unittest.main()
