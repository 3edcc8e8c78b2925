"""A recording with `stops="moments"` rests at each turning point, and reproduces the same run."""

from collections.abc import Mapping
from itertools import product

import pytest

from raftviz import Simulation
from raftviz.course import lessons
from raftviz.course.lessons.execution import moment_stops
from raftviz.engine.interface.description import registered
from raftviz.errors import LessonError
from raftviz.explain.story import StoryMoment
from raftviz.i18n.narration import catalog, placeholders
from tests.engine.timer_switches import AUTO
from tests.errors import is_error
from tests.lessons.recording_helpers import effects, seeded_run
from tests.server.room_helpers import lost_write


def record(
    simulation: Simulation, lang: str = "en", script: lessons.Lesson | None = None
) -> lessons.Run:
    """Record a run, and assert that the lesson passes, has whole titles and repeats the run."""
    text = lessons.recorded(simulation, "a", lang=lang, script=script, stops="moments")
    run = lessons.run(lessons.loads(text, "a.yaml"))
    assert run.failures == []
    assert effects(run.simulation) == effects(simulation)
    assert state(run.simulation) == state(simulation)
    assert not any("…" in title for title in titles(run))
    return run


def state(simulation: Simulation) -> object:
    """Return the nodes' state, without the timers, whose times may be rounded."""
    return {name: {**node, "timers": None} for name, node in simulation.view()["nodes"].items()}


def titles(run: lessons.Run) -> list[str]:
    return [step.title for step in run.steps]


def turning_points(simulation: Simulation) -> list[StoryMoment]:
    moments = (each for each in simulation.story() if not each.is_direction)
    has_repeats = simulation.description.has_story
    return [each for each in moments if each.time and (each.reading or not has_repeats)]


def ran(*commands: Mapping[str, object], **config) -> Simulation:
    simulation = Simulation(**{"nodes": 3, "seed": 1, "timers": "manual", **config})
    for command in commands:
        simulation.do(command)
    return simulation


def adoption() -> Simulation:
    roles = {"proposers": ["node1", "node2"], "acceptors": ["node3", "node4", "node5"]}
    return ran(
        {"write": {"key": "x", "value": 1, "to": "node1"}},
        {"step": 8},
        {"crash": "node1"},
        {"write": {"key": "x", "value": 2, "to": "node2", "client": "bob"}},
        {"advance": 200},
        nodes=5,
        seed=5,
        protocol="paxos",
        timers="auto",
        options=roles,
    )


@pytest.mark.parametrize("lang", ["en", "zh"])
def test_each_turning_point_has_its_own_step_and_caption(lang: str) -> None:
    simulation = adoption()
    run = record(simulation, lang)
    captions = [moment.localize(lang) for moment in simulation.story()]
    assert [step.say.strip() for step in run.steps[1:]] == captions
    for step, moment in zip(run.steps[1:], run.simulation.story(), strict=True):
        assert step.start_seq < moment.seq <= step.end_seq


def test_title_names_the_action_or_else_the_moment() -> None:
    assert titles(record(adoption()))[2:8] == [
        "node1 proposes a value",
        "A value is chosen",
        "node1 crashes",
        "A client asks node2 to set x = 2",
        "node5 still gets x=1, which node1 sent before crashing",
        "node2 must adopt x=1",
    ]


def test_fired_timer_is_titled_by_its_outcome_and_starts_no_step_without_one() -> None:
    heartbeat = ({"heartbeat": "leader"}, {"settle": True})
    write = ({"write": {"key": "x", "value": 1}}, {"settle": True})
    run = record(ran({"timeout": "node1"}, {"settle": True}, *write, *heartbeat, *heartbeat))
    assert titles(run)[1:] == [
        "node1 tries to become the leader",
        "node1 becomes the leader",
        "A client asks to set x = 1",
        "node1 commits",
        "News of the commit spreads",
    ]


