"""Plain-text output of a lesson or run, used by `replay` and by `run` when color is off."""

import re
import textwrap
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import chain, pairwise
from typing import TYPE_CHECKING

from rich.cells import cell_len

from raftviz.cli.progress import showing_progress
from raftviz.cli.side_by_side import ProtocolRun, protocol_name, runs_by_protocol
from raftviz.course.lessons import Ask, Prediction, Run, StepResult
from raftviz.course.lessons.execution.captions import Captioner
from raftviz.course.lessons.format import template
from raftviz.engine.core.events import Event
from raftviz.engine.interface import event_data as ev
from raftviz.explain import narrate
from raftviz.explain.narrate.formatting import clip, format_rules
from raftviz.simulation import Simulation
from raftviz.simulation.variants import Skipped
from raftviz.simulation.wait_text import explain_wait

if TYPE_CHECKING:
    from raftviz.explain.story import StoryMoment

WIDTH = 88

_RESTATED_COMMANDS: dict[str, set[str]] = {
    ev.TIMER_FIRED: {"timeout", "heartbeat", "timer"},
    ev.CLIENT_REQUEST: {"write", "read", "cas", "delete", "sync"},
    ev.CRASHED: {"crash", "wipe"},
    ev.RESTARTED: {"restart"},
    ev.PAUSED: {"pause"},
    ev.RESUMED: {"resume"},
    ev.CLOCK_CHANGED: {"clock"},
    ev.SNAPSHOT_TAKEN: {"snapshot"},
    ev.MESSAGE_SENT: {"inject"},
    ev.LINK_CHANGED: {"link", "cut", "heal"},
}
"""The commands whose sentence is said again by their first effect, by the kind of that event."""

_PAGE_LINK = re.compile(r"\[[^]]*]\(/[^)]*\)")


def print_run(run: Run, lang: str) -> None:
    """Print a lesson run as plain text, with each step's explanation, events and state."""
    _print_title(run)
    runs = runs_by_protocol(run)
    for protocol_run in runs:
        if len(runs) > 1:
            name = protocol_name(protocol_run.protocol, lang)
            print(f"\n{name}\n{'-' * cell_len(name)}")
        _print_steps(protocol_run, lang)


def _print_title(run: Run) -> None:
    lesson = run.lesson
    print(f"{lesson.title}\n{'=' * cell_len(lesson.title)}\n{lesson.summary}")


def print_lesson_story(run: Run, lang: str) -> None:
    """Print a lesson's moments under the titles of their steps. Omit the steps that have none.

    A shorthand that controls messages gets its caption, because its moments are mostly drops.
    """
    _print_title(run)
    _print_changed_rules(run.simulation, lang)
    teller, captioner = run.simulation.teller(), Captioner(run.simulation, lang)
    for step in run.steps:
        moments = _printable(teller.read(step.end_seq))
        if caption := _shorthand_caption(run, step, captioner):
            _print_step_title(step)
            _print_timed(run.simulation.event_log[step.end_seq - 1].time, caption)
        elif moments:
            _print_step_title(step)
            _print_moments(moments, lang)


def _shorthand_caption(run: Run, result: StepResult, captioner: Captioner) -> str:
    """Return the automatic caption of a step that controls messages, with its verdicts."""
    step = run.lesson.steps[result.index]
    if not (step.shorthand and step.shorthand.controls_messages):
        return ""
    step = replace(step, ask=None, predict=None, screen=replace(step.screen, hides=()))
    return template.plain(captioner.caption(step, result))


def print_story(simulation: Simulation, lang: str) -> None:
    """Print a run's moments, with virtual times in milliseconds."""
    _print_changed_rules(simulation, lang)
    with showing_progress(lang):
        moments = simulation.story()
    _print_moments(_printable(moments), lang)


def _printable(moments: Sequence[StoryMoment]) -> list[StoryMoment]:
    return [moment for moment in moments if not moment.is_direction]


def _print_moments(moments: Sequence[StoryMoment], lang: str) -> None:
    for moment in moments:
        _print_timed(moment.time, moment.localize(lang))


