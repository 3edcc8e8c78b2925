"""Global view of which nodes are running and reachable, and the commands that reconnect them.

Each protocol's `waiting` package builds on this module to explain why something is blocked.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Any

from raftviz.protocols.base import Effect, Node, NodeId, Send
from raftviz.protocols.server import ELECTION, HEARTBEAT
from raftviz.protocols.waits import (
    Asking,
    Count,
    Reason,
    Said,
    Situation,
    Wait,
    Way,
    WrittenCommand,
    said,
)

Letter = tuple[NodeId, NodeId, Any]
"""A message with its endpoints, as (source, target, message)."""


class Connections:
    """Node availability and link connectivity in a `Situation`."""

    def __init__(self, situation: Situation) -> None:
        self.situation = situation
        self._cuts = set(situation.cuts)
        self._repairs: dict[tuple[NodeId, NodeId], Way] = {}
        self._under_way = {
            (each.source, each.target) for each in situation.travelling if each.lost is None
        }

    @property
    def is_under_way(self) -> bool:
        """Whether any in-flight message will be delivered."""
        return bool(self._under_way)

    def is_up(self, server: NodeId) -> bool:
        """Return whether a node has not crashed. A paused node counts as up."""
        return self.still(server) != "down"

    def still(self, server: NodeId) -> str | None:
        """Return why a node is stalled ("down", "paused" or "disk"), or None if it is running."""
        why = self.situation.still.get(server)
        return why[0] if why else None

    def reaches(self, source: NodeId, target: NodeId) -> bool:
        """Return whether `target` would receive and process a message that `source` sent now."""
        return target not in self.situation.still and (source, target) not in self._cuts

    def obstacle(self, asker: NodeId, peer: NodeId) -> str:
        """Return a code for why `asker` has not heard from `peer`.

        The code is "down", "paused" or "disk" if the peer is stalled, "sent" or "answered" if a
        request or reply is in flight, and "cut" or "back" if the outbound or return link is cut.
        Otherwise it is the result of `refusal`.
        """
        still = self.still(peer)
        if still is not None:
            return still
        if (asker, peer) in self._under_way:
            return "sent"
        if (peer, asker) in self._under_way:
            return "answered"
        if (asker, peer) in self._cuts:
            return "cut"
        if (peer, asker) in self._cuts:
            return "back"
        return self.refusal(asker, peer)

    def refusal(self, asker: NodeId, peer: NodeId) -> str:
        """Return a code for why a reachable peer rejects `asker`, or "silent" if it does not.

        Protocols override this method.
        """
        return "silent"

    def obstacles(self, asker: NodeId, peers: Iterable[NodeId]) -> tuple[Said, ...]:
        """Return phrases that explain why `asker` has not heard from each peer, grouped by cause."""
        found: dict[str, list[NodeId]] = {}
        for peer in peers:
            if peer != asker:
                found.setdefault(self.obstacle(asker, peer), []).append(peer)
        return tuple(of_peers(why, who, asker) for why, who in found.items() if why != "silent")

    def forgotten(
        self, asker: NodeId, counted: Sequence[Count], holds: Callable[[NodeId], bool]
    ) -> tuple[Said, ...]:
        """Return a phrase naming peers that `asker` still counts although their disk was lost."""
        members = {each: stands for count in counted for each, stands in count.members.items()}
        gone = [
            member
            for member, stands in members.items()
            if stands == "counted" and member != asker and not holds(member)
        ]
        return (said("peer.forgot", peers=gone, node=asker),) if gone else ()

    def next_election(self) -> tuple[Said, ...]:
        """Return a phrase saying whose election timer expires next, or that timers are manual."""
        if self.situation.by_hand:
            return (said("timer.hand"),)
        due = {
            server: at
            for (server, name), at in self.situation.due_us.items()
            if name == ELECTION and at is not None
        }
        if not due:
            return ()
        first = min(due, key=due.__getitem__)
        return (said("timer.election", node=first, ms=milliseconds(due[first])),)

    def next_heartbeat(self, sender: NodeId) -> tuple[Said, ...]:
        """Return a phrase saying when `sender` sends its next heartbeat, or that timers are manual."""
        if self.situation.by_hand:
            return (said("timer.heartbeat.hand", node=sender),)
        due = self.situation.due_us.get((sender, HEARTBEAT))
        if due is None:
            return ()
        return (said("timer.heartbeat", node=sender, ms=milliseconds(due)),)

    def unanswered(self, why: Callable[[Asking], Reason]) -> Iterator[Wait]:
        """Yield a `Wait` for each client that awaits a reply, with the reason that `why` returns."""
        for name, asking in self.situation.clients.items():
            if asking.outcome == "waiting":
                yield Wait(("client", name), why(asking), is_answered(name), main=True)

    # Suggested commands.

    def revival(self, server: NodeId) -> Way:
        """Return the commands that restart or resume a stalled node."""
        how = {"down": {"restart": server}, "paused": {"resume": server}}
        why = self.situation.still.get(server, ())
        return tuple(how.get(each, {"resume": {"disk": server}}) for each in why)

    def repairs(self, asker: NodeId, peer: NodeId) -> Way:
        """Return the commands that let `asker` and `peer` exchange messages again (cached)."""
        found = self._repairs.get((asker, peer))
        if found is None:
            found = self._repairs[asker, peer] = self._mended(asker, peer)
        return found

    def _mended(self, asker: NodeId, peer: NodeId) -> Way:
        cut = [
            (source, target)
            for source, target in ((asker, peer), (peer, asker))
            if (source, target) in self._cuts
        ]
        mended: list[WrittenCommand] = [
            {"heal": {"from": source, "to": target}} for source, target in cut
        ]
        if len(cut) == 2:
            mended = [{"heal": [asker, peer]}]
        return (*self.revival(asker), *self.revival(peer), *mended)

    def reunion(self, asker: NodeId, counted: Sequence[Count], yes: str, also: str = "") -> Way:
        """Return the commands that revive `asker` and connect it to a quorum of each member set.

        Members whose status is `yes` already count. Of the others, those that need the fewest
        commands are chosen. Ties go to members whose status is `also`, then to members that are up.
        """
        commands = list(self.revival(asker))
        for count in counted:
            others = sorted(
                (
                    len(self.repairs(asker, member)),
                    stands != also,
                    not self.is_up(member),
                    place,
                    member,
                )
                for place, (member, stands) in enumerate(count.members.items())
                if stands != yes and member != asker
            )
            for *_, member in others[: max(0, count.needed - have(count, yes))]:
                commands += [each for each in self.repairs(asker, member) if each not in commands]
        return tuple(commands)

    def write(self, to: NodeId | None = None) -> WrittenCommand:
        """Return a write command from an idle client. A busy one would abandon its request."""
        return {"write": {"key": "more", "value": 1, **self._asker(to)}}

    def read(self, to: NodeId) -> WrittenCommand:
        """Return a read command from an idle client."""
        return {"read": {"key": "more", **self._asker(to)}}

    def _asker(self, to: NodeId | None) -> dict[str, str]:
        """Return the non-default `client` and `to` arguments for an idle client's request."""
        clients = self.situation.clients
        free = ("client", *(f"client{number}" for number in range(2, len(clients) + 3)))
        name = next(
            each for each in free if each not in clients or clients[each].outcome != "waiting"
        )
        client = {} if name == free[0] else {"client": name}
        return client if to is None else {**client, "to": to}


