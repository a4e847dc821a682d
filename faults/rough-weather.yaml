# For fabrics/wan-three.yaml: five seconds of everything. All of it is over by 5.5s.

faults:
  # Throughout, frames are lost, duplicated, delayed and reordered.
  - {at: 300ms, loss: {link: S1-S2, probability: 5%}, for: 2s}
  - {at: 400ms, duplication: {link: S2-S3, probability: 10%}, for: 2s}
  - {at: 500ms, reordering: {link: WAN0-S1, probability: 10%, hold: 2ms}, for: 2s}
  - {at: 600ms, delay: {link: S1-S3, extra: 3ms}, for: 1s}
  - {at: 700ms, loss: {link: c1-WAN0, probability: 5%}, for: 1s}
  - {at: 700ms, duplication: {link: c2-WAN0, probability: 20%}, for: 1s}

  # The leader's switch stops; another member must take over on these lossy links.
  - {at: 1s, crash: S1, for: 700ms}

  # A cable is cut, and so is the backup path: S3 is isolated.
  - {at: 2s, link-down: S2-S3, for: 400ms}
  - {at: 2.2s, link-down: S1-S3, for: 200ms}

  # Partitions: the old leader alone, then a switch that can send but not receive.
  - {at: 2.8s, isolate: S1, for: 400ms}
  - at: 3.4s
    partition: {from: [WAN0, S1, S3], to: [S2], one-way: yes}
    for: 300ms

  # A switch pauses, two crash at once, and one loses its flows.
  - {at: 3.9s, pause: S3, for: 150ms}
  - {at: 4.2s, crash: S2, for: 300ms}
  - {at: 4.3s, crash: S3, for: 250ms}
  - {at: 4.7s, flow-wipe: S2}

  # The last faults.
  - {at: 4.8s, corruption: {link: S1-S2, probability: 5%}, for: 500ms}
  - {at: 4.8s, loss: {link: S2-S3, probability: 30%}, for: 500ms}
  - {at: 4.9s, reordering: {link: S1-S2, probability: 20%, hold: 5ms}, for: 500ms}
  - {at: 5s, delay: {link: WAN0-S1, extra: 10ms}, for: 500ms}
