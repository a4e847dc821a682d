fabric: wan-three
mtu: 1500 bytes

service:
  ip: 10.0.0.100
  mac: "02:00:0a:00:00:64"
  port: 7000
  delivery: packets
  agree: 1

paxos:
  group: 1
  members: [S1, S2, S3]
  leader: S1
  tick: 1ms
  heartbeat: 10 ticks
  election: 60..120 ticks
  retransmit: 15 ticks
  window: 65536 slots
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
  - {name: WAN0, ports: {1: S1, 2: c1, 3: c2, 4: c3}}
  - {name: S1, ports: {1: WAN0, 2: S2, 3: S3, 4: h1, 5: h2, 6: h3}}
  - {name: S2, ports: {1: S1, 2: S3, 3: h4, 4: h5, 5: h6}}
  - {name: S3, ports: {1: S2, 2: S1, 3: h7, 4: h8, 5: h9}}

hosts:
  - {client: c1, on: WAN0, ip: 10.0.0.1, mac: "02:00:0a:00:00:01"}
  - {client: c2, on: WAN0, ip: 10.0.0.2, mac: "02:00:0a:00:00:02"}
  - {client: c3, on: WAN0, ip: 10.0.0.3, mac: "02:00:0a:00:00:03"}
  - {service-host: h1, on: S1, ip: 10.0.0.4, mac: "02:00:0a:00:00:04"}
  - {service-host: h2, on: S1, ip: 10.0.0.5, mac: "02:00:0a:00:00:05"}
  - {service-host: h3, on: S1, ip: 10.0.0.6, mac: "02:00:0a:00:00:06"}
  - {service-host: h4, on: S2, ip: 10.0.0.7, mac: "02:00:0a:00:00:07"}
  - {service-host: h5, on: S2, ip: 10.0.0.8, mac: "02:00:0a:00:00:08"}
  - {service-host: h6, on: S2, ip: 10.0.0.9, mac: "02:00:0a:00:00:09"}
  - {service-host: h7, on: S3, ip: 10.0.0.10, mac: "02:00:0a:00:00:0a"}
  - {service-host: h8, on: S3, ip: 10.0.0.11, mac: "02:00:0a:00:00:0b"}
  - {service-host: h9, on: S3, ip: 10.0.0.12, mac: "02:00:0a:00:00:0c"}

links:
  - name: WAN0-S1
    between: [WAN0, S1]
    latency: 300us..450us
    bandwidth: 1Gbit/s
    queue: 256 frames
    loss: 0%
  - name: S1-S2
    between: [S1, S2]
    latency: 80us..120us
    bandwidth: 10Gbit/s
    queue: 256 frames
    loss: 0%
  - name: S2-S3
    between: [S2, S3]
    latency: 80us..120us
    bandwidth: 10Gbit/s
    queue: 256 frames
    loss: 0%
  - name: S1-S3
    between: [S1, S3]
    latency: 150us..210us
    bandwidth: 10Gbit/s
    queue: 256 frames
    loss: 0%
    backup: yes
  - name: c1-WAN0
    between: [c1, WAN0]
    latency: 400us..900us
    bandwidth: 100Mbit/s
    queue: 256 frames
    loss: 0%
  - name: c2-WAN0
    between: [c2, WAN0]
    latency: 400us..900us
    bandwidth: 100Mbit/s
    queue: 256 frames
    loss: 0%
  - name: c3-WAN0
    between: [c3, WAN0]
    latency: 400us..900us
    bandwidth: 100Mbit/s
    queue: 256 frames
    loss: 0%
  - name: h1-S1
    between: [h1, S1]
    latency: 15us..25us
    bandwidth: 1Gbit/s
    queue: 256 frames
    loss: 0%
  - name: h2-S1
    between: [h2, S1]
    latency: 15us..25us
    bandwidth: 1Gbit/s
    queue: 256 frames
    loss: 0%
  - name: h3-S1
    between: [h3, S1]
    latency: 15us..25us
    bandwidth: 1Gbit/s
    queue: 256 frames
    loss: 0%
  - name: h4-S2
    between: [h4, S2]
    latency: 15us..25us
    bandwidth: 1Gbit/s
    queue: 256 frames
    loss: 0%
  - name: h5-S2
    between: [h5, S2]
    latency: 15us..25us
    bandwidth: 1Gbit/s
    queue: 256 frames
    loss: 0%
  - name: h6-S2
    between: [h6, S2]
    latency: 15us..25us
    bandwidth: 1Gbit/s
    queue: 256 frames
    loss: 0%
  - name: h7-S3
    between: [h7, S3]
    latency: 15us..25us
    bandwidth: 1Gbit/s
    queue: 256 frames
    loss: 0%
  - name: h8-S3
    between: [h8, S3]
    latency: 15us..25us
    bandwidth: 1Gbit/s
    queue: 256 frames
    loss: 0%
  - name: h9-S3
    between: [h9, S3]
    latency: 15us..25us
    bandwidth: 1Gbit/s
    queue: 256 frames
    loss: 0%
