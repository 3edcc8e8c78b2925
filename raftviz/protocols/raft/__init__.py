"""The Raft algorithm: Figure 2 of the paper as a sans-IO state machine.

Design rules for this package:

1. Nodes take inputs and return effects. They have no clock, RNG, IO or knowledge of the simulator:
   a node requests a timer with a timeout *range* and is notified when it fires.

2. A node holds one immutable state and replaces it as a whole, so changes are detected by identity
   and copies are free. Persistent state (`PersistentState`) and volatile state have separate types.

3. A higher term is handled in one place, before the message's own handler runs (Raft §5.1).

4. State is persisted before any message that depends on it is sent: `Core.send` and `Core.reply`
   first emit a `Persist` whenever the persistent state has changed (dissertation §3.8).

Names follow the paper. Rule numbers in docstrings refer to Figure 2.
"""

from raftviz.protocols.raft.description import RAFT
from raftviz.protocols.raft.protocol import RaftRules

__all__ = ["RAFT", "RaftRules"]
