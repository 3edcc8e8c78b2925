"""The event kinds of two-phase commit, and the type of each kind's data."""

from typing import TypedDict, cast

from raftviz.engine.interface.event_data import Kind


class Transaction(TypedDict):
    """The data of every event about a transaction."""

    transaction: int
    """The transaction's number, from 1."""


class VoteReceived(Transaction):
    """A yes vote that the coordinator has counted."""

    by: str
    """The participant that voted."""
    missing: list[str]
    """The participants whose votes the coordinator still needs."""


class Decided(Transaction):
    """A node's decision and its reason."""

    outcome: str
    """Either `commit` or `abort`."""
    why: str
    by: str | None
    """The node whose message led to the decision, if any."""
    saved: bool
    """Whether the decision is on disk. Only an injected bug makes this false."""


class Asked(Transaction):
    """A request for the decision."""

    by: str
    """The participant that asked."""


STARTED = cast("Kind[Transaction]", "transaction_started")
"""The coordinator saved a start record, and is about to ask for votes."""
PREPARED = cast("Kind[Transaction]", "prepared")
"""A participant saved a yes record, and is uncertain until it learns the decision."""
VOTE_RECEIVED = cast("Kind[VoteReceived]", "yes_counted")
"""The coordinator counted a yes vote."""
DECIDED = cast("Kind[Decided]", "decided")
"""A node decided a transaction. A participant applies a committed write in the same event.

Values of `why`:

- `all_yes`: The coordinator has every participant's yes vote.
- `no_vote`: The coordinator received a no vote.
- `timeout`: The coordinator timed out waiting for votes.
- `recovery`: The coordinator restarted, and found a start record without a decision.
- `vote_no`: The participant voted no because of the option `vote_no`.
- `locked`: The participant voted no because it is uncertain about another transaction.
- `stale`: The participant voted no because it knows of a later transaction, so this one has ended.
- `not_voted`: The node was asked for the decision before it had a record of the transaction.
- `told`: The participant received the decision.
- `gave_up`: An injected bug made an uncertain participant abort on a timeout.
"""
DECISION_SAVED = cast("Kind[Transaction]", "decision_saved")
"""The coordinator saved a decision that an injected bug had made it announce first."""
CANNOT_HELP = cast("Kind[Asked]", "decision_unknown")
"""A node was asked for a decision that it does not know."""

KINDS = (STARTED, PREPARED, VOTE_RECEIVED, DECIDED, DECISION_SAVED, CANNOT_HELP)
