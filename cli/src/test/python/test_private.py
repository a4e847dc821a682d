"""A server's writes stay with its host, and no recipe is open to others. PrivateServerIT runs each test."""

import os
import socket
import unittest
from pathlib import Path

import redis_fabric as fabric
from redis_fabric import RECIPE, RUN, Client, run
from sites import QUORATE, attempt

# Appends each deposit to the journals that its arguments name, and answers with their sums.
LEDGER = """
import os, socket, sys
def answer(amount):
    for name in sys.argv[1:] if amount != b"0" else ():
        with open(name, "ab") as journal:
            journal.write(amount + b"\\n")
    return " ".join(str(sum(map(int, open(name)))) if os.path.exists(name) else "0" for name in sys.argv[1:])
port = socket.socket(type=socket.SOCK_DGRAM)
port.bind(("", int(os.environ["SERVICE_PORT"])))
while True:
    request, client = port.recvfrom(99)
    try:
        reply = answer(request)
    except OSError as error:
        reply = error.strerror
    port.sendto(reply.encode(), client)
"""


def start_ledger(journals: str, *options: object) -> None:
    Path("/srv/ledger.py").write_text(LEDGER)
    server = f"cd /srv; exec /usr/bin/python3 -S ledger.py {journals}"
    fabric.live("up", RECIPE / "fabric.yaml", "--links", "direct", "--server", server, *options)


def deposit(amount: int) -> str:
    with fabric.client_socket(socket.SOCK_DGRAM) as link:
        link.send(str(amount).encode())
        return link.recv(99).decode()


def users_of(program: str) -> set[str]:
    return set(run("ps", "-C", program, "-o", "user=").split())


