"""The search finds injected bugs, has no false positives, and is deterministic."""

import re

import pytest
import yaml

from raftviz import Simulation
from raftviz.cli import main
from raftviz.course import lessons
from raftviz.engine.core import rng
from raftviz.engine.interface.fixes import fixed_bugs
from raftviz.explore import (
    FAULTS,
    Report,
    Schedule,
    SearchConfig,
    lesson_text,
    play,
    properties_violated_by,
    search,
    swarm,
    tree,
)
from raftviz.explore.fairness import is_fair
from raftviz.explore.recovery import LIVENESS_PROPERTIES, check_liveness
from raftviz.explore.schedule import TREE_INTERVAL, explore
from raftviz.explore.shrink import shrink, size
from raftviz.simulation import PROTOCOLS
from tests.campaigns import campaign, sweep
from tests.explore.stories import without_bugs

QUICK_BUGS = ["vote-twice", "majority-minus-one", "vote-without-log-check", "forget-log-tail"]
"""Bugs that are found within a few schedules."""


def hunt(bug: str, workers: int = 1, seed: int = 1, events: int = 300_000) -> Report:
    return search(
        SearchConfig(seed, None, {"bugs": [bug]}, properties_violated_by(bug)), events, workers
    )


@pytest.mark.slow
@pytest.mark.parametrize("bug", campaign([*QUICK_BUGS, "accept-stale-term"], fast=2))
def test_bug_is_found_and_exported_as_passing_lesson(bug: str) -> None:
    finding = hunt(bug).finding
    assert finding is not None and finding.found.property in properties_violated_by(bug)
    assert len(finding.schedule.commands) <= min(25, finding.commands)
    text = lesson_text(finding, seed=1)
    lesson = lessons.loads(text, "found.yaml")
    run = lessons.run(lesson)
    assert run.ok, run.failures
    violated = [event.data["property"] for event in run.simulation.violations]
    assert finding.found.property in violated
    assert lesson.cluster["options"]["bugs"] == [bug]
    last = yaml.safe_load(text)["steps"][-1]
    assert finding.found.property in last["expect"]["violations"]


@pytest.mark.parametrize("bug", campaign([*fixed_bugs("raft")[:5], "stop-at-older-term"]))
def test_liveness_bug_is_found_and_named(bug: str) -> None:
    finding = hunt(bug, events=100_000).finding
    assert finding is not None and finding.ending is not None
    assert finding.mistakes == (bug,), "the cluster makes progress without this bug"
    text = lesson_text(finding, seed=1)
    assert lessons.run(lessons.loads(text, "found.yaml")).ok
    assert bug in yaml.safe_load(text)["summary"]


@pytest.mark.slow
def test_liveness_finding_names_responsible_bug_of_two() -> None:
    options = {"bugs": ["stale-local-read", "never-refill"]}
    finding = search(
        SearchConfig(1, None, options, properties_violated_by("never-refill")), 20_000
    ).finding
    assert finding is not None and finding.mistakes == ("never-refill",)


def test_all_faults_are_healed_before_liveness_check() -> None:
    sim = Simulation(3)
    for command in (
        {"timeout": "node1"},
        {"link": {"from": "node1", "to": "node2", "loss": 1, "latency": [900, 900]}},
        {"cut": ["node1", "node3"]},
        {"pause": {"disk": "node2"}},
        {"pause": "node1"},
        {"crash": "node3"},
    ):
        sim.do(command)
    assert check_liveness(sim)[0] is None


@pytest.mark.slow
@pytest.mark.parametrize("events", sweep(35_000, 60_000))
def test_search_finds_no_liveness_violation_without_bugs(events: int) -> None:
    report = search(SearchConfig(seed=3, properties=LIVENESS_PROPERTIES), events)
    assert report.finding is None and report.schedules > 20


