"""Creating, switching, renaming, dropping and limiting the branches of a room."""

from __future__ import annotations

import json

import pytest

from raftviz import session
from raftviz.errors import Error
from raftviz.server.content.library import LessonLibrary
from raftviz.server.core.errors import ErrorCode, RequestError
from raftviz.server.core.limits import Limits
from raftviz.server.wire.requests import Do, Drop, Fork, HistoryPoint, Rename, SwitchBranch
from tests.server.room_helpers import lesson, manual, room_do, screen_of, wire


@pytest.fixture(scope="module")
def served() -> LessonLibrary:
    return LessonLibrary()


def test_command_in_the_past_forks_and_keeps_the_old_branch() -> None:
    steered = manual()
    screen = screen_of(steered)
    steered.do({"timeout": "node1"})
    old = steered.do({"settle": True})
    answer = steered.do({"timeout": "node2"}, "main", old["first"] - 1)
    screen.take(steered.messages)
    assert answer["branch"] == "b1"
    assert [message.name for message in steered.messages[-2:]] == ["branch", "frame"]
    assert steered.messages[-2].payload["branch"] == {
        "id": "b1",
        "name": "What if 1",
        "parent": "main",
        "at": old["first"] - 1,
        "last": old["first"] - 1,
        "now": steered.room.active.simulation.now_us,
        "lesson": False,
        "forked": steered.room.active.simulation.events[old["first"] - 2].time,
        "did": ["command.timeout", {"node": "node2"}],
        "log": [],
    }
    assert screen.active == "b1"
    assert len(screen.events["main"]) == old["last"]
    assert screen.events["b1"][: old["first"] - 1] == screen.events["main"][: old["first"] - 1]
    assert screen.events["b1"] == wire(steered.room.active.simulation)
    main = steered.room.branches.get("main").simulation.events
    at = next(one.seq for one, after in zip(main, main[1:]) if after.time > one.time)
    steered.ask(Fork(HistoryPoint("main", at)))
    assert steered.room.active.to_json()["forked"] == main[at - 1].time


def test_pending_events_are_flushed_before_switching_branch() -> None:
    steered = manual()
    screen = screen_of(steered)
    for i in range(10):
        steered.room.submit(room_do(i), lambda _: None)
        steered.update()
    steered.room.submit(Do({"timeout": "node2"}, HistoryPoint("main", 2)), lambda _: None)
    steered.update()
    steered.update(after=1.0)
    screen.take(steered.messages)
    assert screen.active == "b1"
    assert screen.events["main"] == wire(steered.room.branches.get("main").simulation)
    assert screen.events["b1"] == wire(steered.room.active.simulation)


def test_command_at_the_head_does_not_fork() -> None:
    steered = manual()
    last = steered.do({"timeout": "node1"})["last"]
    assert steered.do({"settle": True}, "main", last)["branch"] == "main"


def test_rejected_command_in_the_past_leaves_no_branch() -> None:
    steered = manual()
    steered.do({"timeout": "node1"})
    steered.refused({"crash": "nobody"}, "main", 2)
    assert [branch.id for branch in steered.room.branches] == ["main"]


def test_fork_at_event_zero_starts_after_the_first_event() -> None:
    steered = manual()
    steered.do({"timeout": "node1"})
    answer = steered.do({"timeout": "node2"}, "main", 0)
    assert answer["branch"] == "b1"
    assert steered.room.active.at == 1


def test_command_at_a_future_event_is_rejected() -> None:
    error = manual().refused({"timeout": "node1"}, "main", 10_000)
    assert "has not happened" in str(error)


def test_unnamed_branches_are_evicted_at_the_limit() -> None:
    steered = manual(Limits(branches=3))
    steered.do({"timeout": "node1"})
    steered.do({"timeout": "node2"}, "main", 2)
    steered.ask(Rename("b1", "to keep"))
    for _ in range(30):
        steered.do({"timeout": "node2"}, "main", 3)
    left = {branch.id: branch.name for branch in steered.room.branches}
    assert left == {"main": "Main", "b1": "to keep", "b31": left["b31"]}
    gone = [each["gone"] for each in steered.told("branch") if "gone" in each]
    assert gone == [f"b{number}" for number in range(2, 31)]

    steered.ask(Rename("b31", "also to keep"))
    error = steered.refused({"timeout": "node2"}, "main", 4)
    assert isinstance(error, RequestError)
    assert error.code is ErrorCode.LIMIT
    assert "3 branches" in str(error)
    steered.ask(Drop("b1"))
    steered.do({"timeout": "node2"}, "main", 4)


