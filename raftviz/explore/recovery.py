"""Liveness checks: heal every fault, then probe whether the cluster makes progress.

The checks run at the end of a schedule with manual timers, so only the algorithm can prevent
progress. Their commands are part of the finding and become the last steps of its lesson.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from raftviz.checks import PROGRESS, Property, eventually, uncounted_majority
from raftviz.checks.liveness import EVERYONE_CATCHES_UP, ONE_LEADER, PROMISES
from raftviz.checks.progress import A_MAJORITY_ELECTS, CHANGES_END, FEW_MESSAGES, WRITES_GO_THROUGH
from raftviz.engine.core.events import Event
from raftviz.errors import Error
from raftviz.explore.moves import WrittenCommand
from raftviz.i18n.narration import Sentence, sentence, text
from raftviz.simulation import Simulation

PROMISED = tuple(promise.name for promise in (*PROMISES, *PROGRESS))
"""The names of the properties that are checked after all faults are healed."""

SETTLE: WrittenCommand = {"settle": True}
VOTE = "RequestVote"
WRITES = 20
"""Number of writes in the throughput probe, issued at two per message latency."""

MESSAGES_A_WRITE = 4
"""Messages allowed per write and follower: one round trip, doubled in case a request is split."""

CALM_MS = 1_000
"""Long enough for every node to forget its last contact with a leader."""


@dataclass(frozen=True, slots=True)
class Ending:
    """A liveness violation that persists after all faults are healed.

    `expect` is the state that demonstrates it, as a lesson's `expect` block.
    """

    property: str
    message: str
    expect: dict[str, Any]
    commands: tuple[WrittenCommand, ...] = ()
    """The commands that healed the cluster and elected a leader."""
    attempt: tuple[WrittenCommand, ...] = ()
    """The commands of the probe that failed."""
    said: Sentence | None = None
    """The message in translatable form."""


def _ending(name: str, said: Sentence, expect: dict[str, Any]) -> Ending:
    return Ending(name, text(said), expect, said=said)


@dataclass(slots=True)
class Trying:
    """A simulation wrapper that records the commands used to heal and probe the cluster."""

    simulation: Simulation
    done: list[WrittenCommand] = field(default_factory=list)

    def do(self, command: WrittenCommand) -> list[Event]:
        """Execute and record `command`, and return its events. Raise Error if it is rejected."""
        events = self.simulation.do(command)
        self.done.append(command)
        return events

    def beat(self, leader: str) -> None:
        """Run two heartbeat rounds from `leader`, because the first may only detect a gap."""
        for _ in range(2):
            if self.simulation.state(leader)["state"] == "leader":
                self.do({"heartbeat": leader})
                self.do(SETTLE)


def try_out(simulation: Simulation) -> tuple[Ending | None, int]:
    """Heal all faults and probe whether the cluster makes progress.

    Return the liveness violation, or None, and the number of extra events generated on forks. Skip
    clusters whose membership has changed, because a removed node may legitimately keep disrupting
    the others (dissertation §4.2.3).
    """
    trying = Trying(simulation)
    nodes = simulation.view()["nodes"]
    attempts = ATTEMPTS.get(simulation.protocol, {})
    changed = any(
        node.get("oldMembers") or set(node.get("members", nodes)) != set(nodes)
        for node in nodes.values()
    )
    if changed or not attempts:
        return None, 0
    for command in _mending(simulation.view()):
        trying.do(command)
    leader = _elect(trying)
    mended = tuple(trying.done)
    if leader is None:
        said = sentence("broken.stuck.leaderless")
        return replace(_ending(ONE_LEADER.name, said, {"leader": "none"}), commands=mended), 0
    events = 0
    for attempt in attempts:
        # Run each probe on its own fork, so that a finding does not depend on the other probes.
        again = Trying(simulation.fork())
        stuck = attempt(again, leader)
        events += len(again.simulation.events) - len(simulation.events)
        if stuck is not None:
            return replace(stuck, commands=mended, attempt=tuple(again.done)), events
    return None, events


def _mending(view: Mapping[str, Any]) -> Iterator[WrittenCommand]:
    """Yield commands that restore all links, disks and nodes, and then let the cluster settle."""
    if any(link["cut"] for link in view["links"].values()):
        yield {"heal": True}
    for name, link in view["links"].items():
        changed: dict[str, Any] = {name: 0 for name in ("loss", "duplicate") if link.get(name)}
        if link.get("latency"):
            changed["latency"] = [10, 10]
        if changed:
            source, target = name.split(">")
            yield {"link": {"from": source, "to": target, **changed}}
    for name, node in view["nodes"].items():
        if node["stalled"]:
            yield {"resume": {"disk": name}}
        if node["paused"]:
            yield {"resume": name}
        if node["crashed"]:
            yield {"restart": name}
    yield SETTLE
    yield {"advance": CALM_MS}


def _leader(simulation: Simulation) -> str | None:
    """Return the leader for the highest term that any node has reached, or None."""
    nodes = simulation.view()["nodes"]
    latest = max(node["term"] for node in nodes.values())
    for name, node in nodes.items():
        if node["state"] == "leader" and node["term"] == latest:
            return str(name)
    return None


def _elect(trying: Trying) -> str | None:
    """Establish a stable leader and return its name, or None if that fails.

    If there is no leader, nodes campaign in turn, starting with the most up-to-date log.
    """
    simulation = trying.simulation
    disks = {name: node["disk"] for name, node in simulation.view()["nodes"].items()}
    best = sorted(disks, key=lambda name: (disks[name]["lastTerm"], disks[name]["lastIndex"]))
    for name in [*reversed(best)] * 3:
        leader = _leader(simulation)
        if leader is None:
            leads = simulation.state(name)["state"] == "leader"  # A stale leader.
            trying.do({"heartbeat" if leads else "timeout": name})
            trying.do(SETTLE)
            trying.do({"advance": CALM_MS})
        else:
            trying.beat(leader)
            if _leader(simulation) == leader:  # It may have been transferring leadership.
                return leader
    return None


def _join(trying: Trying, leader: str) -> Ending | None:
    """Check that a node can join an empty log under joint consensus. Return any violation."""
    simulation = trying.simulation
    options = simulation.options
    if options["membership"] != "joint" or simulation.state(leader)["log"]:
        return None
    joining = f"node{len(simulation.node_ids) + 1}"
    try:
        trying.do({"add_node": joining})
    except Error:
        return None  # The cluster is at its maximum size.
    trying.do(SETTLE)
    trying.beat(leader)
    members = simulation.state(leader)["members"]
    if joining in members:
        return None
    said = sentence("broken.stuck.outside", node=joining)
    return _ending(CHANGES_END.name, said, {leader: {"members": members}})


def _write(trying: Trying, leader: str) -> Ending | None:
    """Check that a burst of writes commits within the message budget. Return any violation."""
    simulation = trying.simulation
    peers = len(simulation.node_ids) - 1
    before = _last_index(simulation, leader)
    sent = 0
    for number in range(WRITES):
        write = {"key": "mended", "value": number, "to": leader, "client": "mender"}
        for command in ({"write": write}, {"advance": 5}):
            sent += sum(event.kind == "message_sent" for event in trying.do(command))
    sent += sum(event.kind == "message_sent" for event in trying.do(SETTLE))
    most = WRITES * peers * MESSAGES_A_WRITE
    if sent > most:
        said = sentence("broken.stuck.dear", writes=WRITES, sent=sent, most=most)
        return _ending(FEW_MESSAGES.name, said, {"leader": leader})
    trying.beat(leader)
    return _uncommitted(simulation, leader, before + WRITES)


def _write_and_look(trying: Trying, leader: str) -> Ending | None:
    """Run `_write`, then check that all nodes caught up and no acknowledged write was lost."""
    stuck = _write(trying, leader)
    simulation = trying.simulation
    for violation in [] if stuck else eventually(simulation.view(), simulation.events):
        node = violation.node or leader
        return Ending(
            violation.property, violation.message, _state(simulation, node), said=violation.said
        )
    return stuck


def _ask_twice(trying: Trying, old: str) -> Ending | None:
    """Check that a candidate counts a majority of votes after rejections from its previous term."""
    simulation = trying.simulation
    new = next((name for name in simulation.node_ids if name != old), None)
    if new is None:
        return None
    for _ in range(2):
        trying.do({"timeout": new})
    asked = [each for each in simulation.view()["messages"].values() if each["type"] == VOTE]
    for message in sorted(asked, key=lambda each: -each["term"]):
        trying.do({"deliver": {"id": message["id"]}})
    answers = [each for each in simulation.view()["messages"].values() if each["type"] == VOTE]
    for message in sorted(answers, key=lambda each: each.get("voteGranted", False)):
        trying.do({"deliver": {"id": message["id"]}})
    uncounted = uncounted_majority(simulation.events, len(simulation.node_ids))
    trying.do(SETTLE)
    trying.do({"advance": CALM_MS})
    if uncounted is None:
        return None
    return Ending(
        uncounted.property, uncounted.message, _state(simulation, new), said=uncounted.said
    )


def _lose_first(trying: Trying, old: str) -> Ending | None:
    """Check that a new leader commits its first write after every message carrying it is dropped."""
    simulation = trying.simulation
    new = next((name for name in simulation.node_ids if name != old), None)
    if new is None:
        return None
    trying.do({"timeout": new})
    for reply in (False, True):
        flying = simulation.view()["messages"].values()
        if any((each["type"], each["reply"]) == (VOTE, reply) for each in flying):
            trying.do({"deliver": {"type": VOTE, "reply": reply}})
    if _leader(simulation) != new:  # A rule beyond Figure 2 prevented its election.
        trying.do(SETTLE)
        trying.do({"advance": CALM_MS})
        return None
    index = _last_index(simulation, new) + 1
    trying.do({"write": {"key": "mended", "value": "lost", "to": new, "client": "mender"}})
    for message in simulation.view()["messages"].values():
        if message.get("entries"):
            trying.do({"drop": {"id": message["id"]}})
    trying.do(SETTLE)
    trying.beat(new)
    return _uncommitted(simulation, new, index)


def _uncommitted(simulation: Simulation, leader: str, index: int) -> Ending | None:
    """Return a liveness violation if `leader` has not committed the entry at `index`, or else None."""
    committed = simulation.state(leader)["commitIndex"]
    if committed >= index:
        return None
    said = sentence("broken.stuck.uncommitted", node=leader, index=committed + 1)
    return _ending(WRITES_GO_THROUGH.name, said, {leader: {"commitIndex": committed}})


def _last_index(simulation: Simulation, node: str) -> int:
    return int(simulation.state(node)["disk"]["lastIndex"])


def _replace_disk(trying: Trying, leader: str) -> Ending | None:
    """Check that a follower restarted with an empty disk catches up. Return any violation."""
    simulation = trying.simulation
    followers = [name for name in simulation.node_ids if name != leader]
    if not followers:
        return None
    follower = followers[0]
    write = {"key": "mended", "value": "kept", "to": leader, "client": "mender"}
    for command in ({"write": write}, SETTLE, {"wipe": follower}, {"restart": follower}):
        trying.do(command)
    trying.beat(leader)
    applied = simulation.state(follower)["lastApplied"]
    if applied >= simulation.state(leader)["commitIndex"]:
        return None
    said = sentence("broken.stuck.unfilled", node=follower, count=applied)
    return _ending(EVERYONE_CATCHES_UP.name, said, _state(simulation, follower))


def _state(simulation: Simulation, node: str) -> dict[str, Any]:
    """Return a lesson `expect` block with the current role, term and commit index of `node`."""
    shown = simulation.state(node)
    return {node: {name: shown[name] for name in ("state", "term", "commitIndex")}}


ATTEMPTS: Mapping[str, Mapping[Callable[[Trying, str], Ending | None], Sequence[Property]]] = {
    "raft": {
        _join: (CHANGES_END,),
        _write_and_look: (FEW_MESSAGES, WRITES_GO_THROUGH, *PROMISES),
        _ask_twice: (A_MAJORITY_ELECTS,),
        _lose_first: (WRITES_GO_THROUGH,),
        _replace_disk: (EVERYONE_CATCHES_UP,),
    },
    "multipaxos": {
        _write: (FEW_MESSAGES, WRITES_GO_THROUGH),
        _replace_disk: (EVERYONE_CATCHES_UP,),
    },
}
"""The probes for each leader-based protocol, with the properties that each one checks."""


def promised(protocol: str) -> list[str]:
    """Return the names of the liveness properties that are checked for `protocol`."""
    attempts = ATTEMPTS.get(protocol, {}).values()
    may_fall = [ONE_LEADER, *(promise for each in attempts for promise in each)] if attempts else []
    return [name for name in PROMISED if any(promise.name == name for promise in may_fall)]
