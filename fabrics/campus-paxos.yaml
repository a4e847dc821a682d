# Everything in one fabric: a campus whose switches replicate a service and sample its votes
# (docs/files/networks.md).
#
#            web  s1               core, east and west are a Paxos group; s1, s2, s3 run the service
#              core ==== lobby     c1 and c2 use it, and are ordinary hosts too
#             /    \     c1 c2 g2
#          east -- west            VLAN 10  staff    10.0.1.0/24  c1 c2 h1 h2
#     s2 h1 g1     s3 h2           VLAN 20  servers  10.0.2.0/24  web
#                                  VLAN 30  guests   10.0.3.0/24  g1 g2, not routed

fabric: campus-paxos

bfd: 100ms               # frames avoid a link or a switch that has fallen silent

switches: [core, east, west, lobby]

paxos:
  members: [core, east, west]

service: {ip: 10.0.8.100}

hosts:
  - {client: c1, on: lobby, ip: 10.0.1.21/24, gateway: 10.0.1.1, latency: 400us..900us in order}
  - {client: c2, on: lobby, ip: 10.0.1.22/24, gateway: 10.0.1.1, latency: 400us..900us in order}
  - {service-host: s1, on: core, ip: 10.0.8.1}
  - {service-host: s2, on: east, ip: 10.0.8.2}
  - {service-host: s3, on: west, ip: 10.0.8.3}
  - {host: h1, on: east, ip: 10.0.1.11/24, gateway: 10.0.1.1}
  - {host: h2, on: west, ip: dhcp}
  - {host: web, on: core, ip: 10.0.2.8/24, gateway: 10.0.2.1, listen: tcp/8080}
  - {host: g1, on: east, ip: dhcp}
  - {host: g2, on: lobby, ip: dhcp}

links:
  - between: [lobby, core]
  - between: [lobby, core]
  - between: [core, east]
  - between: [core, west]
  - between: [east, west]

pipeline:
  admission: {table: 0, goto: [ordering, forwarding, classifier]}
  ordering: {table: 1, goto: forwarding}
  forwarding: {table: 2}
  classifier: {table: 5, goto: VLAN}
  VLAN:
    table: 10
    goto: [DHCP, DNAT]
    config:
      access: {c1: 10, c2: 10, h1: 10, h2: 10, web: 20, g1: 30, g2: 30}
  DHCP:
    table: 12
    terminates: yes
    goto: L2
    config:
      pools:
        - {vlan: 10, server: 10.0.1.1/24, range: 10.0.1.100-10.0.1.199}
        - {vlan: 30, server: 10.0.3.1/24, range: 10.0.3.100-10.0.3.199}
  DNAT:
    table: 14
    goto: L2
    config:
      forward:
        - {protocol: tcp, from: "10.0.9.9:80", to: "10.0.2.8:8080"}
  L2: {table: 16, terminates: yes, goto: [ARP, L3]}
  ARP: {table: 18}
  L3:
    table: 20
    lookup: L2
    config:
      gateways:
        - {vlan: 10, address: 10.0.1.1/24}
        - {vlan: 20, address: 10.0.2.1/24}

sampling:
  flows:
    - {name: votes, match: "dl_type=LEARN", one-in: 100}
    - {name: web, match: "tcp,tp_dst=8080", table: 16, on: core, one-in: 1}

expect:
  - {from: all, to: all}
  - {from: [g1, g2], to: all, reach: no}
  - {from: all, to: [g1, g2], reach: no}
  - {from: [g1, g2], to: [g1, g2]}
  - {from: [c1, c2, h1, h2], to: 10.0.9.9, port: tcp/80}
  - {from: [g1, g2], to: 10.0.9.9, port: tcp/80, reach: no}
