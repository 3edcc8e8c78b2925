"""The closing tasks of the course as commands, from `closing_tasks.yaml`."""

import re
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

from raftviz.course.lessons import Run

Command = dict[str, Any]

MOVES = yaml.safe_load(Path(__file__).with_suffix(".yaml").read_text("utf-8"))["lessons"]

_START_LINK = re.compile(r"\[([^]]*)\]\(@(step[.a-z]*)\)")


@dataclass(frozen=True)
class Task:
    """A task that starts at a 0-based `step`, or in a `sandbox` with this query.

    If it continues earlier tasks, `commands` begins with theirs. `is_refused` says that its point
    is the refusal of its command.
    """

    step: int
    commands: list[Command]
    has_start_button: bool = False
    sandbox: str | None = None
    compare: str | None = None
    is_refused: bool = False


def _commands(moves: list[Command | list[Command]]) -> list[Command]:
    lists = [move if isinstance(move, list) else [move] for move in moves]
    return [command for each in lists for command in (*each, {"settle": True})]


def _linked_step(text: str, run: Run) -> int | None:
    """Return the index of the step at which a task's text starts, if it links to one."""
    link = _START_LINK.search(text)
    if not link:
        return None
    titles = [each.title.split() for each in run.steps]
    ends = {"step.first": 0, "step.last": len(titles) - 1}
    return ends[link[2]] if link[2] in ends else titles.index(link[1].split())


def tasks_of(run: Run) -> list[Task]:
    """Return the tasks of a lesson that can be done in a file which has the whole course."""
    texts = re.split(r"(?m)^- ", run.lesson.try_it)[1:]
    tasks = []
    previous = Task(len(run.steps) - 1, [])
    for text, entry in zip(texts, MOVES[run.lesson.id], strict=True):
        if entry is None:
            continue
        given = dict(entry) if isinstance(entry, dict) else {"moves": entry}
        commands = _commands(given.pop("moves"))
        linked = _linked_step(text, run)
        step = given.pop("step") - 1 if "step" in given else linked
        if step is None and "sandbox" not in given:
            commands = previous.commands + commands
        task = Task(previous.step if step is None else step, commands, linked is not None, **given)
        tasks.append(task)
        previous = previous if task.sandbox else task
    return tasks
