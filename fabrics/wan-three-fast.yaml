# The switches of wan-three.yaml without disks, and with one service host each. Live, the kernel
# orders the packets, feeds the hosts and chooses the replies (docs/internals/fast-path.md).
#
#   client c1..c3 ── WAN0 ── S1 ── S2 ── S3        (S1─S3: backup link)
#                            │     │     │
#                            h1    h2    h3
#
# docs/reference/keys.md explains every key.

fabric: wan-three-fast

bfd: 100ms               # frames avoid a link or a switch that has fallen silent

service:
  ip: 10.0.0.100         # what clients send to; no host has this address
  port: 7000             # UDP
  delivery: packets      # every service host gets every packet, in the same order
  agree: majority        # the client gets the reply that a majority of all hosts have sent

paxos:
  members: [S1, S2, S3]
  leader: S1             # at first boot; later leaders are elected
  durability: volatile   # a member that restarts recovers from the others
  tick: 1ms
  heartbeat: 10 ticks
  election: 60..120 ticks
  retransmit: 15 ticks

switches: [WAN0, S1, S2, S3]

hosts:
  - {clients: [c1, c2, c3], on: WAN0, latency: 400us..900us in order, bandwidth: 100Mbit/s}
  - {service-hosts: [h1], on: S1, latency: 15us..25us in order}
  - {service-hosts: [h2], on: S2, latency: 15us..25us in order}
  - {service-hosts: [h3], on: S3, latency: 15us..25us in order}

links:
  - {between: [WAN0, S1], latency: 300us..450us in order, bandwidth: 1Gbit/s}
  - {between: [S1, S2], latency: 80us..120us in order}
  - {between: [S2, S3], latency: 80us..120us in order}
  - {between: [S1, S3], latency: 150us..210us in order, backup: yes}
