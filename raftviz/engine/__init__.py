"""The discrete-event simulator that runs a protocol: virtual time, network, disks and clients.

The engine maintains three invariants:

- Determinism. The same seed and commands produce identical events. This relies on integer time, one
  scheduler ordered by (time, sequence), one seeded RNG stream per purpose, and avoiding sets and
  `hash()`.
- Every visible change is an event with a cause. Applying an event's changes gives the next state,
  and reversing them gives the previous one.
- Protocols are accessed only through the interfaces in `raftviz.engine.interface`.
"""
