"""The table of cluster commands, with their argument schemas, help text and permissions.

A command is a single-key mapping from its name to its argument, such as {"crash": "node1"}. This
module validates only the structure. Actions check the rest, such as whether a node exists.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, cast

from raftviz.errors import (
    CommandError,
    Part,
    UnknownCommandError,
    format_user_value,
    suggestion_params,
)
from raftviz.protocols import message_types, vocabulary
from raftviz.protocols.command_types import Command
from raftviz.protocols.description import Description
from raftviz.utils.coerce import to_builtin
from raftviz.validation import (
    Problem,
    Schema,
    any_fields,
    check,
    choice,
    either,
    exactly,
    fields,
    find_problem,
    flag,
    integer,
    list_of,
    number,
    scalar,
    text,
)

HOUR_MS = 3_600_000
NODE = text(Part("shape.name-node"), 40)
CLIENT = text(Part("shape.name-client"), 40)
KEY = text(Part("shape.key"), 200)
MS = number(0, HOUR_MS, "shape.milliseconds")
RATIO = number(0, 1)
TRUE = exactly(True)
MESSAGE = any_fields(Part("shape.message"))
ROLES = any_fields("{node: role}")

MESSAGE_TYPES = message_types.MESSAGE_TYPES
MESSAGE_TYPE = choice(*MESSAGE_TYPES)
MESSAGE_FILTER = fields(
    {},
    {
        "id": integer(1, 2**53),
        "type": MESSAGE_TYPE,
        "from": NODE,
        "to": NODE,
        "term": integer(0, 2**53),
        "reply": flag(),
    },
    min_fields=1,
)
SELECTOR = either(choice("all"), MESSAGE_FILTER)
PAIR = list_of(NODE, 2, 2)
DISK = fields({"disk": NODE})
ONE_WAY = fields({"from": NODE, "to": NODE})


@dataclass(frozen=True, slots=True)
class Spec:
    """A command's argument schema, one-line help, example argument and required role."""

    argument: Schema
    help: str
    example: object
    who: str = "presenter"


COMMANDS: dict[str, Spec] = {
    "timeout": Spec(NODE, "a node's election timer fires now", "node1"),
    "heartbeat": Spec(NODE, "a leader's heartbeat timer fires now", "node1"),
    "timer": Spec(
        fields({"node": NODE, "name": text(Part("shape.name-timer"), 40)}),
        "another timer of a node fires now",
        {"node": "node2", "name": "leader_contact"},
    ),
    "duel": Spec(
        PAIR,
        "two nodes overtake each other in turn: each asks anew before what the other one proposes arrives",
        ["node1", "node2"],
    ),
    "deliver": Spec(
        SELECTOR, "the chosen messages in flight arrive now", {"type": "RequestVote", "to": "node2"}
    ),
    "drop": Spec(SELECTOR, "the chosen messages in flight vanish", {"to": "node1", "reply": True}),
    "duplicate": Spec(SELECTOR, "the chosen messages in flight are duplicated", "all"),
    "delay": Spec(
        fields({"messages": SELECTOR, "by": MS}),
        "the chosen messages arrive later",
        {"messages": {"to": "node3"}, "by": 50},
    ),
    "inject": Spec(
        MESSAGE,
        "hand a message to its addressee as if received",
        {"type": "RequestVote", "from": "node3", "to": "node1", "term": 9},
    ),
    "settle": Spec(TRUE, "deliver what is in flight, and what that sends; no timer fires", True),
    "step": Spec(integer(1, 10_000), "the next n occurrences in virtual time", 5),
    "advance": Spec(MS, "let virtual time pass, in ms", 250),
    "run_until": Spec(
        fields(
            {},
            {
                "leader": either(TRUE, NODE),
                "elected": TRUE,
                "committed": integer(1, 2**53),
                "state": ROLES,
                "quiet": TRUE,
                "within": MS,
            },
            min_fields=1,
        ),
        "let virtual time pass until all of this is so, for `within` ms at most (60,000)",
        {"leader": True, "within": 2000},
    ),
    "partition": Spec(
        list_of(list_of(NODE, 1, 9), 1, 9),
        "only nodes of one group reach each other",
        [["node1", "node2"], ["node3"]],
    ),
    "split": Spec(
        list_of(integer(1, 9), 2, 2),
        "cut the cluster into two sides with so many nodes each; the leader is on the first side",
        [1, 2],
    ),
    "isolate": Spec(NODE, "cut all links of a node, both ways", "node1"),
    "cut": Spec(
        either(PAIR, ONE_WAY),
        "cut a link, both ways or one way",
        {"from": "node1", "to": "node3"},
    ),
    "heal": Spec(either(TRUE, NODE, PAIR, ONE_WAY), "mend all, a node's links, or one link", True),
    "link": Spec(
        fields(
            {"from": NODE, "to": NODE},
            {"latency": list_of(MS, 2, 2), "loss": RATIO, "duplicate": RATIO},
            min_fields=3,
        ),
        "make a link slow or lossy, one way; its latency is drawn from [lowest, highest]",
        {"from": "node1", "to": "node2", "latency": [50, 80], "loss": 0.1},
    ),
    "network": Spec(
        fields(
            {},
            {
                "latency": either(choice("usual"), list_of(MS, 2, 2)),
                "loss": RATIO,
                "duplicate": RATIO,
            },
            min_fields=1,
        ),
        "make all links slow or lossy; a latency of `usual` is that of the cluster",
        {"latency": [80, 160], "loss": 0.1},
    ),
    "crash": Spec(NODE, "volatile state is lost, persistent state survives", "node1"),
    "restart": Spec(NODE, "a crashed node starts with what its disk holds", "node1"),
    "wipe": Spec(NODE, "a node crashes and loses its disk too", "node1"),
    "backup": Spec(
        NODE, "keep a copy of a node's disk as it is now, in place of an earlier one", "node1"
    ),
    "restore": Spec(
        NODE, "a node's disk is set back to its copy, and the node starts with that", "node1"
    ),
    "pause": Spec(either(NODE, DISK), "a node stands still, or its disk; nothing is lost", "node1"),
    "resume": Spec(either(NODE, DISK), "a paused node goes on, or its disk", {"disk": "node1"}),
    "clock": Spec(
        fields({"node": NODE, "rate": number(0.1, 10)}),
        "a node's clock runs fast (above 1) or slow",
        {"node": "node2", "rate": 1.5},
    ),
    "write": Spec(
        fields({"key": KEY, "value": scalar()}, {"to": NODE, "client": CLIENT}),
        "a client sets a key; it asks the leader if `to` is left out",
        {"key": "x", "value": 1},
    ),
    "delete": Spec(
        fields({"key": KEY}, {"to": NODE, "client": CLIENT}), "a client deletes a key", {"key": "x"}
    ),
    "cas": Spec(
        fields(
            {"key": KEY, "value": scalar()}, {"expected": scalar(), "to": NODE, "client": CLIENT}
        ),
        "a client sets a key if it holds what is expected; without `expected`, if it is not there",
        {"key": "x", "expected": 1, "value": 2},
    ),
    "read": Spec(
        fields(
            {"key": KEY},
            {
                "to": NODE,
                "client": CLIENT,
                "mode": choice("linearizable", "lease", "local"),
            },
        ),
        "a client reads a key",
        {"key": "x", "mode": "lease"},
    ),
    "retry": Spec(
        fields({}, {"client": CLIENT, "to": NODE}),
        "a client sends its last request again, with the same serial number",
        {"client": "ann"},
    ),
    "client": Spec(
        fields({"client": CLIENT}, {"patience": MS, "tries": integer(1, 100)}),
        "a client acts by itself: it follows redirects, and asks elsewhere after `patience` ms (500), "
        "`tries` times at most (10)",
        {"client": "ann", "patience": 150, "tries": 5},
    ),
    "check": Spec(
        choice("linearizability"),
        "judge whether what the clients saw is linearizable",
        "linearizability",
    ),
    "snapshot": Spec(NODE, "a node compacts its log", "node1"),
    "add_node": Spec(NODE, "one more member; a new server if there is none of that name", "node4"),
    "remove_node": Spec(NODE, "one member less", "node3"),
    "reconfigure": Spec(
        list_of(NODE, 1, 9), "these members and no others", ["node1", "node2", "node4"]
    ),
    "force_new_cluster": Spec(
        NODE,
        "a server goes on alone with the log that it has, as when a majority is gone for good",
        "node3",
    ),
    "transfer": Spec(
        fields({"to": NODE}), "the leader hands its leadership over to a node", {"to": "node2"}
    ),
    "option": Spec(
        any_fields("{name: value}", {"node": NODE}),
        "change protocol options for all nodes, or with `node` for that one alone",
        {"pre_vote": True},
    ),
}


