"""Comparison of a step's `expect` block with the actual state of the simulation.

Nodes and messages are compared field by field, using their wire names. Fields that `expect` omits
are ignored.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from dataclasses import field as made
from typing import Any

from raftviz import checks
from raftviz.engine.state_lines import entry_text
from raftviz.lessons.schema_parts import GAP, LABELS, node_words
from raftviz.lessons.template import shown
from raftviz.lessons.yaml_tree import Path
from raftviz.protocols.description import LEADER, Description
from raftviz.protocols.fields import Holds
from raftviz.simulation import PROTOCOLS, USUAL

#: Keys of `expect` that are not node names.
WORDS = ("leader", "messages", "event", "reply", "violations", "linearizable")

#: Value types for which `expect` may list only some of the keys.
_PARTIAL = (Holds.INDEXES, Holds.SNAPSHOT, Holds.DISK)

#: Checked on demand against the client history, rather than after every event.
LINEARIZABILITY = checks.LINEARIZABILITY.name

_ENTRY_TEXT = re.compile(r"\s*\(\s*(.*?)\s*\)\s*")


@dataclass(frozen=True, slots=True)
class Facts:
    """The state after a step: node states, in-flight messages, violations and the step's events."""

    nodes: Mapping[str, Mapping[str, Any]]
    messages: Sequence[Mapping[str, Any]]
    events: Sequence[Mapping[str, Any]]
    broken: Sequence[str]
    broken_now: Sequence[str]
    linearizable: bool | None = None
    """Whether the client history is linearizable, or None if the step does not check it."""
    verdict: str = ""
    """The message from the linearizability check."""
    holds: Mapping[str, Holds] = made(default_factory=lambda: node_words().holds)
    """The value type of each node field."""
    term: str = "term"
    """The protocol's word for a term, such as "ballot"."""


@dataclass(frozen=True, slots=True)
class Difference:
    """A mismatch at `path` within `expect`, with both values formatted in state notation."""

    path: Path
    node: str | None
    field: str
    expected: str
    got: str


def differences(expected: Mapping[str, Any], facts: Facts) -> list[Difference]:
    """Return every mismatch between `expected` and `facts`, in the order of the `expect` block.

    If the block has no `violations` key, an unexpected safety violation during the step also counts
    as a mismatch.
    """
    found: list[Difference] = []
    for key, value in expected.items():
        if key == "leader":
            found += _leader(value, facts)
        elif key == "messages":
            found += _messages(value, facts.messages, facts.term)
        elif key == "event":
            found += _events(value, facts.events)
        elif key == "reply":
            found += _reply(value, facts.events)
        elif key == "violations":
            found += _violations(value, facts.broken)
        elif key == "linearizable":
            found += _linearizable(value, facts)
        else:
            found += _node(key, value, facts)
    surprising = [name for name in facts.broken_now if not is_expected(expected, name)]
    if "violations" not in expected and surprising:
        found.append(Difference((), None, "violations", "none", _names(surprising)))
    return found


def is_expected(expected: Mapping[str, Any], name: str) -> bool:
    """Return whether an `expect` block expects the property `name` to be violated."""
    if name == LINEARIZABILITY and expected.get("linearizable") is not None:
        return not holds(expected["linearizable"])
    return normal(name) in map(normal, expected.get("violations", ()))


def holds(linearizable: bool | Mapping[str, bool]) -> bool:
    """Return whether the `linearizable` value of an `expect` block requires a linearizable history."""
    return linearizable if isinstance(linearizable, bool) else linearizable["holds"]


def counts_local_reads(expected: Mapping[str, Any]) -> bool:
    """Return whether an `expect` block includes local reads in the linearizability check.

    Local reads carry no guarantee, so they are excluded by default.
    """
    linearizable = expected.get("linearizable")
    return isinstance(linearizable, Mapping) and bool(linearizable.get("local_reads"))


def property_names(protocol: Description = PROTOCOLS[USUAL]) -> list[str]:
    """Return the names of the safety properties that a lesson for `protocol` may refer to."""
    promises = checks.RULE_BOOKS[protocol.judged_by].promises
    return list(dict.fromkeys([*(promise.name for promise in promises), LINEARIZABILITY]))


def normal(name: str) -> str:
    """Normalize a property name so that `ElectionSafety` and `Election Safety` compare equal."""
    return "".join(name.split()).lower()


