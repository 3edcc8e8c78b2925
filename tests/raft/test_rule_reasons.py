"""Raft's reason for an answer is the clause that decides, with its values."""

from __future__ import annotations

from itertools import product

import pytest

from raftviz.narrate import Sentence, catalog, text
from raftviz.raft.rule_reasons import explain_raft
from raftviz.raft.rulebook import COMMON_NAMES, RULES, parse_rule
from tests.narrate.stories import narrated_events, run

STATE = {"nodes": 4, "currentTerm": 3, "myLastTerm": 2, "myLastIndex": 5}


def clauses(reason: Sentence) -> list[tuple[object, ...]]:
    if reason.key.endswith(".and"):
        return [clause for part in reason.params.values() for clause in clauses(part)]
    return [(reason.key.rpartition(".")[2], *reason.params.values())]


@pytest.mark.parametrize(
    ("rule", "answer", "inputs", "expected"),
    [
        ("commit", False, {"replicas": 3, "entryTerm": 1}, [("unequal", "entryTerm (1)", "currentTerm (3)")]),
        ("commit", False, {"replicas": 2, "entryTerm": 1}, [("not_greater", "replicas (2)", "nodes / 2 (2)")]),
        ("wins", True, {"votes": 3}, [("greater", "votes (3)", "nodes / 2 (2)")]),
        ("up_to_date", False, {"lastLogTerm": 1, "lastLogIndex": 9}, [("less", "lastLogTerm (1)", "myLastTerm (2)")]),
        ("up_to_date", False, {"lastLogTerm": 2, "lastLogIndex": 4},
         [("equal", "lastLogTerm (2)", "myLastTerm (2)"), ("less", "lastLogIndex (4)", "myLastIndex (5)")]),
        ("truncate", False, {"conflict": False}, [("no",)]),
        ("match_index", 3, {"prevLogIndex": 1, "entries": 2}, [("uses", "prevLogIndex (1) + entries (2)")]),
    ],
)  # fmt: skip
def test_reason_is_the_deciding_clause(
    rule: str, answer: object, inputs: dict[str, int], expected: list[tuple[str, ...]]
) -> None:
    assert clauses(explain_raft(rule, answer, STATE | inputs)) == expected


def test_no_reason_is_given_for_an_answer_that_the_expression_contradicts() -> None:
    assert explain_raft("commit", True, STATE | {"replicas": 3, "entryTerm": 1}) is None


def test_every_answer_of_every_rule_has_a_reason_and_a_story_line() -> None:
    for (name, rule), value in product(RULES.items(), (0, 1, 2)):
        values = dict.fromkeys(COMMON_NAMES, 1) | dict.fromkeys(rule.names, value)
        answer = parse_rule(name, rule.raft).evaluate(values)
        assert (explain_raft(name, answer, values) is None) == (rule.raft == "True")
        opposite = "" if rule.result != "condition" else ".no" if answer else ".yes"
        assert f"story.rule.{name}{opposite}" in catalog()


def test_differing_decision_is_narrated_with_a_reason_that_is_not_in_its_data() -> None:
    narrated = narrated_events(run("rule wins: one vote"))
    event, said = next(pair for pair in narrated if pair[0].kind == "rule_used")
    assert "nodes / 2 (1.5)" in text(said)
    assert event.data == {"rule": "wins", "filled": "1 >= 1", "value": True, "raft": False}
