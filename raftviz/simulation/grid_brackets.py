"""Brackets in the rows of a Raft grid, which enclose either terms or (index, term) pairs."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence

_GROUP = re.compile(r"([(\[{<⟨【])\s*(t?\d+(?:[\s,、|]+t?\d+)+)[\s,]*[)\]}>⟩】]")
_OTHER_PAIRS = re.compile(
    r"\b\d+ ?[(\[]t?\d+[)\]][\s,|]*\d+ ?[(\[]t?\d+[)\]]"  # "1(1) 2(1)"
    r"|(?<![\w,])1,\d+\s+2,\d+(?![\d,])"  # "1,1 2,1"
    r"|\[ *\(\d+, *\d+\) *\]"  # A list of one pair.
)


def find_pair_brackets(lines: Iterable[str]) -> set[str]:
    """Return the opening brackets of pairs. It takes two in a line, because "(1, 2)" is a log."""
    brackets: set[str] = set()
    for groups in map(_find_groups, lines):
        has_pairs = all(len(cells) == 2 for _, cells in groups)
        is_by_term = all(len(set(cells)) == 1 for _, cells in groups)  # "[1 1 1] [4 4]"
        if len(groups) > 1 and (has_pairs or not is_by_term):
            brackets.update(bracket for bracket, _ in groups)
    return brackets


def read_terms(line: str, log: Sequence[str], pair_brackets: set[str]) -> Sequence[str] | None:
    """Return the terms among the `log` cells of `line`, or None if its brackets leave a doubt."""
    groups = _find_groups(line)
    if not (groups and pair_brackets):
        return None if _OTHER_PAIRS.search(line) else log
    terms = log[1::2]
    pairs = [[str(index), term] for index, term in enumerate(terms, 1)]
    found = [
        [index, *(each.removeprefix("t") for each in rest)]
        for bracket, (index, *rest) in groups
        if bracket in pair_brackets
    ]
    return terms if found == pairs and len(log) == 2 * len(pairs) else None


def _find_groups(line: str) -> list[tuple[str, list[str]]]:
    """Return each opening bracket that encloses several numbers, with those numbers."""
    groups = _GROUP.findall(re.sub("[\"'“”]", "", line.lower()))
    return [(bracket, re.findall(r"\w+", cells)) for bracket, cells in groups]
