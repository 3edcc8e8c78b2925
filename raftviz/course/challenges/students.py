"""Students' names, as learning management systems put them in the paths of a download."""

import re
from collections import Counter, defaultdict
from collections.abc import Sequence
from itertools import combinations
from typing import NamedTuple
from unicodedata import normalize

_MAX_DEPTH = 32
"""Maximum number of folders to look at, because a path in an archive can have thousands."""

_DATE = r"(?:20\d\d_\d\d?|(?:\d\d?_){1,2}20\d\d|20[23]\d[01]\d[0-3]\d_\d{4})(?!\d)"
# Canvas lowercases a name, and keeps the combining marks that `\w` excludes.
# In a garbled Big5, GBK or Shift JIS name, a character's second byte can be any from @ to ~.
_LETTER = r"(?:[a-z]|[^\x00-\x7f]|(?<=[^\x00-\x7f])(?:[@-^`{-~]|_(?=_[L\d])))"
_PATTERNS = {
    # Ann Lee_1234_assignsubmission_file, as a folder or before a file's name.
    "moodle": re.compile(r"(?P<name>.+?)_(?P<id>\d+)_(?:assignsubmission_|onlinetext)"),
    # Canvas, with anonymous grading: anon_aB3x9_56789_solution.json.
    "anonymous": re.compile(r"(?:LATE_)?(?P<name>anon_(?P<id>[^\W_]{5}))_(?:\d+_|text\.|link\.)"),
    # leeann_LATE_1234_56789_solution.json or leeann_1234_text.html, but not a date.
    "canvas": re.compile(
        rf"(?P<name>(?:{_LETTER}|[0-9])+(?:[-_]+{_LETTER}+)*?)_(?:LATE_|late_)?"
        rf"(?!{_DATE})(?P<id>[1-9]\d*)"
        r"_(?:[1-9]\d+_|(?:text|link)\.html)"
    ),
}

_COURSE = re.compile(r"[^_]+(?:_[^_\d]+)*_\d+_(?:20\d|[23])\d_")
"""A folder such as cs_101_2026_hw1, which has a year where Canvas puts a file's id."""

_DATED = re.compile(
    r"[^_]+(?:_[^_\d]+)*_"
    r"(?:\d\d?_\d\d|(?:(?:20)?[23]\d)?(?:0\d|1[0-2])[0-3]\d_[12]\d(?:[0-5]\d){1,2})_"
)
"""A name such as vote_12_30_26 or vote_1230_1415_a, whose numbers may be a date instead of ids."""

_MOODLE_PLUGIN = re.compile(r"\A(?:file|onlinetext)(?:_|\Z)")
"""The kind of submission, which Moodle puts between the student's id and the file's name."""


class Student(NamedTuple):
    """A student's name, and their id in the learning management system `platform`."""

    name: str
    id: str
    platform: str = ""


def _student_of(name: str) -> Student | None:
    """Return the student that a file or folder seems to be named after, if any."""
    for platform, pattern in _PATTERNS.items():
        if match := pattern.match(name):
            return Student(match["name"], match["id"], platform)
    return None


def submitted_name(name: str) -> str:
    """Return a file's name without the student's, which a platform has put before it."""
    for platform, pattern in _PATTERNS.items():
        if match := pattern.match(name):
            rest = name[match.end() :]
            return _MOODLE_PLUGIN.sub("", rest) if platform == "moodle" else rest
    return name


def _students_by_prefix(path: str) -> dict[str, Student]:
    """Return the student that each part of a path seems to name, outermost first."""
    by_prefix = {}
    parts = path.split("/", _MAX_DEPTH)
    for depth, part in enumerate(parts, 1):
        if student := _student_of(part):
            by_prefix["/".join(parts[:depth])] = student
    return by_prefix


def class_folders(paths: Sequence[str]) -> dict[str, bool]:
    """Return the folders that are named like a Canvas submission, but seem to hold a class.

    Each maps to whether that is certain: it is named like a course, and holds several students.
    """
    courses: set[str] = set()
    contents: dict[str, set[Student]] = defaultdict(set)
    for path in paths:
        for (folder, outer), (prefix, inner) in combinations(_students_by_prefix(path).items(), 2):
            if outer.platform != "canvas":
                continue
            if inner != outer and _COURSE.match(folder.rpartition("/")[2]):
                courses.add(folder)
            if inner.platform != "canvas" or not _DATED.match(prefix.rpartition("/")[2]):
                contents[folder].add(inner)
    classes = {folder for folder, students in contents.items() if _is_class(students)}
    certain = courses & classes
    # A course's folder around the whole download may have a plainly named subfolder per student.
    roots = {path.partition("/")[0] for path in paths}
    subfolders = {path.split("/", 2)[1] for path in paths if path.count("/") > 1}
    if len(roots) == 1 < len(subfolders):
        courses.update(filter(_COURSE.match, roots))
    return {folder: folder in certain for folder in sorted(courses | classes)}


def _candidates(paths: Sequence[str]) -> list[list[Student]]:
    """Return the students that each path names, outermost first, without a class's folders."""
    classes, named = class_folders(paths), map(_students_by_prefix, paths)
    return [[each[prefix] for prefix in each if prefix not in classes] for each in named]


def _is_class(students: set[Student]) -> bool:
    """Tell a class's files from one student's numbered files, such as lab_1_22_a and lab_2_33_a."""
    names, ids, platforms = map(set, zip(*students, strict=True))
    return platforms != {"canvas"} or (len(names) > 1 and len(ids) > 1)


def students_of(paths: Sequence[str]) -> list[Student | None]:
    """Return the student for each path of a download. An id keeps the first spelling of its name."""
    by_id: dict[tuple[str, str], Student] = {}
    students = [next(iter(each), None) for each in _candidates(paths)]
    return [each and by_id.setdefault((each.platform, each.id), each) for each in students]


def ambiguous_paths(paths: Sequence[str], platform: str) -> dict[str, Student]:
    """Return the paths that have several ids from `platform`, and who gets the credit for each."""
    return {
        path: students[0]
        for path, students in zip(paths, _candidates(paths), strict=True)
        if len({each.id for each in students if each.platform == platform}) > 1
    }


def student_names(paths: Sequence[str]) -> list[str]:
    """Return the student's name for each path, or "". Students who share a name also get their id."""
    students = [each or Student("", "") for each in students_of(paths)]
    namesakes = Counter(normalize("NFC", each.name) for each in set(students))
    return [
        f"{name} ({number})" if namesakes[normalize("NFC", name)] > 1 else name
        for name, number, _ in students
    ]
