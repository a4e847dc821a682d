"""By default, most of our frames go past the user's switches. The user's network must still act on them."""

import json
import re
import unittest
from functools import partial

from mininet.link import TCLink
from mininet.topo import LinearTopo
from test_attach import await_that
from test_networks import Network, bridges, shell

import quorate

REQUESTS = "--election-timeout 5s --workload kv:clients=1,requests=200,think=0ms,timeout=10s"


def frames_in_switches():
    """Open vSwitch counts only what its datapath has read."""
    return sum(map(int, re.search(r"lookups: hit:(\d+) missed:(\d+)", shell("ovs-appctl dpctl/show")).groups()))


def count(attach, options):
    before = frames_in_switches()
    attach(f"{REQUESTS} {options}", "60s")
    return frames_in_switches() - before


class PastSwitches(Network):
    def test_most_frames_go_past_unless_the_user_wants_to_watch(self):
        self.network(LinearTopo(4))
        self.assertLess(2 * count(self.verdict, ""), count(self.verdict, "--through-switches"))

    def test_three_of_four_switches_vote(self):
        self.network(LinearTopo(4))
        self.assertRegex(self.verdict(), r"(?s)replicas: s2, s3, s4 .*clients: h1 .*service hosts: h2, h3, h4 ")

    def test_a_slow_link_limits_the_rate(self):
        self.network(LinearTopo(4), link=partial(TCLink, bw=100))
        self.net["s3"].intf("s3-eth1").config(bw=1)
        self.net["s4"].intf("s4-eth1").config(bw=1)
        load = "kv:clients=32,think=0ms,reads=0,puts=100,appends=0,cas=0,deletes=0,keys=1000,bytes=200,timeout=10s"
        self.verdict(f"--election-timeout 5s --workload {load}", "4s")
        rate = json.loads((self.directory / "live.json").read_text())["answers-per-second"]
        self.assertLess(rate, 1_000_000 / 8 / 200)

    def test_a_flow_of_the_user_drops_our_frames(self):
        self.network(LinearTopo(4))
        with quorate.attach(self.net) as run:
            self.assertEqual(run.ask("h1", "me 1 put x 5"), "me 1 ok")
            shell("ovs-ofctl add-flow s2 cookie=7,priority=65535,in_port=2,actions=drop")
            numbers = iter(range(1, 1000))
            await_that(lambda: not self.is_answered(run, f"you{next(numbers)} 1 get x"))
            self.assertRegex(shell("ovs-ofctl dump-flows s2 cookie=7/-1"), r"n_packets=[1-9]")
            shell("ovs-ofctl del-flows s2 cookie=7/-1")
            self.assertEqual(run.ask("h1", "me 2 get x", attempts=60), "me 2 ok 5")

    def is_answered(self, run, request):
        try:
            return bool(run.ask("h1", request, timeout=2, attempts=1))
        except TimeoutError:
            return False

    def test_several_client_hosts_have_one_history(self):
        self.network(LinearTopo(3, 2))
        with quorate.attach(self.net, clients=["h1s1", "h1s2", "h1s3"]) as run:
            for number, host in enumerate(["h1s1", "h1s3", "h1s2", "h1s1"]):
                self.assertEqual(run.ask(host, f"w{number} 1 put x {number}"), f"w{number} 1 ok")
                self.assertEqual(run.ask("h1s2", f"r{number} 1 get x"), f"r{number} 1 ok {number}")
        self.assertTrue(run.verdict.linearizable)
        self.assertRegex(run.verdict.summary, r"8 sent, 8 received")

    def test_a_port_with_another_xdp_program(self):
        self.network(LinearTopo(3))
        holder = self.start(["python3", "-c", HOLDS_XDP, "s2-eth1"])
        self.read_until(holder, "attached\n")
        self.assertRegex(self.verdict(), r"all frames go through the switches.*s2-eth1")
        self.assertEqual(bridges(), ["s1", "s2", "s3"])


# Puts an XDP program that passes everything onto an interface, for as long as it runs.
HOLDS_XDP = """
import ctypes, platform, socket, struct, sys, time
call = ctypes.CDLL(None, use_errno=True).syscall
def bpf(command, attribute):
    result = call({"x86_64": 321, "aarch64": 280}[platform.machine()], command, attribute.ljust(128, b"\\0"), 128)
    assert result >= 0, ctypes.get_errno()
    return result
code = ctypes.create_string_buffer(struct.pack("<BBhiBBhi", 0xB7, 0, 0, 2, 0x95, 0, 0, 0))
licence = ctypes.create_string_buffer(b"GPL")
program = bpf(5, struct.pack("<IIQQ", 6, 2, ctypes.addressof(code), ctypes.addressof(licence)))
bpf(28, struct.pack("<IIII", program, socket.if_nametoindex(sys.argv[1]), 37, 2))
print("attached", flush=True)
time.sleep(3600)
"""

if __name__ == "__main__":
    unittest.main()
