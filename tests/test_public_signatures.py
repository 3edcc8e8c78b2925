"""Public functions, classes and members keep their names and argument names.

`fixtures/api/public.txt` lists them as released. Add lines to it; never change or remove one.
A `__dataclass_fields__` line marks a class that works with `dataclasses.replace` and `asdict`.
An enum is listed by its members, because its signature is Python's and differs between versions.
"""

import inspect
import pkgutil
from collections import defaultdict
from pathlib import Path

import pytest

from raftviz import Error, Simulation, checks, explore, lessons, narrate, session, variants

RELEASED = (Path(__file__).parent / "fixtures" / "api" / "public.txt").read_text("utf-8")


def parse(line):
    """Return a line's name, positional arguments and keyword-only arguments."""
    name, _, arguments = line.partition("(")
    positional, _, keywords = arguments.replace(",", "").removesuffix(")").partition("*")
    return name, positional.split(), keywords.split()


def positional_names(target):
    parameters = inspect.signature(target).parameters.values()
    return [p.name for p in parameters if p.kind is p.POSITIONAL_OR_KEYWORD and p.name != "self"]


def incompatibility(line):
    """Return why a call written against `line` would fail today, or None if it works."""
    name, positional, keywords = parse(line)
    try:
        target = pkgutil.resolve_name(name)
    except AttributeError:
        return "is missing"
    if not positional and not keywords:
        return None
    if positional_names(target)[: len(positional)] != positional:
        return f"takes {positional_names(target)}"
    missing = set(keywords) - inspect.signature(target).parameters.keys()
    return f"lacks {sorted(missing)}" if missing else None


def test_released_names_and_arguments_still_work():
    problems = {line: incompatibility(line) for line in RELEASED.splitlines()}
    assert {line: problem for line, problem in problems.items() if problem} == {}


def test_expectations_keep_their_values():
    for value in ("always", "sometimes", "eventually"):
        assert checks.Expectation(value=value) is checks.Expectation[value.upper()]


def test_new_arguments_are_keyword_only():
    released = defaultdict(set)
    for name, positional, _ in (parse(line) for line in RELEASED.splitlines() if "(" in line):
        released[name].update(positional)
    added = {
        name: set(positional_names(pkgutil.resolve_name(name))) - known
        for name, known in released.items()
    }
    assert {name: arguments for name, arguments in added.items() if arguments} == {}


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
