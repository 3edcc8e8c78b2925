"""Each injected bug has a story that violates the property that the bug is documented to break.

A story is a lesson whose steps expect each violation and the two events that contradict each other.
Without the bug, the same commands violate nothing.
"""

from __future__ import annotations

import functools
import pathlib
from collections.abc import Callable
from typing import Any

import pytest

from raftviz import Error, Simulation
from raftviz.engine.core.events import Event
from raftviz.lessons import loader
from raftviz.lessons.execution import expect, runner
from raftviz.lessons.model import Lesson, Run
from raftviz.protocols.bugs import PROGRESS_ONLY
from raftviz.raft.bugs import BUGS, FIXED_BUGS

HERE = pathlib.Path(__file__).parent
STORIES = sorted(path.stem for path in HERE.glob("*.yaml"))
MAJOR_PROPERTIES = (
    "Election Safety",
    "Leader Append-Only",
    "Log Matching",
    "Leader Completeness",
    "State Machine Safety",
    "Linearizability",
)
"""Top-level safety properties: Figure 3 and linearizability. Per-node invariants fail earlier."""

Contradict = Callable[[dict[str, Any], dict[str, Any]], bool]

CONTRADICT: dict[str, Contradict] = {
    "Election Safety": lambda one, other: (
        one["kind"] == other["kind"] == "role_changed"
        and one["to"] == other["to"] == "leader"
        and one["term"] == other["term"]
        and one["node"] != other["node"]
    ),
    "Leader Completeness": lambda one, other: (
        one["kind"] == "index_changed"
        and one["what"] == "commitIndex"
        and other["kind"] == "role_changed"
        and other["to"] == "leader"
    ),
    "Leader Append-Only": lambda one, other: (
        one["kind"] == "role_changed"
        and one["to"] == "leader"
        and other["kind"] == "log_truncated"
        and one["node"] == other["node"]
    ),
    "Log Matching": lambda one, other: (
        one["kind"] == other["kind"] == "log_appended"
        and (one["index"], one["term"]) == (other["index"], other["term"])
        and one["node"] != other["node"]
    ),
    "State Machine Safety": lambda one, other: (
        other["kind"] == "applied"
        and one["node"] != other["node"]
        and (
            (one["kind"] == "applied" and one["index"] == other["index"])
            or (one["kind"] == "index_changed" and one["to"] >= other["index"])
        )
    ),
    "Linearizability": lambda one, other: (
        one["kind"] == other["kind"] == "client_reply"
        and one["outcome"] == other["outcome"] == "ok"
        and one["value"] != other["value"]
    ),
}
"""For each property, a predicate for whether two events contradict each other."""


def story(name: str) -> Lesson:
    return loader.load(HERE / f"{name}.yaml")


@functools.cache
def run_story(name: str) -> Run:
    return runner.run(story(name))


def flat(event: Event) -> dict[str, Any]:
    body = event.to_json()
    return {**body["data"], **body}


def is_expected(run: Run, seq: int) -> bool:
    """Return whether the step containing an event has an expectation that first matches that event.

    The start event always counts as expected.
    """
    if seq == 1:
        return True
    for step, result in zip(run.lesson.steps, run.steps, strict=True):
        if result.start_seq < seq <= result.end_seq:
            wanted = step.expect.get("event", [])
            events = [flat(each) for each in run.simulation.events[result.start_seq : seq]]
            return any(
                [event["seq"] for event in events if expect.matches_partially(each, event)] == [seq]
                for each in (wanted if isinstance(wanted, list) else [wanted])
            )
    return False


def run_without_bug(lesson: Lesson) -> tuple[Simulation, int]:
    """Run a lesson's commands without its bug, skipping any that are rejected.

    Return the simulation and the number of skipped commands.
    """
    options = {k: v for k, v in lesson.cluster["options"].items() if k != "bugs"}
    sim = Simulation(**{**lesson.cluster, "options": options})
    left_out = 0
    for step in lesson.steps:
        for command in step.do:
            try:
                sim.do(command)
            except Error:
                left_out += 1
    return sim, left_out


@pytest.mark.slow
def test_stories_and_harmful_bugs_match_one_to_one():
    assert sorted(name for name in BUGS if name not in {*PROGRESS_ONLY, *FIXED_BUGS}) == STORIES
    for name in STORIES:
        assert (story(name).id, story(name).cluster["options"]["bugs"]) == (name, [name])


@pytest.mark.slow
@pytest.mark.parametrize("name", STORIES)
def test_story_meets_its_expectations(name):
    assert [str(failure) for failure in run_story(name).failures] == []


@pytest.mark.slow
@pytest.mark.parametrize("name", STORIES)
def test_first_major_violation_is_documented_property(name):
    violated = [event.data["property"] for event in run_story(name).simulation.violations]
    assert next(each for each in violated if each in MAJOR_PROPERTIES) == BUGS[name][0]


@pytest.mark.parametrize("name", STORIES)
def test_story_expects_each_violation_and_its_two_events(name):
    run = run_story(name)
    seen: dict[str, None] = {}
    for event in run.simulation.violations:
        prop = event.data["property"]
        if prop not in seen:
            assert is_expected(run, event.seq), event
            for cited_seq in event.data["facts"]:
                assert is_expected(run, cited_seq), (prop, run.simulation.events[cited_seq - 1])
        seen[prop] = None


@pytest.mark.parametrize("name", STORIES)
def test_cited_events_contradict_each_other(name):
    sim = run_story(name).simulation
    for event in sim.violations:
        prop = event.data["property"]
        if prop in MAJOR_PROPERTIES:
            one, other = (flat(sim.events[cited_seq - 1]) for cited_seq in event.data["facts"])
            assert CONTRADICT[prop](one, other), (one, other)
            assert one["seq"] < other["seq"]
            cause = flat(sim.events[event.cause - 1])
            assert cause == other or (cause["kind"], cause["ok"]) == ("checked", False)


@pytest.mark.slow
@pytest.mark.parametrize("name", STORIES)
def test_story_ends_with_major_violation(name):
    """The last step expects the violation event."""
    last = story(name).steps[-1].expect["event"]
    violations = [each for each in last if each["kind"] == "invariant_violated"]
    assert any(each["property"] in MAJOR_PROPERTIES for each in violations)


@pytest.mark.slow
@pytest.mark.parametrize("name", STORIES)
def test_story_has_no_violations_without_bug(name):
    lesson = story(name)
    sim, left_out = run_without_bug(lesson)
    assert [event.data for event in sim.violations] == []
    commands = sum(len(step.do) for step in lesson.steps)
    assert left_out <= commands // 4, "most commands must still apply"
    again, _ = run_without_bug(lesson)
    assert [e.to_json() for e in again.events] == [e.to_json() for e in sim.events]