@pytest.mark.slow
def test_search_without_bugs_finds_nothing_and_reaches_goals() -> None:
    report = search(SearchConfig(seed=2), events=60_000)
    # A tree search that might exceed the remaining budget is not started.
    assert report.finding is None and 60_000 - tree.MAX_EVENTS < report.events <= 60_000
    for goal in ("A leader", "A commit", "An entry is truncated", "A server restarts"):
        assert report.reached[goal] > 0, "the search must reach every goal"


@pytest.mark.slow
@pytest.mark.parametrize("bug", sweep(QUICK_BUGS[0], "forget-log-tail"))
def test_result_is_independent_of_worker_count(bug: str) -> None:
    one, two = (hunt(bug, workers) for workers in (1, 2))
    assert one == two and one.finding is not None
    other = hunt(bug, seed=7)
    assert other.finding is not None
    assert other.finding.schedule != one.finding.schedule


@pytest.mark.slow
@pytest.mark.parametrize("budget", sweep(5_000, 20_000))
def test_budget_is_never_exceeded(budget: int) -> None:
    whole = search(SearchConfig(seed=3), budget)
    assert 0 < whole.events <= budget
    short = search(SearchConfig(seed=3), whole.events - 1)
    assert (short.schedules, short.events < whole.events) == (whole.schedules - 1, True)
    assert search(SearchConfig(seed=3), 1).schedules == 0


@pytest.mark.slow
def test_lowest_numbered_failing_schedule_is_reported() -> None:
    config = SearchConfig(1, None, {"bugs": ["vote-without-log-check"]}, ("Leader Completeness",))
    report = search(config, events=300_000)
    first = next(number for number in range(1, 1000) if explore(number, config).found)
    assert report.finding is not None and report.finding.number == first == report.schedules


@pytest.mark.slow
def test_replaying_schedule_gives_same_result() -> None:
    config = SearchConfig(1, None, {"bugs": ["forget-log-tail"]}, ("Leader Completeness",))
    trial = next(t for n in range(1, 200) if (t := explore(n, config)).found)
    again = play(trial.schedule, ("Leader Completeness",))
    assert again.found == trial.found and again.events == trial.events


@pytest.mark.slow
def test_shrinking_keeps_violation_and_is_minimal() -> None:
    config = SearchConfig(3, None, {"bugs": ["vote-without-log-check"]}, ("Leader Completeness",))
    trial = next(t for n in range(1, 200) if (t := explore(n, config)).found)
    best = shrink(trial, "Leader Completeness", ("bugs",))
    assert best.found is not None and best.found.property == "Leader Completeness"
    assert size(best.schedule) <= size(trial.schedule)
    assert best.found.commands == len(best.schedule.commands), "no command follows the violation"
    commands = best.schedule.commands
    for position in range(len(commands)):
        less = type(best.schedule)(
            best.schedule.cluster, commands[:position] + commands[position + 1 :]
        )
        assert play(less, ("Leader Completeness",)).found is None, "each command is needed"


def cluster_of(number: int, config: SearchConfig) -> dict[str, object]:
    """Return a schedule's cluster settings without running the schedule."""
    random_stream = rng.stream(config.seed, f"schedule {number}")
    return swarm.draw(
        random_stream, number, config.nodes, config.options, config.faults, config.protocol
    ).cluster


LEASE = {"read_mode": "lease", "check_quorum": True, "leader_stickiness": True}


@pytest.mark.parametrize(
    "config",
    [
        SearchConfig(options=LEASE),
        SearchConfig(faults=("wipe",)),
        SearchConfig(protocol="primary-backup"),
        SearchConfig(properties=("Linearizability",)),
        SearchConfig(properties=properties_violated_by("never-refill")),
    ],
)
def test_tree_search_is_skipped_where_it_cannot_find_target(config: SearchConfig) -> None:
    assert explore(TREE_INTERVAL, config).schedule.cluster == cluster_of(TREE_INTERVAL, config)


