# For fabrics/wan-three-standby.yaml and fabrics/wan-three-standby-kv.yaml: a switch fails, apparently
# for good, and S4 replaces it. Later it is repaired, and takes its place again.
faults:
  - {at: 500ms, crash: S2, for: 1500ms}
  - {at: 700ms, reconfigure: {remove: S2, add: S4}}
  - {at: 2500ms, reconfigure: {remove: S4, add: S2}}
