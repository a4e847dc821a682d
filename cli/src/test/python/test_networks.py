"""`quorate attach --mininet` on networks of all shapes. The Attach*IT classes run each test by itself."""

import csv
import gzip
import json
import os
import re
import runpy
import shlex
import subprocess
import sys
import unittest
from functools import partial
from pathlib import Path

from mininet.link import OVSLink, TCLink
from mininet.net import Mininet
from mininet.node import OVSSwitch
from mininet.topo import LinearTopo, SingleSwitchTopo, Topo
from mininet.topolib import TreeTopo
from test_attach import Case, await_that, command

import quorate

USER = "ovs,datapath=user,failMode=standalone"
EXAMPLES = Path("/usr/lib/python3/dist-packages/mininet/examples")
FAULTS = Path(quorate.__file__).parent.parent / "faults"
POD = FAULTS.parent / "examples/experiments/pod.py"
LATE_LINK = re.compile(r"<NO-CARRIER,\S*LOWER_UP")

# Runs one of Mininet's examples as it is, on the datapath that needs no kernel module.
EXAMPLE = """
import functools, runpy, sys
from mininet.node import OVSSwitch
OVSSwitch.__init__ = functools.partialmethod(OVSSwitch.__init__, datapath="user")
runpy.run_path(sys.argv[1], run_name="__main__")
"""

# Joins two interfaces, and holds each frame back for some seconds.
SLOW_WIRE = """
import collections, select, socket, sys, time
ends = [socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(3)) for _ in "ab"]
for end, name in zip(ends, sys.argv[1:]):
    end.bind((name, 0))
print("listening", flush=True)
due = collections.deque()
while True:
    for end in select.select(ends, [], [], max(0, due[0][0] - time.monotonic()) if due else None)[0]:
        frame, (_, _, kind, *_) = end.recvfrom(2000)
        if kind != socket.PACKET_OUTGOING:
            due.append((time.monotonic() + float(sys.argv[3]), ends[end is ends[0]], frame))
    while due and due[0][0] <= time.monotonic():
        _, end, frame = due.popleft()
        end.send(frame)
"""


class FatTree(Topo):
    """With k = 4: four core switches, and four pods of two aggregation switches, two edge switches and four hosts."""

    def build(self):
        cores = [self.addSwitch(f"core{n}", dpid=f"1{n}") for n in range(1, 5)]
        for pod in range(4):
            pair = (2 * pod + 1, 2 * pod + 2)
            for half, n in enumerate(pair):
                self.addSwitch(f"agg{n}", dpid=f"2{n}")
                self.addSwitch(f"edge{n}", dpid=f"3{n}")
                for core in cores[2 * half : 2 * half + 2]:
                    self.addLink(f"agg{n}", core)
                for host in (2 * n - 1, 2 * n):
                    self.addLink(self.addHost(f"h{host}"), f"edge{n}")
            for agg in pair:
                for edge in pair:
                    self.addLink(f"agg{agg}", f"edge{edge}")


class Ring(LinearTopo):
    def build(self, size):
        super().build(size)
        self.addLink("s1", f"s{size}")


def shell(line):
    return subprocess.run(line, shell=True, check=True, capture_output=True, text=True).stdout


def bridges():
    return shell("ovs-vsctl list-br").split()


def set_bridges(*settings):
    shell("ovs-vsctl " + " ".join(f"-- set bridge {each} {' '.join(settings)}" for each in bridges()))


def hasten_stp():
    """Starts the protocol anew with its shortest timers: ports forward after 8 s instead of 30."""
    set_bridges("stp_enable=false")
    set_bridges("stp_enable=true", "other_config:stp-forward-delay=4", "other_config:stp-max-age=6")


def state():
    """The network's settings, once every link that has a carrier is also marked as running.

    Linux marks a new link up to a second after the link has got its carrier.
    """
    found = read_state()
    if LATE_LINK.search(found):
        await_that(lambda: not LATE_LINK.search(read_state()))
        return read_state()
    return found


