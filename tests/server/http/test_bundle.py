"""One answer with all scripts of a page: what is in it, and that it is never older than a file."""

from __future__ import annotations

import re
from pathlib import Path

import flask
import pytest
from flask.testing import FlaskClient

from raftviz.server.http import assets
from raftviz.server.http.script_bundle import bundle, joined
from raftviz.server.http.style_bundle import joined_sheet, sheet_parts

STATIC = Path(__file__).resolve().parents[3] / "static"
ENTRIES = ("pages/main.js", "pages/home.js", "pages/edit.js", "pages/embed.js")


def test_each_form_of_import_and_export() -> None:
    made, later = joined(
        "js/pages/main.js",
        {
            "js/pages/main.js": "import { a as one, B } from './lib/a.js';\nimport { io } from '../vendor/io.js';\n"
            "await one(io);\nimport('./late.js').then(({ f }) => f());\nexport {};",
            "js/lib/a.js": "import './side.js';\nexport async function a() {}\nexport const B = 1;",
            "js/lib/side.js": "/** @type {import('./a.js').X} */\nexport class C {}",
            "js/late.js": "import { B } from './lib/a.js';\nimport { g } from '../vendor/film.js';\n"
            "export const f = () => import('../vendor/seldom.js');",
            "vendor/film.js": "export default 3; whatever",
            "vendor/seldom.js": "export default 2; whatever",
            "vendor/io.js": "export default 1; whatever",
        },
    )
    assert 'import * as $vendored0 from "../vendor/io.js";' in made
    assert 'const { a: one, B } = $module("js/lib/a.js");' in made
    assert "const { io } = $vendored0;" in made
    assert '"js/lib/a.js"() {\n$module("js/lib/side.js");\nasync function a() {}\n' in made
    assert "return { a, B };" in made
    assert "class C {}\nreturn { C };" in made
    assert "import('./a.js').X" in made, "a type is no module that is loaded"
    assert '$later("js/late.js").then(' in made
    assert not re.search(r"^export\b", made, re.MULTILINE)
    assert made.rstrip().endswith("}") and made.index("await one(io)") > made.index("class C {}")

    assert 'late.js"()' not in made and "film" not in made, "what is needed later comes later"
    assert re.search(r"import\(`\./main\.js\?later=\w+&", made)
    assert 'import * as $vendored1 from "../vendor/film.js";' in later
    assert "const { g } = $vendored1;" in later
    assert 'const { B } = $module("js/lib/a.js");' in later, "no module is there twice"
    assert 'const f = () => import("../vendor/seldom.js");' in later, "fetched when it is asked for"
    assert "seldom" not in made and "whatever" not in made + later


def test_a_script_without_later_parts_fetches_nothing() -> None:
    made, later = joined(
        "js/pages/main.js", {"js/pages/main.js": "import './a.js';", "js/a.js": "a();"}
    )
    assert later == ""
    assert "import(" not in made


@pytest.mark.parametrize(
    "line", ["export * from './b.js';", "import b from './b.js';", "export { b };"]
)
def test_a_form_that_is_not_known_is_refused_by_name(line: str) -> None:
    with pytest.raises(ValueError, match=r"js/a\.js: `(export|import)"):
        joined("js/pages/main.js", {"js/pages/main.js": "import './a.js';", "js/a.js": line})


@pytest.mark.parametrize("entry", ENTRIES)
def test_all_that_a_page_needs_is_in_it(entry: str) -> None:
    made = bundle(STATIC, entry)
    both = "".join(made)
    at_once, later = (
        set(re.findall(r'^"(js/[^"]+)"\(\) \{$', part, re.MULTILINE)) for part in made
    )
    given = at_once | later
    assert set(re.findall(r'\$(?:module|later)\("([^"]+)"\)', both)) == given
    assert set(re.findall(r'\$module\("([^"]+)"\)', made.at_once)) == at_once
    assert not at_once & later
    assert "/**" not in both and "\n\n" not in both, "nobody needs them there"
    assert (
        entry != "pages/main.js" or {"js/controllers/slideshow.js", "js/export/dialog.js"} <= later
    )
    of_the_room = (
        "js/pages/main.js",
        "js/store/store.js",
        "js/net/socket.js",
        "js/views/stage/stage.js",
    )
    assert entry != "pages/home.js" or not given.intersection(of_the_room)


def test_no_module_needs_itself() -> None:
    needs = {}
    for path in (STATIC / "js").rglob("*.js"):
        found = re.findall(r"^import\s[^'();]*'(\.[^']+)';", path.read_text("utf-8"), re.MULTILINE)
        needs[path] = [(path.parent / each).resolve() for each in found]
    done: set[Path] = set()

    def walk(path: Path, above: tuple[Path, ...]) -> None:
        assert path not in above, [each.name for each in (*above, path)]
        if path not in done:
            for each in needs.get(path, []):
                walk(each, (*above, path))
        done.add(path)

    for path in needs:
        walk(path, ())


def serving(folder: Path, **scripts: str) -> FlaskClient:
    """Return a client of a server whose static files are these scripts, by their names."""
    (folder / "js").mkdir()
    for name, text in scripts.items():
        (folder / "js" / f"{name}.js").write_text(text)
    app = flask.Flask("test", static_folder=str(folder), static_url_path="/static")
    assets.install(app)
    return app.test_client()


