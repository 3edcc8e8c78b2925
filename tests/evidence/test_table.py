"""The table of rules is complete, and every test that it names exists."""

from __future__ import annotations

import ast
from functools import cache

from tests.conventions.files import ROOT
from tests.evidence.table import FIGURE_2, FILES, SECTIONS

NUMBERED = {
    "RequestVote receiver": 2,
    "AppendEntries receiver": 5,
    "All Servers": 2,
    "Followers": 2,
    "Candidates": 4,
    "Leaders": 4,
}
"""Number of rules in each part of Figure 2."""

PARTLY_LISTED_FILES = ("paper",)
"""Files that also contain tests that the table does not list."""


@cache
def find_tests(short: str) -> list[str]:
    """Return a file's test names in the form that the table uses."""
    found = []
    for node in ast.parse((ROOT / FILES[short]).read_text("utf-8")).body:
        members = node.body if isinstance(node, ast.ClassDef) else [node]
        path = f"{short}::{node.name}::" if isinstance(node, ast.ClassDef) else f"{short}::"
        found += [
            f"{path}{member.name}"
            for member in members
            if isinstance(member, ast.FunctionDef) and member.name.startswith("test_")
        ]
    return found


def named() -> dict[str, list[str]]:
    """Return a map from every rule and claim to its tests."""
    claims = {
        f"{section}, {claim}": tests
        for section, section_claims in SECTIONS.items()
        for claim, tests in section_claims.items()
    }
    return {**FIGURE_2, **claims}


def test_every_rule_of_figure_2_is_in_the_table() -> None:
    numbered = [
        f"{part} {number}" for part, count in NUMBERED.items() for number in range(1, count + 1)
    ]
    rpc_rules = [
        f"{rpc} {what}"
        for rpc in ("RequestVote", "AppendEntries")
        for what in ("arguments", "results")
    ]
    state = [rule for rule in FIGURE_2 if rule.startswith("State: ")]
    assert len(state) == 4
    assert FIGURE_2.keys() == {*numbered, *rpc_rules, *state}


def test_every_section_is_in_the_table() -> None:
    sections = ["§5.1", "§5.2", "§5.3", "§5.4.1", "§5.4.2", "§5.4.3", "§5.5", "§5.6", "§8"]
    assert list(SECTIONS) == sections and all(SECTIONS.values())


def test_every_rule_has_existing_tests() -> None:
    missing = [
        f"{rule}: {test} does not exist"
        for rule, tests in named().items()
        for test in tests or ["test"]
        if test not in find_tests(test.partition("::")[0])
    ]
    assert not missing, "\n".join(missing)


def test_every_evidence_test_is_in_the_table() -> None:
    shown = {test for tests in named().values() for test in tests}
    forgotten = [
        test
        for short in FILES
        if short not in PARTLY_LISTED_FILES
        for test in find_tests(short)
        if test not in shown
    ]
    assert not forgotten, "\n".join(forgotten)
