"""Finding the files that a command needs: its interpreter's or compiler's, and its program's.

A submission controls the files in its folder, so they must not widen what it can read. For example,
a link from `src` to the grader's home folder does not count as the program's folder.

A program gets the folder of each file that belongs to it, including its package.json, go.mod
or pyproject.toml. The home folder and those above it never count, so there it gets only these files.
"""

import json
import os
import re
import shutil
import site
import subprocess
import sys
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from itertools import pairwise
from pathlib import Path

from raftviz.lab import class_runner
from raftviz.lab.command import resolve_command
from raftviz.lab.confinement import Paths, exposes_home

_INSTALLATION = ("bin", "lib", "lib64", "libexec", "conf", "pyvenv.cfg", "ssl/openssl.cnf")
"""The parts of an installation. Its whole folder could be `~` or `~/.local`, which hold private data."""

_ENV_SHEBANG = re.compile(rb"#! ?/usr/bin/env +(?:-S +)?([\w.+-]+)\s")
_NODE_SUFFIXES = (".js", ".mjs", ".cjs", ".ts", ".mts", ".cts")
_GO_SETTINGS = ("GOROOT", "GOMODCACHE", "GOENV", "GOMOD", "GOWORK", "GOCACHE")


def needed_paths(command: Sequence[str], variables: Mapping[str, str]) -> Paths:
    """Return the paths for a command as the user gave it, which runs with these `variables`."""
    executable, *arguments = resolve_command(command)
    interpreter = _script_interpreter(executable)
    tools = [Path(class_runner.__file__), Path(site.getusersitepackages())]
    for each in filter(None, (executable, interpreter)):
        tools += _installation(Path(each))

    start = _working_folder(executable, arguments)
    sources = _named_paths(arguments, start)
    is_tool = os.sep not in command[0] or executable == sys.executable
    # PATH leads to an activated `.venv`. A tool that is given no path works on the working folder.
    named = shutil.which(command[0]) or command[0]
    pyproject = _pyproject_of_venv(named, sources or [start if is_tool else Path(executable)])
    if not is_tool:
        sources.append(Path(executable))
    else:  # A tool need not be in a `bin` folder.
        tools += [Path(executable), Path(executable).resolve().parent]
    if not sources or "-m" in arguments:  # Python looks for a module in the working folder.
        sources.append(start)
    if pyproject:
        sources.append(pyproject)
    sources = [source for source in sources if not _is_redirected(_folder_of(source))]

    is_node = Path(interpreter).name == "node" if interpreter else command[0] == "node"
    scripts = [source for source in sources if is_node or source.suffix in _NODE_SUFFIXES]
    sources += filter(None, map(_nearest_package_json, scripts))
    writable: list[str] = []
    if _is_go_run(executable, arguments) and (go := _go_settings(executable, start, variables)):
        tools += (Path(go[name]) for name in ("GOROOT", "GOMODCACHE", "GOENV") if go[name])
        # Outside a module, GOMOD is /dev/null, which is not a regular file.
        sources += filter(Path.is_file, (Path(go["GOMOD"]), Path(go["GOWORK"])))
        writable.append(go["GOCACHE"])

    folders = list(map(_folder_of, sources))
    # The files matter where their folder is the home folder. A link could lead to any file there.
    files = [source for source in sources if not source.is_symlink()]
    readable = [str(path) for path in (*tools, *folders, *files) if not exposes_home(path)]
    return Paths(tuple(readable), tuple(writable), any(map(exposes_home, folders)))


def program_folders(command: Sequence[str], paths: Paths) -> list[Path]:
    """Return the outermost folders among `paths` that belong to the program, not to its toolchain."""
    executable, *arguments = resolve_command(command)
    start = _working_folder(executable, arguments)
    own = [start, Path(os.path.abspath(command[0])), *_named_paths(arguments, start)]
    readable = map(Path, filter(os.path.isdir, paths.readable))
    folders = {folder for folder in readable if any(each.is_relative_to(folder) for each in own)}
    return sorted(folder for folder in folders if folders.isdisjoint(folder.parents))


