"""Searches with roles, quorum sizes and timeouts find a violation exactly when one is possible."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from raftviz import Simulation
from raftviz.cli import main
from raftviz.course import lessons
from raftviz.engine.interface.cluster_options import DEFAULTS
from raftviz.errors import OptionError
from raftviz.explore import Schedule, SearchConfig, Trial, lesson_text, play, search
from raftviz.explore.extensions import quorums_of
from raftviz.explore.recovery import check_liveness
from raftviz.explore.schedule import TREE_INTERVAL, explore
from raftviz.explore.shrink import shrink
from raftviz.simulation import PROTOCOLS
from tests.errors import is_error
from tests.explore.stories import SETTLE, assert_finding, isolate, lead, without_bugs

TEXTBOOK = {"proposers": "node1,node2", "acceptors": "node3,node4,node5"}


def sizes(election: int, commit: int) -> dict[str, object]:
    return {"election_quorum": election, "commit_quorum": commit}


def trials(config: SearchConfig, number: int) -> Iterator[Trial]:
    return (explore(each, config) for each in range(1, number + 1))


def arguments(trial: Trial, name: str) -> list[Any]:
    return [command[name] for command in trial.schedule.commands if name in command]


@pytest.mark.parametrize(
    ("protocol", "nodes", "options"),
    [
        ("raft", 3, sizes(2, 1)),
        ("raft", 4, sizes(2, 3)),
        ("raft", 5, sizes(1, 1)),
        ("multipaxos", 3, sizes(2, 1)),
        ("paxos", 5, {**TEXTBOOK, **sizes(1, 2)}),
    ],
)
@pytest.mark.slow
def test_unsafe_sizes_are_found_and_exported(protocol: str, nodes: int, options: dict) -> None:
    finding = search(SearchConfig(1, nodes, options, protocol=protocol), 50_000).finding
    assert finding is not None and finding.schedule.cluster["nodes"] == nodes
    lesson = lessons.loads(lesson_text(finding, seed=1), "found.yaml")
    run = lessons.run(lesson)
    assert run.ok and run.simulation.violations and run.simulation.warnings
    assert "quorum sizes are unsafe" in lesson.summary


@pytest.mark.slow
@pytest.mark.parametrize(
    ("protocol", "command"), [("raft", "read"), ("zab", "sync"), ("multipaxos", "propose")]
)
def test_extended_search_is_safe_and_issues_the_commands(protocol: str, command: str) -> None:
    found = list(trials(SearchConfig(protocol=protocol, extended=True), 12))
    assert not any(trial.broken or quorums_of(trial.schedule.cluster).unsafe for trial in found)
    assert any(trial.schedule.cluster["options"].keys() & DEFAULTS.keys() for trial in found)
    assert any(arguments(trial, command) for trial in found)


def test_follower_reads_are_checked_for_linearizability() -> None:
    reading = [
        trial
        for trial in trials(SearchConfig(options={"read_mode": "follower"}), 8)
        if any(read.get("mode") == "follower" for read in arguments(trial, "read"))
    ]
    assert reading and all(arguments(trial, "check") for trial in reading)


@pytest.mark.slow
@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_default_search_uses_no_extension(protocol: str) -> None:
    for trial in trials(SearchConfig(protocol=protocol), 4):
        assert not trial.schedule.cluster["options"].keys() & DEFAULTS.keys()
        assert not arguments(trial, "sync") + arguments(trial, "propose")


def test_paxos_writes_go_to_proposers() -> None:
    config = SearchConfig(options=TEXTBOOK, protocol="paxos")
    targets = {write["to"] for trial in trials(config, 6) for write in arguments(trial, "write")}
    assert targets == {"node1", "node2"}


@pytest.mark.slow
def test_tree_search_writes_to_proposers() -> None:
    trial = explore(TREE_INTERVAL, SearchConfig(options=TEXTBOOK, protocol="paxos"))
    targets = {write["to"] for write in arguments(trial, "write")}
    assert targets and targets <= {"node1", "node2"} and trial.found is None


@pytest.mark.slow
@pytest.mark.parametrize("protocol", ["paxos", "multipaxos"])
def test_acceptor_bug_is_found(protocol: str) -> None:
    options, wanted = {**TEXTBOOK, "bugs": ["accept-without-promise"]}, ("Chosen stays",)
    config = SearchConfig(options=options, properties=wanted, protocol=protocol)
    numbers = (number for number in range(1, 200) if number % TREE_INTERVAL)
    trial = next(trial for number in numbers if (trial := explore(number, config)).found)
    assert_finding(trial, without_bugs(trial.schedule), wanted)


def test_options_fix_the_cluster_size() -> None:
    assert SearchConfig(options={"learners": "node4"}).nodes == 4
    assert SearchConfig(options=sizes(2, 2)).nodes == 3
    assert SearchConfig(options={"commit_quorum": None}).nodes is None
    with pytest.raises(OptionError, check=is_error("option", name="'prevoat'")):
        SearchConfig(options={"learners": "node4", "prevoat": True})
    with pytest.raises(OptionError, check=is_error("option.node", id="'x'")):
        SearchConfig(options={"learners": "node4,x"})


def test_shrinking_keeps_safe_sizes_safe() -> None:
    """Without its election quorum of 3, this run would fail sooner, and without the bug."""
    options = {**sizes(3, 1), "bugs": ["vote-without-log-check"]}
    cluster = {"nodes": 3, "seed": 1, "timers": "manual", "options": options}
    write = {"write": {"key": "x", "value": 1}}
    commands = (*lead(1), isolate(1), write, {"heal": True}, *lead(2), SETTLE)
    trial = play(Schedule(cluster, commands))
    assert trial.found is not None
    assert not quorums_of(shrink(trial, trial.found.property).schedule.cluster).unsafe


@pytest.mark.parametrize(
    ("protocol", "options"),
    [
        ("raft", {"learners": "node1,node5"}),
        (
            "raft",
            {"leader_stickiness": True, "election_timeouts": "node2:60000,node3:60000,node4:60000"},
        ),
        (
            "multipaxos",
            {"proposers": "node4,node5", "acceptors": "node1,node2,node3", "learners": "node3"},
        ),
    ],
)
def test_liveness_is_probed_with_roles_and_timeouts(protocol: str, options: dict) -> None:
    simulation = Simulation(5, protocol=protocol, options=options)
    for node in ("node2", "node3", "node4"):
        simulation.do({"crash": node})
    stall, events = check_liveness(simulation)
    assert stall is None and events > 0
    timeouts = simulation.options.get("election_timeouts", {}).values()
    assert all(simulation.now_us > 1000 * low for low, _ in timeouts), "leader contact has expired"


def test_liveness_is_not_probed_with_unsafe_sizes_or_a_joining_node() -> None:
    assert check_liveness(Simulation(options=sizes(1, 1))) == (None, 0)
    growing = Simulation(options={"noop_on_election": True})
    for command in (*lead(1), {"add_node": "node4"}):
        growing.do(command)
    assert check_liveness(growing) == (None, 0)


@pytest.mark.slow
def test_initial_states_are_drawn_only_for_majorities() -> None:
    def has_given(options: dict[str, object]) -> bool:
        return any(
            "given" in each.schedule.cluster for each in trials(SearchConfig(1, 3, options), 10)
        )

    assert has_given({"election_timeouts": "node1:100"}) and not has_given(sizes(3, 1))


@pytest.mark.slow
def test_command_takes_lists_and_warns(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    file = str(tmp_path / "found.yaml")
    options = "learners=node4,node5,election_quorum=1,election_timeouts=node1:90,node2:200-300"
    assert main(["explore", "--options", options, "--workers", "1", "-o", file]) == 1
    out, err = capsys.readouterr()
    assert "Cluster size: 5" in out and "'node2': [200, 300]" in out
    assert "among 3 voters" in err
    assert main(["check", file]) == 0
    assert "warn options: the quorum sizes are unsafe" in capsys.readouterr().out
    assert main(["run", file]) == 0
    assert "the quorum sizes are unsafe" in capsys.readouterr().err
    assert main(["explore", "--options", "election_timeouts=[node1"]) == 2
