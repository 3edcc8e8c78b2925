"""Lesson translations: sibling files such as `partition.zh.yaml` that contain only text.

A translation does not repeat commands, expectations or comments, and lists a step's sources only if
their names differ. It must match its lesson step by step, or it is rejected.
"""

from __future__ import annotations

import functools
import re
from collections.abc import Iterable
from dataclasses import replace
from typing import Any

from raftviz import narrate
from raftviz.errors import LessonError, Part
from raftviz.lessons import template
from raftviz.lessons.checker import Checker
from raftviz.lessons.choices import in_words
from raftviz.lessons.model import (
    Ask,
    Differs,
    Lesson,
    Prediction,
    Question,
    Run,
    StepResult,
    StepTexts,
    Texts,
)
from raftviz.lessons.runner import read
from raftviz.lessons.schema_errors import complaint
from raftviz.lessons.spelling import usual
from raftviz.lessons.translation_schema import texts_schema
from raftviz.lessons.warnings import doubts
from raftviz.lessons.yaml_tree import Path, Tree, parse
from raftviz.validation import find_problem

#: Matches a file name such as lesson.zh-CN.yaml, capturing the lesson, language and region.
_NAME = re.compile(r"(.+)\.([A-Za-z]{2})([-_][A-Za-z]{2,4})?\.ya?ml", re.IGNORECASE)


def named(file: str) -> tuple[str, str] | None:
    """Split the name of a translation file into its lesson name and language, or return None.

    Both lesson.zh.yaml and lesson.zh-CN.yml give ("lesson", "zh").
    """
    found = _NAME.fullmatch(file)
    if found is None:
        return None
    language = found[2] if found[2].islower() and not found[3] else narrate.language(found[2])
    return (found[1], language) if language else None


def with_texts(
    lesson: Lesson, siblings: Iterable[tuple[str, str, str]], trusted: bool = False
) -> Lesson:
    """Return `lesson` with translations parsed from the (language, file, content) `siblings`.

    Raise LessonError if a translation is invalid or a language appears twice.
    """
    found: dict[str, Texts] = {}
    warnings = lesson.warnings
    for language, file, text in siblings:
        if language in found:
            raise LessonError(
                kind="texts.twice", file=file, lang=language, other=found[language].file
            )
        tree = parse(text, file, trusted)
        if not trusted:
            tree = usual(tree, _schema())
        found[language] = _read(tree, file, lesson, language)
        warnings += doubts(tree, file)
    return replace(lesson, texts=found, warnings=warnings)


def told_in(run: Run, language: str) -> Run:
    """Return `run` with its lesson text translated into `language`, if a translation exists."""
    texts = run.lesson.texts.get(language)
    if texts is None:
        return run
    lesson = replace(
        run.lesson,
        title=texts.title,
        summary=texts.summary,
        goal=texts.goal,
        recap=texts.recap,
        try_it=texts.try_it,
        steps=tuple(
            replace(step, notes=each.notes or step.notes)
            for step, each in zip(run.lesson.steps, texts.steps, strict=True)
        ),
    )
    pairs = zip(texts.steps, run.steps)
    return Run(lesson, run.simulation, [_told(run, each, step, language) for each, step in pairs])


def sources_in(sources: Iterable[str], language: str) -> tuple[str, ...]:
    """Localize the name of the Raft dissertation in citations that have no explicit translation."""
    known = Part("source.dissertation")
    said = known.said(language if language in narrate.languages() else "en")
    return tuple(source.replace(known, said) for source in sources)


@functools.cache
def _schema() -> dict[str, Any]:
    return texts_schema()


def _read(tree: Tree, name: str, lesson: Lesson, language: str) -> Texts:
    checker = _Reader(tree, name, lesson, language)
    problem = find_problem(tree.value, _schema())
    if problem:
        raise complaint(problem, _schema(), tree, name)
    return checker.read()


