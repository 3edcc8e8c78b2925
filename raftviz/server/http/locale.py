"""Language negotiation and UI translations, from the `static/words/<language>.json` catalogs that
the browser also uses.

The language comes from the URL (`?lang=zh`, which is remembered in a cookie), then the cookie, then
Accept-Language, and defaults to English.
"""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from functools import cache
from typing import Any
from urllib.parse import quote, urlencode

import flask

from raftviz import narrate
from raftviz.server.core.paths import WEB
from raftviz.server.http.middleware import EMBED

WORDS = WEB / "static" / "words"
COOKIE = "lang"
COOKIE_SECONDS = 365 * 24 * 3600

_NAME = re.compile(r"\{(\w+)\}")


@cache
def catalogues() -> Mapping[str, Mapping[str, Any]]:
    """Return the UI message catalogs by language, English first."""
    found = {
        path.stem: json.loads(path.read_text(encoding="utf-8"))
        for path in sorted(WORDS.glob("*.json"))
    }
    return {"en": found.pop("en"), **found}


def spoken() -> str:
    """Return the language for the current request."""
    for wish in (flask.request.args.get("lang", ""), flask.request.cookies.get(COOKIE, "")):
        if found := narrate.language(wish):
            return found
    known = list(catalogues())
    return flask.request.accept_languages.best_match(known) or known[0]


def word(key: str, language: str | None = None, **params: Any) -> str:
    """Return the translation of `key` with its placeholders filled in. `count` selects the plural
    form.

    Raises KeyError for an unknown key.
    """
    text = catalogues()[language or spoken()][key]
    if not isinstance(text, str):
        text = text.get("one") if params.get("count") == 1 and "one" in text else text["other"]
    return _NAME.sub(lambda name: str(params.get(name[1], name[0])), text)


def in_language(language: str) -> str:
    """Return the URL of the current page in another language."""
    wish = [(key, value) for key, value in flask.request.args.items(multi=True) if key != "lang"]
    path = flask.request.script_root + flask.request.path
    return f"{quote(path)}?{urlencode([*wish, ('lang', language)])}"


def install(app: flask.Flask) -> None:
    """Register the template globals `t`, `lang` and `languages`, and remember a `?lang=` choice in
    a cookie.
    """

    @app.context_processor
    def words() -> dict[str, Any]:
        names = {name: texts["language.name"] for name, texts in catalogues().items()}
        return {"t": word, "lang": spoken(), "languages": names, "in_language": in_language}

    @app.after_request
    def keep(response: flask.Response) -> flask.Response:
        if response.mimetype == "text/html" and flask.request.path != EMBED:
            if wish := narrate.language(flask.request.args.get("lang", "")):
                response.set_cookie(
                    COOKIE,
                    wish,
                    max_age=COOKIE_SECONDS,
                    path=f"{flask.request.script_root}/",
                    samesite="Lax",
                )
            response.vary.update(("Accept-Language", "Cookie"))
        return response
