"""Compilation of Python modules for Pyodide, which starts much faster from bytecode."""

import base64
import hashlib
import json
import tempfile
from collections.abc import Mapping
from pathlib import Path

from raftviz.server.core import disk_cache
from raftviz.site import tools
from raftviz.site.runtime import PYODIDE

_COMPILER = Path(__file__).with_name("compile.mjs")


def compile_modules(sources: Mapping[str, bytes], pyodide: Mapping[str, bytes]) -> dict[str, bytes]:
    """Return the `.pyc` file of each source, by the source's path. `pyodide` holds the runtime's files.

    Each result is cached by content, so Node runs only for new or changed sources.
    """
    compiler = hashlib.sha256(PYODIDE.sha256.encode() + _COMPILER.read_bytes()).digest()
    entries = {
        path: f"bytecode/{hashlib.sha256(compiler + path.encode() + bytes(1) + source).hexdigest()}"
        for path, source in sources.items()
    }
    compiled = {path: code for path, entry in entries.items() if (code := disk_cache.read(entry))}
    missing = {path: source for path, source in sources.items() if path not in compiled}
    if missing:
        for path, code in _run_compiler(missing, pyodide).items():
            disk_cache.write(entries[path], code)
            compiled[path] = code
    return compiled


def _run_compiler(sources: Mapping[str, bytes], pyodide: Mapping[str, bytes]) -> dict[str, bytes]:
    request = json.dumps({path: source.decode("utf-8-sig") for path, source in sources.items()})
    with tempfile.TemporaryDirectory() as folder:
        for name, content in pyodide.items():
            Path(folder, name).write_bytes(content)
        output = tools.run([*tools.node(), str(_COMPILER), folder], stdin=request.encode())
    return {path: base64.b64decode(code) for path, code in json.loads(output).items()}
