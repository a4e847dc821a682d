"""The plain `live up` keeps a server's data and applies its settings. PlainCommandIT runs each test."""

import contextlib
import os
import signal
import socket
import subprocess
import time
import unittest
from pathlib import Path

import redis_fabric as fabric
from redis_fabric import HOSTS, RECIPE, RUN, Client, run
from sites import QUORATE, attempt

FOLDER = Path("/var/lib/quorate/redis")
SETTINGS = Path("/run/redis.conf")
OWN_REDIS = f'exec redis-server {SETTINGS} --port $SERVICE_PORT --dir "$SERVER_DIR"'
MEMCACHED = "exec memcached -u nobody -l $HOST_ADDRESS -U $SERVICE_PORT -p 0 -t 1"


def kill(pids: list[str]) -> None:
    for each in pids:
        with contextlib.suppress(ProcessLookupError):
            os.kill(int(each), signal.SIGKILL)


def reboot() -> None:
    """All processes of the fabric end, and /run is empty."""
    marked = attempt("sh", "-c", f"grep -lsa {RUN} /proc/[0-9]*/environ /proc/[0-9]*/cmdline")[1]
    kill([each.split("/")[2] for each in marked.split()])
    for each in Path("/run/netns").iterdir():
        kill(run("ip", "netns", "pids", each.name).split())
    run("ip", "-all", "netns", "delete")
    settings = SETTINGS.read_text()
    run("umount", "--lazy", "/run")
    fabric.empty_run_folder()
    SETTINGS.write_text(settings)


def memcached(request: str) -> str:
    """Empty if the servers do not answer soon."""
    with fabric.client_socket(socket.SOCK_DGRAM) as link, contextlib.suppress(TimeoutError):
        link.settimeout(3)
        link.send(b"\0\1\0\0\0\1\0\0" + request.encode() + b"\r\n")
        return " ".join(link.recv(999)[8:].decode().split())
    return ""


def stock(password: str) -> str:
    redis = Client()
    redis("AUTH", password)
    return redis("GET", "stock")


