"""All scripts of a page in two answers: a browser asks twice, and not a hundred and sixty times.

The first has what the page needs at once. The second has what only `import()` names, and is fetched when the first
of these modules is asked for; see `static/js/lib/idle.js` for when that is.

A module becomes a function that is called when it is first asked for, so each runs once and in the order in
which modules run. This knows the forms in which our modules write imports and exports, and no others: `joined`
refuses what it does not know. What is vendored has forms of its own and stays a module.
"""

from __future__ import annotations

import hashlib
import posixpath
import re
from collections.abc import Callable, Collection, Iterable, Mapping
from pathlib import Path
from typing import NamedTuple

from raftviz.server.http.lean_scripts import dense, lean
from raftviz.server.http.script_imports import LATER, imports

_IMPORT = re.compile(r"^import\s+(?:\{([^}]*)\}\s*from\s*)?'(\.{1,2}/[^']+)';[ \t]*$", re.MULTILINE)
_EXPORT = re.compile(
    r"^export\s+((?:async\s+)?function\*?|const|class)\s+([A-Za-z_$][\w$]*)", re.MULTILINE
)
_VENDORED = re.compile(r"""(?<=/)vendor/[\w./-]+\.(?:js|woff2)(?=['"])""")
"""A vendored file that a script names, from wherever it lies."""

_NOTHING = re.compile(r"^export \{\};[ \t]*$", re.MULTILINE)
_UNKNOWN = re.compile(r"^(?:import|export)\b.*$", re.MULTILINE)

_HEAD = """const $made = {};
const $module = (name) => ($made[name] ??= $modules[name]());
"""

_NOTHING_LATER = "const $later = async (name) => $module(name);\n"

_SECOND_PART = """let $tries = 0;
let $coming = null;
const $fetched = () =>
  ($coming ??= import(`ADDRESS&try=${$tries++}`).then(
    ({ modules }) => Object.assign($modules, modules($module, $later)),
    (error) => {
      $coming = null;
      throw error;
    },
  ));
const $later = async (name) => {
  if (!$modules[name]) await $fetched();
  return $module(name);
};
"""
"""Fetches the second part once. After a failure the next who asks tries again, at another address: some browsers
remember that a module could not be fetched.
"""


class Bundle(NamedTuple):
    """All scripts of a page."""

    at_once: str
    later: str
    """Empty if there are none."""


def bundle(static: Path, entry: str, named: Callable[[str], str] = str) -> Bundle:
    """Return the script `js/<entry>` with all that it needs. `named` puts the version to the path of a vendored
    file.
    """
    names = imports(static, entry, later=True)
    scripts = {name: lean((static / name).read_bytes()).decode() for name in names}

    def finished(script: str) -> str:
        return _VENDORED.sub(lambda found: named(found[0]), dense(script))

    return joined(names[0], scripts, finished)


def joined(entry: str, scripts: Mapping[str, str], finished: Callable[[str], str] = str) -> Bundle:
    """Return modules that together do what `entry` does, each as `finished` makes it.

    `scripts` are the entry and all that it imports, at once or later, by their paths; of those that are
    vendored only the path is used. They are to be sent from where the entry lies. Raises ValueError where a
    script has a form of import or export that is not ours.
    """
    folder = posixpath.dirname(entry)
    vendored = {
        name: f"$vendored{i}"
        for i, name in enumerate(filter(_is_vendored, _needed(scripts, scripts)))
    }

    def head(names: Collection[str]) -> str:
        return "".join(
            f'import * as {vendored[name]} from "{posixpath.relpath(name, folder)}";\n'
            for name in filter(_is_vendored, _needed(names, scripts))
        )

    def functions(names: Iterable[str]) -> str:
        parts = []
        for name in names:
            body, exported = _body(name, scripts[name], vendored, folder)
            parts.append(f'"{name}"() {{\n{body}\nreturn {{ {", ".join(exported)} }};\n}},\n')
        return "".join(parts)

    first = _at_once(entry, scripts)
    second = [name for name in scripts if name not in first and not _is_vendored(name)]
    later, fetching = "", _NOTHING_LATER
    if second:
        later = finished(
            f"{head(second)}export const modules = ($module, $later) => ({{\n{functions(second)}}});\n"
        )
        version = hashlib.sha256(later.encode()).hexdigest()[:12]
        address = f"./{posixpath.basename(entry)}?later={version}"
        fetching = _SECOND_PART.replace("ADDRESS", address)
    modules = functions(name for name in first if name != entry)
    last, _ = _body(entry, scripts[entry], vendored, folder)
    at_once = f"{head(first)}{_HEAD}{fetching}const $modules = {{\n{modules}}};\n{{\n{last}\n}}\n"
    return Bundle(finished(at_once), later)


def _at_once(entry: str, scripts: Mapping[str, str]) -> list[str]:
    """Return the entry and all of ours that it imports at once, in the order of `scripts`."""
    found: set[str] = set()
    rest = [entry]
    while rest:
        name = rest.pop()
        if name not in found and not _is_vendored(name):
            found.add(name)
            rest += _needed([name], scripts)
    return [name for name in scripts if name in found]


def _needed(names: Iterable[str], scripts: Mapping[str, str]) -> list[str]:
    """Return what scripts import at once, each once."""
    found = (
        _from(name, path)
        for name in names
        if not _is_vendored(name)
        for _, path in _IMPORT.findall(scripts[name])
    )
    return list(dict.fromkeys(found))


def _is_vendored(name: str) -> bool:
    return name.startswith("vendor/")


def _from(name: str, path: str) -> str:
    """Return the module that a module names by a path from where it lies."""
    return posixpath.normpath(posixpath.join(posixpath.dirname(name), path))


def _body(name: str, text: str, vendored: Mapping[str, str], folder: str) -> tuple[str, list[str]]:
    """Return what stands inside the function of a module, and the names that it gives away. What is
    vendored and named by `import()` is fetched then, from `folder`.
    """

    def later(found: re.Match[str]) -> str:
        where = _from(name, found[1])
        if _is_vendored(where):
            return f'import("{posixpath.relpath(where, folder)}")'
        return f'$later("{where}")'

    def imported(found: re.Match[str]) -> str:
        where = _from(name, found[2])
        source = vendored.get(where) or f'$module("{where}")'
        if found[1] is None:
            return f"{source};"
        names = re.sub(r"([\w$]+)\s+as\s+([\w$]+)", r"\1: \2", found[1])
        return f"const {{{names}}} = {source};"

    exported = [each[1] for each in _EXPORT.findall(text)]
    text = LATER.sub(later, text)
    text = _EXPORT.sub(lambda found: f"{found[1]} {found[2]}", text)
    text = _NOTHING.sub("", _IMPORT.sub(imported, text))
    unknown = _UNKNOWN.search(text)
    if unknown:
        raise ValueError(
            f"{name}: `{unknown[0]}` is no form of import or export that is known here"
        )
    return text, exported
