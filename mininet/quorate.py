"""Quorate for Mininet's Python API and for `mn --custom`; see docs/run/attach.md.

    with quorate.attach(net) as run:
        run.ask("h1", "me 1 put x 5")

`attach` works with any topology. This module also has the topology of fabrics/wan-three.yaml:

    sudo mn --custom mininet/quorate.py --topo wanthree --switch quorate --host quorate --controller none
    sudo ./quorate attach --mininet --switches S1,S2,S3 --ingress WAN0 --leader S1

Works with Mininet 2.3 under /usr/bin/python3, which must be Python 3.8 or newer.
"""

from __future__ import annotations

import contextlib
import json
import os
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import IO, Any, NamedTuple, Optional, Union

from mininet.net import Mininet
from mininet.node import Host, Node, OVSSwitch
from mininet.topo import Topo


class QuorateSwitch(OVSSwitch):
    """Open vSwitch with its userspace datapath, which needs no kernel module, as a learning switch.

    Nothing is flooded over a link to a switch named in `quiet`, so that a ring of switches does not form a loop.
    Flows that name the port can still use it.
    """

    def __init__(self, name, quiet=(), **params):
        params["batch"] = False  # start() configures the switch, so it must be running by then
        params.setdefault("datapath", "user")
        params.setdefault("failMode", "secure")
        OVSSwitch.__init__(self, name, **params)
        self.quiet = quiet

    def start(self, controllers):
        OVSSwitch.start(self, controllers)
        for intf in self.intfList():
            link = intf.link
            if link is None:
                continue
            other = link.intf2 if link.intf1 is intf else link.intf1
            if other.node.name in self.quiet:
                self.vsctl("--timeout=10 wait-until Interface", intf.name, "'ofport>0'")
                self.expect_nothing("ovs-ofctl mod-port", self.name, intf.name, "no-flood")
        if not controllers:
            # Added last: in standalone mode, the switch would have flooded before no-flood was set.
            self.expect_nothing("ovs-ofctl add-flow", self.name, "priority=0,actions=NORMAL")

    def expect_nothing(self, *command):
        said = self.cmd(*command).strip()
        if said:
            raise Exception("%s: %s" % (self.name, said))


class QuorateHost(Host):
    """A host that computes its own checksums, because neither the userspace datapath nor a network card does."""

    def config(self, **params):
        result = Host.config(self, **params)
        for intf in self.intfList():
            self.cmd("ethtool -K", intf.name, "tx off")
        return result


