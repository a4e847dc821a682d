# Five Paxos switches in a leaf–spine: each leaf is linked to both spines, so that any one link or
# spine may fail without cutting a leaf off. The WAN switch, where clients come in, is linked to both
# spines; service hosts are on the leaves. Members are durable, as in wan-three.yaml: the service hosts of a switch that
# forgot what it had ordered could not get the packets that they missed.
#
#              c1..c4
#                │
#              WAN0
#             ╱    ╲
#           P1      P2          spines
#          ╱│╲      ╱│╲
#         L1 L2 L3 (each on both)   leaves
#         │  │  │
#       h1,h2 h3,h4 h5,h6       service hosts, two per leaf
#
# docs/reference/keys.md explains every key.

fabric: leaf-spine-five

bfd: 100ms               # frames avoid a link or a switch that has fallen silent

service:
  ip: 10.0.0.100
  port: 7000
  delivery: packets
  agree: majority

paxos:
  members: [P1, P2, L1, L2, L3]
  leader: P1
  durability: durable
  tick: 1ms
  heartbeat: 10 ticks
  election: 60..120 ticks
  retransmit: 15 ticks

switches: [WAN0, P1, P2, L1, L2, L3]

hosts:
  - {clients: [c1, c2, c3, c4], on: WAN0, latency: 200us..500us in order, bandwidth: 1Gbit/s}
  - {service-hosts: [h1, h2], on: L1, latency: 10us..20us in order, bandwidth: 10Gbit/s}
  - {service-hosts: [h3, h4], on: L2, latency: 10us..20us in order, bandwidth: 10Gbit/s}
  - {service-hosts: [h5, h6], on: L3, latency: 10us..20us in order, bandwidth: 10Gbit/s}

links:
  - {between: [WAN0, P1], latency: {shape: exponential, mean: 260us, min: 200us, in-order: yes}}
  - {between: [WAN0, P2], latency: {shape: exponential, mean: 260us, min: 200us, in-order: yes}, backup: yes}
  - {between: [L1, P1], latency: 30us..50us in order, bandwidth: 40Gbit/s}
  - {between: [L1, P2], latency: 30us..50us in order, bandwidth: 40Gbit/s}
  - {between: [L2, P1], latency: 30us..50us in order, bandwidth: 40Gbit/s}
  - {between: [L2, P2], latency: 30us..50us in order, bandwidth: 40Gbit/s}
  - {between: [L3, P1], latency: 30us..50us in order, bandwidth: 40Gbit/s}
  - {between: [L3, P2], latency: 30us..50us in order, bandwidth: 40Gbit/s}
