"""`quorate attach` beside real Mininets. AttachIT runs each test with an Open vSwitch of its own."""

import os
import re
import signal
import struct
import subprocess
import sys
import time
import unittest
from functools import partial
from pathlib import Path

from mininet.link import TCLink
from mininet.net import Mininet
from mininet.node import OVSSwitch
from mininet.topo import LinearTopo

import quorate

SWITCHES = ["s1", "s2", "s3"]
LAUNCHER = os.environ["QUORATE"]

# Answers every put with ok and every get with its argument.
SERVER = """
import socket, sys
server = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
server.bind(("", 7000))
print("listening", flush=True)
while True:
    request, client = server.recvfrom(2000)
    words = request.decode().split()
    answer = "ok " + sys.argv[1] if "get" in words else "ok"
    server.sendto(" ".join(words[:2] + [answer]).encode(), client)
"""

# Stores correctly, but answers an append with the old value.
OLD_VALUE_SERVER = """
import socket
server = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
server.bind(("", 7000))
print("listening", flush=True)
values, replies = {}, {}
while True:
    request, client = server.recvfrom(2000)
    name, number, verb, key, *value = request.decode().split()
    if request not in replies:
        replies[request] = "ok " + values[key] if key in values else "nil" if verb == "get" else "ok"
        if verb == "append":
            values[key] = values.get(key, "") + value[0]
    server.sendto(f"{name} {number} {replies[request]}".encode(), client)
"""

# Answers with the number of requests so far, padded to the length that the request names.
COUNTING_SERVER = """
import itertools, socket
server = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
server.bind(("", 7000))
print("listening", flush=True)
for count in itertools.count(1):
    request, client = server.recvfrom(65535)
    server.sendto(str(count).ljust(int(request)).encode(), client)
"""

# Answers with the number of requests so far, its time and a random number, after a moment.
PRELOAD = (LAUNCHER, "preload", "--port", "7000", "--address", "10.0.0.100", "--")

DRAWING_SERVER = """
import itertools, secrets, socket, time
server = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
server.bind(("", 7000))
for count in itertools.count(1):
    request, client = server.recvfrom(99)
    time.sleep(0.01)
    server.sendto(f"{count} {time.time()} {secrets.token_hex()}".encode(), client)
"""

# Prints the source and length of each datagram that comes to port 9000.
LISTENING_CLIENT = """
import socket
client = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
client.bind(("", 9000))
print("listening", flush=True)
while True:
    reply, source = client.recvfrom(65535)
    print(source[0], len(reply), flush=True)
"""

BUSY_CLIENT = """
import itertools, socket
client = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
client.settimeout(0.05)
for number in itertools.count(1):
    command = "get x" if number % 2 else f"put x {number}"
    try:
        client.sendto(f"busy {number} {command}".encode(), ("10.0.0.100", 7000))
        client.recv(99)
    except OSError:
        pass
"""


def await_that(condition):
    deadline = time.monotonic() + 120
    while not condition():
        assert time.monotonic() < deadline, "waited in vain"
        time.sleep(0.05)


def command(*words):
    return subprocess.run([LAUNCHER, *map(str, words)], capture_output=True, text=True, check=False)


def on_this_kernel(mn):
    """A line of the manual that starts Mininet, with what the manual adds for a kernel without the module."""
    page = (Path(__file__).parents[4] / "docs/run/attach.md").read_text()
    options = re.search(r"`(--switch ovs,datapath=user[^`]*)`", page)[1]
    return mn if Path("/sys/module/openvswitch").exists() else f"{mn.strip()} {options}"


