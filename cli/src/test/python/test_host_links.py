"""The order of requests on the links of service hosts. AttachHostsIT runs each test by itself."""

import os
import sys
import time
import unittest

from mininet.link import TCLink
from mininet.node import Node
from mininet.topo import LinearTopo
from test_attach import command
from test_networks import Network, shell

import quorate

# Sends into the queues of some ports from one processor, as the kernel's datapath does with other traffic.
OTHER_TRAFFIC = """
import os, socket, sys, time
os.sched_setaffinity(0, [int(sys.argv[1])])
wire = socket.socket(socket.AF_PACKET, socket.SOCK_RAW)
while True:
    time.sleep(0.0005)
    for port in sys.argv[2:]:
        wire.sendto(bytes([2] * 12) + b"\\x88\\xb6" + bytes(200), (port, 0))
"""

NUMBER_SENDER = """
import socket, time
wire = socket.socket(socket.AF_PACKET, socket.SOCK_RAW)
while True:
    time.sleep(0.05)
    wire.sendto(bytes([255] * 6 + [2] * 6) + b"\\x88\\xb6" + b"%-50d" % time.monotonic_ns(), ("s2-eth1", 0))
"""

NUMBER_READER = """
import socket
wire = socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, socket.htons(0x88B6))
print("listening", flush=True)
while True:
    print(int(wire.recv(99)), flush=True)
"""

SAME_ORDER = r"hosts +3 received \d+ packets, all the same in the same order"


def in_sysfs(node: Node, line: str) -> str:
    script = f"mount -t sysfs none /tmp && cd /tmp/class/net/{node}-eth*[01]/queues/rx-0 && {line}"
    return shell(f"nsenter -t {node.pid} -n unshare --mount sh -c '{script}'")


class Order(Network):
    def shaped(self) -> None:
        self.network(LinearTopo(4), link=lambda *ends, **more: TCLink(*ends, bw=20, **more))

    def test_a_rate_and_other_traffic(self) -> None:
        self.shaped()
        for processor in sorted(os.sched_getaffinity(0))[:2]:
            self.start([sys.executable, "-c", OTHER_TRAFFIC, str(processor), "s2-eth1", "s3-eth1", "s4-eth1"])
        said = self.verdict("--election-timeout 5s --workload kv:clients=64,think=0ms,timeout=10s", "20s")
        self.assertRegex(said, SAME_ORDER)

    def test_the_end_of_a_delay(self) -> None:
        net = self.network(LinearTopo(3))
        receiver = self.start([sys.executable, "-c", NUMBER_READER], net["h2"].popen)
        self.read_until(receiver, "listening\n")
        attach = self.attach(*self.faults("at: 0s, for: 5s, delay: {link: h2-s2, extra: 1s}").split())
        self.start([sys.executable, "-c", NUMBER_SENDER])
        self.read_until(attach, "+1s ends")
        ended_ns = time.monotonic_ns()
        stamps = [0]
        while stamps[-1] < ended_ns + 2_000_000_000:
            stamps.append(int(receiver.stdout.readline()))
        self.assertTrue(stamps == sorted(stamps), "a frame has overtaken those in the relay")

    def test_what_reorders_is_refused(self) -> None:
        self.shaped()
        fault = self.faults("at: 0s, reordering: {link: h3-s3, probability: 10%, hold: 2ms}")
        self.assertIn("h3-s3 leads to a service host", self.refusal(fault))
        shell("tc filter add dev s2-eth1 parent 5: u32 match u32 0 0 classid 5:1")
        self.assertRegex(self.refusal(""), "the link h2-s2 .* s2-eth1 has a filter")
        self.verdict("--deterministic --election-timeout 5s " + fault)

    def test_a_link_is_reshaped(self) -> None:
        self.shaped()
        attach = self.attach("--election-timeout", "5s")
        self.net["s2"].intf("s2-eth1").config(bw=5, use_tbf=True)
        shell("tc filter add dev s1-eth1 parent 5: u32 match u32 0 0 classid 5:1")
        self.assertEqual(quorate.Run(self.net, "10.0.0.100:7000").ask("h1", "me 1 put x 5", timeout=60), "me 1 ok")
        shell("tc filter add dev s3-eth1 parent 5: u32 match u32 0 0 classid 5:1")
        summary = " ".join(self.finish(attach, 3).split())
        self.assertIn("the run was ended, because the link h3-s3 now has a filter", summary)

    def test_the_steering_is_restored(self) -> None:
        nodes = self.network(LinearTopo(3)).get("h2", "s2", "h3")
        in_sysfs(nodes[0], "echo 1 >rps_cpus; echo 16 >rps_flow_cnt")
        before = [in_sysfs(each, "cat rps_*") for each in nodes]
        attach = self.attach()
        for each in nodes:
            processors, flows = in_sysfs(each, "cat rps_cpus rps_flow_cnt").replace(",", "").split()
            self.assertEqual((bin(int(processors, 16)).count("1"), flows), (1, "0"))
        attach.kill()
        attach.wait()
        self.assertEqual(command("attach", "--clean").returncode, 0)
        self.assertEqual([in_sysfs(each, "cat rps_*") for each in nodes], before)
        self.assertNotIn("tc monitor", shell("ps -eo args"))


if __name__ == "__main__":
    unittest.main()
