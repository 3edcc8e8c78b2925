"""The static command types agree with the JSON Schemas that validate commands."""

from types import UnionType
from typing import Any, Literal, Union, get_args, get_origin, get_type_hints, is_typeddict

from raftviz.engine.actions import ACTIONS
from raftviz.engine.core.commands import COMMANDS, MESSAGE_TYPES
from raftviz.engine.interface.command_types import Command
from raftviz.utils.validation import Schema
from tests.tables import for_each

ARGUMENT_TYPES = get_type_hints(Command)
JSON_TYPES = {str: "string", int: "integer", float: "number", bool: "boolean", dict: "object"}


def outline_of_type(hint: Any) -> set[Any]:
    """Return the alternatives that a type allows, in the form that `outline_of_schema` uses."""
    origin, arguments = get_origin(hint), get_args(hint)
    if origin in (Union, UnionType):
        found = set().union(*map(outline_of_type, arguments))
        return found - {"integer"} if "number" in found else found
    if origin is Literal:
        return {("const", value) for value in arguments}
    if origin is list:
        return {("array", frozenset(outline_of_type(arguments[0])))}
    if is_typeddict(hint):
        return {
            frozenset(
                (name, name in hint.__required_keys__, frozenset(outline_of_type(each)))
                for name, each in get_type_hints(hint).items()
            )
        }
    return {JSON_TYPES[origin or hint]}


def outline_of_schema(schema: Schema) -> set[Any]:
    """Return the alternatives that a schema allows, ignoring limits on sizes and ranges."""
    if "anyOf" in schema:
        return set().union(*map(outline_of_schema, schema["anyOf"]))
    if schema.get("enum") == list(MESSAGE_TYPES):
        return {"string"}
    if "type" not in schema:
        return {("const", value) for value in schema.get("enum") or [schema["const"]]}
    if schema["type"] == "array":
        return {("array", frozenset(outline_of_schema(schema["items"])))}
    if schema.get("additionalProperties") is False:
        return {
            frozenset(
                (name, name in schema["required"], frozenset(outline_of_schema(each)))
                for name, each in schema["properties"].items()
            )
        }
    return set(schema["type"]) if isinstance(schema["type"], list) else {schema["type"]}


def test_every_command_has_a_type_and_an_action() -> None:
    assert list(ARGUMENT_TYPES) == list(COMMANDS) == list(ACTIONS)


@for_each("name", COMMANDS)
def test_argument_type_matches_schema(name: str) -> None:
    assert outline_of_type(ARGUMENT_TYPES[name]) == outline_of_schema(COMMANDS[name].argument)


@for_each("name", COMMANDS)
def test_action_declares_the_argument_type(name: str) -> None:
    _, argument, *_ = get_type_hints(ACTIONS[name]).values()
    assert argument == ARGUMENT_TYPES[name]
