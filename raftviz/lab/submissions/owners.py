"""Dividing a download among its students: each file or folder at its top belongs to one."""

import hashlib
import re
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from unicodedata import normalize

from raftviz.course.challenges.students import Student, class_folders, students_of, submitted_name
from raftviz.course.challenges.submissions import Submission

_MAX_FOLDER_CHARACTERS = 60
"""Even at four bytes for each character, this fits a file system's limit of 255 bytes."""

_UNSAFE_IN_FOLDER = re.compile(r'[\x00-\x1f\x7f<>:"/\\|?*\ud800-\udfff]|\A\.|(?:[. ]|\.csv)\Z')
"""The characters that some systems reject or hide, and the suffix of the tables."""

_SUFFIX = re.compile(r"(?<=.)(?:\.tar)?\.\w+\Z")


@dataclass(frozen=True, slots=True)
class Work:
    """One student's `files`, named as they were submitted. `folder` is the name for the results."""

    student: Student
    folder: str
    files: list[Submission] = field(default_factory=list)


def work_by_student(found: Sequence[Submission], is_archive: bool) -> list[Work]:
    """Return each student's work. A name without an id, such as `ann/` or `ann.py`, is a student too."""
    found = _without_outer_folders(found, is_archive)
    tops = [_top(each.name) for each in found]
    by_folder: dict[str, Work] = {}
    for file, top, student in zip(found, tops, students_of(tops), strict=True):
        below = file.name[len(top) :].removeprefix("/")
        if student:
            name = "/".join(filter(None, (submitted_name(top), below))) or top
        else:
            student, name = Student(top if below else _SUFFIX.sub("", top), ""), below or top
        folder = _folder_name(student)
        by_folder.setdefault(folder, Work(student, folder)).files.append(replace(file, name=name))
    return list(by_folder.values())


def _top(path: str) -> str:
    """Return the first part of a path, or the whole of an absolute path in an archive."""
    return path.partition("/")[0] or path


def _without_outer_folders(found: Sequence[Submission], is_archive: bool) -> Sequence[Submission]:
    """Remove the folders around the whole class, as in `lab1/ann/my_raft.py`.

    Zipping a folder adds one. In a folder, `ann/my_raft.py` could instead be a class of one student,
    so an outer folder counts only if students are named inside it.
    """
    while len({_top(each.name) for each in found}) == 1 and all("/" in f.name for f in found):
        paths = [each.name for each in found]
        inner = [replace(each, name=each.name.partition("/")[2]) for each in found]
        top = _top(paths[0])
        if any(students_of([top])) and top not in class_folders(paths):
            break
        if not is_archive and not any(students_of([_top(each.name) for each in inner])):
            break
        found, is_archive = inner, False
    return found


def _folder_name(student: Student) -> str:
    """Return a name that is safe on every system, and differs from that of every other student."""
    # Moodle gives a student the feedback files from a folder that is named as in its download.
    plugin = "assignsubmission_file" if student.platform == "moodle" else ""
    name = normalize("NFC", student.name)
    safe = _UNSAFE_IN_FOLDER.sub("_", name[:_MAX_FOLDER_CHARACTERS])
    if safe != name and not student.id:
        safe += f"-{hashlib.sha256(ascii(name).encode()).hexdigest()[:8]}"
    return "_".join(filter(None, (safe, student.id, plugin)))