class Case(unittest.TestCase):
    def start(self, words, starter=subprocess.Popen, **options):
        process = starter(words, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, **options)
        self.addCleanup(process.communicate)
        self.addCleanup(process.kill)
        return process

    def attach(self, *more):
        """Starts the command as a terminal would, and waits until it has attached."""
        words = [LAUNCHER, "attach", "--mininet", "--switches", "s1,s2,s3", "--out", "run", *more]
        process = self.start(words, start_new_session=True)
        self.read_until(process, "Ctrl-C")
        return process

    def read_until(self, process, end):
        text = ""
        while not text.endswith(end):
            character = process.stdout.read(1)
            self.assertTrue(character, text)
            text += character
        return text

    def finish(self, process, code):
        text = process.stdout.read()
        self.assertEqual(process.wait(), code, text)
        return text

    def assert_readable(self, directory, check=0):
        for verb, code in (("replay", check), ("check", check)):
            result = command(verb, directory)
            self.assertEqual(result.returncode, code, result.stdout + result.stderr)


class AtThePrompt(Case):
    def setUp(self):
        switch = "ovs,datapath=user,failMode=standalone"
        self.mn = self.start(
            ["mn", "--switch", switch, "--controller", "none", "--topo", "linear,3"], stdin=subprocess.PIPE
        )
        self.read_until(self.mn, "mininet> ")

    def type(self, line):
        print(line, file=self.mn.stdin, flush=True)
        return self.read_until(self.mn, "mininet> ")

    def ask(self, request):
        Path("client.py").write_text(quorate._CLIENT)
        return self.type(f"h1 printf '{request}' | {sys.executable} client.py 10.0.0.100 7000 1 60")

    def test_ctrl_c(self):
        attach = self.attach()
        self.assertIn("me 1 ok", self.ask("me 1 put x 5"))
        self.type("link s2 s3 down")
        self.read_until(attach, "link-down s2-s3 begins")
        self.assertIn("me 2 ok 56", self.ask("me 2 append x 6"))
        self.type("link s2 s3 up")
        self.read_until(attach, "link-down s2-s3 ends")
        os.killpg(attach.pid, signal.SIGINT)
        summary = self.finish(attach, 130)
        self.assertRegex(summary, r"history +linearizable\nrun directory")
        self.assertRegex(summary, r"hosts +3 received \d+ packets, all the same in the same order")
        self.assertRegex(summary, r"latency +p50 \d")
        self.assertIn('"operations":2,"answered":2,', Path("run/live.json").read_text())
        self.assertIn("link-down: s2-s3", Path("run/faults.yaml").read_text())
        self.assertIn("link-down s2-s3", Path("run/history.edn").read_text())
        self.assertTrue(Path("run/logs/switch-s1.log").exists())
        self.assert_readable("run")

    def test_duration_and_faults(self):
        attach = self.attach("--duration", "10s", "--faults", "faults/linear-three.yaml")
        summary = self.finish(attach, 0)
        self.assertRegex(summary, r"faults +4\n")
        self.assertRegex(summary, r"measured +\d+ requests from \d.\d+ s to 10.000 s")
        self.assertRegex(summary, r"history +linearizable\nrun directory")
        self.assertNotIn("observed", summary)
        self.assert_readable("run")
        self.assertIn("0% dropped", self.type("pingall"))

    def test_switch_stops_and_mininet_exits(self):
        attach = self.attach()
        self.type("switch s3 stop")
        self.read_until(attach, "crash s3 begins")
        self.assertIn("me 1 ok", self.ask("me 1 put x 5"))
        self.type("switch s3 start")
        self.read_until(attach, "crash s3 ends")
        while b"put x 5" not in next(Path("live-attached").glob("*/hosts/h3.packets")).read_bytes():
            time.sleep(0.05)
        self.type("link s1 s2 down")
        self.read_until(attach, "link-down s1-s2 begins")
        print("exit", file=self.mn.stdin, flush=True)
        self.assertRegex(self.finish(attach, 0), r"faults +2\n(.*\n)*history +linearizable")

    def test_clean_restores_a_link(self):
        Path("down.yaml").write_text("faults: [{at: 0s, link-down: s1-s2}]")
        attach = self.attach("--faults", "down.yaml")
        await_that(lambda: "state DOWN" in self.type("sh ip link show s2-eth2"))
        attach.kill()
        attach.wait()
        self.assertEqual(command("attach", "--clean").returncode, 0)
        await_that(lambda: " 0% dropped" in self.type("pingall"))