def read_state():
    """Flows, groups, ports and interface settings. What a controller has learnt expires, and is left out."""
    script = "ovs-vsctl --columns=name,other_config list port | sort\n"
    for each in bridges():
        script += f"ovs-ofctl dump-flows --no-stats {each} | grep -v idle_timeout | sort\n"
        script += f"ovs-ofctl -O OpenFlow13 dump-groups {each}\n"
        script += f"ovs-ofctl dump-ports-desc {each} | grep -E 'addr:|config:'\n"
    settings = "ip -d address | grep -v inet6 | grep -v valid_lft; ip route; tc qdisc; ethtool -k $0-eth0 2>&1; true"
    script += f"sh -c '{settings}' none\n"
    for pid, name in re.findall(r"(\d+) .* mininet:([hcr]\w+)$", shell("ps -eo pid,args"), re.MULTILINE):
        script += f"nsenter -t {pid} -n sh -c '{settings}' {name}\n"
    return re.sub(r"direct_packets_stat \d+|\w+_timer +[\d.]+", "", shell(script))


class Network(Case):
    maxDiff = None

    def network(self, topo, switch=None, **options):
        switch = partial(OVSSwitch, datapath="user", failMode="standalone", **(switch or {}))
        self.net = Mininet(topo, switch=switch, controller=None, **options)
        self.net.start()  # It ends with the namespaces.
        return self.net

    def prompt(self, *words):
        self.read_until(self.start(words, stdin=subprocess.PIPE), "mininet> ")

    def mn(self, topo, switch=USER, controller="none"):
        self.prompt("mn", "--custom", "custom.py", "--switch", switch, "--controller", controller, "--topo", topo)

    def setUp(self):
        Path("custom.py").write_text("from test_networks import FatTree\ntopos = {'fattree': FatTree}")
        os.environ["PYTHONPATH"] += os.pathsep + str(Path(__file__).parent)

    def verdict(self, options="", duration="500ms"):
        """Runs the built-in clients, requires a full verdict and an unchanged network, and returns what was said."""
        before = state()
        result = command("attach", "--mininet", "--duration", duration, *shlex.split(options))
        said = result.stdout + result.stderr
        print(said)
        self.assertEqual(result.returncode, 0, said)
        self.assertRegex(said, r"operations +([1-9]\d*) made, \1 answered")
        self.assertEqual(state(), before)
        self.directory = Path(re.search(r"run directory +(.*)", said)[1])
        return said

    def refusal(self, options):
        result = command("attach", "--mininet", *shlex.split(options))
        self.assertEqual((result.returncode, result.stderr.count("\n")), (2, 1), result.stderr)
        return result.stderr

    def faults(self, *lines):
        Path("faults.yaml").write_text("faults:\n" + "".join(f"  - {{{each}}}\n" for each in lines))
        return "--faults faults.yaml"

    def serves(self, client, **options):
        with quorate.attach(self.net, **options) as run:
            self.assertEqual(run.ask(client, "me 1 put x 5"), "me 1 ok")
        self.assertTrue(run.verdict.ok, run.verdict)
        return run


class NoOptions(Network):
    """The real `mn`, and Mininet's own examples."""

    def example(self, name):
        self.prompt(sys.executable, "-c", EXAMPLE, EXAMPLES / name)

    def test_minimal(self):
        self.mn("minimal")
        self.assertIn("with one replica, the service stops while it is down", self.verdict())

    def test_single(self):
        self.mn("single,3")
        self.assertRegex(self.verdict(), r"service hosts: h2, h3 \(--hosts\).*\n.*no fault is tolerated")

    def test_linear_2(self):
        self.mn("linear,2")
        self.assertIn("with two replicas", self.verdict())

    def test_linear_8(self):
        self.mn("linear,8")
        self.assertIn("replicas: s1, s2, s3 (--switches)", self.verdict())

    def test_tree(self):
        self.mn("tree,3,2")
        self.assertIn("switches that only forward: s1, s2, s5", self.verdict())

    def test_torus(self):
        self.mn("torus,3,3", USER + ",stp=1")
        hasten_stp()
        self.assertRegex(self.verdict(), r"spanning tree blocks: (\S+, ){9}\S+\n")

    def test_fat_tree(self):
        # The controller is a learning switch, so it needs a spanning tree, and must wait for it.
        self.mn("fattree", "ovs,datapath=user", "remote,ip=127.0.0.1,port=6653")
        set_bridges("rstp_enable=true")
        # One controller takes only 16 of the 20 switches.
        for each in bridges()[:10]:
            shell(f"ovs-vsctl set-controller {each} tcp:127.0.0.1:6633")
        for port in 6633, 6653:
            self.start(["ovs-testcontroller", "-vconsole:off", f"ptcp:{port}:127.0.0.1"])
        await_that(lambda: shell("ovs-vsctl show").count("is_connected: true") == 20)
        self.verdict()

    def test_no_forwarding(self):
        # These switches wait for a controller, so only Quorate answers a server's ARP request for the client.
        self.mn("linear,3", "ovs,datapath=user")
        self.verdict()

    def test_linuxrouter(self):
        self.example("linuxrouter.py")
        self.assertIn("clients: h2 behind a router", self.verdict())

    def test_nat(self):
        # The example would add this line to the machine's file, and restart its network manager.
        shell("mount -t tmpfs none /etc/network; printf '\\niface nat0-eth0 inet manual\\n' >/etc/network/interfaces")
        self.example("nat.py")
        self.verdict()

    def test_controllers(self):
        # It starts OpenFlow's reference controller, which Debian has only in Open vSwitch's version.
        Path("controller").symlink_to("/usr/bin/ovs-testcontroller")
        os.environ["PATH"] += os.pathsep + os.getcwd()
        self.example("controllers.py")
        self.verdict()


