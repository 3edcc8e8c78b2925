"""Ballot numbers: 10 · round + the proposer's position, so 11, 12, 13, then 21, 22, 23.

Ballots are ordered and unique to their proposer, as "Paxos Made Simple" §2.5 requires. The last
digit identifies the proposer.
"""

from __future__ import annotations

Ballot = int

PLACES = 10


def place_of(ballot: Ballot) -> int:
    """Return the 1-based position of the proposer that owns a ballot."""
    return ballot % PLACES


def next_ballot(place: int, promised: Ballot) -> Ballot:
    """Return the smallest ballot above `promised` for the proposer at the 1-based position `place`."""
    ballot = max(promised - promised % PLACES, PLACES) + place
    return ballot if ballot > promised else ballot + PLACES
