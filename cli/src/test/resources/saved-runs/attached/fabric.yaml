fabric: mininet
mtu: 1500 bytes

service:
  ip: 10.0.0.100
  mac: "02:00:0a:00:00:64"
  port: 7000
  delivery: packets
  agree: 1

paxos:
  group: 1
  members: [s1, s2, s3]
  leader: s1
  tick: 1ms
  heartbeat: 20 ticks
  election: 200..400 ticks
  retransmit: 30 ticks
  window: 65536 slots
  phase1: 2 members
  phase2: 2 members
  sessions: 65536 sessions
  in-flight: 16777216 slots
  batch: 1 values
  durability: volatile
  hand-back: never
  reads: log

switches:
  - {name: s1, ports: {1: h1, 2: s2}}
  - {name: s2, ports: {1: h2, 2: s1, 3: s3}}
  - {name: s3, ports: {1: h3, 2: s2}}

hosts:
  - {client: h1, on: s1, ip: 10.0.0.1, mac: "76:cf:90:2d:de:19"}
  - {service-host: h2, on: s2, ip: 10.0.0.2, mac: "72:98:55:de:d1:21"}
  - {service-host: h3, on: s3, ip: 10.0.0.3, mac: "2e:a7:ef:05:d9:26"}

links:
  - name: s1-s2
    between: [s1, s2]
    latency: 100us
    bandwidth: 10Gbit/s
    queue: 256 frames
    loss: 0%
  - name: s2-s3
    between: [s2, s3]
    latency: 100us
    bandwidth: 10Gbit/s
    queue: 256 frames
    loss: 0%
  - name: h1-s1
    between: [h1, s1]
    latency: 20us
    bandwidth: 1Gbit/s
    queue: 256 frames
    loss: 0%
  - name: h2-s2
    between: [h2, s2]
    latency: 20us
    bandwidth: 1Gbit/s
    queue: 256 frames
    loss: 0%
  - name: h3-s3
    between: [h3, s3]
    latency: 20us
    bandwidth: 1Gbit/s
    queue: 256 frames
    loss: 0%
