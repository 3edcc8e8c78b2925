"""The course's chapters from `course.yaml`, which give lessons their order and their numbers."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import cache

from raftviz.course.lessons.syntax.bundled import read_translated
from raftviz.utils.immutable import Immutable


class Chapter(Immutable):
    """A chapter in one language. `course.yaml` describes the fields."""

    id: str
    title: str
    summary: str
    lessons: Mapping[str, Sequence[str]]
    challenges: Sequence[str]
    paired: bool = False
    formerly: Sequence[str] = ()
    preview_in: str | None = None
    sandboxes: Sequence[str] = ()


class Place(Immutable):
    """A lesson's place in the course."""

    chapter: Chapter
    #: None for a "Go deeper" lesson.
    number: int | None
    #: The numbered lesson that links to this one, or else this lesson.
    main: str
    #: The lesson with the next number.
    next: str | None

    @property
    def challenges(self) -> Sequence[str]:
        """The challenges to offer after the lesson, in order of preference."""
        chapter = self.chapter
        if chapter.paired:
            return [chapter.challenges[list(chapter.lessons).index(self.main)]]
        return chapter.challenges


@cache
def chapters(language: str = "en") -> Sequence[Chapter]:
    """Return the chapters in order. The last one is empty, and is for a teacher's own lessons."""
    return [Chapter(id=name, **each) for name, each in read_translated("course", language).items()]


def chapters_with(
    lessons: Sequence[str], challenges: Sequence[str] = (), language: str = "en"
) -> list[Chapter]:
    """Return the chapters, with those `lessons` and `challenges` that are not built in last."""
    *builtin, own = chapters(language)
    own = replace(
        own,
        lessons={name: () for name in lessons if name not in ORDER},
        challenges=[name for name in challenges if name not in CHALLENGE_ORDER],
    )
    return [*builtin, own] if own.lessons or own.challenges else builtin


def places(course: Sequence[Chapter]) -> dict[str, Place]:
    """Return the place of every lesson in `course` by id, in order."""
    numbered = [(chapter, name) for chapter in course for name in chapter.lessons]
    found = {}
    for number, (chapter, main) in enumerate(numbered, 1):
        following = numbered[number][1] if number < len(numbered) else None
        for name in (main, *chapter.lessons[main]):
            found[name] = Place(chapter, number if name == main else None, main, following)
    return found


def number_of(lesson_id: str) -> int | None:
    """Return a built-in lesson's number, or None if it is a "Go deeper" lesson or not built in."""
    return _PLACES[lesson_id].number if lesson_id in _PLACES else None


_PLACES = places(chapters())

#: The ids of all built-in lessons, each "Go deeper" lesson after the one that links to it.
ORDER = tuple(_PLACES)

#: The ids of all built-in challenges, by chapter.
CHALLENGE_ORDER = tuple(name for chapter in chapters() for name in chapter.challenges)
