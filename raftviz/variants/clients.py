"""What clients do in a run under another protocol.

Who took their writes here may only know there who does, or nobody does yet. The client then acts by itself: it goes
where it is sent, and asks again until it is served.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from raftviz.engine.actions.clients import OF_CLIENTS
from raftviz.engine.core.events import Event
from raftviz.errors import Error, named
from raftviz.simulation import Simulation
from raftviz.variants.node_mapping import StandIns

TRIES = 100
"""How often a client asks: an election may take a while."""

Timed = tuple[int, Mapping[str, Any] | None]
"""How long to wait, in µs, and what to do then."""


class ClientsElsewhere:
    """Says of the commands of one run what clients do in another one instead."""

    def __init__(self, ours: Simulation, theirs: Simulation, stand_ins: StandIns) -> None:
        self._ours = ours
        self._theirs = theirs
        self._stand_ins = stand_ins
        self._actors: dict[str, bool] = {}
        """Clients that act by themselves there, and whether they do so here too."""

    def translate(self, command: Mapping[str, Any], seq: int) -> list[Timed]:
        """What the command of our event `seq` comes to there; most are the same. Raises Error where it is nothing."""
        ((name, argument),) = command.items()
        led = self._theirs.description.has_leader
        if name == "client":
            self._actors.pop(argument["client"], None)
            if argument.get("patience") != 0:
                self._actors[argument["client"]] = True
        if name == "duel" and led and not self._ours.description.has_leader:
            return self._writes(seq)
        if name not in OF_CLIENTS or not led:
            return [(0, command)]
        request = next(self._asked(seq, "client_request"))
        if "to" in argument or self._theirs.leader is None:
            command = {name: {**argument, "to": self._stand_ins.like(request.data["to"], seq)}}
        return [
            (0, each) for each in (*self._electing(request), *self._asking(command, request, seq))
        ]

    def _electing(self, request: Event) -> list[Mapping[str, Any]]:
        """Where no timer fires by itself, nobody would ever lead: that of whoever is asked first does."""
        needed = self._theirs.leader is None and not self._ours.description.has_leader
        if not needed or self._theirs.timers != "manual":
            return []
        return [{"timeout": request.data["to"]}, {"run_until": {"leader": True}}]

    def _writes(self, seq: int) -> list[Timed]:
        """What clients asked for in a duel, each at its time, and as much time after it as the duel went on."""
        found: list[Timed] = []
        time = self._ours.events[seq - 1].time
        for request in self._asked(seq, "client_request"):
            asked = request.data["request"]
            wish = {name: asked[name] for name in ("key", "value")}
            write = {"write": {**wish, "to": request.data["to"], "client": request.data["client"]}}
            electing = [] if found else self._electing(request)
            first, *others = [*electing, *self._asking(write, request, seq)]
            found += [(request.time - time, first), *((0, each) for each in others)]
            time = request.time
        if not found:
            raise Error(kind="variant.duel", protocol=named("protocol", self._theirs.protocol))
        *_, last = self._asked(seq)
        return [*found, (last.time - time, None)]

    def _asking(
        self, command: Mapping[str, Any], request: Event, seq: int
    ) -> list[Mapping[str, Any]]:
        """A client's command, after the one that lets the client act by itself, or no longer, where that is needed."""
        ((_, argument),) = command.items()
        client, asked = request.data["client"], request.data["to"]
        taken = not self._ours.description.has_leader or self._stand_ins.leads(asked, seq)
        goes_on = taken and argument.get("to", self._theirs.leader) != self._theirs.leader
        acts = self._actors.get(client)
        if acts or goes_on == (acts is not None):
            return [command]
        if goes_on:
            self._actors[client] = False
            return [{"client": {"client": client, "tries": TRIES}}, command]
        del self._actors[client]
        return [{"client": {"client": client, "patience": 0}}, command]

    def _asked(self, seq: int, kind: str | None = None) -> Iterator[Event]:
        """What our command `seq` itself did: its events of this kind, or all."""
        events = self._ours.events
        for place in range(seq, len(events)):
            event = events[place]
            if event.kind == "command":
                return
            if event.cause == seq and kind in (None, event.kind):
                yield event
