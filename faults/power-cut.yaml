# Disks fill up and are slow, and the power fails, over and over: every acknowledged write survives.
# For fabrics/wan-three-kv.yaml, or another fabric whose members S1, S2 and S3 are durable:
#
#   ./quorate run fabrics/wan-three-kv.yaml --faults faults/power-cut.yaml

faults:
  # The leader's disk is slow when its power fails: its last votes are still being written, and may be torn.
  - {at: 500ms, slow-disk: {on: S1, times: 20}, for: 600ms}
  - {at: 1s, crash: S1, for: 100ms}

  # A follower's disk is full, which clients do not notice; then S1's and S2's, one of which leads.
  - {at: 1.5s, disk-full: S3, for: 300ms}
  - {at: 2s, disk-full: S1, for: 300ms}
  - {at: 2.1s, disk-full: S2, for: 300ms}

  # All switches lose power at once, twice, the second time while they start.
  - {at: 3s, crash: S1, for: 200ms}
  - {at: 3s, crash: S2, for: 250ms}
  - {at: 3s, crash: S3, for: 300ms}
  - {at: 3.32s, crash: S1, for: 100ms}
  - {at: 3.32s, crash: S2, for: 100ms}
  - {at: 3.32s, crash: S3, for: 100ms}

  # Only the replica processes restart, one after the other.
  - {at: 4s, reboot: S1}
  - {at: 4.3s, reboot: S2}
  - {at: 4.6s, reboot: S3}
