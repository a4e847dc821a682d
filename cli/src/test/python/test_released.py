"""Opens what release 0.6.0 has stored. If a test fails, users lose their data: fix the code, and keep the stored files.

`QUORATE=LAUNCHER test_released.py store` makes such files with another release, in the current folder.
"""

import contextlib
import os
import socket
import sys
import unittest
from pathlib import Path
from unittest import mock

import redis_fabric as fabric
from redis_fabric import DATA, HOSTS, Client
from test_images import SMALL_LOG, blue_redis

STORED = fabric.ROOT / "cli/src/test/resources/data-of-0.6.0"
RELEASE = str(fabric.ROOT / "cli/target/d1913ee9/quorate")


def start_journal_server() -> None:
    fabric.run("cc", "-O1", "-pthread", "-o", "server", STORED / "server.c")
    fabric.up("--criu", "none", server="exec ./server")


def journal() -> str:
    with fabric.client_socket() as client, client.makefile() as lines:
        client.sendall(b"journal\n")
        return lines.read()


def ask_together(clients: list[socket.socket]) -> list[str]:
    """Requests that come together share an entry of the log."""
    for number, each in enumerate(clients):
        each.sendall(f"{each.type.name} {number}\n".encode())
    return [each.recv(300).decode() for each in clients]


def store() -> None:
    fabric.empty_run_folder()
    start_journal_server()
    clients = [fabric.client_socket(kind) for kind in (socket.SOCK_STREAM, socket.SOCK_DGRAM) for _ in range(8)]
    replies = [line for _ in range(3) for line in ask_together(clients)]
    with fabric.client_socket() as fatal, contextlib.suppress(ConnectionResetError):
        fatal.sendall(b"abort\n")
        fatal.recv(1)
    fabric.until(fabric.are_all_in_step)
    replies += ask_together(clients)
    text = journal()
    assert sorted(replies) == sorted(text.splitlines(keepends=True))
    Path("replies.txt").write_text(text)
    fabric.live("stop")
    fabric.run("tar", "--sparse", "--numeric-owner", "--exclude=data/logs/*", "-czf", "data.tar.gz", DATA.name)


class Released(unittest.TestCase):
    def tearDown(self) -> None:
        fabric.assert_none_differed()

    def test_folder(self) -> None:
        """The packet log has ticks, connections, joined segments, joined datagrams and a ruling."""
        fabric.empty_run_folder()
        fabric.run("tar", "--warning=no-timestamp", "-xf", STORED / "data.tar.gz")
        replies = (STORED / "replies.txt").read_text()
        start_journal_server()
        self.assertEqual(journal(), replies)
        with fabric.client_socket() as client:
            replies += ask_together([client])[0]
        fabric.crash("h1")
        self.assertEqual(journal(), replies)

    def test_images(self) -> None:
        """An image fits only one kind of processor, so the release makes the images here."""
        fabric.prepare_machine()
        with mock.patch.dict(os.environ, QUORATE=RELEASE):
            redis = blue_redis()
            redis("SADD", "tickets", *range(1000))
            taken = redis("SPOP", "tickets")
            fabric.live("stop")
        former = [image for host in HOSTS for image in fabric.images(host)]
        fabric.up(*SMALL_LOG)
        redis = Client()
        redis.fill_log_until(lambda: not any(each.exists() for each in former))
        fabric.crash("h1")
        self.assertEqual(redis("GET", "colour"), "a secret blue")
        self.assertEqual((redis("SCARD", "tickets"), redis("SISMEMBER", "tickets", taken)), ("999", "0"))
        self.assertNotIn("cannot be loaded", fabric.switch_logs())

    def test_command(self) -> None:
        """The release stored its own folder before the recipe, and gave the server no letters outside ASCII."""
        fabric.prepare_machine()
        for starts, launcher in enumerate((RELEASE, str(fabric.ROOT / "quorate")), 1):
            with mock.patch.dict(os.environ, QUORATE=launcher, LC_ALL="C"):
                fabric.up(server="examples/servers/redis/serve --requirepass 'señal'")
                redis = Client()
                self.assertEqual((redis("AUTH", "se??al"), redis("INCR", "starts")), ("OK", str(starts)))
                fabric.live("stop")


if __name__ == "__main__":
    if sys.argv[1:] == ["store"]:
        store()
    else:
        unittest.main(warnings="ignore")
