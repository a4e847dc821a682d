# Crashes the leader three times, whichever member leads by then. The file names no switch, so it fits
# every fabric, and Mininet too. On fabrics/leaf-spine-five.yaml the clients have a path around each
# member, and a new leader serves them while the old leader is down.

faults:
  - {at: 1s, crash: leader, for: 800ms}
  - {at: 2.5s, crash: leader, for: 800ms}
  - {at: 4s, crash: leader, for: 800ms}