def _node(node: str, expected: Mapping[str, Any], facts: Facts) -> list[Difference]:
    state = facts.nodes.get(node)
    if state is None:
        wanted = shown(expected)
        return [Difference((node,), node, "state", wanted, "no such node yet")]
    found = []
    for field, value in expected.items():
        got = state.get(LABELS.get(field, field))
        if not _field_matches(field, value, got, facts):
            found.append(
                Difference(
                    (node, field), node, field, _shown(field, value), _shown(field, got, value)
                )
            )
    return found


def _field_matches(field: str, expected: Any, got: Any, facts: Facts) -> bool:
    holds, nodes = facts.holds.get(field), list(facts.nodes)
    if holds is Holds.LOG:
        return log_matches(expected, got)
    if holds is Holds.VOTE:
        return same(_ordinal(expected, nodes), _ordinal(got, nodes))
    if holds is Holds.NODES:
        return sorted(expected) == sorted(got or ())
    if holds in _PARTIAL and isinstance(expected, Mapping):
        return isinstance(got, Mapping) and all(
            key in got and _field_matches(key, value, got[key], facts)
            for key, value in in_wire_names(expected).items()
        )
    return same(expected, got)


def _ordinal(voted_for: Any, nodes: list[str]) -> Any:
    """Convert a vote given as the number N to the node name nodeN, leaving other values as is."""
    if isinstance(voted_for, int) and f"node{voted_for}" in nodes:
        return f"node{voted_for}"
    return voted_for


def log_matches(expected: Sequence[Any], got: Sequence[Mapping[str, Any]]) -> bool:
    """Return whether a log matches `expected`, a list of mappings, "(set, k=v)" strings or terms."""
    return len(expected) == len(got) and all(map(_entry_matches, expected, got))


def _entry_matches(expected: Any, got: Mapping[str, Any]) -> bool:
    if isinstance(expected, int):
        return same(expected, got.get("term"))
    if expected == GAP:
        return "gap" in got
    if isinstance(expected, str):
        return _squeezed(expected) == _squeezed(entry_text(got))
    return partial(in_wire_names(expected), got)


def _squeezed(text: str) -> str:
    match = _ENTRY_TEXT.fullmatch(text)
    return re.sub(r"\s*([,=])\s*", r"\1", match.group(1) if match else text)


def in_wire_names(written: Any) -> Any:
    """Recursively replace field labels with wire names, such as `ballot` with `term`.

    The keys of client data are left unchanged.
    """
    if isinstance(written, list):
        return [in_wire_names(each) for each in written]
    if not isinstance(written, Mapping):
        return written
    return {
        LABELS.get(key, key): each if key in ("set", "stateMachine") else in_wire_names(each)
        for key, each in written.items()
    }


def partial(expected: Any, got: Any) -> bool:
    """Return whether `got` matches `expected` recursively, allowing extra keys in mappings."""
    if isinstance(expected, Mapping):
        return isinstance(got, Mapping) and all(
            key in got and partial(value, got[key]) for key, value in expected.items()
        )
    if isinstance(expected, list):
        return (
            isinstance(got, Sequence)
            and not isinstance(got, str)
            and len(expected) == len(got)
            and all(map(partial, expected, got))
        )
    return same(expected, got)


def same(left: Any, right: Any) -> bool:
    """Return whether two values are deeply equal, treating booleans and numbers as different."""
    if isinstance(left, bool) != isinstance(right, bool):
        return False
    if isinstance(left, Mapping) and isinstance(right, Mapping):
        return left.keys() == right.keys() and all(
            same(value, right[key]) for key, value in left.items()
        )
    if isinstance(left, list | tuple) and isinstance(right, list | tuple):
        return len(left) == len(right) and all(map(same, left, right))
    return bool(left == right)


def leader_of(nodes: Mapping[str, Mapping[str, Any]]) -> str | None:
    """Return the non-crashed leader with the highest term, or None if there is none."""
    leaders = [
        name
        for name, node in nodes.items()
        if node.get("state") == LEADER and not node.get("crashed")
    ]
    return max(leaders, key=lambda name: nodes[name]["term"], default=None)


def _leader(expected: str | None, facts: Facts) -> list[Difference]:
    got = leader_of(facts.nodes)
    wanted = None if expected == "none" and "none" not in facts.nodes else expected
    return (
        []
        if got == wanted
        else [Difference(("leader",), None, "leader", wanted or "none", got or "none")]
    )