def _print_timed(microseconds: int, text: str) -> None:
    time = _time_column(microseconds)
    print(_fill(time + text, WIDTH + 12, "", " " * len(time)))


def _time_column(microseconds: int) -> str:
    return f"{microseconds / 1000:>9.1f} ms  "


def _print_step_title(step: StepResult) -> None:
    print(f"\n{step.index + 1}. {step.title}".rstrip())


def _print_changed_rules(simulation: Simulation, lang: str) -> None:
    if label := changed_rules_label(simulation, lang):
        print(_wrapped(label))


def _print_steps(protocol_run: ProtocolRun, lang: str) -> None:
    run = protocol_run.run
    _print_changed_rules(run.simulation, lang)
    for step, skipped in zip(run.steps, protocol_run.skipped, strict=True):
        _print_step_title(step)
        _print_markdown(without_page_links(step.say))
        if step.differs:
            _print_markdown(lesson_text("document", lang, text=step.differs.document))
            _print_markdown(lesson_text("paper", lang, text=step.differs.paper))
        if step.screen.picture:
            print(_wrapped(lesson_text("picture", lang)))
        _print_step_events(run, step, lang)
        for text in skipped_lines(skipped, lang):
            print(_wrapped(text))
        for line in () if step.screen.slide else step.lines:
            print(f"    {line}")
        for text in still_waiting(run, step, lang):
            print(_wrapped(text))
        _print_questions(step, lang)
        if step.sources:
            print(_wrapped(f"[{'; '.join(step.sources)}]"))


def changed_rules_label(simulation: Simulation, lang: str) -> str:
    """Return a line that lists the changed rules of a run, or "" if there are none."""
    rules = simulation.view()["options"].get("rules")
    return lesson_text("changed", lang, rules=format_rules(rules)) if rules else ""


def lesson_text(key: str, lang: str, **params: str) -> str:
    """Return the catalog text `lesson.<key>` in `lang`, filled in with `params`."""
    return narrate.text(narrate.sentence(f"lesson.{key}", **params), lang)


def skipped_lines(skipped: Sequence[Skipped], lang: str) -> Iterator[str]:
    """Yield a line that explains each lesson command skipped under another protocol."""
    for each in skipped:
        yield lesson_text(
            "left_out", lang, why=each.error.localize(lang, with_place=False, with_remedy=False)
        )


def _print_step_events(run: Run, step: StepResult, lang: str) -> None:
    """Print the narration of a step's events, with virtual times in milliseconds."""
    _print_events(step_events(run, step), lang)


def print_narration(
    simulation: Simulation, lang: str, start: int = 0, end: int | None = None
) -> None:
    """Print the narration of the events from `start` to `end`, with virtual times in milliseconds."""
    _print_events(narrated_events(simulation, start, end), lang)


def _print_events(narrated: Iterable[tuple[str, narrate.Sentence, Event]], lang: str) -> None:
    for time, sentence, event in narrated:
        indent = " " * len(time)
        print(_fill(time + narrate.text(sentence, lang), WIDTH + 12, "", indent))
        if fault := event.data_if(ev.PROGRAM_FAILED):
            # `raftviz --help` must not import the lab.
            from raftviz.simulation.programs import fault_error

            print(_fill(clip(fault_error(fault).localize(lang), 4000), WIDTH + 12, indent, indent))


def narrated_events(
    simulation: Simulation, start: int = 0, end: int | None = None
) -> Iterator[tuple[str, narrate.Sentence, Event]]:
    """Yield each narrated event from `start` to `end`, after its formatted time and its sentence.

    A command is left out if the next sentence says the same, as "node1 crashes" does.
    """
    events = simulation.events
    narrated = (
        (sentence, event)
        for event in events[start:end]
        if (sentence := narrate.describe_event(event, lambda seq: events[seq - 1])) is not None
    )
    for current, following in pairwise(chain(narrated, [None])):
        assert current is not None
        sentence, event = current
        if following is None or not _is_restated(event, following[1]):
            yield _time_column(event.time), sentence, event


