"""Moves: functions that generate the next few commands of a random schedule.

A move returns commands that suit the observed cluster state, or an empty list if it does not apply.
No move targets a particular bug. Finding one depends on which moves are enabled together and on
their weights, which `swarm` draws separately for each schedule.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from raftviz.engine.core.rng import Stream
from raftviz.explore.observed import Scene
from raftviz.explore.sampling import one_of, some_of, weighted

WrittenCommand = dict[str, Any]
Move = Callable[[Scene, Stream], list[WrittenCommand]]
"""A command generator. A move that issues a single kind of command is named after that command."""
WeightedMoves = Sequence[tuple[Move, int]]
"""A group of related moves with their weights."""

CLIENTS = ("alice", "bob", "carol")
KEYS = ("x", "y")
NODES_MOST = 6
"""Cluster size at which a schedule stops adding new nodes."""


# Timers and time.


def timeout(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Fire the election timer of a random running node."""
    armed = _with_timer(scene, "election")
    return [{"timeout": one_of(chance, armed)}] if armed else []


def heartbeat(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Fire the heartbeat timer of a random running leader."""
    armed = _with_timer(scene, "heartbeat")
    return [{"heartbeat": one_of(chance, armed)}] if armed else []


def other_timer(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Fire a random armed timer other than an election or heartbeat timer."""
    armed = [key for key in scene.timers if key[1] not in ("election", "heartbeat")]
    if not armed:
        return []
    node, name = one_of(chance, armed)
    return [{"timer": {"node": node, "name": name}}]


def _with_timer(scene: Scene, name: str) -> list[str]:
    return [node for node in scene.up if (node, name) in scene.timers]


def settle(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Deliver all in-flight messages."""
    return [{"settle": True}] if scene.flights else []


def pass_moment(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Advance time by about one message latency."""
    return [{"advance": one_of(chance, (5, 10, 20, 50))}]


def pass_time(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Advance time by enough for a few heartbeats or an election."""
    return [{"advance": one_of(chance, (20, 50, 100, 200, 400, 800))}]


# Message manipulation.


def _chosen(scene: Scene, chance: Stream) -> dict[str, Any] | None:
    """Return a selector that matches a random in-flight message and possibly similar ones, or None."""
    if not scene.flights:
        return None
    letter = one_of(chance, list(scene.flights.values()))
    selector: dict[str, Any] = {"to": letter.target}
    if chance.chance(0.8):
        selector = {"type": letter.type, **selector}
    if chance.chance(0.6):
        selector["from"] = letter.source
    if chance.chance(0.5):
        selector["reply"] = letter.reply
    if chance.chance(0.2):
        selector["term"] = letter.term
    return selector


def deliver(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Deliver randomly selected in-flight messages ahead of the others."""
    selector = _chosen(scene, chance)
    return [{"deliver": selector}] if selector else []


def drop(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Drop randomly selected in-flight messages."""
    selector = _chosen(scene, chance)
    return [{"drop": selector}] if selector else []


def duplicate(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Duplicate randomly selected in-flight messages, sometimes delaying one of the copies."""
    selector = _chosen(scene, chance)
    if selector is None or len(scene.flights) > 40:
        return []
    commands: list[WrittenCommand] = [{"duplicate": selector}]
    if chance.chance(0.5):
        commands = [{"delay": {"messages": selector, "by": _long(chance)}}, *commands]
    return commands


def delay(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Delay randomly selected in-flight messages."""
    selector = _chosen(scene, chance)
    return [{"delay": {"messages": selector, "by": _long(chance)}}] if selector else []


def _long(chance: Stream) -> int:
    return one_of(chance, (20, 50, 100, 200, 500))


# The network.


def partition(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Partition the nodes into two random groups."""
    one = some_of(chance, scene.nodes)
    other = [node for node in scene.nodes if node not in one]
    return [{"partition": [one, other]}] if one and other else []


def isolate(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Isolate a random node, with a bias toward leaders."""
    return [{"isolate": _often_leader(scene, chance)}]


def _often_leader(scene: Scene, chance: Stream) -> str:
    leaders = scene.leaders
    return one_of(chance, leaders if leaders and chance.chance(0.5) else scene.nodes)


def cut(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Cut a random link in one or both directions."""
    ends = _two(scene, chance)
    if ends is None:
        return []
    return [{"cut": ends if chance.chance(0.5) else {"from": ends[0], "to": ends[1]}}]


def _two(scene: Scene, chance: Stream) -> list[str] | None:
    if len(scene.nodes) < 2:
        return None
    one = one_of(chance, scene.nodes)
    return [one, one_of(chance, [node for node in scene.nodes if node != one])]


def heal(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Heal all links, or those of one random node."""
    return [{"heal": True if chance.chance(0.7) else one_of(chance, scene.nodes)}]


def worsen_link(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Make a random link slow, lossy or duplicating, or reset its loss and duplication."""
    ends = _two(scene, chance)
    if ends is None:
        return []
    slow = one_of(chance, ([10, 20], [1, 150], [100, 300]))
    qualities: list[tuple[dict[str, Any], int]] = [
        ({"loss": 0.3}, 1),
        ({"duplicate": 0.5}, 1),
        ({"latency": slow}, 2),
        ({"loss": 0, "duplicate": 0}, 1),
    ]
    return [{"link": {"from": ends[0], "to": ends[1], **weighted(chance, qualities)}}]


# Nodes.


def crash(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Crash a random node, with a bias toward leaders."""
    node = _often_leader(scene, chance)
    return [] if node in scene.down else [{"crash": node}]


def restart(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Restart a random crashed node."""
    return [{"restart": one_of(chance, list(scene.down))}] if scene.down else []


def bounce(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Crash a random node, unless it is already down, and restart it immediately."""
    node = one_of(chance, scene.nodes)
    return [{"restart": node}] if node in scene.down else [{"crash": node}, {"restart": node}]


def halt(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Pause a random node or resume a paused one."""
    if scene.paused and chance.chance(0.7):
        return [{"resume": one_of(chance, list(scene.paused))}]
    return [{"pause": _often_leader(scene, chance)}]


def stall(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Stall a random node's disk or resume a stalled one."""
    if scene.stalled and chance.chance(0.7):
        return [{"resume": {"disk": one_of(chance, list(scene.stalled))}}]
    return [{"pause": {"disk": _often_leader(scene, chance)}}]


def snapshot(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Make a random node compact its log into a snapshot."""
    return [{"snapshot": one_of(chance, scene.nodes)}]


def transfer(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Transfer leadership to a random node."""
    return [{"transfer": {"to": one_of(chance, scene.nodes)}}] if scene.leaders else []


# Membership changes.


def add_node(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Add a new or previously removed node to the cluster."""
    if not scene.leaders:
        return []
    new = [f"node{len(scene.nodes) + 1}"] if len(scene.nodes) < NODES_MOST else []
    return [{"add_node": one_of(chance, [*new, *new, *scene.nodes])}]


def remove_node(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Remove a random member, with a bias toward nodes that the leader cannot reach."""
    if not scene.leaders:
        return []
    gone = scene.out_of_reach(one_of(chance, scene.leaders))
    return [{"remove_node": one_of(chance, gone if gone and chance.chance(0.6) else scene.nodes)}]


def reconfigure(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Change the membership to a random subset of the nodes."""
    members = some_of(chance, scene.nodes)
    return [{"reconfigure": members}] if members and scene.leaders else []


# Clients.


def write(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Issue a client write that sets a random key to a unique value."""
    asked = _asked(scene, chance)
    return [{"write": {"key": one_of(chance, KEYS), "value": scene.value(), **asked}}]


def lose_write(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Issue two writes to a leader, and drop all of its in-flight messages between them."""
    if not scene.leaders:
        return []
    leader = one_of(chance, scene.leaders)
    writes = [{"write": {"key": key, "value": scene.value(), "to": leader}} for key in KEYS]
    return [writes[0], {"drop": {"from": leader}}, writes[1]]


def cas(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Issue a compare-and-set on a random key, usually expecting a recently written value."""
    found: dict[str, Any] = {"key": one_of(chance, KEYS)}
    if scene.written and chance.chance(0.8):
        found["expected"] = chance.between(max(1, scene.written - 2), scene.written)
    return [{"cas": {**found, "value": scene.value(), **_asked(scene, chance)}}]


def delete(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Issue a client request that deletes a random key."""
    return [{"delete": {"key": one_of(chance, KEYS), **_asked(scene, chance)}}]


def read(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Issue a client request that reads a random key."""
    return [{"read": {"key": one_of(chance, KEYS), **_asked(scene, chance)}}]


def retry(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Make a random client retry its request, possibly on a different node."""
    if not scene.clients:
        return []
    return [{"retry": {"client": one_of(chance, list(scene.clients)), **_to(scene, chance)}}]


def _asked(scene: Scene, chance: Stream) -> dict[str, Any]:
    return {"client": one_of(chance, CLIENTS), **_to(scene, chance)}


def _to(scene: Scene, chance: Stream) -> dict[str, str]:
    """Pick the target node of a client request, which is usually a leader."""
    if scene.leaders and chance.chance(0.95):
        return {"to": one_of(chance, scene.leaders)}
    return {"to": one_of(chance, scene.nodes)}


def act_alone(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Make a random client follow redirects and retry its requests automatically."""
    patience = one_of(chance, (0, 100, 300, 1000))
    return [{"client": {"client": one_of(chance, CLIENTS), "patience": patience, "tries": 5}}]


# Faults that Raft does not tolerate. These moves are enabled only on request.


def wipe(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Restart a random node with an empty disk."""
    node = one_of(chance, scene.nodes)
    return [{"wipe": node}, {"restart": node}]


def backup(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Back up a random node's disk."""
    return [{"backup": one_of(chance, scene.nodes)}]


def restore(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Restore a random node's disk from its backup, if it has one."""
    return [{"restore": one_of(chance, scene.nodes)}]


def force_new_cluster(scene: Scene, chance: Stream) -> list[WrittenCommand]:
    """Force a random running node to continue as a single-node cluster."""
    return [{"force_new_cluster": one_of(chance, scene.up)}] if scene.up else []


# Move factories, parameterized per schedule.


def clock(rates: Sequence[float]) -> Move:
    """Return a move that sets a random node's clock rate to one of `rates`."""

    def move(scene: Scene, chance: Stream) -> list[WrittenCommand]:
        return [{"clock": {"node": one_of(chance, scene.nodes), "rate": one_of(chance, rates)}}]

    return move


def option(choices: Mapping[str, Sequence[Any]]) -> Move:
    """Return a move that sets a random option from `choices` to one of its values."""

    def move(scene: Scene, chance: Stream) -> list[WrittenCommand]:
        name = one_of(chance, list(choices))
        return [{"option": {name: one_of(chance, choices[name])}}]

    return move
