"""Encoding of a run's events together with their moments."""

from __future__ import annotations

import logging
from collections.abc import Iterator, Sequence

from raftviz.engine.core.events import Event
from raftviz.server.wire.serialize import encode_event
from raftviz.simulation import Simulation
from raftviz.story import StoryMoment, Teller

_log = logging.getLogger("raftviz.room")


class _EventsBySeq(dict[int, Event]):
    """A cache of a run's events by number, because narration looks up many that are nearby."""

    def __init__(self, log: Sequence[Event], events: Sequence[Event]) -> None:
        super().__init__({event.seq: event for event in events})
        self._log = log

    def __missing__(self, seq: int) -> Event:
        event = self[seq] = self._log[seq - 1]
        return event


class EventEncoder:
    """Encoder for ranges of one run's events.

    A range that continues the previous one reuses its teller. Any other needs a new teller, which
    first reads the events before that range.
    """

    def __init__(self, simulation: Simulation) -> None:
        self._simulation = simulation
        self._tellers: dict[int, Teller] = {}
        """The idle teller, if any, by the last event that it has read."""
        self.paced: StoryMoment | None = None
        """The moment with a pace that was encoded last."""

    def encode(self, first: int, end: int) -> Iterator[str]:
        """Yield the events from index `first` up to `end`, each as a JSON string."""
        if first >= end:
            return
        log = self._simulation.event_log
        events = log[first:end]
        lookup = _EventsBySeq(log, events).__getitem__
        moments = self._tell(first, end)
        for event in events:
            yield encode_event(event, lookup, moments.get(event.seq))

    def _tell(self, first: int, end: int) -> dict[int, StoryMoment]:
        try:
            # Reading can yield or be interrupted, so nobody else may find this teller meanwhile.
            teller = self._tellers.pop(first, None) or self._simulation.teller(first)
            moments = teller.read(end)
        except Exception:  # A fault in the story must not hold back the events.
            _log.exception("telling the story failed")
            return {}
        self._tellers = {end: teller}
        self.paced = next((moment for moment in reversed(moments) if moment.pace), self.paced)
        return {moment.seq: moment for moment in moments}
