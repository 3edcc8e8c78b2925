"""A lesson as it goes by the rules of earlier versions, which had mistakes that are corrected now."""

from __future__ import annotations

import copy
from collections.abc import Sequence
from dataclasses import replace

from raftviz.lessons.model import Lesson
from raftviz.lessons.runner import run_as_far_as_it_goes
from raftviz.session.migrations import make
from raftviz.simulation import CORRECTED, USUAL


def with_mistakes(lesson: Lesson, mistakes: Sequence[str]) -> Lesson:
    """Return the lesson with these mistakes made from its start to its end."""
    made = copy.deepcopy(lesson.cluster)
    steps = tuple(replace(step, do=copy.deepcopy(step.do)) for step in lesson.steps)
    make(
        mistakes, made.setdefault("options", {}), [command for step in steps for command in step.do]
    )
    return replace(lesson, cluster=made, steps=steps)


def held_with(lesson: Lesson) -> Sequence[str]:
    """Return the option `bugs` with which all holds that the lesson expects, as it did by the rules of earlier
    versions; empty if it does not.
    """
    before = with_mistakes(lesson, CORRECTED[lesson.cluster.get("protocol", USUAL)])
    run, broken = run_as_far_as_it_goes(before)
    bugs: Sequence[str] = before.cluster["options"]["bugs"]
    return bugs if run.ok and broken is None else ()
