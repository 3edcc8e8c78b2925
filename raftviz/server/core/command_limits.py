"""How large one command may be, and how much it may let happen, whoever sends it."""

from __future__ import annotations

from typing import Any

from raftviz.errors import Part
from raftviz.server.core.errors import Code, Refusal
from raftviz.server.core.limits import Limits


def check_command_size(command: Any, limits: Limits) -> None:
    """Refuse a command whose texts, depth or number of parts is out of all proportion.

    What the command means is for the simulation to judge; this only bounds what may be kept and sent on.
    """
    parts = 0
    rest: list[tuple[Any, str, int]] = [(command, "command", 0)]
    while rest:
        value, where, depth = rest.pop()
        parts += 1
        if parts > limits.command_parts:
            raise Refusal(
                Code.LIMIT,
                kind="command.parts",
                where="command",
                most=str(limits.command_parts),
            )
        if depth > limits.command_depth:
            raise Refusal(
                Code.LIMIT,
                kind="command.deep",
                where="command",
                most=str(limits.command_depth),
            )
        if isinstance(value, str) and len(value) > limits.text_characters:
            raise Refusal(
                Code.LIMIT,
                kind="command.text",
                where=where,
                characters=len(value),
                most=limits.text_characters,
            )
        if isinstance(value, int) and abs(value) > 2**53:
            raise Refusal(
                Code.LIMIT,
                kind="command.number",
                where=where,
            )
        if isinstance(value, dict):
            for key, part in value.items():
                rest.append((key, f"a name in {where}", depth + 1))
                rest.append((part, f"{where}.{key[:40]}", depth + 1))
        elif isinstance(value, list):
            rest.extend((part, f"{where}[{i}]", depth + 1) for i, part in enumerate(value))


def check_command_span(command: dict[str, Any], limits: Limits) -> None:
    """Refuse a command that would let more virtual time pass, or more happen, than one turn allows."""
    name, argument = next(iter(command.items()))
    if name == "advance":
        _at_most(argument, limits.virtual_ms_at_once, "advance", _MILLISECONDS)
    elif name == "step":
        _at_most(argument, limits.occurrences_at_once, "step", _OCCURRENCES)
    elif name == "run_until" and isinstance(argument, dict):
        _at_most(
            argument.get("within"),
            limits.virtual_ms_at_once,
            "run_until.within",
            _MILLISECONDS,
        )


_MILLISECONDS = Part("unit.virtual")
_OCCURRENCES = Part("unit.occurrences")


def _at_most(value: Any, most: int, where: str, what: Part) -> None:
    if isinstance(value, int | float) and not isinstance(value, bool) and value > most:
        raise Refusal(
            Code.LIMIT,
            kind="command.span",
            where=where,
            value=f"{value:,}",
            what=what,
            most=most,
        )
