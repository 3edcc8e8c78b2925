"""Earlier editions of built-in lessons, which older saved runs and links to events still need.

An edition is the current lesson with some steps replaced by those in `earlier/<edition id>.yaml`,
or without a fix that renumbered its events.
"""

from dataclasses import replace
from functools import cache
from typing import Final, NamedTuple

from raftviz.course.lessons.execution.legacy_rules import without_fixes
from raftviz.course.lessons.loader import find, load_builtin
from raftviz.course.lessons.model import Lesson
from raftviz.engine.interface.fixes import RESTORED_ENTRIES


class Edition(NamedTuple):
    """The lesson that an edition belongs to, and the 1-based numbers of the steps that differ."""

    lesson: str
    steps: tuple[int, ...]
    has_own_cluster: bool = False
    """Whether the file also has the edition's cluster, and the closing exercises that go with it."""
    missing_fixes: tuple[str, ...] = ()
    """The fixes that it runs without. An edition that differs only in these has no file."""


EDITIONS: Final = {
    "breaking-zab-1": Edition("breaking-zab", (6,)),
    "election-1": Edition("election", (2, 7, 8), has_own_cluster=True),
    "own-write-1": Edition("own-write", (8,)),
    "reordered-appends-1": Edition("reordered-appends", (), missing_fixes=(RESTORED_ENTRIES,)),
}


def earlier_editions(lesson: Lesson) -> list[Lesson]:
    """Return the earlier editions of a built-in lesson, each under its own id."""
    # A lecture file's engine lacks the built-in lessons, so it must not look its own lesson up.
    if lesson.file != f"{lesson.id}.yaml":
        return []
    return [
        _load(name)
        for name, edition in EDITIONS.items()
        if edition.lesson == lesson.id and lesson is find(lesson.id)
    ]


@cache
def _load(name: str) -> Lesson:
    edition = EDITIONS[name]
    lesson = without_fixes(find(edition.lesson), edition.missing_fixes)
    if not edition.steps:
        return replace(lesson, id=name)
    earlier = load_builtin("earlier", name)
    setup = earlier if edition.has_own_cluster else lesson

    def spliced[T](steps: tuple[T, ...], replacements: tuple[T, ...]) -> tuple[T, ...]:
        by_number = dict(zip(edition.steps, replacements, strict=True))
        return tuple(by_number.get(number, step) for number, step in enumerate(steps, 1))

    texts = {
        language: replace(
            each,
            steps=spliced(each.steps, earlier.texts[language].steps),
            try_it=setup.texts[language].try_it,
        )
        for language, each in lesson.texts.items()
    }
    steps = spliced(lesson.steps, earlier.steps)
    return replace(
        lesson,
        id=name,
        cluster=setup.cluster,
        steps=steps,
        try_it=setup.try_it,
        by_hand=setup.by_hand,
        texts=texts,
    )
