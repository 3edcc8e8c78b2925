"""Non-fatal warnings about lesson YAML that is valid but probably not what the author intended."""

from __future__ import annotations

from collections.abc import Iterator

from raftviz.errors import LessonError
from raftviz.lessons import typos
from raftviz.lessons.yaml_tree import Path, Tree, plain_scalar

#: Keys whose values are free text or lists of it. The two sets after this one also allow numbers.
_TEXTS = frozenset(
    ("title", "summary", "goal", "recap", "try", "say", "question", "why", "document", "paper", "notes", "sources")
)  # fmt: skip
_DATA = frozenset(("key", "value", "expected"))
_VALUES = frozenset(("choices", "answer", *_DATA))


def doubts(tree: Tree, file: str) -> tuple[LessonError, ...]:
    """Return the warnings about likely typos in a parsed lesson or translation, sorted by line."""
    found = [slip.error(file, tree.line(path)) for path, slip in _slips(tree)]
    return tuple(sorted(found, key=lambda each: each.line or 0))


def _slips(tree: Tree) -> Iterator[tuple[Path, typos.Slip]]:
    for path, comment in tree.comments.items():
        if _key(path) in _TEXTS | _VALUES or path[-2:-1] == ("comments",):
            yield path, typos.comment(comment)
    for path, written in tree.plain.items():
        if _key(path) not in _VALUES | {"sources"}:
            continue
        value = plain_scalar(written)
        if slip := typos.in_value(written, whole=_key(path) in _DATA):
            yield path, slip
        elif (
            isinstance(value, int | float) and not isinstance(value, bool) and str(value) != written
        ):
            yield path, typos.number(written, value)


def _key(path: Path) -> str | int:
    """Return the last mapping key in `path`, skipping list indexes."""
    return next((part for part in reversed(path) if isinstance(part, str)), "")
