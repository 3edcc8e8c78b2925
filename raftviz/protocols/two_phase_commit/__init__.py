"""Two-phase commit with the cooperative termination protocol, as sans-IO state machines.

It follows Bernstein, Hadzilacos and Goodman (BHG), "Concurrency Control and Recovery in Database
Systems", §7.4. The book describes a single transaction. To run several, raftviz adds that:

1. The coordinator numbers them, and starts one only after it has decided the previous one.

2. A participant votes no while it is uncertain about another one, as if that one locked the whole
   store. It therefore applies commits in order. It also votes no on a request that a later
   transaction has overtaken.

3. A restarted coordinator repeats its last decision, instead of only waiting to be asked.

The coordinator has no store and always votes yes. A participant first hears of a transaction when
it is asked to vote, so it never times out before that.
"""

from raftviz.protocols.two_phase_commit.description import TWO_PHASE_COMMIT

__all__ = ["TWO_PHASE_COMMIT"]
