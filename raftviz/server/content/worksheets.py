"""Printable lesson worksheets.

A worksheet lists a lesson's questions. Each comes with a scene: a small diagram of the cluster at
that instant and a table of the nodes and their logs.
"""

from collections.abc import Collection, Iterator, Mapping
from typing import Any

from raftviz.course.lessons import Lesson, Run
from raftviz.course.lessons.format import template
from raftviz.course.lessons.model import Ask, Prediction, StepResult
from raftviz.course.lessons.translations import translate_run
from raftviz.engine.interface.description import Description
from raftviz.engine.interface.fields import Field, ValueType
from raftviz.engine.interface.quorums import SIZE_OPTIONS
from raftviz.explain.drawing import Frame, card
from raftviz.explain.drawing.roles import fixed_roles
from raftviz.explain.drawing.scene import (
    card_role,
    entry_label,
    in_flight_messages,
    label,
    last_index,
    node_name,
    short_entry,
    snapshot_index,
    term_color,
)
from raftviz.explain.narrate.formatting import format_rules, format_value
from raftviz.server.http.ui_texts import translate
from raftviz.simulation.variants import under
from raftviz.utils.immutable import Immutable

MAX_COLUMNS = 14
"""Number of log columns that fit on a page."""
MAX_LABELED_COLUMNS = 8
"""With more columns than this, no-op entries show only their term."""


class Cell(Immutable):
    """A log cell spanning one or more columns.

    `kind` is "committed", "open", "snapshot", or empty for no entry.
    """

    kind: str = ""
    text: str = ""
    term: str = ""
    color: int = 0
    span: int = 1


class Row(Immutable):
    """One node's table row: its role and term, one value per heading of the scene, and its log.

    `style` is the style in which the role is drawn, and `color` is the number of the term's color.
    """

    name: str
    role: str
    style: str
    term: str
    color: int
    values: tuple[str, ...]
    cells: tuple[Cell, ...]


class PrintedScene(Immutable):
    """The printable state of a cluster at one instant.

    `rules` lists the enabled options and injected bugs, `sent` the in-flight
    messages, and `members` the membership-change entries by index. `has_promises` is whether
    a node's term is a promised ballot, and `single_decree` whether its log is one accepted value.
    """

    svg: str
    rules: tuple[str, ...]
    sent: tuple[str, ...]
    headings: tuple[str, ...]
    indexes: tuple[int, ...]
    rows: tuple[Row, ...]
    members: tuple[tuple[int, str], ...]
    has_promises: bool
    single_decree: bool


def scene(
    view: Mapping[str, Any], protocol: Description, title: str, language: str, verdicts: bool = True
) -> PrintedScene:
    """Build the printable scene for a cluster view, in `language`. `verdicts` marks old leaders."""
    fields = [
        field
        for field in protocol.fields
        if (field.line or field.name == "acceptedEpoch")
        and (field.type in (ValueType.NUMBER, ValueType.VOTE) or not protocol.has_log)
        and field.name not in ("state", "term")
        and not protocol.single_decree
    ]
    indexes = _columns(view["nodes"].values())
    return PrintedScene(
        card(
            [Frame(1, view)],
            1,
            title,
            protocol=protocol,
            verdicts=verdicts,
            max_entries=MAX_COLUMNS,
        ),
        tuple(_rules(view["options"], language)),
        tuple(_in_flight(view, language)),
        tuple(field.display_name for field in fields),
        indexes,
        tuple(
            _row(view, name, fields, indexes, protocol, language, verdicts)
            for name in view["nodes"]
        ),
        tuple(_members(view, indexes, language)),
        protocol.owned_terms,
        protocol.single_decree,
    )


def _columns(nodes: Collection[Mapping[str, Any]]) -> tuple[int, ...]:
    """Return the log indexes to show: all if they fit, otherwise the end of each log and the latest indexes."""
    first = max(1, min(map(snapshot_index, nodes)))
    last = max(map(last_index, nodes))
    ends = sorted({each for node in nodes if (each := last_index(node)) >= first}, reverse=True)
    wanted = [*ends, *(index for index in range(last, first - 1, -1) if index not in ends)]
    return tuple(sorted(wanted[:MAX_COLUMNS]))


