# For fabrics/wan-three.yaml: S1, the first leader, stops for a second. Later S1 stops once more, together
# with another member, so that for a moment there is no majority. The clients' only link leads to S1,
# so they wait while S1 is down. fail-over.yaml shows a new leader that serves them.

faults:
  - at: 1s
    crash: S1
    for: 1s

  - at: 3s
    crash: S1
    for: 400ms
  - at: 3.1s
    crash: S2
    for: 200ms
