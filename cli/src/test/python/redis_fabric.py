"""The Redis recipe with images, on a disk. Its users run in namespaces of their own, and in an empty folder."""

import contextlib
import ctypes
import json
import os
import re
import signal
import socket
import subprocess
import time
from collections.abc import Callable
from pathlib import Path

ROOT = Path(__file__).parents[4]
RECIPE = ROOT / "examples/servers/redis"
# This command runs a second program, so it declares no data in files, and each start replays the log.
REPLAYED = f"/bin/true; exec {RECIPE}/serve"
RUN = Path("/run/quorate/redis")
DATA = Path("data").absolute()
HOSTS = ("h1", "h2", "h3")
SERVICE = "10.0.0.100"
PATIENCE_SECONDS = 300

os.environ.update(PGPASSWORD="example", MYSQL_PWD="example")


def run(*words: object) -> str:
    done = subprocess.run([str(each) for each in words], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def live(*words: object) -> str:
    return run(os.environ.get("QUORATE", ROOT / "quorate"), "live", *words)


def until(
    condition: Callable[[], object], describe: Callable[[], str] = lambda: live("status"), pause: float = 0.1
) -> None:
    deadline = time.monotonic() + PATIENCE_SECONDS
    while not condition():
        assert time.monotonic() < deadline, "waited in vain\n" + describe()
        time.sleep(pause)


def empty_run_folder() -> None:
    run("mount", "-t", "tmpfs", "-o", "noexec,mode=755", "none", "/run")
    os.environ.pop("QUORATE_RUN", None)


def prepare_machine() -> None:
    """Gives the namespaces an empty /run, and a CRIU on the path."""
    empty_run_folder()
    os.environ["PATH"] = f"{Path(run(ROOT / 'build/criu', '--check').strip()).parent}:{os.environ['PATH']}"


def start(*options: object, server: object = RECIPE / "serve", file: Path = RECIPE / "fabric.yaml") -> None:
    live("up", file, "--links", "direct", "--tcp", "--server", server, "--data", DATA, *options)


def up(*options: object, server: object = RECIPE / "serve") -> None:
    start(*options, server=server)
    until(are_all_in_step)


def member(host: str) -> Path:
    return RUN / "switches" / host.replace("h", "S")


def host_files(host: str) -> Path:
    return DATA / member(host).relative_to(RUN) / "0/hosts"


def images(host: str) -> list[Path]:
    """The oldest comes first."""
    return sorted(host_files(host).glob("image1-*"), key=lambda each: int(each.name.split("-")[1]))


def is_trimmed(host: str) -> bool:
    return not (host_files(host) / "log1-0000000000000000").exists()


def request(path: Path, **fields: object) -> str:
    with socket.socket(socket.AF_UNIX) as control:
        control.connect(str(path))
        control.sendall(json.dumps(fields).encode() + b"\n")
        with control.makefile() as lines:
            return lines.readline()


def is_in_step(host: str) -> bool:
    return bool(re.search(r'(?i)"state": ?"in.step"', request(member(host) / "control.sock", do="status")))


def are_all_in_step() -> bool:
    return all(map(is_in_step, HOSTS))


def switch_logs() -> str:
    return "".join(each.read_text() for each in sorted(RUN.glob("logs/switch-*.log")))


def assert_none_differed() -> None:
    wrong = re.findall(r".*(?:answered|otherwise than).*", switch_logs())
    assert not wrong, wrong


def crash(host: str) -> float:
    """Kills the host's processes, and returns the seconds until the host is in step again."""
    began = time.monotonic()
    for each in run("ip", "netns", "pids", f"q-redis-{host}").split():
        with contextlib.suppress(ProcessLookupError):
            os.kill(int(each), signal.SIGKILL)
    until(lambda: not is_in_step(host))
    until(lambda: is_in_step(host))
    return time.monotonic() - began


def client_socket(kind: socket.SocketKind = socket.SOCK_STREAM) -> socket.socket:
    enter = ctypes.CDLL(None).setns
    with open("/proc/thread-self/ns/net") as home, open("/run/netns/q-redis-c1") as there:
        assert enter(there.fileno(), 0) == 0
        made = socket.socket(type=kind)
        assert enter(home.fileno(), 0) == 0
    made.settimeout(PATIENCE_SECONDS)
    made.connect((SERVICE, 6379))
    return made


class Client:
    """One connection, which must not break. The words of a list are joined by blanks."""

    def __init__(self) -> None:
        with client_socket() as connection:
            self.link = connection.makefile("rwb")

    def __call__(self, *words: object) -> str:
        texts = [str(each) for each in words]
        body = "".join(f"${len(each.encode())}\r\n{each}\r\n" for each in texts)
        self.link.write(f"*{len(texts)}\r\n{body}".encode())
        self.link.flush()
        return self.read()

    def read(self) -> str:
        line = self.link.readline().decode().strip()
        assert line, "the connection has ended"
        if line[0] == "*":
            return " ".join(self.read() for _ in range(int(line[1:])))
        if line[0] == "$":
            return "" if line == "$-1" else self.link.read(int(line[1:]) + 2)[:-2].decode()
        return line.lstrip("+:")

    def fill_log_until(self, condition: Callable[[], object], size: int = 50_000) -> None:
        until(lambda: self("SET", "filler", "x" * size) == "OK" and condition())
