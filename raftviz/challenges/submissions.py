"""Finding students' files in a folder, and reading the commands out of them."""

from __future__ import annotations

import os
import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from raftviz import lessons, session
from raftviz.challenges.solutions import (
    MAX_SOLUTION_BYTES,
    Solution,
    SolutionError,
    parse_link,
    read_solution,
)
from raftviz.engine.journal import CommandLogItem
from raftviz.errors import Error, SessionError
from raftviz.session.schema import FORMAT
from raftviz.session.validation import validating
from raftviz.utils import files
from raftviz.utils.generators import finish
from raftviz.utils.program_name import program_name

MAX_DEPTH = 8
"""Maximum nesting of subfolders. It also ends a loop of Windows junctions."""

_SYSTEM_FILE = re.compile(r"\._.*|\.DS_Store|__MACOSX|Thumbs\.db|desktop\.ini|\.git", re.IGNORECASE)
_LINK = re.compile(r"#solution=([0-9]+\.[\w-]*|)", re.ASCII)
_ZIP_SIGNATURE = b"PK\x03\x04"


@dataclass(frozen=True, slots=True)
class Submission:
    """A file at `path`, or something in its place that `error` explains.

    `name` is its path within the folder that is being graded.
    """

    name: str
    path: str
    error: Error | None = None


@dataclass(frozen=True, slots=True)
class Attempt:
    """The solution in a file. If `from_start` is true, its commands include the setup."""

    solution: Solution
    from_start: bool = False


def find_submissions(folder: str, prefix: str = "") -> Iterator[Submission]:
    """Yield the contents of `folder` and its subfolders by name, without following links.

    Raise OSError if `folder` itself cannot be listed.
    """
    with os.scandir(folder) as listing:
        entries = sorted(listing, key=lambda entry: (entry.name.casefold(), entry.name))
    for entry in entries:
        if not _SYSTEM_FILE.fullmatch(entry.name):
            yield from _submissions_at(entry, prefix + entry.name)


def _submissions_at(entry: os.DirEntry[str], name: str) -> list[Submission]:
    try:
        if entry.is_symlink():
            error = Error(kind="grade.symlink")
        elif entry.is_file():
            return [Submission(name, entry.path)]
        elif not entry.is_dir():
            error = Error(kind="grade.special")  # Opening a named pipe would block.
        elif name.count("/") >= MAX_DEPTH:
            error = Error(kind="grade.deep", most=MAX_DEPTH)
        elif found := list(find_submissions(entry.path, f"{name}/")):
            return found
        else:
            error = Error(kind="grade.empty.folder")
    except OSError as failure:
        error = Error(kind="grade.unreadable", why=failure.strerror)
    return [Submission(name, entry.path, error)]


def read_attempt(path: str) -> Attempt:
    """Read a solution file, a text with a solution link, or a saved session.

    Raise Error if the file is none of these, and OSError if it cannot be read.
    """
    with open(path, "rb") as stream:
        raw = stream.read(MAX_SOLUTION_BYTES + 1)
    if raw.startswith(_ZIP_SIGNATURE):
        raise Error(kind="grade.zip")
    if len(raw) > MAX_SOLUTION_BYTES:
        raise SolutionError(kind="solution.bytes", most=MAX_SOLUTION_BYTES)
    try:
        text = files.decode(raw)
    except files.FileError:
        # A link is ASCII, so the encoding of the text around it does not matter.
        return _read_link(raw.decode("ascii", "replace"))
    if not text.strip():
        raise Error(kind="grade.empty.file")
    try:
        value = session.parse(text)
    except SessionError:
        if lessons.is_lesson_file(path) and not _LINK.search(text):
            # An exercise differs from its challenge in setup and goals, so a replay would mislead.
            raise Error(kind="grade.exercise", program=program_name()) from None
        return _read_link(text)
    if isinstance(value, dict) and value.get("format") == FORMAT:
        return _read_session(value)
    if isinstance(value, dict) and "raftviz_solution" in value:
        return Attempt(read_solution(value))
    return _read_link(text)


def _read_link(text: str) -> Attempt:
    links = set(_LINK.findall(text))
    if not links:
        raise SolutionError(kind="solution.format")
    if len(links) > 1:
        raise Error(kind="grade.links")
    return Attempt(parse_link(links.pop()))


def _read_session(value: object) -> Attempt:
    saved = finish(validating(value))
    # Only a replay on the student's own cluster could determine which commands precede a fork.
    if len(saved["branches"]) > 1:
        raise Error(kind="grade.branches")
    commands = [flatten(entry) for entry in saved["branches"][0]["log"]]
    return Attempt(Solution(saved.get("lesson", ""), commands), from_start=True)


def flatten(entry: CommandLogItem) -> dict[str, Any]:
    """Convert a command log entry to a solution's command."""
    timing = {key: value for key, value in entry.items() if key != "command"}
    return {**entry.get("command", {}), **timing}
