"""Detection of a leader that keeps changing or elections that keep failing, and of the cause.

No single instant shows either. A symptom is reported only if it appears in the recent events and
continues on a copy of the cluster. A fault is named as its cause only if copies without it recover.
"""

from bisect import bisect_left
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from itertools import combinations, permutations
from typing import Literal

from raftviz.engine.actions import ACTIONS
from raftviz.engine.core import loop
from raftviz.engine.core.cluster import Cluster
from raftviz.engine.core.commands import validate
from raftviz.engine.core.events import Event, Timer
from raftviz.engine.interface import event_data as ev
from raftviz.engine.interface.base import NodeId
from raftviz.engine.interface.cluster_options import TIMEOUTS
from raftviz.engine.interface.command_types import Command
from raftviz.engine.interface.description import MAX_TIMING_MS, leading_roles
from raftviz.engine.interface.node import ELECTION, HEARTBEAT
from raftviz.engine.interface.quorums import Quorums
from raftviz.engine.interface.waits import CommandSequence, WaitPhrase, phrase
from raftviz.errors import Error
from raftviz.explain.diagnosis.connections import format_ms
from raftviz.explain.diagnosis.faults import describe_faults
from raftviz.explain.diagnosis.situation import MIN_DRIFT, NARROW_RANGE, CommitLookup, situation
from raftviz.explain.diagnosis.summary import find_outsiders
from raftviz.utils.immutable import Immutable

WINDOW = 12
"""How far to look back and ahead, in election timeouts."""

MAX_EVENTS = 5_000
"""How far to look back and ahead at most, in events."""

REPEATS = 3
"""How many new leaders, or timeouts of one node, make a pattern."""

TRIALS = 3
"""How many copies, each with other random timeouts, must recover. One could do so by luck."""

MAX_NAMED_CUTS = 3
"""How many cut links are tried one by one."""

Symptom = Literal["changing", "failing"]


class Cause(Immutable):
    """A fault that can destabilize elections, and the command that removes it."""

    said: WaitPhrase
    repair: Command
    span_us: int = 0
    """How long a trial must run at least, if the repair lengthens the election timeouts."""
    is_timing: bool = False
    """Whether its sentence says what is wrong with the timing, and the repair is only an example."""


class Instability(Immutable):
    """A lasting symptom, its description, and the faults that cause it."""

    symptom: Symptom
    said: WaitPhrase
    causes: tuple[Cause, ...]

    @property
    def remedy(self) -> CommandSequence:
        """The commands that remove the causes, or none if one of them is the cluster's timing."""
        is_timing = any(cause.is_timing for cause in self.causes)
        return () if is_timing else tuple(cause.repair for cause in self.causes)


class _Activity:
    """The election timeouts and victories in a stretch of a run that ends in the state `end`."""

    def __init__(self, events: Iterable[Event], end: Cluster) -> None:
        self._end = end
        self.wins: list[Event] = []
        self.timers: dict[NodeId, Timer] = {}
        """The latest election timer to expire on each node."""
        self.failures = Counter[NodeId]()
        """The number of timeouts on each node since the last win."""
        self.challengers: list[NodeId | None] = []
        """The first node to time out after each win, or None if the winner had stepped down by then."""
        self.heartbeat_us = 0
        """The heartbeat interval, or 0 if no leader has set that timer."""
        leader: NodeId | None = None
        for event in events:
            timer = event.payload
            if event.kind == ev.TIMER_SET:
                if isinstance(timer, Timer) and timer.name == HEARTBEAT:
                    self.heartbeat_us = timer.low_us
            elif event.kind == ev.TIMER_FIRED:
                if event.node and isinstance(timer, Timer) and timer.name == ELECTION:
                    if self.wins and not self.failures:
                        self.challengers.append(
                            event.node if leader not in (None, event.node) else None
                        )
                    self.timers[event.node] = timer
                    self.failures[event.node] += 1
            elif _is_win(event, end):
                self.wins.append(event)
                self.failures.clear()
                leader = event.node
            elif event.kind == ev.ROLE_CHANGED and event.node == leader:
                leader = None

    @property
    def is_failing(self) -> bool:
        """Whether timeouts repeat without a win, other than in a minority beside a running leader."""
        end = self._end
        if max(self.failures.values(), default=0) < REPEATS:
            return False
        if end.protocol.single_decree:
            return not self.wins
        quorums = Quorums.of(end.protocol.name, end.node_ids, end.rules.options())
        has_leader = any(
            end.rules.role(end.shown[node]) in leading_roles() for node in _running(end)
        )
        return not has_leader or len(self.failures.keys() & quorums.voters) >= quorums.election


def _is_win(event: Event, cluster: Cluster) -> bool:
    """Return whether an event elects a leader or, in single-decree Paxos, chooses the value."""
    if cluster.protocol.single_decree:
        return event.kind == ev.CHOSEN
    return event.kind == ev.ROLE_CHANGED and event.data_as(ev.ROLE_CHANGED)["to"] in leading_roles()


