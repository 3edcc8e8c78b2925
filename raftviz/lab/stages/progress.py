"""Progress checks: what an undisturbed majority must achieve before a deadline.

The checks only watch. They hold for any list of commands, so a shrinker can remove commands without
causing a false alarm.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from itertools import permutations

from raftviz.engine.core.clock import from_ms
from raftviz.engine.core.commands import commands_where
from raftviz.engine.core.network import link_name
from raftviz.engine.interface import event_data as ev
from raftviz.lab.stages.advice import APPEND_ENTRIES, INSTALL_SNAPSHOT
from raftviz.lab.stages.failure import Finding, finding
from raftviz.lab.stages.scale import ELECTION, Scale
from raftviz.lab.stages.steps import CANDIDATE, FOLLOWER, LEADER, NodeStep, Observer

HARMLESS_COMMANDS = commands_where(lambda spec: spec.harmless)

SETTLING_WAITS = 2
"""The number of longest election timeouts for which a leader may still feel a past disturbance."""

CLOCK_SETTLING_WAITS = 4
"""The same for a node with a clock, which may wait for a lost call to fail before it sends again."""

MAX_BACKOFF = 8
"""The factor by which deadlines grow at most when a program lengthens its timeouts."""

REPLICATION, CLIENTS = 2, 4


@dataclass(frozen=True, slots=True)
class Request:
    """A request that the leader of an undisturbed majority must serve."""

    client: str
    serial: int
    op: str
    leader: str
    term: int
    log_length: int
    time_us: int
    may_be_rejected: bool


class Progress:
    """The progress checks of one stage and the stages before it, applied to one run."""

    def __init__(
        self,
        stage: int,
        observer: Observer,
        scale: Scale,
        latency_ms: float,
        *,
        has_clock: bool = False,
        strict: bool = False,
    ) -> None:
        self.scale = scale
        self._has_clock = has_clock
        self._strict = strict
        self._stage = stage
        self._observer = observer
        self._max_wait = MAX_BACKOFF * scale.longest
        self._latency_us = from_ms(latency_ms)
        self._calm_since: int | None = 0
        self._elected_at: dict[str, int] = {}
        self._sent_at: dict[str, int] = {}
        self._requests: dict[str, Request] = {}
        self._heard_at: dict[tuple[str, int], int] = {}
        """The time at which a candidate first heard from the leader of its term."""
        self._obedient: set[tuple[str, int]] = set()
        """The candidates that follow the leader of their term in all but name."""
        self._last_heard: dict[tuple[str, int], str | None] = {}
        """The type of the last message that a node had from the leader of a term."""

    def disturb(self, until_us: int | None) -> None:
        """Restart all deadlines at `until_us`, or suspend them if it is None."""
        self._calm_since = until_us
        self._requests.clear()

    def majority(self) -> list[str]:
        """Return the majority of running nodes that reach each other, and no others, reliably.

        The list is empty if there is no such majority.
        """
        observer = self._observer
        links = observer.view["links"]
        running = [node for node in observer.nodes if not observer.state(node).crashed]

        def is_cut(a: str, b: str) -> bool:
            return all(links.get(link_name(key), {}).get("cut") for key in ((a, b), (b, a)))

        for first in running:
            group = [node for node in running if node == first or not is_cut(first, node)]
            if (
                2 * len(group) > len(observer.nodes)
                and all(link_name((a, b)) not in links for a, b in permutations(group, 2))
                and all(is_cut(a, b) for a in group for b in running if b not in group)
                and all(self._runs_normally(node) for node in group)
            ):
                return group
        return []

    @property
    def _settling_us(self) -> int:
        waits = CLOCK_SETTLING_WAITS if self._has_clock else SETTLING_WAITS
        return from_ms(waits * self.scale.longest)

    def _runs_normally(self, node: str) -> bool:
        clock = self._observer.view["nodes"][node]["clock"]
        return clock == 1 and not self._observer.state(node).suspended

    def _latest_leader(self, group: list[str]) -> str | None:
        state = self._observer.state
        leaders = [node for node in group if state(node).role == LEADER]
        return max(leaders, key=lambda node: state(node).term, default=None)

    def _dissenters(self, group: list[str], leader: str) -> list[str]:
        term = self._observer.state(leader).term
        return [node for node in group if node != leader and not self._follows(node, term)]

    def _follows(self, node: str, term: int) -> bool:
        state = self._observer.state(node)
        is_obedient = state.role == CANDIDATE and (node, term) in self._obedient
        return state.term == term and (state.role == FOLLOWER or is_obedient)

    def leader(self) -> str | None:
        """Return the leader that the whole connected majority follows, or None."""
        group = self.majority()
        leader = self._latest_leader(group)
        return None if leader is None or self._dissenters(group, leader) else leader

    # Checks after each step.

    def check_step(self, step: NodeStep) -> Iterator[Finding]:
        """Check and record the next step of the run."""
        now = step.input.time
        timer = step.after.timers.get(ELECTION)
        if timer and timer["high"] / 1000 > self.scale.longest:
            self.scale = Scale(self.scale.shortest, min(timer["high"] / 1000, self._max_wait))
        if step.wins_election:
            self._elected_at[step.node] = now
        if step.sent:
            self._sent_at[step.node] = now
        if step.origin and step.origin.after.role == LEADER:
            self._last_heard[step.node, step.origin.after.term] = step.message_type
        if step.after.role == CANDIDATE and not step.after.suspended and not self._strict:
            yield from self._check_candidate(step)
        if self._calm_since is None or now < self._calm_since:
            return
        if step.origin and now - step.origin.input.time > self._latency_us:
            self.disturb(now)  # A delayed message may depose a leader.
        elif request := step.input.data_if(ev.CLIENT_REQUEST):
            self._record_request(step, request, self._calm_since)
        elif step.resigns or (step.starts_election and step.before.role == LEADER):
            yield from self._check_resignation(step, self._calm_since)
        elif step.starts_election:
            yield from self._check_election(step, self._calm_since)

    def _check_candidate(self, step: NodeStep) -> Iterator[Finding]:
        """Warn about a candidate that hears from its term's leader for longer than any timeout."""
        sender, term, now = step.origin, step.after.term, step.input.time
        if not sender or (sender.after.role, sender.after.term) != (LEADER, term):
            return
        is_reply = sender.origin is not None and sender.origin.node == step.node
        if is_reply or step.input.data["type"] in ("RequestVote", "PreVote"):
            return
        key = (step.node, term)
        is_lasting = now - self._heard_at.setdefault(key, now) >= from_ms(self.scale.longest)
        if is_lasting and key not in self._obedient:
            self._obedient.add(key)
            facts = {"node": step.node, "other": sender.node, "term": term}
            yield finding("lab.candidate", "warning.candidate", step.seq, **facts)

    def _record_request(self, step: NodeStep, request: ev.ClientRequest, calm_since: int) -> None:
        client, now, state = request["client"], step.input.time, step.before
        self._requests.pop(client, None)
        op = self._observer.view["clients"][client]["request"]["op"]
        # A read may wait until the leader has committed an entry from its own term (Raft §8).
        can_read = state.log[: state.commit][-1:] == (state.term,)
        if step.node != self.leader() or (op == "read" and not can_read):
            return
        since = max(calm_since, self._elected_at[step.node])
        early = now - since < self._settling_us
        self._requests[client] = Request(
            client, request["serial"], op, step.node, state.term, len(state.log), now, early
        )

    def _check_resignation(self, step: NodeStep, calm_since: int) -> Iterator[Finding]:
        """Check that a leader that reaches a majority does not step down of its own accord."""
        settled = step.input.time - calm_since >= self._settling_us
        term, group = step.before.term, self.majority()
        others = [self._observer.state(node).term for node in group if node != step.node]
        if (settled or calm_since == 0) and step.node in group and set(others) == {term}:
            yield finding("lab.stable", "stage.stable.leader", step.seq, node=step.node, term=term)

    def _check_election(self, step: NodeStep, calm_since: int) -> Iterator[Finding]:
        """Check that a node does not start an election once its leader has had time to reach it."""
        group = self.majority()
        leader = self._latest_leader(group)
        if leader is None or step.node not in group:
            return
        if self._has_clock and calm_since and step.input.time - calm_since < self._settling_us:
            return
        term = self._observer.state(leader).term
        elapsed = step.input.time - max(calm_since, self._elected_at[leader])
        wait = step.after.timers.get(ELECTION, {}).get("low", 0)
        if term == step.before.term and elapsed >= max(wait, from_ms(self.scale.shortest)):
            facts = {"node": step.node, "other": leader, "term": term, "ms": elapsed // 1000}
            key = "stage.stable.follower"
            if self._has_clock and self._last_heard.get((step.node, term)) != INSTALL_SNAPSHOT:
                key = "stage.stable.follower.clock"
            silence = step.input.time - self._sent_at.get(leader, 0)
            if silence >= from_ms(self.scale.shortest):
                key, facts["ms"] = "stage.stable.follower.silent", silence // 1000
            yield finding("lab.stable", key, step.seq, **facts)

    # Checks after each command.

    def check_deadlines(self, now_us: int, seq: int) -> Iterator[Finding]:
        """Check that a majority that was left alone for long enough has made progress."""
        deadline = from_ms(self.scale.deadline)
        if self._calm_since is None or now_us - self._calm_since < deadline:
            return
        group = self.majority()
        if not group:
            return
        facts: dict[str, object] = {"group": group, "ms": deadline // 1000}
        leader = self._latest_leader(group)
        if leader is None:
            term = max(self._observer.state(node).term for node in group)
            key = "stage.leader.none" if term else "stage.leader.no_election"
            if term and self.scale.shortest == self.scale.longest:
                key = "stage.leader.lockstep"
            yield finding("lab.leader", key, seq, term=term, **facts)
            return
        facts |= {"node": leader, "term": self._observer.state(leader).term}
        for node in self._dissenters(group, leader):
            state = self._observer.state(node)
            key = "stage.leader.second" if state.role == LEADER else "stage.leader.ignored"
            has_heard = self._last_heard.get((node, state.term)) == APPEND_ENTRIES
            if (state.role, state.term) == (CANDIDATE, facts["term"]) and has_heard:
                key = "stage.leader.candidate"
            yield finding("lab.leader", key, seq, other=node, own=state.term, **facts)
        for request in self._requests.values():
            # A leader may back off, and then catch up, by only one entry per heartbeat.
            allowed = deadline + 2 * request.log_length * from_ms(self.scale.shortest)
            overdue = now_us - request.time_us >= allowed and self._is_due(request)
            if overdue and (unmet := self._unmet(request)):
                check, key, node = unmet
                facts["ms"] = allowed // 1000
                yield finding(check, key, seq, other=node, client=request.client, **facts)

    def is_served(self, client: str) -> bool:
        """Return whether the client's last request has had every effect that the stage requires."""
        return client in self._requests and self._unmet(self._requests[client]) is None

    def is_waiting(self, client: str) -> bool:
        """Return whether the client's last request is unserved and subject to a deadline."""
        request = self._requests.get(client)
        return request is not None and self._is_due(request) and not self.is_served(client)

    def _is_due(self, request: Request) -> bool:
        state = self._observer.state(request.leader)
        excused = request.may_be_rejected and self._is_rejected(request)
        return (state.role, state.term) == (LEADER, request.term) and not excused

    def _is_rejected(self, request: Request) -> bool:
        client = self._observer.view["clients"][request.client]
        return client["outcome"] in ("failed", "unknown") and client["why"] != "cas_mismatch"

    def _unmet(self, request: Request) -> tuple[str, str, str] | None:
        """Return the check, catalog key and node at fault for the first thing that a request lacks."""
        rejected = ("lab.request", "stage.request.rejected", request.leader)
        if self._stage >= REPLICATION and request.op == "set" and (gap := self._gap(request)):
            return rejected if self._is_rejected(request) else ("lab.write", *gap)
        if self._stage >= CLIENTS and self._is_rejected(request):
            return rejected
        outcome = self._observer.view["clients"][request.client]["outcome"]
        if self._stage >= CLIENTS and outcome == "waiting":
            return "lab.request", "stage.request.unanswered", request.leader
        return None

    def _gap(self, request: Request) -> tuple[str, str] | None:
        """Return the first point at which a write is stuck on its way to every state machine."""
        index, leader = request.log_length + 1, self._observer.state(request.leader)
        states = {node: self._observer.state(node) for node in self.majority()}
        if len(leader.log) < index:
            return "stage.write.append", request.leader
        for node, state in states.items():
            if state.log[:index] != leader.log[:index]:
                return "stage.write.replicate", node
        if leader.commit < index:
            return "stage.write.commit", request.leader
        for node, state in states.items():
            if state.applied < index:
                return "stage.write.follow" if state.commit < index else "stage.write.apply", node
        return None