@dataclass(frozen=True, slots=True)
class ValidCommand:
    """A command that has passed schema validation."""

    name: str
    argument: Any

    def to_json(self) -> Command:
        """Serialize the command as `{name: argument}`."""
        return cast("Command", {self.name: self.argument})


def validate(command: object, protocol: Description | None = None) -> ValidCommand:
    """Validate and normalize a command.

    Raise UnknownCommandError if its name is unknown, and CommandError if it is malformed. If
    the `protocol` is given, errors use its vocabulary.
    """
    if not isinstance(command, Mapping) or len(command) != 1:
        raise CommandError(
            kind="command.shape",
            value=format_user_value(command),
        )
    ((name, argument),) = command.items()
    spec = COMMANDS.get(name) if isinstance(name, str) else None
    if spec is None:
        if protocol and (replacement := vocabulary.translate(protocol, "command", name)):
            raise UnknownCommandError(
                kind="vocabulary.command", name=format_user_value(name), write=replacement
            )
        raise UnknownCommandError(
            kind="command",
            name=format_user_value(name),
            **suggestion_params(name, COMMANDS),
        )
    argument = to_builtin(argument)
    try:
        return ValidCommand(name, check(argument, spec.argument, name))
    except CommandError as error:
        problem = find_problem(argument, spec.argument)
        if protocol and problem and (params := _selector_error(problem, protocol)):
            raise CommandError(where=error.where, **params) from None
        raise


def _selector_error(problem: Problem, protocol: Description) -> dict[str, Any] | None:
    """Return the arguments of the error for an unknown name in a message selector, or None."""
    word = problem.value
    if problem.schema is MESSAGE_TYPE and isinstance(word, str):
        return vocabulary.unknown_message(protocol, word)
    in_selector = problem.kind == "unknown" and problem.schema is MESSAGE_FILTER
    if in_selector and (replacement := vocabulary.translate(protocol, "selector", word)):
        return {**problem.in_call(), "near": replacement}
    return None


def json_schema() -> Schema:
    """Return the JSON Schema that matches any one command."""
    return {
        "oneOf": [
            {
                "type": "object",
                "description": spec.help,
                "properties": {name: spec.argument},
                "required": [name],
                "additionalProperties": False,
            }
            for name, spec in COMMANDS.items()
        ]
    }