class Private(unittest.TestCase):
    def setUp(self):
        fabric.empty_run_folder()
        run("mount", "-t", "tmpfs", "none", "/srv")
        run("ip", "link", "set", "lo", "up")

    def test_journal_outside(self):
        start_ledger("/run/journal", "--criu", "none")
        self.assertEqual(deposit(75), "Read-only file system")
        self.assertIn("refused a write outside $SERVER_DIR: /run/journal", fabric.live("status"))
        self.assertFalse(Path("/run/journal").exists())

    def test_journal_in_the_working_folder(self):
        """Each deposit counts once, on top of the machine's journal, which stays as it is."""
        Path("/srv/journal").write_text("1\n")
        start_ledger("journal", "--criu", "none", "--data-in-files")
        self.assertEqual(deposit(70), "71")

        fabric.live("restart")
        self.assertEqual(deposit(5), "76")
        fabric.live("down")
        start_ledger("journal", "--criu", "none", "--data-in-files")

        self.assertEqual(deposit(0), "76")
        self.assertEqual(Path("/srv/journal").read_text(), "1\n")

    def test_journal_in_the_other_mode(self):
        start_ledger("$SERVER_DIR/journal $TMPDIR/journal journal", "--no-deterministic")
        self.assertEqual(deposit(75), "Read-only file system")
        self.assertEqual(deposit(0), "75 75 0")
        self.assertEqual(os.listdir("/srv"), ["ledger.py"])

    def test_temporary_files(self):
        """The machine has the folder of the first journal, and a file in it that the server must still see."""
        shared = Path(run("mktemp", "-d", "-p", "/tmp").strip())
        self.addCleanup(run, "rm", "-r", shared)
        (shared / "gifts").write_text("1\n")
        journals = f"{shared}/journal {shared}/gifts $TMPDIR/journal /dev/shm/journal $SERVER_DIR/journal"
        start_ledger(journals, "--criu", "none", "--data-in-files")
        self.assertEqual(deposit(70), "70 71 70 70 70")

        fabric.live("restart")

        self.assertEqual(deposit(5), "75 76 75 75 75")
        self.assertEqual((os.listdir(shared), (shared / "gifts").read_text()), (["gifts"], "1\n"))
        self.assertEqual(os.listdir(RUN / "servers/h1.files"), ["journal"])
        fabric.assert_none_differed()

    def test_redis_for_other_machines(self):
        options = ("--criu", "none", "--listen", "0.0.0.0:6379")
        words = [QUORATE, "live", "up", RECIPE / "fabric.yaml", "--tcp", "--server", RECIPE / "serve", *options]
        code, printed = attempt(*words)
        self.assertEqual((code, "no password" in printed, RUN.exists()), (2, True, False), printed)

        os.environ["REDISCLI_AUTH"] = 'a "first" one'
        fabric.start(*options)
        self.assertIn("NOAUTH", Client()("FLUSHALL"))
        self.assertEqual(run("redis-cli", "set", "stock", 75) + run("redis-cli", "config", "rewrite"), "OK\nOK\n")
        self.assertEqual(users_of("redis-server"), {"redis"})
        for words in (["restart"], ["resync", "h2"], ["rebuild", "redis", "--accept-loss"]):
            code, printed = attempt("env", "REDISCLI_AUTH=second", QUORATE, "live", *words)
            self.assertEqual((code, "$REDISCLI_AUTH" in printed, "live down" in printed), (2, True, True), printed)
        run("env", "UNNAMED=1", QUORATE, "live", "restart")
        run("env", "-u", "REDISCLI_AUTH", QUORATE, "live", "restart")
        self.assertEqual(run("redis-cli", "get", "stock"), "75\n")
        fabric.live("down")

        os.environ["REDISCLI_AUTH"] = "second"
        fabric.start(*options)
        self.assertEqual(run("redis-cli", "get", "stock"), "75\n")
        self.assertIn("WRONGPASS", Client()("AUTH", 'a "first" one'))

    def test_redis_with_a_password_in_its_command(self):
        fabric.start("--criu", "none", server=f"{RECIPE}/serve --requirepass secret")
        redis = Client()
        self.assertEqual((redis("AUTH", "secret"), redis("SET", "stock", 75)), ("OK", "OK"))
        fabric.live("backup", "monday")
        self.assertIn(b"stock", Path("monday/dump.rdb").read_bytes())

    def test_backup_belongs_to_its_taker(self):
        """The server does not give itself its files, so the restore must."""
        Path("first").mkdir()
        Path("first/journal").touch(0o600)
        run("chown", "-R", "redis:", "first")
        Path("/srv/ledger.py").write_text(LEDGER)
        as_redis = "setpriv --reuid redis --regid redis --clear-groups"
        server = f"exec {as_redis} /usr/bin/python3 -S /srv/ledger.py $SERVER_DIR/journal"
        up = ["up", RECIPE / "fabric.yaml", "--criu", "none", "--data-in-files", "--server", server, "--files"]
        fabric.live(*up, "first")
        self.assertEqual(deposit(70), "70")

        run("env", "SUDO_UID=54321", "SUDO_GID=54321", QUORATE, "live", "backup", "monday")

        self.assertEqual(set(run("find", "monday", "-printf", "%U:%G\\n").split()), {"54321:54321"})
        self.assertEqual(Path("monday").stat().st_mode & 0o777, 0o700)
        fabric.live("down", "redis", "--delete-data")
        fabric.live(*up, "monday")
        self.assertEqual(deposit(5), "75")
        self.assertEqual(os.listdir(RUN / "servers/h1.files"), ["journal"])

    def assert_draws_and_changes(self, name: str, variable: str) -> None:
        recipe = RECIPE.parent / name
        words = ["up", recipe / "fabric.yaml", "--links", "direct", "--tcp", "--server", recipe / "serve"]
        client = ["ip", "netns", "exec", f"q-{name}-c1", recipe / "client"]
        os.environ.pop(variable, None)
        fabric.live(*words, "--criu", "none")
        fabric.until(lambda: attempt(*client, "put", 1)[0] == 0)
        (drawn,) = {each.read_text().strip() for each in RUN.with_name(name).glob("servers/*.files/password")}
        self.assertRegex(drawn, "^[0-9a-f]{32}$")
        fabric.live("down")

        os.environ[variable] = "it's new"
        fabric.live(*words, "--criu", "none")
        fabric.until(lambda: attempt(*client, "get", 1)[0] == 0)
        self.assertNotEqual(attempt("env", f"{variable}={drawn}", *client, "put", 2)[0], 0)

    def test_postgresql(self):
        self.assert_draws_and_changes("postgresql", "PGPASSWORD")

    def test_mariadb(self):
        self.assert_draws_and_changes("mariadb", "MYSQL_PWD")

    def test_dns(self):
        self.assert_draws_and_changes("dns", "SHARED_SECRET")
        self.assertEqual(users_of("knotd"), {"knot"})


if __name__ == "__main__":
    unittest.main(warnings="ignore")