@pytest.mark.slow
@pytest.mark.parametrize("protocol", [name for name, each in PROTOCOLS.items() if each.has_quorums])
def test_tree_search_finds_nothing_without_bugs(protocol: str) -> None:
    trial = explore(4 * TREE_INTERVAL, SearchConfig(protocol=protocol))
    assert trial.found is None and is_fair(trial.schedule)
    assert trial.events > 10 * len(play(trial.schedule).schedule.commands)


@pytest.mark.parametrize("bug", ["longest-log-wins", "skip-prev-log-check"])
@pytest.mark.sweep
def test_shrinking_keeps_given_state_reachable(bug: str) -> None:
    """Otherwise, the finding would also occur without the bug."""
    config = SearchConfig(1, None, {"bugs": [bug]}, properties_violated_by(bug))
    numbers = (number for number in range(1, 2000) if "given" in cluster_of(number, config))
    trial = next(trial for number in numbers if (trial := explore(number, config)).found)
    assert trial.found is not None
    best = shrink(trial, trial.found.property, ("bugs",)).schedule
    assert is_fair(best) and play(without_bugs(best)).broken == ()


SETTLE = {"settle": True}
REPEATED = Schedule(
    {"nodes": 3, "seed": 1, "timers": "manual",
     "options": {"client_sessions": True, "pre_vote": True, "bugs": ["retry-twice"]}},
    ({"timeout": "node1"}, SETTLE, {"write": {"key": "x", "value": 1, "client": "ann"}}, SETTLE,
     {"write": {"key": "x", "value": 2, "client": "bob"}}, SETTLE, {"retry": {"client": "ann"}}, SETTLE,
     {"read": {"key": "x", "client": "bob"}}, SETTLE, {"check": "linearizability"}),
)  # fmt: skip


@pytest.mark.slow
def test_shrinking_keeps_sessions_when_command_is_retried() -> None:
    """Without sessions, executing a retry twice is not a bug (dissertation §6.3)."""
    best = shrink(play(REPEATED, ("Linearizability",)), "Linearizability", ("bugs",)).schedule
    assert best.cluster["options"] == {"client_sessions": True, "bugs": ["retry-twice"]}
    assert play(without_bugs(best)).broken == ()


def test_shrunk_schedule_still_needs_its_bug() -> None:
    """One node has no messages to settle, which keeps the schedule short."""
    commands = tuple(each for each in REPEATED.commands if each != SETTLE)
    trial = play(Schedule({**REPEATED.cluster, "nodes": 1}, commands), ("Linearizability",))
    best = shrink(trial, "Linearizability", ("bugs",))
    assert best.found is not None and size(best.schedule) < size(trial.schedule)
    assert play(without_bugs(best.schedule)).broken == ()


@pytest.mark.parametrize("options", [{}, {"client_sessions": False}, {"read_mode": "local"}])
@pytest.mark.sweep
def test_every_generated_schedule_is_fair(options: dict[str, object]) -> None:
    trials = [explore(number, SearchConfig(seed=4, options=options)) for number in range(1, 81)]
    assert [trial.schedule for trial in trials if not is_fair(trial.schedule)] == []
    assert [trial.broken for trial in trials if trial.broken] == []
    assert any("given" in trial.schedule.cluster for trial in trials)


@pytest.mark.parametrize("fault", campaign(FAULTS))
@pytest.mark.slow
def test_faults_outside_model_are_used_on_request(fault: str) -> None:
    """The resulting violation shrinks to a short schedule."""
    report = search(SearchConfig(seed=1, properties=("Election Safety",), faults=(fault,)), 400_000)
    assert report.finding is not None
    schedule = report.finding.schedule
    assert any(fault in command for command in schedule.commands)
    assert len(schedule.commands) <= 10
    assert is_fair(schedule, (fault,)) and not is_fair(schedule)


VOTED = {"term": 2, "votedFor": "node1"}
LEADS = {"state": "leader", "term": 2, "log": [1, 2]}


