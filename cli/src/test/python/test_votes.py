"""A host refuses a write unseen. VotesIT runs each test on a machine of its own."""

import contextlib
import os
import signal
import socket
import unittest
from pathlib import Path

import redis_fabric as fabric
from redis_fabric import live, run, until

# A register on UDP. Its state is read and written through the port 7001 of its host.
SERVER = """
import os, select, socket
server, value = socket.socket(type=socket.SOCK_DGRAM), b"none"
server.bind(("", 6379))
door = socket.create_server(("127.0.0.1", 7001))
while True:
    if door in select.select([server, door], [], [])[0]:
        with door.accept()[0] as link:
            value = link.makefile("rb").readline().strip() or value
            link.sendall(value + b"\\n")
        continue
    request, client = server.recvfrom(9000)
    tag, verb, *rest = request.split()
    if verb != b"put":
        reply = value if verb == b"get" else b"pong"
    elif os.path.exists("/run/full-" + os.environ["HOST_NAME"]):
        reply = b"refused"
    else:
        value, reply = rest[0], b"stored"
    server.sendto(tag + b" " + reply, client)
"""
DOOR = "exec 3<>/dev/tcp/127.0.0.1/7001; "


def signal_host(number: int, *hosts: str) -> None:
    for host in hosts:
        for each in run("ip", "netns", "pids", f"q-redis-{host}").split():
            with contextlib.suppress(ProcessLookupError):
                os.kill(int(each), number)


class Votes(unittest.TestCase):
    def setUp(self):
        fabric.empty_run_folder()
        Path("/run/server.py").write_text(SERVER)
        serve = "while [ -e /run/down-$HOST_NAME ]; do sleep 0.1; done; exec python3 -S /run/server.py"
        options = ["--links", "direct", "--no-deterministic", "--host-log", "1MiB", "--server", serve]
        options += ["--save", f"bash -c '{DOOR} echo >&3; cat <&3 >\"$STATE_FILE\"'"]
        options += ["--load", f"bash -c '{DOOR} cat \"$STATE_FILE\" >&3; cat <&3'"]
        live("up", fabric.RECIPE / "fabric.yaml", "--data", fabric.DATA, *options)
        self.client, self.asked = fabric.client_socket(socket.SOCK_DGRAM), 0
        self.client.settimeout(3)
        until(lambda: self.ask("ping") and fabric.are_all_in_step())

        links = run("ip", "netns", "exec", "q-redis-h1", "ls", "/sys/class/net").split()
        link = next(each for each in links if each != "lo")
        Path("/run/full-h1").touch()
        run("tc", "-n", "q-redis-h1", "qdisc", "replace", "dev", link, "root", "pfifo", "limit", "0")
        until(lambda: self.ask("put blue") == "stored")
        until(lambda: self.ask("ping"))
        run("tc", "-n", "q-redis-h1", "qdisc", "del", "dev", link, "root")
        until(lambda: self.ask("ping") and "h1 cannot show" in live("status"), pause=1)
        Path("/run/full-h1").unlink()

    def ask(self, text):
        self.asked += 1
        tag = f"{self.asked % 100:02}"
        self.client.send(f"{tag} {text}".encode())
        with contextlib.suppress(TimeoutError):
            while not (reply := self.client.recv(99).decode()).startswith(tag):
                pass
            return reply[3:]
        return None

    def fill_log_until(self, condition):
        until(lambda: self.ask("ping " + "x" * 8000) and condition(), pause=0.02)

    def assert_the_write_stays(self):
        until(lambda: self.ask("ping") and fabric.are_all_in_step())
        signal_host(signal.SIGSTOP, "h2", "h3")
        self.assertIsNone(self.ask("ping"))
        signal_host(signal.SIGCONT, "h2", "h3")
        reads = []
        until(lambda: reads.append(self.ask("get")) or reads[-1])
        self.assertEqual(reads[-1], "blue")

    def test_own_state(self):
        self.fill_log_until(lambda: fabric.is_trimmed("h1"))
        self.assertNotIn("h1 was saved", fabric.switch_logs())
        fabric.crash("h1")
        self.assertNotIn("cannot show", live("status"))
        self.assert_the_write_stays()

    def test_copied_state(self):
        Path("/run/down-h2").touch()
        signal_host(signal.SIGKILL, "h2")
        self.fill_log_until(lambda: fabric.is_trimmed("h2"))
        Path("/run/down-h2").unlink()
        self.assert_the_write_stays()


if __name__ == "__main__":
    unittest.main(warnings="ignore")
