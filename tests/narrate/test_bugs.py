"""Narration does not justify a node's action with a rule that an injected bug has broken."""

from __future__ import annotations

import pytest

from raftviz import Simulation
from raftviz.simulation import PROTOCOLS
from tests.explore.stories import (
    HEAL,
    READ,
    SETTLE,
    Command,
    bounce,
    deliver_to,
    isolate,
    lead,
    schedule,
    write,
)
from tests.explore.test_paxos import LOST
from tests.narrate.buggy_runs import EXTRA_RUNS, buggy_run
from tests.narrate.stories import texts

#: For each bug: text that must appear, and text that must not because the bug makes it false.
PAXOS: dict[str, tuple[str, str]] = {
    "forget-promise": (
        "It had promised the higher ballot 13 before it crashed, and does not know that any more",
        "node2 accepts (set, x=1) for slot 1 in ballot 11, as it has promised no higher one.",
    ),
    "forget-acceptance": (
        "But node2 had accepted (set, x=1) there, and has forgotten that in a crash.",
        "node2 restarts with what it has promised and accepted",
    ),
    "accept-below-promise": (
        "node2 accepts (set, x=1) for slot 1 in ballot 11, though it has promised the higher ballot 12.",
        "node2 accepts (set, x=1) for slot 1 in ballot 11, as it has promised no higher one.",
    ),
    "own-value-first": ("as it prefers its own value to (set, x=", "in ballot 13: a client wants it, and"),
    "most-copies-win": ("as no other value reported there has more copies.", "It has no choice"),
    "shared-ballots": (
        "for slot 1 in ballot 11, which belongs to node1. A deliberate mistake.",
        "node2 opens ballot 11, and is the first to promise it.",
    ),
    "use-closed-ballot": (
        "node1 accepts (set, x=1) for slot 1 in ballot 11, though it has promised the higher ballot 12.",
        "node1 has the promises of a majority",
    ),
    "majority-minus-one": ("One acceptance less than a majority is enough for it", "is a majority by itself"),
}  # fmt: skip

LOG: dict[str, tuple[str, str]] = {
    **PAXOS,
    "keep-leading": (
        "node1 proposes (set, x=1) for slot 1 in ballot 12, which belongs to node2.",
        "node1 proposes (set, x=1) for slot 1 in ballot 12: a client wants it",
    ),
    "trust-chosen-index": (
        "A deliberate mistake: not all of them are from this leader's ballot.",
        "node1 hears from its leader that all slots up to 1 are chosen. It has accepted them in this very ballot",
    ),
    "apply-over-gap": (
        "node1 applies all slots up to 2, though not all of them are known to be chosen.",
        "node1 knows all slots up to 2 to be chosen",
    ),
    "drop-gap": (
        "node2 proposes (set, x=3) for slot 2 in ballot 12, though a value was reported to it there",
        "It has no choice",
    ),
    "leave-gap": ("but nothing for slot 1, where nothing was reported. A deliberate mistake", "It has no choice"),
    "retry-twice": ("though it has carried out command 1 of ann before.", "carries out slot 3: "),
    "stale-local-read": ("It has waited for no other server to confirm that it", "node1 answers client: ok"),
}  # fmt: skip

ZAB: dict[str, tuple[str, str]] = {
    "share-epoch": (
        "node1 leads epoch 1, which node2 has led before.",
        "node3 has accepted node2's epoch.",
    ),
    "cut-again": (
        "A deliberate mistake: it is in that epoch already, and what it removes may be committed.",
        "so it was never committed",
    ),
    "store-after-gap": (
        "(set, x=2), though its history does not end with the one before it",
        "right after the one before it",
    ),
    "store-too-early": ("before it has taken over the leader's history.", "right after the one before it"),
    "forget-log-tail": (
        "A deliberate mistake: the last transaction may not be there yet.",
        "a majority has that on disk",
    ),
    "majority-minus-one": (
        "node1 leads epoch 1. One server less than a majority is enough for it: a deliberate mistake.",
        "node1 has the votes of a majority",
    ),
    "stale-local-read": ("ZooKeeper reads so on purpose", "Its empty transaction is committed"),
}  # fmt: skip

EXPECTED_TEXT = {"paxos": PAXOS, "multipaxos": LOG, "zab": ZAB}


