"""Mistakes in tracking followers and committing entries."""

from collections import defaultdict

from raftviz.engine.interface import event_data as ev
from raftviz.lab.diagnosis.history import (
    Fields,
    History,
    Mistake,
    fields_of,
    holds,
    mistake,
    term_at,
)
from raftviz.lab.stages.advice import advice
from raftviz.lab.stages.steps import LEADER, NodeState, NodeStep


class LeaderRules:
    """The leader's rules for matchIndex and commitIndex."""

    def __init__(self, history: History) -> None:
        self._history = history
        self._logs: dict[tuple[str, int], list[NodeState]] = defaultdict(list)
        """A state for each log that a node has had in a term."""
        self._replies: dict[tuple[str, str], Fields] = {}
        """The latest successful reply, by leader and follower."""
        self._committed = 0

    def _has_held(self, node: str, leader: NodeState, index: int) -> bool:
        """Return whether a node has the leader's entry at `index`, or had it in the leader's term."""
        states = (self._history.observer.state(node), *self._logs[node, leader.term])
        return any(holds(state, index, term_at(leader, index)) for state in states)

    def _claims(self, follower: str, step: NodeStep, index: int) -> bool:
        """Return whether a follower may have told the leader that it has the entries to `index`."""
        reply = self._replies.get((step.node, follower))
        if reply is None or not self._history.indexes_agree:
            return True
        return bool(reply["term"] == step.after.term and reply.get("matchIndex", 0) >= index)

    def match_index(self, step: NodeStep) -> Mistake | None:
        """Blame a matchIndex that covers an entry that the follower never had."""
        state = step.after
        logs = self._logs[step.node, state.term]
        if not logs or logs[-1].log != state.log:
            logs.append(state)
        if (reply := fields_of(step.input, "AppendEntries", reply=True)) and reply["success"]:
            self._replies[step.node, reply["from"]] = reply
            if step.origin and step.origin.after.term != reply["term"]:
                del self._replies[step.node, reply["from"]]  # Its term does not show its age.
        for event in self._history.events(step, ev.INDEX_CHANGED, what="matchIndex"):
            peer, index = event.data["peer"], event.data["to"]
            if not state.log or index <= state.snapshot or self._has_held(peer, state, index):
                continue
            if not self._claims(peer, step, index):
                sent = self._replies[step.node, peer]["term"]
                is_stale = reply and reply["from"] == peer and reply["term"] == sent < state.term
                case = "stale" if is_stale else ""
                case = "kept" if step.wins_election else case
                facts = {"other": peer, "index": index, "term": state.term, "sent": sent}
                return mistake("match_index", event, case, advice=advice("match", step), **facts)
        return None

    def commit(self, step: NodeStep) -> Mistake | None:
        """Blame a leader that commits an entry without a majority, or one from an earlier term."""
        state, index, known = step.after, step.after.commit, self._committed
        self._committed = max(known, index)
        events = self._history.events(step, ev.INDEX_CHANGED, what="commitIndex")
        term = term_at(state, index)
        if not events or state.role != LEADER or index <= known or term is None:
            return None
        nodes = self._history.observer.nodes
        lacking = [node for node in nodes if not self._has_held(node, state, index)]
        # An entry that every node has is safe, whatever its term (§5.4.2).
        if term < state.term and lacking:
            return mistake("old_term", events[-1], index=index, term=term, own=state.term)
        misled = any(self._claims(node, step, index) for node in lacking if self._heard(step, node))
        if 2 * len(lacking) < len(nodes) or misled:
            return None
        count = len(nodes) - len(lacking)
        return mistake("no_majority", events[-1], index=index, count=count, nodes=len(nodes))

    def _heard(self, step: NodeStep, follower: str) -> bool:
        """Return whether a follower has been in the leader's term, and so could have replied."""
        return bool(self._logs[follower, step.after.term])
