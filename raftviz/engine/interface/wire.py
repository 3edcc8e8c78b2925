"""Parsing of handwritten messages and log entries, shared by all protocols."""

from collections.abc import Callable, Mapping
from typing import Any

from raftviz.engine.interface.machine import Cas, Delete, Noop, Set
from raftviz.errors import CommandError, Part, format_user_value, suggestion_params
from raftviz.utils.immutable import Immutable
from raftviz.utils.validation import (
    Schema,
    any_fields,
    check,
    fields,
    flag,
    integer,
    map_of,
    of_type,
)

COUNT = integer(0)
NAME = of_type("string")
VALUE = of_type("string", "number", "boolean")
STATE_MACHINE = map_of(VALUE, Part("wire.store"))
WRITES: dict[str, Schema] = {
    "set": any_fields("{key: value}", max_fields=1),
    "delete": NAME,
    "cas": fields({"key": NAME, "value": VALUE}, {"expected": VALUE}),
}
"""The schema of each command that changes the state machine, by its key in a log entry."""

Fields = Mapping[str, Any]


def parse_command(entry: Fields) -> Set | Delete | Cas | Noop:
    """Return the write in a validated wire-format entry, or a no-op if it has none."""
    if "set" in entry:
        ((key, value),) = entry["set"].items()
        return Set(str(key), value)
    if "delete" in entry:
        return Delete(entry["delete"])
    if cas := entry.get("cas"):
        return Cas(cas["key"], cas.get("expected"), cas["value"])
    return Noop()


def without_nulls(value: object) -> object:
    """Return a dict without its None values, also removing them from a nested "cas" dict.

    Anything other than a dict is returned unchanged.
    """
    if not isinstance(value, dict):
        return value
    return {
        name: without_nulls(item) if name == "cas" else item
        for name, item in value.items()
        if item is not None
    }


def with_aliases(written: Fields, aliases: Mapping[str, str], where: str) -> dict[str, Any]:
    """Return `written` with its keys renamed. Raise CommandError if two keys mean the same."""
    spellings: dict[str, str] = {}
    for key in written:
        first = spellings.setdefault(aliases.get(key, key), key)
        if first != key:
            raise CommandError(kind="notation.twice", where=where, first=first, second=key)
    return {name: written[key] for name, key in spellings.items()}


class MessageSpec[M](Immutable):
    """The required and optional fields of one message type, and the function that builds it.

    `build` takes the validated fields and the sender's name.
    """

    required: dict[str, Schema]
    optional: dict[str, Schema]
    build: Callable[[Fields, str], M]


#: Fields on every message: its type, and delivery metadata that the receiver ignores.
_ENVELOPE: dict[str, Schema] = {
    "type": NAME, "reply": flag(), "id": {}, "from": {}, "to": {}, "sent": {}, "arrives": {}, "lost": {},
}  # fmt: skip
_KIND = any_fields("{type, …}", {"type": NAME, "reply": flag()}) | {"required": ["type"]}


class MessageParser[M]:
    """Parser for a protocol's messages, whose `specs` are keyed by (type, whether it is a reply).

    `term_name` is the protocol's word for the field `term`, which errors use.
    """

    def __init__(
        self,
        specs: Mapping[tuple[str, bool], MessageSpec[M]],
        term_name: str = "term",
    ) -> None:
        self._specs = specs
        self._term_name = term_name
        self._schemas = {
            kind: fields({term_name: COUNT, **spec.required}, {**spec.optional, **_ENVELOPE})
            for kind, spec in specs.items()
        }

    def parse(self, message: Fields) -> M:
        """Parse a message from wire format, or raise a CommandError that names the bad field."""
        named = with_aliases(message, {"term": self._term_name}, "inject")
        data = check(without_nulls(named), _KIND, "inject")
        kind, reply = data["type"], data.get("reply", False)
        if (kind, False) not in self._specs:
            raise CommandError(
                kind="wire.type",
                where="inject.type",
                type=format_user_value(kind),
                **suggestion_params(kind, [name for name, reply in self._specs if not reply]),
            )
        if (kind, reply) not in self._specs:
            raise CommandError(kind="wire.reply", where="inject.reply", type=kind)
        data = check(data, self._schemas[kind, reply], "inject")
        return self._specs[kind, reply].build(data, message["from"])
