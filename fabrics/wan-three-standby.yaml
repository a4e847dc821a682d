# The switches of wan-three.yaml and two on standby: S4 and S5 run replicas and play no role, until the
# group is changed.
#
#   client c1..c3 ── WAN0 ── S1 ── S2 ── S3 ── S4 ── S5
#                            └──────┬─────┘      │     │        backup links S1─S3, S1─S5
#                         h1 (S1)  h2 (S2)  h3 (S3)  h4 (S4)  h5 (S5)
#
# faults/replace-a-switch.yaml replaces S2; docs/guarantees/consensus.md says how a group changes.

fabric: wan-three-standby

bfd: 100ms               # frames avoid a link or a switch that has fallen silent

service:
  ip: 10.0.0.100
  port: 7000
  delivery: packets

paxos:
  members: [S1, S2, S3, S4, S5]     # all that may ever belong to the group
  standby: [S4, S5]                 # these play no role at first
  leader: S1
  tick: 1ms
  heartbeat: 10 ticks
  election: 60..120 ticks
  retransmit: 15 ticks

switches: [WAN0, S1, S2, S3, S4, S5]

hosts:
  - {clients: [c1, c2, c3], on: WAN0, latency: 400us..900us in order, bandwidth: 100Mbit/s}
  - {service-host: h1, on: S1, latency: 15us..25us in order}
  - {service-host: h2, on: S2, latency: 15us..25us in order}
  - {service-host: h3, on: S3, latency: 15us..25us in order}
  - {service-host: h4, on: S4, latency: 15us..25us in order}
  - {service-host: h5, on: S5, latency: 15us..25us in order}

links:
  - {between: [WAN0, S1], latency: 300us..450us in order, bandwidth: 1Gbit/s}
  - {between: [S1, S2], latency: 80us..120us in order}
  - {between: [S2, S3], latency: 80us..120us in order}
  - {between: [S3, S4], latency: 80us..120us in order}
  - {between: [S4, S5], latency: 80us..120us in order}
  - {between: [S1, S3], latency: 150us..210us in order, backup: yes}
  - {between: [S1, S5], latency: 150us..210us in order, backup: yes}
