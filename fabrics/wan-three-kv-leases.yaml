# A key-value store inside three switches, as in wan-three-kv.yaml, with clients at both ends:
#
#   client c1 ── WAN0 ── S1 ── S2 ── S3 ── WAN1 ── clients c2, c3       (S1─S3: backup link)
#
# Reads take no slot. While the leader holds a lease from enough members to block any election, it
# answers reads alone; otherwise it asks a quorum first. That is safe as long as every clock stays within the drift bound:
# 40 ticks of a clock that is at most 5% fast are worth 34 of one that is at most 5% slow.
#
# docs/reference/keys.md explains every key, docs/guarantees/consensus.md what the bound means.

fabric: wan-three-kv-leases

bfd: 100ms               # frames avoid a link or a switch that has fallen silent

service:
  ip: 10.0.0.100
  port: 7000
  delivery: state machine

paxos:
  members: [S1, S2, S3]
  leader: S1
  tick: 1ms
  heartbeat: 10 ticks
  election: 60..120 ticks
  retransmit: 15 ticks
  reads: lease
  lease: 40 ticks
  drift: 5%

switches: [WAN0, S1, S2, S3, WAN1]

hosts:
  - {client: c1, on: WAN0, latency: 400us..900us in order, bandwidth: 100Mbit/s}
  - {clients: [c2, c3], on: WAN1, latency: 400us..900us in order, bandwidth: 100Mbit/s}

links:
  - {between: [WAN0, S1], latency: 300us..450us in order, bandwidth: 1Gbit/s}
  - {between: [WAN1, S3], latency: 300us..450us in order, bandwidth: 1Gbit/s}
  - {between: [S1, S2], latency: 80us..120us in order}
  - {between: [S2, S3], latency: 80us..120us in order}
  - {between: [S1, S3], latency: 150us..210us in order, backup: yes}
