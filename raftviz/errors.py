"""Every error that a person can cause: what was wrong, where, and what would be right.

Anything else that escapes from raftviz is our own mistake and stays an ordinary exception.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from difflib import get_close_matches
from typing import Any, Self

from raftviz.i18n.errors import NOTHING, error_texts, sentence_of, what_is_right, what_was_wrong


class Part(str):
    """A part of a message: its text in English, and by `said` in any language."""

    kind: str
    facts: Mapping[str, Any]

    def __new__(cls, kind: str, **facts: Any) -> Self:
        """The part of this kind in the catalogue, filled with facts."""
        part = super().__new__(cls, what_was_wrong(kind, facts))
        part.kind, part.facts = kind, facts
        return part

    def __reduce__(self) -> Any:
        return _part, (self.kind, dict(self.facts))

    def said(self, lang: str) -> str:
        """The part in a language."""
        return what_was_wrong(self.kind, self.facts, lang)


def _part(kind: str, facts: dict[str, Any]) -> Part:
    return Part(kind, **facts)


class Remedy(Part):
    """What would be right where an error of a kind was made, as a part of another message."""

    def __new__(cls, kind: str, **facts: Any) -> Self:
        """The remedy of this kind in the catalogue, filled with facts."""
        part = str.__new__(cls, what_is_right(kind, facts) or "")
        part.kind, part.facts = kind, facts
        return part

    def __reduce__(self) -> Any:
        return _remedy, (self.kind, dict(self.facts))

    def said(self, lang: str) -> str:
        """The remedy in a language."""
        return what_is_right(self.kind, self.facts, lang) or ""


def _remedy(kind: str, facts: dict[str, Any]) -> Remedy:
    return Remedy(kind, **facts)


def named(stem: str, name: str) -> str:
    """A name as each language says it; as it is, where the catalogue does not know it."""
    kind = f"{stem}.{name}"
    return Part(kind) if kind in error_texts() else name


class Error(Exception):
    """Something a person asked for could not be done; nothing has changed.

    ``kind`` names the error and ``facts`` fill its sentence, which `raftviz.i18n` has in every language:
    texts, counts, lists, a ``Part`` or another error. ``where`` names the place: a key, a node, a file and
    line. ``str(error)`` is the one sentence that a person reads, ``said(lang)`` the same in a language.

    Whoever writes rules of their own gives ``message`` and ``remedy``, which are said as they are.
    """

    def __init__(
        self,
        message: str = "",
        *,
        where: str | None = None,
        remedy: str | None = None,
        kind: str = "",
        **facts: Any,
    ) -> None:
        self.where = where
        self.kind = kind
        self.facts = facts
        self.message = message or what_was_wrong(kind, facts)
        self.remedy = remedy if message or remedy else what_is_right(kind, facts)
        super().__init__(sentence_of(where, self.message, self.remedy))

    @classmethod
    def of(cls, error: Error, where: str | None = None, **place: Any) -> Self:
        """`error` as one of this class; `where` it is, as whoever gave the whole thing sees it."""
        if error.kind:
            return cls(kind=error.kind, where=where, **place, **error.facts)
        return cls(message=error.message, where=where, remedy=error.remedy, **place)

    def said(self, lang: str, with_place: bool = True, with_remedy: bool = True) -> str:
        """The error in a language; one without a kind as it was written."""
        message, remedy = self.message, self.remedy
        if self.kind in error_texts():
            message = what_was_wrong(self.kind, self.facts, lang)
            remedy = what_is_right(self.kind, self.facts, lang)
        where = self.where if with_place else None
        return sentence_of(where, message, remedy if with_remedy else None, lang)


class CommandError(Error):
    """A command is unknown, badly formed, or cannot be carried out as things stand."""


class UnknownCommandError(CommandError):
    """A command whose name is not in the vocabulary."""


class OptionError(Error):
    """A protocol option is unknown or has a value of the wrong kind."""


class ClusterError(Error):
    """A cluster cannot be made as asked: its size, names, timing, or given state."""


class ScriptError(CommandError):
    """A script cannot go on: what it waited for did not come about."""


class LimitError(CommandError):
    """A command would do more than one command may."""


class SessionError(Error):
    """A saved session cannot be read, or does not carry out anew. ``where`` is the place in the file."""


class LessonError(Error):
    """A lesson is malformed. ``file`` and ``line`` (1-based) name the place."""

    def __init__(
        self,
        message: str = "",
        *,
        file: str | None = None,
        line: int | None = None,
        where: str | None = None,
        remedy: str | None = None,
        kind: str = "",
        **facts: Any,
    ) -> None:
        self.file = file
        self.line = line
        parts = [f"{file}:{line}" if file and line else file, where]
        super().__init__(
            message,
            where=": ".join(part for part in parts if part) or None,
            remedy=remedy,
            kind=kind,
            **facts,
        )


def meant(word: object, names: Iterable[str]) -> dict[str, Any]:
    """The facts that tell of a misspelt name what it may have been meant for."""
    known = list(names)
    return {"known": known, "near": nearest(word, known)}


def nearest(word: object, names: Iterable[str]) -> str:
    """The known name that a misspelt one is likely to mean; empty where none is near."""
    known = list(names)
    same = [name for name in known if name.lower() == str(word).lower()]
    return next(iter(same or get_close_matches(str(word), known, n=1)), "")


def shown(value: object, limit: int = 60) -> str:
    """A person's value inside a message: as people write it, quoted, and cut when long."""
    if value is None:
        return Part(NOTHING)
    text = repr(value) if isinstance(value, str) else _typed(value)
    return text if len(text) <= limit else text[: limit - 1] + "…"


def _typed(value: object, deepest: int = 4) -> str:
    """A value as it stands in a lesson."""
    if deepest == 0:
        return "…"
    if value is None or isinstance(value, bool):
        return {None: "null", True: "true", False: "false"}[value]
    if isinstance(value, Mapping):
        return (
            f"{{{', '.join(f'{key}: {_typed(each, deepest - 1)}' for key, each in value.items())}}}"
        )
    if isinstance(value, list | tuple):
        return f"[{', '.join(_typed(each, deepest - 1) for each in value)}]"
    return value if isinstance(value, str) and value.isidentifier() else repr(value)