class Plain(unittest.TestCase):
    def setUp(self):
        fabric.empty_run_folder()
        SETTINGS.write_text("requirepass leaked\n")

    def up(self, server, *options, code=0):
        ended, printed = attempt(QUORATE, "live", "up", RECIPE / "fabric.yaml", "--server", server, *options)
        self.assertEqual(ended, code, printed)
        return printed

    def test_recipe(self):
        """The README's command, and what a user may type after it."""
        command = ("examples/servers/redis/serve", "--tcp", "--listen", 6379)
        self.assertIn(str(FOLDER), self.up(*command))
        run("redis-cli", "set", "colour", "blue")
        fabric.live("down")
        self.assertIn("--delete-data", self.up(MEMCACHED, "--tcp", code=2))
        self.assertIn("--server differs", self.up(f"cd {RECIPE}/../nginx && ./serve", "--tcp", code=2))
        Path("backup").mkdir()
        self.assertIn("a new folder", self.up(*command, "--files", "backup", code=2))

        self.up(*command)
        self.assertEqual(run("redis-cli", "append", "colour", "s"), "5\n")
        reboot()
        self.up(*command)
        self.assertEqual(run("redis-cli", "get", "colour"), "blues\n")

        fabric.live("restart")
        fabric.live("down", "redis", "--delete-data")
        self.assertFalse(FOLDER.exists())

    def test_expired_key(self):
        self.up(MEMCACHED)
        fabric.until(lambda: memcached("set session 0 8 3\r\nann") == "STORED")
        time.sleep(10)
        kill([pid for host in HOSTS for pid in run("ip", "netns", "pids", f"q-redis-{host}").split()])
        answers = []
        fabric.until(lambda: answers.append(memcached("get session")) or answers[-1])
        self.assertEqual(answers[-1], "END")

    def test_other_mode(self):
        """A folder keeps its mode, so the command of an earlier release opens its folder too."""
        self.up(MEMCACHED, "--no-deterministic")
        fabric.until(lambda: memcached("set user 0 0 3\r\nann") == "STORED")
        fabric.live("down")
        self.up(MEMCACHED, "--deterministic", code=2)
        self.up(MEMCACHED)
        fabric.until(lambda: memcached("get user") == "VALUE user 0 3 ann END")

    def test_former_password(self):
        self.up(OWN_REDIS, "--tcp")
        redis = Client()
        self.assertEqual((redis("AUTH", "leaked"), redis("SET", "stock", 75)), ("OK", "OK"))
        SETTINGS.write_text("requirepass renewed\n")
        fabric.live("down")

        self.assertRegex(self.up(OWN_REDIS, "--tcp", code=2), "redis.conf.*--data-in-files.*--former-versions")

        self.up(OWN_REDIS, "--tcp", "--former-versions")
        self.assertEqual(stock("leaked"), "75")
        reboot()
        self.up(OWN_REDIS, "--tcp", "--data-in-files")
        self.assertIn("NOAUTH", stock("leaked"))
        self.assertEqual(stock("renewed"), "75")

    def test_new_account(self):
        """memcached looks up its user, but nobody has given it that file."""
        accounts = Path("/run/passwd")
        accounts.write_text(Path("/etc/passwd").read_text())
        run("mount", "--bind", accounts, "/etc/passwd")
        self.up(MEMCACHED)
        fabric.until(lambda: memcached("set user 0 0 3\r\nann") == "STORED")
        fabric.live("down")
        with accounts.open("a") as out:
            out.write("printer:x:54321:54321::/nonexistent:/usr/sbin/nologin\n")

        self.assertIn("changed: /etc/passwd", self.up(MEMCACHED))
        fabric.until(lambda: memcached("get user") == "VALUE user 0 3 ann END")

    def test_working_folder(self):
        """Redis saves where it was started. Its data follows it to the folder of the next start, here the root."""
        command = ("exec redis-server --port $SERVICE_PORT --protected-mode no", "--tcp", "--data-in-files")
        home = Path("/run/home")
        home.mkdir()
        with contextlib.chdir(home):
            self.up(*command)
        self.assertEqual((Client()("SET", "stock", 75), Client()("SAVE")), ("OK", "OK"))
        fabric.live("down")
        self.assertEqual(os.listdir(home), [])

        with contextlib.chdir("/"):
            self.up(*command)
        self.assertEqual((Client()("INCR", "stock"), Client()("SAVE")), ("76", "OK"))
        fabric.live("restart")
        self.assertEqual(Client()("GET", "stock"), "76")

    def test_lost_member(self):
        self.up(MEMCACHED)
        fabric.live("down")
        run("rm", "-r", FOLDER / "switches/S2")
        self.assertIn("S2 has lost its log", self.up(MEMCACHED, code=3))

    def test_failed_save_in_the_foreground(self):
        words = [QUORATE, "live", "up", RECIPE / "fabric.yaml", "--server", RECIPE / "serve", "--tcp", "--foreground"]
        with subprocess.Popen([*words, "--flush", "false"], stdout=subprocess.PIPE, stderr=subprocess.PIPE) as up:
            self.assertIn(b"is running", up.stdout.readline())
            up.terminate()
            printed = up.stderr.read().decode()
        self.assertEqual(up.returncode, 2, printed)
        self.assertIn("is stopped, and keeps its data in its log", printed)
        self.assertNotIn("not stopped", printed)

    def test_folder_in_use(self):
        """A second start, and a cancel without a restart, leave the running service alone."""
        self.up(MEMCACHED)
        fabric.until(lambda: memcached("set user 0 0 3\r\nann") == "STORED")

        self.assertIn("is in use by the fabric", self.up(MEMCACHED, code=2))
        ended, printed = attempt(QUORATE, "live", "restart", "--cancel")
        self.assertEqual(ended, 2, printed)

        fabric.live("down")
        self.up(MEMCACHED)
        fabric.until(lambda: memcached("get user") == "VALUE user 0 3 ann END")

    def test_forgotten_tcp(self):
        self.assertIn("add --tcp", self.up(RECIPE / "serve", code=2))
        self.up(RECIPE / "serve", "--tcp")


if __name__ == "__main__":
    unittest.main(warnings="ignore")
