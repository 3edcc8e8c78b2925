"""A YAML parser that records the line of every value.

Lessons are written by hand, so every error must name a line. This module builds plain Python values
(dict, list, str, int, float, bool, None) from PyYAML's nodes and stores their line numbers by path.

It accepts a small, safe subset of YAML: a single document in the YAML 1.2 core schema, without
custom tags, merge keys or duplicate keys. Only `true` and `false` are booleans, so the answers "yes" and
"no" remain strings. Aliases are allowed as long as their expansion stays small.
"""

import re
from dataclasses import dataclass, field
from typing import Any

import yaml

from raftviz.course.lessons.syntax import typos
from raftviz.course.lessons.syntax.whitespace import normalize_whitespace
from raftviz.course.lessons.syntax.yaml_loaders import (
    CORE,
    FAST_LOADER,
    MAX_DEPTH,
    UNTAGGED,
    Loader,
    NestingError,
)
from raftviz.errors import LessonError, Part
from raftviz.utils.yielding import yield_point

MAX_BYTES = 1_000_000
MAX_VALUES = 50_000

Path = tuple[str | int, ...]

_INT = re.compile(r"[-+]?[0-9]{1,18}")
_FLOAT = re.compile(r"[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]{1,3})?")
#: The values that each explicit scalar tag accepts, apart from strings.
_TAG_TYPES: dict[str, tuple[type, ...]] = {
    f"{CORE}int": (int,),
    f"{CORE}float": (int, float),
    f"{CORE}bool": (bool,),
    f"{CORE}null": (type(None),),
}
_STRING_TAGS = {"!", *(CORE + name for name in ("str", "timestamp", "merge", "value"))}
_NULL = {"", "~", "null", "Null", "NULL"}
_TRUE = {"true", "True", "TRUE"}
_FALSE = {"false", "False", "FALSE"}


#: Fragments of PyYAML error messages, each with the catalog key of its hint. The first match wins.
_HINTS = (
    ("'\\t'", "yaml.tab"),
    ("mapping values are not allowed", "yaml.colon"),
    ("expected ',' or '}'", "yaml.brace"),
    ("expected ',' or ']'", "yaml.bracket"),
    ("expected <block end>", "yaml.column"),
    ("could not find expected ':'", "yaml.space"),
    ("while scanning a quoted scalar", "yaml.quote"),
    ("expected alphabetic or numeric", "yaml.star"),
    ("cannot start any token", "yaml.start"),
)
#: The contexts of errors that PyYAML reports where it gave up, which is past the faulty line.
_UNFINISHED = ("while scanning a simple key", "while scanning a quoted scalar")
#: The token that each closing bracket matches.
_OPENING_TOKENS: dict[type, type] = {
    yaml.FlowSequenceEndToken: yaml.FlowSequenceStartToken,
    yaml.FlowMappingEndToken: yaml.FlowMappingStartToken,
}


@dataclass(frozen=True, slots=True)
class Tree:
    """A parsed YAML value, with the 1-based line of each path in it and the source `text`.

    `plain` holds the source text of unquoted scalars. `comments` holds trailing comments that may
    have been intended as part of such a scalar.
    """

    value: object
    lines: dict[Path, int]
    text: str = ""
    plain: dict[Path, str] = field(default_factory=dict)
    comments: dict[Path, str] = field(default_factory=dict)

    def line(self, path: Path) -> int:
        """Return the line number of `path`, or of its nearest ancestor that has one."""
        while path and path not in self.lines:
            path = path[:-1]
        return self.lines.get(path, 1)


def parse(text: str, file: str, trusted: bool = False) -> Tree:
    """Parse `text` as one YAML document, or raise LessonError with the file and line.

    If `trusted` is true, use libyaml when available. It is ten times faster, but accepts some
    invalid YAML, and does not limit the nesting.
    """
    if len(text.encode("utf-8", "surrogatepass")) > MAX_BYTES:
        raise LessonError(kind="yaml.large", file=file, line=1, most=MAX_BYTES)
    clean = text if trusted else _check_characters(normalize_whitespace(text), file)
    node = compose(text, FAST_LOADER) if trusted else _compose_with_diagnostics(clean, file)
    if node is None:
        raise LessonError(kind="yaml.empty", file=file, line=1)
    builder = _Builder(file, [] if trusted else clean.split("\n"))
    value = builder.build(node, (), ())
    return Tree(value, builder.lines, text, builder.plain, builder.comments)


