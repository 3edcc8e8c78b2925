"""The lessons that a class works through in one room.

The `plan` request stores the list of lessons. The `next` and `goto` requests replace the room's
session and branches with a lesson's, in one write to storage. Every page, including the
projector's, then loads the room again.

A repeated lesson gets a second entry, so that each poll maps to the visit in which it was asked.
The room stores the sources of a plan's drafts, because a remote sends `next` and has none of them.
`next` never leads to any other draft. Only `goto`, which carries the source, can return to one.

The `end` request clears the join code. The room then admits only the presenter and the remotes,
until `teach` resumes the class with a new code.
"""

from bisect import bisect_left
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Literal, TypedDict

from raftviz.server.core.errors import ErrorCode, RequestError
from raftviz.server.wire.requests import PlannedLesson

MAX_VISITS = 500
"""Maximum number of finished lessons, counting skipped and repeated ones. All are persisted."""

DRAFT_PREFIX = "draft:"
"""Prefix of a draft's id in a lecture, because a draft may reuse the id of a library lesson."""

LectureKind = Literal["own", "course"]
"""Whether the teacher put a lecture together, or chose one of the course's plans."""


class SavedLecture(TypedDict, total=False):
    """A lecture as it is persisted with its class. Its drafts are large, and are stored apart."""

    lessons: list[PlannedLesson]
    ends: list[int]
    revision: str | None
    kind: LectureKind | None


@dataclass(slots=True)
class Lecture:
    """A class's finished, current and remaining lessons.

    The list is empty until the teacher plans a lecture or changes the lesson. A skipped lesson
    counts as finished, and a lesson that the class returns to is listed again.
    """

    lessons: list[PlannedLesson] = field(default_factory=list)
    ends: list[int] = field(default_factory=list)
    """For each finished lesson, the id of the last poll question asked by then, or 0."""
    revision: str | None = None
    """The revision of the current lesson, if it is a draft or a corrected file."""
    drafts: Mapping[str, str] = field(default_factory=dict)
    """The source of each planned draft, by its id. They contain answers, so no page gets them."""
    kind: LectureKind | None = None
    """None if no lecture was planned, or if it was stored before format 10."""

    @property
    def current(self) -> str | None:
        """The id of the lesson that the room shows."""
        return self.lessons[len(self.ends)]["id"] if self.lessons else None

    @property
    def upcoming(self) -> PlannedLesson | None:
        """The lesson after the current one."""
        return next(iter(self.lessons[len(self.ends) + 1 :]), None)

    @property
    def outline(self) -> list[PlannedLesson]:
        """Each lesson once, in the order of first appearance."""
        return list({each["id"]: each for each in self.lessons}.values())

    def moved_to(self, target: PlannedLesson, last_question: int) -> Lecture:
        """Return the lecture after a move to `target`. Raises RequestError after too many moves.

        The plan continues from `target`. After a lesson outside the plan, it resumes where it was.
        """
        done = len(self.ends) + 1
        if done > MAX_VISITS:
            raise RequestError(ErrorCode.LIMIT, kind="lecture.long", most=str(MAX_VISITS))
        remaining, skipped = self.lessons[done:], _index_of(target, self.lessons[done:])
        if skipped is None:
            listed = [each for each in self.outline if self._can_start(each["id"])]
            earlier = _index_of(target, listed)
            remaining = [target, *remaining] if earlier is None else listed[earlier:]
        ends = [last_question] * (1 + (skipped or 0))
        lessons = [*self.lessons[:done], *remaining]
        return Lecture(lessons, [*self.ends, *ends], drafts=self.drafts, kind=self.kind)

    def _can_start(self, lesson_id: str) -> bool:
        """Return whether the server can open a lesson without being sent its source."""
        return lesson_id in self.drafts or not lesson_id.startswith(DRAFT_PREFIX)

    def plan(
        self, lessons: Sequence[PlannedLesson], drafts: Mapping[str, str], is_own: bool = False
    ) -> None:
        """Replace the lessons from the current one on, and the sources of the drafts."""
        self.lessons = [*self.lessons[: len(self.ends)], *lessons]
        self.drafts = drafts
        if is_own or drafts:
            self.kind = "own"
        else:
            self.kind = "course" if len(self.lessons) > 1 else None

    def revise(self, lesson_id: str, source: str) -> None:
        """Replace the source of a planned draft, so that a return to it shows the correction."""
        if self.drafts.get(lesson_id, source) != source:
            self.drafts = {**self.drafts, lesson_id: source}

    def is_current(self, question: int) -> bool:
        """Return whether a poll question was asked during the current lesson."""
        return not self.ends or question > self.ends[-1]

    def lesson_of(self, question: int) -> PlannedLesson | None:
        """Return the lesson during which a poll question was asked."""
        return self.lessons[bisect_left(self.ends, question)] if self.lessons else None

    def taught(self, questions: Iterable[int]) -> list[PlannedLesson]:
        """Return the lessons that the class is known to have seen, each once.

        These are the first, the current and those in which one of `questions` was asked. Any other
        finished lesson may have been skipped.
        """
        if not self.lessons:
            return []
        visits = [0, *(bisect_left(self.ends, each) for each in questions), len(self.ends)]
        return Lecture([self.lessons[each] for each in visits]).outline


def _index_of(lesson: PlannedLesson, lessons: Sequence[PlannedLesson]) -> int | None:
    return next((i for i, each in enumerate(lessons) if each["id"] == lesson["id"]), None)
