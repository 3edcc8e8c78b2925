"""Narration of individual events: the rule that applied, and the reason for any rejection."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache
from typing import Any

import pytest

from raftviz import Simulation, lessons
from raftviz.engine.core.events import KINDS, Event, Payload
from raftviz.i18n.catalogs import PLACEHOLDER
from raftviz.narrate import Sentence, catalog, describe_event, text
from tests.lessons.cached_runs import played
from tests.narrate.buggy_runs import all_buggy_runs
from tests.narrate.stories import STORIES, narrated_events, run, texts

LIBRARY = {lesson.id: lesson for lesson in lessons.library()}

MESSAGE = {"message": 1, "type": "Ping", "reply": False, "from": "a", "to": "b", "term": 3}
ENTRY = {"index": 1, "term": 1, "set": {"k": "v"}}
REFUSED = {
    **MESSAGE, "type": "AppendEntries", "reply": True, "success": False, "reason": "too_large",
    "requestTerm": 3, "prevLogIndex": 0, "matchIndex": 0,
}  # fmt: skip
REPLY = {"client": "c", "serial": 1, "value": None, "hint": None}

#: Events that this version never emits, but that must still be narrated if they are received. Maps
#: a catalog key to (kind, data, expected text).
RARE: dict[str, tuple[str, dict[str, Any], str]] = {
    "command.other": (
        "command",
        {"command": {"dance": {"to": "b"}}},
        "By command: dance {to: b}.",
    ),
    "command.split": (
        "command",
        {"command": {"split": [2, 3]}},
        "By command, the network splits into two sides of 2 and 3 nodes.",
    ),
    "timer_fired.other": (
        "timer_fired",
        {"name": "tea"},
        "b's timer “tea” runs out.",
    ),
    "message_sent.AppendEntriesReply.refused": (
        "message_sent",
        REFUSED,
        "b answers b: AppendEntries refused; I am in term 3.",
    ),
    "message_sent.other": ("message_sent", MESSAGE, "b sends b Ping of term 3."),
    "message_sent.other.reply": (
        "message_sent",
        {**MESSAGE, "reply": True},
        "b answers b's Ping; it is in term 3.",
    ),
    "message_delivered.other": ("message_delivered", MESSAGE, "b receives a's Ping of term 3."),
    "message_delivered.other.reply": (
        "message_delivered",
        {**MESSAGE, "reply": True},
        "b receives a's answer to its Ping; a is in term 3.",
    ),
    "message_dropped.other": (
        "message_dropped",
        {**MESSAGE, "why": "the sea"},
        "a's Ping of term 3 never reaches b: the sea.",
    ),
    "message_dropped.other.reply": (
        "message_dropped",
        {**MESSAGE, "why": "the sea", "reply": True},
        "a's answer to b's Ping is lost: the sea.",
    ),
    "role_changed.other": (
        "role_changed",
        {"from": "leader", "to": "learner", "term": 2, "why": "x"},
        "b turns from leader to learner.",
    ),
    "term_changed.other": (
        "term_changed",
        {"from": 1, "to": 2, "why": "x"},
        "b's term goes from 1 to 2.",
    ),
    "voted.other": (
        "voted",
        {"for": "a", "granted": False, "term": 2, "why": "asleep"},
        "b decides on a's request of term 2: asleep.",
    ),
    "pre_voted.other": (
        "pre_voted",
        {"for": "a", "granted": False, "term": 2, "why": "asleep"},
        "b answers a's question about term 2: asleep.",
    ),
    "transfer_changed.other": (
        "transfer_changed",
        {"to": "a", "why": "regretted"},
        "The transfer of b's leadership changes: regretted.",
    ),
    "log_appended.other": (
        "log_appended",
        {"index": 1, "term": 1, "entry": ENTRY, "why": "x"},
        "b appends (set, k=v) at index 1 of term 1.",
    ),
    "index_changed.other": (
        "index_changed",
        {"what": "lastApplied", "peer": None, "from": 1, "to": 2, "why": "x"},
        "b's lastApplied goes from 1 to 2.",
    ),
    "index_changed.other.peer": (
        "index_changed",
        {"what": "nextIndex", "peer": "a", "from": 1, "to": 2, "why": "x"},
        "b's nextIndex for a goes from 1 to 2.",
    ),
    "client_request.other": (
        "client_request",
        {"client": "c", "serial": 1, "request": {"op": "lease"}, "to": "b"},
        "c asks b: lease.",
    ),
    "client_reply.failed.other": (
        "client_reply",
        {**REPLY, "outcome": "failed", "why": "too_busy"},
        "c's request fails: too busy.",
    ),
    "client_reply.unknown.overwritten": (
        "client_reply",
        {**REPLY, "outcome": "unknown", "why": "overwritten"},
        "b cannot tell c that its request was done: there is another entry at its index now.",
    ),
    "client_reply.unknown.other": (
        "client_reply",
        {**REPLY, "outcome": "unknown", "why": "x"},
        "c does not learn what became of its request: x.",
    ),
    "lease_changed.other": (
        "lease_changed",
        {"held": False, "why": "x"},
        "b's lease changes: x.",
    ),
    "snapshot_taken.other": (
        "snapshot_taken",
        {"index": 4, "term": 2, "why": "x"},
        "b takes a snapshot up to index 4 of term 2.",
    ),
    "configuration_changed.other": (
        "configuration_changed",
        {"index": 4, "members": ["a", "b"], "old": [], "why": "x"},
        "For b the members are now a and b.",
    ),
    "learner_changed.other": (
        "learner_changed",
        {"learner": "c", "round": 2, "target": 7, "why": "fell_asleep"},
        "b and c, in round 2 up to index 7: fell asleep.",
    ),
    "other": ("blinked", {}, "blinked at b."),
}

#: Phrases used when the lookback limit is exceeded. They have their own tests.
OUT_OF_REACH = {
    "voted": "voted.refused_leader_stickiness.other",
    "pre_voted": "pre_voted.refused_leader_alive.other",
    "restarted": "restarted.other",
    "a vote after a mistake": "voted.granted.plain",
}


#: Phrases covered by the tests below or by the CLI.
COVERED_SEPARATELY = [
    "goal.none", "selected.id", "selected.requests", "setting.duplicate", "span.one",
    "role.follower", "role.candidate", "role.precandidate", "listed.more", "listed.last",
    *(key for key in catalog() if key.startswith("lesson.")),
]  # fmt: skip

#: Phrases from the safety checks, covered by test_verdicts.py.
FROM_CHECKS = (
    "again.", "another.", "answer.", "broken", "deed.", "does.", "found.", "message.", "noun.", "promise.",
    "times.", "verdict.", "who.",
)  # fmt: skip

#: Stall diagnosis phrases, covered by tests/engine/test_waiting.py.
DIAGNOSIS_PREFIXES = ("help.", "paxos.waits.", "peer.", "timer.", "waits.", "zab.waits.")


def keys_of(value: Any) -> Iterator[str]:
    """Yield the catalog keys of a sentence and of its nested sentences."""
    if isinstance(value, Sentence):
        yield value.key
        for each in value.params.values():
            yield from keys_of(each)
    elif isinstance(value, list):
        for each in value:
            yield from keys_of(each)


def narrate_single_event(kind: str, data: Payload) -> Sentence | None:
    """Narrate a single event that has no history."""
    event = Event(1, 0, kind, "b", None, data)
    return describe_event(event, lambda seq: event)


@cache
def all_narrated_events() -> list[tuple[Event, Sentence]]:
    runs = [run(name) for name in STORIES]
    runs += [played(name).simulation for name in LIBRARY]
    runs += all_buggy_runs()
    return [
        pair for one in runs for pair in narrated_events(one) + narrated_events(one, after_bug=True)
    ]


@pytest.mark.parametrize("key", RARE)
def test_rare_events_have_fallback_phrases(key: str) -> None:
    kind, data, wording = RARE[key]
    phrase = narrate_single_event(kind, data)
    assert phrase is not None
    assert (phrase.key, text(phrase)) == (key, wording)


@pytest.mark.integration
def test_every_phrase_is_used_by_story_or_lesson() -> None:
    keys = {key for _, phrase in all_narrated_events() for key in keys_of(phrase)}
    keys |= RARE.keys() | set(OUT_OF_REACH.values()) | set(COVERED_SEPARATELY)
    others = (*FROM_CHECKS, *DIAGNOSIS_PREFIXES)
    missing = [key for key in catalog() if key not in keys and not key.startswith(others)]
    assert missing == []


@pytest.mark.integration
def test_every_visible_event_kind_is_narrated() -> None:
    silent = {"timer_set", "timer_cancelled"}
    kinds = {event.kind for event, _ in all_narrated_events()}
    assert set(KINDS) - kinds == silent


@pytest.mark.integration
def test_every_sentence_is_complete_and_plain() -> None:
    for event, phrase in all_narrated_events():
        wording = text(phrase)
        assert wording[-1] in ".!?" or event.kind in ("invariant_violated", "checked"), wording
        assert "None" not in wording, wording
        assert not PLACEHOLDER.search(wording), wording
        assert "_" not in wording or phrase.key.startswith(("command.", "option_changed")), wording
        assert event.data.get("why") is None or "other" not in phrase.key, (event, wording)


@pytest.mark.integration
def test_denied_vote_gives_reason() -> None:
    for event, phrase in all_narrated_events():
        if event.kind in ("voted", "pre_voted") and not event.data["granted"]:
            denial = "refuses its vote: " if event.kind == "voted" else "would not vote for "
            assert denial in text(phrase) and ": " in text(phrase)
            assert phrase.tone == ("bad" if "deliberate mistake" in text(phrase) else "warn")


def expect(story: str, *sentences: str) -> None:
    """Assert that a story's narration contains the given sentences in order."""
    phrase = texts(run(story))
    for sentence in sentences:
        assert sentence in phrase, (sentence, phrase)
        phrase = phrase[phrase.index(sentence) + 1 :]


