"""A lesson's steps and ends as the wire tells them, and what becomes of a prediction."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from raftviz.engine.core.events import Event
from raftviz.lessons import Failure, Lesson, Run, StepResult, template
from raftviz.lessons.model import Screen
from raftviz.server.wire.serialize import Encoded, encode_event


def ends(lesson: Lesson) -> dict[str, str]:
    """Return what a lesson says at its end, as HTML: what was learnt, and what to try."""
    return {
        "recap": template.html(lesson.recap),
        "try": template.html(lesson.try_it),
    }


def notes(run: Run) -> list[dict[str, Any]]:
    """Return what whoever presents a lesson is told at each step, and how long it is meant to take."""
    return [
        {"html": template.html(step.notes), "seconds": step.seconds} for step in run.lesson.steps
    ]


def wire_step(step: StepResult) -> dict[str, Any]:
    """Return one step of a lesson that was run as the wire tells it; `start` is its first event."""
    differs = step.differs_html
    ask = step.ask
    predict = step.predict
    return {
        "index": step.index,
        "title": step.title,
        "html": step.say_html,
        "sources": list(step.sources),
        "differs": differs and {"document": differs.document, "paper": differs.paper},
        "start": step.start_seq + 1,
        "end": step.end_seq,
        "lines": list(step.lines),
        "failures": [wire_failure(each) for each in step.failures],
        "ask": ask
        and {
            "question": ask.question,
            "choices": list(ask.choices),
            "answer": ask.answer,
            "why": ask.why,
            **({"wrong": list(ask.wrong)} if ask.wrong else {}),
        },
        "predict": predict
        and {
            "question": predict.question,
            "field": predict.field,
            "answer": predict.answer,
            "choices": list(predict.choices),
            "after": list(predict.after),
            "why": predict.why,
            **({"wrong": list(predict.wrong)} if predict.wrong else {}),
        },
        **_screen(step.screen),
    }


def wire_failure(failure: Failure) -> dict[str, Any]:
    """Return an expectation that does not hold as the wire tells it."""
    return {
        "file": Path(failure.file).name,
        "line": failure.line,
        "node": failure.node,
        "field": failure.field,
        "expected": failure.expected,
        "got": failure.got,
    }


def _screen(screen: Screen) -> dict[str, Any]:
    """Return what a step wishes of the screen, without what it does not say."""
    wishes: dict[str, Any] = {
        "shows": None if screen.shows is None else list(screen.shows),
        "hides": list(screen.hides) or None,
        "focus": screen.focus,
        "panel": screen.panel,
        "mark": list(screen.mark) or None,
        "beside": screen.beside,
    }
    return {name: wish for name, wish in wishes.items() if wish is not None}


def outcome(run: Run, step: int) -> dict[str, Any] | None:
    """Return the events by which a prediction comes true, as they would follow on a step of a run (from 0).

    The run itself stays as it is. None where the step predicts nothing.
    """
    predict = run.steps[step].predict
    if predict is None:
        return None
    start = run.steps[step].end_seq
    fork = run.simulation.fork(at=start)
    for command in predict.after:
        fork.do(command)
    events = fork.events

    def lookup(seq: int) -> Event:
        return events[seq - 1]

    told = [encode_event(event, lookup) for event in events[start:]]
    return {"events": Encoded(told), "now": fork.now_us}