def test_branch_keeps_its_history_when_its_parent_is_dropped() -> None:
    steered = manual()
    steered.do({"timeout": "node1"})
    first = steered.do({"timeout": "node2"}, "main", 2)
    steered.do({"timeout": "node3"})
    second = steered.do({"timeout": "node1"}, first["branch"], first["last"])
    told = list(steered.room.active.encoded)
    log = steered.room.active.simulation.command_log
    steered.ask(Drop(first["branch"]))
    (main, child) = steered.room.branches
    assert (child.id, child.parent, child.at) == (second["branch"], "main", 2)
    assert list(child.encoded) == told
    assert child.commands_after(0) == log[len(main.simulation.command_log) - 1 :]
    assert child.first_command[0] == "command.timeout", "what was done first after they left"
    assert isinstance(steered.ask(Drop("main")), Error)
    saved = steered.room.save(None)["session"]
    (_, again) = session.load(saved).lines
    assert [wire(again.simulation)] == [[json.loads(each) for each in told]]


def test_switching_and_renaming() -> None:
    steered = manual()
    steered.do({"timeout": "node1"})
    steered.do({"timeout": "node2"}, "main", 2)
    answer = steered.ask(SwitchBranch("main", 0))
    assert isinstance(answer, dict)
    assert answer["events"].decode() == wire(steered.room.active.simulation)
    assert steered.room.active.id == "main"
    assert steered.messages[-1].payload["active"] == "main"

    steered.ask(Rename("b1", "  a\nnew <b>name</b>  "))
    told = steered.messages[-1].payload
    assert told["branch"]["name"] == "a new <b>name</b>"
    assert told["active"] == "main"
    assert isinstance(steered.ask(Rename("b1", " \n ")), Error)
    assert isinstance(steered.ask(SwitchBranch("b9", 0)), Error)


def test_fork_without_a_command_restores_the_earlier_state() -> None:
    steered = manual()
    before = steered.room.active.last
    steered.do({"timeout": "node1"})
    answer = steered.ask(Fork(HistoryPoint("main", before)))
    assert answer == {"ok": True, "branch": "b1", "last": before}
    assert steered.messages[-1].payload["active"] == "b1"
    assert steered.messages[-1].payload["branch"]["did"] is None
    assert steered.do({"crash": "node2"})["branch"] == "b1"
    told = [each.payload["branch"] for each in steered.messages if each.name == "branch"][-1]
    assert told["did"] == ["command.crash", {"node": "node2"}]
    assert isinstance(steered.ask(Fork(HistoryPoint("main", 10_000))), Error)


def test_unused_fork_is_dropped_on_leaving_it() -> None:
    steered = manual(Limits(branches=2))
    first = steered.do({"timeout": "node1"})["first"]
    for _ in range(3):
        steered.ask(Fork(HistoryPoint("main", first - 1)))
    assert [branch.name for branch in steered.room.branches] == ["Main", "What if 1"]
    left = steered.room.active.id
    steered.ask(SwitchBranch("main", 0))
    assert steered.messages[-1].payload["gone"] == left
    assert [branch.id for branch in steered.room.branches] == ["main"]


def test_fork_parent_is_the_branch_that_owns_the_event() -> None:
    steered = manual()
    first = steered.do({"timeout": "node1"})["first"]
    steered.do({"crash": "node1"}, "main", first - 1)
    steered.ask(Fork(HistoryPoint("b1", first - 2)))
    told = steered.room.active.to_json()
    assert (told["parent"], told["at"]) == ("main", first - 2)
    steered.ask(Fork(HistoryPoint("b1", first - 1)))
    told = steered.room.active.to_json()
    assert (told["parent"], told["at"]) == ("main", first - 1), (
        "where it left is still its parent's"
    )


def test_lesson_branch_is_immutable(served: LessonLibrary) -> None:
    steered = lesson(served, "election")
    other = lesson(served, "election")
    before = steered.room.active.last
    answer = steered.do({"timeout": "node2"})
    assert answer == {"ok": True, "branch": "b1", "first": before + 1, "last": answer["last"]}
    assert steered.room.branches.get("main").last == before
    assert other.room.active.last == before
    assert other.room.active.simulation is steered.room.branches.get("main").simulation
    assert steered.room.branches.get("main").to_json()["lesson"] is True


def test_lesson_session_includes_its_steps(served: LessonLibrary) -> None:
    session = lesson(served, "partition").room.session
    steps = session["lesson"]["steps"]
    assert [step["index"] for step in steps] == list(range(len(steps)))
    assert steps[0]["start"] == 1
    for before, step in zip(steps, steps[1:]):
        assert step["start"] == before["end"] + 1
    assert all(step["failures"] == [] for step in steps)
    assert session["timing"]["heartbeat"] == 50_000
    assert session["lesson"]["next"] == "partition-paper"