def _is_restated(event: Event, following: Event) -> bool:
    """Return whether `event` is a command that says no more than the `following` event does."""
    given = event.data_if(ev.COMMAND)
    if given is None or following.cause != event.seq:
        return False
    ((name, argument),) = given["command"].items()
    if name not in _RESTATED_COMMANDS.get(following.kind, ()):
        return False
    if name in ("cut", "heal"):  # Only the form with `from` and `to` changes a single link.
        return isinstance(argument, dict)
    return not (
        isinstance(argument, dict) and "mode" in argument
    )  # Only a command names a read's mode.


def step_events(run: Run, step: StepResult) -> Iterator[tuple[str, narrate.Sentence, Event]]:
    """Yield a step's `narrated_events`, without the commands by which a shorthand controls messages."""
    is_shorthand = run.lesson.steps[step.index].shorthand is not None
    for time, sentence, event in narrated_events(run.simulation, step.start_seq, step.end_seq):
        given = event.data_if(ev.COMMAND)
        if not (is_shorthand and given and given["command"].keys() & {"deliver", "drop"}):
            yield time, sentence, event


def still_waiting(run: Run, step: StepResult, lang: str) -> Iterator[str]:
    """Yield a line for each client or membership change that became blocked during `step`."""
    before = (
        set(_blocked_reasons(run.simulation, step.start_seq, lang)) if step.start_seq else set()
    )
    for text in _blocked_reasons(run.simulation, step.end_seq, lang):
        if text not in before:
            yield lesson_text("waits", lang, text=text)


def _blocked_reasons(simulation: Simulation, seq: int, lang: str) -> Iterator[str]:
    if not simulation.description.explains_waits:
        return
    for answer in simulation.waiting(seq):
        if answer.about[0] in ("client", "members") and not answer.passes:
            yield explain_wait(answer, lang, prefix=simulation.description.phrase_prefix)


def _print_questions(step: StepResult, lang: str) -> None:
    for question in (step.ask, step.predict):
        if question is not None:
            for line in question_lines(question, lang):
                print(_wrapped(line))


def question_lines(question: Ask | Prediction, lang: str) -> tuple[str, str, str]:
    """Format a question as three lines: the question, the choices and the explained answer."""
    answer = "answer.why" if question.why else "answer"
    return (
        lesson_text("question", lang, text=question.question),
        lesson_text("choices", lang, text=" | ".join(question.choices)),
        lesson_text(answer, lang, text=question.answer, why=question.why),
    )


def print_paragraph(text: str, sources: Sequence[str]) -> None:
    """Print wrapped `text`, followed by its citations."""
    print(_wrapped(f"{text} [{'; '.join(sources)}]" if sources else text))


def without_page_links(markdown: str) -> str:
    """Remove each paragraph that is only a link to a page of raftviz, which a terminal cannot open."""
    paragraphs = markdown.split("\n\n")
    return "\n\n".join(each for each in paragraphs if not _PAGE_LINK.fullmatch(each.strip()))


def _print_markdown(markdown: str) -> None:
    for paragraph in template.plain(markdown).split("\n"):
        if paragraph:
            print(_wrapped(paragraph))


def _wrapped(text: str) -> str:
    return _fill(text, WIDTH, "   ", "   ")


def _fill(text: str, width: int, first: str, then: str) -> str:
    """Wrap `text` to `width` columns, counting a Chinese character as two."""
    if cell_len(text) == len(text):
        return textwrap.fill(text, width, initial_indent=first, subsequent_indent=then)
    lines, line, columns = [], first, len(first)
    for piece in _PIECES.findall(text):
        size = cell_len(piece)
        if columns + size > width and piece.strip() and piece not in _NEVER_FIRST:
            lines.append(line.rstrip())
            line, columns = then, len(then)
        line, columns = line + piece, columns + size
    return "\n".join([*lines, line.rstrip()])


#: Units of line breaking: a run of visible ASCII characters, or any other single character.
_PIECES = re.compile(r"[\x21-\x7e]+|[^\x21-\x7e]")
_NEVER_FIRST = "，。、；：？！）”》"
