"""A returning ZAB node is synchronized once, and runs saved before that rule replay unchanged."""

import hashlib
import json
import sqlite3

import pytest

from raftviz import Simulation
from raftviz.server.content.library import LessonLibrary
from raftviz.simulation import session
from tests.conventions.files import ROOT
from tests.engine.runs import dump_as_released
from tests.server.storage_helpers import StoredRooms

FIXTURES = ROOT / "tests" / "fixtures"
WRITE = {"write": {"key": "x", "value": 1}}


def play(sim, *commands):
    for command in commands:
        sim.do(command)


def started(seed, **settings):
    sim = Simulation(protocol="zab", timers="auto", seed=seed, **settings)
    play(sim, {"run_until": {"leader": True}}, {"advance": 100})
    return sim


def synchronizations(sim, node, since):
    """Return the number of NewLeader messages that `node` received after event `since`."""
    return sum(
        (each["type"], each["reply"], each["to"]) == ("NewLeader", False, node)
        for each in sim.records("message_delivered")
        if each["seq"] > since
    )


def assert_caught_up(sim, node):
    assert sim.state(node)["leader"] == sim.leader
    assert sim.state(node)["stateMachine"] == {"x": 1}


@pytest.mark.parametrize("seed", range(2))
@pytest.mark.parametrize("was_leader", [True, False])
@pytest.mark.parametrize(
    ("leave", "back"), [("pause", "resume"), ("crash", "restart"), ("isolate", "heal")]
)
def test_returning_node_is_synchronized_once(leave, back, was_leader, seed):
    sim = started(seed)
    node = next(each for each in sim.node_ids if (each == sim.leader) == was_leader)
    play(sim, {leave: node}, {"advance": 700}, WRITE, {"advance": 100})
    play(sim, {"snapshot": sim.leader}, {"advance": 300})
    since = len(sim.events)
    play(sim, {back: node}, {"advance": 400})
    assert synchronizations(sim, node, since) == 1
    assert_caught_up(sim, node)


def test_injected_bug_synchronizes_once_per_ping():
    sim = started(1, options={"bugs": ["resync-on-every-ping"]})
    node = sim.leader
    play(sim, {"pause": node}, {"advance": 900})
    since = len(sim.events)
    play(sim, {"resume": node}, {"advance": 300})
    assert synchronizations(sim, node, since) > 5


@pytest.mark.parametrize(
    ("kind", "reply"),
    [
        ("FollowerInfo", False), ("LeaderInfo", False), ("LeaderInfo", True),
        ("NewLeader", False), ("NewLeader", True), ("UpToDate", False),
    ],
)  # fmt: skip
def test_node_recovers_from_a_lost_synchronization_message(kind, reply):
    sim = started(1, timing={"latency": [5, 5]})
    node, lost = sim.leader, {"type": kind, "reply": reply}
    play(sim, {"crash": node}, {"advance": 700}, WRITE, {"advance": 100}, {"restart": node})
    for _ in range(100):
        if any(lost.items() <= each.items() for each in sim.view()["messages"].values()):
            break
        sim.do({"step": 1})
    play(sim, {"drop": lost}, {"advance": 500})
    assert_caught_up(sim, node)


def test_lost_snapshot_is_sent_again():
    sim = started(1)
    leader = sim.leader
    node = next(each for each in sim.node_ids if each != leader)
    play(sim, {"pause": node}, WRITE, {"advance": 60}, {"drop": {"to": node}}, {"snapshot": leader})
    play(sim, {"advance": 60}, {"drop": {"type": "NewLeader"}}, {"resume": node}, {"advance": 300})
    assert_caught_up(sim, node)


EVENT_HASHES = {
    "zab-return": ["4db6f41d39d5153219a747660e6a6d63"],
    "zab-lesson": ["846b0c550a8144f2876a76cdc902e074", "53eeeafecc1854423d92729e71855fc5"],
}
"""The `event_hash` of each branch, computed by the version that saved the samples."""


def event_hash(sim):
    """Hash a run's events, except the first, which lists the injected bugs."""
    events = dump_as_released(sim)[1:]
    return hashlib.sha256(json.dumps(events, sort_keys=True).encode()).hexdigest()[:32]


def load_sample(name):
    return session.loads((FIXTURES / "sessions" / "format-2" / f"{name}.json").read_text("utf-8"))


@pytest.mark.parametrize("name", EVENT_HASHES)
def test_earlier_session_replays_with_identical_events(name):
    assert [event_hash(line.simulation) for line in load_sample(name).lines] == EVENT_HASHES[name]


def test_earlier_session_reopens_as_its_lesson():
    saved = load_sample("zab-lesson")
    assert LessonLibrary().start_as_saved(saved.lesson, saved.lines[0].simulation) is not None


def test_earlier_lesson_room_replays_with_identical_events(tmp_path):
    connection = sqlite3.connect(tmp_path / "rooms.sqlite3")
    connection.executescript((FIXTURES / "zab-lesson-room.sql").read_text("utf-8"))
    connection.close()
    stored = StoredRooms(tmp_path, LessonLibrary())
    ((room_id,),) = stored.disk.database.read("SELECT id FROM rooms")
    room = stored.load(room_id)
    assert room.session["lesson"]["id"] == "four-phases"
    assert [event_hash(each.simulation) for each in room.branches] == EVENT_HASHES["zab-lesson"]
