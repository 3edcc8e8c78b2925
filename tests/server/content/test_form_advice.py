"""Tests of the normalized text, blank terms and advice that the editor's form receives."""

import random
import re
from typing import Any

import pytest
import yaml

from raftviz.course import lessons
from raftviz.course.lessons.format import shorthand
from raftviz.errors import LessonError
from raftviz.server.content.form_advice import form_wording
from tests.server.publishing_helpers import browser, post

HEAD = "id: a\ntitle: A\nsummary: A.\n"
NODES = ["S1", "S2", "S3"]

FIGURE_7: dict[str, dict[str, Any]] = {
    "L": {"log": [1, 1, 1, 4, 4, 5, 5, 6, 6, 6], "term": 8, "state": "leader"},
    "a": {"log": [1, 1, 1, 4, 4, 5, 5, 6, 6]},
    "b": {"log": [1, 1, 1, 4]},
    "c": {"log": [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6]},
    "d": {"log": [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7]},
    "e": {"log": [1, 1, 1, 4, 4, 4, 4]},
    "f": {"log": [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3]},
}


def lesson_text(given: dict[str, Any], *steps: dict[str, Any]) -> str:
    lesson = {"cluster": {"nodes": list(given)}, "given": given, "steps": list(steps)}
    return HEAD + yaml.safe_dump(lesson, sort_keys=False)


def with_terms(given: dict[str, Any], facts: Any) -> dict[str, Any]:
    filled = {node: {**given[node], "term": int(facts["fitting"])} for node in facts["blank"]}
    return given | filled


def test_normalized_text_keeps_its_lines_and_comments() -> None:
    written = "```yaml\nTitle: Raft  # Steps:\nSteps:\n\t- {Write: Title, Reaches:\u3000S2}\n```"
    normalized = "\ntitle: Raft  # Steps:\nsteps:\n  - {write: Title, reaches: S2}\n"
    assert post(browser(), "/api/draft/normalized", written) == {"ok": True, "text": normalized}


@pytest.mark.parametrize(
    "text", ["title: A\nsummary: a: b\n", "title: A\nlevel: &word Beginner\nsummary: *word\n"]
)
def test_text_that_cannot_be_normalized_is_refused_with_its_line(text: str) -> None:
    assert post(browser(), "/api/draft/normalized", text)["error"]["line"] == 2


def test_alias_is_respelled_only_at_its_anchor() -> None:
    written = "given:\n  S1: &state {Term: 1}\n  S2: *state\n"
    response = post(browser(), "/api/draft/normalized", written)
    assert response == {"ok": True, "text": written.replace("Term", "term")}


def test_short_form_of_several_commands_stays_as_written() -> None:
    written = "steps:\n  - do: [{crash: [node1, node2]}]\n"
    assert post(browser(), "/api/draft/normalized", written) == {"ok": True, "text": written}


def test_normalizing_is_limited_as_for_a_preview() -> None:
    path = "/api/draft/normalized"
    assert post(browser(address_drafts_burst=0), path, HEAD)["error"]["kind"] == "drafts.fast"
    assert post(browser(), path, HEAD, "text/plain")["error"]["kind"] == "draft.type"


@pytest.mark.slow
def test_figure_7_is_safe_with_the_terms_that_its_warning_lists() -> None:
    steps = [{"crash": "L"}, {"elect": "a"}, {"write": "C1"}]
    (warning,) = post(browser(), "/api/draft", lesson_text(FIGURE_7, *steps))["warnings"]
    assert (warning["facts"]["blank"], warning["facts"]["fitting"]) == (list("abcdef"), "8")
    assert "`term: 8`" in warning["said"]["en"]
    assert "`" not in warning["form"]["en"]
    filled = lesson_text(with_terms(FIGURE_7, warning["facts"]), *steps)
    response = post(browser(), "/api/draft", filled)
    assert (response["warnings"], response["failures"]) == ([], [])


@pytest.mark.slow
def test_warning_also_lists_the_blank_term_of_the_leader_in_figure_7() -> None:
    given = FIGURE_7 | {"L": {"log": FIGURE_7["L"]["log"], "state": "leader"}}
    (warning,) = post(browser(), "/api/draft", lesson_text(given, {"title": "A"}))["warnings"]
    assert (warning["facts"]["blank"], warning["facts"]["fitting"]) == (list("Labcdef"), "8")
    filled = lesson_text(with_terms(given, warning["facts"]), {"replicate": "L"})
    response = post(browser(), "/api/draft", filled)
    assert (response["warnings"], response["failures"]) == ([], [])


def test_warning_lists_the_next_term_if_the_highest_does_not_fit() -> None:
    given = {"S1": {"log": [3]}, "S2": {"log": [2]}, "S3": {"log": [2]}}
    (warning,) = lessons.loads(lesson_text(given, {"title": "A"}), "a").start().warnings
    assert warning.params["fitting"] == "4"


def test_refused_step_does_not_hide_the_warning_about_blank_terms() -> None:
    response = post(browser(), "/api/draft", lesson_text(FIGURE_7, {"elect": "b"}))
    assert [each["kind"] for each in response["warnings"]] == ["given.unreachable"]


