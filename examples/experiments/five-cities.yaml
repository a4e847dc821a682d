# Five cities, each with a switch and a host. The clients are in London.
#
#   Tokyo --55ms-- Portland --35ms-- NewYork --35ms-- London --8ms-- Frankfurt
#                                       └────────────42ms────────────────┘
#
# The latencies and the costs are assumptions.

fabric: five-cities

cost: {member: 10us, host: 10us}

service: {delivery: state machine}

paxos:
  members: [London, Frankfurt, NewYork, Portland, Tokyo]
  durability: volatile
  heartbeat: 50 ticks
  election: 1000..2000 ticks   # more than two round trips between any two members
  retransmit: 400 ticks

switches: [London, Frankfurt, NewYork, Portland, Tokyo]

hosts:
  - {client: c1, on: London, latency: 500us}
  - {service-host: h1, on: London, latency: 500us}
  - {service-host: h2, on: Frankfurt, latency: 500us}
  - {service-host: h3, on: NewYork, latency: 500us}
  - {service-host: h4, on: Portland, latency: 500us}
  - {service-host: h5, on: Tokyo, latency: 500us}

links:
  - {between: [London, Frankfurt], latency: 8ms}
  - {between: [London, NewYork], latency: 35ms}
  - {between: [Frankfurt, NewYork], latency: 42ms}
  - {between: [NewYork, Portland], latency: 35ms}
  - {between: [Portland, Tokyo], latency: 55ms}
