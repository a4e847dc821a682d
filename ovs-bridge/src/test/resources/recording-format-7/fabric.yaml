fabric: one-member
mtu: 1500 bytes

service:
  ip: 10.0.0.100
  mac: "02:00:0a:00:00:64"
  port: 7000
  delivery: packets
  agree: majority

paxos:
  group: 1
  members: [S1]
  leader: S1
  tick: 1ms
  heartbeat: 10 ticks
  election: 60..120 ticks
  retransmit: 15 ticks
  window: 65536 slots
  phase1: 1 members
  phase2: 1 members
  sessions: 65536 sessions
  in-flight: 16777216 slots
  batch: 1 values
  durability: durable
  disk: {sync: 50us..200us, capacity: 536870912 bytes}
  hand-back: never
  reads: log

switches:
  - {name: W, ports: {1: S1, 2: c1}}
  - {name: S1, ports: {1: W, 2: h1}}

hosts:
  - {client: c1, on: W, ip: 10.0.0.1, mac: "02:00:0a:00:00:01"}
  - {service-host: h1, on: S1, ip: 10.0.0.2, mac: "02:00:0a:00:00:02"}

links:
  - name: W-S1
    between: [W, S1]
    latency: 100us
    bandwidth: 10Gbit/s
    queue: 256 frames
    loss: 0%
  - name: c1-W
    between: [c1, W]
    latency: 20us
    bandwidth: 1Gbit/s
    queue: 256 frames
    loss: 0%
  - name: h1-S1
    between: [h1, S1]
    latency: 20us
    bandwidth: 1Gbit/s
    queue: 256 frames
    loss: 0%
