"""Classroom state as the teacher leaves and returns, without a network."""

from __future__ import annotations

from raftviz.server.core.auth import ClientRole
from raftviz.server.room.classroom import AWAY_SECONDS
from raftviz.server.wire.requests import Do, Play, Teach
from tests.server.room_helpers import SteeredRoom, sandbox


def watched() -> SteeredRoom:
    steered = sandbox()
    steered.room.members["student"] = ClientRole.VIEWER
    steered.update()
    return steered


def test_playback_pauses_while_the_teacher_is_away() -> None:
    steered = watched()
    steered.ask(Play(1.0))
    steered.update(after=1)
    del steered.room.members["someone"]
    steered.update()
    steered.update(after=AWAY_SECONDS * 0.9)
    assert steered.room.playback.on, "a page that is loaded again is back by then"
    assert steered.room.wait(steered.now) is not None
    steered.update(after=AWAY_SECONDS * 0.2)
    assert not steered.room.playback.on
    assert steered.told("class")[-1]["away"]
    steered.room.members["someone"] = ClientRole.PRESENTER
    steered.update(after=1)
    assert not steered.told("class")[-1]["away"]


def test_playback_resumes_after_restart_once_a_presenter_joins() -> None:
    steered = watched()
    del steered.room.members["someone"]
    steered.room.resumes = True
    steered.update(after=1)
    assert not steered.room.playback.on
    steered.room.members["helper"] = ClientRole.HELPER
    steered.update(after=1)
    assert steered.room.playback.on


def test_class_updates_are_filtered_by_role_and_throttled() -> None:
    steered = watched()
    steered.ask(Teach(True, "1234567"))
    steered.update(after=1)
    teacher, students = steered.told("class")[-2:]
    assert (teacher["code"], teacher["people"]) == ("1234567", 1)
    assert "code" not in students and students["taught"]
    before = len(steered.told("class"))
    for number in range(20):
        steered.room.members[f"student {number}"] = ClientRole.VIEWER
        steered.update(after=0.01)
    assert len(steered.told("class")) <= before + 1
    steered.update(after=1)
    assert steered.told("class")[-1]["people"] == 21


def test_single_user_room_sends_no_class_updates() -> None:
    steered = sandbox()
    steered.ask(Do({"crash": "node1"}, None))
    steered.update(after=60)
    assert steered.told("class") == []
