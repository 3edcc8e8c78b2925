"""Static files: how long a browser may keep them, and in which form they are sent.

Our own scripts are sent without comments and indentation; every line keeps its number.
A page asks for its script, or for its style sheet, with `?all`, and gets all that it imports at once with it. What a
script imports later comes together as well, with `?later=…`.

What lies in `static/vendor/` is named with its version, `?v=…`, and so browsers may keep it for a year;
everything else they keep for a minute and then ask whether it has changed (ETag).
"""

from __future__ import annotations

import hashlib
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import flask

from raftviz.server.http.asset_versions import AssetVersions, state_of
from raftviz.server.http.compression import Compression, put_body
from raftviz.server.http.lean_scripts import lean
from raftviz.server.http.script_bundle import bundle
from raftviz.server.http.script_imports import imports, vendored_at_once
from raftviz.server.http.style_bundle import joined_sheet, sheet_parts

VENDOR_AGE = 365 * 24 * 3600
OWN_AGE = 60

_KINDS = {"js": "text/javascript", "css": "text/css"}
"""Types of what is sent with all that it needs."""


def install(app: flask.Flask) -> None:
    """Give the application its static manners, and its templates the function `js_modules`."""
    static = Path(app.static_folder or "static")
    compression = Compression()
    bare: dict[tuple[str, str], bytes] = {}
    bundles: dict[str, _Bundle] = {}
    modules: dict[str, list[str]] = {}
    versions = AssetVersions(static)

    @app.url_defaults
    def with_version(endpoint: str, values: dict[str, Any]) -> None:
        if endpoint == "static" and (version := versions.of(values.get("filename", ""))):
            values["v"] = version

    def js_modules(entry: str = "pages/main.js") -> list[str]:
        if entry not in modules or app.debug:
            modules[entry] = vendored_at_once(static, entry)
        return [flask.url_for("static", filename=name) for name in modules[entry]]

    @app.before_request
    def with_all_it_needs() -> flask.Response | None:
        name = _joined_name(app, static)
        return None if name is None else _all(static, name, bundles, versions)

    @app.after_request
    def finish(response: flask.Response) -> flask.Response:
        path = flask.request.path
        whole_of = _joined_name(app, static)
        if response.status_code == 200 and path.startswith(f"{app.static_url_path}/"):
            version = versions.of(path.removeprefix(f"{app.static_url_path}/"))
            _cache(response, for_good=version != "" and flask.request.args.get("v") == version)
            script = path.startswith(f"{app.static_url_path}/js/")
            if script and whole_of is None and flask.request.method == "GET":
                _lean(response, path, bare)
        compression.apply(response, path if whole_of is None else f"{path}?{_part()}")
        if whole_of is not None:
            response.make_conditional(flask.request)
        return response

    app.jinja_env.globals["js_modules"] = js_modules


@dataclass(frozen=True, slots=True)
class _Bundle:
    """A script or a style sheet with all that it needs, and the state of each file when it was made."""

    made_of: dict[Path, tuple[int, int] | None]
    text: bytes
    later: bytes = b""
    """What a script may import later."""

    def holds(self) -> bool:
        return all(state_of(path) == state for path, state in self.made_of.items())


def _bundle(static: Path, name: str, versions: AssetVersions) -> _Bundle:
    """Join what the file of this name below the static folder needs."""
    if name.endswith(".css"):
        states = {path: state_of(path) for path in sheet_parts(static / name)}
        return _Bundle(states, joined_sheet(static / name).encode())
    entry = name.removeprefix("js/")
    names = imports(static, entry, later=True)
    states = {static / each: state_of(static / each) for each in names}
    made = bundle(static, entry, versions.named)
    return _Bundle(states, made.at_once.encode(), made.later.encode())


def _part() -> str:
    """What is asked for of a file with all that it needs."""
    return "later" if "later" in flask.request.args else "all"


def _joined_name(app: flask.Flask, static: Path) -> str | None:
    """The file below the static folder that is asked for with all that it needs, if one is; a vendored style
    sheet always is, as it names fonts.
    """
    request = flask.request
    name = request.path.removeprefix(f"{app.static_url_path}/")
    folder, kind = name.partition("/")[0], name.rpartition(".")[2]
    asked = "all" in request.args or ("later" in request.args and kind == "js")
    wanted = (asked and folder in _KINDS) or (folder, kind) == ("vendor", "css")
    if not wanted or request.method not in ("GET", "HEAD") or name == request.path:
        return None
    file = (static / name).resolve()
    return name if file.is_relative_to(static.resolve()) and file.is_file() else None


def _all(
    static: Path, name: str, bundles: dict[str, _Bundle], versions: AssetVersions
) -> flask.Response:
    """Answer with a file and all that it needs; made anew where one of them has changed."""
    if name.startswith("vendor/"):
        text = versions.sheet(name).encode()
    else:
        if name not in bundles or not bundles[name].holds():
            bundles[name] = _bundle(static, name, versions)
        text = bundles[name].later if _part() == "later" else bundles[name].text
    response = flask.Response(text, mimetype=_KINDS[name.rpartition(".")[2]])
    response.set_etag(hashlib.sha256(text).hexdigest()[:20])
    return response


def _lean(response: flask.Response, path: str, bare: dict[tuple[str, str], bytes]) -> None:
    etag, _ = response.get_etag()
    key = (path, etag or "")
    if etag is None or key not in bare:
        response.direct_passthrough = False
        for old in [each for each in bare if each[0] == path]:
            del bare[old]
        bare[key] = lean(response.get_data())
    put_body(response, bare[key])
    if etag:
        response.set_etag(etag)


def _cache(response: flask.Response, *, for_good: bool) -> None:
    control = response.cache_control
    control.no_cache = None
    control.public = True
    if for_good:
        control.max_age = VENDOR_AGE
        control.immutable = True
    else:
        control.max_age = OWN_AGE
