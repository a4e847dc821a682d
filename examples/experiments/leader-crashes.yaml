# The leader's process ends, and starts again 300 ms later.
faults:
  - {at: 300ms, crash: leader, for: 300ms}
