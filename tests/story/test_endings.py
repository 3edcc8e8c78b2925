"""The story says what has become of each write, and says it once."""

import pytest

from raftviz import Simulation
from tests.campaigns import sweep
from tests.story.oracle import check_story
from tests.story.oracle_facts import record
from tests.story.runs import PROTOCOLS, after, claims, cut_off_leader, elected, write

SETTLE = {"settle": True}


def stems(*moments):
    """Return the first word of each claim's key, in order."""
    return [key.partition(".")[0] for moment in moments for key in claims(moment)]


def lost_write(protocol, seed):
    """Play the manual's demo: Partition, Write, Write and Heal."""
    sim = Simulation(5, seed, protocol, timers="auto")
    after(sim, {"run_until": {"leader": True}}, 60 + seed)
    old = cut_off_leader(sim)
    write(sim, "x", 1, 0)
    while sim.leader in (old, None):
        sim.do({"advance": 50})
    write(sim, "y", 2, 40 + seed * 3, client="bob")
    after(sim, {"heal": True}, 400)
    return sim


@pytest.mark.slow
@pytest.mark.parametrize("seeds", sweep(range(4), range(4, 50)))
@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_lost_write_demo_is_short_complete_and_in_order(protocol, seeds):
    ending = ["step_down", "unknown", "replace", "lost"]
    for seed in seeds:
        story = lost_write(protocol, seed).story()
        assert max(len(moment.text.split()) for moment in story) <= 40, seed
        assert [each for each in stems(*story) if each in ending][-4:] == ending, seed
        assert "received" not in claims(*story), seed


def delayed_copy():
    """Return a run in which node1 has x=1, its copy to node2 is delayed, and node3 leads."""
    sim = Simulation(5)
    after(sim, {"timeout": "node1"}, SETTLE)
    write(sim, "x", 1, 0)
    after(sim, {"delay": {"messages": {"to": "node2"}, "by": 1000}})
    after(sim, *({"drop": {"to": node}} for node in ("node3", "node4", "node5")))
    after(sim, {"cut": ["node2", "node3"]}, {"timeout": "node3"}, 100)
    return sim


@pytest.mark.parametrize("is_committed_first", [False, True])
def test_entry_that_a_late_message_brings_back_is_lost_only_once(is_committed_first):
    def play():
        sim = delayed_copy()
        write(sim, "y", 2, 0)
        if is_committed_first:
            sim.do({"delay": {"messages": {"to": "node1"}, "by": 60}})
        after(sim, 1000, {"heal": True}, {"heartbeat": "node3"}, SETTLE)
        return sim

    sim, steps = record(play)
    told = [each for each in stems(*sim.story()) if each in ("replace", "lost", "revived")]
    assert told == ["replace", "lost", "revived", "replace"]
    assert not list(check_story(sim.story(), steps))


def test_verdict_waits_for_the_last_message_once_a_disk_was_wiped():
    sim = delayed_copy()
    after(sim, {"wipe": "node5"}, {"restart": "node5"})
    write(sim, "y", 2)
    assert not any(moment.loss for moment in sim.story())
    assert stems(*after(sim, {"drop": "all"})) == ["lost"]


def test_loss_is_not_told_again_when_its_last_message_ends():
    sim = delayed_copy()
    write(sim, "y", 2)
    assert any(moment.loss for moment in sim.story())
    assert not any(moment.loss for moment in after(sim, {"drop": "all"}))


def crash_after_ok(sim):
    write(sim, "x", 1, 0)
    after(sim, {"run_until": {"committed": len(sim.state(sim.leader)["log"])}})
    return claims(*after(sim, {"crash": "leader"}, 700))


def test_acknowledged_write_is_called_safe_whatever_happens_later():
    sim = elected()
    assert crash_after_ok(sim)["inherited.safe"]["entries"] == ["x=1"]
    sim.do({"wipe": "leader"})
    assert "inherited.safe" in claims(*sim.story())


def test_acknowledged_write_is_not_called_safe_without_the_guarantees():
    wiped = elected()
    after(wiped, {"wipe": "node1"}, {"restart": "node1"}, 100)
    buggy = elected()
    buggy.do({"option": {"bugs": ["vote-twice"]}})
    for sim in (wiped, buggy):
        told = crash_after_ok(sim)
        assert "inherited.unaware" in told and "inherited.safe" not in told


def test_leader_with_a_no_op_needs_no_sentence_about_earlier_commits():
    assert "inherited.safe" not in crash_after_ok(elected(noop_on_election=True))


@pytest.mark.parametrize("protocol", ["raft", "multipaxos"])
def test_stale_entry_is_explained_even_if_its_leader_never_steps_down(protocol):
    sim = elected(protocol)
    old = cut_off_leader(sim)
    write(sim, "x", 1, 800)
    assert stems(*after(sim, {"crash": old}, {"heal": True}, 200)).count("stranded") == 1


@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_slow_follower_has_missed_nothing(protocol):
    sim = elected(protocol)
    sim.do({"link": {"from": sim.leader, "to": "node4", "latency": [60, 100]}})
    story = after(sim, {"write": {"key": "x", "value": 1}}, 400)
    assert stems(*story) == ["append", "commit", "learn"]


def test_paused_follower_has_missed_the_write():
    sim = elected()
    sim.do({"pause": "node4"})
    write(sim, "x", 1, 100)
    assert claims(*after(sim, {"resume": "node4"}, 100))["received"]["nodes"] == ["node4"]
