"""Generator of the Markdown command reference from the command table."""

from __future__ import annotations

import json
from collections.abc import Mapping

from raftviz.engine.core.commands import COMMANDS, Spec
from raftviz.errors import UnknownCommandError, format_user_value, suggestion_params
from raftviz.validation import Schema, expected_text

HEAD = """\
# Commands

Everything that a cluster can be told to do. A lesson writes a command as `do: {crash: node1}`, Python as
`sim.do({"crash": "node1"})`.

- In place of a node's name, `leader` means whoever leads at that moment.
- Times are milliseconds of virtual time.
- Fields in brackets may be left out. A request without `client` comes from a client with the name `client`.
- [Python](python.md#options) lists the options.

`raftviz commands` prints this page, and `raftviz commands crash` the part about one command.
"""


def reference(name: str | None = None) -> str:
    """Return the Markdown reference for all commands, or only for `name`.

    Raise UnknownCommandError if there is no such command.
    """
    if name is None:
        index = "\n".join(
            f"| [`{each}`](#{each}) | {spec.help} |" for each, spec in COMMANDS.items()
        )
        parts = [HEAD, f"| command | what happens |\n|---|---|\n{index}\n"]
        return "\n".join(parts + [_section(each, spec) for each, spec in COMMANDS.items()])
    if name not in COMMANDS:
        raise UnknownCommandError(
            kind="command", name=format_user_value(name), **suggestion_params(name, COMMANDS)
        )
    return _section(name, COMMANDS[name])


def _section(name: str, spec: Spec) -> str:
    fields = _fields(spec.argument)
    lines = [f"- `{field}`: {_describe(schema)}" for field, schema in fields.items()]
    argument = "" if "required" in spec.argument else f"Give {_describe(spec.argument)}.\n"
    parts = [
        f"## {name}\n\n{spec.help[0].upper()}{spec.help[1:]}.\n",
        f"    {name}: {_yaml(spec.example)}\n",
        argument,
        "\n".join(lines) + "\n" if lines else "",
    ]
    return "\n".join(part for part in parts if part)


def _fields(schema: Schema) -> dict[str, Schema]:
    """Return the fields of an argument schema, with the names of optional ones in brackets."""
    if "anyOf" in schema:
        return {name: each for one in schema["anyOf"] for name, each in _fields(one).items()}
    needed = schema.get("required", ())
    return {
        name if name in needed else f"[{name}]": each
        for name, each in schema.get("properties", {}).items()
    }


def _describe(schema: Schema) -> str:
    """Describe the values that a schema accepts, in English."""
    if "anyOf" in schema:
        return ", or ".join(_describe(each) for each in schema["anyOf"])
    if "enum" in schema:
        return " or ".join(f"`{name}`" for name in schema["enum"])
    if schema.get("type") == "array":
        low, high = schema["minItems"], schema["maxItems"]
        count = f"{low}" if low == high else f"{low} to {high}"
        return f"a list of {count}, each {_describe(schema['items'])}"
    expected = expected_text(schema)
    return f"`{expected}`" if "const" in schema or expected.startswith("{") else expected


def _yaml(value: object) -> str:
    """Format a value as single-line YAML."""
    if isinstance(value, Mapping):
        return f"{{{', '.join(f'{name}: {_yaml(item)}' for name, item in value.items())}}}"
    if isinstance(value, list):
        return f"[{', '.join(map(_yaml, value))}]"
    return value if isinstance(value, str) else json.dumps(value)
