"""The lesson format, loader and runner, and the built-in lesson library.

from raftviz import lessons

lesson = lessons.load("my-lesson.yaml")  # LessonError gives the file, line and a hint
run = lessons.run(lesson)
run.ok, run.failures, run.simulation, run.steps
lessons.told_in(run, "zh")  # the same run with its Chinese translation, if there is one
"""

from __future__ import annotations

from raftviz.lessons.legacy_rules import held_with, with_mistakes
from raftviz.lessons.loader import (
    ORDER,
    find,
    is_lesson_file,
    is_session,
    is_shipped,
    lesson_of,
    library,
    load,
    loads,
)
from raftviz.lessons.model import (
    Ask,
    Differs,
    Failure,
    Lesson,
    Predict,
    Prediction,
    Run,
    Step,
    StepResult,
    Texts,
)
from raftviz.lessons.record import id_of, recorded, recording, title_of
from raftviz.lessons.runner import run, run_as_far_as_it_goes, running
from raftviz.lessons.schema import lesson_schema
from raftviz.lessons.starter import beginning
from raftviz.lessons.translation_schema import texts_schema
from raftviz.lessons.translations import told_in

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
    "Texts",
    "beginning",
    "find",
    "held_with",
    "id_of",
    "is_lesson_file",
    "is_session",
    "is_shipped",
    "lesson_of",
    "lesson_schema",
    "library",
    "load",
    "loads",
    "recorded",
    "recording",
    "run",
    "run_as_far_as_it_goes",
    "running",
    "texts_schema",
    "title_of",
    "told_in",
    "with_mistakes",
]
