"""Hosts with several interfaces, and unusual names. AttachHostsIT runs each test by itself."""

import shlex
import sys
import unittest
from pathlib import Path

from mininet.topo import LinearTopo, Topo
from test_attach import SERVER, await_that, command
from test_networks import Network, shell

import quorate

# Repeats a request until it is answered, and prints the source of each reply.
SOURCES = """
import select, socket, sys
client = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
for _ in range(12):
    client.sendto(sys.argv[1].encode(), (sys.argv[2], 7000))
    if select.select([client], [], [], 10)[0]:
        break
while select.select([client], [], [], 2)[0]:
    print(client.recvfrom(99)[1][0])
"""

PATIENT = "--election-timeout 5s"


class Routes(Network):
    def sources(self, client: str, number: int, service: str = "10.0.0.100") -> set[str]:
        words = [sys.executable, "-c", SOURCES, f"{client} {number} put x 5", service]
        return set(self.net[client].popen(words).communicate()[0].decode().split())

    def rules(self) -> list[str]:
        return [each.cmd("ip rule; ip -4 route show table all") for each in self.net.hosts]

    def three_links_each(self) -> None:
        """h2 and h3 are on s2, s3 and s4, in one subnet. The clients h1 and h4 are on s1, which joins those."""
        topo = Topo()
        core = topo.addSwitch("s1")
        for name in "h1", "h2", "h3", "h4":
            topo.addHost(name)
        topo.addLink("h1", core)
        topo.addLink("h4", core)
        for n in 2, 3, 4:
            topo.addLink(topo.addSwitch(f"s{n}"), core)
            for host in 2, 3:
                topo.addLink(f"h{host}", f"s{n}", params1={"ip": f"10.0.{n}.{host}/8"})
        for host in self.network(topo).get("h2", "h3"):
            host.cmd("for each in 0 1 2; do ethtool -K", f"{host}-eth$each tx off; done")

    def test_no_reply_passes_the_vote(self) -> None:
        self.three_links_each()
        self.net["h2"].cmd("ip route add 10.0.0.1 dev h2-eth2 table 7; ip rule add ipproto udp sport 7000 table 7")
        self.net["h2"].cmd("ip route add 10.0.0.4 dev h2-eth0")
        before = self.rules()
        with quorate.attach(self.net, clients=["h1", "h4"], election_timeout="5s", out="run") as run:
            self.assertEqual([self.sources("h1", 1), self.sources("h4", 1)], 2 * [{"10.0.0.100"}])
            self.net["h3"].cmd("for each in 0 1 2; do ip route append 10.0.0.$((3 * each + 1)) dev h3-eth$each; done")
            self.assertEqual([self.sources("h1", 2), self.sources("h4", 2)], 2 * [{"10.0.0.100"}])
            self.net["h3"].cmd("for each in 1 4 7; do ip route del 10.0.0.$each; done")
        self.assertTrue(run.verdict.ok, run.verdict)
        self.assertIn("service-host: h2, on: s4", Path("run/fabric.yaml").read_text())
        self.assertEqual(self.rules(), before)

    def test_a_link_goes_down_and_up(self) -> None:
        self.three_links_each()
        host = self.net["h2"]
        for each in self.net.get("h2", "h3"):
            bound = SERVER.replace('""', repr(each.IP()))
            self.read_until(self.start([sys.executable, "-c", bound, "5"], each.popen), "listening")
        attach = self.attach("--own-servers", "--clients", "h1", "--hosts", "h2,h3", *PATIENT.split())
        self.net.configLinkStatus("h2", "s2", "down")
        self.assertNotIn(" dev ", host.cmd("ip route get 10.0.0.1 ipproto udp sport 7000"))
        self.net.configLinkStatus("h2", "s2", "up")
        await_that(lambda: "h2-eth0" in host.cmd("ip route get 10.0.0.1 ipproto udp sport 7000"))
        self.assertEqual(self.sources("h1", 1), {"10.0.0.100"})
        attach.kill()
        attach.wait()
        self.assertEqual(command("attach", "--clean").returncode, 0)
        self.assertEqual([len(each.cmd("ip rule").splitlines()) for each in self.net.hosts], [3] * 4)
        self.assertNotIn("ip monitor", shell("ps -eo args"))

    def test_a_rule_that_comes_first_is_refused(self) -> None:
        self.three_links_each()
        self.net["h3"].cmd("ip route add 10.0.0.4 dev h3-eth0 table 7; ip rule add priority 0 table 7")
        before = self.rules()
        self.assertIn("h3 does not route the service's packets by h3-eth1", self.refusal("--clients h1,h4"))
        self.assertEqual(self.rules(), before)

    def test_containers(self) -> None:
        """Each host forwards, and has a default route to a bridge of Linux."""
        net = self.network(LinearTopo(4))
        shell("ip link add docker0 up type bridge && ip address add 172.17.0.1/16 dev docker0")
        for n, host in enumerate(net.hosts, start=2):
            shell(f"ip link add out{n} up master docker0 type veth peer name eth0 netns {host.pid}")
            host.cmd(f"ip address add 172.17.0.{n}/16 dev eth0; ip link set eth0 up")
            host.cmd("ip route add default via 172.17.0.1; sysctl net.ipv4.ip_forward=1")
        self.assertIn("service hosts: h2, h3, h4 ", self.verdict(PATIENT + " --service 192.168.9.9:7000"))

    def test_a_management_network(self) -> None:
        """It has the hosts' first interfaces, and one host more."""
        topo = Topo()
        topo.addLink(topo.addHost("monitor", ip="172.16.0.9/24"), topo.addSwitch("mgmt0", dpid="99"))
        for n in range(1, 5):
            topo.addLink(topo.addHost(f"h{n}", ip=f"172.16.0.{n}/24"), "mgmt0")
            topo.addLink(f"h{n}", topo.addSwitch(f"s{n}"), params1={"ip": f"10.0.0.{n}/24"})
            if n > 1:
                topo.addLink(f"s{n - 1}", f"s{n}")
        self.network(topo)
        said = self.verdict(PATIENT)
        self.assertIn("replicas: s1, s2, s3, s4 ", said)
        self.assertIn("service hosts: h2, h3, h4 (--hosts), at 10.0.0.100", said)


