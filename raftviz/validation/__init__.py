"""The shapes of everything that comes from outside: commands, lessons, sessions, messages, given states.

A shape is a JSON Schema, so each input has one that can be published. `making` has a function for each
kind of value, `checking` finds what is wrong with one, and says it to whoever called or wrote a file.
"""

from __future__ import annotations

from raftviz.validation.builders import (
    Schema,
    any_fields,
    choice,
    either,
    exactly,
    fields,
    flag,
    list_of,
    long_text,
    map_of,
    number,
    of_type,
    scalar,
    text,
    wanted,
    whole,
)
from raftviz.validation.validator import Path, Problem, check, find_problem, fitting, hint

__all__ = [
    "Path",
    "Problem",
    "Schema",
    "any_fields",
    "check",
    "choice",
    "either",
    "exactly",
    "fields",
    "find_problem",
    "fitting",
    "flag",
    "hint",
    "list_of",
    "long_text",
    "map_of",
    "number",
    "of_type",
    "scalar",
    "text",
    "wanted",
    "whole",
]
