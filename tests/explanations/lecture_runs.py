"""Seeded runs of what lecturers do in front of a class, for tests of what the page says about them.

`tests/js/lecture_runs.js` opens them in a room.
"""

import random
from collections.abc import Callable, Iterator

from raftviz import Simulation
from raftviz.server.content.library import LessonLibrary
from raftviz.server.core.limits import Limits
from raftviz.server.room.branches import Branch
from raftviz.server.room.start import describe_session
from tests.explanations.scenarios import Command, attempt, leaders
from tests.lessons.random_stories import tell
from tests.server.room_helpers import RoomHarness, lesson, make_harness

MOVES = 10
SHORTHAND_ATTEMPTS = 20
PAUSES_MS = (5, 30, 100, 200, 400, 600)
LONG_WAIT_MS = 4000
SWITCHES = ("pre_vote", "check_quorum", "noop_on_election", "client_sessions", "synchronous")

type Move = Callable[[], Iterator[Command]]


def lecture_room(protocol: str, theme: str, seed: int) -> RoomHarness:
    """Return a room that holds a run. The theme `shorthand` gives a lesson, and others a sandbox."""
    if theme == "shorthand":
        story = tell(protocol, seed, SHORTHAND_ATTEMPTS).run.lesson
        return lesson(LessonLibrary([story]), story.id)
    simulation = lecture_run(protocol, theme, seed)
    session = describe_session("sandbox", theme, simulation)
    return make_harness(Branch("main", "Main", simulation), session, Limits())


def lecture_run(protocol: str, theme: str, seed: int) -> Simulation:
    """Return a sandbox's run, in which a theme adds its own moves to the everyday ones.

    The themes are `everyday`, `wipes`, `bugs`, `members`, `snapshots` and `waits`.
    """
    rng = random.Random(f"{protocol} {theme} {seed}")
    usual = Simulation(protocol=protocol)
    options: dict[str, object] = {
        name: True for name in SWITCHES if name in usual.options and rng.random() < 0.2
    }
    if theme == "bugs":
        options["bugs"] = [rng.choice(sorted(usual.description.bugs))]
    if theme == "members" and seed % 2:
        options["membership"] = "joint"
    simulation = Simulation(rng.choice((3, 3, 5)), seed, protocol, options, timers="auto")
    for command in _Lecturer(simulation, rng).iter_commands(theme):
        attempt(simulation, command)
    return simulation