class AsTheManualSays(Case):
    def test_memcached(self):
        """Types the part on Mininet of docs/run/services.md, and expects the replies that it shows."""
        page = (Path(__file__).parents[4] / "docs/run/services.md").read_text()
        # A busy machine may need longer for a reply than a reader should wait for socat to end.
        steps = page[page.index("## memcached in Mininet") : page.index("Press Ctrl-C")]
        steps = steps.replace("socat -t 2", "socat -t 5")
        for line in re.findall(r"(?m)^    (.*)", steps):
            if line.startswith("sudo mn "):
                mn = self.start(on_this_kernel(line).split()[1:], stdin=subprocess.PIPE)
                self.read_until(mn, "mininet> ")
            elif line.startswith("sudo ./quorate "):
                attach = self.start([LAUNCHER, *line.split()[2:]], start_new_session=True)
                self.read_until(attach, "Ctrl-C")
            elif line.startswith("mininet> "):
                print(line.removeprefix("mininet> "), file=mn.stdin, flush=True)
                printed = self.read_until(mn, "mininet> ")
            else:
                self.assertIn(line, printed)
        os.killpg(attach.pid, signal.SIGINT)
        self.assertRegex(self.finish(attach, 130), r"protocol memcached\n(.*\n)*history +linearizable\nrun directory")


