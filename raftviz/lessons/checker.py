"""Validation of the node names, field references and answer choices in a lesson file."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import Any

from raftviz.engine.actions.leader import LEADER
from raftviz.errors import LessonError, Part, Remedy
from raftviz.lessons import template, typos
from raftviz.lessons.schema_parts import node_words, protocol_of
from raftviz.lessons.yaml_tree import Path, Tree
from raftviz.validation import hint


class Checker:
    """Checks that a schema cannot express, for a lesson file or one of its translations.

    `tree` is the file being checked, and `lesson` is the parsed YAML of the lesson itself.
    """

    def __init__(self, tree: Tree, file: str, lesson: dict[str, Any]) -> None:
        self.tree = tree
        self.file = file
        self.known = known_nodes(lesson)
        self.words = node_words(protocol_of(lesson))

    def distinct(self, choices: tuple[str, ...], path: Path) -> None:
        """Raise LessonError if `choices` contains a duplicate."""
        for i, choice in enumerate(choices):
            if choice in choices[:i]:
                raise self.error("lesson.choice.twice", (*path, i), choice=repr(choice))

    def chosen(self, answer: str, choices: tuple[str, ...], path: Path) -> None:
        """Raise LessonError if `answer` is not one of `choices`."""
        if answer not in choices:
            if path in self.tree.comments:
                cut = typos.comment(self.tree.comments[path])
                raise cut.error(self.file, self.tree.line(path))
            joined = [choice for choice in choices if answer in re.split("[，、]", choice)]
            if slip := typos.in_items(joined):
                raise slip.error(self.file, self.tree.line(path))
            raise self.error("lesson.answer", path, answer=repr(answer), known=choices)

    def texts(self, of: dict[str, Any], keys: tuple[str, ...], path: Path) -> None:
        """Raise LessonError if a placeholder in the text under `keys` is not a valid field."""
        for key in keys:
            for place in template.places(of.get(key, "")):
                self.field(place, (*path, key))

    def field(self, field: str, path: Path) -> None:
        """Raise LessonError unless `field` is a valid field reference.

        The valid forms are `node.field`, `node.field.part` and `leader`. `leader` may also stand in
        for the node.
        """
        if field == LEADER:
            return
        node, _, rest = field.partition(".")
        if node != LEADER:
            self.node(node, path)
        name, _, key = rest.partition(".")
        if name not in self.words.fields:
            raise self.error(
                "lesson.field" if name else "lesson.field.none",
                path,
                name=name,
                field=field,
                node=node,
                right=one_of(name, self.words.fields),
            )
        if not key:
            return
        parts = self.words.parts.get(self.words.holds[name])
        if parts is None:
            raise self.error("lesson.part.none", path, node=node, name=name)
        if parts == "nodes":
            self.node(key, path)
        elif parts != "any" and key not in parts:
            raise self.error("lesson.part", path, name=name, key=key, right=one_of(key, parts))

    def node(self, node: str, path: Path, nodes: list[str] | None = None) -> None:
        """Raise LessonError unless `node` is in `nodes`, which defaults to all nodes of the lesson."""
        known = self.known if nodes is None else nodes
        if node not in known:
            raise self.error("lesson.node.none", path, node=node, right=one_of(node, known))

    def wrong(
        self, of: dict[str, Any], choices: tuple[str, ...], answer: str | None, path: Path
    ) -> tuple[str, ...]:
        """Return a question's wrong-answer explanations, one per choice, or () if it has none.

        Raise LessonError if an explanation refers to the correct answer or to an unknown choice.
        """
        if "wrong" not in of:
            return ()
        said = {template.shown(name): template.flowing(text) for name, text in of["wrong"].items()}
        for name in said:
            if name not in choices or name == answer:
                rest = [choice for choice in choices if choice != answer]
                raise self.error(
                    "lesson.wrong.none", (*path, "wrong"), name=repr(name), right=one_of(name, rest)
                )
        return tuple(said.get(choice, "") for choice in choices)

    def error(self, kind: str, path: Path, **facts: Any) -> LessonError:
        """Build a LessonError for `path`, noting any YAML comment that may have cut the value."""
        if path in self.tree.comments:
            cut = typos.comment(self.tree.comments[path])
            facts = {
                "first": Part(kind, **facts),
                "then": Part(cut.kind, **cut.facts),
                "right": Remedy(kind, **facts),
                "also": Remedy(cut.kind, **cut.facts),
            }
            kind = "lesson.and"
        return LessonError(kind=kind, file=self.file, line=self.tree.line(path), **facts)


def one_of(word: Any, known: Sequence[str]) -> str:
    """Return a hint for an unknown name that gives the closest match and all valid names."""
    return hint(word, known, Part("known", known=list(known)))


def nodes_of(lesson: dict[str, Any]) -> list[str]:
    """Return the names of the initial nodes of a parsed lesson file."""
    nodes = (lesson.get("cluster") or {}).get("nodes", 3)
    return [f"node{n + 1}" for n in range(nodes)] if isinstance(nodes, int) else nodes


def known_nodes(lesson: dict[str, Any]) -> list[str]:
    """Return the node names a lesson may refer to: its initial nodes and those it adds later."""
    return list(dict.fromkeys([*nodes_of(lesson), *_added(lesson["steps"])]))


def _added(steps: list[dict[str, Any]]) -> Iterator[str]:
    """Yield the names of the nodes that the commands in `steps` may add to the cluster."""
    for step in steps:
        for written in (step.get("do", []), step.get("predict", {}).get("after", [])):
            for command in [written] if isinstance(written, dict) else written:
                for _, name in joining(command):
                    yield name


def joining(command: dict[str, Any]) -> Iterator[tuple[Path, str]]:
    """Yield the path and name of each node that `command` would create if it did not exist."""
    if isinstance(command.get("add_node"), str):
        yield ("add_node",), command["add_node"]
    members = command.get("reconfigure")
    for i, name in enumerate(members if isinstance(members, list) else ()):
        if isinstance(name, str) and name != LEADER:
            yield ("reconfigure", i), name
