"""Mistakes in handling AppendEntries and InstallSnapshot."""

from raftviz.engine.core.events import Event
from raftviz.engine.interface import event_data as ev
from raftviz.lab.diagnosis.history import Fields, History, Mistake, holds, mistake, term_at
from raftviz.lab.stages.advice import APPEND_ENTRIES, INSTALL_SNAPSHOT, advice
from raftviz.lab.stages.steps import LEADER, NodeState, NodeStep

IGNORED_HEARTBEATS, IGNORED_US = 20, 1_000_000
"""How often and for how long a follower may accept `leaderCommit` before it acts on it."""


class FollowerRules:
    """The receiver's rules of AppendEntries and InstallSnapshot."""

    def __init__(self, history: History) -> None:
        self._history = history
        self._ignored: dict[tuple[str, int, int], list[Event]] = {}

    def _leader(self, step: NodeStep) -> tuple[str, NodeState] | None:
        """Return the leader of a follower's term, unless the step only restores the follower."""
        if step.after.role == LEADER or step.input.kind == ev.RESTARTED or step.after.crashed:
            return None
        leader = self._history.leaders.get(step.after.term)
        # A leader that has stepped down within its term has no other log to be compared with.
        return leader if leader and leader[0] != step.node else None

    def acknowledgment(self, step: NodeStep) -> Mistake | None:
        """Blame a successful reply from a node that lacks the entries that it acknowledges."""
        for each in self._history.acknowledgments if self._history.indexes_agree else ():
            found = [_unfounded(step, each.event, each.reply, r) for r in each.requests]
            if all(found) and each.requests[0]["term"] == step.after.term:
                return found[-1]
        return None

    def deletion(self, step: NodeStep) -> Mistake | None:
        """Blame the deletion of entries that the leader has too."""
        before, after = step.before, step.after
        installs = self._history.events(step, ev.SNAPSHOT_INSTALLED)
        events = self._history.events(step, ev.LOG_TRUNCATED) + installs
        if not events or not (found := self._leader(step)):
            return None
        name, leader = found
        lost = [
            index
            for index, term in enumerate(before.log, 1)
            if index >= leader.snapshot
            and term_at(leader, index) == term
            and not holds(after, index, term)
        ]
        if not lost:
            return None
        facts = {"other": name, "first": lost[0], "last": lost[-1]}
        # A node may install a snapshot some time after the message that brought it.
        is_deferred = installs and step.message_type != APPEND_ENTRIES
        if step.message_type == INSTALL_SNAPSHOT or is_deferred:
            case = "snapshot.one" if len(lost) == 1 else "snapshot"
            return mistake("deleted", events[0], case, **facts)
        case = "one" if len(lost) == 1 else ""
        return mistake("deleted", events[0], case, advice=advice("deleted", step), **facts)

    def commit(self, step: NodeStep) -> Mistake | None:
        """Blame a commitIndex that covers an entry that the leader's log does not have."""
        index = step.after.commit
        events = self._history.events(step, ev.INDEX_CHANGED, what="commitIndex")
        if not events or index <= step.before.commit or not (found := self._leader(step)):
            return None
        (name, leader), own = found, term_at(step.after, index)
        if index <= step.after.snapshot:
            return None
        if own is None:
            facts = {
                "index": index,
                "last": len(step.after.log),
                "advice": advice("commit_past", step),
            }
            missing = mistake("follower_commit", events[-1], "missing", **facts)
            return missing if step.after.log else None
        if holds(leader, index, own):
            return None
        facts = {"other": name, "index": index, "term": own}
        return mistake(
            "follower_commit", events[-1], advice=advice("follower_commit", step), **facts
        )

    def ignored_commit(self, step: NodeStep) -> Mistake | None:
        """Blame a follower that keeps accepting heartbeats without following their `leaderCommit`."""
        state = step.after
        for each in self._history.acknowledgments if self._history.indexes_agree else ():
            index = min(min(r["leaderCommit"], r["prevLogIndex"]) for r in each.requests)
            # Some followers commit only entries of the current term, as a leader does.
            if index <= state.commit or term_at(state, index) != state.term:
                continue
            replies = self._ignored.setdefault((step.node, state.term, state.commit), [])
            replies.append(each.event)
            if (
                len(replies) >= IGNORED_HEARTBEATS
                and each.event.time - replies[0].time >= IGNORED_US
            ):
                return mistake(
                    "ignored_commit", replies[0], other=each.reply["to"], own=state.commit
                )
        return None


def _unfounded(step: NodeStep, event: Event, reply: Fields, request: Fields) -> Mistake | None:
    """Return the mistake in answering `request` with the successful `reply`, if there is one."""
    previous, leader = request["prevLogIndex"], request["from"]
    last = reply.get("matchIndex", previous + len(request["entries"]))

    def lacks(index: int, term: int) -> bool:
        states = (step.before, step.after)
        return index <= last and not any(holds(state, index, term) for state in states)

    if lacks(previous, request["prevLogTerm"]):
        case, term = "" if request["entries"] else "heartbeat", request["prevLogTerm"]
        return mistake("unchecked", event, case, other=leader, index=previous, term=term)
    for entry in request["entries"]:
        index, own = entry["index"], term_at(step.after, entry["index"])
        if lacks(index, entry["term"]):
            name = "not_stored" if own is None else "kept_conflict"
            return mistake(name, event, other=leader, index=index, term=entry["term"], own=own)
    return None
