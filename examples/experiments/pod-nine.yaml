# The network of pod.yaml, with nine top-of-rack switches. The costs are assumptions.

fabric: pod-nine

cost: {member: 10us, host: 10us}

service: {delivery: state machine}

paxos:
  members: [T1, T2, T3, T4, T5, T6, T7, T8, T9]
  durability: volatile
  batch: 1                     # each request has its own messages, as in the papers

switches: [E, C, T1, T2, T3, T4, T5, T6, T7, T8, T9]

hosts:
  - {client: c1, on: E, latency: 10us, bandwidth: 10Gbit/s}
  - {service-host: h1, on: T1, latency: 50us, bandwidth: 10Gbit/s}
  - {service-host: h2, on: T2, latency: 50us, bandwidth: 10Gbit/s}
  - {service-host: h3, on: T3, latency: 50us, bandwidth: 10Gbit/s}
  - {service-host: h4, on: T4, latency: 50us, bandwidth: 10Gbit/s}
  - {service-host: h5, on: T5, latency: 50us, bandwidth: 10Gbit/s}
  - {service-host: h6, on: T6, latency: 50us, bandwidth: 10Gbit/s}
  - {service-host: h7, on: T7, latency: 50us, bandwidth: 10Gbit/s}
  - {service-host: h8, on: T8, latency: 50us, bandwidth: 10Gbit/s}
  - {service-host: h9, on: T9, latency: 50us, bandwidth: 10Gbit/s}

links:
  - {between: [E, C], latency: 100us}
  - {between: [C, T1], latency: 100us}
  - {between: [C, T2], latency: 100us}
  - {between: [C, T3], latency: 100us}
  - {between: [C, T4], latency: 100us}
  - {between: [C, T5], latency: 100us}
  - {between: [C, T6], latency: 100us}
  - {between: [C, T7], latency: 100us}
  - {between: [C, T8], latency: 100us}
  - {between: [C, T9], latency: 100us}
