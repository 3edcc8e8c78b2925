"""The checks that lessons must pass before `export` or `site` publishes them."""

import sys
from collections.abc import Iterable

from raftviz.course import lessons
from raftviz.course.challenges.exercises import is_blank_exercise
from raftviz.course.lessons.diagnostics.local_reads import find_ambiguous_claims
from raftviz.course.lessons.execution.legacy_rules import fallback_warning
from raftviz.i18n.console import console_text


def check_before_publishing(runs: Iterable[lessons.Run], lang: str) -> bool:
    """Print the warnings and failures of lessons' runs, and return whether all pass."""
    passed = [report_run(run, lang) for run in runs]
    if not all(passed):
        print(f"raftviz: {console_text('export.failed', lang)}", file=sys.stderr)
    return all(passed)


def report_run(run: lessons.Run, lang: str) -> bool:
    """Print a run's warnings and failures, and return whether it passes or is left to the student."""
    failures = [] if is_blank_exercise(run.lesson) else list(map(str, run.failures))
    failures += (claim.localize(lang) for claim in find_ambiguous_claims(run))
    for problem in (*(warning.localize(lang) for warning in run.lesson.warnings), *failures):
        print(f"raftviz: {problem}", file=sys.stderr)
    # A lesson that plays only with a bug that its author did not ask for teaches something false.
    return not failures and fallback_warning(run.lesson) is None
