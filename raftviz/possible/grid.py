"""Parser for a cluster's state as a grid of text, with one row per node: "S1: 1 1 2 term=3".

It accepts rows as people copy them from an exam, a spreadsheet or a Markdown table. This module
only splits the text into cells. `analysis` interprets them. A line that may not be a node is an
error, because one node too many changes the verdict.
"""

from __future__ import annotations

import dataclasses
import re
from collections.abc import Iterable, Sequence
from itertools import pairwise

from raftviz.engine.core.settings import MAX_NODES
from raftviz.errors import ClusterError, format_user_value
from raftviz.possible.grid_brackets import find_pair_brackets, read_terms
from raftviz.possible.grid_syntax import (
    ANY_LABEL,
    HEADER,
    LABELS,
    NAMED_CELL,
    SEPARATOR,
    SPELLINGS,
    Line,
    split_name,
)
from raftviz.possible.grid_titles import TITLE, may_be_title
from raftviz.utils.pasted import TABLE_RULE, clean_pasted

MAX_CHARACTERS = 4_000
MAX_ENTRIES = 30

FIELDS = {"raft": ("term", "commit"), "paxos": ("promised", "accepted", "value")}
"""The named columns of each protocol. A Raft row also has a cell for each log entry."""
_ASSIGNED_NAME = re.compile(  # "S1 =", "Server A ->" or "- S1:"
    rf"^ *(?:[-*•] +)?(?!(?:{ANY_LABEL}|logs?)\b)"
    r"((?:(?:node|server|acceptor|节点|服务器) )?[^\W\d][\w-]*|(?:(?:node|server|节点|服务器) )?\d+(?= *=))"
    r" *(?:=>?|->|→|:)",
    re.IGNORECASE | re.MULTILINE,
)
_SUBSCRIPTED = re.compile(r"\b([nN](?=[pha] ?=)|[vV](?=a ?=))")  # "np=4", which means "n_p=4"
_LIST_NUMBER = re.compile(r"^ *\(?(\d)[.)](?=\s)", re.MULTILINE)
_SHORT_RULE = re.compile(r":?-+:? ?\|[-|: ]+")
"""Markdown's "|-|-|" under a header. Among rows without names, it is an empty row."""
_DECORATED_TERM = re.compile(r"^[tT](?=\d+$)|(?<=\d)\.0+$")  # "t2", or a spreadsheet's "2.0"
_EMPTY_WORDS = "none|null|nil|empty|空|无"
_EMPTY = re.compile(rf"[-_–—.∅⊥]*|{_EMPTY_WORDS}", re.IGNORECASE)
_MARKER = re.compile(  # "1." or "a)" before a row's name, which is a word that cannot be a cell
    r"(?:^|(?<=;)) *(?:\(?\d+[.)]|\(?[a-z][.)](?!\n[b-z][.)])\s|\d+、(?=[\w ]+:))[ \t]*"
    rf"(?!(?:{ANY_LABEL}|logs?|n[pha]|va|t\d+|{_EMPTY_WORDS})(?![a-z]))(?=[^\W\d_])",
    re.IGNORECASE | re.MULTILINE,
)
_PAIR = re.compile(  # "(2, X)" or "accepted=<2, X>"
    rf"(?:(?<!\w)(?:{SPELLINGS['accepted']}) *[=:]? *)?"
    r"[(<⟨\[] *(\d+) *, *([^\s,;|=:()<>⟨⟩\[\]]+) *[)>⟩\]]",
    re.IGNORECASE,
)
_PUNCTUATION = str.maketrans({"、": ","} | dict.fromkeys("[]{}()<>⟨⟩【】\"'“”", " "))


@dataclasses.dataclass(frozen=True, slots=True)
class Row:
    """One node's cells, as typed. An empty cell is an empty string."""

    name: str
    log: tuple[str, ...]
    fields: dict[str, str]
    line: str = dataclasses.field(default="", compare=False)
    """The row's text, quoted for an error."""