class Roles(Network):
    def test_all_switches_of_a_small_network(self):
        self.network(LinearTopo(3))
        self.assertIn("3 agree", self.serves("h1").verdict.summary)

    def test_one_switch(self):
        self.network(SingleSwitchTopo(3), ipBase="192.168.7.0/24")
        self.assertEqual(self.serves("h1", switches=["s1"]).address, ("192.168.7.100", 7000))

    def test_leaves_of_a_tree(self):
        self.network(TreeTopo(2, 3))
        self.serves("h1", switches=["s2", "s3", "s4"], clients=["h1"], hosts=["h4", "h7"])

    def test_replicas_without_hosts(self):
        self.network(TreeTopo(3, 2), link=OVSLink)
        said = self.verdict("--switches s1,s2,s5 --hosts h8")
        self.assertIn("which deliver to service hosts: s7\n", said)
        self.assertIn("s1-s2 is a patch", self.refusal(self.faults("at: 1s, isolate: s1")))

    def test_two_clients_behind_a_router(self):
        self.prompt(sys.executable, "-c", EXAMPLE, EXAMPLES / "linuxrouter.py")
        self.assertIn("replicas cannot talk through a router", self.refusal("--switches s1,s2,s3"))
        self.assertIn("does not contain 10.0.0.7", self.refusal("--service 10.0.0.7:7000"))
        self.verdict("--clients h2,h3 " + self.faults("at: 100ms, loss: {link: h3-s1, probability: 20%}, for: 200ms"))
        self.verdict("--clients h2,h3 --workload redis")

    def test_an_untidy_network(self):
        topo = Topo()
        for number, name in enumerate(["a-long_name1", "s2", "s3"], start=1):
            topo.addSwitch(name, dpid=str(number))
        for host, switch in [("h1", "s2"), ("h1", "s3"), ("h2", "s3"), ("h3", "s3"), ("root", "s3")]:
            topo.addLink(topo.addHost(host, inNamespace=host != "root"), switch)
        topo.addLink("a-long_name1", "s2", intfName1="long1", port1=7, port2=9)
        topo.addLink("s2", "s3")
        topo.addLink("s2", "s3")
        net = self.network(topo, {"stp": True}, autoSetMacs=True)
        set_bridges("stp_enable=false", "rstp_enable=true")
        self.assertRegex(self.verdict(), r"spanning tree blocks: s2-s3(.2)?\n")
        self.assertIn("10.0.0.4 is the address of root-eth0", self.refusal("--service 10.0.0.4:7000"))
        net["h3"].setIP("10.0.0.2")
        self.assertRegex(self.refusal(""), r"attach: [^:]*10.0.0.2[^:]*; change that in Mininet")
        net.configLinkStatus("a-long_name1", "s2", "down")
        self.assertIn("because a link is down", self.refusal(""))

    def test_port_100_is_in_use(self):
        """By links, a client, a service host, and a host that takes no part."""
        topo = Topo()
        for name in ("s1", "s2", "s3", "s4"):
            topo.addSwitch(name)
        for host, switch, port in [("h1", "s1", 100), ("h2", "s2", 1), ("h3", "s3", 100), ("h4", "s4", 100)]:
            topo.addLink(topo.addHost(host), switch, port2=port)
        topo.addLink("s1", "s2", port1=101, port2=100)
        topo.addLink("s2", "s3", port1=2, port2=1)
        topo.addLink("s3", "s4", port1=2, port2=1)
        self.network(topo)
        fault = self.faults("at: 200ms, link-down: s1-s2, for: 300ms")
        self.verdict("--switches s1,s2,s3,s4 --clients h1 --hosts h2,h3 " + fault, "1s")
        self.verdict("--through-switches")


