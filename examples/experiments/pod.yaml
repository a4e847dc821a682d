# A data centre's pod: clients at an edge switch, and three top-of-rack switches with one host each.
#
#   c1 --10us-- E --100us-- C --100us-- T1, T2, T3 --50us-- h1, h2, h3
#
# The costs are assumptions. Switches and hosts get the same cost, because they run the same code.
# The queues hold a frame of each client: after a lost proposal, all waiting replies leave at once.

fabric: pod

cost: {member: 10us, host: 10us}

service: {delivery: state machine}

paxos:
  members: [T1, T2, T3]
  durability: volatile
  batch: 1                     # each request has its own messages, as in the papers

switches: [E, C, T1, T2, T3]

hosts:
  - {client: c1, on: E, latency: 10us, bandwidth: 10Gbit/s, queue: 4096}
  - {service-host: h1, on: T1, latency: 50us, bandwidth: 10Gbit/s}
  - {service-host: h2, on: T2, latency: 50us, bandwidth: 10Gbit/s}
  - {service-host: h3, on: T3, latency: 50us, bandwidth: 10Gbit/s}

links:
  - {between: [E, C], latency: 100us, queue: 4096}
  - {between: [C, T1], latency: 100us, queue: 4096}
  - {between: [C, T2], latency: 100us, queue: 4096}
  - {between: [C, T3], latency: 100us, queue: 4096}
