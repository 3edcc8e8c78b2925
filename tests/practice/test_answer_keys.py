"""Answer keys agree with the oracles, and a released link keeps its question."""

import ast
from pathlib import Path

import pytest

from raftviz.course.practice.catalog import KINDS, VERSION, VERSIONS
from tests.practice import oracles, shortcuts
from tests.practice.sample import digest, questions, wrong_keys

SEEDS = 30

#: Links in people's homework depend on these. A generator that must change needs a new version.
VERSION_1 = {
    "vote": "2b66989e2e00a33d",
    "election": "0ec82aef5ce896a2",
    "append": "4c60174bdf41fb61",
    "possible": "3759fb523f2b03b7",
    "commit": "3edeff046f6c975d",
    "lost": "00dd5fa13679f353",
    "linearizable": "16dbe596827379cc",
    "paxos-value": "30f0dcde207d41ef",
}
VERSION_2 = VERSION_1 | {
    "vote": "f683c22906eab7d0",
    "election": "8da1477af1a3c0de",
    "append": "8335b06873bc769e",
    "commit": "a218a9f04ec9261d",
    "lost": "c683b7d6a6347d60",
    "paxos-value": "85f961bc115cd2bf",
}
DIGESTS = {1: VERSION_1, 2: VERSION_2}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kind", "version"),
    [
        (kind, each)
        for kind in oracles.ORACLES
        for each in VERSIONS
        if each == 1 or KINDS[kind].has_versions
    ],
)
def test_the_key_is_the_oracles(kind, version):
    assert wrong_keys(questions(kind, SEEDS, version)) == []


@pytest.mark.slow
@pytest.mark.parametrize("kind", oracles.ORACLES)
@pytest.mark.parametrize("version", VERSIONS)
def test_a_seed_gives_the_question_that_it_always_gave(kind, version):
    assert digest(questions(kind, SEEDS, version)) == DIGESTS[version][kind]


def test_heartbeats_are_accepted_and_rejected():
    heartbeats = [each for each in questions("append", SEEDS, VERSION) if not each.message.entries]
    assert {each.answer["action"] for each in heartbeats} == {"keep", "reject"}


@pytest.mark.slow
def test_entries_from_the_latest_term_have_both_answers():
    sample = questions("lost", 60, VERSION)
    assert {each.answer for each in sample if shortcuts.age_of_entry(each) == 0} == {True, False}


@pytest.mark.slow
def test_commit_index_can_stay_only_for_lack_of_a_majority():
    assert any(
        shortcuts.a_majority_commits(each) == {str(each.details["commitIndex"])}
        for each in questions("commit", SEEDS, VERSION)
    )


def test_the_oracles_share_no_code_with_the_product():
    nodes = list(ast.walk(ast.parse(Path(oracles.__file__).read_text(encoding="utf-8"))))
    modules = {node.module for node in nodes if isinstance(node, ast.ImportFrom)}
    modules |= {name.name for node in nodes if isinstance(node, ast.Import) for name in node.names}
    assert modules == {"functools", "itertools"}