def parse_grid(text: str, protocol: str) -> list[Row]:
    """Split `text` into rows. Raise ClusterError if it exceeds a limit or leaves a doubt."""
    if len(text) > MAX_CHARACTERS or len(typed := clean_pasted(text)) > MAX_CHARACTERS:
        raise ClusterError(kind="grid.long", where="logs", most=MAX_CHARACTERS)
    text = typed
    columns = _parse_header([line.plain for line in _split_lines(text, typed)], protocol)
    if not columns or columns.get(0) != "value":  # Only a value can be a word.
        # Line breaks stay, so that the lines still match those of `typed`.
        text = _MARKER.sub(lambda marker: re.sub(r"[\S \t]", "", marker[0]), text)
    if columns is None and protocol == "paxos":
        text = _PAIR.sub(_label_pair, text)
    lines = _split_lines(text, typed)
    if columns is not None:
        del lines[0]
    if len(lines) > MAX_NODES:
        raise ClusterError(kind="nodes.count", where="logs", of=str(len(lines)), most=MAX_NODES)
    for position, line in enumerate(lines):
        others = [each.plain for each in lines if each is not line]
        if may_be_title(line, position, others):
            raise ClusterError(kind=f"grid.title.{protocol}", where="logs", line=line.quoted)
    rows = [
        _parse_row(line, number, columns or {}, protocol) for number, line in enumerate(lines, 1)
    ]
    if protocol == "paxos":
        return rows
    brackets = find_pair_brackets((line.typed for line in lines), (row.log for row in rows))
    return [_read_log(row, line, brackets) for row, line in zip(rows, lines, strict=True)]


def format_grid(rows: Iterable[Row], separator: str = "\n") -> str:
    """Format rows as text that `parse_grid` reads back."""
    lines = []
    for row in rows:
        named = (f"{field}={cell}" for field, cell in row.fields.items() if cell)
        lines.append(" ".join((f"{row.name}:", *(cell or "_" for cell in row.log), *named)))
    return separator.join(lines)


def _split_lines(text: str, typed: str) -> list[Line]:
    """Return the lines of `text` that have content, each with its original in `typed`."""
    text = _LIST_NUMBER.sub(r"\1:", text)
    text = _SUBSCRIPTED.sub(r"\1_", text)
    # Semicolons separate rows, except in a CSV file that uses them for cells.
    is_csv = "\n" in text.strip() and ":" not in text and not _ASSIGNED_NAME.search(text)
    text = text.replace(";", "," if is_csv else "\n")
    originals = (typed if is_csv else typed.replace(";", "\n")).splitlines()
    text = re.sub(" +", " ", _ASSIGNED_NAME.sub(r"\1:", text).translate(_PUNCTUATION))
    lines = [
        Line(original, line.strip(" ").removeprefix("|").strip(" "))
        for original, line in zip(originals, text.splitlines(), strict=False)
        if line.strip(" \t,|") and not TABLE_RULE.fullmatch(line)
    ]
    rules = [
        line
        for line, below in pairwise(lines[1:4])  # A title may precede the header.
        if _SHORT_RULE.fullmatch(line.plain) and split_name(below.plain)[0]
    ]
    lines = [line for line in lines if line not in rules]
    return lines[1:] if lines and TITLE.fullmatch(lines[0].plain) else lines


def _label_pair(pair: re.Match[str]) -> str:
    """Label a pair as an accepted ballot and its value. "(4, -)" has no value, so it is a promise."""
    if int(pair[1]) and _EMPTY.fullmatch(pair[2]):
        return pair[0]
    return f" accepted={pair[1]} value={pair[2]} "


def _field_of(label: str) -> str | None:
    return next((field for field, each in LABELS.items() if each.fullmatch(label)), None)


