"""Ticks without events are not persisted."""

from raftviz.server.content.sandbox import start_sandbox
from raftviz.server.core.limits import Limits
from raftviz.server.wire.requests import Pause, Play
from tests.server.room_helpers import make_harness


def test_playing_room_is_persisted_only_for_requests_and_events():
    start, saves = start_sandbox({"nodes": 3, "seed": 7}, Limits()), []
    harness = make_harness(start.branch, start.session, Limits(), persist=saves.append)
    harness.request(Play(0.1))
    harness.request(Play(0.05))
    assert len(saves) == 2
    last = start.branch.last
    harness.play_until(lambda: start.branch.last > last)
    assert len(saves) == 3 < len(harness.sent("frame"))
    harness.request(Pause())
    assert len(saves) == 4
