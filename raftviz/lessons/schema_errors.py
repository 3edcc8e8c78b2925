"""Conversion of schema validation problems to errors that lesson authors can act on."""

from __future__ import annotations

import re

from raftviz.errors import LessonError, Part
from raftviz.lessons import typos
from raftviz.lessons.yaml_tree import Tree
from raftviz.validation import Problem, Schema

_QUOTED_NUMBER = re.compile(r"'[-+]?\d+(\.\d+)?'")


def schema_error(problem: Problem, schema: Schema, tree: Tree, file: str) -> LessonError:
    """Convert a schema validation problem to a LessonError with its line and any likely typo."""
    params, line = problem.in_file(schema), tree.line(problem.path)
    found = LessonError(file=file, line=line, **params)
    typo = typos.find_in_error(found.message)
    if problem.kind == "few":
        typo = typos.find_in_items(problem.value)
    if problem.path in tree.comments:
        typo = typos.comment_typo(tree.comments[problem.path])
    if typo:
        return typo.error(file, typo.find_line(tree.text, line))
    if isinstance(problem.value, str) and _QUOTED_NUMBER.fullmatch(repr(problem.value)):
        hint = params.get("right")
        params["right"] = Part("file.unquoted", right=hint) if hint else Part("file.unquoted.only")
        return LessonError(file=file, line=line, **params)
    return found
