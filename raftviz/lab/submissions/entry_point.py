"""Finding the program among a student's files, and the folder in which to run it."""

import posixpath
import re
import shutil
import sys
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import PurePosixPath

from raftviz.errors import Error
from raftviz.lab.command import INTERPRETERS
from raftviz.utils.shell import as_operand

_SKELETON = "my_raft"
_SCRIPT_SUFFIXES = (".py", *INTERPRETERS)
_COMPILED_SUFFIXES = (".go", ".java", ".jar", ".kt", ".rs", ".c", ".cpp", ".cs", ".ts", ".hs")
_MAX_NAMES = 5

_NEVER_THE_NODE = re.compile(
    r"(?:\A|/)(?:\.[^/]+|node_modules|tests?|lab-failures)/"
    r"|(?:\A|/)(?:test_[^/]*|[^/]*[._](?:test|spec|config)|__init__|conftest|setup)\.\w+\Z"
)
_READS_INPUT = re.compile(
    rb"sys\.stdin|process\.stdin|import .*\bstdin\b|readFileSync\(0|\$stdin|STDIN|while .*\bread\b"
)
_IMPORT = re.compile(rb"(?m)^[ \t]*(?:import|from|source|\.) .*|\b(?:require|from ['\"]).*")
_HANDLER = re.compile(rb"(?m)^[ \t]+def handle\(")
_RAFT_PACKAGE = re.compile(rb"(?m)^package raft")
_MAIN_PACKAGE = re.compile(rb"(?m)^package main\b")
_PYTHON_IMPORT = re.compile(rb"(?m)^[ \t]*(?:from|import) +(\.|\w+\.?)")


@dataclass(frozen=True, slots=True)
class EntryPoint:
    """A `command`, or else the path of an `mit` solution, to run in a `folder` of the submission."""

    folder: str
    command: tuple[str, ...] = ()
    mit: str | None = None
    is_certain: bool = True
    """False if this may not be the student's node, so that earning no point proves nothing."""
    unused: str = ""
    """A file in a compiled language that may be the student's real program, or a part of it."""


def find_entry_point(
    contents: Mapping[str, bytes], command: Sequence[str], mit: str | None
) -> EntryPoint:
    """Return how to run a submission. Raise Error if it has no program, or several.

    The teacher's `command` or `mit` path applies to each submission that has the files for it.
    """
    if mit is not None and _has_mit_raft(contents):
        return _mit_solution(contents, mit)
    if command and (found := _for_command(contents, command)):
        return found
    return _script(contents, command)


def _has_mit_raft(contents: Mapping[str, bytes]) -> bool:
    """Return whether there is a Raft library in Go, as opposed to a program like `my_raft.go`."""
    return any(
        _RAFT_PACKAGE.search(text) or (name.endswith("raft.go") and not _MAIN_PACKAGE.search(text))
        for name, text in contents.items()
        if name.endswith(".go")
    )


def _mit_solution(contents: Mapping[str, bytes], path: str) -> EntryPoint:
    path = posixpath.normpath(path)
    folder = _outer_folder(contents, ()) if path == "." else _folder_with(contents, [path])
    if folder is None:
        raise Error(kind="lab.grade.lacks", names=[path])
    return EntryPoint(folder, mit=path)


def _for_command(contents: Mapping[str, bytes], command: Sequence[str]) -> EntryPoint | None:
    if paths := _named_files(command):
        folder = _folder_with(contents, paths)
        if folder is None:
            return None
        named = [str(PurePosixPath(folder, path)) for path in paths]
        return EntryPoint(folder, tuple(command), unused=_unnamed_go_file(contents, named))
    # A command such as `npm start` does not show which files it needs.
    words = re.findall(r"[\w-]+", " ".join(command))
    return EntryPoint(_outer_folder(contents, words), tuple(command), is_certain=False)


def _unnamed_go_file(contents: Iterable[str], named: Sequence[str]) -> str:
    """Return a file that `go run my_raft.go` would leave out of the package, or "" if there is none."""
    packages = {posixpath.dirname(name) for name in named if name.endswith(".go")}
    sources = (name for name in contents if name.endswith(".go") and not name.endswith("_test.go"))
    others = (name for name in sources if name not in named)
    return next((name for name in others if posixpath.dirname(name) in packages), "")


def _named_files(command: Sequence[str]) -> list[str]:
    """Return the relative paths in a command, such as `./node` or the file of `my_raft.py:Node`."""
    words = (re.sub(r"(?<=\.py):\w+\Z", "", word) for word in command)
    paths = (
        posixpath.normpath(word)
        for word in words
        if "/" in word or word.endswith((*_SCRIPT_SUFFIXES, *_COMPILED_SUFFIXES))
    )
    return [path for path in paths if not re.search(r"\A[-/]|\A\.\Z|[:*]", path)]


