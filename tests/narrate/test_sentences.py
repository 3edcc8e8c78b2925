"""Narration of individual events: the rule that applied, and the reason for any rejection."""

import re
from typing import Any

import pytest

from raftviz import Simulation
from raftviz.engine.core.events import KINDS
from raftviz.explain.narrate import catalog, text
from raftviz.i18n.catalogs import PLACEHOLDER
from tests.narrate.program_runs import PROGRAM_PREFIXES, narrated_program_events
from tests.narrate.sentences import all_narrated_events, expect, keys_of, narrate_single_event
from tests.narrate.stories import narrated_events, run, texts
from tests.narrate.stories_rules import quotes_rule
from tests.tables import for_each

MESSAGE = {"message": 1, "type": "Ping", "reply": False, "from": "a", "to": "b", "term": 3}
ENTRY = {"index": 1, "term": 1, "set": {"k": "v"}}
REFUSED = {
    **MESSAGE, "type": "AppendEntries", "reply": True, "success": False, "reason": "too_large",
    "requestTerm": 3, "prevLogIndex": 0, "matchIndex": 0,
}  # fmt: skip
READ = {"op": "read", "key": "k"}
REPLY = {"client": "c", "serial": 1, "request": READ, "value": None, "hint": None}

#: Events that this version never emits, but that must still be narrated if they are received. Maps
#: a catalog key to (kind, data, expected text).
RARE: dict[str, tuple[str, dict[str, Any], str]] = {
    "command.other": (
        "command",
        {"command": {"dance": {"to": "b"}}},
        "Command: dance {to: b}.",
    ),
    "command.split": (
        "command",
        {"command": {"split": [2, 3]}},
        "The network partitions into groups of 2 and 3.",
    ),
    "timer_fired.other": (
        "timer_fired",
        {"name": "tea"},
        "b's “tea” timer expires.",
    ),
    "message_sent.AppendEntriesReply.refused": (
        "message_sent",
        REFUSED,
        "b rejects b's AppendEntries and reports that it is in term 3.",
    ),
    "message_sent.other": ("message_sent", MESSAGE, "b sends Ping to b in term 3."),
    "message_sent.other.reply": (
        "message_sent",
        {**MESSAGE, "reply": True},
        "b replies to b's Ping and reports that it is in term 3.",
    ),
    "message_delivered.other": ("message_delivered", MESSAGE, "b receives a's Ping for term 3."),
    "message_delivered.other.reply": (
        "message_delivered",
        {**MESSAGE, "reply": True},
        "b receives a's reply to its Ping. a is in term 3.",
    ),
    "message_dropped.other": (
        "message_dropped",
        {**MESSAGE, "why": "the sea"},
        "a's Ping for term 3 never reaches b: the sea.",
    ),
    "message_dropped.other.reply": (
        "message_dropped",
        {**MESSAGE, "why": "the sea", "reply": True},
        "a's reply to b's Ping is lost: the sea.",
    ),
    "role_changed.other": (
        "role_changed",
        {"from": "leader", "to": "learner", "term": 2, "why": "x"},
        "b's role changes from leader to learner.",
    ),
    "term_changed.other": (
        "term_changed",
        {"from": 1, "to": 2, "why": "x"},
        "b's term changes from 1 to 2.",
    ),
    "voted.other": (
        "voted",
        {"for": "a", "granted": False, "term": 2, "why": "asleep"},
        "b handles a's vote request for term 2: asleep.",
    ),
    "pre_voted.other": (
        "pre_voted",
        {"for": "a", "granted": False, "term": 2, "why": "asleep"},
        "b handles a's PreVote for term 2: asleep.",
    ),
    "transfer_changed.other": (
        "transfer_changed",
        {"to": "a", "why": "regretted"},
        "b's leadership transfer changes state: regretted.",
    ),
    "log_appended.other": (
        "log_appended",
        {"index": 1, "term": 1, "entry": ENTRY, "why": "x"},
        "b appends (set, k=v) at index 1 (term 1).",
    ),
    "index_changed.other": (
        "index_changed",
        {"what": "lastApplied", "peer": None, "from": 1, "to": 2, "why": "x"},
        "b's lastApplied changes from 1 to 2.",
    ),
    "index_changed.other.peer": (
        "index_changed",
        {"what": "nextIndex", "peer": "a", "from": 1, "to": 2, "why": "x"},
        "b's nextIndex for a changes from 1 to 2.",
    ),
    "client_request.other": (
        "client_request",
        {"client": "c", "serial": 1, "request": {"op": "lease"}, "to": "b"},
        "c sends b a request: lease.",
    ),
    "client_reply.ok": (
        "client_reply",
        {**REPLY, "request": {"op": "sync", "key": ""}, "outcome": "ok", "why": None},
        "b replies to c: OK.",
    ),
    "client_reply.ok.value": (
        "client_reply",
        {**REPLY, "outcome": "ok", "why": None},
        "b replies to c: no value.",
    ),
    "client_reply.failed.other": (
        "client_reply",
        {**REPLY, "outcome": "failed", "why": "too_busy"},
        "c's attempt fails: too busy.",
    ),
    "client_reply.unknown.overwritten": (
        "client_reply",
        {**REPLY, "outcome": "unknown", "why": "overwritten"},
        "b cannot tell c that the request succeeded, because a different entry now occupies its index.",
    ),
    "client_reply.unknown.other": (
        "client_reply",
        {**REPLY, "outcome": "unknown", "why": "x"},
        "c does not learn the outcome of the request: x.",
    ),
    "lease_changed.other": (
        "lease_changed",
        {"held": False, "why": "x"},
        "b's lease changes: x.",
    ),
    "snapshot_taken.other": (
        "snapshot_taken",
        {"index": 4, "term": 2, "why": "x"},
        "b takes a snapshot through index 4 (term 2).",
    ),
    "configuration_changed.other": (
        "configuration_changed",
        {"index": 4, "members": ["a", "b"], "old": [], "why": "x"},
        "b's configuration is now a and b.",
    ),
    "learner_changed.other": (
        "learner_changed",
        {"learner": "c", "round": 2, "target": 7, "why": "fell_asleep"},
        "b is bringing c up to index 7 in catch-up round 2: fell asleep.",
    ),
    "other": ("blinked", {}, "blinked at b."),
}


