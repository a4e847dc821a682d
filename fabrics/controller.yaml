# The controller of `quorate control`, whole: three controllers, a store of three nodes, and three
# machines with Open vSwitch. Tenants, their networks and their guests are drawn from the seed
# (docs/internals/controller-simulator.md). It runs in the simulator only.
#
#   D1 D2 D3 ── back ── C1 C2 C3 ── underlay ── S1 S2 S3       (D1, D2, D3: linked to each other; so are S1, S2, S3)
#
# Each machine is the one host on a switch of its own, and faults name that switch.

fabric: controller

service: {machine: controller}

paxos:                                       # the store's nodes
  members: [D1, D2, D3]
  durability: durable
  disk: {sync: 200us..2ms}
  tick: 50ms
  election: 20..40 ticks
  heartbeat: 2 ticks

switches: [D1, D2, D3, back, C1, C2, C3, underlay, S1, S2, S3]

hosts:
  - {service-host: store1, on: D1}           # a node of the store
  - {service-host: store2, on: D2}
  - {service-host: store3, on: D3}
  - {client: control1, on: C1}               # a controller
  - {client: control2, on: C2}
  - {client: control3, on: C3}
  - {host: ovs1, on: S1}                     # Open vSwitch, with guests
  - {host: ovs2, on: S2}
  - {host: ovs3, on: S3}

links:
  - {between: [D1, D2], latency: 100us..300us in order}
  - {between: [D1, D3], latency: 100us..300us in order}
  - {between: [D2, D3], latency: 100us..300us in order}
  - {between: [D1, back], latency: 100us}
  - {between: [D2, back], latency: 100us}
  - {between: [D3, back], latency: 100us}
  - {between: [C1, back], latency: 200us..2ms in order}
  - {between: [C2, back], latency: 200us..2ms in order}
  - {between: [C3, back], latency: 200us..2ms in order}
  - {between: [C1, underlay], latency: 200us..2ms in order}
  - {between: [C2, underlay], latency: 200us..2ms in order}
  - {between: [C3, underlay], latency: 200us..2ms in order}
  - {between: [S1, underlay], latency: 100us}
  - {between: [S2, underlay], latency: 100us}
  - {between: [S3, underlay], latency: 100us}
  - {between: [S1, S2], latency: 100us}      # tunnels, which can so fail without the controllers
  - {between: [S1, S3], latency: 100us}
  - {between: [S2, S3], latency: 100us}
