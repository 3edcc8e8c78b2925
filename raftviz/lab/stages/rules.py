"""The rules of Raft's Figure 2 that the stages check in addition to the safety properties.

They read only reported state, so they work with any message format. They catch a bug at the step
where it happens, which keeps reproductions short.
"""

from collections.abc import Callable, Iterator

from raftviz.engine.interface import event_data as ev
from raftviz.lab.stages.advice import advice
from raftviz.lab.stages.failure import Finding, finding
from raftviz.lab.stages.scale import ELECTION
from raftviz.lab.stages.steps import FOLLOWER, LEADER, NodeStep, Observer

Rule = Callable[[NodeStep], Finding | None]

STALLED_WAITS = 2
"""The number of longest timeouts for which needless resets must hold up an election to be a stall."""


class Rules:
    """The rules of one stage and the stages before it, applied to one run."""

    def __init__(self, stage: int, observer: Observer) -> None:
        self._observer = observer
        self._voters: dict[tuple[int, str], set[str]] = {}
        """The nodes that voted for a candidate, itself included, by term and candidate."""
        self._sent_in_term: dict[str, int] = {}
        self._postponed: dict[str, tuple[int, int]] = {}
        """The times of the first and the last in each node's series of needless timer resets."""
        by_stage: list[list[Rule]] = [
            [self._vote, self._majority, self._step_down, self._timer_reset, self._timer_running],
            [self._commit, self._match, self._next_index],
            [self._saved_votes, self._restored],
        ]
        self._rules = [rule for rules in by_stage[:stage] for rule in rules]

    def check(self, step: NodeStep) -> Iterator[Finding]:
        """Check and record the next step of the run."""
        node, after = step.node, step.after
        if after.role != FOLLOWER:
            self._voters.setdefault((after.term, node), set()).add(node)
        yield from filter(None, (rule(step) for rule in self._rules))
        if after.vote is not None:
            self._voters.setdefault((after.term, after.vote), set()).add(node)
        if step.sent:
            self._sent_in_term[node] = after.term

    def record_start(self) -> None:
        """Record the nodes that campaign as soon as the cluster starts, which is not a step."""
        for node in self._observer.nodes:
            state = self._observer.state(node)
            if state.role != FOLLOWER:
                self._voters.setdefault((state.term, node), set()).add(node)

    @property
    def _quorum(self) -> int:
        return len(self._observer.nodes) // 2 + 1

    # Elections.

    def _vote(self, step: NodeStep) -> Finding | None:
        """Check that a vote goes to a node that is a candidate in the voter's term.

        Term 0 has no election, so its votedFor may be anything, such as Go's zero value. A vote
        that a node keeps when it learns of a term from that term's leader can block no election.
        """
        term, vote = step.after.term, step.after.vote
        if term == 0 or vote in (None, step.node) or (term, vote) in self._voters:
            return None
        kept, sender = vote == step.before.vote, step.origin
        if kept and sender and (sender.after.role, sender.after.term) == (LEADER, term):
            return None
        key = "stage.vote.kept" if kept else "stage.vote.stale"
        return finding("lab.vote", key, step.seq, node=step.node, term=term, other=vote)

    def _majority(self, step: NodeStep) -> Finding | None:
        """Check that a majority voted for a new leader in its term."""
        if not step.wins_election:
            return None
        voters = sorted(self._voters[step.after.term, step.node])
        if len(voters) >= self._quorum:
            return None
        return finding(
            "lab.majority",
            "stage.majority.stayed" if step.before.role == LEADER else "stage.majority",
            step.seq,
            step.input.seq,
            node=step.node,
            term=step.after.term,
            voters=voters,
            needed=self._quorum,
            nodes=len(self._observer.nodes),
        )

    def _step_down(self, step: NodeStep) -> Finding | None:
        """Check that a leader steps down when a node in a later term replies to it.

        A request from a later term does not count, because leader stickiness may ignore it.
        """
        reply, term = step.origin, step.before.term
        request = reply and reply.origin
        if not (reply and request and request.node == step.node):
            return None
        states = (request.after, step.before, step.after)
        if reply.before.term <= term or any((s.role, s.term) != (LEADER, term) for s in states):
            return None
        return finding(
            "lab.step_down",
            "stage.step_down",
            step.seq,
            node=step.node,
            term=term,
            other=reply.node,
            later=reply.after.term,
            advice=advice("step_down", step),
        )

    def _timer_reset(self, step: NodeStep) -> Finding | None:
        """Check a reset of the election timer, and that a series of needless ones ends in time."""
        if ELECTION not in step.timers_set:
            return None
        series, now = self._postponed.pop(step.node, None), step.input.time
        found, timer = self._needless_reset(step), step.after.timers.get(ELECTION)
        if found is None or timer is None:
            return found
        first = series[0] if series and now - series[1] <= timer["low"] else now
        self._postponed[step.node] = (first, now)
        if now - first < STALLED_WAITS * timer["high"]:
            return found
        times = {"ms": (now - first) // 1000, "longest": timer["high"] // 1000}
        return finding("lab.leader", "stage.leader.postponed", step.seq, node=step.node, **times)

    def _needless_reset(self, step: NodeStep) -> Finding | None:
        """Check that a denied candidate or a deposed leader does not postpone a follower's timeout.

        Resetting the timer on entering a later term is allowed, as etcd does it.
        """
        sender, before, after = step.origin, step.before, step.after
        if not sender:
            return None
        if before.role != FOLLOWER or after.role != FOLLOWER or after.term != before.term:
            return None
        if sender.starts_election and after.vote != sender.node:
            key = "stage.timer_reset.denied"
        elif sender.after.role == LEADER and sender.after.term < after.term:
            key = "stage.timer_reset.stale"
        else:
            return None
        return finding(
            "lab.timer_reset",
            key,
            step.seq,
            node=step.node,
            other=sender.node,
            term=after.term,
            sent=sender.after.term,
            advice=advice("timer_reset", step),
        )

    def _timer_running(self, step: NodeStep) -> Finding | None:
        """Check that a node that is not the leader can still time out."""
        state = step.after
        if state.role == LEADER or state.timers or state.crashed or state.suspended:
            return None
        key = "stage.no_timer.follower" if state.role == FOLLOWER else "stage.no_timer.candidate"
        return finding("lab.no_timer", key, step.seq, node=step.node, term=state.term)

    # Replication. Unlike the durability properties, these rules do not depend on `save`.

    def _has_prefix(self, node: str, log: tuple[int, ...], index: int) -> bool:
        return index <= len(log) and self._observer.state(node).log[:index] == log[:index]

    def _commit(self, step: NodeStep) -> Finding | None:
        """Check that a majority has the entries that a node marks committed."""
        index, log = step.after.commit, step.after.log
        if not step.before.commit < index <= len(log):
            return None
        nodes = self._observer.nodes
        holders = [node for node in nodes if self._has_prefix(node, log, index)]
        if len(holders) >= self._quorum:
            return None
        facts = {"holders": holders, "needed": self._quorum, "nodes": len(nodes)}
        return finding("lab.commit", "stage.commit", step.seq, node=step.node, index=index, **facts)

    def _next_index(self, step: NodeStep) -> Finding | None:
        """Check that nextIndex is not negative. It may be 0, because a program may count from 0."""
        for peer, index in step.after.next_index.items():
            if index < 0:
                facts = {"node": step.node, "other": peer, "index": index}
                facts["advice"] = advice("next_index", step)
                return finding("lab.next_index", "warning.next_index", step.seq, **facts)
        return None

    def _match(self, step: NodeStep) -> Finding | None:
        """Check that a follower has the leader's entries up to its new matchIndex."""
        leader = step.after
        if leader.role != LEADER or not leader.log:
            return None
        for peer, index in leader.match.items():
            # A follower may acknowledge a snapshot before it installs it.
            raised = index > max(step.before.match.get(peer, 0), leader.snapshot)
            # A peer in a later term may have overwritten entries that it had acknowledged.
            moved_on = self._observer.state(peer).term > leader.term
            if raised and not moved_on and not self._has_prefix(peer, leader.log, index):
                reply = step.origin
                acknowledged = (
                    reply is not None
                    and (reply.node, reply.after.term) == (peer, leader.term)
                    and len(reply.after.log) >= index
                    and reply.after.log[:index] == leader.log[:index]
                )
                key = "stage.match.unstored" if _confirms(step, peer, index) else "stage.match"
                key = "stage.match.deleted" if acknowledged else key
                return finding("lab.match", key, step.seq, node=step.node, other=peer, index=index)
        return None

    # Persistence.

    def _saved_votes(self, step: NodeStep) -> Finding | None:
        """Check that a majority saved its votes before a leader counted them."""
        if not step.wins_election:
            return None
        term = step.after.term
        voters = self._voters[term, step.node]
        disks = {voter: self._observer.state(voter).disk for voter in sorted(voters)}
        unsaved = [
            voter
            for voter, disk in disks.items()
            if disk["term"] <= term and (disk["term"], disk["votedFor"]) != (term, step.node)
        ]
        if not unsaved or len(voters) - len(unsaved) >= self._quorum:
            return None
        facts = {"node": step.node, "term": term, "other": unsaved[0]}
        return finding("lab.saved", "stage.saved.vote", step.seq, **facts)

    def _restored(self, step: NodeStep) -> Finding | None:
        """Check that a restarted node has its saved state, and the last term that it sent in."""
        if step.input.kind != ev.RESTARTED or step.after.crashed:
            return None
        node, state, disk = step.node, step.after, step.before.disk

        def lost(key: str, **facts: object) -> Finding:
            return finding("lab.restored", key, step.seq, step.input.seq, node=node, **facts)

        term = max(disk["term"], self._sent_in_term.get(node, 0))
        if state.term < term:
            return lost("stage.restored.term", term=term, now=state.term)
        if state.term == disk["term"] > 0 and disk["votedFor"] not in (None, state.vote):
            return lost("stage.restored.vote", term=term, other=disk["votedFor"])
        if len(state.log) < disk["lastIndex"]:
            return lost("stage.restored.log", index=len(state.log), last=disk["lastIndex"])
        return None


def _confirms(step: NodeStep, peer: str, index: int) -> bool:
    """Return whether a leader's input is a peer's acknowledgment of its entries through `index`."""
    if step.origin is None or step.origin.node != peer or step.origin.origin is None:
        return False
    reply, request = step.input.data, step.origin.input.data
    if not reply.get("success") or "entries" not in request or request["term"] != step.after.term:
        return False
    return bool(reply.get("matchIndex", request["prevLogIndex"] + len(request["entries"])) >= index)