def _row(
    view: Mapping[str, Any],
    name: str,
    fields: list[Field],
    indexes: tuple[int, ...],
    protocol: Description,
    language: str,
    verdicts: bool,
) -> Row:
    node = view["nodes"][name]
    term = node.get("term", 0)
    style, fixed = card_role(view, name, protocol, verdicts), fixed_roles(view, name, protocol)
    status = "crashed" if node["crashed"] else node["state"]
    names = fixed.names if fixed.names and style == "follower" else (status, *fixed.names)
    role = translate("comma.clause", language).join(
        translate(f"role.{each}", language) for each in names
    )
    if node["paused"]:
        role += translate("comma.clause", language) + translate("node.paused", language)
    key = f"fact.{label('term', protocol)}"
    term_text = translate(key, language, term=term) if fixed.has_term else "–"
    return Row(
        name,
        role,
        style,
        term_text if "term" in node else "",
        term_color(term, protocol),
        tuple(_format_field(node[field.name], field) for field in fields),
        tuple(_cells(node, indexes, protocol, language)),
    )


def _format_field(value: int | str | None, field: Field) -> str:
    """Format a field value as in a state line, but a vote as a node name or a dash."""
    return node_name(value) if field.type is ValueType.VOTE else format_value(value)


def _cells(
    node: Mapping[str, Any], indexes: tuple[int, ...], protocol: Description, language: str
) -> Iterator[Cell]:
    compacted = snapshot_index(node)
    if covered := sum(index <= compacted for index in indexes):
        snapshot_text = translate("log.snapshot", language, index=compacted)
        yield Cell("snapshot", snapshot_text, span=covered)
    for index in indexes[covered:]:
        if index > last_index(node):
            yield Cell()
            continue
        entry = node["log"][index - compacted - 1]
        kind = "committed" if index <= node["commitIndex"] else "open"
        text = short_entry(entry)
        if "configuration" in entry:
            text = translate("log.mark.members", language)
        elif "noop" in entry and len(indexes) > MAX_LABELED_COLUMNS:
            text = ""
        term = entry.get("term")
        if term is None:
            yield Cell(kind, text)
            continue
        if "counter" in entry:
            short = entry_label(entry, protocol)
        else:
            short = translate(f"fact.{label('term', protocol)}.short", language, term=term)
        yield Cell(kind, text, short, term_color(term, protocol))


def _members(
    view: Mapping[str, Any], indexes: tuple[int, ...], language: str
) -> Iterator[tuple[int, str]]:
    """Return the index and description of each membership-change entry in the visible columns."""
    found = {
        (snapshot_index(node) + offset, _members_text(entry["configuration"], language))
        for node in view["nodes"].values()
        for offset, entry in enumerate(node.get("log", ()), 1)
        if "configuration" in entry
    }
    return (each for each in sorted(found) if each[0] in indexes)


def _members_text(configuration: Mapping[str, Any], language: str) -> str:
    separator = translate("comma.list", language)
    new, old = (separator.join(configuration[key]) for key in ("members", "old"))
    if old:
        return translate("log.joint", language, members=new, old=old)
    return translate("log.members", language, members=new)


def _rules(options: Mapping[str, Any], language: str) -> Iterator[str]:
    for name, value in options.items():
        if value is True:
            yield f"{translate(f'rule.{name}', language)}: {translate(f'rule.{name}.hint', language)}"
        elif name in SIZE_OPTIONS:
            yield translate(f"rule.{name}.shown", language, value=value)
    if rules := options.get("rules"):
        yield translate("changed.label", language, count=len(rules), names=format_rules(rules))
    if bugs := [translate(f"mistake.{name}", language) for name in options["bugs"]]:
        names = translate("comma.clause", language).join(bugs)
        yield translate("mistake.made", language, count=len(bugs), names=names)


