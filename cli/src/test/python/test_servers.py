"""A server is treated as a service manager would treat it. ServerCareIT runs each test on a machine of its own."""

import os
import struct
import time
import unittest
from pathlib import Path
from unittest import mock

import redis_fabric as fabric
from redis_fabric import HOSTS, RECIPE, RUN, Client
from test_year import as_client

PLAIN_REDIS = 'exec redis-server --port $SERVICE_PORT --protected-mode no --dir "$SERVER_DIR" --logfile redis.log'
POSTGRESQL = RECIPE.parent / "postgresql/serve"


def up(*options: object, server: object = RECIPE / "serve") -> None:
    fabric.up("--data-in-files", "--criu", "none", *options, server=server)


def edited(recipe: Path, old: str, new: str) -> Path:
    copy = Path("copy").absolute()
    assert old in recipe.read_text()
    copy.write_text(recipe.read_text().replace(old, new))
    copy.chmod(0o755)
    return copy


def sql(*statements: str) -> str:
    words = [word for each in statements for word in ("-c", each)]
    return as_client("env", "PGPASSWORD=example", "psql", "-qXAth", fabric.SERVICE, "-p6379", "-Upostgres", *words)


class Care(unittest.TestCase):
    def setUp(self) -> None:
        fabric.empty_run_folder()
        fabric.run("mount", "-t", "tmpfs", "-o", "mode=777", "none", "/srv")

    def tearDown(self) -> None:
        fabric.assert_none_differed()

    def test_server_that_saves_at_its_end(self) -> None:
        """Redis notices SIGTERM only in a timer."""
        up(server=PLAIN_REDIS)
        Client()("SET", "stock", 75)
        fabric.live("stop")
        up(server=PLAIN_REDIS)
        self.assertEqual(Client()("INCR", "stock"), "76")
        fabric.live("restart")
        self.assertEqual(Client()("GET", "stock"), "76")

    def test_server_that_does_not_end(self) -> None:
        """Redis stays if it cannot write its dump."""
        up("--start-timeout", "15s", server=f'mkdir -p "$SERVER_DIR/dump.rdb/full"; {PLAIN_REDIS} --appendonly yes')
        Client()("SET", "stock", 75)
        with self.assertRaisesRegex(AssertionError, "not ended within 15 s of SIGTERM.*--shut-down"):
            fabric.live("restart")
        self.assertEqual(Client()("GET", "stock"), "75")
        fabric.until(fabric.are_all_in_step)

    def test_edited_redis(self) -> None:
        """The copy saves nothing by itself. Later it turns the append-only file on, which would hide the dump."""
        copy = edited(RECIPE / "serve", '--enable-debug-command local "$@"', "--save '' \"$@\"")
        up(server=copy)
        Client()("SET", "stock", 75)
        fabric.live("stop")
        up(server=f"{copy} --appendonly yes")
        redis = Client()
        self.assertEqual((redis("INCR", "stock"), redis("CONFIG", "SET", "requirepass", "new")), ("76", "OK"))
        with self.assertRaisesRegex(AssertionError, "run CONFIG REWRITE first"):
            fabric.live("restart")
        redis = Client()
        self.assertEqual(redis("AUTH", "new"), "OK")
        self.assertEqual(redis("CONFIG", "REWRITE"), "OK")
        fabric.live("restart")
        redis = Client()
        self.assertEqual((redis("AUTH", "new"), redis("GET", "stock")), ("OK", "76"))

    def test_edited_postgresql(self) -> None:
        """No script fits this copy, and SIGTERM to the postmaster alone would wait for the idle client."""
        up(server=edited(POSTGRESQL, "-D data", "-D ./data"))
        self.assertEqual(sql("show fsync"), "on")
        rule = "host all postgres all scram-sha-256"
        sql("create unlogged table stock as select 75", f"copy (select '{rule}') to program 'cat >pg_hba.conf'")
        with fabric.client_socket():
            fabric.live("restart")
        self.assertEqual(sql("table stock"), "75")
        self.assertEqual(sql("select count(*) from pg_hba_file_rules"), "1")

    def test_mariadb_keeps_its_users(self) -> None:
        def ask(password: str, text: str) -> str:
            return as_client("mariadb", "-Nh", fabric.SERVICE, "-P6379", "-uann", f"-p{password}", "-e", text)

        up(server=RECIPE.parent / "mariadb/serve")
        ask("example", "set password = password('another'); drop database example")
        fabric.live("restart")
        self.assertNotIn("example", ask("another", "show databases"))

    def test_attributes(self) -> None:
        entries = [(1, 6, -1), (2, 4, 1234), (4, 4, -1), (16, 4, -1), (32, 0, -1)]
        acl = struct.pack("I", 2) + b"".join(struct.pack("HHi", *each) for each in entries)
        up()
        for host in HOSTS:
            os.setxattr(RUN / f"servers/{host}.files/redis.conf", "system.posix_acl_access", acl)
        fabric.live("restart")
        fabric.until(fabric.are_all_in_step)
        self.assertEqual(os.getxattr(RUN / "servers/h2.files/redis.conf", "system.posix_acl_access"), acl)

    def test_umask_and_limits_of_the_first_start(self) -> None:
        server = f"{fabric.REPLAYED} --dbfilename $(umask)-$(ulimit -s)"
        for shell in ("umask 077; ulimit -Ss 16384", "umask 002"):
            words = ["--links", "direct", "--tcp", "--criu", "none", "--data", fabric.DATA, "--server", server]
            launcher = [os.environ["QUORATE"], "live", "up", RECIPE / "fabric.yaml"]
            fabric.run("sh", "-ec", f'{shell}; exec "$@"', "script", *launcher, *words)
            self.assertEqual(Client()("CONFIG", "GET", "dbfilename"), "dbfilename 0077-16384")
            fabric.live("stop")
        fabric.up("--criu", "none", server=server)

    def test_older_log_keeps_the_former_settings(self) -> None:
        up("--revision", 3)
        self.assertEqual(Client()("CONFIG", "GET", "save"), "save ")
        self.assertIn("log of revision 3", fabric.live("status"))
        fabric.live("stop")
        up()
        self.assertRegex(Client()("CONFIG", "GET", "save"), r"save \d")

    def test_tablespace(self) -> None:
        fabric.run("install", "-d", "-o", "postgres", "/srv/fast")
        up(server=POSTGRESQL)
        self.assertNotIn("outside", fabric.live("status"))

        with self.assertRaisesRegex(AssertionError, "Read-only file system"):
            sql("create tablespace fast location '/srv/fast'")

        self.assertIn("refused a write outside $SERVER_DIR: /srv/fast", fabric.live("status"))
        self.assertEqual(os.listdir("/srv/fast"), [])
        fabric.live("restart")
        self.assertNotIn("outside", fabric.live("status"))

    def test_dump_outside_the_folder(self) -> None:
        """Redis changes into that folder, which makes the folder its own."""
        up(server=f"{PLAIN_REDIS} --dir /srv --logfile ''")
        Client()("SET", "stock", 75)
        fabric.live("restart")
        self.assertEqual((Client()("GET", "stock"), os.listdir("/srv")), ("75", []))

    def test_wrong_clock(self) -> None:
        def ahead_days() -> int:
            return round((int(Client()("TIME").split()[0]) - time.time()) / 86_400)

        source = fabric.ROOT / "cli/src/test/c/clock_ahead.c"
        fabric.run("cc", "-shared", "-fPIC", "-o", "/srv/ahead.so", source)
        with mock.patch.dict(os.environ, LD_PRELOAD="/srv/ahead.so"):
            up()
        Client()("SET", "stock", 75)
        self.assertEqual(ahead_days(), 365)
        fabric.live("stop")

        fabric.up("--criu", "none")

        self.assertEqual((ahead_days(), Client()("GET", "stock")), (0, "75"))
        self.assertEqual(Client()("SET", "session", "ann", "EXAT", int(time.time()) + 86_400), "OK")
        fabric.crash("h1")
        self.assertEqual(Client()("GET", "session"), "ann")
        self.assertNotIn("wrong time", fabric.live("status"))

    def test_revision_for_a_start_that_fails(self) -> None:
        """Only revision 2 shows the machine's own kernel."""
        server = f"uname -r | grep -v quorate && exec {RECIPE}/serve"
        up("--revision", 2, server=server)
        Client()("SET", "stock", 75)
        fabric.live("stop")
        with self.assertRaisesRegex(AssertionError, "--revision 2"):
            up(server=server)
        fabric.live("stop")
        up("--revision", 2, server=server)
        self.assertEqual(Client()("GET", "stock"), "75")


if __name__ == "__main__":
    unittest.main(warnings="ignore")