def _parse_header(lines: Sequence[str], protocol: str) -> dict[int, str] | None:
    """Return the position of each named column if the first line is a header, or else None."""
    if len(lines) < 2:
        return None
    first = HEADER.sub("index", lines[0])
    first = _split_accepted_value(first)
    first = re.sub(ANY_LABEL, lambda label: label[0].replace(" ", "_"), first, flags=re.IGNORECASE)
    cells = SEPARATOR.split(first.rstrip(" \t,|"))
    corner = None if cells[0].isdigit() or _field_of(cells[0]) else cells.pop(0)
    fields = {at: field for at, cell in enumerate(cells) if (field := _field_of(cell))}
    indexes = [cell for at, cell in enumerate(cells) if at not in fields]
    if not cells or indexes != [str(index) for index in range(1, len(indexes) + 1)]:
        return None
    is_titled = (corner or "").rstrip(":").lower() in ("index", "node", "server", "节点")
    may_be_row = indexes and NAMED_CELL.search(first) and not re.search(r"[\t|,]", first)
    if may_be_row and not (is_titled and 0 in fields):
        return None  # "S1: 1 term 2" and "node 1 term 2" are rows, but "node term 1 2" is not.
    if protocol == "raft" and fields == {0: "term"}:
        widths = {len(SEPARATOR.split(split_name(line)[1])) for line in lines[1:]}
        if (corner == "index" and not indexes) or (corner is None and max(widths) != len(cells)):
            return None  # "Term" or "(index, term)" describes the entries, and is not a column.
    is_bare = not corner and all(split_name(line)[0] for line in lines[1:])
    has_only_labels = protocol == "paxos" and not indexes
    return fields if is_titled or is_bare or has_only_labels else None


def _split_accepted_value(header: str) -> str:
    """Read "accepted value" as two columns, unless separators or another label show it to be one."""
    labels = re.findall(ANY_LABEL, header, re.IGNORECASE)
    if re.search(r"[\t|,]", header.strip("\t|,")) or "accepted" in map(_field_of, labels):
        return header
    return re.sub(r"(accepted) (value)", r"\1,\2", header, flags=re.IGNORECASE)


def _list_further_columns(columns: dict[int, str]) -> Sequence[str]:
    """Return the Paxos columns that may follow a header, such as the value after "accepted"."""
    order = [FIELDS["paxos"].index(field) for field in columns.values() if field in FIELDS["paxos"]]
    return FIELDS["paxos"][max(order, default=-1) + 1 :] if order == sorted(order) else ()


def _parse_row(line: Line, number: int, columns: dict[int, str], protocol: str) -> Row:
    name, rest = split_name(line.plain)
    name = name or f"S{number}"
    fields = dict.fromkeys(FIELDS[protocol], "")

    def fill(field: str | None, cell: str) -> None:
        if fields.get(field or "") != "":
            raise ClusterError(
                kind=f"grid.extra.{protocol}",
                where=name,
                value=format_user_value(cell),
                line=line.quoted,
            )
        fields[field or ""] = "" if _EMPTY.fullmatch(cell) else cell

    for match in NAMED_CELL.finditer(rest):
        fill(_field_of(match[1]), match[2])
    rest = re.sub(r"^logs? *[=:]?", "", NAMED_CELL.sub("", rest).strip(" "), flags=re.IGNORECASE)
    log = []
    for position, cell in enumerate(SEPARATOR.split(rest.strip(" "))):
        if position in columns:
            fill(columns[position], cell)
        elif columns and protocol == "paxos":
            log.append(cell)  # Even a "-" past the last column shows that cells have shifted.
        else:
            log.append("" if _EMPTY.fullmatch(cell) else cell)
    while log and not log[-1]:
        log.pop()
    if protocol == "paxos":
        # The unnamed cells fill the columns that the row has not named, in order.
        unnamed = iter([field for field in _list_further_columns(columns) if not fields[field]])
        for cell in filter(None, log) if any(fields.values()) else log:
            fill(next(unnamed, None), cell)
        log = []
    return Row(name, tuple(_DECORATED_TERM.sub("", cell) for cell in log), fields, line.quoted)


def _read_log(row: Row, line: Line, pair_brackets: set[str]) -> Row:
    """Return `row` with one cell for each entry."""
    terms = read_terms(line.typed, row.log, pair_brackets)
    if terms is None:
        raise ClusterError(kind="grid.pairs", where="logs", line=line.quoted)
    if len(terms) > MAX_ENTRIES:
        raise ClusterError(kind="grid.entries", where=row.name, most=MAX_ENTRIES)
    return dataclasses.replace(row, log=tuple(terms))
