"""Advice for a user whose program may fail because of its confinement or its launcher."""

import os
from collections.abc import Mapping, Sequence
from pathlib import Path

from raftviz.lab.confinement import Paths

OUTSIDE_GO_MODULE = "lab.go.module"

_LAUNCHERS = {
    "cargo": "lab.confined.cargo",
    "uv": "lab.confined.uv",
    "mvn": "lab.confined.jar",
    "mvnw": "lab.confined.jar",
    "gradle": "lab.confined.jar",
    "gradlew": "lab.confined.jar",
    "snap": "lab.confined.snap",
}
"""The advice for each launcher that needs more than its installation, such as a writable cache."""


def confinement_advice(
    executable: str, paths: Paths, folders: Sequence[str]
) -> tuple[tuple[str, Mapping[str, object]], ...]:
    """Return the key and values of each line about a program's limits, the most specific first."""
    # The command of every snap is a link to `snap`.
    names = map(os.path.basename, (executable, os.path.realpath(executable)))
    launcher = next(filter(None, map(_LAUNCHERS.get, names)), None)
    home = "lab.confined.home" if paths.is_in_home else None
    limits = "lab.confined" if folders else "lab.confined.no_folder"
    return tuple((key, {"folders": folders}) for key in (launcher, home, limits) if key)


def folder_label(folder: Path) -> str:
    """Return a folder's name for a report, relative to the working folder if it is in there."""
    if not folder.is_relative_to(Path.cwd()):
        return f"“{folder}”"
    return f"“{'/'.join(('.', *folder.relative_to(Path.cwd()).parts))}/”"


def is_outside_go_module(command: Sequence[str]) -> bool:
    """Return whether `go run` names a module's package from a working folder that is in no module."""
    executable, *arguments = command
    if Path(executable).stem != "go" or arguments[:1] != ["run"] or "-C" in arguments:
        return False
    packages = map(Path, filter(os.path.isdir, arguments[1:]))
    return not _is_in_go_module(Path.cwd()) and any(map(_is_in_go_module, packages))


def _is_in_go_module(folder: Path) -> bool:
    folder = folder.resolve()
    return any(
        os.path.isfile(each / name)
        for each in (folder, *folder.parents)
        for name in ("go.mod", "go.work")
    )
