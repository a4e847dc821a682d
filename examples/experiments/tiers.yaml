# A core switch with the client, and three branches of two switches, each with a server at its end.
# tiers.py is the same network for Mininet.
#
#          ┌── s4 ── s1 ── h1
#   h4 ── s7 ── s5 ── s2 ── h2
#          └── s6 ── s3 ── h3

fabric: tiers

paxos: {members: [s1, s2, s3, s4, s5, s6, s7], durability: volatile}

switches: [s1, s2, s3, s4, s5, s6, s7]

hosts:
  - {client: h4, on: s7, latency: 1ms}
  - {service-host: h1, on: s1, latency: 1ms}
  - {service-host: h2, on: s2, latency: 1ms}
  - {service-host: h3, on: s3, latency: 1ms}

links:
  - {between: [s7, s4], latency: 1ms}
  - {between: [s7, s5], latency: 1ms}
  - {between: [s7, s6], latency: 1ms}
  - {between: [s4, s1], latency: 1ms}
  - {between: [s5, s2], latency: 1ms}
  - {between: [s6, s3], latency: 1ms}
