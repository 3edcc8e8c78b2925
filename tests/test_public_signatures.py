"""Public functions, classes and members keep their names and argument names.

`fixtures/api/public.txt` lists them as released. Change or remove a line only with an upgrade step.
A `__dataclass_fields__` line marks a class that works with `dataclasses.replace` and `asdict`.
An enum is listed by its members, because its signature is Python's and differs between versions.
"""

import inspect
import pkgutil
import re
from collections import defaultdict
from contextlib import suppress
from pathlib import Path

from raftviz import checks
from tests.tables import for_each

RELEASED = (Path(__file__).parent / "fixtures" / "api" / "public.txt").read_text("utf-8")


def parse(line):
    """Return a line's name, positional arguments and keyword-only arguments."""
    name, _, arguments = line.partition("(")
    positional, _, keywords = arguments.replace(",", "").removesuffix(")").partition("*")
    return name, positional.split(), keywords.split()


def parameters_of(target):
    return inspect.signature(target).parameters


def positional_names(target):
    parameters = parameters_of(target).values()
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
    missing = set(keywords) - parameters_of(target).keys()
    return f"lacks {sorted(missing)}" if missing else None


def test_released_names_and_arguments_still_work():
    problems = {line: incompatibility(line) for line in RELEASED.splitlines()}
    assert {line: problem for line, problem in problems.items() if problem} == {}


def public_callables(module_name):
    """Yield the functions and classes that a public module exports, and the classes' members."""
    module = pkgutil.resolve_name(module_name)
    listed = re.findall(rf"^{re.escape(module_name)}:(\w+)", RELEASED, re.MULTILINE)
    for name in {*listed, *getattr(module, "__all__", ())}:
        target = getattr(module, name)
        members = inspect.getmembers(target) if inspect.isclass(target) else []
        public = [member for key, member in members if not key.startswith("_")]
        for each in (target, *public):
            function = each.fget if isinstance(each, property) else each
            if callable(function):
                yield function


@for_each("module_name", sorted({line.partition(":")[0] for line in RELEASED.splitlines()}))
def test_every_public_name_has_a_signature(module_name):
    """Notebooks and `create_autospec` evaluate the annotations, so their types must be imported."""
    for function in public_callables(module_name):
        with suppress(ValueError):  # A method inherited from a built-in type may have none.
            inspect.signature(function)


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
