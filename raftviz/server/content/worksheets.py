"""A lesson as a sheet of paper: its questions with the cluster as it is then, and room for the answers."""

from __future__ import annotations

from dataclasses import dataclass

from raftviz.lessons import Lesson, Run, template
from raftviz.lessons.translations import told_in
from raftviz.server.content.scenes import Scene, scene
from raftviz.variants import under


@dataclass(frozen=True, slots=True)
class Choice:
    """A choice of a question: whether it is right, and why or why not, where the lesson says so."""

    text: str
    right: bool
    reason: str


@dataclass(frozen=True, slots=True)
class Item:
    """A question of a step, counted from 1. `said` is the step's text above it, as HTML. `scene` is the cluster, or
    None where the one before shows it. `other` is the same moment under the protocol `beside` which the step shows the
    run, if it does.
    """

    step: int
    title: str
    said: str
    question: str
    choices: tuple[Choice, ...]
    scene: Scene | None
    beside: str | None
    other: Scene | None


@dataclass(frozen=True, slots=True)
class Sheet:
    """What stands on the paper; `protocol` is the one of the lesson's run, `latency` how many ms its messages usually
    take, and `recap` and `tries` are HTML.
    """

    lesson: Lesson
    protocol: str
    latency: str
    items: tuple[Item, ...]
    recap: str
    tries: str


def sheet(run: Run, language: str) -> Sheet:
    """Return the sheet of a lesson that was run, in a language. Choices are in the order of the alphabet, which
    says nothing about the answer.
    """
    told = told_in(run, language)
    items: list[Item] = []
    drawn = -1
    for step in told.steps:
        asked = step.ask or step.predict
        if asked is None:
            continue
        reasons = asked.wrong or ("",) * len(asked.choices)
        choices = (
            Choice(text, text == asked.answer, asked.why if text == asked.answer else reason)
            for text, reason in zip(asked.choices, reasons, strict=True)
        )
        simulation = run.simulation
        beside = step.screen.beside
        shown = other = None
        if beside:
            theirs = under(simulation.fork(at=step.end_seq), protocol=beside).simulation
            other = scene(theirs.view(), theirs.description, step.title, language)
        if beside or step.end_seq != drawn:
            view = simulation.view_at(step.end_seq)
            shown = scene(view, simulation.description, step.title, language)
        drawn = step.end_seq
        ordered = tuple(sorted(choices, key=lambda choice: (len(choice.text) > 3, choice.text)))
        items.append(
            Item(
                step.index + 1,
                step.title,
                step.say_html,
                asked.question,
                ordered,
                shown,
                beside,
                other,
            )
        )
    return Sheet(
        told.lesson,
        run.simulation.protocol,
        "–".join(f"{ms:g}" for ms in sorted(set(run.simulation.timing["latency"]))),
        tuple(items),
        template.html(told.lesson.recap),
        template.html(told.lesson.try_it),
    )
