"""Opens what releases have stored. If a test fails, users lose their data: fix the code, and keep the stored files.

`QUORATE=LAUNCHER test_released.py store` makes such files with another release, in the current folder.
Run it under `env -i`, because the files hold the environment.
"""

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
STORED_0_7 = STORED.with_name("data-of-0.7.0")
LISTEN = ("127.0.0.1", 6379)
HOME = Path("/run/journal-server")
FIRST_FILES = HOME / "first-files"
# It also tries to write outside its folder.
MEMCACHED = "touch outside; exec memcached -u nobody -l $HOST_ADDRESS -U $SERVICE_PORT -p 0 -t 1"
RELEASE = str(fabric.ROOT / "cli/target/d1913ee9/quorate")


def start_journal_server() -> None:
    fabric.run("cc", "-O1", "-pthread", "-o", "server", STORED / "server.c")
    fabric.up("--criu", "none", server="exec ./server")


def enter_home() -> None:
    """A data folder stores the servers' working directory, so its path is the same on every machine."""
    fabric.empty_run_folder()
    HOME.mkdir()
    fabric.run("mount", "-t", "tmpfs", "none", HOME)
    os.chdir(HOME)
    fabric.run("cc", "-O1", "-pthread", "-o", "server", STORED / "server.c")
    fabric.run("cp", STORED_0_7 / "serve", "serve")


def start_with(setting: str, *options: str) -> None:
    """The server finds the setting in its environment, and in a file outside its folder."""
    Path("settings").write_text(setting + "\n")
    with mock.patch.dict(os.environ, SETTING=setting):
        fabric.up("--criu", "none", "--listen", LISTEN[1], *options, server="exec ./serve")


def start_memcached(files: Path) -> None:
    options = ("--no-deterministic", "--request-id", "memcached", "--files", files, "--data", DATA)
    fabric.live("up", fabric.RECIPE / "fabric.yaml", "--links", "direct", "--server", MEMCACHED, *options)
    fabric.until(fabric.are_all_in_step)


def journal() -> str:
    with fabric.client_socket() as client, client.makefile() as lines:
        client.sendall(b"journal\n")
        return lines.read()


def ask_together(clients: list[socket.socket]) -> list[str]:
    """Requests that come together share an entry of the log."""
    for number, each in enumerate(clients):
        each.sendall(f"{each.type.name} {number}\n".encode())
    return [each.recv(300).decode() for each in clients]


def ruling_bytes() -> int:
    return sum(each.stat().st_size for each in fabric.host_files("h1").glob("rulings1-*"))


def ask_in_all_ways() -> None:
    """Leaves joined segments, joined datagrams, a long request, clients of --listen and a ruling in the log."""
    clients = [fabric.client_socket(kind) for kind in (socket.SOCK_STREAM, socket.SOCK_DGRAM) for _ in range(8)]
    for port in (40_001, 40_002):
        clients.append(socket.socket(type=socket.SOCK_DGRAM))
        clients[-1].bind((LISTEN[0], port))
        clients[-1].settimeout(fabric.PATIENCE_SECONDS)
        clients[-1].connect(LISTEN)
    for _ in range(4):
        ask_together(clients)
    clients[8].sendall(b"long\n" + bytes(3000))
    clients[8].recv(300)
    before = ruling_bytes()
    clients[8].sendall(b"abort\n")
    fabric.until(lambda: ruling_bytes() > before)
    fabric.until(fabric.are_all_in_step)
    ask_together(clients)


def stop_and_copy(name: str) -> None:
    """Leaves out the copies of programs and libraries, which are large and fit only one system."""
    Path(f"{name}.txt").write_text(journal())
    fabric.live("stop")
    fabric.run("cp", "-a", "--sparse=always", DATA, name)
    for link in Path(name).glob("**/kept/outside1-*/*.path"):
        if link.readlink().name != "settings":
            link.with_suffix("").unlink()
            link.unlink()


def extract(release: str, name: str) -> None:
    """Makes a stored folder the fabric's data."""
    enter_home()
    fabric.run("tar", "--warning=no-timestamp", "-xf", STORED.with_name(f"data-of-{release}") / "data.tar.xz")
    fabric.run("mv", name, DATA)


def unpack(release: str, name: str) -> str:
    """Extracts a folder, and returns the journal that its servers had."""
    extract(release, name)
    return Path(f"{name}.txt").read_text()