def _messages(
    expected: Sequence[Any], got: Sequence[Mapping[str, Any]], term: str
) -> list[Difference]:
    """Pair expected and in-flight messages by augmenting paths, and return the mismatches."""
    owner: dict[int, int] = {}

    def place(i: int, seen: list[int]) -> bool:
        for j, message in enumerate(got):
            if j not in seen and partial(in_wire_names(expected[i]), message):
                seen.append(j)
                if j not in owner or place(owner[j], seen):
                    owner[j] = i
                    return True
        return False

    unmatched = [i for i in range(len(expected)) if not place(i, [])]
    extra = [message for j, message in enumerate(got) if j not in owner]
    in_flight = (
        "; ".join(_message_text(each, term) for each in extra) or "no other message in flight"
    )
    found = [
        Difference(("messages", i), None, f"messages, item {i + 1}", shown(expected[i]), in_flight)
        for i in unmatched
    ]
    if not found and extra:
        wanted = f"{len(expected)} in flight" if expected else "none in flight"
        found.append(Difference(("messages",), None, "messages", wanted, f"also {in_flight}"))
    return found


def _message_text(message: Mapping[str, Any], term: str) -> str:
    reply = " reply" if message.get("reply") else ""
    way = f"{message.get('from')}→{message.get('to')}"
    return f"{message.get('type')}{reply} {way} of {term} {message.get('term')}"


def _events(expected: Any, events: Sequence[Mapping[str, Any]]) -> list[Difference]:
    several = isinstance(expected, list)
    found = []
    for i, wanted in enumerate(expected if several else [expected]):
        named = in_wire_names(wanted)
        if not any(partial(named, {**event["data"], **event}) for event in events):
            path: Path = ("event", i) if several else ("event",)
            alike = (
                [e for e in events if e["kind"] == wanted.get("kind")]
                if "kind" in wanted
                else list(events)
            )
            found.append(Difference(path, None, "event", shown(wanted), _event_list(alike, events)))
    return found


def _event_list(alike: Sequence[Mapping[str, Any]], events: Sequence[Mapping[str, Any]]) -> str:
    if not events:
        return "no event in this step"
    if not alike:
        return "only " + ", ".join(dict.fromkeys(event["kind"] for event in events))
    texts = [f"{e['kind']} {e['node'] or ''} {shown(e['data'])}" for e in alike[:4]]
    return "; ".join(" ".join(text.split()) for text in texts) + ("; …" if len(alike) > 4 else "")


def _reply(expected: Mapping[str, Any], events: Sequence[Mapping[str, Any]]) -> list[Difference]:
    replies = [event["data"] for event in events if event["kind"] == "client_reply"]
    wanted = {key: value for key, value in expected.items() if key != "ok"}
    for reply in replies:
        right_outcome = "ok" not in expected or expected["ok"] == (reply["outcome"] == "ok")
        if right_outcome and partial(wanted, reply):
            return []
    got = "; ".join(shown(reply) for reply in replies) or "no answer to a client in this step"
    return [Difference(("reply",), None, "reply", shown(expected), got)]


def _violations(expected: Sequence[str], broken: Sequence[str]) -> list[Difference]:
    if sorted(map(normal, set(expected))) == sorted(map(normal, set(broken))):
        return []
    return [Difference(("violations",), None, "violations", _names(expected), _names(broken))]


def _linearizable(expected: bool | Mapping[str, bool], facts: Facts) -> list[Difference]:
    wanted = holds(expected)
    if facts.linearizable is wanted:
        return []
    got = "true" if facts.linearizable else f"false: {facts.verdict}"
    return [Difference(("linearizable",), None, "linearizable", shown(wanted), got)]


def _names(names: Sequence[str]) -> str:
    return ", ".join(dict.fromkeys(names)) or "none"


def _shown(field: str, value: Any, like: Any = None) -> str:
    """Format a field value for a failure message, writing a log in the same notation as `like`."""
    if field == "log" and isinstance(value, Sequence):
        if value and like and all(isinstance(entry, int) for entry in like):
            return shown([entry.get("term", GAP) for entry in value])
        return shown(
            [entry_text(entry) if _is_wire_entry(entry, like) else entry for entry in value]
        )
    return shown(value)


def _is_wire_entry(entry: Any, like: Any) -> bool:
    return (
        isinstance(entry, Mapping)
        and "index" in entry
        and not (like and isinstance(like[0], Mapping))
    )
