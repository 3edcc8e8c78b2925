"""Challenges: lessons with goals that a student must reach, and the judging of solutions.

from raftviz import challenges

lesson = challenges.builtin()["two-leaders"]  # or lessons.load("my-challenge.yaml")
verdict = challenges.verify(lesson, [{"isolate": "node1"}, {"timeout": "node2"}, {"settle": True}])
verdict.status, verdict.moves, verdict.goals_met
"""

from __future__ import annotations

from raftviz.challenges.authoring import best_solution, check
from raftviz.challenges.catalog import builtin
from raftviz.challenges.replay import Verdict, verify
from raftviz.challenges.rules import MAX_COMMANDS, MAX_EVENTS
from raftviz.challenges.solutions import (
    MAX_SOLUTION_BYTES,
    Solution,
    SolutionError,
    parse_link,
    parse_solution,
    read_solution,
)

__all__ = [
    "MAX_COMMANDS",
    "MAX_EVENTS",
    "MAX_SOLUTION_BYTES",
    "Solution",
    "SolutionError",
    "Verdict",
    "best_solution",
    "builtin",
    "check",
    "parse_link",
    "parse_solution",
    "read_solution",
    "verify",
]
