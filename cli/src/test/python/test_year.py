"""Takes Redis and PostgreSQL through the events of a year. MaintenanceIT runs each test on a machine of its own."""

import contextlib
import ctypes
import os
import re
import shutil
import subprocess
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import redis_fabric as fabric
from disks import Disk, filled
from redis_fabric import DATA, SERVICE, run

ETC = Path("/run/etc")
LIBRARIES = Path("/usr/lib/x86_64-linux-gnu")
OF_GLIBC = ["ld-linux-x86-64.so.2", "libc.so.6", "libm.so.6", "libpthread.so.0"]
OF_GLIBC += ["libdl.so.2", "librt.so.1", "libresolv.so.2"]
MS_BIND = 4096


def install(source: Path, target: Path) -> None:
    """Replaces a file for this test's processes only. No program could run between two parts of glibc."""
    assert ctypes.CDLL(None).mount(bytes(source), bytes(target), None, MS_BIND, None) == 0


def install_newer_glibc() -> None:
    tree = Path(run(fabric.ROOT / "build/criu", "--check").strip()).parent
    for name in OF_GLIBC:
        install(tree / LIBRARIES.relative_to("/") / name, LIBRARIES / name)


def issue_certificate(name: str) -> None:
    """As certbot does, this writes new files and moves the links."""
    options = f"req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -subj /CN={name}"
    run("openssl", *options.split(), "-keyout", ETC / f"{name}.key", "-out", ETC / f"{name}.crt")
    shutil.chown(ETC / f"{name}.key", "postgres")
    for kind in ("key", "crt"):
        run("ln", "-sf", f"{name}.{kind}", ETC / kind)


def as_client(*words: object) -> str:
    return run("timeout", fabric.PATIENCE_SECONDS, "ip", "netns", "exec", "q-redis-c1", *words).strip()


class Year(unittest.TestCase):
    """Each event is followed by a power cut, and by an orderly restart."""

    command = ""
    starttls = ""
    program = Path()

    # A text of the program that `describe` shows, and that a newer version has in capitals.
    label = ""

    def add_one(self) -> int:
        raise NotImplementedError

    def describe(self) -> str:
        raise NotImplementedError

    def change_password(self) -> None:
        raise NotImplementedError

    def write_much(self) -> None:
        raise NotImplementedError

    def setUp(self) -> None:
        fabric.empty_run_folder()
        ETC.mkdir()
        os.environ["SERVER_USER"] = "postgres"  # Redis reads the same key.
        issue_certificate("first")
        (ETC / "kernel").symlink_to("-R")
        self.disk = Disk(DATA, 1500)
        self.count = 0
        self.password = self.next_password = "example"

    def up(self) -> None:
        server = f"exec setarch $(readlink {ETC}/kernel) {fabric.ROOT}/examples/servers/{self.command}"
        fabric.start("--criu", "none", "--data-in-files", "--former-versions", server=server)

    def check(self) -> None:
        self.count += 1
        self.assertEqual(self.add_one(), self.count)
        self.describe()
        fabric.assert_none_differed()

    def cut_power(self, lost: str = "") -> None:
        self.check()
        self.disk.cut_power()
        self.start_without(lost)

    def restart(self, lost: str = "") -> None:
        fabric.live("stop")
        self.password = self.next_password
        self.start_without(lost)

    def start_without(self, member: str) -> None:
        if member:
            shutil.rmtree(DATA / "switches" / member)
        with self.assertRaisesRegex(AssertionError, "is running") if member else contextlib.nullcontext():
            self.up()
        self.check()
        if member:
            fabric.live("replace", member)
        fabric.until(fabric.are_all_in_step)

    def certificate(self) -> str:
        command = f"openssl s_client {self.starttls} -connect {SERVICE}:6379 </dev/null | grep ^subject"
        return as_client("sh", "-c", command)

    def test_settings(self) -> None:
        issue_certificate("second")
        self.assertIn(f"changed: {ETC}/crt", fabric.live("status"))
        self.cut_power()
        self.assertIn("first", self.certificate())
        self.restart()
        self.assertIn("second", self.certificate())

        self.change_password()
        self.cut_power()
        self.restart()

    def test_upgrades(self) -> None:
        newer = Path(shutil.copy(self.program, "newer")).absolute()
        newer.write_bytes(newer.read_bytes().replace(self.label.encode(), self.label.upper().encode()))
        install(newer, self.program)
        self.cut_power()
        self.assertIn(self.label, self.describe())
        self.restart()
        self.assertIn(self.label.upper(), self.describe())

        run("ln", "-sf", "--", "--uname-2.6", ETC / "kernel")
        self.cut_power()
        self.restart()

        install_newer_glibc()
        self.cut_power()
        self.assertRegex(fabric.live("status"), r"changed: \S*libc\.so")
        self.restart()
        self.assertNotIn("changed:", fabric.live("status"))

    def test_losses(self) -> None:
        # More than the switches' reserve stays free, so the servers themselves meet the full disk.
        ballast, filler = DATA / "servers/ballast", DATA / "filler"
        fabric.until(lambda: ballast.exists() and ballast.stat().st_size > 0)
        both_bytes = ballast.stat().st_size

        def is_full() -> bool:
            """The ballast gives way as the disk fills, so the filler takes its room."""
            size = str(both_bytes - ballast.stat().st_size)
            subprocess.run(["fallocate", "-l", size, filler], capture_output=True, check=False)
            return os.statvfs(DATA).f_bavail < 256

        with ThreadPoolExecutor() as pool, filled(DATA, but_bytes=120 << 20):
            both_bytes += filler.stat().st_size
            written = pool.submit(self.write_much)
            fabric.until(lambda: written.done() or is_full())
            self.assertFalse(written.done())
        written.result()
        self.cut_power()
        self.restart()

        self.cut_power(lost="S3")
        self.restart(lost="S1")


