"""Why? says what a node waits for, and calls it blocked only if it is."""

import pytest

from raftviz.explain import narrate
from tests.two_phase_commit.checks import BLOCKED_KEY, assert_blocked_nodes_stay_uncertain, keys
from tests.two_phase_commit.runs import (
    ASK,
    BLOCKED,
    COUNT,
    CRASH,
    ONE_KNOWS,
    ONE_UNASKED,
    RESTART,
    SETTLE,
    TIMEOUT,
    UNANNOUNCED,
    run,
    write,
)

RELAYED = (*UNANNOUNCED, {"cut": ["node1", "node2"]})


def answer(sim, *topic):
    return next(each for each in sim.waiting() if each.about == topic)


@pytest.mark.parametrize(
    ("commands", "fact", "is_blocked", "helps"),
    [
        (BLOCKED, "crashed", True, (RESTART,)),
        ((*UNANNOUNCED, CRASH), "commit.one", True, (RESTART,)),
        (ONE_KNOWS, "commit.many", False, (TIMEOUT,)),
        (ONE_UNASKED, "none.one", False, (TIMEOUT,)),
        ((*ONE_UNASKED, {"crash": "node3"}), "none.one", True, (RESTART,)),
        ((write(), ASK), "collects", False, ()),
        ((write(), ASK, COUNT, CRASH), "commit.one", False, ()),
        (RELAYED, "commit.one", False, ({"heal": ["node2", "node1"]}, TIMEOUT)),
    ],
)
def test_an_uncertain_participant_is_explained(commands, fact, is_blocked, helps):
    sim = run(*commands)
    found = answer(sim, "node", "node2")
    assert f"2pc.waits.peer.{fact}" in keys(found)
    assert (BLOCKED_KEY in keys(found), found.helps, found.passes) == (is_blocked, helps, not helps)
    assert_blocked_nodes_stay_uncertain(sim)


def test_a_participant_that_a_bug_lets_abort_is_not_called_blocked():
    sim = run(*BLOCKED, options={"bugs": ["abort-when-prepared"]})
    assert BLOCKED_KEY not in keys(answer(sim, "node", "node2"))


def test_a_client_waits_for_the_missing_vote():
    found = answer(run(write(), {"drop": {"to": "node3"}}, SETTLE), "client", "client")
    assert "2pc.waits.lost.one" in keys(found)
    assert found.reason.counts[0].members == {
        "node2": "granted",
        "node3": "open",
        "node4": "granted",
    }
    assert found.helps == ({"timeout": "node1"},)
    advice = narrate.describe_fix(found.helps[0], prefix="2pc.")
    assert advice.key == "2pc.help.timeout"


def test_no_moment_of_a_run_without_faults_is_blocked_or_has_a_lost_message():
    sim = run(write(), SETTLE)
    moments = sim.waiting_throughout(len(sim.events))
    said = {key for _, answers in moments for each in answers for key in keys(each)}
    assert "2pc.waits.saving" in said
    assert not {BLOCKED_KEY, "2pc.waits.lost.one", "2pc.waits.lost.many"} & said


def test_repeated_timeouts_are_not_taken_for_failing_elections():
    sim = run(*BLOCKED, {"advance": 3000}, timers="auto")
    assert keys(answer(sim, "cluster")) == keys(answer(sim, "node", "node2"))


@pytest.mark.parametrize("is_prepared", [True, False])
def test_a_crashed_participant_is_explained_and_needs_a_restart(is_prepared):
    sim = run(write(), ASK, COUNT if is_prepared else SETTLE, {"crash": "node3"}, SETTLE)
    found = answer(sim, "cluster")
    assert ("2pc.waits.down.prepared" in keys(found)) == is_prepared
    assert found.helps == ({"restart": "node3"},)
    sim.do(found.helps[0])
    sim.do(SETTLE)
    assert sim.state("node3")["stateMachine"] == {"x": 1}


def test_a_crashed_coordinator_is_restarted_with_a_crashed_participant():
    found = answer(run({"crash": ["node1", "node3"]}), "cluster")
    assert found.helps == ({"restart": "node1"}, {"restart": "node3"})


@pytest.mark.parametrize("seed", range(5))
@pytest.mark.parametrize(
    ("fault", "passes"), [({"cut": ["node1", "node4"]}, True), ({"isolate": "node4"}, False)]
)
def test_a_participant_that_a_peer_will_tell_needs_no_repair(seed, fault, passes):
    sim = run(write(), {"advance": 20}, fault, timers="auto", seed=seed)
    found = answer(sim, "node", "node4")
    sim.do({"advance": 1000})
    assert found.passes == (sim.state("node4")["phase"] != "uncertain") == passes
