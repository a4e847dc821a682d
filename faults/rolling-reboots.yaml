# For fabrics/wan-three-volatile.yaml: every switch loses its memory, one after the other, twice over: first
# the replica process restarts while the switch keeps forwarding, then the switch loses power for a while.
# Nothing that was ordered is lost.
faults:
  - {at: 200ms, reboot: S1}
  - {at: 600ms, reboot: S2}
  - {at: 1s, reboot: S3}
  - {at: 1400ms, crash: S1, for: 100ms}
  - {at: 2s, crash: S2, for: 100ms}
  - {at: 2600ms, crash: S3, for: 100ms}
