# The switches of leaf-spine-five.yaml, but the service is a key-value store inside the switches' replicas.
# Reads take no slot: the leader confirms its leadership in a heartbeat round, which many reads share.
#
#              c1..c4
#                │
#              WAN0
#             ╱    ╲
#           P1      P2          spines
#          ╱│╲      ╱│╲
#         L1 L2 L3 (each on both)   leaves
#
# docs/reference/keys.md explains every key.

fabric: leaf-spine-five-kv

bfd: 100ms               # frames avoid a link or a switch that has fallen silent

service:
  ip: 10.0.0.100
  port: 7000
  delivery: state machine

paxos:
  members: [P1, P2, L1, L2, L3]
  leader: P1
  tick: 1ms
  heartbeat: 10 ticks
  election: 60..120 ticks
  retransmit: 15 ticks
  reads: index

switches: [WAN0, P1, P2, L1, L2, L3]

hosts:
  - {clients: [c1, c2, c3, c4], on: WAN0, latency: 200us..500us in order, bandwidth: 1Gbit/s}

links:
  - {between: [WAN0, P1], latency: {shape: exponential, mean: 260us, min: 200us, in-order: yes}}
  - {between: [WAN0, P2], latency: {shape: exponential, mean: 260us, min: 200us, in-order: yes}, backup: yes}
  - {between: [L1, P1], latency: 30us..50us in order, bandwidth: 40Gbit/s}
  - {between: [L1, P2], latency: 30us..50us in order, bandwidth: 40Gbit/s}
  - {between: [L2, P1], latency: 30us..50us in order, bandwidth: 40Gbit/s}
  - {between: [L2, P2], latency: 30us..50us in order, bandwidth: 40Gbit/s}
  - {between: [L3, P1], latency: 30us..50us in order, bandwidth: 40Gbit/s}
  - {between: [L3, P2], latency: 30us..50us in order, bandwidth: 40Gbit/s}