@pytest.mark.slow
def test_listed_terms_make_random_logs_reachable() -> None:
    rng, filled = random.Random(1), 0
    for _ in range(60):
        history = sorted(rng.choices(range(1, 5), k=4))
        given = {node: {"log": history[: rng.randint(0, 4)]} for node in NODES}
        for warning in lessons.loads(lesson_text(given, {"title": "A"}), "a").start().warnings:
            text = lesson_text(with_terms(given, warning.params), {"title": "A"})
            assert not lessons.loads(text, "a").start().warnings, given
            filled += 1
    assert filled > 10


def random_step(rng: random.Random, protocol: str) -> dict[str, Any]:
    """Return a step that the form's controls can make."""
    verb, node = rng.choice(shorthand.offered(protocol)), rng.choice(NODES)
    others = [each for each in NODES if each != node]
    step = {verb: {"write": "C1", "read": "x", "partition": [[node], others]}.get(verb, node)}
    choices: dict[str, Any] = {
        **dict.fromkeys(("by", "reaches"), rng.choice(["none", others[:1]])),
        **dict.fromkeys(("term", "ballot"), rng.randint(1, 3)),
        "to": node,
        "client": "Ann",
        "accepts_own": False,
        "value": "A",
        "delayed": others[1:],
        "replies": False,
    }
    details = shorthand.details_of(verb, protocol)
    return step | {key: choices[key] for key in details if rng.random() < 0.5}


@pytest.mark.slow
@pytest.mark.parametrize("protocol", ["raft", "paxos", "multipaxos", "zab"])
def test_refusals_of_random_stories_quote_no_yaml_in_the_form(protocol: str) -> None:
    rng, kinds = random.Random(1), set()
    steps: list[dict[str, Any]] = []
    for _ in range(80):
        steps = [*(steps if len(steps) < 6 else []), random_step(rng, protocol)]
        lesson = {"cluster": {"protocol": protocol, "nodes": NODES}, "steps": steps}
        try:
            lessons.run(lessons.loads(HEAD + yaml.safe_dump(lesson), "a"))
        except LessonError as error:
            steps.pop()
            kinds.add(error.kind)
            assert "`" not in str(form_wording(error) or [str(error), error.localize("zh")])
    assert len(kinds) > 4


def errors_of(**changes: Any) -> list[dict[str, Any]]:
    lesson = {"id": "a", "title": "A", "summary": "A.", "steps": [{"title": "A"}]} | changes
    response = post(browser(), "/api/draft", yaml.safe_dump(lesson))
    return list(response["errors"])


QUESTION = {"question": "Why?", "choices": ["A", "B"], "answer": "A"}
PAXOS = {"protocol": "paxos"}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("changes", "words"),
    [
        ({"title": ""}, "“Lesson title” is empty"),
        ({"summary": "A" * 301}, "“Summary” is longer"),
        ({"cluster": {"nodes": ["1a", "b"]}}, "An item of “Node names” cannot"),
        ({"cluster": {"nodes": list("abcdefghij")}}, "“Node names” cannot"),
        ({"cluster": {"nodes": ["leader"]}}, "reserved word and"),
        ({"cluster": PAXOS | {"options": {"acceptors": []}}}, "select at least one node"),
        ({"given": {"node1": {"commitIndex": -1}}}, "“Commit index” must be at least 0"),
        ({"given": {"node1": {"log": ["x"]}}}, "An item of “Log” cannot"),
        ({"given": {"node1": {"accepted": [2, "A"]}}}, "“Accepted” is not part"),
        ({"cluster": PAXOS, "given": {"node1": {"term": 1, "promised": 2}}}, "Two parts"),
        ({"given": {"1a": {"term": 1}}}, "valid name in “Starting logs and states”"),
        ({"steps": [{}]}, "type a title or a caption"),
        ({"steps": [{"title": "A" * 121}]}, "“Step title” is longer"),
        ({"steps": [{"ask": QUESTION | {"why": "A" * 8001}}]}, "“Why it is right” is longer"),
        ({"steps": [{"elect": "1a"}]}, "“Node” cannot"),
        ({"steps": [{"elect": "node1", "term": "two"}]}, "“Term” must be an integer"),
        ({"steps": [{"write": ""}]}, "“Value” cannot"),
        ({"cluster": PAXOS, "steps": [{"prepare": "node1", "ballot": 0}]}, "“Ballot” must"),
        ({"cluster": PAXOS, "steps": [{"elect": "node1"}]}, "no step of this kind"),
        ({"cluster": {"protocol": "zab"}, "steps": [{"elect": "node1", "term": 2}]}, "a setting"),
    ],
)
def test_invalid_value_in_a_control_is_refused_without_its_key(
    changes: dict[str, Any], words: str
) -> None:
    (error,) = errors_of(**changes)
    assert words in error["form"]["en"]
    assert set(re.findall("`(.*?)`", str(error["form"]))) <= {"leader", "1a"}  # Typed node names.


@pytest.mark.parametrize(
    "step", [{"expect": {"node1": {"term": "two"}}}, {"elect": "node1", "titel": "A"}]
)
def test_invalid_value_without_a_control_is_refused_with_its_key(step: dict[str, Any]) -> None:
    assert [error["form"] for error in errors_of(steps=[step])] == [None]


def test_typo_in_a_control_keeps_the_name_of_its_character() -> None:
    (error,) = errors_of(steps=[{"elect": "node1", "term": "1，2"}])
    assert (error["kind"], error["form"]) == ("typed.sign", None)
