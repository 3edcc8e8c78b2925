"""The page at which a teacher signs in with the teacher key, and signs out."""

import re

import flask
from flask.typing import ResponseReturnValue

from raftviz.i18n.errors import as_full_sentence
from raftviz.server.core.errors import ErrorCode, RequestError
from raftviz.server.http import locale
from raftviz.server.http.owner import Owner, SignInTokens
from raftviz.server.http.teacher_key import current_key, is_signed_in

_LOCAL_PATH = re.compile(r"/(?!/)[\w./?&=%,:+~-]*", re.ASCII)


def blueprint(owner: Owner | None, tokens: SignInTokens | None) -> flask.Blueprint:
    """Return the blueprint for signing in and out."""
    pages = flask.Blueprint("teacher", __name__)

    @pages.app_template_global()
    def has_printed_link() -> bool:
        return bool(tokens and tokens.printed)

    @pages.get("/teacher")
    def status() -> ResponseReturnValue:
        target = flask.request.args.get("next", "")
        if _LOCAL_PATH.fullmatch(target) and is_signed_in():
            return flask.redirect(flask.request.script_root + target, 303)
        return sign_in_page(target)

    @pages.post("/teacher")
    def sign_in() -> ResponseReturnValue:
        request, key = flask.request, current_key()
        target = request.form.get("next", "")
        if not _LOCAL_PATH.fullmatch(target):  # Never redirect to another site.
            target = "/teacher"
        response = flask.make_response(flask.redirect(request.script_root + target, 303))
        if "sign_out" in request.form or not key.exists:
            key.sign_out(response)
            if owner:
                owner.sign_out(response)
            return response
        try:
            key.verify(request.form.get("key", ""))
        except RequestError as error:
            lang = locale.request_language()
            problem = as_full_sentence(error.kind, error.localize(lang), lang)
            return sign_in_page(target, problem), 429 if error.code is ErrorCode.LIMIT else 403
        key.sign_in(response, is_short="stay" not in request.form)
        return response

    return pages


def sign_in_page(target: str, problem: str = "") -> str:
    """Render the sign-in page, which continues to the path `target` after signing in."""
    return flask.render_template(
        "teacher.html",
        signed_in=is_signed_in(),
        can_sign_in=current_key().exists,
        target=target,
        problem=problem,
    )
