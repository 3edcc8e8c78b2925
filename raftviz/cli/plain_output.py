"""Plain-text output of a lesson or run, used by `replay` and by `run` when color is off."""

from __future__ import annotations

import re
import textwrap
import unicodedata
from collections.abc import Iterator, Sequence

from raftviz import narrate
from raftviz.cli.side_by_side import Told, name_of, told_apart
from raftviz.engine.diagnosis import WaitAnswer
from raftviz.lessons import Ask, Prediction, Run, StepResult, template
from raftviz.simulation import Simulation
from raftviz.variants import Skipped

WIDTH = 88


def tell(run: Run, lang: str) -> None:
    """Print a lesson run as plain text, with each step's explanation, events and state."""
    lesson = run.lesson
    print(f"{lesson.title}\n{'=' * _columns(lesson.title)}\n{lesson.summary}")
    runs = told_apart(run)
    for told in runs:
        if len(runs) > 1:
            name = name_of(told.protocol, lang)
            print(f"\n{name}\n{'-' * _columns(name)}")
        _tell_steps(told, lang)


def _tell_steps(told: Told, lang: str) -> None:
    run = told.run
    for step, skipped in zip(run.steps, told.skipped, strict=True):
        print(f"\n{step.index + 1}. {step.title}".rstrip())
        _paragraphs(step.say)
        if step.differs:
            _paragraphs(words("document", lang, text=step.differs.document))
            _paragraphs(words("paper", lang, text=step.differs.paper))
        _happenings(run, step, lang)
        for text in left_out(skipped, lang):
            print(_wrapped(text))
        for line in step.lines:
            print(f"    {line}")
        for text in still_waiting(run, step, lang):
            print(_wrapped(text))
        _questions(step, lang)
        if step.sources:
            print(_wrapped(f"[{'; '.join(step.sources)}]"))


def words(key: str, lang: str, **params: str) -> str:
    """Return the catalog text `lesson.<key>` in `lang`, filled in with `params`."""
    return narrate.text(narrate.sentence(f"lesson.{key}", **params), lang)


def left_out(skipped: Sequence[Skipped], lang: str) -> Iterator[str]:
    """Yield a line that explains each lesson command skipped under another protocol."""
    for each in skipped:
        yield words(
            "left_out", lang, why=each.error.said(lang, with_place=False, with_remedy=False)
        )


def _happenings(run: Run, step: StepResult, lang: str) -> None:
    """Print the narration of a step's events, with virtual times in milliseconds."""
    tell_events(run.simulation, lang, step.start_seq, step.end_seq)


def tell_events(simulation: Simulation, lang: str, start: int = 0, end: int | None = None) -> None:
    """Print the narration of the events from `start` to `end`, with virtual times in milliseconds."""
    for time, said in happenings(simulation, start, end):
        print(_filled(time + narrate.text(said, lang), WIDTH + 12, "", " " * len(time)))


def happenings(
    simulation: Simulation, start: int = 0, end: int | None = None
) -> Iterator[tuple[str, narrate.Sentence]]:
    """Yield the formatted time and the sentence of each narrated event from `start` to `end`."""
    events = simulation.events
    for event in events[start:end]:
        said = narrate.say(event, lambda seq: events[seq - 1])
        if said is not None:
            yield f"{event.time / 1000:>9.1f} ms  ", said


def still_waiting(run: Run, step: StepResult, lang: str) -> Iterator[str]:
    """Yield a line for each client or membership change that became blocked during `step`."""
    before = set(_in_vain(run.simulation, step.start_seq, lang)) if step.start_seq else set()
    for text in _in_vain(run.simulation, step.end_seq, lang):
        if text not in before:
            yield words("waits", lang, text=text)


def _in_vain(simulation: Simulation, seq: int, lang: str) -> Iterator[str]:
    if not simulation.description.explains:
        return
    for answer in simulation.waiting(seq):
        if answer.about[0] in ("client", "members") and not answer.passes:
            yield reason(answer, lang)


def reason(answer: WaitAnswer, lang: str) -> str:
    """Return text that explains why something is waiting and what would end the wait."""
    ends = narrate.say_way_out(answer.passes, answer.helps)
    why = narrate.say_wait(answer.reason.said)
    both = narrate.sentence("help.sentences", a=why, b=ends) if ends else why
    return narrate.text(both, lang)


def _questions(step: StepResult, lang: str) -> None:
    for question in (step.ask, step.predict):
        if question is not None:
            for line in asked(question, lang):
                print(_wrapped(line))


def asked(question: Ask | Prediction, lang: str) -> tuple[str, str, str]:
    """Format a question as three lines: the question, the choices and the explained answer."""
    answer = "answer.why" if question.why else "answer"
    return (
        words("question", lang, text=question.question),
        words("choices", lang, text=" | ".join(question.choices)),
        words(answer, lang, text=question.answer, why=question.why),
    )


def paragraph(text: str, sources: Sequence[str]) -> None:
    """Print wrapped `text`, followed by its citations."""
    print(_wrapped(f"{text} [{'; '.join(sources)}]" if sources else text))


def _paragraphs(markdown: str) -> None:
    for paragraph in template.plain(markdown).split("\n"):
        if paragraph:
            print(_wrapped(paragraph))


def _wrapped(text: str) -> str:
    return _filled(text, WIDTH, "   ", "   ")


def _filled(text: str, width: int, first: str, then: str) -> str:
    """Wrap `text` to `width` columns, counting a Chinese character as two."""
    if not any(map(_is_wide, text)):
        return textwrap.fill(text, width, initial_indent=first, subsequent_indent=then)
    lines, line, columns = [], first, len(first)
    for piece in _PIECES.findall(text):
        size = _columns(piece)
        if columns + size > width and piece.strip() and piece not in _NEVER_FIRST:
            lines.append(line.rstrip())
            line, columns = then, len(then)
        line, columns = line + piece, columns + size
    return "\n".join([*lines, line.rstrip()])


#: Units of line breaking: a run of visible ASCII characters, or any other single character.
_PIECES = re.compile(r"[\x21-\x7e]+|[^\x21-\x7e]")
_NEVER_FIRST = "，。、；：？！）”》"


def _columns(text: str) -> int:
    return sum(1 + _is_wide(letter) for letter in text)


def _is_wide(letter: str) -> bool:
    return unicodedata.east_asian_width(letter) in "WF"
