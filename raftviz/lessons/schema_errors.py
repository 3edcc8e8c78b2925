"""Conversion of schema validation problems to errors that lesson authors can act on."""

from __future__ import annotations

import re

from raftviz.errors import LessonError, Part
from raftviz.lessons import typos
from raftviz.lessons.yaml_tree import Tree
from raftviz.validation import Problem, Schema

_QUOTED_NUMBER = re.compile(r"'[-+]?\d+(\.\d+)?'")


def complaint(problem: Problem, schema: Schema, tree: Tree, file: str) -> LessonError:
    """Convert a schema validation problem to a LessonError with its line and any likely typo."""
    facts, line = problem.in_file(schema), tree.line(problem.path)
    found = LessonError(file=file, line=line, **facts)
    slip = typos.in_complaint(found.message)
    if problem.kind == "few":
        slip = typos.in_items(problem.value)
    if problem.path in tree.comments:
        slip = typos.comment(tree.comments[problem.path])
    if slip:
        return slip.error(file, slip.line_in(tree.text, line))
    if isinstance(problem.value, str) and _QUOTED_NUMBER.fullmatch(repr(problem.value)):
        right = facts.get("right")
        facts["right"] = Part("file.unquoted", right=right) if right else Part("file.unquoted.only")
        return LessonError(file=file, line=line, **facts)
    return found
