# Three switches that order packets with Paxos, and a WAN switch where clients come in.
#
#   client c1..c3 ── WAN0 ── S1 ── S2 ── S3        (S1─S3: backup link)
#                            │     │     │
#                          h1..h3 h4..h6 h7..h9    service hosts, three per switch
#
# Each member has a disk and stores its promises and votes before it sends them, so even if all lose power at once, nothing that
# was ordered is lost, and every service host gets every packet. (wan-three-volatile.yaml has no disks.)
#
# docs/reference/keys.md explains every key.

fabric: wan-three

bfd: 100ms               # frames avoid a link or a switch that has fallen silent

service:
  ip: 10.0.0.100         # what clients send to; no host has this address
  port: 7000             # UDP
  delivery: packets      # every service host gets every packet, in the same order
  agree: majority        # the client gets the reply that a majority of all hosts have sent

paxos:
  members: [S1, S2, S3]
  leader: S1             # at first boot; later leaders are elected
  durability: durable    # promises and votes survive a crash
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
