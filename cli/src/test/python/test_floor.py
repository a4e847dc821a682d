"""One `live restart` starts a service from its files. FloorIT runs each test on a machine of its own."""

import contextlib
import os
import shutil
import socket
import subprocess
import unittest
from pathlib import Path

import redis_fabric as fabric
from redis_fabric import DATA, RECIPE, run
from sites import OneMachine, Site, ThreeMachines, attempt

RECIPES = RECIPE.parent
REMEDY = "remedy: `"
ZONE = Path("/mnt/zone")
WRITERS = 3

STOCK = """
import os, socket, threading, time
def tidy():
    time.sleep(3)
    TASK
def tidy_or_end():
    try: tidy()
    except AttributeError: os._exit(1)
path = os.environ["SERVER_DIR"] + "/stock"
listener = socket.create_server(("", int(os.environ["SERVICE_PORT"])))
while True:
    with listener.accept()[0] as client, open(path, "ab+") as stock:
        stock.write(client.recv(100).strip())
        stock.flush()
        os.fsync(stock)
        stock.seek(0)
        client.sendall(stock.read() + b"\\n")
    threading.Thread(target=tidy_or_end).start()
"""


def prepare() -> None:
    fabric.empty_run_folder()
    run("mount", "-t", "tmpfs", "-o", "mode=755", "none", "/mnt")
    os.environ["JAVA_TOOL_OPTIONS"] = "-XX:TieredStopAtLevel=1"  # It halves the cost of these short runs.


def exchange(site: Site, line: str) -> str:
    with socket.create_connection((site.host, site.port), fabric.PATIENCE_SECONDS) as connection:
        lines = [line] if "REDISCLI_AUTH" not in os.environ else ["auth " + os.environ["REDISCLI_AUTH"], line]
        connection.sendall("".join(each + "\r\n" for each in lines).encode())
        replies = connection.makefile()
        return [replies.readline().strip() for _ in lines][-1]


class Server:
    """A recipe whose server syncs each write before its reply."""

    command = ""

    # A request whose reply depends on the time zone or on process ids.
    probe = ""

    def __init__(self, site: Site) -> None:
        self.site = site

    def client(self) -> list[str]:
        raise NotImplementedError

    def create(self, counter: int) -> str:
        return f"create table counter{counter} as select 0 as n;"

    def add_one(self, counter: int) -> str:
        """Requests that print the counter's next value."""
        raise NotImplementedError

    def ask(self, requests: str) -> str:
        words = ["timeout", str(fabric.PATIENCE_SECONDS), *self.client()]
        done = subprocess.run(words, input=requests + "\n", capture_output=True, text=True, check=False)
        return (done.stdout + done.stderr).strip()

    def await_ready(self) -> None:
        """A server may listen while it still recovers."""
        fabric.until(lambda: self.ask("select 1;") == "1", self.site.describe, 1)


class Redis(Server):
    command = "redis/serve --appendonly yes --appendfsync always"
    probe = "info server"

    def client(self) -> list[str]:
        return f"redis-cli -h {self.site.host} -p {self.site.port}".split()

    def create(self, counter: int) -> str:
        return f"set counter{counter} 0"

    def add_one(self, counter: int) -> str:
        return f"incr counter{counter}"

    def await_ready(self) -> None:
        fabric.until(lambda: self.ask("ping") == "PONG", self.site.describe, 1)


class Postgresql(Server):
    command = "postgresql/serve"
    probe = "select pg_backend_pid();"

    def client(self) -> list[str]:
        return ["psql", "-qXAt", f"host={self.site.host} port={self.site.port} user=postgres password=example"]

    def add_one(self, counter: int) -> str:
        return f"update counter{counter} set n = n + 1 returning n;"


class Mariadb(Server):
    command = "mariadb/serve"
    probe = "select @@system_time_zone;"

    def client(self) -> list[str]:
        return f"mariadb -nN -h {self.site.host} -P {self.site.port} -uann -pexample example".split()

    def add_one(self, counter: int) -> str:
        return f"update counter{counter} set n = n + 1; select n from counter{counter};"


