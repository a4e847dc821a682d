"""No host's files are trusted alone, and a failed save is no save. HostFilesIT gives each test its own machine."""

import os
import re
import socket
import subprocess
import unittest
from pathlib import Path

import redis_fabric as fabric
from disks import filled
from redis_fabric import DATA, RECIPE
from sites import OneMachine, Site, ThreeMachines, attempt
from test_floor import RECIPES, REMEDY, Postgresql, exchange, prepare

SYNCED_REDIS = f"{RECIPE}/serve --appendonly yes --appendfsync always"
PLAIN_REDIS = 'exec redis-server --port $SERVICE_PORT --protected-mode no --dir "$SERVER_DIR" --logfile redis.log'

# It keeps one word in memory, and saves it after SIGTERM, unless the word ends with "!".
SAVER = """
import os, signal, socket, sys
path = os.environ["SERVER_DIR"] + "/word"
word = open(path).read() if os.path.exists(path) else "none"
def save(*_):
    if word.endswith("!"):
        sys.exit("cannot encode the state")
    with open(path, "w") as out:
        out.write(word)
    sys.exit(1 if word == "one" else 0)
signal.signal(signal.SIGTERM, save)
listener = socket.create_server(("", int(os.environ["SERVICE_PORT"])))
while True:
    with listener.accept()[0] as client, open(path + ".log", "a") as log:
        line = client.recv(100).decode().strip()
        word = word if line in ("get", "zone") else line
        print(line, file=log)
        client.sendall((os.readlink("/mnt/zone") if line == "zone" else word).encode() + b"\\n")
"""


def journal(folder: Path) -> Path:
    return next(folder.glob("appendonlydir/*.incr.aof"))


def files_of(host: str) -> Path:
    return DATA / f"servers/{host}.files"


def alter(file: Path) -> None:
    with open(file, "r+b") as out:
        out.write(file.read_bytes().replace(b"75", b"13"))


def stock_in(backup: str) -> str:
    """Asks a Redis that runs without Quorate."""
    mode = "yes" if Path(backup, "appendonlydir").exists() else "no"
    words = ["redis-server", "--port", "0", "--unixsocket", "/run/alone", "--dir", backup, "--appendonly", mode]
    with subprocess.Popen(words, stdout=subprocess.DEVNULL) as server:
        fabric.until(lambda: "PONG" in attempt("redis-cli", "-s", "/run/alone", "ping")[1], str)
        stock = fabric.run("redis-cli", "-s", "/run/alone", "get", "stock").strip()
        server.kill()
    return stock


class Case(unittest.TestCase):
    def setUp(self) -> None:
        prepare()

    def assert_refused(self, site: Site, words: str, pattern: str) -> None:
        code, printed = attempt(*site.live_command(), *words.split())
        self.assertEqual(code, 2, printed)
        self.assertRegex(printed, "(?s)" + pattern)


class Damage(Case):
    def redis(self) -> OneMachine:
        site = OneMachine(SYNCED_REDIS)
        site.await_hosts()
        self.assertEqual(exchange(site, "set stock 75"), "+OK")
        fabric.until(lambda: all(b"stock" in journal(files_of(each)).read_bytes() for each in fabric.HOSTS))
        return site

    def test_restart(self) -> None:
        site = self.redis()
        os.truncate(journal(files_of("h1")), 0)

        self.assertRegex(site.live("restart"), "h1 has another version of appendonlydir/")

        self.assertEqual(exchange(site, "incr stock"), ":76")

    def test_backup_and_stop(self) -> None:
        site = self.redis()
        alter(journal(files_of("h1")))
        with socket.create_connection((site.host, site.port), fabric.PATIENCE_SECONDS) as connection:
            self.assertIn("has the files of h2", site.live("backup", "monday"))
            connection.sendall(b"ping\r\n")
            self.assertEqual(connection.recv(100), b"+PONG\r\n")
        self.assertEqual(stock_in("monday"), "75")
        (files_of("h3") / "stray").touch()

        self.assertIn("h3 has the extra file stray", site.live("stop"))

        site.start()
        self.assertEqual(exchange(site, "incr stock"), ":76")

    def test_all_hosts(self) -> None:
        site = self.redis()
        journal(files_of("h1")).unlink()
        (files_of("h2") / "redis.conf").unlink()
        (files_of("h3") / "stray").touch()

        self.assert_refused(site, "restart", "contradicts every host.*live resync.*--accept-loss")
        self.assert_refused(site, "backup monday", "no backup was written")
        self.assertEqual(list(Path().glob("monday*")), [])

        site.live("resync", "h1")
        site.live("restart")
        self.assertEqual(exchange(site, "incr stock"), ":76")

    def test_without_a_working_server(self) -> None:
        site = OneMachine(SYNCED_REDIS, "--no-skip")
        exchange(site, "set stock 75")
        with socket.create_connection((site.host, site.port)) as connection:
            connection.sendall(b"shutdown nosave\r\n")
            site.await_status(REMEDY)
            fabric.until(lambda: any(b"stock" in each.read_bytes() for each in DATA.glob("servers/h1.*/*/*.aof")))
            for each in DATA.glob("servers/h1.*/*/*.incr.aof"):
                os.truncate(each, 0)

            site.live("restart")

        self.assertEqual(exchange(site, "incr stock"), ":76")

    def test_postgresql(self) -> None:
        server = Postgresql(OneMachine(f"{RECIPES}/postgresql/serve"))
        server.site.await_hosts()
        server.await_ready()
        server.ask("create table stock as select 75; checkpoint;")
        table = files_of("h1") / "data" / server.ask("select pg_relation_filepath('stock');")
        fabric.until(lambda: table.exists() and table.stat().st_size > 0)
        os.truncate(table, 0)

        self.assertIn("h1 has another version of data/base/", server.site.live("backup", "monday"))
        server.site.live("restart")

        server.await_ready()
        self.assertEqual(server.ask("table stock;"), "75")

    def test_three_machines(self) -> None:
        site = ThreeMachines(SYNCED_REDIS)
        site.await_hosts()
        exchange(site, "set stock 75")
        damaged = journal(next(Path("m1").glob(".joined/*/servers/h1.files")))
        fabric.until(lambda: b"stock" in damaged.read_bytes(), site.describe)
        site.live("backup", "monday")
        self.assertEqual(stock_in("monday"), "75")
        fabric.until(lambda: not any(Path("m1").glob(".joined/*/servers/h1.last")), site.describe)
        site.await_hosts()
        alter(damaged)

        self.assert_refused(site, "backup tuesday", "run the command on the machine of h2")
        self.assertIn("h1 has another version", site.live("restart"))

        self.assertEqual(exchange(site, "incr stock"), ":76")