#: Phrases covered by the tests below or by the CLI.
COVERED_SEPARATELY = [
    "goal.none", "selected.requests", "setting.duplicate", "span.one",
    "role.follower", "role.candidate", "role.precandidate", "listed.more", "listed.last",
    "command.start.etcd",  # See tests/lab_tests/test_trace_etcd.py.
    "selected.one", "selected.one.reply", "selected.one.request",  # See test_selected_messages.py.
    "paxos.help.subject",  # See tests/explanations/test_subjects.py.
    *(key for key in catalog() if key.startswith("lesson.")),
]  # fmt: skip

RESTARTS = ("restarted.empty", "restarted.backup")

#: Phrases from the safety checks, covered by test_verdicts.py.
FROM_CHECKS = (
    "again.", "another.", "answer.", "broken", "deed.", "does.", "found.", "message.", "noun.", "promise.",
    "times.", "verdict.", "who.",
)  # fmt: skip

#: Stall diagnosis phrases, covered by tests/diagnosis/test_waiting.py.
DIAGNOSIS_PREFIXES = ("help.", "paxos.waits.", "peer.", "timer.", "waits.", "zab.waits.")
DIAGNOSIS_PREFIXES += ("primary_backup.help.", "primary_backup.waits.")  # See tests/primary_backup.
DIAGNOSIS_PREFIXES += ("2pc.help.", "2pc.waits.")  # See tests/two_phase_commit.