def milliseconds(time_us: int) -> str:
    """Format a virtual time in microseconds as milliseconds, with at most one decimal."""
    return f"{time_us / 1000:.1f}".removesuffix(".0")


def sent(source: NodeId, effects: Iterable[Effect]) -> Iterator[Letter]:
    """Return a (source, target, message) tuple for each `Send` among a node's effects."""
    return ((source, each.target, each.message) for each in effects if isinstance(each, Send))


def talk(
    copy_of: Callable[[NodeId], Node],
    first: Iterable[Letter],
    reaches: Callable[[NodeId, NodeId], bool],
) -> Iterator[Letter]:
    """Simulate a message exchange between copies of nodes, starting with the messages in `first`.

    Messages to unreachable nodes are dropped. Every other message is yielded before it is
    delivered, so the caller can stop the exchange early.
    """
    under_way = deque(first)
    while under_way:
        source, target, message = under_way.popleft()
        if reaches(source, target):
            yield source, target, message
            under_way.extend(sent(target, copy_of(target).receive(source, message)))


def of_peers(why: str, peers: Sequence[NodeId], asker: NodeId) -> Said:
    """Return the singular or plural phrase that reports the condition `why` of `peers`."""
    return said(f"peer.{why}.{'one' if len(peers) == 1 else 'many'}", peers=peers, node=asker)


def beat(leader: NodeId) -> WrittenCommand:
    """Return the command that makes `leader` send heartbeats."""
    return {"heartbeat": leader}


def have(count: Count, yes: str) -> int:
    """Return the number of members in `count` whose status is `yes`."""
    return sum(stands == yes for stands in count.members.values())


def lacking(counted: Sequence[Count], yes: str) -> list[NodeId]:
    """Return the members whose status is not `yes`, from the member sets that lack a quorum."""
    undecided = [count for count in counted if have(count, yes) < count.needed]
    return list(
        dict.fromkeys(
            member
            for count in undecided
            for member, stands in count.members.items()
            if stands != yes
        )
    )


def has_arrived(then: Situation) -> bool:
    """Return whether no message that will be delivered is still in flight."""
    return all(each.lost is not None for each in then.travelling)


def is_answered(client: str) -> Callable[[Situation], bool]:
    """Return a predicate that tests whether `client` has received its reply in a later situation."""
    return lambda then: then.clients[client].outcome not in ("waiting", "gave_up")
