"""Finding students' files in a folder, and reading the commands out of them."""

import os
import re
import zipfile
from collections.abc import Callable, Iterator, Sized
from dataclasses import dataclass
from itertools import islice

from raftviz.course import lessons
from raftviz.course.challenges import extraction
from raftviz.course.challenges.downloads import Member
from raftviz.course.challenges.extraction import MAX_SOLUTIONS
from raftviz.course.challenges.solutions import (
    MAX_SOLUTION_BYTES,
    Solution,
    SolutionError,
    inflate,
    parse_link,
    read_solution,
)
from raftviz.course.challenges.students import students_of
from raftviz.errors import Error, LessonError, SessionError
from raftviz.simulation import session
from raftviz.simulation.session.migrations import active_fixes
from raftviz.simulation.session.schema import FORMAT, SessionDocument
from raftviz.simulation.session.validation import iter_validate
from raftviz.utils import files
from raftviz.utils.generators import finish

MAX_DEPTH = 8
"""Maximum nesting of subfolders. It also ends a loop of Windows junctions."""

_DOCUMENT_PART = re.compile(r"(?:\.xml|\.rels|\.rdf|mimetype)\Z")
"""A part of an office document, which is an archive too."""

_PROGRAM = re.compile(r"\.(?:py|[cm]?js|ts|rb|sh|go|java|rs|c|cpp)\Z")


@dataclass(frozen=True, slots=True)
class Submission:
    """A file at `path`, or something in its place that `error` explains.

    `name` is its path within the folder or download that is being graded.
    """

    name: str
    path: str | Member
    error: Error | None = None


@dataclass(frozen=True, slots=True)
class Attempt:
    """The solution in a file. For a saved `run`, the commands are in its branches instead."""

    solution: Solution
    run: SessionDocument | None = None
    is_exercise: bool = False


def find_submissions(folder: str, prefix: str = "", depth: int = MAX_DEPTH) -> Iterator[Submission]:
    """Yield the contents of `folder` and its subfolders by name, without following links.

    Raise OSError if `folder` itself cannot be listed.
    """
    with os.scandir(folder) as listing:
        entries = sorted(listing, key=lambda entry: (entry.name.casefold(), entry.name))
    for entry in entries:
        if not extraction.SYSTEM_FILE.fullmatch(entry.name):
            yield from _submissions_at(entry, prefix + entry.name, depth)


def _submissions_at(entry: os.DirEntry[str], name: str, depth: int) -> list[Submission]:
    try:
        if entry.is_symlink():
            error = Error(kind="grade.symlink")
        elif entry.is_file():
            return [Submission(name, entry.path)]
        elif not entry.is_dir():
            error = Error(kind="grade.special")  # Opening a named pipe would block.
        elif name.count("/") >= depth:
            error = Error(kind="grade.deep", most=depth)
        elif found := list(find_submissions(entry.path, f"{name}/", depth)):
            return found
        else:
            error = Error(kind="grade.empty.folder")
    except OSError as failure:
        error = Error(kind="grade.unreadable", why=failure.strerror)
    return [Submission(name, entry.path, error)]


def read_attempts(path: str | Member) -> tuple[list[Attempt | Error], Error | None]:
    """Return the different solutions in a file, with an error for each that cannot be read.

    Also return an error if another part of the file may hold or link to one more solution.
    Raise Error if the file has none at all, and OSError if it cannot be read.
    """
    members = [(name, extraction.from_rtf(_decode(raw))) for name, raw in _read_members(path)]
    found: list[Attempt | Error] = []
    unjudged = []
    for name, text in members:
        attempts = list(islice(_attempts_in(text), MAX_SOLUTIONS + 1)) or _exercise_in(name, text)
        found += attempts
        _check_count(found)
        if not attempts and not _DOCUMENT_PART.search(name):
            unjudged.append(name)
    links = [error for _, text in members if (error := extraction.explain_link(text))]
    room_link = next((error for error in links if error.kind == "grade.room"), None)
    if not found:
        if members and not any(text.strip() for _, text in members):
            raise Error(kind="grade.empty.file")
        if any(lessons.is_lesson_file(name) for name, _ in members):
            raise Error(kind="grade.exercise")
        if not links and any(_PROGRAM.search(name) for name, _ in members):
            raise Error(kind="grade.program")
        raise room_link or next(iter(links), SolutionError(kind="solution.format"))
    distinct = list({repr(each): each for each in found}.values())
    runs = [each.run for each in distinct if isinstance(each, Attempt) and each.run]
    _check_count([branch for run in runs for branch in run["branches"]])
    if unjudged:
        return distinct, Error(kind="grade.members", names=", ".join(unjudged))
    return distinct, room_link


