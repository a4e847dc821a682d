"""The network of pod.yaml, for `mn --custom pod.py --topo pod`. s1 to s3 are the top-of-rack switches."""

from mininet.topo import Topo


class Pod(Topo):
    def build(self) -> None:
        core, edge = self.addSwitch("s4"), self.addSwitch("s5")
        self.addLink(edge, core)
        self.addLink(self.addHost("h4"), edge)
        for number in 1, 2, 3:
            rack = self.addSwitch(f"s{number}")
            self.addLink(core, rack)
            self.addLink(self.addHost(f"h{number}"), rack)


topos = {"pod": Pod}
