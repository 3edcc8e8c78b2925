"""The schema of a session file."""

from __future__ import annotations

import copy

from raftviz.engine.core.commands import json_schema
from raftviz.errors import Part
from raftviz.simulation import PROTOCOLS
from raftviz.validation import (
    Schema,
    any_fields,
    choice,
    either,
    exactly,
    fields,
    list_of,
    number,
    text,
    whole,
)

FORMAT, VERSION = "raftviz-session", 2
READABLE = (1, 2)
"""Format versions that can be loaded (see `raftviz.session.migrations`)."""

BRANCHES_MOST = 64
COMMANDS_MOST = 250_000
LONGEST_US = 10**12
"""Maximum virtual time in a file, in µs (over eleven days)."""

_EVENT = whole(0, 2**53)
_TIME = whole(0, LONGEST_US)
_NAME = text(Part("shape.name"), 120)
DONE = fields(
    {},
    {"command": any_fields(Part("shape.command")), "run_to": _TIME, "stop": _EVENT},
    least=1,
)
_ANYTHING = any_fields("{name: value}")
_SPAN = either(number(0, 60_000, "shape.milliseconds"), list_of(number(0, 60_000), 2, 2))
_CLUSTER = fields(
    {
        "nodes": list_of(text(Part("shape.name-node"), 20), 1, 9),
        "seed": whole(0, 2**53),
        "protocol": choice(*PROTOCOLS),
        "timers": choice("manual", "auto"),
        "timing": fields({}, {"election_timeout": _SPAN, "heartbeat": _SPAN, "latency": _SPAN}),
        "options": any_fields("{name: value}", least=0),
    },
    {
        "given": _ANYTHING,
        "corrected": list_of(text(Part("shape.name"), 60), 0, 100),
    },
)
_BRANCH = fields(
    {"id": _NAME, "name": _NAME, "log": list_of(DONE, 0, COMMANDS_MOST), "events": _EVENT},
    {
        "parent": _NAME,
        "at": whole(1, 2**53),
        "digest": text(Part("shape.digest"), 64),
    },
)
SHAPE = fields(
    {
        "format": exactly(FORMAT),
        "version": whole(READABLE[0], READABLE[-1]),
        "cluster": _CLUSTER,
        "branches": list_of(_BRANCH, 1, BRANCHES_MOST),
    },
    {
        "title": text(Part("shape.title"), 200),
        "lesson": text(Part("shape.lesson"), 100),
        "moment": fields({"branch": _NAME, "event": _EVENT}),
    },
)
"""The schema used to validate a session file."""


def session_schema() -> Schema:
    """Return the complete, publishable JSON Schema for session files, including commands."""
    shape = copy.deepcopy(SHAPE)
    entry = shape["properties"]["branches"]["items"]["properties"]["log"]["items"]
    entry["properties"]["command"] = {"$ref": "#/$defs/command"}
    entry["oneOf"] = [{"required": ["command"]}, {"required": ["run_to"]}]
    return {
        "$schema": "https://json-schema.org/draft/2020-12/schema",
        "title": "A session that raftviz has saved",
        **shape,
        "$defs": {"command": json_schema()},
    }