@for_each("key", RARE)
def test_rare_events_have_fallback_phrases(key: str) -> None:
    kind, data, wording = RARE[key]
    phrase = narrate_single_event(kind, data)
    assert phrase is not None
    assert (phrase.key, text(phrase)) == (key, wording)


@pytest.mark.slow
def test_every_phrase_is_used_by_story_or_lesson() -> None:
    keys = {key for _, phrase in all_narrated_events() for key in keys_of(phrase)}
    keys |= RARE.keys() | set(COVERED_SEPARATELY)
    others = (*FROM_CHECKS, *DIAGNOSIS_PREFIXES, *PROGRAM_PREFIXES)  # See test_lab.py for the last.
    others += ("plain.",)  # See tests/toy/cases.py.
    others += ("setting.rule.", "setting.on", "setting.off")  # See tests/story/test_causes.py.
    others += ("harm.",)  # See tests/explore/test_rule_search.py.
    others += ("paxos.reach.",)  # See tests/story/test_decree.py.
    others += ("story.", "rule_used.clause.")  # See test_rule_stories.py, test_rule_reasons.py.
    # See tests/two_phase_commit/test_story.py.
    keys.add("2pc.timer_fired.unanswered")
    # See tests/primary_backup/test_story.py.
    keys.add("primary_backup.store_copied.discards.count")
    keys.add("primary_backup.store_copied.overwrites")
    keys |= {key for key in catalog() if key.endswith(RESTARTS)}  # See tests/story/test_history.py.
    keys |= {key for key in catalog() if key.endswith(".keyless")}  # See test_bare_values.py.
    missing = [key for key in catalog() if key not in keys and not key.startswith(others)]
    assert missing == []


@pytest.mark.slow
def test_every_visible_event_kind_is_narrated() -> None:
    silent = {"timer_set", "timer_cancelled", "first_reported"}
    kinds = {event.kind for event, _ in (*all_narrated_events(), *narrated_program_events())}
    assert set(KINDS) - kinds == silent


@pytest.mark.slow
def test_every_sentence_is_complete_and_plain() -> None:
    for event, phrase in all_narrated_events():
        wording = text(phrase)
        assert wording[-1] in ".!?" or event.kind in ("invariant_violated", "checked"), wording
        assert not PLACEHOLDER.search(wording), wording
        if quotes_rule(phrase):
            continue
        assert "None" not in wording, wording
        assert "_" not in wording or phrase.key.startswith(("command.", "option_changed")), wording
        assert event.data.get("why") is None or "other" not in phrase.key, (event, wording)


@pytest.mark.slow
def test_denied_vote_gives_reason() -> None:
    for event, phrase in all_narrated_events():
        if event.kind in ("voted", "pre_voted") and not event.data["granted"]:
            denial = r"denies \S+ vote request" if event.kind == "voted" else "would not vote for "
            assert re.search(rf"{denial}.*(: | because )\S", text(phrase)), text(phrase)
            assert phrase.tone == ("bad" if "injected bug" in text(phrase) else "warn")


def test_election() -> None:
    expect(
        "an election and a write",
        "node1's election timer is triggered.",
        "node1's election timer expires, so it assumes there is no leader.",
        "node1 becomes a candidate for term 1.",
        "node1 votes for itself in term 1.",
        "node1 requests node2's vote for term 1. node1's log is empty.",
        "node2 sees term 1 in a message from node1. It adopts the higher term, which resets its vote.",
        "node2 votes for node1 in term 1: it has not voted for any other candidate in this term, "
        "and node1's log is at least as up to date as its own.",
        "node1 receives node2's vote for term 1.",
        "node1 has votes from a majority and becomes the leader for term 1.",
        "node1 commits through index 1: that entry is replicated on a majority and is from node1's current term.",
        "node1 replies to client: OK. k=1 is committed at index 1.",
    )


