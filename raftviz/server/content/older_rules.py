"""A lesson as it went by the rules of an earlier version, for a run of it that was saved then."""

from __future__ import annotations

from raftviz import lessons
from raftviz.lessons import Lesson, Run
from raftviz.session import cluster, digest
from raftviz.simulation import CORRECTED, Simulation


def run_as_before(lesson: Lesson, saved: Simulation) -> Run | None:
    """Run the lesson with the mistakes of earlier versions that a saved run of it makes from its start.

    Returns None where there are none, or where something else comes of it. Raises LessonError.
    """
    own = lesson.cluster.get("options", {}).get("bugs", ())
    mistakes = [
        name
        for name in cluster(saved)["options"]["bugs"]
        if name in CORRECTED[saved.protocol] and name not in own
    ]
    if not mistakes:
        return None
    run = lessons.run(lessons.with_mistakes(lesson, mistakes))
    return run if digest(run.simulation) == digest(saved) else None
