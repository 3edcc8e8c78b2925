"""What a simulation tells of itself: its events, its state at any moment, a picture. Looking changes nothing."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from raftviz.checks import Monitor, Verdict, judge
from raftviz.drawing import svg
from raftviz.engine.actions.leader import LEADER
from raftviz.engine.changes import View, advance, copy_view, empty_view
from raftviz.engine.core import view as visible
from raftviz.engine.core.cluster import Cluster
from raftviz.engine.core.events import KINDS, Event
from raftviz.engine.diagnosis import Course, WaitAnswer, answers
from raftviz.engine.event_log import EventLog
from raftviz.engine.journal import Journal
from raftviz.engine.past import stand_at, walk
from raftviz.engine.state_lines import document_lines
from raftviz.engine.stats import Counts, count
from raftviz.errors import CommandError, meant, named, shown
from raftviz.protocols.base import NodeId
from raftviz.protocols.description import LEADER as LEADING
from raftviz.protocols.description import Description
from raftviz.utils import files
from raftviz.utils.coerce import plain


class SimulationQueries:
    """The half of a Simulation that only reads. Times are in microseconds of virtual time."""

    _cluster: Cluster
    _journal: Journal
    _monitor: Monitor
    _events: EventLog

    def linearizability(self, local_reads: bool = True) -> Verdict:
        """Whether what the clients saw is linearizable (dissertation §6.3, §6.4). Reads of mode
        "local" do not promise it; `local_reads` says whether they count all the same.
        """
        return judge(self.events, local_reads)

    @property
    def node_ids(self) -> tuple[NodeId, ...]:
        """The nodes, in ring order; those that came later stand last."""
        return self._cluster.node_ids

    @property
    def events(self) -> Sequence[Event]:
        """The journal: every event, numbered from 1."""
        return self._events

    def records(self, *kinds: str) -> list[dict[str, Any]]:
        """The events as flat rows, as a data frame takes them: all, or those of some `kinds`.

        Raises CommandError for a kind that there is not.
        """
        for kind in kinds:
            if kind not in KINDS:
                raise CommandError(
                    kind="event.kind",
                    where="records",
                    name=shown(kind),
                    **meant(kind, KINDS),
                )
        return [event.row() for event in self.events if not kinds or event.kind in kinds]

    @property
    def violations(self) -> list[Event]:
        """What the checks found: events of kind invariant_violated."""
        last = len(self.events)
        return [
            event
            for event in self._journal.verdicts.values()
            if event.kind == "invariant_violated" and event.seq <= last
        ]

    @property
    def reached(self) -> dict[str, int]:
        """Which of the goals (checks.GOALS) the run has come to, and by which event first."""
        last = len(self.events)
        return {goal: seq for goal, seq in self._monitor.reached.items() if seq <= last}

    @property
    def now_us(self) -> int:
        """Virtual time in microseconds."""
        return self._cluster.now_us

    @property
    def leader(self) -> NodeId | None:
        """The node that leads, and runs: that of the highest term where more than one believes it does."""
        nodes = {node: self.state(node) for node in self.node_ids}
        leaders = [
            node
            for node, state in nodes.items()
            if state["state"] == LEADING and not state["crashed"]
        ]
        return max(leaders, key=lambda node: int(nodes[node]["term"]), default=None)

    @property
    def description(self) -> Description:
        """What there is to know of its protocol: its roles, messages, fields and so on."""
        return self._cluster.protocol

    @property
    def options(self) -> dict[str, Any]:
        """The protocol options in force."""
        return self._cluster.rules.options()

    @property
    def nothing_pending(self) -> bool:
        """Whether nothing will happen by itself."""
        return not self._events.withheld and len(self._cluster.agenda) == 0

    @property
    def command_log(self) -> list[dict[str, Any]]:
        """What was done, from the start: with the seed it determines everything."""
        return self.log_after(0)

    def log_after(self, count: int, most: int | None = None) -> list[dict[str, Any]]:
        """The command log after its first `count` entries; of these no more than `most`."""
        end = None if most is None else count + most
        return [order.to_json() for order in self._journal.orders[count:end]]

    def state(self, node: NodeId) -> dict[str, Any]:
        """A node's visible state in the document's names; "leader" is whoever leads. Raises CommandError."""
        if node == LEADER and node not in self.node_ids:
            node = self.leader or node
        if node not in self.node_ids:
            raise CommandError(
                kind="node",
                where="state",
                id=shown(node),
                **meant(node, self.node_ids),
            )
        if self._events.withheld:
            state: dict[str, Any] = self.view()["nodes"][node]
            return state
        return visible.node_view(self._cluster, node)

    def view(self) -> View:
        """Everything visible, as it stands."""
        return (
            self.view_at(len(self.events)) if self._events.withheld else visible.view(self._cluster)
        )

    def view_at(self, seq: int) -> View:
        """Everything visible as it stood after event `seq`; 0 is before everything.

        Raises CommandError where there is no such event.
        """
        seq = plain(seq)
        if type(seq) is not int or not 0 <= seq <= len(self.events):
            raise CommandError(
                kind="event",
                where="view_at",
                value=shown(seq),
                first="0",
                last=str(len(self.events)),
            )
        keyframes = self._journal.until(seq)
        stands = keyframes[-1].seq <= seq
        view = empty_view()
        if stands:
            cluster, _ = self._journal.stand(len(keyframes) - 1)
            cluster.observe = cluster.judge = None  # They hold it, so it would stay in memory.
            view = visible.view(cluster)
        for event in self._events[view["seq"] : seq]:
            advance(view, _unshared(event))
        return view

    def waiting(self, at: int | None = None) -> tuple[WaitAnswer, ...]:
        """All that waits, after event `at` (None: as it stands): why, and what would end it.

        Raises CommandError where there is no such event.
        """
        return tuple(self.waiting_by_turns(at))

    def waiting_by_turns(self, at: int | None = None) -> Iterator[WaitAnswer]:
        """The same one by one, as each may take a few milliseconds."""
        last, at = len(self.events), plain(at)
        if at is not None and (type(at) is not int or not 1 <= at <= last):
            raise CommandError(
                kind="event",
                where="waiting",
                value=shown(at),
                first="1",
                last=str(last),
            )
        seq = last if at is None else at
        cluster, then = self._cluster, None
        if self._events.withheld or seq < last:
            cluster, then = stand_at(self._journal, seq)
        self._check_explains()
        yield from answers(cluster, self._monitor.committed(seq), then)

    def _check_explains(self) -> None:
        protocol = self._cluster.protocol
        if not protocol.explains:
            known_as = named("protocol", protocol.name)
            raise CommandError(kind="protocol.waits", where="waiting", protocol=known_as)

    def waiting_throughout(self, last: int) -> list[tuple[int, tuple[WaitAnswer, ...]]]:
        """What `waiting` says after each event up to `last`: from which event on it says what."""
        self._check_explains()
        course, found = Course(), list[tuple[int, tuple[WaitAnswer, ...]]]()

        def visit(seq: int, cluster: Cluster, then: Cluster | None) -> None:
            now = course.at(cluster, self._monitor.committed(seq), then)
            if not found or found[-1][1] is not now:
                found.append((seq, now))

        walk(self._journal, last, visit)
        return found

    def counts(self, at: int | None = None) -> Counts:
        """Messages, round trips, elections and repairs up to event `at` (None: up to now)."""
        return count(self.events[:at], self.description)

    def document_lines(self) -> list[str]:
        """The state in the document's notation, a line for each node."""
        return self.document_lines_of(self.view())

    def __repr__(self) -> str:
        head = f"Simulation at {self.now_us / 1000:g} ms, event {len(self.events)}"
        return "\n".join([head, *self.document_lines()])

    def _repr_svg_(self) -> str:
        return svg(self.view(), self.description)

    def save_svg(self, file: str | Path, at: int | None = None) -> None:
        """Write the cluster as a picture, as it stood after event `at` (None: as it stands).

        Raises raftviz.Error where there is no such event, or the file cannot be written.
        """
        picture = svg(self.view() if at is None else self.view_at(at), self.description)
        files.write(str(file), picture, force=True)

    def document_lines_of(self, view: View, comments: Mapping[str, str] | None = None) -> list[str]:
        """The same for a view; `comments` by node stand behind its line."""
        return document_lines(view, self.description.fields, comments)


def _unshared(event: Event) -> Event:
    """The event, with containers of its own: what is applied to a view is changed later."""
    changes = tuple((path, old, copy_view(new)) for path, old, new in event.changes)
    return Event(event.seq, event.time, "copy", event.node, event.cause, {}, changes)
