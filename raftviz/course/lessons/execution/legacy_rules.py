"""Support for lessons that depend on protocol bugs from earlier versions of raftviz."""

from __future__ import annotations

import copy
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from itertools import chain

from raftviz.course.lessons.execution.runner import run_until_error
from raftviz.course.lessons.model import Lesson
from raftviz.errors import LessonError
from raftviz.simulation import CORRECTED
from raftviz.simulation.session.migrations import (
    RESTORED_ENTRIES,
    applicable,
    can_affect,
    enable_bugs,
    listed_fixes,
)


def relevant_fixes(lesson: Lesson) -> list[str]:
    """Return the `listed_fixes` that can change an attempt at a challenge, or else a lesson's run."""
    if challenge := lesson.challenge:
        scripts = [challenge.setup, *(each.do for each in challenge.decisions)]
    else:
        scripts = [step.do + (step.predict.after if step.predict else ()) for step in lesson.steps]
    commands = set(challenge.allow if challenge else ()).union(*chain.from_iterable(scripts))
    options = lesson.cluster.get("options", {})
    return [fix for fix in listed_fixes(lesson.protocol) if can_affect(fix, options, commands)]


def disabled_fixes(lesson: Lesson) -> set[str]:
    """Return the fixes that a lesson starts without."""
    bugs = lesson.cluster.get("options", {}).get("bugs", ())
    restored = (bug for bug in CORRECTED[lesson.protocol] if bug in bugs)
    return {*restored, *lesson.cluster.get("without_fixes", ())}


def with_bugs(lesson: Lesson, mistakes: Sequence[str]) -> Lesson:
    """Return a copy of `lesson` with the bugs in `mistakes` injected for the whole run."""
    cluster = copy.deepcopy(lesson.cluster)
    steps = tuple(replace(step, do=copy.deepcopy(step.do)) for step in lesson.steps)
    scripts, challenge = [step.do for step in steps], copy.deepcopy(lesson.challenge)
    if challenge:
        scripts += [challenge.setup, challenge.solution, *(each.do for each in challenge.decisions)]
    enable_bugs(mistakes, cluster.setdefault("options", {}), chain.from_iterable(scripts))
    return replace(lesson, cluster=cluster, steps=steps, challenge=challenge)


def without_fixes(lesson: Lesson, fixes: Collection[str]) -> Lesson:
    """Return `lesson` as a version without these fixes ran it."""
    if bugs := [bug for bug in CORRECTED[lesson.protocol] if bug in fixes]:
        lesson = with_bugs(lesson, bugs)
    if others := sorted({*fixes, *lesson.cluster.get("without_fixes", ())}.difference(bugs)):
        lesson = replace(lesson, cluster={**lesson.cluster, "without_fixes": others})
    return lesson


def earlier_versions(lesson: Lesson) -> Iterator[Lesson]:
    """Yield a lesson with the fixed bugs, and then also the check, that it may be written for."""
    yield from _with_earlier_bugs(lesson)
    # Trying a version is slow, and only `truncate-always` and the rule `truncate` reach the check.
    if RESTORED_ENTRIES in relevant_fixes(lesson) and "truncate" in lesson.tree.text.lower():
        earlier = without_fixes(lesson, [RESTORED_ENTRIES])
        yield from (earlier, *_with_earlier_bugs(earlier))


def _with_earlier_bugs(lesson: Lesson) -> Iterator[Lesson]:
    """Yield a lesson with more and more of its relevant fixed bugs, starting from the latest."""
    bugs = [fix for fix in relevant_fixes(lesson) if fix in CORRECTED[lesson.protocol]]
    return (with_bugs(lesson, bugs[first:]) for first in reversed(range(len(bugs))))


def required_legacy_bugs(lesson: Lesson) -> Sequence[str]:
    """Return the `bugs` option that makes `lesson` pass as it did in earlier versions.

    Return an empty sequence if the lesson fails with those bugs as well.
    """
    every_bug = applicable(CORRECTED[lesson.protocol], lesson.cluster.get("options", {}))
    for legacy in (*_with_earlier_bugs(lesson), with_bugs(lesson, every_bug)):
        try:
            run, error = run_until_error(legacy)
        except LessonError:  # The oldest bugs cannot be combined with changed rules.
            continue
        if run.ok and error is None:
            bugs: Sequence[str] = legacy.cluster["options"]["bugs"]
            return bugs
    return ()
