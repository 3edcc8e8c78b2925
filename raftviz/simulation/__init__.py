"""The Python face, and the place where protocol, simulation and checks are joined."""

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
"""Every protocol that a cluster may run, by its name."""
USUAL = RAFT.name
"""The protocol where nobody names one."""
VISIBLE: Mapping[str, Sequence[Field]] = {
    name: (*protocol.fields, *node_fields.FIELDS) for name, protocol in PROTOCOLS.items()
}
"""What is visible of a node under each protocol."""
CORRECTED: Mapping[str, Sequence[str]] = {
    name: protocol.corrected for name, protocol in PROTOCOLS.items()
}
"""Mistakes that a protocol's rules once made without being asked to."""


def known_protocol(protocol: str, where: str) -> None:
    """Raises ClusterError for a protocol that there is not."""
    if protocol not in PROTOCOLS:
        known = meant(protocol, PROTOCOLS)
        raise ClusterError(kind="protocol", where=where, name=shown(protocol), **known)


def of_raft_alone(protocol: str, where: str) -> None:
    """Lessons, pages and traces speak of Raft. Raises ClusterError for a run of another protocol."""
    if protocol in PROTOCOLS and protocol != RAFT.name:
        raise ClusterError(kind="protocol.other", where=where, protocol=named("protocol", protocol))
    if protocol != RAFT.name:
        known = meant(protocol, [RAFT.name])
        raise ClusterError(kind="protocol", where=where, name=shown(protocol), **known)


class Simulation(SimulationQueries):
    """A cluster in virtual time, driven by commands.

    `nodes` is a number from 1 to 9 or a list of names. `timers` is "manual" (a timer fires only
    when a command says so) or "auto" (virtual time drives them). `timing` is in milliseconds, as
    in lessons. `given` says where nodes start. `max_events` bounds what one command may cause.
    `on_event`, where it is set, is called with each event as it is written.

    Raises ClusterError or OptionError where the cluster cannot be made as asked.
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
        """Write that a property fell; where time runs by itself, it stands still there."""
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
        """Carry out the command `check`: a verdict on the run so far, as events."""
        verdict = self.linearizability()
        data = {"property": LINEARIZABILITY.name, "ok": verdict.ok, "message": verdict.said}
        seq = self._cluster.emit("checked", None, cause, Judged(data))
        self._journal.verdicts[seq] = self._cluster.events[-1]
        if verdict.violation is not None:
            self._tell(verdict.violation, seq)

    # Doing.

    def do(self, command: Mapping[str, Any], stop: int | None = None) -> list[Event]:
        """Carry out a command; the events that it caused, the command's own first. `stop` ends it
        early, at the first boundary after that event, as a command log may tell. Where a node is named,
        `leader` is whoever leads now; the log has its name.

        Raises raftviz.Error where that cannot be done; the simulation is then as it was before.
        """
        order = Order(by_name(self._cluster, validate(command)), stop=stop)
        return self._carry_out(order, self.max_events)

    def redo(self, command: Mapping[str, Any], stop: int | None = None) -> list[Event]:
        """Carry out a command of a command log. As `do`, but all names in it are names of nodes."""
        return self._carry_out(Order(validate(command), stop=stop), self.max_events)

    def inject(self, message: Mapping[str, Any]) -> list[Event]:
        """Hand a message to its addressee as if received: `do({"inject": message})`."""
        return self.do({"inject": message})

    def run_to(
        self, time_us: int, max_events: int | None = None, stop: int | None = None
    ) -> list[Event]:
        """Let virtual time pass until `time_us` (microseconds), without a command's event; the
        events that this brought. `stop` as in `do`.

        Raises LimitError where that would be more than `max_events`; nothing has happened then.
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
        """Undo an order that failed, `seq` events having stood before it.

        Actions look for what could forbid them before they act: where nothing occurred and only
        the command's own event was written, nothing else has changed.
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
        """An independent copy as it stood after event `at` (None: as it stands).

        An occurrence is atomic: where `at` lies inside one, the rest of it is carried out first
        when the copy next moves; its events stand before those that `do` then returns.

        Raises CommandError where there is no such event.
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
        """Pickled is what was done, as in a saved session; whoever unpickles it carries it out anew."""
        start = self.events[0].data["command"]["start"]
        return _again, (start, self.max_events, self._journal.orders, len(self.events))

    def forget(self, keeping: int = 0) -> None:
        """Let go of the memory that all but about the last `keeping` events take. `events` still has them all:
        earlier ones are made anew when they are asked for, some hundred at a time.
        """
        self._journal.forget(keeping)

    def release(self) -> None:
        """Give back its memory as soon as nobody holds it any more, and not only when Python next looks for circles.
        It can do nothing after that.
        """
        self._cluster.observe = self._cluster.judge = None
        self._journal.beside = lambda: None

    @property
    def keyframes_at(self) -> list[int]:
        """The events after which the run can be taken up again at once, the first of them its start."""
        return [kept.seq for kept in self._journal.keyframes if kept.regular == kept.seq]

    def _like(self) -> Simulation:
        """A simulation of the same making, without its cluster and past."""
        other = Simulation.__new__(Simulation)
        for name in ("_founders", "seed", "protocol", "timers", "timing", "max_events"):
            setattr(other, name, getattr(self, name))
        other._journal = Journal()
        other.on_event = None
        other._halts = False
        return other

    def _here(self) -> Simulation:
        """A copy as things stand."""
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
        """A copy from the keyframe before event `seq`, at the first boundary from event `at` on."""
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
        for event in cluster.events:  # what it finds has been written already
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
    """A simulation made and driven as another one was, up to event `last`."""
    simulation = Simulation(**start, max_events=max_events)
    for order in orders:
        simulation._carry_out(order, NEVER)
    simulation._events.withheld = simulation._cluster.last_seq - last
    return simulation