def compose(text: str, loader_class: Any) -> yaml.Node | None:
    """Return the document's root node, using `loader_class`. The loader's errors propagate."""
    loader = loader_class(text)
    try:
        node: yaml.Node | None = loader.get_single_node()
        return node
    finally:
        loader.dispose()


def _compose_with_diagnostics(text: str, file: str) -> yaml.Node | None:
    """Parse untrusted YAML in pure Python and return the root node, or raise LessonError."""
    try:
        return _compose_or_find_syntax_error(text)
    except NestingError as error:
        raise LessonError(
            kind="yaml.deep", file=file, line=_line_of(error), most=MAX_DEPTH
        ) from None
    except yaml.composer.ComposerError as error:
        raise _from_composer(error, file) from None
    except yaml.MarkedYAMLError as error:
        raise _from_yaml(error, text, file) from None


def _compose_or_find_syntax_error(text: str) -> yaml.Node | None:
    """Return the root node. If there are several errors, raise a syntax error first.

    In `say: *Vote for node1`, the composer stops at an undefined alias, but the text lacks quotes.
    """
    try:
        return compose(text, Loader)
    except yaml.composer.ComposerError:
        for _ in yaml.parse(text, Loader=Loader):
            yield_point()
        raise


def _check_characters(text: str, file: str) -> str:
    """Return `text`, or raise LessonError with the line of a character that YAML forbids."""
    bad = yaml.reader.Reader.NON_PRINTABLE.search(text)
    if bad:
        line = text.count("\n", 0, bad.start()) + 1
        raise LessonError(
            kind="yaml.character", file=file, line=line, code=f"U+{ord(bad.group()):04X}"
        )
    return text


def _from_composer(error: yaml.composer.ComposerError, file: str) -> LessonError:
    """Build a LessonError for an undefined alias or a second document."""
    line = _line_of(error)
    problem = error.problem or ""
    if "another document" in problem:
        return LessonError(kind="yaml.second", file=file, line=line)
    name = problem.split("'")[1] if "'" in problem else ""
    return LessonError(kind="yaml.anchor", file=file, line=line, name=name)


def _from_yaml(error: yaml.MarkedYAMLError, text: str, file: str) -> LessonError:
    line, context_mark = _line_of(error), error.context_mark
    first = min(context_mark.line + 1, line) if context_mark else line
    if error.context in _UNFINISHED:
        line = first
    typo = (
        typos.find_fence(text)
        or typos.find_unindented(text, line)
        or typos.find_in_text(text, first, _line_of(error))
    )
    if typo:
        return typo.error(file, line)
    # PyYAML reports an unclosed bracket where it gives up, which may be many lines later.
    opening = _unclosed_bracket(text)
    mark = opening.start_mark if opening else None
    if mark and mark.line < line:
        bracket = text[mark.index]
        return LessonError(
            kind="yaml",
            file=file,
            line=mark.line + 1,
            problem=Part("yaml.unclosed", bracket=bracket),
            right=Part("yaml.brace" if bracket == "{" else "yaml.bracket"),
        )
    problem = error.problem or "?"
    message = f"{error.context or ''} {problem}"
    hint = Part(next((kind for part, kind in _HINTS if part in message), "yaml.any"))
    return LessonError(kind="yaml", file=file, line=line, problem=problem, right=hint)


def _unclosed_bracket(text: str) -> yaml.Token | None:
    """Return the innermost bracket that is open at the end of `text`, or None if that is unclear."""
    opened: list[yaml.Token] = []
    try:
        for token in yaml.scan(text, Loader=Loader):
            yield_point()
            expected = _OPENING_TOKENS.get(type(token))
            if expected and not (opened and isinstance(opened.pop(), expected)):
                return None
            if type(token) in _OPENING_TOKENS.values():
                opened.append(token)
            if len(opened) > MAX_DEPTH:
                return None  # The scanner slows down with each level.
    except yaml.YAMLError:
        return None
    return opened[-1] if opened else None


def _line_of(error: yaml.MarkedYAMLError) -> int:
    mark = error.problem_mark or error.context_mark
    return mark.line + 1 if mark else 1