class InAScript(Case):
    def setUp(self):
        switch = partial(OVSSwitch, datapath="user", failMode="standalone")
        self.net = Mininet(LinearTopo(3), switch=switch, link=partial(TCLink, bw=10), controller=None)
        self.addCleanup(self.net.stop)
        self.net.start()

    def serve(self, **values):
        for host, value in values.items():
            self.read_until(self.start([sys.executable, "-c", SERVER, value], self.net[host].popen), "listening")

    def test_wrong_server(self):
        self.serve(h2="6", h3="6")
        attach = self.attach("--own-servers")
        client = quorate.Run(self.net, "10.0.0.100:7000")
        client.ask("h1", "me 1 put x 5")
        self.assertEqual(client.ask("h1", "me 2 get x"), "me 2 ok 6")
        os.killpg(attach.pid, signal.SIGINT)
        self.assertRegex(self.finish(attach, 1), r"history +NOT linearizable")
        self.assert_readable("run", check=1)

    def test_one_wrong_server(self):
        self.serve(h2="5", h3="6")
        with quorate.attach(self.net, own_servers=True, duration=1, expect="violation") as run:
            pass
        self.assertNotRegex(run.verdict.summary, r"history +linearizable\n(?!  The run failed all the same)")
        self.assertIn("no majority answered request", run.verdict.violations[0])

    def test_pcap4j(self) -> None:
        with quorate.attach(self.net, raw_port="pcap4j") as run:
            run.ask("h1", "me 1 put x 5", attempts=60)
            self.assertEqual(run.ask("h1", "me 2 get x", attempts=60), "me 2 ok 5")
            java = subprocess.check_output(["pgrep", "-x", "java"], text=True).split()
            with_libpcap = [pid for pid in java if "libpcap" in Path(f"/proc/{pid}/maps").read_text()]
            self.assertEqual(len(with_libpcap), len(SWITCHES))
        self.assertTrue(run.verdict.ok, run.verdict)

    def count_on(self, host):
        server = self.start([sys.executable, "-c", COUNTING_SERVER], self.net[host].popen)
        self.read_until(server, "listening")
        return server

    def test_restarted_server(self):
        first, _ = self.count_on("h2"), self.count_on("h3")
        with quorate.attach(self.net, own_servers=True, expect="violation") as run:
            counts = [run.ask("h1", "0", timeout=60) for _ in range(3)]
            first.kill()
            first.wait()
            self.count_on("h2")
            # One host of two is no majority, so an earlier request would get no reply.
            await_that(lambda: "h2 is in step again" in command("live", "status").stdout)
            counts += [run.ask("h1", "0", timeout=60) for _ in range(3)]
        self.assertEqual(counts, ["1", "2", "3", "4", "5", "6"])
        self.assertRegex(" ".join(run.verdict.violations), "^hosts: .*h2")
        self.assertRegex(run.verdict.summary, r"hosts +2 received 6 packets, all the same")

    def test_the_logs_clock(self):
        words = [*PRELOAD, sys.executable, "-c", DRAWING_SERVER]
        first, _ = [self.start(words, self.net[host].popen) for host in ("h2", "h3")]
        await_that(lambda: all(":7000" in self.net[host].cmd("ss -uln") for host in ("h2", "h3")))
        with quorate.attach(self.net, own_servers=True, expect="violation") as run:
            await_that(lambda: command("live", "status").stdout.count("1 of 1 host in step") == 2)
            replies = [run.ask("h1", "draw", timeout=60) for _ in range(3)]
            first.kill()
            first.wait()
            self.start(words, self.net["h2"].popen)
            await_that(lambda: "h2 is in step again" in command("live", "status").stdout)
            replies += [run.ask("h1", "draw", timeout=60) for _ in range(3)]
        self.assertEqual([each.split()[0] for each in replies], list("123456"))
        self.assertAlmostEqual(float(replies[-1].split()[1]), time.time(), delta=3600)
        [restart] = run.verdict.violations
        self.assertRegex(restart, "^hosts: h2 has (lost|restarted) its server")
        with quorate.attach(self.net, service="10.0.0.100:7001", deterministic=True, duration=2) as run:
            pass
        self.assertTrue(run.verdict.ok, run.verdict)

    def test_redis(self):
        redis = ["redis-server", "--port", "7000", "--protected-mode", "no", "--save", ""]
        for host in ("h2", "h3"):
            self.start([*PRELOAD, *redis], self.net[host].popen)
        await_that(lambda: all(":7000" in self.net[host].cmd("ss -uln") for host in ("h2", "h3")))
        with quorate.attach(self.net, own_servers=True, tcp=True, expect="unknown") as run:
            counts = self.net["h1"].cmd("redis-cli -h 10.0.0.100 -p 7000 --raw -r 3 incr n")
        self.assertEqual(counts.split(), ["1", "2", "3"])
        self.assertEqual(run.verdict.violations, [])
        self.assertIn("clients that use TCP", " ".join(run.verdict.not_checked))
        self.assertNotIn("q-", self.net["s1"].cmd("ip -brief link"))

        Path("edge.yaml").write_text("faults: [{at: 1s, reboot: s1}]")
        options = {"service": "10.0.0.100:7001", "workload": "redis:requests=0", "faults": "edge.yaml"}
        with quorate.attach(self.net, duration=3, **options) as run:
            pass
        self.assertTrue(run.verdict.ok, run.verdict)
        self.assertRegex(run.verdict.summary, r"[1-9]\d* broken connection")

    def test_long_datagrams(self):
        for host in ("h2", "h3"):
            self.count_on(host)
        listener = self.start([sys.executable, "-c", LISTENING_CLIENT], self.net["h1"].popen)
        self.read_until(listener, "listening\n")
        sizes = [1374, 1375, 1472, 3000, 60000]
        with quorate.attach(self.net, own_servers=True, expect="unknown") as run:
            replies = [run.ask("h1", str(size).ljust(size), timeout=60) for size in sizes]
            send = "import socket; socket.socket(2, 2).sendto(bytes(4000), ('10.0.0.1', 9000))"
            self.net["h2"].popen([sys.executable, "-c", send]).communicate()
            self.assertEqual(listener.stdout.readline(), "10.0.0.2 4000\n")
        self.assertEqual(replies, [str(count).ljust(size) for count, size in enumerate(sizes, start=1)])
        self.assertEqual(run.verdict.violations, [])
        self.assertRegex(run.verdict.summary, r"operations +5 sent, 5 received")

    def test_faults_of_hosts(self):
        Path("hosts.yaml").write_text("faults: [{at: 0.5s, reboot: h2}, {at: 1s, for: 0.5s, crash: h3}]")
        with quorate.attach(self.net, duration=2, faults="hosts.yaml", workload="kv:think=20ms") as run:
            pass
        self.assertTrue(run.verdict.ok, run.verdict)
        self.assertRegex(run.verdict.summary, r"h2 is in step again.*\n.*h3 is in step again")

    def test_wrong_reply_to_a_write(self):
        for host in self.net.get("h2", "h3"):
            self.read_until(self.start([sys.executable, "-c", OLD_VALUE_SERVER], host.popen), "listening")
        workload = "kv:keys=1,puts=0,cas=0,deletes=0,requests=30"
        with self.assertRaisesRegex(quorate.UnexpectedVerdict, "the outcome is violation"):
            with quorate.attach(self.net, own_servers=True, duration=120, workload=workload) as run:
                pass
        self.assertEqual(run.verdict.violations, ["the history is not linearizable"], run.verdict)
        self.assert_readable(run.verdict.directory, check=1)

    def test_failure_keeps_the_recordings(self):
        with self.assertRaisesRegex(quorate.AttachError, "no verdict"), quorate.attach(self.net, out="run") as run:
            run.ask("h1", "me 1 put x 5")
            Path("live-attached/mininet/hosts/h2.packets").unlink()
        for kept in ("logs/switch-s1.log", "clients/traffic.pcapng", "hosts/h3.packets", "inputs"):
            self.assertTrue(Path("run", kept).exists(), kept)

    def test_what_is_not_checked(self):
        self.serve(h2="5", h3="5")
        with self.assertRaises(quorate.UnexpectedVerdict), quorate.attach(self.net, own_servers=True) as run:
            run.ask("h1", "hello")
        self.assertEqual((run.verdict.outcome, run.verdict.linearizable), ("unknown", None), run.verdict)
        self.assertIn("neither kv nor memcached", run.verdict.not_checked[0])
        self.assertRegex(run.verdict.summary, r"hosts +2 received [1-9]")
        with quorate.attach(self.net, own_servers=True, expect="unknown") as run:
            run.ask("h1", "me 1 get x")
        self.assertIn("held data before", run.verdict.not_checked[0])
        self.assertRegex(run.verdict.summary, r"outcome +unknown")
        self.assertIn("has no verdict", command("explain", run.verdict.directory).stdout)

    def test_memcached(self):
        for host in self.net.get("h2", "h3"):
            self.start(["memcached", "-u", "nobody", "-l", host.IP(), "-U", "7000", "-p", "0", "-t", "1"], host.popen)
        with quorate.attach(self.net, own_servers=True, duration=2, workload="memcached:timeout=500ms") as run:
            pass
        self.assertTrue(run.verdict.ok, run.verdict)
        with quorate.attach(self.net, own_servers=True) as run:
            for number, text in enumerate(["add a 0 0 1\r\n5\r\n", "add a 0 0 1\r\n6\r\n", "get a b\r\n"]):
                reply = run.ask("h1", struct.pack("!4H", number, 0, 1, 0).decode() + text, timeout=60)
        self.assertIn("VALUE a 0 1\r\n5\r\n", reply)
        self.assertTrue(run.verdict.ok, run.verdict)

    def test_client_that_never_stops(self):
        self.start([sys.executable, "-c", BUSY_CLIENT], self.net["h1"].popen)
        with quorate.attach(self.net, switches=SWITCHES, clients=["h1", "h2"]) as run:
            for number in range(1, 20):
                run.ask("h2", f"me {number} " + ("get x" if number % 2 else f"put x me{number}"))
        self.assertEqual((run.verdict.violations, run.verdict.linearizable), ([], True), run.verdict)

    def test_errors(self):
        with self.assertRaisesRegex(quorate.AttachError, "no bridge s9"), quorate.attach(self.net, ["s1", "s9"]):
            pass
        with self.assertRaises(KeyboardInterrupt), quorate.attach(self.net, duration=600) as run:
            raise KeyboardInterrupt
        self.assertEqual(run.verdict.violations, [])
        self.assertNotIn("q-s1", self.net["s1"].vsctl("list-ports s1"))
        self.serve(h2="5")
        with self.assertRaisesRegex(quorate.AttachError, "h2 has a server"), quorate.attach(self.net):
            pass


if __name__ == "__main__":
    unittest.main()
