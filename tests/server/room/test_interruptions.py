"""Playback waits for a hidden page, and can stop just once for a violated property."""

from __future__ import annotations

import pytest

from raftviz.server.room.room import ClientRole
from raftviz.server.wire.requests import Pause, Play, Visibility
from tests.server.room_helpers import sandbox


def playing():
    harness = sandbox()
    harness.request(Play(0.05, narrated=True))
    return harness, harness.room


@pytest.mark.parametrize("ending", ["return", "reload", "viewer"])
def test_hidden_sandbox_waits_until_somebody_sees_it(ending):
    harness, room = playing()
    harness.request(Visibility(hidden=True))
    time = room.active.simulation.now_us
    harness.update(after=30)
    assert (room.playback.on, room.active.simulation.now_us) == (False, time)
    if ending == "return":
        harness.request(Visibility(hidden=False))
    elif ending == "reload":
        room.members.clear()
        harness.update(after=30)
        room.members["reloaded"] = ClientRole.PRESENTER
    else:
        room.members["viewer"] = ClientRole.VIEWER
    harness.update()
    assert room.playback.to_json() == {"on": True, "rate": 0.05, "narrated": True}


@pytest.mark.parametrize("requests", [(Pause(), Visibility(True)), (Visibility(True), Pause())])
def test_return_does_not_resume_what_the_user_paused(requests):
    harness, room = playing()
    for request in (*requests, Visibility(False)):
        harness.request(request)
    assert not room.playback.on


def test_class_keeps_playing_while_hidden():
    harness, room = playing()
    room.classroom.code = "ABCD"
    harness.request(Visibility(hidden=True))
    assert room.playback.on


def test_shared_room_keeps_playing_after_its_hidden_page_leaves():
    harness, room = playing()
    room.members["second tab"] = ClientRole.PRESENTER
    harness.request(Visibility(hidden=True))
    assert room.playback.on
    del room.members["second tab"]
    harness.update()
    assert room.playback.on


def stops_after(harness, command, play):
    """Run a command, keep playing for 100 ms, and return the property of each stop."""
    simulation, stops = harness.room.active.simulation, []
    harness.request(Pause())
    harness.do(command)
    end = simulation.now_us + 100_000
    while simulation.now_us < end:
        harness.request(play)
        harness.play_until(lambda: not harness.room.playback.on or simulation.now_us >= end)
        if not harness.room.playback.on:
            stops.append(simulation.violations[-1].data["property"])
    return stops


@pytest.mark.parametrize("stops_once", [False, True])
def test_property_stops_playback_once_per_action_only_on_request(stops_once):
    harness = sandbox(nodes=5, options={"bugs": ["forget-log-tail"]})
    harness.do({"advance": 500})
    harness.do({"split": [3, 2]})
    for command in ({"write": {"key": "x", "value": 1}}, {"heal": True}):
        stops = stops_after(harness, command, Play(0.1, stops_once=stops_once))
        assert stops
        assert (len(set(stops)) == len(stops)) == stops_once
