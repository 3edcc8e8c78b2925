"""Notes in a grid's rows. A current term after a name is read, and any other note is a doubt."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Sequence
from itertools import takewhile
from string import digits

from raftviz.course.possible.grid_syntax import (
    ANY_LABEL,
    EMPTY_WORDS,
    NAMED_CELL,
    SPELLINGS,
    split_name,
)
from raftviz.course.possible.grid_tokens import Token, join_tokens

_BULLETS = "-*•| "
_HEAD = 12
"""The number of tokens within which a row's name ends."""
_SHORT_TERM = re.compile(r"t ?[=:]? ?(\d+)", re.IGNORECASE)
_TERM_BEFORE_LOG = re.compile(r"\(t ?[=:]? ?\d+\).*[\w:=>→|\t]", re.IGNORECASE)
_TERM_AS_CELL = re.compile(r"[:=,|\t] ?\(t\d+\)[ ,|\t]*\d", re.IGNORECASE)
_KNOWN = re.compile(rf"(?:{ANY_LABEL}|logs?|t\d+|{EMPTY_WORDS})(?![a-z])", re.IGNORECASE)
_AFTER_LABEL = re.compile(rf"(?<!\w)(?:{ANY_LABEL})[ =:]*$", re.IGNORECASE)
_ROLE = re.compile("leader|follower|candidate|proposer", re.IGNORECASE)
_NAME_PREFIX = re.compile("node|server|acceptor|replica|peer|节点|服务器|old|new", re.IGNORECASE)
_ROLE_INITIALS = set("LFC")
_ID = re.compile(r"[a-z]|(?!t\d)\D+\d+", re.IGNORECASE)
_TWO_WORDS = re.compile(r"((?:node |server )?[\w-]+) (\w+) ?:", re.IGNORECASE)
_RAFT_FIELD = re.compile(rf"(?:{SPELLINGS['term']}|{SPELLINGS['commit']})[ =:]*\d+", re.IGNORECASE)
_TERM = rf"(?<!\w)(?:{SPELLINGS['term']}|committed)[ =:]*"
_SEVERAL = re.compile(
    rf"{_TERM}(?:\d+|-+>?)[ ,]+\d"  # "term: 1, 1, 2"
    rf"|(?:{_TERM}|commit[ =:]*)\(\d+(?:[ ,|]+|\)[ ,]*\()\d"  # "term: [1, 1, 2]"
    rf"|^[^|\t]*{_TERM}\d+(?: ?[|\t] ?\d+){{2}}",  # "term: 1 | 1 | 2"
    re.IGNORECASE,
)
_TERM_FIRST = re.compile(  # "term=3 1 1 2", but not "term: [3, 1, 1, 2]", which is one list
    rf"(?<!\w)(?:{SPELLINGS['term']})[ =:]*(?:\d+|\(\d+\))(?:[ ,|\t()]+\d+)+", re.IGNORECASE
)


