# The switches of wan-three-kv.yaml, but without disks: a switch that restarts has
# lost its memory, and recovers its state from the others.
#
#   client c1..c3 ── WAN0 ── S1 ── S2 ── S3        (S1─S3: backup link)
#
# docs/guarantees/recovery.md says what that is good for, docs/reference/keys.md explains every key.

fabric: wan-three-volatile

bfd: 100ms               # frames avoid a link or a switch that has fallen silent

service:
  ip: 10.0.0.100
  port: 7000
  delivery: state machine

paxos:
  members: [S1, S2, S3]
  leader: S1
  durability: volatile
  tick: 1ms
  heartbeat: 10 ticks
  election: 60..120 ticks
  retransmit: 15 ticks

switches: [WAN0, S1, S2, S3]

hosts:
  - {clients: [c1, c2, c3], on: WAN0, latency: 400us..900us in order, bandwidth: 100Mbit/s}

links:
  - {between: [WAN0, S1], latency: 300us..450us in order, bandwidth: 1Gbit/s}
  - {between: [S1, S2], latency: 80us..120us in order}
  - {between: [S2, S3], latency: 80us..120us in order}
  - {between: [S1, S3], latency: 150us..210us in order, backup: yes}
