"""Color terminal output for a lesson, with a small drawing of the cluster next to each step's text."""

from rich.console import Console, Group, RenderableType
from rich.markdown import Markdown
from rich.padding import Padding
from rich.panel import Panel
from rich.rule import Rule
from rich.table import Table
from rich.text import Text

from raftviz.cli.plain_output import (
    changed_rules_label,
    lesson_text,
    question_lines,
    skipped_lines,
    step_events,
    still_waiting,
    without_page_links,
)
from raftviz.cli.side_by_side import ProtocolRun, protocol_name, runs_by_protocol
from raftviz.course.lessons import Ask, Prediction, Run, StepResult
from raftviz.engine.changes import View
from raftviz.engine.interface.description import Description
from raftviz.explain import narrate
from raftviz.explain.drawing import text_art
from raftviz.explain.drawing.pen import PALETTE
from raftviz.explain.drawing.terminal import WIDTH as DRAWING
from raftviz.simulation import Simulation

#: Rich styles, by drawing color name and by narration tone.
STYLES = {
    "leader": "bold reverse",
    "candidate": "bold underline",
    "precandidate": "underline",
    "crashed": "red",
    "paused": "red",
    "link": "bright_black",
    "cut": "bold red",
    "message": "bold",
    **{
        name: f"{PALETTE['on-term'][0]} on {light}"
        for name, (light, _) in PALETTE.items()
        if name.startswith("term-")
    },
    "good": "bold",
    "warn": "italic",
    "bad": "bold red",
}

SIDE_BY_SIDE_WIDTH = DRAWING + 40
"""Minimum terminal width at which the drawing goes next to the text rather than above it."""


def print_run(run: Run, lang: str, console: Console) -> None:
    """Print a lesson run to `console` in color, step by step, in the language `lang`."""
    lesson = run.lesson
    head = Text(lesson.summary)
    if lesson.goal:
        head.append(f"\n\n{lesson.goal}", "italic")
    console.print(Panel(head, title=f"[bold]{_escape_markup(lesson.title)}", title_align="left"))
    runs = runs_by_protocol(run)
    for protocol_run in runs:
        if len(runs) > 1:
            console.print()
            console.print(
                Rule(
                    Text(protocol_name(protocol_run.protocol, lang), "bold reverse"), characters="═"
                )
            )
        _print_steps(protocol_run, lang, console)


def _print_steps(protocol_run: ProtocolRun, lang: str, console: Console) -> None:
    run = protocol_run.run
    if label := changed_rules_label(run.simulation, lang):
        console.print(Text(label, STYLES["bad"]))
    before: tuple[str, ...] = ()
    for step, skipped in zip(run.steps, protocol_run.skipped, strict=True):
        console.print()
        console.print(Rule(Text(f"{step.index + 1}. {step.title}".rstrip(), "bold"), align="left"))
        console.print(_step_layout(run.simulation, step, lang, console.width))
        for line in _event_lines(run, step, lang):
            console.print(line)
        for text in skipped_lines(skipped, lang):
            console.print(Padding(Text(text, STYLES["warn"]), (0, 2)))
        for each in () if step.screen.slide else step.lines:
            console.print(Text(f"  {each}", "default" if each in before else "bold"))
        for text in still_waiting(run, step, lang):
            console.print(Padding(Text(text, STYLES["warn"]), (0, 2)))
        for question in (step.ask, step.predict):
            if question is not None:
                console.print(Padding(_question(question, lang), (1, 2, 0, 2)))
        if step.sources:
            console.print(Text(f"  {' · '.join(step.sources)}", "dim italic"))
        before = tuple(step.lines)


def _escape_markup(text: str) -> str:
    """Escape Rich markup in `text`."""
    return text.replace("[", "\\[")


def draw_cluster(view: View, protocol: Description | None = None) -> Text:
    """Return a drawing of a cluster view as colored Rich text."""
    lines = [
        Text.assemble(*((each.text, STYLES.get(each.ink, "")) for each in line))
        for line in text_art(view, protocol)
    ]
    while lines and not lines[-1].plain.strip():
        lines.pop()
    return Text("\n").join(lines)


def _step_layout(simulation: Simulation, step: StepResult, lang: str, width: int) -> RenderableType:
    """Lay out a step's cluster drawing and text, side by side if `width` allows."""
    blocks: list[RenderableType] = [Markdown(without_page_links(step.say))] if step.say else []
    if step.differs:
        for source in ("document", "paper"):
            text = lesson_text(source, lang, text=getattr(step.differs, source))
            blocks.append(Padding(Markdown(f"> {text}"), (1, 0, 0, 0)))
    if step.screen.picture:
        blocks.append(Text(lesson_text("picture", lang), "dim"))
    if step.screen.slide:
        return Padding(Group(*blocks), (0, 2))
    picture = draw_cluster(simulation.view_at(step.end_seq), simulation.description)
    if width < SIDE_BY_SIDE_WIDTH:
        return Padding(Group(picture, *blocks), (0, 2))
    grid = Table.grid(padding=(0, 2))
    grid.add_column(width=DRAWING)
    grid.add_column(ratio=1)
    grid.add_row(picture, Group(*blocks))
    return grid


def _event_lines(run: Run, step: StepResult, lang: str) -> list[Text]:
    """Return a styled, timestamped line for each narrated event of a step."""
    narrated = step_events(run, step)
    return [
        Text.assemble((time, "dim"), (narrate.text(sentence, lang), STYLES.get(sentence.tone, "")))
        for time, sentence, _ in narrated
    ]


def _question(question: Ask | Prediction, lang: str) -> Group:
    about, choices, answer = question_lines(question, lang)
    return Group(Text(about, "bold"), Text(choices), Text(answer, "dim"))