def test_election() -> None:
    expect(
        "an election and a write",
        "By command, node1's election timer runs out.",
        "node1's election timer runs out: it assumes that there is no leader.",
        "node1 becomes a candidate for term 1.",
        "node1 votes for itself in term 1.",
        "node1 asks node2 for its vote in term 1; its own log is empty.",
        "node2 hears of term 1 from node1: it adopts the newer term, and is free to vote in it.",
        "node2 votes for node1 in term 1: it has voted for no one else in this term, and node1's log"
        " is at least as up to date as its own.",
        "node1 receives node2's vote for term 1.",
        "node1 has the votes of a majority: it leads term 1.",
        "node1 commits up to index 1: a majority holds that entry, and it is of node1's own term.",
        "node1 answers client: ok, 1.",
    )


def test_stickiness_denial_names_leader_and_time() -> None:
    expect(
        "loyal nodes",
        "node1 refuses its vote: it is a leader itself (leader stickiness), so it disregards node3's"
        " request of term 2.",
        "node2 refuses its vote: it heard from its leader node1 less than 150 ms ago (leader"
        " stickiness), so it disregards node3's request of term 2.",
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
    refused = [wording for wording in texts(simulation) if wording.startswith("node2 refuses")]
    assert refused[0].startswith("node2 refuses its vote: it is a leader itself")


@pytest.mark.parametrize(
    ("kind", "why", "expected"),
    [
        (
            "voted",
            "refused_leader_stickiness",
            "b refuses its vote: it heard from a leader less than 150 ms ago",
        ),
        (
            "pre_voted",
            "refused_leader_alive",
            "b would not vote for a in term 2: it heard from a leader less than 150 ms ago.",
        ),
    ],
)
def test_stickiness_denial_beyond_lookback_limit(kind: str, why: str, expected: str) -> None:
    start = Event(1, 0, "command", None, None, {"command": {"start": {"nodes": ["a", "b"]}}})
    filler = Event(2, 90_000, "timer_set", "a", 1, {"name": "election", "due": None})
    data = {"for": "a", "granted": False, "term": 2, "why": why}
    event = Event(9000, 100_000, kind, "b", 8999, data)
    phrase = describe_event(event, lambda seq: start if seq == 1 else filler)
    assert phrase is not None
    assert phrase.key == OUT_OF_REACH[kind]
    assert text(phrase).startswith(expected)


def test_vote_after_bug_omits_reason_beyond_lookback_limit() -> None:
    start = Event(1, 0, "command", None, None, {"command": {"start": {"nodes": ["a", "b"]}}})
    asked = Event(2, 90_000, "message_delivered", "a", 1, {"lastLogIndex": 1, "lastLogTerm": 1})
    data = {"for": "a", "granted": True, "term": 2, "why": "granted"}
    event = Event(9000, 100_000, "voted", "b", 8999, data, mistaken=True)
    phrase = describe_event(event, lambda seq: start if seq == 1 else asked)
    assert phrase is not None
    assert text(phrase) == "b votes for a in term 2."


def test_pre_vote() -> None:
    expect(
        "asking first",
        "node3 becomes a precandidate: before it starts an election, it asks whether it could win one.",
        "node3 would vote for itself in term 2; it stays in its term, and its vote is not given yet.",
        "node1 receives node3's question whether it would vote for it in term 2; it does not adopt"
        " that term.",
        "node1 would not vote for node3 in term 2: it leads itself.",
        "node2 would not vote for node3 in term 2: it heard from its leader node1 less than 150 ms ago.",
        "node3 notes that node1 would not vote for it; 1 would, of the 2 that make a majority.",
        "node3 stops asking: term 1 has a leader.",
    )
    expect(
        "asking one that follows older rules",
        "node1 would not vote for node2 in term 2: it leads itself.",
        "node3 would vote for node2 in term 2: node2's log is at least as up to date as its own. node3"
        " keeps no track of when it last heard from a leader, as its own rules have neither PreVote nor"
        " leader stickiness.",
    )
    expect(
        "a question forestalled",
        "node1 ignores node2's answer: it answers an earlier question, and node1 is in term 1.",
        "node1 has no more use for node2's answer: it is not asking any more.",
    )


def test_rejected_sender_is_not_described_as_leader() -> None:
    expect(
        "asking a leader that has just refused an older one",
        "node2 refuses node1's AppendEntries: it is of term 1, and node2 is in term 2.",
        "node2 would not vote for node3 in term 3: it leads itself.",
    )


def test_denial_from_earlier_term_is_narrated_as_stale() -> None:
    expect(
        "asking one that is in an earlier term",
        "node2 answers node1: I would not vote for you; I am in term 1.",
        "node1 ignores node2's refusal: node2 gave it in term 1, and node1 is in term 3.",
    )


def test_rejection_between_leaders_of_same_term() -> None:
    expect(
        "two leaders by forged votes", "node1 hears that node2 refuses: node2 leads term 1, too."
    )


def test_leader_step_down_and_transfer() -> None:
    expect(
        "a leader nobody answers",
        "node1 steps down, still in term 1: no majority has answered it within an election timeout,"
        " so it could commit nothing.",
    )
    expect(
        "leadership handed over",
        "By command, the leader is to hand its leadership over to node2.",
        "node1 turns client away: it is trying to transfer its leadership to node2.",
        "node2 becomes a candidate for term 2: its leader has told it to, so it neither waits nor asks"
        " first.",
        "node1 votes for node2 in term 2: it has voted for no one else in this term, and node2's log"
        " is at least as up to date as its own.",
        "node2 has the votes of a majority: it leads term 2.",
    )
    expect(
        "a transfer that comes to nothing",
        "node1 gives the transfer up and goes on leading: within an election timeout it has not"
        " heard that anybody has taken over.",
    )


def test_late_reply_is_narrated_as_ignored() -> None:
    expect(
        "a late request",
        "node2 ignores node3's answer: it belongs to term 1, and node2 is in term 2.",
    )
    expect(
        "answers of an earlier reign",
        "node1 ignores node2's answer: it belongs to term 1, and node1 is in term 3.",
    )
    expect(
        "an answer to one who has stepped down",
        "node1 ignores node2's answer: it belongs to term 1, and node1 is in term 2.",
    )
    expect(
        "a deposed leader hears late answers",
        "node1 ignores node2's answer: it does not lead any more.",
    )


def test_diverged_logs() -> None:
    expect(
        "logs that part",
        "node2 refuses node1's AppendEntries: its own entry at index 3 is of another term than the"
        " leader's.",
        "node3 refuses node1's AppendEntries: its own log has no entry at index 3, on which the new"
        " ones would follow.",
        "node1 moves nextIndex for node2 back from 4 to 3, and tries again from there.",
        "node2 deletes its entries from index 3 to 4: the leader has an entry of another term at"
        " index 3, and all that follows goes with it.",
        "node3 deletes its entry at index 2: the leader has an entry of another term there.",
    )


def test_lagging_log() -> None:
    expect(
        "a log behind",
        "node1 sends node3 the 2 entries from the first to index 2; leaderCommit is 0.",
        "node1 refuses its vote: node2's log ends at index 1 of term 1, and node1's own is more up to"
        " date.",
    )


def test_duplicate_message_is_narrated_like_original() -> None:
    phrase = texts(run("a bad network"))
    assert phrase.count("node3 receives a heartbeat from node1, leader of term 1.") >= 2
    assert phrase.count("node1 hears from node3: success up to index 0.") >= 2


def test_user_input_is_truncated_and_not_expanded() -> None:
    simulation = run("an election and a write")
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
    assert text(phrase) == "By command, a client asks to set a [31m b  = 1."


@pytest.mark.parametrize(
    ("selector", "expected"),
    [
        ("all", "all messages in flight"),
        ({"type": "RequestVote"}, "RequestVote"),
        ({"type": "RequestVote", "reply": True}, "answers to RequestVote"),
        ({"type": "RequestVote", "reply": False, "to": "b"}, "RequestVote requests to b"),
        ({"from": "a", "to": "b", "term": 2}, "messages from a to b of term 2"),
        ({"id": 7}, "messages number 7"),
        ({"reply": False}, "messages requests"),
    ],
)
def test_selectors_are_narrated(selector: Any, expected: str) -> None:
    phrase = narrate_single_event("command", {"command": {"deliver": selector}})
    assert phrase is not None
    assert text(phrase) == f"By command, these arrive now: {expected}."