class _Lecturer:
    """Picks each command by looking at the running simulation, which may still reject it."""

    def __init__(self, simulation: Simulation, rng: random.Random) -> None:
        self.simulation, self.rng = simulation, rng
        self.writes = 0

    def iter_commands(self, theme: str) -> Iterator[Command]:
        everyday: list[Move] = [self.request, self.overlap, self.fault, self.repair]
        special: dict[str, list[Move]] = {
            "everyday": [self.depose] * 2,
            "wipes": [self.wipe] * 3,
            "bugs": [self.depose] * 3,
            "members": [self.change_members] * 4,
            "snapshots": [self.snapshot] * 4,
            "waits": [self.wait],
        }
        moves = everyday * 2 + [self.tinker, *special[theme]]
        # Whatever the dice say, a run has a write, and then the move of its theme.
        chosen = [self.write, special[theme][0], *self.rng.choices(moves, k=MOVES - 2)]
        yield {"advance": 600}
        for move in chosen:
            yield from move()
            yield {"advance": self.rng.choice(PAUSES_MS)}

    def node(self) -> str:
        return self.rng.choice(self.simulation.node_ids)

    def target(self) -> str:
        """Return a node that acts as a leader, even a deposed one, or sometimes any node."""
        leading = leaders(self.simulation) or [self.simulation.leader or self.node()]
        return self.rng.choice(leading) if self.rng.random() < 0.85 else self.node()

    def write(self, **address: str) -> Iterator[Command]:
        self.writes += 1
        pair = {"key": self.rng.choice("xxy"), "value": self.writes}
        yield {"write": {**pair, "to": self.target(), **address}}

    def request(self, **address: str) -> Iterator[Command]:
        """Send any kind of request, usually as the default client."""
        if not address and self.rng.random() < 0.3:
            address = {"client": "ann"}
        about = {"key": "x", "to": self.target(), **address}
        others: list[Command] = [
            {"read": about},
            {"read": about},
            {"delete": about},
            {"cas": {**about, "expected": self.rng.randint(1, 2), "value": 100 + self.writes}},
        ]
        yield from [self.rng.choice(others)] if self.rng.random() < 0.5 else self.write(**address)

    def overlap(self) -> Iterator[Command]:
        """Let one client send several requests without waiting for an answer."""
        node = self.target()
        for _ in range(self.rng.randint(2, 3)):
            yield from self.request(to=node)

    def fault(self) -> Iterator[Command]:
        first, second = self.rng.sample(self.simulation.node_ids, 2)
        faults: list[Command] = [
            {"crash": first},
            {"crash": self.target()},
            {"isolate": first},
            {"split": [2, len(self.simulation.node_ids) - 2]},
            {"cut": [first, second]},
            {"pause": self.target()},
        ]
        yield self.rng.choice(faults)

    def repair(self) -> Iterator[Command]:
        view = self.simulation.view()
        for node, state in view["nodes"].items():
            if state["crashed"] or state["paused"]:
                yield {"restart" if state["crashed"] else "resume": node}
            if state["stalled"]:
                yield {"resume": {"disk": node}}
        if view["links"]:
            yield {"heal": True}

    def depose(self) -> Iterator[Command]:
        """Isolate a leader with requests pending, and let it return after an election."""
        node = self.target()
        yield {"isolate": node}
        for _ in range(self.rng.randint(1, 2)):
            yield from self.request(to=node)
        yield {"advance": 600}
        yield from self.write()
        yield from ({"advance": 100}, {"heal": True})

    def tinker(self) -> Iterator[Command]:
        """Use one of the rarer tools."""
        first, second = self.rng.sample(self.simulation.node_ids, 2)
        tools: list[Command] = [
            {"snapshot": first},
            {"snapshot": self.target()},
            {"timeout": first},
            {"retry": {}},
            {"pause": {"disk": first}},
            {"link": {"from": first, "to": second, "latency": [50, 80], "loss": 0.2}},
            {"network": {"loss": 0.2}},
            {"transfer": {"to": first}},
            {"duel": [first, second]},
        ]
        yield self.rng.choice(tools)

    def wipe(self) -> Iterator[Command]:
        node = self.rng.choice((self.target(), self.node()))
        yield from ({"wipe": node}, {"advance": self.rng.choice(PAUSES_MS)})
        if self.rng.random() < 0.8:
            yield {"restart": node}

    def snapshot(self) -> Iterator[Command]:
        """Compact a log while a node lags behind, and then often crash or wipe a node."""
        node, lagging = self.rng.choice((self.target(), self.node())), self.node()
        yield {"isolate": lagging}
        yield from self.write()
        yield from ({"advance": 200}, {"snapshot": node}, {"heal": True}, {"advance": 200})
        if self.rng.random() < 0.7:
            yield {self.rng.choice(("crash", "wipe")): node}
            yield {"restart": node}

    def change_members(self) -> Iterator[Command]:
        nodes = self.simulation.node_ids
        new = f"node{len(nodes) + 1}"
        changes: list[Command] = [
            {"add_node": new},
            {"remove_node": self.node()},
            {"remove_node": self.target()},
        ]
        if self.simulation.options["membership"] == "joint":
            changes.append({"reconfigure": [*self.rng.sample(nodes, 2), new]})
        yield from self.write()
        yield from ({"advance": 100}, self.rng.choice(changes))

    def wait(self) -> Iterator[Command]:
        """Talk for a while, often with a fault in place."""
        if self.rng.random() < 0.7:
            yield from self.fault()
        yield from self.request()
        yield {"advance": LONG_WAIT_MS}