class Redis(Year):
    command = (
        f"redis/serve --port 0 --tls-port $SERVICE_PORT --tls-cert-file {ETC}/crt --tls-key-file {ETC}/key"
        f" --tls-auth-clients no --aclfile {ETC}/users --rdbcompression no"
    )
    program = Path("/usr/bin/redis-server").resolve()
    label = "redis_mode"

    def setUp(self) -> None:
        super().setUp()
        self.write_users()
        self.up()

    def write_users(self) -> None:
        (ETC / "users").write_text(f"user shop on >{self.next_password} ~* +@all\n")

    def ask(self, words: str) -> str:
        login = f"redis-cli -e --tls --insecure -h {SERVICE} --user shop --pass {self.password}"
        self.assertEqual(as_client(*login.split(), "acl", "whoami"), "shop")
        return as_client(*login.split(), *words.split())

    def add_one(self) -> int:
        return int(self.ask("incr n"))

    def describe(self) -> str:
        return self.ask("info server")

    def change_password(self) -> None:
        self.next_password = "another"
        self.write_users()

    def write_much(self) -> None:
        for words in ("setrange big 50000000 x", "save", "del big"):
            self.ask(words)


class Postgresql(Year):
    command = "postgresql/serve"
    starttls = "-starttls postgres"
    label = "compiled by"

    def setUp(self) -> None:
        super().setUp()
        self.up()
        self.program = Path(f"/usr/lib/postgresql/{re.findall('[0-9]+', self.describe())[0]}/bin/postgres")
        for setting in (f"ssl_cert_file = '{ETC}/crt'", f"ssl_key_file = '{ETC}/key'", "ssl = on"):
            self.ask("alter system set " + setting)
        # Only an orderly end of the server keeps an unlogged table.
        self.ask("select pg_reload_conf(); create unlogged table counter as select 0 as n")

    def ask(self, sql: str) -> str:
        return as_client("psql", "-qXAtc", sql, f"host={SERVICE} port=6379 user=postgres password={self.password}")

    def add_one(self) -> int:
        return int(self.ask("update counter set n = n + 1 returning n"))

    def describe(self) -> str:
        return self.ask("select version()")

    def change_password(self) -> None:
        self.ask("alter user postgres password 'another'")
        self.password = self.next_password = "another"

    def write_much(self) -> None:
        self.ask("create unlogged table report as select repeat('x', 1000) from generate_series(1, 50000)")
        self.ask("drop table report")


if __name__ == "__main__":
    unittest.main(warnings="ignore")