@pytest.mark.parametrize(
    ("options", "timers", "given", "commands", "fair"),
    [
        ({}, "manual", None, [{"timeout": "node1"}], True),
        ({}, "manual", None, [{"wipe": "node1"}], False),
        ({}, "manual", None, [{"retry": {}}], False),
        ({"client_sessions": True}, "manual", None, [{"retry": {}}], True),
        ({"read_mode": "lease"}, "auto", None, [{"advance": 10}], True),
        ({"read_mode": "lease"}, "manual", None, [], False),
        ({"read_mode": "lease"}, "auto", None, [{"timeout": "node1"}], False),
        ({}, "manual", {"node1": LEADS, "node2": {**VOTED, "log": [1, 2]}}, [], True),
        ({}, "manual", {"node1": {**LEADS, "commitIndex": 2}, "node2": {**VOTED, "log": [1, 2]}}, [], True),
        ({}, "manual", {"node1": {**LEADS, "commitIndex": 2}, "node2": VOTED}, [], False),
        ({}, "manual", {"node1": LEADS}, [], False),
        ({}, "manual", {"node1": LEADS, "node2": {**VOTED, "log": [1, 1]}}, [], False),
        ({}, "manual", {"node2": {"term": 1, "log": [1]}}, [], False),
    ],
)  # fmt: skip
def test_is_fair_classifies_schedules(options, timers, given, commands, fair) -> None:
    cluster = {"nodes": 3, "seed": 1, "timers": timers, "options": options}
    if given:
        cluster["given"] = given
    assert is_fair(Schedule(cluster, tuple(commands))) is fair


class TestCommand:
    @pytest.mark.slow
    def test_command_writes_finding_to_file(self, tmp_path, capsys) -> None:
        file = tmp_path / "found.yaml"
        args = ["--bugs", "vote-twice", "--workers", "1", "--output", str(file)]
        assert main(["explore", *args]) == 1
        out = capsys.readouterr().out
        assert re.search(r"Schedule \d+ violates “Election Safety”: ", out) and str(file) in out
        assert "Leader elected" in out, "the output lists the goals reached"
        assert main(["check", str(file)]) == 0

    def test_command_reports_no_violation(self, tmp_path, capsys) -> None:
        file = tmp_path / "found.yaml"
        assert main(["explore", "--budget", "2000", "--workers", "1", "--output", str(file)]) == 0
        assert "No violations found." in capsys.readouterr().out
        assert not file.exists()

    @pytest.mark.parametrize(
        ("arguments", "expected"),
        [
            (["--bugs", "vote-twise"], "did you mean 'vote-twice'?"),
            (["--budget", "0"], "use an integer from 1 to 1,000,000,000"),
            (["--budget", "many"], "use an integer from 1 to 1,000,000,000"),
            (["--workers", "0"], "use an integer from 1 to 64"),
            (["--nodes", "99"], "use an integer from 2 to 7"),
            (["--options", "pre_vote"], "use pre_vote=true"),
            (["--options", "pre_vot=true"], "did you mean 'pre_vote'?"),
            (["--options", "read_mode=lease"], "leases require check_quorum"),
            (["--property", "Election Safty"], "did you mean 'Election Safety'?"),
            (["--output", "/nowhere/found.yaml"], "folder '/nowhere' does not exist"),
        ],
    )
    def test_invalid_arguments_are_rejected(self, arguments, expected, capsys) -> None:
        try:
            code = main(["explore", *arguments])
        except SystemExit as end:
            code = end.code
        assert code == 2
        assert expected in capsys.readouterr().err


@pytest.mark.slow
@pytest.mark.parametrize("written", ["One vote a term", "One vote per term"])
def test_command_accepts_a_name_or_label_and_shows_the_label(written, tmp_path, capsys) -> None:
    file = tmp_path / "found.yaml"
    args = ["--bugs", "vote-twice", "--property", written, "--workers", "1", "-o", str(file)]
    assert main(["explore", *args]) == 1
    assert "violates “One vote per term”: " in capsys.readouterr().out
    lesson = file.read_text("utf-8")
    assert "title: “One vote per term” is violated" in lesson
    assert "**One vote per term**" in lesson
