"""The short, narrated display of each kind of result."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from raftviz import narrate
from raftviz.engine.core.events import Event
from raftviz.i18n.console import console_text
from raftviz.i18n.locale import system_language
from raftviz.lessons import Lesson, Run, translate_run
from raftviz.narrate.formatting import format_fields
from raftviz.notebook.table import Row, render_table
from raftviz.possible.analysis import Analysis
from raftviz.simulation import Simulation
from raftviz.simulation.queries import CausedEvents, Story, Waits
from raftviz.simulation.wait_text import explain, wait_heading
from raftviz.story import StoryMoment

_FEW_EVENTS = 30
"""Up to this many events are narrated one by one if they have no moment."""

_VERDICTS = {
    "possible": "notebook.possible",
    "impossible": "notebook.impossible",
    "no rule is broken": "notebook.unrefuted",
}

Table = tuple[str, Sequence[Row]]


def display(result: object) -> dict[str, str]:
    """Return a result's display by media type, or its `repr` if it was changed or its run is gone."""
    lang = system_language()
    match result:
        case CausedEvents(simulation=Simulation() as simulation) if _holds(result, Event):
            table = _events(result, simulation, lang)
        case Story() if _holds(result, StoryMoment):
            table = console_text("notebook.story", lang, count=len(result)), _moments(result, lang)
        case Waits(simulation=Simulation() as simulation):
            table = _waits(result, simulation, lang)
        case Lesson():
            table = _lesson(result, lang)
        case Run():
            table = _run(translate_run(result, lang), lang)
        case Analysis():
            table = _analysis(result, lang)
        case _:
            return {"text/plain": repr(result)}
    return render_table(*table, lang)


def _holds(items: Iterable[object], kind: type) -> bool:
    return all(isinstance(item, kind) for item in items)


def _time(microseconds: int) -> str:
    return f"{microseconds / 1000:.1f} ms"


def _moments(moments: Iterable[StoryMoment], lang: str) -> list[Row]:
    return [(_time(moment.time), moment.localize(lang)) for moment in moments]


def _events(events: Sequence[Event], simulation: Simulation, lang: str) -> Table:
    title = console_text("notebook.events", lang, count=len(events))
    if not events:
        return title, []
    seqs = {event.seq for event in events}
    moments = simulation.teller(min(seqs) - 1).read(max(seqs))
    rows = _moments((moment for moment in moments if moment.seq in seqs), lang)
    if not rows and len(events) <= _FEW_EVENTS:
        for event in events:
            if said := narrate.describe_event(event, lambda seq: simulation.event_log[seq - 1]):
                rows.append((_time(event.time), narrate.text(said, lang)))
    return title, rows or [("", console_text("notebook.routine", lang))]


def _waits(waits: Waits, simulation: Simulation, lang: str) -> Table:
    view = simulation.view_at(waits.seq)
    # One partition would fill the table with its links.
    shown = (each for each in waits if each.main or each.about[0] != "link")
    rows = [(wait_heading(each, lang), explain(simulation, each, view, lang)) for each in shown]
    return console_text("notebook.waits", lang, event=str(waits.seq)), rows


def _lesson(lesson: Lesson, lang: str) -> Table:
    texts = lesson.texts.get(lang, lesson)
    titles = (step.title for step in texts.steps)
    steps = [(f"{number}.", title) for number, title in enumerate(titles, 1)]
    return texts.title, [("", texts.summary), *steps]


def _run(run: Run, lang: str) -> Table:
    failures = [("✗", str(failure)) for failure in run.failures]
    key = "notebook.run.failed" if failures else "notebook.run.ok"
    title = console_text(key, lang, title=run.lesson.title, count=len(failures))
    if failures:
        return title, failures
    return title, _moments((each for each in run.simulation.story() if not each.is_direction), lang)


def _analysis(analysis: Analysis, lang: str) -> Table:
    title = console_text(_VERDICTS[analysis.verdict], lang)
    if error := analysis.error:
        where = (error.where or "").removeprefix("given.")
        return title, [(where, error.localize(lang, with_place=False, with_remedy=False))]
    return title, [
        (node, ", ".join(format_fields(state))) for node, state in analysis.given.items()
    ]
