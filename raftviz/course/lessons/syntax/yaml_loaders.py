"""PyYAML loaders for lessons. PyYAML implements YAML 1.1, whereas lessons are YAML 1.2."""

from typing import Any

import yaml

from raftviz.utils.yielding import yield_point

#: The prefix that `!!` abbreviates.
CORE = "tag:yaml.org,2002:"
#: The tag of a scalar without an explicit one, as in the YAML specification.
UNTAGGED = "?"
MAX_DEPTH = 40


class NestingError(yaml.MarkedYAMLError):
    """Lists and mappings are nested more than `MAX_DEPTH` levels deep."""


class _KeepUntagged:
    """Loader mixin that skips PyYAML's type guessing, so that explicit tags can be told apart."""

    def resolve(self, kind: type[yaml.Node], _value: object, _implicit: object) -> str:
        """Return the tag for a node that has none."""
        if kind is yaml.ScalarNode:
            return UNTAGGED
        return CORE + ("seq" if kind is yaml.SequenceNode else "map")


class Loader(_KeepUntagged, yaml.SafeLoader):
    """The pure-Python loader, adjusted where PyYAML differs from YAML 1.2."""

    _depth = 0

    def get_event(self) -> yaml.Event:
        """Return the next event. Limit the nesting, because nodes are composed recursively."""
        event: yaml.Event = super().get_event()  # type: ignore[no-untyped-call]
        if isinstance(event, yaml.CollectionStartEvent):
            self._depth += 1
            if self._depth > MAX_DEPTH:
                raise NestingError(problem_mark=event.start_mark)  # type: ignore[arg-type]
        elif isinstance(event, yaml.CollectionEndEvent):
            self._depth -= 1
        return event

    def fetch_more_tokens(self) -> None:
        """Scan the next token, after a yield point."""
        yield_point()
        super().fetch_more_tokens()

    def scan_line_break(self) -> str:
        """Scan a line break, after a yield point. One token can span any number of lines."""
        yield_point()
        line_break: str = super().scan_line_break()  # type: ignore[no-untyped-call]
        return line_break

    def compose_node(self, parent: yaml.Node | None, index: yaml.Node | int | None) -> yaml.Node:
        """Compose a node, allowing an anchor to be redefined and keeping the `!` tag of a string."""
        event = self.peek_event()  # type: ignore[no-untyped-call]
        if not isinstance(event, yaml.AliasEvent):
            self.anchors.pop(event.anchor, None)
        node = super().compose_node(parent, index)
        if isinstance(event, yaml.ScalarEvent) and event.tag == "!":
            node.tag = "!"
        return node

    def scan_plain(self) -> yaml.ScalarToken:
        """Scan an unquoted scalar, which may contain `?` even inside brackets or braces."""
        peek = self.peek
        # The scanner finds the scalar's end with `peek`, but copies its text from the buffer.
        vars(self)["peek"] = lambda index=0: peek(index).replace("?", "x")
        try:
            token: yaml.ScalarToken = super().scan_plain()
            return token
        finally:
            del vars(self)["peek"]


FAST_LOADER: Any = type(
    "_FastLoader", (_KeepUntagged, getattr(yaml, "CSafeLoader", yaml.SafeLoader)), {}
)
