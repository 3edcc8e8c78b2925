"""Log backtracking: after a rejected AppendEntries, nextIndex moves back until the logs match.

This is the second half of Leaders 3 (Raft §5.3; Fig. 2).

Rejections can arrive late. A superseded one is recognized by its index, which is no longer just
before nextIndex. If a follower rejects an entry it has already acknowledged, the leader probes
again in a new round, because only that reply can distinguish a stale rejection from a lost disk.
"""

from __future__ import annotations

from dataclasses import replace

from raftviz.protocols.base import NodeId
from raftviz.raft import bugs, sending
from raftviz.raft.core import Core
from raftviz.raft.messages import AppendEntriesReply
from raftviz.raft.state import Doubt, LeaderState
from raftviz.raft.types import Index


def receive_refusal(
    node: Core, leader: LeaderState, peer: NodeId, reply: AppendEntriesReply
) -> None:
    """Move nextIndex back and resend after a rejected AppendEntries, unless the reply is stale."""
    refused, next_index = reply.prev_log_index, leader.next_index[peer]
    doubt = leader.doubts.get(peer)
    if refused >= next_index or (doubt is not None and reply.round < doubt.since):
        return
    agreed = leader.match_index[peer]
    if doubt is not None and doubt.agreed is not None:
        agreed = doubt.agreed
    if refused > agreed:
        _back_up(node, leader, peer, reply, agreed + 1)
    elif refused == next_index - 1 and bugs.NEVER_REFILL not in node.bugs:
        if doubt is None or doubt.agreed is not None:
            _ask_again(node, leader, peer)
        else:
            lost = {**leader.doubts, peer: Doubt(doubt.since, agreed=0)}
            _back_up(node, replace(leader, doubts=lost), peer, reply, 1)


def _ask_again(node: Core, leader: LeaderState, peer: NodeId) -> None:
    """Probe a follower in a new round, to learn whether it really lost acknowledged entries."""
    round_ = leader.round + 1
    doubts = {**leader.doubts, peer: Doubt(round_)}
    node.state = node.state.with_leader(replace(leader, round=round_, doubts=doubts))
    sending.send_append(node, peer, empty=True)


def _back_up(
    node: Core, leader: LeaderState, peer: NodeId, reply: AppendEntriesReply, least: Index
) -> None:
    """Move nextIndex back to the rejected index or to the follower's conflict hint, and resend.

    nextIndex never drops below `least`.
    """
    new = reply.prev_log_index
    if reply.conflict_index is not None:
        new = reply.conflict_index
        if reply.conflict_term is not None:
            last = node.state.persistent.log.last_index_of_term(reply.conflict_term)
            if last is not None:
                new = last + 1
        new = min(new, reply.prev_log_index)
    new = max(new, least)
    old = leader.next_index[peer]
    node.note(
        "index_changed",
        {"what": "nextIndex", "peer": peer, "from": old, "to": new, "why": "refused"},
        node.state.with_leader(
            leader.with_indexes({**leader.next_index, peer: new}, leader.match_index)
        ),
    )
    sending.probe(node, peer)
    sending.replicate(node, peer)


def agrees_again(node: Core, leader: LeaderState, peer: NodeId, index: Index, round_: int) -> bool:
    """Handle an acknowledgment from a follower that is suspected of having lost its log.

    `index` is at most the follower's matchIndex. Return whether nextIndex advanced.
    """
    doubt = leader.doubts.get(peer)
    if doubt is None or round_ < doubt.since:
        return False
    if index >= leader.match_index[peer]:
        leader = trusted(leader, peer)
    elif doubt.agreed is not None and index > doubt.agreed:
        leader = replace(leader, doubts={**leader.doubts, peer: Doubt(doubt.since, index)})
    node.state = node.state.with_leader(leader)
    old = leader.next_index[peer]
    if index < old:
        return False
    node.note(
        "index_changed",
        {"what": "nextIndex", "peer": peer, "from": old, "to": index + 1, "why": "agrees"},
        node.state.with_leader(
            leader.with_indexes({**leader.next_index, peer: index + 1}, leader.match_index)
        ),
    )
    return True


def trusted(leader: LeaderState, peer: NodeId) -> LeaderState:
    """Return the leader state with `peer` no longer suspected of log loss."""
    doubts = {other: doubt for other, doubt in leader.doubts.items() if other != peer}
    return replace(leader, doubts=doubts)
