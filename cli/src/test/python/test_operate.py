"""Types the commands of docs/run/operate.md. ImagesIT runs each test on a machine of its own."""

import os
import unittest
from pathlib import Path

import redis_fabric as fabric
from test_pages import bash, block

PAGE = "run/operate.md"

FORMER_REDIS = """
redis-server --bind 127.0.0.1 --repl-diskless-sync-delay 0 --daemonize yes
until redis-cli set former kept; do sleep 0.1; done
"""

FORMER_POSTGRESQL = """
(cd /run; bin=$(printf '%s\\n' /usr/lib/postgresql/*/bin | sort -V | tail -n 1)
 install -d -o postgres former postgresql
 runuser -u postgres -- $bin/initdb --no-sync former
 runuser -u postgres -- $bin/pg_ctl start -D former -l former/log)
psql -h 127.0.0.1 -U postgres -c "alter user postgres password 'example'; create table former as select 'kept' as note"
rm /run/former/*.conf # As on Debian, which keeps them elsewhere.
"""


def typed(lines: str) -> str:
    """Has the page's shell functions."""
    functions = [line for each in ("redis()", "client()") for line in block(PAGE, each).splitlines() if each in line]
    return fabric.run(*bash("\n".join([*functions, lines])))


def follow(*steps: str) -> str:
    return typed("".join(block(PAGE, each) for each in steps))


class Operate(unittest.TestCase):
    def setUp(self) -> None:
        fabric.prepare_machine()
        Path("quorate").symlink_to(os.environ["QUORATE"])
        Path("examples").symlink_to(fabric.ROOT / "examples")

    def test_redis(self) -> None:
        typed(FORMER_REDIS)
        follow("--rdb", "redis()")
        for step in ("redis-restored", "live restart"):
            follow(step)
            self.assertEqual(typed("redis mget former colour"), "kept\nblue\n")

    def test_postgresql(self) -> None:
        typed(FORMER_POSTGRESQL)
        follow("pg_basebackup")
        restore = block(PAGE, "redis-restored").replace("/redis/", "/postgresql/").replace("redis-", "pg-")
        for step in (restore, block(PAGE, "live restart")):
            typed(step)
            self.assertEqual(typed("client psql -XAtc 'select * from former, colours'"), "kept|blue\n")

    def test_halted_service(self) -> None:
        fabric.up("--no-skip", server=fabric.REPLAYED)
        redis = fabric.Client()
        redis("SET", "colour", "blue")
        with fabric.client_socket() as culprit:
            culprit.sendall(b"SHUTDOWN NOSAVE\r\n")
            fabric.until(lambda: "Skipping is turned off" in fabric.live("status"))
            self.assertIn("the last before the server fails", follow("rescued"))
        self.assertEqual(redis("GET", "colour"), "blue")
        fabric.live("stop")
        fabric.DATA.rename("halted")
        fabric.up("--files", "rescued")
        self.assertEqual(fabric.Client()("GET", "colour"), "blue")


if __name__ == "__main__":
    unittest.main(warnings="ignore")
