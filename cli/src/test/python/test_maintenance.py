"""Maintenance that goes wrong, and loses no data. MaintenanceIT runs each test on a machine of its own."""

import contextlib
import subprocess
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import redis_fabric as fabric
from disks import Disk, filled
from redis_fabric import DATA, HOSTS, RECIPE, RUN, Client
from test_year import as_client, install_newer_glibc

SETTINGS = Path("/run/redis.conf")
WITH_SETTINGS = f"{RECIPE}/serve --include {SETTINGS}"


class Maintenance(unittest.TestCase):
    def setUp(self) -> None:
        fabric.empty_run_folder()
        SETTINGS.write_text("timeout 700\n")

    def test_restart_under_load(self) -> None:
        fabric.up("--data-in-files", "--criu", "none", server=WITH_SETTINGS)
        redis = Client()
        redis.fill_log_until(lambda: len(list(fabric.host_files("h1").glob("log1-*"))) > 2, size=1_000_000)

        SETTINGS.write_text("no such setting\n")
        with self.assertRaisesRegex(AssertionError, "the former servers go on.*does not start"):
            fabric.live("restart")
        self.assertEqual(redis("CONFIG", "GET", "timeout"), "timeout 700")
        fabric.until(fabric.are_all_in_step)

        SETTINGS.write_text("timeout 800\n")
        acknowledged = 0
        with ThreadPoolExecutor() as pool, contextlib.suppress(ConnectionError):
            restart = pool.submit(fabric.live, "restart")
            while not restart.done():
                acknowledged = int(redis("INCR", "n"))
        restart.result()
        self.assertIn(int(Client()("GET", "n")), (acknowledged, acknowledged + 1))
        self.assertEqual(Client()("CONFIG", "GET", "timeout"), "timeout 800")
        fabric.until(lambda: all(map(fabric.is_trimmed, HOSTS)))
        fabric.crash("h2")
        fabric.assert_none_differed()

    def test_servers_that_do_not_start_after_a_stop(self) -> None:
        fabric.up("--data-in-files", "--criu", "none")
        Client()("INCR", "n")
        fabric.live("stop")
        fabric.up("--data-in-files", "--criu", "none", server=WITH_SETTINGS)
        Client()("INCR", "n")
        fabric.live("stop")
        SETTINGS.unlink()
        with self.assertRaisesRegex(AssertionError, "(?s)no new server starts.*too few hosts can answer"):
            fabric.up("--data-in-files", "--criu", "none", server=WITH_SETTINGS)

        fabric.live("restart", "--cancel")

        self.assertEqual(Client()("INCR", "n"), "3")

    def test_last_files_stay_after_a_failed_replay(self) -> None:
        # No copy is kept of the text of a link.
        server = f"{fabric.REPLAYED} --appendonly yes --timeout $(readlink /run/timeout)"
        Path("/run/timeout").symlink_to("700")
        fabric.up("--criu", "none", server=server)
        Client()("CONFIG", "GET", "timeout")
        Client()("SET", "colour", "blue")
        with self.assertRaisesRegex(AssertionError, "Permission denied"):
            fabric.run("runuser", "-u", "daemon", "ls", RUN / "servers/h1.files")
        fabric.live("stop")
        fabric.run("ln", "-sf", "800", "/run/timeout")

        with self.assertRaisesRegex(AssertionError, "too few hosts can answer"):
            fabric.up("--criu", "none", server=server)

        self.assertIn(f"last files: {DATA}/servers/h2.last", fabric.live("status"))
        fabric.live("trust", "h1")
        fabric.until(lambda: any(DATA.glob("servers/h1.last-*")))
        fabric.live("stop")
        fabric.up("--criu", "none", "--files", DATA.rename("former") / "servers/h2.last")
        self.assertEqual(Client()("GET", "colour"), "blue")

    def test_lost_files_and_a_changed_fabric(self) -> None:
        fabric.up("--data-in-files", "--criu", "none")
        Client()("INCR", "n")
        fabric.live("stop")
        for name in ("kept/image1.key", "quorate-data.json", "fabric.yaml", "switches/WAN0/0/registers"):
            (DATA / name).unlink()
        for each in (DATA / "switches/S2/0/log").iterdir():
            each.write_text("damaged" * 1000)
        changed = Path("changed.yaml")
        text = (RECIPE / "fabric.yaml").read_text()
        changed.write_text(text.replace("6379", "6380"))
        with self.assertRaisesRegex(AssertionError, '"service: port" cannot change'):
            fabric.start("--data-in-files", "--criu", "none", file=changed)
        client = '  - {client: web, on: S3, ip: 10.0.0.60, mac: "02:00:00:00:07:60"}\n'
        changed.write_text(text.replace("\nlinks:", f"\n{client}links:").replace("600", "700"))

        with self.assertRaisesRegex(AssertionError, "(?s)is running.*S2 has lost its log"):
            fabric.start("--data-in-files", "--criu", "none", file=changed)

        self.assertEqual(Client()("INCR", "n"), "2")
        self.assertIn("S2 has lost its log", fabric.live("status"))
        fabric.live("replace", "S2")
        fabric.until(fabric.are_all_in_step)
        self.assertNotIn("lost its log", fabric.live("status"))
        self.assertEqual(fabric.run(*f"ip netns exec q-redis-web redis-cli -h {fabric.SERVICE} incr n".split()), "3\n")

    def test_failed_sync(self) -> None:
        disk = Disk(DATA, 600)
        fabric.up("--criu", "none", server=fabric.REPLAYED)
        fabric.run("sync", "--file-system", DATA)
        redis = Client()
        for _ in range(10):
            redis("APPEND", "text", "x" * 100_000)
        with filled(disk.pool):
            self.assertNotEqual(subprocess.run(["sync", *DATA.glob("switches/S*/0/hosts/log1-*")]).returncode, 0)
        fabric.live("stop")
        fabric.up("--criu", "none", server=fabric.REPLAYED)
        # Only after so many bytes do the Paxos logs give the first requests up.
        redis = Client()
        for _ in range(200):
            redis("SET", "filler", "x" * 100_000)

        disk.cut_power()

        fabric.up("--criu", "none", server=fabric.REPLAYED)
        self.assertEqual(Client()("STRLEN", "text"), "1000000")

    def test_images_after_a_restart_and_with_a_newer_glibc(self) -> None:
        fabric.prepare_machine()
        disk = Disk(DATA, 1500)
        fabric.up("--data-in-files", "--host-log", "1MiB")
        Client()("INCR", "n")
        fabric.live("restart")
        Client().fill_log_until(lambda: all(map(fabric.images, HOSTS)))
        install_newer_glibc()
        disk.cut_power()

        fabric.up("--data-in-files", "--host-log", "1MiB", "--former-versions")

        former = fabric.images("h1")
        Client().fill_log_until(lambda: fabric.images("h1") != former or "cannot be" in fabric.switch_logs())
        self.assertNotIn("cannot be", fabric.switch_logs())
        self.assertEqual(Client()("INCR", "n"), "2")

    def test_mariadb(self) -> None:
        def ask(sql: str, password: str = "another") -> str:
            return as_client("mariadb", "-Nh", fabric.SERVICE, "-P6379", "-uann", f"-p{password}", "example", "-e", sql)

        server = RECIPE.parent / "mariadb/serve"
        fabric.up("--data-in-files", "--criu", "none", server=server)
        ask("create table colours as select 'blue'; set password = password('another')", "example")
        fabric.live("backup", "monday")
        fabric.live("restart")
        self.assertEqual(ask("select * from colours"), "blue")
        fabric.live("down", "--data", fabric.DATA, "--delete-data")
        fabric.up("--criu", "none", "--files", "monday", server=server)
        self.assertEqual(ask("select * from colours"), "blue")


if __name__ == "__main__":
    unittest.main(warnings="ignore")
