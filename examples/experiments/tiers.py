"""The network of tiers.yaml, for `mn --custom tiers.py --topo tiers`."""

from mininet.topo import Topo


class Tiers(Topo):
    def build(self) -> None:
        core = self.addSwitch("s7")
        self.addLink(self.addHost("h4"), core)
        for number in 1, 2, 3:
            middle, rack = self.addSwitch(f"s{number + 3}"), self.addSwitch(f"s{number}")
            self.addLink(core, middle)
            self.addLink(middle, rack)
            self.addLink(self.addHost(f"h{number}"), rack)


topos = {"tiers": Tiers}
