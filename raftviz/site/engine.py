"""The `engine` folder of a site: Pyodide, and the Python code that runs in it.

The code is two bundles of bytecode: one for rooms, and one with Flask for forwarded routes.
`static/js/site/boot.js` reads this folder. The same inputs give the same bytes, so a rebuild does
not make visitors download it again.
"""

import gzip
import hashlib
import io
import json
import zipfile
from collections.abc import Callable, Sequence
from pathlib import Path

from raftviz.server.core import disk_cache
from raftviz.site import tools
from raftviz.site.bundles import HTTP_LIBRARIES, ROOM_LIBRARIES, Files, http_bundle, room_bundle
from raftviz.site.bytecode import compile_modules
from raftviz.site.notices import license_notices
from raftviz.site.runtime import MSGSPEC, PYODIDE, fetch, msgspec_files, pyodide_files, unzip

PRECOMPILED = """
    __future__ _colorize _compat_pickle _opcode_metadata _py_warnings _pyodide _pyrepl/__init__
    _pyrepl/trace _pyrepl/types _pyrepl/utils _ssl _weakrefset annotationlib ast asyncio base64 bdb
    bisect bz2 calendar cmd code codeop collections compression concurrent/__init__
    concurrent/futures contextlib contextvars copy copyreg csv dataclasses datetime decimal difflib
    dis email encodings/__init__ encodings/aliases encodings/idna encodings/unicode_escape
    encodings/utf_8 enum fnmatch
    functools gettext glob gzip hashlib heapq hmac html http/__init__ http/client http/server
    importlib inspect ipaddress json keyword linecache locale logging/__init__ lzma mimetypes
    numbers opcode operator pathlib pdb pickle pkgutil platform pprint pyodide quopri random re
    reprlib secrets selectors shlex shutil signal socket socketserver ssl string stringprep struct
    subprocess tempfile textwrap threading token tokenize traceback types typing urllib/__init__
    urllib/parse uuid warnings weakref wsgiref/__init__ wsgiref/types zipfile
""".split()  # noqa: SIM905
"""The modules and packages of the standard library that the engine imports.

The rest ships as source, which is smaller and quicker to build, and only slower to import.
A lecture file leaves most of the rest out.
"""

STANDARD_LIBRARY = "python_stdlib.zip"
# An extension that no web server treats as a content encoding.
_ROOM_BUNDLE, _HTTP_BUNDLE = "room.bin", "http.bin"
_COMPRESSION_LEVEL = 9


def check_tools(runtime: Path | None = None) -> None:
    """Raise Error unless Node and the pinned archives are available, downloading them if necessary."""
    tools.node()
    for download in (PYODIDE, MSGSPEC):
        fetch(download, runtime)


def write_engine(
    folder: Path,
    *,
    lessons: Sequence[Path] = (),
    runtime: Path | None = None,
    notes: bool = False,
    solutions: bool = False,
) -> None:
    """Write the engine into `folder`. Raise Error if a tool or a download is missing.

    `lessons` are the teacher's files, which are bundled as they are. `runtime` is a folder with the
    pinned archives, to use instead of downloading them. `notes` keeps the presenter notes of the
    built-in lessons, and `solutions` the solutions of the built-in challenges and exercises.
    """
    pyodide, msgspec = pyodide_files(runtime), msgspec_files(runtime)
    standard = unzip(pyodide[STANDARD_LIBRARY])
    room, http = room_bundle(msgspec, lessons, notes, solutions), http_bundle()
    imported = {path: source for path, source in standard.items() if belongs_to(path, PRECOMPILED)}
    sources = {
        path: text for path, text in (imported | room | http).items() if path.endswith(".py")
    }
    bytecode = compile_modules(sources, pyodide)
    lock = empty_lock(pyodide)
    at_start = {
        **interpreter_files(pyodide),
        STANDARD_LIBRARY: archive(STANDARD_LIBRARY, to_zip, with_bytecode(standard, bytecode)),
        _ROOM_BUNDLE: archive(_ROOM_BUNDLE, to_bundle, with_bytecode(room, bytecode)),
    }
    sizes = {name: len(content) for name, content in at_start.items()}
    index = {"files": sizes, "room": _ROOM_BUNDLE, "http": _HTTP_BUNDLE, "lock": lock}
    others = {
        _HTTP_BUNDLE: archive(_HTTP_BUNDLE, to_bundle, with_bytecode(http, bytecode)),
        # Many hosts name no charset for text files, so the byte order mark does.
        "LICENSES.txt": license_notices(ROOM_LIBRARIES | HTTP_LIBRARIES, msgspec).encode(
            "utf-8-sig"
        ),
        "engine.json": json.dumps(index).encode(),
        "package.json": b'{"type": "module"}',  # Lets Node import the scripts too.
    }
    folder.mkdir(parents=True, exist_ok=True)
    for name, content in (at_start | others).items():
        (folder / name).write_bytes(content)


