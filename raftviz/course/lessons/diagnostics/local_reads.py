"""Claims about linearizability that depend on whether local reads count."""

from raftviz.checks.linearizability import check_linearizability
from raftviz.course.lessons.model import Run
from raftviz.errors import Error, LessonError


def find_ambiguous_claims(run: Run) -> list[LessonError]:
    """Return an error for each `linearizable` that needs `local_reads`, but does not have it.

    Such a claim ignores local reads when it plays, so that stored lessons keep their meaning. But
    after a stale read from a follower, `linearizable: true` would teach something false.
    """
    errors = []
    for result in run.steps:
        step = run.lesson.steps[result.index]
        claim = step.expect.get("linearizable")
        if not result.whole or claim is None:
            continue
        if not isinstance(claim, bool) and "local_reads" in claim:
            continue
        events = run.simulation.event_log[: result.end_seq]
        is_violated = check_linearizability(events, local_reads=True).violation is not None
        if is_violated and check_linearizability(events, local_reads=False).ok:
            path = (*step.path, "expect", "linearizable")
            errors.append(run.lesson.error(Error(kind="lesson.local_reads"), path))
    return errors
