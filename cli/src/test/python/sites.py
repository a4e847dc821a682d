"""A service with --data-in-files on one machine or on three, whose disks can lose their power."""

import os
import subprocess
from pathlib import Path

import redis_fabric as fabric
from disks import Disk
from redis_fabric import DATA, ROOT, run

QUORATE = ROOT / "quorate"
DISK_MEGABYTES = 1500
OPTIONS = ("--criu", "none", "--data-in-files")


def attempt(*words: object) -> tuple[int, str]:
    done = subprocess.run(
        [str(each) for each in words], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False
    )
    return done.returncode, done.stdout


class Site:
    """Clients use `host` and `port`."""

    host = ""
    port = 6379

    def live_command(self) -> list[object]:
        raise NotImplementedError

    def start(self) -> None:
        """Starts the fabric, whether or not its hosts come back."""
        raise NotImplementedError

    def cut_power(self) -> None:
        raise NotImplementedError

    def live(self, *words: object) -> str:
        """What the command prints on both streams. It must succeed."""
        code, printed = attempt(*self.live_command(), *words)
        assert code == 0, printed
        return printed

    def await_status(self, text: str, times: int = 1) -> None:
        fabric.until(lambda: attempt(*self.live_command(), "status")[1].count(text) >= times, self.describe, 2)

    def await_hosts(self, count: int = 3) -> None:
        self.await_status("1 of 1 host in step", count)

    def describe(self) -> str:
        return attempt(*self.live_command(), "status")[1]


class OneMachine(Site):
    host = "127.0.0.1"

    def __init__(self, server: str, *options: object) -> None:
        self.disk = Disk(DATA, DISK_MEGABYTES)
        self.words = ["--server", server, "--data", DATA, "--listen", self.port, *OPTIONS, *options]
        self.printed = ""
        run("ip", "link", "set", "lo", "up")
        self.start()

    def live_command(self) -> list[object]:
        return [QUORATE, "live"]

    def start(self) -> None:
        file = fabric.RECIPE / "fabric.yaml"
        _, self.printed = attempt(QUORATE, "live", "up", file, "--links", "direct", "--tcp", *self.words)

    def cut_power(self) -> None:
        self.disk.cut_power()

    def describe(self) -> str:
        return self.printed + super().describe()


class ThreeMachines(Site):
    """Each machine has its own network, processes, /run and disk. Commands run on m1."""

    host = "192.0.2.1"
    names = ("m1", "m2", "m3")

    def __init__(self, server: str, *options: object) -> None:
        self.server = server
        self.options = options
        os.environ["REDISCLI_AUTH"] = "example"  # Other machines reach these servers.
        self.disks = {each: Disk(Path(each).absolute(), DISK_MEGABYTES) for each in self.names}
        self.agents: dict[str, subprocess.Popen[bytes]] = {}
        shipped = (ROOT / "fabrics/three-machines.yaml").read_text()
        Path("fabric.yaml").write_text(shipped.replace("tick: 5ms", "tick: 20ms"))
        run(QUORATE, "live", "keys", "fabric.yaml", "keys")
        wiring = ["link add underlay up type bridge", "address add 192.0.2.100/24 dev underlay"]
        for each in self.names:
            wiring += [f"netns add {each}", f"link add {each} up master underlay type veth peer eth0 netns {each}"]
            wiring += [f"-n {each} address add 192.0.2.{each[1]}/24 dev eth0"]
            wiring += [f"-n {each} link set {interface} up" for interface in ("lo", "eth0")]
        for line in wiring:
            run("ip", *line.split())
        self.start()

    def quorate(self, machine: str) -> list[object]:
        return ["env", f"QUORATE_RUN={self.disks[machine].path}", QUORATE, "live"]

    def live_command(self) -> list[object]:
        init = run("pgrep", "-P", self.agents["m1"].pid).strip()
        return ["nsenter", "-t", init, "--net", "--mount", "--pid", f"--wd={os.getcwd()}", *self.quorate("m1")]

    def boot(self, machine: str) -> None:
        words: list[object] = ["nsenter", f"--net=/run/netns/{machine}"]
        words += ["unshare", "--pid", "--fork", "--kill-child", "--mount-proc"]
        words += ["sh", "-ec", 'mount -t tmpfs -o mode=755 none /run; "$@"; exit', "init", *self.quorate(machine)]
        words += ["join", "fabric.yaml", "--keys", f"keys/{machine}", "--links", "direct", "--no-record", "--tcp"]
        words += ["--server", self.server, "--listen", f"0.0.0.0:{self.port}", *OPTIONS, *self.options]
        with open(f"{machine}.log", "ab") as log:
            self.agents[machine] = subprocess.Popen([str(each) for each in words], stdout=log, stderr=log)
        fabric.until(lambda: attempt("pgrep", "-P", self.agents[machine].pid)[0] == 0, self.logs)

    def start(self) -> None:
        for each in self.names:
            self.boot(each)

    def cut_power(self) -> None:
        for disk in self.disks.values():
            disk.shut_down()
        for agent in self.agents.values():
            agent.kill()
            agent.wait()
        for disk in self.disks.values():
            disk.cut_power()

    def logs(self) -> str:
        return "".join(each.read_text() for each in sorted(Path().glob("m?.log")))

    def describe(self) -> str:
        return self.logs() + super().describe()