@pytest.mark.parametrize(
    ("protocol", "bug"),
    [
        (name, bug)
        for name in EXPECTED_TEXT
        for bug in PROTOCOLS[name].bugs
        if bug not in PROTOCOLS[name].fixed_bugs
    ],
)
def test_broken_rule_is_not_given_as_reason(protocol: str, bug: str) -> None:
    narration = "\n".join(texts(buggy_run(protocol, bug)))
    expected, forbidden = EXPECTED_TEXT[protocol][bug]
    assert expected in narration
    assert forbidden not in narration


def test_commit_below_majority_is_narrated_as_bug() -> None:
    narration = texts(buggy_run("zab", "majority-minus-one", more=0))
    assert (
        "node1 commits up to index 1. One copy less than a majority is enough for it: a deliberate mistake."
        in narration
    )


def test_unpersisted_history_is_not_described_as_persisted() -> None:
    narration = "\n".join(texts(buggy_run("zab", "forget-log-tail", more=3)))
    assert "node3 enters epoch 2, and takes what it holds for the history of node2." in narration
    assert "node3 has node2's whole history on" not in narration


def narrate_run(protocol: str, bug: str, commands: list[Command]) -> list[str]:
    simulation = Simulation(**schedule(protocol, commands, bug).cluster)
    for command in commands:
        simulation.do(command)
    return texts(simulation)


def test_empty_slot_is_not_described_as_losing_its_value() -> None:
    values = [write(1, 1), LOST, write(1, 2), LOST, write(1, 3), SETTLE]
    narration = "\n".join(
        narrate_run(
            "multipaxos",
            "drop-gap",
            [*lead(1), *values, isolate(1), *lead(2), write(2, 4), write(2, 5)],
        )
    )
    assert "node2 proposes (set, x=4) for slot 2 in ballot 12, as a client wants it." in narration
    assert "node2 proposes (set, x=5) for slot 3 in ballot 12, though a value was" in narration


@pytest.mark.parametrize(
    ("protocol", "bug", "lost"),
    [
        (
            "multipaxos",
            "forget-acceptance",
            "node2 crashes, and forgets the value of its last slot",
        ),
        ("zab", "forget-log-tail", "node2 crashes, and loses the end of its history"),
    ],
)
def test_data_lost_in_crash_is_reported_once(protocol: str, bug: str, lost: str) -> None:
    narration = narrate_run(protocol, bug, [*lead(1), write(1, 1), SETTLE, *bounce(2), *bounce(2)])
    assert sum(text.startswith(lost) for text in narration) == 1


def test_refilled_slot_is_not_described_as_forgotten() -> None:
    taught = [{"heartbeat": "node1"}, SETTLE] * 2
    story = [*lead(1), write(1, 1), SETTLE, *bounce(2), *taught, *lead(3)]
    narration = narrate_run("multipaxos", "forget-acceptance", story)
    assert "node2 promises node3 ballot 13, and tells of no value." in narration


def test_value_reported_by_others_is_not_described_as_lost() -> None:
    story = [*lead(1), write(1, 1), SETTLE, isolate(1), *bounce(2), *lead(2)]
    narration = "\n".join(narrate_run("multipaxos", "forget-acceptance", story))
    assert (
        "node2 proposes (set, x=1) for slot 1 in ballot 12, as it knows of that value." in narration
    )


@pytest.mark.parametrize(
    ("more", "present", "absent"),
    [
        (6, "node3 takes itself for up to date, though", "node3 included, now has the leader's"),
        (7, "node1 answers client: ok, no value.", "Its empty transaction is committed"),
        (7, "node1 tells node3 that it leads, or is about to.", "has the votes of a majority"),
        (7, "node3 votes for node1, as node1 leads already", "has its majority already"),
    ],
)
def test_majority_is_not_claimed_without_one(more: int, present: str, absent: str) -> None:
    narration = "\n".join(texts(buggy_run("zab", EXTRA_RUNS[more][1], more)))
    assert present in narration
    assert absent not in narration


def test_value_from_shared_ballot_is_not_described_as_chosen() -> None:
    cut = [{"cut": {"from": f"node{a}", "to": f"node{b}"}} for a, b in ((1, 3), (3, 1))]
    writes = [write(1, 1), SETTLE, write(3, 2), SETTLE, {"heartbeat": "node1"}, SETTLE]
    narration = "\n".join(
        narrate_run("multipaxos", "shared-ballots", [*cut, *lead(1), *lead(3), *writes])
    )
    assert "node2 hears from its leader that all slots up to 1 are chosen, and applies" in narration
    assert "so it knows their values" not in narration