class WanThree(Topo):
    """Three switches in a row with a backup link, one for clients in front, three hosts at each."""

    def build(self):
        for number, name in enumerate(["WAN0", "S1", "S2", "S3"], start=1):
            quiet = {"S1": ["S3"], "S3": ["S1"]}.get(name, [])
            self.addSwitch(name, dpid="%016x" % number, quiet=quiet)
        hosts = [("c%d" % i, "WAN0") for i in (1, 2, 3)]
        hosts += [("h%d" % i, "S%d" % ((i + 2) // 3)) for i in range(1, 10)]
        for number, (name, switch) in enumerate(hosts, start=1):
            self.addHost(name, ip="10.0.0.%d/24" % number)
            self.addLink(name, switch)
        for one, other in [("WAN0", "S1"), ("S1", "S2"), ("S2", "S3"), ("S1", "S3")]:
            self.addLink(one, other)


class AttachError(Exception):
    """Quorate could not attach, or ended without a verdict."""


class Verdict(NamedTuple):
    """The result of a run. It is true if everything was checked and nothing is wrong."""

    outcome: str
    """`fine`, `violation`, or `unknown` if nothing is wrong but something was not checked."""
    linearizable: Optional[bool]
    """None if the history was not checked, or the checker's budget ran out."""
    violations: list[str]
    not_checked: list[str]
    directory: Path
    summary: str

    @property
    def ok(self) -> bool:
        return self.outcome == "fine"

    def __bool__(self) -> bool:
        return self.ok

    def __repr__(self) -> str:
        return f"{self.summary}run directory  {self.directory}"


class UnexpectedVerdict(AssertionError):
    """The run's outcome is not the expected one, which is `fine` by default."""

    def __init__(self, verdict: Verdict, expected: str) -> None:
        super().__init__(f"the outcome is {verdict.outcome}, but expect={expected!r}\n{verdict!r}")
        self.verdict = verdict


def _read_verdict(directory: Path) -> Verdict:
    document = json.loads((directory / "live.json").read_text(encoding="utf-8"))
    summary = (directory / "summary.txt").read_text(encoding="utf-8")
    history = document["services"][0]["history"]
    violations = [line.split(None, 1)[1] for line in summary.splitlines() if line.startswith("VIOLATION ")]
    linearizable = True if history == "linearizable" else None
    if history.startswith("NOT linearizable"):
        linearizable = False
        violations.append("the history is not linearizable")
    return Verdict(document["outcome"], linearizable, violations, document["not-checked"], directory, summary)


_CLIENT = """
import select, socket, sys
request = sys.stdin.buffer.read()
sockets = []  # One for each attempt, so that the history can tell which was answered.
for attempt in range(int(sys.argv[4])):
    sockets.append(socket.socket(socket.AF_INET, socket.SOCK_DGRAM))
    sockets[-1].sendto(request, (sys.argv[1], int(sys.argv[2])))
    for answered in select.select(sockets, [], [], float(sys.argv[3]))[0]:
        sys.stdout.buffer.write(answered.recv(65535))
        sys.exit()
sys.exit("no reply")
"""


class Run:
    """An attached Quorate. Its `verdict` is available once the `with` block has ended."""

    def __init__(self, net: Mininet, service: str) -> None:
        self._net = net
        address, _, port = service.rpartition(":")
        self.address = (address, int(port))
        self._verdict: Optional[Verdict] = None

    @property
    def verdict(self) -> Verdict:
        if self._verdict is None:
            raise AttachError("there is no verdict until the `with` block has ended")
        return self._verdict

    def ask(self, host: Union[str, Node], request: str, timeout: float = 1.0, attempts: int = 20) -> str:
        """Sends a datagram from a client host and returns the reply, or raises TimeoutError.

        Each attempt waits `timeout` seconds. Pass `attempts=1` if a request must not be repeated.
        """
        command = [sys.executable, "-I", "-c", _CLIENT, *map(str, (*self.address, timeout, attempts))]
        client = self._net[str(host)].popen(command, stdin=subprocess.PIPE)
        reply, error = client.communicate(request.encode(errors="surrogateescape"))
        if client.returncode != 0:
            reason = error.decode(errors="replace").strip().rpartition("\n")[2]
            raise TimeoutError(f"{host} sent {request!r}: {reason}")
        return str(reply.decode(errors="surrogateescape"))


def _launcher() -> str:
    """`$QUORATE`, the launcher of the checkout or package that holds this file, or the one in PATH."""
    named = os.environ.get("QUORATE")
    if named:
        return named
    home = Path(globals().get("__file__", "mininet/quorate.py")).resolve().parent.parent  # `mn --custom` sets none.
    for each in (home / "quorate", home.parent.parent / "bin/quorate"):
        if each.is_file():
            return str(each)
    return shutil.which("quorate") or "quorate"


# The options for which a number means seconds.
_TIMES = ("budget", "duration", "election_timeout", "interval", "link_delay", "step_timeout", "warm_up")


def _arguments(options: dict[str, Any]) -> Iterator[str]:
    for name, value in options.items():
        flag = "--" + name.replace("_", "-")
        if value is True:
            yield flag
        elif name == "set" and isinstance(value, (list, tuple)):
            yield from (f"{flag}={each}" for each in value)
        elif isinstance(value, (list, tuple)):
            yield flag + "=" + ",".join(map(str, value))
        elif value is not None and value is not False:
            seconds = name in _TIMES and isinstance(value, (int, float))
            yield f"{flag}={round(value * 1e6)}us" if seconds else f"{flag}={value}"


def _failure(process: "subprocess.Popen[bytes]", errors: IO[bytes]) -> AttachError:
    code = process.wait()
    errors.seek(0)
    return AttachError(f"quorate attach exited with {code}: {errors.read().decode(errors='replace').strip()}")


def _await_service(output: IO[bytes]) -> Optional[str]:
    """Reads until the command has attached, and returns the service's address; None if it ends first."""
    address = None
    for line in output:
        if line.startswith(b"attached:"):
            address = line.partition(b"; udp ")[2].split()[0].decode()
        elif line.startswith(b"Ctrl-C"):
            return address
    return None


@contextlib.contextmanager
def attach(
    net: Mininet,
    switches: Optional[Sequence[Union[str, Node]]] = None,
    service: Optional[str] = None,
    expect: str = "fine",
    **options: Any,
) -> Iterator[Run]:
    """Runs `quorate attach` beside a started network for the length of a `with` block.

    The options are the command's, and it chooses what they leave open: for example `switches`,
    `clients=["h1"]`, `own_servers=True`, `faults="random"` or `out="runs/mine"`. With
    `duration` (seconds, or a text like "10s") the end of the block waits for the built-in clients.
    The end of the block raises `UnexpectedVerdict` unless the outcome is `expect`: `fine`,
    `violation` or `unknown`.
    """
    if "json" in options or "clean" in options:
        raise TypeError("attach() takes neither json nor clean")
    if expect not in ("fine", "violation", "unknown"):
        raise ValueError(f"expect={expect!r} is not fine, violation or unknown")
    options.update(switches=None if switches is None else list(switches), service=service)
    command = [_launcher(), "attach", "--mininet", *_arguments(options)]
    with tempfile.TemporaryFile() as errors:
        try:
            # In a session of its own, because Ctrl-C at Mininet's prompt only interrupts a command.
            process = subprocess.Popen(
                command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=errors, start_new_session=True
            )
        except OSError as error:
            raise AttachError(f"cannot start {command[0]}: {error.strerror}; set QUORATE to its path") from error
        assert process.stdout is not None
        run = None
        lines: list[bytes] = []
        try:
            address = _await_service(process.stdout)
            if address is None:
                raise _failure(process, errors)
            run = Run(net, address)
            yield run
            if options.get("duration") is not None:
                lines += process.stdout  # Waiting without reading would block on a long summary.
        finally:
            process.terminate()
            with process.stdout:
                lines += process.stdout
            places = [line[len(b"run directory"):] for line in lines if line.startswith(b"run directory ")]
            process.wait()
            if run is not None and places:
                run._verdict = _read_verdict(Path(os.fsdecode(places[-1].strip())))
        if run is None or not places or process.returncode == 4:  # 4 is a bug in Quorate, as when Knossos disagrees.
            raise _failure(process, errors)
        if run.verdict.outcome != expect:
            raise UnexpectedVerdict(run.verdict, expect)


# What `mn --custom` looks for.
topos = {"wanthree": WanThree}
switches = {"quorate": QuorateSwitch}
hosts = {"quorate": QuorateHost}