def test_two_phase_commit_has_titles_of_its_own() -> None:
    run = record(ran({"write": {"key": "x", "value": 1}}, {"settle": True}, protocol="2pc"))
    votes = ["node2 votes yes", "node3 votes yes"]
    assert sorted(titles(run)[2:]) == sorted([*votes, *(f"node{n} commits" for n in (1, 2, 3))])


@pytest.mark.parametrize("value", ["Dr. No", "long " * 30])
def test_title_never_has_part_of_a_value(value: str) -> None:
    write = {"write": {"key": "x", "value": value}}
    run = record(ran({"timeout": "node1"}, {"settle": True}, write))
    assert titles(run)[-1] == "node1 handles a write"


def test_title_keeps_the_case_of_a_name() -> None:
    run = record(ran({"timeout": "a"}, {"crash": "b"}, nodes=["a", "b", "c"]))
    assert titles(run)[1:] == ["a tries to become the leader", "b crashes"]


def test_start_that_is_too_long_for_a_title_becomes_the_caption() -> None:
    opening = record(ran({"timeout": "node1"}, nodes=9)).steps[0]
    assert opening.title == "The cluster starts"
    assert "node9" in opening.say


def test_title_of_a_sentence_uses_only_its_placeholders() -> None:
    for key, phrase in catalog().items():
        if title := phrase.get("title"):
            assert set(placeholders(title)) <= set(placeholders(key)), key


@pytest.mark.slow
@pytest.mark.parametrize("timers", ["auto", "manual"])
def test_duel_is_divided_into_ordinary_commands(timers: str) -> None:
    simulation = ran({"duel": ["node1", "node2"]}, protocol="paxos", timers=timers)
    run = record(simulation)
    assert len(run.steps) > 8
    assert not any("duel" in command for step in run.lesson.steps for command in step.do)
    times = [
        [event.time for event in each.events if event.kind != "command"]
        for each in (simulation, run.simulation)
    ]
    assert times[0] == times[1]


def test_settle_that_overtakes_a_timer_is_divided_only_before_it_does() -> None:
    write = {"write": {"key": "x", "value": 1}}
    slow = {"delay": {"messages": {"to": ["node3", "node4", "node5"]}, "by": 900}}
    simulation = ran(write, slow, {"settle": True}, nodes=5, protocol="2pc", timers="auto")
    *_, vote, rest = record(simulation).steps
    assert vote.title == "node2 votes yes"
    assert rest.say.count("votes yes") == 3
    assert rest.say.count("commits transaction") == 5


def test_command_stays_whole_if_its_parts_would_fill_further_steps() -> None:
    simulation = ran({"write": {"key": "x", "value": 1}}, {"advance": 1_200_000}, protocol="2pc")
    assert record(simulation).lesson.steps[-1].do == ({"advance": 1_200_000},)


def test_command_that_cannot_be_divided_tells_all_its_moments_in_one_step() -> None:
    simulation = ran({"duel": ["node1", "node2"]}, {"advance": 0.1}, protocol="zab", timers="auto")
    last = record(simulation).lesson.steps[-1]
    assert "duel" in last.do[0]
    assert all(moment.text in last.say for moment in turning_points(simulation))


def test_final_switch_of_the_timers_is_left_out() -> None:
    simulation = ran({"timeout": "node1"}, {"settle": True})
    expected = lessons.recorded(simulation, "a", stops="moments")
    simulation.do(AUTO)
    assert (
        lessons.recorded(simulation, "a", stops="moments").replace("skip_idle: true\n", "")
        == expected
    )


def test_violation_is_expected_in_the_step_that_tells_it() -> None:
    elections = ({"timeout": "node1"}, {"timeout": "node2"}, {"settle": True})
    run = record(ran(*elections, options={"bugs": ["vote-twice"]}))
    step = next(step for step in run.lesson.steps if "violations" in step.expect)
    assert step.title == "A property is violated"


