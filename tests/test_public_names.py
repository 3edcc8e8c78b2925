"""Public names stay importable, whatever else a package exports."""

from __future__ import annotations

import importlib

import pytest

NAMES = {
    "raftviz": "Error Simulation VERSION",
    "raftviz.checks": (
        "ClientHistory Expectation GOALS LINEARIZABILITY Monitor Operation PROPERTIES "
        "Property Verdict Violation eventually judge"
    ),
    "raftviz.drawing": "Drawing Frame Piece card letters svg",
    "raftviz.explore": "Aim Finding PROMISES Report Schedule Trial lesson_text play promises_of search",
    "raftviz.lessons": (
        "Ask Differs Failure Lesson Predict Prediction Run Step StepResult Texts beginning "
        "find id_of lesson_of lesson_schema library load loads recorded recording run running "
        "texts_schema title_of told_in"
    ),
    "raftviz.narrate": "Sentence catalogue languages say say_command sentence sources spoken text why wire",
    "raftviz.raft": "RaftRules",
    "raftviz.server": "create_app run serve",
    "raftviz.trace": "OWN SPECIFIED trace",
    "raftviz.session": "Line Moment Session SessionError cluster digest dumps load loads parse replay save",
    "raftviz.variants": "ClusterError LimitError OptionError RuleSet Skipped Variant carry_out rule_set under",
}


@pytest.mark.parametrize("module", NAMES)
def test_public_names_are_importable(module: str) -> None:
    imported = importlib.import_module(module)
    names = NAMES[module].split()
    assert [name for name in names if name not in dir(imported)] == []
    assert [name for name in names if not hasattr(imported, name)] == []
