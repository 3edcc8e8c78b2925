"""The `Simulation` class, which connects a protocol, the engine and the property checks."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from raftviz.checks import LINEARIZABILITY, RULE_BOOKS, Monitor, Violation
from raftviz.engine.actions.leader import by_name
from raftviz.engine.core import gc, node_fields, rng, settings
from raftviz.engine.core.clock import from_ms
from raftviz.engine.core.cluster import NEVER, Cluster
from raftviz.engine.core.commands import validate
from raftviz.engine.core.events import Event, Judged
from raftviz.engine.core.network import Network
from raftviz.engine.core.start import begin
from raftviz.engine.event_log import EventLog
from raftviz.engine.journal import Journal, Order
from raftviz.errors import ClusterError, CommandError, meant, named, shown
from raftviz.paxos import MULTIPAXOS, PAXOS
from raftviz.protocols.base import NodeId
from raftviz.protocols.description import Description, Timing
from raftviz.protocols.fields import Field
from raftviz.protocols.rules import Rules
from raftviz.raft import RAFT
from raftviz.simulation.queries import SimulationQueries
from raftviz.utils.coerce import plain
from raftviz.zab import ZAB

PROTOCOLS: Mapping[str, Description] = {
    protocol.name: protocol for protocol in (RAFT, MULTIPAXOS, PAXOS, ZAB)
}
"""Supported protocols by name."""
USUAL = RAFT.name
"""The default protocol."""
VISIBLE: Mapping[str, Sequence[Field]] = {
    name: (*protocol.fields, *node_fields.FIELDS) for name, protocol in PROTOCOLS.items()
}
"""The visible node fields of each protocol."""
CORRECTED: Mapping[str, Sequence[str]] = {
    name: protocol.corrected for name, protocol in PROTOCOLS.items()
}
"""Each protocol's fixed bugs, which older saved sessions need in order to replay."""


def known_protocol(protocol: str, where: str) -> None:
    """Raise ClusterError if `protocol` is not the name of a supported protocol."""
    if protocol not in PROTOCOLS:
        known = meant(protocol, PROTOCOLS)
        raise ClusterError(kind="protocol", where=where, name=shown(protocol), **known)


def of_raft_alone(protocol: str, where: str) -> None:
    """Raise ClusterError unless `protocol` is Raft. Guards features that support only Raft."""
    if protocol in PROTOCOLS and protocol != RAFT.name:
        raise ClusterError(kind="protocol.other", where=where, protocol=named("protocol", protocol))
    if protocol != RAFT.name:
        known = meant(protocol, [RAFT.name])
        raise ClusterError(kind="protocol", where=where, name=shown(protocol), **known)


