"""The public HTTP API. Responses do not change while the server runs, except for drafts and watched
lesson files.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import flask

from raftviz import i18n
from raftviz.engine.core.commands import COMMANDS, json_schema
from raftviz.errors import format_user_value
from raftviz.lessons import lesson_schema, starter_lesson
from raftviz.lessons.exercises import exercise_file
from raftviz.server.content.drafts import DraftRunner
from raftviz.server.content.lectures import find_exercise
from raftviz.server.content.library import LessonLibrary
from raftviz.server.content.sandbox import MAX_NODES, MIN_NODES
from raftviz.server.content.thumbnails import THEMES, Thumbnails
from raftviz.server.core.errors import ErrorCode, RequestError
from raftviz.server.http import locale
from raftviz.server.http.visitors import visitor
from raftviz.server.wire.frames import FramePacker
from raftviz.server.wire.messages import MAX_RATE, MESSAGE_KINDS, MIN_RATE, PROTOCOL
from raftviz.server.wire.serialize import Encoded, Json

CACHE_SECONDS = 60
"""Browser cache lifetime for responses that do not change while the server runs."""

FOREVER_SECONDS = 365 * 86_400
"""Browser cache lifetime for immutable, content-addressed responses."""

PHRASES = Path(i18n.__file__).parent / "narration"


def blueprint(
    lesson_library: LessonLibrary, drafts: DraftRunner, frame_packer: FramePacker
) -> flask.Blueprint:
    """Return the blueprint with the API routes."""
    api = flask.Blueprint("api", __name__)
    thumbnails = Thumbnails(lesson_library)

    def cacheable(response: flask.Response, lesson_id: str) -> flask.Response:
        """Add an ETag and a cache lifetime to a lesson response. The lifetime is 0 if the lesson
        file is watched.
        """
        response.add_etag()
        response.cache_control.max_age = (
            CACHE_SECONDS if lesson_library.edition(lesson_id) is None else 0
        )
        response.make_conditional(flask.request.environ)
        return response

    def json_response(payload: Mapping[str, object]) -> flask.Response:
        text = Json.dumps(payload, separators=(",", ":"))
        return flask.Response(text, mimetype="application/json")

    @api.get("/api/phrases/<language>.json")
    def phrases(language: str) -> flask.Response:
        file = PHRASES / f"{language}.json"
        if not re.fullmatch(r"[a-z]{2}", language) or not file.is_file():
            available = sorted(path.stem for path in PHRASES.glob("*.json"))
            raise RequestError(
                ErrorCode.GONE, kind="phrases", lang=repr(language[:20]), known=available
            )
        return flask.send_file(file, mimetype="application/json", max_age=CACHE_SECONDS)

    @api.get("/api/commands.json")
    def commands() -> dict[str, Any]:
        return {
            "commands": {
                name: {
                    "help": spec.help,
                    "who": spec.who,
                    "schema": spec.argument,
                }
                for name, spec in COMMANDS.items()
            },
            "schema": json_schema(),
            "messages": list(MESSAGE_KINDS),
            "protocol": PROTOCOL,
            "rates": [MIN_RATE, MAX_RATE],
            "nodes": [MIN_NODES, MAX_NODES],
        }

    @api.get("/api/lessons.json")
    def lessons() -> dict[str, Any]:
        return {"lessons": lesson_library.cards()}

    @api.get("/api/lessons/<lesson_id>.<language>.json")
    def texts(lesson_id: str, language: str) -> flask.Response:
        return cacheable(flask.jsonify(lesson_library.texts(lesson_id, language)), lesson_id)

    @api.get("/api/lessons/<lesson_id>/run.json")
    def run(lesson_id: str) -> flask.Response:
        start = lesson_library.start(lesson_id)
        payload = {"session": start.session, "events": Encoded(start.branch.encoded)}
        return cacheable(json_response(payload), lesson_id)

    @api.get("/api/lessons/<lesson_id>/outcome/<int:step>.json")
    def outcome(lesson_id: str, step: int) -> flask.Response:
        return cacheable(json_response(lesson_library.outcome(lesson_id, step)), lesson_id)

    @api.get("/api/lessons/<lesson_id>/picture.svg")
    def picture(lesson_id: str) -> flask.Response:
        query = flask.request.args
        step = query.get("step")
        if step is not None and not (step.isascii() and step.isdigit() and len(step) < 6):
            raise RequestError(
                ErrorCode.BAD_REQUEST,
                kind="picture.step",
                where="step",
                step=format_user_value(step),
            )
        drawn = thumbnails.render(
            lesson_id,
            None if step is None else int(step),
            query.get("moves") == "1",
            query.get("theme", THEMES[0]),
        )
        return cacheable(flask.Response(drawn, mimetype="image/svg+xml"), lesson_id)

    @api.get("/api/lessons/<lesson_id>.yaml")
    def source(lesson_id: str) -> flask.Response:
        text = lesson_library.find(lesson_id).tree.text
        return flask.Response(text, mimetype="application/yaml")

    @api.get("/api/exercises/<exercise_id>.yaml")
    def task(exercise_id: str) -> flask.Response:
        text = exercise_file(find_exercise(exercise_id), locale.request_language())
        return flask.Response(text, mimetype="application/yaml")

    @api.get("/api/solutions/<exercise_id>.yaml")
    def solution(exercise_id: str) -> flask.Response:
        text = exercise_file(find_exercise(exercise_id), locale.request_language(), solved=True)
        return flask.Response(text, mimetype="application/yaml")

    @api.get("/api/lesson-template.yaml")
    def template() -> flask.Response:
        return flask.Response(
            starter_lesson(lang=locale.request_language()), mimetype="application/yaml"
        )

    @api.get("/api/lesson-schema.json")
    def schema() -> flask.Response:
        response = flask.jsonify(lesson_schema())
        response.cache_control.max_age = CACHE_SECONDS
        return response

    @api.post("/api/draft")
    def draft() -> flask.Response:
        # Cross-site forms cannot send this content type, which prevents CSRF.
        if flask.request.mimetype != "application/yaml":
            raise RequestError(
                ErrorCode.BAD_REQUEST,
                kind="draft.type",
                where="Content-Type",
                type=format_user_value(flask.request.mimetype),
            )
        try:
            text = flask.request.get_data().decode("utf-8")
        except UnicodeDecodeError:
            raise RequestError(ErrorCode.BAD_REQUEST, kind="draft.encoding") from None
        payload = drafts.attempt(text, visitor())
        body = Json.dumps(payload, separators=(",", ":"))
        response = flask.Response(body, mimetype="application/json")
        response.cache_control.no_store = True
        return response

    @api.get("/api/frames/<dictionary_id>.txt")
    def frames(dictionary_id: str) -> flask.Response:
        if dictionary_id != frame_packer.id:
            raise RequestError(ErrorCode.GONE, kind="frames", known=frame_packer.id)
        response = flask.Response(frame_packer.dictionary, mimetype="text/plain")
        response.add_etag()
        response.cache_control.max_age = FOREVER_SECONDS
        response.cache_control.immutable = True
        return response

    return api