def test_it_is_made_anew_when_a_file_changes(tmp_path: Path) -> None:
    client = serving(
        tmp_path, main="import { a } from './a.js';\na();\n", a="export function a() {}\n"
    )

    def get(address: str, **headers: str) -> flask.Response:
        return client.get(address, headers=headers, buffered=True)

    first = get("/static/js/pages/main.js?all")
    tag = {"If-None-Match": first.headers["ETag"]}
    assert b'"js/a.js"() {' in first.data
    assert b"import {" in get("/static/js/pages/main.js").data, "without `all` it is itself"
    assert get("/static/js/pages/main.js?all", **tag).status_code == 304
    plain = get("/static/js/pages/main.js")
    for of_itself in (
        {"If-None-Match": plain.headers["ETag"]},
        {"If-Modified-Since": plain.headers["Last-Modified"]},
    ):
        assert get("/static/js/pages/main.js?all", **of_itself).status_code == 200, of_itself
    asked = client.head("/static/js/pages/main.js?all")
    assert asked.headers["ETag"] == first.headers["ETag"]
    assert asked.headers["Content-Length"] == first.headers["Content-Length"]
    assert "Last-Modified" not in first.headers
    assert get("/static/js/none.js?all").status_code == 404
    assert get("/static/../app.py?all").status_code == 404
    (tmp_path / "js/a.js").write_text("export function a() { b(); }\n")
    second = get("/static/js/pages/main.js?all", **tag)
    assert second.status_code == 200
    assert b"b();" in second.data


def test_what_comes_later_has_another_address_once_it_changes(tmp_path: Path) -> None:
    client = serving(tmp_path, main="import('./late.js');\n", late="export const a = 1;\n")

    def address() -> str:
        script = client.get("/static/js/pages/main.js?all", buffered=True).text
        return re.findall(r"main\.js\?later=\w+", script)[0]

    first = address()
    assert "const a = 1" in client.get(f"/static/js/{first}", buffered=True).text
    (tmp_path / "js/late.js").write_text("export const a = 'other';\n")
    second = address()
    assert second != first
    assert "'other'" in client.get(f"/static/js/{second}", buffered=True).text


def test_a_style_sheet_holds_its_parts_in_their_order(tmp_path: Path) -> None:
    css = tmp_path / "css"
    css.mkdir()
    (css / "room.css").write_text('/* All. */\n\n@import url("a.css");\n@import url("b.css");\n')
    (css / "a.css").write_text("/* A\n   b */\np {\n  color: red;\n}\n")
    (css / "b.css").write_text("p {\n  color: blue;\n}\n")
    app = flask.Flask("test", static_folder=str(tmp_path), static_url_path="/static")
    assets.install(app)
    client = app.test_client()
    answer = client.get("/static/css/room.css?all", buffered=True)
    assert answer.mimetype == "text/css"
    assert answer.text.split() == [
        "p",
        "{",
        "color:",
        "red;",
        "}",
        "p",
        "{",
        "color:",
        "blue;",
        "}",
    ]
    assert "@import" in client.get("/static/css/room.css", buffered=True).text
    tag = {"If-None-Match": answer.headers["ETag"]}
    assert client.get("/static/css/room.css?all", headers=tag, buffered=True).status_code == 304
    (css / "b.css").write_text("p {\n  color: green;\n}\n")
    again = client.get("/static/css/room.css?all", headers=tag, buffered=True)
    assert "green" in again.text


def test_every_sheet_of_a_room_is_there() -> None:
    named = sheet_parts(STATIC / "css/room.css")
    assert all(path.is_file() for path in named)
    assert len(named) == len(set(named)) > 20
    joined = joined_sheet(STATIC / "css/room.css")
    assert "@import" not in joined
    assert joined.count("{") == sum(path.read_text("utf-8").count("{") for path in named)


def test_a_vendored_file_has_another_address_once_it_changes(tmp_path: Path) -> None:
    (tmp_path / "vendor/fonts").mkdir(parents=True)
    (tmp_path / "js").mkdir()
    (tmp_path / "js/pages/main.js").write_text("import { io } from '../vendor/io.js';\nio();\n")
    (tmp_path / "vendor/io.js").write_text("export const io = 1;")
    (tmp_path / "vendor/fonts.css").write_text('@font-face { src: url("fonts/a.woff2"); }')
    (tmp_path / "vendor/fonts/a.woff2").write_text("a")
    app = flask.Flask("test", static_folder=str(tmp_path), static_url_path="/static")
    assets.install(app)

    def addresses() -> tuple[str, str, str]:
        with app.test_request_context():
            sheet = flask.url_for("static", filename="vendor/fonts.css")
        script = app.test_client().get("/static/js/pages/main.js?all", buffered=True).text
        return sheet, re.findall(r'"(\.\./vendor/[^"]+)"', script)[0], sheet.partition("?v=")[2]

    first = addresses()
    assert first[1].startswith("../vendor/io.js?v=") and len(first[2]) == 12
    assert addresses() == first
    (tmp_path / "vendor/fonts/a.woff2").write_text("another")
    (tmp_path / "vendor/io.js").write_text("export const io = () => 2;")
    second = addresses()
    assert second[0] != first[0] and second[1] != first[1]
