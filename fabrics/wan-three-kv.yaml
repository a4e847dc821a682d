# The switches of wan-three.yaml, but the service is a key-value store inside the switches' replicas:
# an ordered request is a command that each replica applies, and its result is the reply. It is on the
# disks of a majority before its client is answered.
#
#   client c1..c3 ── WAN0 ── S1 ── S2 ── S3        (S1─S3: backup link)
#
# docs/reference/keys.md explains every key.

fabric: wan-three-kv

bfd: 100ms               # frames avoid a link or a switch that has fallen silent

service:
  ip: 10.0.0.100
  port: 7000
  delivery: state machine

paxos:
  members: [S1, S2, S3]
  leader: S1
  durability: durable
  disk: {sync: 50us..200us, capacity: 536870912 bytes}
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
