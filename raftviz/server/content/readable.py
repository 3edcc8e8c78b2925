"""A lesson as plain text and pictures, for viewers that show an offline file without its scripts."""

import hashlib
import re
from collections.abc import Sequence
from typing import NamedTuple

from raftviz.course.lessons import Run
from raftviz.course.lessons.format import template
from raftviz.course.lessons.model import Differs, StepResult
from raftviz.course.lessons.translations import translate_run
from raftviz.server.content.worksheets import Choice, PrintedScene, sorted_choices, step_scenes
from raftviz.utils.immutable import Immutable
from raftviz.utils.yielding import yield_between

# The text is the Markdown parser's output, in which every other `<` and `>` is escaped.
_IMAGE = re.compile(r"<img [^>]*>")
_INTERNAL_LINK = re.compile(r'<a href="(?!https?:)[^>]*>(.*?)</a>', re.DOTALL)


class Picture(NamedTuple):
    """A slide's picture. `id` depends only on the data URL."""

    id: str
    url: str


class ReadableStep(Immutable):
    """One step. `html`, `misconception` and `notes` are HTML.

    `scenes` pairs each scene with its protocol, which is named only in a side-by-side step.
    """

    title: str
    html: str
    misconception: Differs | None
    picture: Picture | None
    scenes: tuple[tuple[PrintedScene, str | None], ...]
    question: str
    choices: tuple[Choice, ...]
    notes: str


class ReadableLesson(Immutable):
    """A lesson's steps, and its recap as HTML."""

    steps: tuple[ReadableStep, ...]
    recap: str

    @property
    def pictures(self) -> list[Picture]:
        """The pictures of the lesson's slides."""
        return [step.picture for step in self.steps if step.picture]


def build_readable(run: Run, language: str, notes: Sequence[str] = ()) -> ReadableLesson:
    """Build the readable form of a lesson's run. `notes` has each step's presenter notes as HTML."""
    run = translate_run(run, language)
    steps = (
        _readable_step(run, step, language, notes[step.index] if notes else "")
        for step in yield_between(run.steps)
    )
    return ReadableLesson(tuple(steps), _self_contained(template.html(run.lesson.recap)))


def _readable_step(run: Run, step: StepResult, language: str, notes: str) -> ReadableStep:
    question, differs, url = step.ask or step.predict, step.differs_html, step.screen.picture
    return ReadableStep(
        step.title,
        _self_contained(step.say_html),
        Differs(_self_contained(differs.document), _self_contained(differs.paper))
        if differs
        else None,
        Picture(hashlib.sha256(url.encode()).hexdigest()[:16], url) if url else None,
        _scenes(run, step, language),
        question.question if question else "",
        sorted_choices(question) if question else (),
        _self_contained(notes),
    )


def _scenes(
    run: Run, step: StepResult, language: str
) -> tuple[tuple[PrintedScene, str | None], ...]:
    screen = step.screen
    if screen.slide:
        return ()
    is_withheld = bool(step.ask or step.predict) or "verdicts" in screen.hides
    verdicts = not is_withheld or "verdicts" in (screen.shows or ())
    shown, other = step_scenes(run, step, language, verdicts)
    if other is None:
        return ((shown, None),)
    return (shown, run.simulation.protocol), (other, screen.beside)


def _self_contained(html: str) -> str:
    """Remove Markdown pictures and links to the server from lesson text, as the interactive page does."""
    return _INTERNAL_LINK.sub(r"\1", _IMAGE.sub("", html))