class NoteReader:
    """Separates the notes in a row from its cells, by comparing it with the other `rows`."""

    def __init__(self, rows: Sequence[Sequence[Token]], protocol: str, has_columns: bool) -> None:
        self._is_raft, self._has_columns = protocol == "raft", has_columns
        self._stems = Counter(map(_find_stem, rows))
        texts = [join_tokens(row, "({})") for row in rows]
        names = (_TWO_WORDS.match(join_tokens(row).lstrip(_BULLETS)) for row in rows)
        self._long_names = [match.groups() for match in names if match]
        self._has_one_shape = sum(" " not in first for first, _ in self._long_names) == len(rows)
        self._has_bracketed_names = sum(text.startswith("(") for text in texts) > 1
        self._entry_brackets = {
            bracket for row in rows for bracket, count in _count_terms(row).items() if count > 1
        }
        # "S1 (t2)" can be a log too, unless some row shows a log after such a note.
        self._has_term_notes = any(_TERM_BEFORE_LOG.search(_RAFT_FIELD.sub("", t)) for t in texts)
        self._has_term_cells = not has_columns and any(map(_TERM_AS_CELL.search, texts))

    def read(self, tokens: Sequence[Token]) -> tuple[list[Token], str, str | None]:
        """Return a row's tokens without notes, the cells that its notes name, and a doubt's kind."""
        kept: list[Token] = []
        named, doubt = "", None
        brackets = dict.fromkeys(token.text for token in tokens if token.inner)
        mixed = {each for each in brackets if _has_others(tokens, each)}
        for at, token in enumerate(tokens):
            after = tokens[at + 1 : at + _HEAD]
            cells = self._read_group(token, kept, after, mixed) if token.inner else None
            if cells is None:
                kept.append(token)
            elif cells:
                named += f" {cells}"
                kept = [each for each in kept if each.kind != "separator"]  # It leaves no hole.
            else:
                is_number = re.fullmatch(r"[tT]?\d+", join_tokens(token.inner))
                doubt = "apart" if is_number and self._is_raft else "note"
        if self._has_note_in_name(join_tokens(kept).lstrip(_BULLETS)):
            doubt = "note"
        unclear = _TERM_FIRST.sub(_keep_if_log, join_tokens(tokens, "({})"))
        if self._is_raft and _SEVERAL.search(unclear):
            doubt = "terms"
        return kept, named, doubt

    def _read_group(
        self, group: Token, before: Sequence[Token], after: Sequence[Token], mixed: set[str]
    ) -> str | None:
        """Return the cells that a note names, "" for another note, or None if it is not a note.

        `mixed` has the kinds of bracket that enclose only some of the row's numbers.
        """
        text, head = join_tokens(group.inner), join_tokens(before[-_HEAD:]).lstrip(_BULLETS)
        if not text or _AFTER_LABEL.search(head):
            return None
        if not head:  # "(a)" is a name, but "(t3)" and a lone "(leader)" are not.
            is_lone = text.isalpha() and len(text) > 1 and not self._has_bracketed_names
            is_term = re.fullmatch(r"t\d+", text) and group.text in mixed
            return "" if is_term or (is_lone and not _KNOWN.match(text)) else None
        following = [token for token in after if token.kind != "space"]
        is_assigned = next((t.kind for t in following if t.kind != "group"), "") == "assign"
        name, cells = split_name(head + ":" * is_assigned)
        is_term_cell = self._has_term_cells and group.text == "(" and _SHORT_TERM.fullmatch(text)
        is_adjacent = is_term_cell or head[-1] not in ":=,|\t"
        is_at_name = len(before) < _HEAD and name and not cells and is_adjacent
        rest = NAMED_CELL.sub("", text).strip(" ,")
        if is_at_name and not re.fullmatch("logs?", text, re.IGNORECASE):
            is_about_role = _ROLE.fullmatch(name) and re.fullmatch(r"\D{2,}|t\d+", text)
            if is_assigned and self._stems[name] > 1 and rest == text and not is_about_role:
                return None  # "Server (A):" and "Server (B):"
            term = _SHORT_TERM.fullmatch(rest) if self._is_raft else None
            may_be_note = group.text in {"(", *mixed} - self._entry_brackets
            if term and (is_assigned or may_be_note):
                return text.replace(rest, f"term={term[1]}") if self._has_term_notes else ""
            if is_assigned:
                return "" if rest else text
        if not self._is_raft:
            is_words = len(text) > 1 and text.replace(" ", "").isalpha() and not _KNOWN.match(text)
            return "" if is_words and (group.text in mixed or is_at_name) else None
        if re.fullmatch(r"[tT]?\d+", text) and group.text in mixed and not self._has_columns:
            return ""  # "1 1 (2)" or "[3] 1 2"
        return "" if rest[:1].isalpha() and not _KNOWN.match(rest) else None

    def _has_note_in_name(self, text: str) -> bool:
        """Return whether a name has a word too many, as in "S1 down:", but not in "Server A:"."""
        match = _TWO_WORDS.match(text)
        if not match or (_KNOWN.match(match[2]) and not _SHORT_TERM.fullmatch(match[2])):
            return False
        first, second = match.groups()
        is_complete = re.search(r"\d", first) or (len(first) == 1 and not second.isdigit())
        firsts, seconds = zip(*self._long_names or [(first, second)], strict=True)
        roles = {each.lower() for each in firsts if _ROLE.fullmatch(each)}
        if _ROLE.fullmatch(first) and (len(roles) > 1 or re.fullmatch(r"\D+\d+", second)):
            return True  # "Leader S1:", or "Leader A:" with "Follower B:"
        if _ROLE.fullmatch(second) and first.lower() not in ("old", "new"):
            return True  # "Ann leader:" has a role, but "Old leader:" is only a name.
        is_unique = self._stems[split_name(first)[0]] < 2
        if self._has_one_shape:
            are_ids = all(map(_ID.fullmatch, seconds)) and not set(seconds) <= _ROLE_INITIALS
            if len(set(firsts)) < len(firsts) or are_ids:
                return False  # "DC1 A:", "DC1 B:" and "DC2 A:"
        elif not (_NAME_PREFIX.fullmatch(first) or second.isdigit()):
            is_proper = second.istitle() and not _ID.fullmatch(second)  # "San Jose:"
            if first.istitle() and len(second) == 1 and second not in _ROLE_INITIALS:
                is_proper = second.isupper() and all(len(each) > 1 for each in self._stems)
            is_like_others = second.rstrip(digits) in (each.rstrip(digits) for each in self._stems)
            if is_like_others or (is_unique and not is_proper):
                return True  # "down S1:" or "Ann crashed:"
        return bool(is_unique and (is_complete or _SHORT_TERM.fullmatch(second)))


def _keep_if_log(labeled: re.Match[str]) -> str:
    """Return a label and its numbers if all of them could be a log's terms, and otherwise ""."""
    terms = [1, *map(int, re.findall(r"\d+", labeled[0]))]
    return labeled[0] if terms == sorted(terms) else ""


def _find_stem(row: Sequence[Token]) -> str:
    """Return the name that a row's words give before its first bracket, such as "Server"."""
    words = join_tokens(takewhile(lambda token: token.kind != "group", row))
    return split_name(words.lstrip(_BULLETS).partition(":")[0])[0]


def _count_terms(row: Sequence[Token]) -> Counter[str]:
    """Count the words like "t2" within each kind of bracket."""
    return Counter(
        token.text for token in row for word in token.inner if _SHORT_TERM.fullmatch(word.text)
    )


def _has_others(tokens: Sequence[Token], bracket: str) -> bool:
    """Return whether a row has numbers outside `bracket`, other than its name and its term."""
    outside = (
        Token("space", " ")
        if token.text == bracket
        or (token.inner and _SHORT_TERM.fullmatch(join_tokens(token.inner)))
        else token
        for token in tokens
    )
    text = " ".join(_RAFT_FIELD.sub("", join_tokens(outside)).split())
    return any(map(str.isdigit, split_name(re.sub("=|->|→", ":", text).lstrip(_BULLETS))[1]))
