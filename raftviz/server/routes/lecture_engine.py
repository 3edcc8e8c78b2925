"""Routes for the engine that ends a lecture's file. A website has it as a file instead."""

import flask

from raftviz.server.http.engine_build import EngineBuild
from raftviz.server.http.teacher_key import has_teacher_access


def blueprint(offers_engine: bool) -> flask.Blueprint:
    """Return the blueprint with the engine's routes. Without `offers_engine`, it is never ready."""
    routes = flask.Blueprint("lecture_engine", __name__)
    build = EngineBuild()

    @routes.post("/api/lecture/engine")
    def status() -> dict[str, object]:
        if not offers_engine:
            return {"ok": True, "ready": False}
        # A download's first request has `retry=1`. Its later ones must hear of a failure.
        retries = flask.request.args.get("retry") == "1"
        return {"ok": True, **build.poll(may_start=has_teacher_access(), retries=retries)}

    @routes.get("/api/lecture/engine.txt")
    def download() -> flask.Response:
        engine = build.find() if offers_engine else None
        if engine is None:
            flask.abort(404)
        # The engine is compressed already, and a text type would have it compressed again.
        return flask.Response(engine, mimetype="application/octet-stream")

    return routes
