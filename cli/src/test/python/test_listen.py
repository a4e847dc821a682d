"""Clients that are in no fabric file use --listen. ListenIT runs each test on a machine of its own."""

import contextlib
import os
import re
import signal
import socket
import unittest
from pathlib import Path

import redis_fabric as fabric
from redis_fabric import DATA, RECIPE, live, run, until

# Answers with its count of requests, the sender that it sees, and the request.
ECHO = """exec python3 -c 'import itertools, os, socket
own = socket.socket(type=socket.SOCK_DGRAM)
own.bind(("", int(os.environ["SERVICE_PORT"])))
for count in itertools.count(1):
    request, sender = own.recvfrom(65536)
    own.sendto(request + b" %d %s %d" % (count, sender[0].encode(), sender[1]), sender)'"""


def redis(*words: object) -> str:
    return run("setpriv", "--reuid", "nobody", "redis-cli", *words).strip()


def connect(source: tuple[str, int] = ("", 0)) -> socket.socket:
    return socket.create_connection(("127.0.0.1", 6379), fabric.PATIENCE_SECONDS, source)


def kill_listener() -> None:
    os.kill(int(re.findall(r"pid=(\d+)", run("ss", "-lnup"))[0]), signal.SIGKILL)


class Listen(unittest.TestCase):
    def setUp(self) -> None:
        fabric.empty_run_folder()

    def test_tcp(self) -> None:
        with socket.create_server(("127.0.0.1", 6379)), self.assertRaisesRegex(AssertionError, "--listen .* in use"):
            fabric.start("--listen", 6379)
        self.assertFalse(DATA.exists() or fabric.RUN.exists())
        fabric.start()
        self.assertEqual(run("ss", "-Hlntu"), "")
        fabric.Client()("set", "colour", "blue")
        live("stop")

        fabric.start("--listen", 6379)
        self.assertEqual(re.findall(r"\S+:6379", run("ss", "-Hlntu")), 2 * ["127.0.0.1:6379"])
        self.assertEqual(redis("get", "colour"), "blue")
        self.assertIn("not allowed", redis("debug", "sleep", 0))  # The recipe allows that to local clients.
        self.check_equal_ports()
        self.check_long_answer_after_the_end_of_input()
        self.check_limit_of_connections()
        with connect() as client:
            client.sendall(b"incr count\r\n")
            self.assertEqual(client.recv(99), b":1\r\n")
            kill_listener()
            self.assertRaises(ConnectionResetError, client.recv, 1)
        until(lambda: "PONG" in run("sh", "-c", "redis-cli ping || true"))
        self.assertEqual(redis("incr", "count"), "2")

        live("stop")
        fabric.up()
        self.assertEqual(fabric.Client()("get", "count"), "2")
        fabric.assert_none_differed()

    def check_equal_ports(self) -> None:
        with connect(("127.0.0.2", 20000)) as one, connect(("127.0.0.3", 20000)) as other:
            for client, port in ((one, 20000), (other, 20001)):
                client.sendall(b"client info\r\n")
                self.assertIn(b" addr=198.19.0.1:%d " % port, client.recv(999))

    def check_long_answer_after_the_end_of_input(self) -> None:
        value = bytes(range(251)) * 8000
        with connect() as client, client.makefile("rb") as answers:
            client.sendall(b"*2\r\n$4\r\necho\r\n$%d\r\n%s\r\n" % (len(value), value))
            self.assertEqual(redis("ping"), "PONG")  # The first client does not read yet.
            answers.readline()
            self.assertTrue(answers.read(len(value) + 2) == value + b"\r\n")
            client.sendall(b"ping\r\n")
            client.shutdown(socket.SHUT_WR)
            self.assertEqual(answers.read(), b"+PONG\r\n")

    def check_limit_of_connections(self) -> None:
        run("prlimit", "--nofile=2048:", "--pid", os.getpid())
        served = 0
        with contextlib.ExitStack() as crowd, self.assertRaises(ConnectionError):
            while served < 1100:
                client = crowd.enter_context(connect())
                client.sendall(b"ping\r\n")
                self.assertEqual(client.recv(99), b"+PONG\r\n")
                served += 1
        self.assertEqual(served, 1024)
        self.assertIn("connections refused because there were too many", live("status"))
        until(lambda: "connected_clients:1\n" in run("sh", "-c", "redis-cli info clients || true"))

    def ask(self, client: socket.socket, request: bytes) -> list[str]:
        answers = []

        def is_answered() -> bool:
            with contextlib.suppress(TimeoutError, ConnectionRefusedError):
                client.send(request)
                while not (answer := client.recv(65536)).startswith(request):
                    continue
                answers.append(answer)
            return bool(answers)

        until(is_answered)
        return answers[0][len(request) :].decode().split()

    def udp_client(self, source: tuple[str, int]) -> socket.socket:
        """A connected socket takes answers only from the address to which it has sent."""
        client = self.enterContext(socket.socket(type=socket.SOCK_DGRAM))
        client.settimeout(0.5)
        client.bind(source)
        client.connect(("127.0.0.9", 53))
        return client

    def check_udp(self, *options: str) -> None:
        """With eight sessions, the group must forget clients."""
        text, shown = (RECIPE / "fabric.yaml").read_text(), "198.19.0.1"
        Path("fabric.yaml").write_text(text.replace("paxos: {", "paxos: {sessions: 8, "))
        options += ("--request-id", "0:2", "--listen", "0.0.0.0:53")
        live("up", "fabric.yaml", "--server", ECHO, "--data", DATA, *options)
        one, other = self.udp_client(("127.0.0.2", 20000)), self.udp_client(("127.0.0.3", 20000))
        self.assertEqual(self.ask(one, b"aa"), ["1", shown, "1024"])
        self.assertEqual(self.ask(other, b"aa"), ["2", shown, "1025"])
        self.assertEqual(self.ask(one, 30000 * b"b")[0], "3")
        for count in range(4, 24):
            self.assertEqual(self.ask(self.udp_client(("127.0.0.4", 0)), b"cc")[0], str(count))
        self.assertEqual(self.ask(one, b"dd"), ["24", shown, "1024"])
        kill_listener()
        self.assertEqual(self.ask(other, b"ee"), ["25", shown, "1025"])

    def test_udp_in_deterministic_mode(self) -> None:
        self.check_udp()

    def test_udp(self) -> None:
        self.check_udp("--no-deterministic")


if __name__ == "__main__":
    unittest.main()
