fabric: campus
mtu: 1500 bytes

switches:
  - {name: core, ports: {1: east, 2: west, 3: dns, 4: web}}
  - {name: east, ports: {1: core, 2: west, 3: h1, 4: h2, 5: g1}}
  - {name: west, ports: {1: core, 2: east, 3: h3, 4: g2}}

hosts:
  - {host: h1, on: east, ip: 10.0.1.11/24, mac: "02:00:0a:00:01:0b", gateway: 10.0.1.1}
  - {host: h2, on: east, ip: dhcp, mac: "02:00:00:00:00:01"}
  - {host: h3, on: west, ip: dhcp, mac: "02:00:00:00:00:02"}
  - {host: dns, on: core, ip: 10.0.2.7/24, mac: "02:00:0a:00:02:07", gateway: 10.0.2.1, listen: [udp/53]}
  - {host: web, on: core, ip: 10.0.2.8/24, mac: "02:00:0a:00:02:08", gateway: 10.0.2.1, listen: [tcp/8080]}
  - {host: g1, on: east, ip: dhcp, mac: "02:00:00:00:00:03"}
  - {host: g2, on: west, ip: dhcp, mac: "02:00:00:00:00:04"}

links:
  - name: core-east
    between: [core, east]
    latency: 100us
    bandwidth: 10Gbit/s
    queue: 256 frames
    loss: 0%
  - name: core-west
    between: [core, west]
    latency: 100us
    bandwidth: 10Gbit/s
    queue: 256 frames
    loss: 0%
  - name: east-west
    between: [east, west]
    latency: 100us
    bandwidth: 10Gbit/s
    queue: 256 frames
    loss: 0%
  - name: h1-east
    between: [h1, east]
    latency: 20us
    bandwidth: 1Gbit/s
    queue: 256 frames
    loss: 0%
  - name: h2-east
    between: [h2, east]
    latency: 20us
    bandwidth: 1Gbit/s
    queue: 256 frames
    loss: 0%
  - name: h3-west
    between: [h3, west]
    latency: 20us
    bandwidth: 1Gbit/s
    queue: 256 frames
    loss: 0%
  - name: dns-core
    between: [dns, core]
    latency: 20us
    bandwidth: 1Gbit/s
    queue: 256 frames
    loss: 0%
  - name: web-core
    between: [web, core]
    latency: 20us
    bandwidth: 1Gbit/s
    queue: 256 frames
    loss: 0%
  - name: g1-east
    between: [g1, east]
    latency: 20us
    bandwidth: 1Gbit/s
    queue: 256 frames
    loss: 0%
  - name: g2-west
    between: [g2, west]
    latency: 20us
    bandwidth: 1Gbit/s
    queue: 256 frames
    loss: 0%

pipeline:
  classifier: {kind: "classifier", table: 0, terminates: no, config: {}, goto: [VLAN], lookup: []}
  VLAN: {kind: "VLAN", table: 10, terminates: no, config: {access: {h1: 10, h2: 10, h3: 10, dns: 20, web: 20, g1: 30, g2: 30}}, goto: [DHCP, DNAT], lookup: []}
  DHCP: {kind: "DHCP", table: 12, terminates: yes, config: {lease: 1h, dns: [10.0.2.7], pools: [{vlan: 10, server: 10.0.1.1/24, range: 10.0.1.100-10.0.1.199}, {vlan: 30, server: 10.0.3.1/24, range: 10.0.3.100-10.0.3.199}]}, goto: [L2], lookup: []}
  DNAT: {kind: "DNAT", table: 14, terminates: no, config: {forward: [{protocol: tcp, from: "10.0.9.9:80", to: "10.0.2.8:8080"}]}, goto: [L2], lookup: []}
  L2: {kind: "L2", table: 16, terminates: yes, config: {}, goto: [ARP, L3], lookup: []}
  ARP: {kind: "ARP", table: 18, terminates: yes, config: {}, goto: [], lookup: []}
  L3: {kind: "L3", table: 20, terminates: yes, config: {gateways: [{vlan: 10, address: 10.0.1.1/24}, {vlan: 20, address: 10.0.2.1/24}]}, goto: [], lookup: [L2]}

controller: {latency: 1ms}

expect:
  - {from: [all], to: [all], reach: yes}
  - {from: [g1, g2], to: [all], reach: no}
  - {from: [all], to: [g1, g2], reach: no}
  - {from: [g1, g2], to: [g1, g2], reach: yes}
  - {from: [h1, h2, h3, web], to: [dns], port: udp/53, reach: yes}
  - {from: [h1, h2, h3], to: [10.0.9.9], port: tcp/80, reach: yes}
  - {from: [g1, g2], to: [10.0.9.9], port: tcp/80, reach: no}
