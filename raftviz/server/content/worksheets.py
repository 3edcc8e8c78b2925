"""A lesson as a sheet of paper: its questions with the cluster as it is then, and room for the answers.

A moment of a cluster for a sheet of paper: a small picture, and the nodes with their whole logs as a table.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from raftviz.drawing import Frame, card
from raftviz.drawing.facts import flying, label, short_entry
from raftviz.lessons import Lesson, Run, template
from raftviz.lessons.translations import told_in
from raftviz.protocols.description import Description
from raftviz.protocols.fields import Field, Holds
from raftviz.server.http.locale import word
from raftviz.variants import under

COLUMNS = 14
"""So many columns of a log fit on paper."""
WORDED = 8
"""Up to so many, blank entries say what they are. Among more they have their terms alone."""

_COLOURS = 8
"""After so many terms their colours repeat (static/css/tokens.css)."""


@dataclass(frozen=True, slots=True)
class Cell:
    """What a log has in a column, or in several. `kind` is committed, open, snapshot, or empty for nothing."""

    kind: str = ""
    text: str = ""
    term: str = ""
    colour: int = 0
    span: int = 1


@dataclass(frozen=True, slots=True)
class Row:
    """A node: what it does, its facts in the order of the scene's, and its log."""

    name: str
    role: str
    facts: tuple[str, ...]
    cells: tuple[Cell, ...]


@dataclass(frozen=True, slots=True)
class Scene:
    """A cluster at a moment. `picture` is SVG. `rules` are those beside the usual ones, and its mistakes. `sent` tells
    the messages on their way, and `members` what the entries say that change them, by index.
    """

    picture: str
    rules: tuple[str, ...]
    sent: tuple[str, ...]
    facts: tuple[str, ...]
    indexes: tuple[int, ...]
    rows: tuple[Row, ...]
    members: tuple[tuple[int, str], ...]


def scene(view: Mapping[str, Any], protocol: Description, title: str, language: str) -> Scene:
    """Return what a sheet shows of a view, in a language."""
    fields = [
        field
        for field in protocol.fields
        if field.line and field.holds in (Holds.NUMBER, Holds.VOTE) and field.name != "term"
    ]
    indexes = _columns(view["nodes"].values())
    return Scene(
        card([Frame(1, view)], 1, title, protocol=protocol),
        tuple(_rules(view["options"], language)),
        tuple(_sent(view, language)),
        tuple(field.shown_as for field in fields),
        indexes,
        tuple(
            _row(name, node, fields, indexes, protocol, language)
            for name, node in view["nodes"].items()
        ),
        tuple(_members(view, indexes, language)),
    )


def _before(node: Mapping[str, Any]) -> int:
    """The index up to which a snapshot stands for a node's log."""
    return int(node["snapshot"]["index"]) if node["snapshot"] else 0


def _last(node: Mapping[str, Any]) -> int:
    return _before(node) + len(node["log"])


def _columns(nodes: Any) -> tuple[int, ...]:
    """The indexes to show: all that a log holds, or else where each log ends, and the last ones."""
    first = max(1, min(map(_before, nodes)))
    last = max(map(_last, nodes))
    ends = sorted({each for node in nodes if (each := _last(node)) >= first}, reverse=True)
    wanted = [*ends, *(index for index in range(last, first - 1, -1) if index not in ends)]
    return tuple(sorted(wanted[:COLUMNS]))


def _row(
    name: str,
    node: Mapping[str, Any],
    fields: list[Field],
    indexes: tuple[int, ...],
    protocol: Description,
    language: str,
) -> Row:
    term = word(f"fact.{label('term', protocol)}", language, term=node["term"])
    role = word("role.crashed" if node["crashed"] else f"role.{node['state']}", language)
    if node["paused"]:
        role += word("comma.clause", language) + word("node.paused", language)
    return Row(
        name,
        role + word("comma.clause", language) + term,
        tuple(_fact(node[field.name], field) for field in fields),
        tuple(_cells(node, indexes, protocol, language)),
    )


def _fact(value: int | str | None, field: Field) -> str:
    """A number, or a node by its name."""
    if field.holds is Holds.VOTE and isinstance(value, int):
        return f"node{value}"
    return "–" if value is None else str(value)


def _cells(
    node: Mapping[str, Any], indexes: tuple[int, ...], protocol: Description, language: str
) -> Iterator[Cell]:
    before = _before(node)
    if covered := sum(index <= before for index in indexes):
        said = word("log.snapshot", language, index=before)
        yield Cell("snapshot", said, span=covered)
    for index in indexes[covered:]:
        if index > _last(node):
            yield Cell()
            continue
        entry = node["log"][index - before - 1]
        kind = "committed" if index <= node["commitIndex"] else "open"
        text = short_entry(entry)
        if "configuration" in entry:
            text = word("log.mark.members", language)
        elif "noop" in entry and len(indexes) > WORDED:
            text = ""
        term = entry.get("term")
        if term is None:
            yield Cell(kind, text)
            continue
        owner = term % 10 if protocol.owned_terms else term
        yield Cell(
            kind,
            text,
            word(f"fact.{label('term', protocol)}.short", language, term=term),
            (owner - 1) % _COLOURS + 1 if owner else 0,
        )


def _members(
    view: Mapping[str, Any], indexes: tuple[int, ...], language: str
) -> Iterator[tuple[int, str]]:
    """What each entry says that changes the members and is in a column."""
    found = {
        (_before(node) + offset, _members_text(entry["configuration"], language))
        for node in view["nodes"].values()
        for offset, entry in enumerate(node["log"], 1)
        if "configuration" in entry
    }
    return (each for each in sorted(found) if each[0] in indexes)


def _members_text(configuration: Mapping[str, Any], language: str) -> str:
    between = word("comma.list", language)
    now, old = (between.join(configuration[key]) for key in ("members", "old"))
    if old:
        return word("log.joint", language, members=now, old=old)
    return word("log.members", language, members=now)


def _rules(options: Mapping[str, Any], language: str) -> Iterator[str]:
    for name, value in options.items():
        if value is True:
            yield f"{word(f'rule.{name}', language)}: {word(f'rule.{name}.hint', language)}"
    if mistakes := [word(f"mistake.{name}", language) for name in options["bugs"]]:
        names = word("comma.clause", language).join(mistakes)
        yield word("mistake.made", language, count=len(mistakes), names=names)


def _sent(view: Mapping[str, Any], language: str) -> Iterator[str]:
    """The messages on their way: what one node asks of several, or several answer to one, is told together."""
    groups: dict[tuple[str, bool, str], list[str]] = {}
    for each in flying(view):
        one, other = (each.end, each.start) if each.reply else (each.start, each.end)
        others = groups.setdefault((each.kind, each.reply, one), [])
        if other not in others:
            others.append(other)
    for (kind, reply, one), others in groups.items():
        several = word("comma.list", language).join(others)
        if reply:
            yield f"{word('message.reply', language, type=kind)}: {several} → {one}"
        else:
            yield f"{kind}: {one} → {several}"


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