class Paths(Network):
    def test_a_blocked_port_is_avoided(self):
        net = self.network(Ring(3))
        net["s1"].vsctl("set bridge s1 other_config:stp-priority=4096")
        hasten_stp()
        self.serves("h3", leader="s2", clients=["h3"])

    def test_the_tree_changes(self):
        net = self.network(Ring(4))
        set_bridges("rstp_enable=true")
        with quorate.attach(net, switches=["s1", "s2", "s3"], clients=["h3"], hosts=["h1"]) as run:
            for number, link in enumerate([("s1", "s2"), ("s2", "s3"), ("s3", "s4"), ("s4", "s1")]):
                net.configLinkStatus(*link, "down")
                self.assertEqual(run.ask("h3", f"me {number + 1} put x 5", attempts=60), f"me {number + 1} ok")
                net.configLinkStatus(*link, "up")
        self.assertEqual((run.verdict.violations, run.verdict.linearizable), ([], True), run.verdict)

    def test_timeouts_fit_slow_links(self):
        topo = LinearTopo(2)
        topo.addLink(topo.addHost("h3"), topo.addSwitch("s3"))
        self.network(topo, link=partial(TCLink, bw=50))
        for switch in ("s2", "s3"):
            shell(f"ip link add {switch}-slow up type veth peer name {switch}-wire && ip link set {switch}-wire up")
            shell(f"ovs-vsctl add-port {switch} {switch}-slow")
        self.read_until(self.start([sys.executable, "-c", SLOW_WIRE, "s2-wire", "s3-wire", "0.15"]), "listening")
        said = self.verdict("--leader s3", "2s")
        round_trip = int(re.search(r"round trip between replicas takes up to (\d+)ms", said)[1])
        self.assertGreaterEqual(round_trip, 300)
        self.assertIn("s3 leads first", said)
        self.assertRegex(said, r"s3 \d+ \(leads\)")
        described = (self.directory / "fabric.yaml").read_text()
        self.assertIn(f"election: {10 * round_trip}..{20 * round_trip} ticks", described)
        self.assertIn("bandwidth: 50Mbit/s", described)
        self.assertIn("election timeout: 5s..10s", self.verdict("--election-timeout 5s"))


