"""The story of ZAB's discovery and synchronization."""

import pytest

from raftviz import Simulation
from tests.story.oracle import check_story
from tests.story.oracle_clauses import split
from tests.story.oracle_facts import record
from tests.story.runs import claims, elected

SETTLE = {"settle": True}
STRANDED = {"write": {"key": "x", "value": 1, "to": "node1", "client": "ann"}}
MISSED = [{"write": {"key": "y", "value": 2, "to": "node2"}}, SETTLE]


def returning_leader(commands: list[dict]) -> Simulation:
    """Return a run in which node1 is isolated and replaced, and returns after some commands."""
    sim = Simulation(3, 1, "zab", timers="manual")
    first = [{"timeout": "node1"}, SETTLE, {"isolate": "node1"}]
    second = [{"timeout": "node2"}, {"timeout": "node3"}, SETTLE]
    for command in (*first, *second, *commands, {"heal": True}, {"heartbeat": "node2"}, SETTLE):
        sim.do(command)
    return sim


def test_discovery_is_told_once_between_the_vote_and_the_new_leader():
    phases = ["agreed", "discovery", "elected"]
    assert [each.kind for each in returning_leader([]).story() if each.kind in phases] == phases * 2


@pytest.mark.slow
@pytest.mark.parametrize(
    ("commands", "expected"),
    [
        ([], []),
        (MISSED, [["sync.diff", "received"]]),
        ([STRANDED], [["sync.trunc", "delete"]]),
        ([STRANDED, *MISSED], [["sync.trunc", "replace"]]),
        ([*MISSED, {"snapshot": "node2"}], [["sync.snap", "snapshot.installed"]]),
    ],
)
def test_synchronization_is_named_before_its_effect(commands, expected):
    sim, steps = record(lambda: returning_leader(commands))
    story = sim.story()
    names = [clause.name for each in story for clause in split(each.sentence, steps[-1])]
    assert [
        names[n : n + 2] for n, name in enumerate(names) if name.startswith("sync.")
    ] == expected
    assert not list(check_story(story, steps))


def test_a_run_from_before_the_synchronization_fix_keeps_its_explanations() -> None:
    sim = elected("zab", bugs=["broadcast-before-sync"])
    assert "elected.zab" in claims(*sim.story())
