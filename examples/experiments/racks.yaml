# Nine racks with one host each, and clients at the core. The hosts are the members.
#
#   c1 --50us-- core --100us-- R1 … R9 --50us-- h1 … h9
#
# The costs are our choice, and not measured. Switches take no time, like those in hardware.

fabric: racks

cost: {host: {receive: 2us, send: 2us}}

service: {delivery: packets}

paxos:
  members: [h1, h2, h3, h4, h5, h6, h7, h8, h9]

switches: [core, R1, R2, R3, R4, R5, R6, R7, R8, R9]

hosts:
  - {client: c1, on: core, latency: 50us, bandwidth: unlimited}
  - {service-host: h1, on: R1, latency: 50us, bandwidth: unlimited}
  - {service-host: h2, on: R2, latency: 50us, bandwidth: unlimited}
  - {service-host: h3, on: R3, latency: 50us, bandwidth: unlimited}
  - {service-host: h4, on: R4, latency: 50us, bandwidth: unlimited}
  - {service-host: h5, on: R5, latency: 50us, bandwidth: unlimited}
  - {service-host: h6, on: R6, latency: 50us, bandwidth: unlimited}
  - {service-host: h7, on: R7, latency: 50us, bandwidth: unlimited}
  - {service-host: h8, on: R8, latency: 50us, bandwidth: unlimited}
  - {service-host: h9, on: R9, latency: 50us, bandwidth: unlimited}

links:
  - {between: [core, R1], latency: 100us, bandwidth: unlimited}
  - {between: [core, R2], latency: 100us, bandwidth: unlimited}
  - {between: [core, R3], latency: 100us, bandwidth: unlimited}
  - {between: [core, R4], latency: 100us, bandwidth: unlimited}
  - {between: [core, R5], latency: 100us, bandwidth: unlimited}
  - {between: [core, R6], latency: 100us, bandwidth: unlimited}
  - {between: [core, R7], latency: 100us, bandwidth: unlimited}
  - {between: [core, R8], latency: 100us, bandwidth: unlimited}
  - {between: [core, R9], latency: 100us, bandwidth: unlimited}
