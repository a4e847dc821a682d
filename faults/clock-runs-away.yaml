# For fabrics/wan-three-kv-leases.yaml, whose leases are sound for clocks that are off by 5% at most: here
# the leader's clock loses nine ticks in ten, and the others' run ten times as fast. Cut off from them, it
# treats its lease as valid long after it has expired for them, and gives its client a value that has been
# overwritten elsewhere.
#
#   ./quorate run fabrics/wan-three-kv-leases.yaml --faults faults/clock-runs-away.yaml \
#       --workload kv:clients=1,reads=98,keys=1
#
# The run ends with a stale read, and reports it. (Clients mostly read, because a write to the leader
# that is cut off gets a slot that is never chosen, and reads that come later wait for it.) Not every seed
# shows it: a client must write on one side, and none on the other.

faults:
  - at: 300ms
    clock-rate: {on: S1, rate: 0.1}
    for: 500ms

  - at: 300ms
    clock-rate: {on: S2, rate: 10}
    for: 500ms

  - at: 300ms
    clock-rate: {on: S3, rate: 10}
    for: 500ms

  - at: 300ms
    partition: {from: [WAN0, S1], to: [S2, S3, WAN1]}
    for: 500ms

  # Otherwise the new leader would redirect S1's requests to itself.
  - at: 300ms
    controller-cut: S1
    for: 500ms