def test_read_without_quorum_does_not_claim_majority() -> None:
    story = [isolate(1), write(2, 2), SETTLE, READ, SETTLE]
    narration = narrate_run("paxos", "majority-minus-one", story)
    assert "node1 answers client: no value was reported to it." in narration


def test_reapplying_slot_after_restart_is_not_narrated_as_bug() -> None:
    beats = [{"heartbeat": "node1"}, SETTLE] * 2
    story = [*lead(1), write(1, 1), SETTLE, *beats, *bounce(2), *beats]
    narration = narrate_run("multipaxos", "retry-twice", story)
    assert narration.count("node2 carries out slot 1: (set, x=1).") == 2


def test_proposal_ignores_promises_that_arrived_later() -> None:
    narration = narrate_run("multipaxos", "majority-minus-one", [*lead(1), write(1, 1)])
    assert (
        "node1 proposes (set, x=1) for slot 1 in ballot 11. It takes one promise less than a majority for "
        "enough: a deliberate mistake." in narration
    )


def test_wrongly_committed_transaction_is_not_described_as_uncommitted() -> None:
    narration = texts(buggy_run("zab", EXTRA_RUNS[9][1], 9))
    assert "node1 removes the end of its history, as its leader tells it to." in narration


def test_node_with_empty_disk_following_too_early_is_narrated() -> None:
    ping = [{"heartbeat": "node1"}, deliver_to(3, type="Ping")]
    story = [{"crash": "node3"}, *lead(1), write(1, 1), SETTLE, {"restart": "node3"}, *ping, *ping]
    narration = narrate_run("zab", "store-too-early", story)
    assert "node3 is a follower in epoch 0." in narration


def test_history_with_gap_is_not_described_as_complete() -> None:
    narration = texts(buggy_run("zab", EXTRA_RUNS[8][1], 8))
    assert "node2 answers node1: its history ends with 1-2." in narration
    assert "node1 now knows that node2 has everything" not in "\n".join(narration)


def test_correct_node_misled_by_buggy_node_is_narrated_neutrally() -> None:
    only = {"option": {"bugs": ["majority-minus-one"], "node": "node1"}}
    story = [only, isolate(1), write(1, 1), SETTLE, HEAL, {"heartbeat": "node1"}, SETTLE]
    simulation = Simulation(nodes=3, seed=1, timers="manual", protocol="paxos")
    for command in story:
        simulation.do(command)
    narration = texts(simulation)
    assert "node2 is told by node1 that (set, x=1) is chosen for slot 1." in narration


def test_correct_leader_counting_unpersisted_copy_is_narrated_neutrally() -> None:
    only = {"option": {"bugs": ["forget-log-tail"], "node": "node2"}}
    simulation = Simulation(nodes=3, seed=1, timers="manual", protocol="zab")
    for command in [only, *lead(1), isolate(3), write(1, 1), SETTLE]:
        simulation.do(command)
    narration = texts(simulation)
    assert (
        "node1 commits up to index 1, as it takes that to be on the disks of a majority."
        in narration
    )


PREPARED = [*lead(1), write(1, 1), {"drop": "all"}, write(1, 2), {"deliver": {"to": "node2"}}]
OUT_OF_DATE = [
    *lead(1), write(1, 1), {"drop": {"to": "node3"}}, SETTLE, {"heartbeat": "node1"}, {"drop": {"to": "node2"}},
    {"deliver": {"to": "node3"}}, {"wipe": "node1"}, {"restart": "node1"}, {"timeout": "node1"},
    {"deliver": {"to": "node2"}}, {"deliver": {"from": "node2", "to": "node1"}},
    {"deliver": {"from": "node3", "to": "node1", "type": "Accept"}},
]  # fmt: skip


@pytest.mark.parametrize(
    ("bugs", "story"),
    [
        (["leave-gap", "apply-over-gap"], [*PREPARED, {"crash": "node1"}, *lead(2)]),
        ([], OUT_OF_DATE),
    ],
)
def test_narration_handles_missing_slot_value(bugs: list[str], story: list[Command]) -> None:
    simulation = Simulation(nodes=3, seed=1, protocol="multipaxos", options={"bugs": bugs})
    for command in story:
        simulation.do(command)
    assert texts(simulation)
