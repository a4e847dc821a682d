# fabrics/wan-three-kv.yaml with batches: values that wait share a slot, as many as fit a frame of 9000
# bytes.

fabric: wan-three-kv-batched

service:
  ip: 10.0.0.100
  port: 7000
  delivery: state machine

paxos:
  members: [S1, S2, S3]
  leader: S1
  durability: durable
  disk: {sync: 50us..200us, capacity: 268435456 bytes}
  tick: 1ms
  heartbeat: 10 ticks
  election: 60..120 ticks
  retransmit: 15 ticks
  batch: 128 values
  in-flight: 8 slots
  window: 8192 slots

mtu: 9000 bytes

switches: [WAN0, S1, S2, S3]

hosts:
  - {clients: [c1, c2, c3], on: WAN0, latency: 400us..900us in order, bandwidth: 100Mbit/s}

links:
  - {between: [WAN0, S1], latency: 300us..450us in order, bandwidth: 1Gbit/s}
  - {between: [S1, S2], latency: 80us..120us in order}
  - {between: [S2, S3], latency: 80us..120us in order}
  - {between: [S1, S3], latency: 150us..210us in order, backup: yes}
