"""Public functions, classes and members keep their names and argument names.

`fixtures/api/public.txt` lists them as released. Add lines to it; never change or remove one.
"""

import inspect
import pkgutil
from pathlib import Path

import pytest

from raftviz import Error, Simulation, checks, explore, lessons, narrate, session, variants

RELEASED = (Path(__file__).parent / "fixtures" / "api" / "public.txt").read_text("utf-8")


def incompatibility(line):
    """Return why a call written against `line` would fail today, or None if it works."""
    name, _, arguments = line.partition("(")
    try:
        target = pkgutil.resolve_name(name)
    except AttributeError:
        return "is missing"
    if arguments in ("", ")"):
        return None
    positional, _, keywords = arguments.replace(",", "").removesuffix(")").partition("*")
    parameters = inspect.signature(target).parameters.values()
    by_position = [p.name for p in parameters if p.kind is p.POSITIONAL_OR_KEYWORD]
    by_position = [each for each in by_position if each != "self"]
    if by_position[: len(positional.split())] != positional.split():
        return f"takes {by_position}"
    missing = set(keywords.split()) - {p.name for p in parameters}
    return f"lacks {sorted(missing)}" if missing else None


def test_released_names_and_arguments_still_work():
    problems = {line: incompatibility(line) for line in RELEASED.splitlines()}
    assert {line: problem for line, problem in problems.items() if problem} == {}


@pytest.mark.parametrize(
    ("owner", "alias", "name"),
    [
        (Simulation, "document_lines", "state_lines"),
        (checks, "judge", "check_linearizability"),
        (explore, "PROMISES", "PROPERTIES"),
        (lessons, "told_in", "translate_run"),
        (narrate, "catalogue", "catalog"),
        (narrate, "say", "describe_event"),
        (session, "Line", "SavedBranch"),
        (variants, "carry_out", "replay_commands"),
    ],
)
def test_alias_is_the_same_object_as_its_standard_name(owner, alias, name):
    assert getattr(owner, alias) is getattr(owner, name)


def test_error_attributes_can_be_read_and_set_by_their_aliases():
    with pytest.raises(Error) as raised:
        Simulation().do({"crash": "nodee1"})
    error = raised.value
    assert error.facts["near"] == "node1"
    assert error.remedy == error.hint and "node1" in error.hint
    assert error.said("zh") == error.localize("zh") != str(error)
    error.remedy = "try again"
    assert error.hint == "try again"


def test_violation_fields_have_standard_names():
    sentence = narrate.sentence("setting.none")
    violation = checks.Violation.of(checks.PROPERTIES[0], sentence, "node1", (3, 7))
    assert (violation.sentence, violation.events) == (sentence, (3, 7))
