"""Access to a lesson's answers over the socket: what a client gets on joining, and after answering."""

from __future__ import annotations

from raftviz.server.content.library import LessonLibrary
from raftviz.server.core.auth import ClientRole
from raftviz.server.core.errors import ErrorCode, RequestError
from raftviz.server.manager.registry import RoomRegistry
from raftviz.server.room.room import Room
from raftviz.server.room.start import library_lesson_id
from raftviz.server.sockets.client import ConnectedClient
from raftviz.server.wire.lessons import without_answers
from raftviz.server.wire.requests import Answer
from raftviz.server.wire.responses import AnswerResponse, SessionInfo


def visible_session(room: Room, role: ClientRole, client: ConnectedClient) -> SessionInfo:
    """Return the room's session description, without the answers that the client may not read."""
    session = room.session
    is_student = role is ClientRole.VIEWER and room.classroom.in_progress
    is_author = role is ClientRole.PRESENTER and session.get("draft", False)
    if "lesson" not in session or ((client.teacher_access or is_author) and not is_student):
        return session
    return {**session, "lesson": without_answers(session["lesson"])}


def feedback(
    room: Room,
    client: ConnectedClient,
    request: Answer,
    rooms: RoomRegistry,
    library: LessonLibrary,
) -> AnswerResponse:
    """Return the correct answer and the explanations for one question of the room's lesson.

    Raises RequestError if the step has no question, the client has not answered it, or a class is
    still working on it.
    """
    lesson = room.session.get("lesson")
    steps = lesson["steps"] if lesson else []
    step = steps[request.step] if request.step < len(steps) else None
    question = step and (step["ask"] or step["predict"])
    if not question:
        raise RequestError(ErrorCode.BAD_REQUEST, kind="answer.step", where="answer.step")
    if _is_withheld(room, client, request.step, rooms):
        raise RequestError(ErrorCode.FORBIDDEN, kind="answer.withheld")
    count = len(question["choices"])
    has_answered = request.choice is not None and request.choice < count
    if not has_answered and not room.classroom.has_revealed(request.step):
        raise RequestError(
            ErrorCode.BAD_REQUEST,
            kind="question.choice",
            where="answer.choice",
            most=str(count - 1),
        )
    response: AnswerResponse = {"ok": True, "question": question}
    lesson_id = library_lesson_id(room.session)
    if lesson_id is None:
        return response
    if request.language in library.find(lesson_id).texts:
        texts = library.texts(lesson_id, request.language)["steps"][request.step]
        response["question"] = texts["ask"] or texts["predict"] or question
    if "after" in question:
        response["outcome"] = library.outcome(lesson_id, request.step + 1)
    return response


def _is_withheld(room: Room, client: ConnectedClient, step: int, rooms: RoomRegistry) -> bool:
    """Return whether the client must wait for a teacher to reveal the answer to `step`."""
    if room.members.get(client.sid) is ClientRole.VIEWER and room.classroom.withholds(step):
        return True
    lesson_id = library_lesson_id(room.session)
    if client.teacher_access or lesson_id is None:
        return False
    # Otherwise a student could look the answer up by taking the same lesson in another window.
    return any(
        other.classroom.has_teacher_key and other.members and other.classroom.is_polling(step)
        for other in rooms.with_lesson(lesson_id)
    )
