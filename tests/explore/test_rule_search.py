"""The search for the failure of a changed rule. `prove_rule_search.py` has the long list."""

import subprocess
import sys

import pytest

from raftviz import Error
from raftviz.engine.core import rng
from raftviz.explore import Schedule
from raftviz.explore.rule_search import search_rules, stalls
from raftviz.explore.rule_search.director import Director
from raftviz.explore.rule_search.random_runs import RandomRuns
from raftviz.explore.rule_search.run import SearchRun, cluster_of
from raftviz.explore.rule_search.scenes import SCENES, Cast, late_votes_for_both
from raftviz.utils.generators import finish
from tests.explore.rule_findings import assert_evidence

EQUIVALENT = {"wins": "2 * votes > nodes"}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("rules", "nodes", "key", "params"),
    [
        ({"restart_vote": "None"}, 3, "harm.two_leaders", {"term": 1}),
        ({"wins": "votes >= 2"}, 4, "harm.two_leaders", {"term": 1}),
        ({"truncate": "True"}, 3, "harm.leader_lacks", {"entry": "x=1"}),
        ({"truncate": "False"}, 3, "harm.applied", {"entry": "x=1", "first": "x=2", "index": 1}),
        ({"match_index": "myLastIndex + 1"}, 3, "harm.stopped", {"rule": "match_index"}),
    ],
)
def test_unsafe_rule_gets_a_short_run_on_few_nodes(rules, nodes, key, params):
    verdict = finish(search_rules(rules, runs=200))
    assert (verdict.kind, verdict.harm.key) == ("unsafe", key)
    assert params.items() <= verdict.harm.params.items()
    assert verdict.schedule.cluster["nodes"] == nodes
    assert len(verdict.schedule.commands) <= 12
    assert_evidence(verdict)


@pytest.mark.parametrize(
    ("rules", "key", "notes"),
    [
        ({"follower_commit": "min(leaderCommit, myLastIndex)"}, "applied", ["empty_heartbeats"]),
        ({"commit": "replicas > nodes / 2 + 1"}, "leader_lacks", []),
        ({"count_vote": "term != currentTerm"}, "two_leaders", []),
        ({"restart_term": "savedTerm - 1"}, "two_leaders", []),
        ({"match_index": "prevLogIndex + entries - 1"}, "no_commit", ["stall"]),
        ({"match_index": "entries - 1"}, "no_commit", ["stall"]),
        ({"count_reply": "True"}, "leader_lacks", []),
        ({"wins": "votes // (nodes - 4) == -3"}, "no_leader", ["stall", "stopped"]),
    ],
)
@pytest.mark.sweep
def test_verdict_shows_the_most_instructive_failure(rules, key, notes):
    verdict = finish(search_rules(rules, runs=200))
    assert verdict.harm.key == f"harm.{key}"
    assert [note.key.removeprefix("harm.note.") for note in verdict.notes] == notes
    assert_evidence(verdict)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("needed", "harmless"),
    [
        ({"may_vote": "True"}, {"vote_resets_timer": "False"}),
        ({"wins": "votes == nodes"}, {"vote_resets_timer": "False"}),
        (
            {"up_to_date": "lastLogIndex >= myLastIndex"},
            {"may_vote": "votedFor == None", **EQUIVALENT},
        ),
    ],
)
def test_finding_has_only_the_rules_that_it_needs(needed, harmless):
    verdict = finish(search_rules(needed | harmless, runs=135))
    assert verdict.rules == tuple(needed)
    assert verdict.schedule.cluster["options"] == {"rules": needed}
    assert_evidence(verdict)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("rules", "key"),
    [
        ({"match_index": "matchIndex + entries"}, "harm.leader_lacks"),
        ({"commit": "replicas > nodes / 2 and entryTerm == myLastTerm"}, "harm.leader_lacks"),
        ({"may_vote": "votedFor == None or lastLogTerm > myLastTerm"}, "harm.two_leaders"),
    ],
)
def test_scene_finds_the_harm_without_a_random_run(rules, key):
    assert finish(search_rules(rules, runs=len(SCENES))).harm.key == key