def test_stickiness_denial_names_leader_and_time() -> None:
    expect(
        "loyal nodes",
        "node1 denies node3's vote request for term 2 because it is a leader itself (leader "
        "stickiness).",
        "node2 denies node3's vote request for term 2 because it heard from its leader, node1, "
        "less than 150 ms ago (leader stickiness).",
    )


def test_stickiness_denial_by_recent_follower_uses_leader_role() -> None:
    simulation = Simulation(timing={"latency": [1, 1]})
    elect: list[dict[str, Any]] = [
        {"timeout": "node1"},
        {"settle": True},
        {"timeout": "node2"},
        {"settle": True},
    ]
    for command in (
        *elect,
        {"option": {"leader_stickiness": True}},
        {"timeout": "node3"},
        {"deliver": "all"},
    ):
        simulation.do(command)
    refused = [wording for wording in texts(simulation) if wording.startswith("node2 denies")]
    assert refused[0].startswith(
        "node2 denies node3's vote request for term 3 because it is a leader itself"
    )


def test_pre_vote() -> None:
    expect(
        "asking first",
        "node3 becomes a precandidate: before starting an election, it checks whether it could win.",
        "node3 gives itself a pre-vote for term 2. It does not change its term or cast a real vote yet.",
        "node1 receives node3's PreVote for term 2 but does not adopt that term.",
        "node1 would not vote for node3 in term 2 because it is a leader itself.",
        "node2 would not vote for node3 in term 2 because it heard from its leader, node1, less than 150 ms ago.",
        "node3 records node1's rejection. It has 1 of the 2 pre-votes needed for a majority.",
        "node3 stops collecting pre-votes because term 1 has a leader.",
    )
    expect(
        "asking one that follows older rules",
        "node1 would not vote for node2 in term 2 because it is a leader itself.",
        "node3 would vote for node2 in term 2: node2's log is at least as up to date as its own. "
        "PreVote and leader stickiness are both off on node3, so it does not track when it last "
        "heard from a leader.",
    )
    expect(
        "a question forestalled",
        "node1 ignores node2's reply to an earlier PreVote. node1 is now in term 1.",
        "node1 is no longer collecting pre-votes, so it ignores node2's reply.",
    )


def test_rejected_sender_is_not_described_as_leader() -> None:
    expect(
        "asking a leader that has just refused an older one",
        "node2 rejects node1's AppendEntries because it is from term 1 and node2 is in term 2.",
        "node2 would not vote for node3 in term 3 because it is a leader itself.",
    )


def test_denial_from_earlier_term_is_narrated_as_stale() -> None:
    expect(
        "asking one that is in an earlier term",
        "node2 replies to node1: pre-vote denied. node2 is in term 1.",
        "node1 ignores node2's rejection because it is from term 1 and node1 is in term 3.",
    )


def test_rejection_between_leaders_of_same_term() -> None:
    expect(
        "two leaders by forged votes",
        "node1 learns that node2 rejected its AppendEntries: node2 is also a leader for term 1.",
    )


def test_leader_step_down_and_transfer() -> None:
    expect(
        "a leader nobody answers",
        "node1 steps down but stays in term 1. It has not heard from a majority within an "
        "election timeout, and it cannot commit anything without one.",
    )
    expect(
        "leadership handed over",
        "The leader is asked to transfer leadership to node2.",
        "node1 rejects client's request because it is trying to transfer leadership to node2.",
        "node2 becomes a candidate for term 2 at the leader's request, without waiting for a "
        "timeout or collecting pre-votes.",
        "node1 votes for node2 in term 2: it has not voted for any other candidate in this term, "
        "and node2's log is at least as up to date as its own.",
        "node2 has votes from a majority and becomes the leader for term 2.",
    )
    expect(
        "a transfer that comes to nothing",
        "node1 aborts the transfer and remains the leader, because it has not heard of a "
        "successor within an election timeout.",
    )