class _Builder:
    """Converter from YAML nodes to plain values, which expands every alias into a separate copy."""

    def __init__(self, file: str, source_lines: list[str]) -> None:
        self.file = file
        self.source_lines = source_lines
        self.lines: dict[Path, int] = {}
        self.plain: dict[Path, str] = {}
        self.comments: dict[Path, str] = {}
        self.count = 0

    def build(self, node: yaml.Node, path: Path, ancestors: tuple[yaml.Node, ...]) -> object:
        """Convert the YAML `node` to a plain value, and record its line under `path`."""
        line = node.start_mark.line + 1
        self.lines.setdefault(path, line)
        self.count += 1
        yield_point()
        if self.count > MAX_VALUES:
            raise self._error("yaml.unfolds", line, most=MAX_VALUES)
        if any(node is outer for outer in ancestors):
            raise self._error("yaml.itself", line)
        if isinstance(node, yaml.ScalarNode):
            if self.source_lines and not node.style:
                self._record_plain_scalar(node, path)
            return self._scalar(node, line)
        if not node.tag.startswith("tag:yaml.org,2002:") or node.tag.rpartition(":")[2] not in (
            "map",
            "seq",
        ):
            raise self._error("yaml.tag", line, tag=node.tag)
        inner = (*ancestors, node)
        if isinstance(node, yaml.SequenceNode):
            return [self.build(item, (*path, i), inner) for i, item in enumerate(node.value)]
        return self._mapping(node, path, inner)

    def _record_plain_scalar(self, node: yaml.ScalarNode, path: Path) -> None:
        """Record the source text of an unquoted scalar and any suspicious comment after it."""
        self.plain[path] = f"! {node.value}" if node.tag == "!" else node.value
        end = node.end_mark
        if end is not None and end.line < len(self.source_lines):
            comment = typos.COMMENT.match(self.source_lines[end.line], end.column)
            if comment:
                self.comments[path] = comment[1] or comment[2]

    def _mapping(
        self, node: yaml.Node, path: Path, ancestors: tuple[yaml.Node, ...]
    ) -> dict[str, object]:
        result: dict[str, object] = {}
        for key_node, value_node in node.value:
            line = key_node.start_mark.line + 1
            if not isinstance(key_node, yaml.ScalarNode):
                raise self._error("yaml.word", line)
            key = _text_of(key_node)
            if key == "<<" and key_node.style is None:
                raise self._error("yaml.merge", line)
            if key in result:
                first = self.lines[(*path, key)]
                raise self._error("yaml.twice", line, key=key, first=str(first))
            self.lines[(*path, key)] = line
            result[key] = self.build(value_node, (*path, key), ancestors)
        return result

    def _scalar(self, node: yaml.ScalarNode, line: int) -> str | int | float | bool | None:
        text = _text_of(node)
        if node.tag == UNTAGGED:
            # The style of a plain scalar is None, or "" with libyaml.
            return text if node.style else plain_scalar(text)
        if node.tag in _STRING_TAGS:
            return text
        if node.tag not in _TAG_TYPES:
            raise self._error("yaml.tag", line, tag=node.tag)
        value = plain_scalar(text)
        if type(value) not in _TAG_TYPES[node.tag]:
            raise self._error("yaml.tag.value", line, tag=node.tag.replace(CORE, "!!"))
        return float(text) if node.tag == f"{CORE}float" else value

    def _error(self, kind: str, line: int, **params: Any) -> LessonError:
        return LessonError(kind=kind, file=self.file, line=line, **params)


def _text_of(node: yaml.ScalarNode) -> str:
    """Return a scalar's text. JSON escapes an emoji as two surrogates, which PyYAML leaves apart."""
    text: str = node.value
    if node.style != '"':
        return text
    return text.encode("utf-16", "surrogatepass").decode("utf-16", "surrogatepass")


def plain_scalar(text: str) -> str | int | float | bool | None:
    """Parse an unquoted scalar by the YAML 1.2 core schema, without octals, infinities or dates."""
    if text in _NULL:
        return None
    if text in _TRUE:
        return True
    if text in _FALSE:
        return False
    if _INT.fullmatch(text):
        return int(text)
    if _FLOAT.fullmatch(text):
        return float(text)
    return text