def _named_paths(arguments: Sequence[str], start: Path) -> list[Path]:
    """Return the files and folders that the arguments name, relative to the folder `start`."""
    paths = []
    for previous, argument in pairwise(["", *arguments]):
        words = [argument]
        if previous in ("-cp", "-classpath", "--class-path"):  # Java's, such as `out:lib/*`
            words = [entry.removesuffix("*") for entry in argument.split(os.pathsep)]
        for word in filter(None, words):
            path = os.path.abspath(start / word)
            # A plain word, such as `run`, is not a file.
            is_file = os.path.isfile(path) and ("." in word or os.sep in word)
            if (is_file or os.path.isdir(path)) and word != class_runner.__file__:
                paths.append(Path(path))
    return paths


def _folder_of(path: Path) -> Path:
    """Return the folder that is or holds `path`."""
    return path if path.is_dir() else path.parent


def _is_redirected(folder: Path) -> bool:
    """Return whether a link inside the working folder leads to `folder`."""
    return folder.is_relative_to(Path.cwd()) and folder.resolve() != folder


def _nearest_package_json(script: Path) -> Path | None:
    """Return the package.json that applies to a script. Node exits if it cannot read that file."""
    folder = _folder_of(script).resolve()
    candidates = (each / "package.json" for each in (folder, *folder.parents))
    return next(filter(Path.is_file, candidates), None)


def _pyproject_of_venv(name: str, sources: Sequence[Path]) -> Path | None:
    """Return the pyproject.toml of the project whose `.venv` has the command `name`, if any.

    A program that lies elsewhere only borrows the interpreter, perhaps from a grader's project.
    """
    venv = Path(os.path.abspath(name)).parent.parent
    pyproject = venv.parent / "pyproject.toml"
    if venv.name != ".venv" or not pyproject.is_file():
        return None
    is_borrowed = not any(source.is_relative_to(venv.parent) for source in sources)
    return None if is_borrowed else pyproject


def _installation(executable: Path) -> Iterator[Path]:
    """Yield the installation of an executable, of its link's target, and of a venv's base Python."""
    folders = [executable.parent, executable.resolve().parent]
    with suppress(OSError):
        settings = (executable.parent.parent / "pyvenv.cfg").read_text("utf-8", "replace")
        homes = map(Path, re.findall(r"^home *= *(.*)", settings, re.MULTILINE))
        # A submission can bring this file, so it counts only if it names a Python installation.
        folders += (home for home in homes if home.name == "bin" and any(home.glob("python*")))
    for folder in folders:
        if folder.name == "shims":  # A version manager, such as pyenv, keeps its versions nearby.
            yield folder.parent
        elif folder.name == "bin":
            parts = (folder.parent.resolve() / name for name in _INSTALLATION)
            yield from (part for part in parts if part.resolve() == part)


def _script_interpreter(executable: str) -> str | None:
    """Return the interpreter on PATH that a script names, as in `#!/usr/bin/env node`."""
    with suppress(OSError), open(executable, "rb") as file:
        if shebang := _ENV_SHEBANG.match(file.readline(200)):
            return shutil.which(shebang[1].decode())
    return None


def _is_go_run(executable: str, arguments: Sequence[str]) -> bool:
    return Path(executable).name == "go" and "run" in arguments


def _working_folder(executable: str, arguments: Sequence[str]) -> Path:
    """Return the folder in which a command works, which Go's option `-C` can change."""
    if not _is_go_run(executable, arguments):
        return Path.cwd()
    folders = (argument for previous, argument in pairwise(arguments) if previous == "-C")
    return Path(os.path.abspath(next(folders, os.curdir)))


def _go_settings(go: str, folder: Path, variables: Mapping[str, str]) -> dict[str, str]:
    """Ask Go for its installation, the module of `folder` and its build cache."""
    try:
        command = [go, "env", "-json", *_GO_SETTINGS]
        output = subprocess.check_output(
            command, cwd=folder, env=variables, stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL
        )
        settings: dict[str, str] = json.loads(output)
        if os.path.isabs(settings["GOCACHE"]):  # Go could not create it once it is confined.
            os.makedirs(settings["GOCACHE"], exist_ok=True)
    except OSError, ValueError, subprocess.CalledProcessError:
        return {}  # `go run` fails in the same way, and the report shows its message.
    return settings
