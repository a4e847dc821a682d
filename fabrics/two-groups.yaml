# Two services on the same five switches, each ordered by a Paxos group of its own. S3 is in both.
#
#               ┌──────────── WAN0 ────────────┐        clients c1, c2 use both services
#               │              ·               │
#              S1 ──── S2 ──── S3 ──── S4 ──── S5       (WAN0─S3: backup link)
#              h1      h2    h3  g1    g2      g3       h: the first service, g: the second
#              └─── group 1 ───┘
#                              └─── group 2 ───┘
#
# docs/reference/keys.md explains every key.

fabric: two-groups

bfd: 100ms               # frames avoid a link or a switch that has fallen silent

paxos:
  - group: 1
    members: [S1, S2, S3]
    leader: S1
    service: {ip: 10.0.0.100, port: 7000}
  - group: 2
    members: [S3, S4, S5]
    leader: S5
    service: {ip: 10.0.0.200, port: 7000}

switches: [WAN0, S1, S2, S3, S4, S5]

hosts:
  - {clients: [c1, c2], on: WAN0, latency: 400us..900us in order, bandwidth: 100Mbit/s}
  - {service-host: h1, on: S1, latency: 15us..25us in order}
  - {service-host: h2, on: S2, latency: 15us..25us in order}
  - {service-host: h3, on: S3, group: 1, latency: 15us..25us in order}
  - {service-host: g1, on: S3, group: 2, latency: 15us..25us in order}
  - {service-host: g2, on: S4, latency: 15us..25us in order}
  - {service-host: g3, on: S5, latency: 15us..25us in order}

links:
  - {between: [WAN0, S1], latency: 300us..450us in order, bandwidth: 1Gbit/s}
  - {between: [WAN0, S5], latency: 300us..450us in order, bandwidth: 1Gbit/s}
  - {between: [S1, S2], latency: 80us..120us in order}
  - {between: [S2, S3], latency: 80us..120us in order}
  - {between: [S3, S4], latency: 80us..120us in order}
  - {between: [S4, S5], latency: 80us..120us in order}
  - {between: [WAN0, S3], latency: 300us..450us in order, bandwidth: 1Gbit/s, backup: yes}