class _Reader(Checker):
    """Reader that validates a translation file against its lesson."""

    def __init__(self, tree: Tree, file: str, lesson: Lesson, language: str) -> None:
        super().__init__(tree, file, lesson.tree.value)
        self.lesson = lesson
        self.language = language

    def read(self) -> Texts:
        """Validate the translation and return it as `Texts`."""
        value, lesson = self.tree.value, self.lesson
        written, wanted = value["steps"], lesson.tree.value["steps"]
        if len(written) != len(wanted):
            raise self.error(
                "texts.steps",
                ("steps",),
                count=len(written),
                lesson=lesson.file,
                steps=len(wanted),
            )
        self._same(value, lesson.tree.value, ("goal", "recap", "try"), ())
        steps = tuple(
            self._step(step, there, ("steps", i))
            for i, (step, there) in enumerate(zip(written, wanted, strict=True))
        )
        return Texts(
            title=value["title"],
            summary=value["summary"],
            goal=value.get("goal", ""),
            recap=value.get("recap", "").strip(),
            try_it=value.get("try", "").strip(),
            steps=steps,
            file=self.file,
        )

    def _step(self, step: dict[str, Any], there: dict[str, Any], path: Path) -> StepTexts:
        # Only the presenter reads notes, so translating them is optional.
        spoken = ("say", "differs", "ask", "predict")
        self._same(step, there, (*spoken, "notes") if "notes" in step else spoken, path)
        if "title" in there:
            self._needed(step, there, "title", path)
        self.texts(step, ("title", "say"), path)
        differs = step.get("differs")
        if differs:
            self.texts(differs, ("document", "paper"), (*path, "differs"))
        return StepTexts(
            title=step.get("title", ""),
            say=step.get("say", "").strip(),
            differs=Differs(differs["document"].strip(), differs["paper"].strip())
            if differs
            else None,
            ask=self._ask(step["ask"], there["ask"], (*path, "ask")) if "ask" in step else None,
            predict=self._predict(step["predict"], there["predict"], (*path, "predict"))
            if "predict" in step
            else None,
            notes=step.get("notes", "").strip(),
            sources=self._sources(step, there, path),
        )

    def _sources(self, step: dict[str, Any], there: dict[str, Any], path: Path) -> tuple[str, ...]:
        """Return a step's translated or original sources, checking that their number matches."""
        wanted = there.get("sources", ())
        found = step.get("sources") or sources_in(wanted, self.language)
        if len(found) != len(wanted):
            raise self.error(
                "texts.sources", (*path, "sources"), count=len(found), wanted=len(wanted)
            )
        return tuple(found)

    def _ask(self, ask: dict[str, Any], there: dict[str, Any], path: Path) -> Question:
        self._same(ask, there, ("why", "wrong"), path)
        choices = self._choices(ask, there, path)
        answer = template.shown(ask["answer"])
        self.chosen(answer, choices, (*path, "answer"))
        place = [template.shown(choice) for choice in there["choices"]].index(
            template.shown(there["answer"])
        )
        if choices[place] != answer:
            raise self.error(
                "texts.answer",
                (*path, "answer"),
                place=str(choices.index(answer) + 1),
                wanted=str(place + 1),
                answer=repr(template.shown(there["answer"])),
            )
        question, why = template.flowing(ask["question"]), template.flowing(ask.get("why", ""))
        return Question(question, choices, why, self._wrong(ask, there, choices, answer, path))

    def _predict(self, predict: dict[str, Any], there: dict[str, Any], path: Path) -> Question:
        self._same(predict, there, ("why", "wrong"), path)
        if "question" in there:
            self._needed(predict, there, "question", path)
        choices: tuple[str, ...] = ()
        if "choices" in predict:
            if "choices" not in there:
                raise self._too_much(there, (*path, "choices"))
            choices = self._choices(predict, there, path)
        question, why = (
            template.flowing(predict.get("question", "")),
            template.flowing(predict.get("why", "")),
        )
        return Question(question, choices, why, self._wrong(predict, there, choices, None, path))

    def _wrong(
        self,
        of: dict[str, Any],
        there: dict[str, Any],
        choices: tuple[str, ...],
        answer: str | None,
        path: Path,
    ) -> tuple[str, ...]:
        """Return the translated wrong-answer explanations, which must match the original's."""
        if "wrong" not in there:
            return ()
        said = self.wrong(of, choices or self._given(there), answer, path)
        wanted = self.wrong(there, self._given(there), None, path)
        for choice, here, original in zip(choices or self._given(there), said, wanted, strict=True):
            if bool(here) != bool(original):
                raise self.error("texts.wrong", (*path, "wrong"), name=repr(choice))
        return said

    @staticmethod
    def _given(there: dict[str, Any]) -> tuple[str, ...]:
        """Return the choices of the original question as strings."""
        return tuple(template.shown(choice) for choice in there.get("choices", ()))

    def _choices(self, of: dict[str, Any], there: dict[str, Any], path: Path) -> tuple[str, ...]:
        choices = tuple(template.shown(choice) for choice in of["choices"])
        wanted = [template.shown(choice) for choice in there["choices"]]
        if len(choices) != len(wanted):
            raise self.error(
                "texts.choices",
                (*path, "choices"),
                count=len(choices),
                wanted=len(wanted),
                names=wanted,
            )
        self.distinct(choices, (*path, "choices"))
        return choices

    def _same(
        self, of: dict[str, Any], there: dict[str, Any], keys: tuple[str, ...], path: Path
    ) -> None:
        """Raise LessonError unless the translation and the original have the same `keys`."""
        for key in keys:
            if key in there:
                self._needed(of, there, key, path)
            elif key in of:
                raise self._too_much(there, (*path, key))

    def _needed(self, of: dict[str, Any], there: dict[str, Any], key: str, path: Path) -> None:
        if key not in of:
            line = self.lesson.line((*path, key))
            raise self.error(
                "texts.missing",
                path,
                key=key,
                what=_part(path),
                place=str(line),
                lesson=self.lesson.file,
            )

    def _too_much(self, there: dict[str, Any], path: Path) -> LessonError:
        return self.error(
            "texts.too_much", path, key=str(path[-1]), what=_part(path), names=list(there)
        )


