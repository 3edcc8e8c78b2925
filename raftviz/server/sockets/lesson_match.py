"""Whether the library's texts fit a room. A room keeps its steps, but a lesson's file can change."""

from __future__ import annotations

from typing import TYPE_CHECKING

from raftviz.errors import Error
from raftviz.server.room.polls import step_poll
from raftviz.server.room.room import Room
from raftviz.server.room.start import edition_id, library_lesson_id
from raftviz.server.wire.lessons import StepTexts, WireStep
from raftviz.session import digest

if TYPE_CHECKING:
    from raftviz.server.content.library import LessonLibrary


def matches_library(room: Room, library: LessonLibrary) -> bool:
    """Return whether the library's lesson has the room's steps, however they are worded."""
    lesson = room.session.get("lesson")
    if lesson is None or not library.offers(lesson["id"]):
        return False
    try:
        start = library.start(edition_id(room.session))
    except Error:  # The lesson no longer runs.
        return False
    own, listed = lesson["steps"], start.session["lesson"]["steps"]
    if own is listed:
        return True
    if list(map(_question_shape, own)) != list(map(_question_shape, listed)):
        return False
    run, listed_run = next(iter(room.branches)).simulation, start.branch.simulation
    if set(run.without_fixes) != set(listed_run.without_fixes):
        return True  # Under earlier protocol rules, the same steps can have other events.
    same_ends = [step["end"] for step in own] == [step["end"] for step in listed]
    return same_ends and digest(run) == digest(listed_run)


def translated_steps(room: Room, library: LessonLibrary, language: str) -> list[StepTexts] | None:
    """Return the texts of the room's steps in `language`, or None if it must use its own."""
    if library_lesson_id(room.session) is None or not matches_library(room, library):
        return None
    edition = edition_id(room.session)
    if language not in library.find(edition).texts:
        return None
    return library.texts(edition, language)["steps"]


def _question_shape(step: WireStep) -> tuple[object, ...] | None:
    """Return all that a step's question has apart from its words, or None if there is none."""
    poll, prediction = step_poll(step["index"], step), step["predict"]
    if poll is None:
        return None
    predicted = prediction and (prediction["field"], prediction["after"])
    return poll["kind"], len(poll["choices"]), poll.get("right"), predicted