def _in_flight(view: Mapping[str, Any], language: str) -> Iterator[str]:
    """Yield descriptions of the in-flight messages, grouping requests by sender and replies by recipient."""
    groups: dict[tuple[str, bool, str], list[str]] = {}
    for each in in_flight_messages(view):
        one, other = (each.end, each.start) if each.reply else (each.start, each.end)
        others = groups.setdefault((each.kind, each.reply, one), [])
        if other not in others:
            others.append(other)
    for (kind, reply, one), others in groups.items():
        several = translate("comma.list", language).join(others)
        if reply:
            yield f"{translate('message.reply', language, type=kind)}: {several} → {one}"
        else:
            yield f"{kind}: {one} → {several}"


class Choice(Immutable):
    """One choice of a question, with whether it is correct and the lesson's explanation, if any."""

    text: str
    right: bool
    reason: str


def sorted_choices(question: Ask | Prediction) -> tuple[Choice, ...]:
    """Return a question's choices. Unpinned ones are sorted, so that their order does not reveal the answer."""
    reasons = question.wrong or ("",) * len(question.choices)
    choices = [
        Choice(text, text == question.answer, question.why if text == question.answer else reason)
        for text, reason in zip(question.choices, reasons, strict=True)
    ]
    free = len(choices) - question.pinned
    choices[:free] = sorted(choices[:free], key=lambda each: (len(each.text) > 3, each.text))
    return tuple(choices)


def step_scenes(
    run: Run, step: StepResult, language: str, verdicts: bool
) -> tuple[PrintedScene, PrintedScene | None]:
    """Build the scene at the end of a step, and the other protocol's if the step is side by side."""
    simulation = run.simulation
    view = simulation.display_view(step.end_seq)
    shown = scene(view, simulation.description, step.title, language, verdicts)
    if not step.screen.beside:
        return shown, None
    variant = under(simulation.fork(at=step.end_seq), protocol=step.screen.beside).simulation
    return shown, scene(variant.view(), variant.description, step.title, language, verdicts)


class Item(Immutable):
    """One worksheet question.

    `step` is 1-based, and `html` is the step's text as HTML. `scene` is None if the previous
    question already shows the same state, and on a slide, which may have a `picture` instead. For a
    side-by-side step, `other` is the same instant under the protocol `beside`.
    """

    step: int
    title: str
    html: str
    question: str
    choices: tuple[Choice, ...]
    scene: PrintedScene | None
    beside: str | None
    other: PrintedScene | None
    picture: str | None


class Worksheet(Immutable):
    """The content of a worksheet.

    `latency` is the typical message latency in ms; `recap` and `suggestions` are HTML.
    """

    lesson: Lesson
    protocol: str
    latency: str
    items: tuple[Item, ...]
    recap: str
    suggestions: str


def build_worksheet(run: Run, language: str, *, answers: bool = False) -> Worksheet:
    """Build the worksheet for a lesson run, in `language`.

    Verdicts can reveal an answer, so the scenes show them only with the `answers`, unless the step asks for them.
    """
    translated = translate_run(run, language)
    items: list[Item] = []
    drawn = -1
    for step in translated.steps:
        question = step.ask or step.predict
        if question is None:
            continue
        beside = step.screen.beside
        verdicts = answers or "verdicts" in (step.screen.shows or ())
        shown = other = None
        if not step.screen.slide and (beside or step.end_seq != drawn):
            shown, other = step_scenes(run, step, language, verdicts)
        drawn = -1 if step.screen.slide else step.end_seq
        items.append(
            Item(
                step.index + 1,
                step.title,
                step.say_html,
                question.question,
                sorted_choices(question),
                shown,
                beside,
                other,
                step.screen.picture,
            )
        )
    return Worksheet(
        translated.lesson,
        run.simulation.protocol,
        "–".join(f"{ms:g}" for ms in sorted(set(run.simulation.timing["latency"]))),
        tuple(items),
        template.html(translated.lesson.recap),
        template.html(translated.lesson.try_it),
    )
