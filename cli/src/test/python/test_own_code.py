"""A user's protocol and service beside a Mininet. OwnProtocolIT passes the folder of the classes."""

import sys
import unittest
from functools import partial

from mininet.net import Mininet
from mininet.node import OVSSwitch
from mininet.topo import LinearTopo
from test_attach import command

CLASSES = sys.argv.pop(1)


class OwnCode(unittest.TestCase):
    def test_attach(self):
        switch = partial(OVSSwitch, datapath="user", failMode="standalone")
        net = Mininet(LinearTopo(4), switch=switch, controller=None)
        net.start()
        self.addCleanup(net.stop)
        run = command(
            *["attach", "--mininet", "--switches=s2,s3,s4", "--clients=h1", "--duration=2s", "--out=run"],
            f"--protocol={CLASSES}:thesis.Order",
            f"--set=service.class={CLASSES}:thesis.Tickets",
        )
        self.assertEqual(run.returncode, 0, run.stdout + run.stderr)
        print(run.stdout)

        curve = f"--curve=mine=--protocol {CLASSES}:thesis.Order"
        roles = ["--", "--switches=s2,s3,s4", "--clients=h1"]
        sweep = command("sweep", "--mininet", curve, "--vary=clients=1", "--seeds=1", "--duration=1s", *roles)
        self.assertEqual(sweep.returncode, 0, sweep.stdout + sweep.stderr)
        self.assertIn("predicted p50", sweep.stdout)


if __name__ == "__main__":
    unittest.main()