def interpreter_files(pyodide: Files) -> Files:
    """Return Pyodide's scripts and WebAssembly, under the names that `boot.js` loads."""
    return {
        # Many web servers do not know `.mjs`, and browsers refuse a module of an unknown type.
        "pyodide.js": pyodide["pyodide.mjs"],
        "pyodide.asm.js": pyodide["pyodide.asm.mjs"],
        "pyodide.asm.wasm": pyodide["pyodide.asm.wasm"],
    }


def empty_lock(pyodide: Files) -> dict[str, object]:
    """Return Pyodide's lock file without its packages, none of which the engine loads."""
    return {"info": json.loads(pyodide["pyodide-lock.json"])["info"], "packages": {}}


def belongs_to(path: str, modules: Sequence[str]) -> bool:
    """Return whether a file of the standard library is part of one of the `modules` or packages."""
    return any(path == f"{name}.py" or path.startswith(f"{name}/") for name in modules)


def with_bytecode(files: Files, bytecode: Files) -> Files:
    """Return `files` sorted by path, with each compiled module in place of its source."""
    return dict(
        (f"{path}c", bytecode[path]) if path in bytecode else (path, files[path])
        for path in sorted(files)
    )


def archive(name: str, compress: Callable[[Files], bytes], files: Files) -> bytes:
    """Return `compress(files)`. The cache keeps only the latest archive of each name."""
    digest = hashlib.sha256(Path(__file__).read_bytes())  # This file defines the formats.
    digest.update(_index(files))
    for content in files.values():
        digest.update(content)
    key = digest.digest()
    if cached := disk_cache.read(f"archives/{name}", key):
        return cached
    compressed = compress(files)
    disk_cache.write(f"archives/{name}", compressed, key)
    return compressed


def _index(files: Files) -> bytes:
    return json.dumps([[path, len(content)] for path, content in files.items()]).encode()


def to_zip(files: Files, level: int = _COMPRESSION_LEVEL) -> bytes:
    """Return a ZIP archive that records neither the time nor the operating system."""
    output = io.BytesIO()
    method = zipfile.ZIP_DEFLATED if level else zipfile.ZIP_STORED
    with zipfile.ZipFile(output, "w") as zipped:
        for path, content in files.items():
            info = zipfile.ZipInfo(path)
            info.create_system = 0
            zipped.writestr(info, content, method, level)
    return output.getvalue()


def to_bundle(files: Files) -> bytes:
    """Return a gzipped bundle: a line of JSON with each file's path and size, then their contents.

    A browser unpacks this natively, much faster than Python in WebAssembly unpacks a ZIP archive.
    """
    content = b"".join([_index(files), b"\n", *files.values()])
    output = io.BytesIO()
    # Unlike `gzip.compress`, this writes the same header on every system and version of Python.
    with gzip.GzipFile(
        fileobj=output, mode="wb", compresslevel=_COMPRESSION_LEVEL, mtime=0
    ) as file:
        file.write(content)
    return output.getvalue()