def store() -> None:
    enter_home()
    FIRST_FILES.mkdir()
    (FIRST_FILES / "seed").write_text("from the first start\n")
    start_memcached(FIRST_FILES)
    fabric.live("stop")
    fabric.run("mv", DATA, "unused")
    start_with("first", "--data-in-files")
    ask_in_all_ways()
    stop_and_copy("before-restart")
    start_with("second")
    ask_in_all_ways()
    stop_and_copy("after-restart")
    options = ("--sparse", "--numeric-owner", "--format=posix", "--exclude=logs/*")
    fabric.run("tar", *options, "-cJf", DATA.with_suffix(".tar.xz"), "unused", *sorted(Path().glob("*-restart*")))


class Released(unittest.TestCase):
    def tearDown(self) -> None:
        fabric.assert_none_differed()

    def test_folder(self) -> None:
        """The packet log has ticks, connections, joined segments, joined datagrams and a ruling."""
        fabric.empty_run_folder()
        fabric.run("tar", "--warning=no-timestamp", "-xf", STORED / "data.tar.gz")
        replies = (STORED / "replies.txt").read_text()
        start_journal_server()
        self.assert_goes_on(replies)

    def assert_goes_on(self, replies: str) -> None:
        self.assertEqual(journal(), replies)
        with fabric.client_socket() as client:
            replies += ask_together([client])[0]
        fabric.crash("h1")
        self.assertEqual(journal(), replies)

    def assert_starts_from_files(self, release: str) -> None:
        """The release stored the servers' files at its stop, so new servers start from them with today's settings."""
        replies = unpack(release, "before-restart")
        start_with("third", "--data-in-files")
        self.assert_goes_on(replies + replies.splitlines(keepends=True)[0].replace("first", "third"))

    def assert_replays(self, release: str) -> None:
        """The log is replayed on the stored files, with the stored environment and the copy of the settings."""
        replies = unpack(release, "after-restart")
        with self.assertRaisesRegex(AssertionError, "changed after.*--former-versions"):
            start_with("third")
        start_with("third", "--former-versions")
        self.assertIn("/settings", fabric.live("status"))
        self.assert_goes_on(replies)

    def test_files_of_0_7(self):
        self.assert_starts_from_files("0.7.0")

    def test_log_of_0_7(self):
        self.assert_replays("0.7.0")

    def test_files_of_0_8(self):
        self.assert_starts_from_files("0.8.0")

    def test_log_of_0_8(self):
        """Near the end of this log, two servers were paused, and the third voted alone."""
        self.assert_replays("0.8.0")

    def test_files_of_0_9(self):
        self.assert_starts_from_files("0.9.0")

    def test_log_of_0_9(self):
        self.assert_replays("0.9.0")

    def test_unused_of_0_9(self):
        """The folder knows where its first files came from, that its servers are confined, and that it is unused."""
        extract("0.9.0", "unused")
        with self.assertRaisesRegex(AssertionError, "did not begin with these files"):
            start_memcached(HOME / "other-files")
        start_memcached(FIRST_FILES)
        self.assertEqual((DATA / "servers/h1.files/seed").read_text(), "from the first start\n")
        self.assertFalse(Path("outside").exists())
        load = ("--workload", "memcached:clients=1,requests=4", "--duration", "1s")
        self.assertRegex(fabric.live("run", fabric.RECIPE / "fabric.yaml", *load), "history +linearizable")

    def test_images(self) -> None:
        """An image fits only one kind of processor, so the release makes the images here."""
        fabric.prepare_machine()
        with mock.patch.dict(os.environ, QUORATE=RELEASE, SERVER_USER="root"):
            redis = blue_redis(fabric.RECIPE / "serve")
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
            with mock.patch.dict(os.environ, QUORATE=launcher, LC_ALL="C", REDISCLI_AUTH="se??al"):
                fabric.up(server="examples/servers/redis/serve --requirepass 'señal'")
                redis = Client()
                self.assertEqual((redis("AUTH", "se??al"), redis("INCR", "starts")), ("OK", str(starts)))
                fabric.live("stop")


class Elsewhere(unittest.TestCase):
    def test_log_that_does_not_replay(self) -> None:
        """Replies differ on this machine, as names from mkstemp did. The hosts' last files have all the data."""
        replies = unpack("0.8.0", "after-restart")
        fabric.run("cc", "-O1", "-pthread", "-Dgettid=getpagesize", "-o", "server", STORED / "server.c")
        with self.assertRaisesRegex(AssertionError, "otherwise than before"):
            start_with("third", "--former-versions", "--data-in-files")
        fabric.until(lambda: "remedy: `" in fabric.live("status"))
        fabric.live("restart", "--accept-loss")
        fabric.until(fabric.are_all_in_step)
        self.assertEqual(journal()[: len(replies)], replies)


if __name__ == "__main__":
    if sys.argv[1:] == ["store"]:
        store()
    else:
        unittest.main(warnings="ignore")
