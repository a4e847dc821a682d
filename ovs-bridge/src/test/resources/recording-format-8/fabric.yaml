fabric: redis
mtu: 1500 bytes

service:
  ip: 10.0.0.100
  mac: "02:00:0a:00:00:64"
  port: 6379
  delivery: packets
  agree: majority

paxos:
  group: 1
  members: [S1, S2, S3]
  leader: S1
  tick: 1ms
  heartbeat: 50 ticks
  election: 300..600 ticks
  retransmit: 15 ticks
  window: 8192 slots
  phase1: 2 members
  phase2: 2 members
  sessions: 65536 sessions
  in-flight: 16777216 slots
  batch: 1 values
  durability: durable
  disk: {sync: 50us..200us, capacity: 536870912 bytes}
  hand-back: never
  reads: log

switches:
  - {name: WAN0, ports: {1: S1, 2: S2, 3: c1, 4: c2}}
  - {name: S1, ports: {1: WAN0, 2: S2, 3: S3, 4: h1}}
  - {name: S2, ports: {1: WAN0, 2: S1, 3: S3, 4: h2}}
  - {name: S3, ports: {1: S2, 2: S1, 3: h3}}

hosts:
  - {client: c1, on: WAN0, ip: 10.0.0.1, mac: "02:00:0a:00:00:01"}
  - {client: c2, on: WAN0, ip: 10.0.0.2, mac: "02:00:0a:00:00:02"}
  - {service-host: h1, on: S1, ip: 10.0.0.3, mac: "02:00:0a:00:00:03"}
  - {service-host: h2, on: S2, ip: 10.0.0.4, mac: "02:00:0a:00:00:04"}
  - {service-host: h3, on: S3, ip: 10.0.0.5, mac: "02:00:0a:00:00:05"}

links:
  - name: WAN0-S1
    between: [WAN0, S1]
    latency: 100us
    bandwidth: 10Gbit/s
    queue: 256 frames
    loss: 0%
  - name: WAN0-S2
    between: [WAN0, S2]
    latency: 100us
    bandwidth: 10Gbit/s
    queue: 256 frames
    loss: 0%
  - name: S1-S2
    between: [S1, S2]
    latency: 100us
    bandwidth: 10Gbit/s
    queue: 256 frames
    loss: 0%
  - name: S2-S3
    between: [S2, S3]
    latency: 100us
    bandwidth: 10Gbit/s
    queue: 256 frames
    loss: 0%
  - name: S1-S3
    between: [S1, S3]
    latency: 100us
    bandwidth: 10Gbit/s
    queue: 256 frames
    loss: 0%
  - name: c1-WAN0
    between: [c1, WAN0]
    latency: 20us
    bandwidth: 1Gbit/s
    queue: 256 frames
    loss: 0%
  - name: c2-WAN0
    between: [c2, WAN0]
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
  - name: h2-S2
    between: [h2, S2]
    latency: 20us
    bandwidth: 1Gbit/s
    queue: 256 frames
    loss: 0%
  - name: h3-S3
    between: [h3, S3]
    latency: 20us
    bandwidth: 1Gbit/s
    queue: 256 frames
    loss: 0%
