#!/usr/bin/python3
"""Replicates a key-value service in Mininet, takes a link down, and prints the verdict.

    sudo mininet/example.py
"""

from mininet.net import Mininet

import quorate


def main() -> None:
    net = Mininet(topo=quorate.WanThree(), switch=quorate.QuorateSwitch, host=quorate.QuorateHost, controller=None)
    net.start()
    try:
        with quorate.attach(net, switches=["S1", "S2", "S3"], ingress=["WAN0"]) as run:
            print(run.ask("c1", "example 1 append names Beowulf,"))
            net.configLinkStatus("S1", "S2", "down")
            print(run.ask("c2", "example 2 append names Grendel,"))
            net.configLinkStatus("S1", "S2", "up")
            print(run.ask("c3", "example 3 append names Hrothgar,"))
    finally:
        net.stop()
    print(run.verdict)


if __name__ == "__main__":
    main()