class Simulation(SimulationQueries):
    """A deterministic simulation of a consensus cluster, driven by commands in virtual time.

    Run commands with `do` and advance time with `run_to`. Inspect the result with `events`, `state`
    and `violations`. The same arguments and commands always produce the same events.

        sim = Simulation(nodes=3)
        sim.do({"timeout": "node1"})
        sim.do({"run_until": {"leader": True}})
        sim.leader  # "node1"

    Arguments:

    - `nodes`: the number of nodes (1 to 9), or a list of node names.
    - `seed`: the seed for all randomness.
    - `protocol`: "raft", "multipaxos", "paxos" or "zab".
    - `options`: protocol options, such as `{"pre_vote": True}`.
    - `timers`: "manual" to fire timers only by command, or "auto" to fire them as time passes.
    - `timing`: `election_timeout`, `heartbeat` and `latency`, in milliseconds.
    - `given`: the initial state of each node, by node name.
    - `max_events`: the maximum number of events that one command may cause.

    Set the `on_event` attribute to a callback to receive each event as it is recorded.

    Raise ClusterError or OptionError if an argument is invalid.
    """

    def __init__(
        self,
        nodes: int | Sequence[str] = 3,
        seed: int = 1,
        protocol: str = "raft",
        options: Mapping[str, Any] | None = None,
        timers: str = "manual",
        timing: Mapping[str, Any] | None = None,
        given: Mapping[str, Mapping[str, Any]] | None = None,
        max_events: int = 1_000_000,
    ) -> None:
        nodes, options, timing, given = map(plain, (nodes, options, timing, given))
        node_ids = settings.node_ids(nodes)
        self._founders = node_ids
        self.seed = settings.seed(plain(seed))
        known_protocol(protocol, "protocol")
        self.protocol = protocol
        self.timers = settings.timers(timers)
        self.timing = settings.timing({} if timing is None else timing)
        self.max_events = max_events
        self.on_event: Callable[[Event], object] | None = None
        self._halts = False
        self._journal = Journal()
        rules = self._rules(node_ids, options or {})
        cluster = Cluster(
            node_ids,
            PROTOCOLS[protocol],
            rules,
            Network(
                node_ids,
                settings.range_us(self.timing["latency"]),
                rng.stream(self.seed, "latency"),
                rng.stream(self.seed, "chance"),
            ),
            rng.stream(self.seed, "timeouts"),
            timers == "manual",
        )
        self._stand(cluster)
        self._watch(Monitor(self._founders, RULE_BOOKS[PROTOCOLS[protocol].judged_by]))
        self._start(given or {})
        self._journal.keep(self._cluster, under_way=False)

    def _rules(self, node_ids: tuple[NodeId, ...], options: Mapping[str, Any]) -> Rules:
        if not isinstance(options, Mapping):
            raise ClusterError(kind="options.shape", where="options", value=shown(options))
        low, high = settings.range_us(self.timing["election_timeout"])
        timing = Timing(low, high, from_ms(self.timing["heartbeat"]))
        return PROTOCOLS[self.protocol].rules(node_ids, settings.ORDINALS, options, timing)

    def _start(self, given: Mapping[str, Mapping[str, Any]]) -> None:
        cluster = self._cluster
        start: dict[str, Any] = {
            "nodes": list(self.node_ids),
            "seed": self.seed,
            "protocol": self.protocol,
            "timers": self.timers,
            "timing": self.timing,
            "options": self.options,
        }
        if not isinstance(given, Mapping):
            raise ClusterError(kind="given.shape", where="given", value=shown(given))
        for node_id in given:
            if node_id not in self.node_ids:
                raise ClusterError(
                    kind="node",
                    where="given",
                    id=shown(node_id),
                    **meant(node_id, self.node_ids),
                )
        begin(cluster, start, given)
        if self.violations and not self.options.get("bugs"):
            fallen = self.violations[0]
            raise ClusterError(
                kind="given.broken",
                where=f"given.{fallen.node}" if fallen.node else "given",
                property=fallen.data["property"],
            )

    def _watch(self, monitor: Monitor) -> None:
        cluster = self._cluster
        self._monitor = monitor

        def observe(event: Event) -> None:
            if self.on_event is not None:
                self.on_event(event)
            broken = monitor.observe(event)
            if broken:
                for violation in broken:
                    self._tell(violation, event.seq)

        cluster.observe = observe
        cluster.judge = self._judge
        self._journal.beside = monitor.mark

    def _tell(self, violation: Violation, cause: int) -> None:
        """Emit an `invariant_violated` event, and halt the run if it is inside `run_to`."""
        cluster = self._cluster
        data = {
            "property": violation.property,
            "message": violation.said or violation.message,
            "facts": list(violation.facts),
        }
        seq = cluster.emit("invariant_violated", violation.node, cause, Judged(data))
        self._journal.verdicts[seq] = cluster.events[-1]
        if self._halts:
            cluster.stop_at = seq

    def _judge(self, name: str, cause: int) -> None:
        """Execute the `check` command: check linearizability and emit the verdict as events."""
        verdict = self.linearizability()
        data = {"property": LINEARIZABILITY.name, "ok": verdict.ok, "message": verdict.said}
        seq = self._cluster.emit("checked", None, cause, Judged(data))
        self._journal.verdicts[seq] = self._cluster.events[-1]
        if verdict.violation is not None:
            self._tell(verdict.violation, seq)

    # Running commands.

    def do(self, command: Mapping[str, Any], stop: int | None = None) -> list[Event]:
        """Run a command, such as `{"crash": "node1"}`, and return the events it caused.

        The first event records the command itself. Wherever a node name is expected, "leader"
        stands for the current leader; the command log records the actual name. `stop` is an event
        number, as found in a command log: the command ends with the step that produces that event.

        Raise `raftviz.Error` if the command fails. The simulation is then unchanged.
        """
        order = Order(by_name(self._cluster, validate(command)), stop=stop)
        return self._carry_out(order, self.max_events)

    def redo(self, command: Mapping[str, Any], stop: int | None = None) -> list[Event]:
        """Replay a command from a command log. Like `do`, but "leader" is not treated as an alias."""
        return self._carry_out(Order(validate(command), stop=stop), self.max_events)

    def inject(self, message: Mapping[str, Any]) -> list[Event]:
        """Deliver a handcrafted message to its recipient. Shorthand for `do({"inject": message})`."""
        return self.do({"inject": message})

    def run_to(
        self, time_us: int, max_events: int | None = None, stop: int | None = None
    ) -> list[Event]:
        """Advance virtual time to `time_us` (in microseconds) and return the resulting events.

        No command event is recorded. The run stops early if a safety property is violated. `stop`
        works as in `do`.

        Raise LimitError if this would cause more than `max_events` events. The simulation is then
        unchanged.
        """
        time_us = plain(time_us)
        if type(time_us) is not int or time_us < self.now_us:
            raise CommandError(
                kind="time",
                where="run_to",
                value=shown(time_us),
                now=str(self.now_us),
            )
        return self._carry_out(Order(None, time_us, stop=stop), max_events or self.max_events)

    def _carry_out(self, order: Order, max_events: int) -> list[Event]:
        cluster, journal = self._cluster, self._journal
        self._halts = order.command is None
        withheld, self._events.withheld = self._events.withheld, 0
        before, occurrences = cluster.last_seq, cluster.occurrences
        cluster.limit_at = before + max_events
        continued = journal.continues(order)
        try:
            with gc.later():
                done = journal.carry_out(cluster, order, keeping=True)
        except BaseException:
            if continued is not None:
                journal.orders.append(continued)
            self._go_back(before, acted=cluster.occurrences != occurrences)
            self._events.withheld = withheld
            raise
        finally:
            self._cluster.limit_at = NEVER
        journal.add(done, cluster)
        return self._events[before:]

    def _go_back(self, seq: int, acted: bool) -> None:
        """Roll back a failed command, restoring the state after event `seq`.

        Actions validate before they modify anything. If no scheduled item ran and only the
        command's own event was recorded, removing that event is enough.
        """
        cluster, journal = self._cluster, self._journal
        if not acted and cluster.last_seq <= seq + 1:
            del cluster.events[len(cluster.events) - (cluster.last_seq - seq) :]
            cluster.last_seq = seq
            return
        journal.keyframes = journal.until(seq)
        journal.verdicts = _up_to(seq, journal.verdicts)
        restored = self._restore(seq, NEVER)
        self._cluster = self._events.cluster = restored._cluster
        self._watch(restored._monitor)

    def fork(self, at: int | None = None) -> Simulation:
        """Return an independent copy of the simulation after event `at` (default: the latest).

        Simulation steps are atomic. If `at` falls inside a step, the step's remaining events appear
        when the copy next advances, before the events that `do` returns.

        Raise CommandError if there is no such event.
        """
        last, at = len(self.events), plain(at)
        if at is None:
            return self._here()
        if type(at) is not int or not 1 <= at <= last:
            raise CommandError(
                kind="event",
                where="fork",
                value=shown(at),
                first="1",
                last=str(last),
            )
        with gc.later():
            other = self._restore(at, at)
        other._events.withheld = other._cluster.last_seq - at
        return other

    def __copy__(self) -> Simulation:
        return self.fork()

    def __deepcopy__(self, _memo: object) -> Simulation:
        return self.fork()

    def __reduce__(self) -> tuple[Callable[..., Simulation], tuple[Any, ...]]:
        """Pickle the configuration and command log. Unpickling replays them."""
        start = self.events[0].data["command"]["start"]
        return _again, (start, self.max_events, self._journal.orders, len(self.events))

    def forget(self, keeping: int = 0) -> None:
        """Free the memory used by all but roughly the last `keeping` events.

        `events` still provides every event: evicted ones are recomputed on demand, a few hundred at
        a time.
        """
        self._journal.forget(keeping)

    def release(self) -> None:
        """Break reference cycles so that memory is freed without waiting for the garbage collector.

        The simulation must not be used afterward.
        """
        self._cluster.observe = self._cluster.judge = None
        self._journal.beside = lambda: None

    @property
    def keyframes_at(self) -> list[int]:
        """The event numbers of the keyframes, from which the run can be restored without replay.

        The first keyframe is the initial state.
        """
        return [kept.seq for kept in self._journal.keyframes if kept.regular == kept.seq]

    def _like(self) -> Simulation:
        """Return a simulation with the same configuration but no cluster or history."""
        other = Simulation.__new__(Simulation)
        for name in ("_founders", "seed", "protocol", "timers", "timing", "max_events"):
            setattr(other, name, getattr(self, name))
        other._journal = Journal()
        other.on_event = None
        other._halts = False
        return other

    def _here(self) -> Simulation:
        """Return a copy of the simulation in its current state."""
        other = self._like()
        other._stand(self._cluster.copy())
        other._cluster.events = self._cluster.events.copy()
        other._journal.orders = self._journal.orders.copy()
        other._journal.keyframes = self._journal.keyframes.copy()
        other._journal.verdicts = self._journal.verdicts.copy()
        other._watch(self._monitor.copy())
        other._events.withheld = self._events.withheld
        return other

    def _restore(self, seq: int, at: int) -> Simulation:
        """Return a copy replayed from the keyframe before event `seq` through the step with event `at`."""
        journal = self._journal
        other = self._like()
        keyframes = journal.until(seq)
        keyframe = keyframes[-1]
        cluster, beside = journal.stand(len(keyframes) - 1)
        other._stand(cluster)
        other._journal.orders = journal.replay(keyframe, cluster, at)
        other._journal.keyframes = keyframes
        other._journal.verdicts = _up_to(other._cluster.last_seq, journal.verdicts)
        monitor = beside.monitor()
        for event in cluster.events:  # Any violations are already recorded.
            monitor.observe(event)
        del cluster.events[: len(cluster.events) - (cluster.last_seq - keyframe.seq)]
        other._watch(monitor)
        return other

    def _stand(self, cluster: Cluster) -> None:
        self._cluster = cluster
        self._events = EventLog(self._journal, cluster)


def _up_to(seq: int, verdicts: Mapping[int, Event]) -> dict[int, Event]:
    return {at: event for at, event in verdicts.items() if at <= seq}


def _again(
    start: Mapping[str, Any], max_events: int, orders: Sequence[Order], last: int
) -> Simulation:
    """Rebuild a pickled simulation by replaying `orders`, exposing events up to `last`."""
    simulation = Simulation(**start, max_events=max_events)
    for order in orders:
        simulation._carry_out(order, NEVER)
    simulation._events.withheld = simulation._cluster.last_seq - last
    return simulation
