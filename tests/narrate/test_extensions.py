"""Narration of disks, snapshots, membership, sessions, leases, clients and injected bugs.

A bug is mentioned only where it takes effect.
"""

from typing import Any

import pytest

from raftviz import Simulation
from raftviz.explain.narrate import text
from tests.campaigns import campaign
from tests.narrate.sentences import expect, narrate_single_event
from tests.narrate.stories import STORIES, narrated_events, run, texts
from tests.tables import for_each

BUG_MARKER = "injected bug"


def has_injected_bug(name: str) -> bool:
    """Return whether a story injects a bug, either at the start or by a command."""
    return "'bugs': ['" in str(STORIES[name])


CORRECT_STORIES = [name for name in STORIES if not has_injected_bug(name)]
EARLIER_RULE = "zab: a node ignores what its client has seen"
BUGGY_STORIES = [name for name in STORIES if has_injected_bug(name) and name != EARLIER_RULE]


@pytest.mark.slow
@for_each("name", CORRECT_STORIES)
def test_correct_story_mentions_no_bug(name: str) -> None:
    assert [wording for wording in texts(run(name)) if BUG_MARKER in wording] == []


@pytest.mark.parametrize("seed", campaign(range(6)))
def test_long_correct_run_mentions_no_bug(seed: int) -> None:
    options = {
        "noop_on_election": True, "snapshot_threshold": 3, "client_sessions": True, "pre_vote": seed % 2 == 0,
        "max_inflight": [None, 3][seed % 2], "membership": ["single", "joint"][seed % 3 == 0],
    }  # fmt: skip
    simulation = Simulation(nodes=3 + seed % 3, seed=seed, timers="auto", options=options)
    commands: list[dict[str, Any]] = [
        {"write": {"key": "k", "value": 1}}, {"advance": 200}, {"add_node": "node9"}, {"advance": 400},
        {"crash": "node1"}, {"advance": 600}, {"write": {"key": "k", "value": 2}}, {"restart": "node1"},
        {"advance": 600}, {"remove_node": "node2"}, {"advance": 400}, {"isolate": "node3"}, {"advance": 600},
        {"write": {"key": "k", "value": 3}}, {"heal": True}, {"advance": 600},
    ]  # fmt: skip
    for command in commands:
        simulation.do({"run_until": {"leader": True, "within": 9000}})
        simulation.do(command)
    assert len(simulation.events) > 500
    assert [
        text(phrase) for _, phrase in narrated_events(simulation) if BUG_MARKER in text(phrase)
    ] == []


@pytest.mark.slow
@pytest.mark.parametrize("name", [name for name in BUGGY_STORIES if "ask" not in name and "forgotten" not in name
                                  and "know" not in name])  # fmt: skip
def test_injected_bug_is_mentioned_with_bad_tone(name: str) -> None:
    found = [phrase for _, phrase in narrated_events(run(name)) if BUG_MARKER in text(phrase)]
    assert found
    assert all(phrase.tone == "bad" for phrase in found)


def test_rule_of_an_earlier_version_is_not_called_an_injected_bug() -> None:
    assert [wording for wording in texts(run(EARLIER_RULE)) if BUG_MARKER in wording] == []


def test_bug_is_mentioned_only_while_enabled() -> None:
    phrase = texts(run("one less than a majority"))
    short = "node1 commits through index 1. Because of an injected bug, it needs one replica fewer than a majority."
    right = (
        "node1 commits through index 2 because it believes that entry is replicated on a majority."
    )
    assert short in phrase and right in phrase


def test_disks() -> None:
    expect(
        "a disk that stalls",
        "node2's disk stalls.",
        "node2's disk stalls. node2 keeps running until it needs to write, and then it blocks.",
        "node2 votes for node1 in term 1: it has not voted for any other candidate in this term, "
        "and node1's log is at least as up to date as its own.",
        "node2's disk resumes. Any pending writes complete, and the work that was waiting on them continues.",
        "node2 writes to disk: term 1, voted for node1, empty log.",
        "node2 replies to node1: vote granted for term 1.",
        "node3 restarts as a follower, with whatever term, vote and log it saved to disk. Its "
        "commitIndex resets to 0.",
    )


def test_snapshots() -> None:
    expect(
        "a follower that needs a snapshot",
        "node1 reaches its snapshot threshold, so it takes a snapshot and discards its log "
        "through index 2 (term 1).",
        "node1 takes a snapshot.",
        "node1 takes a snapshot of its state machine and discards its log through index 3 (term "
        "1). The snapshot captures the effect of those entries.",
        "node1 sends node3 its snapshot through index 3 (term 1), because the entries that node3 "
        "needs next are no longer in node1's log.",
        "node3 installs node1's snapshot through index 3 and discards its entire log. The snapshot "
        "holds {k: 1}.",
        "node3 writes to disk: snapshot through index 3, log through index 3.",
        "node3 replies to node1 that it has everything through index 3.",
        "node3 restarts as a follower, with whatever term, vote, log and snapshot it saved to disk. "
        "Its commitIndex resets to 3, the last index in the snapshot.",
    )
    expect(
        "answers about snapshots that come late",
        "node1 is no longer the leader, so it ignores node2's reply.",
        "node1 ignores node3's reply because the snapshot was sent in term 1 and node1 is in term 3.",
    )
    expect(
        "a snapshot of a leader long deposed",
        "node3 rejects node1's snapshot because it was sent in term 1 and node3 is in term 3.",
        "node1 learns that node3 is in term 3, which is higher than its own term, 1.",
    )


