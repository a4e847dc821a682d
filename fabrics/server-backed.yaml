# Two fast switches, and a server that takes over when the leader's switch is down.
#
#   client c1..c3 ── WAN0 ── S1 ── S2
#                      │     │      │      h1, h2 on S1; h3, h4 on S2; h5 on V1
#                      └──── V1 ────┘      a software switch on a server: slower, but always there
#
# S1 leads. When it stops responding, V1 is the first candidate and takes over; when S1 has followed
# again for 300 ticks without a gap, V1 hands the leadership back. docs/reference/keys.md explains every key.

fabric: server-backed

bfd: 100ms               # frames avoid a link or a switch that has fallen silent

service:
  ip: 10.0.0.100
  port: 7000
  delivery: packets

paxos:
  members: [S1, S2, V1]
  leader: S1
  backup: V1
  hand-back: 300 ticks
  tick: 1ms
  heartbeat: 10 ticks
  election: 60..150 ticks
  retransmit: 15 ticks

switches: [WAN0, S1, S2, V1]

hosts:
  - {clients: [c1, c2, c3], on: WAN0, latency: 400us..900us in order, bandwidth: 100Mbit/s}
  - {service-hosts: [h1, h2], on: S1, latency: 15us..25us in order}
  - {service-hosts: [h3, h4], on: S2, latency: 15us..25us in order}
  - {service-host: h5, on: V1, latency: 15us..25us in order}   # any two switches have most of the hosts

links:
  - {between: [WAN0, S1], latency: 300us..450us in order, bandwidth: 1Gbit/s}
  - {between: [S1, S2], latency: 80us..120us in order}
  - {between: [S1, V1], latency: 250us..600us in order, bandwidth: 1Gbit/s}
  - {between: [S2, V1], latency: 250us..600us in order, bandwidth: 1Gbit/s}
  - {between: [WAN0, V1], latency: 500us..900us in order, bandwidth: 1Gbit/s, backup: yes}
