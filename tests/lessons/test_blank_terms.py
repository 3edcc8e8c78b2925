"""Tests of the warning about a starting state that omits terms, in a lesson that breaks a rule."""

from pathlib import Path
from typing import Any

import pytest
import yaml

from raftviz.cli import main
from raftviz.course import lessons
from raftviz.course.possible.analysis import analyze

FIGURE_8: dict[str, dict[str, Any]] = {
    "S1": {"log": [1, 2], "state": "leader"},
    "S2": {"log": [1, 2]},
    **{node: {"log": [1]} for node in ("S3", "S4", "S5")},
}
TAKEOVER = ({"crash": "S1"}, {"elect": "S5", "by": ["S3", "S4"]})
OLD_TERMS = {"bugs": ["commit-old-terms"]}
FORGET_PROMISE = {"bugs": ["forget-promise"]}


def lesson_text(given: dict[str, Any], options: object, *steps: object, **cluster: object) -> str:
    cluster = {"nodes": list(given), "options": options, **cluster}
    lesson = {"cluster": cluster, "given": given, "steps": list(steps) or [{"title": "A"}]}
    return "id: a\ntitle: A\nsummary: A.\n" + yaml.safe_dump(lesson, sort_keys=False)


def warnings_of(text: str) -> list[dict[str, Any]]:
    run = lessons.run(lessons.loads(text, "a"))
    return [dict(each.params) for each in run.lesson.start_warnings(run.simulation)]


def filled_in(given: dict[str, Any], fix: dict[str, Any]) -> dict[str, Any]:
    value = {fix["field"]: int(fix["fitting"])}
    return given | {node: given[node] | value for node in fix["blank"]}


def test_figure_8_has_one_leader_per_term_once_its_blank_terms_are_filled_in() -> None:
    (fix,) = warnings_of(lesson_text(FIGURE_8, OLD_TERMS, *TAKEOVER))
    text = lesson_text(filled_in(FIGURE_8, fix), OLD_TERMS, *TAKEOVER)
    run = lessons.run(lessons.loads(text, "a"))
    assert (run.simulation.state("S5")["term"], run.violated) == (3, ())
    assert not warnings_of(text)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("protocol", "options", "given", "field"),
    [
        ("raft", OLD_TERMS, FIGURE_8, "term"),
        ("raft", {"commit_quorum": 1}, FIGURE_8, "term"),
        ("paxos", FORGET_PROMISE, {"a": {"accepted": [6, "x"]}}, "promised"),
        ("multipaxos", FORGET_PROMISE, {"a": {"log": [[11, "x"]]}}, "promised"),
        ("zab", {"bugs": ["majority-minus-one"]}, {"a": {"log": ["1-1"]}}, "epoch"),
    ],
)
def test_blank_fields_stay_blank_and_get_a_fix(
    protocol: str, options: object, given: dict[str, Any], field: str
) -> None:
    given = given if len(given) > 1 else {**given, "b": {}, "c": {}}
    text = lesson_text(given, options, protocol=protocol)
    (fix,) = warnings_of(text)
    assert fix["field"] == field
    assert not warnings_of(lesson_text(filled_in(given, fix), options, protocol=protocol))

    as_written = lesson_text(given, options, protocol=protocol, allow_unreachable=True)
    assert not warnings_of(as_written)
    assert not lessons.loads(as_written, "a").start().start_warnings
    assert lessons.loads(text, "a").start().view() == lessons.loads(as_written, "a").start().view()


def test_state_that_the_author_spelled_out_may_be_the_work_of_the_bug() -> None:
    given = {node: {**state, "term": state["log"][-1]} for node, state in FIGURE_8.items()}
    assert not warnings_of(lesson_text(given, {"bugs": ["majority-minus-one"]}))


def test_state_that_no_filling_in_makes_reachable_starts_without_a_warning() -> None:
    given = {"a": {"accepted": [6, "x"]}, "b": {"promised": 2}, "c": {"promised": 2}}
    assert not warnings_of(lesson_text(given, FORGET_PROMISE, protocol="paxos"))


def test_no_fix_is_offered_if_the_blank_fields_need_different_values() -> None:
    given = {"a": {}, "b": {"log": ["1-1"]}, "c": {"log": ["2-1"]}}
    (warning,) = warnings_of(lesson_text(given, {"bugs": ["majority-minus-one"]}, protocol="zab"))
    assert not warning["blank"]


def test_fix_leaves_written_fields_alone() -> None:
    given = {"a": {"accepted": [6, "x"]}, "b": {"promised": 2}, "c": {}}
    (fix,) = warnings_of(lesson_text(given, FORGET_PROMISE, protocol="paxos"))
    assert fix["blank"] == ["a", "c"]


def test_warning_does_not_make_a_grid_impossible_beside_a_bug() -> None:
    assert analyze("1 term=2 (leader); 1 term=2; 1 term=1", options=OLD_TERMS).possible


def test_omitted_votes_are_blamed_only_for_a_second_leader() -> None:
    given = {"S1": {"term": 2, "state": "leader"}, "S2": {"term": 2}, "S3": {"term": 1}}
    assert not warnings_of(lesson_text(given, OLD_TERMS))
    assert warnings_of(lesson_text(given, OLD_TERMS, {"elect": "S3", "by": "S2"}))
    lone_commit = {"write": "C1", "reaches": "none"}, {"elect": "S2", "by": "S3"}
    text = lesson_text(given, {"bugs": ["majority-minus-one"]}, *lone_commit)
    assert lessons.run(lessons.loads(text, "a")).violated
    assert not warnings_of(text)


def test_check_warns_about_blank_terms_beside_a_bug(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    file = tmp_path / "a.yaml"
    file.write_text(lesson_text(FIGURE_8, OLD_TERMS, *TAKEOVER))
    assert main(["check", str(file)]) == 0
    assert "`term: 2`" in capsys.readouterr().out
