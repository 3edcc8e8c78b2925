"""Ballot numbers: 10 · round + the proposer's position, so 11, 12, 13, then 21, 22, 23.

Ballots are ordered and unique to their proposer, as "Paxos Made Simple" §2.5 requires. The last
digit identifies the proposer.
"""

from __future__ import annotations

Ballot = int

BALLOT_BASE = 10


def proposer_position(ballot: Ballot) -> int:
    """Return the 1-based position of the proposer that owns a ballot."""
    return ballot % BALLOT_BASE


def next_ballot(position: int, promised: Ballot) -> Ballot:
    """Return the smallest ballot above `promised` for the proposer at the 1-based position `position`."""
    ballot = max(promised - promised % BALLOT_BASE, BALLOT_BASE) + position
    return ballot if ballot > promised else ballot + BALLOT_BASE
