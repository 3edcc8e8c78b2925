"""The likeliest reading of a grid that cannot be read with confidence, for a student to correct."""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import replace
from itertools import dropwhile, takewhile
from typing import NamedTuple

from raftviz.engine.core.settings import MAX_NODES
from raftviz.errors import ClusterError, Error
from raftviz.possible.analysis import MAX_VALUE_CHARACTERS
from raftviz.possible.grid import Row, read_grid
from raftviz.possible.grid_layout import ROLE, roles_in

MAX_NAME = 20
SPARE_ROWS = 3
"""A full cluster may come with a title, a header and a row of totals."""

_NOT_ROWS = ("grid.title.raft", "grid.title.paxos", "grid.zero_header", "grid.total")
_NAME = re.compile(r"[A-Za-z][A-Za-z0-9_-]*")


class Guess(NamedTuple):
    """Rows that fit the form."""

    rows: list[Row]
    doubted: list[str]
    """The names of the rows to check."""
    left_out: list[str]
    """The lines that are probably not nodes, quoted."""


def guess_grid(text: str, protocol: str, error: Error) -> Guess | None:
    """Return the likeliest reading of a text that was rejected with `error`.

    Return None if the text is over a limit, has no rows, or is not what the error is about.
    """
    if not isinstance(error, ClusterError) or _is_cell_too_long(error):
        return None
    left_out: list[str] = []
    try:
        while True:
            grid = read_grid(text, protocol, left_out=left_out, spare=SPARE_ROWS)
            titles = [e.params["line"] for e in (*grid.errors, *grid.doubts) if e.kind in _NOT_ROWS]
            if not titles:
                break
            # One at a time: the next line may be a header, or look different without this one.
            left_out.append(titles[0])
    except ClusterError:  # The text is too large.
        return None
    if len(grid.rows) > MAX_NODES:
        return None
    lines = {each.params.get("line", "") for each in (*grid.errors, *grid.doubts, error)}
    rows: list[Row] = []
    doubted = []
    for number, row in enumerate(grid.rows, 1):
        fitted = _fit(row, number, [each.name for each in rows], protocol)
        if fitted != row or row.line in lines or row.name == error.where:
            fitted = _with_roles(fitted, protocol, [each.name for each in (*rows, *grid.rows)])
            doubted.append(fitted.name)
        rows.append(fitted)
    left_out += sorted(lines - {"", *left_out, *(row.line for row in rows)})
    return Guess(rows, doubted, left_out) if rows and (doubted or left_out) else None


def _is_cell_too_long(error: ClusterError) -> bool:
    if error.kind == "grid.number":
        return str(error.params["value"]).strip("'").isdecimal()
    return error.kind == "grid.value"


def _fit(row: Row, number: int, taken: Iterable[str], protocol: str) -> Row:
    """Return a row with a valid and unique name, and only numbers where numbers belong."""
    name = "".join(_NAME.findall(row.name))[:MAX_NAME] or f"S{number}"
    while name in taken:
        name = f"{name[: MAX_NAME - 2]}-{number}"
        number += 1
    # The log starts after a label, such as "for term 8:", and ends at a remark.
    has_label = row.log and not _is_entry(row.log[0])
    label = next((at + 1 for at, cell in enumerate(row.log) if has_label and ":" in cell), 0)
    cells = dropwhile(lambda cell: not _is_entry(cell), row.log[label:])
    log = map(_leading_number, takewhile(_is_entry, cells))
    fields = {
        # A ballot such as 3.1 keeps its order as 31.
        field: cell[:MAX_VALUE_CHARACTERS]
        if field == "value"
        else _leading_number(cell.replace(".", "") if protocol == "paxos" else cell)
        for field, cell in row.fields.items()
    }
    return replace(row, name=name, log=tuple(log), fields=fields)


def _is_entry(cell: str) -> bool:
    return not cell or bool(_leading_number(cell))


def _leading_number(cell: str) -> str:
    found = re.match(r"[0-9]+", cell)
    return found[0] if found else ""


def _with_roles(row: Row, protocol: str, taken: Iterable[str]) -> Row:
    """Return a row with the roles and the term that its text names anywhere, as in "S1 down: 1"."""
    if protocol != "raft":
        return row
    if term := re.search(r"(?i)\bterm +([0-9]{1,6})", row.line):
        row = replace(row, fields={**row.fields, "term": row.fields["term"] or term[1]})
    roles, name = roles_in(re.sub(r"(?i)\bnot (?:the )?\w+", "", row.line)), row.name
    for word in ROLE.findall(row.line):
        shorter = name.removeprefix(word).removesuffix(word)
        name = shorter if _NAME.fullmatch(shorter) and shorter not in taken else name
    return replace(
        row, name=name, leads=row.leads or "leader" in roles, is_down=row.is_down or "down" in roles
    )
