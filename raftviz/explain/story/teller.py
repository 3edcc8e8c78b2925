"""The teller, which reads a run step by step and returns its moments."""

import copy
from collections import deque
from collections.abc import Callable, Sequence
from typing import Any

from raftviz.checks.monitor import CommittedEntries
from raftviz.engine.changes import View, copy_view, empty_view, put
from raftviz.engine.core.events import Event
from raftviz.engine.event_log import EventLog
from raftviz.engine.interface import event_data as ev
from raftviz.explain.story.beats import find_beats, to_moment
from raftviz.explain.story.decree import has_quiet_beat
from raftviz.explain.story.late_messages import find_snapshot_arrivals
from raftviz.explain.story.losses import ended_entries
from raftviz.explain.story.moment import Beat, StoryMoment
from raftviz.explain.story.notable import is_action
from raftviz.explain.story.resends import find_timed_sends
from raftviz.explain.story.scene import Scene
from raftviz.explain.story.series import MEMORY, SeriesLimit
from raftviz.explain.story.steps import steps
from raftviz.explain.story.topics import Action, Removal
from raftviz.utils.yielding import yield_point

WINDOW = 3000
"""How many events back a moment can depend on earlier beats."""

_ROUTINE = frozenset[str](
    (
        *(ev.MESSAGE_SENT, ev.MESSAGE_DELIVERED, ev.MESSAGE_DROPPED, ev.MESSAGE_DUPLICATED),
        *(ev.MESSAGE_DELAYED, ev.TIMER_SET, ev.TIMER_FIRED, ev.TIMER_CANCELLED, ev.PERSISTED),
    )
)
"""The kinds of event that change nothing that the story looks at."""

_UNUSED_FIELDS = ("timers", "disk", "stateMachine", "sessions")


class Teller:
    """A reader of a run's moments, which returns those after event `start`.

    A teller is only a cache: a step's moment does not depend on `start`, or on how much each
    `read` covers. After a rollback of events that it has read, use a new teller.
    """

    def __init__(
        self,
        log: EventLog,
        view_at: Callable[[int], View],
        committed: Callable[[int], CommittedEntries],
        start: int = 0,
    ) -> None:
        self._log, self._view_at, self._committed = log, view_at, committed
        self._protocol = log.cluster.protocol
        self.seq = start
        """The event up to which the moments have been returned."""
        # The remembered sentences must be exact too, and each depends on the beats before it.
        self._begin_at(start - WINDOW - (MEMORY if self._protocol.has_story else 0))
        self._unsure_until = self._read + WINDOW if self._read and self._protocol.has_story else 0
        """The event up to which a removal may follow a revival that this teller has not read."""

    def _begin_at(self, earliest: int) -> None:
        """Forget all that has been read, and continue from an event at or before `earliest`."""
        # Start at a keyframe, because it lies between two steps and its view needs no replay.
        keyframe = self._log.journal.until(earliest)[-1].seq
        self._read = keyframe if keyframe <= earliest else 0
        self._view = self._view_at(self._read) if self._protocol.has_story else empty_view()
        self._beats: deque[Beat] = deque()
        self._limit = SeriesLimit()
        self._watch_until = 0
        """The event up to which a delivered or dropped message may hold an entry's last copy."""
        self._follows_drop = False
        """Whether the latest action dropped a message, so that a heartbeat may send it again."""

    def copy_for(
        self,
        log: EventLog,
        view_at: Callable[[int], View],
        committed: Callable[[int], CommittedEntries],
    ) -> Teller:
        """Return an independent teller that continues in a fork, which shares all events read so far."""
        teller = copy.copy(self)
        teller._log, teller._view_at, teller._committed = log, view_at, committed
        # A beat does not change after its step, so both tellers can hold it.
        teller._view, teller._beats = copy_view(self._view), self._beats.copy()
        teller._limit = self._limit.copy()
        return teller

    def read(self, end: int) -> list[StoryMoment]:
        """Return the moments after the previous `end`, up to and including event `end`."""
        found = []
        end = min(end, len(self._log))
        for step, is_whole in steps(self._log, self._read, end):
            self._read = step[-1].seq
            events = [event for event in step if event.kind not in _ROUTINE and _matters(event)]
            if not events and not self._may_have_beat(step):
                continue
            yield_point()
            moment, beats = self._tell(step, events)
            if self._read <= self._unsure_until and any(map(_is_removal, beats)):
                # This is rare, so other tellers are spared the cost of a second window.
                self._begin_at(self._read - WINDOW)
                self._unsure_until = 0
                return self.read(end)
            if moment and is_whole and moment.seq > self.seq:
                found.append(moment)
        self.seq = max(self.seq, end)
        return found

    def _may_have_beat(self, step: Sequence[Event]) -> bool:
        """Return whether a step may have a beat although all its events are routine."""
        if self._protocol.single_decree:
            return has_quiet_beat(step)
        if not self._protocol.has_story:
            return bool(self._protocol.event_kinds) and step[0].kind == ev.TIMER_FIRED
        if (self._follows_drop and find_timed_sends(step)) or find_snapshot_arrivals(step):
            return True
        return step[0].seq <= self._watch_until and bool(ended_entries(step))

    def _tell(
        self, step: Sequence[Event], events: Sequence[Event]
    ) -> tuple[StoryMoment | None, list[Beat]]:
        removed = self._apply(events) if self._protocol.has_story else []
        beats = self._beats
        horizon = step[-1].seq - WINDOW
        while beats and beats[0].about <= horizon:
            beats.popleft()
        if is_action(step[0]):
            action = Action(next(iter(step[0].data["command"])), step[0].seq)
            beats.append(Beat("action", action.seq, topic=action))
            self._follows_drop = action.name == "drop"
        scene = Scene(
            self._protocol,
            step,
            self._view,
            removed,
            beats,
            self._lookup,
            self._committed,
            self._log,
            self._view_at,
            horizon,
        )
        found = find_beats(scene)
        if self._protocol.has_story:
            self._limit.apply(scene, found)
        moment = to_moment(scene, found) if step[-1].seq > self.seq else None
        beats.extend(found)
        if any(beat.kind == "carried" for beat in found):
            self._watch_until = step[-1].seq + WINDOW
        return moment, found

    def _lookup(self, seq: int) -> Event:
        return self._log[seq - 1]

    def _apply(self, events: Sequence[Event]) -> list[tuple[Event, ev.Entry]]:
        """Update the view, and return the log entries that the events remove or overwrite."""
        removed: list[tuple[Event, ev.Entry]] = []
        for event in events:
            for path, old, new in event.changes:
                field = path[2] if path[0] == "nodes" and len(path) > 2 else None
                if path[0] in ("messages", "clients") or field in _UNUSED_FIELDS:
                    continue
                if field == "log" and old:
                    entries: Any = old if len(path) == 3 else [old]
                    removed += [(event, entry) for entry in entries if "term" in entry]
                put(self._view, path, copy_view(new))
        return removed


def _is_removal(beat: Beat) -> bool:
    return isinstance(beat.topic, Removal)


def _matters(event: Event) -> bool:
    """Return False if an event only reports that a changed rule agrees with Raft's."""
    use = event.data_if(ev.RULE_USED)
    return use is None or use["value"] != use["raft"]
