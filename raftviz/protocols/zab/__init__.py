"""ZAB as a sans-IO state machine, in the form that ZooKeeper implements.

The leader's own history is authoritative, and the election picks the node with the latest one.

Design rules for this package:

1. Nodes take inputs and return effects. They have no clock, RNG, IO or knowledge of the simulator.

2. A node holds one immutable state and replaces it as a whole.

3. Each phase has its own module: `electing`, `discovering`, `synchronizing`, `broadcasting`.
   `observing` has the rules for non-voting nodes, and `client_sync` has the client operation sync.

4. State is persisted before any message that depends on it is sent, and a history is persisted
   before the epoch that it belongs to.

Names follow ZooKeeper: currentEpoch, acceptedEpoch, zxid and the message types.
"""

from raftviz.protocols.zab.description import ZAB

__all__ = ["ZAB"]