class Saves(Case):
    def saver(self, command: str = "exec /usr/bin/python3 /mnt/saver.py", *options: str) -> OneMachine:
        Path("/mnt/saver.py").write_text(SAVER)
        Path("/mnt/zone").symlink_to("north")  # No copy is kept of the text of a link.
        site = OneMachine(command, *options)
        site.await_hosts()
        return site

    def test_last_save_fails(self) -> None:
        """SIGTERM ends the shell before its server."""
        site = self.saver("/usr/bin/python3 /mnt/saver.py; echo ended")
        exchange(site, "blue!")

        for words in ("restart", "backup monday", "stop"):
            self.assert_refused(site, words, "exited with 1.*cannot encode the state.*--shut-down true")

        site.start()
        self.assertEqual(exchange(site, "get"), "blue!")

    def test_server_that_normally_exits_with_1(self) -> None:
        site = self.saver()
        exchange(site, "one")
        self.assert_refused(site, "stop", "is stopped.*--shut-down true")
        site.words += ["--shut-down", "true"]
        site.start()

        site.live("restart")

        self.assertEqual(exchange(site, "get"), "one")

    def test_failed_flush(self) -> None:
        site = self.saver("exec /usr/bin/python3 /mnt/saver.py", "--flush", "test ! -e /mnt/broken")
        exchange(site, "blue")
        Path("/mnt/broken").touch()

        self.assert_refused(site, "restart", "--flush exited with 1")
        self.assert_refused(site, "stop", "--flush exited with 1")

        site.start()
        self.assertEqual(exchange(site, "get"), "blue")

    def test_restart_in_a_script(self) -> None:
        """After a power cut the replay differs, and only the log has the last word."""
        site = self.saver()
        for line in ["zone", *["get"] * 100, "blue"]:
            exchange(site, line)
        os.sync()
        site.cut_power()
        fabric.run("ln", "-sfn", "south", "/mnt/zone")
        site.start()

        self.assert_refused(site, "restart", "only in memory.*--accept-loss")

        self.assert_refused(site, "stop", "keeps its data in its log")
        fabric.run("ln", "-sfn", "north", "/mnt/zone")
        site.start()
        self.assertEqual(exchange(site, "get"), "blue")

    def test_backup_of_a_server_that_saves_at_its_end(self) -> None:
        """Nobody has said that the files hold the data."""
        fabric.up("--criu", "none", server=PLAIN_REDIS)
        redis = fabric.Client()
        redis("SET", "stock", 75)

        fabric.live("backup", "monday")

        self.assertEqual(stock_in("monday"), "75")
        redis("CONFIG", "SET", "save", "")
        redis("INCR", "stock")
        with self.assertRaisesRegex(AssertionError, "no backup was written.*only in memory"):
            fabric.live("backup", "tuesday")
        self.assertEqual(redis("GET", "stock"), "76")
        fabric.until(fabric.are_all_in_step)


class WayBack(Case):
    def test_former_log(self) -> None:
        """The operator has wrongly declared that the files hold the data."""
        site = OneMachine(f"{PLAIN_REDIS} --save ''")
        site.await_hosts()
        exchange(site, "set stock 75")
        words = ["redis-cli", "-p", str(site.port), "-r", "-1", "incr", "visits"]
        with subprocess.Popen(words, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as load:
            site.live("restart")
            load.kill()
        self.assertEqual(exchange(site, "incr stock"), ":1")
        self.assertIn(f"former log: {DATA}/servers/former-0,", site.live("status"))

        site.live("stop")
        site.words[site.words.index(DATA)] = (DATA / "servers/former-0").rename(DATA / "back")
        site.start()

        self.assertEqual(exchange(site, "incr stock"), ":76", site.printed)
        site.await_hosts()

    def test_former_files(self) -> None:
        site = OneMachine(f"{RECIPE}/serve")
        for stock in (13, 75):
            exchange(site, f"set stock {stock}")
            site.live("restart")
        exchange(site, "flushall")
        fabric.until(lambda: len(list(DATA.glob("servers/former-*"))) == 1 and not any(DATA.glob("servers/*.last")))

        saved = re.search(r"former files: (.*), saved", site.live("status"))
        assert saved
        self.assertEqual(stock_in(saved[1]), "75")

        with filled(DATA, 150 << 20):
            fabric.until(lambda: not any(DATA.glob("servers/*former*")))


if __name__ == "__main__":
    unittest.main(warnings="ignore")
