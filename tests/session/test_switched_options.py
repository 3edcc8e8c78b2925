"""Runs that changed an option in an earlier version replay as they were.

Earlier releases wrote the samples. In them, switching `check_quorum` off deposes a healthy leader.
"""

import hashlib
import json
import pickle
import sqlite3
from collections.abc import Callable
from pathlib import Path

import pytest

from raftviz import Simulation
from raftviz.server.content.library import LessonLibrary
from raftviz.simulation import session, variants
from tests.server.storage_helpers import StoredRooms

FIXTURES = Path(__file__).parents[1] / "fixtures"
SAMPLES = (
    "format-1/switched-options",
    "format-2/switched-options",
    "format-2/switched-options-later",
)
COPIES: dict[str, Callable[[Simulation], Simulation]] = {
    "forked": lambda sim: sim.fork(at=len(sim.events)),
    "saved": lambda sim: session.loads(session.dumps(session.Session.of(sim))).line().simulation,
    "pickled": lambda sim: pickle.loads(pickle.dumps(sim)),
    "compared": lambda sim: variants.under(sim, {}).simulation,
}


def read(name: str) -> session.SessionDocument:
    saved: session.SessionDocument = json.loads(
        (FIXTURES / f"sessions/{name}.json").read_text("utf-8")
    )
    return saved


def events_hash(sim: Simulation) -> str:
    events = [[each.seq, each.time, each.kind, each.node, each.cause] for each in sim.events]
    return hashlib.sha256(json.dumps(events).encode()).hexdigest()[:16]


def deposed(sim: Simulation) -> bool:
    return any(row["why"] == "check_quorum" for row in sim.records("role_changed"))


@pytest.mark.slow
@pytest.mark.parametrize("copy", COPIES)
@pytest.mark.parametrize("name", SAMPLES)
def test_earlier_session_keeps_its_events(name: str, copy: str) -> None:
    sim = COPIES[copy](session.load(read(name)).line().simulation)
    assert deposed(sim)
    assert events_hash(sim) == "ca3683e53d1f9859"


@pytest.mark.parametrize("copy", COPIES)
def test_new_run_of_the_same_commands_keeps_the_fix(copy: str) -> None:
    sim = Simulation(timers="auto", options={"check_quorum": True})
    for entry in read(SAMPLES[0])["branches"][0]["log"]:
        sim.do(entry["command"])
    assert not deposed(sim)
    assert events_hash(COPIES[copy](sim)) == events_hash(sim)


def test_earlier_session_that_has_switched_nothing_continues_with_the_fix() -> None:
    saved = read("format-2/switched-options")
    log = saved["branches"][0]["log"]
    saved["branches"][0]["log"] = log[:2]
    sim = session.load(saved).line().simulation
    for entry in log[2:]:
        sim.do(entry["command"])
    assert not deposed(sim)


def test_earlier_session_reopens_as_its_lesson() -> None:
    saved = session.load(read("format-2/switched-options-lesson")).line().simulation
    start = LessonLibrary().start_as_saved("check-quorum", saved)
    assert start is not None
    assert events_hash(start.branch.simulation) == events_hash(saved)


def test_earlier_room_keeps_its_events(tmp_path: Path) -> None:
    connection = sqlite3.connect(tmp_path / "rooms.sqlite3")
    connection.executescript((FIXTURES / "switched-options-room.sql").read_text("utf-8"))
    connection.close()
    stored = StoredRooms(tmp_path, LessonLibrary([]))
    ((room_id,),) = stored.disk.database.read("SELECT id FROM rooms")
    sim = stored.load(room_id).active.simulation
    assert deposed(sim)
    assert events_hash(sim) == "70445bb1923f2131"
