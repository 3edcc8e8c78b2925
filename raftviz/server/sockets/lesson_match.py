"""Whether the library's texts fit a room. A room keeps its steps, but a lesson's file can change."""

from typing import TYPE_CHECKING

from raftviz.errors import Error
from raftviz.server.room.room import Room
from raftviz.server.room.start import (
    RoomStart,
    edition_id,
    library_lesson_id,
    question_shape,
    steps_digest,
)
from raftviz.server.wire.lessons import StepNotes, StepTexts, WireStep
from raftviz.simulation.session import digest

if TYPE_CHECKING:
    from raftviz.server.content.library import LessonLibrary


def matches_library(room: Room, library: LessonLibrary) -> bool:
    """Return whether the library's lesson is the one that the room shows.

    A served file must be unchanged. Any other lesson must have the room's steps, however they are
    worded.
    """
    lesson = room.session.get("lesson")
    if lesson is None or not library.offers(lesson["id"]):
        return False
    if "fileDigest" in room.session:
        return room.session["fileDigest"] == library.edition(lesson["id"])
    try:
        start = library.start(edition_id(room.session))
    except Error:  # The lesson no longer runs.
        return False
    # Hashing two runs is too slow for every press, answer and join.
    known = room.library_match
    if not (known and known[0] is room.session and known[1] is start.session):
        known = room.library_match = room.session, start.session, _has_steps_of(room, start)
    return known[2]


def _has_steps_of(room: Room, start: RoomStart) -> bool:
    """Return whether a room has a lesson's steps, and also the run that its texts describe."""
    own, listed = room.session["lesson"]["steps"], start.session["lesson"]["steps"]
    if own is listed:
        return True
    run, listed_run = next(iter(room.branches)).simulation, start.branch.simulation
    if set(run.without_fixes) != set(listed_run.without_fixes):
        # Under earlier protocol rules, the same steps can have other events.
        return list(map(question_shape, own)) == list(map(question_shape, listed))
    if steps_digest(own) != steps_digest(listed):
        return False
    bugs = run.description.fixed_bugs  # An older room has these even if they change no event.
    return digest(run, bugs) == digest(listed_run, bugs)


def has_correction(room: Room, library: LessonLibrary) -> bool:
    """Return whether the room's lesson is served from a file that has changed since it was loaded."""
    session = room.main_session
    lesson_id = library_lesson_id(session)
    if lesson_id is None or library.edition(lesson_id) is None:
        return False
    if "fileDigest" in session:
        return session["fileDigest"] != library.edition(lesson_id)
    # A room from before format 10 has no digest, so compare its steps and its run.
    if room.suspended:
        return False
    is_reworded = session["lesson"]["steps"] != library.start(lesson_id).session["lesson"]["steps"]
    # An upgrade can change the steps' HTML too, which must not end the class's experiments.
    return (is_reworded and len(list(room.branches)) == 1) or not matches_library(room, library)


def library_for(room: Room, library: LessonLibrary) -> LessonLibrary | None:
    """Return the library with the room's version of its lesson, whose file may have changed since."""
    if "fileDigest" in room.session:
        return library.version(room.session["lesson"]["id"], room.session["fileDigest"])
    return library if matches_library(room, library) else None


def step_notes(room: Room, library: LessonLibrary, language: str) -> list[StepNotes]:
    """Return the notes of the room's steps from a matching library.

    A draft that is a copy of a library lesson gets the notes only of the steps that it left as they are.
    """
    edition = edition_id(room.session)
    notes = library.notes(edition, language)
    if not room.session.get("draft"):
        return notes
    own, listed = room.session["lesson"]["steps"], library.start(edition).session["lesson"]["steps"]
    return [
        note if _texts(step) == _texts(original) else {**note, "html": ""}
        for note, step, original in zip(notes, own, listed, strict=True)
    ]


def _texts(step: WireStep) -> tuple[object, ...]:
    return step["title"], step["html"], step["ask"], step["predict"]


def translated_steps(room: Room, library: LessonLibrary, language: str) -> list[StepTexts] | None:
    """Return the texts of the room's steps in `language`, or None if it must use its own."""
    matching = library_for(room, library) if library_lesson_id(room.session) else None
    if matching is None or language not in matching.find(edition_id(room.session)).texts:
        return None
    return matching.texts(edition_id(room.session), language)["steps"]
