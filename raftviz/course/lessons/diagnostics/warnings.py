"""Non-fatal warnings about lesson YAML that is valid but probably not what the author intended."""

import re
from collections.abc import Iterator

from raftviz.course.lessons.format import template
from raftviz.course.lessons.syntax import typos
from raftviz.course.lessons.syntax.yaml_tree import Path, Tree, plain_scalar
from raftviz.errors import LessonError

#: Keys whose values may be text or numbers.
_DATA_KEYS = frozenset(("key", "value", "expected", "write"))
_VALUE_KEYS = frozenset(("choices", "answer", *_DATA_KEYS))

_CODE = re.compile(r"```.*?```|~~~.*?~~~|`[^`\n]*`|^ {4}[^\n]*", re.DOTALL | re.MULTILINE)
#: Part of the row of dashes under a table's header. YAML may have folded the rows into one line.
_TABLE_RULE = re.compile(r"--:? ?\| ?:?--|\| ?:?-+:? ?\|")
#: LaTeX, or an HTML subscript or superscript. Prices, as in "$5 and $6", are not a formula.
_FORMULA = re.compile(
    r"\$[^\s$](?:[^$\n]{0,200}[^\s$])?\$(?!\d)|\$\$[^$]+\$\$|\\\([^\n]{1,200}\\\)|</su[bp]>"
)
_PICTURE = re.compile(r"(?<!\\)!\[[^\[\]]*\]\(")

#: The Markdown that lessons do not render, by the kind of its warning.
_UNRENDERED = {"typed.table": _TABLE_RULE, "typed.formula": _FORMULA, "typed.picture": _PICTURE}
#: The keys whose texts are not Markdown, so that even a well-formed table stays as typed.
_PLAIN_KEYS = frozenset(("title", "summary", "goal", "question", "why", "sources"))

UNFINISHED_QUESTION = "typed.unfinished"
"""The kind of the warning about a question that the editor has commented out until it is complete."""
_UNFINISHED_LINES = re.compile(r"(?:^#unfinished\|.*\n?)+", re.MULTILINE)


def find_warnings(tree: Tree, file: str) -> tuple[LessonError, ...]:
    """Return the warnings about likely typos in a parsed lesson or translation, sorted by line."""
    found = [typo.error(file, tree.line(path)) for path, typo in _find_typos(tree)]
    found += (
        LessonError(kind=kind, file=file, line=tree.line(path))
        for path, kind in _find_unrendered(tree.value)
    )
    for match in _UNFINISHED_LINES.finditer(tree.text):
        line = tree.text.count("\n", 0, match.start()) + 1
        found.append(LessonError(kind=UNFINISHED_QUESTION, file=file, line=line))
    return tuple(sorted(found, key=lambda each: each.line or 0))


def _find_typos(tree: Tree) -> Iterator[tuple[Path, typos.Typo]]:
    for path, comment in tree.comments.items():
        if _key(path) in typos.TEXT_KEYS | _VALUE_KEYS or path[-2:-1] == ("comments",):
            yield path, typos.comment_typo(comment)
    for path, written in tree.plain.items():
        if "rules" in path and written.startswith("!"):
            yield path, typos.Typo("typed.negation", {"text": written})
        if _key(path) not in _VALUE_KEYS | {"sources"}:
            continue
        value = plain_scalar(written)
        if typo := typos.find_in_value(written, whole=_key(path) in _DATA_KEYS):
            yield path, typo
        elif (
            isinstance(value, int | float) and not isinstance(value, bool) and str(value) != written
        ):
            yield path, typos.number_typo(written, value)


def _find_unrendered(value: object, path: Path = ()) -> Iterator[tuple[Path, str]]:
    """Yield the path of each text with markup that is not rendered, and its kind of warning."""
    if isinstance(value, dict | list):
        for key, item in value.items() if isinstance(value, dict) else enumerate(value):
            yield from _find_unrendered(item, (*path, key))
    elif isinstance(value, str) and _key(path) in typos.TEXT_KEYS:
        for kind, pattern in _UNRENDERED.items():
            # Removing the code is slow, so most texts skip it.
            if not pattern.search(value):
                continue
            shown = _CODE.sub("", value)
            if pattern is _TABLE_RULE and _key(path) not in _PLAIN_KEYS:
                shown = template.plain(shown)  # A table that renders loses its row of dashes.
            if pattern.search(shown):
                yield path, kind


def _key(path: Path) -> str | int:
    """Return the last mapping key in `path`, skipping list indexes."""
    return next((part for part in reversed(path) if isinstance(part, str)), "")
