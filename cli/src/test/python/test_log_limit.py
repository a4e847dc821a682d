"""The servers restart by themselves to shorten their log. LogLimitIT runs each test on a machine of its own."""

import os
import time
import unittest
from pathlib import Path

import redis_fabric as fabric
import redis_log
from redis_fabric import DATA, RECIPE, run
from redis_log import Load
from sites import OneMachine, ThreeMachines
from test_floor import exchange, prepare

RESTARTED = "have restarted from their files"


def watchdog_log() -> str:
    return (DATA / "logs/watchdog.log").read_text()


class LogLimit(unittest.TestCase):
    def setUp(self) -> None:
        prepare()
        run("ip", "link", "set", "lo", "up")

    def test_one_machine(self) -> None:
        redis_log.DISK.mkdir(exist_ok=True)
        run("mount", "-t", "tmpfs", "none", redis_log.DISK)
        redis_log.measure(500_000, 1_000, 1500, "--host-log", "16MiB", least_restarts=6)

    def test_three_machines(self) -> None:
        site = ThreeMachines(f"{RECIPE}/serve", "--host-log", "2MiB")
        site.await_hosts()
        with Load(site.host, 1_000) as load:
            fabric.until(lambda: site.logs().count(RESTARTED) >= 2, site.describe)
            before = load.acknowledged()
            fabric.until(lambda: load.acknowledged() > before + 2_000, site.describe)
            site.cut_power()
        self.assertRegex(Path("m1.log").read_text(), "(?s)will restart.*will soon restart.*" + RESTARTED)
        self.assertNotIn("restarting the servers", Path("m2.log").read_text() + Path("m3.log").read_text())

        site.start()

        load.assert_nothing_lost()
        self.assertFalse(any(Path().glob("m?/**/log1-0000000000000000")))

    def test_a_chosen_time_gives_way_only_to_a_full_disk(self) -> None:
        later = time.strftime("%H:%M", time.localtime(time.time() + 6 * 3600))
        site = OneMachine(f"{RECIPE}/serve", "--host-log", "1MiB", "--restart-at", later)
        self.assertIn(f"will restart from their files at {later}", site.printed)
        self.assertEqual(exchange(site, "acl setuser shop on >secret ~* +@all"), "+OK")
        with Load(site.host, 1_000) as load:
            fabric.until(lambda: load.acknowledged() > 250_000)
            self.assertRegex(site.live("status"), f"next restart: at {later}.*it is due")
            self.assertNotIn("restarting", watchdog_log())

            disk = os.statvfs(DATA)
            run("fallocate", "-l", disk.f_bavail * disk.f_frsize - (130 << 20), DATA / "filler")
            fabric.until(lambda: RESTARTED in watchdog_log(), lambda: watchdog_log() + site.describe())
        (DATA / "filler").unlink()

        load.assert_nothing_lost()
        self.assertEqual(exchange(site, "auth shop secret"), "+OK")


if __name__ == "__main__":
    unittest.main(warnings="ignore")
