# wan-three.yaml, whose switches sample three flows. docs/files/sampling.md explains how.

fabric: wan-three-sampled

bfd: 100ms               # frames avoid a link or a switch that has fallen silent

sampling:
  collector: 127.0.0.1:6343   # where `quorate collect` listens
  header: 128 bytes
  counters: 10s
  flows:
    - {name: service, match: "udp,tp_dst=7000", one-in: 64}
    - {name: votes, match: "dl_type=LEARN", on: [S1, S2], one-in: 1000}
    - {name: lost, match: dropped, one-in: 1}

service:
  ip: 10.0.0.100
  port: 7000
  delivery: packets

paxos:
  members: [S1, S2, S3]
  leader: S1
  durability: durable
  tick: 1ms
  heartbeat: 10 ticks
  election: 60..120 ticks
  retransmit: 15 ticks

switches: [WAN0, S1, S2, S3]

hosts:
  - {clients: [c1, c2, c3], on: WAN0, latency: 400us..900us in order, bandwidth: 100Mbit/s}
  - {service-hosts: [h1, h2, h3], on: S1, latency: 15us..25us in order}
  - {service-hosts: [h4, h5, h6], on: S2, latency: 15us..25us in order}
  - {service-hosts: [h7, h8, h9], on: S3, latency: 15us..25us in order}

links:
  - {between: [WAN0, S1], latency: 300us..450us in order, bandwidth: 1Gbit/s}
  - {between: [S1, S2], latency: 80us..120us in order}
  - {between: [S2, S3], latency: 80us..120us in order}
  - {between: [S1, S3], latency: 150us..210us in order, backup: yes}