SCRIPT = """
id: b
title: B
summary: B.
cluster: {nodes: 3, seed: 1, timers: manual}
steps:
- {title: Elect, say: Look., do: [{timeout: node1}, {settle: true}], notes: Mine.}
- {title: Commit, do: [{write: {key: x, value: 1}}, {settle: true}]}
"""


@pytest.mark.parametrize(
    ("commands", "second_title"), [(4, "Commit"), (3, "node1 handles a write")]
)
def test_branch_of_a_lesson_keeps_the_steps_that_it_completed(
    commands: int, second_title: str
) -> None:
    script = lessons.loads(SCRIPT, "b.yaml")
    simulation = script.start()
    scripted = [command for step in script.steps for command in step.do]
    for command in (*scripted[:commands], {"crash": "node3"}):
        simulation.do(command)
    run = record(simulation, script=script)
    assert titles(run) == ["Elect", second_title, "node3 crashes"]
    assert (run.steps[0].say, run.lesson.steps[0].notes) == ("Look.", "Mine.")


@pytest.mark.slow
def test_long_run_stops_at_its_most_important_turning_points() -> None:
    writes = [({"write": {"key": "x", "value": n}}, {"advance": 100}) for n in range(35)]
    commands = [command for pair in writes for command in pair]
    simulation = ran(
        {"advance": 500}, *commands, {"crash": "leader"}, {"advance": 900}, timers="auto"
    )
    assert len(turning_points(simulation)) > 100
    run = record(simulation)
    assert 70 < len(run.steps) <= moment_stops.MAX_STOPS
    commits = tuple(moment.text for moment in simulation.story() if moment.kind == "commit")
    assert sum(step.say.strip().endswith(commits) for step in run.steps) == len(writes)


@pytest.mark.slow
def test_loss_is_told_even_without_room_for_stops(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(moment_stops, "MAX_STOPS", 1)
    simulation = lost_write()
    (loss,) = (moment for moment in simulation.story() if moment.loss)
    assert loss.text in record(simulation).steps[-1].say


@pytest.mark.slow
def test_run_with_as_many_actions_as_a_recording_allows_is_still_recorded() -> None:
    simulation = ran({"timeout": "node1"}, {"settle": True})
    for value in range(98):
        simulation.do({"write": {"key": "x", "value": value}})
        simulation.do({"settle": True})
    assert len(record(simulation).steps) == 100


def test_unknown_choice_of_stops_is_rejected() -> None:
    with pytest.raises(LessonError, check=is_error("record.stops")):
        lessons.recorded(adoption(), "a", stops="events")


def assert_recorded(simulation: Simulation) -> None:
    captions = " ".join(step.say for step in record(simulation).steps)
    for moment in turning_points(simulation):
        assert moment.text in captions


SETUPS = list(product(registered(), ["auto", "manual"]))


@pytest.mark.slow
@pytest.mark.parametrize(("protocol", "timers"), SETUPS)
def test_short_run_is_repeated_and_told(protocol: str, timers: str) -> None:
    assert_recorded(seeded_run(protocol, timers, seed=1, actions=3))


@pytest.mark.sweep
@pytest.mark.parametrize("seed", range(2, 10))
@pytest.mark.parametrize(("protocol", "timers"), SETUPS)
def test_seeded_run_is_repeated_and_told(protocol: str, timers: str, seed: int) -> None:
    assert_recorded(seeded_run(protocol, timers, seed, actions=12))


@pytest.mark.parametrize("stops", ["actions", "moments"])
def test_setup_of_a_client_shares_the_step_of_its_request(stops: str) -> None:
    write = {"write": {"key": "x", "value": 1, "to": "node1", "client": "Ann"}}
    for client, counts in (("Ann", [0, 2]), ("Bob", [0, 1, 1])):
        simulation = ran({"client": {"client": client, "tries": 3}}, write)
        lesson = lessons.loads(lessons.recorded(simulation, "a", stops=stops), "a.yaml")
        assert [len(step.do) for step in lesson.steps] == counts
        assert "x = 1" in lesson.steps[-1].title
