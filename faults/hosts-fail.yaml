# For wan-three.yaml: service hosts crash, stall, restart empty and lose packets.
# Clients get only right answers, and every host is in step again at the end.

faults:
  - {at: 300ms, crash: h1, for: 300ms}       # an empty server starts, and is fed the log
  - {at: 900ms, pause: h4, for: 300ms}       # its socket fills up
  - {at: 1500ms, reboot: h7}                 # its switch withholds the new replies
  - {at: 2s, loss: {link: h2-S1, probability: 20%}, for: 200ms}
  - {at: 2500ms, link-down: h5-S2, for: 200ms}
