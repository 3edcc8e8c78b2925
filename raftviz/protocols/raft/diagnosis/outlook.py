"""The outlook of a Raft cluster: who could win the next election, and the fate of each entry."""

from collections.abc import Mapping

from raftviz.engine.interface.base import NodeId
from raftviz.engine.interface.waits import GlobalState, Verdict
from raftviz.protocols.raft.algorithm import election, membership
from raftviz.protocols.raft.algorithm.core import Core
from raftviz.protocols.raft.algorithm.messages import RequestVote
from raftviz.protocols.raft.algorithm.types import Index, Term
from raftviz.protocols.raft.diagnosis.verdicts import Verdicts
from raftviz.utils.immutable import Immutable
from raftviz.utils.yielding import yield_between


class Outlook(Immutable):
    """The prospects of each node and entry, if any node may restart and any link may heal."""

    votes: Mapping[NodeId, tuple[NodeId, ...]]
    """For each node that may campaign, the voters whose logs allow a vote for it in a new term."""
    electable: tuple[NodeId, ...]
    """The nodes whose `votes` are an election quorum."""
    entries: Mapping[tuple[Index, Term], Verdict]
    """Whether each entry in any log is safe ("committed"), "open" or "lost", sorted by index."""
    safe_index: Index
    """The index of the last entry that can no longer be lost, or 0."""


def find_outlook(situation: GlobalState, nodes: Mapping[NodeId, Core]) -> Outlook:
    """Return the outlook of the cluster in `situation`, which consists of `nodes`."""
    votes = {
        name: _voters(node, nodes) for name, node in nodes.items() if membership.may_campaign(node)
    }
    electable = tuple(name for name in votes if election.wins(nodes[name], votes[name]))
    verdicts = Verdicts(situation, nodes)
    logs = [node.state.persistent.log for node in nodes.values()]
    holders = {(entry.index, entry.term): log for log in logs for entry in yield_between(log)}
    entries = {key: verdicts.of(holders[key], key[0]) for key in yield_between(sorted(holders))}
    safe = [index for (index, _), verdict in entries.items() if verdict == "committed"]
    if not situation.voided:
        safe += [log.snapshot.last_included_index for log in logs]
    return Outlook(votes, electable, entries, max(safe, default=0))


def _voters(candidate: Core, nodes: Mapping[NodeId, Core]) -> tuple[NodeId, ...]:
    own = candidate.state.persistent
    request = RequestVote(own.current_term + 1, candidate.id, own.log.last_index, own.log.last_term)
    return tuple(
        name
        for name, node in nodes.items()
        if name in candidate.configuration.voters and election.is_up_to_date(node, request)
    )
