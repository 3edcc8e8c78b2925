"""The public HTTP API. Responses do not change while the server runs, except for drafts and watched
lesson files.
"""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import flask

from raftviz import i18n
from raftviz.engine.core.commands import COMMANDS, json_schema
from raftviz.errors import shown
from raftviz.lessons import beginning, lesson_schema
from raftviz.lessons.exercises import exercise_file
from raftviz.server.content.drafts import DraftRunner
from raftviz.server.content.lectures import find_exercise
from raftviz.server.content.library import ServedLessons
from raftviz.server.content.sandbox import FEWEST_NODES, MOST_NODES
from raftviz.server.content.thumbnails import THEMES, LessonPictures
from raftviz.server.core.errors import Code, Refusal
from raftviz.server.http import locale
from raftviz.server.http.visitors import visitor
from raftviz.server.wire.frames import FramePacker
from raftviz.server.wire.messages import CATALOGUE, FASTEST, PROTOCOL, SLOWEST
from raftviz.server.wire.serialize import Encoded, Json

KEPT_SECONDS = 60
"""Browser cache lifetime for responses that do not change while the server runs."""

FOREVER_SECONDS = 365 * 86_400
"""Browser cache lifetime for immutable, content-addressed responses."""

PHRASES = Path(i18n.__file__).parent / "narration"


def blueprint(
    served: ServedLessons, drafts: DraftRunner, frame_packer: FramePacker
) -> flask.Blueprint:
    """Return the blueprint with the API routes."""
    api = flask.Blueprint("api", __name__)
    pictures = LessonPictures(served)

    def kept(answer: flask.Response, lesson_id: str) -> flask.Response:
        """Add an ETag and a cache lifetime to a lesson response. The lifetime is 0 if the lesson
        file is watched.
        """
        answer.add_etag()
        answer.cache_control.max_age = KEPT_SECONDS if served.edition(lesson_id) is None else 0
        answer.make_conditional(flask.request.environ)
        return answer

    def json_of(told: dict[str, Any]) -> flask.Response:
        text = Json.dumps(told, separators=(",", ":"))
        return flask.Response(text, mimetype="application/json")

    @api.get("/api/phrases/<language>.json")
    def phrases(language: str) -> flask.Response:
        file = PHRASES / f"{language}.json"
        if not re.fullmatch(r"[a-z]{2}", language) or not file.is_file():
            spoken = sorted(path.stem for path in PHRASES.glob("*.json"))
            raise Refusal(Code.GONE, kind="phrases", lang=repr(language[:20]), known=spoken)
        return flask.send_file(file, mimetype="application/json", max_age=KEPT_SECONDS)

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
            "messages": list(CATALOGUE),
            "protocol": PROTOCOL,
            "rates": [SLOWEST, FASTEST],
            "nodes": [FEWEST_NODES, MOST_NODES],
        }

    @api.get("/api/lessons.json")
    def lessons() -> dict[str, Any]:
        return {"lessons": served.cards()}

    @api.get("/api/lessons/<lesson_id>.<language>.json")
    def texts(lesson_id: str, language: str) -> flask.Response:
        return kept(flask.jsonify(served.texts(lesson_id, language)), lesson_id)

    @api.get("/api/lessons/<lesson_id>/run.json")
    def run(lesson_id: str) -> flask.Response:
        start = served.start(lesson_id)
        told = {"session": start.session, "events": Encoded(start.branch.encoded)}
        return kept(json_of(told), lesson_id)

    @api.get("/api/lessons/<lesson_id>/outcome/<int:step>.json")
    def outcome(lesson_id: str, step: int) -> flask.Response:
        return kept(json_of(served.outcome(lesson_id, step)), lesson_id)

    @api.get("/api/lessons/<lesson_id>/picture.svg")
    def picture(lesson_id: str) -> flask.Response:
        query = flask.request.args
        step = query.get("step")
        if step is not None and not (step.isascii() and step.isdigit() and len(step) < 6):
            raise Refusal(Code.BAD_REQUEST, kind="picture.step", where="step", step=shown(step))
        drawn = pictures.picture(
            lesson_id,
            None if step is None else int(step),
            query.get("moves") == "1",
            query.get("theme", THEMES[0]),
        )
        return kept(flask.Response(drawn, mimetype="image/svg+xml"), lesson_id)

    @api.get("/api/lessons/<lesson_id>.yaml")
    def source(lesson_id: str) -> flask.Response:
        text = served.find(lesson_id).tree.text
        return flask.Response(text, mimetype="application/yaml")

    @api.get("/api/exercises/<exercise_id>.yaml")
    def task(exercise_id: str) -> flask.Response:
        text = exercise_file(find_exercise(exercise_id), locale.spoken())
        return flask.Response(text, mimetype="application/yaml")

    @api.get("/api/solutions/<exercise_id>.yaml")
    def solution(exercise_id: str) -> flask.Response:
        text = exercise_file(find_exercise(exercise_id), locale.spoken(), solved=True)
        return flask.Response(text, mimetype="application/yaml")

    @api.get("/api/lesson-template.yaml")
    def template() -> flask.Response:
        return flask.Response(beginning(lang=locale.spoken()), mimetype="application/yaml")

    @api.get("/api/lesson-schema.json")
    def schema() -> flask.Response:
        answer = flask.jsonify(lesson_schema())
        answer.cache_control.max_age = KEPT_SECONDS
        return answer

    @api.post("/api/draft")
    def draft() -> flask.Response:
        # Cross-site forms cannot send this content type, which prevents CSRF.
        if flask.request.mimetype != "application/yaml":
            raise Refusal(
                Code.BAD_REQUEST,
                kind="draft.type",
                where="Content-Type",
                type=shown(flask.request.mimetype),
            )
        try:
            text = flask.request.get_data().decode("utf-8")
        except UnicodeDecodeError:
            raise Refusal(Code.BAD_REQUEST, kind="draft.encoding") from None
        told = drafts.attempt(text, visitor())
        body = Json.dumps(told, separators=(",", ":"))
        answer = flask.Response(body, mimetype="application/json")
        answer.cache_control.no_store = True
        return answer

    @api.get("/api/frames/<dictionary_id>.txt")
    def frames(dictionary_id: str) -> flask.Response:
        if dictionary_id != frame_packer.id:
            raise Refusal(Code.GONE, kind="frames", known=frame_packer.id)
        answer = flask.Response(frame_packer.dictionary, mimetype="text/plain")
        answer.add_etag()
        answer.cache_control.max_age = FOREVER_SECONDS
        answer.cache_control.immutable = True
        return answer

    return api
