"""Images of real servers. ImagesIT runs each test on a machine of its own."""

import os
import re
import shutil
import socket
import unittest
from pathlib import Path

import redis_fabric as fabric
from redis_fabric import HOSTS, Client

SMALL_LOG = ("--host-log", "2MiB")

# Counts datagrams on its host's own address, and lists a folder that has a history.
LISTER = """
import os, socket, zlib
os.chdir(os.environ["SERVER_DIR"])
port = socket.socket(type=socket.SOCK_DGRAM)
port.bind((os.environ["HOST_ADDRESS"], int(os.environ["SERVICE_PORT"])))
for count in range(10**9):
    client = port.recvfrom(65536)[1]
    open(f"given/new{count}", "w").close()
    names = os.listdir("given")
    first = os.stat("given/0")
    port.sendto(f"{len(names) - count} {first.st_uid} {first.st_mode:o} {first.st_mtime} "
                f"{first.st_ino} {first.st_ctime} {zlib.crc32(str(names).encode())}".encode(), client)
"""


def are_all_trimmed() -> bool:
    return all(map(fabric.is_trimmed, HOSTS))


def damage(image: Path) -> None:
    with image.open("r+b") as file:
        file.seek(image.stat().st_size // 2)
        file.write(b"damaged")


def blue_redis(server: object = fabric.REPLAYED) -> Client:
    """A Redis whose colour is only in its images."""
    fabric.up(*SMALL_LOG, server=server)
    redis = Client()
    redis("SET", "colour", "a secret blue")
    redis.fill_log_until(are_all_trimmed)
    return redis


class Images(unittest.TestCase):
    def setUp(self) -> None:
        fabric.prepare_machine()

    def tearDown(self) -> None:
        fabric.assert_none_differed()

    def test_set_after_save(self) -> None:
        redis = blue_redis()
        redis("SADD", "tickets", *range(1000, 3000))
        script = redis("SCRIPT", "LOAD", "return redis.call('spop', 'tickets')")
        taken = []
        for host in HOSTS:
            former = fabric.images(host)[-1]
            redis.fill_log_until(lambda former=former: not former.exists())
            taken.append(redis("SPOP", "tickets"))
            fabric.crash(host)
            taken.append(redis("EVALSHA", script, 0))
        self.assertEqual(len(set(map(int, taken))), 6)

    def test_value_and_save(self) -> None:
        fabric.up("--host-log", "16MiB")
        redis = Client()
        self.assertEqual(redis("SET", "large", "v" * 8_000_000), "OK")
        fabric.until(lambda: all(map(fabric.images, HOSTS)))
        fabric.crash("h1")
        self.assertEqual(redis("STRLEN", "large"), "8000000")

    def test_stop_and_start(self) -> None:
        blue_redis()
        fabric.live("stop")
        self.assertFalse(b"a secret blue" in fabric.images("h1")[-1].read_bytes())
        with self.assertRaisesRegex(AssertionError, "need CRIU"):
            fabric.up(*SMALL_LOG, "--criu", "none", server=fabric.REPLAYED)
        fabric.up(*SMALL_LOG, server=fabric.REPLAYED)
        self.assertEqual(Client()("GET", "colour"), "a secret blue")

    def test_damaged_images(self) -> None:
        blue_redis()
        fabric.live("stop")
        for image in (*fabric.images("h1"), fabric.images("h2")[-1], fabric.images("h3")[-1]):
            damage(image)
        fabric.up(*SMALL_LOG, server=fabric.REPLAYED)
        self.assertEqual(Client()("GET", "colour"), "a secret blue")
        for host in HOSTS:
            self.assertIn(f"{host} cannot be loaded: the image is damaged", fabric.switch_logs())

    def test_upgraded_program(self) -> None:
        program = Path(shutil.copy("/usr/bin/redis-server", Path.cwd()))
        redis = blue_redis(f"PATH={Path.cwd()}:$PATH {fabric.RECIPE}/serve")
        upgraded = program.read_bytes().replace(b"+PONG", b"+PANG") + b"longer"
        program.unlink()
        program.write_bytes(upgraded)
        program.chmod(0o755)
        fabric.crash("h1")
        former = [fabric.images(host)[-1] for host in HOSTS]
        redis.fill_log_until(lambda: not any(each.exists() for each in former))
        for host in HOSTS:
            fabric.crash(host)
        self.assertEqual(redis("PING"), "PONG")
        self.assertTrue(program.read_bytes() == upgraded)

    def test_files_and_address_of_another_host(self) -> None:
        Path("lister.py").write_text(LISTER)
        given = Path("files/given")
        given.mkdir(parents=True)
        for name in range(3000):
            (given / str(name)).touch(0o600)
        os.chown(given / "0", 7, 7)
        os.utime(given / "0", (5, 1234.5))
        options, server = (*SMALL_LOG, "--files", "files"), "exec /usr/bin/python3 lister.py"

        def ask() -> bool:
            with fabric.client_socket(socket.SOCK_DGRAM) as client:
                client.send(bytes(30_000))
                self.assertRegex(client.recv(100).decode(), r"^3001 7 100600 1234\.0 ")
            return True

        fabric.up(*options, server=server)
        shutil.rmtree("files")
        ask()
        fabric.crash("h2")
        fabric.until(lambda: ask() and are_all_trimmed())
        fabric.live("stop")
        for image in (*fabric.images("h1"), *fabric.images("h2")):
            image.unlink()
        fabric.up(*options, server=server)
        former = fabric.images("h1")[-1]
        fabric.until(lambda: ask() and not former.exists())

    def assert_recipe_comes_back(self, name: str, filler: bytes) -> None:
        """The filler is a long request that the server answers."""
        recipe = fabric.ROOT / "examples/servers" / name

        def client(*words: object) -> None:
            fabric.run("ip", "netns", "exec", "q-redis-c1", "env", "SERVICE_PORT=6379", recipe / "client", *words)

        def fill() -> bool:
            with fabric.client_socket() as connection, connection.makefile("rb") as answers:
                connection.sendall(filler)
                connection.shutdown(socket.SHUT_WR)
                return bool(answers.read())

        fabric.up(*SMALL_LOG, server=recipe / "serve")
        client("put", 1)
        fabric.until(lambda: fill() and are_all_trimmed())
        fabric.crash("h1")
        client("put", 2)
        client("get", 1)
        client("get", 2)
        self.assertNotRegex(fabric.switch_logs(), "cannot be (loaded|saved)")

    def test_java(self) -> None:
        self.assert_recipe_comes_back("java", b"POST / HTTP/1.0\r\nContent-Length: 50000\r\n\r\n" + bytes(50_000))

    def test_go(self) -> None:
        self.assert_recipe_comes_back("nats", b"PUB filler 50000\r\n" + bytes(50_000) + b"\r\n")

    def test_postgresql_goes_on_whether_or_not_it_can_be_saved(self) -> None:
        fabric.up(*SMALL_LOG, server=fabric.ROOT / "examples/servers/postgresql/serve")
        address = f"postgresql://postgres:example@{fabric.SERVICE}:6379"

        def ask(statement: str) -> str:
            return fabric.run("ip", "netns", "exec", "q-redis-c1", "psql", address, "-XAtc", statement)

        def were_all_tried() -> bool:
            return len(set(re.findall(r"(h\d) (?:was saved|cannot be saved: CRIU)", fabric.switch_logs()))) == 3

        fabric.until(lambda: ask(f"select length('{'x' * 100_000}')") and were_all_tried())
        self.assertRegex(ask("select 'fine', pg_backend_pid(), random()"), "^fine")
        fabric.until(fabric.are_all_in_step)
        self.assertNotIn("has lost its server", fabric.switch_logs())


if __name__ == "__main__":
    unittest.main(warnings="ignore")
