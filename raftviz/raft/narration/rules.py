"""Narration of runs with changed rules, which never gives Raft's reason for their decisions."""

from __future__ import annotations

from collections.abc import Mapping

from raftviz.engine.core.events import Event
from raftviz.i18n.narration import Sentence, Value, sentence
from raftviz.narrate import context
from raftviz.narrate.context import Lookup
from raftviz.narrate.formatting import MAX_RULE_LENGTH, clip, format_rule_answer
from raftviz.protocols import event_data as ev

#: For each key of a sentence that relies on some of Raft's rules: those rules, and the key to use
#: if one of them is changed. An entry also covers the keys below it, and the longest one applies.
_REPLACEMENTS: Mapping[str, tuple[tuple[str, ...], str]] = {
    "voted.granted": (("may_vote", "up_to_date"), "voted.rule.granted"),
    "voted.granted.twice": (("may_vote",), "voted.rule.again"),
    "voted.granted.forgotten": (("may_vote", "restart_term", "restart_vote"), "voted.rule.again"),
    "voted.refused_already_voted": (("may_vote",), "voted.rule.refused"),
    "voted.refused_log_behind": (("up_to_date",), "voted.rule.refused"),
    "voted.refused_log_longer": (("up_to_date",), "voted.rule.refused"),
    "vote_counted": (("wins",), "vote_counted.rule"),
    "vote_cleared": (("restart_vote",), "vote_cleared.rule"),
    "role_changed.majority": (("wins",), "role_changed.rule.leader"),
    "role_changed.leader_heard": (("accept_term",), "role_changed.rule.follower"),
    "term_changed.higher_term": (("may_vote",), "term_changed.higher_term.learner"),
    "log_truncated": (("truncate",), "log_truncated.rule"),
    "log_truncated.restart": ((), ""),
    "index_changed.commitIndex.majority": (("commit",), "index_changed.rule.commit"),
    "index_changed.commitIndex.leader_commit": (("follower_commit",), "index_changed.rule.commit"),
    "index_changed.matchIndex": (("match_index", "count_reply"), "index_changed.rule.match"),
    "index_changed.nextIndex.refused": (("next_index",), "index_changed.rule.next"),
    "restarted": (("restart_term", "restart_vote", "restart_log"), "restarted.rule"),
    "message_sent.AppendEntriesReply.success": (
        ("logs_match", "truncate"), "message_sent.rule.success"
    ),
    "message_sent.AppendEntriesReply.stale_term": (
        ("accept_term",), "message_sent.AppendEntriesReply.rule"
    ),
    "message_sent.AppendEntriesReply.prev_conflict": (("logs_match",), "message_sent.rule.refused"),
    "message_delivered.RequestVoteReply.stale": (("count_vote",), "message_delivered.rule.reply"),
    "message_delivered.AppendEntriesReply.stale": (("count_reply",), "message_delivered.rule.reply"),
    "message_delivered.AppendEntriesReply.refused": (
        ("accept_term", "logs_match"), "message_delivered.rule.refused"
    ),
}  # fmt: skip


def used(event: Event, data: ev.RuleUsed, lookup: Lookup) -> Sentence:
    """Narrate a decision by a changed rule, and compare it with Raft's."""
    key = "rule_used.agrees" if data["value"] == data["raft"] else "rule_used.differs"
    filled, written = data["filled"], context.changed_rules(lookup).get(data["rule"], "")
    if written.isalnum() and written == filled:
        key += ".constant"
    elif written.isidentifier() and filled.isalnum():  # Its value alone would read "1 → 1".
        filled = written
    raft = format_rule_answer(data["raft"])
    decision: object = event.payload
    if isinstance(decision, context.Decision) and (reason := decision.explain()):
        raft = sentence("rule_used.because", answer=raft, reason=reason)
    return sentence(
        key,
        node=clip(event.node),
        question=sentence(f"rule_used.question.{data['rule']}", index=data.get("index", 0)),
        filled=clip(filled, MAX_RULE_LENGTH),
        value=format_rule_answer(data["value"]),
        raft=raft,
    )


def stopped(event: Event, data: ev.ProgramFailed, lookup: Lookup) -> Sentence:
    """Narrate a node stopping because a changed rule gave an impossible value."""
    params, problem = data["params"], data["key"].rpartition(".")[2]
    return sentence(
        "rule_used.impossible",
        node=clip(event.node),
        rule=clip(params["rule"]),
        filled=clip(params["filled"], MAX_RULE_LENGTH),
        reason=sentence(f"rule_used.reason.{problem}", **_fields(params)),
    )


def with_changed_rules(phrase: Sentence, event: Event, lookup: Lookup) -> Sentence:
    """Return `phrase`, or one that names the changed rule if `phrase` relies on Raft's version."""
    changed = context.changed_rules(lookup)
    if not changed:
        return phrase
    stem = phrase.key
    while stem and stem not in _REPLACEMENTS:
        stem = stem.rpartition(".")[0]
    rules, key = _REPLACEMENTS.get(stem, ((), ""))
    deciding = [rule for rule in rules if rule in changed]
    if not deciding:
        return phrase
    named = sentence("rule_used.one" if len(deciding) == 1 else "rule_used.many", names=deciding)
    params = {**_fields(event.data), **phrase.params, "node": clip(event.node), "rules": named}
    return sentence(key, **params)


def _fields(data: Mapping[str, object]) -> dict[str, Value]:
    """Return an event's data as sentence parameters."""
    return {name: value if isinstance(value, int) else clip(value) for name, value in data.items()}
