"""What needs a distribution's kernel. UsersKernelIT runs each test in a guest of its own, and shows what it prints."""

import re
import subprocess
import unittest
from pathlib import Path

from test_attach import await_that
from test_pages import Typing, bash, block

SHAPED = "--link tc,bw=20,delay=1ms"
KEA = "examples/servers/dhcp/fabric.yaml --server examples/servers/dhcp/serve"


class Guest(Typing):
    def show(self, line, code=0):
        """Prints a command's output as it comes, since the guest takes minutes."""
        print("$", line.strip(), flush=True)
        process, printed = self.start(bash(line)), ""
        for each in process.stdout:
            print(each, end="", flush=True)
            printed += each
        self.assertEqual(process.wait(), code, printed)
        return printed

    def mininet(self, line):
        self.mn = self.start(bash(line), stdin=subprocess.PIPE)
        self.read_until(self.mn, "mininet> ")
        self.assertIn("system@ovs-system", self.type("ovs-appctl dpif/show"))
        self.assertRegex(self.type("tc qdisc show dev s2-eth2"), r"netem .* delay 1ms")

    def prompt(self, line):
        print(line, file=self.mn.stdin, flush=True)
        return self.read_until(self.mn, "mininet> ")

    def assert_fine(self, summary):
        self.assertRegex(summary, r"history +linearizable")
        self.assertRegex(summary, r"hosts +\d received [\d,]+ packets, all the same in the same order")

    def test_the_kernel_answers_a_live_run(self):
        self.assertNotRegex(self.show("quorate doctor"), "fast path|ovs-vswitchd|netem|datapath=user")
        summary = self.show("quorate live run fabrics/wan-three.yaml --duration 5s --workload kv:think=20ms")
        self.assert_fine(summary)
        self.assertRegex(summary, r"fast path .* answered (9\d|100)%")

    def test_the_readme_on_shaped_links_beside_iperf(self):
        mn, attach = block("../README.md", "sudo mn").splitlines()
        self.mininet(f"{mn.replace('linear,3', 'linear,4')} {SHAPED}")
        self.assertIn("tcp:", self.type("ovs-vsctl get-controller s1"))
        # Two streams fill each link that leads to a service host, from senders on different processors.
        for processor, (sender, receiver) in enumerate((("h1", "h4"), ("h3", "h2"))):
            self.prompt(f"{receiver} iperf --server >/dev/null &")
            self.prompt(f"{receiver} until ss -ltn | grep -q :5001; do sleep 0.1; done")
            self.prompt(f"{sender} taskset -c {processor} iperf -c {receiver} -t 3600 -i 1 >{sender}.iperf &")
        reports = [Path("h1.iperf"), Path("h3.iperf")]
        await_that(lambda: all(each.exists() and "bits/sec" in each.read_text() for each in reports))
        self.assert_fine(self.show(attach))
        for sender in "h1", "h3":
            self.assertIn("Running", self.prompt(f"{sender} jobs"))

    def slow_paths(self):
        """Packet-outs, and frames that the kernel's datapath has passed up."""
        packet_outs = self.type("ovs-appctl coverage/read-counter ofproto_packet_out")
        return int(packet_outs), int(re.search(r"missed:(\d+)", self.type("ovs-appctl dpctl/show"))[1])

    def test_a_request_needs_no_packet_out_and_no_upcall(self):
        self.mininet(f"{block('run/attach.md', 'sudo mn').strip()} {SHAPED}")
        before = self.slow_paths()
        summary = self.show("quorate attach --mininet --duration 600s --workload kv:clients=1,requests=1000,think=0ms")
        added = [now - then for now, then in zip(self.slow_paths(), before)]
        print("packet-outs and upcalls:", added)
        self.assert_fine(summary)
        self.assertNotIn("go through the switches", summary)
        self.assertLess(max(added), 500)  # The start has some, and so has each new flow of the datapath.

    def assert_survives_faults(self):
        summary = self.show(block("run/attach.md", "until Ctrl-C").splitlines()[1])
        self.assert_fine(summary)
        self.assertRegex(summary, r"faults +4\n")
        await_that(lambda: " 0% dropped" in self.prompt("pingall"))

    def test_faults_with_a_controller(self):
        self.mininet(f"{block('run/attach.md', 'sudo mn').strip()} {SHAPED}")
        self.assertIn("tcp:", self.type("ovs-vsctl get-controller s1"))
        self.assert_survives_faults()

    def test_faults_without_a_controller(self):
        # Plain mn chooses these options if no controller is installed.
        self.mininet(f"{block('run/attach.md', 'sudo mn').strip()} {SHAPED} --switch ovsbr --controller none")
        self.assert_survives_faults()

    def test_apparmor(self):
        self.type("apparmor_parser --skip-cache /etc/apparmor.d/usr.sbin.kea-*")
        self.assertIn("the profile kea-dhcp4", self.show("quorate doctor"))
        refusal = self.show(f"quorate live up {KEA}", code=2)
        self.assertIn("the profile kea-dhcp4", refusal)
        self.assertIn("kea-dhcp4 (enforce)", Path("/sys/kernel/security/apparmor/profiles").read_text())
        self.show(re.search("aa-complain [^\\s;]+", refusal)[0])
        self.show(f"quorate live up {KEA}")
        self.show("ip netns exec q-dhcp-c1 examples/servers/dhcp/client")


if __name__ == "__main__":
    unittest.main()
