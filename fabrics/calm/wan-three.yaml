# The switches of wan-three.yaml, with a heartbeat only every 400 seconds. A shorter run sees none: all
# traffic is caused by requests, so every flow entry counts the same in the simulator and on real switches
# (docs/run/live.md, "Does it agree with the simulator?"). Not for use where a leader may fail: no member would notice for that long.
#
#   client c1 ── WAN0 ── S1 ── S2 ── S3        (S1─S3: backup link)
#                        │     │     │
#                      h1..h3 h4..h6 h7..h9    service hosts, three per switch

fabric: wan-three-calm

service:
  ip: 10.0.0.100
  port: 7000
  delivery: packets

paxos:
  members: [S1, S2, S3]
  leader: S1
  tick: 1ms
  heartbeat: 400000 ticks
  election: 800000..1000000 ticks
  retransmit: 1000000 ticks      # nothing is retransmitted: a frame lost on a link stops the run

switches: [WAN0, S1, S2, S3]

hosts:
  - {client: c1, on: WAN0, latency: 400us..900us in order, bandwidth: 100Mbit/s}
  - {service-hosts: [h1, h2, h3], on: S1, latency: 15us..25us in order}
  - {service-hosts: [h4, h5, h6], on: S2, latency: 15us..25us in order}
  - {service-hosts: [h7, h8, h9], on: S3, latency: 15us..25us in order}

links:
  - {between: [WAN0, S1], latency: 300us..450us in order, bandwidth: 1Gbit/s}
  - {between: [S1, S2], latency: 80us..120us in order}
  - {between: [S2, S3], latency: 80us..120us in order}
  - {between: [S1, S3], latency: 150us..210us in order, backup: yes}