def _exercise_in(name: str, text: str) -> list[Attempt | Error]:
    """Return the commands of a lesson file as an attempt. The rest of the file is ignored."""
    if not (lessons.is_lesson_file(name) and text.strip()):
        return []
    try:
        lesson = lessons.loads(text, os.path.basename(name))
    except LessonError as error:
        return [error]
    if lesson.challenge:
        return []
    if (
        lesson.controls_messages
    ):  # Its commands are known only after a run on the student's cluster.
        return [Error(kind="grade.exercise.shorthand")]
    commands = [command for step in lesson.steps for command in step.do]
    return [Attempt(Solution(lesson.id, commands), is_exercise=True)]


def is_single_solution(path: str) -> bool:
    """Return whether a file holds one solution, and is not an archive.

    Raise Error if it is not an archive, and is too large or has several solutions.
    """
    with open(path, "rb") as stream:
        if stream.peek().startswith(extraction.ZIP_SIGNATURE) or zipfile.is_zipfile(stream):
            return False
    try:
        count = len(read_attempts(path)[0])
    except Error as error:
        if error.kind in ("grade.size", "grade.solutions", "grade.program", "solution.bytes"):
            raise Error.of(error, path) from None
        return False
    if count > 1:
        raise Error(kind="grade.several", where=path, count=count)
    return True


def _check_count(solutions: Sized) -> None:
    if len(solutions) > MAX_SOLUTIONS:
        raise Error(kind="grade.solutions", most=MAX_SOLUTIONS)


def _read_members(path: str | Member) -> list[tuple[str, bytes]]:
    """Return the name and content of each file in an archive, or else of the file itself."""
    if isinstance(path, Member):
        raw, path = path.read(extraction.MAX_ARCHIVE_BYTES + 1), path.name
    else:
        with open(path, "rb") as stream:
            raw = stream.read(extraction.MAX_ARCHIVE_BYTES + 1)
    is_cut = len(raw) > extraction.MAX_ARCHIVE_BYTES
    if not raw.startswith(extraction.ZIP_SIGNATURE):
        raw = extraction.without_images(raw)
        if is_cut or len(raw) > MAX_SOLUTION_BYTES:
            whole = extraction.MAX_ARCHIVE_BYTES // 2**20
            raise SolutionError(kind="grade.size", most=MAX_SOLUTION_BYTES, whole=whole)
        return [(path, raw)]
    if is_cut:
        raise extraction.archive_too_large()
    members = list(extraction.Unpacker().unpack(raw))
    if len(set(students_of([name for name, _ in members])) - {None}) > 1:
        raise Error(kind="grade.class")
    return members


def _decode(raw: bytes) -> str:
    # A link is ASCII, so the encoding of the text around it does not matter.
    return files.decode(raw, "replace")


def _attempts_in(text: str) -> Iterator[Attempt | Error]:
    """Yield the solution file or saved session that a text is, or else all that it contains."""
    if whole := _attempt(_read_json, text):
        yield whole
        return
    documents = list(islice(extraction.find_documents(text), MAX_SOLUTIONS + 1))
    _check_count(documents)
    for document in documents:
        if found := _attempt(_read_json, document):
            yield found
        elif not document and "raftviz" in text:
            yield _explain_damage(text)
    links = extraction.find_links(text)
    _check_count(links)
    for link, continuation in links.items():
        found = _attempt(_read_link, link + continuation)
        is_label = any(other != link and other.startswith(link) for other in links)
        if found and not (is_label and isinstance(found, Error)):
            yield found


def _attempt(read: Callable[[str], Attempt | None], text: str) -> Attempt | Error | None:
    try:
        return read(text)
    except Error as error:
        return error


def _read_json(text: str) -> Attempt | None:
    try:
        value = session.parse(text)
    except SessionError:
        return None
    if not isinstance(value, dict) or not (
        value.get("format") == FORMAT or "raftviz_solution" in value
    ):
        return None
    if len(text) > MAX_SOLUTION_BYTES:
        raise SolutionError(kind="solution.bytes", most=MAX_SOLUTION_BYTES)
    return _read_session(value) if value.get("format") == FORMAT else Attempt(read_solution(value))


def _explain_damage(text: str) -> Error:
    """Return the error for a text with a damaged solution. For a plain JSON file, it says where."""
    try:
        session.parse(text)
    except SessionError as error:
        if error.kind == "session.json" and text.lstrip().startswith("{"):
            return Error(kind="grade.json", why=error.params["why"])
    return SolutionError(kind="solution.format")


def _read_link(link: str) -> Attempt:
    # The compressed data marks its own end, so text after it matters only to Base64's length rule.
    if len(link.rpartition(".")[2]) % 4 == 1:
        link = link[:-1]
    if "." in link:
        return Attempt(parse_link(link))
    return _read_session(session.parse(_decode(inflate(link))))


def _read_session(value: object) -> Attempt:
    saved = finish(iter_validate(value))
    saved.pop("moment", None)  # Copies of a run are the same whichever event they open at.
    solution = Solution(saved.get("lesson", ""), [], tuple(active_fixes(saved["cluster"])))
    return Attempt(solution, saved)
