"""Record how `raftviz/explain/story` reads the runs of tests/narrate, for `story_agreement.test.js`."""

from __future__ import annotations

from raftviz.explain.story.steps import steps
from raftviz.server.wire.serialize import wire_event
from tests.narrate.stories import STORIES, run


def record_stories() -> dict[str, object]:
    """Return the recording of each run by name."""
    return {name: _record(name) for name in STORIES}


def _record(name: str) -> dict[str, object]:
    """Return a run's events, and the numbers of those that start a step."""
    log = run(name).event_log
    events = log[:]
    lookup = {event.seq: event for event in events}.__getitem__
    return {
        "events": [wire_event(event, lookup) for event in events],
        "starts": [step[0].seq for step, _ in steps(log, 0, len(log))],
    }
