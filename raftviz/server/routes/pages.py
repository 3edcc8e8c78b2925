"""HTML page routes: home, lessons, worksheets, lectures, sandbox, rooms, saved runs, the editor and
embeds.
"""

from __future__ import annotations

import json
import re
from typing import Any

import flask

from raftviz.engine.core.settings import DEFAULT_TIMING
from raftviz.lessons import Lesson
from raftviz.server.content.catalog import catalogue
from raftviz.server.content.lectures import exercise_cards, find_exercise, told_plans
from raftviz.server.content.library import ServedLessons, lesson_title
from raftviz.server.content.sandbox import NODE_BOUNDS, start_sandbox
from raftviz.server.content.worksheets import sheet
from raftviz.server.core.errors import not_possible
from raftviz.server.core.limits import Limits
from raftviz.server.http import locale
from raftviz.server.http.middleware import EMBED
from raftviz.server.manager.registry import Rooms, gone
from raftviz.simulation import PROTOCOLS, USUAL

_RANGE = re.compile(r"(\d{1,7})-(\d{1,7})")
_WORDS = {"true": True, "1": True, "yes": True, "false": False, "0": False, "no": False}

_NUMBERS = ("nodes", "seed", "step", "event")

#: Themes for an embedded lesson. The first follows the system setting.
_THEMES = ("auto", "light", "dark")

#: Lesson levels, in the order shown on the home page.
LEVELS = ("beginner", "intermediate", "advanced")


def blueprint(served: ServedLessons, rooms: Rooms, limits: Limits) -> flask.Blueprint:
    """Return the blueprint with the HTML pages."""
    pages = flask.Blueprint("pages", __name__)

    def room(kind: str, title: str, **more: Any) -> str:
        usual = {"lesson": None, "step": None, "room": None, "config": None, "texts": ""}
        context = {**usual, "edition": None, **more}
        asked = flask.request.args.get("event")
        event = None if asked is None else _whole("event", asked)
        branch = flask.request.args.get("branch", "")[:40]
        return flask.render_template(
            "room.html", kind=kind, title=title, event=event, branch=branch, **context
        )

    def texts(lesson: Lesson | None) -> str:
        """Return the URL of the lesson's translation into the page's language, or "" if there is
        none.
        """
        tongue = locale.spoken()
        if lesson is None or tongue not in lesson.texts:
            return ""
        return flask.url_for("api.texts", lesson_id=lesson.id, language=tongue)

    @pages.get("/")
    def home() -> str:
        chapters = catalogue(served.lessons(), locale.spoken())
        context = {
            "chapters": chapters,
            "protocols": list(PROTOCOLS),
            "options": PROTOCOLS[USUAL].offered,
            "levels": LEVELS,
        }
        return flask.render_template("home.html", title="raftviz", **context)

    @pages.get("/lesson/<lesson_id>", strict_slashes=False)
    def lesson(lesson_id: str) -> str:
        found = served.find(lesson_id)
        step = flask.request.args.get("step")
        number = None if step is None else _whole("step", step)
        title = lesson_title(found, locale.spoken())
        return room(
            "lesson",
            title,
            lesson=found.id,
            step=number,
            texts=texts(found),
            edition=served.edition(found.id),
        )

    @pages.get("/lesson/<lesson_id>/sheet", strict_slashes=False)
    def paper(lesson_id: str) -> str:
        found = sheet(served.run(lesson_id), locale.spoken())
        return flask.render_template(
            "sheet.html", title=found.lesson.title, sheet=found, answers=_flag("answers")
        )

    @pages.get("/lectures", strict_slashes=False)
    def lectures() -> str:
        language = locale.spoken()
        return flask.render_template(
            "lectures.html",
            title=locale.word("lectures.title"),
            plans=told_plans(served, language),
            titles={card["id"]: card["title"] for card in served.cards(language)},
            exercises={card["id"]: card for card in exercise_cards(language)},
            answers=_flag("answers"),
        )

    @pages.get("/sandbox", strict_slashes=False)
    def sandbox() -> str:
        wish = sandbox_wish(flask.request.args)
        start = start_sandbox(wish, limits)
        config = json.dumps(wish, separators=(",", ":"))
        title = served.title(start.session, locale.spoken())
        return room("sandbox", title, config=config)

    @pages.get("/room/<room_id>")
    def watch(room_id: str) -> str:
        session = rooms.session(room_id)
        if session is None:
            raise gone()
        told = session.get("lesson")
        title = served.title(session, locale.spoken())
        return room(
            "room",
            title,
            room=room_id,
            texts=texts(served.find(told["id"]) if told and not session.get("draft") else None),
        )

    @pages.get("/run")
    def run() -> str:
        return room("run", locale.word("run.title"))

    @pages.get("/draft")
    def draft() -> str:
        return room("draft", locale.word("draft.title"))

    @pages.get("/edit", strict_slashes=False)
    def edit() -> str:
        for asked in ("exercise", "solution"):
            if name := flask.request.args.get(asked):
                find_exercise(name)
        language = locale.spoken()
        context = {"lessons": served.cards(language), "exercises": exercise_cards(language)}
        return flask.render_template("edit.html", title=locale.word("edit.title"), **context)

    @pages.get(EMBED)
    def embed() -> str:
        query = flask.request.args
        found = None if query.get("draft") == "1" else served.find(query.get("lesson", ""))
        numbers = {
            name: None if query.get(name) is None else _whole(name, query[name])
            for name in ("step", "event")
        }
        theme = query.get("theme", _THEMES[0])
        if theme not in _THEMES:
            raise not_possible("theme", theme, "choice", known=_THEMES)
        context = {"theme": theme, "plays": _flag("autoplay"), "texts": texts(found), **numbers}
        title = lesson_title(found, locale.spoken()) if found else locale.word("draft.title")
        return flask.render_template("embed.html", lesson=found, title=title, **context)

    return pages


