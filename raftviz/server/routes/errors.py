"""HTTP error handlers, which respond with an error page or JSON."""

from __future__ import annotations

import logging
import re
from typing import Any
from urllib.parse import urlencode

import flask
from werkzeug.exceptions import HTTPException

from raftviz.errors import Error, Part
from raftviz.i18n.errors import what_is_right, what_was_wrong
from raftviz.lessons import Lesson
from raftviz.server.core.errors import Code, NoLesson, code_of, failure, internal
from raftviz.server.core.logs import why
from raftviz.server.http.locale import spoken, word
from raftviz.server.http.middleware import EMBED
from raftviz.server.manager.metrics import Metrics

_STATUS = {
    Code.LESSON: 404,
    Code.GONE: 404,
    Code.INTERNAL: 500,
    Code.FORBIDDEN: 403,
    Code.LIMIT: 429,
}

#: Query parameters that an embedded error page preserves in its links to other lessons.
_KEPT = ("lang", "theme")

_QUOTED = re.compile(r"'([^']*)'")
_NEXT = re.compile(r"\? [a-z]")

_log = logging.getLogger("raftviz.http")


def install(app: flask.Flask, metrics: Metrics) -> None:
    """Register handlers that turn every exception into an error page or a JSON error."""

    @app.errorhandler(Error)
    def refused(error: Error) -> Any:
        status = _STATUS.get(code_of(error), 400)
        metrics.refused(error)
        _log.warning("refused %s: %s", _asked(), why(error))
        return _answer(error, status)

    @app.errorhandler(HTTPException)
    def http(error: HTTPException) -> Any:
        status = error.code or 500
        if status < 400:
            return error
        answer, _ = _answer(_nothing_here(status), status)
        if "Allow" in (headers := dict(error.get_headers())):
            answer.headers["Allow"] = headers["Allow"]
        return answer, status

    @app.errorhandler(Exception)
    def broken(_error: Exception) -> Any:
        metrics.refused(internal())
        _log.exception("%s failed", _asked())
        return _answer(internal(), 500)


def _asked() -> str:
    """Return the current request's route pattern, which is safe to log because it contains no user
    input.
    """
    rule = flask.request.url_rule
    return rule.rule if rule else "an unknown address"


def _nothing_here(status: int) -> Error:
    """Return the user-facing error for an HTTP status such as 404 or 405."""
    kind = (
        f"http.{status}" if status in (404, 405, 413) else "500" if status == 500 else "http.other"
    )
    path = flask.request.script_root + flask.request.path
    return Error(kind=kind, path=path[:80], method=flask.request.method[:10])


def _answer(error: Error, status: int) -> tuple[flask.Response, int]:
    if _wants_json():
        return flask.jsonify(failure(error)), status
    try:
        message, remedy = _said(error)
        page = flask.render_template(
            "embed_error.html" if flask.request.path == EMBED else "error.html",
            code=status,
            title=word(f"fault.{status if status in (400, 404, 405, 429, 500) else 'other'}"),
            message=message,
            remedy=remedy,
            links=_offered(error) if isinstance(error, NoLesson) else [],
        )
    except Exception:
        _log.exception("the page for errors cannot be shown")
        return flask.Response(f"{error}\n", mimetype="text/plain"), status
    return flask.Response(page, mimetype="text/html"), status


def _said(error: Error) -> tuple[str, str]:
    """Return an error's message and hint as full sentences in the request's language."""
    lang = spoken()
    if not error.kind:
        return _sentence(str(error), lang), ""
    kind, facts = error.kind, error.facts
    _, of_a_value, use = kind.partition("value.")
    if of_a_value and (asked := flask.request.args.get(facts["name"])) is not None:
        # Query strings have their own value syntax, so they need their own hint.
        use_this = Part(f"address.{use}", **facts)
        kind, facts = "address", {"name": facts["name"], "value": asked[:60], "use": use_this}
    message = _sentence(what_was_wrong(kind, facts, lang), lang)
    if isinstance(error, NoLesson):
        return message, word("fault.lesson.near" if error.near else f"fault.{error.what}.known")
    remedy = what_is_right(kind, facts, lang)
    return message, _capital(remedy or "") if kind.startswith("http.") else _sentence(remedy, lang)


def _sentence(text: str | None, lang: str) -> str:
    """Format catalog text as a sentence, with capitalization, typographic quotes and a final
    period.
    """
    if not text:
        return ""
    quoted = _QUOTED.sub(r"“\1”", _NEXT.sub(lambda begins: begins[0].upper(), text))
    return what_was_wrong("sentence", {"text": _capital(quoted)}, lang)


def _offered(error: NoLesson) -> list[tuple[str, str]]:
    """Return the URL and title of each lesson or exercise to suggest in place of an unknown one."""
    embedded = flask.request.path == EMBED
    kept = {name: value for name, value in flask.request.args.items() if name in _KEPT}

    def address(lesson: Lesson) -> str:
        if error.what == "exercise":
            return f"{flask.request.script_root}/edit?{urlencode({'exercise': lesson.id})}"
        query = f"{EMBED}?{urlencode({'lesson': lesson.id, **kept})}"
        return flask.request.script_root + (query if embedded else f"/lesson/{lesson.id}")

    offered = error.known[: error.near or None]
    return [(address(each), each.texts.get(spoken(), each).title) for each in offered]


def _wants_json() -> bool:
    request = flask.request
    if request.path.startswith(("/api/", "/healthz", "/readyz", "/metrics")):
        return True
    best = request.accept_mimetypes.best_match(["text/html", "application/json"])
    return best == "application/json"


def _capital(text: str) -> str:
    return text[:1].upper() + text[1:]