def _part(path: Path) -> str:
    """Describe the location of `path` for an error message: a 1-based step or the file header."""
    in_a_step = path[:1] == ("steps",)
    return Part("texts.step", step=str(int(path[1]) + 1)) if in_a_step else Part("texts.head")


def _told(run: Run, texts: StepTexts, step: StepResult, language: str) -> StepResult:
    if not step.whole:
        named = texts.title and not template.places(texts.title)
        return replace(step, title=texts.title if named else step.title)
    kind = template.kind(run.lesson.tree.value["steps"][step.index])

    view = functools.cache(lambda: run.simulation.view_at(step.end_seq))

    def value_of(field: str) -> str:
        return read(view(), field)

    def fill(text: str) -> str:
        return template.fill(text, value_of)

    said, differs = fill(texts.say), texts.differs
    if differs is not None:
        differs = Differs(fill(differs.document), fill(differs.paper))
    return replace(
        step,
        title=template.fill_title(texts.title, value_of) or template.title(kind, language),
        say=said,
        say_html=template.html(said),
        sources=texts.sources,
        differs=differs,
        differs_html=differs
        and Differs(template.html(differs.document), template.html(differs.paper)),
        ask=_asked(step.ask, texts.ask) if step.ask and texts.ask else None,
        predict=_predicted(step.predict, texts.predict, run.simulation.protocol, language)
        if step.predict and texts.predict
        else None,
    )


def _asked(ask: Ask, texts: Question) -> Ask:
    answer = texts.choices[ask.choices.index(ask.answer)]
    return Ask(texts.question, texts.choices, answer, texts.why, texts.wrong)


def _predicted(predict: Prediction, texts: Question, protocol: str, language: str) -> Prediction:
    choices = in_words(texts.choices or predict.written, predict.field, protocol, language)
    return replace(
        predict,
        question=texts.question or template.question(predict.field, language),
        choices=choices,
        answer=choices[predict.choices.index(predict.answer)],
        why=texts.why,
        wrong=texts.wrong,
    )
