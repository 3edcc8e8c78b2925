"""An importer that reads the engine's modules straight from a bundle.

Pyodide's file system is slow, so `static/js/site/boot.js` does not unpack the modules into files
that Python would then have to find and open. `zipimport` is no help, because it loads each twice.

This file runs only in the engine, as a top-level module, before raftviz can be imported.
"""

import json
import os
import sys
from collections.abc import Callable
from functools import partial
from importlib.machinery import ModuleSpec, SourcelessFileLoader


class _Loader(SourcelessFileLoader):
    """Loader for one module of a bundle. Its `path` still leads to the package's data files."""

    def __init__(self, name: str, path: str, read: Callable[[], bytes]) -> None:
        super().__init__(name, path)
        self._read = read

    def get_data(self, path: str) -> bytes:
        """Return the module's bytecode, or the contents of another file."""
        return self._read() if path == self.path else super().get_data(path)


class _Finder:
    """Finder for the modules of one bundle."""

    def __init__(self, root: str, descriptor: int, places: dict[str, list[int]]) -> None:
        self._root = root
        self._descriptor = descriptor
        self._places = places

    def find_spec(self, name: str, _path: object, _target: object = None) -> ModuleSpec | None:
        """Return the spec of the module `name`, or None if the bundle does not have it."""
        stem = name.replace(".", "/")
        is_package = f"{stem}/__init__.pyc" in self._places
        file = f"{stem}/__init__.pyc" if is_package else f"{stem}.pyc"
        if file not in self._places:
            return None
        offset, size = self._places[file]
        path = f"{self._root}/{file}"
        loader = _Loader(name, path, partial(os.pread, self._descriptor, size, offset))
        spec = ModuleSpec(name, loader, origin=path)
        spec.has_location = True
        if is_package:
            spec.submodule_search_locations = [f"{self._root}/{stem}"]
        return spec


def add_bundle(root: str, bundle: str, places_json: str) -> None:
    """Make the modules in the file `bundle` importable, as if they were in the folder `root`.

    `places_json` has the offset and size of each module, by its path below `root`. The bundle stays
    open but is unlinked, so that the next one can have its name.
    """
    sys.meta_path.insert(0, _Finder(root, os.open(bundle, os.O_RDONLY), json.loads(places_json)))
    os.unlink(bundle)