def test_late_reply_is_narrated_as_ignored() -> None:
    expect(
        "a late request",
        "node2 ignores node3's reply because it is from term 1 and node2 is in term 2.",
    )
    expect(
        "answers of an earlier reign",
        "node1 ignores node2's reply because the request was from term 1 and node1 is in term 3.",
    )
    expect(
        "an answer to one who has stepped down",
        "node1 ignores node2's reply because it is from term 1 and node1 is in term 2.",
    )
    expect(
        "a deposed leader hears late answers",
        "node1 is no longer the leader, so it ignores node2's reply.",
    )


def test_diverged_logs() -> None:
    expect(
        "logs that part",
        "node2 rejects node1's AppendEntries. The consistency check fails because its entry at "
        "index 3 has a different term from the leader's.",
        "node3 rejects node1's AppendEntries. The consistency check fails because node3 has no "
        "entry at index 3.",
        "node1 lowers nextIndex for node2 from 4 to 3 and retries from there.",
        "node2 deletes its entries at indexes 3 through 4. The leader's entry at index 3 is from "
        "a different term, so the conflicting entry and all that follow it must go.",
        "node3 deletes its entry at index 2 because the leader's entry there is from a different term.",
    )


def test_lagging_log() -> None:
    expect(
        "a log behind",
        "node1 sends node3 its first 2 entries, through index 2; leaderCommit is 0.",
        "node1 denies the vote request: its own log is more up to date than node2's, which ends "
        "at index 1 (term 1).",
    )


def test_duplicate_message_is_narrated_like_original() -> None:
    phrase = texts(run("a bad network"))
    assert phrase.count("node3 receives a heartbeat from node1, the leader for term 1.") >= 2
    assert phrase.count("node1 receives node3's acknowledgment through index 0.") >= 2


def test_user_input_is_truncated_and_not_expanded() -> None:
    simulation = run("an election and a write").fork()
    evil = "<script>{node}</script>" + "x" * 500
    simulation.do({"write": {"key": "{node}", "value": evil, "to": "node1"}})
    phrase = next(
        wording for wording in texts(simulation) if wording.startswith("client") and "<" in wording
    )
    assert phrase.startswith("client asks node1 to set {node} = <script>{node}</script>xxx")
    assert phrase.endswith("x….")
    assert len(phrase) < 120


def test_control_characters_are_replaced() -> None:
    data = {"command": {"write": {"key": "a\x1b[31m\u202eb\n", "value": 1}}}
    phrase = narrate_single_event("command", data)
    assert phrase is not None
    assert text(phrase) == "A client asks to set a [31m b  = 1."


@pytest.mark.parametrize(
    ("selector", "expected"),
    [
        ("all", "all messages in flight"),
        ({"type": "RequestVote"}, "RequestVote messages"),
        ({"type": "RequestVote", "reply": True}, "RequestVote replies"),
        ({"type": "RequestVote", "reply": False, "to": "b"}, "RequestVote requests to b"),
        ({"from": "a", "to": "b", "term": 2}, "messages from a to b in term 2"),
        ({"id": 7}, "one message"),
        ({"reply": False}, "requests"),
    ],
)
def test_selectors_are_narrated(selector: Any, expected: str) -> None:
    phrase = narrate_single_event("command", {"command": {"deliver": selector}})
    assert phrase is not None
    assert text(phrase) == f"Delivery attempted: {expected}."


def test_contact_before_stickiness_was_enabled_is_not_called_a_restart() -> None:
    sim = Simulation(timing={"latency": [12, 12]})
    enable = {"option": {"leader_stickiness": True}}
    for command in (
        {"timeout": "node1"},
        {"settle": True},
        enable,
        {"timeout": "node3"},
        {"settle": True},
        {"advance": 200},
    ):
        sim.do(command)
    said = {each.key: each.params for _, each in narrated_events(sim)}
    refusal = said["voted.refused_leader_stickiness.follower"]
    assert (refusal["leader"], refusal["ms"]) == ("node1", "150")
    assert "timer_fired.leader_contact" in said
