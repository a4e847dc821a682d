# For `quorate attach --mininet --switches s1,s2,s3` beside `mn --topo linear,3`: the leader's replica is
# killed, another is paused, and each link between the switches goes down once.

faults:
  - {at: 1s, crash: s1, for: 1s}
  - {at: 4s, pause: s2, for: 500ms}
  - {at: 5.5s, link-down: s2-s3, for: 1s}
  - {at: 7.5s, link-down: s1-s2, for: 1s}
