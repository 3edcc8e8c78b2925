"""The lesson format, loader and runner, and the built-in lesson library.

from raftviz.course import lessons

lesson = lessons.load("my-lesson.yaml")  # LessonError gives the file, line and a hint
run = lessons.run(lesson)
run.ok, run.failures, run.simulation, run.steps
lessons.translate_run(run, "zh")  # the same run with its Chinese translation, if there is one
"""

from typing import TYPE_CHECKING

from raftviz.course.lessons.chapters import ORDER
from raftviz.course.lessons.execution.entry_points import run, run_until_error, running
from raftviz.course.lessons.format.schema import lesson_schema
from raftviz.course.lessons.format.starter import starter_lesson
from raftviz.course.lessons.format.translation_schema import translation_file_schema
from raftviz.course.lessons.loader import (
    find,
    is_builtin,
    is_lesson_file,
    is_session,
    lesson_of,
    library,
    load,
    loads,
)
from raftviz.course.lessons.model import (
    Ask,
    Differs,
    Failure,
    Lesson,
    Predict,
    Prediction,
    Run,
    Step,
    StepResult,
    Translation,
)
from raftviz.course.lessons.translations import translate_run
from raftviz.utils.lazy import lazy_exports

if TYPE_CHECKING:
    from raftviz.course.lessons.record import id_of, recorded, recording, title_of
else:  # Playing a lesson does not need the recorder.
    __getattr__, __dir__ = lazy_exports(
        __name__,
        dict.fromkeys(("id_of", "recorded", "recording", "title_of"), f"{__name__}.record"),
    )

__all__ = [
    "ORDER",
    "Ask",
    "Differs",
    "Failure",
    "Lesson",
    "Predict",
    "Prediction",
    "Run",
    "Step",
    "StepResult",
    "Translation",
    "find",
    "id_of",
    "is_builtin",
    "is_lesson_file",
    "is_session",
    "lesson_of",
    "lesson_schema",
    "library",
    "load",
    "loads",
    "recorded",
    "recording",
    "run",
    "run_until_error",
    "running",
    "starter_lesson",
    "title_of",
    "translate_run",
    "translation_file_schema",
]
