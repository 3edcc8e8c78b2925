"""Translation of client commands for a variant with a different protocol.

The node that accepted a write in the original run may be a follower in the variant, or there may be
no leader yet. The client is then made autonomous: it follows redirects and retries until it
succeeds.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from raftviz.engine.actions.clients import CLIENT_COMMANDS
from raftviz.engine.core.events import Event
from raftviz.errors import Error, translatable_name
from raftviz.simulation import Simulation
from raftviz.variants.node_mapping import NodeMapping

TRIES = 100
"""Maximum attempts per request, enough to outlast an election."""

Timed = tuple[int, Mapping[str, Any] | None]
"""A delay in µs and the command, if any, to run after it."""


class ClientTranslator:
    """Translator of client commands from the original run to the variant."""

    def __init__(self, original: Simulation, variant: Simulation, nodes: NodeMapping) -> None:
        self._original = original
        self._variant = variant
        self._nodes = nodes
        self._autonomous: dict[str, bool] = {}
        """Clients that are autonomous in the variant, mapped to whether they also are in the
        original.
        """

    def translate(self, command: Mapping[str, Any], seq: int) -> list[Timed]:
        """Return the timed commands that replace the command at event `seq` in the variant.

        Most commands are unchanged. Raise Error if the command has no equivalent.
        """
        ((name, argument),) = command.items()
        has_leader = self._variant.description.has_leader
        if name == "client":
            self._autonomous.pop(argument["client"], None)
            if argument.get("patience") != 0:
                self._autonomous[argument["client"]] = True
        if name == "duel" and has_leader and not self._original.description.has_leader:
            return self._writes(seq)
        if name not in CLIENT_COMMANDS or not has_leader:
            return [(0, command)]
        request = next(self._caused_events(seq, "client_request"))
        if "to" in argument or self._variant.leader is None:
            command = {name: {**argument, "to": self._nodes.counterpart(request.data["to"], seq)}}
        return [
            (0, each)
            for each in (
                *self._election_commands(request),
                *self._request_commands(command, request, seq),
            )
        ]

    def _election_commands(self, request: Event) -> list[Mapping[str, Any]]:
        """Return commands that elect the request's target, if manual timers leave the variant leaderless."""
        needed = self._variant.leader is None and not self._original.description.has_leader
        if not needed or self._variant.timers != "manual":
            return []
        return [{"timeout": request.data["to"]}, {"run_until": {"leader": True}}]

    def _writes(self, seq: int) -> list[Timed]:
        """Convert the client requests of a duel to writes, preserving their timing and its duration."""
        found: list[Timed] = []
        time = self._original.events[seq - 1].time
        for request in self._caused_events(seq, "client_request"):
            requested = request.data["request"]
            key_value = {name: requested[name] for name in ("key", "value")}
            write = {
                "write": {**key_value, "to": request.data["to"], "client": request.data["client"]}
            }
            electing = [] if found else self._election_commands(request)
            first, *others = [*electing, *self._request_commands(write, request, seq)]
            found += [(request.time - time, first), *((0, each) for each in others)]
            time = request.time
        if not found:
            raise Error(
                kind="variant.duel", protocol=translatable_name("protocol", self._variant.protocol)
            )
        *_, last = self._caused_events(seq)
        return [*found, (last.time - time, None)]

    def _request_commands(
        self, command: Mapping[str, Any], request: Event, seq: int
    ) -> list[Mapping[str, Any]]:
        """Return a client command, preceded if necessary by one that turns automatic retries on or off."""
        ((_, argument),) = command.items()
        client, requested = request.data["client"], request.data["to"]
        accepted = not self._original.description.has_leader or self._nodes.was_leader(
            requested, seq
        )
        needs_retry = accepted and argument.get("to", self._variant.leader) != self._variant.leader
        autonomous = self._autonomous.get(client)
        if autonomous or needs_retry == (autonomous is not None):
            return [command]
        if needs_retry:
            self._autonomous[client] = False
            return [{"client": {"client": client, "tries": TRIES}}, command]
        del self._autonomous[client]
        return [{"client": {"client": client, "patience": 0}}, command]

    def _caused_events(self, seq: int, kind: str | None = None) -> Iterator[Event]:
        """Yield the events directly caused by the original command at `seq`, optionally of one `kind`."""
        events = self._original.events
        for position in range(seq, len(events)):
            event = events[position]
            if event.kind == "command":
                return
            if event.cause == seq and kind in (None, event.kind):
                yield event
