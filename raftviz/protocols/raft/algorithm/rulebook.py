"""The rules of Figure 2 that a student can rewrite, and the option `rules` that holds the changes."""

import ast
from collections.abc import Mapping
from functools import lru_cache
from typing import Any, Literal

from raftviz.engine.interface import cluster_options, expression
from raftviz.engine.interface.expression import Expression
from raftviz.errors import OptionError, format_user_value, suggestion_params
from raftviz.utils.immutable import Immutable

OPTION = cluster_options.RULES

RuleTexts = tuple[tuple[str, str], ...]
"""The name and text of each changed rule, in the order of `RULES`."""

COMMON_NAMES = ("nodes", "currentTerm", "commitIndex", "myLastIndex", "myLastTerm")
"""The names that every rule can use."""

_CONDITION_NAMES = ("granted", "conflict", "isLeader")

# The names that the rules about each message share (see `protocols.raft.algorithm.rule_inputs`).
_REQUEST_VOTE = ("candidateId", "lastLogTerm", "lastLogIndex", "term")
_APPEND = ("term", "prevLogIndex", "prevLogTerm", "entries", "leaderCommit")
_REPLY = ("term", "requestTerm", "prevLogIndex", "nextIndex", "matchIndex")


class Rule(Immutable):
    """A decision of Figure 2. `names` are its own inputs, and `raft` is the paper's version."""

    group: Literal["voting", "replication", "restart"]
    names: tuple[str, ...]
    raft: str
    result: Literal["condition", "number", "node"] = "condition"


RULES: Mapping[str, Rule] = {
    "may_vote": Rule(
        "voting", ("votedFor", *_REQUEST_VOTE), "votedFor == None or votedFor == candidateId"
    ),
    "up_to_date": Rule(
        "voting",
        _REQUEST_VOTE,
        "lastLogTerm > myLastTerm or (lastLogTerm == myLastTerm and lastLogIndex >= myLastIndex)",
    ),
    "vote_resets_timer": Rule("voting", ("granted", *_REQUEST_VOTE), "granted"),
    "count_vote": Rule("voting", ("term",), "term == currentTerm"),
    "wins": Rule("voting", ("votes",), "votes > nodes / 2"),
    "step_down": Rule("voting", ("isLeader", "term"), "True"),
    "accept_term": Rule("replication", _APPEND, "term >= currentTerm"),
    "logs_match": Rule("replication", ("myPrevTerm", *_APPEND), "myPrevTerm == prevLogTerm"),
    "truncate": Rule("replication", ("conflict", *_APPEND), "conflict"),
    "follower_commit": Rule(
        "replication", ("lastNewIndex", *_APPEND), "min(leaderCommit, lastNewIndex)", "number"
    ),
    "count_reply": Rule("replication", (*_REPLY, "entries"), "requestTerm == currentTerm"),
    "match_index": Rule("replication", (*_REPLY, "entries"), "prevLogIndex + entries", "number"),
    "next_index": Rule("replication", _REPLY, "nextIndex - 1", "number"),
    "commit": Rule(
        "replication",
        ("replicas", "entryTerm"),
        "replicas > nodes / 2 and entryTerm == currentTerm",
    ),
    "restart_term": Rule("restart", ("savedTerm",), "savedTerm", "number"),
    "restart_vote": Rule("restart", ("savedVote",), "savedVote", "node"),
    "restart_log": Rule("restart", (), "myLastIndex", "number"),
}


@lru_cache(maxsize=512)
def parse_rule(name: str, text: str) -> Expression:
    """Parse a version of the rule `name`. Raise OptionError if it is invalid."""
    rule, where = RULES[name], f"options.{OPTION}.{name}"
    parsed = expression.parse(text, (*rule.names, *COMMON_NAMES), where)
    if _is_condition(parsed.tree) not in (None, rule.result == "condition"):
        raise OptionError(kind=f"rule.needs.{rule.result}", where=where, column=1, raft=rule.raft)
    return parsed


def _is_condition(tree: ast.expr) -> bool | None:
    """Return whether an expression is true or false, or None if that depends on its inputs."""
    match tree:
        case ast.Compare() | ast.UnaryOp(op=ast.Not()) | ast.Constant(value=bool()):
            return True
        case ast.Name(id=name):
            return name in _CONDITION_NAMES
        case ast.BoolOp(values=operands):
            kinds = set(map(_is_condition, operands))
            return kinds.pop() if len(kinds) == 1 else None
    return False


def parse(value: object) -> RuleTexts:
    """Parse the option: a mapping from rules to expressions, or text such as "wins=votes >= 2".

    A list of such texts, or texts joined by semicolons, changes several rules. A rule that is
    written as Raft's is left out. Raise OptionError if the value is invalid.
    """
    changed: dict[str, str] = {}
    seen: set[str] = set()
    for name, given in _pairs(value):
        if not isinstance(name, str) or name not in RULES:
            hints = suggestion_params(name, RULES)
            raise _invalid("rule.unknown", name=format_user_value(name), **hints)
        if name in seen:
            raise _invalid("rule.twice", name=name)
        seen.add(name)
        parsed = parse_rule(name, _as_text(given))
        if ast.dump(parsed.tree) != ast.dump(parse_rule(name, RULES[name].raft).tree):
            changed[name] = parsed.text
    return tuple((name, changed[name]) for name in RULES if name in changed)


def _as_text(given: object) -> str:
    """Return an expression as text. YAML and JSON read a bare true, 0 or null as a value."""
    if isinstance(given, str):
        return given
    if given is None or (isinstance(given, int) and abs(given) <= expression.MAX_NUMBER):
        return str(given)
    raise _invalid("rule.form", value=format_user_value(given))


def _pairs(value: object) -> list[tuple[object, object]]:
    """Return the name and expression of each rule in any form of the option."""
    if value is None:
        return []
    if isinstance(value, Mapping):
        return list(value.items())
    texts = [value] if isinstance(value, str) else value
    if not isinstance(texts, list | tuple) or not all(isinstance(each, str) for each in texts):
        raise _invalid("rule.form", value=format_user_value(value))
    pairs: list[tuple[object, object]] = []
    for item in filter(str.strip, ";".join(texts).replace("；", ";").split(";")):
        name, equals, text = item.partition("=")
        if not equals:
            raise _invalid("rule.form", value=format_user_value(item))
        pairs.append((name.strip(), text.strip()))  # Columns count from the expression's start.
    return pairs


def _invalid(kind: str, **params: Any) -> OptionError:
    return OptionError(kind=kind, where=f"options.{OPTION}", **params)
