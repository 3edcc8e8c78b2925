"""The output folder of `lab grade`: the table of grades, and a folder for each student.

A hidden index records each student's row, and the checksums of the files in their folder. So a later
run can skip an unchanged submission, and can tell its own files from the teacher's.
"""

import hashlib
import itertools
import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from pathlib import Path

import msgspec

from raftviz.cli.outputs import Source, TableOutput
from raftviz.course.challenges.gradebook import share_of
from raftviz.course.challenges.grading import printable
from raftviz.course.challenges.students import Student
from raftviz.errors import Error, format_user_value
from raftviz.utils import files
from raftviz.utils.spreadsheet import to_csv

REPORT = "report.txt"
FORMAT = 1

_INDEX = ".lab-grade.raftviz"
_NOT_APPLICABLE = "n/a"
_MAX_DETAILS = 500


class Row(msgspec.Struct, frozen=True):
    """A student's latest result. `points` and `details` are as in `Outcome`."""

    student: Student
    points: dict[int, int | None]
    details: str
    program: str = ""
    fingerprint: str = ""
    """The checksum of the submission that was tested."""
    files: dict[str, str] = {}
    """The checksum of each file that was written to the student's folder."""

    @property
    def total(self) -> int | None:
        """The sum of the points, or None if the submission needs a review."""
        return None if None in self.points.values() else sum(filter(None, self.points.values()))

    def score(self, maximum: float) -> float | None:
        """Return the passed stages' share of `maximum`, or None if there is no grade."""
        return None if self.total is None else share_of(maximum, self.total / len(self.points))


class _Index(msgspec.Struct):
    format: int
    settings: str
    """The options and the version of raftviz with which all rows were graded."""
    rows: dict[str, Row]


class Results:
    """The folder `path`, for a run with these `stages` and `settings`. Raises Error if it is unusable."""

    def __init__(self, path: Path, stages: Sequence[int], settings: str, force: bool) -> None:
        if path.exists() and not path.is_dir():
            raise Error(
                kind="lab.grade.output", where="--output", name=format_user_value(str(path))
            )
        self._path, self._stages, self._settings = path, stages, settings
        self.grades = TableOutput(str(path / "grades.csv"), Source(), force)
        self.gradebook = TableOutput(str(path / "gradebook.csv"), Source(), force)
        files.check_writable_folder(str(path))
        if path.exists():
            self.grades.check()
        earlier = self._read_index()
        self._has_same_settings = earlier.settings == settings
        self.rows = {name: row for name, row in earlier.rows.items() if (path / name).is_dir()}
        """The rows by the name of the student's folder. Deleting a folder removes its row."""

    def _read_index(self) -> _Index:
        path = self._path / _INDEX
        try:
            index = msgspec.json.decode(path.read_bytes(), type=_Index)
        except FileNotFoundError:
            return _Index(FORMAT, "", {})
        except OSError, msgspec.DecodeError:
            index = None
        if index is None or index.format != FORMAT:
            raise Error(kind="lab.grade.index", where=str(path))
        return index

    def is_current(self, folder: str, fingerprint: str) -> bool:
        """Return whether this same submission already has a grade, and all of its files."""
        row = self.rows.get(folder)
        if row is None or row.total is None or not self._has_same_settings:
            return False
        has_files = all((self._path / folder / name).is_file() for name in row.files)
        return row.fingerprint == fingerprint and has_files

    def begin(self, waiting: Mapping[str, Student], present: Collection[str], note: str) -> None:
        """Clear the grades of the `waiting` students, so that an interrupted run leaves no old one.

        The rows of students who are not `present` stay. Raise Error if their settings differ.
        """
        if not self._has_same_settings and (absent := self.rows.keys() - set(present)):
            raise Error(kind="lab.grade.mixed", where=str(self._path), count=len(absent))
        _make_folder(self._path)
        if self.gradebook.is_unedited():
            Path(self.gradebook.name).unlink()
        for folder, student in waiting.items():
            written = self.rows[folder].files if folder in self.rows else {}
            self.rows[folder] = Row(
                _storable(student), dict.fromkeys(self._stages), note, files=written
            )
        self._save()

    def add(self, folder: str, row: Row, contents: Mapping[str, bytes]) -> list[Path]:
        """Replace a student's row and files. Return the earlier files that stay, being edited."""
        path = self._path / folder
        _make_folder(path)
        kept = _clear(path, self.rows[folder].files, contents)
        files.write_all({str(path / name): content for name, content in contents.items()})
        self.rows[folder] = msgspec.structs.replace(
            row,
            student=_storable(row.student),
            details=printable(re.sub(r"\s+", " ", row.details))[:_MAX_DETAILS],
            program=printable(row.program),
            files={name: _checksum(content) for name, content in contents.items()},
        )
        self._save()
        return kept

    def _save(self) -> None:
        self.rows = dict(sorted(self.rows.items(), key=lambda pair: pair[0].casefold()))
        index = msgspec.json.encode(_Index(FORMAT, self._settings, self.rows))
        files.write_all({str(self._path / _INDEX): index}, force=True)
        stages = [f"stage{stage}" for stage in self._stages]
        header = ("student", "id", *stages, "total", "possible", "program", "details", "folder")
        self.grades.write(to_csv([header, *itertools.starmap(self._cells, self.rows.items())]))

    def _cells(self, folder: str, row: Row) -> Iterable[str | int | None]:
        points = [row.points.get(stage, _NOT_APPLICABLE) for stage in self._stages]
        name, number, _ = row.student
        return name, number, *points, row.total, len(row.points), row.program, row.details, folder


def _clear(folder: Path, written: Mapping[str, str], needed: Collection[str]) -> list[Path]:
    """Remove the unedited files of an earlier run, and rename any other whose name is `needed`."""
    kept = []
    try:
        for name in sorted({*written, *needed}):
            path = folder / name
            if not path.is_file():
                continue
            if _checksum(path.read_bytes()) == written.get(name):
                path.unlink()
            elif name in needed:
                free = (path.with_stem(f"{path.stem}-edited-{n}") for n in itertools.count(1))
                kept.append(path.rename(next(each for each in free if not each.exists())))
            else:
                kept.append(path)
    except OSError as error:
        raise Error(kind="file.unwritten", where=str(path), why=error.strerror) from None
    return kept


def _make_folder(path: Path) -> None:
    try:
        path.mkdir(parents=True, exist_ok=True)
    except OSError as error:
        raise Error(kind="file.unwritten", where=str(path), why=error.strerror) from None


def _storable(student: Student) -> Student:
    """Return a student whose name has no bytes that are invalid Unicode, as a file's name can."""
    return student._replace(name=printable(student.name))


def _checksum(content: bytes) -> str:
    return hashlib.sha256(content).hexdigest()