def test_stopped_node_does_not_shorten_the_search(monkeypatch):
    monkeypatch.setattr("raftviz.explore.rule_search.search.RUNS_AFTER_STALL", 2)
    progress = []
    work = search_rules({"match_index": "myLastIndex + 1"}, runs=20, on_progress=progress.append)
    verdict = finish(work)
    assert (verdict.harm.key, verdict.runs) == ("harm.stopped", 20)
    assert progress[-1].has_finding and progress[0].spent < 0.5 < progress[-1].spent


@pytest.mark.slow
def test_counting_old_replies_is_shown_as_a_stale_read():
    verdict = finish(search_rules({"count_reply": "True"}, runs=len(SCENES)))  # on three nodes
    assert (verdict.kind, verdict.harm.key) == ("unsafe", "harm.stale_read")
    assert_evidence(verdict)


@pytest.mark.slow
def test_unanimous_election_can_stall():
    verdict = finish(search_rules({"wins": "votes == nodes"}, runs=135))
    assert (verdict.kind, verdict.harm.key) == ("stall", "harm.no_leader")
    assert len(verdict.schedule.commands) == 2
    assert [note.key for note in verdict.notes] == ["harm.note.stall"]
    assert_evidence(verdict)


def _confirms(rules, *commands):
    cluster = {**cluster_of(rules, 3), "timers": "auto"}
    return finish(stalls.confirm(Schedule(cluster, commands), wait_ms=stalls.RAFT_WAIT_MS))


@pytest.mark.parametrize(
    ("faults", "is_stall"),
    [
        ([{"crash": "node1"}], True),
        ([], False),
        ([{"crash": "node1"}, {"crash": "node2"}], False),
        ([{"isolate": "node1"}], False),
        ([{"network": {"loss": 1}}], False),
    ],
    ids=["bare majority", "progress", "no majority", "not connected", "Raft stalls too"],
)
def test_stall_needs_a_connected_majority_that_suffices_for_raft(faults, is_stall):
    assert _confirms({"wins": "votes == nodes"}, *faults) is is_stall


def test_departure_from_figure_2_is_not_harm():
    run = SearchRun(cluster_of({"may_vote": "True"}, 3))
    votes = [{"deliver": {"to": "node2"}}]
    finish(run.play([{"timeout": "node1"}, {"timeout": "node3"}, *votes]))
    assert "broken.vote" in run.symptoms
    assert run.harm is None


@pytest.mark.slow
@pytest.mark.parametrize("nodes", [3, 5])
def test_scenes_do_not_harm_raft(nodes):
    for scene in (*SCENES, late_votes_for_both):
        do = Director(SearchRun(cluster_of(EQUIVALENT, nodes)))
        finish(do.run.play(scene(do, Cast.of(do.nodes))))
        assert do.run.commands and not do.run.symptoms and not do.run.is_over, scene.__name__


@pytest.mark.slow
def test_random_runs_find_harm_and_repeat_with_their_seed():
    def first_harmful():
        source = RandomRuns({"up_to_date": "True"}, rng.stream(1, "test"))
        runs = (finish(source.play_next()) for _ in range(50))
        return next(run.schedule for run in runs if run.harm)

    assert first_harmful() == first_harmful()


def test_search_reports_each_run_and_stops_at_its_limit():
    progress, states = [], []
    verdict = finish(search_rules(EQUIVALENT, runs=10, on_progress=states.append), progress.append)
    assert states and not any(state.has_finding for state in states)
    assert (verdict.kind, verdict.runs, verdict.schedule) == ("none", 10, None)
    assert progress == sorted(progress) and set(progress) >= set(range(1, 10))


@pytest.mark.parametrize("rules", [{}, {"wins": "votes > nodes/2"}])
def test_unchanged_raft_is_not_searched(rules):
    verdict = finish(search_rules(rules))
    assert (verdict.kind, verdict.runs) == ("none", 0)


def test_invalid_rule_is_rejected():
    with pytest.raises(Error):
        finish(search_rules({"wins": "ballots > 1"}))


@pytest.mark.slow
def test_search_loads_without_multiprocessing():
    code = "import sys; sys.modules['multiprocessing'] = None; import raftviz.explore.rule_search"
    subprocess.run([sys.executable, "-c", code], check=True)
