"""Routes for joining a class by its numeric code or a QR code."""

from __future__ import annotations

import io
import time
import unicodedata

import flask
import segno
from flask.typing import ResponseReturnValue

from raftviz.server.content.library import LessonLibrary
from raftviz.server.core.errors import ErrorCode, RequestError
from raftviz.server.core.limits import Limits
from raftviz.server.core.proxy import Deployment, is_local
from raftviz.server.http.visitors import failed_attempt_limiter, visitor
from raftviz.server.manager.registry import RoomRegistry, room_gone_error
from raftviz.server.room.classroom import CODE_DIGITS

QUIET_MODULES = 4
"""Width of the QR code's quiet zone, in modules."""


def blueprint(
    lesson_library: LessonLibrary,
    rooms: RoomRegistry,
    limits: Limits,
    deployment: Deployment | None,
) -> flask.Blueprint:
    """Return the blueprint for join codes, room QR codes and room summaries."""
    pages = flask.Blueprint("classes", __name__)
    failed_attempts = failed_attempt_limiter(limits)

    @pages.get("/join")
    def join() -> ResponseReturnValue:
        typed = flask.request.args.get("code", "")[:40]
        code = digits(typed)
        if failed_attempts.wait(visitor(), time.monotonic()):
            raise RequestError(ErrorCode.LIMIT, kind="class.codes")
        room_id = rooms.by_code(code) if len(code) == CODE_DIGITS else None
        if room_id is None:
            failed_attempts.take(visitor(), time.monotonic())
            raise RequestError(
                ErrorCode.GONE, kind="class.code", typed=typed, digits=str(CODE_DIGITS)
            )
        return flask.redirect(flask.url_for("pages.watch", room_id=room_id), 303)

    @pages.get("/room/<room_id>/qr.svg")
    def qr_code(room_id: str) -> flask.Response:
        if rooms.session(room_id) is None:  # Generate QR codes only for existing rooms.
            raise room_gone_error()
        request = flask.request
        home = request.host_url.rstrip("/")
        if deployment and deployment.shared and is_local(request.host):
            home = deployment.shared
        elif request.args.get("https") == "1":  # Proxies may not forward the browser's scheme.
            home = home.replace("http://", "https://", 1)
        url = f"{home}{request.script_root}/room/{room_id}"
        out = io.BytesIO()
        segno.make(url, micro=False, error="m").save(
            out, "svg", border=QUIET_MODULES, light="#fff", xmldecl=False, omitsize=True
        )
        response = flask.Response(out.getvalue(), mimetype="image/svg+xml")
        response.cache_control.no_store = True
        return response

    @pages.get("/api/rooms/<room_id>.json")
    def room(room_id: str) -> dict[str, str | int]:
        session = rooms.session(room_id)
        if session is None:
            raise room_gone_error()
        return {"title": session["title"], "kind": session["kind"], "nodes": len(session["nodes"])}

    return pages


def digits(typed: str) -> str:
    """Extract the digits from a typed join code as ASCII, ignoring separators and accepting digits of any script."""
    return "".join(
        str(unicodedata.decimal(each))
        for each in typed
        if unicodedata.decimal(each, None) is not None
    )
