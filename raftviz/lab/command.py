"""Turning the user's command into the arguments of a process. No shell is involved."""

import os
import shutil
import sys
from collections.abc import Sequence

from raftviz.errors import Error
from raftviz.lab import class_runner
from raftviz.utils.shell import as_operand, quote

WRAPPER = "RAFTVIZ_LAB_WRAPPER"
"""The setting for a command through which all of the user's code runs, such as `setpriv`."""

INTERPRETERS = {".js": "node", ".mjs": "node", ".cjs": "node", ".sh": "sh", ".rb": "ruby"}


def resolve_command(command: Sequence[str]) -> tuple[str, ...]:
    """Return `command` with the absolute path of its executable. Raise Error if there is none.

    `my_raft.py` runs with this Python, and `my_raft.py:Node` runs that class.
    """
    if not command or not command[0]:
        raise Error(kind="program.none")
    name, *arguments = command
    file, _, class_name = name.rpartition(":")
    if file.endswith(".py") and class_name.isidentifier() and not arguments:
        return sys.executable, "-P", class_runner.__file__, _script(file), class_name
    if name.endswith(".py") and (os.path.exists(name) or not shutil.which(name)):
        return sys.executable, _script(name), *arguments
    if found := shutil.which(name):
        return os.path.abspath(found), *arguments
    raise _explain(name)


def wrap_command(command: Sequence[str]) -> tuple[str, ...]:
    """Return `command` behind the wrapper, if one is set. Raise Error if that does not exist."""
    wrapper = os.environ.get(WRAPPER, "").split()
    return (*resolve_command(wrapper), *command) if wrapper else tuple(command)


def _script(file: str) -> str:
    if not os.path.isfile(file):
        raise Error(kind="program.missing", where=file)
    return os.path.abspath(file)


def _explain(name: str) -> Error:
    """Return the error that explains why `name` is not an executable."""
    suffix = os.path.splitext(name)[1]
    if os.path.isdir(name):
        return Error(kind="program.folder", where=name)
    if not os.path.exists(name):
        return Error(kind="program.spaces" if " " in name else "program.missing", where=name)
    file = quote(as_operand(name))
    if suffix == ".go":
        return Error(kind="program.source", where=name, name=file)
    if os.access(name, os.X_OK) and os.name == "posix":
        return Error(kind="program.local", where=name, name=quote(name))
    if suffix in INTERPRETERS:
        return Error(kind="program.script", where=name, command=f"{INTERPRETERS[suffix]} {file}")
    return Error(kind="program.mode", where=name, name=file)