def test_non_member_does_not_count_its_own_vote() -> None:
    outside = " Its own vote does not count because it is not a member."
    expect(
        "a server that its own log has removed",
        "node1 records node2's rejection. It has 0 of the 2 votes needed for a majority." + outside,
        "node1 has 1 of the 2 votes needed for a majority." + outside,
    )
    expect(
        "a question by a server that its own log has removed",
        "node1 has 1 of the 2 pre-votes needed for a majority. Its own does not count because it "
        "is not a member.",
    )


def test_members() -> None:
    expect(
        "a server joins, and the leader leaves",
        "node4 starts as a new node with an empty log. At first, it is not a member and waits for a "
        "leader to contact it.",
        "node1 first brings node4 up to index 1 as a non-voting learner, because a member that is"
        " far behind could delay commits.",
        "node1 sees that node4 has caught up to index 1, so the membership change can proceed.",
        "node1 appends the configuration entry (members, node1 node2 node3 node4) to its log at "
        "index 2 (term 1).",
        "node1's configuration is now node1, node2, node3 and node4. A membership change takes "
        "effect the moment it is in the log.",
        "node1 steps down because the membership change that removes it is committed.",
    )
    expect(
        "a change that is undone",
        "node1's configuration reverts to node1, node2 and node3 because the membership change "
        "was deleted from its log.",
        "node4 is no longer a member because the change that added it was deleted from its log.",
    )
    expect(
        "a server that does not catch up",
        "The last catch-up round took longer than an election timeout. In round 2, node1 sends "
        "node4 the entries added since then, through index 2.",
        "node1 aborts the membership change because node4 did not catch up in time.",
    )
    expect(
        "two majorities",
        "node1 enters joint consensus: decisions now need a majority of both the old "
        "configuration (node1, node2, node3 and node4) and the new one (node1, node2 and node3).",
        "node1 commits through index 2: that entry is replicated on a majority of both the old "
        "and the new configuration, and it is from node1's current term.",
        "node2's vote count is now 2. Under joint consensus, it needs a majority of both the old "
        "and the new configuration.",
    )


def test_sessions_and_reads() -> None:
    expect(
        "a command that comes twice",
        "ann retries the request at node1 with the same serial number (attempt 2).",
        "node1 skips entry 2 as a duplicate: ann's session shows that command 1 or a later one "
        "was already executed.",
        "node1 replies to ann from the client session: that command was already executed and returned 1.",
    )
    expect(
        "reads by lease",
        "node1 holds a lease, so it replies to client immediately: 1.",
        "A client asks to read k. A leader that holds a lease can reply immediately.",
        "node1 replies to client: 1. A majority acknowledged a heartbeat sent after the read "
        "arrived, so no other leader had taken over at that point.",
        "node2 denies the vote request: it restarted less than 150 ms ago, and a leader may still"
        " be relying on it not to vote.",
    )
    expect(
        "a leader that does not ask",
        "node1 replies to client: 1. It did not wait for any other node to confirm that it is still the leader.",
    )


def test_follower_with_slow_clock_is_not_described_as_leader() -> None:
    expect(
        "a slow clock makes for long loyalty",
        "node1 denies node3's vote request for term 2 because it is a leader itself (leader "
        "stickiness).",
        "node2 denies node3's vote request for term 2 because it heard from its leader, node1, "
        "less than 225 ms ago (leader stickiness).",
    )


def test_autonomous_clients() -> None:
    expect(
        "clients that act by themselves",
        "bob gives up after attempt 2. The request had no effect.",
        "bob times out waiting for node1's reply. The request may or may not have been executed.",
        "bob gives up after attempt 2 without knowing whether the request was executed.",
        "bob no longer retries automatically.",
    )


def test_rule_breaking_votes() -> None:
    expect(
        "a server votes twice",
        "node3 votes for node2 in term 1 even though it already voted for node1. This is an "
        "injected bug: a node must vote only once per term.",
    )
    for name in ("a vote is forgotten", "a vote on a lost disk"):
        expect(
            name,
            "node3 votes for node2 in term 1. It already voted for node1 in that term, but its "
            "disk has no record of that vote.",
        )
    expect(
        "the longer log wins",
        "node1 denies the vote request because its log is longer than node2's, which ends at "
        "index 2. This is an injected bug: terms must be compared first, and node2's last term, "
        "2, is at least as high.",
    )


@pytest.mark.parametrize(
    ("argument", "expected"),
    [
        ({"pause": {"disk": "b"}}, "b's disk stalls."),
        ({"pause": "b"}, "b is paused."),
        ({"reconfigure": ["a", "b"]}, "A membership change is requested, with a and b as the new configuration."),
        ({"clock": {"node": "b", "rate": 0.5}}, "b's clock is set to 0.5 times normal speed."),
        ({"read": {"key": "k"}}, "A client asks to read k."),
        ({"check": "linearizability"}, "The client history is checked for linearizability."),
    ],
)  # fmt: skip
def test_commands_are_narrated(argument: dict[str, Any], expected: str) -> None:
    phrase = narrate_single_event("command", {"command": argument})
    assert phrase is not None
    assert text(phrase) == expected
