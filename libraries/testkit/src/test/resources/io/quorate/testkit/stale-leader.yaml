# S1 leads first, and is then cut off with the clients, whose requests fill its log.
# S2 leads next and commits one entry. When it crashes, S1 is back.
faults:
  - {at: 0s, clock-rate: {on: S1, rate: 3}, for: 150ms}
  - {at: 0s, clock-rate: {on: S3, rate: 0.2}, for: 700ms}
  - {at: 160ms, partition: {from: [WAN0, S1], to: [S2, S3]}, for: 540ms}
  - {at: 700ms, crash: S2, for: 300ms}
