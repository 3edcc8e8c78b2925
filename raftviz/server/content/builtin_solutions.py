"""The solutions to the built-in challenges and exercises, which a copy for students omits.

A package, a website's engine and a lecture's engine all get their YAML from `public_yaml`.
"""

import re
from pathlib import PurePosixPath

from raftviz.course.challenges.exercises import best_exercise_moves
from raftviz.server.content.builtin_notes import remove_builtin_notes
from raftviz.server.content.outlines import builtin_outlines

_CHALLENGES = PurePosixPath("raftviz/course/lessons/challenges")
_EXERCISES = PurePosixPath("raftviz/course/lessons/exercises")
_SOLUTION_BLOCK = re.compile(r"^  solution:.*\n?(?:\n*   .*\n?)*", re.MULTILINE)


def public_yaml(name: str, text: str, *, notes: bool, solutions: bool) -> str:
    """Return the package's YAML file `name`, with presenter notes and solutions only on request."""
    if not notes:
        text = remove_builtin_notes(text)
    return text if solutions else _remove_solution(name, text)


def _remove_solution(name: str, text: str) -> str:
    """Return the text of the package's YAML file `name`, without any solution that it holds.

    The number of moves takes the solution's place, because grading compares with it.
    """
    path = PurePosixPath(name)
    if path == _EXERCISES / "answers.yaml":
        return "{}\n"
    if path.parent == _EXERCISES / "solutions":
        return f"best: {best_exercise_moves(path.stem)}\n"
    outline = builtin_outlines("challenges").get(path.stem)
    if path.parent == _CHALLENGES and outline and outline.challenge:
        return _SOLUTION_BLOCK.sub(f"  best: {outline.challenge.best}\n", text)
    return text
