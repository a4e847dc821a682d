# Three switches with a server each, and two clients behind a fourth.
fabric: dhcp
# Frames avoid a switch that has fallen silent. A shorter interval costs Open vSwitch more processor time.
bfd: 500ms
service: {ip: 10.0.0.100, port: 67}
paxos: {members: [S1, S2, S3], durability: durable, heartbeat: 50 ticks, election: 300..600 ticks}
switches: [WAN0, S1, S2, S3]
hosts:
  - {clients: [c1, c2], on: WAN0}
  - {service-host: h1, on: S1}
  - {service-host: h2, on: S2}
  - {service-host: h3, on: S3}
links: [{between: [WAN0, S1]}, {between: [WAN0, S2]}, {between: [S1, S2]}, {between: [S2, S3]}, {between: [S1, S3]}]
