"""Single-decree Paxos and Multi-Paxos ("Paxos Made Simple") as sans-IO state machines.

Design rules for this package:

1. Nodes take inputs and return effects. They have no clock, RNG, IO or knowledge of the simulator.

2. A node holds one immutable state and replaces it as a whole.

3. A higher ballot is handled in one place, before the message's own handler runs. An active
   proposer has therefore promised nothing higher, and its ballot is the one it promised last.
   A node that is not an acceptor keeps its ballot and proposals in the same fields, but never
   reports them as promises or acceptances.

4. State is persisted before any message that depends on it is sent.

Names follow the paper. Ballots are its proposal numbers, and slots are the instances of its §3.
"""

from raftviz.protocols.paxos.description import MULTIPAXOS, PAXOS

__all__ = ["MULTIPAXOS", "PAXOS"]
