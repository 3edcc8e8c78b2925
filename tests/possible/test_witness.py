"""A possible grid comes with a run that reaches it, and with a story that is true of that run."""

from __future__ import annotations

from itertools import permutations
from unittest import mock

import pytest

from raftviz import analyze
from raftviz.possible import plan
from raftviz.server.content.sandbox import start_sandbox
from raftviz.server.core.limits import Limits
from tests.campaigns import campaign
from tests.possible.witness_oracle import check_witness, logs_of, reachable_rows


@pytest.mark.parametrize("with_terms", [False, True])
@pytest.mark.parametrize("size", [3, 5])
@pytest.mark.parametrize("seed", campaign(range(8), fast=2))
def test_story_is_true_of_a_run_that_ends_with_the_grid(
    seed: int, size: int, with_terms: bool
) -> None:
    check_witness("; ".join(reachable_rows(seed, size, 7, with_terms)))


@pytest.mark.parametrize(
    ("text", "key"),
    [
        ("2; 1; 1", "story.relay"),
        ("1 2; 1 3; 1 3 4", "story.receives"),
        ("1 term=2; 1 term=7; 1 term=1", "story.timeouts"),
        ("1; -; -", "story.unsent"),
        ("1 1 1 1; 1 3; 1 1 1 1 4", "possible.story"),
    ],
)
def test_each_kind_of_sentence_is_true(text: str, key: str) -> None:
    assert key in check_witness(text)


@pytest.mark.parametrize("budget", [2, 5, 6, 7, plan.MAX_STEPS])
def test_order_of_the_rows_does_not_matter_even_if_the_search_gives_up(
    budget: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    is_unlimited = budget == plan.MAX_STEPS
    monkeypatch.setattr(plan, "MAX_STEPS", budget)
    rows = ("A: 1 1 1 1", "B: 1 3", "C: 1 1 1 1 4")
    (verdict,) = {analyze("; ".join(order)).verdict for order in permutations(rows)}
    assert verdict == "possible" or not is_unlimited
    assert verdict == "no rule is broken" or budget > 2


def test_run_that_misses_the_grid_is_not_a_witness(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("raftviz.possible.witness.find_plan", lambda _: [])
    assert analyze("1; 1; 1").run is None


def test_sandbox_starts_from_logs_without_a_search() -> None:
    with mock.patch("raftviz.possible.analysis.find_witness") as search:
        start_sandbox({"logs": "1 2 4; 1 2; 1 2; 1; 1 3"}, Limits())
    search.assert_not_called()


def test_stated_commit_index_of_zero_is_reached() -> None:
    run = analyze("1 1 commit=0; 1 1 commit=0; 1 commit=0").run
    assert [run.state(node)["commitIndex"] for node in run.node_ids] == [0, 0, 0]


@pytest.mark.parametrize(
    ("text", "protocol", "options"),
    [
        ("1 commit=1; 1; 1", "raft", {}),
        ("31; 31; 31", "raft", {}),
        ("1; 2; 3", "raft", {}),
        ("1; 1; 1", "raft", {"commit_quorum": 3}),
        ("4 2 X; 4; 4", "paxos", {}),
    ],
)
def test_other_grids_have_no_run(text: str, protocol: str, options: dict[str, object]) -> None:
    assert analyze(text, protocol, options).run is None


@pytest.mark.parametrize(
    ("text", "nodes"),
    [("A: 1 2; B: 1 3 3", ["A", "B", "S3"]), ("A: 1 2; B: 1", ["A", "B"]), ("A: 1 2", ["A"])],
)
def test_few_rows_are_padded_only_if_that_changes_the_verdict(text: str, nodes: list[str]) -> None:
    analysis = analyze(text)
    assert (analysis.verdict, list(analysis.given)) == ("possible", nodes)
    assert logs_of(analysis.run) == {node: state["log"] for node, state in analysis.given.items()}