def _folder_with(contents: Iterable[str], paths: Sequence[str]) -> str | None:
    """Return the folder that has all of these relative paths, if any. Raise Error for several."""
    names = {str(each) for name in map(PurePosixPath, contents) for each in (name, *name.parents)}
    folders = sorted(
        folder
        for folder in names
        if "node_modules" not in folder
        and all(str(PurePosixPath(folder, path)) in names for path in paths)
    )
    if len(folders) > 1:
        raise _several(str(PurePosixPath(folder, paths[0])) for folder in folders)
    return next(iter(folders), None)


def _outer_folder(contents: Iterable[str], named: Sequence[str]) -> str:
    """Return the folder around all of the files, but stop above one whose name the command uses."""
    parts = posixpath.commonpath([posixpath.dirname(name) for name in contents] or [""]).split("/")
    stop = next((index for index, part in enumerate(parts) if part in named), len(parts))
    return "/".join(parts[:stop]) or "."


def _script(contents: Mapping[str, bytes], command: Sequence[str]) -> EntryPoint:
    """Return the one script that is not a helper module, a test or a tool."""
    own = {name: text for name, text in contents.items() if not _NEVER_THE_NODE.search(name)}
    scripts = {name: text for name, text in own.items() if name.endswith(_SCRIPT_SUFFIXES)}
    compiled = next((name for name in own if name.endswith(_COMPILED_SUFFIXES)), "")
    if not scripts:
        if _has_mit_raft(contents):
            raise Error(kind="lab.grade.mit")
        if command:
            raise Error(kind="lab.grade.lacks", names=_named_files(command))
        raise (
            Error(kind="lab.grade.language", where=compiled)
            if compiled
            else Error(kind="lab.grade.none")
        )
    mains = _without_helpers(scripts)
    nodes = [name for name in mains if _looks_like_a_node(name, scripts[name])]
    if len(nodes or mains) != 1:
        raise _several(nodes or mains or scripts)
    (name,) = nodes or mains
    if _HANDLER.search(scripts[name]) and not any(map(_READS_INPUT.search, scripts.values())):
        raise Error(kind="lab.grade.handler", where=name, file=posixpath.basename(name))
    if package := _package_to_import(PurePosixPath(name), scripts[name], contents):
        module = ".".join(PurePosixPath(name).relative_to(package.parent).with_suffix("").parts)
        # A project may instead declare a function to call, so that its module does nothing alone.
        is_certain = bool(nodes) and (b"__main__" in scripts[name] or module.endswith(".__main__"))
        python = (sys.executable, "-m", module)
        return EntryPoint(str(package.parent), python, is_certain=is_certain, unused=compiled)
    folder = _outer_folder(contents, ())
    file = as_operand(str(PurePosixPath(name).relative_to(folder)))
    interpreter = INTERPRETERS.get(PurePosixPath(name).suffix)
    if interpreter and not shutil.which(interpreter):
        raise Error(kind="lab.grade.interpreter", where=name, name=interpreter)
    words = (interpreter, file) if interpreter else (file,)
    return EntryPoint(folder, words, is_certain=bool(nodes) or len(contents) == 1, unused=compiled)


def _package_to_import(
    script: PurePosixPath, text: bytes, names: Collection[str]
) -> PurePosixPath | None:
    """Return the Python package that a script is in and imports from, so that it needs `-m`."""
    package = None
    for folder in script.parents:
        if not folder.name.isidentifier() or str(folder / "__init__.py") not in names:
            break
        package = folder
    if package is None or script.suffix != ".py":
        return None
    imported = _PYTHON_IMPORT.findall(text)
    if b"." in imported or f"{package.name}.".encode() in imported:
        return package
    # In raft/main.py, `import raft` means raft/raft.py if that exists.
    is_shadowed = str(script.with_stem(package.name)) in names
    return package if package.name.encode() in imported and not is_shadowed else None


def _without_helpers(scripts: Mapping[str, bytes]) -> list[str]:
    """Return the scripts that no other imports, and the imported nodes that can also run alone."""
    importers: dict[bytes, set[str]] = {}
    for name, text in scripts.items():
        for word in re.findall(rb"[\w\x80-\xff-]+", b" ".join(_IMPORT.findall(text))):
            importers.setdefault(word, set()).add(name)

    def is_helper(name: str, text: bytes) -> bool:
        stem = PurePosixPath(name).stem.encode(errors="replace")
        runs_alone = b"__main__" in text and _READS_INPUT.search(text)
        return bool(importers.get(stem, set()) - {name}) and not runs_alone

    return [name for name, text in scripts.items() if not is_helper(name, text)]


def _looks_like_a_node(name: str, text: bytes) -> bool:
    return PurePosixPath(name).stem.startswith(_SKELETON) or bool(_READS_INPUT.search(text))


def _several(names: Iterable[str]) -> Error:
    return Error(kind="lab.grade.several", names=list(names)[:_MAX_NAMES])