def acknowledged(counter: int) -> int:
    lines = Path(f"replies{counter}").read_text().split("\n")[:-1]
    return max((int(each) for each in lines if each.isdigit()), default=0)


class PowerCut(unittest.TestCase):
    """The power fails under load, and then every replay differs."""

    def setUp(self) -> None:
        prepare()
        ZONE.symlink_to("AAA0")  # No copy is kept of the text of a link.

    def serve(self, kind: type[Server], where: type[OneMachine] | type[ThreeMachines]) -> Server:
        command = f"export TZ=$(readlink {ZONE}); [ $TZ = AAA0 ] || /bin/true; exec {RECIPES}/{kind.command}"
        server = kind(where(command))
        server.site.await_hosts()
        server.await_ready()
        server.ask("\n".join([kind.probe, *map(server.create, range(WRITERS))]))
        os.sync()  # The proof needs the record of the probe's reply.
        return server

    def cut_under_load(self, server: Server) -> None:
        writers = [
            subprocess.Popen(
                ["sh", "-c", f'yes "$0" | "$@" >replies{each} 2>&1', server.add_one(each), *server.client()],
                start_new_session=True,
            )
            for each in range(WRITERS)
        ]
        fabric.until(
            lambda: all(Path(f"replies{each}").exists() and acknowledged(each) > 50 for each in range(WRITERS)),
            server.site.describe,
        )
        server.site.cut_power()
        for writer in writers:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(writer.pid, 9)
        run("ln", "-sf", "BBB0", ZONE)

    def restart(self, server: Server) -> None:
        server.site.await_status(REMEDY)
        code, printed = attempt(*server.site.live_command(), "restart")
        self.assertEqual((code, "--accept-loss" in printed), (2, True), printed)
        printed = server.site.live("restart", "--accept-loss")
        self.assertRegex(printed, r"(?s)only in memory.*has restarted from the files of h")
        server.await_ready()
        for each in range(WRITERS):
            self.assertIn(int(server.ask(server.add_one(each))) - 1 - acknowledged(each), (0, 1))

    def check(self, kind: type[Server], where: type[OneMachine] | type[ThreeMachines]) -> Site:
        server = self.serve(kind, where)
        self.cut_under_load(server)
        server.site.start()
        self.restart(server)
        server.site.await_hosts()
        return server.site

    def test_redis_on_one_machine(self) -> None:
        self.check(Redis, OneMachine)

    def test_postgresql_on_one_machine(self) -> None:
        self.check(Postgresql, OneMachine)

    def test_mariadb_on_one_machine(self) -> None:
        self.check(Mariadb, OneMachine)

    def test_redis_on_three_machines(self) -> None:
        site = self.check(Redis, ThreeMachines)

        self.assertEqual(exchange(site, "set colour blue"), "+OK")
        self.assertIn("is stopped", site.live("down"))
        self.assertEqual([each.wait(fabric.PATIENCE_SECONDS) for each in site.agents.values()], [0, 0, 0])
        site.start()
        site.await_hosts()
        self.assertEqual(exchange(site, "strlen colour"), ":4")
        self.assertIn("is gone", site.live("down", "three-machines", "--delete-data"))

    def test_postgresql_on_three_machines(self) -> None:
        self.check(Postgresql, ThreeMachines)

    def test_mariadb_on_three_machines(self) -> None:
        self.check(Mariadb, ThreeMachines)

    def test_one_machine_comes_back_late(self) -> None:
        server = self.serve(Redis, ThreeMachines)
        assert isinstance(server.site, ThreeMachines)
        self.cut_under_load(server)
        server.site.boot("m1")
        server.site.boot("m2")

        self.restart(server)

        server.site.boot("m3")
        server.site.await_hosts()


