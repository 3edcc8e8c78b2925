"""The presenter notes of the built-in lessons, which a copy for students omits."""

import functools
import re

from raftviz.course.lessons.syntax.bundled import COURSE_FOLDER

_NOTES_BLOCK = re.compile(r"^    notes:.*\n?(?:\n*     .*\n?)*", re.MULTILINE)


def remove_builtin_notes(text: str) -> str:
    """Return a built-in lesson or translation without its notes, keeping its comments and layout.

    These files all write notes in the same way, which a test checks.
    """
    return _NOTES_BLOCK.sub("", text)


@functools.cache
def has_builtin_notes() -> bool:
    """Return whether this copy of raftviz has the notes. It has all or none, so one lesson tells."""
    lesson = COURSE_FOLDER / "library" / "partition.yaml"
    return bool(_NOTES_BLOCK.search(lesson.read_text("utf-8")))
