"""Comparison of a lesson with the version that a class last saw.

A step still matches if its events do. The class keeps its place and its polls among the steps that
match from the start. For example, a new last slide changes nothing, but a different write in step 3
sends a class from step 5 back to step 3. The rule is the same for a draft, for a served file, and
for a lesson that has changed while the class was in another one.
"""

import hashlib
import json
from collections.abc import Sequence
from dataclasses import dataclass
from difflib import SequenceMatcher
from typing import NamedTuple

from raftviz.server.room.polls import Question, step_poll
from raftviz.server.room.start import (
    lecture_id,
    library_lesson_id,
    short_digest,
    steps_digest,
)
from raftviz.server.wire.lessons import StepTexts, WireStep
from raftviz.server.wire.requests import PollDefinition
from raftviz.server.wire.responses import SessionInfo
from raftviz.simulation import Simulation
from raftviz.utils.yielding import yield_between


class LessonKey(NamedTuple):
    """A lesson's session, and a digest of each step's events."""

    session: SessionInfo
    events: list[str]

    @property
    def id(self) -> str:
        """The id under which a class saves its progress in the lesson."""
        return lecture_id(self.session)

    def count_matching(self, saved: Sequence[str]) -> int:
        """Return how many steps, from the first on, have the digests in `saved`."""
        pairs = enumerate(zip(self.events, saved, strict=False))
        common = min(len(self.events), len(saved))
        return next((index for index, (new, old) in pairs if new != old), common)

    def count_matching_digest(self, saved: str) -> int:
        """Return how many steps are known to match a visit that was stored before format 10.

        Such a visit has one digest for all steps, so it matches only if they are all still there.
        A migration cannot convert it, because the lesson's file may be absent at the time.
        """
        steps = self.session["lesson"]["steps"]
        counts = range(len(steps), 0, -1)
        return next((count for count in counts if saved in self._old_digests(steps[:count])), 0)

    def _old_digests(self, steps: Sequence[WireStep]) -> tuple[str, str]:
        """Return the digest of `steps` in format 9, and the one with their wording that preceded it."""
        worded = short_digest([(each["end"], step_poll(each["index"], each)) for each in steps])
        if library_lesson_id(self.session):
            return steps_digest(steps), worded
        return short_digest([each["end"] for each in steps]), worded


def lesson_key(session: SessionInfo, run: Simulation) -> LessonKey | None:
    """Return the key of a session's lesson, whose run is `run`, or None if it has no lesson."""
    if "lesson" not in session:
        return None
    return LessonKey(session, [_events_digest(step, run) for step in session["lesson"]["steps"]])


def _events_digest(step: WireStep, run: Simulation) -> str:
    hashed, events = hashlib.sha256(), run.event_log
    for index in yield_between(range(step["start"] - 1, min(step["end"], len(events)))):
        event = events[index].to_json()
        # Of the start, only the nodes' states count. Its options matter only through later events,
        # and a room from an earlier release lists the bugs that restore that release's rules.
        content = event if index else [each for each in event["changes"] if each[0][0] == "nodes"]
        hashed.update(json.dumps(content, sort_keys=True).encode())
    return hashed.hexdigest()[:8]


@dataclass(frozen=True, slots=True)
class LessonQuestions:
    """The questions of the lesson that a class enters, to compare with the polls that it has had."""

    session: SessionInfo
    translations: Sequence[Sequence[StepTexts]] = ()
    """The steps in the lesson's other languages. A poll may have been asked in any of them."""

    def at(self, index: int, like: Question | None = None) -> PollDefinition | None:
        """Return a 0-based step's poll, if it has one, in the language that is closest to `like`."""
        languages = (self.session["lesson"]["steps"], *self.translations)
        polls = [step_poll(index, steps[index]) for steps in languages if index < len(steps)]
        asked = _wording(like.definition) if like else ""
        return max(
            filter(None, polls),
            key=lambda each: SequenceMatcher(None, asked, _wording(each)).quick_ratio(),
            default=None,
        )

    def keeps_votes(self, poll: Question, definition: PollDefinition) -> bool:
        """Return whether a poll's votes also answer its question's new `definition`.

        A built-in lesson changes only with an upgrade, which may reword its choices but is not a
        correction.
        """
        is_teachers_own = self.session.get("draft") or "fileDigest" in self.session
        return poll.has_choices_of(definition) if is_teachers_own else poll.has_shape_of(definition)


def _wording(poll: PollDefinition) -> str:
    return " ".join([poll["text"], *poll["choices"]])
