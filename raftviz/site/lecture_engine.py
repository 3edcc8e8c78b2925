"""The engine of a lecture file: a site's engine, trimmed to what a room needs, as markup.

It has no Flask, only a part of the standard library, and no lessons: each item of the file brings
its own. `static/js/site/file_worker.js` reads the markup.

A server runs this module as a child process, with a folder for its reports as the argument.
"""

import base64
import json
import sys
import zlib
from collections.abc import Callable, Iterator
from fnmatch import fnmatchcase
from pathlib import Path

from raftviz.errors import Error, Part
from raftviz.server.core import disk_cache
from raftviz.server.core.errors import serialize_error
from raftviz.server.http.engine_build import ENGINE_FILE, PROBLEM_FILE, STEP_FILE
from raftviz.server.http.offline_engine import CACHE_ENTRY, engine_key, read_engine, worker_script
from raftviz.site import engine
from raftviz.site.bundles import ROOM_LIBRARIES, Files, room_bundle
from raftviz.site.bytecode import compile_modules
from raftviz.site.notices import license_notices
from raftviz.site.runtime import msgspec_files, pyodide_files, unzip

ROOM_YAML = (
    "raftviz/course/bug_runs/*",
    "raftviz/course/lessons/course.*",
    "raftviz/course/lessons/glossary.*",
)
"""The only YAML that the engine keeps. Other YAML has presenter notes, or solutions of homework."""

SERVER_PARTS = ("raftviz/server/patches/*", "raftviz/server/routes/*", "raftviz/server/storage/*")
"""The large packages that no room imports."""

RARE_MODULES = (
    "encodings/ascii",
    "encodings/latin_1",
    "encodings/utf_8_sig",
    "fractions",
    "multiprocessing",
    "queue",
    "statistics",
)
"""The standard modules that only some rooms import, such as one that searches for a failure."""

_DOWNLOAD_ERRORS = ("engine.download.differs", "engine.download.failed", "engine.download.silent")

OnStep = Callable[[str], None]
"""A callback that takes the step that a build begins: "download", "compile" or "pack"."""


def lecture_engine(runtime: Path | None = None, on_step: OnStep = lambda step: None) -> str:
    """Return the markup that ends a lecture file, building it unless the cache has it.

    `runtime` is as for `write_engine`. Raise Error if a tool or a download is missing.
    """
    key = engine_key()
    if cached := read_engine(key):
        return cached
    on_step("download")
    with disk_cache.lock(CACHE_ENTRY):
        # Another process may have built it while this one waited.
        markup = read_engine(key) or _build(runtime, on_step)
        disk_cache.write(CACHE_ENTRY, markup.encode(), key)
    return markup


def explain_missing_engine(error: Error) -> Error:
    """Return the warning for a file that is only a recording, because its engine failed to build."""
    cause = "network" if error.kind in _DOWNLOAD_ERRORS else "tools"
    # A failed download's output has several lines, which would bury the rest of the warning.
    kind = "lecture.engine.command" if error.kind == "engine.download.failed" else error.kind
    return Error(kind=f"lecture.engine.{cause}", why=Part(kind, **error.params))


def room_files(msgspec: Files) -> Files:
    """Return the part of a site's room bundle that a lecture file has."""

    def is_kept(path: str) -> bool:
        if path.endswith(".yaml"):
            return any(fnmatchcase(path, each) for each in ROOM_YAML)
        return not any(fnmatchcase(path, each) for each in SERVER_PARTS)

    bundle = room_bundle(msgspec, (), notes=False)
    return {path: content for path, content in bundle.items() if is_kept(path)}


def _build(runtime: Path | None, on_step: OnStep) -> str:
    engine.check_tools(runtime)
    pyodide, msgspec = pyodide_files(runtime), msgspec_files(runtime)
    on_step("compile")
    standard, room = dict(_standard_modules(pyodide)), room_files(msgspec)
    sources = {path: text for path, text in (standard | room).items() if path.endswith(".py")}
    bytecode = compile_modules(sources, pyodide)
    on_step("pack")
    interpreter = {
        **engine.interpreter_files(pyodide),
        # The bundle around it compresses the library better than its own archive would.
        engine.STANDARD_LIBRARY: engine.to_zip(engine.with_bytecode(standard, bytecode), level=0),
        "lock.json": json.dumps(engine.empty_lock(pyodide)).encode(),
    }
    notices = license_notices(ROOM_LIBRARIES, msgspec).encode()
    parts = (
        worker_script(),
        engine.archive("lecture-runtime", engine.to_bundle, interpreter),
        engine.archive("lecture-room", engine.to_bundle, engine.with_bytecode(room, bytecode)),
    )
    licenses = _to_base64(zlib.compress(notices))
    # Chromium parses an attribute in two thirds of the time that it needs for a script's text.
    elements = (f'<template data-engine-part="{_to_base64(each)}"></template>' for each in parts)
    return (
        f'<script type="text/plain" id="engine-licenses">{licenses}</script>\n{"".join(elements)}\n'
    )


def _standard_modules(pyodide: Files) -> Iterator[tuple[str, bytes]]:
    for path, source in unzip(pyodide[engine.STANDARD_LIBRARY]).items():
        if engine.belongs_to(path, [*engine.PRECOMPILED, *RARE_MODULES]):
            yield path, source


def _to_base64(content: bytes) -> str:
    return base64.b64encode(content).decode()


def _report_to(folder: Path) -> int:
    """Build the engine for `raftviz/server/http/engine_build.py`, and return the exit code."""

    def write(name: str, text: str) -> None:
        (folder / name).write_text(text, "utf-8", newline="")

    try:
        write(ENGINE_FILE, lecture_engine(on_step=lambda step: write(STEP_FILE, step)))
    except Error as error:
        write(PROBLEM_FILE, json.dumps(serialize_error(explain_missing_engine(error))))
        print(f"raftviz: {error.localize('en', with_remedy=False)}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(_report_to(Path(sys.argv[1])))