class Faults(Network):
    def test_a_partition_cuts_a_member_off(self):
        net = self.network(LinearTopo(3))
        before = state()
        attach = self.attach(*self.faults("at: 0s, partition: {from: [s1, s2], to: [s3]}").split())
        await_that(lambda: "mirred" in shell("tc filter show dev s3-eth2 egress"))
        self.assertEqual(quorate.Run(net, "10.0.0.100:7000").ask("h1", "me 1 put x 5"), "me 1 ok")
        self.assertEqual(net.ping(net.get("h1", "h3"), timeout="0.2"), 100)
        attach.terminate()
        self.assertRegex(self.finish(attach, 143), r"faults +1\n(.*\n)*history +linearizable\n(?!not checked)")
        self.assertEqual(state(), before)

    def test_clean_undoes_the_faults_of_links(self):
        net = self.network(LinearTopo(3), link=partial(TCLink, bw=10))
        before = state()
        loss, delay = "at: 0s, loss: {link: s2-s3, probability: 100%}", "at: 0s, delay: {link: h1-s1, extra: 80ms}"
        attach = self.attach(*self.faults(loss, delay).split())
        await_that(lambda: "mirred" in shell("tc filter show dev s1-eth1 egress"))
        await_that(lambda: "mirred" in shell("tc filter show dev s3-eth2 egress"))
        # Open vSwitch resets the traffic control of a port that has changed, when it next reads its database.
        shell("ip link set s1-eth1 down; ip link set s1-eth1 up; ovs-vsctl set bridge s1 external_ids:touched=yes")
        round_trips = re.findall(r"time=([\d.]+) ms", net["h1"].cmd("ping -c 1 -W 60 10.0.0.2"))
        self.assertGreaterEqual(float(round_trips[0]), 160)
        self.assertEqual(net.ping(net.get("h2", "h3"), timeout="0.2"), 100)
        attach.kill()
        attach.wait()
        self.assertEqual(command("attach", "--clean").returncode, 0)
        self.assertEqual(state(), before)
        await_that(lambda: net.pingAll(timeout="1") == 0)

    def test_a_frame_that_never_comes_is_left_out(self) -> None:
        self.network(LinearTopo(3))
        faults = self.faults(*(f"at: 0s, frames: {{link: s1-s2, drop: [{each}]}}" for each in ("s1/900000", "s2/1")))
        result = command("attach", "--mininet", "--duration", "3s", "--out", "run", *faults.split())
        self.assertEqual(result.returncode, 3, result.stdout + result.stderr)
        figures = json.loads(Path("run/live.json").read_text())["figures"]
        self.assertEqual((figures["faults"], figures["left out"]), ("1", "1 of 2 faults, whose turn did not come"))

    def test_random_faults_go_on_in_the_simulator(self):
        self.network(LinearTopo(3))
        said = self.verdict("--faults random --seed 3", "5s")
        self.assertRegex(said, r"faults +[1-9]")
        for label in ("simulate it", "other faults"):
            result = command(*shlex.split(re.search(label + " +(.*)", said)[1].replace("1..1000", "1..3"))[1:])
            self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        self.assertIn("do not fail in the simulator", command("shrink", self.directory).stderr)

    def play(self, name, duration, options=""):
        """On the network of fabrics/wan-three.yaml, with the further switches that some files name."""
        topo = quorate.WanThree()
        topo.addLink(topo.addSwitch("S4", dpid="14"), "S3")
        topo.addLink(topo.addSwitch("WAN1", dpid="15"), "S3")
        Mininet(topo, switch=quorate.QuorateSwitch, controller=None).start()
        file = FAULTS / f"{name}.yaml"
        said = self.verdict(f"--switches S1,S2,S3 --ingress WAN0 --faults {file} {options}", duration)
        self.assertRegex(said, rf"faults +{len(re.findall(r'at: [0-9]', file.read_text()))}\n")

    def test_clock_runs_away(self):
        self.play("clock-runs-away", "1s")

    def test_everything_live(self):
        self.play("everything-live", "24s")

    def test_fail_over(self) -> None:
        self.network(LinearTopo(3))
        # The run ends as soon as all faults are over and all requests are answered.
        said = self.verdict(f"--faults {FAULTS / 'fail-over.yaml'} --workload kv:requests=100,think=50ms", "5min")
        # The elections in the timeline come from the members' own recordings.
        leader, hit = "", []
        for line in gzip.decompress((Path(self.directory) / "timeline.jsonl.gz").read_bytes()).decode().splitlines():
            event = json.loads(line)
            if event.get("kind") == "election" and event["text"] == "leads":
                leader = event["node"]
            elif event.get("kind") == "fault" and re.match("(begins: )?crash ", event["text"]):
                hit.append(event["text"].split()[-1])
                self.assertEqual(hit[-1], leader or "s1", said)
        self.assertEqual(len(hit), 3, said)
        self.assertEqual(re.findall(r"roles +leader at \S+ crash (s\d)", said), hit)
        self.assertEqual(re.findall(r"crash: (\w+)", (Path(self.directory) / "faults.yaml").read_text()), hit)
        if hit[0] == "s1":  # The client's own switch. On a busy machine, another member may lead by then.
            self.assertRegex(said, r"long wait .*crash s")

    def test_hosts_fail(self):
        self.play("hosts-fail", "4s")

    def test_leader_dies(self):
        self.play("leader-dies", "4s")

    def test_power_cut(self):
        self.play("power-cut", "5s")

    def test_replace_a_switch(self):
        self.play("replace-a-switch", "3s", "--standby S4")

    def test_rolling_reboots(self):
        self.play("rolling-reboots", "3s")

    def test_rough_weather(self):
        self.play("rough-weather", "6s")


