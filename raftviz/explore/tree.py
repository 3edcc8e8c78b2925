"""Schedules that grow from each other: a search that goes on from every situation it has not met before.

Some mistakes show only after several exchanges that each went wrong at one certain message; fresh schedules
hardly ever meet all of that in a row. Here a run is copied where it stands and goes on in every way of a small
repertoire, so that many short runs are tried instead of one long one (Ecoffet et al. 2021, "First return, then
explore").

All that quorums promise hangs on the node that two of them share. So one node swings between two halves of the
others, and each half has a majority only with it. Each exchange is carried out once as it goes, and then once for
each kind of message in it, which goes astray. That happens only a few times on any way, as few faults are enough
for most mistakes (Drăgoi et al. 2020, "Testing consensus implementations using communication closure").
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from raftviz.engine.core.events import Event, Flight
from raftviz.engine.core.rng import Stream
from raftviz.errors import Error
from raftviz.explore.moves import WrittenCommand
from raftviz.explore.sampling import one_of
from raftviz.protocols.description import LEADER
from raftviz.protocols.fields import Holds
from raftviz.simulation import Simulation

EVENTS_MOST = 30_000
"""A tree ends after about so many events."""

ASTRAY_MOST = 2
"""So many messages go astray on the way to a situation."""

EARLY = 2
"""Only on so many ways from the start does anything go astray: what follows shows what came of it."""

LATE_MS = 3_000
"""A copy that is so late comes after all that a few commands bring about."""

CALM_MS = 200
"""Long enough for an exchange, and too short for a late copy."""

SETTLE: WrittenCommand = {"settle": True}

MessageKind = tuple[str, bool]
"""Its type, and whether it is a reply."""

TOLD_BY_VALUE = (Holds.ROLE, Holds.WORD, Holds.NODE, Holds.VOTE, Holds.NODES)
"""Fields whose values tell situations apart; of numbers only their order does."""

OCCURRENCES = ("message_delivered", "message_dropped", "timer_fired")
"""The first events of what the command `step` counts."""


@dataclass(frozen=True, slots=True)
class Repertoire:
    """What may happen in one tree."""

    swing: str
    """The node that changes sides."""
    late: bool
    """Whether a message that goes astray comes twice, the second time much later; else it is lost."""
    writes: bool


@dataclass(frozen=True, slots=True)
class Way:
    """How to go on from a situation, and which kind of message goes astray after how many steps."""

    commands: tuple[WrittenCommand, ...]
    steps: int = 0
    astray: MessageKind | None = None


@dataclass(slots=True)
class Place:
    """A situation that was reached, by which commands, and the ways that are left to go on from there."""

    simulation: Simulation
    done: tuple[WrittenCommand, ...]
    ways: list[Way]
    astray: int = 0
    """How many messages went astray on the way here."""
    length: int = 0
    """How many ways led here, one after the other."""
    tried: int = 0

    def next(self, chance: Stream) -> Way:
        """A way that was not gone yet; those on which nothing goes astray come first."""
        way = one_of(chance, [way for way in self.ways if way.astray is None] or self.ways)
        self.ways.remove(way)
        self.tried += 1
        return way


@dataclass(slots=True)
class Tree:
    """What came of it: the commands of its last branch, in which a promise may have fallen."""

    done: tuple[WrittenCommand, ...] = ()
    found: bool = False
    events: int = 0
    reached: dict[str, None] = field(default_factory=dict)
    """The goals that any branch came to."""


def repertoire(turn: int, nodes: Sequence[str]) -> Repertoire:
    """That of tree number `turn`, counted from 0: a few trees in a row have all there are."""
    rounds, place = divmod(turn, len(nodes))
    late = rounds % 2 == 0
    return Repertoire(nodes[place], late, writes=late or rounds % 4 == 3)


def grow(cluster: Mapping[str, Any], properties: Sequence[str], turn: int, chance: Stream) -> Tree:
    """Grow tree number `turn` from fresh nodes, until one of `properties` falls; none means any."""
    simulation = Simulation(**cluster, max_events=EVENTS_MOST)
    has = repertoire(turn, simulation.node_ids)
    tree = Tree(events=len(simulation.events))
    places = [Place(simulation, (), _ways(simulation, has))]
    least_astray = {_situation(simulation): 0}
    while places and tree.events < EVENTS_MOST:
        place = min((one_of(chance, places) for _ in range(3)), key=lambda each: each.tried)
        if not place.ways:
            places = [each for each in places if each.ways]
            continue
        way = place.next(chance)
        again = place.simulation.fork()
        done, events = _go(again, way, has.late)
        tree.done = (*place.done, *done)
        tree.events += len(events)
        tree.reached |= dict.fromkeys(again.reached)
        if any(_is_wanted(event, properties) for event in events):
            tree.found = True
            break
        if (
            way.astray is None
            and place.length < EARLY
            and place.astray < ASTRAY_MOST
            and _is_quiet(place.simulation)
        ):
            place.ways += _with_one_astray(way, events)
        astray = place.astray + (way.astray is not None)
        situation = _situation(again)
        if astray < least_astray.get(situation, ASTRAY_MOST + 1):
            least_astray[situation] = astray
            places.append(Place(again, tree.done, _ways(again, has), astray, place.length + 1))
        else:
            again.release()
    return tree


def _is_wanted(event: Event, properties: Sequence[str]) -> bool:
    fallen = event.kind == "invariant_violated"
    return fallen and (not properties or event.data["property"] in properties)


def _is_quiet(simulation: Simulation) -> bool:
    """Whether nothing is in flight: one late copy at a time is enough."""
    return not simulation.view()["messages"]


def _ways(simulation: Simulation, has: Repertoire) -> list[Way]:
    """All ways to go on on which nothing goes astray."""
    protocol, nodes = simulation.description, simulation.node_ids
    value = simulation.now_us  # nobody has written it before
    others = [node for node in nodes if node != has.swing]
    half = len(others) // 2
    found = []
    for away in (others[:half], others[half:]):
        near = [node for node in nodes if node not in away]
        # Where all who look for a leader share a round, it does not matter who begins it.
        first = [has.swing] if protocol.shared_rounds else [has.swing, *near[:1]]
        for node in dict.fromkeys(first):
            asks = {"timeout": node} if protocol.has_leader else _write(node, value)
            found.append(Way(({"partition": [away, near]}, asks)))
    leaders = [node for node in nodes if simulation.state(node)["state"] == LEADER]
    if has.writes and leaders:
        found.append(Way((_write(leaders[-1], value),)))
    if not _is_quiet(simulation):
        found.append(Way((SETTLE,)))
    return found


def _write(node: str, value: int) -> WrittenCommand:
    return {"write": {"key": "x", "value": value, "to": node}}


def _with_one_astray(way: Way, events: Iterable[Event]) -> Iterator[Way]:
    """The same way, once for each kind of message that set out on it, the first of which goes astray."""
    seen: dict[MessageKind, None] = {}
    steps = 0
    for event in events:
        if event.kind == "command":
            steps = 0  # what a command does itself is no step
        elif event.kind in OCCURRENCES:
            steps += 1
        elif event.kind == "message_sent":
            flight = event.payload
            assert isinstance(flight, Flight)
            kind = flight.message.TYPE, flight.message.REPLY
            if kind not in seen:
                seen[kind] = None
                yield replace(way, steps=steps, astray=kind)


def _go(simulation: Simulation, way: Way, late: bool) -> tuple[list[WrittenCommand], list[Event]]:
    """Go a way, until all but late copies has arrived: the commands that were not refused, and the events."""
    commands = list(way.commands)
    if way.steps:
        commands.append({"step": way.steps})
    if way.astray is not None:
        chosen = {"type": way.astray[0], "reply": way.astray[1]}
        if late:
            commands.append({"delay": {"messages": chosen, "by": LATE_MS}})
            commands.append({"duplicate": chosen})
        else:
            commands.append({"drop": chosen})
    commands.append({"advance": CALM_MS} if late else SETTLE)
    done: list[WrittenCommand] = []
    events: list[Event] = []
    for command in commands:
        try:
            events += simulation.do(command)
        except Error:
            continue
        done.append(command)
    return done, events


def _situation(simulation: Simulation) -> str:
    """What tells one situation from another: who is what, who is ahead of whom, and what is in flight."""
    view = simulation.view()
    nodes = list(view["nodes"].values())
    found: list[Any] = []
    for each in simulation.description.fields:
        values = [node.get(each.name) for node in nodes]
        if each.holds in TOLD_BY_VALUE:
            found.append(values)
        elif each.holds is Holds.INDEXES:
            found.append([bool(value) for value in values])
        elif each.holds is Holds.NUMBER:
            found.append(_order(values))
    lasts = [(node["disk"].get("lastTerm", 0), node["disk"].get("lastIndex", 0)) for node in nodes]
    found.append(_order(lasts))
    # A log may be shorter than what its node takes for committed.
    found.append([node.get("commitIndex", 0) > last for node, (_, last) in zip(nodes, lasts)])
    flying = view["messages"].values()
    found.append(sorted((each["type"], each["reply"], each["to"]) for each in flying))
    return repr(found)


def _order(values: Sequence[Any]) -> list[int]:
    """Their places among each other."""
    places = sorted(set(values))
    return [places.index(value) for value in values]