def _running(cluster: Cluster) -> list[NodeId]:
    return [
        node for node in cluster.node_ids if not (cluster.crashed[node] or cluster.paused[node])
    ]


def find_instability(
    cluster: Cluster, known: CommitLookup, events: Sequence[Event]
) -> Instability | None:
    """Return the lasting election trouble of a cluster, if any. `events` are those of its run."""
    if not cluster.protocol.has_quorums:  # Its timeouts do not start elections that can fail.
        return None
    timers = [each for each in cluster.timers.values() if each.name == ELECTION]
    if cluster.manual or not timers or (cluster.protocol.single_decree and known.last):
        return None
    latency_us = cluster.network.max_latency_us()
    since_us = cluster.now_us - WINDOW * (max(each.high_us for each in timers) + latency_us)
    past = _Activity(_events_since(since_us, events, cluster.last_seq), cluster)
    if not past.timers or (len(past.wins) < REPEATS and not past.is_failing):
        return None

    span_us = WINDOW * (max(each.high_us for each in past.timers.values()) + latency_us)
    future = _run(cluster.copy(), span_us // 2)
    # A cluster that is recovering can still depose a leader or lose an election, but only at first.
    is_late = [win.time > cluster.now_us + span_us / 4 for win in future.wins]
    symptom: Symptom
    if len(past.wins) >= REPEATS and len(is_late) > 1 and is_late[-1]:
        symptom, said = "changing", _describe_changes(past, future, cluster)
    elif past.is_failing and (any(is_late) or future.is_failing):
        kind = "ballots" if cluster.protocol.single_decree else "failing"
        symptom, said = "failing", phrase(f"waits.unstable.{kind}")
    else:
        return None
    suspects = (
        *_message_loss(cluster),
        *_identical_timeouts(cluster, future),
        # Heartbeats matter only once there is a leader to send them.
        *(_rare_heartbeats(cluster, future) if symptom == "changing" else ()),
        *_slow_links(cluster, future),
        *_fast_clocks(cluster, future),
        *_cuts(cluster, known),
        *_outsiders(cluster, known),
    )
    return Instability(symptom, said, _confirm(cluster, suspects, span_us))


def _events_since(time_us: int, events: Sequence[Event], last_seq: int) -> Sequence[Event]:
    """Return the events from `time_us` through number `last_seq`, up to the limit."""
    recent = events[max(0, last_seq - MAX_EVENTS) : last_seq]
    return recent[bisect_left(recent, time_us, key=lambda event: event.time) :]


def _describe_changes(past: _Activity, future: _Activity, cluster: Cluster) -> WaitPhrase:
    """Name the node that deposes every leader or, if there is no such node, the leaders."""
    recent = past.challengers[1 - REPEATS :]
    if len(recent) == REPEATS - 1 and recent[0] and len({*recent, *future.challengers}) == 1:
        return phrase("waits.unstable.disrupted", node=recent[0])
    wins = past.wins
    leaders = [node for node in cluster.node_ids if any(win.node == node for win in wins)]
    key = "waits.unstable.changing" if len(leaders) > 1 else "waits.unstable.deposed"
    return phrase(key, nodes=leaders, count=len(wins), ms=format_ms(wins[0].time))


def _run(copy: Cluster, span_us: int) -> _Activity:
    """Run a copy of the cluster without commands, and return what happens."""
    end_us = copy.now_us + span_us
    for _ in loop.steps_until(copy, end_us):
        if len(copy.events) >= MAX_EVENTS:
            break
    return _Activity(copy.events, copy)


def _confirm(cluster: Cluster, suspects: Sequence[Cause], span_us: int) -> tuple[Cause, ...]:
    """Return a minimal set of suspects whose removal ends the trouble. Earlier ones are cleared first."""
    if not suspects or _recovers(cluster, (), span_us) or not _recovers(cluster, suspects, span_us):
        return ()
    for suspect in tuple(suspects):
        rest = [each for each in suspects if each is not suspect]
        if rest and _recovers(cluster, rest, span_us):
            suspects = rest
    return tuple(suspects)


def _recovers(cluster: Cluster, removed: Sequence[Cause], span_us: int) -> bool:
    """Return whether the cluster reliably gets a lasting leader once the given faults are removed."""
    span_us = max([span_us, *(cause.span_us for cause in removed)])
    for trial in range(TRIALS):
        copy = cluster.copy()
        for _ in range(trial):
            copy.timeouts.between(0, 1)  # Shift the random timeouts.
        try:
            for cause in removed:
                repair = validate(cause.repair)
                ACTIONS[repair.name](copy, repair.argument, 1)
        except Error:
            return False
        future = _run(copy, span_us)
        is_late = future.wins and future.wins[-1].time > (cluster.now_us + copy.now_us) / 2
        if is_late or future.is_failing:
            return False
    return True


# Suspects.


def _identical_timeouts(cluster: Cluster, future: _Activity) -> Iterator[Cause]:
    """Yield each group of nodes that keep timing out after the same time, or nearly."""
    groups: dict[tuple[int, int], list[NodeId]] = {}
    for node in cluster.node_ids:
        timer = future.timers.get(node)
        if timer and timer.high_us <= timer.low_us * NARROW_RANGE:
            groups.setdefault((timer.low_us, timer.high_us), []).append(node)
    for (low_us, high_us), nodes in groups.items():
        if len(nodes) > 1:
            key = "waits.unstable.timeouts" + ("" if low_us == high_us else ".narrow")
            said = phrase(key, nodes=nodes, ms=format_ms(low_us), most=format_ms(high_us))
            spread = {node: [low_us / 1000, 2 * low_us / 1000] for node in nodes}
            timeouts = {**cluster.rules.options().get(TIMEOUTS, {}), **spread}
            yield Cause(said, {"option": {TIMEOUTS: timeouts}}, is_timing=True)


def _message_loss(cluster: Cluster) -> Iterator[Cause]:
    """Yield message loss as a suspect if a link between running nodes loses messages."""
    links = [cluster.network.link(key) for key in permutations(_running(cluster), 2)]
    if loss := max((link.loss for link in links if not link.cut), default=0):
        said = phrase("waits.unstable.loss", percent=f"{100 * loss:g}")
        yield Cause(said, {"network": {"loss": 0}})


def _rare_heartbeats(cluster: Cluster, future: _Activity) -> Iterator[Cause]:
    """Yield the heartbeat interval as a suspect if an election timeout can expire within it."""
    interval_us = future.heartbeat_us
    timeout_us = min((each.low_us for each in future.timers.values()), default=None)
    if timeout_us and interval_us >= timeout_us:
        said = phrase(
            "waits.unstable.heartbeat", interval=format_ms(interval_us), ms=format_ms(timeout_us)
        )
        # The repair lengthens the timeouts, because a shorter interval would not end a long wait
        # for a heartbeat timer that is already running.
        longer = [min(times * interval_us / 1000, MAX_TIMING_MS) for times in (2, 4)]
        timeouts = dict.fromkeys(cluster.node_ids, longer)
        yield Cause(
            said, {"option": {TIMEOUTS: timeouts}}, WINDOW * 4 * interval_us, is_timing=True
        )


def _slow_links(cluster: Cluster, future: _Activity) -> Iterator[Cause]:
    """Yield the latency as a suspect if a round trip can outlast an election timeout."""
    network = cluster.network
    trips = [
        network.latency_us((a, b))[1] + network.latency_us((b, a))[1]
        for a, b in combinations(_running(cluster), 2)
    ]
    timeout_us = min((each.low_us for each in future.timers.values()), default=None)
    if trips and timeout_us and max(trips) >= timeout_us:
        said = phrase(
            "waits.unstable.latency", trip=format_ms(max(trips)), ms=format_ms(timeout_us)
        )
        latency = [timeout_us / 20_000, timeout_us / 10_000]
        yield Cause(said, {"network": {"latency": latency}}, is_timing=True)


def _fast_clocks(cluster: Cluster, future: _Activity) -> Iterator[Cause]:
    """Yield each fast clock of a node that keeps timing out."""
    for node in future.timers:
        if cluster.clocks.get(node, 1) >= MIN_DRIFT:
            said = phrase("waits.unstable.clock", node=node)
            yield Cause(said, {"clock": {"node": node, "rate": 1}})


def _outsiders(cluster: Cluster, known: CommitLookup) -> Iterator[Cause]:
    """Yield each removed or excluded node that may still start elections."""
    now = situation(cluster, known)
    for node in find_outsiders(cluster.rules, now):
        yield Cause(phrase("waits.unstable.removed", node=node), {"crash": node})
    for node in _running(cluster):
        if node in now.excluded:
            yield Cause(phrase("waits.unstable.excluded", node=node), {"crash": node})


def _cuts(cluster: Cluster, known: CommitLookup) -> list[Cause]:
    """Return a suspect for each cut link between running nodes, or one for all if there are many."""
    found = []
    for a, b in combinations(_running(cluster), 2):
        cut = [key for key in ((a, b), (b, a)) if cluster.network.link(key).cut]
        if len(cut) == 2:
            found.append(Cause(phrase("waits.unstable.cut", a=a, b=b), {"heal": [a, b]}))
        elif cut:
            ((source, target),) = cut
            said = phrase("waits.unstable.cut.one_way", a=source, b=target)
            found.append(Cause(said, {"heal": {"from": source, "to": target}}))
    if len(found) > MAX_NAMED_CUTS:
        return [Cause(next(describe_faults(situation(cluster, known))), {"heal": True})]
    return found