class Baselines(Network):
    """The service on hosts that the attachment adds."""

    ROLES = "--switches s2,s3,s4 --clients h1 "

    def latencies_ns(self) -> tuple[int, int]:
        """The last run's median, and that of a simulation of the fabric file that it has saved."""
        simulated = command("run", self.directory / "fabric.yaml", "--duration", "200ms", "--no-out", "--json")
        self.assertEqual(simulated.returncode, 0, simulated.stderr)
        live = json.loads((self.directory / "live.json").read_text())
        return live["latency-ns"]["p50"], json.loads(simulated.stdout)["latency-ns"]["p50"]

    def test_a_member_is_one_link_further_out(self) -> None:
        self.network(LinearTopo(4))
        for baseline, links in ("switches", 8), ("hosts", 12), ("unreplicated", 6), ("unreplicated-switch", 4):
            self.verdict(f"{self.ROLES} --link-delay 10ms --baseline {baseline}", "2s")
            live_ns, simulated_ns = self.latencies_ns()
            self.assertEqual(simulated_ns // 10_000_000, links, baseline)
            self.assertGreaterEqual(live_ns, links * 10_000_000, baseline)

    def test_a_sweep_predicts_each_point(self) -> None:
        self.network(runpy.run_path(str(POD))["Pod"]())
        before = state()
        options = (
            "--mininet --baseline hosts --vary paxos.leader=s1,s2 --set paxos.batch=4 --seeds 1 --duration 2s"
            " --out sweep -- --switches s1,s2,s3 --clients h4 --link-delay 10ms"
        )
        swept = command("sweep", *options.split())
        self.assertEqual(swept.returncode, 0, swept.stdout + swept.stderr)
        rows = list(csv.DictReader(Path("sweep/points.csv").read_text().splitlines()))
        self.assertEqual([row["driver"] for row in rows], ["mininet", "mininet", "simulator", "simulator"])
        for live, predicted in zip(rows[:2], rows[2:]):
            self.assertGreater(min(float(live["p50-ms"]), float(predicted["p50-ms"])), 120)
        self.assertRegex(swept.stdout, r"measured +cost: .*(link|client): ")
        self.assertRegex(Path("sweep/runs/2/fabric.yaml").read_text(), r"(?s)leader: \W?s2-host.*batch: 4")
        self.assertEqual(state(), before)

    def test_clients_offer_a_rate(self) -> None:
        self.network(LinearTopo(4))
        said = self.verdict(f"{self.ROLES} --workload kv:rate=100,requests=50 --warm-up 0s", "60s")
        self.assertRegex(said, r"(?s)operations +50 made.*offered .*sent late by.*from the planned time")
        rows = list(csv.DictReader((self.directory / "requests.csv").read_text().splitlines()))
        self.assertEqual(len(rows), 50)
        for row in rows:
            self.assertEqual(int(row["latency_ns"]), int(row["ended_ns"]) - int(row["planned_ns"]))

    def test_the_leader_fails_among_switches_with_several_hosts_or_none(self) -> None:
        self.network(TreeTopo(2, 3))
        crash = self.faults("at: 1s, crash: leader, for: 1s")
        self.assertIn("crash s1-host", self.verdict(f"--switches s1,s2,s3 --baseline hosts {crash}", "3s"))

    def test_clean_removes_the_shaped_links_and_hosts(self) -> None:
        self.network(LinearTopo(4), link=partial(TCLink, bw=10))
        before = state()
        self.assertIn("leave out --own-servers", self.refusal("--baseline hosts --own-servers"))
        attach = self.attach("--baseline", "hosts")
        self.assertIn("s2-host", bridges())
        for end in "q-s2.u", "q-s2.d":
            self.assertIn("rate 10Mbit", shell(f"tc class show dev {end}"))
        attach.kill()
        attach.wait()
        self.assertEqual(command("attach", "--clean").returncode, 0)
        self.assertEqual(state(), before)
        self.assertNotIn("sleep infinity", shell("ps -eo args"))


if __name__ == "__main__":
    unittest.main()