class Names(Network):
    def star(self, core: str, edges: list[str], hosts: list[str]) -> None:
        topo = Topo()
        topo.addSwitch(core, dpid="9")
        for number, (edge, host) in enumerate(zip(edges, hosts), start=1):
            topo.addLink(topo.addSwitch(edge, dpid=str(number)), core)
            topo.addLink(topo.addHost(host), edge)
        self.network(topo)

    def succeeds(self, *words: object) -> str:
        result = command(*words)
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        return result.stdout

    def read_again(self, said: str) -> None:
        self.assert_readable(self.directory)
        self.succeeds(*shlex.split(said.split("simulate it")[1].splitlines()[0])[1:])
        self.succeeds("view", self.directory, "--out", "page.html")

    def test_numbers(self) -> None:
        self.star("1001", ["3001", "2", "0_1_1"], ["0_0_1", "007", "1-2"])
        faults = self.faults("at: 0.2s, link-down: 1001-2, for: 0.2s", "at: 0s, delay: {link: 0_0_1-3001, extra: 1ms}")
        self.read_again(self.verdict(f"{PATIENT} --leader 2 --clients 0_0_1 {faults}", "2s"))
        fabric = self.directory / "fabric.yaml"
        self.assertIn("ports 1=1001 2=0_0_1 ", self.succeeds("flows", fabric, "--switch", "3001"))
        self.succeeds("sweep", fabric, *"--vary paxos.leader=2,1001 --seeds 1 --duration 100ms --out sweep".split())

    def test_words_and_signs(self) -> None:
        self.star("local", ["Köln", "s1", "S1"], ["controller", "Zürich", "a+b@c=d"])
        self.read_again(self.verdict(f"{PATIENT} --clients Zürich", "1s"))


if __name__ == "__main__":
    unittest.main()
