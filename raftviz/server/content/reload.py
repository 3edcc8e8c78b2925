"""Lessons that their author goes on writing while the server runs: read again once their files have changed."""

from __future__ import annotations

import hashlib
import logging
from collections.abc import Iterator, Sequence
from pathlib import Path

from raftviz import lessons
from raftviz.errors import Error
from raftviz.lessons import Lesson, Run
from raftviz.server.core.logs import one_line

_log = logging.getLogger("raftviz.lessons")

Stamp = tuple[tuple[str, int, int], ...]
"""When the files of a lesson were written, and how long they are."""


class LessonFiles:
    """The files of lessons, and which lesson each held when it was last read well."""

    def __init__(self, files: Sequence[str]) -> None:
        self._stamps = {file: _stamp(file) for file in files}
        self.lessons = {file: lessons.load(file) for file in files}

    def changed(self) -> Iterator[tuple[str, Run]]:
        """Read and run what has changed: each lesson with the id that it had before. Of a file that cannot be
        run as it is now, the lesson stays, and the log says why.
        """
        for file, stamp in self._stamps.items():
            now = _stamp(file)
            if now == stamp:
                continue
            self._stamps[file] = now
            before = self.lessons[file].id
            try:
                run = lessons.run(lessons.load(file))
            except Error as error:
                _log.warning("%s. The lesson stays as it was.", one_line(error))
                continue
            _log.info("read %s again", one_line(file))
            self.lessons[file] = run.lesson
            yield before, run


def edition(lesson: Lesson) -> str:
    """Return a name for what the lesson's file holds."""
    return hashlib.sha256(lesson.tree.text.encode()).hexdigest()[:8]


def news() -> Error:
    """Tell whoever looks at a lesson whose file has changed."""
    return Error(
        kind="lesson.changed",
    )


def _stamp(file: str) -> Stamp:
    """Look at a lesson's file and at those of its texts in other languages."""
    path = Path(file)
    found = []
    for each in (path, *sorted(path.parent.glob(f"{_plain(path.stem)}.*"))):
        try:
            status = each.stat()
        except OSError:
            continue  # an editor that replaces the file may be at it
        found.append((each.name, status.st_mtime_ns, status.st_size))
    return tuple(found)


def _plain(stem: str) -> str:
    """A name in which nothing is a pattern."""
    return "".join(f"[{letter}]" if letter in "[*?" else letter for letter in stem)
