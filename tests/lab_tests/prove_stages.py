"""The stages on every node variant: legal ones pass, and faulty ones fail in their own stage.

`make proof` runs these checks. The nodes run in this process, so they need no special tools.
"""

from __future__ import annotations

import pytest

from raftviz import lab
from raftviz.lab_runner import stages
from raftviz.lab_runner.grading import Settings, run_stages
from tests.lab_tests import nodes

MAX_COMMANDS = 15


def program(name: str) -> lab.Program:
    return lab.InProcessProgram(lambda: nodes.make(name).handle)


def first_failure(name: str, settings: Settings) -> stages.Failure | None:
    results = run_stages(program(name), settings=settings)
    return next((each.finding.failure for each in results if each.finding), None)


@pytest.mark.parametrize("seed", range(1, 21))
def test_correct_node_passes_every_stage(seed: int) -> None:
    failure = first_failure("correct", Settings(seed))
    assert failure is None, failure.text()


@pytest.mark.parametrize("ordered", [False, True], ids=["unordered", "ordered"])
@pytest.mark.parametrize("name", [*nodes.LEGAL, "everything+lazy+seeded+whole-log"])
def test_legal_variation_passes_every_stage(name: str, ordered: bool) -> None:
    failure = first_failure(name, Settings(ordered=ordered, schedules=40))
    assert failure is None, failure.text()


@pytest.mark.parametrize("variation", ["correct", "own-names+whole-log", "pre-vote+slow"])
@pytest.mark.parametrize("name", nodes.FAULTY)
def test_faulty_variant_fails_in_its_stage(name: str, variation: str) -> None:
    failure = first_failure(f"{name}+{variation}", Settings())
    assert failure is not None
    assert failure.stage == nodes.FAULTY[name].stage, failure.text()
    assert len(failure.commands) <= MAX_COMMANDS
