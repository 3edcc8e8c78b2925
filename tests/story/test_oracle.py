"""A sample of `prove_story.py`, and tests that its oracle notices a falsified story."""

from dataclasses import replace
from functools import cache

import pytest

from raftviz import Simulation
from raftviz.i18n.narration import catalog
from tests.story.oracle import check_story, findings
from tests.story.oracle_clauses import (
    CHECKS,
    PHRASES,
    falsified,
    reworded,
    short_name,
)
from tests.story.oracle_facts import record
from tests.story.oracle_runs import PROTOCOLS


@pytest.mark.slow
@pytest.mark.parametrize(
    ("protocol", "seeds"), [("raft", (2, 5, 8)), ("multipaxos", (1, 4, 7)), ("zab", (3, 6, 9))]
)
def test_story_is_true_and_complete(protocol, seeds):
    """Each seed's last digit selects another kind of cluster. Seed 0 is the proof's short case."""
    found = findings(protocol, seeds)
    assert not found, "\n".join(found)


def test_every_sentence_of_a_moment_has_a_check():
    # A short form only restates part of a checked sentence (see test_headlines.py).
    names = {short_name(key) for key in catalog() if ".short." not in key}
    assert names - {""} == {*CHECKS, *PHRASES}


def demo(protocol: str) -> Simulation:
    """Return a run in which a partitioned leader steps down and loses a write."""
    sim = Simulation(5, 7, protocol, timers="auto")
    sim.do({"advance": 500})
    old = sim.leader
    sim.do({"write": {"key": "x", "value": 1}})
    sim.do({"advance": 120})
    sim.do({"isolate": old})
    sim.do({"write": {"key": "y", "value": 2, "to": old}})
    sim.do({"advance": 700})
    sim.do({"heal": True})
    sim.do({"advance": 300})
    sim.do({"write": {"key": "z", "value": 3}})
    sim.do({"advance": 120})
    return sim


@pytest.fixture(scope="module", params=PROTOCOLS)
def story(request):
    sim, steps = record(lambda: demo(request.param))
    return sim.story(), steps


@pytest.mark.slow
def test_oracle_rejects_every_wrong_parameter(story):
    moments, steps = story
    assert not list(check_story(moments, steps))
    for moment in moments:
        others = [each for each in moments if each is not moment]
        for said in falsified(moment.sentence):
            wrong = replace(moment, sentence=said)
            assert any(check_story([*others, wrong], steps)), wrong.text


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kind", "omission"),
    [("elected", "leader"), ("commit", "commit"), ("step_down", "step-down"), ("lost", "loss")],
)
def test_oracle_notices_a_missing_moment(story, kind, omission):
    moments, steps = story
    found = check_story([each for each in moments if each.kind != kind], steps)
    assert f"untold {omission}" in {each.kind for each in found}


def returning(protocol: str) -> Simulation:
    """Return a run in which a follower misses a write, and the next leader inherits one."""
    sim = Simulation(3, 1, protocol, timers="auto")
    sim.do({"advance": 500})
    away = next(node for node in sim.node_ids if node != sim.leader)
    first, second = ({"write": {"key": "x", "value": value}} for value in (1, 2))
    for command in (
        {"isolate": away},
        first,
        700,
        {"heal": True},
        700,
        second,
        {"crash": "leader"},
    ):
        sim.do({"advance": command} if isinstance(command, int) else command)
    sim.do({"advance": 700})
    sim.do({"write": {"key": "x", "value": 3}})
    sim.do({"advance": 100})
    return sim


@cache
def true_story_of_returning(protocol: str):
    sim, steps = record(lambda: returning(protocol))
    moments = sim.story()
    assert not list(check_story(moments, steps))
    return moments, steps


@pytest.mark.slow
@pytest.mark.parametrize(
    ("protocol", "stem", "instead", "omission"),
    [
        *((protocol, "received", None, "catch-up") for protocol in PROTOCOLS),
        *((protocol, "inherited", None, "inheritance") for protocol in PROTOCOLS),
        *((protocol, "stored", None, "holders") for protocol in PROTOCOLS),
        ("raft", "no_noop", None, "missing no-op"),
        ("raft", "step_down", "step_down.plain", "sender"),
        ("raft", "campaign", None, "campaign"),
        ("raft", "retry", None, "reason for a retry"),
        ("zab", "outranks", None, "reason for a winner"),
        ("raft", "elected", "elected.plain", "count"),
        ("raft", "commit.ok", "commit.plain.ok", "count"),
    ],
)
def test_oracle_notices_a_missing_cause(protocol, stem, instead, omission):
    moments, steps = true_story_of_returning(protocol)
    found = check_story(reworded(moments, stem, instead), steps)
    assert f"untold {omission}" in {each.kind for each in found}


def test_oracle_rejects_a_true_sentence_at_another_step(story):
    moments, steps = story
    lost = next(each for each in moments if each.loss)
    early = replace(lost, seq=moments[1].seq, time=moments[1].time, about=moments[1].about)
    assert any(each.kind.startswith("false") for each in check_story([early], steps))


def test_oracle_notices_a_hidden_violation():
    def split_brain() -> Simulation:
        sim = Simulation(4, 7, options={"bugs": ["majority-minus-one"]})
        sim.do({"partition": [["node1", "node2"], ["node3", "node4"]]})
        for command in ({"timeout": "node1"}, {"timeout": "node3"}, {"settle": True}):
            sim.do(command)
        return sim

    sim, steps = record(split_brain)
    assert not list(check_story(sim.story(), steps))
    quiet = [each for each in sim.story() if each.kind != "violation"]
    assert "untold violation" in {each.kind for each in check_story(quiet, steps)}