def sandbox_wish(query: Any) -> dict[str, Any]:
    """Parse a sandbox configuration from a query string such as
    ?nodes=5&seed=7&latency=10-20&pre_vote=1.

    `nodes` and `seed` are integers, `protocol` is a name, and timing values are milliseconds or
    ranges. `lang`, `compare` and `play` are page settings and are ignored. Every other parameter is
    a protocol option; `bugs` is comma-separated.

    Raises RequestError for a malformed value. Protocol and option names are not checked here.
    """
    wish: dict[str, Any] = {}
    for name, value in query.items():
        if name in (locale.COOKIE, "compare", "play"):
            continue
        if name in ("nodes", "seed"):
            wish[name] = _whole(name, value)
        elif name == "protocol":
            wish[name] = value
        elif name in DEFAULT_TIMING:
            wish.setdefault("timing", {})[name] = _span(name, value)
        else:
            options = wish.setdefault("options", {})
            options[name] = value.split(",") if name == "bugs" else _option(value)
    return wish


def _flag(name: str) -> bool:
    """Return the value of a boolean query parameter, False if it is absent. Raises RequestError if
    it is invalid.
    """
    asked = flask.request.args.get(name, "0")
    value = _WORDS.get(asked.lower())
    if value is None:
        raise not_possible(name, asked, "flag")
    return value


def _whole(name: str, value: str) -> int:
    if not value.isascii() or not value.isdigit() or len(value) > 15:
        raise not_possible(name, value, name if name in _NUMBERS else "time", **NODE_BOUNDS)
    return int(value)


def _span(name: str, value: str) -> int | list[int]:
    both = _RANGE.fullmatch(value)
    return [int(both[1]), int(both[2])] if both else _whole(name, value)


def _option(value: str) -> Any:
    if value.lower() in _WORDS:
        return _WORDS[value.lower()]
    return int(value) if value.isascii() and value.isdigit() and len(value) < 10 else value