class Floor(unittest.TestCase):
    def setUp(self) -> None:
        prepare()

    def test_new_extension(self) -> None:
        folder = sorted(Path("/usr/share/postgresql").glob("*/extension"))[-1]
        shutil.copytree(folder, "/mnt/installed", ignore=shutil.ignore_patterns("hstore*"))
        shutil.copytree(folder, "/mnt/package")
        run("mount", "--bind", "/mnt/installed", folder)
        site = OneMachine(f"{RECIPES}/postgresql/serve")
        server = Postgresql(site)
        server.await_ready()
        self.assertIn("not available", server.ask("create extension hstore;"))
        shutil.copytree("/mnt/package", folder, dirs_exist_ok=True, ignore=lambda _, names: os.listdir(folder))
        server.ask("create extension hstore; create table stock as select 'pens=>75'::hstore as counts;")
        os.sync()
        site.cut_power()

        site.start()

        self.assertRegex(site.printed, "too few hosts can answer.*live restart` starts the service")
        site.live("restart", "--accept-loss")
        server.await_ready()
        self.assertEqual(server.ask("select counts->'pens' from stock;"), "75")

    def test_bad_release(self) -> None:
        program = Path("/mnt/stock.py")
        program.write_text(STOCK.replace("TASK", "os.getcwd()"))
        site = OneMachine(f"exec /usr/bin/python3 {program}", "--flush", "true")
        self.assertEqual(exchange(site, "7"), "7")
        program.write_text(STOCK.replace("TASK", "os.get_cwd()"))
        site.live("restart")
        self.assertEqual(exchange(site, "5"), "75")
        site.await_status(REMEDY)

        program.write_text(STOCK.replace("TASK", "os.getcwd()"))
        site.live("restart", "--accept-loss")

        self.assertEqual(exchange(site, ""), "75")
        site.await_hosts()

    def test_long_history(self) -> None:
        site = OneMachine(f"{RECIPE}/serve", "--restart-at", "never")
        exchange(site, "incrby stock 75")
        disk = os.statvfs(DATA)
        run("fallocate", "-l", disk.f_bavail * disk.f_frsize - (250 << 20), DATA / "filler")
        words = [*Redis(site).client(), "-r", "-1", "set", "page", "x" * 30_000]
        writer = subprocess.Popen(words, stdout=subprocess.DEVNULL)
        site.await_status("live restart` shortens the log")
        writer.kill()

        site.live("restart")

        self.assertEqual(exchange(site, "incr stock"), ":76")
        fabric.until(lambda: all(map(fabric.is_trimmed, fabric.HOSTS)))
        self.assertNotIn("disk full", site.live("status"))

    def test_a_halted_server_saves_what_it_has_in_memory(self) -> None:
        site = OneMachine(f"{RECIPE}/serve", "--no-skip")
        exchange(site, "incrby stock 75")
        with socket.create_connection((site.host, site.port)) as connection:
            connection.sendall(b"shutdown nosave\r\n")
            site.await_status(REMEDY)

            self.assertNotIn("lost", site.live("restart"))

        self.assertEqual(exchange(site, "incr stock"), ":76")

    def test_servers_that_do_not_start_after_a_stop(self) -> None:
        settings = Path("/mnt/redis.conf")
        settings.write_text("timeout 700\n")
        site = OneMachine(f"{RECIPE}/serve --include {settings}")
        exchange(site, "incrby stock 75")
        site.live("stop")
        settings.write_text("no such setting\n")
        site.start()
        code, printed = attempt(*site.live_command(), "restart")
        self.assertEqual((code, "all files and the log stay" in printed), (2, True), printed)

        settings.write_text("timeout 800\n")
        site.live("restart")

        self.assertEqual(exchange(site, "incr stock"), ":76")
        self.assertIn("800", Redis(site).ask("config get timeout"))


if __name__ == "__main__":
    unittest.main(warnings="ignore")
