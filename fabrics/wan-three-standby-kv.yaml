# The switches of wan-three-standby.yaml, but the service is a key-value store inside the switches' replicas,
# and they are volatile: a member that joins gets the state from the others, and so does one that starts
# again. S5 is a learner from the start and has no vote.
#
#   client c1..c3 ── WAN0 ── S1 ── S2 ── S3 ── S4 ── S5      (backup links S1─S3, S1─S5)
#
# docs/guarantees/consensus.md says how a group changes.

fabric: wan-three-standby-kv

bfd: 100ms               # frames avoid a link or a switch that has fallen silent

service:
  ip: 10.0.0.100
  port: 7000
  delivery: state machine

paxos:
  members: [S1, S2, S3, S4, S5]
  standby: S4
  learners: S5
  leader: S1
  durability: volatile
  window: 1024 slots
  tick: 1ms
  heartbeat: 10 ticks
  election: 60..120 ticks
  retransmit: 15 ticks

switches: [WAN0, S1, S2, S3, S4, S5]

hosts:
  - {clients: [c1, c2, c3], on: WAN0, latency: 400us..900us in order, bandwidth: 100Mbit/s}

links:
  - {between: [WAN0, S1], latency: 300us..450us in order, bandwidth: 1Gbit/s}
  - {between: [S1, S2], latency: 80us..120us in order}
  - {between: [S2, S3], latency: 80us..120us in order}
  - {between: [S3, S4], latency: 80us..120us in order}
  - {between: [S4, S5], latency: 80us..120us in order}
  - {between: [S1, S3], latency: 150us..210us in order, backup: yes}
  - {between: [S1, S5], latency: 150us..210us in order, backup: yes}
