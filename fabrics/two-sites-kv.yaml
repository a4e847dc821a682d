# A key-value store inside five switches, with clients at two sites: those on the left enter at WAN0 and reach the
# spine P1 first, those on the right enter at WAN1 and P2. So when P1 is cut off from the other members and is deposed,
# the left site still sends requests to it, while the new leader serves the right site.
#
#    c1,c2 ── WAN0 ── P1       P2 ── WAN1 ── c3,c4
#                     ╱│╲     ╱│╲
#                    L1 L2 L3 (each on both)
#
# Reads take no slot. docs/reference/keys.md explains every key.

fabric: two-sites-kv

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

switches: [WAN0, WAN1, P1, P2, L1, L2, L3]

hosts:
  - {clients: [c1, c2], on: WAN0, latency: 200us..500us in order, bandwidth: 1Gbit/s}
  - {clients: [c3, c4], on: WAN1, latency: 200us..500us in order, bandwidth: 1Gbit/s}

links:
  - {between: [WAN0, P1], latency: {shape: exponential, mean: 260us, min: 200us, in-order: yes}}
  - {between: [WAN1, P2], latency: {shape: exponential, mean: 260us, min: 200us, in-order: yes}}
  - {between: [L1, P1], latency: 30us..50us in order, bandwidth: 40Gbit/s}
  - {between: [L1, P2], latency: 30us..50us in order, bandwidth: 40Gbit/s}
  - {between: [L2, P1], latency: 30us..50us in order, bandwidth: 40Gbit/s}
  - {between: [L2, P2], latency: 30us..50us in order, bandwidth: 40Gbit/s}
  - {between: [L3, P1], latency: 30us..50us in order, bandwidth: 40Gbit/s}
  - {between: [L3, P2], latency: 30us..50us in order, bandwidth: 40Gbit/s}
